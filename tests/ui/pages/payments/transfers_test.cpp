// Transfers and withdrawals, as operators meet them on every page of the console.
#include "tests/support/test_main.h"
#include "tests/support/ui_console.h"
#include "ui/pages/accounts/account_detail.h"
#include "ui/pages/books/reports/report.h"
#include "ui/pages/inbox/approvals/request_detail.h"
#include "ui/pages/inbox/unknown/unknown_source.h"
#include "ui/records/actions/reason_dialog.h"
#include "ui/records/actions/request_dialog.h"
#include "ui/records/assignments/work_dialogs.h"
#include "ui/records/cases/case_detail.h"
#include "ui/records/history/history_steps.h"
#include "ui/records/operation/link_list.h"
#include "ui/toolkit/widgets/inputs/count_tabs.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QComboBox>
#include <QPlainTextEdit>

using namespace tekil::test;
using namespace tekil::ui;
using namespace Qt::Literals::StringLiterals;

class TransfersTest : public ConsoleTest {
    Q_OBJECT

    static std::string engine() { return "'00000000-0000-7000-8000-0000000000ff'"; }
    std::string sql(const std::string& text) const { return m_console->sql(text); }

    std::string transfer(const std::string& reference, std::int64_t minor)
    {
        const std::string seller = sql("select tekil.open_account('TRY', 'Seller', 'customer')");
        sql("insert into tekil.merchant_account values (1, " + seller + ")");
        return sql("select first_id from tekil.make_transfer(1, 'key-" + reference
                   + "', gen_random_uuid(), 1::smallint, sha256('t'), '" + reference + "', 101, " + seller + ", "
                   + std::to_string(minor) + ", 'TRY', 'For Ayse', null, " + engine() + ")");
    }
    void bankReturns(const std::string& id)
    {
        sql("select tekil.return_withdrawal('" + id + "', 'account_closed', 'test', null)");
    }
    std::string alarmsIn(const std::string& time) const
    {
        return sql("select string_agg(kind || ' ' || subject || ' ' || items, ', ' order by subject)"
                   " from tekil.alarm_conditions(now() + interval '"
                   + time + "') where kind in ('withdrawal', 'unknown', 'refund')");
    }

