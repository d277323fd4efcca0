// Numbers have no gap and no order but that of sealing, whatever writers, sealers and crashes do.
#include "tests/db/admin/audit/log.h"
#include "tests/support/test_main.h"

#include <QFile>
#include <QTest>

#include <atomic>
#include <sys/stat.h>
#include <thread>

using namespace tekil;
using namespace tekil::test;

class SealingTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void whatIsCommittedLateIsSealedLate();
    void writersThatRollBackLeaveNoGap();
    void aSealerAtATimeAndNobodyWaits();
    void sealersAtOnceMakeOneChain();
    void aSealerThatDiesLeavesNothingBehind();
    void aHeadThatWasNotWrittenIsNoAlarm();
    void aKeyIsOnesOwnAndNeverMadeForAServer();
    void withoutAKeySealsAreNotSigned();
    void consolesAreToldTheHead();
};

// A lower entry_id may be committed later: "above the highest seen" would pass it over.
void SealingTest::whatIsCommittedLateIsSealedLate()
{
    Log log;
    db::Connection slow = connectTo(log.database);
    db::Transaction open = must(db::Transaction::begin(slow));
    Log::writeOn(slow, R"({"who":"slow"})");
    log.write(1, R"({"who":"quick"})");
    log.seal();
    QCOMPARE(log.numbers(), std::string("1"));
    QVERIFY(open.commit().ok());
    log.seal();
    QCOMPARE(
        log.sql("select string_agg(l.facts ->> 'who', ' ' order by c.number) || ' ' || (max(l.entry_id) filter (where "
                "c.number = 1) > max(l.entry_id) filter (where c.number = 2))::text from tekil.audit_chain c join "
                "tekil.audit_log l on l.entry_id = c.entry_id"),
        std::string("quick slow true"));
    QCOMPARE(log.wrong(), std::string());
}

void SealingTest::writersThatRollBackLeaveNoGap()
{
    Log log;
    constexpr int kWriters = 4;
    constexpr int kEach = 60;
    std::atomic<int> writing = kWriters;
    std::vector<std::thread> writers;
    for (int writer = 0; writer < kWriters; ++writer)
        writers.emplace_back([&log, &writing] {
            db::Connection connection = connectTo(log.database);
            for (int i = 0; i < kEach; ++i) {
                db::Transaction transaction = must(db::Transaction::begin(connection));
                Log::writeOn(connection);
                if (i % 3 != 0 && !transaction.commit())
                    qFatal("no commit");
            }
            --writing;
        });
    while (writing > 0)
        log.seal();
    for (std::thread& writer : writers)
        writer.join();
    log.seal();
    constexpr int kCommitted = kWriters * kEach * 2 / 3;
    QCOMPARE(log.sql("select count(*) || ' ' || max(number) || ' ' || count(distinct entry_id) from tekil.audit_chain"),
             std::to_string(kCommitted) + " " + std::to_string(kCommitted) + " " + std::to_string(kCommitted));
    QCOMPARE(log.sql("select count(*) from tekil.audit_unsealed"), std::string("0"));
    QVERIFY(log.sql("select max(entry_id) from tekil.audit_log")
            != std::to_string(kCommitted)); // some were rolled back
    QCOMPARE(log.wrong(), std::string());
}

void SealingTest::aSealerAtATimeAndNobodyWaits()
{
    Log log;
    log.write(3);
    db::Connection other = connectTo(log.database);
    db::Transaction open = must(db::Transaction::begin(other));
    QCOMPARE(must(open.run(sql::audit::number, db::Params().add(1))).count(), 1);
    must(log.engine.run({"test", "set lock_timeout = '2s'"}));
    log.seal();  // another is at it: nothing to do, and no error
    log.write(); // whoever acts does not wait either
    QCOMPARE(log.numbers(), std::string());
    open.rollback();
    log.seal();
    QCOMPARE(log.numbers(), std::string("1 2 3 4"));
    QCOMPARE(log.wrong(), std::string());
}

