// Upgrades from this release's schema to made-up later ones, beside its engines.
#include "core/db/compatibility.h"
#include "core/db/preflight.h"
#include "tests/support/cluster.h"
#include "tests/support/in_thread.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"

#include <QDirIterator>
#include <QFile>
#include <QTest>

#include <deque>
#include <future>
#include <set>

using namespace tekil;
using namespace tekil::db;
using namespace std::string_literals;
using tekil::test::TestDatabase;

namespace {

constexpr int kWait = 60'000;
constexpr std::string_view kItems
    = "create table tekil.item as select n, null::int as twice from generate_series(1, 95) n";
constexpr std::string_view kItemIndex
    = "-- rolling: index tekil.item_key\ncreate unique index concurrently item_key on tekil.item (n)";
constexpr std::string_view kItemBackfill = R"(-- rolling: backfill tekil.item
with batch as (select n from tekil.item where n > coalesce($1::int, 0) order by n limit 10),
filled as (update tekil.item i set twice = coalesce(twice, 0) + 2 * i.n from batch b where i.n = b.n)
select max(n)::text, count(*) from batch)";

// This release's schema with further migrations and routines.
class LaterRelease {
public:
    LaterRelease& migration(std::string_view text)
    {
        const int version = m_migrations.back().version + 1;
        m_migrations.push_back({version, keep("later_" + std::to_string(version)), "sum", keep(std::string(text))});
        return *this;
    }
    LaterRelease& routine(std::string_view name, std::string_view text)
    {
        std::erase_if(m_routines, [name](const sql::Routine& one) { return one.name == name; });
        m_routines.insert(m_routines.end() - 1, {name, text});
        m_digest = keep(std::string(m_digest) + std::string(text));
        return *this;
    }
    Schema schema() const { return {m_migrations, m_routines, m_digest, ""}; }

private:
    std::string_view keep(std::string text) { return m_texts.emplace_back(std::move(text)); }

    std::deque<std::string> m_texts;
    std::vector<sql::Migration> m_migrations{embeddedSchema().migrations.begin(), embeddedSchema().migrations.end()};
    std::vector<sql::Routine> m_routines{embeddedSchema().routines.begin(), embeddedSchema().routines.end()};
    std::string_view m_digest = embeddedSchema().routinesDigest;
};

std::string thisSchema(int plus = 0)
{
    return std::to_string(embeddedSchema().version() + plus);
}

template <class T>
std::string errorOf(const Result<T>& result)
{
    return result ? "" : result.error().detail;
}

template <class T>
bool failsWith(const Result<T>& result, const std::string& text)
{
    return errorOf(result).find(text) != std::string::npos;
}

} // namespace

class RollingUpgradeTest : public QObject {
    Q_OBJECT

    std::unique_ptr<TestDatabase> m_database;

    Connection connectAs(const char* login) const { return Connection::open(m_database->dsn(login)).value(); }
    Result<MigrationReport> upgradeTo(const LaterRelease& release) const
    {
        Connection owner = connectAs("tekil_owner");
        return migrate(owner, release.schema());
    }
    std::future<Result<MigrationReport>> startUpgradeTo(const LaterRelease& release) const
    {
        return test::inThread([this, &release] { return upgradeTo(release); });
    }
    // The connection and the heartbeat of an engine of this release.
    Connection startEngine() const
    {
        m_database->sql(
            "insert into tekil.engine_instance (instance_id, program, version, host, pid, roles, heartbeat_at,"
            " schema_version) values (gen_random_uuid(), 'tekild', '1.2.3', 'pay1', 7, '{}', 'infinity', "
            + thisSchema() + ")");
        return connectAs("tekil_engine");
    }
    std::string schemaNow() const { return m_database->sql("select max(version) from tekil.schema_version"); }
    // Notes the transactions that have waited for a lock, and returns their number.
    std::size_t lockWaits(std::set<std::string>& seen) const
    {
        seen.insert(m_database->sql("select virtualtransaction from pg_locks where not granted"));
        return seen.size() - seen.count("");
    }

private Q_SLOTS:
    void init() { m_database = std::make_unique<TestDatabase>(); }
    void cleanup() { m_database.reset(); }

