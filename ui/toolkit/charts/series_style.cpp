#include "ui/toolkit/charts/series_style.h"

#include <array>

namespace tekil::ui::charts {

SeriesStyle styleAmong(std::int64_t id, const QList<std::int64_t>& ids)
{
    const auto colorOf = [](std::int64_t one) { return static_cast<int>((one + kSeriesColors - 1) % kSeriesColors); };
    const auto precedes = [&](std::int64_t other) { return other < id && colorOf(other) == colorOf(id); };
    return {colorOf(id), static_cast<int>(std::ranges::count_if(ids, precedes))};
}

QColor seriesColor(int index, Theme theme)
{
    // Indigo, orange, cyan, crimson, olive, purple. Their lightness differs too, which colour-blind readers rely on.
    constexpr std::array<QRgb, kSeriesColors> kLight{0x5448C0, 0xCC7830, 0x189CB4, 0xB42460, 0x244800, 0x60186C};
    constexpr std::array<QRgb, kSeriesColors> kDark{0x9C9CFC, 0xD8900C, 0x60F0FC, 0xC03C54, 0xCCE430, 0x9054C0};
    return {(theme == Theme::Dark ? kDark : kLight).at(static_cast<std::size_t>(index % kSeriesColors))};
}

QPen seriesPen(const SeriesStyle& style, const Tokens& tokens)
{
    constexpr std::array kDashes{Qt::SolidLine, Qt::DashLine, Qt::DotLine, Qt::DashDotLine};
    const QColor neutral = style.color == 0 ? tokens.ink2 : tokens.flow;
    const QColor own = style.hue ? tokens.*style.hue : seriesColor(style.color, currentTheme());
    return {style.isNeutral || !tokens.current ? neutral : own, 1.5,
            kDashes.at(static_cast<std::size_t>(style.dash) % kDashes.size()), Qt::FlatCap, Qt::BevelJoin};
}

} // namespace tekil::ui::charts
