// A merchant reference that is an operation id.
#include "tests/db/reconciliation/settlement_books.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;

class OrderReferencesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void anOperationIdMatchesAsInItsOwnColumn()
    {
        SettlementBooks books;
        const Wanted payment = books.unknown("order-1", 5'000);
        const auto report = books.importLines({{"B-1", "", 5'000, "TRY", payment.id.text()}});
        QCOMPARE(SettlementBooks::told(report.matches), "1 R3");
        QCOMPARE(books.apply(), "1 charged");
    }

    void anotherUuidMatchesByOrderNumber()
    {
        SettlementBooks books;
        const std::string order = Uuid::next().text();
        books.unknown(order, 5'000);
        QCOMPARE(SettlementBooks::told(books.importLines({{"B-1", "", 5'000, "TRY", order}}).matches), "1 R5");
    }
};

TEKIL_TEST(OrderReferencesTest)
#include "order_references_test.moc"
