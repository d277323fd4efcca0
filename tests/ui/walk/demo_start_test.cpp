// A visitor's first minutes in the running demo: Start here, and Try a payment.
#include "tests/support/test_main.h"
#include "tests/support/ui_console.h"
#include "tests/support/ui_setup.h"
#include "tests/ui/walk/confined_demo.h"
#include "tests/ui/walk/operators.h"
#include "ui/pages/inbox/approvals/request_detail.h"
#include "ui/pages/overview/demo_jobs.h"
#include "ui/records/history/key_history_view.h"
#include "ui/shell/appearance.h"
#include "ui/shell/demo_menu.h"
#include "ui/shell/setup/try_payment.h"
#include "ui/toolkit/widgets/inputs/form_dialog.h"

#include <QMenu>
#include <QTreeWidget>

using namespace tekil::test;
using namespace tekil::ui;
using namespace Qt::Literals::StringLiterals;

class DemoStartTest : public QObject {
    Q_OBJECT

    QString sql(const QString& text) const { return QString::fromStdString(m_demo->sql(text.toStdString())); }

    void startJob(int index, const QString& login) const
    {
        m_window->showPage(u"overview"_s);
        click(m_window->findChild<overview::DemoJobs*>()->findChildren<Button*>().at(index));
        QTRY_VERIFY(m_window->session() && m_window->session()->facts().login == login);
        QTRY_VERIFY(!m_window->page()->place().record.isEmpty());
    }

    TryPayment* tryPayment() const
    {
        m_window->findChild<DemoMenu*>()->menu()->actions().last()->trigger();
        return openDialog<FormDialog>()->findChild<TryPayment*>();
    }
    // "1 201 Completed" for each row.
    static QStringList responsesIn(const TryPayment* payment)
    {
        QStringList rows;
        const auto* list = payment->findChild<QTreeWidget*>(u"responses"_s);
        for (int row = 0; row < list->topLevelItemCount(); ++row)
            rows << list->topLevelItem(row)->text(2) + u' ' + list->topLevelItem(row)->text(1);
        return rows;
    }
    static void press(const TryPayment* payment, const QString& id) { click(payment->findChild<Button*>(id)); }
    QString attemptsOf(const TryPayment* payment) const
    {
        return sql(u"select count(*) from tekil.provider_attempt a join tekil.payment p using (operation_id) where "
                   "p.invoice_id = (select invoice_id from tekil.payment where operation_id = '%1')"_s.arg(
                       payment->paymentId()));
    }

    std::unique_ptr<walk::ConfinedDemo> m_demo;
    std::unique_ptr<MainWindow> m_window;

private Q_SLOTS:
    void initTestCase()
    {
        m_demo = std::make_unique<walk::ConfinedDemo>();
        applyAppearance(Language::English);
        m_window = std::make_unique<MainWindow>(m_demo->place(), QString(), m_demo->engine(), allPages());
        m_window->setAttribute(Qt::WA_DeleteOnClose, false);
        m_window->setKeyHistoryMaker(makeKeyHistory);
        m_window->show();
        walk::signInAs(m_window.get(), u"operations"_s);
    }
    void cleanup() { qDeleteAll(m_window->findChildren<FormDialog*>()); }
    void cleanupTestCase()
    {
        m_window.reset();
        m_demo.reset();
    }

    void aRefundOpensForFinanceWhoCanApproveIt()
    {
        startJob(1, u"finance1"_s);
        QCOMPARE(m_window->page()->id(), u"approvals"_s);
        const actions::RequestDetail* detail = WholeConsole::approvals(m_window.get())->detail();
        QTRY_VERIFY(detail->approveButton()->isVisible() && detail->approveButton()->isEnabled());
        QCOMPARE(sql(u"select kind from tekil.action_request where request_id = '%1'"_s.arg(detail->record()->head.id)),
                 u"reverse_payment"_s);
    }

    void aKeysHistoryOpensForSupport()
    {
        startJob(2, u"support1"_s);
        QCOMPARE(m_window->page()->id(), u"record"_s);
        QCOMPARE(m_window->page()->place().record,
                 sql(u"select operation_id from tekil.payment where invoice_id = '45982'"_s));
    }

