// Two views over one model and one selection, held together: widths, scroll, hover, and the reader's place in the rows.
#include "ui/toolkit/widgets/tables/record_table.h"

#include "ui/toolkit/widgets/inputs/controls.h"
#include "ui/toolkit/widgets/panels/message_band.h"
#include "ui/toolkit/widgets/tables/column_widths.h"
#include "ui/toolkit/widgets/tables/record_view.h"
#include "ui/toolkit/widgets/tables/table_notice.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QClipboard>
#include <QCryptographicHash>
#include <QEvent>
#include <QGuiApplication>
#include <QMenu>
#include <QScrollBar>
#include <QSettings>
#include <QVBoxLayout>

#include <algorithm>
#include <cmath>
#include <utility>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kHeadMargin = 20; // rows from the top at which earlier ones are asked for
constexpr int kSaveDelayMs = 400;
constexpr int kAimMs = 1'500;

int rowHeightOf(Density density)
{
    switch (density) {
    case Density::Compact: return px(24);
    case Density::Normal: return px(28);
    case Density::Wide: return px(32);
    }
    return px(28);
}

RecordHeader* headOf(const RecordView* view)
{
    return static_cast<RecordHeader*>(view->horizontalHeader());
}

// Never less than the text's width. Adding up its characters is many times faster than shaping it.
int roughWidth(const QFontMetricsF& metrics, const QString& text)
{
    constexpr qreal kLetterSpacing = 0.05;
    qreal width = 1;
    for (const QChar character : text)
        width += metrics.horizontalAdvance(character) + kLetterSpacing;
    return static_cast<int>(std::ceil(width));
}

} // namespace

RecordTable::RecordTable(const QString& accessibleName, QWidget* parent)
    : QWidget(parent), m_marks(new ChangeMarks(this)), m_failure(new MessageBand(MessageBand::Kind::Failed, this)),
      m_retry(m_failure->addButton(tr("Try again"))), m_main(new RecordView(this)), m_frozen(new RecordView(m_main)),
      m_notice(new TableNotice(this)), m_newRows(new Button({}, this))
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addWidget(m_failure);
    column->addWidget(m_main, 1);
    column->addWidget(m_newRows, 0, Qt::AlignHCenter);
    m_failure->hide();
    m_notice->hide();
    m_newRows->hide();
    m_newRows->setWeight(Button::Weight::Primary);
    m_newRows->setLineIcon(Icon::ChevronUp);
    m_newRows->setFocusPolicy(Qt::TabFocus);
    m_main->setAccessibleName(accessibleName);
    setFocusProxy(m_main);
    makeViews();
    m_save.setSingleShot(true);
    m_save.setInterval(kSaveDelayMs);
    connect(&m_save, &QTimer::timeout, this, &RecordTable::saveState);
    m_aim.setSingleShot(true);
    connect(&m_aim, &QTimer::timeout, this, &RecordTable::aimEnded);
    connect(m_newRows, &Button::clicked, this, &RecordTable::showHeldBack);
    connect(m_marks, &ChangeMarks::changed, this, [this] {
        m_main->viewport()->update();
        m_frozen->viewport()->update();
    });
}

RecordTable::~RecordTable()
{
    if (m_save.isActive())
        saveState();
}

