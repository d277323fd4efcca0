// An event that Tekil has acknowledged stops the money that it takes from leaving, even before it is applied.
#include "tests/db/books/accounting/shop_events.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;

namespace {

std::string nextStep(Treasury& tekil, const OperationPtr& operation)
{
    using operations::Stage;
    const Stage next = tekil.run<operations::AttemptStep>(operation);
    if (next != Stage::Finish)
        return next == Stage::Call ? "sent" : next == Stage::Retry ? "waits" : "other";
    tekil.run<operations::FinishStep>(operation);
    return tekil.stateOf(*operation);
}

class WaitingEventsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void outgoingMoneyWaitsForAnEarlierEvent_data() // NOLINT(readability-identifier-naming): QTest's name
    {
        QTest::addColumn<QString>("event");
        QTest::addColumn<QString>("outgoing");
        for (const char* event : {"dispute", "dispute of a charge id", "panel refund"})
            for (const char* outgoing : {"refund", "withdrawal", "seller's withdrawal"})
                QTest::addRow("%s, %s", event, outgoing) << QString::fromLatin1(event) << QString::fromLatin1(outgoing);
    }
    void outgoingMoneyWaitsForAnEarlierEvent()
    {
        const QFETCH(QString, event);
        const QFETCH(QString, outgoing);
        Treasury tekil;
        CardShop shop(tekil);
        const OperationPtr sale = shop.sell("a", 10'000);
        const bool isOfSeller = outgoing.startsWith(u"seller");
        if (isOfSeller) {
            shop.bePlatform();
            shop.report({{"charge", 10'000, 0, "pi_a"}});
            QVERIFY(shop.transfer(shop.collection, shop.wallet, 10'000));
        }
        const std::string id = event == u"dispute" ? acknowledge(shop, disputeOf(sale, "disputed"), sale->id)
                               : event == u"panel refund"
                                   ? acknowledge(shop, panelRefundOf(sale, "re_1", "100.00"), sale->id)
                                   : acknowledge(shop, R"("status":"disputed","providerReference":"pi_a")", {});
        const OperationPtr operation = tekil.accepted(
            outgoing == u"refund" ? tekil.followUp({shop.id, "refund", sale->id, payments::RefundRequest()})
                                  : shop.withdrawal(10'000, isOfSeller ? shop.wallet : shop.collection));
        QCOMPARE(nextStep(tekil, operation), "waits"s);
        applyEvent(shop, id);
        QCOMPARE(nextStep(tekil, operation) + shop.books.failedChecks(), "Failed"s);
    }

    void otherEventsDelayNothing()
    {
        Treasury tekil;
        CardShop shop(tekil), other(tekil, {}, shop.provider);
        const OperationPtr sale = shop.sell("a", 10'000), foreign = other.sell("b", 10'000);
        acknowledge(other, disputeOf(foreign, "disputed"), foreign->id);
        acknowledge(shop, disputeOf(sale, "disputed"), sale->id);
        shop.books.sql("update tekil.provider_event set tries = 8 where subject_id = " + test::quoted(sale->id.text()));
        const OperationPtr withdrawal = tekil.accepted(shop.withdrawal(1'000));
        acknowledge(shop, panelRefundOf(sale, "re_1", "1.00"), sale->id);
        QCOMPARE(nextStep(tekil, withdrawal), "sent"s);
    }

    void anEventThatIsRedeliveredAfterAnErasureIsARepeat()
    {
        Treasury tekil;
        CardShop shop(tekil);
        const OperationPtr sale = shop.sell("a", 10'000, R"(,"customerId":"C-1")");
        applyEvent(shop, acknowledge(shop, disputeOf(sale, "dispute_won", R"(,"holder":"PRIVATE")"), sale->id));
        const std::string hash = shop.books.sql("select content_hash from tekil.provider_event");
        shop.books.sql("select tekil.erase_customer(" + std::to_string(shop.id) + ", 'C-1')");
        QCOMPARE(shop.books.sql("select concat_ws(' ', content_hash, state, body) from tekil.provider_event"),
                 hash + " applied {}");
    }
};

} // namespace

TEKIL_TEST(WaitingEventsTest)
#include "waiting_events_test.moc"
