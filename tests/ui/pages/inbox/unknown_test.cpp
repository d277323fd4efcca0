// The desk of unknown payments: what waits, for how long, why; and the work on it, one payment or a whole outage.
#include "tests/support/staged_seed.h"
#include "tests/support/test_main.h"
#include "tests/support/ui_application.h"
#include "tests/support/ui_console.h"
#include "tests/support/ui_screens.h"
#include "tests/support/ui_watchdog.h"
#include "ui/pages/inbox/approvals/approvals_page.h"
#include "ui/pages/inbox/approvals/request_detail.h"
#include "ui/pages/inbox/unknown/cause_list.h"
#include "ui/pages/transactions/payments/payments_page.h"
#include "ui/records/actions/bulk_view.h"
#include "ui/records/actions/request_dialog.h"
#include "ui/records/assignments/work_dialogs.h"
#include "ui/records/payments/payment_inspector.h"
#include "ui/shell/appearance.h"
#include "ui/toolkit/lists/saved_views.h"
#include "ui/toolkit/widgets/inputs/action_bar.h"
#include "ui/toolkit/widgets/inputs/field.h"
#include "ui/toolkit/widgets/tables/record_table.h"
#include "ui/toolkit/widgets/tables/record_view.h"
#include "ui/toolkit/widgets/tables/table_notice.h"

#include <QComboBox>
#include <QMenu>
#include <QPlainTextEdit>
#include <QProgressBar>
#include <QSettings>
#include <QSignalSpy>
#include <QTest>

using namespace tekil;
using namespace tekil::test;
using namespace tekil::ui;
using namespace tekil::ui::inbox;
using namespace tekil::ui::recovery;
using namespace Qt::Literals::StringLiterals;

class UnknownTest : public ConsoleTest {
    Q_OBJECT

