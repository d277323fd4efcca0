// Room is made by smaller faces and by more lines.
#include "ui/toolkit/widgets/text/figures.h"

#include <QCoreApplication>
#include <QRegularExpression>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

Face faceWithRoom(Face largest, QFont::Weight weight, qreal room, const QString& text)
{
    return faceWithRoom(largest, room,
                        [&](Face face) { return QFontMetricsF(faceFont(face, weight)).horizontalAdvance(text); });
}

QFont fontWithRoom(Face largest, QFont::Weight weight, qreal room, const QString& text)
{
    QFont font = faceFont(faceWithRoom(largest, weight, room, text), weight);
    if (const qreal width = QFontMetricsF(font).horizontalAdvance(text); width > room && room > 0)
        font.setStretch(std::max(1, static_cast<int>(100 * room / width) - 1));
    return font;
}

QString elideWhole(const QFontMetrics& metrics, const QString& text, int room)
{
    static const QRegularExpression cutFigure(u"(\\A|\\s)(?:[−-]?[0-9][0-9.,]*)…\\z"_s);
    QString shown = metrics.elidedText(text, Qt::ElideRight, room);
    return shown == text ? shown : shown.replace(cutFigure, u"\\1…"_s);
}

QStringList wrapSums(const QStringList& sums, Face face, int room, int lines)
{
    const QFontMetrics metrics(faceFont(face));
    QStringList packed;
    for (qsizetype shown = sums.size(); shown >= 0; --shown) {
        QStringList parts = sums.first(shown);
        if (shown < sums.size())
            parts << QCoreApplication::translate("Figures", "+%1 more", "currencies").arg(sums.size() - shown);
        packed.clear();
        for (const QString& part : std::as_const(parts)) {
            if (!packed.isEmpty() && metrics.horizontalAdvance(packed.last() + u" · "_s + part) <= room)
                packed.last() += u" · "_s + part;
            else
                packed << part;
        }
        if (packed.size() <= lines)
            break;
    }
    return packed;
}

} // namespace tekil::ui
