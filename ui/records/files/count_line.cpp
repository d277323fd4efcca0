// The largest face in which the whole sum has room: digits are never cut.
#include "ui/records/files/count_line.h"

#include "ui/toolkit/widgets/text/figures.h"
#include "ui/toolkit/widgets/text/format.h"
#include "ui/toolkit/widgets/theme/theme.h"

#include <QFontMetricsF>
#include <QPainter>

#include <algorithm>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kGap = 10; // on each side of a sign

} // namespace

CountLine::CountLine(QWidget* parent) : QWidget(parent)
{
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    say();
}

QSize CountLine::sizeHint() const
{
    return {px(440), px(50)};
}

void CountLine::setReport(const FileReport& report)
{
    m_report = report;
    say();
}

QVector<CountLine::Figure> CountLine::figures() const
{
    const auto figure = [](const QString& caption, std::int64_t count) {
        return Figure{caption, formatter().count(count), count == 0};
    };
    QVector<Figure> all{figure(tr("Read"), m_report.read), figure(tr("New"), m_report.inserted),
                        figure(tr("Duplicate"), m_report.known), figure(tr("Skipped"), m_report.skipped),
                        figure(tr("Rejected"), m_report.rejected)};
    // Of a file that is kept aside, or was withdrawn.
    if (const std::int64_t rest = m_report.read - m_report.inserted - m_report.known - m_report.skipped
                                  - m_report.rejected;
        rest > 0)
        all << figure(tr("Not imported"), rest);
    return all;
}

void CountLine::say()
{
    const QVector<Figure> all = figures();
    QStringList parts;
    for (const Figure& figure : all)
        parts << figure.caption + u' ' + figure.text;
    const QString read = parts.takeFirst();
    setAccessibleName(read + u" = "_s + parts.join(u" + "_s));
    QStringList earlier;
    for (auto file = m_report.knownFrom.cbegin(); file != m_report.knownFrom.cend(); ++file)
        earlier << tr("%1 already imported from %2").arg(formatter().count(file.value()), file.key());
    setToolTip(earlier.join(u'\n'));
    update();
}

void CountLine::paintEvent(QPaintEvent*)
{
    const Tokens& t = tokensFor(this);
    QPainter painter(this);
    const QVector<Figure> all = figures();
    const QFontMetricsF caption(faceFont(Face::Small));
    const auto cellWidth = [&](const Figure& figure, Face face) {
        return std::max(caption.horizontalAdvance(figure.caption),
                        QFontMetricsF(faceFont(face, QFont::DemiBold)).horizontalAdvance(figure.text));
    };
    const auto widthIn = [&](Face face) {
        const qreal sign = QFontMetricsF(faceFont(face)).horizontalAdvance(u'=') + 2 * px(kGap);
        qreal sum = static_cast<qreal>(all.size() - 1) * sign;
        for (const Figure& figure : all)
            sum += cellWidth(figure, face);
        return sum;
    };
    const Face face = faceWithRoom(Face::Title, width(), widthIn);
    const int baseline = px(42);
    qreal x = 0;
    for (qsizetype i = 0; i < all.size(); ++i) {
        if (i > 0) {
            const QString sign = i == 1 ? u"="_s : u"+"_s;
            painter.setFont(faceFont(face));
            painter.setPen(t.ink3);
            painter.drawText(QPointF(x + px(kGap), baseline), sign);
            x += QFontMetricsF(faceFont(face)).horizontalAdvance(u'=') + 2 * px(kGap);
        }
        const Figure& figure = all.at(i);
        painter.setFont(faceFont(Face::Small));
        painter.setPen(t.ink2);
        painter.drawText(QPointF(x, px(16)), figure.caption);
        const bool isBad = i == 4 && !figure.isNothing;
        painter.setFont(faceFont(face, QFont::DemiBold));
        painter.setPen(isBad ? t.failed : figure.isNothing ? t.ink3 : t.ink);
        painter.drawText(QPointF(x, baseline), figure.text);
        x += cellWidth(figure, face);
    }
}

} // namespace tekil::ui::reconciliation
