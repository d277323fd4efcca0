// Fixed places by hand, as in the diagram of one payment: Processing, Unknown, and at the right Completed over Failed.
#include "ui/widgets/diagrams/flow_diagram.h"

#include "ui/widgets/text/figures.h"
#include "ui/widgets/theme/icons.h"

#include <QAbstractButton>
#include <QEvent>
#include <QKeyEvent>
#include <QPainter>
#include <QPainterPath>

#include <cmath>

namespace tekil::ui {

namespace {

constexpr std::array kOrder{PaymentState::Processing, PaymentState::Unknown, PaymentState::Completed,
                            PaymentState::Failed};

constexpr int kEndHeight = 76, kSumLine = 18; // a node with one line of sums, and each further line

QPainterPath rounded(const QVector<QPointF>& points)
{
    QPainterPath path(points.first());
    for (int i = 1; i < points.size(); ++i) {
        const QPointF corner = points.at(i);
        if (i + 1 == points.size()) {
            path.lineTo(corner);
            break;
        }
        const QLineF in(corner, points.at(i - 1)), out(corner, points.at(i + 1));
        const qreal r = std::min({static_cast<qreal>(px(6)), in.length() / 2, out.length() / 2});
        path.lineTo(in.pointAt(r / std::max<qreal>(in.length(), 1)));
        path.quadTo(corner, out.pointAt(r / std::max<qreal>(out.length(), 1)));
    }
    return path;
}

} // namespace

class FlowNode : public QAbstractButton {
public:
    FlowNode(PaymentState state, FlowDiagram* diagram) : QAbstractButton(diagram), m_state(state)
    {
        setFocusPolicy(Qt::StrongFocus);
        setAttribute(Qt::WA_Hover);
    }
    void setFace(const FlowNodeFace& face)
    {
        m_face = face;
        const QString word = wordOf(shapeOf(m_state));
        setAccessibleName(
            QStringList{word, face.count, face.held.join(QStringView(u", ")), face.more}.join(QStringView(u", ")));
        setToolTip(face.held.join(u'\n'));
        update();
    }

protected:
    void paintEvent(QPaintEvent*) override
    {
        const Tokens& t = tokensFor(this);
        const Shape shape = shapeOf(m_state);
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        const QRectF box = QRectF(rect()).adjusted(px(4) + 0.5, px(4) + 0.5, -px(4) - 0.5, -px(4) - 0.5);
        painter.setPen(QPen(m_face.asks ? hueOf(shape, t) : t.control, m_face.asks ? 1.5 : 1));
        painter.setBrush(isDown() ? t.lineStrong : underMouse() ? t.hover : t.base);
        painter.drawRoundedRect(box, px(6), px(6));
        if (m_face.asks)
            drawRing(painter, box.adjusted(-px(3), -px(3), px(3), px(3)), 1.5, px(8), hueOf(shape, t));
        if (hasFocus())
            drawRing(painter, rect(), px(2), px(9), t.focus);
        paintWords(painter, box.toRect().adjusted(px(12), px(6), -px(12), -px(6)), t, shape);
    }

