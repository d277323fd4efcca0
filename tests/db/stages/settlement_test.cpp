// Settlement files that list captures.
#include "tests/db/stages/shop.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;
using namespace std::string_literals;

class StagedSettlementTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init() { shop = std::make_unique<StagedShop>(); }
    void cleanup()
    {
        const auto ended = std::move(shop);
        QCOMPARE(ended->books.complaints(), ""s);
    }

    void aPartialCaptureMatchesUnderAnyOfItsIds()
    {
        std::vector<BankLine> lines;
        for (int i = 0; i < 4; ++i) {
            const std::string n = std::to_string(i);
            const auto hold = shop->answer(shop->startHold(), {"authorized", "HOLD" + n});
            const auto capture = shop->answer(shop->capture(hold, "{\"amount\":80}"), {"captured", "CAP" + n});
            lines.push_back({(i % 2 == 0 ? "HOLD" : "CAP") + n, (i < 2 ? hold : capture)->id.text(), 8'000});
        }
        shop->books.importLines(lines);
        shop->books.apply();
        QCOMPARE(shop->books.count("settlement_match") + shop->books.cases(), "4"s);
    }

    void theWholeAmountOfAPartialCaptureIsAMismatch()
    {
        const auto hold = shop->hold();
        shop->answer(shop->capture(hold, "{\"amount\":80}"), {"captured"});
        shop->books.importLines({{"REF", hold->id.text(), 10'000}});
        QCOMPARE(shop->books.apply(), "1 amount_mismatch"s);
    }

    void aLineCompletesAnUnknownCaptureButNoHold()
    {
        const auto hold = shop->hold(), waiting = shop->answer(shop->startHold(), {"authorized", "WAITS"});
        const auto capture = shop->lose(shop->capture(hold, "{\"amount\":80}"));
        const Wanted plain = shop->books.unknown("plain", 1'000);
        shop->books.importLines({{"CAP", capture->id.text(), 8'000},
                                 {"WAITS", waiting->id.text(), 10'000},
                                 SettlementBooks::lineOf(plain, "PLAIN")});
        QCOMPARE(shop->books.sql("select jsonb_array_length(tekil.provider_evidence('" + capture->id.text() + "'))"),
                 "1"s);
        QCOMPARE(shop->books.apply(), "1 ask, 2 charged"s);
        QCOMPARE(shop->repeat(capture) + " " + shop->status(waiting), "201 Completed Authorized"s);
        QCOMPARE(shop->spent(), "90/100"s);
    }

    void aLineCompletesAPageUnlessItOnlyAuthorizes()
    {
        const auto page = shop->page(), manual = shop->page(true);
        shop->books.importLines({{"PAID", page->id.text(), 10'000}, {"HELD", manual->id.text(), 10'000}});
        QCOMPARE(shop->books.apply(), "1 ask, 1 charged"s);
        QCOMPARE(shop->status(page) + " " + shop->status(manual) + shop->books.cases(), "Completed AwaitingCustomer"s);
    }

    void aLineForAHoldPromptsAnInquiry()
    {
        const auto hold = shop->hold();
        shop->books.importLines({{"HOLD", hold->id.text(), 8'000}});
        QCOMPARE(shop->books.apply(), "1 ask"s);
        QCOMPARE(shop->of(hold, "is_prompted"), "t"s);
        shop->report(hold, {"captured", "HOLD", "80.00"});
        shop->books.letTimePass();
        QCOMPARE(shop->books.apply(), "1 settled"s);
        QCOMPARE(shop->books.count("settlement_match") + shop->books.cases(), "1"s);
    }

    void aLineThatCameBeforeItsReferenceIsMatchedLater()
    {
        const auto page = shop->page();
        shop->books.importLines({{"PAID", "", 10'000}});
        QCOMPARE(shop->books.apply(), "1 unexpected_charge"s);
        shop->report(page, {"captured", "PAID"});
        shop->books.sql("select tekil.match_late_aliases(10)");
        QCOMPARE(shop->books.count("settlement_match") + shop->books.cases(), "1"s);
    }

    void aLineForACanceledPaymentIsACase()
    {
        const auto hold = shop->hold();
        shop->answer(shop->cancel(hold), {"canceled"});
        shop->books.importLines({{"HOLD", hold->id.text(), 10'000}});
        QCOMPARE(shop->books.apply(), "1 late_capture"s);
    }

    void aCaptureIsExpectedOnItsOwnDay()
    {
        const auto hold = shop->hold();
        shop->books.sql("update tekil.payment set created_at = created_at - interval '5 days' where stage is not null");
        shop->answer(shop->capture(hold), {"captured"});
        const std::int64_t now = wallClockUs();
        shop->books.import(bankFile({SettlementBooks::lineOf(shop->books.paid, "CAP-1")},
                                    reconciliation::Interval{now - 3'600'000'000, now}));
        QCOMPARE(shop->books.apply(), "1 missing_charge"s);
    }

private:
    std::unique_ptr<StagedShop> shop;
};

TEKIL_TEST(StagedSettlementTest)
#include "settlement_test.moc"
