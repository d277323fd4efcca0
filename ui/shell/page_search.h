// Finds the window's pages, and their tabs, by name.
#pragma once

#include "ui/toolkit/page/rail_entries.h"

namespace tekil::ui {

// The pages whose name, in either language, has words that begin with those of `text`. A rail entry's title is
// known only in the current language.
QVector<FindHit> findPages(const QVector<RailEntry>& entries, const QString& text);

} // namespace tekil::ui
