// A provider's clearing balance is its open items at every step, and returns to zero.
#include "tests/db/reconciliation/bank_account.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::reconciliation;
using namespace tekil::test;

class ClearingTest : public QObject {
    Q_OBJECT

    std::unique_ptr<Books> m_books;
    int m_rows = 0;

    // A token payment with the reference "pi_" and the invoice.
    void pay(const std::string& invoice, std::int64_t amountMinor)
    {
        const Wanted wanted{.key = "key-" + invoice, .invoice = invoice, .amountMinor = amountMinor};
        m_books->claim({wanted});
        m_books->sql(R"(update tekil.idempotency_record set account_id = null, payment_method = '{"token":"t"}' )"
                     "where operation_id = '"
                     + wanted.id.text() + "'");
        m_books->accept({wanted});
        m_books->openAttempt(wanted.id);
        QCOMPARE(m_books->finish({.id = wanted.id, .proof = "captured", .reference = "pi_" + invoice}), "done");
    }
    void apply()
    {
        while (must(applyConsequences(m_books->engine, m_books->instance)).more) {}
    }
    void load(const std::string& content, const std::string& name)
    {
        QCOMPARE(must(importInto(*m_books, content, {.name = name})).state, ImportState::Imported);
        apply();
    }
    // Each row is "category,gross,fee,net,source,order".
    void report(const std::vector<std::string>& rows, const std::string& name = "report.csv")
    {
        std::string csv = "balance_transaction_id,created_utc,currency,reporting_category,gross,fee,net,source_id,"
                          "payment_metadata[order_id]\n";
        for (const std::string& row : rows)
            csv += "txn_" + std::to_string(++m_rows) + ",2026-04-01 10:00:00,try," + row + "\n";
        load(csv, name);
    }
    // `amounts` is "debit;credit".
    void statement(const std::string& text, const std::string& amounts)
    {
        load("İşlem Tarihi;Açıklama;Borç;Alacak\n02.04.2026;" + text + ";" + amounts + "\n", "statement.csv");
    }
    std::string failedChecks() const
    {
        return m_books->sql(
            "select string_agg(distinct check_name, ', ') from tekil.verify() where subject is not null");
    }
    // The open items, and the checks of verify that fail.
    std::string items() const
    {
        return m_books->sql("select string_agg(concat_ws(' ', kind, reference, amount_minor), ', ' order by kind, "
                            "reference) from console.clearing_item")
               + failedChecks();
    }
    std::string balances() const
    {
        return m_books->sql("select string_agg(purpose || ' ' || available_minor, ', ' order by purpose) from "
                            "tekil.account where kind = 'system' and purpose <> 'funding' and available_minor <> 0");
    }

private Q_SLOTS:
    void init()
    {
        m_books = std::make_unique<Books>(1'000);
        m_books->sql("update tekil.provider set kind = 'stripe', can_idempotent = true, can_inquiry = true");
        pay("a", 8'000);
    }

    void aChargeMovesThroughTheItemsToTheBank()
    {
        QCOMPARE(items(), "charge a 8000");
        apply();
        QCOMPARE(items(), "charge a 8000");
        QCOMPARE(m_books->sql("select count(*) from tekil.clearing_change"), "0");
        pay("b", 3'000);
        report({"charge,80.00,2.00,78.00,pi_a,a"}, "monday.csv");
        QCOMPARE(items(), "charge b 3000, reported monday.csv 7800");
        report({"charge,30.00,1.00,29.00,pi_b,b", "payout,-78.00,0.00,-78.00,po_550011,"}, "tuesday.csv");
        QCOMPARE(items(), "payout po_550011 7800, reported tuesday.csv 2900");
        statement("STRIPE po_550011", ";70,00");
        QCOMPARE(items(), "payout_difference po_550011 800, reported tuesday.csv 2900");
        statement("STRIPE po_550011", ";8,00");
        QCOMPARE(items(), "reported tuesday.csv 2900");
        QCOMPARE(m_books->sql("select count(*) from tekil.clearing_open_item"), "0");
    }

    void feesArePostedWhilePayoutMatchingFails()
    {
        must(importInto(*m_books,
                        "balance_transaction_id,created_utc,currency,reporting_category,gross,fee,net,source_id\n"
                        "txn_a,2026-04-01 10:00:00,try,charge,80.00,2.00,78.00,pi_a\n"));
        m_books->sql("revoke execute on function tekil.match_payouts from tekil_engine");
        const auto applied = applyConsequences(m_books->engine, m_books->instance);
        m_books->sql("grant execute on function tekil.match_payouts to tekil_engine");
        QVERIFY(!applied);
        QCOMPARE(applied.error().code, ErrorCode::PermissionDenied);
        QCOMPARE(balances(), "clearing 7800, fees 200");
    }

    void adjustmentsAndReservesArePosted()
    {
        report({"charge,80.00,2.00,78.00,pi_a,a", "other_adjustment,-5.00,0.50,-5.50,,",
                "risk_reserved_funds,-20.00,0.00,-20.00,,", "payout,-52.50,0.00,-52.50,po_550011,"});
        statement("STRIPE po_550011", ";52,50");
        QCOMPARE(items() + balances(), "adjustments 500, bank 5250, fees 250, reserve 2000");
        report({"risk_reserved_funds,20.00,0.00,20.00,,"});
        QCOMPARE(items(), "reported report.csv 2000");
    }

    void aNegativePayoutCoversAChargeback()
    {
        report({"charge,80.00,2.00,78.00,pi_a,a", "payout,-78.00,0.00,-78.00,po_550011,"});
        statement("STRIPE po_550011", ";78,00");
        report({"dispute,-80.00,15.00,-95.00,dp_1,a"}, "dispute.csv");
        QCOMPARE(items(), "reported dispute.csv -9500");
        report({"payout,95.00,0.00,95.00,po_550012,"});
        QCOMPARE(items(), "payout po_550012 -9500");
        statement("STRIPE po_550012", "95,00;");
        QCOMPARE(items() + balances(), "bank -1700, fees 1700");
    }

    void aReturnedPayoutIsPostedBack()
    {
        report({"charge,80.00,2.00,78.00,pi_a,a", "payout,-78.00,0.00,-78.00,po_550011,"}, "first.csv");
        statement("STRIPE po_550011", ";78,00");
        report({"payout_reversal,78.00,0.00,78.00,po_550011,"});
        QCOMPARE(items(), "payout_difference po_550011 -7800, reported first.csv 7800");
        statement("IADE po_550011", "78,00;");
        QCOMPARE(balances(), "clearing 7800, fees 200");
        report({"payout,-78.00,0.00,-78.00,po_550012,"});
        statement("STRIPE po_550012", ";78,00");
        QCOMPARE(items() + balances(), "bank 7800, fees 200");
    }

    void linesAndPayoutsThatTheLedgerLacksAreItems()
    {
        report({"charge,12.00,0.00,12.00,ch_other,", "payout,-50.00,0.00,-50.00,po_550011,"});
        QCOMPARE(items(),
                 "charge a 8000, payout po_550011 5000, unmatched_line ch_other -1200, unreported_payout -3800");
    }

    void anUnmatchedChargeAndItsRefundCancelOut()
    {
        report({"charge,12.00,0.00,12.00,ch_other,", "refund,-12.00,0.00,-12.00,ch_other,"});
        QCOMPARE(items(), "charge a 8000");
    }

    void aRepeatedLineSettlesItsChargeOnce()
    {
        report({"charge,80.00,2.00,78.00,pi_a,a"});
        load("İşlem Tarihi;İşlem Tipi;Sipariş No;İşlem No;Tutar\n01.04.2026 13:00;Satış;a;pi_a;80,00\n", "again.csv");
        QCOMPARE(items(), "reported report.csv 7800");
    }

    // The migration leaves the lines of an earlier release like this.
    void linesOfAnEarlierReleaseArePostedOnce()
    {
        must(importInto(*m_books, "balance_transaction_id,created_utc,currency,reporting_category,gross,"
                                  "fee,net\ntxn_1,2026-04-01 10:00:00,try,other_adjustment,-5.00,0.50,-5.50\n"));
        m_books->sql("select tekil.post_settlement(provider_id, tekil.note_lines(f, array(select line_id from "
                     "tekil.settlement_line), tekil.owners_of_lines(provider_id, '{}')), 'engine') from "
                     "tekil.settlement_file f");
        for (int pass = 0; pass < 2; ++pass) {
            m_books->sql("update tekil.settlement_file set cleared_line = 0");
            apply();
            QCOMPARE(failedChecks() + balances(), "adjustments 500, clearing 7450, fees 50");
        }
    }

    void verifyFindsABalanceThatItsItemsDoNotExplain()
    {
        apply();
        m_books->sql("update tekil.clearing_open_item set amount_minor = amount_minor - 1");
        QCOMPARE(failedChecks(), "clearing");
    }
};

TEKIL_TEST(ClearingTest)
#include "clearing_test.moc"
