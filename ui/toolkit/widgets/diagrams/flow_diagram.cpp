#include "ui/toolkit/widgets/diagrams/flow_diagram.h"

#include "ui/toolkit/widgets/text/figures.h"
#include "ui/toolkit/widgets/text/format.h"
#include "ui/toolkit/widgets/theme/state_shape.h"

#include <QAbstractButton>
#include <QKeyEvent>
#include <QPainter>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kFocusRoom = 3; // around each box, and so around the whole drawing

bool isDuplicate(FlowNode node)
{
    return std::ranges::count(kDuplicateNodes, node) > 0;
}

std::optional<Shape> shapeOfNode(FlowNode node)
{
    static const QMap<FlowNode, Shape> shapes{{FlowNode::Processing, Shape::Processing},
                                              {FlowNode::Held, Shape::Waiting},
                                              {FlowNode::Unknown, Shape::Unknown},
                                              {FlowNode::Completed, Shape::Completed},
                                              {FlowNode::Failed, Shape::Failed}};
    return shapes.contains(node) ? std::optional(shapes.value(node)) : std::nullopt;
}

// The hue of its target. A thin band needs a stronger tint to be seen.
QColor bandColor(const FlowBand& band, const Tokens& tokens)
{
    const FlowNode target = band.edge.second;
    const bool isNeutral = target == FlowNode::Processing || target == FlowNode::Held;
    QColor color = isNeutral             ? tokens.flow
                   : isDuplicate(target) ? tokens.processing
                                         : hueOf(*shapeOfNode(target), tokens);
    const bool isStrong = band.width < px(target == FlowNode::Unknown ? 18 : band.edge.first == FlowNode::Held ? 3 : 5);
    color.setAlphaF((isStrong ? 0.45F : 0.23F) + (isNeutral ? 0.1F : 0) + (currentTheme() == Theme::Dark ? 0.07F : 0));
    return color;
}

} // namespace

QString flowNodeName(FlowNode node)
{
    switch (node) {
    case FlowNode::Requests: return FlowDiagram::tr("Requests", "API requests");
    case FlowNode::Replayed: return FlowDiagram::tr("Replayed");
    case FlowNode::InProgress: return FlowDiagram::tr("409 in progress");
    case FlowNode::InvoicePaid: return FlowDiagram::tr("409 invoice paid");
    case FlowNode::Mismatch: return FlowDiagram::tr("422 other payload");
    case FlowNode::Held: return FlowDiagram::tr("Checkouts and holds");
    case FlowNode::Processing:
    case FlowNode::Unknown:
    case FlowNode::Completed:
    case FlowNode::Failed: return wordOf(*shapeOfNode(node));
    }
    return {};
}

class FlowBox : public QAbstractButton {
public:
    FlowBox(FlowNode node, FlowDiagram* diagram) : QAbstractButton(diagram), m_node(node), m_diagram(diagram)
    {
        setFocusPolicy(Qt::StrongFocus);
        setAttribute(Qt::WA_Hover);
        setCursor(Qt::PointingHandCursor);
    }

    void describe()
    {
        setText((flowNodeName(m_node) + u' ' + face().count).trimmed());
        setAccessibleName((QStringList{text()} + face().sums + face().notes).join(u", "_s));
        setToolTip((face().sums + face().notes).join(u'\n'));
        QStringList edges;
        for (const FlowBand& band : m_diagram->places().bands)
            if (band.edge.first == m_node && band.count > 0)
                edges << FlowDiagram::tr("%1 to %2").arg(formatter().count(band.count), flowNodeName(band.edge.second));
        setAccessibleDescription(edges.join(u", "_s));
        update();
    }

protected:
    void paintEvent(QPaintEvent*) override
    {
        const Tokens& t = tokensFor(this);
        const FlowLayout& places = m_diagram->places();
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        const QRect box = rect().adjusted(px(kFocusRoom), px(kFocusRoom), -px(kFocusRoom), -px(kFocusRoom));
        const bool asks = face().asks;
        const qreal inset = asks ? 1 : 0.5;
        painter.setPen(QPen(asks                                   ? t.unknown
                            : isDuplicate(m_node) || face().isIdle ? t.lineStrong
                                                                   : t.control,
                            2 * inset));
        painter.setBrush(isDown() ? t.lineStrong : underMouse() ? t.hover : t.base);
        painter.drawRoundedRect(QRectF(box).adjusted(inset, inset, -inset, -inset), px(6), px(6));
        if (hasFocus())
            drawRing(painter, rect(), px(2), px(8), t.focus);
        QRect inner = box.adjusted(places.padding, 0, -places.padding, 0);
        const bool isOneLine = box.height() <= places.headHeight;
        const int head = isOneLine ? box.height() : places.headHeight;
        paintHead(painter, QRect(inner.left(), inner.top() + (isOneLine ? 0 : px(2)), inner.width(), head));
        inner.setTop(inner.top() + head);
        paintLines(painter, inner);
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
    FlowNodeFace face() const { return m_diagram->face().nodes.value(m_node); }

    void paintHead(QPainter& painter, QRect head) const
    {
        Tokens t = tokensFor(this);
        const FlowLayout& places = m_diagram->places();
        if (face().isIdle)
            t.failed = t.unknown = t.ink = t.ink3;
        if (const std::optional<Shape> shape = shapeOfNode(m_node)) {
            drawShape(painter, QRect(head.left(), head.center().y() - px(7), px(16), px(16)), *shape, Strength::Subject,
                      t);
            head.setLeft(head.left() + px(22));
        }
        const QString name = flowNodeName(m_node), count = face().count;
        const bool isMinor = isDuplicate(m_node);
        painter.setPen(face().asks ? t.unknown : t.ink);
        painter.setFont(fontWithRoom(places.nameFace, QFont::Bold, head.width() * 0.45, count));
        const int used = count.isEmpty() ? 0 : painter.fontMetrics().horizontalAdvance(count);
        painter.drawText(QPoint(head.right() + 1 - used, baselineOf(head)), count);
        painter.setFont(fontWithRoom(isMinor ? places.noteFace : places.nameFace,
                                     isMinor ? QFont::Normal : QFont::DemiBold, head.width() - used - px(6), name));
        painter.drawText(QPoint(head.left(), baselineOf(head)), name);
    }

    void paintLines(QPainter& painter, const QRect& area) const
    {
        const FlowLayout& places = m_diagram->places();
        const int room = area.height() / places.lineHeight;
        if (room < 1)
            return;
        const int forSums = std::max(room - static_cast<int>(face().notes.size()), 1);
        const QStringList sums = face().sums.size() <= forSums
                                     ? face().sums
                                     : wrapSums(face().sums, Face::Small, area.width(), forSums);
        painter.setPen(tokensFor(this).ink2);
        QRect row(area.left(), area.top(), area.width(), places.lineHeight);
        for (const QString& line : (sums + face().notes).mid(0, room)) {
            painter.setFont(fontWithRoom(places.noteFace, QFont::Normal, area.width(), line));
            painter.drawText(QPoint(row.left(), baselineOf(row)), line);
            row.translate(0, places.lineHeight);
        }
    }

    const FlowNode m_node;
    const FlowDiagram* m_diagram;
};

FlowDiagram::FlowDiagram(QWidget* parent) : QWidget(parent)
{
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Expanding);
    setProperty("keepsTabOrder", true); // column by column
    for (int i = 0; i < kFlowNodes; ++i) {
        const auto which = static_cast<FlowNode>(i);
        m_boxes[which] = new FlowBox(which, this);
        connect(m_boxes[which], &QAbstractButton::clicked, this, [this, which] { Q_EMIT activated(which); });
    }
    arrange();
}