    void thisReleaseServesLaterSchemasUntilOneContracts()
    {
        Connection engine = startEngine();
        LaterRelease next;
        next.migration("alter table tekil.payment add column note text");
        QCOMPARE(errorOf(upgradeTo(next)), ""s);
        QCOMPARE(errorOf(checkEngineConnection(engine)), ""s);
        QCOMPARE(m_database->sql("select count(note) from tekil.payment_by_key"), "0"s);

        next.migration("alter table tekil.merchant add column note text");
        next.migration("-- rolling: contract " + thisSchema(1) + "\ndrop function tekil.make_transfer");
        const auto early = upgradeTo(next);
        QVERIFY2(failsWith(early, "needs engines built for schema " + thisSchema(1)
                                      + " or later, but pay1:7 runs Tekil 1.2.3 with schema " + thisSchema()),
                 errorOf(early).c_str());
        QCOMPARE(schemaNow(), thisSchema(1));

        m_database->sql("update tekil.engine_instance set ended_at = now()");
        QCOMPARE(errorOf(upgradeTo(next)), ""s);
        const auto outdated = checkEngineConnection(engine);
        QVERIFY2(failsWith(outdated, "it has schema " + thisSchema(3) + ", which needs a program built for schema "
                                         + thisSchema(1) + " or later, and this one is built for " + thisSchema()),
                 errorOf(outdated).c_str());
    }

    void anEngineWithoutAConnectionDoesNotHoldUpAContract()
    {
        startEngine();
        QTRY_COMPARE_WITH_TIMEOUT(m_database->sql("select count(*) from pg_stat_activity where usename = 'tekil_engine'"
                                                  " and datname = current_database()"),
                                  "0"s, kWait);
        QCOMPARE(errorOf(upgradeTo(LaterRelease().migration("-- rolling: contract " + thisSchema(1) + "\nselect"))),
                 ""s);
        QCOMPARE(schemaNow(), thisSchema(1));
    }

    void aTableWhoseRowsAFunctionTakesGetsAColumnWithADefault()
    {
        const std::string functions
            = "select md5(string_agg(concat(oid, pg_get_functiondef(oid), proacl), '' order by oid))"
              " from pg_proc where proname in ('agreed_fee', 'audit_bytes', 'refund_text')";
        const std::string before = m_database->sql(functions);
        const Connection engine = startEngine();
        LaterRelease next;
        for (const std::string table : {"provider", "audit_log", "refund", "withdrawal", "payment_step", "payment"})
            next.migration("alter table tekil." + table + "\n    add column mark int not null default 0");
        next.migration("alter table tekil.provider add column other int default 0; select 1 / 0");
        const auto stopped = upgradeTo(next);
        QVERIFY2(failsWith(stopped, "division by zero"), errorOf(stopped).c_str());
        QCOMPARE(schemaNow(), thisSchema(6));
        QCOMPARE(m_database->sql(functions), before);
    }

    void aMigrationGivesUpItsLockRequestAndTriesAgain()
    {
        Connection report = connectAs("tekil_engine"), payments = connectAs("tekil_engine");
        QVERIFY(report.exec("begin; select count(*) from tekil.payment").ok());
        LaterRelease next;
        auto upgrade = startUpgradeTo(next.migration("alter table tekil.payment add column note text"));
        std::set<std::string> waits;
        const bool triesAgain = QTest::qWaitFor([&] { return lockWaits(waits) >= 2; }, kWait);
        const auto read = payments.exec("select count(*) from tekil.payment");
        QVERIFY(report.exec("commit").ok());
        QCOMPARE(errorOf(upgrade.get()), ""s);
        QVERIFY(triesAgain);
        QCOMPARE(errorOf(read), ""s);
    }

    void aChangedRoutineIsReplacedWhileAPaymentHoldsItsTables()
    {
        LaterRelease next;
        next.routine("later/a", "create or replace function tekil.a() returns int language sql as 'select 1'");
        QCOMPARE(errorOf(upgradeTo(next.migration("select"))), ""s);
        Connection engine = startEngine(), payment = connectAs("tekil_owner");
        QVERIFY(payment.exec("begin; lock tekil.payment, tekil.account in row exclusive mode").ok());
        next.routine("later/a", "create or replace function tekil.a() returns int language sql as 'select 2'");
        auto upgrade = startUpgradeTo(next.migration("select"));
        const auto ended = upgrade.wait_for(std::chrono::milliseconds(kWait));
        QVERIFY(payment.exec("commit").ok());
        QCOMPARE(errorOf(upgrade.get()), ""s);
        QVERIFY(ended == std::future_status::ready);
        QCOMPARE(m_database->sql("select tekil.a()"), "2"s);
    }

