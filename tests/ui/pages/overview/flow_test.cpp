// The Overview's counts against the lists that they open, and against records whose paths are known.
#include "tests/support/staged_seed.h"
#include "tests/support/test_main.h"
#include "tests/support/ui_console.h"
#include "ui/pages/overview/flow_page.h"
#include "ui/pages/overview/overview_page.h"
#include "ui/toolkit/widgets/panels/rail.h"

#include <QAbstractButton>

using namespace tekil::test;
using namespace tekil::ui;
using namespace tekil::ui::overview;
using namespace Qt::Literals::StringLiterals;
using enum FlowNode;

namespace {

const std::string kWithoutTriggers = "set session_replication_role = replica;";

// One age inside each period that the page offers, and outside the next shorter one.
const std::vector<std::string> kAges{"2 min",  "10 min",  "40 min",  "3 h",     "20 h",
                                     "4 days", "20 days", "60 days", "200 days"};
const std::vector<std::int64_t> kPeriods{300, 900, 3'600, 21'600, 86'400, 604'800, 2'592'000, 7'776'000, 31'536'000};

} // namespace

class FlowTest : public ConsoleTest {
    Q_OBJECT

    std::string m_unknown, m_hold, m_processing;

    OverviewPage* page() const { return static_cast<OverviewPage*>(m_window->page(u"overview"_s)); }
    std::string sql(const std::string& text) const { return m_console->sql(text); }
    std::string aged(const std::string& payment, const std::string& age) const
    {
        const std::string set = " set created_at = date_trunc('second', now()) - interval '" + age
                                + "' where operation_id = '" + payment + "';";
        sql(kWithoutTriggers + "update tekil.payment" + set + "update tekil.idempotency_record" + set);
        return payment;
    }
    void event(const std::string& payment, const std::string& kind, const std::string& facts, const std::string& age,
               int rows = 1) const
    {
        sql(kWithoutTriggers
            + "insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, facts, at)"
              " select p.merchant_id, p.idempotency_key, p.operation_id, '"
            + kind + "', '" + facts + "', now() - interval '" + age + "' from tekil.payment p, generate_series(1, "
            + std::to_string(rows) + ") where p.operation_id = '" + payment + "'");
    }
    void openCase(const std::string& payment, const std::string& kind, const std::string& age) const
    {
        sql(kWithoutTriggers
            + "insert into tekil.reconciliation_case (instance_id, facts, kind, severity, subject, operation_id,"
              " opened_at) values (gen_random_uuid(), '{}', '"
            + kind + "', 'critical', '" + payment + "', '" + payment + "', now() - interval '" + age + "')");
    }
    void rollUp() const
    {
        sql("do $$ begin while tekil.roll_up_flow(date_trunc('second', now()), 7) loop end loop; end $$");
    }

    // At each age: a Completed and a Failed payment, 3 replays, 2 in progress, and one each of the other events.
    void seedEveryAge()
    {
        PaymentSeed& seed = m_console->seed();
        for (std::size_t i = 0; i < kAges.size(); ++i) {
            const std::string& age = kAges[i];
            const std::string paid = aged(seed.payment("Completed", "C" + std::to_string(i), 100), age);
            const std::string failed = aged(seed.payment("Failed", "F" + std::to_string(i), 100), age);
            event(paid, "replay", "{\"times\": 3}", age);
            event(paid, "duplicate", "{\"times\": 1}", age, 2);
            event(paid, "mismatch", "{\"times\": 1}", age);
            event(paid, "refused", "{\"code\": \"duplicate-operation\", \"firstOperationId\": \"" + paid + "\"}", age);
            event(paid, "refused", "{\"code\": \"exceeds\"}", age); // no duplicate
            event(paid, "takeover", "{}", age);
            openCase(paid, "duplicate_charge", age);
            openCase(failed, "late_capture", age); // its invoice is unpaid, so it is the only charge
        }
    }

    // In the last five minutes: every other path, and every kind of operation.
    void seedEveryPath()
    {
        PaymentSeed& seed = m_console->seed();
        const StagedSeed staged(m_console->database());
        m_unknown = aged(seed.payment("Unknown", "U1", 100), "3 min");
        m_processing = aged(seed.payment("Processing", "P1", 100), "3 min");
        m_hold = aged(staged.hold("H1"), "3 min");
        seed.finish(aged(seed.payment("Unknown", "U2", 100), "3 min"), "captured");
        const std::string declined = aged(seed.payment("Unknown", "U3", 100), "3 min");
        seed.letSendsPass();
        seed.finish(declined, "declined");
        staged.pay(aged(staged.checkout("H2"), "3 min"));
        const std::string canceled = aged(staged.hold("H3"), "3 min");
        staged.startStep(canceled, "cancellation");
        staged.endStep(canceled, "captured");
        seed.approve("finance1", seed.request("operations2", "reverse_payment",
                                              aged(seed.payment("Completed", "R1", 100), "3 min"), 100));
        seed.executeActions();
        seed.endRefunds("unknown");
        sql("insert into tekil.merchant_transfer (transfer_id, merchant_id, idempotency_key, reference, "
            "from_account_id,"
            " to_account_id, amount_minor, currency, status, created_at)"
            " values (gen_random_uuid(), 1, 't', 'T-1', 101, 102, 5, 'TRY', 'Failed', now() - interval '3 min');"
            "insert into tekil.withdrawal (withdrawal_id, merchant_id, idempotency_key, reference, account_id, "
            "provider_id,"
            " amount_minor, currency, status, created_at, sendable_at)"
            " values (gen_random_uuid(), 1, 'w', 'W-1', 101, 1, 5, 'TRY', 'Processing', now() - interval '3 min', "
            "now())");
    }