void RecordTable::makeViews()
{
    m_main->setPartner(m_frozen);
    m_frozen->setPartner(m_main);
    m_frozen->setProperty(kFrozen, true);
    headOf(m_frozen)->setProperty(kFrozen, true);
    headOf(m_frozen)->setSectionsMovable(false);
    headOf(m_frozen)->setStretchLastSection(false);
    m_frozen->setFocusProxy(m_main);
    m_frozen->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_frozen->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    auto* delegate = new RecordDelegate(m_marks, this);
    for (RecordView* view : {m_main, m_frozen}) {
        view->setItemDelegate(delegate);
        connect(view, &RecordView::hovered, this, &RecordTable::onHover);
        connect(view, &RecordView::activatedRow, this, [this](int row) { Q_EMIT activated(m_model->recordId(row)); });
        connect(view, &RecordView::windowRow, this, [this](int row) { Q_EMIT windowWanted(m_model->recordId(row)); });
        connect(view, &RecordView::copyRequested, this, &RecordTable::copySelection);
        connect(headOf(view), &QHeaderView::sectionClicked, this, &RecordTable::onHeaderClicked);
        // Who presses on one row means that one: what has left the window is not to join it again.
        connect(view, &RecordView::pressed, this, [this] {
            if (QGuiApplication::keyboardModifiers() == Qt::NoModifier)
                m_lost.clear();
        });
        connect(view, &RecordView::menuRequested, this, [this, view](const QPoint& at) { showRowMenu(view, at); });
        headOf(view)->setContextMenuPolicy(Qt::CustomContextMenu);
        connect(headOf(view), &QWidget::customContextMenuRequested, this,
                [this, view](const QPoint& at) { columnMenu()->popup(headOf(view)->mapToGlobal(at)); });
    }
    connect(m_main->verticalScrollBar(), &QScrollBar::valueChanged, m_frozen->verticalScrollBar(),
            &QScrollBar::setValue);
    connect(m_frozen->verticalScrollBar(), &QScrollBar::valueChanged, m_main->verticalScrollBar(),
            &QScrollBar::setValue);
    connect(m_main->verticalScrollBar(), &QScrollBar::valueChanged, this, &RecordTable::onScrolled);
    m_main->installEventFilter(this);
    m_main->viewport()->installEventFilter(this);
    setDensity(m_density);
}

void RecordTable::setModel(RecordModel* model)
{
    m_model = model;
    connectBeforeViews();
    m_main->setModel(model);
    m_frozen->setModel(model);
    m_frozen->setSelectionModel(m_main->selectionModel());
    connectModel();
    connectHeaders();
    measureAllRows();
    showStatus();
}

// What must be noted before the views and the selection model forget it: slots run in the order of their connections.
void RecordTable::connectBeforeViews()
{
    using Model = QAbstractItemModel;
    connect(m_model, &Model::rowsAboutToBeInserted, this, [this] { keepPlace(); });
    connect(m_model, &Model::rowsAboutToBeRemoved, this, [this](const QModelIndex&, int first, int last) {
        keepPlace();
        rememberRemoved(first, last);
    });
    connect(m_model, &Model::rowsAboutToBeMoved, this, [this] { keepPlace(); });
    connect(m_model, &Model::modelAboutToBeReset, this, &RecordTable::captureIds);
}

void RecordTable::connectModel()
{
    using Model = QAbstractItemModel;
    connect(m_model, &Model::rowsInserted, this, [this](const QModelIndex&, int first, int last) {
        measureRows(first, last);
        restorePlace();
        reselect(first, last);
        showStatus();
    });
    connect(m_model, &Model::rowsRemoved, this, [this] {
        if (m_model->rowCount() == 0)
            m_content.clear();
        restorePlace();
        showStatus();
    });
    connect(m_model, &Model::rowsMoved, this, [this] { restorePlace(); });
    connect(m_model, &Model::modelReset, this, &RecordTable::restoreIds);
    connect(m_model, &Model::dataChanged, this,
            [this](const QModelIndex& from, const QModelIndex& to, const QVector<int>& roles) {
                measureRows(from.row(), to.row(), from.column() == to.column() ? to.column() : -1);
                if (!roles.isEmpty() && !roles.contains(RawRole))
                    return;
                for (int column = from.column(); column <= to.column(); ++column)
                    for (int row = from.row(); row <= to.row(); ++row)
                        m_marks->mark(m_model->recordId(row), column);
            });
    connect(m_model, &RecordModel::statusChanged, this, &RecordTable::showStatus);
    connect(m_model, &RecordModel::heldBackChanged, this, &RecordTable::showStatus);
    connect(m_retry, &Button::clicked, m_model, &RecordModel::reload);
    connect(m_notice, &TableNotice::actionRequested, this, [this] {
        if (m_model->status().kind == RecordStatus::Kind::Failed)
            m_model->reload();
        else
            Q_EMIT emptyActionRequested();
    });
    const auto repaint = [this] {
        m_main->viewport()->update();
        m_frozen->viewport()->update();
    };
    connect(m_main->selectionModel(), &QItemSelectionModel::currentRowChanged, this,
            [this, repaint](const QModelIndex& now) {
                repaint();
                // A row that left the window is still what the reader looks at.
                if (now.isValid()) {
                    // The reader chose another row: what went is not to come back into the selection.
                    if (currentId() != m_lostCurrent)
                        m_lost.clear();
                    m_lostCurrent.clear();
                }
                if (now.isValid() || m_lostCurrent.isEmpty())
                    Q_EMIT currentChanged(currentId());
            });
    connect(m_main->selectionModel(), &QItemSelectionModel::selectionChanged, this, [this, repaint] {
        repaint();
        // A selection also ends inside a removal of rows, where the model must not be changed again.
        QMetaObject::invokeMethod(this, &RecordTable::updateFollowing,
                                  m_main->selectionModel()->hasSelection() ? Qt::DirectConnection
                                                                           : Qt::QueuedConnection);
        Q_EMIT selectionChanged(selectedIds());
    });
}

