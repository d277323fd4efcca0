// Four columns: requests; Processing over the duplicates; checkouts and holds over Unknown; Completed over Failed.
#include "ui/toolkit/widgets/diagrams/flow_layout.h"

#include "ui/toolkit/widgets/text/format.h"

#include <QFontMetrics>

#include <algorithm>
#include <cmath>

namespace tekil::ui {

namespace {

using enum FlowNode;

constexpr FlowEdge kNewKeys{Requests, Processing}, kIntoHeld{Processing, Held};

// From top to bottom, both where they leave a box and where they arrive.
constexpr auto kFlowEdges = std::to_array<FlowEdge>({kNewKeys,
                                                     {Requests, Replayed},
                                                     {Requests, InProgress},
                                                     {Requests, InvoicePaid},
                                                     {Requests, Mismatch},
                                                     kIntoHeld,
                                                     {Held, Completed},
                                                     {Held, Failed},
                                                     {Processing, Completed},
                                                     {Processing, Unknown},
                                                     {Unknown, Completed},
                                                     {Unknown, Failed},
                                                     {Processing, Failed}});

// Where a band meets a box.
struct BandEnd {
    QPointF centre;
    qreal width = 0;
};

QPolygonF outlineOf(const QPainterPath& line, qreal startWidth, qreal width, qreal endWidth)
{
    constexpr int kSteps = 48;
    QPolygonF left, right;
    for (int i = 0; i <= kSteps; ++i) {
        const qreal t = qreal(i) / kSteps, toEnd = std::abs(2 * t - 1);
        const qreal half = std::lerp(width, t < 0.5 ? startWidth : endWidth, toEnd * toEnd * (3 - 2 * toEnd)) / 2;
        const QPointF across = QLineF::fromPolar(half, line.angleAtPercent(t) + 90).p2();
        left << line.pointAtPercent(t) + across;
        right.prepend(line.pointAtPercent(t) - across);
    }
    return left + right;
}

// How far along its way a band turns. Of those that leave side by side, the lower ones turn first, so that none
// overlap.
qreal turnOf(FlowEdge edge)
{
    if (const auto* found = std::ranges::find(kDuplicateNodes, edge.second); found != kDuplicateNodes.end())
        return 0.62 - 0.1 * qreal(found - kDuplicateNodes.begin());
    return edge == FlowEdge(Processing, Failed) ? 0.34 : edge == FlowEdge(Processing, Unknown) ? 0.58 : 0.5;
}

// How far along its way a band's label stands best.
qreal labelPlaceOf(FlowEdge edge)
{
    if (edge == FlowEdge(Held, Failed)) // past the bands that it crosses
        return 0.72;
    const bool isLong = edge.first == Processing && edge.second != Unknown;
    return isLong ? 0.65 : 0.5;
}

class FlowPlacer {
public:
    FlowPlacer(const FlowFace& face, QSize size)
        : m_face(face), m_width(size.width()), m_height(size.height()),
          m_scale(std::clamp(std::min(m_width / qreal(px(900)), m_height / qreal(px(330))), 0.9, 1.6))
    {
    }

    FlowLayout place()
    {
        const bool isLarge = m_scale >= 1.3;
        m_layout.nameFace = isLarge ? Face::Block : Face::Body;
        m_layout.noteFace = isLarge ? Face::Body : Face::Second;
        m_layout.headHeight = px(isLarge ? 40 : m_height < px(320) ? 28 : 32);
        m_layout.lineHeight = px(isLarge ? 23 : 18);
        m_layout.padding = px(isLarge ? 16 : 11);
        placeMainPath();
        chooseWidths();
        placeBranches();
        placeDuplicates();
        placeBands();
        for (FlowBand& band : m_layout.bands)
            if (band.count > 0 && (band.edge.first != Requests || band.edge == kNewKeys))
                band.label = labelOf(band);
        return m_layout;
    }

private:
    int scaled(qreal at96) const { return px(at96 * m_scale); }
    int down(qreal share) const { return qRound(m_height * share); }
    bool isIdle(FlowNode node) const { return m_face.nodes.value(node).isIdle; }
    QRect box(FlowNode node) const { return m_layout.boxes.value(node); }
    int heightFor(qsizetype lines) const
    {
        return m_layout.headHeight + static_cast<int>(lines) * m_layout.lineHeight + m_layout.padding * 2 / 3;
    }
    qreal widthOf(FlowEdge edge) const
    {
        const std::int64_t count = m_face.counts.value(edge);
        return count > 0 ? std::max<qreal>(px(2), m_unit * std::sqrt(qreal(count))) : 0;
    }

