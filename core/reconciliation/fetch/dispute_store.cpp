#include "core/reconciliation/fetch/dispute_store.h"

#include "core/base/digest.h"
#include "core/base/json.h"
#include "core/db/arguments.h"
#include "sql_queries.h"

namespace tekil::fetch {

Result<void> storeDispute(db::Connection& connection, std::int64_t providerId, const std::string& dispute)
{
    const auto object = parseJson(dispute);
    if (!object)
        return object.error();
    const auto payment = connection.run(sql::events::paymentOfReference,
                                        db::Params().add(providerId).add(object->textOf("providerReference")),
                                        db::Mode::Reads);
    if (!payment || payment->count() == 0)
        return payment ? Result<void>() : payment.error();
    db::Arguments item;
    item.set("provider", providerId).set("hash", sha256(dispute)).set("body", dispute);
    item.set("method", std::optional<std::string>()).set("operation", payment->uuid(0, 0));
    const auto stored = db::runBatch(connection, sql::events::store, {item});
    return stored ? Result<void>() : stored.error();
}

Result<std::vector<std::string>> openDisputes(db::Connection& connection, std::int64_t providerId)
{
    const auto rows = connection.run(sql::fetch::openDisputes, db::Params().add(providerId), db::Mode::Reads);
    if (!rows)
        return rows.error();
    std::vector<std::string> references;
    for (int row = 0; row < rows->count(); ++row)
        references.emplace_back(rows->text(row, 0));
    return references;
}

} // namespace tekil::fetch
