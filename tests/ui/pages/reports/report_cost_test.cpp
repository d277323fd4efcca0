// Reports and a file's pages equal a plain recomputation, and read no more rows when the history before them grows.
#include "sql_console.h"
#include "tests/support/copied_payments.h"
#include "tests/support/database_reuse.h"
#include "tests/support/test_main.h"
#include "tests/support/ui_console.h"
#include "ui/pages/books/reports/report.h"
#include "ui/toolkit/db/list_query.h"

#include <QTest>

using namespace Qt::Literals::StringLiterals;
using namespace tekil;
using namespace tekil::test;
using namespace tekil::ui;
using reports::Report;

class ReportCostTest : public QObject {
    Q_OBJECT

    const NewDatabases m_forTheirStatistics;

    // As many payments on 1 March, which has its totals, and on 2 March, which has none.
    // One file has the lines of all payments.
    struct History {
        explicit History(int size)
        {
            const std::string paid = console.seed().payment("Completed", "A", 10);
            file = std::stoll(
                console.settlement().file("day.csv", {{"sale", paid, "B-1", 10}, {"sale", "", "B-2", 5}}));
            console.sql("set session_replication_role = replica;"
                        "update tekil.ledger_entry set posted_at = '2024-02-20Z'");
            copyPayment(console.database(), paid, size, "2024-03-01 06:00Z");
            copyPayment(console.database(), paid, size, "2024-03-02 06:00Z");
            console.sql(R"(set session_replication_role = replica;
                insert into tekil.settlement_consequence (file_id, line_id, state, outcome, next_at, ended_at)
                select file_id, line_id, 'done', 'settled', now(), now() from tekil.settlement_line
                 where payment_id is not null;
                update tekil.ledger_transaction set posted_at = '2024-02-20Z' where posted_at > '2024-04-01Z';
                select tekil.total_accounts(0, '{2024-03-01 21:00Z}', 25000, 'infinity');
                analyze)");
            connection = std::make_unique<Connection>(
                Profile{QString::fromStdString(console.database().dsn("auditor1")), u"auditor1"_s}, u"right"_s,
                u"test"_s, std::make_shared<Wire>());
            if (connection->open())
                qFatal("the auditor cannot connect");
        }

        std::pair<Rows, std::int64_t> read(const Query& query) const
        {
            const Query count{u"test"_s, QString::fromLatin1(kRowsRead), {}};
            const auto results = connection->runTogether({count, query, count});
            if (!results)
                qFatal("%s", results.error().detail.c_str());
            return {results->at(1), results->back().front().int64(0) - results->front().front().int64(0)};
        }

        WholeConsole console;
        qint64 file = 0;
        std::unique_ptr<Connection> connection;
    };

    static Query report(Report kind, int day)
    {
        const QDate date(2024, 3, day);
        Query query = reports::reportTable(kind, {.firstDay = date,
                                                  .lastDay = date,
                                                  .zone = QTimeZone("Europe/Istanbul"),
                                                  .accountId = 101,
                                                  .owner = {u"merchant"_s, 1}})
                          .query;
        for (auto& [name, value] : query.values)
            if (name == u":limit")
                value = 10'000;
        return query;
    }

    static Query customerAccounts(int day)
    {
        const QString date = QDate(2024, 3, day).toString(Qt::ISODate);
        return statement(sql::console::days::balanceAccounts, {{u":first_day"_s, date},
                                                               {u":last_day"_s, date},
                                                               {u":code"_s, u"2000"_s},
                                                               {u":currency"_s, u"TRY"_s},
                                                               {u":exponent"_s, 2},
                                                               {u":limit"_s, 200}});
    }

    static Query lines(const History& history, const QString& order, const QString& after = {}, qint64 cursor = 0)
    {
        ListQuery list(sql::console::reconciliation::fileLines);
        if (!after.isEmpty())
            list.after(after, {{u":cursor_id"_s, cursor}});
        return list.order(order).value(u":file_id"_s, history.file).value(u":limit"_s, 20).build();
    }

