// From a token payment through its settlement report to the payout: the clearing account returns to zero.
#include "core/base/clock.h"
#include "tests/system/providers/provider_lab.h"

using namespace tekil;
using namespace tekil::test;

namespace {

class ClearingTest : public QObject {
    Q_OBJECT

    const std::string m_today = rfc3339(wallClockUs()).substr(0, 10);

    static void import(const ProviderLab& lab, const std::string& provider, const std::string& text, Texts options = {})
    {
        options.insert(options.begin(),
                       {"settlement", "import", lab.file(freshKey() + ".csv", text), "--provider", provider});
        std::string errors;
        const Ended imported = lab.tekild(options, &errors);
        QVERIFY2(imported.exitCode == 0, (imported.output + errors).c_str());
    }
    void deposit(const ProviderLab& lab, const std::string& provider, const std::string& amount,
                 const std::string& text) const
    {
        import(lab, provider,
               "Booking Date;Amount;Currency;Reference;Details\n" + m_today + ";" + amount + ";TRY;" + freshKey() + ";"
                   + text + "\n",
               {"--profile", "statement-csv"});
    }
    // One row of Stripe's balance report for each "category,gross,fee,net", about this payment.
    std::string report(const std::vector<std::pair<Reply, std::string>>& rows, const std::string& payout = {}) const
    {
        // Overdue, because a part of a payout is matched only then.
        const std::string paysOn = rfc3339(wallClockUs() - 10 * 86'400'000'000).substr(0, 10);
        std::string csv
            = "balance_transaction_id,created_utc,currency,reporting_category,gross,fee,net,payment_intent_id,"
              "payment_metadata[operation_id],automatic_payout_id,automatic_payout_effective_at_utc\n";
        for (const auto& [paid, amounts] : rows)
            csv += "txn_" + freshKey() + "," + m_today + " 00:00:00,try," + amounts + ","
                   + paid.member("providerReference") + "," + paid.member("operationId") + "," + payout + ","
                   + (payout.empty() ? "" : paysOn + " 00:00:00") + "\n";
        return csv;
    }
    static std::string balances(const ProviderLab& lab)
    {
        std::string all;
        for (const char* purpose : {"clearing", "fees", "bank", "suspense"})
            all += purpose + " "s + lab.sql(ProviderLab::balanceOf(purpose)) + " ";
        return all;
    }
    static std::string openCases(const ProviderLab& lab)
    {
        return lab.sql("select coalesce(string_agg(kind || ' ' || at_risk_minor, ', '), '') from "
                       "tekil.reconciliation_case where state = 'open'");
    }

private Q_SLOTS:
    void aPaymentGoesThroughItsReportToThePayout_data() // NOLINT(readability-identifier-naming): QTest's name
    {
        QTest::addColumn<QString>("kind");
        QTest::newRow("stripe") << QStringLiteral("stripe");
        QTest::newRow("iyzico") << QStringLiteral("iyzico");
    }
    void aPaymentGoesThroughItsReportToThePayout()
    {
        QFETCH(QString, kind);
        const std::string provider = kind.toStdString();
        ProviderLab lab;
        const std::int64_t fromUs = wallClockUs();
        QCOMPARE(lab.refund(lab.pay(provider, "100.00"), "20.00").status, 201);
        lab.script(R"({"inquiry":false,"rules":[{"do":"drop"}]})");
        const Reply unknown = lab.pay(provider, "50.00", R"(,"creditAccountId":)" + lab.openWallet());
        const std::string csv = exchange(lab.bankPort(), "GET",
                                         "/settlement/" + provider + "?from=" + rfc3339(fromUs)
                                             + "&to=" + rfc3339(wallClockUs()),
                                         {})
                                    .body;
        import(lab, provider, csv);
        QVERIFY(lab.reaches(unknown, "Completed"));
        QTRY_COMPARE_WITH_TIMEOUT(balances(lab), "clearing 12700 fees 300 bank 0 suspense 0 "s, 20'000);
        import(lab, provider, csv + "\r\n");
        deposit(lab, provider, "127,00", "PAYOUT " + lab.sql("select names[1] from tekil.payout"));
        QTRY_COMPARE_WITH_TIMEOUT(balances(lab), "clearing 0 fees 300 bank 12700 suspense 0 "s, 20'000);
        QCOMPARE(openCases(lab), ""s);
        QCOMPARE(lab.judgeAll(), ""s);
        lab.owner("update tekil.clearing_line set fee_minor = fee_minor + 1");
        QVERIFY(lab.tekild({"verify"}).output.find("fee of line") != std::string::npos);
    }

    void aHeldFilePostsNoFee()
    {
        ProviderLab lab;
        import(lab, "stripe", report({{lab.pay("stripe", "60.00"), "charge,60.00,2.00,58.00"}}), {"--hold"});
        import(lab, "stripe", report({{lab.pay("stripe", "40.00"), "charge,40.00,1.00,39.00"}}));
        QTRY_COMPARE_WITH_TIMEOUT(balances(lab), "clearing 9900 fees 100 bank 0 suspense 0 "s, 20'000);
    }

    void onlyTheShareOfTokenPaymentsLeavesClearing()
    {
        ProviderLab lab;
        const Reply byAccount = lab.post(payment("40.00"), freshKey()), byToken = lab.pay("bank", "60.00");
        import(lab, "bank",
               report({{byAccount, "charge,40.00,1.00,39.00"}, {byToken, "charge,60.00,2.00,58.00"}}, "po_1000001"));
        deposit(lab, "bank", "97,00", "PAYOUT po_1000001");
        QTRY_COMPARE_WITH_TIMEOUT(balances(lab), "clearing 0 fees 300 bank 9700 suspense 0 "s, 20'000);
        lab.owner("select tekil.reverse_arrival(arrival_id, 'test', 'wrong') from tekil.payout_arrival; "
                  "update tekil.payout set next_at = 'infinity'");
        QTRY_COMPARE_WITH_TIMEOUT(balances(lab), "clearing 5800 fees 300 bank 0 suspense 0 "s, 20'000);
        QCOMPARE(lab.judgeAll(), ""s);
    }

    void aPayoutInPartsPostsEachPart()
    {
        ProviderLab lab;
        import(lab, "stripe",
               report({{lab.pay("stripe", "60.00"), "charge,60.00,2.00,58.00"}, {{}, "fee,-1.00,0.00,-1.00"}},
                      "po_1000002"));
        deposit(lab, "stripe", "50,00", "PAYOUT po_1000002");
        QTRY_COMPARE_WITH_TIMEOUT(balances(lab), "clearing 700 fees 300 bank 5000 suspense 0 "s, 20'000);
        deposit(lab, "stripe", "7,00", "PAYOUT po_1000002");
        QTRY_COMPARE_WITH_TIMEOUT(balances(lab), "clearing 0 fees 300 bank 5700 suspense 0 "s, 20'000);
        QCOMPARE(lab.judgeAll(), ""s);
    }

    void aReversalWaitsForItsChargeback()
    {
        ProviderLab lab;
        const std::string wallet = lab.openWallet();
        const Reply topUp = lab.pay("stripe", "30.00", R"(,"creditAccountId":)" + wallet);
        import(lab, "stripe", report({{topUp, "dispute_reversal,30.00,0.00,30.00"}}));
        QCOMPARE(lab.available(wallet), "30.00"s);
        import(lab, "stripe", report({{topUp, "dispute,-30.00,0.00,-30.00"}}));
        QVERIFY(lab.becomes("select status from tekil.dispute", "won"));
        QCOMPARE(lab.available(wallet) + openCases(lab) + lab.judgeAll(), "30.00"s);
    }

    void aReportCompletesADisputedPaymentAndKeepsItsIntent()
    {
        ProviderLab lab;
        lab.script(R"({"inquiry":false,"rules":[{"do":"drop"}]})");
        const Reply paid = lab.pay("stripe", "30.00");
        import(lab, "stripe", report({{paid, "dispute,-30.00,0.00,-30.00"}}));
        QTRY_COMPARE_WITH_TIMEOUT(openCases(lab), "chargeback 3000"s, 20'000);
        std::string csv = report({{paid, "charge,30.00,0.00,30.00"}});
        csv.replace(csv.find(",pi_"), 4, ",ch_");
        import(lab, "stripe", csv);
        QVERIFY(lab.reaches(paid, "Completed"));
        QCOMPARE(lab.sql("select provider_reference from tekil.payment"), paid.member("providerReference"));
        QTRY_COMPARE_WITH_TIMEOUT(balances(lab) + openCases(lab), "clearing 0 fees 0 bank 0 suspense 0 "s, 20'000);
    }

    void stripesDisputeReachesTheLedgerAndTheApi()
    {
        ProviderLab lab;
        const std::string wallet = lab.openWallet();
        const Reply topUp = lab.pay("stripe", "30.00", ",\"creditAccountId\":" + wallet);
        const std::string dispute
            = R"("object":"dispute","id":"du_1","amount":2000,"reason":"fraudulent","livemode":false,)"
              R"("evidence_details":{"due_by":2000000000},"payment_intent":)"
              + quoteJson(topUp.member("providerReference"))
              + R"(,"balance_transactions":[{"id":"txn_1","amount":-2000,"fee":500,"currency":"try"})";
        QCOMPARE(lab.stripeEvent(dispute + R"(],"status":"needs_response")").status, 200);
        QTRY_COMPARE_WITH_TIMEOUT(balances(lab), "clearing 500 fees 500 bank 0 suspense 0 "s, 20'000);
        QCOMPARE(lab.refund(topUp, "10.01").status, 409);
        const Reply open = lab.get("/disputes/" + lab.sql("select dispute_id from tekil.dispute"));
        QCOMPARE(open.member("status") + " " + open.member("amount") + " " + open.member("reason") + " "
                     + open.member("evidenceDueAt") + " " + open.member("disputeUrl"),
                 "Open 20.00 fraudulent 2033-05-18T03:33:20.000000Z https://dashboard.stripe.com/test/disputes/du_1"s);
        QCOMPARE(lab.get("/disputes?status=Open&operationId=" + topUp.member("operationId")).body,
                 "{\"disputes\":[" + open.body + "],\"nextCursor\":null}");
        QCOMPARE(lab.get("/disputes?status=Won").body, R"({"disputes":[],"nextCursor":null})"s);
        QCOMPARE(lab.get("/disputes?status=won").status, 400);
        QCOMPARE(lab.stripeEvent(dispute + R"(,{"id":"txn_2","amount":2000,"fee":0,"currency":"try"}],"status":"won")")
                     .status,
                 200);
        QTRY_COMPARE_WITH_TIMEOUT(lab.available(wallet), "30.00"s, 20'000);
        lab.owner("update tekil.dispute set merchant_id = null");
        QCOMPARE(lab.get("/disputes/" + open.member("disputeId")).status, 404);
    }

    void aDashboardRefundInAnEventAndAReportIsOneRefund()
    {
        ProviderLab lab;
        const Reply paid = lab.pay("stripe", "100.00");
        QCOMPARE(lab.stripeEvent(R"("object":"refund","id":"re_x","amount":3000,"status":"succeeded","payment_intent":)"
                                 + quoteJson(paid.member("providerReference")))
                     .status,
                 200);
        QTRY_COMPARE_WITH_TIMEOUT(openCases(lab), "unexpected_refund 3000"s, 20'000);
        import(lab, "stripe", report({{paid, "refund,-30.00,0.00,-30.00"}}));
        QVERIFY(lab.becomes("select count(*) from tekil.reconciliation_case_fact", "2"));
        QCOMPARE(openCases(lab), "unexpected_refund 3000"s);
        QCOMPARE(lab.refund(paid, "70.00").status, 201);
    }

    void aChargebackDebitsTheCreditedAccountWhichOwesTheRest()
    {
        ProviderLab lab;
        const std::string wallet = lab.openWallet();
        const Reply sale = lab.pay("stripe", "20.00"),
                    topUp = lab.pay("stripe", "30.00", R"(,"creditAccountId":)" + wallet);
        QCOMPARE(lab.post(payment("12.00", "TRY", R"("provider":"wallet","accountId":)" + wallet), freshKey()).status,
                 201);
        const std::string disputes = report(
            {{sale, "dispute,-20.00,5.00,-25.00"}, {topUp, "dispute,-30.00,0.00,-30.00"}});
        import(lab, "stripe", disputes);
        import(lab, "stripe", disputes + "\n");
        QTRY_COMPARE_WITH_TIMEOUT(balances(lab), "clearing -500 fees 500 bank 0 suspense 0 "s, 20'000);
        QCOMPARE(lab.available(wallet), "0.00"s);
        QCOMPARE(lab.sql(ProviderLab::balanceOf("collection")), "1200"s);
        QCOMPARE(openCases(lab), "debt 1200"s);
        QCOMPARE(lab.judgeAll(), ""s);
        import(lab, "stripe", report({{topUp, "dispute_reversal,30.00,0.00,30.00"}}));
        QTRY_COMPARE_WITH_TIMEOUT(balances(lab), "clearing 2500 fees 500 bank 0 suspense 0 "s, 20'000);
        QCOMPARE(lab.available(wallet) + openCases(lab), "18.00"s);
        QCOMPARE(lab.judgeAll(), ""s);
    }
};

TEKIL_TEST(ClearingTest)

} // namespace

#include "clearing_test.moc"
