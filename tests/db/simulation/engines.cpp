// The engines' steps, one statement at a time. No deadline passes unless the seed moves it.
#include "core/payments/recovery/recovery_rules.h"
#include "tests/db/simulation/world.h"

namespace tekil::test::simulation {

using operations::Outcome;

namespace {

Outcome outcomeOf(const Report& report, bool isInquiry)
{
    if (report.state.status.empty())
        return {Outcome::Kind::NotFound, {.code = "not_found", .httpStatus = 404}, true};
    const Item& item = *report.item;
    const Money asked(item.requested, *Currency::fromCode(item.account->currency));
    return Outcome::of(providers::classifyObject(report.body, item.id, asked, item.kind), isInquiry);
}

// The result of a batch, by the operation id in its first column.
std::map<std::string, Row> byOperation(const Result<db::Rows>& result)
{
    std::map<std::string, Row> rows;
    for (const Row& row : rowsOf(result))
        rows[row[0]] = row;
    return rows;
}

// An engine never puts two operations of one payment, or two withdrawals with one reference, in a batch.
bool haveOneSubject(const Item& one, const Item& other)
{
    const bool areWithdrawals = one.kind == OperationKind::Withdrawal && other.kind == one.kind;
    return &one.owner() == &other.owner() || (areWithdrawals && one.label == other.label);
}

} // namespace

// This call, and often the others that wait for the same step.
World::Batch World::takeBatch(std::size_t index)
{
    Batch batch{m_calls[index]};
    m_calls.erase(m_calls.begin() + static_cast<std::ptrdiff_t>(index));
    if (!m_provider.isCalm && m_dice.percent(40))
        return batch;
    for (const Call& call : std::exchange(m_calls, {})) {
        const bool fits = call.next == batch[0].next && std::ranges::none_of(batch, [&](const Call& each) {
                              return haveOneSubject(*each.item, *call.item);
                          });
        (fits ? batch : m_calls).push_back(call);
    }
    return batch;
}

void World::continueCall(std::size_t index)
{
    Batch batch = takeBatch(index);
    if (!m_provider.isCalm && m_dice.percent(4))
        return note("engine: crashes with " + batch[0].item->name);
    bool goesOn = true;
    while (!batch.empty()) {
        if (batch.size() > 1)
            note("engine: a batch of " + std::to_string(batch.size()));
        if (batch[0].next == Call::Next::Accept)
            accept(batch);
        else if (batch[0].next == Call::Next::Open)
            open(batch);
        else if (batch[0].next == Call::Next::Finish)
            finish(batch);
        else
            std::ranges::for_each(batch, [this](Call& call) { arrive(call); });
        goesOn = m_provider.isCalm || m_dice.percent(60);
        for (const Call& call : std::exchange(batch, {})) {
            if (call.next != Call::Next::Nothing)
                (goesOn && (batch.empty() || call.next == batch[0].next) ? batch : m_calls).push_back(call);
        }
    }
}

void World::endCalls()
{
    while (!m_calls.empty())
        continueCall(0);
}

void World::accept(Batch& batch)
{
    std::vector<db::Arguments> items;
    std::vector<Uuid> fullRefunds;
    for (const Call& call : batch) {
        if (call.item->omitsAmount)
            fullRefunds.push_back(call.item->id);
        db::Arguments& item = items.emplace_back().set("id", call.item->id).set("epoch", call.epoch);
        item.set("body", std::optional<std::string>()).set("provider_version", std::optional<int>());
    }
    items[0].set("instance", m_books.instance).set("announce", true).set("lease", "1 hour").set("margin", "0");
    items[0].set("only_payments", std::ranges::all_of(batch, [](const Call& call) { return call.item->isPayment(); }));
    items[0].set("full_refunds", fullRefunds);
    const auto results = byOperation(db::runBatch(m_books.engine, sql::operations::accept, items));
    for (Call& call : batch) {
        Item& item = *call.item;
        const std::string outcome = results.at(item.id.text())[1];
        note("engine: " + item.name + " is " + outcome);
        item.awaitsApproval = outcome == "held";
        const bool isOutgoing = item.kind == OperationKind::Withdrawal || item.kind == OperationKind::Refund;
        if (isOutgoing && (outcome == "accepted" || outcome == "held") && !m_provider.isCalm
            && m_dice.percent(m_isRich ? 60 : 25))
            interfere(item);
        call.next = outcome == "accepted" ? Call::Next::Open
                    : outcome == "again"  ? Call::Next::Accept
                                          : Call::Next::Nothing;
    }
}

void World::open(Batch& batch)
{
    std::vector<Uuid> ids;
    std::vector<std::int64_t> epochs;
    for (const Call& call : batch) {
        ids.push_back(call.item->id);
        epochs.push_back(call.epoch);
    }
    db::Params params;
    params.add(ids).add(epochs).add(std::vector<std::string>(ids.size(), "{}")).add(m_books.instance);
    params.add("1 hour").add("0").addNull().addNull();
    const auto opened = byOperation(m_books.engine.run(sql::operations::openAttempts, params));
    for (Call& call : batch) {
        const auto found = opened.find(call.item->id.text());
        call = {.item = call.item,
                .epoch = call.epoch,
                .next = found == opened.end() ? Call::Next::Nothing : Call::Next::Finish,
                .outcome = Outcome::nothingSent(Outcome::Kind::Expired)};
        if (found == opened.end() || found->second[1].empty())
            continue;
        note("engine: sends " + call.item->name);
        call.attempt = std::stoi(found->second[1]);
        if (!std::exchange(call.item->wasSent, true))
            checkFirstSend(*call.item);
        call.next = Call::Next::Arrive;
    }
}

void World::arrive(Call& call)
{
    const int fault = m_provider.isCalm ? 100 : m_dice.below(100);
    call.next = Call::Next::Finish;
    call.outcome = fault < 5 ? Outcome::nothingSent(Outcome::Kind::NotSent) : Outcome::of({.code = "no_answer"});
    if (fault < 10)
        return;
    const Report response = m_provider.receive(*call.item);
    m_provider.focus = call.item;
    note("provider: receives " + call.item->name + ", which is " + response.state.status);
    require(m_isIdempotent || call.item->requests == 1, call.item->name + " was executed twice");
    if (fault >= 30) {
        call.report = response;
        call.outcome = outcomeOf(response, false);
    }
}

void World::finish(Batch& batch)
{
    std::vector<db::Arguments> items;
    for (const Call& call : batch)
        items.push_back(operations::argumentsOf({call.item->id, call.epoch, call.outcome, {.number = call.attempt}, {}},
                                                m_books.instance, {}));
    const auto results = byOperation(db::runBatch(m_books.engine, sql::operations::finish, items));
    for (Call& call : batch) {
        const Row& result = results.at(call.item->id.text());
        note("engine: " + call.item->name + " got " + std::string(nameOf(call.outcome.kind)) + " "
             + call.outcome.details.code.value_or("") + ": " + result[1] + " " + result[2]);
        if (call.report)
            Provider::delivered(*call.report);
        call.next = result[1] == "done" && result[2] == "Processing" ? Call::Next::Open : Call::Next::Nothing;
    }
}

// Operations that operators or the clock have started become items here.
Item* World::anyOpen()
{
    std::vector<Item*> open;
    for (const Row& row :
         m_tekil.query("select operation_id, kind, payment_id, amount_minor from tekil.idempotency_record "
                       "where status in ('Processing', 'Unknown') and locked_until < '9999-01-01' "
                       "and provider_id in ($1, $2) order by created_at",
                       {m_cardsId, m_gatewayId})) {
        Item* item = m_provider.find(row[0]);
        const OperationKind kind = operationKindFromName(row[1]).value_or(OperationKind::Refund);
        open.push_back(item ? item
                            : &m_provider.add({.kind = kind,
                                               .id = *Uuid::fromText(row[0]),
                                               .payment = m_provider.find(row[2]),
                                               .requested = std::stoll(row[3]),
                                               .wasSent = true,
                                               .isFrozen = true,
                                               .isExtraRefund = kind == OperationKind::Refund}));
    }
    return m_dice.oneOf(open);
}

void World::takeOver(Item& item)
{
    enum Column : std::uint8_t {
        Epoch = 1,
        Status,
        Accepted = 10,
        Idempotent,
        Inquiry,
        OpenAttempt,
        Sent = 15,
        WindowOver
    };
    using recovery::NextStep;
    m_tekil.query(
        "update tekil.idempotency_record set locked_until = now() + case operation_id when $1 then interval '-1 s' "
        "else '1 hour' end where status in ('Processing', 'Unknown') and locked_until < '9999-01-01' and provider_id "
        "in ($2, $3)",
        {item.id.text(), m_cardsId, m_gatewayId});
    const db::Rows taken = m_books.takeDue();
    require(taken.count() == 1, item.name + " cannot be taken over");
    note("engine: takes over " + item.name);
    Call call{.item = &item,
              .epoch = taken.int64(0, Epoch),
              .next = Call::Next::Finish,
              .attempt = static_cast<int>(taken.optionalInt64(0, OpenAttempt).value_or(0))};
    recovery::Situation situation{.state = taken.text(0, Status) == "Unknown" ? PaymentState::Unknown
                                                                              : PaymentState::Processing,
                                  .isAccepted = taken.boolean(0, Accepted),
                                  .hasOpenAttempt = call.attempt > 0,
                                  .sent = taken.int64(0, Sent),
                                  .canIdempotent = taken.boolean(0, Idempotent),
                                  .canInquiry = taken.boolean(0, Inquiry),
                                  .mayNotBeSent = taken.boolean(0, WindowOver)};
    switch (nextStep(situation)) {
    case NextStep::Accept: call.next = Call::Next::Accept; break;
    case NextStep::Send:
    case NextStep::SendAgain: call.next = Call::Next::Open; break;
    case NextStep::CloseAttempt: call.outcome = Outcome::of({.code = "sender_lost"}); break;
    case NextStep::Leave: call.outcome.kind = Outcome::Kind::Left; break;
    case NextStep::Ask:
        situation.wasAsked = true;
        call.report = m_provider.describe(item);
        call.outcome = outcomeOf(*call.report, true);
        if (item.truth.status.empty() && nextStep(situation) == NextStep::SendAgain)
            call.next = Call::Next::Open;
        break;
    }
    m_calls.push_back(call);
}

// Its requests can no longer arrive. Sometimes the holds expire too.
void World::passDeadline(Item& item)
{
    note("time: the attempts of " + item.name + " expire");
    m_tekil.query("update tekil.stored_attempt set send_before = now() - interval '1 day' where operation_id = $1",
                  {item.id.text()});
    std::erase_if(m_calls, [&](const Call& call) { return call.item == &item && call.next == Call::Next::Arrive; });
    if (m_provider.isCalm || m_dice.percent(60))
        return;
    note("time: the holds expire");
    m_tekil.query(
        "update tekil.staged_payment set overdue_at = created_at where overdue_at is not null and provider_id = $1",
        {m_cardsId});
    rowsOf(m_books.engine.run(sql::stages::endOverdue, db::Params().add(16).add(m_books.instance)));
}

void World::deliver(const Report& report)
{
    const Item& item = *report.item;
    if (report.state.status.empty()) { // a late response to an inquiry
        Batch batch{{.item = report.item, .epoch = 0, .outcome = outcomeOf(report, true)}};
        return finish(batch);
    }
    const std::int64_t sender = std::stoll(item.kind == OperationKind::Withdrawal ? m_gatewayId : m_cardsId);
    db::Params event;
    event.add(std::vector{sender}).add(std::vector{sha256(report.body)}).add(std::vector{report.body});
    if (must(m_books.engine.run(sql::events::store, event.addNull().addNull())).affected() == 0)
        return note("event: " + item.name + " again");
    note("event: " + item.name + " of " + item.owner().name + " " + report.state.status + " "
         + std::to_string(report.state.amount) + (report.isDuplicate ? " twice" : "")
         + (report.hasOtherReference ? ", other reference" : "") + (report.hasFee ? ", with a fee" : "")
         + (item.listsMovements ? ", " + std::to_string(item.movements.size()) + " movements" : ""));
    if (item.source == Item::Source::Dashboard) // it need not wait for its operation to appear
        m_tekil.query(
            "update tekil.provider_event set received_at = received_at - interval '1 minute' where state = 'waiting'");
    m_tekil.applyEvents();
    Provider::delivered(report);
}

} // namespace tekil::test::simulation
