#include "ui/pages/books/reconciliation/mapping/mapping_grid.h"

#include "ui/pages/books/reconciliation/mapping/grid_model.h"
#include "ui/pages/books/reconciliation/mapping/mapping_labels.h"
#include "ui/toolkit/widgets/theme/theme.h"

#include <QHeaderView>
#include <QScrollBar>
#include <QTableView>
#include <QVBoxLayout>

#include <algorithm>

namespace tekil::ui::reconciliation {

namespace {

constexpr int kRowNumbers = 36, kLeastColumn = 132, kMostColumn = 260, kRow = 24;

} // namespace

MappingGrid::MappingGrid(QWidget* parent)
    : QWidget(parent), m_model(new GridModel(this)), m_strip(new QWidget), m_table(new QTableView)
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(px(4));
    auto* stripLine = new QHBoxLayout;
    stripLine->setContentsMargins(px(kRowNumbers), 0, 0, 0);
    stripLine->addWidget(m_strip);
    m_strip->setFixedHeight(px(28));
    column->addLayout(stripLine);
    column->addWidget(m_table, 1);

    m_table->setModel(m_model);
    m_table->setAccessibleName(tr("First rows of the file"));
    m_table->setFrameShape(QFrame::NoFrame);
    m_table->setWordWrap(false);
    m_table->setTabKeyNavigation(false);
    m_table->setCornerButtonEnabled(false);
    m_table->setSelectionMode(QAbstractItemView::SingleSelection);
    m_table->setHorizontalScrollMode(QAbstractItemView::ScrollPerPixel);
    m_table->verticalHeader()->setFixedWidth(px(kRowNumbers));
    m_table->verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    m_table->verticalHeader()->setMinimumSectionSize(px(kRow));
    m_table->verticalHeader()->setDefaultSectionSize(px(kRow));
    QHeaderView* header = m_table->horizontalHeader();
    header->setFixedHeight(px(28));
    header->setMinimumSectionSize(px(64));
    header->setHighlightSections(false);
    header->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    connect(header, &QHeaderView::sectionResized, this, &MappingGrid::placeRoles);
    connect(m_table->horizontalScrollBar(), &QScrollBar::valueChanged, this, &MappingGrid::placeRoles);
}

void MappingGrid::setMapping(const Mapping& mapping)
{
    qDeleteAll(std::exchange(m_roles, {}));
    m_model->setMapping(mapping);
    m_table->clearSpans();
    const QVector<Choice> choices = roleChoices();
    const QFontMetrics metrics(m_table->font());
    for (int i = 0; i < mapping.columns.size(); ++i) {
        const QString title = columnTitle(mapping.columns.at(i), i);
        auto* box = new ChoiceBox(choices, m_strip);
        box->setWord(mapping.columns.at(i).role);
        box->setAccessibleName(tr("Role of column %1").arg(title));
        connect(box, &ChoiceBox::chosen, this, [this, i](const QString& role) { Q_EMIT roleChosen(i, role); });
        connect(box, &ChoiceBox::focused, this, [this, i] { reveal(i); });
        box->show();
        m_roles << box;
        int width = std::max(metrics.horizontalAdvance(title), metrics.horizontalAdvance(box->currentText()) + px(32));
        for (const QStringList& row : mapping.grid.mid(mapping.headerRow))
            width = std::max(width, metrics.horizontalAdvance(row.value(i)));
        m_table->setColumnWidth(i, std::clamp(width + px(20), px(kLeastColumn), px(kMostColumn)));
    }
    // A title stands in one cell and may run across the row, as in a spreadsheet.
    for (int row = 0; row + 1 < mapping.headerRow && mapping.columns.size() > 1; ++row)
        if (mapping.grid.value(row).mid(1).join(QString()).isEmpty())
            m_table->setSpan(row, 0, 1, static_cast<int>(mapping.columns.size()));
    m_table->scrollTo(m_model->index(mapping.headerRow - 1, 0), QAbstractItemView::PositionAtTop);
    placeRoles();
}

void MappingGrid::showState(const Mapping& mapping, const QVector<MappingGap>& gaps)
{
    m_model->setRoles(mapping.columns);
    for (ChoiceBox* box : std::as_const(m_roles))
        box->setProblem({});
    for (const MappingGap& gap : gaps)
        if (gap.place == MappingGap::Place::Column)
            m_roles.at(gap.column)->setProblem(gap.message);
}

void MappingGrid::placeRoles()
{
    for (int i = 0; i < m_roles.size(); ++i)
        m_roles.at(i)->setGeometry(m_table->columnViewportPosition(i), 0, m_table->columnWidth(i) - px(4), px(28));
}

void MappingGrid::reveal(int column)
{
    const int left = m_table->columnViewportPosition(column);
    const int beyond = left + m_table->columnWidth(column) - m_table->viewport()->width();
    QScrollBar* bar = m_table->horizontalScrollBar();
    bar->setValue(bar->value() + (left < 0 ? left : std::max(0, beyond)));
}

} // namespace tekil::ui::reconciliation
