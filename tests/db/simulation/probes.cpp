// Requests at the model's limits: what it permits must succeed, and one minor unit more must be refused.
#include "tests/db/simulation/world.h"

namespace tekil::test::simulation {

namespace {

bool wasPaid(const Item* item)
{
    return item && item->moved() > 0;
}

} // namespace

void World::probeRefund(Item& payment)
{
    const Range limit = m_limits.refundable(payment);
    const Item* excess = refund(payment, limit.most + 1);
    catchUp();
    require(!wasPaid(excess), "a refund of " + payment.name + " exceeded its limit of " + limit.text());
    if (limit.least == 0)
        return;
    if (limit.least == m_limits.leftOf(payment) && m_dice.percent(25))
        return probeFullRefund(payment);
    const Item* permitted = refund(payment,
                                   m_dice.percent(30) ? limit.least : std::min<std::int64_t>(limit.least, 1'300));
    catchUp();
    require(wasPaid(permitted), "a permitted refund of " + payment.name + " failed; its limit is " + limit.text());
}

// A refund without an amount takes what is left at its accept.
void World::probeFullRefund(Item& payment)
{
    const std::int64_t left = m_limits.leftOf(payment), part = m_dice.percent(50) ? left / 3 : 0;
    if (part > 0)
        refund(payment, part);
    const Item* rest = refund(payment, left - part, true);
    catchUp();
    require(wasPaid(rest) && m_limits.leftOf(payment) == 0, "a full refund of " + payment.name + " failed");
}

// An approved reversal may leave a debt.
void World::probeReversal(Item& payment)
{
    const std::int64_t left = m_limits.leftOf(payment);

    const bool isApproved = act({.kind = "reverse_payment", .object = payment.id.text()}, payment.name);
    require(isApproved == (left > 0),
            "the preview of a reversal disagrees that " + std::to_string(left) + " is left of " + payment.name);
    if (!isApproved)
        return;
    const std::string id = m_tekil.value(
        "select refund_id from tekil.refund where operation_id = $1 order by created_at desc", {payment.id.text()});
    const Item& reversal = m_provider.add({.kind = OperationKind::Refund,
                                           .id = *Uuid::fromText(id),
                                           .payment = &payment,
                                           .requested = left,
                                           .wasSent = true});
    catchUp();
    runJobs();
    require(wasPaid(&reversal), "an approved reversal of " + payment.name + " failed");
}

// Returns the sum that was paid.
std::int64_t World::withdrawInBatch(const std::vector<std::pair<Account*, std::int64_t>>& withdrawals)
{
    std::vector<const Item*> made;
    for (const auto& [account, amount] : withdrawals)
        if (amount > 0)
            made.push_back(withdraw(*account, amount, newKey()));
    catchUp();
    std::int64_t paid = 0;
    for (const Item* item : made)
        paid += wasPaid(item) ? item->moved() : 0;
    return paid;
}

// While a case is open, Tekil may hold back more than the provider took.
void World::probeWithdrawal(Account& account, bool hasOpenCase)
{
    Range limit = m_limits.withdrawable(account);
    if (hasOpenCase)
        limit.least = 0;
    const std::int64_t shown = std::stoll(
        m_tekil.value("select amount_minor from tekil.withdrawable_amounts($1, array[$2::bigint])",
                      {std::to_string(account.merchant->id), account.id}));
    require(limit.contains(shown),
            account.name + " shows " + std::to_string(shown) + " as withdrawable instead of " + limit.text());

    const std::int64_t first = m_dice.percent(50) ? std::min<std::int64_t>(limit.least / 2, 2'000) : 0;
    if (limit.least > 0 && m_dice.percent(50)) {
        const std::int64_t total = m_dice.percent(40) ? limit.least : std::min<std::int64_t>(limit.least, 4'000);
        require(withdrawInBatch({{&account, first}, {&account, total - first}}) == total,
                "a permitted withdrawal from " + account.name + " failed; its limit is " + limit.text());
        return;
    }
    // The two parts exceed the limit only together, and may come from two accounts.
    Account* other = m_dice.any(m_business.accounts, [&](const Account& each) { return each.isSiblingOf(account); });
    const std::int64_t most = other == &account ? limit.most : m_limits.withdrawableTogether(account).most;
    require(withdrawInBatch({{&account, first}, {other, most - first + 1}}) <= most,
            "withdrawals from " + account.name + " and " + other->name + " exceeded their limit of "
                + std::to_string(most));
}

// A wallet spends its money, and a collection account pays its seller. Unsettled money may move too.
void World::probeTransfer(Account& from)
{
    const bool isPurchase = from.role == Account::Role::Wallet;
    Account* to = m_dice.any(m_business.accounts, [&](const Account& each) {
        return &each != &from && each.isSiblingOf(from)
               && each.role == (isPurchase ? Account::Role::Collection : Account::Role::Seller);
    });
    if (!to)
        return;
    const std::int64_t funds = std::max<std::int64_t>(expectedBooks().funds(from), 0);
    const auto amount = m_dice.oneOf<std::int64_t>({funds + 1, funds, funds * 4 / 5, funds / 2});
    if (amount == 0)
        return;
    const bool isMoved = isPurchase ? purchase(from, *to, amount) : transfer(from, *to, amount);
    require(isMoved == (amount <= funds), std::to_string(amount) + (isMoved ? " left " : " could not leave ")
                                              + from.name + ", which has " + std::to_string(funds));
}

} // namespace tekil::test::simulation
