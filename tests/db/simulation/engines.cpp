// The engines' steps, one statement at a time. No deadline passes unless the seed moves it.
#include "core/recovery/recovery_rules.h"
#include "tests/db/simulation/world.h"

#include <QDeadlineTimer>

namespace tekil::test::simulation {

using operations::Outcome;

Outcome World::outcomeOf(const Report& report, bool isInquiry)
{
    if (report.state.status.empty())
        return {Outcome::Kind::NotFound, {.code = "not_found", .httpStatus = 404}, true};
    const Item& item = *report.item;
    return Outcome::of(
        providers::classifyObject(report.body, item.id, Money(item.requested, *Currency::fromCode("TRY")), item.kind),
        isInquiry);
}

void World::continueCall(std::size_t index)
{
    Call call = m_calls[index];
    m_calls.erase(m_calls.begin() + static_cast<std::ptrdiff_t>(index));
    if (!m_provider.isCalm && m_dice.percent(4))
        return note("engine: crashes with " + call.item->name);
    bool goesOn = true;
    do {
        switch (call.next) {
        case Call::Next::Accept: goesOn = accept(call); break;
        case Call::Next::Open: goesOn = open(call); break;
        case Call::Next::Arrive: arrive(call); break;
        case Call::Next::Finish: goesOn = finish(call); break;
        }
    } while (goesOn && m_dice.percent(60));
    if (goesOn)
        m_calls.push_back(call);
}

bool World::accept(Call& call)
{
    const std::string outcome = rowsOf(m_books.engine.exec("select outcome from tekil.accept_claims(false, array["
                                                           + idOf(*call.item) + "::uuid], '{"
                                                           + std::to_string(call.epoch) + "}', "
                                                           + quoted(m_books.instance.text()) + ")"))
                                    .at(0)[0];
    note("engine: " + call.item->name + " is " + outcome);
    const bool isOutgoing = call.item->kind == OperationKind::Withdrawal || call.item->kind == OperationKind::Refund;
    if (isOutgoing && (outcome == "accepted" || outcome == "held") && !m_provider.isCalm
        && m_dice.percent(m_isRich ? 60 : 25))
        interfere(*call.item);
    call.next = Call::Next::Open;
    return outcome == "accepted";
}

bool World::open(Call& call)
{
    const auto opened = rowsOf(m_books.engine.exec("select attempt from tekil.open_attempts(array[" + idOf(*call.item)
                                                   + "::uuid], '{" + std::to_string(call.epoch) + "}', array['{}'], "
                                                   + quoted(m_books.instance.text()) + ", '1 hour', '0')"));
    if (opened.empty())
        return false;
    call = {.item = call.item,
            .epoch = call.epoch,
            .next = Call::Next::Finish,
            .outcome = Outcome::nothingSent(Outcome::Kind::Expired)};
    if (opened[0][0].empty())
        return true;
    note("engine: sends " + call.item->name);
    call.attempt = std::stoi(opened[0][0]);
    if (!std::exchange(call.item->wasSent, true))
        checkFirstSend(*call.item);
    call.next = Call::Next::Arrive;
    return true;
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

bool World::finish(Call& call)
{
    const Row result = rowsOf(db::runBatch(m_books.engine, sql::operations::finish,
                                           {operations::argumentsOf(
                                               {call.item->id, call.epoch, call.outcome, {.number = call.attempt}, {}},
                                               m_books.instance, {})}))
                           .at(0);
    note("engine: " + call.item->name + " got " + std::string(nameOf(call.outcome.kind)) + " "
         + call.outcome.details.code.value_or("") + ": " + result[1] + " " + result[2]);
    if (call.report)
        Provider::delivered(*call.report);
    call.next = Call::Next::Open;
    return result[1] == "done" && result[2] == "Processing";
}

// Operations that operators or the clock have started become items here.
Item* World::anyOpen()
{
    std::vector<Item*> open;
    for (const Row& row : rows("select operation_id, kind, payment_id, amount_minor from tekil.idempotency_record "
                               "where completed_at is null "
                               "and locked_until < '9999-01-01' and merchant_id = "
                               + m_merchant + " order by created_at")) {
        Item* item = m_provider.find(row[0]);
        open.push_back(item ? item
                            : &m_provider.add({.kind = operationKindFromName(row[1]).value_or(OperationKind::Refund),
                                               .id = *Uuid::fromText(row[0]),
                                               .payment = m_provider.find(row[2]),
                                               .requested = std::stoll(row[3]),
                                               .wasSent = true,
                                               .isFrozen = true}));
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
    rows("update tekil.idempotency_record set locked_until = now() + case operation_id when " + idOf(item)
         + " then interval '-1 s' else '1 hour' end "
           "where completed_at is null and locked_until < '9999-01-01' and merchant_id = "
         + m_merchant);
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
    rows("update tekil.stored_attempt set send_before = now() - interval '1 day' where operation_id = " + idOf(item));
    std::erase_if(m_calls, [&](const Call& call) { return call.item == &item && call.next == Call::Next::Arrive; });
    if (m_provider.isCalm || m_dice.percent(60))
        return;
    note("time: the holds expire");
    rows("update tekil.staged_payment set overdue_at = created_at where overdue_at is not null and provider_id = "
         + m_providerId);
    rowsOf(m_books.engine.run(sql::stages::endOverdue, db::Params().add(16).add(m_books.instance)));
}

void World::deliver(const Report& report)
{
    if (report.state.status.empty()) { // a late response to an inquiry
        Call call{.item = report.item, .epoch = 0, .outcome = outcomeOf(report, true)};
        finish(call);
        return;
    }
    const auto stored = must(
        m_books.engine.run(sql::events::store, db::Params()
                                                   .add(std::vector<std::int64_t>{std::stoll(m_providerId)})
                                                   .add(std::vector{sha256(report.body)})
                                                   .add(std::vector{report.body})
                                                   .addNull()
                                                   .addNull()));
    if (stored.affected() == 0)
        return note("event: " + report.item->name + " again");
    note("event: " + report.item->name + " of " + report.item->owner().name + " " + report.state.status + " "
         + std::to_string(report.state.amount) + (report.isDuplicate ? " twice" : "")
         + (report.hasOtherReference ? ", other reference" : ""));
    if (report.item->source == Item::Source::Dashboard) // it need not wait for its operation to appear
        rows("update tekil.provider_event set received_at = received_at - interval '1 minute' where state = 'waiting'");
    std::ignore = m_tekil.events.step();
    const QDeadlineTimer patience(std::chrono::seconds(25));
    while (!value("select pg_sleep(0.001) is null; select 1 from tekil.provider_event where state = 'waiting'").empty())
        require(!patience.hasExpired(), "the event could not be applied");
    Provider::delivered(report);
}

void World::importFile()
{
    const std::string file = m_provider.settle();
    if (file.empty())
        return;
    for (const Item& item : m_provider.items)
        if (file.find(item.id.text()) != std::string::npos)
            note("file: " + item.name + " " + item.truth.status + " " + std::to_string(item.truth.amount));
    must(SettlementBooks::importWith(m_books.importer, file, {.provider = m_provider.name, .lowersPriority = false}));
    runJobs();
}

void World::runJobs()
{
    m_books.follow();
    rowsOf(m_books.engine.run(sql::disputes::followWaiting, db::Params().add(m_books.instance)));
    if (rows("update tekil.settlement_consequence set next_at = '2000-01-01' where state = 'pending' and file_id in "
             "(select file_id from tekil.settlement_file where provider_id = "
             + m_providerId + ") returning 1")
            .empty())
        return;
    rowsOf(m_books.engine.exec("select tekil.apply_consequences(" + quoted(m_books.instance.text()) + ", null, 1000)"));
    rows("update tekil.settlement_consequence set next_at = '3000-01-01' where state = 'pending'");
}

} // namespace tekil::test::simulation