    static QString link(const std::string& id) { return u"withdrawal/"_s + QString::fromStdString(id); }
    ListPage* openWithdrawals(const QString& login)
    {
        m_window = m_console->signInAt(u"withdrawals"_s, login);
        return static_cast<ListPage*>(m_window->page());
    }
    static QString columnText(const RecordModel* model, const QString& column)
    {
        settle();
        QStringList cells;
        for (int row = 0; row < model->rowCount(); ++row)
            cells << model->index(row, model->columnOf(column)).data().toString();
        return cells.join(u'|');
    }
    QString found(const QString& text) const
    {
        QStringList titles;
        for (const FindHit& hit : search(m_window, text, u"record"_s))
            titles << hit.title + u" by "_s + hit.by;
        return titles.join(u'|');
    }
    static QString history(const payments::PaymentInspector* detail)
    {
        payments::PaymentRecord record{};
        record.provider = u"bank"_s;
        record.events = detail->record().value_or(record).events;
        QStringList lines;
        for (const tekil::ui::history::HistoryStep& event : tekil::ui::history::stepsOf(record))
            lines << event.text;
        return lines.join(u'|');
    }
    actions::RequestDetail* openRequest(const std::string& id)
    {
        m_window = m_console->signInAt(u"approvals"_s, u"finance1"_s);
        m_window->page()->open(QString::fromStdString(id));
        settle();
        return WholeConsole::approvals(m_window)->detail();
    }

private Q_SLOTS:
    void theListsShowEveryStatusAndFilter()
    {
        m_console->seed().withdraw("W1", 10'000, "captured");
        bankReturns(m_console->seed().withdraw("W2", 20'000, "captured", "ba_old"));
        m_console->seed().withdraw("W3", 30'000, "no_answer");
        m_console->seed().withdraw("W4", 400'000);
        transfer("T1", 5'000);
        transfer("T2", 9'000'000'000);
        ListPage* list = openWithdrawals(u"finance1"_s);
        QCOMPARE(columnText(list->model(), u"state"_s), u"Awaiting approval|Unknown|Returned|Completed"_s);
        for (const auto& [filter, references] :
             {std::pair(u"state:awaiting_approval"_s, u"W4"_s),
              {u"state:completed"_s, u"W1"_s},
              {u"amount>=200 amount<1000 account:101 merchant:shop provider:bank"_s, u"W3|W2"_s},
              {u"destination:ba_old currency:try created:yesterday..today account:100..101"_s, u"W2"_s},
              {u"reference:po-W1 key:key-*"_s, u"W1"_s},
              {u"metadata.order:O-W3"_s, u"W3"_s},
              {u"metadata.other:O-W3"_s, QString()},
              {u"W"_s, u"W4|W3|W2|W1"_s}}) {
            list->showFiltered(filter);
            QCOMPARE(list->filterField()->error() + columnText(list->model(), u"reference"_s), references);
            QVERIFY(!list->model()->hasFailed());
        }
        for (const QString& filter : {u"customer:1"_s, u"state:refunded"_s, u"metadata.order:"_s}) {
            typeInto(list->filterField(), filter);
            QVERIFY(!list->filterField()->error().isEmpty());
        }
        m_window->showPage(u"transfers"_s);
        QCOMPARE(columnText(static_cast<ListPage*>(m_window->page())->model(), u"state"_s), u"Failed|Completed"_s);
    }

    void aReturnedWithdrawalShowsItsHistoryAndLinks()
    {
        const std::string id = m_console->seed().withdraw("W1", 10'000, "captured");
        m_console->settlement().file("friday.csv", {{"withdrawal", id, "po-W1", -10'000}});
        bankReturns(id);
        ListPage* page = openWithdrawals(u"finance1"_s);
        page->open(link(id));
        settle();
        const payments::PaymentInspector* detail = recordIn(m_window);
        for (const QString& text : {u"ba_main"_s, u"account_closed"_s, u"order: O-W1"_s, u"friday.csv"_s,
                                    u"From account 101"_s, u"withdrawal.returned"_s})
            QVERIFY2(textsUnder(detail).contains(text), qPrintable(text));
        detail->findChild<CountTabs*>()->setCurrentIndex(0); // Key history
        SequenceDiagram* diagram = detail->findChild<SequenceDiagram*>();
        const auto sent = std::ranges::find(diagram->steps(), u"Sent to bank, attempt 1"_s, &SequenceStep::text);
        diagram->setCurrentIndex(diagram->model()->index(static_cast<int>(sent - diagram->steps().begin()), 0));
        QVERIFY(textsUnder(detail).contains(u"returned HTTP 200"_s));
        QVERIFY2(history(detail).contains(u"Amount reserved|Sent to bank, attempt 1|Paid by bank: Completed|"_s),
                 qPrintable(history(detail)));
        QVERIFY(history(detail).endsWith(u"Returned by the bank"_s));

        const RelatedRecord message = detail->findChild<LinkList*>()->links().back();
        Q_EMIT detail->findChild<LinkList*>()->recordWanted(message.page, message.record);
        settle();
        QVERIFY(textsUnder(m_window->page()->inspector()).contains(u"W1"_s));
        for (auto* each : m_window->page()->inspector()->findChildren<ActionBar*>())
            if (each->isVisible())
                each->button(u"payment"_s)->click();
        QCOMPARE(m_window->page()->place().record.toStdString(), id);
    }

    void aSearchListsEachMatchOnceWithTheExactOneFirst()
    {
        m_console->seed().withdraw("R", 10'000);
        const std::string first = transfer("R1", 5'000);
        m_console->seed().withdraw("R2", 10'000);
        sql("insert into tekil.key_event (merchant_id, idempotency_key, kind, facts) values "
            "(1, 'second', 'refused', jsonb_build_object('firstOperationId', '"
            + first + "'))");
        openWithdrawals(u"support1"_s);
        QCOMPARE(found(u"R"_s), u"Withdrawal R by reference|Withdrawal R2 by reference|Transfer R1 by reference"_s);
        QCOMPARE(found(u"second"_s), u"Transfer R1 by duplicated by this key"_s);
        QCOMPARE(found(u"R_"_s), QString());
    }

    void supportFindsThemButSeesNoCustomerData()
    {
        const std::string paid = m_console->seed().withdraw("W1", 10'000, "captured");
        m_console->seed().withdraw("W2", 400'000);
        transfer("T1", 5'000);
        ListPage* page = openWithdrawals(u"support1"_s);
        QCOMPARE(found(u"key-T1"_s), u"Transfer T1 by idempotency key"_s);
        QCOMPARE(found(u"po-W1"_s), u"Withdrawal W1 by provider reference"_s);
        QCOMPARE(found(QString::fromStdString(paid)), u"Withdrawal W1 by ID"_s);
        QCOMPARE(found(u"O-W1"_s), QString());
        QCOMPARE(columnText(page->model(), u"destination"_s), u"•••in|•••in"_s);
        for (const std::string view :
             {"movement", "action_request", "idempotency_record", "key_event", "message_content"})
            QCOMPARE(view
                         + sql("set session authorization support1; select count(*) from console." + view
                               + " v where v::text ~ 'ba_main|Ayse|C-20418|O-W1'"),
                     view + "0");
    }

    void metadataFindsPaymentsThroughTheirRefundsToo()
    {
        PaymentSeed& seed = m_console->seed();
        const std::string payment = seed.payment("Completed", "77");
        seed.payment("Completed", "78");
        seed.approve("finance1", seed.request("operations1", "reverse_payment", payment, 4'000));
        seed.executeActions();
        sql("update tekil.payment set metadata = json_build_object('order', 'A-7') where invoice_id = '77';"
            "update tekil.refund set metadata = json_build_object('ticket', 'R 9')");
        m_console->seed().withdraw("W1", 10'000);
        openWithdrawals(u"finance1"_s);
        QCOMPARE(found(u"metadata.order:O-W1"_s), u"Withdrawal W1 by metadata"_s);
        m_window->showPage(u"payments"_s);
        auto* page = static_cast<ListPage*>(m_window->page());
        QCOMPARE(found(u"A-7"_s), u"Invoice 77 by metadata"_s);
        for (const QString& filter : {u"metadata.order:A-7"_s, u"metadata:\"R 9\""_s}) {
            page->showFiltered(filter);
            QCOMPARE(columnText(page->model(), u"invoice"_s), u"77"_s);
        }
        page->open(QString::fromStdString(payment));
        settle();
        QVERIFY(textsUnder(page->inspector()).contains(u"order: A-7\n"_s));
        QVERIFY(textsUnder(page->inspector()).contains(u"ticket: R 9"_s));
        QVERIFY(!Filter::parse(inbox::waitingSyntax(), u"metadata:A-7"_s, {}).error.isEmpty());
    }

    void theApproverSeesDestinationBalanceLimitsAndRecentWithdrawals()
    {
        m_console->seed().withdraw("W1", 70'000, "captured");
        const std::string known = m_console->seed().withdraw("W2", 400'000),
                          fresh = m_console->seed().withdraw("W3", 200'000, {}, "ba_new");
        actions::RequestDetail* detail = openRequest(fresh);
        QCOMPARE(detail->sentence(), u"Pay out 2,000.00 TRY for shop through bank (reference W3)."_s);
        for (const QString& text :
             {u"ba_new"_s, u"Never"_s, u"8,993,300.00 TRY available, 6,000.00 TRY reserved"_s, u"\n1,000.00 TRY\n"_s,
              u"\n5,000.00 TRY\n"_s, u"\n700.00 TRY\n"_s, u"4,000.00 TRY · Awaiting approval · ba_main"_s})
            QVERIFY2(textsUnder(detail).contains(text), qPrintable(text));
        QVERIFY(detail->rejectButton()->isVisible() && !detail->sendBackButton()->isEnabled()
                && !detail->withdrawButton()->isVisible());
        detail->rejectButton()->click();
        auto* reason = openDialog<actions::ReasonDialog>();
        reason->reasonField()->setPlainText(u"Unknown bank account"_s);
        reason->actButton()->click();
        QTRY_COMPARE(sql("select failure_code from tekil.withdrawal where reference = 'W3'"), "rejected");

        detail = openRequest(known);
        QVERIFY(textsUnder(detail).contains(u"1×, first on"_s));
        detail->approveButton()->click();
        settle();
        QCOMPARE(m_console->seed().executeActions(), "executing");
        detail->openPaymentButton()->click();
        settle();
        QVERIFY(recordIn(m_window));
        QVERIFY(history(recordIn(m_window)).endsWith(u"finance1 approved: Withdrawal|Approved for sending"_s));
        QCOMPARE(m_console->seed().problems(), "");
    }

    void anUnknownWithdrawalIsWorkedOnInTheQueue()
    {
        const std::string id = m_console->seed().withdraw("W1", 10'000, "no_answer");
        m_console->seed().withdraw("W2", 20'000, "pending");
        m_console->seed().letSendsPass();
        m_window = m_console->signInAt(u"unknown"_s, u"operations1"_s);
        Alarm alarm;
        alarm.kind = u"withdrawal"_s;
        m_window->page()->showFiltered(placeOf(alarm).filter);
        ListPage* queue = WholeConsole::unknown(m_window);
        QCOMPARE(columnText(queue->model(), u"why"_s), u"No response"_s); // one in transit needs nobody yet
        queue->open(link(id));
        settle();
        const auto* detail = recordIn(m_window);
        detail->acts()->button(u"ask"_s)->click();
        QTRY_COMPARE(detail->resultBand()->sentence(), u"Status inquiry queued."_s);
        QCOMPARE(sql("select locked_until <= now() from tekil.idempotency_record where operation_id = '" + id + "'"),
                 "t");
        chooseFrom(detail->acts()->button(u"more"_s), u"note"_s);
        auto* note = openDialog<recovery::NoteDialog>();
        note->noteField()->setPlainText(u"Called the bank"_s);
        note->actButton()->click();
        QTRY_VERIFY(textsUnder(detail).contains(u"Called the bank"_s));

        chooseFrom(detail->acts()->button(u"resolve"_s), u"resolve_paid"_s);
        auto* form = openDialog<actions::RequestDialog>();
        pick(form->reasonCodeField(), u"provider_answer"_s);
        form->reasonField()->setPlainText(u"Confirmed"_s);
        pick(form->evidenceKindField(), u"provider_statement"_s);
        QTRY_VERIFY(form->hasPreview());
        form->actButton()->click();
        QTRY_VERIFY(!detail->acts()->button(u"resolve"_s)->isEnabled());
        m_console->seed().approve("finance1", sql("select request_id from tekil.action_request"));
        QCOMPARE(m_console->seed().executeActions(), "executed");
        QTRY_COMPARE(queue->model()->rowCount(), 0);
        QTRY_VERIFY(history(detail).endsWith(u"Marked as paid, with maker-checker approval: Completed"_s));
    }

    void onlyWithdrawalsThatNeedAnOperatorRaiseAnAlarm()
    {
        const std::string waiting = m_console->seed().withdraw("W1", 400'000);
        m_console->seed().withdraw("W2", 10'000, "pending");
        QCOMPARE(alarmsIn("4 days"), "");
        sql("update tekil.withdrawal set unknown_reason = 'inquiry_failed' where reference = 'W2'");
        QCOMPARE(alarmsIn("4 days"), "");
        QCOMPARE(alarmsIn("7 days 1 minute"), "withdrawal unknown 1");
        m_console->seed().withdraw("W3", 10'000, "no_answer");
        m_console->seed().withdraw("W4", 10'000);
        m_console->seed().approve("finance1", waiting); // and no engine executes it
        QCOMPARE(alarmsIn("1 minute"), "");
        QCOMPARE(alarmsIn("16 minutes"), "withdrawal processing 2, withdrawal unknown 1");
        QCOMPARE(alarmsIn("4 days"), "withdrawal overdue 1, withdrawal processing 2");
    }

    void anAccountShowsTheirEntriesAndReservations()
    {
        bankReturns(m_console->seed().withdraw("W1", 10'000, "captured"));
        m_console->seed().withdraw("W2", 30'000, "no_answer");
        m_console->seed().withdraw("W3", 400'000);
        const std::string moved = transfer("T1", 5'000);
        m_window = m_console->signInAt(u"accounts"_s, u"finance1"_s);
        m_window->page()->open(u"101"_s);
        settle();
        const auto* account = m_window->findChild<ledger::AccountDetail*>();
        QCOMPARE(columnText(account->entries(), u"entry"_s), u"transfer|returned withdrawal|withdrawal|funding"_s);
        QCOMPARE(columnText(account->reservations()->model(), u"reason"_s).remove(QRegularExpression(u" for [^:]+"_s)),
                 u"Withdrawal · Unknown: No response (bank)|Withdrawal · Awaiting approval"_s);
        account->ledger()->select(account->entries()->recordId(0));
        QTRY_COMPARE(account->paymentButton()->text(), u"Open transfer"_s);
        account->paymentButton()->click();
        QCOMPARE(m_window->page()->place().record, QString::fromStdString(moved));
    }

    void aCaseOffersToResolveItsWithdrawal()
    {
        const std::string id = m_console->seed().withdraw("W1", 10'000, "no_answer");
        sql("update tekil.withdrawal set provider_reference = 'po-W1'");
        m_console->settlement().file("friday.csv", {{"withdrawal", id, "po-W1", -12'000}});
        QCOMPARE(sql("select withdrawal_reference from console.settlement_exception where is_open"), "W1");
        m_console->openInbox(u"finance1"_s, {})->open(u"case/1"_s);
        settle();
        const auto* detail = m_console->window()->findChild<reconciliation::CaseDetail*>();
        QVERIFY2(textsUnder(detail).contains(u"withdrawal W1 · shop"_s), qPrintable(textsUnder(detail)));
        QCOMPARE(detail->acts()->primary(), u"resolve"_s);
        QVERIFY(detail->acts()->isOffered(u"resolve_paid"_s));
        detail->acts()->button(u"payment"_s)->click();
        settle();
        recordIn(m_console->window())->findChild<CountTabs*>()->setCurrentIndex(1); // Summary
        QVERIFY(textsUnder(recordIn(m_console->window())).contains(u"Case 1, open: Withdrawal amount"_s));
    }

    void aStatementNamesThem()
    {
        m_console->seed().withdraw("W1", 10'000, "captured");
        bankReturns(m_console->seed().withdraw("W2", 20'000, "captured"));
        m_console->seed().withdraw("W3", 400'000);
        transfer("T1", 5'000);
        transfer("T2", 9'000'000'000);
        const QDate today = QDateTime::currentDateTimeUtc().date();
        auto* page = openWithdrawals(u"auditor1"_s);
        const auto column = [&](reports::Report report, int field) {
            const TableExport table = reports::reportTable(
                report, {today.addDays(-1), today.addDays(1), QTimeZone::utc(), 101});
            QVariantList values;
            m_window->session()->ask(Lane::Read, {table.limitedTo(100)}, page, [&](const Answer& got) {
                for (const Row& row : got.rows.value(0))
                    values << table.cells(row).at(field);
            });
            settle();
            return values;
        };
        QCOMPARE(column(reports::Report::Statement, 3).mid(2, 4), (QVariantList{u"W1"_s, u"W2"_s, u"W2"_s, u"T1"_s}));
    }
};

TEKIL_TEST(TransfersTest)

#include "transfers_test.moc"
