// The places depend on the size of the diagram, never on the figures. Requests and their retries are at the left,
// checkouts and holds at the top, and the final statuses at the right.
#include "ui/widgets/diagrams/flow_diagram.h"

#include "ui/widgets/text/figures.h"
#include "ui/widgets/text/format.h"

#include <QAbstractButton>
#include <QKeyEvent>
#include <QPainter>
#include <QPainterPath>

#include <cmath>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kLine = 17, kChip = 28, kRing = 4; // a node's widget includes room for its ring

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

QString nodeWord(const QString& name)
{
    if (const std::optional<Shape> status = statusFromName(name))
        return wordOf(*status);
    if (name == u"replay")
        return FlowDiagram::tr("Replay");
    if (name == u"duplicate")
        return FlowDiagram::tr("409 In progress");
    return name == u"mismatch" ? FlowDiagram::tr("422 Mismatch")
           : name == u"New"    ? FlowDiagram::tr("Request", "an API request")
                               : FlowDiagram::tr("takeover");
}

} // namespace

class FlowNode : public QAbstractButton {
public:
    FlowNode(const QString& name, FlowDiagram* diagram) : QAbstractButton(diagram), m_status(statusFromName(name))
    {
        setObjectName(name);
        setFocusPolicy(Qt::StrongFocus);
        setAttribute(Qt::WA_Hover);
    }
    void setFace(const FlowNodeFace& face)
    {
        m_face = face;
        setText((nodeWord(objectName()) + u' ' + face.count).trimmed());
        QStringList all = QStringList{text()} + face.held + QStringList{face.more};
        all.removeAll(QString());
        setAccessibleName(all.join(u", "_s));
        setToolTip(face.held.join(u'\n'));
        update();
    }
    QRect box() const { return geometry().adjusted(px(kRing), px(kRing), -px(kRing), -px(kRing)); }
    void setBox(const QRect& box) { setGeometry(box.adjusted(-px(kRing), -px(kRing), px(kRing), px(kRing))); }

protected:
    void paintEvent(QPaintEvent*) override
    {
        const Tokens& t = tokensFor(this);
        const QColor hue = m_face.asks ? hueOf(*m_status, t) : t.ink;
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        const QRect inner = box().translated(-pos());
        const QRectF border = QRectF(inner).adjusted(0.5, 0.5, -0.5, -0.5);
        painter.setPen(QPen(m_face.asks ? hue : t.control, m_face.asks ? 1.5 : 1));
        painter.setBrush(isDown() ? t.lineStrong : underMouse() ? t.hover : t.base);
        painter.drawRoundedRect(border, px(6), px(6));
        if (m_face.asks)
            drawRing(painter, border.adjusted(-px(3), -px(3), px(3), px(3)), 1.5, px(8), hue);
        if (hasFocus())
            drawRing(painter, rect(), px(2), px(9), t.focus);
        paintHead(painter, QRect(inner.left() + px(10), inner.top(), inner.width() - px(20), px(kChip)), hue);
        paintLines(painter, inner.adjusted(px(10), px(kChip - 2), -px(6), -px(4)));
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
    void paintHead(QPainter& painter, QRect head, const QColor& hue) const
    {
        if (m_status) {
            Tokens t = tokensFor(this);
            if (!m_face.asks) // only what asks for a person is coloured
                t.processing = t.completed = t.failed = t.unknown = t.ink2;
            drawShape(painter, QRect(head.left(), head.top() + px(6), px(16), px(16)), *m_status, Strength::Subject, t);
            head.setLeft(head.left() + px(22));
        }
        const QString word = nodeWord(objectName());
        painter.setFont(fontWithRoom(Face::Body, QFont::DemiBold, head.width(), word + u' ' + m_face.count));
        painter.setPen(hue);
        painter.drawText(QPoint(head.left(), baselineOf(head)), word);
        painter.drawText(
            QPoint(head.right() + 1 - painter.fontMetrics().horizontalAdvance(m_face.count), baselineOf(head)),
            m_face.count);
    }
    void paintLines(QPainter& painter, const QRect& area) const
    {
        const int lines = area.height() / px(kLine) - (m_face.more.isEmpty() ? 0 : 1);
        if (lines < 1)
            return;
        painter.setPen(tokensFor(this).ink2);
        QRect row(area.left(), area.top(), area.width(), px(kLine));
        for (const QString& line : wrapSums(m_face.held, Face::Small, area.width(), lines) + QStringList{m_face.more}) {
            painter.setFont(fontWithRoom(Face::Small, QFont::Normal, area.width(), line));
            painter.drawText(QPoint(row.left(), baselineOf(row)), line);
            row.translate(0, px(kLine));
        }
    }

    std::optional<Shape> m_status;
    FlowNodeFace m_face;
};

FlowDiagram::FlowDiagram(QWidget* parent) : QWidget(parent)
{
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Expanding);
    setProperty("keepsTabOrder", true); // Tab follows the paths, not the rows
    for (const QString& name :
         u"AwaitingCustomer Authorized New replay duplicate mismatch Processing Unknown Completed Failed Canceled"_s
             .split(u' ')) {
        m_nodes.insert(name, new FlowNode(name, this));
        connect(node(name), &QAbstractButton::clicked, this, [this, name] { Q_EMIT activated(name); });
    }
    setFace({});
}

