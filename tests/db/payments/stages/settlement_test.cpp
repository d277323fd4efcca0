// Settlement files that list captures.
#include "tests/db/payments/stages/shop.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;
using namespace std::string_literals;

class StagedSettlementTest : public QObject {
    Q_OBJECT

    static std::string itemReport(const std::vector<std::string>& items)
    {
        std::string csv
            = "transactionDate,transactionType,installment,paymentId,paymentTxId,paidPrice,conversationId\n";
        for (const std::string& item : items)
            csv += "2026-03-02 10:00:00,auth,3," + item + "\n";
        return csv;
    }

private Q_SLOTS:
    void init() { m_shop = std::make_unique<StagedShop>(); }
    void cleanup()
    {
        const auto ended = std::move(m_shop);
        QCOMPARE(ended->books.complaints(), ""s);
    }

    void aPartialCaptureMatchesUnderAnyOfItsIds()
    {
        std::vector<BankLine> lines;
        for (int i = 0; i < 4; ++i) {
            const std::string n = std::to_string(i);
            const auto hold = m_shop->answer(m_shop->startHold(), {"authorized", "HOLD" + n});
            const auto capture = m_shop->answer(m_shop->capture(hold, "{\"amount\":80}"), {"captured", "CAP" + n});
            lines.push_back({(i % 2 == 0 ? "HOLD" : "CAP") + n, (i < 2 ? hold : capture)->id.text(), 8'000});
        }
        m_shop->books.importLines(lines);
        m_shop->books.apply();
        QCOMPARE(m_shop->books.count("settlement_match") + m_shop->books.cases(), "4"s);
    }

    void theWholeAmountOfAPartialCaptureIsAMismatch()
    {
        const auto hold = m_shop->hold();
        m_shop->answer(m_shop->capture(hold, "{\"amount\":80}"), {"captured"});
        m_shop->books.importLines({{"REF", hold->id.text(), 10'000}});
        QCOMPARE(m_shop->books.apply(), "1 amount_mismatch"s);
    }

    void aLineCompletesAnUnknownCaptureButNoHold()
    {
        const auto hold = m_shop->hold(), waiting = m_shop->answer(m_shop->startHold(), {"authorized", "WAITS"});
        const auto capture = m_shop->lose(m_shop->capture(hold, "{\"amount\":80}"));
        const Wanted plain = m_shop->books.unknown("plain", 1'000);
        m_shop->books.importLines({{"CAP", capture->id.text(), 8'000},
                                   {"WAITS", waiting->id.text(), 10'000},
                                   SettlementBooks::lineOf(plain, "PLAIN")});
        QCOMPARE(m_shop->books.sql("select jsonb_array_length(tekil.provider_evidence('" + capture->id.text() + "'))"),
                 "1"s);
        QCOMPARE(m_shop->books.apply(), "1 ask, 2 charged"s);
        QCOMPARE(m_shop->repeat(capture) + " " + m_shop->status(waiting), "201 Completed Authorized"s);
        QCOMPARE(m_shop->spent(), "90/100"s);
    }

    void aLineCompletesAPageUnlessItOnlyAuthorizes()
    {
        const auto page = m_shop->page(), manual = m_shop->page(true);
        m_shop->books.importLines({{"PAID", page->id.text(), 10'000}, {"HELD", manual->id.text(), 10'000}});
        QCOMPARE(m_shop->books.apply(), "1 ask, 1 charged"s);
        QCOMPARE(m_shop->status(page) + " " + m_shop->status(manual) + m_shop->books.cases(),
                 "Completed AwaitingCustomer"s);
    }

    void aLineForAHoldPromptsAnInquiry()
    {
        const auto hold = m_shop->hold();
        m_shop->books.importLines({{"HOLD", hold->id.text(), 8'000}});
        QCOMPARE(m_shop->books.apply(), "1 ask"s);
        QCOMPARE(m_shop->of(hold, "is_prompted"), "t"s);
        m_shop->report(hold, {"captured", "HOLD", "80.00"});
        m_shop->books.letTimePass();
        QCOMPARE(m_shop->books.apply(), "1 settled"s);
        QCOMPARE(m_shop->books.count("settlement_match") + m_shop->books.cases(), "1"s);
    }

    // The first item with its surcharge happens to equal the price of the whole order.
    void instalmentsWaitForTheInquiryThatReportsTheirSurcharge()
    {
        const auto basket = m_shop->page(), single = m_shop->page();
        m_shop->books.import(itemReport(
            {"7,1,100.00," + basket->id.text(), "7,2,25.00," + basket->id.text(), "8,3,104.00," + single->id.text()}));
        QCOMPARE(m_shop->books.apply() + m_shop->books.cases(), "2 ask"s);
        QCOMPARE(m_shop->status(basket) + " " + m_shop->of(single, "is_prompted"), "AwaitingCustomer t"s);
    }

    void itemsMatchTheChargedAmount()
    {
        const auto hold = m_shop->hold();
        m_shop->report(hold, {"captured", "HOLD", "80.00"});
        m_shop->books.import(itemReport({"HOLD,1,39.995," + hold->id.text(), "HOLD,2,40.005," + hold->id.text()}));
        m_shop->books.apply();
        QCOMPARE(m_shop->books.count("settlement_match") + m_shop->books.cases(), "2"s);
    }

    void aPendingPageWhosePaymentFailsAwaitsItsCustomerAgain()
    {
        const auto page = m_shop->page();
        m_shop->report(page, {"pending", "7", {}, R"(,"pendingReason":"review")"});
        QCOMPARE(m_shop->status(page), "Unknown"s);
        const auto rejected = operations::Outcome::of(
            {.proof = providers::Proof::AwaitingCustomer,
             .stage = providers::StageDetails{.lastDeclineCode = "fraud_rejected"}},
            true);
        for (int inquiry = 0; inquiry < 2; ++inquiry)
            must(db::runBatch(m_shop->books.engine, sql::operations::finish,
                              {operations::argumentsOf({page->id, 0, rejected, {}, {}}, m_shop->books.instance, {})}));
        QCOMPARE(m_shop->status(page) + " " + m_shop->messages(page),
                 "AwaitingCustomer payment.unknown payment.updated"s);
    }

    void aLateChargeHasTheSumOfItsItems()
    {
        const auto hold = m_shop->hold();
        m_shop->answer(m_shop->cancel(hold), {"canceled"});
        m_shop->books.import(itemReport({"7,1,60.00," + hold->id.text(), "7,2,44.00," + hold->id.text()}));
        QCOMPARE(m_shop->books.apply(), "1 late_capture"s);
        QCOMPARE(m_shop->books.sql("select sum(amount_minor) from tekil.case_report"), "10400"s);
        QCOMPARE(m_shop->books.sql(
                     "select min((tekil.judge_line(payment_id, l, '7')).amount_minor) from tekil.settlement_line l"),
                 "10400"s);
    }

    void aLineThatCameBeforeItsReferenceIsMatchedLater()
    {
        const auto page = m_shop->page();
        m_shop->books.importLines({{"PAID", "", 10'000}});
        QCOMPARE(m_shop->books.apply(), "1 unexpected_charge"s);
        m_shop->report(page, {"captured", "PAID"});
        m_shop->books.sql("select tekil.match_late_aliases(10)");
        QCOMPARE(m_shop->books.count("settlement_match") + m_shop->books.cases(), "1"s);
    }

    void aLineForACanceledPaymentIsACase()
    {
        const auto hold = m_shop->hold();
        m_shop->answer(m_shop->cancel(hold), {"canceled"});
        m_shop->books.importLines({{"HOLD", hold->id.text(), 10'000}});
        QCOMPARE(m_shop->books.apply(), "1 late_capture"s);
    }

    void aCaptureIsExpectedOnItsOwnDay()
    {
        const auto hold = m_shop->hold();
        m_shop->books.sql(
            "update tekil.payment set created_at = created_at - interval '5 days' where stage is not null");
        m_shop->answer(m_shop->capture(hold), {"captured"});
        const std::int64_t now = wallClockUs();
        m_shop->books.import(bankFile({SettlementBooks::lineOf(m_shop->books.paid, "CAP-1")},
                                      reconciliation::Interval{now - 3'600'000'000, now}));
        QCOMPARE(m_shop->books.apply(), "1 missing_charge"s);
    }

private:
    std::unique_ptr<StagedShop> m_shop;
};

TEKIL_TEST(StagedSettlementTest)
#include "settlement_test.moc"
