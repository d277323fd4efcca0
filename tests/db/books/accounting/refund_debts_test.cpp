// Which refunds may leave a debt, and which debts get a case.
#include "tests/db/books/accounting/shop_events.h"
#include "tests/support/test_main.h"

#include <QJsonArray>
#include <QTest>

using namespace tekil;
using namespace tekil::test;

namespace {

void passDays(const CardShop& shop, int days)
{
    shop.books.sql("update tekil.debt set case_due_at = case_due_at - interval '1 day' * " + std::to_string(days));
    shop.books.apply();
}

// A top-up of 500.00 that the provider has paid out to the shop, less its fee.
void payOutTopUp(CardShop& shop)
{
    shop.beOwnShop();
    shop.sell("top-up", 50'000, R"(,"creditAccountId":)" + shop.wallet);
    shop.report({{"charge", 50'000, 1'500, "pi_top-up"}, {"payout", -48'500, 0, "po_550011"}});
}

class RefundDebtsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void anApprovedReversalMayLeaveADebt()
    {
        Treasury tekil;
        CardShop shop(tekil);
        shop.bePlatform();
        const OperationPtr sale = shop.sell("a", 10'000);
        shop.report({{"charge", 10'000, 300, "pi_a"}});
        QCOMPARE(shop.refund(sale, 10'000, "re_1"), "Failed"s);
        QCOMPARE(shop.books.act("reverse_payment", sale->id.text()), "executing"s);
        QCOMPARE(shop.books.previewed["warnings"_L1].toArray(), QJsonArray{u"creates_debt"_s});
        QCOMPARE(shop.balance() + shop.books.failedChecks(), "0.00 3.00 0.00"s);
        QCOMPARE(shop.books.sql("select coalesce(tekil.send_obstacle('refund', refund_id), 'none') from tekil.refund "
                                "where status = 'Processing'"),
                 "none"s);
    }

    void aFullRefundTakesWhatIsLeftAtItsAccept_data() // NOLINT(readability-identifier-naming): QTest's name
    {
        QTest::addColumn<int>("otherMinor");
        QTest::addColumn<bool>("otherFails");
        QTest::addColumn<std::string>("expected");
        QTest::newRow("another is accepted in between") << 1'000 << false << "Processing 90.00 9000"s;
        QTest::newRow("another fails in between") << 1'000 << true << "Processing 100.00 10000"s;
        QTest::newRow("another takes everything") << 10'000 << false << "refused"s;
    }
    void aFullRefundTakesWhatIsLeftAtItsAccept()
    {
        const QFETCH(int, otherMinor);
        const QFETCH(bool, otherFails);
        const QFETCH(std::string, expected);
        Treasury tekil;
        const OperationPtr other = tekil.make(OperationKind::Refund, "other", decimalFromMinor(otherMinor, 2));
        if (otherFails)
            tekil.accepted(other);
        const OperationPtr full = tekil.followUp(
            {tekil.books.merchant, "full", tekil.books.paid.id, payments::RefundRequest()});
        tekil.context.inFlight.add(full);
        tekil.run<operations::ClaimStep>(full);
        if (otherFails)
            tekil.finish(other, Treasury::outcomeOf(*other, "declined"));
        else
            tekil.accepted(other);
        tekil.run<operations::AcceptStep>(full);
        if (!full->isAccepted()) {
            QCOMPARE("refused"s, expected);
            QCOMPARE(tekil.response.error.code, ErrorCode::RefundExceeds);
            return;
        }
        tekil.run<operations::AcceptStep>(full); // as after a commit in doubt
        QCOMPARE(tekil.stateOf(*full) + " " + full->subject().amount.decimal() + " "
                     + tekil.books.sql("select amount_minor from tekil.refund where merchant_key = 'full'")
                     + tekil.books.failedChecks(),
                 expected);
    }

    void unspentWalletsOpenNoCase_data() // NOLINT(readability-identifier-naming): QTest's name
    {
        QTest::addColumn<bool>("isWallet");
        QTest::newRow("opened over the API") << true;
        QTest::newRow("opened by operators") << false;
    }
    void unspentWalletsOpenNoCase()
    {
        const QFETCH(bool, isWallet);
        Treasury tekil;
        CardShop shop(tekil);
        if (isWallet)
            shop.books.sql("update tekil.account set is_wallet = true where account_id = " + shop.wallet);
        shop.sell("a", 1'000);
        QCOMPARE(shop.withdraw(1'000), "Completed"s); // so that a payout's debt is due at once
        payOutTopUp(shop);
        QCOMPARE(shop.books.openCases(), ""s);
        passDays(shop, 15);
        passDays(shop, 15);
        QCOMPARE(shop.books.openCases() + shop.books.failedChecks(), ""s);
        QVERIFY(shop.transfer(shop.wallet, shop.collection, 50'000));
        QCOMPARE(shop.balance(), "0.00 0.00 0.00"s);
    }

    void aDisputeThatWalletsCoveredStillReversesItsWriteOff()
    {
        Treasury tekil;
        CardShop shop(tekil);
        shop.beOwnShop();
        const std::array sales{shop.sell("a", 10'000), shop.sell("b", 10'000)};
        shop.report(
            {{"charge", 10'000, 0, "pi_a"}, {"charge", 10'000, 0, "pi_b"}, {"payout", -20'000, 0, "po_550010"}});
        shop.sell("top-up", 50'000, R"(,"creditAccountId":)" + shop.wallet);
        dispute(shop, sales[0], "disputed");
        passDays(shop, 1);
        shop.report({{"charge", 50'000, 0, "pi_top-up"}, {"payout", -50'000, 0, "po_550011"}});
        dispute(shop, sales[1], "disputed");
        QCOMPARE(shop.books.act("write_off", shop.books.caseOf("debt")), "executed"s);
        for (const OperationPtr& sale : sales)
            dispute(shop, sale, "dispute_won");
        QCOMPARE(shop.balance() + shop.books.failedChecks(), "0.00 500.00 0.00"s);
    }

    void onlyTheDebtBeyondTheWalletsIsWrittenOff()
    {
        Treasury tekil;
        CardShop shop(tekil);
        payOutTopUp(shop);
        passDays(shop, 15);
        QCOMPARE(shop.withdraw(2'000, shop.wallet), "Completed"s); // with the operator's money
        passDays(shop, 1);
        passDays(shop, 13);
        QCOMPARE(shop.books.openCases(), ""s);
        passDays(shop, 1);
        QCOMPARE(shop.books.openCases(), "debt 2000"s);
        QVERIFY(shop.transfer(shop.wallet, shop.collection, 8'000));
        QCOMPARE(shop.books.openCases(), "debt 2000"s);
        QCOMPARE(shop.books.act("write_off", shop.books.caseOf("debt")), "executed"s);
        passDays(shop, 15);
        QCOMPARE(shop.balance() + shop.books.openCases() + shop.books.failedChecks(), "0.00 400.00 0.00"s);
    }
};

} // namespace

TEKIL_TEST(RefundDebtsTest)
#include "refund_debts_test.moc"
