// What a list declares about its typed filter: the parser, the point-and-click controls and the ready-made views.
#pragma once

#include <QStringList>
#include <QVector>

#include <cstdint>

namespace tekil::ui {

struct ParsedFilter {
    QString filter; // in a notation that does not depend on the language
    QString error = {};
};

// Edits the term that begins with `field` and one of `signs`.
struct FilterControl {
    enum class Kind : std::uint8_t {
        Choice, // one of `choices`
        Name,   // a merchant, provider or currency of the database; `field` says which
        Text,
        Day,
        Period, // first..last, of which either may be missing
    };
    Kind kind = Kind::Text;
    QString field;
    QString label;
    QVector<std::pair<QString, QString>> choices = {}; // each value and its label
    QStringList signs = {QStringLiteral(":")};
};

struct PresetView {
    QString name, filter;
    QStringList columns = {}; // shown in addition to the chosen ones
};

// Functions, because their texts follow the language.
struct FilterSyntax {
    ParsedFilter (*parse)(const QString& typed, std::int64_t nowUs);
    QStringList (*completions)();
    QString (*display)(const QString& filter) = [](const QString& filter) { return filter; };
    QVector<FilterControl> (*controls)() = nullptr;
    QVector<PresetView> (*presets)() = nullptr;
    // Rewrites a valid filter's shorthands as the field:value terms that the controls know.
    QString (*expand)(const QString& filter) = [](const QString& filter) { return filter; };
};

// Splits at white space outside quotation marks, which stay in the terms.
QStringList splitTerms(const QString& text);
// `prefix` and `value`, the latter in quotation marks if it has a space.
QString quotedTerm(const QString& prefix, const QString& value);

} // namespace tekil::ui