    UnknownPage* page() const { return WholeConsole::unknown(m_window); }
    QString subjects() const { return page()->acts()->findChild<Label*>()->text(); }
    void signIn(const QString& login = u"operations1"_s)
    {
        m_window = m_console->signInAt(u"unknown"_s, login);
        QTRY_VERIFY_WITH_TIMEOUT(page()->model()->status().kind == RecordStatus::Kind::Ready, kWait);
        QTRY_VERIFY_WITH_TIMEOUT(page()->summary().isRead, kWait);
    }
    std::string unknown(const std::string& invoice, std::int64_t amountMinor, const std::string& ago)
    {
        const std::string id = m_console->seed().payment("Unknown", invoice, amountMinor);
        m_console->sql("update tekil.idempotency_record set created_at = clock_timestamp() - interval '" + ago
                       + "', locked_until = clock_timestamp() + interval '1 h' where operation_id = '" + id + "'");
        return id;
    }
    // An outage of four, and two that stand alone.
    void seedAnOutage()
    {
        unknown("1", 214'000, "18 min");
        unknown("2", 38'990, "17 min");
        unknown("3", 121'000, "16 min");
        unknown("4", 100'000, "14 min");
        unknown("5", 254'100, "27 h");
        unknown("6", 89'900, "1 min");
        m_console->sql("update tekil.payment set unknown_reason = 'unreadable_answer' where invoice_id = '6'");
        m_console->seed().letSendsPass();
    }
    // More payments of the same outage than anybody would make one by one; the last one `ago`.
    void growOutage(int payments, const std::string& ago)
    {
        m_console->sql(
            "with made as (insert into tekil.payment (operation_id, merchant_id, idempotency_key, account_id,"
            " collection_account_id, provider_id, payment_type, invoice_id, invoice_is_number, amount_minor, currency,"
            " status, unknown_reason, created_at, updated_at) select gen_random_uuid(), 1, 'k' || gen_random_uuid(), "
            "101,"
            " p.collection_account_id, 1, 'sale', 'x' || i, false, 100, 'TRY', 'Unknown', 'no_answer',"
            " clock_timestamp() - interval '"
            + ago + "' - (i - 1) * interval '1 s', clock_timestamp() from generate_series(1, "
            + std::to_string(payments)
            + ") i, (select collection_account_id from tekil.payment limit 1) p returning *)"
              " insert into tekil.idempotency_record (merchant_id, idempotency_key, operation_id, hash_version,"
              " request_hash, status, account_id, provider_id, payment_type, invoice_id, invoice_is_number,"
              " amount_minor, currency, locked_until, lease_epoch, created_at, expires_at) select m.merchant_id,"
              " m.idempotency_key, m.operation_id, 1, sha256('x'), 'Unknown', 101, 1, 'sale', m.invoice_id, false, 100,"
              " 'TRY', clock_timestamp() + interval '1 h', 1, m.created_at, m.created_at + interval '1 day' from made "
              "m");
    }
    void seedUnknownRefund(const std::string& invoice) const
    {
        PaymentSeed& seed = m_console->seed();
        seed.approve("finance1",
                     seed.request("operations2", "reverse_payment", seed.payment("Completed", invoice), 400));
        seed.executeActions();
        seed.endRefunds("unknown");
    }
    QStringList invoices() const
    {
        QStringList all;
        for (int row = 0; row < page()->model()->rowCount(); ++row)
            all << page()->model()->raw(row, page()->model()->columnOf(u"invoice"_s)).toString();
        return all;
    }
    void choose(const QString& order)
    {
        QMenu* menu = page()->orderButton()->menu();
        Q_EMIT menu->aboutToShow();
        for (QAction* action : menu->actions())
            if (action->text() == order)
                return action->trigger();
        QFAIL(qPrintable(order));
    }
    void filter(const QString& words)
    {
        Field* field = page()->filterBar()->field();
        field->setFocus();
        field->clear();
        QTest::keyClicks(field, words);
        QTest::keyClick(field, Qt::Key_Return);
    }
    void press(const QString& act) { QTest::mouseClick(page()->acts()->button(act), Qt::LeftButton); }
    std::string takes() const
    {
        return m_console->sql(
            "select coalesce(string_agg(p.invoice_id || ' ' || o.login, ',' order by p.invoice_id), '')"
            " from tekil.desk_take t join tekil.operator o on o.operator_id = t.operator_id"
            " join tekil.payment p on p.operation_id::text = t.object_id");
    }
    static void fillInAndSend(const QPointer<actions::RequestDialog>& dialog)
    {
        QTRY_VERIFY_WITH_TIMEOUT(dialog->reasonCodeField()->count() > 1 && dialog->evidenceKindField()->count() > 1,
                                 kWait);
        dialog->reasonCodeField()->setCurrentIndex(dialog->reasonCodeField()->findData(u"provider_answer"_s));
        dialog->evidenceKindField()->setCurrentIndex(dialog->evidenceKindField()->findData(u"provider_statement"_s));
        QTest::keyClicks(dialog->reasonField(), u"letter 12"_s);
        QTRY_VERIFY_WITH_TIMEOUT(dialog->actButton()->isEnabled(), kWait);
        QTest::mouseClick(dialog->actButton(), Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(!dialog || !dialog->isVisible(), kWait);
    }
    QAbstractButton* causeRow(int i) const { return page()->causes()->rowOf(page()->summary().causes.at(i).key()); }

private Q_SLOTS:
    void theOldestStandsFirstWithTheMoneyAtRiskAndItsAges()
    {
        seedAnOutage();
        signIn();
        QCOMPARE(m_window->page()->id(), u"unknown"_s);
        QTRY_COMPARE_WITH_TIMEOUT(page()->model()->rowCount(), 6, kWait);
        QTRY_COMPARE_WITH_TIMEOUT(page()->summary().all.items, 6, kWait);
        const int invoice = page()->model()->columnOf(u"invoice"_s);
        QCOMPARE(page()->model()->index(0, invoice).data().toString(), u"5"_s);
        const InboxSummary& reading = page()->summary();
        QCOMPARE(reading.all.money.amounts(), (QVector<Amount>{{817'990, 2, u"TRY"_s}}));
        QCOMPARE(reading.ages.at(0).items, 1);
        QCOMPARE(reading.ages.at(1).items, 4);
        QCOMPARE(reading.ages.at(4).money.amounts(), (QVector<Amount>{{254'100, 2, u"TRY"_s}}));
        QTRY_COMPARE_WITH_TIMEOUT(m_window->rail()->badge(u"unknown"_s), 6, kWait);
        page()->table()->select(page()->model()->recordId(1));
        settle();
        shootScreens(*m_window, u"unknown"_s);
        m_window->resize(1280, 720);
        shootScreens(*m_window, u"unknown-1280x720"_s);
    }

    void oneOutageIsOneCauseAndNarrowsTheList()
    {
        seedAnOutage();
        signIn();
        QTRY_COMPARE_WITH_TIMEOUT(page()->summary().causes.size(), 1, kWait);
        QCOMPARE(page()->summary().causes.front().sums.items, 4);
        QCOMPARE(page()->summary().singleIds.size(), 2);
        QTest::mouseClick(causeRow(0), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(page()->model()->rowCount(), 4, kWait);
        QTest::mouseClick(page()->causes()->rowOf(CauseList::kSingles), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(page()->model()->rowCount(), 2, kWait);
        QTest::mouseClick(page()->causes()->rowOf(CauseList::kSingles), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(page()->model()->rowCount(), 6, kWait);
        QTest::mouseClick(page()->ages()->chip(u"4"_s), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(page()->model()->rowCount(), 1, kWait);
        QTest::mouseClick(page()->ages()->chip(u"2"_s), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(page()->findChild<TableNotice*>()->what(), u"No items match."_s, kWait);
    }

    void aChosenCauseStaysVisibleAfterItsLastPaymentResolves()
    {
        unknown("1", 214'000, "18 min");
        unknown("2", 38'990, "17 min");
        const std::string single = unknown("3", 254'100, "27 h");
        signIn();
        QTest::mouseClick(page()->causes()->rowOf(CauseList::kSingles), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(page()->model()->rowCount(), 1, kWait);
        m_console->seed().finish(single, "captured");
        m_console->seed().ringDoorbell();
        QTRY_VERIFY_WITH_TIMEOUT(page()->summary().singles.items == 0 && page()->model()->rowCount() == 0, kWait);
        QAbstractButton* row = page()->causes()->rowOf(CauseList::kSingles);
        QVERIFY(row && row->isVisible() && row->isChecked());
        shootScreens(*m_window, u"unknown-empty-cause"_s);
        QTest::mouseClick(row, Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(page()->model()->rowCount(), 2, kWait);
        QVERIFY(!page()->causes()->rowOf(CauseList::kSingles));
    }

    // What is listed, what is counted and what is taken are one thing, while the outage goes on and with an age chosen.
    void anOutageThatGrowsStaysChosenWhole()
    {
        seedAnOutage();
        signIn();
        QTRY_COMPARE_WITH_TIMEOUT(page()->summary().causes.size(), 1, kWait);
        QTest::mouseClick(causeRow(0), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(subjects(), u"4 with the same cause"_s, kWait);
        const QPointer<QAbstractButton> row = causeRow(0);
        growOutage(40, "10 min");
        m_console->seed().ringDoorbell();
        QTRY_COMPARE_WITH_TIMEOUT(page()->model()->rowCount(), 44, kWait);
        QTRY_COMPARE_WITH_TIMEOUT(subjects(), u"44 with the same cause"_s, kWait);
        QVERIFY(row); // whoever presses it meanwhile has pressed it
        growOutage(3, "2 min");
        m_console->seed().ringDoorbell();
        QTRY_COMPARE_WITH_TIMEOUT(page()->model()->rowCount(), 47, kWait);
        QTest::mouseClick(page()->ages()->chip(u"1"_s), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(subjects(), u"44 with the same cause"_s, kWait);
        QCOMPARE(page()->model()->rowCount(), 44);
        press(u"take"_s);
        QTRY_COMPARE_WITH_TIMEOUT(page()->resultBand()->sentence(), u"44 assigned to you."_s, kWait);
        QCOMPARE(m_console->sql("select count(*) from tekil.desk_take"), "44");
    }

    // A selected payment that ends by itself is not the reader's word for all of its outage.
    void whatLeavesTheSelectionLeavesNobodyTheWholeOutage()
    {
        seedAnOutage();
        signIn();
        QTRY_COMPARE_WITH_TIMEOUT(page()->summary().causes.size(), 1, kWait);
        QTest::mouseClick(causeRow(0), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(invoices(), (QStringList{u"1"_s, u"2"_s, u"3"_s, u"4"_s}), kWait);
        page()->table()->select(page()->model()->recordId(1));
        m_console->seed().finish(m_console->sql("select operation_id from tekil.payment where invoice_id = '2'"),
                                 "declined");
        m_console->seed().ringDoorbell();
        QTRY_COMPARE_WITH_TIMEOUT(invoices(), (QStringList{u"1"_s, u"3"_s, u"4"_s}), kWait);
        QTest::keyClick(page()->table()->mainView(), Qt::Key_T);
        settle();
        QCOMPARE(takes(), std::string());
        QTRY_COMPARE_WITH_TIMEOUT(page()->acts()->button(u"take"_s)->accessibleDescription(),
                                  u"The selected items are no longer listed."_s, kWait);
        QTest::keyClick(page()->table()->mainView(), Qt::Key_N);
        QCOMPARE(page()->table()->currentId(), page()->model()->recordId(1));
        QTest::mouseClick(causeRow(0), Qt::LeftButton);
        QTest::mouseClick(causeRow(0), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(subjects(), u"3 with the same cause"_s, kWait);
    }

    void theListIsNarrowedByWordsAndSortedByMoneyAndAge()
    {
        seedAnOutage();
        signIn();
        QTRY_COMPARE_WITH_TIMEOUT(invoices(), (QStringList{u"5"_s, u"1"_s, u"2"_s, u"3"_s, u"4"_s, u"6"_s}), kWait);
        choose(u"Largest first"_s);
        QTRY_COMPARE_WITH_TIMEOUT(invoices(), (QStringList{u"5"_s, u"1"_s, u"3"_s, u"4"_s, u"6"_s, u"2"_s}), kWait);
        choose(u"Highest amount × age first"_s);
        QTRY_COMPARE_WITH_TIMEOUT(invoices(), (QStringList{u"5"_s, u"1"_s, u"3"_s, u"4"_s, u"2"_s, u"6"_s}), kWait);
        QCOMPARE(page()->orderButton()->text(), u"Highest amount × age first"_s);
        filter(u"amount>1000 provider:bank"_s);
        QTRY_COMPARE_WITH_TIMEOUT(invoices(), (QStringList{u"5"_s, u"1"_s, u"3"_s}), kWait);
        filter(u"customer:C-1"_s);
        QCOMPARE(page()->filterBar()->field()->error(), u"“customer” is not a field. (character 1)"_s);
        saveView(u"unknown"_s, u"operations1"_s,
                 {u"Small"_s, u"amount<900"_s, kByAmount, Qt::AscendingOrder, page()->table()->chosenColumns()});
        Q_EMIT page()->filterBar()->views()->chosen(savedViews(u"unknown"_s, u"operations1"_s).front());
        QTRY_COMPARE_WITH_TIMEOUT(invoices(), (QStringList{u"2"_s, u"6"_s}), kWait);
        signIn(); // and the next day begins as this one ended
        QTRY_COMPARE_WITH_TIMEOUT(page()->filterBar()->filter(), u"amount<900"_s, kWait);
        QTRY_COMPARE_WITH_TIMEOUT(invoices(), (QStringList{u"2"_s, u"6"_s}), kWait);
        filter({});
        QTRY_COMPARE_WITH_TIMEOUT(page()->model()->rowCount(), 6, kWait);
    }

    // "created:today..06.03.2026", left open past midnight.
    void aFilterWhoseDayHasPassedIsToldAndEndsNothing()
    {
        signIn();
        InboxSource source(m_window->session());
        QString said;
        connect(&source, &PageSource::pageFailed, this, [&said](const PageFailure& failure) { said = failure.what; });
        source.narrow({{}, {}, {}, u"created:today..2020-03-06"_s});
        source.request({1, {{}, kByTime, Qt::AscendingOrder}, PageRequest::Place::Head, {}, 10});
        QTRY_COMPARE_WITH_TIMEOUT(said, u"The filter is not valid."_s, kWait);
        QVERIFY(!source.idsQuery(10));
    }

    // Each field of the filter has its place in the statement.
    void everyFieldThatIsOfferedNarrows()
    {
        seedAnOutage();
        signIn();
        const QString id = QString::fromStdString(
            m_console->sql("select operation_id from tekil.payment where invoice_id = '3'"));
        for (const QString& words :
             {u"invoice:3"_s, u"invoice:3*"_s, u"key:shop-3"_s, u"key:shop-3*"_s, u"3"_s, id, u"id:"_s + id,
              u"amount:1210"_s, u"amount>=1210 amount<=1210"_s, u"amount>1209.99 amount<1210.01"_s,
              u"merchant:market provider:bank currency:try created:yesterday..today invoice:3"_s}) {
            filter(words);
            QCOMPARE(page()->filterBar()->field()->error(), QString());
            QTRY_VERIFY2_WITH_TIMEOUT(invoices() == QStringList{u"3"_s}, qPrintable(words), kWait);
        }
    }

    void theSelectionsSumIsExactInEachCurrency()
    {
        seedAnOutage();
        signIn();
        QTRY_COMPARE_WITH_TIMEOUT(page()->model()->rowCount(), 6, kWait);
        page()->table()->mainView()->selectAll();
        QTRY_VERIFY_WITH_TIMEOUT(textsUnder(page()->acts()).contains(u"6 selected"_s), kWait);
        QVERIFY(page()->statusParts().contains(u"6 selected: 8,179.90 TRY"_s));
    }

    void whatCannotBeAskedForTwiceSaysSo()
    {
        seedAnOutage();
        const std::string id = m_console->sql("select operation_id from tekil.payment where invoice_id = '1'");
        m_console->seed().request("operations2", "resolve_not_charged", id);
        signIn();
        QTRY_COMPARE_WITH_TIMEOUT(page()->model()->rowCount(), 6, kWait);
        page()->table()->select(QString::fromStdString(id));
        QTRY_VERIFY_WITH_TIMEOUT(recordIn(m_window)->record(), kWait);
        const Button* resolve = recordIn(m_window)->acts()->button(u"resolve"_s);
        QVERIFY(resolve->isVisible());
        QVERIFY(!resolve->isEnabled());
        QCOMPARE(resolve->accessibleDescription(), u"A request is already pending approval."_s);
    }

    void aRecordsOwnWindowLeadsToItsRequest()
    {
        seedAnOutage();
        const std::string id = m_console->sql("select operation_id from tekil.payment where invoice_id = '1'");
        const std::string request = m_console->seed().request("operations2", "resolve_not_charged", id);
        signIn();
        QTRY_COMPARE_WITH_TIMEOUT(page()->model()->rowCount(), 6, kWait);
        page()->table()->select(QString::fromStdString(id));
        QTest::keyClick(page()->table()->mainView(), Qt::Key_Return, Qt::ControlModifier);
        auto* window = openDialog<payments::PaymentInspector>();
        QVERIFY(window);
        QTRY_VERIFY_WITH_TIMEOUT(window->pendingBand()->isVisible(), kWait);
        QTest::mouseClick(window->pendingBand()->findChild<Button*>(), Qt::LeftButton);
        QCOMPARE(m_window->page()->id(), u"approvals"_s);
        const auto* approvals = static_cast<actions::ApprovalsPage*>(m_window->page());
        QCOMPARE(approvals->detail()->recordId(), QString::fromStdString(request));
        delete window;
    }

    void aCauseThatCannotBeReadIsNotTakenAndSaysSo()
    {
        seedAnOutage();
        signIn();
        QTRY_COMPARE_WITH_TIMEOUT(page()->summary().causes.size(), 1, kWait);
        QTest::mouseClick(causeRow(0), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(subjects(), u"4 with the same cause"_s, kWait);
        m_console->sql("alter view console.inbox rename to inbox_away");
        press(u"take"_s);
        QTRY_COMPARE_WITH_TIMEOUT(page()->resultBand()->sentence(),
                                  u"Nothing was changed. The database query failed."_s, kWait);
        QCOMPARE(takes(), std::string());
    }

    void aWholeOutageIsTakenAndWhatSomebodyElseHasIsTold()
    {
        seedAnOutage();
        m_console->sql("insert into tekil.desk_take (kind, object_id, operator_id, at) select 'payment',"
                       " p.operation_id::text, o.operator_id, clock_timestamp() from tekil.payment p, tekil.operator o"
                       " where p.invoice_id = '3' and o.login = 'operations2'");
        signIn();
        QTRY_COMPARE_WITH_TIMEOUT(page()->summary().causes.size(), 1, kWait);
        QTest::mouseClick(causeRow(0), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(subjects(), u"4 with the same cause"_s, kWait);
        press(u"take"_s);
        QTRY_COMPARE_WITH_TIMEOUT(takes(), "1 operations1,2 operations1,3 operations2,4 operations1", kWait);
        QTRY_COMPARE_WITH_TIMEOUT(page()->resultBand()->sentence(), u"3 assigned to you."_s, kWait);
        QCOMPARE(page()->resultBand()->accessibleDescription(),
                 u"1 skipped: Assigned to operations2. Ask operations2 to reassign it."_s);
        // One act, one id; each payment has its own line in the log.
        QCOMPARE(m_console->sql("select count(*) from tekil.client_action"), "1");
        QCOMPARE(m_console->sql("select count(*) from tekil.audit_log where act = 'desk.take'"), "4");
    }

    // What a person has taken and left behind at the end of the shift is marked, until they are back.
    void whatASignedOutPersonHasIsMarked()
    {
        seedAnOutage();
        m_console->sql("insert into tekil.desk_take (kind, object_id, operator_id, at) select 'payment',"
                       " p.operation_id::text, o.operator_id, clock_timestamp() from tekil.payment p, tekil.operator o"
                       " where p.invoice_id = '5' and o.login = 'operations2'");
        signIn();
        const int with = page()->model()->columnOf(u"with"_s);
        QTRY_COMPARE_WITH_TIMEOUT(page()->model()->rowCount(), 6, kWait);
        QCOMPARE(page()->model()->index(0, with).data().toString(), u"operations2, away"_s);
        const QPointer<MainWindow> other = m_console->signIn(u"operations2"_s);
        m_console->seed().ringDoorbell();
        QTRY_COMPARE_WITH_TIMEOUT(page()->model()->index(0, with).data().toString(), u"operations2"_s, kWait);
        delete other;
    }

    // Without an engine that asks, an act is done and waits: it says so, and since when.
    void whatNoEngineAsksAboutIsQueuedAndSaysSinceWhen()
    {
        seedAnOutage();
        m_console->seed().runEngine(false);
        signIn();
        QTRY_COMPARE_WITH_TIMEOUT(page()->model()->rowCount(), 6, kWait);
        page()->table()->select(page()->model()->recordId(0));
        QTRY_VERIFY_WITH_TIMEOUT(page()->acts()->button(u"ask"_s)->isEnabled(), kWait);
        press(u"ask"_s);
        QTRY_VERIFY_WITH_TIMEOUT(page()->resultBand()->isVisible(), kWait);
        QVERIFY2(page()->resultBand()->sentence().startsWith(u"1 queued since "_s),
                 qPrintable(page()->resultBand()->sentence()));
        const int again = page()->model()->columnOf(u"again"_s);
        const auto shown = [&] { return page()->model()->index(0, again).data().toString(); };
        QTRY_VERIFY_WITH_TIMEOUT(shown().startsWith(u"Queued since "_s), kWait);
        m_console->seed().runEngine(true);
        m_console->seed().ringDoorbell();
        QTRY_COMPARE_WITH_TIMEOUT(shown(), u"Due now"_s, kWait);
    }

    void anEngineThatStoppedAfterThePageLoadedIsReported()
    {
        seedAnOutage();
        m_console->seed().runEngine(true);
        signIn();
        page()->table()->select(page()->model()->recordId(0));
        QTRY_VERIFY_WITH_TIMEOUT(page()->acts()->button(u"ask"_s)->isEnabled(), kWait);
        m_console->seed().runEngine(false);
        press(u"ask"_s);
        QTRY_VERIFY_WITH_TIMEOUT(page()->resultBand()->isVisible(), kWait);
        QVERIFY2(page()->resultBand()->sentence().startsWith(u"1 queued since "_s),
                 qPrintable(page()->resultBand()->sentence()));
    }

    // The inspector says what was tried, and what people have written down.
    void theRecordSaysWhatWasTriedAndWhatWasNoted()
    {
        seedAnOutage();
        m_console->seed().runEngine(true);
        const std::string id = m_console->sql("select operation_id from tekil.payment where invoice_id = '5'");
        m_console->sql("update tekil.idempotency_record set recovery_tries = 4 where operation_id = '" + id + "'");
        m_console->sql("insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, facts) select"
                       " merchant_id, idempotency_key, operation_id, 'inquiry', '{\"proof\":\"unknown\",\"code\":"
                       "\"pending\"}' from tekil.payment where invoice_id = '5'");
        m_console->sql("insert into tekil.desk_note (kind, object_id, note, operator_id, at) select 'payment', '" + id
                       + "', 'bank answers tomorrow', operator_id, clock_timestamp() from tekil.operator where login ="
                         " 'operations2'");
        signIn();
        QTRY_COMPARE_WITH_TIMEOUT(page()->model()->rowCount(), 6, kWait);
        page()->table()->select(page()->model()->recordId(0));
        const auto* inspector = static_cast<payments::PaymentInspector*>(page()->inspector());
        QTRY_VERIFY_WITH_TIMEOUT(inspector->record() && inspector->record()->standing, kWait);
        for (const QString& said : {u"1 attempt, 4 status inquiries"_s, u": Pending at the provider"_s,
                                    u"bank answers tomorrow"_s, u"operations2, "_s})
            QTRY_VERIFY2_WITH_TIMEOUT(textsUnder(inspector).contains(said), qPrintable(said), kWait);
    }

    void aWholeOutageIsAskedForAtOnce()
    {
        seedAnOutage();
        signIn();
        QTRY_COMPARE_WITH_TIMEOUT(page()->summary().causes.size(), 1, kWait);
        QTest::mouseClick(causeRow(0), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(subjects(), u"4 with the same cause"_s, kWait);
        press(u"ask"_s);
        QTRY_COMPARE_WITH_TIMEOUT(m_console->sql("select count(*) from tekil.ask_now"), "4", kWait);
        QCOMPARE(m_console->sql("select count(*) from tekil.idempotency_record where status = 'Unknown'"
                                " and locked_until <= clock_timestamp()"),
                 "4");
        QCOMPARE(m_console->sql("select count(distinct at) from tekil.ask_now"), "1"); // of the person's minute
    }

    // By keys alone: next, take, note; give back and hand over.
    void theDayGoesByKeys()
    {
        seedAnOutage();
        signIn();
        QTRY_COMPARE_WITH_TIMEOUT(page()->model()->rowCount(), 6, kWait);
        QTest::keyClick(page()->table()->mainView(), Qt::Key_N);
        QCOMPARE(page()->table()->currentId(), page()->model()->recordId(0));
        QTest::keyClick(page()->table()->mainView(), Qt::Key_N);
        QCOMPARE(page()->table()->currentId(), page()->model()->recordId(1));
        QTest::keyClick(page()->table()->mainView(), Qt::Key_T);
        QTRY_COMPARE_WITH_TIMEOUT(takes(), "1 operations1", kWait);
        QTRY_COMPARE_WITH_TIMEOUT(page()->acts()->button(u"take"_s)->text(), u"Unassign"_s, kWait);
        QTRY_VERIFY_WITH_TIMEOUT(page()->acts()->button(u"note"_s)->isEnabled(), kWait);
        QTest::keyClick(page()->table()->mainView(), Qt::Key_O);
        auto* note = openDialog<NoteDialog>();
        QVERIFY(note);
        QTest::keyClicks(note->noteField(), u"bank says tomorrow"_s);
        QTest::mouseClick(note->actButton(), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(m_console->sql("select note from tekil.desk_note"), "bank says tomorrow", kWait);
        QTRY_VERIFY_WITH_TIMEOUT(page()->acts()->button(u"handOver"_s)->isEnabled(), kWait);
        press(u"handOver"_s);
        auto* over = openDialog<HandOverDialog>();
        QVERIFY(over);
        QTRY_VERIFY_WITH_TIMEOUT(over->personField()->findData(u"operations2"_s) >= 0, kWait);
        over->personField()->setCurrentIndex(over->personField()->findData(u"operations2"_s));
        QTest::mouseClick(over->actButton(), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(takes(), "1 operations2", kWait);
    }

    void onePaymentIsResolvedByARequest()
    {
        seedAnOutage();
        signIn();
        QTRY_COMPARE_WITH_TIMEOUT(page()->model()->rowCount(), 6, kWait);
        Q_EMIT page()->inspectorWanted(false);
        QTRY_COMPARE_WITH_TIMEOUT(page()->summary().causes.size(), 1, kWait);
        QTest::mouseClick(causeRow(0), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(page()->model()->rowCount(), 4, kWait);
        page()->table()->select(page()->model()->recordId(0));
        auto* inspector = static_cast<payments::PaymentInspector*>(page()->inspector());
        QTRY_VERIFY_WITH_TIMEOUT(inspector->record() && inspector->record()->invoice == u"1"_s, kWait);
        chooseFrom(inspector->acts()->button(u"resolve"_s), u"resolve_not_charged"_s);
        QPointer<actions::RequestDialog> dialog = openDialog<actions::RequestDialog>();
        QVERIFY(dialog);
        fillInAndSend(dialog);
        QCOMPARE(
            m_console->sql("select r.kind || ' ' || p.invoice_id || ' ' || r.state || ' ' || (r.evidence ->> 'text')"
                           " from tekil.action_request r join tekil.payment p on p.operation_id = r.operation_id"),
            "resolve_not_charged 1 pending letter 12");
        // Nothing has moved: the reservation stays until another person has decided.
        QCOMPARE(m_console->sql("select count(*) from tekil.balance_reservation where status = 'Active'"), "6");
        QTRY_VERIFY_WITH_TIMEOUT(page()->model()->isPending(0), kWait);
    }

    void aWholeCauseIsResolvedByOneRequest()
    {
        seedAnOutage();
        m_console->sql(
            "insert into tekil.provider_report select operation_id, 'pending', 'ch_3', now() - interval '2 days'"
            " from tekil.payment where invoice_id = '3'");
        signIn();
        QTRY_COMPARE_WITH_TIMEOUT(page()->summary().causes.size(), 1, kWait);
        QTest::mouseClick(causeRow(0), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(subjects(), u"4 with the same cause"_s, kWait);
        chooseFrom(page()->acts()->button(u"resolve"_s), u"The provider did not"_s);
        const QPointer<actions::RequestDialog> dialog = openDialog<actions::RequestDialog>();
        QTRY_COMPARE_WITH_TIMEOUT(dialog->actButton()->text(), u"Request to mark 3 payments as not executed"_s, kWait);
        dialog->bulkView()->includeButton()->click(); // the one that the provider reported as pending
        QTRY_COMPARE_WITH_TIMEOUT(dialog->actButton()->text(), u"Request to mark 4 payments as not executed"_s, kWait);
        shootScreens(*dialog, u"bulk-request"_s);
        fillInAndSend(dialog);
        QTRY_VERIFY_WITH_TIMEOUT(page()->model()->isPending(0) && page()->model()->isPending(3), kWait);

        m_window = m_console->signInAt(u"approvals"_s, u"finance1"_s);
        WholeConsole::approvals(m_window)->open(
            QString::fromStdString(m_console->sql("select request_id from tekil.action_request")));
        const actions::RequestDetail* detail = WholeConsole::approvals(m_window)->detail();
        const actions::BulkView* bulk = detail->bulkView();
        QTRY_COMPARE_WITH_TIMEOUT(bulk->summary(), u"Included despite contrary evidence, and listed first: 1."_s,
                                  kWait);
        QCOMPARE(detail->sentence(), u"Mark 4 payments as not executed by bank, 4,739.90 TRY in total."_s);
        const RecordModel* items = bulk->table()->model();
        QCOMPARE(items->raw(0, items->columnOf(u"remark"_s)).toString(),
                 u"The provider reported it as pending (reference ch_3)."_s);
        shootScreens(*m_window, u"bulk-approval"_s);
        QTRY_VERIFY_WITH_TIMEOUT(detail->approveButton()->isEnabled(), kWait);
        QTest::mouseClick(detail->approveButton(), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(m_console->sql("select state from tekil.action_request"), "approved", kWait);
        QCOMPARE(m_console->seed().executeActions(), "executing");
        m_console->sql("select tekil.apply_next_item()");
        QTRY_VERIFY_WITH_TIMEOUT(bulk->progress()->isVisible() && bulk->progress()->value() == 1, kWait);
        m_console->seed().finish(m_console->sql("select operation_id from tekil.action_item where state = 'waiting'"
                                                " and conflict is null limit 1"),
                                 "captured");
        m_console->sql("select tekil.apply_next_item() from generate_series(1, 3); select tekil.follow_actions(1)");
        QTRY_VERIFY_WITH_TIMEOUT(bulk->summary().startsWith(u"Resolved: 3 of 4. Skipped: 1."_s), kWait);
        QCOMPARE(items->raw(1, items->columnOf(u"remark"_s)).toString(), u"It is now Completed."_s);
        QTRY_COMPARE_WITH_TIMEOUT(detail->footNote(), u"Skipped and left unchanged: 1 of 4."_s, kWait);
        QCOMPARE(m_console->seed().problems(), "");
    }

    void aPastedListSaysWhatItLeavesOut()
    {
        seedAnOutage();
        signIn();
        chooseFrom(page()->acts()->button(u"more"_s), u"Paste a list of executed"_s);
        const QPointer<actions::RequestDialog> dialog = openDialog<actions::RequestDialog>();
        auto* list = dialog->findChild<QPlainTextEdit*>(u"references"_s);
        list->setPlainText(u"1\t2140.00"_s);
        QCOMPARE(dialog->ownFields()->findChild<FieldNote*>()->text(),
                 u"The list has several columns. Paste only the column of references."_s);
        list->setPlainText(u"nothing"_s);
        QTRY_VERIFY_WITH_TIMEOUT(dialog->band()->isVisible(), kWait);
        QCOMPARE(dialog->bulkView()->summary(), u"Left out: 1."_s);
        QVERIFY(!dialog->actButton()->isEnabled());
        list->setPlainText(u" 1 \r\n\n5\nnothing\n1\n"_s);
        QTRY_COMPARE_WITH_TIMEOUT(dialog->bulkView()->summary(), u"No contrary evidence. Left out: 1."_s, kWait);
        shootScreens(*dialog, u"bulk-list"_s);
        fillInAndSend(dialog);
        QCOMPARE(m_console->sql("select kind || ' ' || amount_minor from tekil.action_request"),
                 "resolve_many_charged 468100");
    }

    void whoeverOnlyReadsSeesWhyNothingCanBeDone()
    {
        seedAnOutage();
        signIn(u"support1"_s);
        QTRY_COMPARE_WITH_TIMEOUT(page()->model()->rowCount(), 6, kWait);
        page()->table()->select(page()->model()->recordId(0));
        QTRY_VERIFY_WITH_TIMEOUT(!page()->acts()->button(u"resolve"_s)->isVisible(), kWait); // the panel has it
        Q_EMIT page()->inspectorWanted(false);
        QTRY_VERIFY_WITH_TIMEOUT(page()->acts()->button(u"resolve"_s)->isVisible(), kWait);
        for (const QString& act : {u"ask"_s, u"note"_s, u"take"_s, u"resolve"_s, u"more"_s}) {
            QVERIFY(page()->acts()->button(act)->isVisible());
            QVERIFY(!page()->acts()->button(act)->isEnabled());
        }
        QCOMPARE(page()->acts()->button(u"take"_s)->accessibleDescription(),
                 u"Your role (support) is read-only here. The operations or finance role is required."_s);
        QTest::keyClick(page()->table()->mainView(), Qt::Key_T);
        settle();
        QCOMPARE(takes(), std::string());
    }

    void anUnknownRefundCanBeInquiredAbout()
    {
        seedUnknownRefund("R");
        m_console->sql(
            "update tekil.idempotency_record set locked_until = now() + interval '1 h' where kind = 'refund'");
        m_window = m_console->signInAt(u"unknown"_s, u"operations1"_s);
        QTRY_COMPARE(page()->model()->rowCount(), 1);
        page()->table()->select(page()->model()->recordId(0));
        QTest::keyClick(page()->table()->mainView(), Qt::Key_P);
        QTRY_COMPARE(m_console->sql("select locked_until <= now() from tekil.idempotency_record where kind = 'refund'"),
                     "t");
    }

    void anOutageOfSeveralKindsIsResolvedInFourClicks()
    {
        m_console->seed().payment("Unknown", "1");
        seedUnknownRefund("2");
        StagedSeed(m_console->database()).unknownHold("3");
        m_console->sql("update tekil.payment set unknown_reason = 'no_answer' where stage = 'Unknown'");
        m_console->seed().letSendsPass();
        signIn();
        QTRY_COMPARE(page()->summary().causes.size(), 1);
        QTest::mouseClick(page()->causes()->rowOf(page()->summary().causes.front().key()), Qt::LeftButton);
        settle();
        chooseFrom(page()->acts()->button(u"resolve"_s), u"The provider executed"_s); // two clicks
        submitForm(openDialog<actions::RequestDialog>());
        QTRY_COMPARE(m_console->sql("select count(*) from tekil.action_item"), "3");
    }

    void anOutageLeavesRoomForTenRowsAndClosesAnUnrelatedRecord()
    {
        m_console->seedDay();
        signIn();
        m_window->resize(1366, 768);
        for (const Language language : {Language::Turkish, Language::English}) {
            setLanguage(language);
            QTRY_COMPARE(page()->model()->rowCount(), 5);
            page()->open(page()->model()->recordId(0));
            settle();
            QVERIFY(page()->inspector()->isVisible());
            const RecordView* view = page()->table()->mainView();
            QTRY_VERIFY(view->viewport()->height() >= 10 * view->rowHeight(0));
            QTRY_COMPARE(page()->acts()->button(u"handOver"_s)->y(), page()->acts()->button(u"take"_s)->y());
        }
        QTest::mouseClick(page()->causes()->rowOf(page()->summary().causes.front().key()), Qt::LeftButton);
        QVERIFY(!page()->inspector()->isVisible());
    }

    void theEvidenceColumnSaysWhatTheFilesShow()
    {
        const std::string listed = unknown("listed", 1'000, "1 h");
        unknown("suggested", 2'000, "2 h");
        unknown("uncovered", 3'000, "3 h");
        const std::string absent = unknown("absent", 4'000, "4 h");
        m_console->settlement().file("day.csv", {{"sale", "", "BNK-2", 2'000}});
        const std::string held = m_console->settlement().file("held.csv", {{"sale", listed, "BNK-1", 1'000}}, true);
        m_console->sql("insert into tekil.settlement_consequence (file_id, payment_id, state, next_at) values (" + held
                       + ", '" + absent + "', 'held', now())");
        signIn();
        QStringList cells;
        for (int row = 0; row < page()->model()->rowCount(); ++row)
            cells << page()->model()->raw(row, page()->model()->columnOf(u"evidence"_s)).toString();
        QCOMPARE(cells.join(u'|'), u"Not in the file|No file yet|Suggested match|In a file"_s);
    }

    void nothingUnknownSaysSo()
    {
        m_console->seed().payment("Completed", "1");
        signIn();
        QTRY_COMPARE_WITH_TIMEOUT(page()->findChild<TableNotice*>()->what(), u"Nothing is Unknown."_s, kWait);
        QVERIFY(!page()->causes()->isVisible());
        shootScreens(*m_window, u"unknown-empty"_s);
    }

    // B110 and its kin: a thousand in one outage are a list like any other, and the window stands still at no moment.
    void aThousandInOneOutageAreOneCause()
    {
        m_console->seed().payment("Unknown", "1", 1'000);
        growOutage(1500, "35 min");
        m_console->seed().runEngine(true);
        signIn();
        QTRY_VERIFY_WITH_TIMEOUT(!page()->summary().causes.isEmpty(), kWait);
        QTRY_COMPARE_WITH_TIMEOUT(page()->summary().all.items, 1501, kWait);
        QTRY_COMPARE(page()->model()->rowCount(), 200);
        QTest::mouseClick(causeRow(0), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(subjects(), u"Oldest 1,000 of 1,500"_s, kWait);
        GuiWatchdog watchdog;
        press(u"ask"_s);
        QTRY_COMPARE_WITH_TIMEOUT(page()->resultBand()->sentence(), u"1000 status inquiries queued."_s, kWait);
        QVERIFY2(!watchdog.stalled(), watchdog.report());
        QCOMPARE(m_console->sql("select count(*) from tekil.ask_now"), "1000");
        // All of them chosen one by one, page after page by money and age, while each of them changes.
        QTest::mouseClick(causeRow(0), Qt::LeftButton);
        choose(u"Highest amount × age first"_s);
        QTRY_VERIFY_WITH_TIMEOUT((page()->model()->fetchMore({}), page()->model()->rowCount() == 1501), kWait);
        page()->table()->mainView()->selectAll();
        QTRY_COMPARE_WITH_TIMEOUT(page()->acts()->button(u"take"_s)->accessibleDescription(),
                                  u"Select at most 1,000 items."_s, kWait);
        m_console->sql("insert into tekil.desk_take (kind, object_id, operator_id, at) select 'payment',"
                       " p.operation_id::text, o.operator_id, clock_timestamp() from tekil.payment p, tekil.operator o"
                       " where o.login = 'operations2'");
        QSignalSpy told(page(), &DeskPage::statusChanged);
        m_console->seed().ringDoorbell();
        const int with = page()->model()->columnOf(u"with"_s);
        QTRY_VERIFY_WITH_TIMEOUT(!page()->model()->raw(1500, with).toString().isEmpty(), kWait);
        QVERIFY2(told.count() < 50, qPrintable(QString::number(told.count()))); // and not for each row
    }
};

TEKIL_TEST(UnknownTest)

#include "unknown_test.moc"
