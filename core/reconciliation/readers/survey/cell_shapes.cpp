#include "core/reconciliation/readers/survey/cell_shapes.h"

#include "core/reconciliation/readers/common/date_rules.h"
#include "core/reconciliation/readers/common/folded_text.h"
#include "core/reconciliation/readers/common/number_rules.h"
#include "core/reconciliation/readers/common/vocabulary.h"

#include <algorithm>
#include <array>

namespace tekil::reconciliation {

namespace {

constexpr std::string_view kDigits = "0123456789";
constexpr std::size_t kLongest = 40, kLongestToken = 4;

// Takes up to `most` digits off the front, and returns how many.
std::size_t takeDigits(std::string_view& text, std::size_t most, int& value)
{
    const std::size_t count = std::min({text.find_first_not_of(kDigits), text.size(), most});
    value = 0;
    for (const char digit : text.substr(0, count))
        value = value * 10 + (digit - '0');
    text.remove_prefix(count);
    return count;
}

bool take(std::string_view& text, char mark)
{
    if (!text.starts_with(mark))
        return false;
    text.remove_prefix(1);
    return true;
}

// The pattern of "14:05", "14.05.09" or "14:05:09.120+03:00".
std::optional<std::string> timePatternOf(std::string_view text)
{
    if (text.ends_with(" AM") || text.ends_with(" PM"))
        text.remove_suffix(3);
    int hour = 0, minute = 0, second = 0;
    if (takeDigits(text, 2, hour) == 0 || text.empty() || (text.front() != ':' && text.front() != '.'))
        return std::nullopt;
    const char mark = text.front();
    text.remove_prefix(1);
    if (takeDigits(text, 2, minute) != 2 || hour > 23 || minute > 59)
        return std::nullopt;
    std::string pattern = std::string("HH") + mark + "mm";
    if (take(text, mark)) {
        if (takeDigits(text, 2, second) != 2)
            return std::nullopt;
        pattern += std::string(1, mark) + "ssF";
        if (take(text, '.'))
            text.remove_prefix(std::min(text.find_first_not_of(kDigits), text.size()));
    }
    if (take(text, ' '))
        pattern += ' ';
    if (text.empty())
        return pattern;
    const bool isOffset = (text.front() == '+' || text.front() == '-') && (text.size() == 5 || text.size() == 6);
    return text == "Z" || isOffset ? std::optional(pattern + 'Z') : std::nullopt;
}

std::optional<DateShape> takeDate(std::string_view& text)
{
    std::array<int, 3> part{};
    const std::size_t first = takeDigits(text, 8, part[0]);
    if (first == 8) {
        const CivilDate date{part[0] / 10'000, part[0] / 100 % 100, part[0] % 100};
        return exists(date) ? std::optional(DateShape{"yyyyMMdd"}) : std::nullopt;
    }
    if (first == 0 || text.empty() || std::string_view("./-").find(text.front()) == std::string_view::npos)
        return std::nullopt;
    const char mark = text.front();
    text.remove_prefix(1);
    if (takeDigits(text, 2, part[1]) == 0 || !take(text, mark))
        return std::nullopt;
    const std::size_t last = takeDigits(text, first == 4 ? 2 : 4, part[2]);
    if (first == 4) {
        const DateShape shape{std::string("yyyy") + mark + "MM" + mark + "dd"};
        return exists({part[0], part[1], part[2]}) ? std::optional(shape) : std::nullopt;
    }
    if (first > 2 || (last != 2 && last != 4))
        return std::nullopt;
    const int year = last == 2 ? 2000 + part[2] : part[2];
    DateShape shape{std::string("dd") + mark + "MM" + mark + std::string(last, 'y')};
    shape.fitsDayFirst = exists({year, part[1], part[0]});
    // Dates with dots are day first by convention, unless the calendar rules that out.
    shape.fitsMonthFirst = exists({year, part[0], part[1]}) && (mark != '.' || !shape.fitsDayFirst);
    return shape.fitsDayFirst || shape.fitsMonthFirst ? std::optional(shape) : std::nullopt;
}

// Takes a currency sign off either end. False: other text stands there.
bool takeToken(std::string_view& text, NumberShape& shape)
{
    constexpr std::string_view kOfNumber = "0123456789+-().,";
    const std::size_t from = text.find_first_of(kOfNumber), to = text.find_last_of(kOfNumber) + 1;
    if (from == 0 && to == text.size())
        return true;
    if (from > 0 && to < text.size())
        return false;
    const std::string_view token = trimmed(from > 0 ? text.substr(0, from) : text.substr(to));
    const auto currency = token.size() <= kLongestToken ? currencyOfValue(token) : std::nullopt;
    if (!currency)
        return false;

    shape.currency = currency->code();
    text = text.substr(from, to - from);
    return true;
}

void takeSign(std::string_view& text, NumberShape& shape)
{
    if (text.size() > 2 && text.front() == '(' && text.back() == ')') {
        text = text.substr(1, text.size() - 2);
        shape.flag = "parentheses";
        shape.isNegative = true;
    } else if (text.ends_with('-')) {
        text.remove_suffix(1);
        shape.flag = "trailing_minus";
        shape.isNegative = true;
    } else if (take(text, '+')) {
        shape.flag = "plus";
    } else {
        shape.isNegative = take(text, '-');
    }
    if (shape.flag.empty() && text.size() > 1 && text[0] == '0' && kDigits.find(text[1]) != std::string_view::npos)
        shape.flag = "leading_zeros";
}

std::string valueWith(std::string_view text, char decimal)
{
    static const auto rules = [](char mark, const char* other) {
        return NumberRules{.decimal = mark, .grouping = {other, " ", "\xC2\xA0", "'"}, .leadingZeros = true};
    };
    static const NumberRules point = rules('.', ","), comma = rules(',', ".");
    const auto value = plainDecimal(text, decimal == '.' ? point : comma);
    return value ? *value : std::string();
}

} // namespace

std::optional<NumberShape> numberShapeOf(std::string_view cell)
{
    NumberShape shape;
    if (cell.size() > kLongest || cell.find_first_of(kDigits) == std::string_view::npos || !takeToken(cell, shape))
        return std::nullopt;
    takeSign(cell, shape);
    if (cell.find_first_not_of("0123456789.,' \xC2\xA0") != std::string_view::npos)
        return std::nullopt;
    shape.hasMark = cell.find_first_of(".,") != std::string_view::npos;
    shape.ifPoint = valueWith(cell, '.');
    shape.ifComma = shape.hasMark ? valueWith(cell, ',') : shape.ifPoint;
    return shape.ifPoint.empty() && shape.ifComma.empty() ? std::nullopt : std::optional(shape);
}

std::optional<DateShape> dateShapeOf(std::string_view cell)
{
    auto shape = cell.size() > kLongest ? std::nullopt : takeDate(cell);
    if (!shape || cell.empty())
        return shape;
    const std::size_t digit = cell.find_first_of(kDigits);
    if (digit == 0 || digit > 3 || cell.substr(0, digit).find_first_not_of(" T-/,") != std::string_view::npos)
        return std::nullopt;
    const auto time = timePatternOf(cell.substr(digit));
    if (!time)
        return std::nullopt;
    shape->pattern += std::string(cell.substr(0, digit)) + *time;
    return shape;
}

bool isTimeOfDay(std::string_view cell)
{
    return cell.find(':') != std::string_view::npos && timePatternOf(cell).has_value();
}

} // namespace tekil::reconciliation