    void keyPressEvent(QKeyEvent* event) override
    {
        switch (event->key()) {
        case Qt::Key_Right:
        case Qt::Key_Down: focusNextChild(); return;
        case Qt::Key_Left:
        case Qt::Key_Up: focusPreviousChild(); return;
        case Qt::Key_Return:
        case Qt::Key_Enter: click(); return;
        default: QAbstractButton::keyPressEvent(event);
        }
    }

private:
    void paintWords(QPainter& painter, const QRect& inner, const Tokens& t, Shape shape) const
    {
        const int size = px(16), line = px(20), left = inner.left() + size + px(8);
        const QRect head(inner.left(), inner.top(), inner.width(), line);
        // Only what asks for a person is coloured.
        Tokens plain = t;
        plain.processing = plain.completed = plain.failed = plain.unknown = t.ink2;
        drawShape(painter, QRect(inner.left(), head.center().y() - size / 2, size, size), shape, Strength::Subject,
                  m_face.asks ? t : plain);
        const QFont countFont = faceFont(Face::Block, QFont::Bold);
        const int countWidth = QFontMetrics(countFont).horizontalAdvance(m_face.count);
        const QFont wordFont = faceFont(Face::Body, QFont::DemiBold);
        painter.setFont(wordFont);
        painter.setPen(m_face.asks ? hueOf(shape, t) : t.ink);
        painter.drawText(QPoint(left, baselineOf(head)),
                         QFontMetrics(wordFont).elidedText(wordOf(shape), Qt::ElideRight,
                                                           inner.right() - left - countWidth - px(6)));
        painter.setFont(countFont);
        painter.drawText(QPoint(inner.right() - countWidth, baselineOf(head)), m_face.count);

        const int small = px(14);
        const QRect second = head.translated(0, line + px(2));
        const Shape kept = isEnd(m_state) ? m_state == PaymentState::Completed ? Shape::Finalized : Shape::Released
                                          : Shape::Active;
        Tokens quiet = t;
        quiet.processing = quiet.completed = t.ink2;
        drawShape(painter, QRect(inner.left() + px(1), second.center().y() - small / 2, small, small), kept,
                  Strength::Subject, quiet);
        painter.setPen(t.ink2);
        const int room = inner.right() + px(6) - left;
        const int lines = 1 + std::max(0, height() - px(8) - px(kEndHeight) + px(2)) / px(kSumLine);
        QRect row = second;
        for (const QString& sums : wrapSums(m_face.held, Face::Second, room, lines)) {
            painter.setFont(fontWithRoom(Face::Second, QFont::Normal, room, sums));
            painter.drawText(QPoint(left, baselineOf(row)), sums);
            row.translate(0, px(kSumLine));
        }
        painter.setFont(fontWithRoom(Face::Second, QFont::Normal, room, m_face.more));
        painter.setPen(m_face.asks ? t.ink : t.ink2);
        painter.drawText(QPoint(left, baselineOf(second.translated(0, lines * px(kSumLine)))), m_face.more);
    }

    PaymentState m_state;
    FlowNodeFace m_face;
};

// A status of authorizations and checkouts, in one line. Its text is the status and its count.
class StageNode : public QAbstractButton {
public:
    StageNode(Shape status, FlowDiagram* diagram) : QAbstractButton(diagram), m_status(status)
    {
        setFocusPolicy(Qt::StrongFocus);
        setAttribute(Qt::WA_Hover);
    }
    QSize sizeHint() const override { return {px(46) + QFontMetrics(textFont()).horizontalAdvance(text()), px(28)}; }

protected:
    void paintEvent(QPaintEvent*) override
    {
        const Tokens& t = tokensFor(this);
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(t.control);
        painter.setBrush(isDown() ? t.lineStrong : underMouse() ? t.hover : t.base);
        painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), px(6), px(6));
        if (hasFocus())
            drawRing(painter, rect(), px(2), px(6), t.focus);
        drawShape(painter, QRect(px(10), (height() - px(16)) / 2, px(16), px(16)), m_status, Strength::List, t);
        painter.setFont(textFont());
        painter.setPen(t.ink);
        painter.drawText(QPoint(px(34), baselineOf(rect())), text());
    }

    void keyPressEvent(QKeyEvent* event) override
    {
        if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)
            return click();
        QAbstractButton::keyPressEvent(event);
    }

private:
    static QFont textFont() { return faceFont(Face::Body, QFont::Medium); }

    Shape m_status;
};

