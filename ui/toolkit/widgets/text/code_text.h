// A table of the database's codes and their texts. tests/ui/pages/code_texts_test.cpp compares tables with the
// database.
#pragma once

#include <QCoreApplication>

#include <optional>
#include <span>

namespace tekil::ui {

struct CodeText {
    struct Source { // from QT_TRANSLATE_NOOP or QT_TRANSLATE_NOOP3
        constexpr Source(const char* english, const char* note = nullptr) : text(english), comment(note) {}
        const char* text;
        const char* comment;
    };
    const char* code;
    Source source;
};

// In the current language. Nothing for a code that the table lacks, which a newer engine may have written.
std::optional<QString> textOfCode(const char* context, std::span<const CodeText> table, const QString& code);

} // namespace tekil::ui
