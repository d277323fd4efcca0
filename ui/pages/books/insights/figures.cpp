#include "ui/pages/books/insights/figures.h"

#include "ui/toolkit/widgets/text/format.h"

#include <QCoreApplication>

#include <array>

namespace tekil::ui::insights {

using namespace Qt::Literals::StringLiterals;

namespace {

struct FigureText {
    Q_DECLARE_TR_FUNCTIONS(InsightFigures)
};

// In the order of the statement's columns.
constexpr int kFirstCount = 6;
constexpr std::array kCounts{&Totals::payments,       &Totals::completed,          &Totals::failed,
                             &Totals::unknown,        &Totals::refunded,           &Totals::disputed,
                             &Totals::checkoutsEnded, &Totals::checkoutsCompleted, &Totals::responses,
                             &Totals::slowResponses,  &Totals::responseMs};

std::int64_t roundedQuotient(std::int64_t dividend, std::int64_t divisor)
{
    return (dividend + divisor / 2) / divisor;
}

} // namespace

Totals Totals::from(const Row& row)
{
    Totals totals;
    totals.currency = row.text(2);
    totals.exponent = static_cast<int>(row.int64(3));
    totals.volumeMinor = row.optionalInt64(4);
    int column = kFirstCount;
    for (const auto count : kCounts)
        totals.*count = row.int64(column++);
    return totals;
}

void Totals::add(const Totals& other)
{
    for (const auto count : kCounts)
        this->*count += other.*count;
    if (currency.isEmpty()) {
        currency = other.currency;
        exponent = other.exponent;
    }
    std::int64_t sum = 0;
    const bool isExact = currency == other.currency && volumeMinor && other.volumeMinor
                         && !__builtin_add_overflow(*volumeMinor, *other.volumeMinor, &sum);
    volumeMinor = isExact ? std::optional(sum) : std::nullopt;
}

Measure rateOf(std::int64_t payments, std::int64_t base)
{
    Measure rate{std::nullopt, payments, base};
    if (base > 0)
        rate.value = Amount{roundedQuotient(payments * 10'000, base), 2, u"%"_s};
    return rate;
}

Measure measureOf(Figure figure, const Totals& totals)
{
    switch (figure) {
    case Figure::Volume:
        if (!totals.volumeMinor || totals.currency.isEmpty())
            return {std::nullopt, totals.completed, std::nullopt};
        return {Amount{*totals.volumeMinor, totals.exponent, totals.currency}, totals.completed, std::nullopt};
    case Figure::Latency:
        if (totals.responses == 0)
            return {};
        return {Amount{roundedQuotient(totals.responseMs, totals.responses), 0, u"ms"_s}, totals.responses,
                std::nullopt};
    case Figure::Success: return rateOf(totals.completed, totals.completed + totals.failed);
    case Figure::Checkout: return rateOf(totals.checkoutsCompleted, totals.checkoutsEnded);
    case Figure::Refunds: return rateOf(totals.refunded, totals.completed);
    case Figure::Disputes: return rateOf(totals.disputed, totals.completed);
    case Figure::Failed: return rateOf(totals.failed, totals.completed + totals.failed);
    case Figure::Unknown: return rateOf(totals.unknown, totals.payments);
    case Figure::Slow: return rateOf(totals.slowResponses, totals.responses);
    }
    return {};
}

QString titleOf(Figure figure)
{
    switch (figure) {
    case Figure::Volume: return FigureText::tr("Volume");
    case Figure::Success: return FigureText::tr("Success rate");
    case Figure::Latency: return FigureText::tr("Provider latency");
    case Figure::Checkout: return FigureText::tr("Checkout completion");
    case Figure::Refunds: return FigureText::tr("Refund rate");
    case Figure::Disputes: return FigureText::tr("Dispute rate");
    case Figure::Failed: return FigureText::tr("Failure rate");
    case Figure::Unknown: return FigureText::tr("Unknown rate");
    case Figure::Slow: return FigureText::tr("Slow responses");
    }
    return {};
}

QString definitionOf(Figure figure)
{
    switch (figure) {
    case Figure::Volume: return FigureText::tr("The amount charged for Completed payments, before refunds.");
    case Figure::Success:
        return FigureText::tr("Completed out of Completed and Failed. Unknown payments count as neither.");
    case Figure::Latency: return FigureText::tr("The mean time to the provider's response. Timeouts are not included.");
    case Figure::Checkout: return FigureText::tr("Paid checkouts out of all that have ended.");
    case Figure::Refunds: return FigureText::tr("Payments with a full or partial refund, out of Completed.");
    case Figure::Disputes: return FigureText::tr("Payments with a dispute, out of Completed.");
    case Figure::Failed:
        return FigureText::tr("Failed out of Completed and Failed. Unknown payments count as neither.");
    case Figure::Unknown: return FigureText::tr("Payments that are still Unknown, out of all.");
    case Figure::Slow: return FigureText::tr("Provider responses that took more than a second, out of all.");
    }
    return {};
}

QString filterOf(Figure figure)
{
    switch (figure) {
    case Figure::Volume:
    case Figure::Success: return u"state:completed"_s;
    case Figure::Latency: return u"latency:measured"_s;
    case Figure::Checkout: return u"checkout:yes state:completed"_s;
    case Figure::Refunds: return u"refunded:yes"_s;
    case Figure::Disputes: return u"disputed:yes"_s;
    case Figure::Failed: return u"state:failed"_s;
    case Figure::Unknown: return u"state:unknown"_s;
    case Figure::Slow: return u"latency:slow"_s;
    }
    return {};
}

std::optional<Amount> changeOf(const Measure& now, const Measure& before)
{
    if (!now.value || !before.value)
        return std::nullopt;
    std::int64_t difference = now.value->minor - before.value->minor, base = before.value->minor;
    if (now.base)
        return Amount{difference, 2, FigureText::tr("pp", "percentage points")};
    constexpr std::int64_t kLargest = 1'000'000'000'000'000; // a thousand times this fits 64 bits
    while (std::abs(difference) > kLargest) {
        difference /= 10;
        base /= 10;
    }
    if (base <= 0)
        return std::nullopt;
    return Amount{roundedQuotient(std::abs(difference) * 1'000, base) * (difference < 0 ? -1 : 1), 1, u"%"_s};
}

QString figureText(const std::optional<Amount>& value)
{
    if (!value)
        return u"–"_s;
    const QString number = formatter().amount(value->minor, value->exponent);
    if (value->currency != u"%"_s)
        return number + u' ' + value->currency;
    return formatter().language() == Language::Turkish ? QString(u'%' + number) : QString(number + u'%');
}

QString changeText(const Amount& change)
{
    const QString sign = change.minor > 0 ? u"+"_s : change.minor < 0 ? u"−"_s : QString();
    return sign + figureText(Amount{std::abs(change.minor), change.exponent, change.currency});
}

} // namespace tekil::ui::insights