void RecordTable::connectHeaders()
{
    connect(headOf(m_main), &QHeaderView::sectionResized, this, [this](int column, int, int now) {
        if (m_laying || now == 0 || column == columnsInOrder().constLast())
            return; // the last one fills what is left
        m_widths.insert(m_model->columns().at(column).id, now);
        layoutFrozen();
        m_save.start();
    });
    connect(headOf(m_frozen), &QHeaderView::sectionResized, this, [this](int column, int, int now) {
        if (m_laying || now == 0)
            return;
        m_widths.insert(m_model->columns().at(column).id, now);
        applyColumns();
        m_save.start();
    });
    connect(headOf(m_main), &QHeaderView::sectionMoved, this, [this](int logical, int, int to) {
        const int frozen = static_cast<int>(std::count_if(m_model->columns().begin(), m_model->columns().end(),
                                                          [](const Column& column) { return column.frozen; }));
        if (!m_model->columns().at(logical).frozen && to < frozen)
            headOf(m_main)->moveSection(to, frozen);
        m_save.start();
    });
}

void RecordTable::setStateKey(const QString& page)
{
    m_stateKey = page;
    restoreState();
}

QString RecordTable::settingsKey() const
{
    QStringList ids;
    for (const Column& column : m_model->columns())
        ids << column.id;
    const QByteArray digest = QCryptographicHash::hash(ids.join(u'\n').toUtf8(), QCryptographicHash::Sha256);
    return u"tables/%1/%2"_s.arg(m_stateKey, QString::fromLatin1(digest.toHex().left(12)));
}

bool RecordTable::hasStoredState() const
{
    return QSettings().contains(settingsKey());
}

void RecordTable::saveState()
{
    if (m_stateKey.isEmpty())
        return;
    QStringList entries;
    for (int visual = 0; visual < m_model->columns().size(); ++visual) {
        const int column = headOf(m_main)->logicalIndex(visual);
        const QString& id = m_model->columns().at(column).id;
        entries << u"%1:%2:%3"_s.arg(id).arg(m_widths.value(id)).arg(m_hidden.contains(id) ? 1 : 0);
    }
    QSettings().setValue(settingsKey(), entries);
}

void RecordTable::restoreState()
{
    const QStringList entries = QSettings().value(settingsKey()).toStringList();
    int visual = 0;
    for (const QString& entry : entries) {
        const QStringList parts = entry.split(u':');
        const int column = parts.size() == 3 ? m_model->columnOf(parts.at(0)) : -1;
        if (column < 0)
            continue;
        headOf(m_main)->moveSection(headOf(m_main)->visualIndex(column), visual++);
        const int width = parts.at(1).toInt();
        if (width > 0)
            m_widths.insert(parts.at(0), width);
        if (parts.at(2) == u"1")
            m_hidden.insert(parts.at(0));
    }
    applyColumns();
    m_save.stop();
}

void RecordTable::resetColumns()
{
    m_hidden.clear();
    m_widths.clear();
    for (int column = 0; column < m_model->columns().size(); ++column)
        headOf(m_main)->moveSection(headOf(m_main)->visualIndex(column), column);
    applyColumns();
    m_save.start();
}