FlowDiagram::FlowDiagram(QWidget* parent) : QWidget(parent)
{
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Expanding);
    setAccessibleName(tr("Payment flow"));
    for (const PaymentState state : kOrder) {
        auto* node = new FlowNode(state, this);
        connect(node, &QAbstractButton::clicked, this, [this, state] { Q_EMIT statusActivated(shapeOf(state)); });
        m_nodes.insert(state, node);
    }
    for (const Shape status : {Shape::AwaitingCustomer, Shape::Authorized, Shape::Canceled}) {
        auto* button = new StageNode(status, this);
        button->setObjectName(statusName(status));
        button->hide();
        connect(button, &QAbstractButton::clicked, this, [this, status] { Q_EMIT statusActivated(status); });
        m_stages << button;
    }
}

QSize FlowDiagram::minimumSizeHint() const
{
    return {px(640), px(262)};
}

QWidget* FlowDiagram::node(PaymentState state) const
{
    return m_nodes.value(state);
}

qreal FlowDiagram::widthOf(std::int64_t perMinute)
{
    constexpr qreal kMost = 10'000.0 * 60;
    const qreal share = std::log10(1.0 + static_cast<qreal>(std::max<std::int64_t>(0, perMinute)))
                        / std::log10(1 + kMost);
    return px(1) + (px(8) - px(1)) * std::min<qreal>(share, 1);
}

void FlowDiagram::setFace(const FlowFace& face)
{
    m_face = face;
    QStringList words{tr("%1 received", "rate of payments").arg(face.came)};
    for (const FlowWay& way : face.ways)
        words << tr("%1 to %2: %3").arg(wordOf(shapeOf(way.from)), wordOf(shapeOf(way.to)), way.rate);
    setAccessibleDescription(words.join(QStringView(u", ")));
    for (const PaymentState state : kOrder)
        m_nodes.value(state)->setFace(face.nodes.value(state));
    arrange();
    update();
}

void FlowDiagram::showStages()
{
    int left = px(80);
    for (qsizetype i = 0; i < m_stages.size(); ++i) {
        StageNode* button = m_stages.at(i);
        button->setVisible(i < m_face.stages.size());
        if (i >= m_face.stages.size())
            continue;
        const auto& [status, count] = m_face.stages.at(i);
        button->setText(wordOf(status) + QStringLiteral("  ") + count);
        const QSize size = button->sizeHint();
        button->setGeometry(left, height() - size.height() - px(4), size.width(), size.height());
        left += size.width() + px(8);
    }
}

int FlowDiagram::graphHeight() const
{
    return height() - (m_face.stages.isEmpty() ? 0 : px(30));
}

// How far the final states stand above and below the middle.
int FlowDiagram::endOffset() const
{
    return std::clamp(graphHeight() / 2 - px(46), px(52), px(148));
}

int FlowDiagram::sumLines() const
{
    const int room = 2 * (endOffset() - px(14)) - px(kEndHeight);
    return std::clamp(m_face.currencies, 1, 1 + std::max(room, 0) / px(kSumLine));
}

// The places depend on the size of the diagram, never on the figures.
QRect FlowDiagram::nodeRect(PaymentState state) const
{
    const int entry = px(80), endWidth = px(188), right = width() - endWidth - px(8);
    if (isEnd(state))
        return {right, (graphHeight() - px(kEndHeight)) / 2 + (state == PaymentState::Completed ? -1 : 1) * endOffset(),
                endWidth, px(kEndHeight)};
    const int wide = std::clamp((right - entry - 2 * px(44)) / 2, px(132), px(200));
    const int high = px(kEndHeight) + (sumLines() - 1) * px(kSumLine), gap = (right - entry - 2 * wide) / 2;
    return {state == PaymentState::Processing ? entry : entry + wide + gap, (graphHeight() - high) / 2, wide, high};
}

void FlowDiagram::arrange()
{
    for (const PaymentState state : kOrder) {
        const int ring = px(4);
        m_nodes.value(state)->setGeometry(nodeRect(state).adjusted(-ring, -ring, ring, ring));
    }
    showStages();
}

