// Room is made by smaller faces and by more lines.
#include "ui/widgets/text/figures.h"

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

Face faceWithRoom(Face largest, QFont::Weight weight, qreal room, const QString& text)
{
    return faceWithRoom(largest, room,
                        [&](Face face) { return QFontMetricsF(faceFont(face, weight)).horizontalAdvance(text); });
}

QStringList linesOf(const QStringList& parts, const QFontMetrics& metrics, int room)
{
    QStringList lines;
    for (const QString& part : parts) {
        const QString longer = lines.isEmpty() ? part : lines.back() + u"  "_s + part;
        if (!lines.isEmpty() && metrics.horizontalAdvance(longer) <= room)
            lines.back() = longer;
        else
            lines << part;
    }
    return lines;
}

} // namespace tekil::ui
