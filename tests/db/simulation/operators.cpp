// Operators work the inbox through the schema console. They check each report in the provider's dashboard, but never
// what Tekil proposes to post for it.
#include "tests/db/simulation/world.h"

namespace tekil::test::simulation {

std::vector<World::Row> World::inbox()
{
    static constexpr sql::Statement kInbox{"test.inbox",
                                           "select kind, object_id, cause from console.inbox order by cause in "
                                           "('suspense', 'debt'), opened_at, cause, amount_minor"};
    return rowsOf(m_books.as("ops1").run(kInbox, db::Params()));
}

bool World::act(const std::string& kind, const std::string& object, const std::string& reason,
                std::optional<std::int64_t> amount, const std::string& members)
{
    Ask ask{.kind = kind, .object = object, .amountMinor = amount, .reasonCode = reason};
    ask.evidence.insert(ask.evidence.size() - 1, members);
    const QJsonObject seen = m_books.preview(m_books.as("ops1"), ask);
    require(!seen.isEmpty(), "the preview of " + kind + " failed");
    if (seen.contains("code"_L1) || seen["warnings"_L1].toArray().contains(u"send_under_way"_s))
        return false;
    Said request = m_books.requestSeen(m_books.as("ops1"), ask, seen);
    for (const char* approver : {"fin1", "fin2"})
        if (request.state == "pending")
            request = m_books.decide(approver, request);
    require(request.state == "approved", kind + " was refused: " + request.code);
    const std::string instance = quoted(m_books.instance.text());
    const std::string state = rowsOf(m_books.engine.exec("select tekil.execute_action(request_id, lease_epoch, "
                                                         + instance + ") from tekil.take_actions(" + instance
                                                         + ", '1 hour', 1)"))
                                  .at(0)[0];
    const Item* item = m_provider.find(object);
    item = item ? item
                : m_provider.find(
                      value("select coalesce(operation_id, subject) from tekil.reconciliation_case where case_id = "
                            + object));
    std::string step = "operators: " + kind + " (" + reason + ") " + seen["caseKind"_L1].toString().toStdString()
                       + " of " + (item ? item->name : "an account");
    for (const QJsonValue booking : seen["bookings"_L1].toArray())
        step += " " + std::to_string(booking["amountMinor"_L1].toInteger());
    note(step);
    require(state == "executed" || state == "executing", kind + " ended as " + state);
    return true;
}

void World::work(const Row& entry, bool givesUp)
{
    if (entry.empty() || entry[0] == "dispute")
        return;
    if (entry[0] == "case")
        return workCase(entry[1], entry[2], givesUp);
    Item* item = m_provider.find(entry[1]);
    if (!item)
        return;
    if (entry[0] != "request")
        return resolve(*item);
    const std::string verdict = m_dice.percent(85) ? "approve" : "reject";
    if (rowsOf(m_books.as("fin1").exec(
                   "select console.decide_action(gen_random_uuid(), request_id, version, effect_hash, '" + verdict
                   + "', 'seen') from console.action_request where state = 'pending' and request_id = " + idOf(*item)))
            .empty())
        return;
    note("operators: " + verdict + " " + item->name + " " + m_books.execute());
}

void World::resolve(Item& item)
{
    const std::string status = item.truth.status;
    if (status == "pending" || status == "awaiting_customer" || (item.hadOtherReference && !item.isKnown()))
        return;
    const std::string verb = item.isPayment() ? "charged" : item.kind == OperationKind::Refund ? "refunded" : "paid";
    if (status == "authorized")
        act("resolve_authorized", item.id.text());
    else if (item.moved() == 0)
        act("resolve_not_" + verb, item.id.text());
    else
        act("resolve_" + verb, item.id.text(), "other", item.isPayment() ? item.moved() : item.requested);
    if (!item.isKnown())
        item.told = {};
}

bool World::isConfirmed(const std::string& id, const std::string& kind, const Item& owner)
{
    if (kind == "dispute_contradicted")
        return m_provider.any([&](const Item& each) {
            return each.payment == &owner && each.source == Item::Source::Dispute && each.moved() > 0;
        }) != nullptr;
    const auto facts = rowsOf(
        m_books.as("fin1").exec("select facts::jsonb ->> 'answer', facts::jsonb ->> 'operationReference', facts::jsonb "
                                "->> 'proof', facts::jsonb ->> 'kind' "
                                "from console.reconciliation_case_fact where case_id = "
                                + id));
    return kind.starts_with("chargeback") || std::ranges::all_of(facts, [&](const Row& fact) {
               if (!fact[0].empty())
                   return m_provider.confirms(fact[0]);
               const Item* listed = m_provider.find(fact[1]);
               return ((listed ? *listed : owner).moved() > 0)
                      == (fact[2] != "canceled" && fact[3] != "withdrawal_return");
           });
}

// Suspense and debts are left to the end. `givesUp`: nothing else can be done, so a case without a posting is closed.
void World::workCase(const std::string& id, const std::string& kind, bool givesUp)
{
    Item* owner = m_provider.find(
        value("select coalesce(operation_id, subject) from tekil.reconciliation_case where case_id = " + id));
    if (kind == "suspense" || kind == "debt") {
        if (givesUp)
            act(kind == "debt" ? "write_off" : "move_suspense", id, "other", {},
                owner ? R"(,"accountId":)" + owner->account : "");
        return;
    }
    require(owner != nullptr, "a case " + kind + " is about nothing");
    if (kind == "report_contradicted")
        return; // it ends with its operation
    if (kind == "late_authorization" || kind == "cancellation_mismatch") {
        act("close_case", id);
        return;
    }
    if (!isConfirmed(id, kind, *owner)) {
        if (!act("close_case", id, "report_wrong"))
            return;
        for (Item& item : m_provider.items) // they ask the provider for its current events
            if (&item.owner() == owner && !item.isStep()) {
                item.told = {};
                item.isDuplicateTold = false;
            }
    } else if ((kind == "late_capture" || kind == "duplicate_charge") && m_dice.percent(25)
               && act("refund_charge", id)) {
        owner->isFrozen = true;
    } else if (act("book_difference", id)) {
        m_provider.focus = m_provider.any(
            [&](const Item& each) { return kind.starts_with("refund") ? each.payment == owner : &each == owner; });
    } else if (givesUp) {
        act("close_case", id);
    }
}

} // namespace tekil::test::simulation
