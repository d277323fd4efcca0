#include "core/payments/api/duplicates.h"

#include "core/base/json.h"
#include "sql_queries.h"

namespace tekil::api {

namespace {

enum Column : std::uint8_t { Amount, Code, ApiVersion }; // of operations.amounts

std::string textOf(Money money)
{
    return money.decimal() + " " + std::string(money.currency().code());
}

} // namespace

void respondToDuplicate(const Exchange& exchange, Uuid existing, const std::string& location, Money requested)
{
    const auto onRow = [=](auto&, const db::Rows& rows, int row) -> Result<void> {
        const auto currency = Currency::fromCode(rows.optionalText(row, Code).value_or(""));
        if (!currency)
            return Error{ErrorCode::DatabaseUnavailable, "the database has lost committed data"};
        const Money amount(rows.int64(row, Amount), *currency);
        const bool differs = textOf(amount) != textOf(requested);
        std::string detail
            = location.starts_with("/payments")
                  ? "this invoice already has a payment that did not fail; see its location"
                  : "reference: is used by a request that did not fail, or was paid after all; see its location";
        if (differs)
            detail += ". Its amount differs: " + textOf(amount) + ", not " + textOf(requested);
        JsonWriter members;
        members.member("operationId", existing.text());
        if (rows.int64(row, ApiVersion) > 1) {
            members.member("existingAmount", amount.decimal()).member("existingCurrency", currency->code());
            members.boolean("amountDiffers", differs);
        }
        exchange.refuseDuplicate(location, detail, std::move(members));
        return {};
    };
    exchange.read({.query = {&sql::operations::amounts, db::Arguments().set("id", existing), db::Mode::Reads, onRow}});
}

} // namespace tekil::api
