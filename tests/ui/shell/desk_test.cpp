// The application around its windows: closing asks and drains, a second person has a window of their own, and the
// engine's failures are bands.
#include "tests/support/test_main.h"
#include "tests/support/ui_application.h"
#include "tests/support/ui_console.h"
#include "ui/pages/all_pages.h"
#include "ui/pages/overview/overview_page.h"
#include "ui/pages/transactions/payments/payments_page.h"
#include "ui/pages/transactions/record/record_page.h"
#include "ui/records/payments/payment_inspector.h"
#include "ui/shell/appearance.h"
#include "ui/shell/demo_menu.h"
#include "ui/shell/desk.h"
#include "ui/shell/standing_bands.h"

#include <QApplication>
#include <QDialog>
#include <QLabel>
#include <QMenu>
#include <QProgressBar>
#include <QSettings>
#include <QSignalSpy>
#include <QTemporaryFile>
#include <QTest>

using namespace tekil;
using namespace tekil::test;
using namespace tekil::ui;
using namespace Qt::Literals::StringLiterals;

namespace {

// An engine as the console's own one looks from the window.
class PlayedEngine : public EmbeddedEngine {
public:
    EngineStatus now;
    int drains = 0, retries = 0;
    QVector<DemoScenario> played;
    EngineStatus status() const override { return now; }
    QString directory() const override { return u"/var/lib/tekil"_s; }
    bool isDemo() const override { return true; }
    void playDemo(DemoScenario scenario) override { played << scenario; }
    void retry() override { ++retries; }
    void drain() override { ++drains; }
    void become(EngineStatus::Phase phase, const QString& problem = {})
    {
        now.phase = phase;
        now.problem = problem;
        Q_EMIT changed();
    }
};

QVector<MakePage> makers()
{
    return {pageMaker<overview::OverviewPage>(), pageMaker<payments::PaymentsPage>(), pageMaker<record::RecordPage>()};
}

} // namespace

class DeskTest : public ConsoleTest {
    Q_OBJECT

    std::unique_ptr<PlayedEngine> m_engine;
    std::unique_ptr<Desk> m_desk;

