#include "ui/pages/accounts/entry_list.h"

#include "sql_console.h"
#include "ui/pages/accounts/account_list.h"
#include "ui/pages/accounts/account_words.h"
#include "ui/records/actions/day_words.h"
#include "ui/toolkit/db/list_query.h"

#include <QCoreApplication>

#include <cstdlib>

namespace tekil::ui::ledger {

using namespace Qt::Literals::StringLiterals;

namespace {

struct EntryText {
    Q_DECLARE_TR_FUNCTIONS(EntryList)
};

QString counterparty(const Row& row)
{
    const std::int64_t accounts = row.int64("accounts");
    if (accounts != 1)
        return accounts == 0 ? u"–"_s : EntryText::tr("%n accounts", nullptr, static_cast<int>(accounts));
    return row.asText("account_id") + u' ' + ownerOf(row);
}

Cells entryCells(const Row& row)
{
    const std::int64_t moved = row.int64("amount_minor");
    // The smallest number has no opposite of 64 bits; no posting can be that large, and it is shown signed if one is.
    const std::optional amount = Amount{moved == INT64_MIN ? moved : std::abs(moved),
                                        static_cast<int>(row.int64("exponent")), row.text("currency")};
    return {{"#id", row.text("transaction_id") + u'/' + row.asText("line")},
            {"entry", actions::withLedgerDay(entryWord(row.text("entry_kind")), row.text("ledger_day"))},
            {"other", counterparty(row)},
            {"debit", moved < 0 ? amount : std::nullopt},
            {"credit", moved > 0 ? amount : std::nullopt},
            {"link", row.text(row.isNull("refund") ? "record" : "refund")}};
}

void bindLedgerScope(ListQuery& list, const PageRequest& request)
{
    const LedgerScope scope = LedgerScope::fromText(request.query.filter);
    list.value(u":account_id"_s, qlonglong(scope.accountId));
    if (scope.untilUs != 0)
        list.where(u"until"_s, {{u":until_us"_s, qlonglong(scope.untilUs)}});
}

} // namespace

ListDeclaration entryList()
{
    using enum ColumnKind;
    return {
        .statement = ListQuery(sql::console::ledger::entries),
        .columns = {Column{u"time"_s, EntryText::tr("Time"), Time, 172}.from("recorded_us").withSort().required(),
                    Column{u"entry"_s, EntryText::tr("Entry"), Text, 160},
                    Column{u"payment"_s, EntryText::tr("Record"), Id, 88}.from("record").dropped(1),
                    Column{u"reference"_s, EntryText::tr("Invoice or reference"), Text, 160},
                    Column{u"other"_s, EntryText::tr("Counterparty"), Text, 200},
                    Column{u"debit"_s, EntryText::tr("Debit"), Money, 108},
                    Column{u"credit"_s, EntryText::tr("Credit"), Money, 108},
                    Column{u"balance"_s, EntryText::tr("Balance"), Money, 116}.from("balance_minor").required()},
        .id = "transaction_id",
        .cursor = {{u":cursor_us"_s, "posted_us"}, {u":cursor_id"_s, "transaction_id"}, {u":cursor_line"_s, "line"}},
        .cells = entryCells,
        .extraCells = {u"link"_s},
        .bind = bindLedgerScope};
}

QString LedgerScope::text() const
{
    return u"%1 %2"_s.arg(accountId).arg(untilUs);
}

LedgerScope LedgerScope::fromText(const QString& text)
{
    return {text.section(u' ', 0, 0).toLongLong(), text.section(u' ', 1, 1).toLongLong()};
}

} // namespace tekil::ui::ledger
