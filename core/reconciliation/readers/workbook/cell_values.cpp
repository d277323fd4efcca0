#include "core/reconciliation/readers/workbook/cell_values.h"

#include <QDate>
#include <QTime>

#include <algorithm>

namespace tekil::reconciliation {

namespace {

constexpr std::int64_t kSignificant = 15;
constexpr std::int64_t kPlaces = 8;
constexpr std::int64_t kPlacesScale = 100'000'000;
constexpr std::int64_t kDaySeconds = 86'400;

// The value is 0.digits times ten to the power of `point`. Zero has no digits.
struct Decimal {
    bool negative = false;
    std::string digits;
    std::int64_t point = 0;

    std::int64_t size() const { return static_cast<std::int64_t>(digits.size()); }
    char digitAt(std::int64_t at) const { return at >= 0 && at < size() ? digits[static_cast<std::size_t>(at)] : '0'; }
    std::int64_t number(std::int64_t from, std::int64_t to) const
    {
        std::int64_t value = 0;
        for (std::int64_t at = from; at < to; ++at)
            value = value * 10 + (digitAt(at) - '0');
        return value;
    }
};

bool takeSign(std::string_view& text)
{
    const bool negative = text.starts_with('-');
    if (negative || text.starts_with('+'))
        text.remove_prefix(1);
    return negative;
}

std::optional<Decimal> readDecimal(std::string_view text)
{
    Decimal value;
    value.negative = takeSign(text);
    if (const std::size_t mark = text.find_first_of("eE"); mark != std::string_view::npos) {
        std::string_view exponent = text.substr(mark + 1);
        const bool negative = takeSign(exponent);
        const auto size = readIndex(exponent);
        if (!size)
            return std::nullopt;
        value.point = negative ? -std::int64_t{*size} : std::int64_t{*size};
        text = text.substr(0, mark);
    }
    const std::size_t point = std::min(text.find('.'), text.size());
    value.digits = std::string(text).erase(point, 1);
    if (value.digits.empty() || value.digits.find_first_not_of("0123456789") != std::string::npos)
        return std::nullopt;
    const std::size_t zeros = std::min(value.digits.find_first_not_of('0'), value.digits.size());
    value.digits.erase(0, zeros);
    value.point += static_cast<std::int64_t>(point) - static_cast<std::int64_t>(zeros);
    return value;
}

// Half away from zero.
Decimal rounded(Decimal value)
{
    const std::int64_t kept = std::min(kSignificant, value.point + kPlaces);
    const bool carries = value.digitAt(kept) >= '5';
    value.digits.resize(static_cast<std::size_t>(std::clamp<std::int64_t>(kept, 0, value.size())));
    value.digits.erase(value.digits.find_last_not_of(carries ? '9' : '0') + 1);
    if (carries && value.digits.empty()) {
        value.digits = "1";
        ++value.point;
    } else if (carries) {
        ++value.digits.back();
    }
    return value.digits.empty() ? Decimal{} : value;
}

std::string decimalText(const Decimal& value, std::int64_t zeros)
{
    std::string text = value.negative ? "-" : "";
    if (value.point > kSignificant)
        return text + value.digits.front() + (value.size() > 1 ? "." : "") + value.digits.substr(1) + "E+"
               + std::to_string(value.point - 1);
    const bool isInteger = value.size() <= value.point;
    const std::int64_t width = std::max({value.point, isInteger ? zeros : 0, std::int64_t{1}});
    for (std::int64_t at = value.point - width; at < std::max(value.point, value.size()); ++at) {
        if (at == value.point)
            text += '.';
        text += value.digitAt(at);
    }
    return text;
}

// `day` is invalid for a time of day. A time that the format hides is kept, because it is part of the value.
std::string momentText(QDate day, std::int64_t seconds, const CellFormat& format)
{
    day = day.addDays(seconds / kDaySeconds);
    seconds %= kDaySeconds;
    std::string time = QTime(0, 0).addSecs(static_cast<int>(seconds)).toString(Qt::ISODate).toStdString();
    if (!day.isValid() || (format.hasTime && !format.hasDate))
        return time;
    const std::string date = day.toString(Qt::ISODate).toStdString();
    return format.hasTime || seconds > 0 ? date + " " + time : date;
}

std::optional<std::string> serialText(const Decimal& value, const CellFormat& format, DateSystem system)
{
    constexpr std::int64_t kMostDayDigits = 7;
    constexpr std::int64_t kFalseLeapDay = 60; // the 1900 system counts 29 February 1900
    if (value.negative || value.point > kMostDayDigits)
        return std::nullopt;
    const std::int64_t days = value.number(0, value.point);
    const std::int64_t fraction = value.number(value.point, value.point + kPlaces);
    const QDate epoch = system == DateSystem::From1904 ? QDate(1904, 1, 1)
                                                       : QDate(1899, 12, days < kFalseLeapDay ? 31 : 30);
    const QDate day = days == 0 ? QDate() : epoch.addDays(days);
    if (day > QDate(9999, 12, 31))
        return std::nullopt;
    return momentText(day, (fraction * kDaySeconds + kPlacesScale / 2) / kPlacesScale, format);
}

} // namespace

std::optional<std::string> numberCellText(std::string_view stored, const CellFormat& format, DateSystem system)
{
    const auto exact = readDecimal(stored);
    if (!exact)
        return std::nullopt;
    const Decimal value = rounded(*exact);
    if (format.hasDate || format.hasTime)
        if (auto moment = serialText(value, format, system))
            return moment;
    return decimalText(value, format.zeros) + (format.currency ? " " + std::string(format.currency->code()) : "");
}

std::optional<std::string> dateCellText(std::string_view stored, const CellFormat& format)
{
    constexpr qsizetype kDateLength = 10;
    QString text = QString::fromUtf8(stored.data(), static_cast<qsizetype>(stored.size()));
    if (text.endsWith(u'Z'))
        text.chop(1);
    const QDate day = QDate::fromString(text.left(kDateLength), Qt::ISODate);
    if (day.isValid())
        text.remove(0, kDateLength);
    if (text.startsWith(u'T') || text.startsWith(u' '))
        text.remove(0, 1);
    const QTime time = day.isValid() && text.isEmpty() ? QTime(0, 0) : QTime::fromString(text, Qt::ISODateWithMs);
    if (!time.isValid() || text.contains(u'+') || text.contains(u'-'))
        return std::nullopt;
    return momentText(day, (time.msecsSinceStartOfDay() + 500) / 1'000, format);
}

} // namespace tekil::reconciliation
