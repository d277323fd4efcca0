// Posting modes: however an account is posted to, switched and crashed into, it has what its entries say, never less
// than nothing, and what was reserved goes back to where it came from.
#include "tests/db/payments/books.h"
#include "tests/support/in_thread.h"
#include "tests/support/test_main.h"

#include <QTest>

#include <atomic>
#include <future>
#include <random>

using namespace tekil;
using namespace tekil::test;
using ledger::PostingMode;

namespace {

constexpr int kShards = 4;

// What the whole account has, in minor units: "available/reserved".
std::string wholeOf(const Books& books, std::int64_t account)
{
    return books.sql("select available_minor || '/' || reserved_minor from tekil.account_balance where account_id = "
                     + std::to_string(account));
}

std::string shardsOf(const Books& books, std::int64_t account)
{
    return books.sql("select coalesce(string_agg(available_minor || '/' || reserved_minor, ' ' order by shard), '') "
                     "from tekil.account_shard where account_id = "
                     + std::to_string(account));
}

void switchTo(Books& books, std::int64_t account, PostingMode mode)
{
    const auto shards = mode == PostingMode::Sharded ? std::optional(kShards) : std::nullopt;
    const auto done = ledger::setPostingMode(books.owner, Uuid::next(), account, mode, shards, "test");
    if (!done)
        qFatal("%s", done.error().detail.c_str());
}

std::int64_t collectionOf(const Books& books)
{
    return std::stoll(books.sql("select account_id from tekil.account where purpose = 'collection'"));
}

// Every check of the books, and the bookkeeper's own.
std::string complaintsOf(Books& books)
{
    std::string all;
    for (const auto& check : must(ledger::verify(books.owner)))
        for (const auto& problem : check.problems)
            all += check.name + ": " + problem.subject + " " + problem.what + "\n";
    for (const std::string& complaint : judgeBooks(books.database.dsn("postgres")))
        all += complaint + "\n";
    return all;
}

const std::vector<std::pair<const char*, PostingMode>> kModes{
    {"plain", PostingMode::Plain}, {"sharded", PostingMode::Sharded}, {"append-only", PostingMode::AppendOnly}};

} // namespace

class PostingModeTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void fourTimesAThousandOnTwoThousandMakeTwo_data();
    void fourTimesAThousandOnTwoThousandMakeTwo();
    void everySwitchKeepsEveryCent();
    void whatWasDrawnAcrossShardsReturnsToEachOfThem();
    void aCaptureOfLessReturnsTheRestToItsShards();
    void onlyTheLockedTotalOfShardsDeclines();
    void appendedCreditsAreFoldedOnceAndCanBeSpentBefore();
    void aSwitchWithTheSameIdIsMadeOnce();
    void writersReadersAndSwitchesAtOnceKeepTheBooks();
    void randomOperationsAgreeWithABookkeeper_data();
    void randomOperationsAgreeWithABookkeeper();
    void aFailureAtAnyStatementLeavesNothing_data();
    void aFailureAtAnyStatementLeavesNothing();
};

void PostingModeTest::fourTimesAThousandOnTwoThousandMakeTwo_data()
{
    QTest::addColumn<int>("mode");
    QTest::addColumn<bool>("inOneBatch");
    for (int mode = 0; mode < 3; ++mode)
        for (const bool inOneBatch : {true, false})
            QTest::addRow("%s, %s", kModes[mode].first, inOneBatch ? "one batch" : "four") << mode << inOneBatch;
}

