#include "core/payments/outbox/webhook_endpoints.h"

#include "core/base/sealed_box.h"
#include "core/payments/outbox/webhook_client.h"
#include "core/payments/outbox/webhook_signature.h"
#include "core/payments/pipeline/batch.h"
#include "sql_queries.h"

namespace tekil::messages {

namespace {

Error noMerchant(const std::string& name)
{
    return Error{ErrorCode::NotFound, "there is no merchant named " + name};
}

} // namespace

Result<std::string> setWebhook(db::Connection& connection, const WebhookChange& change, std::string_view by)
{
    if (change.url)
        if (const auto checked = checkWebhookUrl(*change.url, change.allowPrivate); !checked)
            return checked.error();
    const std::string secret = newWebhookSecret();
    const auto stored = change.publicKey.empty() ? secret : sealSecret(secret, change.publicKey);
    if (!stored)
        return stored.error();
    db::Params params;
    params.add(change.merchant).add(change.url).add(change.allowPrivate);
    if (change.keepSecret)
        params.addNull();
    else
        params.add(std::vector<std::uint8_t>(stored->begin(), stored->end()));
    const auto rows = connection.run(sql::messages::setWebhook,
                                     params.add(operations::milliseconds(change.overlap)).add(by));
    if (!rows)
        return rows.error();
    if (rows->text(0, 0) == "no_merchant")
        return noMerchant(change.merchant);
    if (rows->text(0, 0) == "no_webhook")
        return Error{ErrorCode::NotFound,
                     "merchant " + change.merchant + " has no webhook yet; set one with --url, without --keep-secret"};
    return change.keepSecret ? std::string() : secretText(secret);
}

Result<std::int64_t> removeWebhook(db::Connection& connection, const std::string& merchant, std::string_view by)
{
    const auto rows = connection.run(sql::messages::removeWebhook, db::Params().add(merchant).add(by));
    if (!rows)
        return rows.error();
    if (rows->isNull(0, 0))
        return noMerchant(merchant);
    return rows->int64(0, 0);
}

} // namespace tekil::messages
