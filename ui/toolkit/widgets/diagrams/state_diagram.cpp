// Fixed places by hand: Processing, Unknown, and at the right Completed over Failed.
#include "ui/toolkit/widgets/diagrams/state_diagram.h"

#include <QEvent>
#include <QGraphicsObject>
#include <QKeyEvent>
#include <QPainter>
#include <QPainterPath>

#include <cmath>
#include <utility>

namespace tekil::ui {

namespace {

constexpr int kExit = 12; // from the left of Processing, where the arrows to the final states leave it

QFont timeFont()
{
    return faceFont(Face::Second, QFont::Bold);
}

int nodeWidth(Shape status)
{
    return px(34) + QFontMetrics(faceFont(Face::Body, QFont::DemiBold)).horizontalAdvance(wordOf(status));
}

class StateNode : public QGraphicsObject {
public:
    StateNode(Shape status, const QRectF& rect, const QString& caption, StateDiagram* view)
        : m_status(status), m_state(stateOfStatus(status)), m_rect(rect), m_caption(caption), m_view(view)
    {
        setFlag(ItemIsFocusable);
        setAcceptHoverEvents(true);
    }
    PaymentState state() const { return m_state; }
    void setStanding(bool current, bool passed) { m_current = current, m_passed = passed; }

    QRectF boundingRect() const override { return m_rect.adjusted(-px(80), -px(6), px(80), px(22)); }

    void paint(QPainter* painter, const QStyleOptionGraphicsItem*, QWidget*) override
    {
        const Tokens& t = tokensFor(m_view);
        const Shape shape = m_status;
        const QColor hue = hueOf(shape, t);
        painter->setRenderHint(QPainter::Antialiasing);
        painter->setPen(m_current ? QPen(Qt::NoPen) : QPen(m_passed ? t.ink : t.lineStrong, m_passed ? 1.5 : 1));
        painter->setBrush(m_current ? hue : t.base);
        painter->drawRoundedRect(m_rect, px(5), px(5));
        if (m_current)
            drawRing(*painter, m_rect.adjusted(-px(3), -px(3), px(3), px(3)), 1.5, px(7), hue);
        if (hasFocus())
            drawRing(*painter, m_rect.adjusted(-px(5), -px(5), px(5), px(5)), px(2), px(8), t.focus);

        const QFont font = faceFont(Face::Body, m_current ? QFont::DemiBold : m_passed ? QFont::Medium : QFont::Normal);
        const QString word = wordOf(shape);
        const qreal advance = QFontMetricsF(font).horizontalAdvance(word);
        const int size = px(16);
        const qreal x = m_rect.center().x() - (size + px(6) + advance) / 2;
        Tokens plain = t;
        plain.processing = plain.completed = plain.failed = plain.unknown = m_passed ? t.ink : t.ink2;
        const QRect box(qRound(x), qRound(m_rect.center().y() - size / 2.0), size, size);
        drawShape(*painter, box, shape, m_current ? Strength::Lit : Strength::Subject, m_current ? t : plain);
        painter->setFont(font);
        painter->setPen(m_current ? t.base : m_passed ? t.ink : t.ink2);
        painter->drawText(QPointF(x + size + px(6), baselineOf(m_rect)), word);
        painter->setFont(faceFont(Face::Second));
        painter->setPen(t.ink3);
        // Under Processing, the caption leaves room at its left for the arrow to Failed.
        const qreal width = QFontMetricsF(painter->font()).horizontalAdvance(m_caption);
        const qreal left = isEnd(m_state)                        ? m_rect.right() - width
                           : m_state == PaymentState::Processing ? m_rect.left() + px(kExit + 8)
                                                                 : m_rect.center().x() - width / 2;
        painter->drawText(QPointF(left, m_rect.bottom() + px(m_current ? 18 : 16)), m_caption);
    }

protected:
    void focusInEvent(QFocusEvent*) override { update(); }
    void focusOutEvent(QFocusEvent*) override { update(); }
    void mouseDoubleClickEvent(QGraphicsSceneMouseEvent*) override { Q_EMIT m_view->stateActivated(m_state); }

private:
    Shape m_status;
    PaymentState m_state;
    QRectF m_rect;
    QString m_caption;
    StateDiagram* m_view;
    bool m_current = false;
    bool m_passed = false;
};

class StateEdge : public QGraphicsItem {
public:
    StateEdge(const QVector<QPointF>& points, StateDiagram::Edge edge, const QString& time, QPointF timeAt,
              StateDiagram* view)
        : m_points(points), m_edge(edge), m_time(time), m_timeAt(timeAt), m_view(view)
    {
        setZValue(edge == StateDiagram::Edge::Closed ? -2 : -1);
    }

    QRectF boundingRect() const override
    {
        QPainterPath path;
        path.addPolygon(QPolygonF(m_points));
        return path.boundingRect().adjusted(-px(8), -px(8), px(8), px(8))
               | QFontMetricsF(timeFont()).boundingRect(m_time).translated(m_timeAt).adjusted(-2, -2, 2, 2);
    }

