// What could not be read, in the reader's words: the same on every page.
#pragma once

#include "core/base/result.h"

#include <QString>

namespace tekil::ui {

// The detail of an error that the reader wanted: a search was stopped by hand.
inline constexpr char kStoppedByReader[] = "stopped by the reader";

// What happened, what still holds and what to do, the code to copy.
struct Problem {
    QString what, whatToDo, code;
};
Problem problemOf(const Error& error);

} // namespace tekil::ui
