// A compact payment must read like one whose rows are stored, and every other path must find the rows that it needs.
#include "tests/db/payments/books.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;
using namespace std::string_literals;

namespace {

const Uuid kId = *Uuid::fromText("019b4f00-0000-7000-8000-000000000001");
const std::string kRequest = "{\"operationId\":\"" + kId.text()
                             + "\",\"merchantReference\":\"1\",\"amount\":\"12.50\",\"currency\":\"TRY\"}";
// Protocol version 2. Also a storage format.
const std::string kWholeRequest
    = "{\"operationId\":\"" + kId.text()
      + "\",\"orderNumber\":\"019B4F00000070008000\",\"merchant\":\"shop\",\"merchantReference\":\"1\","
        "\"amount\":\"12.50\",\"currency\":\"TRY\",\"accountId\":101,\"paymentType\":\"sale\"}";
// A storage format: responses of existing payments are rebuilt from it.
const std::string kResponse
    = "{\"providerReference\":\"R1\",\"operationId\":\"" + kId.text()
      + "\",\"status\":\"captured\",\"amount\":\"12.50\",\"currency\":\"TRY\",\"declineCode\":null}";

// One payment that is accepted and has an open attempt.
struct Sent : Books {
    explicit Sent(const std::string& request = kRequest) : Books(10'000)
    {
        claim({{.key = "k", .invoice = "1", .amountMinor = 1'250, .id = kId}});
        db::Params params;
        params.add(std::vector{kId}).add("{1}").add(instance).add(false).add(std::vector{request}).add("{1}");
        must(engine.run(sql::operations::accept, params.add("30 s").add("500 ms").add(true).add("{}")));
    }

    // Whether it was completed.
    bool complete(const std::string& response = kResponse, bool announce = true, std::optional<Uuid> by = {})
    {
        db::Params params;
        params.add(std::vector{kId}).add("{R1}").add("{200}").add(std::vector{response}).add(by.value_or(instance));
        return must(engine.run(sql::payments::complete, params.add(announce).add("{false}"))).count() == 1;
    }

    void finishInFull(const std::string& response)
    {
        db::Params params;
        params.add(std::vector{kId}).add("{1}").add("{1}").add("{captured}").add("{R1}").add("{}").add("{200}");
        params.add(std::vector{response}).add(instance).add("{f}").add("{}").add("{f}");
        must(engine.run(sql::operations::finish, params.add("{}")));
    }

    // What readers see. Without `exact`, instants and the engine's id are reduced to whether they are set.
    std::string shown(bool exact = false) const
    {
        std::string all;
        for (const char* source :
             {"console.provider_attempt", "console.balance_reservation", "console.payment_state_change",
              "console.key_event", "console.idempotency_record", "console.payment", "console.payments_known_as('R1')",
              "tekil.attempt_request", "tekil.active_reservation", "tekil.outbox_message",
              "(select * from tekil.ledger_entry where account_id in "
              "(select unnest(array[account_id, collection_account_id]) from tekil.payment) and amount_minor <> 10000)",
              "(select account_id, available_minor, reserved_minor from tekil.account)",
              "(select step, from_status, to_status, payments, amount_minor from tekil.payment_flow)"}) {
            std::string row = "to_jsonb(x)::text";
            if (!exact)
                row = "regexp_replace(replace(" + row + ", '" + instance.text()
                      + "', 'engine'), '\\d{16}|\\d{4}-\\d\\d-\\d\\dT[\\d:.+Z]+', 'time', 'g')";
            all += sql("select coalesce(string_agg(r, E'\\n' order by r), '') from (select " + row + " as r from "
                       + source + " x) y")
                   + "\n";
        }
        return all;
    }

    std::string stored() const
    {
        return sql("select concat_ws(' ', (select count(*) from tekil.stored_reservation), (select count(*) from "
                   "tekil.stored_attempt), (select count(*) from tekil.payment_state_change))");
    }
};

class CompactTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void bothFinishesReadTheSame_data() // NOLINT(readability-identifier-naming): QTest's name
    {
        QTest::addColumn<QByteArray>("request");
        QTest::addColumn<QByteArray>("response");
        QTest::addColumn<QByteArray>("stored");
        const QByteArray request(kRequest.c_str()), response(kResponse.c_str());
        QTest::newRow("the usual bodies") << request << response << QByteArray("0 0 0");
        QTest::newRow("another response") << request << QByteArray("{}") << QByteArray("0 1 0");
        QTest::newRow("version 2") << QByteArray(kWholeRequest.c_str()) << response << QByteArray("0 0 0");
        QTest::newRow("version 2, another response")
            << QByteArray(kWholeRequest.c_str()) << QByteArray("{}") << QByteArray("0 1 0");
        QTest::newRow("another request") << QByteArray("{}") << response << QByteArray("0 1 0");
    }
    void bothFinishesReadTheSame()
    {
        QFETCH(QByteArray, request);
        QFETCH(QByteArray, response);
        QFETCH(QByteArray, stored);
        Sent compact(request.toStdString()), full(request.toStdString());
        QVERIFY(compact.complete(response.toStdString()));
        full.finishInFull(response.toStdString());
        QCOMPARE(compact.stored(), stored.toStdString());
        QCOMPARE(full.stored(), "1 1 1"s);
        QVERIFY2(compact.shown() == full.shown(), (compact.shown() + full.shown()).c_str());
        QCOMPARE(compact.sql("select answer_body from console.provider_attempt"), response.toStdString());
        QCOMPARE(compact.sql("select request_body from tekil.attempt_request"), request.toStdString());
        QCOMPARE(compact.sql("select count(*) from tekil.verify() where problem is not null"), "0"s);
    }

    void expandingChangesNothingThatIsShown()
    {
        Sent open, completed;
        QVERIFY(completed.complete());
        for (const Sent* books : {&open, &completed}) {
            const std::string before = books->shown(true);
            books->sql("select tekil.expand_payments(array[operation_id], status) from tekil.payment");
            QCOMPARE(books->shown(true), before);
        }
        QCOMPARE(open.stored(), "1 1 0"s);
        QCOMPARE(completed.stored(), "1 1 1"s);
    }

    // An attempt that was not sent lets the next one have another version.
    void everyAttemptReadsAsItWasSent()
    {
        for (const std::string& first : {kRequest, kWholeRequest, "{}"s})
            for (const std::string& second : {kRequest, kWholeRequest, "{}"s}) {
                const Sent books(first);
                books.sql("update tekil.provider_attempt set state = 'not_sent', ended_at = now()");
                books.sql("select tekil.open_attempts('{" + kId.text() + "}', '{1}', array['" + second + "'], '"
                          + books.instance.text() + "', '30 s', '500 ms')");
                QCOMPARE(books.sql("select string_agg(request_body, '' order by attempt) from tekil.attempt_request"),
                         first + second);
            }
    }

    void aChargeIsCompletedOnce()
    {
        Sent books;
        QVERIFY(books.complete());
        const std::string before = books.shown(true);
        QVERIFY(!books.complete());
        QCOMPARE(books.finish({.id = kId, .proof = "captured", .reference = "R1"}), "lost"s);
        QCOMPARE(books.balance(), "8750/0"s);
        QCOMPARE(books.shown(true), before);
    }

    void anythingUnusualIsLeftToTheFullFinish()
    {
        Sent takenOver, unknown, foreign;
        takenOver.sql("update tekil.idempotency_record set lease_epoch = 2");
        unknown.finish({.id = kId, .proof = "unknown", .httpStatus = {}});
        QVERIFY(!foreign.complete(kResponse, true, Uuid::next()));
        QVERIFY(!takenOver.complete());
        QVERIFY(!unknown.complete());
        for (Sent* books : {&takenOver, &unknown, &foreign}) {
            QCOMPARE(books->balance(), "8750/1250"s);
            QCOMPARE(books->reservationOf(kId), "Active"s);
            QCOMPARE(books->finish({.id = kId, .proof = "captured", .reference = "R1"}), "done"s);
            QCOMPARE(books->balance(), "8750/0"s);
        }
    }

    void aDerivedAttemptIsNotOpenedAgain()
    {
        Sent books;
        QVERIFY(!books.openAttempt(kId).empty());
        books.sql("update tekil.idempotency_record set lease_epoch = 2");
        QCOMPARE(books.openAttempt(kId, 2), ""s);
        QCOMPARE(books.sql("select count(*) || ' ' || tekil.may_be_under_way('" + kId.text()
                           + "', false) from tekil.provider_attempt"),
                 "1 true"s);
    }

    void aCompactPaymentCannotEndOtherwise()
    {
        Sent books;
        const auto failed = books.engine.exec(
            "update tekil.payment set status = 'Failed', failure_code = 'x', completed_at = now()");
        QVERIFY(!failed && failed.error().detail.ends_with("is_compact"));
    }

    void theEngineCannotRewriteDerivedHistory()
    {
        Sent books;
        QVERIFY(books.complete());
        for (const char* change : {"status = 'Processing', completed_at = null", "is_compact = false",
                                   "completed_at = now()", "accepted_by = null"}) {
            const auto done = books.engine.exec("update tekil.payment set "s + change);
            QVERIFY2(!done && done.error().detail.ends_with("append-only"), change);
        }
        QVERIFY(books.engine.exec("update tekil.payment set refund_held_minor = 1, version = 3").ok());
    }

    void onlyASubscriberGetsAMessage()
    {
        Sent alone, withWebhook;
        withWebhook.sql(
            "insert into tekil.webhook_endpoint (merchant_id, url, allow_private) select merchant_id, 'https:' || "
            "'/' || '/shop.example', false from tekil.merchant");
        QVERIFY(alone.complete(kResponse, false) && withWebhook.complete(kResponse, false));
        QCOMPARE(alone.sql("select count(*) from tekil.outbox_message"), "0"s);
        QCOMPARE(withWebhook.sql("select sequence || kind from tekil.outbox_message"), "2PaymentCompleted"s);
    }

    void moneyForAClosedAccountGoesToSuspense()
    {
        Sent books;
        books.sql("select tekil.system_account('suspense', 'TRY', null); "
                  "update tekil.account set status = 'closed', closed_at = now() where purpose = 'collection'");
        QVERIFY(books.complete());
        QCOMPARE(books.sql("select string_agg(purpose, ' ') from tekil.account where available_minor = 1250"),
                 "suspense"s);
    }

    void theRulesOfAccountsAndTransactionsHold()
    {
        Sent books;
        for (const auto& [change, rule] :
             {std::pair("update tekil.account set normal_side = 'debit'", "normal_side"),
              {"update tekil.account set posting_mode = 'sharded', shards = 2 where available_minor = 8750",
               "money_in_shards"},
              {"update tekil.account set posting_mode = 'sharded', shards = 2 where purpose = 'collection'; update "
               "tekil.account set available_minor = 1 where purpose = 'collection'",
               "money_in_shards"},
              {"insert into tekil.account (kind, currency, normal_side) values ('other', 'TRY', 'credit')",
               "rule kind"},
              {"insert into tekil.ledger_transaction select operation_id, 'gift', null, null, 'x', now() from "
               "tekil.payment",
               "rule kind"},
              {"insert into tekil.ledger_transaction select operation_id, 'charge', null, null, 'x', now() from "
               "tekil.payment",
               "rule operation"},
              {"insert into tekil.ledger_transaction select gen_random_uuid(), 'charge', operation_id, null, 'x', "
               "now() from tekil.payment",
               "rule single"},
              {"insert into tekil.ledger_transaction select gen_random_uuid(), 'reversal', operation_id, null, 'x', "
               "now() from tekil.payment",
               "rule reversal"}}) {
            const auto done = books.owner.exec(change);
            QVERIFY2(!done && done.error().detail.find(rule) != std::string::npos, change);
        }
    }
};

TEKIL_TEST(CompactTest)

} // namespace

#include "compact_test.moc"