void FlowDiagram::setFace(const FlowFace& face)
{
    if (std::exchange(m_face, face) != face)
        arrange();
}

QAbstractButton* FlowDiagram::node(FlowNode which) const
{
    return m_boxes.value(which);
}

QSize FlowDiagram::minimumSizeHint() const
{
    return {px(740), px(272)};
}

void FlowDiagram::arrange()
{
    const int room = px(kFocusRoom);
    if (!m_face.nodes.isEmpty())
        m_layout = flowLayoutOf(m_face, size().expandedTo(minimumSizeHint()).shrunkBy({room, room, room, room}));
    for (const auto& [which, box] : m_boxes.asKeyValueRange()) {
        box->setGeometry(m_layout.boxes.value(which).adjusted(0, 0, 2 * room, 2 * room));
        box->setVisible(m_layout.boxes.contains(which));
        box->describe();
    }
    setAccessibleName(tr("Idempotency state machine"));
    update();
}

void FlowDiagram::resizeEvent(QResizeEvent*)
{
    arrange();
}

void FlowDiagram::changeEvent(QEvent* event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::FontChange)
        arrange();
}

void FlowDiagram::paintEvent(QPaintEvent*)
{
    if (m_layout.boxes.isEmpty())
        return;
    const Tokens& t = tokensFor(this);
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.translate(px(kFocusRoom), px(kFocusRoom));
    for (const FlowBand& band : std::as_const(m_layout.bands)) {
        if (band.count == 0)
            painter.strokePath(band.line, QPen(t.flow, 1, Qt::DotLine));
        painter.setPen(Qt::NoPen);
        painter.setBrush(bandColor(band, t));
        painter.drawPolygon(band.outline, Qt::WindingFill);
    }
    for (const FlowBand& band : std::as_const(m_layout.bands))
        if (!band.label.isEmpty())
            paintLabel(painter, band);
    const bool hasDuplicates = std::ranges::any_of(m_layout.boxes.keys(), isDuplicate);
    const QString title = hasDuplicates ? tr("No second effect") : tr("No duplicates");
    const QRect place = m_layout.duplicatesTitle;
    painter.setFont(fontWithRoom(m_layout.noteFace, QFont::DemiBold, place.width(), title));
    painter.setPen(hasDuplicates ? t.processing : t.ink3);
    painter.drawText(QPoint(place.left(), baselineOf(place)), title);
}

void FlowDiagram::paintLabel(QPainter& painter, const FlowBand& band) const
{
    const Tokens& t = tokensFor(this);
    const auto write = [&](const QRect& place, const QString& text, Face face, QFont::Weight weight,
                           const QColor& color) {
        painter.setFont(fontWithRoom(face, weight, place.width(), text));
        painter.setPen(color);
        painter.drawText(
            QPoint(place.center().x() - painter.fontMetrics().horizontalAdvance(text) / 2, baselineOf(place)), text);
    };
    QRect place = band.label;
    if (band.edge.first == FlowNode::Requests) {
        place.setHeight(place.height() / 2);
        write(place, tr("new key"), m_layout.noteFace, QFont::Normal, t.ink2);
        place.translate(0, place.height());
    }
    const QString count = formatter().count(band.count);
    if (band.edge.first == FlowNode::Requests || band.edge == FlowEdge(FlowNode::Processing, FlowNode::Completed))
        write(place, count, m_layout.nameFace, QFont::Bold, t.ink);
    else if (band.edge.second == FlowNode::Unknown && !band.outline.intersects(QPolygonF(QRectF(place))))
        write(place, count, m_layout.noteFace, QFont::Bold, t.unknown);
    else
        write(place, count, m_layout.noteFace, QFont::Normal, t.ink);
}

} // namespace tekil::ui
