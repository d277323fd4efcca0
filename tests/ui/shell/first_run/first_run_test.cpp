// From an empty directory to an approved refund, with the real workspace and engine, in the window alone.
#include "app/console/engine/console_engine.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"
#include "tests/support/ui_console.h"
#include "tests/support/ui_setup.h"
#include "ui/pages/inbox/approvals/request_detail.h"
#include "ui/records/actions/request_dialog.h"
#include "ui/records/history/key_history_view.h"
#include "ui/shell/appearance.h"
#include "ui/shell/setup/first_run_page.h"
#include "ui/shell/setup/password_dialog.h"
#include "ui/shell/setup/secrets.h"
#include "ui/shell/setup/try_payment.h"

#include <QCheckBox>
#include <QClipboard>
#include <QPlainTextEdit>
#include <QProcess>
#include <QTemporaryDir>

using namespace tekil;
using namespace tekil::test;
using namespace tekil::ui;
using namespace Qt::Literals::StringLiterals;

class FirstRunTest : public QObject {
    Q_OBJECT

    void start()
    {
        m_window.reset();
        waitForThreads(std::chrono::seconds(10));
        m_engine.reset();
        m_engine = std::make_unique<console::ConsoleEngine>(m_directory.filePath(u"ws"_s).toStdString(), false,
                                                            console::ListenOverrides{"127.0.0.1:0", "127.0.0.1:0"});
        m_window = std::make_unique<MainWindow>(SignInPlace{{}, {}, Environment::Test, {}}, QString(), m_engine.get(),
                                                allPages());
        m_window->setAttribute(Qt::WA_DeleteOnClose, false);
        m_window->setKeyHistoryMaker(makeKeyHistory);
        m_window->show();
        m_engine->start();
        QTRY_COMPARE_WITH_TIMEOUT(m_engine->status().phase, EngineStatus::Phase::Running, 4 * kWait);
        QCoreApplication::processEvents();
    }
    void signIn(const QString& login, const QString& password) const
    {
        m_window->signInPage()->loginField()->setText(login);
        m_window->signInPage()->passwordField()->setText(password);
        click(m_window->signInPage()->signInButton());
        QTRY_VERIFY2_WITH_TIMEOUT(m_window->session(), qPrintable(m_window->signInPage()->message()), kWait);
    }
    ListPage* oldestRowOf(const QString& pageId, int rows) const
    {
        m_window->showPage(pageId);
        auto* page = static_cast<ListPage*>(m_window->page());
        [&] {
            QTRY_COMPARE_WITH_TIMEOUT(page->model()->rowCount(), rows, kWait);
            page->open(page->model()->recordId(rows - 1));
        }();
        return page;
    }
    static void next(FirstRunPage* page, FirstRunPage::Step wanted)
    {
        click(page->nextButton());
        QTRY_VERIFY_WITH_TIMEOUT(page->nextButton()->isEnabled(), kWait);
        QVERIFY2(page->step() == wanted, qPrintable(textsUnder(page->band())));
    }
    static SetupForm* formOf(const FirstRunPage* page, const QString& field)
    {
        for (SetupForm* form : page->findChildren<SetupForm*>())
            if (form->findChild<QWidget*>(field))
                return form;
        return nullptr;
    }

    const QString m_chosen = u"Işık  şöyle  görünür"_s;
    QTemporaryDir m_directory{QString::fromStdString(scratchDirectory())
                              + u"/tekil-test-%1-XXXXXX"_s.arg(QCoreApplication::applicationPid())};
    std::unique_ptr<console::ConsoleEngine> m_engine;
    std::unique_ptr<MainWindow> m_window;
    QString m_financePassword;