    void placeMainPath()
    {
        const int requests = scaled(116), processing = scaled(176), end = scaled(160), unknown = scaled(176);
        const int gaps = m_width - requests - processing - unknown - end;
        const int top = isIdle(Held) ? down(0.08) : std::max(down(0.18), m_layout.headHeight + px(22));
        const int height = std::max(heightFor(2), down(0.25));
        m_layout.boxes[Requests] = QRect(0, top, requests, std::max(heightFor(2), down(0.31)));
        m_layout.boxes[Processing] = QRect(requests + gaps * 40 / 100, top, processing, height);
        m_layout.boxes[Unknown] = QRect(box(Processing).right() + gaps * 28 / 100, 0, unknown, 0);
        m_layout.boxes[Completed] = QRect(m_width - end, down(isIdle(Held) ? 0.02 : 0.07), end, height);
        const int failed = isIdle(Failed) ? m_layout.headHeight : std::max(heightFor(2), down(0.2));
        m_layout.boxes[Failed] = QRect(m_width - end, std::min(down(0.84) - failed / 2, m_height - failed), end,
                                       failed);
    }

    // The widest bands at which those that leave Requests and Processing still fit them.
    void chooseWidths()
    {
        m_unit = box(Processing).height();
        for (const FlowNode node : {Requests, Processing}) {
            qreal roots = 0;
            for (const auto& [edge, count] : m_face.counts.asKeyValueRange())
                if (edge.first == node && edge != kIntoHeld)
                    roots += std::sqrt(qreal(std::max<std::int64_t>(count, 0)));
            m_unit = std::min(m_unit, (box(node).height() - px(18)) / std::max(roots, 1.0));
        }
        const qreal most = qreal(m_face.counts.value(kNewKeys));
        m_unit = std::min(m_unit, (box(Processing).height() - px(20)) / std::sqrt(std::max(most, 1.0)));
    }

    void placeBranches()
    {
        QRect& unknown = m_layout.boxes[Unknown];
        const int top = std::max(down(isIdle(Held) ? 0.33 : 0.385), box(Processing).top()
                                                                        + qRound(widthOf({Processing, Completed}))
                                                                        + px(m_height < px(320) ? 20 : 28));
        const FlowNodeFace face = m_face.nodes.value(Unknown);
        const int room = box(Failed).center().y() - qRound(widthOf({Processing, Failed}) / 2) - px(6) - top;
        const int wanted = std::max(heightFor(face.sums.size() + face.notes.size()), down(0.2));
        unknown.moveTop(top);
        unknown.setHeight(face.isIdle ? m_layout.headHeight : std::max(std::min(wanted, room), heightFor(2)));
        const int left = std::max(unknown.right() + 1 - scaled(216), box(Processing).right() + px(8));
        if (!isIdle(Held))
            m_layout.boxes[Held] = QRect(left, 0, unknown.right() + 1 - left, m_layout.headHeight);
    }

    void placeDuplicates()
    {
        const QRect processing = box(Processing);
        const auto shown = static_cast<int>(
            std::ranges::count(kDuplicateNodes, false, [this](FlowNode node) { return isIdle(node); }));
        const int title = m_layout.lineHeight + px(4), gap = px(m_height < px(320) ? 4 : 6);
        const int room = m_height - processing.bottom() - px(6) - title;
        const int pitch = std::min(m_layout.headHeight - px(4) + gap, room / std::max(shown, 1));
        int top = std::min(down(0.66), m_height - shown * pitch + gap);
        m_layout.duplicatesTitle = QRect(processing.left(), top - title, processing.width(), title - px(2));
        for (const FlowNode node : kDuplicateNodes)
            if (!isIdle(node)) {
                m_layout.boxes[node] = QRect(processing.left(), top, processing.width(), pitch - gap);
                top += pitch;
            }
    }

    // Stacks the bands that leave a box, or that arrive at it, along its side.
    QMap<FlowEdge, BandEnd> endsAt(FlowNode node, bool leaves) const
    {
        QVector<FlowEdge> edges;
        qreal total = 0;
        for (const FlowBand& band : m_layout.bands)
            if ((leaves ? band.edge.first : band.edge.second) == node && !(leaves && band.edge == kIntoHeld)) {
                edges << band.edge;
                total += band.width;
            }
        const QRectF side = box(node);
        const auto between = static_cast<qreal>(edges.size() - 1);
        const qreal room = side.height() - px(8), fit = std::min(1.0, (room - between) / std::max(total, 1.0));
        const qreal gap = std::min<qreal>(node == Requests || node == Processing ? px(2)
                                                                                 : scaled(node == Unknown ? 24 : 8),
                                          (room - total * fit) / std::max(between, 1.0));
        const bool fromTop = node == Requests || node == Processing;
        qreal y = side.top() + (fromTop ? px(6) : (side.height() - total * fit - gap * between) / 2);
        QMap<FlowEdge, BandEnd> ends;
        for (const FlowEdge& edge : std::as_const(edges)) {
            const qreal width = widthOf(edge) * fit;
            ends[edge] = {{leaves ? side.right() : side.left(), y + width / 2}, width};
            y += width + gap;
        }
        return ends;
    }

