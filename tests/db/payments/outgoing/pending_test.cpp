// An operation that its provider reports as pending needs no operator until it is overdue for its reason.
#include "tests/db/payments/outgoing/treasury.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;

namespace {

class PendingTest : public QObject {
    Q_OBJECT

    // Inbox items, and the operations that the alarms and gauges count if any Unknown one is too old.
    static std::string attention(const Treasury& shop)
    {
        shop.books.sql("delete from tekil.metric_sample; update tekil.metric_task set ran_at = 'epoch'; select "
                       "tekil.sample_gauges(now())");
        return shop.books.sql(
            "select concat_ws(' ', (select count(*) from console.inbox where status = 'Unknown'), "
            "(select count(*) from tekil.alarm_conditions(now() + interval '61 minutes') where kind in ('unknown', "
            "'refund', 'withdrawal')), "
            "(select max(unknown_payments + unknown_refunds) from tekil.metric_sample where scope = 'all'))");
    }

private Q_SLOTS:
    void itWaitsUntilItIsOverdue_data() // NOLINT(readability-identifier-naming): QTest's name
    {
        QTest::addColumn<QString>("kind");
        QTest::addColumn<QString>("given");
        QTest::addColumn<QString>("shown");
        QTest::addColumn<int>("hours");
        for (const char* kind :
             {"payment", "authorization", "checkout", "capture", "cancellation", "refund", "withdrawal"})
            QTest::newRow(kind) << kind << "review" << "review" << 72;
        QTest::newRow("malformed") << "payment" << "\\u0000" << "processing" << 24;
        QTest::newRow("the provider's own") << "refund" << "batch" << "batch" << 24;
        QTest::newRow("none") << "withdrawal" << "" << "in_transit" << 168;
    }
    void itWaitsUntilItIsOverdue()
    {
        const QFETCH(QString, kind);
        const QFETCH(QString, given);
        const QFETCH(QString, shown);
        const QFETCH(int, hours);
        Treasury shop;
        shop.books.sql("update tekil.action_limit set value = 1 where limit_id = 'alarm_unknown_age'");
        const OperationPtr operation = shop.accepted(operationKindFromName(kind.toStdString()).value());
        shop.finish(
            operation,
            {.code = "pending", .httpStatus = 200, .answer = "{\"pendingReason\":\"" + given.toStdString() + "\"}"});
        shop.respondWithStatus(operation);
        const JsonValue body = must(parseJson(shop.response.body));
        QCOMPARE(body.at("status").text, "Unknown"s);
        QCOMPARE(body.at("pendingReason").text, shown.toStdString());

        shop.books.sql("update tekil.provider_report set at = at - interval '" + std::to_string(hours - 2) + " hours'");
        QCOMPARE(attention(shop), "0 0 0"s);
        QCOMPARE(
            shop.books.sql("select count(*) from tekil.day_checklist(current_date + 1) where kind like 'unknown%'"),
            kind == "withdrawal"_L1 ? "0"s : "1"s);
        shop.books.sql("update tekil.provider_report set at = at - interval '2 hours'");
        shop.report(operation, "pending"); // a repeat does not extend the wait
        QCOMPARE(attention(shop), kind == "withdrawal"_L1 ? "1 1 0"s : "1 1 1"s);
    }

    void aLaterReportStartsTheWaitAndAnotherAmountEndsIt()
    {
        Treasury shop;
        const OperationPtr operation = shop.unknown("W", "10.00");
        QCOMPARE(attention(shop), "1 1 0"s);
        shop.report(operation, "pending");
        QCOMPARE(attention(shop), "0 0 0"s);
        shop.report(operation, "paid", "9.00");
        QCOMPARE(attention(shop), "1 1 0"s);
    }
};

} // namespace

TEKIL_TEST(PendingTest)
#include "pending_test.moc"
