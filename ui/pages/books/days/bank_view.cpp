#include "ui/pages/books/days/bank_view.h"

#include "ui/records/actions/day_words.h"
#include "ui/records/days/money_cell.h"
#include "ui/toolkit/widgets/tables/snapshot_model.h"

#include <algorithm>

namespace tekil::ui::days {

using namespace Qt::Literals::StringLiterals;

namespace {

QVector<Column> bankColumns()
{
    using enum ColumnKind;
    return {Column{u"line"_s, BankView::tr("Line"), Text, 240}.required(),
            Column{u"reference"_s, BankView::tr("Reference"), Text, 120},
            Column{u"statement"_s, BankView::tr("Statement"), Money, 96},
            Column{u"posted"_s, BankView::tr("Posted"), Money, 96},
            Column{u"difference"_s, BankView::tr("Difference"), Money, 96}.dropped(1)};
}

QString lineTitle(const Row& row)
{
    const QString kind = row.text("kind");
    if (kind.isEmpty())
        return BankView::tr("Total in %1", "a currency").arg(row.text("currency"));
    if (kind == u"reconciled")
        return BankView::tr("Matched and posted");
    if (kind == u"suggested")
        return BankView::tr("Suggested for a payout");
    if (kind == u"unmatched")
        return row.int64Or("statement_minor", 0) < 0 ? BankView::tr("Unmatched debit")
                                                     : BankView::tr("Unmatched deposit");
    if (kind == u"financing")
        return BankView::tr("Top-up of a provider");
    if (kind == u"void")
        return BankView::tr("Voided file");
    if (kind != u"payout" && kind != u"withdrawal")
        return BankView::tr("Journal entry");
    return row.int64Or("statement_minor", 0) == 0
               ? BankView::tr("Posted for %1", "a date").arg(actions::dayText(row.text("day")))
               : BankView::tr("Matched, not posted on this day");
}

QString lineId(const Row& row)
{
    return row.text("currency") + u'/' + row.asText("place");
}

} // namespace

BankView::BankView() : RecordTable(tr("Bank reconciliation")), m_lines(new SnapshotModel(bankColumns, this))
{
    setModel(m_lines);
    connect(this, &RecordTable::activated, this, &BankView::openLine);
    showLines(std::nullopt);
}

void BankView::showLines(const std::optional<Rows>& rows)
{
    m_rows = rows.value_or(Rows());
    QVector<SnapshotRecord> records;
    for (const Row& row : std::as_const(m_rows))
        records << SnapshotRecord{lineId(row),
                                  {lineTitle(row), row.isNull("reference") ? QVariant() : row.text("reference"),
                                   moneyCell(row, "statement_minor"), moneyCell(row, "posted_minor"),
                                   moneyCell(row, "difference_minor")},
                                  row.isNull("kind") ? RowRank::Heading : RowRank::Nested};
    m_lines->setRecords(records);
    setEmptyText({EmptyText::Kind::NothingYet,
                  rows ? tr("This day has no statement lines and no bank postings.") : tr("Loading…"),
                  {},
                  {}});
}

QString BankView::note() const
{
    const bool isCut = std::ranges::any_of(m_rows, [](const Row& row) { return row.int64Or("lines", 0) > 500; });
    return tr("The lines explain the difference between the statements and the ledger. Deposits are positive.")
           + (isCut ? QString(u' ' + tr("The first 500 lines of each currency are shown.")) : QString());
}

void BankView::openLine(const QString& id)
{
    const auto found = std::ranges::find(m_rows, id, lineId);
    if (found == m_rows.end() || found->isNull("subject"))
        return;
    const QString subject = found->text("subject");
    Q_EMIT recordWanted(subject.startsWith(u"suggestion/")   ? u"inbox"_s
                        : subject.startsWith(u"withdrawal/") ? u"record"_s
                                                             : u"reconciliation"_s,
                        subject);
}

} // namespace tekil::ui::days
