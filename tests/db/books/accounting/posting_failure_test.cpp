// A file or payout that cannot be posted raises an alarm, and delays only its own provider.
#include "tests/db/books/accounting/card_shop.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;

class PostingFailureTest : public QObject {
    Q_OBJECT

    static void refuse(const CardShop& shop, int amountMinor)
    {
        shop.books.sql("alter table tekil.settlement_posting add constraint refused check (amount_minor <> "
                       + std::to_string(amountMinor) + ")");
    }
    static void retry(const CardShop& shop)
    {
        shop.books.sql("update tekil.posting_failure set retry_at = now()");
        shop.books.apply();
    }
    static std::string alarm(const CardShop& shop)
    {
        return shop.books.sql("select max(subject || ' ' || tekil.condition_cause(kind, subject)) from "
                              "tekil.alarm_conditions(now()) where kind = 'posting_failing'");
    }

private Q_SLOTS:
    void otherProvidersGoOnAndTheFileIsPostedOnceLater()
    {
        Treasury tekil;
        CardShop shop(tekil);
        CardShop other(tekil);
        shop.bePlatform();
        other.bePlatform();
        shop.sell("a", 10'000);
        other.sell("b", 10'000);
        refuse(shop, 1'300);
        shop.import(CardShop::kReportHeader + shop.rowText({"charge", 10'000, 300, "pi_a"}));
        shop.report({{"fee", -1'300}});
        other.report({{"charge", 10'000, 200, "pi_b"}});
        QCOMPARE(shop.balance() + " " + other.balance(), "97.00 0.00 0.00 98.00 0.00 98.00");
        retry(shop);
        QVERIFY2(alarm(shop).starts_with(shop.provider) && alarm(shop).ends_with("\"refused\""), alarm(shop).c_str());
        shop.books.sql("alter table tekil.settlement_posting drop constraint refused");
        retry(shop);
        QCOMPARE(alarm(shop) + shop.balance() + shop.books.failedChecks(), "84.00 0.00 84.00");
    }

    void aVoidEndsTheFailure_data()
    {
        QTest::addColumn<QString>("category");
        for (const char* category : {"fee", "payout"})
            QTest::newRow(category) << category;
    }
    void aVoidEndsTheFailure()
    {
        QFETCH(QString, category);
        Treasury tekil;
        CardShop shop(tekil);
        shop.beOwnShop();
        shop.sell("a", 10'000);
        refuse(shop, 1'300);
        const std::string wrong = shop.report({{category.toStdString(), -1'300, 0, "po_550011"}});
        shop.report({{"charge", 10'000, 300, "pi_a"}});
        retry(shop);
        retry(shop);
        QVERIFY(!alarm(shop).empty());
        QCOMPARE(shop.books.act("void_settlement", wrong), "executed");
        QCOMPARE(alarm(shop) + shop.balance() + shop.books.failedChecks(), "97.00 0.00 97.00");
    }
};

TEKIL_TEST(PostingFailureTest)
#include "posting_failure_test.moc"
