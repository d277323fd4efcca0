// Payouts that have no net amount, shrink, fail or are negative.
#include "tests/db/reconciliation/bank_account.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::reconciliation;
using namespace tekil::test;

namespace {

const std::string kPos = "Üye İşyeri No;İşlem Tarihi;Valör Tarihi;İşlem Tipi;Sipariş No;Tutar";
const std::string kSale = "6600123;01.04.2026 10:00;02.04.2026;Satış;1;100,00";

std::string fee(const std::string& amount)
{
    return kPos + "\n6600123;01.04.2026 23:00;02.04.2026;Ücret;;" + amount + "\n";
}

std::string balanceRow(const std::string& id, const std::string& category, const std::string& amount,
                       const std::string& source = "po_8Hx40Wq2")
{
    return "balance_transaction_id,created_utc,available_on_utc,currency,gross,fee,net,reporting_category,source_id\n"
           + id + ",2026-04-01 02:00:00,2026-04-02 00:00:00,try," + amount + ",0.00," + amount + "," + category + ","
           + source + "\n";
}

std::string statusRow(const std::string& status)
{
    return "payout_id,effective_at_utc,currency,gross,reporting_category,balance_transaction_id,"
           "payout_expected_arrival_date,payout_status\npo_8Hx40Wq2,2026-04-01 02:00:00,try,64.00,payout,txn_1,"
           "2026-04-02 00:00:00,"
           + status + "\n";
}

std::string debitOf(const std::string& amount, const std::string& text)
{
    return "İşlem Tarihi;Açıklama;Borç;Alacak\n06.04.2026;" + text + ";" + amount + ";\n";
}

std::string payoutStates(const SettlementBooks& books)
{
    return books.sql("select string_agg(amount_minor || ' ' || state, ', ' order by amount_minor) from console.payout");
}

} // namespace

class PayoutChangesTest : public QObject {
    Q_OBJECT

    std::unique_ptr<SettlementBooks> m_books;

    std::string after(const std::vector<std::string>& files)
    {
        for (const std::string& file : files) {
            m_books->import(file);
            m_books->apply();
        }
        return payoutStates(*m_books);
    }

private Q_SLOTS:
    void init() { m_books = std::make_unique<SettlementBooks>(); }
    void cleanup() { QCOMPARE(m_books->complaints(), std::string()); }

    void withoutANetColumnItIsGrossLessFees()
    {
        QCOMPARE(after({kPos + ";Komisyon\n" + kSale + ";2,50\n"}), "9750 late");
        QCOMPARE(after({kPos + ";Komisyon;Net Tutar\n" + kSale + ";2,50;97,50\n"}), "9750 late");
    }
    void anExportThatAddsTheFeeLowersIt()
    {
        QCOMPARE(after({kPos + "\n" + kSale + "\n"}), "10000 late");
        QCOMPARE(after({kPos + ";Komisyon\n" + kSale + ";2,50\n"}), "9750 late");
    }
    void aLaterFeeLowersIt()
    {
        QCOMPARE(after({kPos + "\n" + kSale + "\n", fee("12,00")}), "8800 late");
        QCOMPARE(after({statementOf({{"02.04.2026", "POS 6600123", 8'800}})}), "8800 arrived");
    }
    void soDoesAnEarlierOne() { QCOMPARE(after({fee("12,00"), kPos + "\n" + kSale + "\n"}), "8800 late"); }
    void aFeeMayLeaveNothing()
    {
        QCOMPARE(after({kPos + "\n" + kSale + "\n", fee("100,00")}), "0 offset");
        QCOMPARE(m_books->count("awaited_payout"), "0");
    }
    void aFeeAfterTheDepositIsADebit()
    {
        after({kPos + "\n" + kSale + "\n", statementOf({{"02.04.2026", "POS 6600123", 10'000}})});
        QCOMPARE(after({fee("12,00")}), "-1200 late, 10000 arrived");
        QCOMPARE(after({debitOf("12,00", "POS 6600123")}), "-1200 arrived, 10000 arrived");
    }
    void aHeldFeeWaitsForItsRelease()
    {
        after({kPos + "\n" + kSale + "\n"});
        m_books->import(fee("12,00"), {.hold = true});
        QCOMPARE(payoutStates(*m_books), "-1200 held, 10000 late");
        QVERIFY(m_books->import(fee("12,00"), {.channel = Channel::Folder}).released);
        QCOMPARE(payoutStates(*m_books), "8800 late");
    }

    void aFailureEndsTheWait_data() // NOLINT(readability-identifier-naming): QTest's name
    {
        QTest::addColumn<QString>("first");
        QTest::addColumn<QString>("second");
        const auto row = [](const char* name, const std::string& first, const std::string& second) {
            QTest::newRow(name) << QString::fromStdString(first) << QString::fromStdString(second);
        };
        const std::string paid = balanceRow("txn_1", "payout", "-64.00");
        row("a reversal", paid, balanceRow("txn_2", "payout_reversal", "64.00"));
        row("a reversal first", balanceRow("txn_2", "payout_reversal", "64.00"), paid);
        row("a reversal without an id", paid, balanceRow("txn_2", "payout_reversal", "64.00", ""));
        row("a status", statusRow("in_transit"), statusRow("failed"));
        row("a status first", statusRow("canceled"), paid);
    }
    void aFailureEndsTheWait()
    {
        QFETCH(const QString, first);
        QFETCH(const QString, second);
        QCOMPARE(after({first.toStdString(), second.toStdString()}), "6400 failed");
        QCOMPARE(m_books->count("awaited_payout") + m_books->cases(), "0");
    }
    void aPayoutThatArrivedIsACaseUntilTheBankReturnsIt()
    {
        after({statusRow("paid"), statementOf({{"02.04.2026", "STRIPE po_8Hx40Wq2", 6'400}})});
        QCOMPARE(after({statusRow("failed")}), "6400 over");
        QCOMPARE(m_books->cases(), "payout_over");
        QCOMPARE(after({debitOf("64,00", "IADE po_8Hx40Wq2")}), "6400 failed");
        QCOMPARE(m_books->cases(), "");
    }

    void aNegativePayoutIsMatchedToOneDebit()
    {
        after({debitOf("64,00", "STRIPE po_8Hx40Wq2"), debitOf("64,00", "STRIPE po_8Hx40Wq2 talimat 550031")});
        QCOMPARE(m_books->count("open_debit"), "1");
        QCOMPARE(after({balanceRow("txn_1", "payout", "64.00")}), "-6400 arrived");
        QCOMPARE(m_books->count("open_debit"), "0");
    }
    void aDebitWithoutAReferenceIsOnlyProposed()
    {
        QCOMPARE(after({balanceRow("txn_1", "payout", "64.00"), debitOf("64,00", "Talimat")}), "-6400 late");
        QCOMPARE(m_books->sql("select (tekil.look_at_arrival(object_id, '{}')).amount_minor || ' ' || state "
                              "from console.settlement_proposal"),
                 "6400 proposed");
    }
};

TEKIL_TEST(PayoutChangesTest)
#include "payout_changes_test.moc"
