// Reads a table and describes the result in one line, for tests that compare many small files.
#pragma once

#include "tests/unit/reconciliation/reading.h"

#include <QTest>

namespace tekil::test {

// "tr-pos unproved; 2 sale; TRY 350.00 7.00 343.00; unknown column: Şube", or "refused: " and the cause.
inline QString summaryOfBytes(const std::string& bytes, const QString& toml = {})
{
    using namespace reconciliation;
    std::optional<Profile> profile;
    if (!toml.isEmpty()) {
        auto read = readProfile(toml.toStdString(), "custom");
        if (!read)
            return QString::fromStdString(read.error().detail);
        profile = *read;
    }
    const MemoryFile file(bytes);
    const auto report = readFile(file.fd(), {.profile = profile ? &*profile : nullptr, .limits = {}});
    const auto sound = report ? acceptable(*report) : report.error();
    if (!sound)
        return QString::fromStdString("refused: " + sound.error().detail);
    std::string out = report->profile + " " + std::string(nameOf(report->proof));
    for (const auto& [kind, count] : report->kinds)
        out += "; " + std::to_string(count) + " " + kind;
    if (report->provisional > 0)
        out += "; " + std::to_string(report->provisional) + " provisional";
    for (const auto& [code, sums] : report->sums) {
        out += "; " + code;
        for (const std::int64_t minor : {sums.gross, sums.fee, sums.net})
            out += " " + decimalFromMinor(minor, Currency::fromCode(code)->exponent());
    }
    for (const Finding& finding : report->findings)
        if (finding.declared.empty())
            out += "; " + finding.what.text;
    return QString::fromStdString(out);
}

inline void addSummaryColumns()
{
    for (const char* name : {"text", "expected", "toml"})
        QTest::addColumn<QString>(name);
}

// Without `toml`, the profile is detected.
inline void summaryRow(const char* name, const std::string& text, const std::string& expected,
                       const std::string& toml = {})
{
    QTest::newRow(name) << QString::fromStdString(text) << QString::fromStdString(expected)
                        << QString::fromStdString(toml);
}

inline void compareSummary()
{
    QFETCH(const QString, text);
    QFETCH(const QString, expected);
    QFETCH(const QString, toml);
    QCOMPARE(summaryOfBytes(text.toStdString(), toml), expected);
}

} // namespace tekil::test
