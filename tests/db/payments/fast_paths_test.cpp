// A fast path gives the same result as the rule that it shortens. CompactTest covers the finish.
#include "tests/db/payments/books.h"
#include "tests/support/test_main.h"

#include <QTest>

#include <random>

using namespace tekil;
using namespace tekil::test;
using namespace std::string_literals;

namespace {

const Uuid kFastId = *Uuid::fromText("019b4f00-0000-7000-8000-000000000002");
const std::string kDerivable = "{\"operationId\":\"" + kFastId.text()
                               + "\",\"merchantReference\":\"1\",\"amount\":\"12.50\",\"currency\":\"TRY\"}";

// Accepts one payment after `change`, with its first attempt in the accept or in the step after it.
struct FirstAttempt : Books {
    FirstAttempt(const std::string& change, const std::string& request, bool inAccept) : Books(10'000)
    {
        claim({{.key = "k", .invoice = "1", .amountMinor = 1'250, .id = kFastId}});
        sql(change);
        const std::vector<std::string> bodies{request};
        db::Params accept;
        accept.add(std::vector{kFastId}).add("{1}").add(instance).add(false);
        accept.add(inAccept ? bodies : std::vector<std::string>()).add(inAccept ? "{1}" : "{}");
        const db::Rows accepted = must(
            engine.run(sql::operations::accept, accept.add("30 s").add("500 ms").add(true).add("{}")));
        wasFast = !accepted.isNull(0, 5);
        if (wasFast || accepted.text(0, 1) != "accepted")
            return;
        db::Params open;
        open.add(std::vector{kFastId}).add("{1}").add(bodies).add(instance).add("30 s").add("500 ms").add("{1}");
        must(engine.run(sql::operations::openAttempts, open.add("{}")));
    }

    // The deadline is given as its distance from the lease's end and from the send deadline, whichever is nearer.
    std::string attempt() const
    {
        return sql("select coalesce(string_agg(concat_ws(' ', a.attempt, a.state, a.provider_version, a.request_body, "
                   "least(r.locked_until, r.created_at + v.send_deadline) - a.send_before), ', '), 'none') "
                   "from tekil.attempt_request a join tekil.idempotency_record r using (operation_id) "
                   "join tekil.provider v using (provider_id)");
    }

    bool wasFast = false;
};

// Seeded batches of reservations and transfers between four accounts, of which many are declined.
std::string postSeededBatches(const Books& books)
{
    books.sql("select tekil.open_account('TRY', null, 'customer') from generate_series(1, 3)");
    books.sql("create table public.party as select row_number() over (order by account_id) - 1 as place, account_id "
              "from tekil.account where kind = 'customer'");
    std::mt19937 random(96); // NOLINT(bugprone-random-generator-seed): both databases get the same batches
    std::string results;
    for (int batch = 0; batch < 60; ++batch) {
        std::string items;
        for (int item = 0, count = 1 + static_cast<int>(random() % 4); item < count; ++item) {
            const auto from = random() % 4, to = (from + 1 + random() % 3) % 4, amount = 1 + random() % 4'000;
            items += (item == 0 ? "(" : ", (") + ("md5('" + std::to_string(batch * 10 + item) + "')::uuid, ")
                     + std::to_string(from) + ", " + std::to_string(to) + ", " + std::to_string(amount) + ")";
        }
        if (batch == 0) // two empty accounts, whose transfers to each other would cancel out
            items = "(md5('a')::uuid, 1, 2, 500), (md5('b')::uuid, 2, 1, 500)";
        const std::string effects = batch % 5 == 4 ? "array[tekil.effect_row(operation_id => i.id, part => "
                                                     "'reservation', account_id => a.account_id, amount_minor => "
                                                     "-i.amount / 10 - 1, currency => 'TRY')]"
                                                   : "tekil.entry_pair(i.id, a.account_id, b.account_id, i.amount, "
                                                     "'TRY')";
        results += books.sql("with i (id, debited, credited, amount) as (values " + items
                             + ") select tekil.post(array(select tekil.transaction_row(transaction_id => i.id, kind => "
                               "'transfer', posted_by => 'test') from i), array(select unnest("
                             + effects
                             + ") from i join public.party a on a.place = i.debited join public.party b on b.place = "
                               "i.credited order by i.id), clock_timestamp(), true)");
        results += books.sql("select string_agg(available_minor || '/' || reserved_minor, ' ' order by account_id) "
                             "from tekil.account")
                   + "\n";
    }
    return results;
}

class FastPathsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void anAcceptOpensTheAttemptThatTheNextStepWould_data() // NOLINT(readability-identifier-naming): QTest's name
    {
        QTest::addColumn<QByteArray>("change");
        QTest::addColumn<bool>("isFast");
        QTest::addColumn<bool>("isSent");
        const auto row = [](const char* name, const char* change, bool isFast, bool isSent) {
            QTest::newRow(name) << QByteArray(change) << isFast << isSent;
        };
        row("the lease ends first", "update tekil.idempotency_record set locked_until = now() + '10 min'", true, true);
        row("the send deadline ends first", "update tekil.idempotency_record set locked_until = now() + '1 day'", true,
            true);
        row("the lease is half used", "update tekil.idempotency_record set locked_until = now() + '5 s'", false, true);
        row("the send deadline has passed", "update tekil.idempotency_record set created_at = now() - interval '1 h'",
            false, false);
        row("the provider has changed", "update tekil.provider set version = 2", false, false);
        row("it is declined", "update tekil.idempotency_record set amount_minor = 10001", false, false);
    }

    void anAcceptOpensTheAttemptThatTheNextStepWould()
    {
        QFETCH(QByteArray, change);
        QFETCH(bool, isFast);
        QFETCH(bool, isSent);
        for (const std::string& request : {kDerivable, "{}"s}) {
            const FirstAttempt fast(change.toStdString(), request, true), rule(change.toStdString(), request, false);
            QCOMPARE(fast.wasFast, isFast);
            QCOMPARE(rule.attempt(), isSent ? "1 open 1 " + request + " 00:00:00.5" : "none"s);
            QCOMPARE(fast.attempt(), rule.attempt());
            QCOMPARE(fast.balance(), rule.balance());
        }
    }

    void plainAccountsMoveAsTheGeneralPostingMovesThem()
    {
        const Books fast(10'000), rule(10'000);
        rule.sql("create or replace function tekil.move_plain_accounts(effects tekil.effect_row[], collects boolean) "
                 "returns boolean language sql return false");
        const std::string expected = postSeededBatches(rule);
        QVERIFY(expected.find("insufficient_funds") != std::string::npos && expected.find("{}") != std::string::npos);
        QCOMPARE(postSeededBatches(fast), expected);
    }
};

TEKIL_TEST(FastPathsTest)

} // namespace

#include "fast_paths_test.moc"
