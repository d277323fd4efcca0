// Room is made by smaller faces and by more lines.
#include "ui/widgets/text/figures.h"

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

Face faceWithRoom(Face largest, QFont::Weight weight, qreal room, const QString& text)
{
    return faceWithRoom(largest, room,
                        [&](Face face) { return QFontMetricsF(faceFont(face, weight)).horizontalAdvance(text); });
}

} // namespace tekil::ui
