#include "core/payments/recovery/reevaluation.h"

#include "core/providers/adapters.h"
#include "core/providers/answer_rules.h"
#include "sql_queries.h"

namespace tekil::recovery {

namespace {

using providers::Proof;

constexpr std::int64_t kBatch = 50;

// Columns of recovery.take_reevaluations and recovery.stored_responses.
enum Candidate : std::uint8_t { Id, Kind, ProviderKind, Amount, CurrencyCode };
enum Attempt : std::uint8_t { State, HttpStatus, Body, IsListed };

// The only place that reads stored response bodies.
providers::StoredResponse responseAt(const db::Rows& attempts, int row)
{
    return {.httpStatus = static_cast<int>(attempts.int64(row, HttpStatus)),
            .body = std::string(attempts.optionalText(row, Body).value_or("")),
            .isListedRefusal = attempts.boolean(row, IsListed)};
}

// The last refusal, if no attempt can have moved money.
std::optional<providers::ChargeOutcome> refusalOf(const providers::Adapter& adapter, const providers::Subject& subject,
                                                  const db::Rows& attempts)
{
    std::optional<providers::ChargeOutcome> last;
    for (int row = 0; row < attempts.count(); ++row) {
        if (attempts.isNull(row, HttpStatus)) {
            if (attempts.text(row, State) != "not_sent")
                return std::nullopt;
            continue;
        }
        last = providers::classifyStored(adapter, responseAt(attempts, row), subject);
        if (last->proof == Proof::Unknown)
            return std::nullopt;
    }
    return last;
}

Result<void> reevaluateOne(db::Connection& connection, const db::Rows& candidates, int row, Uuid instance)
{
    const auto currency = Currency::fromCode(candidates.text(row, CurrencyCode));
    const auto kind = operationKindFromName(candidates.text(row, Kind));
    TEKIL_CHECK(currency.ok() && kind.has_value());
    const providers::Subject subject{.kind = *kind,
                                     .operationId = candidates.uuid(row, Id),
                                     .amount = Money(candidates.int64(row, Amount), *currency)};
    const auto attempts = connection.run(sql::recovery::storedResponses, db::Params().add(subject.operationId),
                                         db::Mode::Reads);
    if (!attempts)
        return attempts.error();
    const providers::Adapter* adapter = providers::findAdapter(candidates.text(row, ProviderKind));
    const auto refusal = adapter ? refusalOf(*adapter, subject, *attempts) : std::nullopt;
    db::Params params;
    params.add(subject.operationId).add(attempts->count());
    if (refusal)
        params.add(refusal->proof == Proof::Declined ? "declined" : "refused")
            .add(refusal->code)
            .add(refusal->httpStatus);
    else
        params.addNull().addNull().addNull();
    const auto ended = connection.run(sql::recovery::endReevaluation, params.add(instance));
    return ended ? Result<void>() : ended.error();
}

} // namespace

Result<jobs::NextRun> reevaluate(db::Connection& connection, Uuid instance)
{
    const auto candidates = connection.run(sql::recovery::takeReevaluations, db::Params().add(kBatch));
    if (!candidates)
        return candidates.error();
    Result<jobs::NextRun> next = candidates->count() == kBatch ? jobs::NextRun(std::chrono::milliseconds(20))
                                                               : std::nullopt;
    for (int row = 0; row < candidates->count(); ++row)
        if (const auto done = reevaluateOne(connection, *candidates, row, instance); !done)
            next = done.error(); // it comes due again, and must not hold up the others
    return next;
}

} // namespace tekil::recovery