void SealingTest::sealersAtOnceMakeOneChain()
{
    Log log;
    std::atomic<bool> ended = false;
    std::vector<std::thread> sealers;
    for (int i = 0; i < 3; ++i)
        sealers.emplace_back([&log, &ended] {
            db::Connection connection = connectTo(log.database);
            auto sealer = must(audit::Sealer::open(log.files));
            while (!ended)
                if (const auto sealed = sealer.seal(connection); !sealed)
                    qFatal("%s", sealed.error().detail.c_str());
        });
    log.write(300);
    ended = true;
    for (std::thread& sealer : sealers)
        sealer.join();
    log.seal();
    QCOMPARE(log.sql("select count(*) || ' ' || max(number) from tekil.audit_chain"), std::string("300 300"));
    QCOMPARE(log.wrong(), std::string());
}

// Numbered, and the connection is lost before the commit.
void SealingTest::aSealerThatDiesLeavesNothingBehind()
{
    Log log;
    log.write(3);
    {
        db::Connection dying = connectTo(log.database);
        db::Transaction open = must(db::Transaction::begin(dying));
        QCOMPARE(must(open.run(sql::audit::number, db::Params().add(100))).count(), 1);
        log.sql(
            "select pg_terminate_backend(pid) from pg_stat_activity where state = 'idle in transaction' and datname = "
            "current_database()");
        QVERIFY(!open.commit().ok());
    }
    QCOMPARE(log.numbers(), std::string());
    QCOMPARE(log.wrong(), std::string());
    log.seal();
    QCOMPARE(log.numbers(), std::string("1 2 3"));
    QCOMPARE(log.wrong(), std::string());
}

// Committed, and the process is gone before it remembers the new head.
void SealingTest::aHeadThatWasNotWrittenIsNoAlarm()
{
    Log log;
    log.write(5);
    log.seal();
    const auto before = must(audit::readHead(log.files));
    log.write(5);
    log.seal();
    QVERIFY(audit::writeHead(log.files, *before).ok());
    QCOMPARE(log.wrong(), std::string());
    log.write();
    log.seal();
    QCOMPARE(must(audit::readHead(log.files))->number, 11);
    QCOMPARE(log.wrong(), std::string());
}

void SealingTest::aKeyIsOnesOwnAndNeverMadeForAServer()
{
    Log log;
    struct stat about{};
    QCOMPARE(::stat(log.files.key.c_str(), &about), 0);
    QCOMPARE(static_cast<int>(about.st_mode & 0777), 0600);
    const auto again = audit::makeKey(log.files);
    QVERIFY(!again.ok() && again.error().code == ErrorCode::AlreadyExists);
    const audit::Files missing = audit::filesBeside(log.directory() + "/missing");
    const auto opened = audit::Sealer::open(missing);
    QVERIFY(!opened.ok() && opened.error().detail.find("is not there") != std::string::npos);
    QFile wrong(QString::fromStdString(log.directory() + "/wrong"));
    QVERIFY(wrong.open(QIODevice::WriteOnly) && wrong.write("no key") == 6);
    wrong.close();
    QVERIFY(!audit::Sealer::open(audit::filesBeside(log.directory() + "/wrong")).ok());
}

void SealingTest::withoutAKeySealsAreNotSigned()
{
    Log log;
    log.write(2);
    log.sealWith(std::nullopt);
    QCOMPARE(log.sql("select count(*) from tekil.verify_audit()"), std::string("0"));
    const auto check = must(audit::checkSeals(log.owner, {}, {}));
    QCOMPARE(check.problems.size(), std::size_t(0));
    QVERIFY2(check.note.find("1 not signed") != std::string::npos, check.note.c_str());
    log.write();
    log.seal(); // from here on there is a key: its seal covers what is before it
    QCOMPARE(log.wrong(), std::string());
}

void SealingTest::consolesAreToldTheHead()
{
    Log log;
    QCOMPARE(log.sql("select coalesce(console.audit_head()::text, 'none')"), std::string("none"));
    log.fill();
    const auto head = must(audit::readHead(log.files));
    QCOMPARE(log.sql("select console.audit_head() ->> 'number' || ' ' || (console.audit_head() ->> 'hash')"),
             audit::textOf(*head));
    QCOMPARE(log.sql("select console.audit_head() ->> 'keyId'"), must(audit::openKey(log.files)).id());
    log.write();
    QCOMPARE(log.sql("select string_agg(coalesce(number::text, 'waits') || ' ' || act, ', ' order by at desc) from "
                     "(select * from "
                     "console.audit_log order by at desc, entry_id desc limit 2) l"),
             std::string("waits test.act, 10 test.act"));
}

TEKIL_TEST(SealingTest)
#include "sealing_test.moc"
