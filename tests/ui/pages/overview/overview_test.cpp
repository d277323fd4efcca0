// The page Overview over a real database: what it says against the rows, and what it says when it cannot know.
#include "tests/support/proxy.h"
#include "tests/support/test_main.h"
#include "tests/support/ui_application.h"
#include "tests/support/ui_console.h"
#include "tests/support/ui_screens.h"
#include "tests/support/ui_watchdog.h"
#include "ui/pages/overview/overview_page.h"
#include "ui/shell/appearance.h"
#include "ui/shell/main_window.h"
#include "ui/shell/standing_bands.h"
#include "ui/toolkit/widgets/inputs/field.h"

#include <QSettings>
#include <QTest>

using namespace tekil;
using namespace tekil::test;
using namespace tekil::ui;
using namespace tekil::ui::overview;
using namespace Qt::Literals::StringLiterals;

namespace {

const std::string kEngine = "'00000000-0000-7000-8000-0000000000ff'";

} // namespace

class OverviewTest : public ConsoleTest {
    Q_OBJECT

    void signIn(const QString& login = u"operations1"_s, const QString& conninfo = {})
    {
        m_window = m_console->signInAt(u"overview"_s, login, conninfo);
        QTRY_VERIFY_WITH_TIMEOUT(page()->reading(), kWait);
    }
    OverviewPage* page() const { return static_cast<OverviewPage*>(m_window->page(u"overview"_s)); }
    FlowNodeFace node(FlowNode which) const { return page()->flow()->face().nodes.value(which); }
    QString unknownCount() const { return node(FlowNode::Unknown).count; }
    QString ledgerState() const { return page()->headline()->ledgerCheck()->text(); }
    QString ledgerDetail() const { return page()->headline()->ledgerCheck()->accessibleDescription(); }
    // `count` events of one kind, each for `times` requests, in the order of their age.
    void keyEvents(const std::string& kind, int count, int times, const std::string& age)
    {
        m_console->sql("insert into tekil.key_event (merchant_id, idempotency_key, kind, facts, at) select 1, 'k', '"
                       + kind + "', '{\"times\": " + std::to_string(times) + "}', now() - " + age
                       + " from generate_series(" + std::to_string(count) + ", 1, -1) n");
    }
    StandingBand* engineBand() const { return m_window->engineBand(); }
    StandingBand* connectionBand() const { return m_window->connectionBand(); }
    void checkBooks()
    {
        m_console->sql("set search_path = pg_catalog; update tekil.books_turn set next_at = 'epoch';"
                       "select * from tekil.check_books("
                       + kEngine + ", '10 seconds')");
    }
    void seedSome()
    {
        for (int i = 0; i < 6; ++i)
            m_console->seed().payment("Completed", std::to_string(100 + i), 12'345);
        m_console->seed().payment("Failed", "200");
        m_console->seed().payment("Unknown", "300", 4'403'240);
        m_console->seed().payment("Unknown", "301", 100);
        m_console->seed().payment("Processing", "400", 2'148'010);
    }

private Q_SLOTS:
    void figuresAreThoseOfTheRows()
    {
        seedSome();
        checkBooks();
        signIn();
        QCOMPARE(m_window->page(), page()); // it is where a person lands
        QCOMPARE(unknownCount(), u"2"_s);
        QCOMPARE(node(FlowNode::Unknown).sums, QStringList{u"44,033.40 TRY at risk"_s});
        QVERIFY(node(FlowNode::Unknown).asks);
        QVERIFY(node(FlowNode::Unknown).notes.value(0).startsWith(u"oldest "_s));
        QCOMPARE(node(FlowNode::Processing).sums, QStringList{u"21,480.10 TRY in flight"_s});
        QCOMPARE(node(FlowNode::Processing).count, u"1"_s);
        QCOMPARE(node(FlowNode::Completed).notes.value(0), u"6 in this period"_s);
        QCOMPARE(node(FlowNode::Failed).notes.value(0), u"1 in this period"_s);
        QCOMPARE(page()->headline()->figure(u"operations"_s)->accessibleName(), u"10 operations"_s);
        QCOMPARE(ledgerState(), u"Ledger balanced"_s);
        QVERIFY2(ledgerDetail().contains(u"accounts, 14 entries"_s), qPrintable(ledgerDetail()));
        QCOMPARE(m_console->seed().problems(), std::string());
        shootScreens(*m_window, u"overview-full"_s);
    }

    void everyTransitionIsDrawn()
    {
        signIn();
        const QVector<FlowBand> bands = page()->flow()->places().bands;
        const auto names = [](const FlowBand& band) {
            return flowNodeName(band.edge.first) + flowNodeName(band.edge.second);
        };
        for (const PaymentTransition& row : kPaymentTransitions)
            QCOMPARE(std::ranges::count(bands, wordOf(shapeOf(row.from)) + wordOf(shapeOf(row.to)), names), 1);
    }

    void nothingYetReadsAsNothingAndNotAsAnError()
    {
        signIn();
        QCOMPARE(unknownCount(), u"0"_s);
        QVERIFY(!node(FlowNode::Unknown).asks);
        QCOMPARE(page()->headline()->figure(u"double_charge"_s)->accessibleName(), u"0 double charges found"_s);
        QCOMPARE(ledgerState(), u"Ledger not checked"_s);
        QVERIFY(!page()->failure()->isVisible());
        shootScreens(*m_window, u"overview-empty"_s);
    }

    void keyFlowEstimatesAStormOfRetries()
    {
        keyEvents("duplicate", 10'100, 1, "n * interval '3 ms'"); // 20,000 a minute
        const std::string estimate = m_console->sql(
            "select times between 10000 and 21000 and not is_exact from console.key_flow() where target = 'duplicate'");
        QCOMPARE(estimate, "t");
    }

    void chargedTodayFollowsTheLedgersDay()
    {
        // Its day began more than five hours ago, and lasts for hours more.
        m_console->sql(
            "update tekil.ledger_calendar set time_zone = (select min(name) from pg_timezone_names where name like"
            " 'Etc/GMT%' and utc_offset <> '0' and extract(hour from now() at time zone name) between 6 and 8);"
            "insert into tekil.insight_rollup select r.* from tekil.ledger_calendar c,"
            " extract(epoch from date_trunc('day', now(), c.time_zone)) midnight, unnest('{900,10800}'::int[]) w,"
            " (values (-1, 5), (0, 2)) p (second, n), jsonb_populate_record(null::tekil.insight_rollup,"
            " (select jsonb_object_agg(attname, 0) from pg_attribute where attrelid = 'tekil.insight_rollup'::regclass "
            "and attnum > 0)"
            " || jsonb_build_object('width', w, 'bucket', (midnight::bigint + second) / w * w, 'merchant_id', 1,"
            " 'provider_id', 1, 'currency', 'TRY', 'payments', n, 'completed', n, 'volume_minor', n * 1050)) r"
            " where w = 900 or midnight::bigint % w = 0");
        QCOMPARE(m_console->sql("select payments || ' ' || amount_minor from console.charged_today()"), "2 2100");
    }

    void aProviderInTroubleComesFirst()
    {
        m_console->seed().runEngine(true);
        m_console->sql(
            "insert into tekil.provider (name, base_url, can_idempotent, can_inquiry) values ('acquirer', "
            "'http://127.0.0.1:1', true, true);"
            "insert into tekil.provider_state select i.instance_id, v.provider_id, 'closed', 0, 120, now(), now()"
            " from tekil.engine_instance i, tekil.provider v where v.name = 'bank'");
        seedSome();
        m_console->settlement().file("day.csv", {{"sale", "", "BNK-4", 57'600}}, true);
        m_console->sql(
            "update tekil.settlement_file set covers_from = '2026-03-03 12:00Z', covers_to = '2026-03-04 12:00Z';"
            "insert into tekil.metric_sample (step_seconds, scope, at, subject_id, latency) select 10, 'provider',"
            " date_trunc('minute', now()), 1, array(select (b >= 100)::int from unnest(tekil.latency_bounds()) b) || "
            "1");
        signIn();
        const QString p95 = QString::fromStdString(
            m_console->sql("select round(tekil.latency_percentile(latency, 95)) from tekil.metric_sample"));
        QCOMPARE(page()->providers()->lines().front(),
                 u"bank, 85% · "_s + p95 + u" ms, 2 Unknown · files cover to 4 Mar"_s);
        QVERIFY(page()->providers()->lines().contains(u"acquirer, –, no files yet"_s));
        m_console->sql("update tekil.provider_state set breaker = 'open'");
        QTRY_VERIFY(page()->providers()->lines().front().endsWith(u"not responding · 2 Unknown"_s));
    }

    void whatHappenedListsStoredEventsAndOpensThem()
    {
        PaymentSeed& seed = m_console->seed();
        seed.payment("Unknown", "1");
        seed.finish(seed.payment("Unknown", "2"), "captured");
        m_console->sql(
            "update tekil.engine_instance set started_at = now() - interval '30 min';"
            "insert into tekil.alarm (kind, subject, priority, began_at, raised_at, cleared_at, value, peak, cause)"
            " select 'provider', 'bank', 2, s - interval '7 min', s - interval '7 min', s, 1, 1, 'unreachable'"
            " from date_trunc('second', now() - interval '1 s') s;"
            "insert into tekil.metric_sample (step_seconds, scope, at, subject_id, peak_accepted) select 60, 'all',"
            " date_trunc('minute', now()) - n * interval '1 min', 0, case n when 20 then 44 else 2 end"
            " from generate_series(1, 50) n;"
            "update tekil.payment set created_at = created_at - interval '1 min'");
        const std::string request = seed.request("operations2", "reverse_payment", seed.payment("Completed", "3"),
                                                 70'500);
        seed.approve("finance1", request);
        signIn();
        QStringList lines;
        for (const QString& line : page()->events()->lines())
            lines << line.section(u", "_s, 1); // without the time
        QCOMPARE(lines,
                 (QStringList{u"finance1 approved, Refund · 705.00 TRY"_s,
                              u"bank responds again, 1 of 2 Unknown resolved"_s, u"bank outage, lasted 7 min 00 s"_s,
                              u"Peak of 44 a second, the highest in this period"_s, u"Engine started, host"_s}));
        QTest::keyClick(page()->events()->findChild<QAbstractButton*>(), Qt::Key_Return);
        QCOMPARE(m_window->page()->id(), u"approvals"_s);
        QTRY_COMPARE(m_window->page()->place().record, QString::fromStdString(request));
    }

    void aShortListKeepsItsMostImportantRows()
    {
        SideList list;
        list.setRows({}, {},
                     {{.title = u"import"_s, .dropOrder = 2},
                      {.title = u"newer alarm"_s, .dropOrder = 1},
                      {.title = u"older alarm"_s, .dropOrder = 1},
                      {.title = u"outage"_s}},
                     {});
        list.resize(list.sizeHint() - QSize(0, px(80)));
        list.show();
        QStringList shown;
        for (const QAbstractButton* row : list.findChildren<QAbstractButton*>())
            if (row->isVisible())
                shown << row->accessibleName();
        QCOMPARE(shown, (QStringList{u"newer alarm"_s, u"outage"_s}));
    }

    void theDemoPointsToTheThreeJobsUntilItIsDismissed()
    {
        signIn();
        auto* jobs = page()->findChild<DemoJobs*>();
        QVERIFY(jobs->isVisible());
        jobs->findChild<Button*>()->click();
        QCOMPARE(m_window->page()->id(), u"unknown"_s);
        jobs->findChild<IconButton*>()->click();
        signIn();
        QVERIFY(!page()->findChild<DemoJobs*>()->isVisible());
    }

    void fewPaymentsAreToldByTheMinuteAndNeverAsNothing()
    {
        QCOMPARE(rateOf(0, 60).text(), u"0.0 /s"_s);
        QCOMPARE(rateOf(1, 60).text(), u"1 /min"_s);
        QCOMPARE(rateOf(60, 60).text(), u"1.0 /s"_s);
        QCOMPARE(rateOf(0, 0).text(), u"–"_s);
        setLanguage(Language::Turkish);
        QCOMPARE(rateOf(75, 60).figure, u"1,3"_s);
    }

    void booksThatDoNotBalanceAreAnAlarmWithTheRow()
    {
        seedSome();
        m_console->sql("update tekil.account set available_minor = available_minor + 7 where account_id = 101");
        checkBooks();
        signIn();
        QCOMPARE(ledgerState(), u"Ledger out of balance"_s);
        QVERIFY2(ledgerDetail().startsWith(u"Account 101: balance "_s), qPrintable(ledgerDetail()));
        shootScreens(*m_window, u"overview-alarm"_s);
        m_console->sql("update tekil.account set available_minor = available_minor - 7 where account_id = 101");
        checkBooks();
        QTRY_COMPARE_WITH_TIMEOUT(ledgerState(), u"Ledger balanced"_s, kWait);
    }

    void booksThatNobodyChecksAreNotCalledBalanced()
    {
        checkBooks();
        m_console->sql("update tekil.books_check set ended_at = ended_at - interval '12 minutes'");
        signIn();
        QCOMPARE(ledgerState(), u"Ledger check overdue"_s);
        QVERIFY(ledgerDetail().contains(u"12 min"_s));
        QVERIFY(ledgerDetail().contains(u"no engine is checking"_s));
    }

    void aLongCheckIsShownAsRunning()
    {
        checkBooks();
        m_console->sql("update tekil.books_check set ended_at = ended_at - interval '12 minutes';"
                       "select tekil.open_account('TRY', 'A payer', 'customer') from generate_series(1, 400)");
        checkBooks(); // only the first step
        signIn();
        QCOMPARE(ledgerState(), u"Ledger check overdue"_s);
        QVERIFY2(ledgerDetail().endsWith(u"the next check is running"_s), qPrintable(ledgerDetail()));
    }

    void whatChangesIsShownWithoutAsking()
    {
        m_console->seed().payment("Unknown", "1");
        signIn();
        QCOMPARE(unknownCount(), u"1"_s);
        m_console->seed().payment("Unknown", "2");
        m_console->seed().ringDoorbell();
        QTRY_COMPARE_WITH_TIMEOUT(unknownCount(), u"2"_s, kWait);
    }

    void supportReadsAllOfIt()
    {
        seedSome();
        checkBooks();
        signIn(u"support1"_s);
        QCOMPARE(unknownCount(), u"2"_s);
        QCOMPARE(ledgerState(), u"Ledger balanced"_s);
        QVERIFY(!page()->failure()->isVisible());
    }

    void withoutAnEngineTheWindowSaysSinceWhen()
    {
        m_console->sql("update tekil.engine_instance set heartbeat_at = clock_timestamp() - interval '3 minutes'");
        signIn();
        QTRY_VERIFY_WITH_TIMEOUT(engineBand()->isVisible(), kWait);
        QVERIFY2(engineBand()->sentence().startsWith(u"No engine is running. Processing stopped at "_s),
                 qPrintable(engineBand()->sentence()));
        QVERIFY(engineBand()->sentence().contains(u"3 min"_s));
        shootScreens(*m_window, u"overview-no-engine"_s);
        m_console->seed().runEngine(true);
        QTRY_VERIFY_WITH_TIMEOUT(!engineBand()->isVisible(), kWait);
        m_console->sql("update tekil.engine_instance set draining_at = clock_timestamp(), heartbeat_at = "
                       "clock_timestamp() + interval '1 minute'");
        QTRY_COMPARE_WITH_TIMEOUT(engineBand()->sentence(),
                                  u"All engines are draining. New payments are not accepted."_s, kWait);
        QVERIFY(engineBand()->isVisible());
    }

    void whatADeadEngineLeftIsCountedDown()
    {
        const std::string first = m_console->seed().payment("Processing", "1"),
                          second = m_console->seed().payment("Processing", "2");
        m_console->sql("update tekil.engine_instance set heartbeat_at = clock_timestamp() - interval '1 minute'");
        m_console->sql(
            "insert into tekil.engine_instance (instance_id, program, version, host, pid, roles, heartbeat_at)"
            " values (gen_random_uuid(), 'tekild', '0', 'other', 2, '{api}', clock_timestamp() + interval '5 "
            "minutes')");
        signIn();
        QTRY_COMPARE_WITH_TIMEOUT(engineBand()->sentence(), u"Recovering 2 payments after an unclean shutdown."_s,
                                  kWait);
        shootScreens(*m_window, u"overview-recovering"_s);
        m_console->seed().finish(first, "captured");
        QTRY_COMPARE_WITH_TIMEOUT(engineBand()->sentence(), u"Recovering 1 payment after an unclean shutdown."_s,
                                  kWait);
        m_console->seed().finish(second, "captured");
        QTRY_VERIFY_WITH_TIMEOUT(!engineBand()->isVisible(), kWait);
    }

    void aCutWireKeepsTheDataSaysSinceWhenAndHealsByItself()
    {
        seedSome();
        CuttingProxy wire(TestCluster::instance().socketDirectory() + "/.s.PGSQL.5432");
        signIn(u"operations1"_s, u"host=127.0.0.1 port=%1 sslmode=disable dbname=%2"_s.arg(wire.port())
                                     .arg(QString::fromStdString(m_console->database().name())));
        QCOMPARE(unknownCount(), u"2"_s);
        GuiWatchdog watchdog;
        wire.cut();
        QTRY_VERIFY_WITH_TIMEOUT(connectionBand()->isVisible(), kWait);
        QVERIFY(connectionBand()->sentence().startsWith(u"Connection lost at "_s));
        QVERIFY(connectionBand()->actButton()->isVisible());
        QVERIFY(!isCurrent(page()));
        QCOMPARE(unknownCount(), u"2"_s);
        QVERIFY(!engineBand()->isVisible()); // nothing is known of engines now
        QVERIFY(m_window->connectionText().startsWith(u"Not connected · updated "_s));
        // Every page has the same band and the same greyness.
        m_window->showPage(u"payments"_s);
        QVERIFY(connectionBand()->isVisible());
        QVERIFY(!isCurrent(m_window->page()));
        m_window->showPage(u"overview"_s);
        {
            const GuiWatchdog::Pause pause(watchdog);
            shootScreens(*m_window, u"overview-lost"_s);
            m_console->seed().payment("Unknown", "900");
        }
        wire.pass();
        QTRY_VERIFY_WITH_TIMEOUT(!connectionBand()->isVisible(), 60'000);
        QTRY_VERIFY_WITH_TIMEOUT(isCurrent(page()), kWait);
        QTRY_COMPARE_WITH_TIMEOUT(unknownCount(), u"3"_s, kWait);
        QVERIFY2(!watchdog.stalled(), watchdog.report());
    }

    void aWireThatGoesSilentIsNoticedWithoutAnyError()
    {
        CuttingProxy wire(TestCluster::instance().socketDirectory() + "/.s.PGSQL.5432");
        signIn(u"operations1"_s, u"host=127.0.0.1 port=%1 sslmode=disable dbname=%2"_s.arg(wire.port())
                                     .arg(QString::fromStdString(m_console->database().name())));
        GuiWatchdog watchdog;
        wire.stall(Way::Both);
        QTRY_VERIFY_WITH_TIMEOUT(connectionBand()->isVisible(), kWait);
        QTest::mouseClick(connectionBand()->actButton(), Qt::LeftButton); // the try is swallowed as well
        QTest::keyClick(m_window, Qt::Key_F5);
        m_window->showPage(u"payments"_s);
        m_window->showPage(u"overview"_s);
        wire.pass();
        QTRY_VERIFY_WITH_TIMEOUT(!connectionBand()->isVisible(), 60'000);
        QVERIFY2(!watchdog.stalled(), watchdog.report());
    }

    void anotherContractUnderALivingConnectionIsSaidAndNothingIsAsked()
    {
        seedSome();
        signIn();
        m_console->sql(
            "create or replace function console.version() returns int language sql immutable as 'select 42'");
        QTRY_VERIFY_WITH_TIMEOUT(connectionBand()->isVisible(), kWait);
        QVERIFY2(connectionBand()->sentence().contains(u"has 42 and the console has %1"_s.arg(kConsoleVersion)),
                 qPrintable(connectionBand()->sentence()));
        QVERIFY(!connectionBand()->actButton()->isVisible()); // nothing is offered that would act
        QVERIFY(!isCurrent(page()));
        std::optional<Answer> answer;
        m_window->session()->ask(Lane::Read, readingQueries(0, 60), this, [&](const Answer& got) { answer = got; });
        QTRY_VERIFY_WITH_TIMEOUT(answer, kWait);
        QVERIFY(answer->failed());
        QCOMPARE(answer->error->code, ErrorCode::SchemaMismatch);
        shootScreens(*m_window, u"overview-wrong-schema"_s);
        m_console->sql("create or replace function console.version() returns int language sql immutable as 'select "
                       + std::to_string(kConsoleVersion) + "'");
        QTRY_VERIFY_WITH_TIMEOUT(!connectionBand()->isVisible(), 60'000);
    }

    void aLoginThatIsTakenAwayIsSaidAndMaySignInAgain()
    {
        signIn();
        m_console->sql("update tekil.operator set disabled = true where login = 'operations1'");
        QTRY_VERIFY_WITH_TIMEOUT(connectionBand()->isVisible(), kWait);
        QCOMPARE(connectionBand()->sentence(), u"This login was disabled."_s);
        QVERIFY(!isCurrent(page()));
        QTest::mouseClick(connectionBand()->actButton(), Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(!m_window->session(), kWait);
        QVERIFY(m_window->signInPage()->isVisible());
    }

    void aReadingThatFailsIsAnErrorAndNotAnEmptyPage()
    {
        seedSome();
        signIn();
        m_console->sql("drop view console.books_problem");
        QTRY_VERIFY_WITH_TIMEOUT(page()->failure()->isVisible(), kWait);
        QVERIFY(!isCurrent(page()));
        QCOMPARE(unknownCount(), u"2"_s);
        shootScreens(*m_window, u"overview-error"_s);
    }

    void everythingThatCanBeReachedHasAName()
    {
        seedSome();
        signIn();
        for (QWidget* widget : page()->findChildren<QWidget*>())
            if (widget->focusPolicy() != Qt::NoFocus && widget->isVisible())
                QVERIFY2(!widget->accessibleName().isEmpty(), widget->metaObject()->className());
    }
};

TEKIL_TEST(OverviewTest)

#include "overview_test.moc"