    static void payByCheckoutAndCapture(QWidget* page)
    {
        const auto press = [page](const QString& id) {
            auto* button = page->findChild<Button*>(id);
            QTRY_VERIFY2_WITH_TIMEOUT(button->isVisible() && button->isEnabled(), qPrintable(textsUnder(page)), kWait);
            button->click();
        };
        pick(page->findChild<QComboBox*>(u"paymentKind"_s), u"checkout manual"_s);
        press(u"send"_s);
        press(u"copyLink"_s);
        QProcess customer;
        customer.start(u"curl"_s, {u"-sL"_s, u"--noproxy"_s, u"*"_s, u"-d"_s, u"action=approve"_s,
                                   QGuiApplication::clipboard()->text()});
        QTRY_COMPARE_WITH_TIMEOUT(customer.state(), QProcess::NotRunning, kWait);
        QVERIFY(customer.readAllStandardOutput().startsWith("You can close this tab."));
        press(u"capturePart"_s);
        QTRY_VERIFY2_WITH_TIMEOUT(textsUnder(page).contains(u"Payment completed: 6.00"_s), qPrintable(textsUnder(page)),
                                  kWait);
    }

private Q_SLOTS:
    void initTestCase()
    {
        applyAppearance(Language::English);
        // As root, the workspace belongs to the user postgres, who must be able to enter its parent.
        QFile::setPermissions(m_directory.path(),
                              QFile::permissions(m_directory.path()) | QFile::ExeOther | QFile::ExeGroup);
    }
    void cleanupTestCase()
    {
        m_window.reset();
        waitForThreads(std::chrono::seconds(10));
        m_engine.reset();
    }

    void theGuidedSetupEndsWithAPayment()
    {
        start();
        auto* page = m_window->findChild<FirstRunPage*>();
        QVERIFY(page && page->isVisible());
        fill(page, {{u"label"_s, u"prod"_s},
                    {u"port"_s, u"0"_s},
                    {u"adminPort"_s, u"0"_s},
                    {u"ledgerZone"_s, u"Asia/Tokyo"_s}});
        next(page, FirstRunPage::Operators);
        auto* admin = page->findChild<SetupForm*>(u"operator0"_s);
        fill(admin, {{u"login"_s, u"Admin One"_s}});
        fill(page->findChild<SetupForm*>(u"operator1"_s), {{u"login"_s, u"finance.one"_s}});
        fill(page->findChild<SetupForm*>(u"operator3"_s),
             {{u"login"_s, u"desk.one"_s}, {u"givenPassword"_s, m_chosen}});
        next(page, FirstRunPage::Operators);
        QVERIFY(admin->problemAt(u"login"_s).contains(u"starting with a letter"_s));
        fill(admin, {{u"login"_s, u"admin.one"_s}});
        next(page, FirstRunPage::Provider);
        next(page, FirstRunPage::Merchant);
        SetupForm* merchant = formOf(page, u"balance"_s);
        QCOMPARE(merchant->findChild<QLineEdit*>(u"balance"_s)->text(), QString()); // no default in PROD
        fill(merchant, {{u"name"_s, u"My Shop"_s}, {u"balance"_s, u"25.50"_s}});
        next(page, FirstRunPage::Merchant);
        QVERIFY(!merchant->problemAt(u"name"_s).isEmpty());
        fill(merchant, {{u"name"_s, u"shop"_s}});
        next(page, FirstRunPage::TestPayment);
        const QList<CopyBox*> shown = page->findChildren<CopyBox*>(); // two passwords, the key, the command
        QCOMPARE(shown.size(), 4);
        m_financePassword = shown.at(1)->text();
        click(page->findChild<Button*>(u"send"_s));
        QTRY_VERIFY2_WITH_TIMEOUT(textsUnder(page).contains(u"Payment completed"_s), qPrintable(textsUnder(page)),
                                  kWait);
        const auto* history = page->findChild<history::KeyHistoryView*>();
        QTRY_VERIFY_WITH_TIMEOUT(history->isVisible() && !history->steps().isEmpty(), kWait);
        QVERIFY(page->findChild<Button*>(u"loseResponse"_s) && !page->findChild<Button*>(u"race"_s));
        QProcess curl;
        curl.start(u"sh"_s, {u"-c"_s, u"no_proxy=127.0.0.1 "_s + shown.at(3)->text()});
        QVERIFY(curl.waitForFinished(kWait));
        QVERIFY(curl.readAllStandardOutput().contains("Idempotent-Replayed: true"));
        payByCheckoutAndCapture(page);
        click(page->nextButton());
        QVERIFY(page->isVisible() && page->band()->isVisible()); // the passwords stay until they are saved
        page->findChild<QCheckBox*>()->setChecked(true);
        const QString payment = page->findChild<TryPayment*>()->paymentId();
        click(page->nextButton());
        QTRY_VERIFY(m_window->session());
        QCOMPARE(m_window->session()->facts().login, u"admin.one"_s);
        QCOMPARE(payment.size(), 36);
        QCOMPARE(m_window->page()->place().record, payment);
        QString owners;
        m_window->session()->ask(
            Lane::Inspector,
            {{u"owners"_s,
              u"select concat_ws(' ', settings ->> 'feesPaidBy', settings ->> 'payoutsTo') from console.setup_entries('provider')"_s,
              {}}},
            this,
            [&owners](const Answer& got) { owners = got.failed() ? u"failed"_s : got.rows.front().front().text(0); });
        QTRY_COMPARE(owners, u"merchant merchant"_s);
        QVERIFY(m_window->windowTitle().startsWith(u"PROD"_s));
    }