void PostingModeTest::fourTimesAThousandOnTwoThousandMakeTwo()
{
    QFETCH(int, mode);
    QFETCH(bool, inOneBatch);
    Books books(200'000);
    switchTo(books, books.account, kModes[mode].second);
    std::vector<Wanted> wanted;
    for (int i = 0; i < 4; ++i)
        wanted.push_back({.key = "k" + std::to_string(i), .invoice = std::to_string(i), .amountMinor = 100'000});
    QCOMPARE(books.claim(wanted), 4);
    std::vector<std::string> outcomes;
    if (inOneBatch)
        outcomes = books.accept(wanted);
    else
        for (const Wanted& one : wanted)
            outcomes.push_back(books.accept({one}).front());
    QCOMPARE(outcomes, (std::vector<std::string>{"accepted", "accepted", "declined", "declined"}));
    QCOMPARE(wholeOf(books, books.account), std::string("0/200000"));
    QCOMPARE(complaintsOf(books), std::string());
}

void PostingModeTest::everySwitchKeepsEveryCent()
{
    Books books(100'003);
    const Wanted first = books.sent("1", 30'000);
    std::string expected = "70003/30000";
    for (const auto& from : kModes) {
        for (const auto& to : kModes) {
            switchTo(books, books.account, from.second);
            switchTo(books, books.account, to.second);
            QCOMPARE(wholeOf(books, books.account), expected);
            QCOMPARE(complaintsOf(books), std::string());
        }
    }
    // What was reserved in one mode ends in another.
    switchTo(books, books.account, PostingMode::Sharded);
    const std::int64_t collection = collectionOf(books);
    switchTo(books, collection, PostingMode::AppendOnly);
    const Wanted second = books.sent("2", 60'000);
    switchTo(books, books.account, PostingMode::Plain);
    const Wanted third = books.sent("3", 5'000);
    switchTo(books, books.account, PostingMode::Sharded);
    QCOMPARE(books.finish({.id = first.id, .proof = "captured"}), std::string("done"));
    QCOMPARE(books.finish({.id = second.id, .proof = "declined"}), std::string("done"));
    QCOMPARE(books.finish({.id = third.id, .proof = "captured"}), std::string("done"));
    QCOMPARE(wholeOf(books, books.account), std::string("65003/0"));
    QCOMPARE(wholeOf(books, collection), std::string("35000/0"));
    switchTo(books, collection, PostingMode::Sharded);
    QCOMPARE(wholeOf(books, collection), std::string("35000/0"));
    QCOMPARE(complaintsOf(books), std::string());
}

void PostingModeTest::whatWasDrawnAcrossShardsReturnsToEachOfThem()
{
    Books books(200'000);
    switchTo(books, books.account, PostingMode::Sharded);
    const std::string before = shardsOf(books, books.account);
    QCOMPARE(before, std::string("50000/0 50000/0 50000/0 50000/0"));
    const Wanted large = books.sent("1", 120'000);
    QCOMPARE(books.sql("select count(*) from tekil.reservation_leg"), std::string("3"));
    QCOMPARE(complaintsOf(books), std::string());
    QCOMPARE(books.finish({.id = large.id, .proof = "declined"}), std::string("done"));
    QCOMPARE(shardsOf(books, books.account), before);
    QCOMPARE(complaintsOf(books), std::string());
}

void PostingModeTest::aCaptureOfLessReturnsTheRestToItsShards()
{
    Books books(200'000);
    switchTo(books, books.account, PostingMode::Sharded);
    const Wanted large = books.sent("1", 120'000);
    QCOMPARE(books.finish({.id = large.id, .proof = "unknown", .httpStatus = {}}), std::string("done"));
    const std::string resolved = books.sql("select tekil.resolve_payment('" + large.id.text()
                                           + "', 'charged', 60000, 'test', 'test', clock_timestamp())");
    QCOMPARE(resolved, std::string("done"));
    QCOMPARE(wholeOf(books, books.account), std::string("140000/0"));
    // Every shard has at most what it had: nothing came to a shard that it was not drawn from.
    QCOMPARE(books.sql("select count(*) from tekil.account_shard where account_id = " + std::to_string(books.account)
                       + " and available_minor > 50000"),
             std::string("0"));
    QCOMPARE(complaintsOf(books), std::string());
}

void PostingModeTest::onlyTheLockedTotalOfShardsDeclines()
{
    Books books(100);
    switchTo(books, books.account, PostingMode::Sharded); // 25 on each
    const Wanted all{.key = "all", .invoice = "all", .amountMinor = 100};
    const Wanted more{.key = "more", .invoice = "more", .amountMinor = 1};
    QCOMPARE(books.claim({all, more}), 2);
    QCOMPARE(books.accept({all, more}), (std::vector<std::string>{"accepted", "declined"}));
    QCOMPARE(wholeOf(books, books.account), std::string("0/100"));
    QCOMPARE(complaintsOf(books), std::string());
}

void PostingModeTest::appendedCreditsAreFoldedOnceAndCanBeSpentBefore()
{
    Books books(100'000);
    const Wanted first = books.sent("1", 40'000);
    const std::int64_t collection = collectionOf(books);
    switchTo(books, collection, PostingMode::AppendOnly);
    QCOMPARE(books.finish({.id = first.id, .proof = "captured"}), std::string("done"));
    const std::string unfolded = "select coalesce(sum(amount_minor), 0) from tekil.unfolded_credit";
    QCOMPARE(books.sql(unfolded), std::string("40000"));
    QCOMPARE(wholeOf(books, collection), std::string("40000/0"));
    QCOMPARE(complaintsOf(books), std::string());
    QCOMPARE(must(ledger::foldCredits(books.engine)), std::int64_t(1));
    QCOMPARE(must(ledger::foldCredits(books.engine)), std::int64_t(0));
    QCOMPARE(books.sql(unfolded), std::string("0"));
    QCOMPARE(wholeOf(books, collection), std::string("40000/0"));
    // A debit folds first: money that is on the account is never called missing.
    const Wanted second = books.sent("2", 60'000);
    QCOMPARE(books.finish({.id = second.id, .proof = "captured"}), std::string("done"));
    const auto moved = ledger::moveMoney(books.owner, Uuid::next(), collection, books.account, 100'000, "test");
    QVERIFY2(moved.ok(), moved ? "" : moved.error().detail.c_str());
    QCOMPARE(wholeOf(books, collection), std::string("0/0"));
    QCOMPARE(complaintsOf(books), std::string());
}

void PostingModeTest::aSwitchWithTheSameIdIsMadeOnce()
{
    Books books(100'000);
    const Uuid id = Uuid::next();
    QVERIFY(ledger::setPostingMode(books.owner, id, books.account, PostingMode::Sharded, 4, "test").ok());
    QVERIFY(ledger::setPostingMode(books.owner, Uuid::next(), books.account, PostingMode::Plain, {}, "test").ok());
    QVERIFY(ledger::setPostingMode(books.owner, id, books.account, PostingMode::Sharded, 4, "test").ok());
    QCOMPARE(books.sql("select posting_mode from tekil.account where account_id = " + std::to_string(books.account)),
             std::string("plain"));
    const auto other = ledger::setPostingMode(books.owner, id, books.account, PostingMode::AppendOnly, {}, "test");
    QVERIFY(!other && other.error().code == ErrorCode::AlreadyExists);
    QCOMPARE(books.sql("select count(*) from tekil.audit_log where act = 'account.mode'"), std::string("2"));
}

namespace {

// One engine of many: claims, accepts and ends payments on a connection of its own, again where a lock was lost.
class Desk {
public:
    Desk(const Books& books, int number) : m_books(books), m_connection(connectTo(books.database)), m_number(number) {}

    // Captured where it was accepted; the amount that was, 0 where it was declined.
    std::int64_t pay(std::int64_t amountMinor, const char* proof)
    {
        const std::string name = std::to_string(m_number) + "-" + std::to_string(m_next++);
        const Wanted wanted{.key = name, .invoice = name, .amountMinor = amountMinor};
        again([&] {
            return m_connection.run(sql::operations::claim,
                                    Books::claimParams(m_books.merchant, {wanted}, m_books.instance));
        });
        db::Params accept;
        accept.add(std::vector{wanted.id}).add(std::vector<std::int64_t>{1}).add(m_books.instance);
        const db::Rows accepted = again([&] { return m_connection.run(sql::payments::accept, accept); });
        if (accepted.text(0, 1) != "accepted")
            return 0;
        db::Params open;
        open.add(std::vector{wanted.id}).add(std::vector<std::int64_t>{1}).add(std::vector<std::string>{"{}"});
        open.add(m_books.instance).add("30 s").add("500 ms").addNull().addNull();
        again([&] { return m_connection.run(sql::operations::openAttempts, open); });
        for (int tries = 0;; ++tries) {
            const auto done = endOnce(wanted.id, proof);
            if (done)
                return *done ? amountMinor : 0;
            if (tries > 50)
                qFatal("%s", done.error().detail.c_str());
        }
    }

private:
    Result<bool> endOnce(Uuid id, const char* proof)
    {
        using std::optional, std::vector;
        db::Params params;
        params.add(vector{id}).add(vector<std::int64_t>{1}).add(vector<optional<std::int64_t>>{1});
        params.add(vector<std::string>{proof}).add(vector<optional<std::string>>{std::string("r")});
        params.add(vector<optional<std::string>>(1)).add(vector<optional<std::int64_t>>{200});
        params.add(vector<optional<std::string>>(1)).add(m_books.instance).add(vector<bool>{false});
        params.add(vector<optional<std::int64_t>>(1)).add(vector<bool>{false});
        const auto rows = m_connection.run(sql::operations::finish, params.add("{}"));
        if (!rows)
            return rows.error();
        return rows->text(0, 1) == "done" && std::string_view(proof) == "captured";
    }

    template <class Run>
    db::Rows again(Run run)
    {
        for (int tries = 0;; ++tries) {
            auto rows = run();
            if (rows)
                return *std::move(rows);
            if (rows.error().code != ErrorCode::SerializationFailed || tries > 50)
                qFatal("%s", rows.error().detail.c_str());
        }
    }

    const Books& m_books;
    db::Connection m_connection;
    int m_number;
    int m_next = 0;
};

} // namespace

void PostingModeTest::writersReadersAndSwitchesAtOnceKeepTheBooks()
{
    constexpr int kWriters = 64, kDebtors = 8;
    Books books(6'400'000);
    const Wanted opened = books.sent("0", 1); // the collection account exists from here on
    QCOMPARE(books.finish({.id = opened.id, .proof = "captured"}), std::string("done"));
    const std::int64_t collection = collectionOf(books);
    switchTo(books, collection, PostingMode::Sharded);
    std::atomic<std::int64_t> credited = 1, debited = 0;
    std::atomic<bool> ended = false;
    std::vector<std::future<void>> at;
    for (int i = 0; i < kWriters; ++i)
        at.push_back(inThread([&, i] {
            Desk desk(books, i + 1);
            for (int n = 0; n < 3; ++n)
                credited += desk.pay(1 + (i + n) % 7, "captured");
        }));
    for (int i = 0; i < kDebtors; ++i) // near zero: most of them find too little
        at.push_back(inThread([&] {
            db::Connection owner = connectTo(books.database, "tekil_owner");
            for (int n = 0; n < 10; ++n) {
                const auto moved = ledger::moveMoney(owner, Uuid::next(), collection, books.account, 20, "test");
                if (moved)
                    debited += 20;
                else if (moved.error().code != ErrorCode::InsufficientFunds
                         && moved.error().code != ErrorCode::SerializationFailed)
                    qFatal("%s", moved.error().detail.c_str());
            }
        }));
    auto reader = inThread([&] {
        db::Connection own = connectTo(books.database, "tekil_owner");
        std::string bad;
        while (!ended && bad.empty())
            for (const auto& check : must(ledger::verify(own)))
                for (const auto& problem : check.problems)
                    bad += check.name + ": " + problem.subject + " " + problem.what + "\n";
        return bad;
    });
    auto switcher = inThread([&] {
        db::Connection own = connectTo(books.database, "tekil_owner");
        for (int n = 0; !ended; ++n) {
            const PostingMode mode = kModes[std::size_t(n) % 3].second;
            const auto shards = mode == PostingMode::Sharded ? std::optional(kShards) : std::nullopt;
            const auto done = ledger::setPostingMode(own, Uuid::next(), collection, mode, shards, "test");
            if (!done && done.error().code != ErrorCode::SerializationFailed)
                qFatal("%s", done.error().detail.c_str());
            QTest::qSleep(50);
        }
    });
    for (auto& one : at)
        one.get();
    ended = true;
    QCOMPARE(reader.get(), std::string());
    switcher.get();
    QVERIFY(debited > 0);
    QCOMPARE(wholeOf(books, collection), std::to_string(credited - debited) + "/0");
    QCOMPARE(complaintsOf(books), std::string());
}

void PostingModeTest::randomOperationsAgreeWithABookkeeper_data()
{
    QTest::addColumn<int>("seed");
    for (int seed = 1; seed <= 6; ++seed)
        QTest::addRow("seed %d", seed) << seed;
}

void PostingModeTest::randomOperationsAgreeWithABookkeeper()
{
    QFETCH(int, seed);
    std::mt19937 random{std::uint32_t(seed)};
    const auto upTo = [&](int n) { return int(random() % unsigned(n)); };
    Books books(5'000);
    const Wanted opened = books.sent("0", 1'000);
    QCOMPARE(books.finish({.id = opened.id, .proof = "captured"}), std::string("done"));
    const std::int64_t collection = collectionOf(books);
    std::int64_t payer = 4'000, merchant = 1'000, reserved = 0;
    std::vector<Wanted> open;
    for (int step = 1; step <= 60; ++step) {
        switch (upTo(5)) {
        case 0: {
            const auto& mode = kModes[std::size_t(upTo(3))];
            switchTo(books, upTo(2) ? collection : books.account, mode.second);
            break;
        }
        case 1: must(ledger::foldCredits(books.engine)); break;
        case 2: { // up to four at once, in arrival order
            std::vector<Wanted> batch;
            for (int i = 0, n = 1 + upTo(4); i < n; ++i) {
                const std::string name = std::to_string(step) + "." + std::to_string(i);
                batch.push_back({.key = name, .invoice = name, .amountMinor = 1 + upTo(1'500)});
            }
            QCOMPARE(books.claim(batch), int(batch.size()));
            const auto outcomes = books.accept(batch);
            for (std::size_t i = 0; i < batch.size(); ++i) {
                const bool fits = batch[i].amountMinor <= payer;
                QCOMPARE(outcomes[i], std::string(fits ? "accepted" : "declined"));
                if (!fits)
                    continue;
                payer -= batch[i].amountMinor;
                reserved += batch[i].amountMinor;
                QVERIFY(!books.openAttempt(batch[i].id).empty());
                open.push_back(batch[i]);
            }
            break;
        }
        case 3:
            if (!open.empty()) {
                const std::size_t which = std::size_t(upTo(int(open.size())));
                const bool captured = upTo(3) > 0;
                QCOMPARE(books.finish({.id = open[which].id, .proof = captured ? "captured" : "declined"}),
                         std::string("done"));
                reserved -= open[which].amountMinor;
                (captured ? merchant : payer) += open[which].amountMinor;
                open.erase(open.begin() + std::ptrdiff_t(which));
            }
            break;
        default: {
            const std::int64_t amount = 1 + upTo(1'200);
            const auto moved = ledger::moveMoney(books.owner, Uuid::next(), collection, books.account, amount, "test");
            QCOMPARE(moved.ok(), amount <= merchant);
            if (moved) {
                merchant -= amount;
                payer += amount;
            }
            break;
        }
        }
        QCOMPARE(wholeOf(books, books.account), std::to_string(payer) + "/" + std::to_string(reserved));
        QCOMPARE(wholeOf(books, collection), std::to_string(merchant) + "/0");
    }
    QCOMPARE(complaintsOf(books), std::string());
}

void PostingModeTest::aFailureAtAnyStatementLeavesNothing_data()
{
    QTest::addColumn<int>("mode");
    QTest::addColumn<QByteArray>("table");
    for (int mode = 0; mode < 3; ++mode)
        for (const char* table : {"account", "account_shard", "reservation_leg", "stored_reservation",
                                  "unfolded_credit", "ledger_transaction", "ledger_entry", "payment", "outbox_message"})
            QTest::addRow("%s, %s", kModes[mode].first, table) << mode << QByteArray(table);
}

// A statement that fails stands for a crash there: after it, nothing of its transaction may be left.
void PostingModeTest::aFailureAtAnyStatementLeavesNothing()
{
    QFETCH(int, mode);
    QFETCH(QByteArray, table);
    Books books(100'000);
    const Wanted first = books.sent("1", 30'000);
    switchTo(books, books.account, kModes[mode].second);
    switchTo(books, collectionOf(books), kModes[mode].second);
    books.sql("create function public.fail() returns trigger language plpgsql as $$ begin raise exception 'cut' using "
              "errcode = '57014'; end $$; create trigger cut after insert or update or delete on tekil."
              + table.toStdString() + " for each row execute function public.fail()");
    const Wanted second{.key = "2", .invoice = "2", .amountMinor = 60'000};
    books.claim({second});
    db::Params accept;
    accept.add(std::vector{second.id}).add(std::vector<std::int64_t>{1}).add(books.instance);
    const bool accepted = books.engine.run(sql::payments::accept, accept).ok();
    books.sql("drop trigger cut on tekil." + table.toStdString());
    if (!accepted)
        QCOMPARE(books.accept({second}), std::vector<std::string>{"accepted"});
    books.sql("create trigger cut after insert or update or delete on tekil." + table.toStdString()
              + " for each row execute function public.fail()");
    db::Params ends;
    using std::optional, std::vector;
    ends.add(vector{first.id}).add(vector<std::int64_t>{1}).add(vector<optional<std::int64_t>>{1});
    ends.add(vector<std::string>{"captured"})
        .add(vector<optional<std::string>>(1))
        .add(vector<optional<std::string>>(1));
    ends.add(vector<optional<std::int64_t>>{200}).add(vector<optional<std::string>>(1)).add(books.instance);
    ends.add(vector<bool>{false}).add(vector<optional<std::int64_t>>(1)).add(vector<bool>{false});
    const bool ended = books.engine.run(sql::operations::finish, ends.add("{}")).ok();
    books.sql("drop trigger cut on tekil." + table.toStdString());
    if (!ended) {
        QCOMPARE(books.statusOf(first.id), std::string("Processing"));
        QCOMPARE(complaintsOf(books), std::string());
        QCOMPARE(books.finish({.id = first.id, .proof = "captured"}), std::string("done"));
    }
    QCOMPARE(wholeOf(books, books.account), std::string("10000/60000"));
    QCOMPARE(wholeOf(books, collectionOf(books)), std::string("30000/0"));
    QCOMPARE(complaintsOf(books), std::string());
}

TEKIL_TEST(PostingModeTest)
#include "posting_mode_test.moc"