// Columns only grow while rows come and go, so that the table stays still. An age changes every second, and keeps its
// declared width.
void RecordTable::measureRows(int first, int last, int onlyColumn)
{
    bool isWider = false;
    for (int column = 0; column < m_model->columns().size(); ++column) {
        const Column& about = m_model->columns().at(column);
        if (about.kind == ColumnKind::Age || (onlyColumn >= 0 && column != onlyColumn))
            continue;
        const QFontMetricsF plain(cellFont(about, RowRank::Plain)), heading(cellFont(about, RowRank::Heading));
        for (int row = first; row <= last; ++row) {
            const RowRank rank = m_model->rank(row);
            const QString text = m_model->index(row, column).data().toString();
            const int width = roughWidth(rank == RowRank::Heading ? heading : plain, text) + indentOf(about, rank);
            if (width <= m_content.value(about.id))
                continue;
            m_content.insert(about.id, width);
            isWider = true;
        }
    }
    if (isWider)
        applyColumns();
}

void RecordTable::measureAllRows()
{
    if (!m_model)
        return;
    m_content.clear();
    measureRows(0, m_model->rowCount() - 1);
    applyColumns();
}

void RecordTable::setDensity(Density density)
{
    m_density = density;
    for (RecordView* view : {m_main, m_frozen}) {
        view->verticalHeader()->setDefaultSectionSize(rowHeight());
        view->verticalScrollBar()->setSingleStep(rowHeight());
    }
}

void RecordTable::showAsCards(QAbstractItemDelegate* delegate, int height)
{
    m_main->setItemDelegate(delegate);
    m_main->horizontalHeader()->hide();
    m_cardHeight = height;
    setDensity(m_density);
}

int RecordTable::rowHeight() const
{
    return m_cardHeight > 0 ? px(m_cardHeight) : rowHeightOf(m_density);
}

void RecordTable::setEmptyText(const EmptyText& text)
{
    m_empty = text;
    showStatus();
}

void RecordTable::setSort(const QString& columnId, Qt::SortOrder order)
{
    for (RecordView* view : {m_main, m_frozen})
        headOf(view)->setSort(columnId, order);
}

QString RecordTable::sortColumn() const
{
    return headOf(m_main)->sortColumn();
}

Qt::SortOrder RecordTable::sortOrder() const
{
    return headOf(m_main)->sortOrder();
}

void RecordTable::onHeaderClicked(int column)
{
    const Column& about = m_model->columns().at(column);
    if (!about.sortable)
        return;
    const bool same = about.id == sortColumn();
    const auto order = same && sortOrder() == Qt::DescendingOrder ? Qt::AscendingOrder : Qt::DescendingOrder;
    setSort(about.id, order);
    Q_EMIT sortRequested(about.id, order);
}

QVector<int> RecordTable::selectedRows() const
{
    QVector<int> rows;
    if (m_model)
        for (const QModelIndex& index : m_main->selectionModel()->selectedRows())
            rows << index.row();
    std::sort(rows.begin(), rows.end());
    return rows;
}

QStringList RecordTable::selectedIds() const
{
    QStringList ids;
    for (const int row : selectedRows())
        ids << m_model->recordId(row);
    return ids;
}

QString RecordTable::currentId() const
{
    const QModelIndex index = m_main->currentIndex();
    return index.isValid() ? m_model->recordId(index.row()) : QString();
}

bool RecordTable::select(const QString& id)
{
    if (!id.isEmpty() && m_model->heldBack() > 0 && m_model->rowOf(id) < 0) {
        m_model->showHeldBack();
        updateFollowing();
    }
    const int row = m_model->rowOf(id);
    if (row >= 0) {
        m_lost.clear();
        m_main->goToRow(row);
        return true;
    }
    if (id.isEmpty())
        m_main->setPlace(0);
    else if (const int current = m_main->currentIndex().row(); current >= 0)
        m_main->setPlace(current + 1);
    m_lost = id.isEmpty() ? QSet<QString>() : QSet<QString>{id};
    m_lostCurrent = id;
    m_main->selectionModel()->clear();
    return false;
}

void RecordTable::clearSelection()
{
    select({});
}

