#include "ui/pages/books/reconciliation/mapping/formats_panel.h"

#include "ui/pages/books/reconciliation/mapping/mapping_labels.h"
#include "ui/toolkit/widgets/inputs/form_dialog.h"

#include <QGridLayout>

#include <algorithm>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

namespace {

using Place = MappingGap::Place;

constexpr int kAcross = 3, kLastHeaderRow = 61;

} // namespace

FormatsPanel::FormatsPanel(Mapping& mapping, QWidget* parent)
    : QWidget(parent), m_mapping(mapping), m_grid(new QGridLayout(this)), m_sheet(new ChoiceBox),
      m_header(new ChoiceBox), m_headerRow(new FormRow(tr("Header row"), m_header))
{
    m_grid->setContentsMargins(0, 0, 0, 0);
    m_grid->setHorizontalSpacing(px(12));
    m_grid->setVerticalSpacing(px(8));
    for (int column = 0; column < kAcross; ++column)
        m_grid->setColumnStretch(column, 1);
    m_grid->addWidget(new FormRow(tr("Sheet"), m_sheet), 0, 0, Qt::AlignTop);
    m_grid->addWidget(m_headerRow, 0, 1, Qt::AlignTop);
    m_sheet->setEnabled(false);
    add(tr("Kind of file"), kindChoices(), &Mapping::kind, Place::Kind);
    add(tr("Decimal mark"), decimalChoices(), &Mapping::decimal, Place::Decimal);
    add(tr("Date order"), dateOrderChoices(), &Mapping::dateOrder, Place::DateOrder);
    add(tr("Sign of amounts"), signChoices(), &Mapping::sign, Place::Sign);
    add(tr("Currency"), currencyChoices(), &Mapping::currency, Place::Currency);
    add(tr("Time zone"), zoneChoices(), &Mapping::zone, {});
    add(tr("Sign of fees"), feeSignChoices(), &Mapping::feeSign, Place::FeeSign);
    // A file has either a fee column or a difference to explain, so their fields share a cell.
    add(tr("Amount less net amount"), differenceChoices(), &Mapping::difference, Place::Difference);
    m_fields.back().row->hide();
    m_grid->setRowStretch(m_grid->rowCount(), 1);
    connect(m_sheet, &ChoiceBox::chosen, this, [this](const QString& sheet) { Q_EMIT layoutChosen(sheet, 0); });
    connect(m_header, &ChoiceBox::chosen, this,
            [this](const QString& row) { Q_EMIT layoutChosen(m_mapping.sheet, row.toInt()); });
}

void FormatsPanel::add(const QString& label, const QVector<Choice>& choices, QString Mapping::* choice,
                       std::optional<Place> place)
{
    const int index = static_cast<int>(m_fields.size());
    auto* box = new ChoiceBox(choices);
    m_fields << Field{box, new FormRow(label, box), choice, place};
    const int cell = index + (place == Place::Difference ? 1 : 2); // after the sheet and the header row
    m_grid->addWidget(m_fields.back().row, cell / kAcross, cell % kAcross, Qt::AlignTop);
    connect(box, &ChoiceBox::chosen, this, [this, index, choice](const QString& word) {
        m_mapping.*choice = word;
        m_fields[index].isChosen = true;
        Q_EMIT changed();
    });
}

void FormatsPanel::showLayout()
{
    QVector<Choice> sheets, rows;
    for (const QString& sheet : std::as_const(m_mapping.sheets))
        sheets << Choice{sheet, sheet};
    m_sheet->setPlaceholderText(sheets.isEmpty() ? tr("Not a workbook") : m_header->placeholderText());
    m_sheet->setChoices(sheets);
    m_sheet->setWord(m_mapping.sheet);
    m_sheet->setEnabled(!sheets.isEmpty());
    for (int row = 1; row <= std::min<qsizetype>(m_mapping.grid.size(), kLastHeaderRow); ++row) {
        QStringList cells = m_mapping.grid.at(row - 1);
        cells.removeAll(QString());
        const QString text = fontMetrics().elidedText(cells.join(u" · "_s).simplified(), Qt::ElideRight, px(340));
        rows << Choice{QString::number(row), QString::number(row) + u": "_s + text};
    }
    m_header->setChoices(rows);
    m_header->setWord(QString::number(m_mapping.headerRow));
}

void FormatsPanel::suggest(Place place, const QStringList& fitting)
{
    const Field& field = *std::ranges::find(m_fields, std::optional(place), &Field::place);
    QString& choice = m_mapping.*field.choice;
    if (field.isChosen || (!m_mapping.baseName.isEmpty() && fitting.contains(choice)))
        return;
    choice = fitting.size() == 1 ? fitting.front() : QString();
}

void FormatsPanel::followRoles()
{
    suggest(Place::Decimal, fittingDecimals(m_mapping));
    suggest(Place::DateOrder, fittingDateOrders(m_mapping));
    suggest(Place::FeeSign, {fittingFeeSign(m_mapping)});
    const bool signFits = std::ranges::none_of(gapsOf(m_mapping),
                                               [](const MappingGap& gap) { return gap.place == Place::Sign; });
    if (m_mapping.baseVersion == 0 || !signFits)
        suggest(Place::Sign, {fittingSign(m_mapping)});
}

void FormatsPanel::showState(const QVector<MappingGap>& gaps)
{
    const auto mark = [&](FormRow* row, std::optional<Place> place) {
        const auto gap = std::ranges::find_if(gaps, [&](const MappingGap& one) { return one.place == place; });
        row->setNote(gap == gaps.end() ? FieldNote::Kind::Plain : FieldNote::Kind::Wrong,
                     gap == gaps.end() ? QString() : gap->message);
    };
    mark(m_headerRow, Place::HeaderRow);
    for (const Field& field : std::as_const(m_fields)) {
        field.box->setWord(m_mapping.*field.choice);
        if (field.place == Place::FeeSign || field.place == Place::Difference)
            field.row->setVisible(asksForDifference(m_mapping) == (field.place == Place::Difference));
        mark(field.row, field.place);
    }
    field(Place::FeeSign)->setEnabled(m_mapping.has(u"fees"_s));
    ChoiceBox* currency = field(Place::Currency);
    const bool hasColumn = m_mapping.has(u"currency"_s);
    currency->setEnabled(!hasColumn);
    currency->setPlaceholderText(hasColumn ? tr("From its column") : m_header->placeholderText());
    if (hasColumn)
        currency->setWord({});
}

ChoiceBox* FormatsPanel::field(Place place) const
{
    const auto found = std::ranges::find(m_fields, std::optional(place), &Field::place);
    return found != m_fields.end() ? found->box : place == Place::HeaderRow ? m_header : nullptr;
}

} // namespace tekil::ui::reconciliation
