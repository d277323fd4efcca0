// A hundred thousand points in a live tile, and as many rows under a live table: the window goes on.
#include "tests/support/test_main.h"
#include "tests/support/ui_application.h"
#include "tests/ui/toolkit/widgets/sample_records.h"
#include "ui/toolkit/widgets/tables/record_table.h"
#include "ui/toolkit/widgets/tables/record_view.h"

#include <QCoreApplication>
#include <QScrollBar>
#include <QTest>

#include <ctime>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kPoints = 100'000;
// Several times what a turn takes on a slow machine under a sanitizer: drawing each point or asking each row takes
// more.
constexpr std::int64_t kLimitNs = 250'000'000;

// What the GUI thread itself has worked: that a busy machine gave it no processor is not the window's fault.
std::int64_t workedNs()
{
    timespec now{};
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &now);
    return std::int64_t{now.tv_sec} * 1'000'000'000 + now.tv_nsec;
}

// The longest that one turn of the event loop took, over some turns.
template <class Step>
std::int64_t longestTurn(int turns, Step step)
{
    std::int64_t longest = 0;
    for (int i = 0; i < turns; ++i) {
        const std::int64_t before = workedNs();
        step(i);
        QCoreApplication::processEvents();
        longest = std::max(longest, workedNs() - before);
    }
    return longest;
}

} // namespace

class LargeTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    // B110
    void aLiveTableOfAHundredThousandRowsNeverHoldsTheWindow()
    {
        SampleRecords records(kPoints);
        RecordTable table(u"Payments"_s);
        table.setModel(&records);
        table.resize(1'000, 700);
        table.show();
        QVERIFY(QTest::qWaitForWindowExposed(&table));
        table.select(records.recordId(40'000));
        table.mainView()->verticalScrollBar()->setValue(1'000'000);
        // The sample's own list makes room at its front: a console's model never holds so many rows.
        records.insert(0, {SampleRecords::sample(kPoints + 100)});
        QCoreApplication::processEvents();
        const QString chosen = table.currentId();
        const std::int64_t longest = longestTurn(20, [&](int turn) {
            records.setState(turn * 4'999, Shape::Completed);
            records.insert(0, {SampleRecords::sample(kPoints + turn)});
            table.mainView()->verticalScrollBar()->setValue(1'000'000 + turn * 3'000);
            table.mainView()->repaint();
        });
        qInfo("the longest turn took %lld µs", static_cast<long long>(longest / 1'000));
        QVERIFY2(longest < kLimitNs, "the window stood still");
        QCOMPARE(table.currentId(), chosen); // and the reader's row is still the reader's
    }
};

} // namespace tekil::ui

using tekil::ui::LargeTest;
TEKIL_TEST(LargeTest)
#include "large_test.moc"