ColumnNeed RecordTable::needOf(int column) const
{
    const Column& about = m_model->columns().at(column);
    if (m_hidden.contains(about.id))
        return {};
    // A column that the reader sized or chose stays, and the table scrolls sideways.
    if (m_widths.contains(about.id))
        return {.least = m_widths.value(about.id)};
    ColumnNeed need{.least = px(about.width),
                    .usual = px(about.width),
                    .dropOrder = about.dropOrder,
                    .takesSpare = takesSpare(column)};
    if (about.kind == ColumnKind::Currency)
        return need;
    const int edges = leftPadding(*m_main->horizontalHeader(), column) + px(8) + 1;
    const bool hasShape = about.kind == ColumnKind::State || about.kind == ColumnKind::Reservation;
    const int marks = hasShape ? px(40) : 0; // its shape, and a pending request's
    const int title = QFontMetrics(faceFont(Face::Second, QFont::DemiBold)).horizontalAdvance(about.title)
                      + (about.sortable ? px(18) : 0);
    need.whole = std::max({px(32), title + edges, m_content.value(about.id) + marks + edges});
    if (about.kind != ColumnKind::Age)
        need.least = isFigure(about) ? need.whole : std::min(need.least, need.whole);
    return need;
}

// Without a filling column, spare width follows the last one. If that is right-aligned, all share it instead.
bool RecordTable::takesSpare(int column) const
{
    const QVector<Column>& columns = m_model->columns();
    if (!m_widths.isEmpty() || columns.at(column).kind == ColumnKind::Currency)
        return false;
    if (!m_filling.isEmpty())
        return columns.at(column).id == m_filling;
    const auto last = std::find_if(columns.rbegin(), columns.rend(),
                                   [this](const Column& one) { return !m_hidden.contains(one.id); });
    return last != columns.rend() && isRightAligned(last->kind) && !columns.at(column).frozen;
}

void RecordTable::applyColumns()
{
    if (!m_model || m_laying)
        return;
    m_laying = true;
    const auto& columns = m_model->columns();
    // A currency is part of the amount before it.
    for (int i = 1; i < columns.size(); ++i)
        if (columns.at(i).kind == ColumnKind::Currency)
            m_hidden.contains(columns.at(i - 1).id) ? void(m_hidden.insert(columns.at(i).id))
                                                    : void(m_hidden.remove(columns.at(i).id));
    QVector<ColumnNeed> needs;
    for (int i = 0; i < columns.size(); ++i)
        needs << needOf(i);
    const QVector<int> widths = shareWidth(needs, m_main->viewport()->width());
    m_dropped.clear();
    for (int i = 0; i < columns.size(); ++i) {
        const bool hidden = widths.at(i) == 0;
        if (hidden && !m_hidden.contains(columns.at(i).id))
            m_dropped.insert(columns.at(i).id);
        m_main->setColumnHidden(i, hidden);
        m_frozen->setColumnHidden(i, hidden || !columns.at(i).frozen);
        if (!hidden)
            m_main->setColumnWidth(i, widths.at(i));
        if (!hidden && columns.at(i).frozen)
            m_frozen->setColumnWidth(i, widths.at(i));
    }
    m_laying = false;
    layoutFrozen();
}

void RecordTable::layoutFrozen()
{
    if (!m_model)
        return;
    int width = 0;
    for (int i = 0; i < m_model->columns().size(); ++i)
        if (m_model->columns().at(i).frozen && !m_main->isColumnHidden(i)) {
            m_frozen->setColumnWidth(i, m_main->columnWidth(i));
            width += m_main->columnWidth(i);
        }
    const int head = m_main->horizontalHeader()->height();
    m_frozen->setVisible(width > 0);
    m_frozen->setGeometry(0, 0, width, head + m_main->viewport()->height());
    const QRect body(m_main->x(), m_main->y() + head, m_main->width(), m_main->height() - head);
    m_notice->setGeometry(body);
    m_notice->raise();
}

bool RecordTable::isColumnShown(const QString& columnId) const
{
    return !m_hidden.contains(columnId) && !m_dropped.contains(columnId);
}

void RecordTable::setColumnHidden(const QString& columnId, bool hidden)
{
    const int column = m_model->columnOf(columnId);
    if (column < 0 || (hidden && !m_model->columns().at(column).hideable))
        return;
    hidden ? void(m_hidden.insert(columnId)) : void(m_hidden.remove(columnId));
    applyColumns();
    m_save.start();
}

QVector<int> RecordTable::columnsInOrder() const
{
    QVector<int> columns;
    for (int visual = 0; visual < m_model->columns().size(); ++visual) {
        const int column = headOf(m_main)->logicalIndex(visual);
        if (isColumnShown(m_model->columns().at(column).id))
            columns << column;
    }
    return columns;
}