    void aRebuildEndsBesidePaymentsThatLockInTheOppositeOrder_data()
    {
        QTest::addColumn<bool>("writesFirst");
        QTest::newRow("the table, then the view") << true;
        QTest::newRow("the view, then the table") << false;
    }
    void aRebuildEndsBesidePaymentsThatLockInTheOppositeOrder()
    {
        QFETCH(const bool, writesFirst);
        const std::string view = "create or replace view tekil.seen as select 1;";
        const std::string trigger = "create or replace trigger quiet before update on tekil.item for each row execute "
                                    "function suppress_redundant_updates_trigger();";
        const std::string write = "delete from tekil.item;", read = "select from tekil.seen;";
        const std::string changed = writesFirst ? view + trigger : trigger + view;
        const std::string begin = "begin;" + (writesFirst ? write : read);
        const std::string endAndBegin = (writesFirst ? read : write) + "commit;" + begin;
        LaterRelease next;
        QCOMPARE(errorOf(upgradeTo(next.migration(kItems).routine("later/a", view))), ""s);
        Connection payment
            = Connection::open(m_database->dsn("tekil_owner"), {.statementTimeoutMs = 0, .lockTimeoutMs = 0}).value();
        std::string errors = errorOf(payment.exec(begin));
        auto upgrade = startUpgradeTo(next.routine("later/a", changed));
        const auto hasEnded = [&] { return upgrade.wait_for(std::chrono::seconds(0)) == std::future_status::ready; };
        const auto isBlocked = [&] {
            return m_database->sql("select count(*) from pg_stat_activity where datname = current_database() and "
                                   "wait_event = 'relation'")
                   != "0";
        };
        // A payment is always half done when the upgrade asks for its lock.
        for (int round = 0;
             round < 15 && QTest::qWaitFor([&] { return hasEnded() || isBlocked(); }, kWait) && !hasEnded(); ++round)
            errors += errorOf(payment.exec(endAndBegin));
        const bool endedBesidePayments = hasEnded();
        errors += errorOf(payment.exec("rollback"));
        QCOMPARE(errors + errorOf(upgrade.get()), ""s);
        QVERIFY(endedBesidePayments);
    }

    void whatRunningProgramsCallIsKept_data()
    {
        QTest::addColumn<QByteArray>("name");
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QByteArray>("lost");
        QTest::newRow("removed") << QByteArray("console.later") << QByteArray("select") << QByteArray("console.b()");
        QTest::newRow("another result") << QByteArray(
            "console.later") << QByteArray("create function console.b() returns text language sql as 'select null'")
                                        << QByteArray("console.b() returns integer");
        QTest::newRow("ambiguous")
            << QByteArray("later/a")
            << QByteArray("create or replace function tekil.a(n int, m int = 0) returns int language sql as 'select 1'")
            << QByteArray("tekil.a(integer)");
    }
    void whatRunningProgramsCallIsKept()
    {
        QFETCH(const QByteArray, name);
        QFETCH(const QByteArray, text);
        QFETCH(const QByteArray, lost);
        LaterRelease next;
        next.routine("later/a", "create or replace function tekil.a(n int) returns int language sql as 'select 1'");
        next.routine("console.later", "create function console.b() returns int language sql as 'select 1'");
        QCOMPARE(errorOf(upgradeTo(next.migration("select"))), ""s);
        const Connection engine = startEngine();
        const auto refused = upgradeTo(next.routine(name.constData(), text.constData()));
        QVERIFY2(failsWith(refused, "would remove or change " + lost.toStdString()), errorOf(refused).c_str());
        QCOMPARE(m_database->sql("select tekil.a(1) + console.b()"), "2"s);
        m_database->sql("update tekil.engine_instance set ended_at = now()");
        QCOMPARE(errorOf(upgradeTo(next)), ""s);
    }

    void aFailedIndexBuildIsStartedAfresh()
    {
        LaterRelease next;
        QCOMPARE(errorOf(upgradeTo(next.migration(kItems))), ""s);
        m_database->sql("insert into tekil.item values (7, 0)");
        QVERIFY(failsWith(upgradeTo(next.migration(kItemIndex)), "could not create unique index"));
        const std::string isValid = "select indisvalid from pg_index where indexrelid = 'tekil.item_key'::regclass";
        QCOMPARE(m_database->sql(isValid), "f"s);
        QCOMPARE(schemaNow(), thisSchema(1));
        m_database->sql("delete from tekil.item where twice = 0");
        QCOMPARE(errorOf(upgradeTo(next)), ""s);
        QCOMPARE(m_database->sql(isValid), "t"s);
    }

    void aBackfillResumesWhereItStopped()
    {
        LaterRelease next;
        next.migration(kItems).migration("alter table tekil.item add constraint stop check (twice <> 70)");
        QVERIFY(failsWith(upgradeTo(next.migration(kItemBackfill)), "run tekild migrate again to resume it"));
        const std::string progress = "select concat_ws(' ', position, rows_done, finished_at < now()) from "
                                     "tekil.backfill order by version desc";
        QCOMPARE(m_database->sql(progress), "30 30"s);
        m_database->sql("alter table tekil.item drop constraint stop");
        // The contract needs the finished backfill.
        next.migration("-- rolling: contract " + thisSchema() + "\nalter table tekil.item alter twice set not null");
        QCOMPARE(errorOf(upgradeTo(next)), ""s);
        QCOMPARE(m_database->sql(progress), "95 t"s);
        QCOMPARE(m_database->sql("select count(*) from tekil.item where twice = 2 * n"), "95"s);
    }