    void paint(QPainter* painter, const QStyleOptionGraphicsItem*, QWidget*) override
    {
        const Tokens& t = tokensFor(m_view);
        const bool taken = m_edge == StateDiagram::Edge::Taken;
        const bool closed = m_edge == StateDiagram::Edge::Closed;
        QPen pen(taken ? t.ink : closed ? t.control : t.ink2, taken ? 2.5 : 1);
        if (closed) {
            pen.setDashPattern({1, 3});
            pen.setCapStyle(Qt::FlatCap);
        }
        painter->setRenderHint(QPainter::Antialiasing);
        painter->setPen(pen);
        painter->setBrush(Qt::NoBrush);
        painter->drawPath(rounded());
        const QPointF tip = m_points.last();
        const qreal length = px(6), half = px(3);
        painter->setPen(Qt::NoPen);
        painter->setBrush(pen.color());
        painter->drawPolygon(QPolygonF({tip, tip + QPointF(-length, -half), tip + QPointF(-length, half)}));
        if (m_time.isEmpty())
            return;
        painter->setPen(t.ink);
        painter->setFont(timeFont());
        painter->drawText(m_timeAt, m_time);
    }

private:
    QPainterPath rounded() const
    {
        const qreal radius = px(6);
        QPainterPath path(m_points.first());
        for (int i = 1; i < m_points.size(); ++i) {
            const QPointF corner = m_points.at(i);
            if (i + 1 == m_points.size()) {
                path.lineTo(corner - QPointF(px(4), 0));
                break;
            }
            const QLineF in(corner, m_points.at(i - 1)), out(corner, m_points.at(i + 1));
            const qreal r = std::min({radius, in.length() / 2, out.length() / 2});
            path.lineTo(in.pointAt(r / std::max<qreal>(in.length(), 1)));
            path.quadTo(corner, out.pointAt(r / std::max<qreal>(out.length(), 1)));
        }
        return path;
    }