QStringList RecordTable::shownColumns() const
{
    QStringList ids;
    for (const int column : columnsInOrder())
        ids << m_model->columns().at(column).id;
    return ids;
}

QStringList RecordTable::chosenColumns() const
{
    QStringList ids;
    for (const Column& column : m_model->columns())
        if (!m_hidden.contains(column.id))
            ids << column.id;
    return ids;
}

QMenu* RecordTable::columnMenu()
{
    if (!m_columnMenu) {
        m_columnMenu = new QMenu(this);
        connect(m_columnMenu, &QMenu::aboutToShow, this, [this] { fillColumnMenu(m_columnMenu); });
        fillColumnMenu(m_columnMenu);
    }
    return m_columnMenu;
}

void RecordTable::fillColumnMenu(QMenu* menu)
{
    menu->clear();
    for (const Column& column : m_model->columns()) {
        if (column.kind == ColumnKind::Currency)
            continue;
        QAction* action = menu->addAction(column.title);
        action->setCheckable(true);
        action->setChecked(isColumnShown(column.id));
        action->setEnabled(column.hideable);
        connect(action, &QAction::toggled, this, [this, id = column.id](bool on) {
            if (on) {
                m_hidden.remove(id);
                const ColumnNeed need = needOf(m_model->columnOf(id));
                m_widths.insert(id, std::max({need.least, need.whole, need.usual}));
            }
            setColumnHidden(id, !on);
        });
    }
    menu->addSeparator();
    connect(menu->addAction(tr("Reset columns")), &QAction::triggered, this, &RecordTable::resetColumns);
}

void RecordTable::copySelection(bool csvWithHeader)
{
    const QVector<int> rows = selectedRows();
    if (rows.isEmpty())
        return;
    const QVector<int> columns = columnsInOrder();
    QGuiApplication::clipboard()->setText(csvWithHeader ? csvOf(*m_model, rows, columns)
                                                        : tsvOf(*m_model, rows, columns));
    Q_EMIT copied(static_cast<int>(rows.size()));
}

QMenu* RecordTable::rowMenu(int row, int column)
{
    if (!m_rowMenu)
        m_rowMenu = new QMenu(this);
    m_rowMenu->clear();
    if (!m_main->selectionModel()->isRowSelected(row))
        m_main->goToRow(row);
    const QVariant raw = m_model->raw(row, column);
    const QString value = raw.typeId() == QMetaType::QString ? raw.toString() : m_model->sheetText(row, column);
    QAction* copy = m_rowMenu->addAction(tr("Copy value"), this,
                                         [value] { QGuiApplication::clipboard()->setText(value); });
    copy->setEnabled(raw.isValid());
    m_rowMenu->addAction(tr("Copy selected rows"), this, [this] { copySelection(false); });
    Q_EMIT rowMenuFilled(m_rowMenu, row, column);
    return m_rowMenu;
}

void RecordTable::showRowMenu(RecordView* view, const QPoint& at)
{
    const int row = view->rowAt(at.y()), column = view->columnAt(at.x());
    const QPoint place = view->viewport()->mapToGlobal(at);
    if (row >= 0 && column >= 0)
        rowMenu(row, column)->popup(place);
}

void RecordTable::onHover(int row)
{
    m_main->setHoverRow(row);
    m_frozen->setHoverRow(row);
    if (row < 0)
        return;
    m_aim.start(kAimMs);
    m_pointing = true;
    updateFollowing();
}

// New rows wait behind "Show new" while they would move what the reader is looking at.
void RecordTable::updateFollowing()
{
    if (m_model)
        m_model->setFollowing(m_main->verticalScrollBar()->value() == 0 && !m_pointing
                              && !m_main->selectionModel()->hasSelection());
}

void RecordTable::onScrolled()
{
    if (!m_model || m_keeping)
        return;
    const int value = m_main->verticalScrollBar()->value();
    updateFollowing();
    if (m_model->canFetchHead() && value < kHeadMargin * rowHeight())
        m_model->fetchHead();
}

