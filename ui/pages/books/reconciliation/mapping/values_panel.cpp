#include "ui/pages/books/reconciliation/mapping/values_panel.h"

#include "ui/pages/books/reconciliation/mapping/mapping_labels.h"
#include "ui/pages/books/reconciliation/mapping/mapping_rules.h"
#include "ui/toolkit/widgets/inputs/controls.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QGridLayout>

#include <algorithm>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

ValuesPanel::ValuesPanel(Mapping& mapping, QWidget* parent) : QScrollArea(parent), m_mapping(mapping)
{
    setWidgetResizable(true);
    setFrameShape(QFrame::NoFrame);
    setFocusPolicy(Qt::NoFocus);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    viewport()->setAutoFillBackground(false);
}

void ValuesPanel::rebuild()
{
    m_fields.clear();
    auto* content = new QWidget;
    setWidget(content);
    content->setAutoFillBackground(false);
    m_rows = new QGridLayout(content);
    m_rows->setContentsMargins(0, 0, px(8), 0);
    m_rows->setHorizontalSpacing(px(12));
    m_rows->setVerticalSpacing(px(4));
    m_rows->setColumnStretch(0, 1);
    for (int i = 0; i < m_mapping.columns.size(); ++i)
        addColumn(i);
    addRows(tr("Totals and other rows"), &Mapping::summaryRows, summaryRowChoices());
    addRows(tr("Rows above the header"), &Mapping::titleRows, titleRowChoices());
    if (m_fields.isEmpty()) {
        auto* hint = new Label(tr("The values of a status, type or debit/credit column are mapped here."), Face::Second,
                               QFont::Normal, Ink::Second);
        hint->setWordWrap(true);
        m_rows->addWidget(hint, 0, 0);
    }
    m_rows->setRowStretch(m_rows->rowCount(), 1);
    content->show();
}

void ValuesPanel::addColumn(int index)
{
    const MappedColumn column = m_mapping.columns.at(index);
    const QString key = meaningKeyOf(column.role);
    bool isFirst = true;
    for (int i = 0; i < column.values.size(); ++i) {
        const MappedValue& value = column.values.at(i);
        const QString meaning = value.meanings.value(key);
        if (!needsMeaning(column, value) || (key == u"currency"_s && meaning == value.text))
            continue;
        if (std::exchange(isFirst, false))
            addHeading(tr("Values of “%1”").arg(columnTitle(column, index)));
        addRow(valueTitle(value), value.count, meaningChoices(key), meaning,
               [this, index, i, key](const QString& word) { m_mapping.columns[index].values[i].meanings[key] = word; });
    }
}

void ValuesPanel::addRows(const QString& heading, QVector<MappedRow> Mapping::* rows, const QVector<Choice>& choices)
{
    if (!(m_mapping.*rows).isEmpty())
        addHeading(heading);
    for (int i = 0; i < (m_mapping.*rows).size(); ++i) {
        const MappedRow& row = (m_mapping.*rows).at(i);
        addRow(row.text.simplified(), row.count, choices, row.use,
               [this, rows, i](const QString& word) { (m_mapping.*rows)[i].use = word; });
    }
}

void ValuesPanel::addHeading(const QString& text)
{
    auto* label = new Label(text, Face::Second, QFont::DemiBold);
    label->setElided(true);
    label->setFixedHeight(px(20));
    m_rows->addWidget(label, m_rows->rowCount(), 0, 1, 3);
}

void ValuesPanel::addRow(const QString& text, qint64 count, const QVector<Choice>& choices, const QString& word,
                         const std::function<void(const QString&)>& store)
{
    auto* label = new Label(text, Face::Body);
    label->setElided(true);
    label->setToolTip(plainToolTip(text));
    auto* box = new ChoiceBox(choices);
    box->setFixedWidth(px(196));
    box->setAccessibleName(text);
    box->setWord(word);
    box->setProblem(word.isEmpty() ? tr("Choose a meaning.") : QString());
    connect(box, &ChoiceBox::chosen, this, [this, box, store](const QString& chosen) {
        store(chosen);
        box->setProblem({});
        Q_EMIT changed();
    });
    connect(box, &ChoiceBox::focused, this, [this, box] { ensureWidgetVisible(box, 0, px(8)); });
    const int row = m_rows->rowCount();
    m_rows->addWidget(label, row, 0);
    m_rows->addWidget(new Label(u"%1 ×"_s.arg(formatter().count(count)), Face::Second, QFont::Normal, Ink::Second), row,
                      1, Qt::AlignRight);
    m_rows->addWidget(box, row, 2);
    m_fields << box;
}

ChoiceBox* ValuesPanel::field(const QString& text) const
{
    const auto found = std::ranges::find(m_fields, text, &QWidget::accessibleName);
    return found == m_fields.end() ? nullptr : *found;
}

ChoiceBox* ValuesPanel::firstUndecided() const
{
    const auto found = std::ranges::find(m_fields, QString(), &ChoiceBox::word);
    return found == m_fields.end() ? nullptr : *found;
}

} // namespace tekil::ui::reconciliation
