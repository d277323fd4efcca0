#include "core/payments/recovery/recovery.h"

#include "core/base/clock.h"
#include "core/base/fault.h"
#include "core/db/connect_failures.h"
#include "core/payments/pipeline/leases.h"
#include "core/payments/pipeline/resume.h"
#include "core/payments/recovery/recovery_rules.h"
#include "core/payments/recovery/staged_payments.h"
#include "sql_queries.h"

#include <algorithm>

namespace tekil::recovery {

namespace {

using namespace std::chrono_literals;

constexpr auto kLook = 500ms;
constexpr auto kLookSoon = 20ms;
constexpr auto kMeasure = 250ms; // shorter, what ends in it says little
constexpr std::int64_t kShutRoom = 2;    // of a provider that is not called: enough to end what has waited too long
constexpr std::int64_t kMostHeld = 8'000; // of all providers together: the other half of the room is for new payments
constexpr std::int64_t kMaxFailed = 100; // asked at a time

// Columns of leases.take_over.
enum Column {
    Id,
    Epoch,
    Status,
    Merchant,
    Key,
    Provider,
    Invoice,
    InvoiceIsNumber,
    Amount,
    CurrencyCode,
    Accepted,
    Idempotent,
    Inquiry,
    OpenAttempt,
    RequestBody,
    Sent,
    WindowOver,
    GraceOver,
    ProviderVersion,
    Method,
    Buyer,
    Reference,
    Kind,
    Payment,
    PaymentReference,
    Account,
    PaymentType,
    Description,
    ProviderName,
    Checkout,
    IsNew,
    Destination,
    SpentKeys,
    Customer,
    CreditAccount,
    Metadata,
    MerchantName
};

bool isOpen(const providers::Sender& sender)
{
    return sender && sender.gate().state() == providers::BreakerState::Open;
}

operations::Resumed resumedAt(const db::Rows& rows, int row)
{
    const auto text = [&](Column column) { return std::string(rows.optionalText(row, column).value_or("")); };
    const auto currency = Currency::fromCode(rows.text(row, CurrencyCode));
    const auto kind = operationKindFromName(rows.text(row, Kind));
    TEKIL_CHECK(currency.ok() && kind.has_value());
    return {.operationId = rows.uuid(row, Id),
            .epoch = rows.int64(row, Epoch),
            .merchantId = rows.int64(row, Merchant),
            .key = text(Key),
            .providerId = rows.int64(row, Provider),
            .request = {.invoiceId = text(Invoice),
                        .invoiceIsNumber = rows.boolean(row, InvoiceIsNumber),
                        .amount = Money(rows.int64(row, Amount), *currency),
                        .accountId = rows.optionalInt64(row, Account),
                        .customerId = std::optional<std::string>(rows.optionalText(row, Customer)),
                        .paymentType = text(PaymentType),
                        .description = std::optional<std::string>(rows.optionalText(row, Description)),
                        .provider = text(ProviderName),
                        .creditAccountId = rows.optionalInt64(row, CreditAccount),
                        .kind = *kind,
                        .paymentId = rows.optionalUuid(row, Payment),
                        .checkout = providers::Checkout::fromJson(text(Checkout)),
                        .destination = std::optional<std::string>(rows.optionalText(row, Destination)),
                        .metadata = std::optional<std::string>(rows.optionalText(row, Metadata))},
            .parties = {text(MerchantName), rows.optionalInt64(row, Account)},
            .method = text(Method),
            .buyer = text(Buyer),
            .body = text(RequestBody),
            .reference = text(Reference),
            .paymentReference = text(PaymentReference),
            .openAttempt = static_cast<int>(rows.optionalInt64(row, OpenAttempt).value_or(0)),
            .sent = rows.int64(row, Sent),
            .providerVersion = static_cast<std::int32_t>(rows.int64(row, ProviderVersion)),
            .spentKeys = static_cast<int>(rows.int64(row, SpentKeys))};
}

} // namespace

Recovery::Recovery(operations::Pipeline& pipeline)
    : ChoreTask("recovery", kLook, pipeline.chores(), std::bind_front(&Recovery::takeOver, this)), m_pipeline(pipeline),
      m_context(pipeline.context())
{
}

Result<jobs::NextRun> Recovery::takeOver(db::Connection& connection)
{
    std::vector<std::int64_t> providers, rooms;
    std::map<std::int64_t, std::int64_t> roomOf;
    bool more = false;
    std::int64_t budget = kMostHeld;
    auto all = m_context.inFlight.byProvider();
    for (const auto& [provider, sender] : m_context.providers.all())
        all.try_emplace(provider);
    for (const auto& [provider, counts] : all)
        budget -= counts.recovered;
    const auto now = bootTime();
    const bool measures = now - m_lookedAt >= kMeasure;
    for (const auto& [provider, counts] : all) {
        Seen& seen = m_seen[provider];
        if (measures) {
            seen.size.looked(counts.recoveredDone - seen.left, counts.recovered, now - m_lookedAt,
                             m_context.options.lease);
            seen.left = counts.recoveredDone;
        }
        const std::int64_t room = std::min(seen.size.room(counts.recovered), std::max<std::int64_t>(budget, 0));
        budget -= room;
        // With no place free it looks again soon only while places come free.
        more = more || (room == 0 && counts.recoveredDone != seen.leftLast);
        seen.leftLast = counts.recoveredDone;
        providers.push_back(provider);
        rooms.push_back(isOpen(m_context.providers.find(provider)) ? std::min(room, kShutRoom) : room);
        roomOf[provider] = rooms.back();
    }
    if (measures)
        m_lookedAt = now;
    db::Params params;
    params.add(m_context.options.instance)
        .add(std::to_string(m_context.options.lease.count()) + " ms")
        .add(TakeoverSize::kSmallest);
    params.add(withOldLease(m_context)).add(providers).add(rooms);
    if (fault::at(fault::TakeoverBefore))
        return fault::away();
    const auto rows = connection.run(sql::leases::takeOver, params);
    if (!rows)
        return rows.error();
    if (fault::at(fault::TakeoverAfter))
        return fault::inDoubt();
    std::map<std::int64_t, std::int64_t> taken;
    for (int row = 0; row < rows->count(); ++row) {
        ++taken[rows->int64(row, Provider)];
        goOn(*rows, row);
    }
    for (const auto& [provider, count] : taken) {
        const auto room = roomOf.find(provider);
        more = more || count >= std::max(room == roomOf.end() ? TakeoverSize::kSmallest : room->second, kShutRoom + 1);
    }
    std::vector<std::int64_t> shut;
    for (const auto& [provider, sender] : m_context.providers.all())
        if (isOpen(sender))
            shut.push_back(provider);
    if (const auto asked = askFailed(connection, shut); !asked)
        db::logFailure("status inquiries for failed payments did not run", asked.error());
    if (const auto followed = followStages(m_pipeline, connection, shut); !followed)
        db::logFailure("open checkouts and authorizations were not checked", followed.error());
    return jobs::NextRun(more ? kLookSoon : kLook);
}

Result<void> Recovery::askFailed(db::Connection& connection, const std::vector<std::int64_t>& shut)
{
    const auto rows = connection.run(sql::recovery::takeFailed, db::Params().add(kMaxFailed).add(shut));
    if (!rows)
        return rows.error();
    for (int row = 0; row < rows->count(); ++row) {
        const auto currency = Currency::fromCode(rows->text(row, 5));
        TEKIL_CHECK(currency.ok());
        resume(m_context, m_pipeline,
               {.operationId = rows->uuid(row, 0),
                .epoch = 0, // nobody's: it changes nothing of the payment
                .merchantId = rows->int64(row, 1),
                .key = std::string(rows->text(row, 2)),
                .providerId = rows->int64(row, 3),
                .request = {.invoiceId = {}, .amount = Money(rows->int64(row, 4), *currency)},
                .reference = std::string(rows->optionalText(row, 6).value_or("")),
                .origin = operations::Origin::LateInquiry},
               operations::Stage::Inquire);
    }
    return {};
}

void Recovery::goOn(const db::Rows& rows, int row)
{
    using operations::IfNotFound, operations::Stage;
    const auto state = paymentStateFromName(rows.text(row, Status));
    TEKIL_CHECK(state.has_value());
    operations::Resumed resumed = resumedAt(rows, row);
    resumed.wasUnknown = state == PaymentState::Unknown;
    Situation situation{.state = *state,
                        .isAccepted = rows.boolean(row, Accepted),
                        .hasOpenAttempt = resumed.openAttempt > 0,
                        .sent = resumed.sent,
                        .canIdempotent = rows.boolean(row, Idempotent),
                        .canInquiry = rows.boolean(row, Inquiry),
                        .mayNotBeSent = rows.boolean(row, WindowOver)};
    const auto continueAt = [&](Stage stage) { resume(m_context, m_pipeline, std::move(resumed), stage); };
    switch (nextStep(situation)) {
    case NextStep::Accept: resumed.ifNotFound = IfNotFound::Send; return continueAt(Stage::Accept);
    case NextStep::Send:
        if (rows.boolean(row, IsNew))
            resumed.origin = operations::Origin::Queue;
        else
            resumed.ifNotFound = IfNotFound::Send;
        return continueAt(Stage::Send);
    case NextStep::SendAgain: return continueAt(Stage::Send);
    case NextStep::CloseAttempt: resumed.outcome = operations::senderLost(); return continueAt(Stage::Finish);
    case NextStep::Ask:
        situation.wasAsked = true;
        // The grace is judged now, because a request may arrive between the inquiry and its commit.
        resumed.ifNotFound = nextStep(situation) == NextStep::SendAgain ? IfNotFound::Resend
                             : rows.boolean(row, GraceOver)             ? IfNotFound::Fail
                                                                        : IfNotFound::StayUnknown;
        return continueAt(Stage::Inquire);
    case NextStep::Leave: resumed.outcome.kind = operations::Outcome::Kind::Left; return continueAt(Stage::Finish);
    }
}

} // namespace tekil::recovery
