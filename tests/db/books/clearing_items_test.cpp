// Disputes and bookings are open clearing items until a report lists them.
#include "tests/db/books/shop_books.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;

class ClearingItemsTest : public QObject {
    Q_OBJECT

    static std::string items(const ShopBooks& shop)
    {
        return shop.sql("select string_agg(kind || ' ' || amount_minor, ', ' order by kind) from tekil.clearing_item")
               + shop.failedChecks();
    }

private Q_SLOTS:
    void aDisputeIsOpenUntilItsLineComes()
    {
        ShopBooks shop;
        const Wanted paid = shop.topUp("7", 6'000);
        shop.apply();
        shop.event(paid, "disputed", "dp_1", "25.00");
        QCOMPARE(items(shop), "charge 6000, dispute -2500");
        shop.report(ShopBooks::row(1, "charge", paid, 6'000, 100)
                    + ShopBooks::row(2, "dispute", paid, -2'500, 400, "dp_1"));
        QCOMPARE(items(shop), "reported 3000");
    }

    void aRefundAtTheProviderIsOpenUntilItIsBooked()
    {
        ShopBooks shop;
        const Wanted paid = shop.topUp("7", 6'000);
        shop.report(ShopBooks::row(1, "charge", paid, 6'000) + ShopBooks::row(2, "refund", paid, -1'000, 0, "re_1"));
        QCOMPARE(items(shop), "reported 5000, unmatched_line 1000");
        QCOMPARE(shop.act("book_difference", shop.caseOf("unexpected_refund")), "executed");
        QCOMPARE(items(shop), "reported 5000");
    }

    void aBookingWithoutALineStaysListed()
    {
        ShopBooks shop;
        shop.strayEvent("captured", "ch_9", "14.00");
        QCOMPARE(shop.act("book_difference", shop.caseOf("unexpected_charge")), "executed");
        QCOMPARE(items(shop), "booking 1400");
    }
};

TEKIL_TEST(ClearingItemsTest)
#include "clearing_items_test.moc"
