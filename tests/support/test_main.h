// Registers test classes, so that one executable runs every class of its folder.
// Use: TEKIL_TEST(MoneyTest) after the class; the folder needs no main of its own.
#pragma once

#include <QObject>
#include <QTest>

#include <string>

namespace tekil::test {

using MakeTest = QObject* (*)();
bool registerTest(MakeTest make);

} // namespace tekil::test

#define TEKIL_TEST(Class)                                                                                              \
    [[maybe_unused]] static const bool registered##Class = tekil::test::registerTest(                                  \
        []() -> QObject* { return new Class; });

// Qt's default of 5 s is too short for real programs on a busy machine.
#undef QTRY_VERIFY
#undef QTRY_VERIFY2
#undef QTRY_COMPARE
#define QTRY_VERIFY(condition) QTRY_VERIFY_WITH_TIMEOUT(condition, 30'000)
#define QTRY_VERIFY2(condition, message) QTRY_VERIFY2_WITH_TIMEOUT(condition, message, 30'000)
#define QTRY_COMPARE(actual, expected) QTRY_COMPARE_WITH_TIMEOUT(actual, expected, 30'000)
// After a timeout, Qt waits again, only to report how long would have been enough. The test fails either way, and that
// step compiles the condition four more times.
#undef QTRY_TIMEOUT_DEBUG_IMPL
#define QTRY_TIMEOUT_DEBUG_IMPL(...)

// What a comparison prints where it fails; Qt knows no std::string.
template <>
inline char* QTest::toString(const std::string& text)
{
    return qstrdup(('"' + text + '"').c_str());
}
