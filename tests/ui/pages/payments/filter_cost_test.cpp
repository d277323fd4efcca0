// The payment list's filters over segments: they find what a walk through the table finds, and read little of it.
#include "sql_console.h"
#include "tests/support/cluster.h"
#include "tests/support/database_reuse.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"
#include "ui/records/payments/payment_filter.h"
#include "ui/toolkit/db/list_query.h"

#include <QDateTime>
#include <QFile>
#include <QRegularExpression>
#include <QTest>

using namespace tekil;
using namespace tekil::test;
using namespace tekil::ui;
using namespace tekil::ui::payments;
using namespace Qt::Literals::StringLiterals;

class FilterCostTest : public QObject {
    Q_OBJECT

    const NewDatabases m_forTheirStatistics;

    static constexpr int kPage = 20;
    static constexpr std::int64_t kMostRowsRead = 1'200; // of 10,000

    std::unique_ptr<TestDatabase> m_database;
    std::unique_ptr<Connection> m_connection;

    // Common, old, rare and absent values of tests/data/filtered_payments.sql.
    static QStringList filters()
    {
        QStringList all
            = u"currency:TRY,currency:USD,currency:JPY,currency:EUR,merchant:merchant1,merchant:merchant20,"
              "merchant:merchant21,merchant:nobody,provider:provider1,provider:provider2,type:gift,"
              "reason:do_not_honor,reason:stolen_card,account:1014,account:2001,account:1001..1001,"
              "account:2001..2002,amount:10.02,amount:10.01,amount:16426,amount>500,amount>5000,amount<10,"
              "amount<=10.5,amount>=90000000000,amount>11 amount<11.5,invoice:1*,invoice:1001*,"
              "invoice:10007*,invoice:OLD*,invoice:77*,invoice:1000777,key:a*,key:abc*,key:old_*,key:old_2,"
              "1002,old_2,customer:guest,customer:C-5,customer:nobody,retried:today,retried:-25d,"
              "unknown:today,unknown:-25d,created:-20d,currency:USD created:..-30d,reference:none,"
              "metadata:none,id:019cbdae-17be-7d51-84cb-d30304861d00,merchant:merchant1 state:failed,"
              "merchant:merchant3 state:failed,provider:provider1 state:failed,currency:USD state:completed,"
              "merchant:merchant21 currency:JPY provider:provider2,state:canceled currency:USD"_s.split(u',');
        for (const QString& offer : paymentSyntax().completions())
            if (!offer.endsWith(u':'))
                all << offer;
        return all;
    }

    static Query page(const QString& filter, bool isNewestFirst, int rows, const Row* after = nullptr)
    {
        ListQuery list(sql::console::payments::list);
        const Filter parsed = Filter::parse(paymentSyntax(), filter, {QDateTime::currentMSecsSinceEpoch() * 1000});
        if (!parsed.error.isEmpty())
            qFatal("%s is no filter", qPrintable(filter));
        parsed.applyTo(list);
        if (after != nullptr)
            list.after(isNewestFirst ? u"older"_s : u"newer"_s,
                       {{u":cursor_us"_s, qint64(after->int64(5))}, {u":cursor_id"_s, after->text(0)}});
        return list.order(isNewestFirst ? u"newest"_s : u"oldest"_s).value(u":limit"_s, rows).build();
    }

    Rows rowsOf(const Query& query)
    {
        Result<Rows> rows = m_connection->run(query);
        if (!rows)
            qFatal("%s", rows.error().detail.c_str());
        return std::move(rows).value();
    }

    static QStringList idsOf(const Rows& rows)
    {
        QStringList ids;
        for (const Row& row : rows)
            ids << row.text(0);
        return ids;
    }

    // Two pages by the conditions alone.
    QStringList walked(const QString& filter, bool isNewestFirst = true)
    {
        static const QRegularExpression hint(uR"(\|\| jsonb_build_object\([^)]*\))"_s);
        Query query = page(filter, isNewestFirst, 2 * kPage);
        query.text.remove(hint);
        return idsOf(rowsOf(query));
    }

    QStringList listed(const QString& filter, bool isNewestFirst = true)
    {
        Rows rows = rowsOf(page(filter, isNewestFirst, kPage));
        if (rows.size() == kPage)
            rows += rowsOf(page(filter, isNewestFirst, kPage, &rows.back()));
        return idsOf(rows);
    }

    std::int64_t rowsRead(const QString& filter)
    {
        const Query count{
            u"test"_s,
            u"select seq_tup_read + idx_tup_fetch from pg_stat_xact_all_tables where relname = 'payment'"_s,
            {}};
        const auto results = m_connection->runTogether({count, page(filter, true, kPage), count});
        return results->back().front().int64(0) - results->front().front().int64(0);
    }

