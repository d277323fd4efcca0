// Operators work the inbox through the schema console. They check each report in the provider's dashboard, but never
// what Tekil proposes to post for it.
#include "tests/db/simulation/world.h"

namespace tekil::test::simulation {

namespace {

Ask withAccount(Ask ask, const Account& account)
{
    ask.evidence.insert(ask.evidence.size() - 1, R"(,"accountId":)" + account.id);
    return ask;
}

// A later file, or the end of its operation, closes a case of this kind.
bool endsByItself(const std::string& kind)
{
    return kind == "report_contradicted" || kind == "voided_failure" || kind.starts_with("missing_")
           || kind.starts_with("payout_");
}

} // namespace

std::vector<Row> World::inbox()
{
    static constexpr sql::Statement kInbox{"test.inbox",
                                           "select kind, object_id, cause from console.inbox where kind in ('payment', "
                                           "'refund', 'withdrawal', 'case', 'request') "
                                           "and cause is distinct from 'payout_not_arrived' order by cause in "
                                           "('suspense', 'debt'), opened_at, cause, amount_minor"};
    return rowsOf(m_books.as("ops1").run(kInbox, db::Params()));
}

std::vector<World::Case> World::openCases()
{
    std::vector<Case> cases;
    for (const Row& row : m_tekil.query("select case_id, kind from tekil.reconciliation_case where state = 'open' "
                                        "order by kind, at_risk_minor, case_id"))
        cases.push_back({row[0], row[1]});
    return cases;
}

// False if the preview refuses it.
bool World::act(const Ask& wanted, const std::string& subject)
{
    Ask ask = wanted;
    if (ask.reasonCode == Ask().reasonCode)
        ask.reasonCode = "other";
    const QJsonObject seen = m_books.preview(m_books.as("ops1"), ask);
    require(!seen.isEmpty(), "the preview of " + ask.kind + " failed");
    if (seen.contains("code"_L1) || seen["warnings"_L1].toArray().contains(u"send_under_way"_s))
        return false;
    std::string step = "operators: " + ask.kind + " (" + ask.reasonCode + ") of " + subject;
    for (const QJsonValue booking : seen["bookings"_L1].toArray())
        step += " " + std::to_string(booking["amountMinor"_L1].toInteger());
    note(step);
    Said request = m_books.requestSeen(m_books.as("ops1"), ask, seen);
    for (const char* approver : {"fin1", "fin2"})
        if (request.state == "pending")
            request = m_books.decide(approver, request);
    require(request.state == "approved", ask.kind + " was refused: " + request.code);
    const std::string state = m_tekil.executeAction();
    require(state == "executed" || state == "executing", ask.kind + " ended as " + state);
    return true;
}

void World::work(const Row& entry, bool givesUp)
{
    if (entry.empty())
        return;
    if (entry[0] == "case")
        return workCase({entry[1], entry[2]}, givesUp);
    Item* item = m_provider.find(entry[1]);
    if (item && entry[0] == "request")
        decide(*item, m_dice.percent(85) ? "approve" : "reject");
    else if (item)
        resolve(*item);
}

void World::decide(Item& withdrawal, const std::string& verdict)
{
    static constexpr sql::Statement kDecide{
        "test.decide", "select console.decide_action(gen_random_uuid(), request_id, version, effect_hash, $2, 'seen') "
                       "from console.action_request where state = 'pending' and request_id = $1"};
    withdrawal.awaitsApproval = false;
    for (const char* approver : {"fin1", "fin2"}) { // a large amount needs both
        const auto decided = rowsOf(m_books.as(approver).run(kDecide, db::Params().add(withdrawal.id).add(verdict)));
        if (decided.empty())
            return;
        if (jsonOf(decided[0][0])["request"_L1]["state"_L1] != "pending"_L1)
            break;
    }
    note("operators: " + verdict + " " + withdrawal.name + " " + m_tekil.executeAction());
}

void World::resolve(Item& item)
{
    const std::string status = item.truth.status;
    if (status == "pending" || status == "awaiting_customer" || (item.hadOtherReference && !item.isKnown()))
        return;
    const std::string verb = item.isPayment() ? "charged" : item.kind == OperationKind::Refund ? "refunded" : "paid";
    Ask ask{.kind = "resolve_" + verb, .object = item.id.text()};
    if (status == "authorized")
        ask.kind = "resolve_authorized";
    else if (item.moved() == 0)
        ask.kind = "resolve_not_" + verb;
    else
        ask.amountMinor = item.isPayment() ? item.moved() : item.requested;
    if (act(ask, item.name))
        item.owner().isDoubted = true;
    if (!item.isKnown())
        item.told = {};
}

Item* World::ownerOf(const std::string& caseId)
{
    return m_provider.find(m_tekil.value(
        "select coalesce(operation_id, subject) from tekil.reconciliation_case where case_id = $1", {caseId}));
}

bool World::isConfirmed(const Case& open, const Item& owner)
{
    static constexpr sql::Statement kFacts{
        "test.facts", "select f ->> 'answer', f ->> 'providerReference', f ->> 'proof', f ->> 'kind' "
                      "from console.reconciliation_case_fact, cast(facts as jsonb) f where case_id = $1"};
    if (open.kind == "dispute_contradicted")
        return m_provider.any([&](const Item& each) {
            return each.payment == &owner && each.source == Item::Source::Dispute && each.moved() > 0;
        }) != nullptr;
    const auto facts = rowsOf(m_books.as("fin1").run(kFacts, db::Params().add(open.id)));
    return open.kind.starts_with("chargeback") || std::ranges::all_of(facts, [&](const Row& fact) {
               if (!fact[0].empty())
                   return m_provider.confirms(fact[0]);
               const Item* listed = m_provider.find(fact[1]);
               const bool isDenial = fact[2] == "canceled" || fact[3] == "withdrawal_return" || fact[3] == "void"
                                     || fact[3] == "refund_reversal";
               return ((listed ? *listed : owner).moved() == 0) == isDenial;
           });
}

// Suspense and most debts are left to the end. `givesUp`: nothing else can be done, so a case without a posting is
// closed.
void World::workCase(const Case& open, bool givesUp)
{
    const std::string& kind = open.kind;
    if (endsByItself(kind))
        return;
    if (kind == "debt") {
        if (givesUp || (!m_provider.isCalm && m_dice.percent(30)))
            writeOff(open);
        return;
    }
    Item* owner = ownerOf(open.id);
    require(owner != nullptr, "a case " + kind + " is about nothing");
    if (kind == "late_capture") // the payment stays Failed, so only the provider can refund it
        owner->isDoubted = true;
    const std::string subject = kind + " of " + owner->name;
    if (kind == "late_authorization" || kind == "cancellation_mismatch") {
        act({.kind = "close_case", .object = open.id}, subject);
        return;
    }
    if (kind == "suspense") {
        if (givesUp)
            act(withAccount({.kind = "move_suspense", .object = open.id}, *owner->account), subject);
    } else if (!isConfirmed(open, *owner)) {
        if (!act({.kind = "close_case", .object = open.id, .reasonCode = "report_wrong"}, subject))
            return;
        for (Item& item : m_provider.items) // they ask the provider for its current events
            if (&item.owner() == owner && !item.isStep()) {
                item.told = {};
                item.isDuplicateTold = false;
            }
    } else if ((kind == "late_capture" || kind == "duplicate_charge") && m_dice.percent(25)
               && act({.kind = "refund_charge", .object = open.id}, subject)) {
        owner->isFrozen = owner->isDoubted = true;
    } else if (act({.kind = "book_difference", .object = open.id}, subject)) {
        m_provider.focus = m_provider.any(
            [&](const Item& each) { return kind.starts_with("refund") ? each.payment == owner : &each == owner; });
    } else if (givesUp) {
        act({.kind = "close_case", .object = open.id}, subject);
    }
}

// Ends every case except debts, one at a time, because a booking may close or open others.
void World::bookCases()
{
    constexpr int kMostRounds = 20;
    bool givesUp = false;
    for (int round = 0; round < kMostRounds; ++round) {
        std::vector<Case> cases = openCases();
        std::erase_if(cases, [](const Case& each) { return each.kind == "debt" || endsByItself(each.kind); });
        if (cases.empty())
            return;
        const std::size_t before = m_steps.size();
        for (const Case& open : cases)
            if (m_steps.size() == before)
                workCase(open, givesUp);
        givesUp = m_steps.size() == before;
        m_provider.resendUnknown();
        catchUp();
    }
    throw Violation("operators cannot end the cases: " + m_books.openCases());
}

// Returns the account, or null if nothing was written off.
const Account* World::writeOff(const Case& debt)
{
    const std::string id = m_tekil.value(
        "select facts ->> 'accountId' from tekil.reconciliation_case where case_id = $1", {debt.id});
    const auto account = std::ranges::find(m_business.accounts, id, &Account::id);
    require(account != m_business.accounts.end(), "an account of an earlier seed has a debt case");
    if (!act({.kind = "write_off", .object = debt.id}, account->name))
        return nullptr;
    const std::int64_t amount = std::stoll(m_tekil.value(
        "select -amount_minor from tekil.debt_change where transaction_id = md5('write-off ' || $1)::uuid", {debt.id}));
    note("operators: " + std::to_string(amount) + " is written off");
    account->writtenOff += amount;
    m_writeOffs[&*account].noteWriteOff(amount);
    return &*account;
}

// After an audit, so that the model knows each amount.
void World::writeOffDebts()
{
    for (const Case& open : openCases()) {
        if (open.kind != "debt")
            continue;
        std::map<const Account*, std::int64_t> expected;
        for (const Account& account : m_business.accounts)
            expected[&account] = account.writtenOff + expectedBooks().badDebt(account);
        if (const Account* account = writeOff(open))
            require(account->writtenOff == expected[account], "the write-off of " + account->name + " is not its debt");
    }
}

} // namespace tekil::test::simulation