QSize FlowDiagram::minimumSizeHint() const
{
    return {px(800), px(320)};
}

QAbstractButton* FlowDiagram::node(const QString& name) const
{
    return m_nodes.value(name);
}

qreal FlowDiagram::widthOf(std::int64_t perMinute)
{
    constexpr qreal kMost = 10'000.0 * 60;
    const qreal share = std::log10(1.0 + static_cast<qreal>(std::max<std::int64_t>(0, perMinute)))
                        / std::log10(1 + kMost);
    return px(1) + (px(8) - px(1)) * std::min<qreal>(share, 1);
}

QString FlowDiagram::rateText(const FlowPath& path) const
{
    const FlowRate rate = m_face.rates.value(path);
    return tr("%1/min").arg((rate.isExact ? QString() : u"~"_s) + formatter().count(rate.perMinute));
}

QString FlowDiagram::otherPaths() const
{
    const QVector<Arrow> drawn = arrows();
    QStringList others;
    for (const FlowPath& path : m_face.rates.keys())
        if (std::ranges::count(drawn, path, &Arrow::path) == 0)
            others << u"%1 → %2 %3"_s.arg(nodeWord(path.first), nodeWord(path.second), rateText(path));
    return others.join(u" · "_s);
}

void FlowDiagram::setFace(const FlowFace& face)
{
    m_face = face;
    QStringList words;
    for (const FlowPath& path : face.rates.keys())
        words << tr("%1 to %2: %3").arg(nodeWord(path.first), nodeWord(path.second), rateText(path));
    setAccessibleName(tr("Payment flow"));
    setAccessibleDescription(words.join(u", "_s));
    setToolTip(otherPaths());
    for (FlowNode* one : std::as_const(m_nodes))
        one->setFace(face.nodes.value(one->objectName()));
    update();
}

void FlowDiagram::arrange()
{
    const int spare = std::clamp(height() - minimumSizeHint().height(), 0, px(150));
    const int top = px(112) + spare / 2, high = px(30 + 5 * kLine) + spare / 8, endHigh = px(30 + 2 * kLine);
    const int left = px(216), endWide = px(132), ends = width() - endWide - px(20);
    const int wide = std::clamp((ends - left) / 2 - px(68), px(140), px(220)), gap = (ends - left) / 2 - wide;
    const auto place = [this](const QString& name, const QRect& box) { m_nodes.value(name)->setBox(box); };
    place(u"New"_s, {px(kRing), top, px(76), px(kChip)});
    int row = top;
    for (const QString& retry : {u"replay"_s, u"duplicate"_s, u"mismatch"_s})
        place(retry, {px(84), row += px(42), px(120), px(kChip)});
    place(u"AwaitingCustomer"_s, {px(kRing), px(28), px(184), px(kChip)});
    place(u"Authorized"_s, {left + px(44), px(28), wide + px(8), px(kChip)});
    place(u"Processing"_s, {left, top, wide, high});
    place(u"Unknown"_s, {left + wide + gap, top, wide, high});
    place(u"Completed"_s, {ends, top + px(30) - endHigh, endWide, endHigh});
    place(u"Failed"_s, {ends, top + high - px(34), endWide, endHigh});
    place(u"Canceled"_s, {ends, top + high + px(40), endWide, px(kChip)});
}

