#include "core/reconciliation/fetch/iyzico_source.h"

#include "core/base/money.h"
#include "core/providers/iyzico/iyzico_flow.h"

#include <map>
#include <set>

namespace tekil::fetch {

namespace {

constexpr const char* kIyzicoHeader
    = "transactionDate,transactionType,paymentId,paymentTxId,conversationId,paidPrice,transactionCurrency,"
      "iyziCommissionFee,iyziCommissionRateAmount,merchantPayoutAmount,settlementCurrency,installment,authCode,"
      "blockageRateAmountMerchant,blockageResolvedDate\n";
constexpr std::size_t kRowsPerStep = 10'000;
constexpr int kPriceDecimals = 8;

// The profile's word for a row. Nothing if no money moved; a text that the profile rejects if that is not known.
std::optional<std::string> typeOf(const JsonValue& row)
{
    const std::string type(row.textOf("transactionType")), phase(row.textOf("paymentPhase"));
    const std::string status(row.textOf("transactionStatus"));
    if (phase == "PRE_AUTH" || status == "0" || status == "-1") // under fraud review, or refused by it
        return std::nullopt;
    if ((status.empty() || status == "1" || status == "2")
        && (phase.empty() || phase == "AUTH" || phase == "POST_AUTH")) {
        if (type == "PAYMENT")
            return phase == "POST_AUTH" ? "postauth" : "auth";
        if (type == "REFUND" || type == "CANCEL")
            return type == "REFUND" ? "refund" : "cancel";
    }
    return "unknown: type " + type + ", phase " + phase + ", status " + status;
}

void noteIfUndecided(const Session& session, const JsonValue& row)
{
    if (row.textOf("transactionStatus") == "0")
        session.noteUndecided(std::nullopt);
    else if (const auto id = Uuid::fromText(row.textOf("conversationId"));
             id && row.textOf("paymentPhase") == "PRE_AUTH")
        session.noteUndecided(*id);
}

// The row of a refund or a cancellation can have its item's part in `price`, and the whole payment in `paidPrice`.
std::string_view grossOf(const JsonValue& row)
{
    const auto price = minorFromDecimal(row.textOf("price"), kPriceDecimals);
    const auto paid = minorFromDecimal(row.textOf("paidPrice"), kPriceDecimals);
    const bool isPart = row.textOf("transactionType") != "PAYMENT" && price && paid && *price > 0 && *price < *paid;
    return row.textOf(isPart ? "price" : "paidPrice");
}

// The daily list may omit the blockage. It is then what the payout lacks after the stated fees.
std::string reserveOf(const JsonValue& row)
{
    if (const std::string_view stated = row.textOf("blockageRateAmountMerchant"); !stated.empty())
        return std::string(stated);
    const auto unitsOf = [](std::string_view text) {
        text.remove_prefix(text.starts_with('-') ? 1 : 0);
        return minorFromDecimal(text.empty() ? "0" : text, kPriceDecimals);
    };
    const std::string_view settled = row.textOf("settlementCurrency");
    const auto gross = unitsOf(grossOf(row)), shared = unitsOf(row.textOf("subMerchantPayoutAmount"));
    if (!gross || !shared || *shared != 0 || (!settled.empty() && settled != row.textOf("transactionCurrency"))
        || row.textOf("merchantPayoutAmount").empty()
        || (row.textOf("iyzicoFee").empty() && row.textOf("iyzicoCommission").empty()))
        return {};
    std::int64_t left = *gross;
    for (const char* name : {"iyzicoFee", "iyzicoCommission", "merchantPayoutAmount"}) {
        const auto part = unitsOf(row.textOf(name));
        if (!part || *part < 0 || *part > left)
            return {};
        left -= *part;
    }
    constexpr std::int64_t kRounding = 1'000'000; // 0.01
    return left > kRounding ? decimalFromMinor(left, kPriceDecimals) : std::string();
}

std::string transactionRow(const JsonValue& row, const std::string& type, std::string_view gross)
{
    return csvRow({row.textOf("transactionDate"), type, row.textOf("paymentId"), row.textOf("paymentTxId"),
                   row.textOf("conversationId"), gross, row.textOf("transactionCurrency"), row.textOf("iyzicoFee"),
                   row.textOf("iyzicoCommission"), row.textOf("merchantPayoutAmount"), row.textOf("settlementCurrency"),
                   row.textOf("installment"), row.textOf("authCode"), reserveOf(row),
                   row.textOf("blockageResolvedDate")});
}

std::string itemOf(const JsonValue& row)
{
    return std::string(row.textOf("paymentId")).append("/").append(row.textOf("paymentTxId"));
}

// The rows of these pages that have moved money, each once. A cancellation returns what was paid for its item, with
// the surcharge for instalments that its `price` may lack. It is possible only on the day of the sale, so the sale's
// row is in the same list.
std::vector<std::string> linesOf(const Session& session, const std::vector<JsonValue>& pages)
{
    std::map<std::string, std::string_view> paidForItem;
    for (const JsonValue& page : pages)
        for (const JsonValue& row : page.at("transactions").items)
            if (const auto type = typeOf(row); type == "auth" || type == "postauth")
                paidForItem.emplace(itemOf(row), grossOf(row));
    std::vector<std::string> lines;
    std::set<std::string> earlier; // a new transaction can push a row onto the next page
    for (const JsonValue& page : pages) {
        const auto before = std::ssize(lines);
        for (const JsonValue& row : page.at("transactions").items) {
            const auto type = typeOf(row);
            if (!type) {
                noteIfUndecided(session, row);
                continue;
            }
            const bool cancelsItem = type == "cancel" && !row.textOf("paymentTxId").empty();
            const auto paid = cancelsItem ? paidForItem.find(itemOf(row)) : paidForItem.end();
            std::string line = transactionRow(row, *type, paid == paidForItem.end() ? grossOf(row) : paid->second);
            if (!earlier.contains(line))
                lines.push_back(std::move(line));
        }
        earlier.insert(lines.begin() + before, lines.end());
    }
    return lines;
}

// Like the SDK, it sends and signs an empty object.
http::OutRequest pageRequest(const std::string& date, std::int64_t page)
{
    return providers::iyzico::jsonRequest(
        "GET", "/v2/reporting/payment/transactions?locale=en&transactionDate=" + date + "&page=" + std::to_string(page),
        "{}");
}

} // namespace

Result<std::string> fetchIyzico(const Session& session, const Slice& slice)
{
    const std::string date = dateOf(slice.day);
    Batch batch{.profile = "iyzico-sftp", .name = "iyzico-transactions-" + date, .header = kIyzicoHeader};
    const auto resumed = minorFromDecimal(slice.page, 0);
    const std::int64_t first = resumed ? *resumed : 1;
    std::int64_t page = first, pages = first;
    std::vector<JsonValue> bodies;
    std::size_t rowCount = 0;
    for (; page <= pages && page < first + kPagesPerStep && rowCount < kRowsPerStep; ++page) {
        auto body = session.get(pageRequest(date, page));
        if (!body)
            return body.error();
        const JsonValue& rows = body->at("transactions");
        const auto count = minorFromDecimal(body->textOf("totalPageCount"), 0);
        if (body->textOf("status") != "success"
            || (rows.isArray() ? !count && !rows.items.empty() : !count || *count > 1))
            return unexpectedResponse("the response is not a page of iyzico's transactions");
        pages = count ? *count : 0;
        rowCount += rows.items.size();
        bodies.push_back(*std::move(body));
    }
    batch.rows = linesOf(session, bodies);
    if (const auto imported = session.import(batch); !imported)
        return imported.error();
    return page <= pages ? std::to_string(page) : std::string();
}

} // namespace tekil::fetch