    void aBackfillWaitsForTransactionsOfThePreviousRoutines()
    {
        LaterRelease next;
        QCOMPARE(errorOf(upgradeTo(next.migration(kItems))), ""s);
        Connection older = connectAs("tekil_owner");
        QVERIFY(older.exec("begin; insert into tekil.item values (5, null)").ok());
        auto upgrade = startUpgradeTo(next.migration(kItemBackfill));
        std::set<std::string> looks{""};
        const bool waits = QTest::qWaitFor(
            [&] {
                looks.insert(m_database->sql("select query_start from pg_stat_activity where state = 'idle'"
                                             " and datname = current_database() and query like '%pg_snapshot_xmin%'"));
                return looks.size() > 2;
            },
            kWait);
        QVERIFY(older.exec("commit").ok());
        QCOMPARE(errorOf(upgrade.get()), ""s);
        QVERIFY(waits);
        QCOMPARE(m_database->sql("select count(*) from tekil.item where twice = 2 * n"), "96"s);
    }

    void aContractDropsAColumnAndRestoresItsViews()
    {
        LaterRelease next;
        QCOMPARE(errorOf(upgradeTo(next.migration("alter table tekil.payment add column note text"))), ""s);
        const std::string objects = "select (select count(*) from pg_proc) || ' ' || (select count(*) from pg_class"
                                    " where relkind = 'v') || ' ' || (select count(*) from pg_trigger)";
        const std::string before = m_database->sql(objects);
        Connection engine = startEngine();
        next.migration("-- rolling: contract " + thisSchema() + "\nalter table tekil.payment drop column note cascade");
        LaterRelease afterNext = next;
        QVERIFY(failsWith(upgradeTo(afterNext.migration("select")), "pay1:7"));
        QCOMPARE(errorOf(upgradeTo(next)), ""s);
        QCOMPARE(m_database->sql(objects), before);
        QCOMPARE(errorOf(engine.exec("select from tekil.payment_by_key")), ""s);
        QCOMPARE(errorOf(checkEngineConnection(engine)), ""s);
    }

    void twoUpgradesAtOnceDoEachStepOnce()
    {
        LaterRelease next;
        next.migration(kItems).migration(kItemIndex).migration(kItemBackfill);
        auto first = startUpgradeTo(next), second = startUpgradeTo(next);
        QCOMPARE(errorOf(first.get()) + errorOf(second.get()), ""s);
        QCOMPARE(m_database->sql("select count(*) from tekil.item where twice = 2 * n"), "95"s);
    }

    // Between a migration and the rebuild of the routines, tables are wider than the views that select * from them.
    void everyStatementAndFunctionSurvivesNewColumns()
    {
        Connection owner = connectAs("tekil_owner");
        const auto preparable = [&owner] {
            QStringList names;
            QDirIterator files(QString::fromStdString(test::sourceDirectory() + "/sql/queries"), QDir::Files,
                               QDirIterator::Subdirectories);
            while (files.hasNext())
                if (QFile file(files.next()); file.open(QIODevice::ReadOnly))
                    for (const QString& named : QString::fromUtf8(file.readAll()).split(QStringLiteral("\n-- name: ")))
                        if (owner.exec("deallocate all; prepare statement as -- " + named.toStdString()).ok())
                            names << file.fileName() + u' ' + named.section(u'\n', 0, 0);
            return names;
        };
        const QStringList before = preparable();
        QVERIFY(before.size() > 200);
        m_database->sql("do $$ declare t regclass; begin for t in select oid from pg_class where relkind in ('r', 'p')"
                        " and relnamespace = 'tekil'::regnamespace and not relispartition loop"
                        " execute format('alter table %s add column %I int', t, 'later_' || t::oid); end loop; end $$");
        QStringList broken = before;
        for (const QString& name : preparable())
            broken.removeAll(name);
        QCOMPARE(broken, QStringList());
        const char* validate
            = "select count(fmgr_sql_validator(p.oid)) from pg_proc p join pg_language l on l.oid = p.prolang"
              " where l.lanname = 'sql' and p.pronamespace::regnamespace::text in ('tekil', 'console')";
        Connection superuser = connectAs("postgres");
        QCOMPARE(errorOf(superuser.exec(validate)), ""s);
        const Connection engine = startEngine();
        QCOMPARE(errorOf(upgradeTo(LaterRelease().migration("select"))), ""s);
        QCOMPARE(errorOf(superuser.exec(validate)), ""s);
        QCOMPARE(preparable().size(), before.size());
    }
};
TEKIL_TEST(RollingUpgradeTest)

#include "rolling_upgrade_test.moc"