    void anOperatorRequestsARefundAndChangesThePassword()
    {
        m_window->lock();
        Q_EMIT m_window->signInPage()->signOutWanted();
        signIn(u"desk.one"_s, m_chosen);
        QString zone;
        m_window->session()->ask(
            Lane::Inspector, {{u"zone"_s, u"select min(time_zone) from console.ledger_days()"_s, {}}}, this,
            [&zone](const Answer& got) { zone = got.failed() ? u"failed"_s : got.rows.front().front().text(0); });
        QTRY_COMPARE(zone, u"Asia/Tokyo"_s);
        auto* inspector = static_cast<payments::PaymentInspector*>(oldestRowOf(u"payments"_s, 2)->inspector());
        click(inspector->acts()->button(u"reverse_payment"_s));
        auto* request = openDialog<actions::RequestDialog>();
        pick(request->reasonCodeField(), u"customer_request"_s);
        request->reasonField()->setPlainText(u"only a test"_s);
        click(request->actButton());
        settle();
        m_window->changePassword();
        auto* dialog = openDialog<PasswordDialog>();
        const QString changed = m_chosen + u'!';
        fill(
            dialog,
            {{u"currentPassword"_s, u"not this one"_s}, {u"newPassword"_s, changed}, {u"repeatedPassword"_s, changed}});
        click(dialog->actButton());
        QTRY_VERIFY_WITH_TIMEOUT(!dialog->findChild<SetupForm*>()->problemAt(u"currentPassword"_s).isEmpty(), kWait);
        fill(dialog, {{u"currentPassword"_s, m_chosen}});
        click(dialog->actButton());
        QTRY_VERIFY_WITH_TIMEOUT(!m_window->session(), kWait);
        signIn(u"desk.one"_s, changed);
    }

    // After a restart, so that the simulated bank must remember the charge.
    void financeApprovesItAndTheBankRefunds()
    {
        start();
        QVERIFY(!m_window->findChild<FirstRunPage*>());
        signIn(u"finance.one"_s, m_financePassword);
        QVERIFY(m_window->windowTitle().startsWith(u"PROD"_s));
        actions::RequestDetail* detail = static_cast<actions::ApprovalsPage*>(oldestRowOf(u"approvals"_s, 1))->detail();
        QTRY_VERIFY_WITH_TIMEOUT(detail->record(), kWait);
        const QString id = detail->record()->head.id;
        click(detail->approveButton());
        settle();
        m_window->page()->open(id);
        QTRY_VERIFY_WITH_TIMEOUT(detail->record() && detail->record()->head.state == ActionState::Executed, kWait);
        QCOMPARE(detail->record()->head.amount, (Amount{1'000, 2, u"TRY"_s}));
    }
};

TEKIL_TEST(FirstRunTest)
#include "first_run_test.moc"
