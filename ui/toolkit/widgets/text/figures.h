// For painted figures, of which no digit may ever be cut: half a number is another number.
#pragma once

#include "ui/toolkit/widgets/theme/theme.h"

#include <QFontMetrics>
#include <QStringList>

namespace tekil::ui {

// The largest face, from this one down, in which `widthIn(face)` is no more than `room`; else the smallest.
template <class WidthIn>
Face faceWithRoom(Face largest, qreal room, WidthIn widthIn)
{
    constexpr Face kFaces[] = {Face::Sum,  Face::Figure, Face::Title, Face::Block,
                               Face::Body, Face::Second, Face::Small};
    for (const Face face : kFaces)
        if (face >= largest && widthIn(face) <= room)
            return face;
    return Face::Small;
}
Face faceWithRoom(Face largest, QFont::Weight weight, qreal room, const QString& text);

// That face's font, condensed if even the smallest face is too wide.
QFont fontWithRoom(Face largest, QFont::Weight weight, qreal room, const QString& text);

// Elides the end of a text, and drops a number of which only some digits would be left.
QString elideWhole(const QFontMetrics& metrics, const QString& text, int room);

// Packs whole sums into at most `lines` lines of `room` pixels. Those that find no place are counted: "+2 more".
QStringList wrapSums(const QStringList& sums, Face face, int room, int lines);

} // namespace tekil::ui
