// The whole console while its database goes: what is shown stays, hatched and with its age, nothing can be done with
// it, the window lives, and all of it heals by itself.
#include "tests/support/proxy.h"
#include "tests/support/test_main.h"
#include "tests/support/ui_application.h"
#include "tests/support/ui_console.h"
#include "tests/support/ui_watchdog.h"
#include "ui/pages/inbox/approvals/request_detail.h"
#include "ui/pages/inbox/approvals/request_list.h"
#include "ui/pages/transactions/payments/payments_page.h"
#include "ui/toolkit/widgets/inputs/action_bar.h"
#include "ui/toolkit/widgets/tables/record_table.h"
#include "ui/toolkit/widgets/tables/record_view.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;
using namespace tekil::ui;
using namespace Qt::Literals::StringLiterals;

namespace {

enum class Fault : std::uint8_t { ServerStopped, BackendsKilled, WireCut, WireSilent };

} // namespace

class FaultsTest : public ConsoleTest {
    Q_OBJECT

    std::unique_ptr<CuttingProxy> m_wire;
    std::optional<Fault> m_fault; // that is not mended yet

    MainWindow* signIn(const QString& login)
    {
        return m_console->signIn(login, u"host=127.0.0.1 port=%1 sslmode=disable dbname=%2"_s.arg(m_wire->port())
                                            .arg(QString::fromStdString(m_console->database().name())));
    }
    void strike(Fault fault)
    {
        m_fault = fault;
        switch (fault) {
        case Fault::ServerStopped: return TestCluster::instance().crash();
        case Fault::BackendsKilled: {
            // Nobody is let in again until it is mended: a killed backend alone is replaced within a second.
            const TestDatabase other(TestDatabase::Content::Empty);
            other.sql("alter database " + m_console->database().name() + " allow_connections false");
            other.sql("select pg_terminate_backend(pid) from pg_stat_activity where application_name like 'tekil "
                      "console%'");
            return;
        }
        case Fault::WireCut: return m_wire->cut();
        case Fault::WireSilent: return m_wire->stall(Way::Both);
        }
    }
    void mend()
    {
        if (!m_fault)
            return;
        switch (*std::exchange(m_fault, std::nullopt)) {
        case Fault::ServerStopped: return TestCluster::instance().start();
        case Fault::BackendsKilled: {
            const TestDatabase other(TestDatabase::Content::Empty);
            other.sql("alter database " + m_console->database().name() + " allow_connections true");
            return;
        }
        case Fault::WireCut:
        case Fault::WireSilent: return m_wire->pass();
        }
    }

private Q_SLOTS:
    void init()
    {
        ConsoleTest::init();
        m_console->seedDay();
        m_wire = std::make_unique<CuttingProxy>(TestCluster::instance().socketDirectory() + "/.s.PGSQL.5432");
    }
    void cleanup()
    {
        mend();
        m_console.reset();
        m_wire.reset();
    }

    void everyPageKeepsItsDataActsOnNothingAndHeals_data()
    {
        QTest::addColumn<int>("fault");
        QTest::newRow("the server is stopped") << static_cast<int>(Fault::ServerStopped);
        QTest::newRow("its backends are killed") << static_cast<int>(Fault::BackendsKilled);
        QTest::newRow("the wire is cut") << static_cast<int>(Fault::WireCut);
        QTest::newRow("the wire goes silent") << static_cast<int>(Fault::WireSilent);
    }
    void everyPageKeepsItsDataActsOnNothingAndHeals()
    {
        QFETCH(int, fault);
        MainWindow* window = signIn(u"finance1"_s);
        ListPage* unknown = WholeConsole::unknown(window);
        actions::RequestDetail* request = WholeConsole::approvals(window)->detail();
        QTRY_VERIFY_WITH_TIMEOUT(request->record() && request->approveButton()->isEnabled(), kWait);
        window->showPage(u"unknown"_s);
        QTRY_COMPARE_WITH_TIMEOUT(unknown->model()->rowCount(), 5, kWait);
        unknown->table()->select(unknown->model()->recordId(0));
        QTRY_VERIFY_WITH_TIMEOUT(unknown->acts()->button(u"take"_s)->isEnabled(), kWait);
        const auto* payment = static_cast<payments::PaymentInspector*>(unknown->inspector());
        QTRY_VERIFY_WITH_TIMEOUT(payment->record(), kWait);
        const QImage fresh = imageOf(*unknown->table()->mainView()->viewport());

        GuiWatchdog watchdog;
        {
            const GuiWatchdog::Pause pause(watchdog);
            strike(static_cast<Fault>(fault));
        }
        Q_EMIT window->session()->changed(); // a refresh begins before the loss is noticed
        QTRY_VERIFY_WITH_TIMEOUT(window->connectionBand()->isVisible(), kWait);
        for (DeskPage* page : window->pages()) {
            window->showPage(page->id());
            settle();
            QVERIFY2(!isCurrent(page), qPrintable(page->id()));
            QVERIFY(window->connectionBand()->isVisible());
        }
        QVERIFY2(window->connectionText().startsWith(u"Not connected · updated "_s),
                 qPrintable(window->connectionText()));
        window->showPage(u"unknown"_s);
        QCOMPARE(unknown->model()->rowCount(), 5);
        QVERIFY(imageOf(*unknown->table()->mainView()->viewport()) != fresh); // hatched
        QVERIFY2(unknown->statusParts().front().contains(u"as of"_s), qPrintable(unknown->statusParts().front()));
        for (const QString& act : {u"ask"_s, u"note"_s, u"take"_s, u"resolve"_s, u"more"_s}) {
            QVERIFY2(!unknown->acts()->button(act)->isEnabled(), qPrintable(act));
            QCOMPARE(unknown->acts()->button(act)->accessibleDescription(),
                     u"Not connected. Actions are unavailable."_s);
        }
        QVERIFY(request->record() && !request->approveButton()->isEnabled() && !request->rejectButton()->isEnabled());
        QVERIFY2(request->footNote().startsWith(u"Not connected"_s), qPrintable(request->footNote()));
        QVERIFY(payment->record() && !payment->acts()->button(u"resolve"_s)->isEnabled());

        // Another row is chosen now: what was read of the first one is not told of it.
        const QString other = unknown->model()->recordId(1);
        unknown->table()->select(other);
        QVERIFY(!payment->record());
        QTRY_VERIFY2_WITH_TIMEOUT(textsUnder(payment).contains(u"Could not load the record."_s),
                                  qPrintable(textsUnder(payment)), kWait);

        {
            const GuiWatchdog::Pause pause(watchdog);
            mend();
            m_console->seed().payment("Unknown", "99001");
        }
        QTRY_VERIFY_WITH_TIMEOUT(!window->connectionBand()->isVisible(), 60'000);
        QTRY_COMPARE_WITH_TIMEOUT(unknown->model()->rowCount(), 6, kWait);
        QVERIFY(isCurrent(unknown));
        QTRY_VERIFY_WITH_TIMEOUT(payment->record() && payment->record()->operationId == other, kWait);
        QTRY_VERIFY_WITH_TIMEOUT(unknown->acts()->button(u"take"_s)->isEnabled(), kWait);
        QTRY_VERIFY_WITH_TIMEOUT(request->approveButton()->isEnabled(), kWait);
        QVERIFY2(!watchdog.stalled(), watchdog.report());
        QCOMPARE(m_console->sql("select count(*) from tekil.client_action where act like 'desk.%'"), "0");
    }
};

TEKIL_TEST(FaultsTest)

#include "faults_test.moc"
