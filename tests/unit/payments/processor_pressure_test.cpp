// Payments leave room where processors are short, and only there.
#include "core/operations/processor_pressure.h"
#include "tests/support/test_main.h"

#include <QTest>

namespace {

using namespace tekil::operations;

class ProcessorPressureTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void itIsReadAsTheKernelTellsIt()
    {
        QCOMPARE(processorPressure("some avg10=65.48 avg60=70.66 avg300=46.90 total=5915725339"), 65);
        QCOMPARE(processorPressure("some avg10=100.00 avg60=70.66 avg300=46.90 total=5915725339"), 100);
        QCOMPARE(processorPressure(""), 0); // a kernel without it
    }

    void aLaneRestsOnlyWhereProcessorsAreShort()
    {
        QCOMPARE(restPercent(0), 0);
        QCOMPARE(restPercent(40), 0);
        QCOMPARE(restPercent(60), 150);
        QCOMPARE(restPercent(80), 300);
        QCOMPARE(restPercent(100), 300);
    }
};

TEKIL_TEST(ProcessorPressureTest)

} // namespace

#include "processor_pressure_test.moc"
