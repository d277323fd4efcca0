// The moment up to which a ledger is shown, as a person writes it: a day, or a day and a time, where the reader is.
#pragma once

#include <QString>
#include <QTimeZone>

#include <cstdint>
#include <variant>

namespace tekil::ui::ledger {

enum class AsOfProblem : std::uint8_t { NotAMoment, InTheFuture };

// The first instant that is no longer shown, in microseconds since 1970; 0: all is shown. A day counts to its end.
std::variant<std::int64_t, AsOfProblem> asOf(const QString& text, std::int64_t nowUs, const QTimeZone& zone);

} // namespace tekil::ui::ledger