QVector<FlowDiagram::Arrow> FlowDiagram::arrows() const
{
    const QString entry = u"New"_s, processing = u"Processing"_s, inDoubt = u"Unknown"_s, authorized = u"Authorized"_s,
                  awaiting = u"AwaitingCustomer"_s, completed = u"Completed"_s, failure = u"Failed"_s,
                  cancellation = u"Canceled"_s;
    const auto box = [this](const QString& name) { return m_nodes.value(name)->box(); };
    const QRect request = box(entry), open = box(processing), unknown = box(inDoubt), hold = box(authorized),
                page = box(awaiting), done = box(completed), failed = box(failure), canceled = box(cancellation);
    const auto above = [](int from, int to, int y) {
        return QRect(from + px(5), y - px(20), to - from - px(10), px(16));
    };
    QVector<Arrow> all;
    const auto across = [&](const QString& from, const QString& to, int y, const QString& word = {}) {
        const int start = box(from).right() + 1, end = box(to).left() - 1;
        all << Arrow{{from, to}, {{start, y}, {end, y}}, word, above(start, end, y), Qt::AlignHCenter};
    };
    // Leaves a node at its top or bottom, and turns right.
    const auto turn = [&](const QString& from, const QString& to, int x, int y, int labelFrom) {
        const int start = y < box(from).top() ? box(from).top() : box(from).bottom(), end = box(to).left() - 1;
        all << Arrow{{from, to}, {{x, start}, {x, y}, {end, y}}, {}, above(labelFrom, end, y), Qt::AlignRight};
    };
    across(entry, processing, request.center().y(), tr("new key"));
    for (const QString& retry : {u"replay"_s, u"duplicate"_s, u"mismatch"_s})
        turn(entry, retry, px(14), box(retry).center().y(), px(12));
    across(processing, inDoubt, open.center().y());
    across(inDoubt, completed, done.bottom() - px(10));
    across(inDoubt, failure, failed.top() + px(20));
    turn(processing, completed, open.right() - px(14), open.top() - px(22), unknown.center().x());
    turn(processing, failure, open.right() - px(14), open.bottom() + px(22), unknown.left());
    turn(processing, cancellation, open.right() - px(32), canceled.center().y(), unknown.left());
    int x = open.left() + px(14), y = open.bottom() + px(22);
    all << Arrow{{processing, u"takeover"_s},
                 {{x, open.bottom()}, {x, y}, {x + px(32), y}, {x + px(32), open.bottom() + 1}},
                 tr("takeover"),
                 QRect(QPoint(open.left() - px(6), y + px(4)), QPoint(open.right() - px(38), y + px(20)))};
    y = open.top() - px(24);
    all << Arrow{{processing, awaiting},
                 {{x, open.top()}, {x, y}, {px(40), y}, {px(40), page.bottom() + 1}},
                 tr("checkout"),
                 above(px(48), px(190), y)};
    x = hold.left() + px(16);
    y = hold.bottom() + px(27);
    all << Arrow{{processing, authorized},
                 {{x, open.top()}, {x, hold.bottom() + 1}},
                 tr("hold"),
                 above(x - px(110), x - px(2), y),
                 Qt::AlignRight};
    x += px(32);
    all << Arrow{{authorized, processing},
                 {{x, hold.bottom()}, {x, open.top() - 1}},
                 tr("capture or cancel", "a hold"),
                 above(x + px(2), unknown.center().x() + px(50), y)};
    across(awaiting, authorized, page.center().y());
    x = done.left() + px(24);
    y = px(18);
    const QVector<QPoint> fromPage{{px(40), page.top()}, {px(40), y}};
    all << Arrow{{awaiting, failure},
                 fromPage
                     + QVector<QPoint>{{width() - px(4), y},
                                       {width() - px(4), failed.center().y()},
                                       {failed.right() + 1, failed.center().y()}},
                 tr("declined or expired"),
                 above(unknown.left(), width(), y + px(2)),
                 Qt::AlignRight};
    all << Arrow{{awaiting, completed},
                 fromPage + QVector<QPoint>{{x, y}, {x, done.top() - 1}},
                 tr("paid"),
                 above(x + px(2), width() - px(4), y + px(36))};
    return all;
}

void FlowDiagram::paintArrow(QPainter& painter, const Arrow& arrow) const
{
    const Tokens& t = tokensFor(this);
    const std::int64_t perMinute = m_face.rates.value(arrow.path).perMinute;
    const qreal width = widthOf(perMinute);
    const QColor color = perMinute > 0 ? t.flow : t.lineStrong;
    QVector<QPointF> points;
    for (const QPoint& point : arrow.points)
        points << QPointF(point) + QPointF(0.5, 0.5);
    const QPointF tip = points.last();
    const QLineF unit = QLineF(tip, points.at(points.size() - 2)).unitVector();
    const QPointF back = QPointF(unit.dx(), unit.dy()) * (width + px(6));
    const QPointF side = QPointF(unit.dy(), -unit.dx()) * (width / 2 + px(3));
    points.last() += back * 0.9;
    painter.setPen(QPen(color, width, Qt::SolidLine, Qt::FlatCap, Qt::RoundJoin));
    painter.setBrush(Qt::NoBrush);
    painter.drawPath(rounded(points));
    painter.setPen(Qt::NoPen);
    painter.setBrush(color);
    painter.drawPolygon(QPolygonF({tip, tip + back + side, tip + back - side}));

    const QString text = (arrow.word + u' ' + rateText(arrow.path)).trimmed();
    painter.setFont(fontWithRoom(Face::Second, QFont::Medium, arrow.label.width(), text));
    painter.setPen(perMinute > 0 ? t.ink : t.ink3);
    painter.drawText(arrow.label, static_cast<int>(arrow.side | Qt::AlignVCenter) | Qt::TextDontClip, text);
}

void FlowDiagram::paintEvent(QPaintEvent*)
{
    const Tokens& t = tokensFor(this);
    QPainter painter(this);
    painter.fillRect(rect(), t.base);
    painter.setRenderHint(QPainter::Antialiasing);
    for (const Arrow& arrow : arrows())
        paintArrow(painter, arrow);
    const QString others = otherPaths();
    if (others.isEmpty())
        return;
    painter.setFont(faceFont(Face::Small));
    painter.setPen(t.ink2);
    painter.drawText(QPoint(px(kRing), height() - px(6)),
                     wrapSums(tr("Also: %1").arg(others).split(u" · "_s), Face::Small, width() - px(8), 1).value(0));
}

void FlowDiagram::resizeEvent(QResizeEvent*)
{
    arrange();
}

} // namespace tekil::ui