void RecordTable::keepPlace()
{
    const QScrollBar* bar = m_main->verticalScrollBar();
    // At the top of all rows the newest is followed; at the top of a window whose head was dropped it is not.
    if (m_keeping || (bar->value() == 0 && m_model->atHead()))
        return;
    m_keeping = true;
    const int height = rowHeight();
    m_placeRow = bar->value() / height;
    m_placeOffset = bar->value() % height;
    m_place = m_model->index(m_placeRow, 0);
}

void RecordTable::restorePlace()
{
    if (!m_keeping)
        return;
    const int row = m_place.isValid() ? m_place.row() : std::min(m_placeRow, m_model->rowCount() - 1);
    m_main->settleGeometry();
    m_frozen->settleGeometry();
    m_main->verticalScrollBar()->setValue(row * rowHeight() + m_placeOffset);
    m_keeping = false;
    m_place = QPersistentModelIndex();
}

void RecordTable::rememberRemoved(int first, int last)
{
    for (const QModelIndex& index : m_main->selectionModel()->selectedRows())
        if (index.row() >= first && index.row() <= last)
            m_lost.insert(m_model->recordId(index.row()));
    const int current = m_main->currentIndex().row();
    if (current >= first && current <= last) {
        m_lostCurrent = currentId();
        m_main->setPlace(first);
        m_main->selectionModel()->clearCurrentIndex();
    }
}

void RecordTable::reselect(int first, int last)
{
    if (m_lost.isEmpty() && m_lostCurrent.isEmpty())
        return;
    for (int row = first; row <= last; ++row) {
        const QString id = m_model->recordId(row);
        const QModelIndex index = m_model->index(row, 0);
        if (m_lost.remove(id))
            m_main->selectionModel()->select(index, QItemSelectionModel::Select | QItemSelectionModel::Rows);
        if (id == m_lostCurrent)
            m_main->selectionModel()->setCurrentIndex(index, QItemSelectionModel::NoUpdate);
    }
}

void RecordTable::captureIds()
{
    const QStringList ids = selectedIds();
    m_lost = QSet<QString>(ids.begin(), ids.end());
    m_lostCurrent = currentId();
    m_placeRow = m_main->verticalScrollBar()->value();
}

void RecordTable::restoreIds()
{
    reselect(0, m_model->rowCount() - 1);
    measureAllRows();
    m_main->settleGeometry();
    m_main->verticalScrollBar()->setValue(m_placeRow);
    showStatus();
}

void RecordTable::showStatus()
{
    if (!m_model)
        return;
    const RecordStatus status = m_model->status();
    const bool failed = status.kind == RecordStatus::Kind::Failed;
    const bool empty = m_model->rowCount() == 0;
    const QString detail = status.code.isEmpty() ? status.whatToDo : status.whatToDo + u"  "_s + status.code;
    m_failure->setText(status.what, detail);
    m_failure->setVisible(failed && !empty);
    if (!empty)
        m_notice->hide();
    else if (failed)
        m_notice->show(Shape::Failed, status.what, detail, tr("Try again"));
    else if (status.kind == RecordStatus::Kind::Loading)
        m_notice->show(std::nullopt, tr("Loading…"), {}, {});
    else
        m_notice->show(std::nullopt, m_empty.what, m_empty.wayOut, m_empty.action);
    const int held = m_model->heldBack();
    m_newRows->setText(tr("Show %n new", "rows that arrived above", held));
    m_newRows->setVisible(held > 0);
    layoutFrozen();
}

void RecordTable::showHeldBack()
{
    m_main->verticalScrollBar()->setValue(0);
    m_model->showHeldBack();
    updateFollowing();
    m_main->setFocus();
}

bool RecordTable::event(QEvent* event)
{
    if ((event->type() == QEvent::Leave || event->type() == QEvent::Hide) && std::exchange(m_pointing, false)) {
        if (isAiming())
            m_aim.start(0);
        updateFollowing();
    }
    return QWidget::event(event);
}

void RecordTable::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    applyColumns();
}

void RecordTable::changeEvent(QEvent* event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::ApplicationFontChange) {
        m_widths.clear();
        setDensity(m_density);
        measureAllRows();
    }
}

bool RecordTable::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() == QEvent::Resize)
        watched == m_main->viewport() ? applyColumns() : layoutFrozen();
    return QWidget::eventFilter(watched, event);
}

} // namespace tekil::ui
