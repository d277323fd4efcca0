#include "core/payments/recovery/staged_payments.h"

#include "core/payments/pipeline/resume.h"
#include "sql_queries.h"

namespace tekil::recovery {

namespace {

constexpr int kOverdueAtATime = 16;

operations::Resumed inquiryAt(const db::Rows& rows, int row)
{
    // Of tekil.take_inquiries.
    enum Column : std::uint8_t {
        Id,
        Merchant,
        Key,
        Provider,
        Amount,
        CurrencyCode,
        Reference,
        Kind,
        Invoice,
        IsManual,
        IsOverdue,
        IsHeld,
        OffersInstalments
    };
    const auto currency = Currency::fromCode(rows.text(row, CurrencyCode));
    const auto kind = operationKindFromName(rows.text(row, Kind));
    TEKIL_CHECK(currency.ok() && kind.has_value());
    operations::Request request{.invoiceId = std::string(rows.text(row, Invoice)),
                                .amount = Money(rows.int64(row, Amount), *currency),
                                .kind = *kind};
    if (kind == OperationKind::Checkout)
        request.checkout = providers::Checkout{.isManual = rows.boolean(row, IsManual),
                                               .offersInstalments = rows.boolean(row, OffersInstalments)};
    return {.operationId = rows.uuid(row, Id),
            .merchantId = rows.int64(row, Merchant),
            .key = std::string(rows.text(row, Key)),
            .providerId = rows.int64(row, Provider),
            .request = std::move(request),
            .reference = std::string(rows.optionalText(row, Reference).value_or("")),
            .isOverdue = rows.boolean(row, IsOverdue),
            .isHeld = rows.boolean(row, IsHeld),
            .origin = operations::Origin::LateInquiry};
}

Result<void> logOverdue(operations::Pipeline& pipeline, db::Connection& connection, std::string_view ids)
{
    enum Column : std::uint8_t { Id, Merchant, Key, Provider, Kind, Doubt };
    const auto rows = connection.run(sql::stages::overdueUnknown, db::Params().add(ids), db::Mode::Reads);
    if (!rows)
        return rows.error();
    for (int row = 0; row < rows->count(); ++row) {
        const auto kind = operationKindFromName(rows->text(row, Kind));
        TEKIL_CHECK(kind.has_value());
        pipeline.context().log.noteUnknown(pipeline, *kind, rows->text(row, Doubt),
                                           {.merchantId = rows->int64(row, Merchant),
                                            .key = std::string(rows->text(row, Key)),
                                            .operationId = rows->uuid(row, Id),
                                            .providerId = rows->int64(row, Provider)});
    }
    return {};
}

} // namespace

Result<void> followStages(operations::Pipeline& pipeline, db::Connection& connection,
                          const std::vector<std::int64_t>& closedProviders)
{
    operations::Context& context = pipeline.context();
    const auto due = connection.run(sql::stages::takeInquiries, db::Params().add(closedProviders));
    if (!due)
        return due.error();
    for (int row = 0; row < due->count(); ++row)
        resume(context, pipeline, inquiryAt(*due, row), operations::Stage::Inquire);
    if (context.halted()) // a hold's capture may be among the lost commits
        return {};
    const auto ended = connection.run(sql::stages::endOverdue,
                                      db::Params().add(kOverdueAtATime).add(context.options.instance));
    if (!ended)
        return ended.error();
    return ended->int64(0, 0) > 0 ? logOverdue(pipeline, connection, ended->text(0, 1)) : Result<void>();
}

} // namespace tekil::recovery
