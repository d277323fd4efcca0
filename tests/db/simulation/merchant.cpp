// The merchant's requests.
#include "tests/db/simulation/world.h"

namespace tekil::test::simulation {

OperationPtr World::payment(const Item& item)
{
    return m_tekil.payment(
        newKey(), R"("invoiceId":")" + item.label + R"(","amount":")" + decimalFromMinor(item.requested, 2)
                      + R"(","creditAccountId":)" + item.account + (item.isManual ? R"(,"capture":"manual")" : "")
                      + (item.kind == OperationKind::Checkout ? R"(,"checkout":{"returnUrl":"https://shop.example"})"
                                                              : R"(,"paymentMethod":{"token":"tok_1"})"));
}

void World::order()
{
    using enum OperationKind;
    Item item{.kind = m_provider.items.empty() ? m_favourites[0] : m_dice.oneOf(m_favourites),
              .account = m_accounts[m_dice.percent(15) ? 1 : 0],
              .label = "N-" + std::to_string(m_dice.below(3)),
              .requested = m_dice.oneOf<std::int64_t>({1'000, 1'000, 3'000, 6'000})};
    const std::string amount = R"("amount":")" + decimalFromMinor(item.requested, 2) + "\"";
    if (item.kind == Withdrawal && m_dice.percent(80)) { // it tries a declined one again, or starts a new one
        const Row declined = m_dice.oneOf(
            rows("select reference from tekil.withdrawal where decline_code = 'declined' and merchant_id = "
                 + m_merchant + " order by created_at"));
        item.label = !declined.empty() && m_dice.percent(70) ? declined[0] : newKey();
    }
    if (item.kind == Withdrawal)
        return submit(m_tekil.withdrawal(newKey(), amount + R"(,"reference":")" + item.label + R"(","accountId":)"
                                                       + item.account),
                      item);
    if (item.kind != Refund && !item.isStep()) {
        item.requested = m_provider.isCalm && m_isRich ? 30'000 : 6'000;
        item.isManual = item.kind == Authorization || (item.kind == Checkout && m_dice.percent(70));
        return submit(payment(item), item);
    }
    const Row target = m_dice.oneOf(rows(
        "select operation_id from tekil.payment where merchant_id = " + m_merchant + " and coalesce(stage, status) in "
        + (item.kind == Refund ? "('Completed')" : "('Authorized', 'AwaitingCustomer')") + " order by created_at"));
    if (target.empty() || (item.kind == Refund && m_isSwitchedOff))
        return;
    item.payment = m_provider.find(target[0]);
    submit(item.kind == Refund
               ? m_tekil.followUp({m_books.merchant, newKey(), item.payment->id,
                                   must(payments::readRefundRequest("{" + amount + "}"))})
               : m_tekil.step(item.kind, newKey(), item.payment->id, item.kind == Capture ? "{" + amount + "}" : "{}"),
           item);
}

void World::submit(const OperationPtr& operation, Item item)
{
    m_tekil.context.inFlight.add(operation);
    const bool isClaimed = m_tekil.run<operations::ClaimStep>(operation) == operations::Stage::Accept;
    m_tekil.context.inFlight.remove(*operation);
    if (!isClaimed)
        return;
    item.id = operation->id;
    item.requested = operation->request().amount.minor();
    Item& added = m_provider.add(std::move(item));
    note("merchant: " + added.name + " " + std::to_string(added.requested) + " for "
         + (added.payment ? added.payment->name : added.label) + (added.isManual ? ", manual" : "")
         + (added.account == m_accounts[0] ? "" : ", second account"));
    m_requests.push_back({operation});
    m_calls.push_back({.item = &added});
    continueCall(m_calls.size() - 1);
}

void World::transfer()
{
    const int from = m_dice.below(2);
    const auto amount = m_dice.oneOf<std::int64_t>({1'000, 6'000});
    const std::string key = newKey();
    if (m_tekil.transfer(key, key, m_accounts[from], m_accounts[1 - from], decimalFromMinor(amount, 2)).status != 201)
        return;
    note("merchant: transfer of " + std::to_string(amount) + " from account " + std::to_string(from + 1));
    checkLeaving(m_accounts[from], amount);
    m_transferred[m_accounts[from]] -= amount;
    m_transferred[m_accounts[1 - from]] += amount;
}

// A checkout's key follows its payment, so only its effect is checked.
void World::repeatRequest()
{
    if (m_requests.empty())
        return;
    Request& request = m_requests[m_dice.below(m_requests.size())];
    const Item& item = *m_provider.find(request.operation->id.text());
    if (value("select 1 from tekil.operation where operation_id = " + idOf(item)).empty())
        return; // a refusal frees the key
    operations::Response response;
    operations::Submission again = request.operation->submission();
    again.onResponse = [&response](operations::Response given) { response = std::move(given); };
    const auto next = m_tekil.run<operations::ClaimStep>(
        std::make_shared<operations::Operation>(Uuid::next(), std::move(again), operations::Origin::Request));
    require(next != operations::Stage::Accept, "the key of " + item.name + " was claimed twice");
    if (request.response.empty() && item.kind != OperationKind::Checkout
        && (response.status == 201 || response.status == 402))
        request.response = response.body;
    require(request.response.empty() || request.response == response.body,
            "the key of " + item.name + " replays other bytes");
}

} // namespace tekil::test::simulation
