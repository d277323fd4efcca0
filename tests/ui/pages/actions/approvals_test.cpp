// A reversal from the first click to the last row: one person asks for it in their window, another decides in theirs.
#include "tests/support/test_main.h"
#include "tests/support/ui_application.h"
#include "tests/support/ui_console.h"
#include "tests/support/ui_screens.h"
#include "tests/support/ui_watchdog.h"
#include "ui/pages/inbox/approvals/approvals_page.h"
#include "ui/pages/inbox/approvals/request_detail.h"
#include "ui/pages/inbox/approvals/request_list.h"
#include "ui/pages/transactions/payments/payments_page.h"
#include "ui/records/actions/reason_dialog.h"
#include "ui/records/actions/request_dialog.h"
#include "ui/records/payments/payment_inspector.h"
#include "ui/shell/appearance.h"
#include "ui/toolkit/texts/act_words.h"
#include "ui/toolkit/widgets/inputs/action_bar.h"
#include "ui/toolkit/widgets/tables/change_table.h"
#include "ui/toolkit/widgets/tables/record_table.h"

#include "core/base/action_words.h"

#include <QAbstractItemModelTester>
#include <QComboBox>
#include <QDesktopServices>
#include <QFileDialog>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QSettings>
#include <QTemporaryDir>
#include <QTest>

using namespace tekil;
using namespace tekil::test;
using namespace tekil::ui;
using namespace tekil::ui::actions;
using namespace Qt::Literals::StringLiterals;

// Stands for the desktop: keeps what it was asked to open.
class Desktop : public QObject {
    Q_OBJECT
public:
    QUrl opened;
public Q_SLOTS:
    void open(const QUrl& url) { opened = url; }
};

class ApprovalsTest : public ConsoleTest {
    Q_OBJECT

    MainWindow* signIn(const QString& login) { return m_console->signIn(login); }
    static ApprovalsPage* approvals(MainWindow* window)
    {
        return static_cast<ApprovalsPage*>(window->page(u"approvals"_s));
    }
    static payments::PaymentInspector* inspector(MainWindow* window)
    {
        return static_cast<payments::PaymentInspector*>(window->page(u"payments"_s)->inspector());
    }
    static void openPayment(MainWindow* window, const std::string& id)
    {
        window->showPage(u"payments"_s);
        window->page(u"payments"_s)->open(QString::fromStdString(id));
        QTRY_VERIFY_WITH_TIMEOUT(inspector(window)->record()
                                     && inspector(window)->record()->operationId == QString::fromStdString(id),
                                 kWait);
    }
    static RequestDialog* askFor(MainWindow* window, const QString& kind)
    {
        if (Button* button = inspector(window)->acts()->button(kind)) {
            [&] { QTRY_VERIFY_WITH_TIMEOUT(button->isEnabled(), kWait); }();
            QTest::mouseClick(button, Qt::LeftButton);
        } else {
            chooseFrom(inspector(window)->acts()->button(u"resolve"_s), kind);
        }
        return openDialog<RequestDialog>();
    }
    static void fill(RequestDialog* dialog, const QString& amount)
    {
        if (!amount.isEmpty()) {
            dialog->amountField()->selectAll();
            QTest::keyClicks(dialog->amountField(), amount);
        }
        pick(dialog->reasonCodeField(),
             dialog->windowTitle().contains(u"charged"_s) ? u"provider_answer"_s : u"customer_request"_s);
        QTest::keyClicks(dialog->reasonField(), u"ticket 7781"_s);
        QTRY_VERIFY_WITH_TIMEOUT(dialog->hasPreview() && dialog->actButton()->isEnabled(), kWait);
    }
    // Asks for a reversal in the window, and waits until the database has it.
    QString requestReversal(MainWindow* window, const std::string& payment, const QString& amount = {})
    {
        openPayment(window, payment);
        QPointer<RequestDialog> dialog = askFor(window, u"reverse_payment"_s);
        fill(dialog, amount);
        QString id;
        connect(dialog, &RequestDialog::requested, this, [&id](const QString& got) { id = got; });
        QTest::mouseClick(dialog->actButton(), Qt::LeftButton);
        [&] { QTRY_VERIFY_WITH_TIMEOUT(!id.isEmpty(), kWait); }();
        return id;
    }
    void choosesRequest(MainWindow* window, const QString& id)
    {
        window->showPage(u"approvals"_s);
        QTRY_VERIFY_WITH_TIMEOUT(approvals(window)->model()->rowOf(id) >= 0, kWait);
        approvals(window)->open(id);
        QTRY_VERIFY_WITH_TIMEOUT(
            approvals(window)->detail()->record() && approvals(window)->detail()->record()->head.id == id, kWait);
    }
    std::string stateOf(const QString& id) const
    {
        return m_console->sql("select state from tekil.action_request where request_id = '" + id.toStdString() + "'");
    }
    std::string count(const std::string& what) const { return m_console->sql("select count(*) from " + what); }

private Q_SLOTS:
    void theConsoleKnowsEveryKindAsTheDatabaseDoes()
    {
        const QStringList objects
            = u"payment refund withdrawal case case file limit operator setup day payments voucher"_s.split(u' ');
        QStringList kinds;
        for (const ActionKind& kind : actionKinds()) {
            QVERIFY(!kind.text({}).name.isEmpty());
            const bool isSetup = kind.object == ActionObject::Setup; // its code ends in its object
            kinds << kind.code + u' '
                         + (isSetup ? kind.code.section(u'_', 1) : objects.at(static_cast<int>(kind.object)))
                         + (kind.needsEvidence ? u" t"_s : u" f"_s);
        }
        kinds.sort();
        QCOMPARE(kinds.join(u',').toStdString(),
                 m_console->sql("select string_agg(concat_ws(' ', kind, object, needs_evidence), ',' order by kind) "
                                "from tekil.action_kind"));
    }

