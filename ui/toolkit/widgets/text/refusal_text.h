// The causes of refused requests in words.
#pragma once

#include <QString>

#include <cstdint>

namespace tekil::ui {

QString refusalCause(const QString& problemType); // "provider-unavailable"; an unknown one as it is written
std::int64_t refusalRank(const QString& problemType); // a fixed number for each, from 1

} // namespace tekil::ui
