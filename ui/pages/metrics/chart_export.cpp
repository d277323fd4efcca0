#include "ui/pages/metrics/chart_export.h"

#include "core/base/money.h"
#include "ui/toolkit/widgets/text/csv.h"
#include "ui/toolkit/widgets/text/metric_text.h"
#include "ui/toolkit/widgets/theme/theme.h"

#include <QBuffer>
#include <QDateTime>
#include <QPainter>
#include <QTimeZone>
#include <QWidget>

namespace tekil::ui::metrics {

using namespace Qt::Literals::StringLiterals;

// No field can start a formula: the schema limits names to [a-z0-9][a-z0-9_-]*.
QByteArray chartsCsv(const charts::MetricHistory& history)
{
    QString csv = u"time,interval_seconds,metric,series,subject,value,unit\r\n"_s;
    for (const QString& metric : charts::allMetrics()) {
        const charts::Plot plot = charts::plotOf(metric, history);
        const QString unit = unitCode(unitOf(metric));
        for (const charts::Line& line : plot.lines)
            for (const charts::Point& point : line.points) {
                const QStringList cells{
                    QDateTime::fromSecsSinceEpoch(point.at, QTimeZone::utc()).toUTC().toString(Qt::ISODate),
                    QString::number(plot.step),
                    metric,
                    line.code,
                    line.subject,
                    QString::fromStdString(decimalFromMinor(point.value, 3)),
                    unit};
                csv += csvLine(cells);
            }
    }
    return csv.toUtf8();
}

QByteArray chartsPng(QWidget& charts, const QString& caption)
{
    const QRect heading(px(16), 0, charts.width(), px(32));
    QImage image((charts.size() + QSize(0, heading.height())) * charts.devicePixelRatioF(), QImage::Format_RGB32);
    image.setDevicePixelRatio(charts.devicePixelRatioF());
    image.fill(tokensFor(&charts).base);
    QPainter painter(&image);
    painter.setFont(faceFont(Face::Body, QFont::DemiBold));
    painter.setPen(tokensFor(&charts).ink);
    painter.drawText(heading, Qt::AlignVCenter, caption);
    painter.drawPixmap(0, heading.height(), charts.grab());
    painter.end();
    QBuffer buffer;
    image.save(&buffer, "PNG");
    return buffer.data();
}

} // namespace tekil::ui::metrics
