// CSV lines (RFC 4180), and text that a spreadsheet cannot run as a formula.
#pragma once

#include <QStringList>

namespace tekil::ui {

// Ends with CR LF.
QString csvLine(const QStringList& cells, QChar separator = u',');

// Puts an apostrophe before a leading =, +, - or @. A spreadsheet that expects the other separator ignores the quotes
// around a cell, so the same applies after that separator and after a line break.
QString withoutFormula(const QString& text, QChar separator = u',');

} // namespace tekil::ui
