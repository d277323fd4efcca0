// Days as providers and banks count them: cut-offs, holidays, and when a case is due.
#include "core/reconciliation/readers/common/date_rules.h"
#include "tests/support/cluster.h"
#include "tests/support/test_main.h"

#include <QDate>
#include <QTest>

using namespace tekil;
using namespace tekil::test;

class DaysTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theDatabaseAndTheReadersCountTheSameDays_data();
    void theDatabaseAndTheReadersCountTheSameDays();
    void holidaysAndHalfDaysAreNoDueDays_data();
    void holidaysAndHalfDaysAreNoDueDays();
    void businessDaysAreWhatIsLeftOfACalendar();
    void aCaseTellsItsAgeAndWhenItIsDue();

private:
    TestDatabase m_database;
};

void DaysTest::theDatabaseAndTheReadersCountTheSameDays_data()
{
    QTest::addColumn<QString>("zone");
    QTest::addColumn<int>("cutOff");
    QTest::newRow("Istanbul 23:00") << QStringLiteral("Europe/Istanbul") << 23 * 60;
    QTest::newRow("Berlin midnight") << QStringLiteral("Europe/Berlin") << 0;
    QTest::newRow("Berlin 02:30") << QStringLiteral("Europe/Berlin") << 150;
    QTest::newRow("Berlin 23:00") << QStringLiteral("Europe/Berlin") << 23 * 60;
}

// Half hour by half hour over the changes of the clock of 2026, and over Istanbul's last one in 2016.
void DaysTest::theDatabaseAndTheReadersCountTheSameDays()
{
    QFETCH(QString, zone);
    QFETCH(int, cutOff);
    const auto in = reconciliation::Zone::fromName(zone.toStdString()).value();
    for (const char* from : {"2016-03-26", "2026-03-28", "2026-10-24"}) {
        const std::string days = m_database.sql("select string_agg(console.settlement_day(t, make_time("
                                                + std::to_string(cutOff / 60) + ", " + std::to_string(cutOff % 60)
                                                + ", 0), '" + zone.toStdString() + "')::text, ' ' order by t) from "
                                                + "generate_series(timestamptz '" + from + " 00:00Z', timestamptz '"
                                                + from + " 00:00Z' + interval '3 days', interval '30 minutes') t");
        const auto start = reconciliation::readTime(from, std::string("yyyy-MM-dd")).value();
        const auto startOf = [&](QDate day) { return in.startOf({day.year(), day.month(), day.day()}, cutOff); };
        QDate day = QDate(start.date.year, start.date.month, start.date.day).addDays(-2);
        std::string expected;
        for (std::int64_t i = 0; i <= 3 * 48; ++i) {
            while (startOf(day.addDays(1)) <= reconciliation::utcUs(start, 0) + i * 1'800'000'000)
                day = day.addDays(1);
            expected += (i == 0 ? "" : " ") + day.toString(Qt::ISODate).toStdString();
        }
        QCOMPARE(days, expected);
    }
}

void DaysTest::holidaysAndHalfDaysAreNoDueDays_data()
{
    QTest::addColumn<QString>("from");
    QTest::addColumn<int>("days");
    QTest::addColumn<QString>("due");
    const auto row = [](const char* from, int days, const char* due) {
        QTest::newRow(qPrintable(QString::fromUtf8(from) + QString::number(days)))
            << QString::fromUtf8(from) << days << QString::fromUtf8(due);
    };
    row("2026-03-05", 1, "2026-03-06");
    row("2026-03-06", 1, "2026-03-09"); // over a weekend
    row("2026-03-18", 1, "2026-03-23"); // the 19th is the half day before the feast, the 20th to 22nd are off
    row("2026-05-25", 1, "2026-06-01");
    row("2026-05-25", 2, "2026-06-01"); // the half day counted
    row("2026-05-25", 3, "2026-06-02");
    row("2026-10-27", 1, "2026-10-30");
    row("2029-04-20", 1, "2029-04-30"); // the 23rd is a whole day off and the feast's eve
    row("2030-12-31", 1, "2031-01-01"); // nothing is known of later years but their weekends
}

void DaysTest::holidaysAndHalfDaysAreNoDueDays()
{
    QFETCH(QString, from);
    QFETCH(int, days);
    QFETCH(QString, due);
    QCOMPARE(QString::fromStdString(
                 m_database.sql("select console.due_day('" + from.toStdString() + "', " + std::to_string(days) + ")")),
             due);
}

void DaysTest::businessDaysAreWhatIsLeftOfACalendar()
{
    QCOMPARE(
        m_database.sql("select count(*) from generate_series(date '2024-03-01', date '2030-12-31', interval '1 day') d "
                       "where console.business_days('2024-02-29', d::date) <> (select count(*) from "
                       "generate_series(date '2024-03-01', d, interval '1 day') e left join tekil.holiday h on h.day = "
                       "e::date where extract(isodow from e) < 6 and (h.day is null or h.is_half))"),
        std::string("0"));
}

void DaysTest::aCaseTellsItsAgeAndWhenItIsDue()
{
    m_database.sql("insert into tekil.provider (name, base_url, can_idempotent, can_inquiry, settlement_cut_off, "
                   "settlement_zone) values ('bank', 'http://127.0.0.1:1', false, false, '23:00', 'Europe/Istanbul')");
    // Opened on the evening of Monday the 25th of May, after the cut-off: on the half day before the feast.
    m_database.sql("insert into tekil.reconciliation_case (kind, severity, subject, instance_id, provider_id, facts, "
                   "opened_at, state, resolved_at) select 'late_capture', 'critical', gen_random_uuid(), "
                   "gen_random_uuid(), provider_id, '{}', '2026-05-25 20:00Z', 'resolved', r from tekil.provider, "
                   "unnest(array[timestamptz '2026-06-01 19:59Z', '2026-06-01 20:00Z']) r");
    QCOMPARE(
        m_database.sql("select string_agg(age_days || ' ' || due_on || ' ' || is_overdue, ', ' order by case_id) from "
                       "console.reconciliation_case"),
        std::string("1 2026-06-01 false, 2 2026-06-01 true"));
}

TEKIL_TEST(DaysTest)
#include "days_test.moc"
