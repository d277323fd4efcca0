// The colours of chart series: distinct for colour-blind readers, and apart from the state hues.
#pragma once

#include "ui/toolkit/widgets/theme/theme.h"

#include <QPen>

namespace tekil::ui::charts {

inline constexpr int kSeriesColors = 6;

struct SeriesStyle {
    int color = 0; // below kSeriesColors
    int dash = 0; // above 0 for a series whose colour another one on the page has too
    bool isNeutral = false; // grey: colour 0 is the main line, and any other a lighter one
    QColor Tokens::* hue = nullptr; // replaces `color` for a series that is a state: &Tokens::unknown
    friend bool operator==(const SeriesStyle&, const SeriesStyle&) = default;
};

// The colour follows from the id alone. Of the ids that share a colour, the later ones are dashed.
SeriesStyle styleAmong(std::int64_t id, const QList<std::int64_t>& ids);

QColor seriesColor(int index, Theme theme);
QPen seriesPen(const SeriesStyle& style, const Tokens& tokens);

} // namespace tekil::ui::charts
