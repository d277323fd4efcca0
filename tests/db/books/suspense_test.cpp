// Every suspense entry has a case, and move_suspense empties it.
#include "tests/db/books/shop_books.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;

namespace {

class SuspenseTest : public QObject {
    Q_OBJECT

    std::unique_ptr<ShopBooks> m_shop;

    void bookStrayCharge()
    {
        m_shop->strayEvent("captured", "X-1", "25.00");
        QCOMPARE(m_shop->act("book_difference", m_shop->caseOf("unexpected_charge")), "executed"s);
        QCOMPARE(m_shop->openCases(), "suspense 2500"s);
    }
    std::string move(const std::string& account, std::optional<std::int64_t> amountMinor = {})
    {
        return m_shop->act("move_suspense", m_shop->caseOf("suspense"),
                           account.empty() ? "" : ",\"accountId\":" + account, amountMinor);
    }
    Wanted spentTopUpOfAClosedWallet()
    {
        const Wanted paid = m_shop->topUp("A", 4'000);
        m_shop->spend(4'000);
        m_shop->closeWallet();
        return paid;
    }

private Q_SLOTS:
    void init() { m_shop = std::make_unique<ShopBooks>(); }
    void cleanup() { QCOMPARE(m_shop->complaints(), ""s); }

    void aCaseIsEmptiedInPartsToAnAccountAndToLoss()
    {
        bookStrayCharge();
        QCOMPARE(m_shop->act("close_case", m_shop->caseOf("suspense")), "object_state"s);
        QCOMPARE(move(m_shop->wallet, 2'501), "exceeds"s);
        QCOMPARE(move("999"), "account_unusable"s);
        QCOMPARE(move(m_shop->sql("select account_id from tekil.account where purpose = 'clearing'")),
                 "account_unusable"s);
        QCOMPARE(move(m_shop->wallet, 2'000), "executed"s);
        QCOMPARE(m_shop->walletHas() + " " + m_shop->openCases(), "2000/0 suspense 500"s);
        QCOMPARE(move({}), "executed"s);
        QCOMPARE(m_shop->system() + m_shop->openCases(), "clearing -2500, loss 500"s);
    }

    void aCreditToAClosedAccountHasACase()
    {
        const Wanted unknown = m_shop->topUp("A", 1'515, "unknown");
        m_shop->closeWallet();
        m_shop->report(ShopBooks::row(1, "charge", unknown, 1'515));
        QCOMPARE(m_shop->openCases(), "suspense 1515"s);
        QCOMPARE(move(m_shop->wallet), "account_unusable"s);
        QCOMPARE(move(std::to_string(m_shop->account)), "executed"s);
        QCOMPARE(m_shop->system() + m_shop->openCases(), "clearing -1515"s);
    }

    void aWinOffsetsTheChargebackOfAClosedAccount()
    {
        const Wanted paid = spentTopUpOfAClosedWallet();
        m_shop->event(paid, "disputed", "D-1", "40.00");
        QCOMPARE(m_shop->system() + "; " + m_shop->openCases(), "suspense -4000; suspense 4000"s);
        m_shop->event(paid, "dispute_won", "D-1", "40.00");
        QCOMPARE(m_shop->system() + m_shop->openCases(), "clearing -4000"s);
    }

    void aDebitIsChargedToTheNamedAccount()
    {
        m_shop->event(spentTopUpOfAClosedWallet(), "disputed", "D-1", "40.00");
        const std::string other = std::to_string(openCustomerAccount(m_shop->owner, "TRY", "Another wallet"));
        QCOMPARE(move(other), "executed"s);
        QCOMPARE(m_shop->system() + "; " + m_shop->openCases(), "receivable -4000; debt 4000"s);
    }

    void verifyFindsACaseThatDiffersFromSuspense()
    {
        bookStrayCharge();
        const std::string update = "update tekil.reconciliation_case set ", which = " where kind = 'suspense'";
        m_shop->sql(update + "state = 'resolved', resolved_at = now()" + which);
        QCOMPARE(m_shop->failedChecks(), "suspense"s);
        m_shop->sql(update + "state = 'open', resolved_at = null, at_risk_minor = 2499" + which);
        QCOMPARE(m_shop->failedChecks(), "suspense"s);
        m_shop->sql(update + "at_risk_minor = 2500" + which);
    }
};

TEKIL_TEST(SuspenseTest)

} // namespace

#include "suspense_test.moc"