FlowDiagram::Line FlowDiagram::lineOf(const PaymentTransition& row) const
{
    const QRectF from = nodeRect(row.from), to = nodeRect(row.to);
    const bool upper = row.to == PaymentState::Completed;
    if (row.to == PaymentState::Unknown) {
        const int ring = m_face.nodes.value(row.to).asks ? px(4) : 1;
        const bool labelFitsBetween = to.left() - from.right() >= px(76);
        return {{QPointF(from.right() + 1, from.center().y()), QPointF(to.left() - ring, to.center().y())},
                labelFitsBetween ? QPointF(from.right() + px(14), to.center().y() - px(9))
                                 : QPointF((from.right() + to.left()) / 2 - px(24), to.top() - px(9))};
    }
    if (row.from == PaymentState::Unknown) {
        const qreal fork = (from.right() + to.left()) / 2;
        const qreal y = to.center().y() + (upper ? px(20) : -px(20));
        const qreal start = from.center().y() + (upper ? -px(10) : px(10));
        const int ring = m_face.nodes.value(row.from).asks ? px(3) : 1;
        return {
            {QPointF(from.right() + ring, start), QPointF(fork, start), QPointF(fork, y), QPointF(to.left() - 1, y)},
            QPointF(fork + px(12), upper ? to.bottom() + px(22) : to.top() - px(8))};
    }
    const qreal x = from.left() + px(32), y = to.center().y() + (upper ? -px(14) : px(14));
    return {{QPointF(x, upper ? from.top() - 1 : from.bottom() + 1), QPointF(x, y), QPointF(to.left() - 1, y)},
            QPointF(x + px(22), y - px(9))};
}

void FlowDiagram::paintWay(QPainter& painter, const Line& line, std::int64_t perMinute, const QString& rate) const
{
    const Tokens& t = tokensFor(this);
    const qreal width = widthOf(perMinute);
    const QColor color = perMinute > 0 ? t.flow : t.lineStrong;
    const qreal length = width + px(6), half = width / 2 + px(3);
    QVector<QPointF> points = line.points;
    const QPointF tip = points.last();
    points.last() -= QPointF(length - 1, 0);
    painter.setPen(QPen(color, width, Qt::SolidLine, Qt::FlatCap, Qt::RoundJoin));
    painter.setBrush(Qt::NoBrush);
    painter.drawPath(rounded(points));
    painter.setPen(Qt::NoPen);
    painter.setBrush(color);
    painter.drawPolygon(QPolygonF({tip, tip + QPointF(-length, -half), tip + QPointF(-length, half)}));

    const QFont font = faceFont(Face::Body, QFont::Medium);
    painter.setFont(font);
    painter.setPen(perMinute > 0 ? t.ink : t.ink3);
    painter.drawText(line.label - QPointF(0, width / 2), rate);
}

void FlowDiagram::paintEvent(QPaintEvent*)
{
    const Tokens& t = tokensFor(this);
    QPainter painter(this);
    painter.fillRect(rect(), t.base);
    painter.setRenderHint(QPainter::Antialiasing);
    for (const FlowWay& way : m_face.ways)
        paintWay(painter, lineOf({way.from, way.to}), way.perMinute, way.rate);
    const QRectF first = nodeRect(PaymentState::Processing);
    const qreal y = first.center().y();
    paintWay(painter, {{QPointF(0, y), QPointF(first.left() - 1, y)}, QPointF(0, y - px(12))}, m_face.cameAMinute,
             m_face.came);
    painter.setFont(faceFont(Face::Second));
    painter.setPen(t.ink2);
    painter.drawText(QPointF(0, y + px(24)), tr("accepted", "payments that came, below their arrow"));
}

void FlowDiagram::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    arrange();
}

void FlowDiagram::changeEvent(QEvent* event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::ApplicationFontChange)
        arrange();
    if (event->type() == QEvent::LanguageChange)
        setAccessibleName(tr("Payment flow"));
}

} // namespace tekil::ui
