// Names, units and values of metrics and alarm thresholds, in the user's language.
#pragma once

#include <QString>

#include <cstdint>
#include <optional>

namespace tekil::ui {

enum class Unit : std::uint8_t {
    PerSecond,
    Milliseconds,
    MillisecondsPerSecond,
    Percent,
    Count,
    Seconds,
    Hours,
    Bytes
};

// `metric` is a name from tekil.metric, or "unknown_age". An unrecognized name is shown as it is.
QString metricTitle(const QString& metric);
QString metricDefinition(const QString& metric);
QString metricNextStep(const QString& metric); // when its alarm is raised
Unit unitOf(const QString& metric);

QString unitName(Unit unit); // "milliseconds"
QString unitCode(Unit unit); // as in tekil.metric
QString valueText(std::int64_t thousandths, Unit unit); // "11.8 ms", "6.1%", "18.4 GiB"
// How many of the unit make one of the unit that a value is shown in: 60 for seconds that are shown as minutes.
std::int64_t displayScale(std::int64_t thousandths, Unit unit);
QString valueText(std::int64_t thousandths, Unit unit, std::int64_t scale); // in another value's display unit
QString thresholdText(const QString& metric, std::optional<std::int64_t> threshold); // whole units; "Off"
QString metricOfLimit(const QString& limitId); // empty unless the limit is an alarm threshold

} // namespace tekil::ui