    void open(const QString& record = {})
    {
        SignInPlace place;
        place.conninfo = QString::fromStdString(m_console->database().dsn("nobody"));
        place.environment = Environment::Demo;
        m_desk = std::make_unique<Desk>(DeskOptions{place, u"operations1"_s, record}, m_engine.get(), makers());
        m_window = m_desk->openWindow();
        m_window->resize(1280, 800);
    }
    void signIn(MainWindow* window, const QString& login = u"operations1"_s)
    {
        window->signInPage()->loginField()->setText(login);
        window->signInPage()->passwordField()->setText(u"right"_s);
        QTest::mouseClick(window->signInPage()->signInButton(), Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(window->session(), kWait);
    }
    // Answers the question that comes up while the window closes: by the n-th of its buttons. Its words.
    QStringList closeAndAnswer(int button)
    {
        QStringList words;
        QTimer::singleShot(0, this, [&] {
            auto* dialog = qobject_cast<QDialog*>(QApplication::activeModalWidget());
            if (!dialog)
                return;
            for (const QLabel* label : dialog->findChildren<QLabel*>())
                words << label->text();
            dialog->findChildren<Button*>().at(button)->click();
        });
        m_window->close();
        return words;
    }
    static QWidget* drainWindow()
    {
        for (QWidget* window : QApplication::topLevelWidgets())
            if (window->isVisible() && window->windowTitle() == u"Shutting down"_s)
                return window;
        return nullptr;
    }

private Q_SLOTS:
    void init()
    {
        ConsoleTest::init();
        m_engine = std::make_unique<PlayedEngine>();
        m_engine->now.phase = EngineStatus::Phase::Running;
        m_engine->now.databaseReady = true;
        m_engine->now.conninfo = QString::fromStdString(m_console->database().dsn("nobody"));
    }
    void cleanup()
    {
        // A window takes its menus with it, which are top-level widgets too.
        QVector<QPointer<QWidget>> open;
        for (QWidget* window : QApplication::topLevelWidgets())
            open << window;
        for (const QPointer<QWidget>& window : open)
            if (qobject_cast<MainWindow*>(window))
                delete window;
        m_desk.reset();
        m_engine.reset();
        m_console.reset();
    }

    void closingWithPaymentsOnTheirWayAsksAndMayBeTakenBack()
    {
        open();
        m_engine->now.inFlight = 3;
        m_engine->now.requestsLastMinute = 41;
        const QStringList words = closeAndAnswer(0);
        QVERIFY2(words.contains(u"3 payments are in flight."_s), qPrintable(words.join(u'|')));
        QVERIFY(words.contains(u"41 requests were received in the last minute."_s));
        QVERIFY(m_window && m_window->isVisible());
        QCOMPARE(m_engine->drains, 0);
    }

    void closingThenDrainsInAWindowThatCannotBeClosedAndEndsWithTheEngine()
    {
        open();
        const QSignalSpy finished(m_desk.get(), &Desk::finished);
        m_engine->now.inFlight = 3;
        QVERIFY(!closeAndAnswer(1).isEmpty());
        QCOMPARE(m_engine->drains, 1);
        QVERIFY(drainWindow());
        drainWindow()->close();
        QVERIFY(drainWindow());
        QCOMPARE(finished.count(), 0);
        m_engine->become(EngineStatus::Phase::Stopped);
        QCOMPARE(finished.count(), 1);
        QVERIFY(!drainWindow());
    }

    void closingAnIdleEngineAsksNothing()
    {
        open();
        QVERIFY(closeAndAnswer(1).isEmpty());
        QCOMPARE(m_engine->drains, 1);
    }

    void onlyTheLastWindowEndsTheEngine()
    {
        open();
        m_engine->now.inFlight = 3;
        Q_EMIT m_window->anotherWindowWanted();
        QPointer<MainWindow> other;
        for (QWidget* window : QApplication::topLevelWidgets())
            if (auto* one = qobject_cast<MainWindow*>(window); one && one != m_window)
                other = one;
        QVERIFY(other);
        QVERIFY(closeAndAnswer(1).isEmpty());
        QCOMPARE(m_engine->drains, 0);
        QVERIFY(other->isVisible());
    }

    void aSecondWindowIsASecondPerson()
    {
        open();
        signIn(m_window);
        m_window->resize(1280, 800); // it fills the test's screen
        Q_EMIT m_window->anotherWindowWanted();
        MainWindow* other = nullptr;
        for (QWidget* window : QApplication::topLevelWidgets())
            if (auto* one = qobject_cast<MainWindow*>(window); one && one != m_window)
                other = one;
        QVERIFY(other);
        QCOMPARE(QRect(other->pos(), other->size()), QRect(m_window->pos(), m_window->size()));
        QVERIFY(!other->session());
        signIn(other, u"support1"_s);
        QVERIFY(m_window->windowTitle().contains(u"operations1"_s));
        QVERIFY(other->windowTitle().contains(u"support1"_s));
        QCOMPARE(m_window->session()->facts().role, u"operations"_s);
        QCOMPARE(other->session()->facts().role, u"support"_s);
    }

    void aLockedWindowShowsNothingAndTheSamePersonGoesOnWhereItWas()
    {
        const QString id = QString::fromStdString(m_console->seed().payment("Unknown", "45982"));
        open(id);
        signIn(m_window);
        DeskPage* page = m_window->page();
        auto* inspector = recordIn(m_window);
        QTRY_VERIFY_WITH_TIMEOUT(inspector->record(), kWait);
        inspector->openInWindow(id);
        const auto own = [] {
            for (QWidget* window : QApplication::topLevelWidgets())
                if (qobject_cast<payments::PaymentInspector*>(window))
                    return window;
            return static_cast<QWidget*>(nullptr);
        };
        QVERIFY(own() && own()->isVisible());
        const Session* session = m_window->session();
        QTest::keyClick(m_window, Qt::Key_L, Qt::ControlModifier);
        QVERIFY(m_window->isLocked());
        QVERIFY(!page->isVisible() && !inspector->isVisible() && !own()->isVisible());
        QVERIFY(m_window->windowTitle().contains(u"operations1, locked"_s));
        SignInPage* door = m_window->signInPage();
        QVERIFY(door->isVisible());
        QCOMPARE(door->message(), u"Locked. operations1 is signed in."_s);
        QVERIFY(door->loginField()->isReadOnly() && door->passwordField()->text().isEmpty());
        // Without a password libpq may have one from a file: that opens nothing.
        QTest::mouseClick(door->signInButton(), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(door->message(), u"operations1 locked this window."_s, kWait);
        QVERIFY(m_window->isLocked());
        m_console->sql("alter role operations1 nologin");
        door->passwordField()->setText(u"right"_s);
        QTest::mouseClick(door->signInButton(), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(door->message(), u"The server refused the sign-in."_s, kWait);
        m_console->sql("alter role operations1 login");
        QVERIFY(m_window->isLocked());
        door->passwordField()->setText(u"right"_s);
        QTest::mouseClick(door->signInButton(), Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(!m_window->isLocked(), kWait);
        QCOMPARE(m_window->session(), session); // not a new one: what was open is open
        QVERIFY(page->isVisible() && own()->isVisible());
        QCOMPARE(inspector->recordId(), id);
        QVERIFY(m_window->windowTitle().contains(u"operations1 ·"_s));
        delete own();
    }

    void aWindowThatNobodyTouchesLocksAndTheOtherPersonsStaysOpen()
    {
        const QString payment = QString::fromStdString(m_console->seed().payment("Unknown", "45982"));
        open();
        signIn(m_window);
        Q_EMIT m_window->anotherWindowWanted();
        MainWindow* other = nullptr;
        for (QWidget* window : QApplication::topLevelWidgets())
            if (auto* one = qobject_cast<MainWindow*>(window); one && one != m_window)
                other = one;
        signIn(other, u"support1"_s);
        QVERIFY(IdleWatch::limit() == std::chrono::minutes(10));
        m_window->idleWatch()->touchedBefore(std::chrono::minutes(11));
        other->idleWatch()->touchedBefore(std::chrono::minutes(11));
        QTest::keyClick(other->page(), Qt::Key_Shift); // somebody is there
        QTRY_VERIFY_WITH_TIMEOUT(m_window->isLocked(), kWait);
        QVERIFY(!other->isLocked());
        // A record's own window belongs to the one that opened it.
        static_cast<payments::PaymentInspector*>(other->page(u"payments"_s)->inspector())->openInWindow(payment);
        QWidget* own = nullptr;
        for (QWidget* window : QApplication::topLevelWidgets())
            if (qobject_cast<payments::PaymentInspector*>(window))
                own = window;
        other->idleWatch()->touchedBefore(std::chrono::minutes(11));
        QVERIFY(own);
        QTest::keyClick(own, Qt::Key_Shift);
        QTest::qWait(1500);
        QVERIFY(!other->isLocked());
        delete own;
        // Signing out of a locked window needs no password and shows nothing of the person before.
        Q_EMIT m_window->signInPage()->signOutWanted();
        QVERIFY(!m_window->isLocked() && !m_window->session());
        QVERIFY(!m_window->signInPage()->loginField()->isReadOnly());
        IdleWatch::setLimit(std::chrono::minutes(0));
        other->idleWatch()->touchedBefore(std::chrono::minutes(11));
        QTest::qWait(1500);
        QVERIFY(!other->isLocked()); // never is never
    }

    void anUnattendedWindowRefreshesLessOften()
    {
        open();
        signIn(m_window);
        m_window->idleWatch()->touchedBefore(std::chrono::minutes(1));
        QTRY_COMPARE_WITH_TIMEOUT(m_window->session()->changeInterval().count(), 2'000, kWait);
        QTest::keyClick(m_window->page(), Qt::Key_Shift);
        QTRY_COMPARE_WITH_TIMEOUT(m_window->session()->changeInterval().count(), 250, kWait);
    }

    void openShowsThePaymentAfterTheSignIn()
    {
        const QString id = QString::fromStdString(m_console->seed().payment("Unknown", "45982"));
        open(id);
        signIn(m_window);
        QCOMPARE(m_window->page()->id(), u"record"_s);
        const auto* inspector = recordIn(m_window);
        QTRY_VERIFY_WITH_TIMEOUT(inspector->record(), kWait);
        QCOMPARE(inspector->recordId(), id);
        QVERIFY(inspector->isVisible());
    }

    void anEngineThatFailedIsABandWithWhyAndAWayOut()
    {
        open();
        signIn(m_window);
        m_engine->become(EngineStatus::Phase::Failed, u"127.0.0.1:8080 is taken by nginx (pid 812)"_s);
        StandingBand* band = m_window->engineBand();
        QVERIFY(band->isVisible());
        QCOMPARE(band->sentence(), u"The local engine is not running."_s);
        QVERIFY(band->accessibleDescription().contains(u"taken by nginx (pid 812)"_s));
        QVERIFY(!QApplication::activeModalWidget());
        QTest::mouseClick(band->actButton(), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(m_engine->retries, 1, kWait);
        m_engine->become(EngineStatus::Phase::Draining);
        QCOMPARE(band->sentence(), u"The local engine is draining."_s);
        m_engine->become(EngineStatus::Phase::Running);
        QTRY_VERIFY_WITH_TIMEOUT(!band->isVisible() || band->sentence() != u"The local engine is draining."_s, kWait);
    }

    void theSignInPageShowsAWholeStartupErrorThatCanBeCopied()
    {
        open();
        const QString command = u"run: sudo install-postgres 15 && tekild workspace upgrade"_s;
        m_engine->become(EngineStatus::Phase::Failed, u"The workspace is old. "_s.repeated(14) + command);
        const auto labels = m_window->signInPage()->findChildren<QLabel*>();
        const auto shown = std::ranges::find_if(labels, [&](QLabel* label) { return label->text().contains(command); });
        QVERIFY(shown != labels.end());
        const QLabel* label = *shown;
        QVERIFY(label->wordWrap());
        QVERIFY(label->textInteractionFlags().testFlag(Qt::TextSelectableByMouse));
        QTRY_VERIFY(label->height() > 2 * label->fontMetrics().height());
        QVERIFY(label->height() >= label->heightForWidth(label->width()));
    }

    void aWrongPasswordKeepsTheWindowAndTheLogin()
    {
        open();
        m_window->signInPage()->loginField()->setText(u"nobody_at_all"_s);
        m_window->signInPage()->passwordField()->setText(u"wrong"_s);
        QTest::mouseClick(m_window->signInPage()->signInButton(), Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(!m_window->signInPage()->message().isEmpty(), kWait);
        QVERIFY(!m_window->session());
        QCOMPARE(m_window->signInPage()->loginField()->text(), u"nobody_at_all"_s);
        QVERIFY(m_window->isVisible());
    }

    void theDemoOpensOnTheOverviewAndItsMenuPlaysScenarios()
    {
        QTemporaryFile logins;
        QVERIFY(logins.open());
        logins.write("support1\tsupport\tright\noperations1\toperations\tright\n");
        logins.flush();
        PlayedEngine engine;
        engine.now.databaseReady = true;
        engine.now.conninfo = QString::fromStdString(m_console->database().dsn("nobody"));
        MainWindow window({{}, {}, Environment::Demo, logins.fileName()}, {}, &engine, allPages());
        window.show();
        window.enterDemo();
        auto* progress = window.findChild<QProgressBar*>();
        QVERIFY(progress->isVisible() && !window.signInPage()->isVisible());
        engine.now.seeding = DemoProgress{DemoProgress::Step::Payments, 50};
        engine.become(EngineStatus::Phase::Migrating);
        QVERIFY(progress->value() > 50 && progress->value() < 100);
        QCOMPARE(progress->accessibleName(), u"Processing a month of payments"_s);
        engine.become(EngineStatus::Phase::Failed, u"port taken"_s);
        QVERIFY(window.signInPage()->isVisible()); // it says why, and offers another try
        engine.become(EngineStatus::Phase::Running);
        QTRY_VERIFY_WITH_TIMEOUT(window.page(), kWait);
        QCOMPARE(window.session()->facts().login, u"operations1"_s);
        QCOMPARE(window.page()->id(), u"overview"_s);
        window.findChild<DemoMenu*>()->menu()->actions().at(1)->trigger();
        QCOMPARE(engine.played, QVector{DemoScenario::ProviderOutage});
        QCOMPARE(window.page()->id(), u"overview"_s);
        window.findChild<DemoMenu*>()->menu()->actions().at(3)->trigger();
        QCOMPARE(engine.played.back(), DemoScenario::RelayStopped);
        QCOMPARE(window.page()->id(), u"messages"_s);
        engine.now.isDemoAtDiskLimit = true;
        engine.become(EngineStatus::Phase::Running);
        QCOMPARE(window.findChild<DemoMenu*>()->text(), u"Demo: traffic stopped"_s);
    }
};

TEKIL_TEST(DeskTest)

#include "desk_test.moc"
