// Rows with a reserve, a trace id or a converted amount, and Stripe's balance history beside its other reports.
#include "core/reconciliation/fetch/iyzico_source.h"
#include "tests/db/reconciliation/settlement_books.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;

class ProviderRowsTest : public QObject {
    Q_OBJECT

    std::unique_ptr<SettlementBooks> m_books;
    const std::string m_balance = "balance_transaction_id,reporting_category,source_id,gross,net,currency,created_utc";

    std::string stored(const std::string& columns) const
    {
        return m_books->sql("select string_agg(concat_ws(' ', " + columns
                            + "), ', ' order by line_id) from tekil.settlement_line");
    }

private Q_SLOTS:
    void init() { m_books = std::make_unique<SettlementBooks>(); }
    void cleanup() { QCOMPARE(m_books->complaints(), std::string()); }

    void aFetchedBlockageIsAReserve()
    {
        const std::string row
            = R"({"transactionDate":"2026-04-02 10:00:00","transactionType":"PAYMENT","paidPrice":80,)"
              R"("transactionCurrency":"TRY","iyzicoFee":0.5,"iyzicoCommission":1.5,"merchantPayoutAmount":)";
        const std::string page
            = R"({"status":"success","totalPageCount":1,"transactions":[)" + row + R"(78,"paymentId":1},)" + row
              + R"(70,"paymentId":2},)" + row
              + R"(74,"paymentId":3,"blockageRateAmountMerchant":4,"blockageResolvedDate":"2026-04-16 00:00:00"}]})";
        std::string csv;
        const auto keep = [&csv](const fetch::Batch& batch) {
            csv = batch.header;
            for (const std::string& line : batch.rows)
                csv += line;
            return Result<void>();
        };
        must(fetch::fetchIyzico(
            {.get = [&](const http::OutRequest&) { return parseJson(page); }, .import = keep, .isFetched = {}}, {}));
        m_books->import(csv);
        QCOMPARE(stored("fee_minor, other_refs ->> 'reserveMinor', other_refs ->> 'reserveUntil'"),
                 "200, 200 800, 200 400 2026-04-16");
    }

    void aMissingGrossAmountIncludesTheReserve()
    {
        m_books->import("transactionDate,transactionType,paymentId,paidPrice,iyziCommissionFee,merchantPayoutAmount,"
                        "blockageRateAmountMerchant\n2026-04-02,auth,1,,2,70,8\n");
        QCOMPARE(stored("amount_minor"), "8000");
    }

    void aConvertedChargeNeedsTheCustomersAmount()
    {
        const std::string header = m_balance + ",payment_metadata[operation_id]";
        const std::string row = "\ntxn_1,charge,ch_1,2.00,2.00,eur,2026-04-02,"
                                + m_books->unknown("88", 7'400).id.text();
        const auto refused = m_books->tryImport(header + row + "\n");
        QVERIFY(!refused);
        QCOMPARE(refused.error().detail,
                 "line 2: the row is in EUR, but its payment is in TRY; export the file again with the columns "
                 "\"customer_facing_amount\", \"customer_facing_currency\"");
        m_books->import(header + ",customer_facing_amount,customer_facing_currency" + row + ",74.00,try\n");
        QCOMPARE(m_books->apply(), "1 charged");
    }

    void theBalanceHistoryRepeatsAndReversesAPayout()
    {
        m_books->import(m_balance + ",trace_id\ntxn_1,payout,po_1,-9.00,-9.00,try,2026-04-02 08:00:41,T55012\n");
        QCOMPARE(m_books->count("open_payout"), "1");
        m_books->import("id,Type,Source,Amount,Net,Currency,Created (UTC)\n"
                        "txn_1,payout,po_1,-9.00,-9.00,try,2026-04-02 08:00\n"
                        "txn_2,payout_failure,po_1,9.00,9.00,try,2026-04-03 08:00\n");
        m_books->apply();
        QCOMPARE(stored("provider_type, other_refs ->> 'trace'"), "payout T55012, payout_failure");
        QCOMPARE(m_books->count("open_payout") + m_books->cases(), "0");
    }

    void aDeclineInATitleCompletesNoPayment()
    {
        m_books->unknown("88", 3'700);
        m_books->import(
            "Geri Çevrilen İşlemler\nİşlem Tarihi;İşlem Tipi;Sipariş No;Tutar\n02.04.2026;Satış;88;37,00\n");
        QCOMPARE(m_books->apply(), "1 unconfirmed_line");
    }
};

TEKIL_TEST(ProviderRowsTest)
#include "provider_rows_test.moc"