    QPainterPath lineOf(FlowEdge edge, QPointF from, QPointF to) const
    {
        QPainterPath line(from);
        if (edge == kIntoHeld) {
            const qreal radius = std::min(from.y() - to.y(), to.x() - from.x());
            line.lineTo(from.x(), to.y() + radius);
            line.quadTo({from.x(), to.y()}, {from.x() + radius, to.y()});
            line.lineTo(to);
            return line;
        }
        // The way to Failed passes below Unknown, and that from a hold to the right of it.
        const bool passesBelow = edge == FlowEdge(Processing, Failed);
        const qreal level = passesBelow ? std::min<qreal>(box(Unknown).left() + scaled(36), to.x()) : to.x();
        const qreal middle = std::lerp(from.x(), level, turnOf(edge));
        line.cubicTo({middle, from.y()}, {middle, to.y()}, {level, to.y()});
        line.lineTo(to);
        return line;
    }

    void placeBands()
    {
        for (const FlowEdge& edge : kFlowEdges) {
            const bool isBranch = edge.first == Held || edge.second == Held;
            const std::int64_t count = m_face.counts.value(edge);
            if (m_layout.boxes.contains(edge.first) && m_layout.boxes.contains(edge.second)
                && (count > 0 || !isBranch || edge.second != Failed))
                m_layout.bands.append({edge, count, widthOf(edge), {}, {}, {}});
        }
        for (FlowBand& band : m_layout.bands) {
            BandEnd from = endsAt(band.edge.first, true).value(band.edge);
            const BandEnd to = endsAt(band.edge.second, false).value(band.edge);
            if (band.edge == kIntoHeld)
                from = {QPointF(box(Processing).center().x(), box(Processing).top()), band.width};
            band.line = lineOf(band.edge, from.centre, to.centre);
            if (band.count > 0)
                band.outline = outlineOf(band.line, from.width, band.width, to.width);
        }
    }

    // How badly a place suits a label: it must not cover a box or another label, and should not cover another band.
    int clashesOf(const QRect& label, const FlowBand& own, bool isInside) const
    {
        const QRect padded = label.adjusted(-px(2), 0, px(2), 0);
        int clashes = QRect(0, 0, m_width, m_height).contains(label) ? 0 : 100;
        for (const QRect& taken : m_layout.boxes)
            clashes += taken.intersects(padded) ? 100 : 0;
        for (const FlowBand& band : m_layout.bands) {
            clashes += band.label.intersects(padded) ? 100 : 0;
            if ((&band != &own || !isInside) && band.outline.intersects(QPolygonF(QRectF(label))))
                clashes += &band == &own ? 1 : 2;
        }
        for (const QPoint corner : {label.topLeft(), label.topRight(), label.bottomLeft(), label.bottomRight()})
            clashes += isInside && !own.outline.containsPoint(corner, Qt::WindingFill) ? 1 : 0;
        return clashes;
    }

    QRect labelOf(const FlowBand& band) const
    {
        const QFontMetrics metrics(faceFont(m_layout.nameFace, QFont::Bold));
        const QSize size(metrics.horizontalAdvance(formatter().count(band.count)), metrics.height());
        if (band.edge == kNewKeys) { // with a line of words above its count
            const int middle = qRound(band.line.currentPosition().y());
            return {QPoint(box(Requests).right() + px(4), middle - size.height()),
                    QPoint(box(Processing).left() - px(4), middle + size.height())};
        }
        QVector<std::pair<int, QRect>> places;
        for (const int side : {0, 1, -1})
            for (const qreal t : {labelPlaceOf(band.edge), 0.6, 0.4, 0.7, 0.3, 0.8, 0.2}) {
                if (side == 0 && band.width < size.height() + px(4))
                    continue;
                const QPointF across = QLineF::fromPolar(side, band.line.angleAtPercent(t) + 90).p2();
                const qreal reach = (std::abs(across.x()) * size.width() + std::abs(across.y()) * size.height()) / 2;
                QRect label({}, size);
                label.moveCenter((band.line.pointAtPercent(t) + across * (band.width / 2 + reach + px(3))).toPoint());
                places.append({clashesOf(label, band, side == 0), label});
            }
        return std::ranges::min(places, {}, &std::pair<int, QRect>::first).second;
    }

    const FlowFace& m_face;
    const int m_width, m_height;
    const qreal m_scale;
    qreal m_unit = 0; // a band's width for a count of one
    FlowLayout m_layout;
};

} // namespace

FlowLayout flowLayoutOf(const FlowFace& face, QSize size)
{
    return FlowPlacer(face, size).place();
}

} // namespace tekil::ui
