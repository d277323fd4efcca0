// The progress lines of `tekild settlement import`.
#include "core/reconciliation/import/progress_text.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil::reconciliation;
using namespace std::chrono_literals;
using namespace std::string_literals;

namespace {

const ProgressText::Clock::time_point kStart;
const ImportProgress kMatching{.phase = ImportPhase::Matching, .doneBytes = 0, .totalBytes = {}};

} // namespace

class ProgressTextTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aShortImportLogsNothing()
    {
        ProgressText text(kStart);
        QVERIFY(!text.at(kStart + 1s, {ImportPhase::Storing, 50, 200}));
        QVERIFY(!text.at(kStart + 2s, kMatching));
    }

    void aLongImportLogsEveryThreeSecondsAndWhenMatchingStarts()
    {
        ProgressText text(kStart);
        QCOMPARE(text.at(kStart + 3s, {ImportPhase::Reading, 7'500'000, {}}).value_or(""), "reading 7 MB"s);
        QVERIFY(!text.at(kStart + 5s, {ImportPhase::Storing, 20, 200}));
        QCOMPARE(text.at(kStart + 6s, {ImportPhase::Storing, 50, 200}).value_or(""), "storing 25%"s);
        QCOMPARE(text.at(kStart + 7s, kMatching).value_or(""), "matching"s);
        QVERIFY(!text.at(kStart + 8s, kMatching));
    }
};

TEKIL_TEST(ProgressTextTest)
#include "progress_text_test.moc"