    void choose(std::int64_t seconds)
    {
        m_window->showPage(u"overview"_s);
        auto* box = page()->findChild<charts::RangeBox*>();
        const qint64 before = page()->reading() ? page()->reading()->serverNowUs : 0;
        Q_EMIT box->activated(box->findData(qint64(seconds)));
        QTRY_VERIFY_WITH_TIMEOUT(page()->reading() && page()->reading()->serverNowUs > before, kWait);
        QVERIFY(std::abs(page()->reading()->countedUntil - page()->reading()->countedFrom - seconds) < 65);
    }

    // The requests of the rows that a button opens.
    std::int64_t listedBy(QAbstractButton* button)
    {
        m_window->showPage(u"overview"_s);
        QTest::keyClick(button, Qt::Key_Return);
        const auto* list = qobject_cast<ListPage*>(m_window->page());
        if (!list
            || !QTest::qWaitFor([list] { return list->model()->status().kind == RecordStatus::Kind::Ready; }, kWait))
            return -1;
        const int column = list->model()->columnOf(u"requests"_s);
        std::int64_t requests = 0;
        for (int row = 0; row < list->model()->rowCount(); ++row)
            requests += column < 0 ? 1 : list->model()->raw(row, column).toLongLong();
        return requests;
    }

    // What each box and figure shows, followed by the size of its list if that differs.
    QString shownAndListed()
    {
        QVector<QAbstractButton*> buttons;
        for (int i = 0; i < kFlowNodes; ++i)
            buttons << page()->flow()->node(static_cast<FlowNode>(i));
        for (const QString& flow : {u"requests"_s, u"operations"_s, u"duplicates"_s, u"double_charge"_s})
            buttons << page()->headline()->figure(flow);
        static const QRegularExpression number(u"(?<!\\d)(?!409|422)\\d+"_s);
        QStringList counts;
        for (QAbstractButton* button : std::as_const(buttons)) {
            const QString shown = number.match(button->accessibleName()).captured(),
                          listed = QString::number(listedBy(button));
            counts << (shown == listed ? shown : shown + u"≠"_s + listed);
        }
        return counts.join(u' ');
    }

    void compareEveryPeriod(int processing, int held, int unknown, int completed, int failed)
    {
        for (int ages = 1; ages <= static_cast<int>(kPeriods.size()); ++ages) {
            choose(kPeriods.at(ages - 1));
            const int operations = 2 * ages + 11, duplicates = 7 * ages;
            QStringList expected;
            for (const int count :
                 {operations + duplicates, processing, 3 * ages, 2 * ages, ages, ages, held, unknown, ages + completed,
                  ages + failed, operations + duplicates, operations, duplicates, ages})
                expected << QString::number(count);
            QCOMPARE(shownAndListed(), expected.join(u' '));
        }
    }

private Q_SLOTS:
    void everyCountEqualsItsListInEveryPeriod_data()
    {
        QTest::addColumn<int>("steps");
        QTest::newRow("before the rollup") << 0;
        QTest::newRow("rolled up, and open operations have ended since") << 1;
        QTest::newRow("rolled up again") << 2;
    }
    void everyCountEqualsItsListInEveryPeriod()
    {
        QFETCH(int, steps);
        seedEveryAge();
        seedEveryPath();
        if (steps > 0) {
            rollUp();
            QCOMPARE(sql("select count(*) from tekil.flow_open where at < now() - interval '1 min'"), "4");
            m_console->seed().finish(m_unknown, "captured");
            m_console->seed().finish(m_processing, "declined");
        }
        if (steps > 1) {
            rollUp();
            QCOMPARE(sql("select count(*) from tekil.flow_open where at < now() - interval '1 min'"), "2");
        }
        m_window = m_console->signInAt(u"overview"_s, u"operations1"_s);
        steps == 0 ? compareEveryPeriod(2, 1, 2, 3, 3) : compareEveryPeriod(1, 1, 1, 4, 4);
    }

