// An operation that its provider reports as pending needs no operator until it is overdue for its reason.
#include "tests/db/payments/outgoing/treasury.h"
#include "tests/support/copied_payments.h"
#include "tests/support/test_main.h"

#include <QFile>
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

    static std::string pendingPayment(Treasury& shop, const std::string& reason)
    {
        shop.finish(shop.accepted(OperationKind::Charge),
                    {.code = "pending", .httpStatus = 200, .answer = "{\"pendingReason\":\"" + reason + "\"}"});
        return shop.books.sql("select operation_id from tekil.provider_report");
    }

    static std::int64_t rowsRead(const Treasury& shop, const std::string& statement)
    {
        db::Connection root = connectTo(shop.books.database, "postgres");
        must(root.exec("begin; set local enable_seqscan = off; set local max_parallel_workers_per_gather = 0"));
        const std::int64_t before = must(root.exec(kRowsRead)).int64(0, 0);
        must(root.exec(statement));
        return must(root.exec(kRowsRead)).int64(0, 0) - before;
    }

    // The console's statement for the first page of the inbox.
    static std::string firstPage(const QString& order)
    {
        QFile file(QString::fromStdString(sourceDirectory() + "/sql/console/inbox/list.sql"));
        if (!file.open(QIODevice::ReadOnly))
            qFatal("cannot read %s", qPrintable(file.fileName()));
        const QString text = QString::fromUtf8(file.readAll());
        return text.section("--@"_L1, 0, 0)
            .replace("{{order}}"_L1, text.section("--@ order "_L1 + order, 1, 1).section("--@"_L1, 0, 0))
            .remove("{{where}}"_L1)
            .remove("{{after}}"_L1)
            .replace(":as_of"_L1, "0"_L1)
            .replace(":by_deadline"_L1, "false"_L1)
            .replace(":limit"_L1, "50"_L1)
            .toStdString();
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

    void manyPendingPaymentsNeitherCostMoreNorHideADueOne()
    {
        Treasury shop;
        shop.books.sql("update tekil.action_limit set value = 1 where limit_id = 'alarm_unknown_age'");
        const std::string id = pendingPayment(shop, "bank_debit");
        db::Connection root = connectTo(shop.books.database, "postgres");
        // The gauge and the alarm's count after one more sample, and the rows that both read.
        const auto sample = [&root] {
            must(root.exec("begin; delete from tekil.metric_sample; update tekil.metric_task set ran_at = 'epoch'"));
            const std::int64_t before = must(root.exec(kRowsRead)).int64(0, 0);
            const std::string counts(
                must(root.exec("set local enable_seqscan = off; select tekil.sample_gauges(now()); select "
                               "max(unknown_payments) || ' ' || "
                               "(select coalesce(sum(items), 0) from tekil.alarm_conditions(now()) where kind = "
                               "'unknown') from tekil.metric_sample"))
                    .text(0, 0));
            const std::int64_t read = must(root.exec(kRowsRead)).int64(0, 0) - before;
            must(root.exec("commit"));
            return std::pair(counts, read);
        };
        const auto addPending = [&](int count, int hoursAgo) {
            copyPayment(shop.books.database, id, count,
                        shop.books.sql("select now() - interval '" + std::to_string(hoursAgo) + " hours'"));
            must(root.exec("update tekil.unknown_survey set created_at = null, id = null"));
        };
        addPending(5'500, 20);
        const auto [counts, few] = sample();
        QCOMPARE(counts, "0 0"s);
        addPending(5'500, 10);
        const std::int64_t many = sample().second;
        QVERIFY2(many < few * 1.2, (std::to_string(few) + ", then " + std::to_string(many)).c_str());

        const std::string last = "(select operation_id from tekil.payment where created_at < now() - interval '1 hour' "
                                 "order by created_at desc limit 1)";
        must(root.exec("update tekil.provider_report set at = at - interval '15 days' where operation_id in " + last));
        QCOMPARE(sample().first, "0 0"s); // the survey has not reached it yet
        QCOMPARE(sample().first, "1 1"s);
        QCOMPARE(sample().first, "1 1"s);
        must(root.exec("update tekil.provider_report set at = now() where operation_id in " + last));
        QCOMPARE(sample().first, "0 0"s);
        QCOMPARE(sample().first, "0 0"s);
        QCOMPARE(shop.books.sql("select count(*) from tekil.surveyed_unknown"), "0"s);
    }

    void theChecklistOmitsADebitOnlyWhileItIsPending_data() // NOLINT(readability-identifier-naming): QTest's name
    {
        QTest::addColumn<QString>("kind");
        for (const char* kind : {"payment", "authorization", "checkout", "capture", "cancellation", "refund"})
            QTest::newRow(kind) << kind;
    }
    void theChecklistOmitsADebitOnlyWhileItIsPending()
    {
        const QFETCH(QString, kind);
        Treasury shop;
        shop.finish(shop.accepted(operationKindFromName(kind.toStdString()).value()),
                    {.code = "pending", .httpStatus = 200, .answer = R"({"pendingReason":"bank_debit"})"});
        db::Connection root = connectTo(shop.books.database, "postgres");
        // Pending operations, inbox items and checklist items after a change that is rolled back.
        const auto after = [&root](const std::string& change) {
            const std::string counts(
                must(
                    root.exec("begin; set local session_replication_role = replica; " + change
                              + "; select concat_ws(' ', (select count(*) from tekil.pending_operation where "
                                "overdue_at > now()), (select count(*) from console.inbox where status = 'Unknown'), "
                                "(select count(*) from tekil.day_checklist(current_date + 1) where kind ~ 'unknown'))"))
                    .text(0, 0));
            must(root.exec("rollback"));
            return counts;
        };
        QCOMPARE(after("select"), kind == "refund"_L1 ? "1 0 1"s : "1 0 0"s);
        QCOMPARE(after("update tekil.provider_report set pending_reason = null"), "1 0 1"s);
        QCOMPARE(after("update tekil.provider_report set at = at - interval '15 days'"), "0 1 1"s);
        QCOMPARE(after("delete from tekil.provider_report"), "0 1 1"s);
        QCOMPARE(after("insert into tekil.provider_report select operation_id, 'posting_failed' from "
                       "tekil.provider_report"),
                 "0 1 1"s);
        const auto withCause = [&](const std::string& cause) {
            return after("update tekil."s + (kind == "refund"_L1 ? "refund" : "payment") + " set unknown_reason = '"
                         + cause + "' where unknown_reason is not null");
        };
        QCOMPARE(withCause("no_answer"), after("select"));
        QCOMPARE(withCause("not_found"), "0 1 1"s);
        QCOMPARE(withCause("amount_mismatch"), "0 1 1"s);
    }

    void readersOfABacklogReadLittleForEachPayment()
    {
        struct Reader {
            std::string statement;
            double mostRows = 0; // of tables and indexes, for each further pending payment
            std::int64_t few = 0;
        };
        std::vector<Reader> readers{{"select * from console.inbox where record_id = md5('copy10')::uuid", 0.05},
                                    {"select * from tekil.day_checklist(current_date - 5)", 0.05},
                                    {"select * from tekil.day_checklist(current_date - 1)", 6},
                                    {firstPage(u"first_oldest"_s), 10},
                                    {firstPage(u"first_newest"_s), 10}};
        Treasury shop;
        const std::string id = pendingPayment(shop, "review");
        const auto addPending = [&](int hoursAgo) {
            copyPayment(shop.books.database, id, 500,
                        shop.books.sql("select now() - interval '" + std::to_string(hoursAgo) + " hours'"));
            // The oldest and the newest are overdue, so a page spans all the others.
            shop.books.sql("update tekil.provider_report set at = at - interval '15 days' where at = (select min(at) "
                           "from tekil.provider_report) or at = (select max(at) from tekil.provider_report where "
                           "operation_id <> '"
                           + id + "')");
        };
        addPending(60);
        for (Reader& reader : readers)
            reader.few = rowsRead(shop, reader.statement);
        addPending(55);
        for (const Reader& reader : readers) {
            const double each = static_cast<double>(rowsRead(shop, reader.statement) - reader.few) / 500;
            QVERIFY2(each <= reader.mostRows, (std::to_string(each) + " rows: " + reader.statement).c_str());
        }
    }

    void aSearchReadsEachProcessingPaymentOnce()
    {
        Treasury shop;
        shop.accepted(OperationKind::Charge);
        const std::string id = shop.books.sql("select operation_id from tekil.payment where status = 'Processing'");
        const auto search = [&](const std::string& filters) {
            return rowsRead(shop, "select * from tekil.list_page('payments', " + std::to_string(shop.books.merchant)
                                      + ", '" + filters + "', null, null, 50, 1200)");
        };
        for (const char* filters : {R"({"invoiceId":"x"})", R"({"customerId":"x"})", R"({"metadata":{"a":"x"}})"}) {
            const std::int64_t few = search(filters);
            copyPayment(shop.books.database, id, 300, shop.books.sql("select now() - interval '1 hour'"));
            const std::int64_t more = search(filters) - few;
            QVERIFY2(more <= 300 * 2 + 20, std::to_string(more).c_str()); // an index entry and its record
        }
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
