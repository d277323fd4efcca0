// Codes become sentences here and nowhere else, in the reader's language.
#pragma once

#include "ui/pages/accounts/account_record.h"
#include "ui/pages/accounts/as_of.h"
#include "ui/toolkit/widgets/tables/record_model.h"

namespace tekil::ui::ledger {

QString kindWord(const QString& kind);     // "customer"
QString statusWord(const QString& status); // "closed"
QString entryWord(const QString& kind);    // "charge"

// Whose an account is: its owner, or what it is for where it is the system's own.
QString nameOf(const AccountName& account);
// "customer C-20418 · TRY · plain account, may not be overdrawn"
QString headlineOf(const AccountRecord& record);
// "hot, 41.2 /s postings", "closed since 2026-03-04"; empty where there is nothing to mark.
QString marksOf(const AccountRecord& record);

// "2 · 2,250.00 TRY"
QString holdsOf(const AccountRecord& record);
// "Unknown for 36 h: No response (oldbank)", "Authorized until 2026-03-11"
StateWord reasonOf(const Hold& hold, std::int64_t nowUs);

QString entriesText(std::int64_t entries); // "1 entry", "2,480 entries"

enum class CheckState : std::uint8_t { Equal, Wrong, Unsure, TooMany };
CheckState checkStateOf(const AccountRecord& record);
QString checkSentence(const AccountRecord& record);
QString checkNote(const AccountRecord& record); // "248 entries checked 14:21:40"

QString sentenceOf(AsOfProblem problem);

} // namespace tekil::ui::ledger
