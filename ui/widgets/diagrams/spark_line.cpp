// Own painter: a dozen of these are drawn a second, each some sixty points, and a chart library would animate them.
#include "ui/widgets/diagrams/spark_line.h"

#include <QPainter>
#include <QPainterPath>

#include <algorithm>
#include <utility>

namespace tekil::ui {

namespace {

// Of more values than there are pixels only the least and the most of each pixel can be seen: a peak is never lost, and
// a hundred thousand values cost what a few hundred do.
struct Thinned {
    QVector<std::pair<qsizetype, std::int64_t>> points; // place and value, in order
    QVector<bool> joined; // with the point before
};

Thinned thinned(const SparkValues& values, int columns)
{
    Thinned out;
    const qsizetype each = std::max<qsizetype>(1, values.size() / std::max(1, columns));
    bool afterGap = true;
    const auto add = [&](qsizetype at) {
        out.points.append({at, *values.at(at)});
        out.joined.append(!std::exchange(afterGap, false));
    };
    for (qsizetype begin = 0; begin < values.size(); begin += each) {
        const qsizetype end = std::min(begin + each, values.size());
        std::optional<qsizetype> least, most;
        bool gap = false;
        for (qsizetype i = begin; i < end; ++i) {
            if (!values.at(i)) {
                gap = true;
                continue;
            }
            if (!least || *values.at(i) < *values.at(*least))
                least = i;
            if (!most || *values.at(i) > *values.at(*most))
                most = i;
        }
        afterGap = afterGap || gap;
        if (!least)
            continue;
        add(std::min(*least, *most));
        if (*least != *most)
            add(std::max(*least, *most));
    }
    return out;
}

} // namespace

void drawSparkLine(QPainter& painter, const QRectF& box, const SparkValues& values, const QColor& dot,
                   const Tokens& tokens)
{
    drawHairline(painter, box, Qt::BottomEdge, tokens.line);
    if (values.size() < 2)
        return;
    std::int64_t largest = 1;
    for (const auto& value : values)
        largest = std::max(largest, value.value_or(0));
    const qreal radius = px(2.5);
    const QRectF area = box.adjusted(0, radius, -radius, -radius);
    const qreal step = area.width() / static_cast<qreal>(values.size() - 1);
    const qreal scale = area.height() / (static_cast<qreal>(largest) * 1.15);
    const auto pointOf = [&](qsizetype i, std::int64_t value) {
        return QPointF(area.left() + step * static_cast<qreal>(i), area.bottom() - scale * static_cast<qreal>(value));
    };
    const Thinned line = thinned(values, static_cast<int>(area.width() * deviceScaleOf(painter)));
    QPainterPath path;
    for (qsizetype i = 0; i < line.points.size(); ++i) {
        const QPointF point = pointOf(line.points.at(i).first, line.points.at(i).second);
        line.joined.at(i) ? path.lineTo(point) : path.moveTo(point);
    }
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setBrush(Qt::NoBrush);
    painter.setPen(QPen(tokens.ink2, 1.25, Qt::SolidLine, Qt::FlatCap, Qt::RoundJoin));
    painter.drawPath(path);
    if (values.last()) {
        painter.setPen(Qt::NoPen);
        painter.setBrush(dot);
        painter.drawEllipse(pointOf(values.size() - 1, *values.last()), radius, radius);
    }
    painter.restore();
}

} // namespace tekil::ui