    void setHorizon(const std::string& age) const
    {
        m_database->sql("update tekil.insight_progress set horizon = now() - interval '" + age + "'");
    }
    void summarize(int steps = 1'000) const
    {
        m_database->sql("do $$ begin for i in 1.." + std::to_string(steps)
                        + " loop exit when not tekil.summarize_payments(4); end loop; end $$");
    }

private Q_SLOTS:
    void initTestCase()
    {
        m_database = std::make_unique<TestDatabase>();
        QFile seed(QString::fromStdString(sourceDirectory() + "/tests/data/filtered_payments.sql"));
        QVERIFY(seed.open(QIODevice::ReadOnly));
        m_database->sql("set test.payments = 10000;" + seed.readAll().toStdString());
        m_database->sql("create role filter_reader login in role tekil_support");
        m_connection = std::make_unique<Connection>(
            Profile{QString::fromStdString(m_database->dsn("filter_reader")), u"filter_reader"_s}, QString(), u"test"_s,
            std::make_shared<Wire>());
        QVERIFY(!m_connection->open());
    }

    void cleanupTestCase()
    {
        m_connection.reset();
        m_database.reset();
    }

    void everyOfferedFieldIsTried()
    {
        const QStringList all = filters();
        for (const QString& offer : paymentSyntax().completions())
            QVERIFY2(std::ranges::any_of(all, [&](const QString& filter) { return filter.startsWith(offer); }),
                     qPrintable(offer));
    }

    void anUpgradedDatabaseLosesNoPaymentDuringTheBackfill()
    {
        const QStringList some{u"currency:JPY"_s, u"amount<=10.5"_s, u"invoice:1*"_s, u"customer:C-5"_s};
        setHorizon("15 days");
        for (const int steps : {0, 17}) { // the second time, the oldest and the newest payments have no segment
            summarize(steps);
            for (const QString& filter : some)
                for (const bool isNewestFirst : {true, false}) {
                    const QStringList expected = walked(filter, isNewestFirst);
                    QVERIFY2(!expected.isEmpty() && listed(filter, isNewestFirst) == expected, qPrintable(filter));
                }
        }
        QCOMPARE(m_database->sql("select count(*) from tekil.payment_segment"), "17");
    }

    void everyFilterIsExactAndReadsLittle()
    {
        setHorizon("1 min");
        summarize();
        for (const QString& filter : filters()) {
            QVERIFY2(listed(filter) == walked(filter), qPrintable(filter));
            const std::int64_t read = rowsRead(filter);
            QVERIFY2(read < kMostRowsRead, qPrintable(u"%1 read %2 payments"_s.arg(filter).arg(read)));
        }
        for (const QString& filter : {u"state:failed"_s, u"invoice:10007*"_s, u"key:a*"_s})
            QVERIFY2(listed(filter, false) == walked(filter, false), qPrintable(filter));
    }

    void aMerchantWithoutFailuresDoesNotReadThoseOfOthers()
    {
        setHorizon("1 min");
        summarize();
        QCOMPARE(listed(u"merchant:merchant1 state:failed"_s), QStringList());
        QCOMPARE(rowsRead(u"merchant:merchant1 state:failed"_s), rowsRead(u"merchant:nobody"_s));
    }

    void aLateChangeIsFoundBeforeAndAfterTheJobAppliesIt_data()
    {
        QTest::addColumn<QString>("change");
        QTest::addColumn<QString>("filter");
        const QString where = u" where invoice_id = '1005001'"_s;
        QTest::newRow("refund") << u"update tekil.payment set refunded_minor = amount_minor"_s + where
                                << u"state:refunded"_s;
        QTest::newRow("retry") << u"insert into tekil.key_event (merchant_id, idempotency_key, kind) "
                                  "select merchant_id, idempotency_key, 'mismatch' from tekil.payment"_s
                                      + where
                               << u"retried:-1d.."_s;
        QTest::newRow("dispute")
            << u"insert into tekil.dispute select (jsonb_populate_record(d, jsonb_build_object('dispute_id', "
               "p.operation_id, 'operation_id', p.operation_id))).* from tekil.dispute d, tekil.payment p"_s
                   + where
            << u"disputed:yes"_s;
        QTest::newRow("late insert") << u"update tekil.payment set created_at = now() - interval '9 days' "
                                        "where invoice_id = '1001501'"_s
                                     << u"invoice:1001* created:-12d.."_s;
    }

    void aLateChangeIsFoundBeforeAndAfterTheJobAppliesIt()
    {
        QFETCH(QString, change);
        QFETCH(QString, filter);
        setHorizon("1 min");
        summarize();
        const qsizetype before = listed(filter).size();
        m_database->sql(change.toStdString());
        const QStringList expected = walked(filter);
        QCOMPARE(expected.size(), before + 1);
        QCOMPARE(listed(filter), expected);
        summarize();
        QCOMPARE(m_database->sql("select count(*) from tekil.payment_segment_change"), "0");
        QCOMPARE(listed(filter), expected);
    }

    void aResolvedPaymentNoLongerCountsAsStillUnknown()
    {
        const std::string those = " where version = 3 and status = 'Completed'";
        const QString filter = u"unknown:today"_s;
        m_database->sql(
            "update tekil.payment set status = 'Unknown', unknown_reason = 'no_answer', completed_at = null, "
            "stage = null, refunded_minor = 0"
            + those);
        setHorizon("1 min");
        summarize();
        QCOMPARE(listed(filter).size(), 2 * kPage);
        m_database->sql("update tekil.payment set status = 'Completed', completed_at = created_at + interval '1 hour' "
                        "where status = 'Unknown' and invoice_id <> '1001015'");
        summarize();
        QCOMPARE(listed(filter).size(), 1);
        QVERIFY(rowsRead(filter) < rowsRead(u"currency:EUR"_s) + kPage); // both read the payments without a segment
    }
};

TEKIL_TEST(FilterCostTest)
#include "filter_cost_test.moc"
