// What a column name or a cell may mean, in the languages of common bank exports. A hint can suggest a mapping, mark a
// total or balance row, or question a title. It decides nothing about a column, and never sets a status, sign or type.
#pragma once

#include "core/base/currency.h"
#include "core/base/reason.h"

#include <cstdint>
#include <optional>
#include <string_view>

namespace tekil::reconciliation {

// The properties of a row that change what it does to the ledger.
enum class Aspect : std::uint8_t { Status, Direction, Type, Currency };
std::string_view nameOf(Aspect aspect);
Reason reasonOf(Aspect aspect);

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

// Whether a title speaks of an account's number: "Hesap No", "Kontoauszug 7700421".
bool mentionsAccount(std::string_view text);
// Columns of a statement: its own account, as against the other party's; and the time of an entry.
bool namesOwnAccount(std::string_view columnName);
bool namesTimeOfDay(std::string_view columnName);

// Plain may be a subtotal ("Toplam"), Grand is of the whole file, and Partial is a count or of some rows ("İade
// Toplamı").
enum class TotalLabel : std::uint8_t { Plain, Grand, Partial };
std::optional<TotalLabel> totalLabelOf(std::string_view cell, bool isDatedRow);

// "Devreden Bakiye", "Kontostand am 31.03.2026".
bool isBalanceLabel(std::string_view cell);
// "Devir" describes an opening balance, but also a transfer.
bool mentionsCarryOver(std::string_view cell);

// Whether a label announces a sum, a count or a balance.
bool namesTotal(std::string_view label);

} // namespace tekil::reconciliation