    // Through every kind of change that a reading can bring: gone, come, moved, said anew.
    void theListOfRequestsKeepsQtsRules()
    {
        struct Source : PageSource {
            void request(const PageRequest& request) override { Q_EMIT pageReady({request.id, rows, false, {}}); }
            void cancel(quint64) override {}
            QVector<RecordRow> rows;
        } source;
        KeysetModel model({{u"request"_s, {}}}, &source);
        const QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::QtTest);
        int version = 0;
        for (const QString& ids : {u"abcd"_s, u"dcba"_s, u"bxd"_s, u""_s, u"aebxcd"_s, u"xbca"_s, u"xbca"_s}) {
            QVector<RequestHead> heads;
            source.rows.clear();
            for (const QChar id : ids) {
                RequestHead head;
                head.id = id;
                head.kind = u"reverse_payment"_s;
                head.version = ++version;
                heads << head;
                source.rows << RecordRow{head.id, {}, {QString::number(version), QVariant::fromValue(head)}};
            }
            model.refresh();
            model.setNow(version);
            QCOMPARE(model.rowCount(), heads.size());
            for (int row = 0; row < heads.size(); ++row)
                QCOMPARE(model.raw(row, 1).value<RequestHead>(), heads.at(row));
        }
    }

    void operationsAsksForAReversalAndFinanceApprovesIt()
    {
        const std::string payment = m_console->seed().payment("Completed", "45733", 125'000);
        MainWindow* maker = signIn(u"operations1"_s);
        const QString id = requestReversal(maker, payment, u"400.50"_s);
        QCOMPARE(
            m_console->sql("select kind || ' ' || amount_minor || ' ' || state || ' ' || reason_code || ' ' || reason"
                           " from tekil.action_request"),
            "reverse_payment 40050 pending customer_request ticket 7781");
        QCOMPARE(count("tekil.refund"), "0");

        // The record says that a request waits, and offers no second one.
        QTRY_VERIFY_WITH_TIMEOUT(inspector(maker)->pendingBand()->isVisible(), kWait);
        QVERIFY(!inspector(maker)->acts()->button(u"reverse_payment"_s)->isEnabled());

        MainWindow* checker = signIn(u"finance1"_s);
        checker->showPage(u"approvals"_s);
        choosesRequest(checker, id);
        RequestDetail* detail = approvals(checker)->detail();
        QCOMPARE(detail->sentence(),
                 u"Refund 400.50 TRY of invoice 45733 from shop to customer C-20418, through bank."_s);
        QCOMPARE(detail->approveButton()->text(), u"Approve refund of 400.50 TRY, invoice 45733"_s);
        QVERIFY(!detail->approveButton()->isDefault() && detail->approveButton()->shortcut().isEmpty());
        QVERIFY(!detail->approveButton()->hasFocus());
        QVERIFY(detail->findChild<PostingTable*>()->text().contains(u"debit 400.50"_s));
        QTRY_VERIFY_WITH_TIMEOUT(textsUnder(detail).contains(u"ticket 7781"_s), kWait);
        shootScreens(*checker, u"approvals-pending"_s);

        QTest::mouseClick(detail->approveButton(), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(stateOf(id), std::string("approved"), kWait);
        QCOMPARE(m_console->sql("select string_agg(o.login || ' ' || d.decision, ',') from tekil.action_decision d"
                                " join tekil.operator o on o.operator_id = d.decided_by"),
                 "finance1 approve");

        // It is followed to its end.
        QCOMPARE(m_console->seed().executeActions(), "executing");
        m_console->seed().ringDoorbell();
        QTRY_COMPARE_WITH_TIMEOUT(detail->record()->head.state, RequestState::Executing, kWait);
        QVERIFY(!detail->approveButton()->isVisible());
        m_console->seed().endRefunds("refunded");
        m_console->seed().ringDoorbell();
        QTRY_COMPARE_WITH_TIMEOUT(detail->record()->head.state, RequestState::Executed, kWait);
        QCOMPARE(
            m_console->sql("select refunded_minor || '/' || refund_held_minor from tekil.payment where operation_id = '"
                           + payment + "'"),
            "40050/0");
        QCOMPARE(m_console->seed().problems(), std::string());
        shootScreens(*checker, u"approvals-executed"_s);

        // The rest can be asked for, and no more.
        QTRY_COMPARE_WITH_TIMEOUT(inspector(maker)->record()->cost.refundableMinor, 84'950, kWait);
        QTRY_VERIFY_WITH_TIMEOUT(!inspector(maker)->pendingBand()->isVisible(), kWait);
    }

    void onesOwnRequestIsOnlyWithdrawn()
    {
        const std::string payment = m_console->seed().payment("Completed", "1");
        MainWindow* window = signIn(u"finance1"_s);
        const QString id = requestReversal(window, payment);
        window->showPage(u"approvals"_s);
        approvals(window)->showTab(ApprovalsPage::Tab::Mine);
        choosesRequest(window, id);
        RequestDetail* detail = approvals(window)->detail();
        QVERIFY(!detail->approveButton()->isVisible());
        QCOMPARE(detail->footNote(), u"You cannot approve your own request."_s);
        QTest::mouseClick(detail->withdrawButton(), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(stateOf(id), std::string("withdrawn"), kWait);
        QCOMPARE(count("tekil.refund"), "0");
    }

    void aRequestIsRejectedOnlyWithWordsForItsMaker()
    {
        const std::string payment = m_console->seed().payment("Completed", "1");
        const QString id = requestReversal(signIn(u"operations1"_s), payment);
        MainWindow* checker = signIn(u"finance1"_s);
        choosesRequest(checker, id);
        QTest::mouseClick(approvals(checker)->detail()->rejectButton(), Qt::LeftButton);
        auto* dialog = openDialog<ReasonDialog>();
        QVERIFY(dialog && dialog->cancelButton()->isDefault());
        QTest::mouseClick(dialog->actButton(), Qt::LeftButton);
        QVERIFY(dialog->isVisible());
        QCOMPARE(stateOf(id), std::string("pending"));
        QTest::keyClicks(dialog->reasonField(), u"wrong invoice"_s);
        QTest::mouseClick(dialog->actButton(), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(stateOf(id), std::string("rejected"), kWait);
        QCOMPARE(m_console->sql("select reason from tekil.action_decision"), "wrong invoice");
    }

    // One reading that fails brings no other request under the hand that is about to approve.
    void aRequestThatCannotBeReadAgainStaysInItsPlace()
    {
        MainWindow* maker = signIn(u"operations1"_s);
        requestReversal(maker, m_console->seed().payment("Completed", "1"));
        const QString id = requestReversal(maker, m_console->seed().payment("Completed", "2"));
        MainWindow* checker = signIn(u"finance1"_s);
        choosesRequest(checker, id);
        RequestDetail* detail = approvals(checker)->detail();
        m_console->sql("alter view console.action_decision rename to action_decision_away");
        m_console->seed().ringDoorbell();
        QTRY_VERIFY_WITH_TIMEOUT(detail->failureBand()->isVisible(), kWait);
        approvals(checker)->refreshNow();
        settle();
        QCOMPARE(detail->recordId(), id);
        QCOMPARE(detail->record()->head.id, id);
        m_console->sql("alter view console.action_decision_away rename to action_decision");
        m_console->seed().ringDoorbell();
        QTRY_VERIFY_WITH_TIMEOUT(!detail->failureBand()->isVisible(), kWait);
        QCOMPARE(detail->record()->head.id, id);
    }

    // Balances change with every payment: what is read, marked or pressed beside them stays.
    void theReasonStaysWhileBalancesMove()
    {
        const std::string payment = m_console->seed().payment("Completed", "1");
        const QString id = requestReversal(signIn(u"operations1"_s), payment);
        MainWindow* checker = signIn(u"finance1"_s);
        choosesRequest(checker, id);
        RequestDetail* detail = approvals(checker)->detail();
        QPointer<Label> reason;
        for (Label* label : detail->findChildren<Label*>())
            if (label->text() == u"ticket 7781"_s)
                reason = label;
        QVERIFY(reason);
        const QJsonObject before = detail->record()->now;
        m_console->seed().payment("Completed", "2");
        m_console->seed().ringDoorbell();
        QTRY_VERIFY_WITH_TIMEOUT(detail->record()->now != before, kWait);
        QTest::qWait(50);
        QVERIFY(reason);
    }

    void whatChangedSinceTheRequestIsNotApproved()
    {
        const std::string payment = m_console->seed().payment("Completed", "1");
        const QString id = requestReversal(signIn(u"operations1"_s), payment);
        MainWindow* checker = signIn(u"finance1"_s);
        choosesRequest(checker, id);
        RequestDetail* detail = approvals(checker)->detail();
        QTRY_VERIFY_WITH_TIMEOUT(detail->approveButton()->isEnabled(), kWait);
        m_console->sql("update tekil.payment set version = version + 1 where operation_id = '" + payment + "'");
        m_console->seed().ringDoorbell();
        QTRY_VERIFY_WITH_TIMEOUT(detail->changedBand()->isVisible(), kWait);
        QVERIFY(!detail->approveButton()->isEnabled());
        QVERIFY(detail->rejectButton()->isEnabled() && detail->sendBackButton()->isEnabled());
        shootScreens(*checker, u"approvals-changed"_s);
    }

    // The window has not seen the change yet: the database refuses all the same, and its code becomes a sentence.
    void aRefusalIsToldInWords()
    {
        const std::string payment = m_console->seed().payment("Completed", "1");
        const QString id = requestReversal(signIn(u"operations1"_s), payment);
        MainWindow* checker = signIn(u"finance1"_s);
        choosesRequest(checker, id);
        RequestDetail* detail = approvals(checker)->detail();
        QTRY_VERIFY_WITH_TIMEOUT(detail->approveButton()->isEnabled(), kWait);
        checker->session()->setPaused(true);
        m_console->sql("update tekil.payment set version = version + 1 where operation_id = '" + payment + "'");
        QTest::mouseClick(detail->approveButton(), Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(detail->actBand()->isVisible(), kWait);
        QCOMPARE(detail->actBand()->sentence(), u"The record has changed since you opened it."_s);
        QCOMPARE(stateOf(id), std::string("stale"));
        QCOMPARE(count("tekil.refund"), "0");
    }

    void whoeverOnlyReadsSeesTheActsAndWhyTheyAreNotTheirs()
    {
        const std::string payment = m_console->seed().payment("Completed", "1");
        const QString id = requestReversal(signIn(u"operations1"_s), payment);
        for (const auto& [login, why] :
             {std::pair(u"support1"_s,
                        u"Your role (support) is read-only here. The operations or finance role is required."_s),
              std::pair(u"auditor1"_s,
                        u"Your role (auditor) is read-only here. The operations or finance role is required."_s)}) {
            MainWindow* window = signIn(login);
            openPayment(window, payment);
            Button* act = inspector(window)->acts()->button(u"reverse_payment"_s);
            QVERIFY(inspector(window)->acts()->isOffered(u"reverse_payment"_s) && !act->isEnabled());
            QCOMPARE(act->accessibleDescription(), why);
            choosesRequest(window, id);
            RequestDetail* detail = approvals(window)->detail();
            QVERIFY(detail->approveButton()->isVisible() && !detail->approveButton()->isEnabled());
            QVERIFY(detail->footNote().contains(u"cannot approve requests. The finance role is required"_s));
        }
        MainWindow* operations = signIn(u"operations2"_s);
        choosesRequest(operations, id);
        QVERIFY(!approvals(operations)->detail()->approveButton()->isEnabled());
    }

    // Above the limit one approval is not enough, and the second must be another person's.
    void aLargeAmountNeedsTwoDeciders()
    {
        const std::string payment = m_console->seed().payment("Completed", "1", 2'000'000);
        const QString id = requestReversal(signIn(u"operations1"_s), payment);
        MainWindow* first = signIn(u"finance1"_s);
        choosesRequest(first, id);
        RequestDetail* detail = approvals(first)->detail();
        QVERIFY(detail->record()->head.decidersNeeded == 2);
        QTest::mouseClick(detail->approveButton(), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(detail->record()->head.decidersSoFar, 1, kWait);
        QTRY_COMPARE_WITH_TIMEOUT(detail->footNote(), u"You approved this request. It needs another approver."_s,
                                  kWait);
        QVERIFY(!detail->approveButton()->isEnabled());
        QCOMPARE(stateOf(id), std::string("pending"));
        MainWindow* second = signIn(u"finance2"_s);
        choosesRequest(second, id);
        QTest::mouseClick(approvals(second)->detail()->approveButton(), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(stateOf(id), std::string("approved"), kWait);
    }

    void anUnknownPaymentIsResolvedWithEvidenceThatTheOtherPersonOpens()
    {
        const std::string payment = m_console->seed().payment("Unknown", "45982");
        m_console->seed().letSendsPass();
        MainWindow* maker = signIn(u"operations1"_s);
        openPayment(maker, payment);
        QPointer<RequestDialog> dialog = askFor(maker, u"resolve_charged"_s);
        fill(dialog, {});
        QTest::mouseClick(dialog->actButton(), Qt::LeftButton); // no evidence
        QVERIFY(dialog && dialog->isVisible());
        QCOMPARE(count("tekil.action_request"), "0");
        QTemporaryDir files;
        const auto fileOf = [&files](const QString& name, const QByteArray& content) {
            QFile file(files.filePath(name));
            return file.open(QIODevice::WriteOnly) && file.write(content) == content.size() ? file.fileName()
                                                                                            : QString();
        };
        pick(dialog->evidenceKindField(), u"provider_statement"_s);
        dialog->attach(fileOf(u"empty.csv"_s, {}));
        const auto isTold = [&dialog](const QString& note) {
            const auto notes = dialog->findChildren<FieldNote*>();
            return std::any_of(notes.begin(), notes.end(), [&](const FieldNote* one) { return one->text() == note; });
        };
        QTRY_VERIFY_WITH_TIMEOUT(isTold(u"empty.csv is empty."_s), kWait);
        // As large as evidence may be: several pieces on its way back, and nothing that the window waits for.
        QByteArray statement("reference,amount\n");
        while (statement.size() < 10 * 1024 * 1024 - 40)
            statement += "bank-" + QByteArray::number(statement.size()) + ",1000.00\n";
        const QString path = fileOf(u"statement.csv"_s, statement);
        {
            const GuiWatchdog dog;
            dialog->attach(path);
            QTRY_VERIFY_WITH_TIMEOUT(!dialog->isAttaching() && dialog->actButton()->isEnabled(), kWait);
            QVERIFY2(!dog.stalled(), dog.report());
        }
        shootScreens(*dialog, u"request-charged"_s);
        QTRY_VERIFY_WITH_TIMEOUT(dialog->actButton()->isEnabled(), kWait);
        QTest::mouseClick(dialog->actButton(), Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(!dialog || !dialog->isVisible(), kWait);
        const QString id = QString::fromStdString(m_console->sql("select request_id from tekil.action_request"));

        MainWindow* checker = signIn(u"finance1"_s);
        choosesRequest(checker, id);
        RequestDetail* detail = approvals(checker)->detail();
        Desktop desktop;
        QDesktopServices::setUrlHandler(u"file"_s, &desktop, "open");
        Button* open = nullptr;
        for (Button* button : detail->findChildren<Button*>())
            if (button->accessibleName() == u"Open statement.csv"_s)
                open = button;
        QVERIFY(open);
        {
            const GuiWatchdog dog;
            QTest::mouseClick(open, Qt::LeftButton);
            QTRY_VERIFY_WITH_TIMEOUT(!desktop.opened.isEmpty(), kWait);
            QVERIFY2(!dog.stalled(), dog.report());
        }
        QDesktopServices::unsetUrlHandler(u"file"_s);
        QFile back(desktop.opened.toLocalFile());
        QVERIFY(back.open(QIODevice::ReadOnly));
        QVERIFY(back.readAll() == statement);

        QTest::mouseClick(open, Qt::LeftButton); // now without a viewer
        auto* chooser = openDialog<QFileDialog>();
        QVERIFY(chooser);
        QFile saved(path + u".saved"_s);
        Q_EMIT chooser->fileSelected(saved.fileName());
        chooser->close();
        QTRY_VERIFY_WITH_TIMEOUT(saved.exists(), kWait);
        QVERIFY(saved.open(QIODevice::ReadOnly) && saved.readAll() == statement);

        QTest::mouseClick(detail->approveButton(), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(stateOf(id), std::string("approved"), kWait);
        QCOMPARE(m_console->seed().executeActions(), "executed");
        m_console->seed().ringDoorbell();
        QTRY_COMPARE_WITH_TIMEOUT(detail->record()->head.state, RequestState::Executed, kWait);
        QCOMPARE(m_console->sql("select status from tekil.payment where operation_id = '" + payment + "'"),
                 "Completed");
        QCOMPARE(m_console->seed().problems(), std::string());
    }

    void aRefundWithoutAnAnswerIsToldAsUnknownAtTheProvider()
    {
        const std::string payment = m_console->seed().payment("Completed", "1");
        const QString id = requestReversal(signIn(u"operations1"_s), payment);
        MainWindow* checker = signIn(u"finance1"_s);
        choosesRequest(checker, id);
        QTest::mouseClick(approvals(checker)->detail()->approveButton(), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(stateOf(id), std::string("approved"), kWait);
        m_console->seed().executeActions();
        m_console->seed().endRefunds("unknown");
        m_console->seed().ringDoorbell();
        RequestDetail* detail = approvals(checker)->detail();
        QTRY_COMPARE_WITH_TIMEOUT(detail->record()->head.state, RequestState::Unknown, kWait);
        QVERIFY(detail->footNote().contains(u"The funds stay reserved"_s));
    }

    // Whoever asked and whoever approved are told how it ended, whatever page they look at; others are not.
    void howItEndedIsToldToMakerAndChecker()
    {
        const std::string payment = m_console->seed().payment("Completed", "45733", 125'000);
        m_console->seed().runEngine(false);
        MainWindow* maker = signIn(u"operations1"_s);
        const QString id = requestReversal(maker, payment);
        MainWindow* checker = signIn(u"finance1"_s);
        MainWindow* other = signIn(u"finance2"_s);
        choosesRequest(checker, id);
        RequestDetail* detail = approvals(checker)->detail();
        QTRY_VERIFY_WITH_TIMEOUT(detail->approveButton()->isEnabled(), kWait);
        QTest::mouseClick(detail->approveButton(), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(detail->record()->head.state, RequestState::Approved, kWait);
        QVERIFY2(detail->footNote().startsWith(u"Queued since "_s), qPrintable(detail->footNote()));
        checker->showPage(u"payments"_s);
        other->showPage(u"payments"_s);
        QVERIFY(!maker->newsBand()->isVisible() && !checker->newsBand()->isVisible());

        QCOMPARE(m_console->seed().executeActions(), "executing");
        m_console->seed().endRefunds("unknown");
        m_console->seed().ringDoorbell();
        for (MainWindow* window : {maker, checker}) {
            QTRY_VERIFY_WITH_TIMEOUT(window->newsBand()->isVisible(), kWait);
            QCOMPARE(window->newsBand()->sentence(), u"Outcome unknown: refund of 1,250.00 TRY, invoice 45733"_s);
        }
        // Its end takes the place of what was told before.
        m_console->seed().endRefunds("refunded");
        m_console->seed().ringDoorbell();
        QTRY_COMPARE_WITH_TIMEOUT(stateOf(id), std::string("executed"), kWait);
        QTRY_COMPARE_WITH_TIMEOUT(maker->newsBand()->sentence(), u"Executed: refund of 1,250.00 TRY, invoice 45733"_s,
                                  kWait);
        shootScreens(*maker, u"payments-news"_s);
        QTest::mouseClick(maker->newsBand()->showButton(), Qt::LeftButton);
        QCOMPARE(maker->page()->id(), u"approvals"_s);
        QTRY_VERIFY_WITH_TIMEOUT(
            approvals(maker)->detail()->record() && approvals(maker)->detail()->record()->head.id == id, kWait);
        QVERIFY(!maker->newsBand()->isVisible());
        QVERIFY(!other->newsBand()->isVisible());
        // Told once: not again at the next sign-in.
        MainWindow* again = signIn(u"operations1"_s);
        QTRY_VERIFY_WITH_TIMEOUT(approvals(again)->detail(), kWait);
        settle();
        QVERIFY(!again->newsBand()->isVisible());
    }

    void whatElseWasAskedForOfThePaymentIsShownToWhoeverDecides()
    {
        const std::string payment = m_console->seed().payment("Completed", "1", 90'000);
        m_console->seed().approve("finance2",
                                  m_console->seed().request("operations2", "reverse_payment", payment, 30'000));
        m_console->seed().executeActions();
        m_console->seed().endRefunds("refunded");
        const std::string id = m_console->seed().request("operations1", "reverse_payment", payment, 30'000);
        MainWindow* checker = signIn(u"finance1"_s);
        choosesRequest(checker, QString::fromStdString(id));
        QCOMPARE(approvals(checker)->detail()->record()->others.size(), 1);
        QTRY_VERIFY_WITH_TIMEOUT(
            textsUnder(approvals(checker)->detail()).contains(u"Refund, 300.00 TRY, by operations2: Executed"_s),
            kWait);
    }

    // B67: in Turkish "10.50" could be ten and a half or a thousand and fifty: it is refused, and nothing is asked for.
    void whatIsWrittenOutlivesEnterAndALock()
    {
        MainWindow* maker = signIn(u"operations1"_s);
        openPayment(maker, m_console->seed().payment("Completed", "45733", 125'000));
        QPointer<RequestDialog> dialog = askFor(maker, u"reverse_payment"_s);
        fill(dialog, u"400.50"_s);
        QTest::keyClick(dialog->amountField(), Qt::Key_Return);
        QVERIFY(dialog && dialog->isVisible()); // Enter is neither Cancel nor the act
        QCOMPARE(count("tekil.action_request"), "0");
        maker->lock();
        QVERIFY(dialog && !dialog->isVisible());
        SignInPage* door = maker->signInPage();
        door->passwordField()->setText(u"right"_s);
        QTest::mouseClick(door->signInButton(), Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(!maker->isLocked(), kWait);
        QVERIFY(dialog && dialog->isVisible());
        QCOMPARE(dialog->amountField()->text(), u"400.50"_s);
        QCOMPARE(dialog->reasonField()->toPlainText(), u"ticket 7781"_s);
    }

    void anAmountInTheOtherNotationIsRefusedBeforeAnythingIsSent()
    {
        const std::string payment = m_console->seed().payment("Completed", "1", 200'000);
        MainWindow* window = signIn(u"operations1"_s);
        setLanguage(Language::Turkish);
        openPayment(window, payment);
        RequestDialog* dialog = askFor(window, u"reverse_payment"_s);
        pick(dialog->reasonCodeField(), u"customer_request"_s);
        QTest::keyClicks(dialog->reasonField(), u"ticket"_s);
        const auto type = [dialog](const QString& text) {
            dialog->amountField()->selectAll();
            QTest::keyClicks(dialog->amountField(), text);
        };
        for (const QString& wrong : {u"10.50"_s, u"1,000.50"_s, u"1,000"_s}) {
            type(wrong);
            QCOMPARE(dialog->amountRow()->note()->kind(), FieldNote::Kind::Wrong);
            QTest::qWait(600);
            QVERIFY2(!dialog->actButton()->isEnabled(), qPrintable(wrong));
        }
        type(u"1.000,50"_s);
        QCOMPARE(dialog->amountRow()->note()->text(), u"1.000,50 TRY: bin lira elli kuruş"_s);
        QTRY_VERIFY_WITH_TIMEOUT(dialog->actButton()->isEnabled(), kWait);
        QTest::mouseClick(dialog->actButton(), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(m_console->sql("select amount_minor from tekil.action_request"), "100050", kWait);
    }

    void everyRefusalOfTheDatabaseHasASentence()
    {
        QStringList codes;
        for (std::size_t i = kDoneCodes; i < kActionCodes.size(); ++i)
            codes << QString::fromUtf8(kActionCodes.at(i).data(), static_cast<qsizetype>(kActionCodes.at(i).size()));
        QCOMPARE(knownRefusals(), codes);
        const QString all = QString::fromStdString(
            m_console->sql("select string_agg(code, ',') from tekil.action_code"));
        for (const QString& code : all.split(u','))
            if (code != u"done"_s && code != u"one_more_decider"_s)
                QVERIFY2(!refusalWords(code, {}).sentence.startsWith(u"The action was refused"_s), qPrintable(code));
    }
};

TEKIL_TEST(ApprovalsTest)

#include "approvals_test.moc"
