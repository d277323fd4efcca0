// The entries' looks, and a merge that keeps what is selected.
#include "ui/actions/request_list.h"

#include "ui/records/actions/action_words.h"
#include "ui/widgets/text/format.h"
#include "ui/widgets/theme/icons.h"

#include <QFontMetrics>
#include <QKeyEvent>
#include <QPainter>
#include <QStyledItemDelegate>

#include <algorithm>

namespace tekil::ui::actions {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kEntry = 74, kLine = 22;

class EntryDelegate : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex&) const override
    {
        return {option.rect.width(), px(kEntry)};
    }

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override
    {
        const auto* model = static_cast<const RequestListModel*>(index.model());
        const RequestHead& head = *model->at(index.row());
        const Tokens& t = tokensFor(option.widget);
        const bool chosen = option.state.testFlag(QStyle::State_Selected);
        painter->save();
        if (chosen)
            painter->fillRect(option.rect, t.selection);
        else if (option.state.testFlag(QStyle::State_MouseOver))
            painter->fillRect(option.rect, t.hover);
        if (chosen)
            painter->fillRect(QRect(option.rect.topLeft(), QSize(px(2), option.rect.height())), t.ink);
        drawHairline(*painter, option.rect, Qt::BottomEdge, t.line);
        const QRect inner = option.rect.adjusted(px(16), px(4), -px(16), 0);
        QRect line(inner.left(), inner.top(), inner.width(), px(kLine));
        paintFirst(*painter, line, head, t);
        line.translate(0, px(kLine));
        paintSecond(*painter, line, head, t);
        line.translate(0, px(kLine));
        paintThird(*painter, line, head, model->now(), t);
        if (option.state.testFlag(QStyle::State_HasFocus))
            drawRing(*painter, option.rect, px(2), 0, t.focus);
        painter->restore();
    }

private:
    static int right(QPainter& painter, const QFont& font, const QColor& color, int edge, const QRect& line,
                     const QString& text)
    {
        const int wide = QFontMetrics(font).horizontalAdvance(text);
        painter.setFont(font);
        painter.setPen(color);
        painter.drawText(QPoint(edge - wide, baselineOf(line)), text);
        return edge - wide;
    }
    static void left(QPainter& painter, const QFont& font, const QColor& color, const QRect& line, int edge,
                     const QString& text)
    {
        painter.setFont(font);
        painter.setPen(color);
        const int room = edge - line.left() - px(8);
        painter.drawText(QPoint(line.left(), baselineOf(line)),
                         QFontMetrics(font).elidedText(text, Qt::ElideRight, room));
    }
    static void paintFirst(QPainter& painter, const QRect& line, const RequestHead& head, const Tokens& t)
    {
        int edge = line.right() + 1;
        if (head.amount) {
            edge = right(painter, faceFont(Face::Body), t.ink3, edge, line, head.amount->currency) - px(5);
            edge = right(painter, faceFont(Face::Body, QFont::DemiBold), t.ink, edge, line,
                         formatter().amount(head.amount->minor, head.amount->exponent));
        }
        left(painter, faceFont(Face::Body, QFont::DemiBold), t.ink, line, edge, kindWord(head.kind));
    }
    static void paintSecond(QPainter& painter, const QRect& line, const RequestHead& head, const Tokens& t)
    {
        int edge = line.right() + 1;
        if (head.decidersNeeded > 1 && waitsForDecision(head.state)) {
            const int size = px(16);
            edge -= size;
            drawShape(painter, QRect(edge, line.center().y() - size / 2, size, size), Shape::Warning, Strength::Subject,
                      t);
        }
        left(painter, faceFont(Face::Second), t.ink2, line, edge, objectLine(head));
    }
    static void paintThird(QPainter& painter, const QRect& line, const RequestHead& head, std::int64_t nowUs,
                           const Tokens& t)
    {
        const QFont font = faceFont(Face::Second);
        int edge = line.right() + 1;
        if (waitsForDecision(head.state)) {
            edge = right(painter, font, t.ink2, edge, line, timeLeft(head, nowUs));
        } else {
            edge = right(painter, font, wordColorOf(shapeOf(head.state), Strength::List, t), edge, line,
                         stateWord(head.state));
            const int size = px(14);
            edge -= size + px(5);
            drawShape(painter, QRect(edge, line.center().y() - size / 2, size, size), shapeOf(head.state),
                      Strength::List, t);
        }
        left(painter, font, t.ink2, line, edge, makerLine(head, nowUs));
    }
};

} // namespace

