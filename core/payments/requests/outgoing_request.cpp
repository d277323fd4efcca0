#include "core/payments/requests/outgoing_request.h"

#include "core/payments/requests/hash_encoder.h"
#include "core/payments/requests/metadata.h"
#include "core/payments/requests/request_members.h"

#include <array>

namespace tekil::payments {
namespace {

// The members that both requests have.
struct Common {
    std::string reference;
    Money amount;
    std::optional<std::string> description = {};
    std::optional<std::string> metadata = {};
};

Result<std::optional<std::string>> readOptionalText(const JsonValue& object, std::string_view member,
                                                    std::size_t maxLength)
{
    const JsonValue* value = object.find(member);
    if (value == nullptr)
        return std::optional<std::string>();
    auto text = readText(member, *value, maxLength);
    if (!text)
        return text.error();
    return std::optional(*std::move(text));
}

Result<Common> readCommon(const JsonValue& object)
{
    const auto amount = readAmount(object.at("amount"), object.at("currency"));
    if (!amount)
        return amount.error();
    auto reference = readText("reference", object.at("reference"), kMaxInvoiceLength);
    if (!reference)
        return reference.error();
    auto description = readOptionalText(object, "description", kMaxDescriptionLength);
    if (!description)
        return description.error();
    auto metadata = readMetadata(object.at("metadata"));
    if (!metadata)
        return metadata.error();
    return Common{.reference = *std::move(reference),
                  .amount = *amount,
                  .description = *std::move(description),
                  .metadata = *std::move(metadata)};
}

HashEncoder encode(std::string_view kind, const Common& common)
{
    HashEncoder encoder;
    encoder.field('v', "1");
    encoder.field('k', kind);
    encoder.field('i', common.reference);
    encoder.field('m', std::to_string(common.amount.minor()));
    encoder.field('c', common.amount.currency().code());
    encoder.optionalField('d', common.description);
    encoder.optionalField('x', common.metadata);
    return encoder;
}

} // namespace

Result<TransferRequest> readTransferRequest(std::string_view body)
{
    constexpr std::array<std::string_view, 5> kRequired{"reference", "fromAccountId", "toAccountId", "amount",
                                                        "currency"};
    constexpr std::array<std::string_view, 2> kOptional{"description", "metadata"};
    const auto json = readObject(body, "a transfer", kRequired, kOptional);
    if (!json)
        return json.error();
    auto common = readCommon(*json);
    if (!common)
        return common.error();
    const auto from = readAccount("fromAccountId", json->at("fromAccountId"));
    if (!from)
        return from.error();
    const auto to = readAccount("toAccountId", json->at("toAccountId"));
    if (!to)
        return to.error();
    if (*from == *to)
        return wrong("toAccountId", "must differ from fromAccountId");
    return TransferRequest{.reference = std::move(common->reference),
                           .amount = common->amount,
                           .fromAccountId = *from,
                           .toAccountId = *to,
                           .description = std::move(common->description),
                           .metadata = std::move(common->metadata)};
}

Sha256 canonicalHash(const TransferRequest& request)
{
    HashEncoder encoder = encode("transfer",
                                 {request.reference, request.amount, request.description, request.metadata});
    encoder.field('a', std::to_string(request.fromAccountId));
    encoder.field('C', std::to_string(request.toAccountId));
    return sha256(encoder.bytes());
}

Result<operations::Request> readWithdrawalRequest(std::string_view body)
{
    constexpr std::array<std::string_view, 3> kRequired{"reference", "amount", "currency"};
    constexpr std::array<std::string_view, 5> kOptional{"accountId", "provider", "destination", "description",
                                                        "metadata"};
    const auto json = readObject(body, "a withdrawal", kRequired, kOptional);
    if (!json)
        return json.error();
    auto common = readCommon(*json);
    if (!common)
        return common.error();
    auto provider = readOptionalText(*json, "provider", kMaxProviderLength);
    if (!provider)
        return provider.error();
    operations::Request request{.invoiceId = std::move(common->reference),
                                .amount = common->amount,
                                .paymentType = "withdrawal",
                                .description = std::move(common->description),
                                .provider = *std::move(provider),
                                .kind = OperationKind::Withdrawal,
                                .metadata = std::move(common->metadata)};
    if (const JsonValue* value = json->find("accountId")) {
        const auto account = readAccount("accountId", *value);
        if (!account)
            return account.error();
        request.accountId = *account;
    }
    if (const JsonValue* value = json->find("destination")) {
        auto destination = readDestination(*value);
        if (!destination)
            return destination.error();
        request.destination = *std::move(destination);
    }
    return request;
}

Sha256 withdrawalHash(const operations::Request& request)
{
    HashEncoder encoder = encode("withdrawal",
                                 {request.invoiceId, request.amount, request.description, request.metadata});
    if (request.accountId)
        encoder.field('a', std::to_string(*request.accountId));
    encoder.optionalField('p', request.provider);
    encoder.optionalField('D', request.destination);
    return sha256(encoder.bytes());
}

} // namespace tekil::payments
