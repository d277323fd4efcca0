// What must hold whenever money leaves, and what merchants must have seen in the end.
#include "tests/db/simulation/world.h"

namespace tekil::test::simulation {

namespace {

void requireAtMost(std::int64_t amount, std::int64_t most, const std::string& otherwise)
{
    require(amount <= most, otherwise + ": " + std::to_string(amount) + " of at most " + std::to_string(most));
}

} // namespace

void World::checkLeaving(const Account& account, std::int64_t amount)
{
    requireAtMost(amount, m_limits.mostOf(account), "money left that was known to be gone");
}

void World::checkFirstSend(const Item& item)
{
    if (item.kind != OperationKind::Refund && item.kind != OperationKind::Withdrawal)
        return;
    require(!m_isSwitchedOff, item.name + " was sent although it is switched off");
    if (item.payment) {
        requireAtMost(item.requested, m_limits.mostOf(*item.payment), "more was refunded than was known to be left");
        if (!m_business.netsRefunds(*item.account))
            checkLeaving(*item.account, item.requested);
        return;
    }
    for (const Item& other : m_provider.items)
        require(other.kind != item.kind || other.label != item.label || !other.isKnown() || other.moved() == 0,
                "a reference was paid twice: by " + other.name + " and " + item.name);
    checkLeaving(*item.account, item.requested);
    if (m_business.isSettledOnly)
        requireAtMost(item.requested, m_limits.mostSettled(*item.account), "unsettled money was withdrawn");
}

// What a merchant believes who follows the last webhook of each object.
void World::checkWebhooks()
{
    std::map<std::string, std::int64_t> believed;
    std::set<std::string> failed;
    std::map<std::string, std::int64_t> voided; // by payment: a void that precedes its decline is booked as a refund
    for (const Row& row :
         m_tekil.query("select m.kind, coalesce(m.body, (select t.response from tekil.payment_text t where "
                       "t.operation_id = m.operation_id)), m.operation_id "
                       "from tekil.outbox_message m join tekil.message_owner o using (operation_id) where "
                       "m.kind !~ 'Requested' and o.merchant_id in ($1, $2) order by m.sequence",
                       {shopId(), std::to_string(m_business.merchants.back().id)})) {
        const JsonValue data = must(parseJson(row[1]));
        const JsonValue* correction = data.find("correction");
        const auto minor = [](std::string_view text) { return text == "0.00" ? 0 : must(minorFromDecimal(text, 2)); };
        const std::string id(row[0].starts_with("Dispute")  ? data.textOf("disputeReference")
                             : row[0].starts_with("Refund") ? data.textOf("refundId")
                                                            : row[2]);
        if (row[0].starts_with("Dispute"))
            believed[id] = row[0] == "DisputeVoided" ? 0 : minor(data.textOf("withdrawnAmount"));
        else if (correction)
            believed[id] = correction->textOf("outcome") == "Completed" ? minor(correction->textOf("amount")) : 0;
        else
            believed[id] = data.textOf("status") == "Completed"
                               ? minor(data.textOf(data.find("chargedAmount") ? "chargedAmount" : "amount"))
                               : 0;
        if (row[0].starts_with("Refund") && !m_provider.find(id))
            voided[row[2]] = believed[id];
        if (row[0] == "PaymentFailed" || row[0] == "PaymentCanceled")
            failed.insert(id);
    }
    for (const Item& item : m_provider.items) {
        const Item& owner = item.owner();
        // The merchant does not see an extra charge, or what returns it.
        const bool isExtra = failed.contains(owner.id.text())
                             && (owner.isFrozen || m_provider.any([&](const Item& each) {
                                    return each.payment == &owner && each.moved() > 0;
                                }));
        if (isExtra || (item.isFrozen && item.payment)
            || (item.source == Item::Source::Dashboard && !believed.contains(item.id.text())))
            continue;
        const std::int64_t seen = believed[item.source == Item::Source::Dispute ? item.name : item.id.text()];
        const std::int64_t moved = item.kind == OperationKind::Withdrawal ? -item.net() : item.moved();
        require(seen == moved || (item.hasVoid && seen - voided[item.id.text()] == moved)
                    || (item.isDuplicated && seen == 2 * moved)
                    || (item.isPayment() && seen == item.requested && moved > seen),
                "webhooks say " + std::to_string(seen) + " instead of " + std::to_string(moved) + " for " + item.name);
    }
}

void World::checkInvoices()
{
    for (const char* invoice : {"N-0", "N-1", "N-2"}) {
        const auto isPaidBy = [&](const Item& each) {
            return each.isPayment() && each.label == invoice && each.moved() > 0;
        };
        const auto isCompleted = [&](const Item& each) {
            return m_tekil.value("select status from tekil.payment where operation_id = $1", {each.id.text()})
                   == "Completed";
        };
        if (m_provider.any(
                [&](const Item& each) { return each.label == invoice && each.hasVoid && isCompleted(each); }))
            continue; // its void may have been booked as a refund
        const bool isPaid = m_provider.any([&](const Item& each) { return isPaidBy(each) && isCompleted(each); });
        if (!isPaid && m_provider.any(isPaidBy))
            continue; // an extra charge
        const Item* again = pay({.account = m_busiest, .label = invoice, .requested = 6'000});
        endCalls();
        require((again && again->wasSent) != isPaid,
                "invoice "s + invoice + (isPaid ? " was paid twice" : " cannot be paid"));
    }
}

} // namespace tekil::test::simulation