    QVector<QPointF> m_points;
    StateDiagram::Edge m_edge;
    QString m_time;
    QPointF m_timeAt; // the start of its baseline
    StateDiagram* m_view;
};

} // namespace

StateDiagram::StateDiagram(QWidget* parent) : QGraphicsView(parent)
{
    setScene(new QGraphicsScene(this));
    setFrameShape(NoFrame);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setFocusPolicy(Qt::TabFocus);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    setAccessibleName(tr("State diagram"));
}

QSize StateDiagram::sizeHint() const
{
    return {px(408), px(140)};
}

void StateDiagram::setWay(const StateWay& way)
{
    m_way = way;
    build();
}

Shape StateDiagram::statusOf(PaymentState state) const
{
    return m_way.statuses.value(state, shapeOf(state));
}

const StateStep* StateDiagram::stepOf(PaymentState state) const
{
    for (const StateStep& step : m_way.steps)
        if (step.state == state)
            return &step;
    return nullptr;
}

StateDiagram::Edge StateDiagram::edgeOf(const PaymentTransition& row) const
{
    for (int i = 1; i < m_way.steps.size(); ++i)
        if (m_way.steps.at(i - 1).state == row.from && m_way.steps.at(i).state == row.to)
            return Edge::Taken;
    const PaymentState current = m_way.steps.isEmpty() ? PaymentState::Processing : m_way.steps.last().state;
    // What leads on from here is open, and so is what lies beyond a state that can still come.
    return row.from == current || mayBecome(current, row.from) ? Edge::Possible : Edge::Closed;
}

QRectF StateDiagram::nodeRect(PaymentState state) const
{
    const auto widthOf = [this](PaymentState one) { return nodeWidth(statusOf(one)); };
    const qreal first = widthOf(PaymentState::Processing), middle = widthOf(PaymentState::Unknown);
    const qreal last = std::max(widthOf(PaymentState::Completed), widthOf(PaymentState::Failed));
    const qreal left = px(4), right = viewport()->width() - px(4) - last, height = px(28);
    switch (state) {
    case PaymentState::Processing: return {left, qreal(px(54)), first, height};
    case PaymentState::Unknown: return {std::round((left + first + right - middle) / 2), qreal(px(54)), middle, height};
    case PaymentState::Completed: return {right, qreal(px(18)), last, height};
    case PaymentState::Failed: return {right, qreal(px(90)), last, height};
    }
    return {};
}

qreal StateDiagram::ringOf(PaymentState state) const
{
    return !m_way.steps.isEmpty() && m_way.steps.last().state == state ? px(3) : 0;
}

void StateDiagram::addNode(PaymentState state)
{
    const StateStep* step = stepOf(state);
    const bool current = !m_way.steps.isEmpty() && m_way.steps.last().state == state;
    // Once the payment has ended, no proof can lead anywhere else.
    const bool ended = !m_way.steps.isEmpty() && isEnd(m_way.steps.last().state);
    const QString caption = step ? step->at : ended ? QString() : m_way.proofs.value(state);
    auto* node = new StateNode(statusOf(state), nodeRect(state), caption, this);
    node->setStanding(current, step && !current);
    QString name = wordOf(statusOf(state));
    if (current)
        name = tr("%1, current state since %2").arg(name, step->at);
    else if (step)
        name = tr("%1, entered at %2").arg(name, step->at);
    else if (!caption.isEmpty())
        name = tr("%1, still possible, %2").arg(name, caption);
    node->setObjectName(name);
    node->setToolTip(name);
    scene()->addItem(node);
}

void StateDiagram::addEdge(const PaymentTransition& row)
{
    const QRectF from = nodeRect(row.from), to = nodeRect(row.to);
    const Edge edge = edgeOf(row);
    const bool upper = row.to == PaymentState::Completed;
    const StateStep* reached = edge == Edge::Taken ? stepOf(row.to) : nullptr;
    const QString time = reached ? reached->after : QString();
    const qreal timeWidth = QFontMetricsF(timeFont()).horizontalAdvance(time);
    const qreal ring = ringOf(row.from), tip = to.left() - ringOf(row.to), middle = from.center().y();
    QVector<QPointF> points;
    QPointF timeAt; // beside its arrow, where no node, caption or other arrow can be
    if (row.to == PaymentState::Unknown) {
        points = {{from.right() + ring, middle}, {tip, middle}};
        const bool fitsBetween = timeWidth + px(6) <= tip - from.right();
        timeAt = {(from.right() + tip - timeWidth) / 2, fitsBetween ? middle - px(7) : from.top() - px(7)};
    } else if (row.from == PaymentState::Unknown) {
        const qreal fork = (from.right() + to.left()) / 2 - px(3), y = to.center().y() + (upper ? px(6) : -px(6));
        points = {{from.right() + ring, middle}, {fork, middle}, {fork, y}, {tip, y}};
        timeAt = upper ? QPointF(fork - px(6) - timeWidth, from.top() - px(7))
                       : QPointF(fork + px(7), to.top() - px(9));
    } else {
        const qreal x = from.left() + px(kExit), y = to.center().y() + (upper ? -px(6) : px(6));
        points = {{x, upper ? from.top() - ring : from.bottom() + ring}, {x, y}, {tip, y}};
        timeAt = {x + px(8), upper ? y - px(7) : y + px(17)};
    }
    scene()->addItem(new StateEdge(points, edge, time, timeAt, this));
}

void StateDiagram::build()
{
    scene()->clear();
    setBackgroundBrush(tokensFor(this).base);
    scene()->setSceneRect(QRectF(QPointF(0, 0), QSizeF(viewport()->size())));
    for (const PaymentTransition& row : kPaymentTransitions)
        addEdge(row);
    for (const PaymentState state :
         {PaymentState::Processing, PaymentState::Unknown, PaymentState::Completed, PaymentState::Failed})
        addNode(state);
    QStringList words;
    for (const StateStep& step : m_way.steps)
        words << wordOf(statusOf(step.state)) + QChar(u' ') + step.at;
    setAccessibleDescription(words.join(QStringView(u", ")));
}

void StateDiagram::resizeEvent(QResizeEvent* event)
{
    QGraphicsView::resizeEvent(event);
    build();
}

void StateDiagram::changeEvent(QEvent* event)
{
    QGraphicsView::changeEvent(event);
    switch (event->type()) {
    case QEvent::PaletteChange:
    case QEvent::StyleChange:
    case QEvent::ApplicationFontChange: build(); break;
    default: break;
    }
}

void StateDiagram::keyPressEvent(QKeyEvent* event)
{
    QVector<StateNode*> nodes;
    for (QGraphicsItem* item : scene()->items(Qt::AscendingOrder))
        if (auto* node = dynamic_cast<StateNode*>(item))
            nodes << node;
    const auto focused = std::find_if(nodes.begin(), nodes.end(), [](StateNode* node) { return node->hasFocus(); });
    const bool forward = event->key() == Qt::Key_Right || event->key() == Qt::Key_Down;
    const bool back = event->key() == Qt::Key_Left || event->key() == Qt::Key_Up;
    if (forward || back) {
        const auto count = nodes.size();
        qsizetype at = focused == nodes.end() ? (forward ? -1 : count) : focused - nodes.begin();
        at = std::clamp<qsizetype>(at + (forward ? 1 : -1), 0, count - 1);
        nodes.at(at)->setFocus();
        setAccessibleDescription(nodes.at(at)->objectName());
        return;
    }
    if ((event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) && focused != nodes.end())
        return Q_EMIT stateActivated((*focused)->state());
    QGraphicsView::keyPressEvent(event);
}

} // namespace tekil::ui
