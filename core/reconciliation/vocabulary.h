// What a column name or a cell may mean, in the languages of common bank exports. A hint only: it can stop an import or
// suggest a mapping, and never decides how a row is read.
#pragma once

#include "core/base/currency.h"

#include <cstdint>
#include <optional>
#include <string_view>

namespace tekil::reconciliation {

// The properties of a row that change what it does to the ledger.
enum class Aspect : std::uint8_t { Status, Direction, Type, Currency };
std::string_view nameOf(Aspect aspect);

std::optional<Aspect> aspectOfName(std::string_view columnName);

// A column about the card, the customer or a security check, where "Debit" or "Failed" says nothing of the money.
bool isAboutSomethingElse(std::string_view columnName);

enum class Meaning : std::uint8_t { Booked, Failed, Pending, Debit, Credit, Sale, Refund, Void, Chargeback, Fee };

// Of a short cell such as "Başarısız" or "Umsatz vorgemerkt". Longer text has no meaning.
std::optional<Meaning> meaningOfValue(std::string_view cell);

// Whether a longer text, such as a bank's message, has a word for a failure.
bool mentionsFailure(std::string_view text);

// Of the ISO 4217 number of a common currency: "949".
std::optional<Currency> currencyOfNumber(std::string_view cell);

// Whether a title speaks of a foreign currency account: "Vadesiz Döviz Hesabı".
bool namesForeignAccount(std::string_view text);

// Of a cell that is only a currency: "USD", "usd", "TL", "€", "Dolar".
std::optional<Currency> currencyOfValue(std::string_view cell);

// Of a common currency's code or symbol anywhere in a text: "Vadesiz USD Hesabı", "Betrag (€)".
std::optional<Currency> currencyInText(std::string_view text);

// Whether a cell begins as the label of a total row does: "Genel Toplam", "Total EUR", "Summe".
bool isTotalLabel(std::string_view cell);

// Whether a label announces a sum, a count or a balance.
bool namesTotal(std::string_view label);

} // namespace tekil::reconciliation
