// What a list declares about its typed filter. The parser, the completions and the controls all follow from it.
#pragma once

#include "ui/toolkit/db/connection.h"

#include <QStringList>

#include <functional>
#include <optional>

namespace tekil::ui {

// A `where` fragment of the list's statement, and its values.
struct FilterTerm {
    QString fragment;
    QVector<std::pair<QString, QVariant>> values = {};
};

struct FilterChoice {
    QString code, label; // either may be typed
    std::optional<FilterTerm> term = {}; // by default the field's fragment, with the code as its value
};

// A field's fragment F takes the value ":F", unless its type says otherwise.
struct FilterField {
    enum class Type : std::uint8_t {
        Text,
        Prefix,   // text; with a final *, the fragment F_prefix
        Pattern,  // text in which * matches anything
        Name,     // a merchant or a provider
        Currency,
        Choice,   // one of `choices`
        Id,       // a UUID
        Number,   // or first..last, for the fragment F_range with ":F_from" and ":F_to"
        Amount,   // also with > >= < <=, for the fragments F_over, F_from, F_under and F_to
        Period,   // a day, a time or first..last; ":F_from" and ":F_before"
        From,     // the start of a day or a time
        Until,    // its end
        Metadata, // also F.NAME:value; ":F" and ":F_name"
        Words,    // the same as words without a field
    };
    QString name;
    Type type = Type::Text;
    QString label = {}; // of its control; without a label it has none
    QVector<FilterChoice> choices = {}; // for other types than Choice, these are only suggestions
    QString fragment = {}; // if it differs from the name
    bool isOffered = true; // false for a field that only saved filters still use
    bool offersLabels = false; // completes choices in the operator's language
};

struct PresetView {
    QString name, filter;
    QStringList columns = {}; // shown in addition to the chosen ones
};

struct FilterSyntax {
    enum class Words : std::uint8_t { None, One, Many };
    QVector<FilterField> fields;
    QVector<PresetView> presets = {};
    QString hint = {}; // shown in the empty field
    Words words = Words::None; // how many terms may have no field
    std::function<QString(const QString& word)> fieldOfWord = {}; // the field that a word implies, if any
    std::function<FilterTerm(const QString& words)> search = {}; // for the other words, joined by spaces

    const FilterField* field(const QString& name) const; // null if there is none
    QStringList completions() const; // "state:", "state:unknown", "created:today"
};

// Fields that mean the same in every list, by their names: "merchant currency amount".
QVector<FilterField> commonFields(QStringView names);
// The filter of a list of records. A word is a record's id, or the beginning of an invoice or a key.
FilterSyntax recordSyntax(QVector<FilterField> fields, QVector<PresetView> presets = {}, QString hint = {});

// Splits at white space outside quotation marks, which stay in the terms. Three quotation marks stand for one.
QStringList splitTerms(const QString& text);
QString unquoted(const QString& term);
// `prefix` and `value`, the latter in quotation marks if it has a space.
QString quotedTerm(const QString& prefix, const QString& value);
QString typedLabel(const FilterChoice& choice); // its label as one word in lower case

} // namespace tekil::ui
