// An old open transaction keeps every version of an account's row. A payment must not read them all.
#include "core/jobs/job_connection.h"
#include "tests/db/payments/books.h"
#include "tests/support/database_reuse.h"
#include "tests/support/in_thread.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;
using namespace std::string_literals;

namespace {

int accountPagesRead(Books& books)
{
    must(books.engine.exec("select pg_stat_force_next_flush()"));
    return std::stoi(books.sql("select pg_stat_get_blocks_fetched('tekil.account'::regclass)"));
}

int pagesReadByPayment(Books& books, int number)
{
    const int before = accountPagesRead(books);
    books.finish({.id = books.sent(std::to_string(number), 100).id, .proof = "captured", .reference = "R"});
    return accountPagesRead(books) - before;
}

} // namespace

class OpenTransactionTest : public QObject {
    Q_OBJECT

    const NewDatabases m_forTheirStatistics;

private Q_SLOTS:
    void aPaymentReadsOnlyTheNewestVersionsOfItsAccounts()
    {
        Books books(10000);
        books.engine = must(db::Connection::open(books.database.dsn(), jobs::batchSettings("test")));
        books.sql("alter table tekil.account set (autovacuum_enabled = off)");
        QVERIFY(pagesReadByPayment(books, 0) > 0);
        auto backup = must(db::Transaction::begin(books.owner));
        must(backup.exec("select pg_current_xact_id()"));
        books.sql("do $$ begin for i in 1 .. 2000 loop update tekil.account set reserved_minor = reserved_minor "
                  "where kind <> 'system'; end loop; end $$");
        const int pages = std::stoi(books.sql("select pg_relation_size('tekil.account') / 8192"));
        QVERIFY(pages > 50);

        // An update that leaves its page still reads every version, so the cheapest payment counts.
        int least = pages;
        for (int number = 1; number <= 5; ++number)
            least = std::min(least, pagesReadByPayment(books, number));
        QVERIFY2(least < pages, ("every payment read all " + std::to_string(pages) + " pages").c_str());
        QCOMPARE(books.balance(), "9400/0"s);
        QCOMPARE(books.judge(), ""s);
    }

    // An update by ctid misses a row that changes meanwhile. Older PostgreSQL 15 releases follow the row instead.
    void movingAnUnlockedAccountNeverLosesTheAmount()
    {
        Books books(10000);
        const std::string account = std::to_string(books.account);
        auto other = must(db::Transaction::begin(books.owner));
        must(other.exec("update tekil.account set available_minor = available_minor where account_id = " + account));
        auto moving = inThread([&] {
            return books.engine.exec("select tekil.move_accounts(array[row (gen_random_uuid(), 'entry', 1, " + account
                                     + ", 5, 'TRY', null)::tekil.effect_row], '{}', now())");
        });
        const bool waited = QTest::qWaitFor(
            [&] {
                return books.sql("select count(*) from pg_stat_activity where wait_event_type = 'Lock' "
                                 "and datname = current_database()")
                       == "1";
            },
            30'000);
        const bool committed = other.commit().ok();
        const auto moved = moving.get();
        QVERIFY(waited && committed);
        QVERIFY(moved || moved.error().detail.find("was not locked") != std::string::npos);
        QCOMPARE(books.balance(), moved ? "10005/0"s : "10000/0"s);
    }
};

TEKIL_TEST(OpenTransactionTest)
#include "open_transaction_test.moc"
