// Figures and sentences of the overview, in the reader's language.
#pragma once

#include "ui/records/overview/overview_reading.h"
#include "ui/toolkit/widgets/diagrams/flow_layout.h"

namespace tekil::ui::overview {

// How many a second, over the seconds that were seen: "412.7", "/s"; few ones by the minute, so that none reads as
// zero.
struct Rate {
    QString figure, unit;
    QString text() const { return unit.isEmpty() ? figure : figure + QChar(u' ') + unit; }
};
Rate rateOf(std::int64_t payments, std::int64_t seconds);

// The money that a box holds now: one sum per currency, the currency with the most operations first.
QStringList openSums(const Reading& reading, const QString& node);

FlowFace flowFaceOf(const Reading& reading);

enum class BooksState : std::uint8_t { Never, Balance, Wrong, Stale };
BooksState booksStateOf(const Reading& reading, std::int64_t nowUs);
QString booksHeadline(BooksState state);
QString booksDetail(const Reading& reading, std::int64_t nowUs);
QString problemText(const BooksProblem& problem);
// Minor units of any length with the currency's decimals.
QString totalText(const QString& minor, int exponent);

} // namespace tekil::ui::overview
