// An account pays what it can of a chargeback or a provider's refund, and owes the rest.
#include "tests/db/books/shop_books.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;

namespace {

class DebtsTest : public QObject {
    Q_OBJECT

    std::unique_ptr<ShopBooks> m_shop;
    Wanted m_paid;

private Q_SLOTS:
    void init()
    {
        m_shop = std::make_unique<ShopBooks>();
        m_paid = m_shop->topUp("A", 10'000);
        QCOMPARE(m_shop->spend(8'000), "done"s);
    }
    void cleanup() { QCOMPARE(m_shop->complaints(), ""s); }

    void aCustomerIsNotErasedWhileMoneyIsOwedOrInDoubt_data() // NOLINT(readability-identifier-naming): QTest's name
    {
        QTest::addColumn<QString>("naming");
        QTest::newRow("the wallet") << "update tekil.account set owner_name = 'C' where is_wallet; update "
                                       "tekil.payment set customer_id = 'other'";
        QTest::newRow("only its top-up") << "update tekil.payment set customer_id = 'C' where source = 'top_up'";
    }
    void aCustomerIsNotErasedWhileMoneyIsOwedOrInDoubt()
    {
        const QFETCH(QString, naming);
        m_shop->sql("update tekil.account set is_wallet = true, owner_name = null where account_id = " + m_shop->wallet
                    + "; " + naming.toStdString());
        const auto problem = [this] {
            return m_shop->sql("select problem ->> 'problem' from tekil.customer_erasure(1, 'C')");
        };
        m_shop->event(m_paid, "dispute_inquiry", "dp_1", "100.00");
        QCOMPARE(problem(), "open_dispute"s);
        m_shop->event(m_paid, "disputed", "dp_1", "100.00");
        QCOMPARE(problem(), "open_debt"s);
        m_shop->event(m_paid, "dispute_won", "dp_1", "100.00");
        QCOMPARE(problem(), ""s);
        QCOMPARE(m_shop->spend(2'000), "done"s);
        m_shop->strayEvent("refunded", "re_1", "10.00", m_paid.id.text());
        QCOMPARE(problem(), "open_case"s);
    }

    void theNextCreditsPayTheDebtFirst_data() // NOLINT(readability-identifier-naming): QTest's name
    {
        QTest::addColumn<QString>("mode");
        for (const char* mode : {"'plain', null", "'sharded', 4", "'append_only', null"})
            QTest::newRow(mode) << QString::fromLatin1(mode);
    }
    void theNextCreditsPayTheDebtFirst()
    {
        QFETCH(QString, mode);
        m_shop->sql("select tekil.set_posting_mode(gen_random_uuid(), " + m_shop->wallet + ", " + mode.toStdString()
                    + "::smallint, 'test')");
        m_shop->event(m_paid, "disputed", "D-1", "100.00");
        QCOMPARE(m_shop->walletHas() + "; " + m_shop->system(), "0/8000; receivable -8000"s);
        m_shop->topUp("B", 3'000);
        QCOMPARE(m_shop->walletHas() + " " + m_shop->openCases(), "0/5000 debt 5000"s);
        QCOMPARE(m_shop->spend(1), "insufficient"s);
        m_shop->topUp("C", 6'000);
        QCOMPARE(m_shop->walletHas() + "; " + m_shop->system() + m_shop->openCases(), "1000/0; clearing -9000"s);
    }

    void aSecondChargebackAddsToTheDebtAndAWinPaysIt()
    {
        m_shop->event(m_paid, "disputed", "D-1", "50.00");
        m_shop->event(m_paid, "disputed", "D-2", "40.00");
        QCOMPARE(m_shop->walletHas() + " " + m_shop->openCases(), "0/7000 debt 7000"s);
        m_shop->event(m_paid, "dispute_won", "D-1", "50.00");
        m_shop->event(m_paid, "dispute_won", "D-2", "40.00");
        QCOMPARE(m_shop->walletHas() + m_shop->openCases(), "2000/0"s);
    }

    void aReleasedReservationPaysTheDebt()
    {
        const Uuid refund = Uuid::next();
        QCOMPARE(ShopBooks::startWith(m_shop->engine, refund, m_paid.id, 2'000), "started"s);
        const std::int64_t epoch = m_shop->send(refund);
        m_shop->event(m_paid, "disputed", "D-1", "50.00");
        QCOMPARE(m_shop->walletHas(), "0/5000"s);
        QCOMPARE(m_shop->end(refund, epoch, {.proof = "declined"}), "done Failed"s);
        QCOMPARE(m_shop->walletHas(), "0/3000"s);
    }

    void aRefundAtTheProviderBecomesADebt()
    {
        m_shop->strayEvent("refunded", "re_1", "100.00", m_paid.id.text());
        QCOMPARE(m_shop->act("book_difference", m_shop->caseOf("unexpected_refund")), "executed"s);
        QCOMPARE(m_shop->previewed["warnings"_L1].toArray(), QJsonArray{u"creates_debt"_s});
        QCOMPARE(m_shop->walletHas() + "; " + m_shop->system(), "0/8000; receivable -8000"s);
    }

    void aWrittenOffDebtIsTakenBackFromAWin()
    {
        m_shop->event(m_paid, "disputed", "D-1", "100.00");
        QCOMPARE(m_shop->sql("select tekil.close_account(gen_random_uuid(), " + m_shop->wallet + ", 'test')"), "owes"s);
        QCOMPARE(m_shop->act("close_case", m_shop->caseOf("debt")), "object_state"s);
        QCOMPARE(m_shop->act("write_off", m_shop->caseOf("debt")), "executed"s);
        QCOMPARE(m_shop->walletHas() + "; " + m_shop->system() + m_shop->openCases(), "0/0; loss -8000"s);
        m_shop->event(m_paid, "dispute_won", "D-1", "100.00");
        QCOMPARE(m_shop->walletHas() + "; " + m_shop->system() + m_shop->openCases(), "2000/0; clearing -10000"s);
    }

    void verifyFindsAChangedDebt()
    {
        m_shop->event(m_paid, "disputed", "D-1", "100.00");
        m_shop->sql("update tekil.debt set owed_minor = owed_minor - 1");
        QCOMPARE(m_shop->failedChecks(), "debts"s);
        m_shop->sql("update tekil.debt set owed_minor = owed_minor + 1");
    }
};

TEKIL_TEST(DebtsTest)

} // namespace

#include "debts_test.moc"