    void bandsCountTheWayThatEachOperationTook()
    {
        seedEveryPath();
        m_window = m_console->signInAt(u"overview"_s, u"support1"_s);
        choose(3'600);
        QMap<FlowEdge, std::int64_t> counts = page()->flow()->face().counts;
        counts.removeIf([](const auto& edge) { return edge.value() == 0; });
        const QMap<FlowEdge, std::int64_t> expected{
            {{Requests, Processing}, 11}, {{Processing, Held}, 3},      {{Held, Completed}, 1},
            {{Held, Failed}, 1},          {{Processing, Unknown}, 4},   {{Unknown, Completed}, 1},
            {{Unknown, Failed}, 1},       {{Processing, Completed}, 1}, {{Processing, Failed}, 1}};
        QCOMPARE(counts, expected);
        QCOMPARE(listedBy(page()->headline()->figure(u"operations"_s)), 11);
    }

    void theUnknownBadgeTileAndBoxAgree()
    {
        seedEveryPath(); // a payment and a refund
        sql("select tekil.sample_gauges(now())");
        m_window = m_console->signInAt(u"overview"_s, u"operations1"_s);
        choose(3'600);
        QCOMPARE(page()->flow()->face().nodes.value(Unknown).count, u"2"_s);
        QCOMPARE(page()->headlineCharts().at(2)->labels().headline(),
                 (charts::ChartLabels::Headline{u"2"_s, u"2.00 TRY"_s}));
        QTRY_COMPARE_WITH_TIMEOUT(m_window->rail()->badge(u"unknown"_s), 2, kWait);
    }

    void aPaymentThatIsAcceptedLateIsCounted()
    {
        const std::string payment = aged(m_console->seed().payment("Processing", "1"), "10 min");
        sql("create table public.held_back as select * from tekil.payment;" + kWithoutTriggers
            + "delete from tekil.payment");
        rollUp();
        sql(kWithoutTriggers + "insert into tekil.payment select * from public.held_back; drop table public.held_back");
        m_console->seed().finish(payment, "captured");
        rollUp();
        QCOMPARE(sql("select string_agg(path || ' ' || items, ',') from tekil.flow_rollup where width = 3600"),
                 "completed 1");
    }

    void aLongListIsPagedAndNamesItsRequests()
    {
        const std::string payment = m_console->seed().payment("Completed", "45982");
        for (const std::string age : {"50 min", "20 min", "1 s"})
            event(payment, "replay", "{\"times\": 4}", age, 150);
        rollUp();
        m_window = m_console->signInAt(u"overview"_s, u"operations1"_s);
        choose(3'600);
        QCOMPARE(page()->flow()->node(Replayed)->text(), u"Replayed 1,800"_s);
        page()->flow()->node(Replayed)->click();
        const auto* list = qobject_cast<FlowPage*>(m_window->page());
        QTRY_COMPARE_WITH_TIMEOUT(list->statusParts(), QStringList{u"Requests: 1,800 · Rows: 450"_s}, kWait);
        QTRY_VERIFY_WITH_TIMEOUT((list->model()->fetchMore({}), list->model()->rowCount() == 450), kWait);
        QSet<QString> ids;
        for (int row = 0; row < 450; ++row)
            ids << list->model()->recordId(row);
        QCOMPARE(ids.size(), 450);
        QVERIFY(list->table()->select(list->model()->recordId(449)));
        QTRY_COMPARE_WITH_TIMEOUT(recordIn(m_window)->recordId(), QString::fromStdString(payment), kWait);
    }

    void aStormThatIsNotRolledUpShortensThePeriodAndSaysSo()
    {
        const std::string payment = aged(m_console->seed().payment("Completed", "1"), "30 min");
        sql("select tekil.roll_up_flow(now() - interval '10 min', 100)");
        event(payment, "replay", "{\"times\": 1}", "2 min", 5'001);
        m_window = m_console->signInAt(u"overview"_s, u"operations1"_s);
        QTRY_VERIFY_WITH_TIMEOUT(page()->reading(), kWait);
        QCOMPARE(page()->headline()->figure(u"requests"_s)->accessibleName(), u"1 request"_s);
        QVERIFY(textsUnder(page()).contains(u"counted so far"_s));
        QCOMPARE(listedBy(page()->flow()->node(Requests)), 1);
        rollUp();
        choose(3'600);
        QCOMPARE(page()->headline()->figure(u"requests"_s)->accessibleName(), u"5,002 requests"_s);
        QVERIFY(!textsUnder(page()).contains(u"counted so far"_s));
    }

    void theInsightsJobKeepsTheRollupAndItsResetEmptiesIt()
    {
        aged(m_console->seed().payment("Completed", "1"), "30 min");
        const auto counted = [this] {
            return sql("select coalesce(sum(items), 0) from tekil.flow_rollup where width = 60");
        };
        QTRY_VERIFY_WITH_TIMEOUT((sql("select tekil.roll_up_insights(100)"), counted() == "1"), kWait);
        sql("select tekil.reset_insights()");
        QCOMPARE(counted(), "0");
        QTRY_VERIFY_WITH_TIMEOUT((sql("select tekil.roll_up_insights(100)"), counted() == "1"), kWait);
    }
};

TEKIL_TEST(FlowTest)

#include "flow_test.moc"
