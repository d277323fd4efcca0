// Cases and files: what providers told is seen, worked on, and ended by two people; the database has what the window
// says.
#include "tests/support/test_main.h"
#include "tests/support/ui_application.h"
#include "tests/support/ui_console.h"
#include "tests/support/ui_screens.h"
#include "tests/support/ui_watchdog.h"
#include "ui/pages/books/reconciliation/files_panel.h"
#include "ui/pages/inbox/approvals/approvals_page.h"
#include "ui/pages/inbox/approvals/request_detail.h"
#include "ui/pages/transactions/payments/payments_page.h"
#include "ui/records/actions/request_dialog.h"
#include "ui/records/assignments/work_dialogs.h"
#include "ui/records/cases/case_detail.h"
#include "ui/records/cases/case_words.h"
#include "ui/records/cases/match_dialog.h"
#include "ui/records/files/count_line.h"
#include "ui/records/files/file_detail.h"
#include "ui/records/files/proof_block.h"
#include "ui/toolkit/lists/scope_chips.h"
#include "ui/toolkit/widgets/inputs/action_bar.h"
#include "ui/toolkit/widgets/inputs/count_tabs.h"
#include "ui/toolkit/widgets/inputs/field.h"
#include "ui/toolkit/widgets/tables/change_table.h"
#include "ui/toolkit/widgets/tables/record_table.h"
#include "ui/toolkit/widgets/tables/record_view.h"
#include "ui/toolkit/widgets/tables/table_notice.h"

#include <QComboBox>
#include <QPlainTextEdit>

using namespace tekil;
using namespace tekil::test;
using namespace tekil::ui;
using namespace tekil::ui::reconciliation;
using namespace Qt::Literals::StringLiterals;

class CasesTest : public ConsoleTest {
    Q_OBJECT

    std::optional<BookTabs> m_page;

    inbox::InboxPage* cases() const { return static_cast<inbox::InboxPage*>(m_console->window()->page(u"inbox"_s)); }
    CaseDetail* caseDetail() const { return cases()->detail()->findChild<CaseDetail*>(); }
    FilesPanel* files() const { return m_page->files(); }
    static QString cell(const RecordModel& model, int row, const QString& column)
    {
        return model.index(row, model.columnOf(column)).data().toString();
    }
    void choose(const QString& kind)
    {
        const std::string id = m_console->sql("select max(case_id) from tekil.reconciliation_case where kind = '"
                                              + kind.toStdString() + "'");
        cases()->open(u"case/"_s + QString::fromStdString(id));
        QTRY_VERIFY_WITH_TIMEOUT(caseDetail()->record() && caseDetail()->record()->id == std::stoll(id), kWait);
    }
    std::string takenBy() const
    {
        return m_console->sql(
            "select coalesce(string_agg(o.login, ','), '') from tekil.desk_take t join tekil.operator o"
            " using (operator_id) where t.kind = 'case'");
    }
private Q_SLOTS:
    // Every kind of case that the database opens has its words here, and none more.
    void everyKindOfCaseHasItsWords()
    {
        QStringList known = knownCases();
        known.sort();
        const QStringList stored
            = QString::fromStdString(
                  m_console->sql("select string_agg(kind, ',' order by kind collate \"C\") from tekil.case_kind"))
                  .split(u',');
        for (const QString& kind : stored)
            QVERIFY2(known.contains(kind), qPrintable(kind));
    }

