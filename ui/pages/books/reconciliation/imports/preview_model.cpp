// At most some hundred rows, which come at once.
#include "ui/pages/books/reconciliation/imports/preview_model.h"

#include "ui/records/files/file_words.h"
#include "ui/records/files/stored_reason.h"

#include <QCoreApplication>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

namespace {

QVector<Column> previewColumns(PreviewModel::Rows what)
{
    const auto word = [](const char* text) { return QCoreApplication::translate("PreviewColumns", text); };
    const Column line{u"line"_s, word(QT_TRANSLATE_NOOP("PreviewColumns", "Line")), ColumnKind::Number, 64, true, false,
                      false};
    const Column raw{u"raw"_s, word(QT_TRANSLATE_NOOP("PreviewColumns", "Original text")), ColumnKind::Key, 300};
    if (what == PreviewModel::Rows::Rejects)
        return {line, {u"why"_s, word(QT_TRANSLATE_NOOP("PreviewColumns", "Reason")), ColumnKind::Text, 320}, raw};
    QVector<Column> columns{
        line,
        {u"amount"_s, word(QT_TRANSLATE_NOOP("PreviewColumns", "Amount")), ColumnKind::Money, 96},
        {u"currency"_s, {}, ColumnKind::Currency, 44},
        {u"kind"_s, word(QT_TRANSLATE_NOOP("PreviewColumns", "Type")), ColumnKind::Text, 84},
        {u"reference"_s, word(QT_TRANSLATE_NOOP("PreviewColumns", "Reference")), ColumnKind::Key, 130},
        {u"event"_s, word(QT_TRANSLATE_NOOP("PreviewColumns", "Time")), ColumnKind::Time, 150},
        raw,
    };
    columns[3].secondary = true;
    columns[5].dropOrder = 1;
    return columns;
}

} // namespace

PreviewModel::PreviewModel(Rows what, QObject* parent)
    : RecordModel(parent), m_what(what), m_columns(previewColumns(what))
{
}

void PreviewModel::setRows(const QVector<PreviewRow>& rows)
{
    beginResetModel();
    m_rows = rows;
    endResetModel();
}

const PreviewRow* PreviewModel::at(const QString& id) const
{
    bool isRow = false;
    const int row = id.toInt(&isRow);
    return isRow && row < m_rows.size() ? &m_rows.at(row) : nullptr;
}

int PreviewModel::rowCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : static_cast<int>(m_rows.size());
}

QVariant PreviewModel::raw(int row, int column) const
{
    const PreviewRow& one = m_rows.at(row);
    const QString& id = m_columns.at(column).id;
    const auto textOrNone = [](const QString& text) { return text.isEmpty() ? QVariant() : QVariant(text); };
    if (id == u"line"_s)
        return qint64(one.physicalLine);
    if (id == u"raw"_s)
        return textOrNone(one.raw);
    if (id == u"why"_s)
        return one.why.text();
    if (id == u"amount"_s)
        return one.amount ? QVariant::fromValue(*one.amount) : QVariant();
    if (id == u"currency"_s)
        return one.amount ? QVariant(one.amount->currency) : QVariant();
    if (id == u"kind"_s)
        return lineKindWord(one.kind);
    if (id == u"reference"_s)
        return textOrNone(one.reference);
    return one.eventUs == 0 ? QVariant() : QVariant(qint64(one.eventUs));
}

} // namespace tekil::ui::reconciliation
