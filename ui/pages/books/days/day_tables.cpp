#include "ui/pages/books/days/day_tables.h"

#include "sql_console.h"
#include "ui/records/actions/day_words.h"
#include "ui/records/cases/case_kinds.h"

#include <QCoreApplication>

namespace tekil::ui::days {

using namespace Qt::Literals::StringLiterals;

namespace {

struct DayTables {
    Q_DECLARE_TR_FUNCTIONS(DayTables)
};

QVariant textCell(const Row& row, int field)
{
    return row.isNull(field) ? QVariant() : QVariant(row.text(field).simplified());
}

// The exponent follows the currency.
QVariant moneyCell(const Row& row, int field, int currency)
{
    if (row.isNull(field) || row.isNull(currency))
        return {};
    return QVariant::fromValue(Amount{row.int64(field), static_cast<int>(row.int64(currency + 1)), row.text(currency)});
}

QString itemSubject(const Row& row)
{
    const QString kind = row.text(ItemKind), detail = row.text(ItemDetail);
    QStringList parts{detail, row.text(ItemProvider)};
    if (row.text(ItemId).startsWith(u"case/"_s))
        parts.front() = cases::caseWords(detail).name;
    else if (kind.startsWith(u"missing_"_s) || kind.endsWith(u"_deposit"_s))
        parts.front() = actions::dayText(detail);
    parts.removeAll(QString());
    return parts.join(u" · "_s);
}

} // namespace

StateWord dayStatus(const QString& code)
{
    if (code == u"closed"_s)
        return {Shape::Completed, DayTables::tr("Closed"), code};
    if (code == u"requested"_s)
        return {Shape::Waiting, DayTables::tr("Requested"), code};
    if (code == u"open"_s)
        return {Shape::Warning, DayTables::tr("Open"), code};
    return {Shape::Processing, DayTables::tr("Not ended"), code};
}

ListDeclaration dayList()
{
    using enum ColumnKind;
    const auto cells = [](const Row& row) -> Cells {
        return {{"day", actions::dayText(row.text("day"))}, {"status", dayStatus(row.text("status"))}};
    };
    return {.statement = ListQuery(sql::console::days::list),
            .columns = {Column{u"day"_s, DayTables::tr("Day"), Text, 100}.required().uncut(),
                        Column{u"status"_s, DayTables::tr("Status"), State, 120},
                        Column{u"entries"_s, DayTables::tr("Entries"), Number, 72}.dropped(1),
                        Column{u"carried"_s, DayTables::tr("Carried"), Number, 84}.dropped(2),
                        Column{u"zone"_s, DayTables::tr("Time zone"), Text, 128}.from("time_zone").quiet(3),
                        Column{u"approver"_s, DayTables::tr("Approved by"), Person}.from("approved_by").dropped(4)},
            .id = "day",
            .cells = cells};
}

QVector<Column> itemColumns()
{
    return {
        {.id = u"kind"_s, .title = DayTables::tr("Item"), .kind = ColumnKind::State, .width = 170, .hideable = false},
        {.id = u"subject"_s, .title = DayTables::tr("Subject"), .width = 190, .dropOrder = 1},
        {.id = u"amount"_s, .title = DayTables::tr("Amount"), .kind = ColumnKind::Money, .width = 96},
        {.id = u"currency"_s, .title = {}, .kind = ColumnKind::Currency, .width = 44},
        {.id = u"carrier"_s, .title = DayTables::tr("Carried by"), .kind = ColumnKind::Person, .width = 96},
        {.id = u"note"_s, .title = DayTables::tr("Note"), .width = 160, .dropOrder = 2, .secondary = true}};
}

SnapshotRecord itemRecord(const Row& row)
{
    const StateWord kind{row.isNull(ItemCarriedBy) ? Shape::Warning : Shape::Waiting,
                         actions::dayItemTitle(row.text(ItemKind)), row.text(ItemKind)};
    return {row.text(ItemId),
            {QVariant::fromValue(kind), itemSubject(row), moneyCell(row, ItemAmount, ItemCurrency),
             row.text(ItemCurrency), textCell(row, ItemCarriedBy), textCell(row, ItemNote)}};
}

} // namespace tekil::ui::days