void RequestListModel::setRequests(const QVector<RequestHead>& requests)
{
    for (int row = static_cast<int>(m_requests.size()) - 1; row >= 0; --row) {
        const QString& id = m_requests.at(row).id;
        if (std::any_of(requests.begin(), requests.end(), [&](const RequestHead& one) { return one.id == id; }))
            continue;
        beginRemoveRows({}, row, row);
        m_requests.removeAt(row);
        endRemoveRows();
    }
    for (int row = 0; row < requests.size(); ++row) {
        const RequestHead& now = requests.at(row);
        const int old = rowOf(now.id);
        if (old < 0) {
            beginInsertRows({}, row, row);
            m_requests.insert(row, now);
            endInsertRows();
            continue;
        }
        if (old != row) {
            beginMoveRows({}, old, old, {}, row < old ? row : row + 1);
            m_requests.move(old, row);
            endMoveRows();
        }
        if (m_requests.at(row) == now)
            continue;
        m_requests[row] = now;
        Q_EMIT dataChanged(index(row), index(row));
    }
}

const RequestHead* RequestListModel::at(int row) const
{
    return row >= 0 && row < m_requests.size() ? &m_requests.at(row) : nullptr;
}

int RequestListModel::rowOf(const QString& id) const
{
    const auto found = std::find_if(m_requests.begin(), m_requests.end(),
                                    [&](const RequestHead& one) { return one.id == id; });
    return found == m_requests.end() ? -1 : static_cast<int>(found - m_requests.begin());
}

void RequestListModel::setNow(std::int64_t serverNowUs)
{
    m_nowUs = serverNowUs;
    if (!m_requests.isEmpty())
        Q_EMIT dataChanged(index(0), index(static_cast<int>(m_requests.size()) - 1));
}

int RequestListModel::rowCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : static_cast<int>(m_requests.size());
}

QVariant RequestListModel::data(const QModelIndex& index, int role) const
{
    const RequestHead* head = at(index.row());
    if (!head)
        return {};
    switch (role) {
    case Qt::DisplayRole:
    case Qt::AccessibleTextRole: {
        QStringList words{kindWord(head->kind)};
        if (head->amount)
            words << formatter().money(head->amount->minor, head->amount->exponent, head->amount->currency);
        words << objectLine(*head) << makerLine(*head, m_nowUs)
              << (waitsForDecision(head->state) ? timeLeft(*head, m_nowUs) : stateWord(head->state));
        return words.join(u", "_s);
    }
    case RecordIdRole: return head->id;
    default: return {};
    }
}

RequestList::RequestList(QWidget* parent) : QListView(parent)
{
    setFrameShape(QFrame::NoFrame);
    setItemDelegate(new EntryDelegate(this));
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    setUniformItemSizes(true);
    setMouseTracking(true);
    setEditTriggers(QAbstractItemView::NoEditTriggers);
}

void RequestList::setRequests(RequestListModel* model)
{
    setModel(model);
}

void RequestList::keyPressEvent(QKeyEvent* event)
{
    const Qt::KeyboardModifiers keys = event->modifiers();
    const bool shift = keys == Qt::ShiftModifier,
               letter = keys == Qt::NoModifier || (shift && event->key() == Qt::Key_N);
    if (!letter || (event->key() != Qt::Key_J && event->key() != Qt::Key_K && event->key() != Qt::Key_N))
        return QListView::keyPressEvent(event);
    const int step = event->key() == Qt::Key_K || shift ? -1 : 1;
    const int row = std::clamp(currentIndex().row() + step, 0, std::max(0, model()->rowCount() - 1));
    if (model()->rowCount() > 0)
        setCurrentIndex(model()->index(row, 0));
}

void RequestList::paintEvent(QPaintEvent* event)
{
    QListView::paintEvent(event);
    const Tokens& t = tokensFor(this);
    if (t.current || !model() || model()->rowCount() == 0)
        return;
    QPainter painter(viewport());
    drawHatch(painter, viewport()->rect(), t);
}

} // namespace tekil::ui::actions