    void whatAFileContradictsIsACaseWithItsMoneyAndItsDay()
    {
        m_console->seedSettlementDay();
        m_console->openInbox(u"finance1"_s, {});
        QTRY_COMPARE_WITH_TIMEOUT(cases()->model()->rowCount(), 2, kWait);
        choose(u"late_capture"_s);
        const inbox::InboxProblem row = cases()->problemAt(cases()->table()->selectedRows().value(0));
        QCOMPARE(row.amount, (Amount{34'900, 2, u"TRY"_s}));
        const std::string due = m_console->sql(
            "select due_on from console.reconciliation_case where kind = 'late_capture'");
        QCOMPARE(m_console->sql("select (to_timestamp(" + std::to_string(row.deadlineUs / 1'000'000)
                                + ") at time zone console.business_zone())::date"),
                 due);
        for (const QString& said : {u"invoice 46001"_s, u"due "_s + QString::fromStdString(due), u"BNK-3"_s,
                                    u"bank-2026-03-05.csv, line 4"_s})
            QTRY_VERIFY2_WITH_TIMEOUT(textsUnder(caseDetail()).contains(said), qPrintable(said), kWait);
        shootScreens(*m_console->window(), u"cases"_s);
        m_console->window()->resize(1280, 720);
        shootScreens(*m_console->window(), u"cases-1280x720"_s);
        // From the case to its payment.
        QTest::mouseClick(caseDetail()->acts()->button(u"payment"_s), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(m_console->window()->page()->id(), u"record"_s, kWait);
        m_console->window()->goBack();
        QTRY_COMPARE_WITH_TIMEOUT(m_console->window()->page()->id(), u"inbox"_s, kWait);
    }

    void aCaseIsTakenAlsoWhileItsRecordIsHidden()
    {
        m_console->seedSettlementDay();
        m_console->openInbox(u"operations1"_s, {});
        QTRY_COMPARE_WITH_TIMEOUT(cases()->model()->rowCount(), 2, kWait);
        cases()->table()->select(cases()->model()->recordId(0));
        Q_EMIT cases()->inspectorWanted(false);
        QTRY_VERIFY_WITH_TIMEOUT(cases()->acts()->button(u"take"_s)->isVisible(), kWait);
        QTest::mouseClick(cases()->acts()->button(u"take"_s), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(takenBy(), "operations1", kWait);
        QTRY_COMPARE_WITH_TIMEOUT(cases()->acts()->button(u"take"_s)->text(), u"Unassign"_s, kWait);
    }

    // By keys: next, take, note; then hand over. The database has each.
    void aCaseIsTakenNotedAndHandedOver()
    {
        m_console->seedSettlementDay();
        m_console->openInbox(u"operations1"_s, {});
        QTRY_COMPARE_WITH_TIMEOUT(cases()->model()->rowCount(), 2, kWait);
        QWidget* list = cases()->table()->mainView();
        const auto isReady = [&](const QString& act) {
            list->window()->activateWindow();
            list->setFocus();
            return list->hasFocus() && cases()->acts()->button(act)->isEnabled();
        };
        QTest::keyClick(list, Qt::Key_N);
        QTRY_VERIFY_WITH_TIMEOUT(isReady(u"take"_s), kWait);
        QTest::keyClick(list, Qt::Key_T);
        QTRY_COMPARE_WITH_TIMEOUT(takenBy(), "operations1", kWait);
        QTRY_COMPARE_WITH_TIMEOUT(cases()->acts()->button(u"take"_s)->text(), u"Unassign"_s, kWait);
        QCOMPARE(cases()->problemAt(0).assignee, u"operations1"_s);
        QTRY_VERIFY_WITH_TIMEOUT(isReady(u"note"_s), kWait);
        QTest::keyClick(list, Qt::Key_O);
        auto* note = openDialog<recovery::NoteDialog>();
        QVERIFY(note);
        QTest::keyClicks(note->noteField(), u"asked the bank"_s);
        QTest::mouseClick(note->actButton(), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(m_console->sql("select kind || ' ' || note from tekil.desk_note"),
                                  "case asked the bank", kWait);
        QTRY_VERIFY_WITH_TIMEOUT(textsUnder(caseDetail()).contains(u"asked the bank"_s), kWait);
        QTRY_VERIFY_WITH_TIMEOUT(isReady(u"handOver"_s), kWait);
        chooseFrom(caseDetail()->acts()->button(u"more"_s), u"handOver"_s);
        auto* over = openDialog<recovery::HandOverDialog>();
        QVERIFY(over);
        pick(over->personField(), u"finance2"_s);
        QTest::mouseClick(over->actButton(), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(takenBy(), "finance2", kWait);
    }

    // A charge without a payment is matched to the unknown payment that it belongs to: one asks, another decides, an
    // engine does.
    void aStrangeChargeIsMatchedToItsPaymentByTwoPeople()
    {
        const std::string unknown = m_console->seed().payment("Unknown", "45982", 57'600);
        m_console->seed().letSendsPass();
        m_console->settlement().file("strange.csv", {{"sale", "", "BNK-4", 57'600}});
        m_console->openInbox(u"finance1"_s, {});
        choose(u"unexpected_charge"_s);
        Button* match = caseDetail()->acts()->button(u"force_match"_s);
        QTRY_VERIFY_WITH_TIMEOUT(match->isVisible() && match->isEnabled(), kWait);
        QTest::mouseClick(match, Qt::LeftButton);
        QPointer<MatchDialog> which = openDialog<MatchDialog>();
        QVERIFY(which);
        QTRY_COMPARE_WITH_TIMEOUT(which->table()->currentId(), QString::fromStdString(unknown), kWait);
        shootScreens(*which, u"match"_s);
        QTest::mouseClick(which->actButton(), Qt::LeftButton);
        QPointer<actions::RequestDialog> form = openDialog<actions::RequestDialog>();
        QVERIFY(form);
        pick(form->reasonCodeField(), u"investigated"_s);
        pick(form->evidenceKindField(), u"provider_statement"_s);
        QTest::keyClicks(form->reasonField(), u"the bank names the invoice"_s);
        QTRY_VERIFY_WITH_TIMEOUT(form->hasPreview() && form->actButton()->isEnabled(), kWait);
        shootScreens(*form, u"match-request"_s);
        QTest::mouseClick(form->actButton(), Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(!form || !form->isVisible(), kWait);
        const std::string id = m_console->sql("select request_id from tekil.action_request where kind = 'force_match'"
                                              " and state = 'pending' and evidence ->> 'payment' = '"
                                              + unknown + "'");
        QVERIFY(!id.empty());
        QTRY_VERIFY_WITH_TIMEOUT(caseDetail()->record() && caseDetail()->record()->request, kWait);
        QVERIFY(!match->isEnabled());
        QCOMPARE(m_console->sql("select status from tekil.payment where operation_id = '" + unknown + "'"), "Unknown");
        m_console->seed().approve("finance2", id);
        QCOMPARE(m_console->seed().executeActions(), "executed");
        QCOMPARE(m_console->sql("select status from tekil.payment where operation_id = '" + unknown + "'"),
                 "Completed");
        QCOMPARE(m_console->seed().problems(), std::string());
        m_console->seed().ringDoorbell();
        QTRY_COMPARE_WITH_TIMEOUT(cases()->findChild<TableNotice*>()->what(), u"Nothing is waiting."_s, kWait);

        // It was not that one's: the match is taken back in the same way.
        chooseFrom(cases()->menuButton(), u"Resolved cases"_s);
        QTRY_COMPARE_WITH_TIMEOUT(cases()->model()->rowCount(), 1, kWait);
        cases()->table()->select(cases()->model()->recordId(0));
        Button* undo = caseDetail()->acts()->button(u"undo_match"_s);
        QTRY_VERIFY_WITH_TIMEOUT(undo->isVisible() && undo->isEnabled(), kWait);
        QTest::mouseClick(undo, Qt::LeftButton);
        QPointer<actions::RequestDialog> back = openDialog<actions::RequestDialog>();
        QVERIFY(back);
        pick(back->reasonCodeField(), u"investigated"_s);
        QTest::keyClicks(back->reasonField(), u"the bank was wrong"_s);
        QTRY_VERIFY_WITH_TIMEOUT(back->hasPreview() && back->actButton()->isEnabled(), kWait);
        shootScreens(*back, u"match-taken-back"_s);
        QTest::mouseClick(back->actButton(), Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(!back || !back->isVisible(), kWait);
        m_console->seed().approve(
            "finance2", m_console->sql("select request_id from tekil.action_request where kind = 'undo_match'"));
        QCOMPARE(m_console->seed().executeActions(), "executed");
        QCOMPARE(m_console->sql(
                     "select string_agg(kind || ' ' || state, ', ' order by kind) from tekil.reconciliation_case"),
                 "missing_charge open, unexpected_charge open");
        QCOMPARE(m_console->seed().problems(), std::string());
    }

    // A charge of a failed payment was given back: one says so with what proves it, another decides, and no payment
    // changes.
    void aChargeThatWasGivenBackEndsItsCaseByTwoPeople()
    {
        m_console->seedSettlementDay();
        m_console->openInbox(u"finance1"_s, {});
        choose(u"late_capture"_s);
        Button* back = caseDetail()->acts()->button(u"return_charge"_s);
        QTRY_VERIFY_WITH_TIMEOUT(back->isVisible() && back->isEnabled(), kWait);
        QVERIFY(caseDetail()->acts()->isOffered(u"close_case"_s));
        QVERIFY(!caseDetail()->acts()->isOffered(u"reverse_payment"_s));
        QTest::mouseClick(back, Qt::LeftButton);
        QPointer<actions::RequestDialog> form = openDialog<actions::RequestDialog>();
        QVERIFY(form);
        pick(form->reasonCodeField(), u"investigated"_s);
        pick(form->evidenceKindField(), u"provider_statement"_s);
        QTest::keyClicks(form->reasonField(), u"the bank has returned it"_s);
        QTRY_VERIFY_WITH_TIMEOUT(form->hasPreview() && form->actButton()->isEnabled(), kWait);
        const ChangeRow charge = form->findChild<ChangeTable*>()->rows().back();
        QCOMPARE(charge.label + u' ' + charge.cells.join(u' '), u"Charge BNK-3 349.00 refunded"_s);
        shootScreens(*form, u"return-request"_s);
        QTest::mouseClick(form->actButton(), Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(!form || !form->isVisible(), kWait);
        const std::string id = m_console->sql(
            "select request_id from tekil.action_request where kind = 'return_charge' and state = 'pending'");
        QTRY_VERIFY_WITH_TIMEOUT(caseDetail()->record() && caseDetail()->record()->request, kWait);
        m_console->seed().approve("finance2", id);
        QCOMPARE(m_console->seed().executeActions(), "executed");
        QCOMPARE(m_console->sql("select state from tekil.reconciliation_case where kind = 'late_capture'"), "resolved");
        QCOMPARE(m_console->seed().problems(), std::string());
    }

    void aRejectedSuggestionLeavesItsPaymentAndItsChargeAsTwoProblems()
    {
        m_console->seed().payment("Unknown", "45983", 41'000);
        m_console->settlement().file("strange.csv", {{"sale", "", "BNK-5", 41'000}});
        m_console->openInbox(u"finance1"_s, {});
        QCOMPARE(cases()->model()->rowCount(), 1);
        cases()->table()->select(cases()->model()->recordId(0));
        settle();
        QTest::mouseClick(cases()->detail()->actionRow()->button(u"refuse"_s), Qt::LeftButton);
        auto* why = openDialog<recovery::NoteDialog>();
        QVERIFY(why);
        QTest::keyClicks(why->noteField(), u"another customer"_s);
        QTest::mouseClick(why->actButton(), Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(cases()->table()->newRowsButton()->isVisible(), kWait); // the case is more urgent
        cases()->table()->newRowsButton()->click();
        QCOMPARE(cases()->model()->rowCount(), 2);
        QCOMPARE(m_console->sql("select outcome || ' ' || reason from tekil.settlement_proposal"),
                 "refused another customer");
    }

    void escTakesNobodyFromTheirTab()
    {
        m_console->seedSettlementDay();
        m_page = m_console->openReconciliation();
        m_page->window->showPage(u"reconciliation"_s);
        QTRY_COMPARE_WITH_TIMEOUT(files()->model()->rowCount(), 1, kWait);
        for (int i = 0; i < 3; ++i)
            QTest::keyClick(files()->table()->mainView(), Qt::Key_Escape);
        QVERIFY(!files()->detail()->isVisible());
        QVERIFY(files()->isVisible());
    }

    void aFileShowsItsProofItsCountsAndWhatItLeavesOpen()
    {
        const std::string id = m_console->seedSettlementDay();
        m_page = m_console->openReconciliation();
        m_page->window->showPage(u"reconciliation"_s);
        QTRY_COMPARE_WITH_TIMEOUT(files()->model()->rowCount(), 1, kWait);
        const auto shown = [this](const QString& column) { return cell(*files()->model(), 0, column); };
        QCOMPARE(shown(u"standing"_s), u"Open"_s);
        QCOMPARE(shown(u"settled"_s), u"2 of 4 lines"_s); // of 6 rows read
        QCOMPARE(shown(u"cases"_s), u"2"_s);
        QCOMPARE(shown(u"difference"_s), u"925.00"_s);
        QCOMPARE(shown(u"proof"_s), u"Validated"_s);
        files()->table()->select(QString::fromStdString(id));
        FileDetail* detail = files()->detail();
        QTRY_VERIFY_WITH_TIMEOUT(detail->record(), kWait);
        QCOMPARE(detail->proof()->counts()->sentence(), u"Read 6 = New 4 + Duplicate 0 + Skipped 1 + Rejected 1"_s);
        QCOMPARE(detail->record()->report.rules.value(u"R3"_s), 2);
        // The unknown payment was completed by it.
        QCOMPARE(m_console->sql("select status from tekil.payment where invoice_id = '45982'"), "Completed");
        settle();
        shootScreens(*m_console->window(), u"files"_s);
        detail->tabs()->setCurrentIndex(1);
        QTRY_COMPARE_WITH_TIMEOUT(detail->model(FileRows::Open)->rowCount(), 2, kWait);
        const auto* bar = detail->findChild<ActionBar*>();
        QVERIFY(bar->button(u"payment"_s)->geometry().right() < bar->button(u"export"_s)->x());
        detail->tabs()->setCurrentIndex(3);
        QTRY_COMPARE_WITH_TIMEOUT(detail->model(FileRows::Rejects)->rowCount(), 1, kWait);
        QCOMPARE(cell(*detail->model(FileRows::Rejects), 0, u"line"_s), u"6"_s);
        QCOMPARE(cell(*detail->model(FileRows::Rejects), 0, u"raw"_s), u"charge;BNK-9;12,x;TRY"_s);
        detail->tabs()->setCurrentIndex(2);
        QTRY_COMPARE_WITH_TIMEOUT(detail->model(FileRows::Lines)->rowCount(), 4, kWait);
        shootScreens(*m_console->window(), u"file-lines"_s);
        // A line leads to its payment.
        QTRY_COMPARE_WITH_TIMEOUT(detail->model(FileRows::Lines)->rowCount(), 4, kWait);
        detail->table(FileRows::Lines)->select(detail->model(FileRows::Lines)->recordId(0));
        QTest::mouseClick(detail->acts()->button(u"payment"_s), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(m_console->window()->page()->id(), u"record"_s, kWait);
    }

    void aFileThatContradictsItselfStandsOut()
    {
        m_console->settlement().keptAside("broken.csv");
        m_page = m_console->openReconciliation();
        m_page->window->showPage(u"reconciliation"_s);
        QTRY_COMPARE_WITH_TIMEOUT(files()->model()->rowCount(), 1, kWait);
        QCOMPARE(cell(*files()->model(), 0, u"standing"_s), u"Quarantined"_s);
        files()->table()->select(files()->model()->recordId(0));
        QTRY_VERIFY_WITH_TIMEOUT(
            textsUnder(files()->detail()).contains(u"the file says 1500.00, its lines say 1400.00"_s), kWait);
        shootScreens(*m_console->window(), u"file-aside"_s);
    }

    // What a person brought waits; whoever asks for its release does not decide it, and the payment ends only then.
    void aHeldFileIsReleasedByTwoPeople()
    {
        const std::string unknown = m_console->seed().payment("Unknown", "45982", 100'000);
        m_console->seed().letSendsPass();
        const std::string file = m_console->settlement().file("by-hand.csv", {{"sale", unknown, "BNK-2", 100'000}},
                                                              true);
        m_page = m_console->openReconciliation(u"finance1"_s);
        m_page->open(u"file/"_s + QString::fromStdString(file));
        FileDetail* detail = files()->detail();
        QTRY_VERIFY_WITH_TIMEOUT(detail->record() && detail->record()->isHeld(), kWait);
        QTRY_VERIFY_WITH_TIMEOUT(textsUnder(detail).contains(u"Unknown payments are completed"_s), kWait);
        Button* release = detail->acts()->button(u"release"_s);
        QTRY_VERIFY_WITH_TIMEOUT(release->isVisible() && release->isEnabled(), kWait);
        shootScreens(*m_console->window(), u"file-held"_s);
        QTest::mouseClick(release, Qt::LeftButton);
        QPointer<actions::RequestDialog> form = openDialog<actions::RequestDialog>();
        QVERIFY(form);
        pick(form->reasonCodeField(), u"proved"_s);
        QTest::keyClicks(form->reasonField(), u"seen"_s);
        QTRY_VERIFY_WITH_TIMEOUT(form->hasPreview() && form->actButton()->isEnabled(), kWait);
        shootScreens(*form, u"release-request"_s);
        QTest::mouseClick(form->actButton(), Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(!form || !form->isVisible(), kWait);
        QTRY_VERIFY_WITH_TIMEOUT(detail->record() && !detail->record()->requestId.isEmpty(), kWait);
        QVERIFY(!release->isVisible());
        QCOMPARE(m_console->sql("select status from tekil.payment where operation_id = '" + unknown + "'"), "Unknown");
        // The other person sees each payment that it ends.
        m_page = m_console->openReconciliation(u"finance2"_s);
        m_console->window()->showPage(u"approvals"_s);
        auto* approvals = static_cast<actions::ApprovalsPage*>(m_console->window()->page(u"approvals"_s));
        QTRY_VERIFY_WITH_TIMEOUT(approvals->detail()->record() && approvals->detail()->approveButton()->isEnabled(),
                                 kWait);
        shootScreens(*m_console->window(), u"release-approval"_s);
        QTest::mouseClick(approvals->detail()->approveButton(), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(m_console->sql("select state from tekil.action_request"), "approved", kWait);
        QCOMPARE(m_console->seed().executeActions(), "executed");
        m_console->settlement().apply(file);
        QCOMPARE(m_console->sql("select status from tekil.payment where operation_id = '" + unknown + "'"),
                 "Completed");
        QCOMPARE(m_console->seed().problems(), std::string());
    }

    void whoeverOnlyReadsSeesWhyNothingCanBeDone()
    {
        m_console->seedSettlementDay();
        m_console->openInbox(u"support1"_s, {});
        choose(u"unexpected_charge"_s);
        for (const QString& act : {u"take"_s, u"note"_s, u"handOver"_s}) {
            QVERIFY(!cases()->acts()->button(act)->isEnabled());
            QVERIFY(cases()->acts()->button(act)->accessibleDescription().contains(u"is read-only here"_s));
        }
        QTest::keyClick(cases()->table()->mainView(), Qt::Key_T);
        settle();
        QCOMPARE(takenBy(), std::string());
        // What the provider calls it may name a person.
        QVERIFY(!textsUnder(caseDetail()).contains(u"BNK-4"_s));
        QVERIFY(!m_console->window()->page(u"import"_s)->offerFor({u"/etc/passwd"_s}).isTaken);
    }

    void nothingYetAndAllDoneSayDifferentThings()
    {
        m_page = m_console->openReconciliation();
        QTRY_COMPARE_WITH_TIMEOUT(files()->findChild<TableNotice*>()->what(),
                                  u"No settlement files have been imported."_s, kWait);
        QTest::mouseClick(files()->scopes()->chip(u"open"_s), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(files()->findChild<TableNotice*>()->what(), u"No files need attention."_s, kWait);
    }
};

TEKIL_TEST(CasesTest)

#include "cases_test.moc"