    static std::string joined(const Rows& rows, const QList<int>& fields)
    {
        QStringList texts;
        for (const Row& row : rows)
            for (const int field : fields)
                texts << QString::number(row.int64(field));
        return texts.join(u' ').toStdString();
    }

    void compareCost(const std::function<Query(const History&)>& query) const
    {
        const std::int64_t small = m_small->read(query(*m_small)).second, large = m_large->read(query(*m_large)).second;
        QVERIFY2(large <= small + 1'000,
                 qPrintable(u"%1: %2, then %3 rows"_s.arg(query(*m_small).name).arg(small).arg(large)));
    }

    std::unique_ptr<History> m_small, m_large;

private Q_SLOTS:
    void initTestCase()
    {
        m_small = std::make_unique<History>(300);
        m_large = std::make_unique<History>(3'000);
    }

    void cleanupTestCase()
    {
        m_small.reset();
        m_large.reset();
    }

    void anEmptyDayCostsTheSameAfterAnyHistory_data()
    {
        QTest::addColumn<int>("kind");
        QTest::newRow("statement") << int(Report::Statement);
        QTest::newRow("corrections") << int(Report::Corrections);
        QTest::newRow("reconciliation") << int(Report::Reconciliation);
        QTest::newRow("period") << int(Report::Period);
    }
    void anEmptyDayCostsTheSameAfterAnyHistory()
    {
        QFETCH(int, kind);
        compareCost([kind](const History&) { return report(Report(kind), 5); });
    }

    void theAccountsOfAClosedDaysTrialBalanceReadNoEntries()
    {
        compareCost([](const History&) { return customerAccounts(1); });
    }

    void theListOfFilesReadsNoMatchedLines()
    {
        compareCost([](const History&) {
            return ListQuery(sql::console::reconciliation::files).order(u"newest"_s).value(u":limit"_s, 200).build();
        });
    }

    void aPageOfAFileReadsFewLines()
    {
        for (const QString& order : {u"oldest"_s, u"newest"_s})
            compareCost([&order](const History& history) { return lines(history, order); });
        compareCost([](const History& history) { return lines(history, u"oldest"_s, u"newer"_s, 1'000'300); });
    }

    void pagesOfAFileFollowEachOtherAcrossGroups()
    {
        const qint64 cursor = 256 * 3'908; // the first id of a group
        for (const auto& [order, after, plain] : {std::tuple(u"oldest"_s, u"newer"_s, "> $ order by 1"),
                                                  {u"oldest"_s, u"newer_or_same"_s, ">= $ order by 1"},
                                                  {u"newest"_s, u"older"_s, "< $ order by 1 desc"},
                                                  {u"newest"_s, u"older_or_same"_s, "<= $ order by 1 desc"}})
            for (const qint64 id : {cursor - 5, cursor, cursor + 5})
                QCOMPARE(joined(m_large->read(lines(*m_large, order, after, id)).first, {0}),
                         m_large->console.sql(
                             "select array_to_string(array(select line_id from tekil.settlement_line where line_id "
                             + QString::fromLatin1(plain).replace(u'$', QString::number(id)).toStdString()
                             + " limit 20), ' ')"));
    }

    void figuresEqualTheSumsOfTheEntries()
    {
        for (const int day : {1, 2, 3}) {
            const std::string start = "timestamptz '2024-03-0" + std::to_string(day) + " 00:00+03'";
            QCOMPARE(joined(m_large->read(customerAccounts(day)).first, {0, 7}),
                     m_large->console.sql("select '101 ' || -sum(amount_minor) from tekil.ledger_entry where "
                                          "account_id = 101 and posted_at < "
                                          + start + " + '1 day'"));
            QCOMPARE(joined(m_large->read(report(Report::Statement, day)).first.first(1), {8}),
                     m_large->console.sql("select sum(amount_minor) from tekil.ledger_entry where account_id = 101 "
                                          "and posted_at < "
                                          + start));
        }
        QCOMPARE(joined(m_large->read(report(Report::Reconciliation, 2)).first, {4, 5, 6, 7}), "3000 30000 3000 30000");
    }
};

TEKIL_TEST(ReportCostTest)
#include "report_cost_test.moc"
