// What must hold: whenever money leaves, and once the faults have stopped and the inbox is empty.
#include "tests/db/simulation/world.h"

namespace tekil::test::simulation {

// The most that the account can have by the reports that Tekil has received.
void World::checkLeaving(const std::string& account, std::int64_t amount)
{
    std::map<const Item*, std::int64_t> byOwner;
    for (const Item& item : m_provider.items) {
        if (item.account != account || (item.isFrozen && item.payment))
            continue;
        if (item.isPayment())
            byOwner[&item] += (item.isKnown() && item.moved() == 0 && item.truth.status != "declined"
                               && item.truth.status != "canceled")
                                      || !item.isKnown() || item.isDuplicated
                                  ? item.mostReported * (item.isDuplicated ? 2 : 1)
                                  : item.moved();
        else if (item.isKnown())
            byOwner[&item.owner()] -= std::min(item.moved(), item.requested);
    }
    std::int64_t most = m_transferred[account];
    for (const auto& [owner, sum] : byOwner)
        most += owner->isPayment() ? std::max<std::int64_t>(sum, 0) : sum;
    require(amount <= most,
            "money left that was known to be gone: " + std::to_string(amount) + " of at most " + std::to_string(most));
}

void World::checkFirstSend(const Item& item)
{
    if (item.kind != OperationKind::Refund && item.kind != OperationKind::Withdrawal)
        return;
    require(!m_isSwitchedOff, item.name + " was sent although it is switched off");
    for (const Item& other : m_provider.items)
        require(item.kind != OperationKind::Withdrawal || other.kind != item.kind || other.label != item.label
                    || !other.isKnown() || other.moved() == 0,
                "a reference was paid twice: by " + other.name + " and " + item.name);
    require(!item.payment || !item.payment->isKnown() || item.payment->truth.status != "declined",
            "a declined payment was refunded by " + item.name);
    checkLeaving(item.account, item.requested);
}

// Operators have moved all suspense to its payment's account, so each account has what the provider moved for it.
void World::checkLedger()
{
    std::map<std::string, std::int64_t> expected = m_transferred;
    std::map<std::string, std::int64_t> byOwner;
    for (const Item& item : m_provider.items) {
        expected[item.account] += item.net();
        byOwner[item.owner().id.text()] += item.net();
    }
    for (const Row& row : rows("select coalesce(t.operation_id, w.withdrawal_id), e.amount_minor from tekil.account a "
                               "join tekil.ledger_entry e using (account_id) "
                               "join tekil.ledger_transaction t using (transaction_id) left join "
                               "tekil.withdrawal_posting w using (transaction_id) where a.provider_id = "
                               + m_providerId))
        byOwner[row[0]] += std::stoll(row[1]);
    for (const auto& [id, missing] : byOwner)
        require(missing == 0, "clearing lacks " + std::to_string(missing) + " of "
                                  + (id.empty() ? "no operation" : m_provider.find(id)->name));
    for (const std::string& account : m_accounts) {
        const std::string has = value("select available_minor + (select coalesce(sum(c.amount_minor), 0) from "
                                      "tekil.debt_change c where c.account_id = a.account_id "
                                      "and c.cause in ('written_off', 'reinstated')) || '/' || reserved_minor from "
                                      "tekil.account_balance a where account_id = "
                                      + account);
        require(has == std::to_string(expected[account]) + "/0",
                "an account has " + has + " instead of " + std::to_string(expected[account]));
    }
}

// What a merchant believes who follows the last webhook of each object.
void World::checkWebhooks()
{
    std::map<std::string, std::int64_t> believed;
    std::set<std::string> failed;
    for (const Row& row : rows("select m.kind, coalesce(m.body, (select t.response from tekil.payment_text t where "
                               "t.operation_id = m.operation_id)), m.operation_id "
                               "from tekil.outbox_message m join tekil.message_owner o using (operation_id) where "
                               "m.kind !~ 'Requested' and o.merchant_id = "
                               + m_merchant + " order by m.sequence")) {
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
        require(seen == moved || (item.isDuplicated && seen == 2 * moved)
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
        const bool isPaid = m_provider.any([&](const Item& each) {
            return isPaidBy(each)
                   && value("select status from tekil.payment where operation_id = " + idOf(each)) == "Completed";
        });
        if (!isPaid && m_provider.any(isPaidBy))
            continue; // an extra charge
        const Item again{.account = m_accounts[0], .label = invoice, .requested = 1'000};
        submit(payment(again), again);
        while (!m_calls.empty())
            continueCall(0);
        require(m_provider.items.back().wasSent != isPaid,
                "invoice "s + invoice + (isPaid ? " was paid twice" : " cannot be paid"));
    }
}

} // namespace tekil::test::simulation