    void anUnknownPaymentOpensForOperations()
    {
        startJob(0, u"operations1"_s);
        QCOMPARE(m_window->page()->id(), u"unknown"_s);
        const auto* list = static_cast<ListPage*>(m_window->page());
        const QString id = sql(u"select operation_id from tekil.payment where invoice_id = '45973'"_s);
        QCOMPARE(list->place().record, id);
        QTRY_VERIFY(list->model()->rowOf(id) >= 0 && !list->table()->isSelectionAway());
        const auto* inspector = m_window->page()->inspector();
        QTRY_VERIFY2(inspector->isVisible() && textsUnder(inspector).contains(u"45973"_s),
                     qPrintable(textsUnder(inspector)));
    }

    void theTestPaymentNeverUsesAnotherProvider()
    {
        const QString useAsDefault
            = u"update tekil.merchant set default_provider_id = (select provider_id from tekil.provider where name = '%1') where name = 'shop'"_s;
        sql(u"insert into tekil.merchant_provider (provider_id, merchant_id) select default_provider_id, merchant_id "
            "from tekil.merchant where name = 'shop' on conflict do nothing"_s);
        sql(useAsDefault.arg(u"oldbank"_s));
        const TryPayment* payment = tryPayment();
        press(payment, u"retry"_s);
        QTRY_VERIFY(!payment->paymentId().isEmpty());
        sql(useAsDefault.arg(u"bank"_s));
        QCOMPARE(sql(u"select provider from console.record where record_id = '%1'"_s.arg(payment->paymentId())),
                 u"bank"_s);
    }

    void aRetryIsReplayedAndAChangedAmountIsRefused()
    {
        const TryPayment* payment = tryPayment();
        const auto* history = payment->findChild<history::KeyHistoryView*>();
        press(payment, u"retry"_s);
        QTRY_COMPARE(responsesIn(payment), QStringList({u"1 201 Completed"_s, u"1 201 replayed"_s}));
        QTRY_VERIFY(history->isVisible() && !history->steps().isEmpty());
        const qsizetype steps = history->steps().size();
        press(payment, u"changeAmount"_s);
        QTRY_COMPARE(responsesIn(payment).last(), u"1 422 other payload"_s);
        QTRY_VERIFY(history->steps().size() > steps);
        QCOMPARE(attemptsOf(payment), u"1"_s);

        const QString id = payment->paymentId();
        press(payment, u"openRecord"_s);
        QCOMPARE(m_window->page()->place().record, id);
    }

    void aHundredRequestsMakeOnePayment()
    {
        const TryPayment* payment = tryPayment();
        press(payment, u"sendMany"_s);
        QTRY_VERIFY(!responsesIn(payment).isEmpty());
        const QStringList rows = responsesIn(payment);
        QCOMPARE(rows.front(), u"1 201 Completed"_s);
        int stopped = 0;
        for (const QString& row : rows.mid(1)) {
            QVERIFY2(row.endsWith(u"409 in progress") || row.endsWith(u"201 replayed"), qPrintable(row));
            stopped += row.section(u' ', 0, 0).toInt();
        }
        QCOMPARE(stopped, 99);
        QCOMPARE(attemptsOf(payment), u"1"_s);
    }

    void aLostResponseIsResolvedByAnInquiry()
    {
        const TryPayment* payment = tryPayment();
        press(payment, u"loseResponse"_s);
        QTRY_COMPARE(responsesIn(payment), QStringList({u"1 202 Unknown"_s, u"1 200 Completed"_s}));
        QCOMPARE(
            sql(u"select string_agg(kind, ' ' order by event_id) from tekil.key_event where operation_id = '%1'"_s.arg(
                payment->paymentId())),
            u"no_answer inquiry"_s);
    }

    void twoOfFourRacingPaymentsComplete()
    {
        const TryPayment* payment = tryPayment();
        press(payment, u"race"_s);
        QTRY_COMPARE(responsesIn(payment), QStringList({u"2 201 Completed"_s, u"2 402 insufficient funds"_s}));
        QCOMPARE(sql(u"select b.available_minor from tekil.account_balance b join tekil.payment p using (account_id) "
                     "where p.operation_id = '%1'"_s.arg(payment->paymentId())),
                 u"0"_s);
    }
};

TEKIL_TEST(DemoStartTest)
#include "demo_start_test.moc"
