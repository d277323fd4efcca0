// The page Overview over a real database: what it says against the rows, and what it says when it cannot know.
#include "tests/support/proxy.h"
#include "tests/support/test_main.h"
#include "tests/support/ui_application.h"
#include "tests/support/ui_console.h"
#include "tests/support/ui_screens.h"
#include "tests/support/ui_watchdog.h"
#include "ui/overview/overview_page.h"
#include "ui/payments/payments_page.h"
#include "ui/records/overview/books_line.h"
#include "ui/shell/appearance.h"
#include "ui/shell/main_window.h"
#include "ui/shell/standing_bands.h"
#include "ui/widgets/inputs/field.h"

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
    FlowNodeFace node(const QString& status) const { return page()->flow()->face().nodes.value(status); }
    QString unknownCount() const { return node(u"Unknown"_s).count; }
    QString rate(const QString& from, const QString& to) const { return page()->flow()->rateText({from, to}); }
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
        QCOMPARE(node(u"Unknown"_s).held, QStringList{u"44,033.40 TRY"_s});
        QVERIFY(node(u"Unknown"_s).asks);
        QVERIFY(node(u"Unknown"_s).more.startsWith(u"oldest "_s));
        QCOMPARE(node(u"Processing"_s).held, QStringList{u"21,480.10 TRY"_s});
        QCOMPARE(node(u"Processing"_s).count, u"1"_s);
        QCOMPARE(node(u"Completed"_s).held, QStringList{u"6 in total"_s});
        QCOMPARE(node(u"Failed"_s).held, QStringList{u"1 in total"_s});
        QCOMPARE(page()->reading()->oldestUnknown->operationId,
                 QString::fromStdString(m_console->sql(
                     "select operation_id from tekil.payment where status = 'Unknown' order by created_at limit 1")));
        QCOMPARE(page()->books()->headline(), u"Ledger balanced"_s);
        QVERIFY2(page()->books()->detail().contains(u"accounts, 14 entries"_s), qPrintable(page()->books()->detail()));
        QVERIFY(page()->engines()->lines().front().startsWith(u"tekild · host · 1 running"_s));
        QVERIFY(page()->statusParts().contains(u"10 payments"_s));
        QCOMPARE(m_console->seed().problems(), std::string());
        shootScreens(*m_window, u"overview-full"_s);
    }

    void everyTransitionIsDrawnAndNoStateIsUnconnected()
    {
        signIn();
        const QVector<FlowDiagram::Arrow> arrows = page()->flow()->arrows();
        for (const PaymentTransition& row : kPaymentTransitions)
            QCOMPARE(std::ranges::count(arrows, FlowPath(statusName(shapeOf(row.from)), statusName(shapeOf(row.to))),
                                        &FlowDiagram::Arrow::path),
                     1);
        for (const auto* state : page()->flow()->findChildren<QAbstractButton*>())
            QVERIFY2(std::ranges::any_of(arrows,
                                         [state](const FlowDiagram::Arrow& arrow) {
                                             return (state->objectName() == u"New" ? arrow.path.first
                                                                                   : arrow.path.second)
                                                    == state->objectName();
                                         }),
                     qPrintable(state->objectName()));
        QVERIFY(FlowDiagram::widthOf(0) < FlowDiagram::widthOf(600));
        QVERIFY(FlowDiagram::widthOf(600) < FlowDiagram::widthOf(60'000));
        QCOMPARE(FlowDiagram::widthOf(9'000'000), static_cast<qreal>(px(8)));
    }

    void nothingYetReadsAsNothingAndNotAsAnError()
    {
        signIn();
        QCOMPARE(unknownCount(), u"0"_s);
        QVERIFY(!node(u"Unknown"_s).asks);
        QCOMPARE(node(u"Unknown"_s).held, QStringList{u"nothing open"_s});
        QCOMPARE(rate(u"New"_s, u"Processing"_s), u"0/min"_s);
        QCOMPARE(page()->today()->lines(), QStringList{u"Nothing yet"_s});
        QCOMPARE(page()->books()->state(), BooksState::Never);
        QVERIFY(!page()->failure()->isVisible());
        shootScreens(*m_window, u"overview-empty"_s);
    }

    void everyPathShowsItsLastMinute()
    {
        signIn();
        keyEvents("replay", 1, 50, "interval '70 s'");
        keyEvents("replay", 2, 3, "interval '2 s'");
        keyEvents("duplicate", 1, 4, "interval '2 s'");
        keyEvents("mismatch", 2, 1, "interval '2 s'");
        keyEvents("takeover", 1, 1, "interval '2 s'");
        keyEvents("webhook", 150, 1, "interval '2 s'");
        m_console->sql(
            "insert into tekil.payment_flow select date_trunc('second', now()) - age * interval '1 second', " + kEngine
            + ", 'stage', source, target, 'TRY', n, n from (values (2, 'New', 'Processing', 1200), (70, 'New', "
              "'Processing', 9),"
              " (2, 'Processing', 'Authorized', 7), (2, 'Unknown', 'Authorized', 1)) f (age, source, target, n)");
        QTRY_COMPARE(rate(u"New"_s, u"Processing"_s), u"1,200/min"_s);
        QCOMPARE(rate(u"New"_s, u"replay"_s), u"6/min"_s);
        QCOMPARE(rate(u"New"_s, u"duplicate"_s), u"4/min"_s);
        QCOMPARE(rate(u"New"_s, u"mismatch"_s), u"2/min"_s);
        QCOMPARE(rate(u"Processing"_s, u"takeover"_s), u"1/min"_s);
        QCOMPARE(rate(u"Processing"_s, u"Authorized"_s), u"7/min"_s);
        QCOMPARE(page()->flow()->otherPaths(), u"Unknown → Authorized 1/min"_s);
    }

    void aStormOfRetriesIsEstimated()
    {
        keyEvents("duplicate", 10'100, 1, "n * interval '3 ms'"); // 20,000 a minute
        const std::string estimate = m_console->sql(
            "select times between 10000 and 21000 and not is_exact from console.key_flow() where target = 'duplicate'");
        QCOMPARE(estimate, "t");
    }

    void unknownPaymentsHaveOneCount()
    {
        m_console->seed().payment("Unknown", "1");
        m_console->sql("select tekil.sample_gauges(now())");
        m_console->seed().payment("Unknown", "2");
        signIn();
        QCOMPARE(unknownCount(), u"2"_s);
        QCOMPARE(page()->headlineCharts().at(2)->labels().headline().value, u"2"_s);
    }

    void todayIsTheLedgersDay()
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
        signIn();
        QCOMPARE(page()->today()->lines(), QStringList{u"2 payments 21.00 TRY"_s});
    }

    void aProviderInTroubleComesFirst()
    {
        m_console->seed().runEngine(true);
        m_console->sql(
            "insert into tekil.provider (name, base_url, can_idempotent, can_inquiry) values ('acquirer', "
            "'http://127.0.0.1:1', true, true);"
            "insert into tekil.provider_state select i.instance_id, v.provider_id, 'closed', 0, 120, now(), now()"
            " from tekil.engine_instance i, tekil.provider v where v.name = 'bank'");
        signIn();
        QCOMPARE(page()->providers()->lines().front(), u"bank responding · 120 ms"_s);
        QVERIFY(page()->providers()->lines().contains(u"acquirer no calls yet"_s));
        m_console->sql("update tekil.provider_state set breaker = 'open'");
        QTRY_COMPARE(page()->providers()->lines().front(), u"bank not responding"_s);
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
        QCOMPARE(page()->books()->state(), BooksState::Wrong);
        QCOMPARE(page()->books()->headline(), u"Ledger out of balance"_s);
        QVERIFY2(page()->books()->detail().startsWith(u"Account 101: balance "_s),
                 qPrintable(page()->books()->detail()));
        shootScreens(*m_window, u"overview-alarm"_s);
        m_console->sql("update tekil.account set available_minor = available_minor - 7 where account_id = 101");
        checkBooks();
        QTRY_COMPARE_WITH_TIMEOUT(page()->books()->state(), BooksState::Balance, kWait);
    }

    void booksThatNobodyChecksAreNotCalledBalanced()
    {
        checkBooks();
        m_console->sql("update tekil.books_check set ended_at = ended_at - interval '12 minutes'");
        signIn();
        QCOMPARE(page()->books()->state(), BooksState::Stale);
        QVERIFY(page()->books()->detail().contains(u"12 min"_s));
        QVERIFY(page()->books()->detail().contains(u"no engine is checking"_s));
    }

    void aLongCheckIsShownAsRunning()
    {
        checkBooks();
        m_console->sql("update tekil.books_check set ended_at = ended_at - interval '12 minutes';"
                       "select tekil.open_account('TRY', 'A payer', 'customer') from generate_series(1, 400)");
        checkBooks(); // only the first step
        signIn();
        QCOMPARE(page()->books()->state(), BooksState::Stale);
        QVERIFY2(page()->books()->detail().endsWith(u"the next check is running"_s),
                 qPrintable(page()->books()->detail()));
    }

    void eachStateOpensTheListThatItCounts()
    {
        seedSome();
        signIn();
        auto* list = static_cast<payments::PaymentsPage*>(m_window->page(u"payments"_s));
        QTest::mouseClick(page()->flow()->node(u"Unknown"_s), Qt::LeftButton);
        QCOMPARE(m_window->page(), list);
        QCOMPARE(list->filterField()->text(), u"state:unknown"_s);
        QTRY_COMPARE_WITH_TIMEOUT(list->model()->rowCount(), 2, kWait);
        QTest::keyClick(m_window, Qt::Key_1, Qt::ControlModifier);
        QCOMPARE(m_window->page(), page());
        QTest::keyClick(page()->flow()->node(u"Completed"_s), Qt::Key_Return);
        QTRY_COMPARE_WITH_TIMEOUT(list->model()->rowCount(), 6, kWait);
        QTest::keyClick(m_window, Qt::Key_1, Qt::ControlModifier);
        QTest::mouseClick(page()->flow()->node(u"replay"_s), Qt::LeftButton);
        QVERIFY(list->filter().startsWith(u"retried:"_s));
    }

    void whatChangesIsShownWithoutAsking()
    {
        m_console->seed().payment("Unknown", "1");
        signIn();
        QCOMPARE(unknownCount(), u"1"_s);
        m_console->seed().payment("Unknown", "2");
        m_console->seed().ringDoorbell();
        QTRY_COMPARE_WITH_TIMEOUT(unknownCount(), u"2"_s, kWait);
        QTRY_COMPARE_WITH_TIMEOUT(page()->reading()->payments(PaymentState::Unknown), 2, kWait);
    }

    void supportReadsAllOfIt()
    {
        seedSome();
        checkBooks();
        signIn(u"support1"_s);
        QCOMPARE(unknownCount(), u"2"_s);
        QCOMPARE(page()->books()->state(), BooksState::Balance);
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
        m_window->session()->ask(Lane::Read, readingQueries(), this, [&](const Answer& got) { answer = got; });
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
