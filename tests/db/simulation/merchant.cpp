// The merchants' requests. Those that return an item have claimed its key, and leave the rest to the engines.
// They return null if Tekil refuses the request before that.
#include "tests/db/simulation/world.h"

namespace tekil::test::simulation {

namespace {

std::string moneyMembers(std::int64_t amount, const Account& account)
{
    return R"("amount":")" + decimalFromMinor(amount, 2) + R"(","currency":")" + account.currency + "\"";
}

OperationPtr newOperation(operations::Submission submission)
{
    submission.onResponse = [](const operations::Response&) {};
    return std::make_shared<operations::Operation>(Uuid::next(), std::move(submission), operations::Origin::Request);
}

operations::Submission paymentOf(const Account& account, const std::string& key, const std::string& members)
{
    const auto request = must(payments::readPaymentRequest("{" + members + "}"));
    return {
        .merchantId = account.merchant->id, .key = key, .request = request, .hash = payments::canonicalHash(request)};
}

} // namespace

Item* World::pay(Item item)
{
    const Account& account = *item.account;
    std::string members = moneyMembers(item.requested, account) + R"(,"invoiceId":")" + item.label + "\"";
    members += item.kind == OperationKind::Checkout ? R"(,"checkout":{"returnUrl":"https://shop.example"})"
                                                    : R"(,"paymentMethod":{"token":"tok_1"})";
    if (account.role != Account::Role::Collection)
        members += R"(,"creditAccountId":)" + account.id;
    if (item.isManual)
        members += R"(,"capture":"manual")";
    return submit(paymentOf(account, newKey(), members), std::move(item));
}

Item* World::refund(Item& payment, std::int64_t amount, bool omitsAmount)
{
    const std::string body = omitsAmount ? "{}" : "{" + moneyMembers(amount, *payment.account) + "}";
    return followUp(
        {payment.account->merchant->id, newKey(), payment.id, must(payments::readRefundRequest(body))},
        {.kind = OperationKind::Refund, .payment = &payment, .requested = amount, .omitsAmount = omitsAmount});
}

Item* World::endHold(OperationKind kind, Item& payment, std::int64_t amount)
{
    const bool isCapture = kind == OperationKind::Capture;
    const std::string body = isCapture ? R"({"amount":")" + decimalFromMinor(amount, 2) + "\"}" : "{}";
    return followUp({payment.account->merchant->id, newKey(), payment.id, must(payments::readStepRequest(body, kind))},
                    {.kind = kind, .payment = &payment, .requested = isCapture ? amount : payment.requested});
}

Item* World::withdraw(Account& account, std::int64_t amount, const std::string& reference)
{
    const auto request = must(payments::readWithdrawalRequest(
        "{" + moneyMembers(amount, account) + R"(,"destination":{"token":"ba_1"},"reference":")" + reference
        + R"(","provider":")" + gatewayName() + R"(","accountId":)" + account.id + "}"));
    return submit({.merchantId = account.merchant->id,
                   .key = newKey(),
                   .request = request,
                   .hash = payments::withdrawalHash(request)},
                  {.kind = OperationKind::Withdrawal, .account = &account, .label = reference, .requested = amount});
}

Item* World::followUp(const payments::FollowUp& request, Item item)
{
    const auto target = must(db::runBatch(m_books.engine, sql::payments::target, {request.arguments()}));
    const auto resolved = request.resolve(target, 0);
    const auto* submission = std::get_if<operations::Submission>(&resolved);
    return submission ? submit(*submission, std::move(item)) : nullptr;
}

bool World::claim(const OperationPtr& operation)
{
    m_tekil.context.inFlight.add(operation);
    const bool isClaimed = m_tekil.run<operations::ClaimStep>(operation) == operations::Stage::Accept;
    m_tekil.context.inFlight.remove(*operation);
    return isClaimed;
}

Item* World::submit(operations::Submission submission, Item item)
{
    const OperationPtr operation = newOperation(std::move(submission));
    if (!claim(operation))
        return nullptr;
    item.id = operation->id;
    Item& added = m_provider.add(std::move(item));
    note("merchant: " + added.name + " " + std::to_string(added.requested) + " for "
         + (added.payment ? added.payment->name : added.label) + (added.isManual ? ", manual" : "") + ", "
         + added.account->name);
    m_requests.push_back({operation});
    m_calls.push_back({.item = &added});
    return &added;
}

bool World::transfer(Account& from, Account& to, std::int64_t amount)
{
    const std::string key = newKey();
    const auto request = must(payments::readTransferRequest("{" + moneyMembers(amount, from) + R"(,"reference":")" + key
                                                            + R"(","fromAccountId":)" + from.id + R"(,"toAccountId":)"
                                                            + to.id + "}"));
    if (m_tekil.transferAll({{from.merchant->id, key, request}}).front().status != 201)
        return false;
    note("merchant: transfer of " + std::to_string(amount) + " from " + from.name + " to " + to.name);
    checkLeaving(from, amount);
    from.transferred -= amount;
    to.transferred += amount;
    return true;
}

// A payment from a wallet calls no provider.
bool World::purchase(Account& wallet, Account& collection, std::int64_t amount)
{
    const std::string key = newKey();
    const OperationPtr operation = newOperation(paymentOf(wallet, key,
                                                          moneyMembers(amount, wallet) + R"(,"invoiceId":")" + key
                                                              + R"(","provider":")" + Installation::kWalletProvider
                                                              + R"(","accountId":)" + wallet.id));
    m_tekil.accepted(operation);
    if (m_tekil.stateOf(*operation) == "Processing") {
        operation->outcome = operations::Outcome::of({.proof = providers::Proof::Captured});
        m_tekil.run<operations::FinishStep>(operation);
    }
    m_tekil.context.inFlight.remove(*operation);
    if (m_tekil.stateOf(*operation) != "Completed")
        return false;
    note("merchant: purchase of " + std::to_string(amount) + " from " + wallet.name);
    wallet.transferred -= amount;
    collection.transferred += amount;
    collection.soldToWallets += amount;
    return true;
}

// A checkout's key follows its payment, so only its effect is checked.
void World::repeatRequest()
{
    if (m_requests.empty())
        return;
    Request& request = m_requests[m_dice.below(m_requests.size())];
    const Item& item = *m_provider.find(request.operation->id.text());
    if (m_tekil.value("select 1 from tekil.operation where operation_id = $1", {item.id.text()}).empty())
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
