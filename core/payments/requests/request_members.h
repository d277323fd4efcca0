// Reads the members that request bodies share. Each error names its member and never quotes a value.
#pragma once

#include "core/base/json.h"
#include "core/base/money.h"
#include "core/providers/text_fields.h"

#include <span>

namespace tekil::payments {

inline constexpr std::size_t kMaxInvoiceLength = 64; // also of a reference
inline constexpr std::size_t kMaxDescriptionLength = 500;
inline constexpr std::size_t kMaxProviderLength = 63;

Error wrong(std::string_view member, std::string_view what, ErrorCode code = ErrorCode::RequestInvalid);

// A JSON object with only these members. An optional member that is null is removed. `noun` is "a payment".
Result<JsonValue> readObject(std::string_view body, std::string_view noun, std::span<const std::string_view> required,
                             std::span<const std::string_view> optional);
// 1 to maxLength characters, none of them a control character.
Result<void> checkText(std::string_view member, std::string_view text, std::size_t maxLength);
Result<std::string> readText(std::string_view member, const JsonValue& value, std::size_t maxLength);
// Decimal text in major units, as minor units above zero.
Result<Money> readMinor(std::string_view text, Currency currency);
Result<Currency> readCurrency(const JsonValue& currency);
Result<Money> readAmount(const JsonValue& amount, const JsonValue& currency);
Result<std::int64_t> readAccount(std::string_view member, const JsonValue& value);

// An object of strings with only these names.
Result<providers::TextFields> readFields(const std::string& member, const JsonValue& value,
                                         std::span<const std::string_view> names);
bool isCardNumber(std::string_view text);
// These two refuse a card number.
Result<std::string> readDestination(const JsonValue& value);
Result<providers::TextFields> readPaymentMethod(const JsonValue& value);
Result<providers::TextFields> readBuyer(const JsonValue& value);

} // namespace tekil::payments
