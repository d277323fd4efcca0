#include "core/payments/recovery/event_worker.h"

#include "core/db/connect_failures.h"
#include "core/payments/pipeline/finish_step.h"
#include "core/providers/answer_rules.h"
#include "sql_queries.h"

#include <spdlog/spdlog.h>

namespace tekil::recovery {

using namespace std::chrono_literals;

constexpr int kAtATime = 128;
// Events behind one merchant's locks must leave room in the lane for those of others, and for new deliveries.
constexpr std::size_t kMostOfMerchant = 384, kMostInFlight = 1'280;

namespace {

// Whether an event under the id of a charge, a capture or a cancellation has a status that only a hold can have.
bool reportsHold(const JsonValue& object, OperationKind kind)
{
    const std::string_view status = object.textOf("status");
    if (kind == OperationKind::Capture || kind == OperationKind::Cancellation)
        return status == "expired";
    return kind == OperationKind::Charge && status == "authorized";
}

} // namespace

EventWorker::EventWorker(jobs::ChoreLane& lane, Uuid instance, const std::optional<SecretsKey>& key)
    : ChoreTask("event poll", 1s, lane, std::bind_front(&EventWorker::applyWaiting, this)), m_lane(lane),
      m_instance(instance), m_key(key)
{
}

// Its steps run in order, each in a batch with those of other events. After a failure it is taken again later.
struct EventWorker::Event {
    std::int64_t id = 0;
    std::string body, savedMethod = {};
    std::deque<jobs::Chore> steps = {};
    std::int64_t merchantId = 0;
    std::string key = {};
    std::optional<Uuid> paymentId = {};
    std::string state = {}, outcome = {}; // with a state, it is ended after its steps
};

Result<jobs::NextRun> EventWorker::applyWaiting(db::Connection& connection)
{
    enum Column : std::uint8_t { Id, Provider, Body, Method };
    std::erase_if(m_inFlight, [](const auto& entry) { return entry.second.expired(); });
    if (m_inFlight.size() > kMostInFlight)
        return jobs::NextRun(10ms);
    const auto rows = connection.run(sql::events::take, db::Params().add(kAtATime));
    if (!rows)
        return rows.error();
    std::vector<db::Arguments> items(static_cast<std::size_t>(rows->count())), excess;
    for (int row = 0; row < rows->count(); ++row)
        items[row].set("provider", rows->int64(row, Provider)).set("id", providers::operationOf(rows->text(row, Body)));
    const auto subjects = db::runBatch(connection, sql::events::subject, items, db::Mode::Reads);
    if (!subjects)
        return subjects.error();
    for (int row = 0; row < rows->count(); ++row) {
        const auto event = std::make_shared<Event>(rows->int64(row, Id), std::string(rows->text(row, Body)));
        event->savedMethod = rows->optionalText(row, Method).value_or("");
        plan(*event, *subjects, row);
        if (m_inFlight.count(event->merchantId) < kMostOfMerchant) {
            m_inFlight.emplace(event->merchantId, event);
            advance(event);
        } else {
            excess.emplace_back().set("event", event->id).set("pause", "5 s").set("max_age", std::optional<int>());
        }
    }
    if (const auto postponed = db::runBatch(connection, sql::events::postpone, excess); !postponed)
        return postponed.error();
    return rows->count() == kAtATime ? jobs::NextRun(0ms) : std::nullopt;
}

void EventWorker::advance(const EventPtr& event)
{
    if (event->steps.empty() && event->state.empty())
        return wake(); // for its payment's next event
    if (event->steps.empty()) {
        db::Arguments item;
        item.set("event", event->id).set("state", std::exchange(event->state, "")).set("outcome", event->outcome);
        item.set("merchant", event->merchantId).set("key", event->key).set("payment", event->paymentId);
        event->steps.push_back({.query = {&sql::events::end, item.set("instance", m_instance)}});
    }
    jobs::Chore step = std::move(event->steps.front());
    event->steps.pop_front();
    const auto thenAdvance = [this, event](const auto& work, auto&&... arguments) -> Result<void> {
        auto done = work ? work(arguments...) : Result<void>();
        if (done)
            advance(event);
        return done;
    };
    if (step.run)
        step.run = std::bind_front(thenAdvance, step.run);
    step.query.onRow = std::bind_front(thenAdvance, step.query.onRow);
    step.failed = [id = event->id](const Error& error) {
        db::logFailure(fmt::format("event {} must wait", id), error);
    };
    step.placement = {.owner = event->merchantId,
                      .subject = event->paymentId ? std::hash<Uuid>()(*event->paymentId) : 0};
    std::ignore = m_lane.push(std::move(step));
}

void EventWorker::plan(Event& event, const db::Rows& subject, int row) const
{
    enum Column : std::uint8_t {
        Kind,
        Amount,
        Code,
        Epoch,
        Merchant,
        Key,
        Payment,
        Reference,
        IsTranslated,
        IsStaged,
        OffersInstalments
    };
    const auto id = providers::operationOf(event.body);
    const auto unmatched = [&](bool mayWait) {
        event.steps.push_back({[=, this, &event](db::Connection& own) { return applyUnmatched(own, event, mayWait); }});
    };
    const auto query = [&event](const sql::Statement& statement, const db::Arguments& item) {
        event.steps.push_back({.query = {&statement, item}});
    };
    event.merchantId = subject.optionalInt64(row, Merchant).value_or(0);
    event.key = subject.optionalText(row, Key).value_or("");
    event.paymentId = subject.optionalUuid(row, Payment);
    if (!id || subject.isNull(row, Kind) || providers::reportsDispute(event.body))
        return unmatched(id.has_value());
    const auto currency = Currency::fromCode(subject.text(row, Code));
    const auto kind = operationKindFromName(subject.text(row, Kind));
    TEKIL_CHECK(currency.ok() && kind.has_value());
    event.state = "applied";
    auto outcome = providers::classifyObject(event.body, *id, Money(subject.int64(row, Amount), *currency), *kind,
                                             subject.boolean(row, OffersInstalments));
    if (outcome.stage) // the stored body has only its mask
        outcome.stage->method = providers::TextFields::fromJson(openToken(event.savedMethod, m_key).value_or(""));

    const auto object = parseJson(event.body);
    if (object && subject.boolean(row, IsTranslated)) {
        db::Arguments item;
        item.set("payment", event.paymentId).set("reference", object->textOf("providerReference")).set("is_late", true);
        for (const std::string& alias : providers::aliasesOf(*object))
            query(sql::providers::keepAliases, db::Arguments(item).set("alias", alias));
        // A decline counts only for the charge that Tekil sent: an abandoned one may have the same metadata.
        // An event about a staged payment shows one of several objects, so the provider is asked for the whole.
        if (object->textOf("status") == "changed" || (subject.boolean(row, IsStaged) && kind != OperationKind::Refund)
            || (outcome.proof == providers::Proof::Declined && kind == OperationKind::Charge
                && outcome.reference != subject.optionalText(row, Reference))) {
            event.outcome = "inquiry";
            return query(sql::events::inquire, item);
        }
    }
    if (!subject.boolean(row, IsTranslated))
        for (const db::Arguments& item : operations::bankReferenceArguments(*id, outcome))
            query(sql::providers::keepBankReferences, item);
    if (id == event.paymentId && outcome.code == "unreadable_answer" && providers::reportsMovement(event.body))
        return unmatched(false); // a refund, reported under its payment's id
    if (object && outcome.code == "unreadable_answer" && reportsHold(*object, *kind))
        return unmatched(false);
    if (outcome.code == "pending")
        query(sql::events::keepPending, db::Arguments()
                                            .set("id", id)
                                            .set("code", outcome.code)
                                            .set("reference", outcome.reference)
                                            .set("response", event.body));
    if (outcome.proof == providers::Proof::Unknown && outcome.code != "amount_mismatch") {
        event.state = "ignored"; // it proves nothing and contradicts nothing, so it moves no due time
        event.outcome = outcome.code.value_or("");
        return;
    }
    event.outcome = outcome.proof == providers::Proof::Captured ? providers::successStatusOf(*kind)
                                                                : nameOf(outcome.proof);
    query(sql::operations::finish,
          operations::argumentsOf({*id, subject.int64(row, Epoch), operations::Outcome::of(outcome, true), {}, {}},
                                  m_instance, m_key));
    event.steps.back().query.onRow = [&event](auto&, const db::Rows& finished, int at) {
        event.outcome.append(" ").append(finished.text(at, 1)); // done or lost
        return Result<void>();
    };
}

// A dispute ends its own event. An operation may not be visible yet.
Result<void> EventWorker::applyUnmatched(db::Connection& connection, Event& event, bool mayWait) const
{
    const bool isDispute = providers::reportsDispute(event.body);
    const auto young = db::Arguments().set("event", event.id).set("pause", "0.2 s").set("max_age", "2 s");
    if (mayWait && !isDispute)
        if (const auto later = db::runBatch(connection, sql::events::postpone, {young});
            !later || later->affected() > 0)
            return later ? Result<void>() : later.error();
    const auto rows = connection.run(isDispute ? sql::events::dispute : sql::events::unmatched,
                                     db::Params().add(event.id).add(m_instance));
    if (!rows || isDispute)
        return rows ? Result<void>() : rows.error();
    const auto outcome = rows->optionalText(0, 0);
    if (outcome != "known")
        spdlog::warn("event {} names no payment or refund of its provider: {}", event.id, outcome.value_or("ignored"));
    event.state = outcome ? "applied" : "ignored";
    event.outcome = outcome.value_or("no_such_operation");
    event.paymentId.reset();
    return {};
}

} // namespace tekil::recovery
