// The inbox has one row for each problem, and every kind of problem can be worked on there.
#include "tests/support/staged_seed.h"
#include "tests/support/test_main.h"
#include "tests/support/ui_console.h"
#include "tests/support/ui_screens.h"
#include "ui/pages/inbox/problems/problem_cards.h"
#include "ui/records/actions/request_dialog.h"
#include "ui/records/assignments/work_dialogs.h"
#include "ui/records/assignments/work_text.h"
#include "ui/records/payments/customer_words.h"
#include "ui/toolkit/widgets/inputs/count_tabs.h"
#include "ui/toolkit/widgets/tables/record_view.h"

#include <QPlainTextEdit>

using namespace tekil::test;
using namespace tekil::ui;
using namespace Qt::Literals::StringLiterals;
using inbox::InboxProblem;
using inbox::Scope;

class InboxTest : public ConsoleTest {
    Q_OBJECT

    inbox::InboxPage* page() const { return static_cast<inbox::InboxPage*>(m_window->page(u"inbox"_s)); }
    std::string sql(const std::string& text) const { return m_console->sql(text); }
    PaymentSeed& seed() const { return m_console->seed(); }
    void signIn(const QString& login, Scope scope = Scope::Mine)
    {
        m_window = m_console->signInAt(u"inbox"_s, login);
        page()->showScope(scope);
        settle();
    }
    QVector<InboxProblem> problems() const
    {
        page()->refreshNow();
        settle();
        QVector<InboxProblem> all;
        for (int row = 0; row < page()->model()->rowCount(); ++row)
            all << page()->problemAt(row);
        return all;
    }
    InboxProblem titled(const QString& title) const
    {
        for (const InboxProblem& problem : problems())
            if (problemTitle(problem) == title)
                return problem;
        return {};
    }
    QString steps() const
    {
        QStringList lines;
        for (const InboxProblem& problem : problems())
            lines << problemTitle(problem) + u": "_s + nextStepText(problem.step);
        lines.sort();
        return lines.join(u'\n');
    }
    void select(const InboxProblem& problem) const
    {
        page()->table()->select(problem.id);
        settle();
    }
    void writeNote(const QString& text) const
    {
        auto* dialog = openDialog<recovery::NoteDialog>();
        QVERIFY(dialog);
        dialog->noteField()->setPlainText(text);
        dialog->actButton()->click();
        settle();
    }

    std::string refunded(const std::string& payment, std::int64_t minor, const std::string& proof) const
    {
        seed().approve("finance1", seed().request("operations2", "reverse_payment", payment, minor));
        seed().executeActions();
        seed().endRefunds(proof);
        return payment;
    }
    std::string refer(const std::string& payment, const std::string& login = "support1") const
    {
        return sql("set session authorization " + login + "; select console.refer(gen_random_uuid(), '" + payment
                   + "', 'The customer sees no refund') ->> 'code'");
    }
    void seedSuggestion() const
    {
        seed().payment("Unknown", "S-1", 57'600);
        m_console->settlement().file("day.csv", {{"sale", "", "BNK-4", 57'600}});
        seed().letSendsPass();
    }
    // Every kind of item, in 14 problems.
    void seedEveryKind() const
    {
        refunded(seed().payment("Completed", "F-1"), 300, "declined");
        refunded(seed().payment("Completed", "R-1"), 400, "unknown");
        seed().payment("Unknown", "U-1", 11'100);
        sql("update tekil.payment set unknown_reason = 'unreadable_answer' where invoice_id = 'U-1'");
        for (const char* invoice : {"O-1", "O-2", "O-3"})
            seed().payment("Unknown", invoice, 22'200);
        seed().withdraw("W-1", 3'300, "no_answer");
        seed().request("operations2", "reverse_payment", seed().payment("Completed", "A-1"), 100);
        sql("insert into tekil.provider_event (provider_id, content_hash, body, received_at, next_at) values (1, "
            "sha256('d'), jsonb_build_object('status', 'disputed', 'reason', 'fraudulent', 'disputeReference', 'D-1', "
            "'evidenceDueAt', tekil.utc_text(now() + interval '3 days'), 'operationId', '"
            + seed().payment("Completed", "D-1") + "'), now(), now())");
        sql("select tekil.apply_dispute_event(max(event_id), gen_random_uuid()) from tekil.provider_event");
        sql("update tekil.reconciliation_case set state = 'resolved', resolved_at = now()");
        seedSuggestion();
        const std::string twice = seed().payment("Completed", "C-1", 64'000);
        const std::string file = m_console->settlement().file(
            "twice.csv",
            {{"sale", twice, sql("select provider_reference from tekil.payment where invoice_id = 'C-1'"), 64'000},
             {"sale", twice, "BNK-SECOND", 64'000}});
        m_console->settlement().file("upload.csv", {{"sale", "", "BNK-5", 100}}, true);
        sql("select tekil.store_layout_questions(" + file
            + ", 'tr-pos', '{bsmv}', '{column BSMV has an amount that is not read}', '{null}', null)");
        sql("insert into tekil.payout (payout_id, provider_id, file_id, names, amount_minor, currency, pays_on, "
            "next_at)"
            " values (gen_random_uuid(), 1, "
            + file + ", '{PO-20}', 1773380, 'TRY', current_date - 20, now())");
        sql("update tekil.outbox_message set state = 'parked' where sequence = 1 and operation_id in (select "
            "operation_id from tekil.payment where invoice_id = 'A-1')");
        refer(seed().payment("Completed", "Q-1"));
        seed().letSendsPass();
    }
    // Requests an action as operations1, and returns the request's id.
    std::string request(const std::string& kind, const QString& objectId, const std::string& members = "{}") const
    {
        const std::string head = "'" + kind + "', '" + objectId.toStdString() + "', ";
        const std::string evidence = sql("select case when needs_evidence then "
                                         "'{\"kind\":\"provider_statement\",\"text\":\"letter\"}' else '{}' end::jsonb"
                                         " || '"
                                         + members + "' from tekil.action_kind where kind = '" + kind + "'");
        return sql("set session authorization operations1; select console.request_action(gen_random_uuid(), '" + kind
                   + "', p ->> 'objectId', (p ->> 'objectVersion')::bigint, p ->> 'effectHash', null, 'other', 'why', '"
                   + evidence + "') -> 'request' ->> 'requestId' from console.preview_action(" + head + "null, '"
                   + evidence + "') p");
    }
    QString workOf(MainWindow* window)
    {
        m_window = window;
        return steps();
    }

private Q_SLOTS:
    void everyKindOfItemIsInExactlyOneRow()
    {
        seedEveryKind();
        QStringList kinds = recovery::itemKinds();
        kinds.sort();
        QCOMPARE(QString::fromStdString(
                     sql("select string_agg(distinct kind collate \"C\", ' ' order by kind collate \"C\") "
                         "from console.inbox")),
                 kinds.join(u' '));
        signIn(u"operations1"_s, Scope::All);
        QCOMPARE(steps(), u"3 payments without a response: Wait for the status inquiry\n"
                          "A message was not delivered: Resend\n"
                          "Customer charged twice: Refund the extra charge\n"
                          "Dispute: Fraud: Respond at the provider\n"
                          "File layout is not confirmed: Confirm or map its layout\n"
                          "Payout is late: Import the bank statement\n"
                          "Question from support: Answer support\n"
                          "Refund failed: Refund again\n"
                          "Refund: Wait for the approval\n"
                          "Settlement file needs approval: Request its approval\n"
                          "Unknown payment, probably charged: Confirm the match\n"
                          "Unknown payment: Wait for the status inquiry\n"
                          "Unknown refund: Wait for the status inquiry\n"
                          "Unknown withdrawal: Wait for the status inquiry"_s);
        QStringList items;
        for (const InboxProblem& problem : problems()) {
            items += problem.itemIds;
            QVERIFY2(problem.deadlineUs > problem.openedUs, qPrintable(problem.id));
            QCOMPARE(problemOwner(problem), problem.kind == u"request" ? u"finance"_s : u"operations"_s);
        }
        items.sort();
        QCOMPARE(items.join(u' '),
                 QString::fromStdString(
                     sql("select string_agg(item_id, ' ' order by item_id collate \"C\") from console.inbox")));
        select(titled(u"Unknown payment, probably charged"_s));
        shootScreens(*m_window, u"inbox"_s);
    }

    void everyKindOfCaseHasANextStep()
    {
        const auto firstActions = sql("select string_agg(distinct ends_by[1], ' ') from tekil.case_kind");
        for (const QString& action : QString::fromStdString(firstActions).split(u' '))
            QVERIFY2(!nextStepText(action).isEmpty(), qPrintable(action));
    }

    void everyTabCountsItsRowsForEveryRole()
    {
        seedEveryKind();
        for (const auto& [login, mine] : {std::pair(u"operations1"_s, 13),
                                          {u"finance1"_s, 1},
                                          {u"support1"_s, 0},
                                          {u"auditor1"_s, 0},
                                          {u"admin1"_s, 0}}) {
            m_window = m_console->signInAt(u"inbox"_s, login);
            QCOMPARE(page()->scope(), mine > 0 ? Scope::Mine : Scope::All);
            for (const auto& [scope, rows] :
                 {std::pair(Scope::Mine, mine), {Scope::Others, 14 - mine}, {Scope::All, 14}}) {
                page()->showScope(scope);
                QCOMPARE(problems().size(), rows);
                QCOMPARE(page()->tabs()->tabData(static_cast<int>(scope)).toInt(), rows);
                QCOMPARE(page()->badge(), mine);
            }
            page()->showFiltered(u"kind:case"_s);
            QCOMPARE(problems().size(), 2);
            QCOMPARE(page()->tabs()->tabData(static_cast<int>(Scope::All)).toInt(), 2);
            QCOMPARE(page()->badge(), mine);
        }
    }

    void overdueWorkComesFirstAndCriticalWorkLeadsItsGroup()
    {
        seedEveryKind();
        sql("update tekil.idempotency_record set created_at = now() - interval '36 h 30 min' where invoice_id = 'U-1';"
            "update tekil.reconciliation_case set opened_at = now() - interval '12 days' where kind = "
            "'duplicate_charge'");
        signIn(u"operations1"_s);
        const QVector<InboxProblem> rows = problems();
        QCOMPARE(problemTitle(rows.at(0)), u"Customer charged twice"_s);
        QCOMPARE(problemTitle(rows.at(1)), u"Payout is late"_s);
        QCOMPARE(deadlineText(rows.at(2), m_window->session()->serverNowUs()), u"12 h late"_s);
        QStringList headings;
        for (int row = 0; row < rows.size(); ++row)
            headings << inbox::headingOf(*page()->table(), row);
        QCOMPARE(headings.mid(0, 3), (QStringList{u"Overdue"_s, {}, {}}));
        QVERIFY(!headings.at(3).isEmpty());
        QCOMPARE(headings.count(u"Later"_s), 1);
    }

    void everyProblemMovesToTheApproverAndBack()
    {
        seedEveryKind();
        signIn(u"operations1"_s);
        MainWindow* operations = m_window;
        MainWindow* finance = m_console->signIn(u"finance1"_s);
        finance->showPage(u"inbox"_s);
        const QString atFirst = workOf(operations), financeAtFirst = workOf(finance);
        for (const auto& [title, kind] :
             QVector<std::pair<QString, std::string>>{{u"Unknown payment"_s, "resolve_charged"},
                                                      {u"Unknown refund"_s, "resolve_refunded"},
                                                      {u"Unknown withdrawal"_s, "resolve_paid"},
                                                      {u"Unknown payment, probably charged"_s, "force_match"},
                                                      {u"Customer charged twice"_s, "refund_charge"},
                                                      {u"Settlement file needs approval"_s, "apply_settlement"},
                                                      {u"File layout is not confirmed"_s, "confirm_layout"},
                                                      {u"Refund failed"_s, "reverse_payment"},
                                                      {u"Question from support"_s, "reverse_payment"}}) {
            m_window = operations;
            const InboxProblem problem = titled(title);
            const QString id = problem.panelId().section(u'/', 1);
            const std::string requestId
                = kind != "force_match"
                      ? request(kind, id)
                      : request(kind, QString::fromStdString(sql("select case_id from tekil.settlement_proposal")),
                                sql("select evidence from console.settlement_proposal"));
            QVERIFY2(!requestId.empty(), qPrintable(title));
            QVERIFY2(titled(title).id.isEmpty(), qPrintable(title));
            QCOMPARE(page()->counts(), (inbox::ProblemCounts{12, 2}));
            m_window = finance;
            QCOMPARE(titled(title).id, problem.id);
            QCOMPARE(titled(title).step, u"approve"_s);
            sql("set session authorization finance1; select console.decide_action(gen_random_uuid(), request_id, "
                "version, effect_hash, 'send_back', 'Check again') from console.action_request where request_id = '"
                + requestId + "'");
            QCOMPARE(workOf(finance), financeAtFirst);
            m_window = operations;
            QCOMPARE(titled(title).step, u"revise"_s);
            sql("set session authorization operations1; select console.withdraw_action(gen_random_uuid(), '" + requestId
                + "')");
            QCOMPARE(workOf(operations), atFirst);
        }
    }

    void anOutageMovesToTheApproverAsOneRow()
    {
        seed().payment("Unknown", "1");
        seed().payment("Unknown", "2");
        seed().letSendsPass();
        signIn(u"operations1"_s, Scope::All);
        select(problems().value(0));
        chooseFrom(page()->detail()->actionRow()->button(u"resolve"_s), u"resolve_many_charged"_s);
        submitForm(openDialog<actions::RequestDialog>());
        QCOMPARE(sql("select count(*) from tekil.action_item"), "2");
        QCOMPARE(problems().size(), 1);
        QCOMPARE(problems().front().step, u"await_approval"_s);
    }

    void aHeldFileStandsForThePaymentsThatItResolves()
    {
        const std::string listed = seed().payment("Unknown", "1");
        m_console->settlement().file("upload.csv", {{"sale", listed, "BNK-5", 100'000}}, true);
        signIn(u"operations1"_s);
        QCOMPARE(steps(), u"Settlement file needs approval: Request its approval"_s);
        page()->showFiltered(u"invoice:1"_s);
        QCOMPARE(problems().size(), 1);
    }

    void everyPanelHasItsNotesAndItsNextStepAsTheOnlyPrimaryAction()
    {
        seedEveryKind();
        signIn(u"finance1"_s, Scope::All);
        const QHash<QString, QString> primaries{{u"inquiry"_s, u"Inquire now"_s},
                                                {u"resend"_s, u"Resend"_s},
                                                {u"refund_charge"_s, u"Refund the charge…"_s},
                                                {u"submit_evidence"_s, u"Update…"_s},
                                                {u"trace_payout"_s, u"Import a statement…"_s},
                                                {u"answer_support"_s, u"Answer support…"_s},
                                                {u"refund_again"_s, u"Refund again…"_s},
                                                {u"approve"_s, u"Approve"_s},
                                                {u"apply_settlement"_s, u"Request approval…"_s},
                                                {u"confirm_layout"_s, u"Confirm layout…"_s},
                                                {u"confirm_match"_s, u"Request match, 576.00 TRY"_s}};
        for (const InboxProblem& problem : problems()) {
            select(problem);
            QStringList shown;
            for (const Button* button : page()->detail()->findChildren<Button*>())
                if (button->isVisible() && button->weight() == Button::Weight::Primary && button->isEnabled())
                    shown << button->text();
            QVERIFY2(shown.size() == 1 && primaries.contains(problem.step)
                         && shown.front().startsWith(primaries[problem.step]),
                     qPrintable(problem.step + u": "_s + shown.join(u'|')));
            page()->acts()->button(u"note"_s)->click();
            writeNote(u"About "_s + problem.id);
            QTRY_VERIFY2_WITH_TIMEOUT(textsUnder(page()->detail()).contains(u"About "_s + problem.id),
                                      qPrintable(problem.id), kWait);
            page()->acts()->button(u"take"_s)->click();
            settle();
            QVERIFY2(titled(problemTitle(problem)).assignee == u"finance1", qPrintable(problem.id));
        }
        page()->showScope(Scope::Mine);
        QCOMPARE(problems().size(), 14);
        QCOMPARE(m_window->page(), page());
    }

    // An action is offered as possible exactly if its preview accepts it, or only lacks what its form asks for.
    void everyPossibleActionAndObstacleAgreesWithItsPreview()
    {
        seedEveryKind();
        const std::string held = seed().payment("Completed", "H-1", 5'000);
        m_console->settlement().file(
            "less.csv",
            {{"sale", held, sql("select provider_reference from tekil.payment where invoice_id = 'H-1'"), 5'000},
             {"refund", held, "BNK-BACK", -5'000}});
        const std::string offers
            = "set session authorization operations1; with offer as ("
              " select a from console.record r, jsonb_array_elements(console.record_of(r.record_id) -> 'actions') a"
              " union all select a from console.reconciliation_case c,"
              " jsonb_array_elements(console.case_actions(c.case_id)) a),"
              " judged as (select a, console.preview_action(a ->> 'action', a ->> 'objectId', null,"
              " coalesce(a -> 'beside', '{}')) ->> 'code' as code from offer"
              " where a ->> 'action' not in ('ask', 'dismiss', 'record_dispute')) ";
        QCOMPARE(sql(offers
                     + "select coalesce(string_agg(a::text || coalesce(code, ''), ' '), '') from judged where"
                       " a ->> 'obstacle' is distinct from 'open_request' and (a ->> 'obstacle' is null) <>"
                       " (coalesce(code, 'evidence_missing') in ('evidence_missing', 'evidence_invalid',"
                       " 'amount_invalid', 'contrary_evidence'))"),
                 "");
        const auto obstacles = QString::fromStdString(
            sql(offers + "select string_agg(distinct a ->> 'obstacle', ' ') from judged"));
        for (const QString& expected : {u"money_held"_s, u"open_request"_s, u"charged_back"_s})
            QVERIFY2(obstacles.contains(expected), qPrintable(obstacles));
        for (const QString& code : obstacles.split(u' '))
            QVERIFY2(actionObstacleText(code).endsWith(u'.'), qPrintable(code));
    }

    void aProviderWithoutInquiriesOffersNone()
    {
        sql("update tekil.provider set can_inquiry = false");
        const QString id = QString::fromStdString(seed().payment("Unknown", "1"));
        seed().letSendsPass();
        signIn(u"operations1"_s);
        select(problems().value(0));
        const ActionBar* row = page()->detail()->actionRow();
        QCOMPARE(row->primary(), u"resolve"_s);
        QCOMPARE(row->button(u"ask"_s)->accessibleDescription(), u"This provider has no status inquiry."_s);
        m_window->showPage(u"unknown"_s);
        settle();
        const ListPage* unknown = WholeConsole::unknown(m_window);
        unknown->table()->select(id);
        settle();
        QVERIFY(unknown->acts()->button(u"take"_s)->isEnabled() && !unknown->acts()->button(u"ask"_s)->isEnabled());
    }

    void aSuggestionIsConfirmedInThreeClicks()
    {
        seedSuggestion();
        signIn(u"operations1"_s);
        const RecordView* list = page()->table()->mainView();
        QTRY_COMPARE(page()->model()->rowCount(), 1);
        QTest::mouseClick(list->viewport(), Qt::LeftButton, {}, QPoint(100, list->rowHeight(0) - 10));
        settle();
        for (const QString& text : {u"A settlement line probably is this charge."_s, u"If finance approves"_s})
            QTRY_VERIFY2(textsUnder(page()->detail()).contains(text), qPrintable(text));
        const ActionBar* row = page()->detail()->actionRow();
        QTest::mouseClick(row->button(row->primary()), Qt::LeftButton);
        const QPointer<actions::RequestDialog> form = openDialog<actions::RequestDialog>();
        QTRY_VERIFY_WITH_TIMEOUT(form->hasPreview() && form->actButton()->isEnabled(), kWait);
        QTest::mouseClick(form->actButton(), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(sql("select count(*) from tekil.action_request where kind = 'force_match'"), "1",
                                  kWait);
        seed().approve("finance1", sql("select request_id from tekil.action_request"));
        page()->showScope(Scope::All);
        QCOMPARE(steps(), u"Unknown payment, probably charged: Wait for the engine"_s);
        QCOMPARE(seed().executeActions(), "executed");
        QCOMPARE(steps(), QString());
        QCOMPARE(sql("select status from tekil.payment"), "Completed");
    }

    void supportSendsAPaymentToOperationsAndReadsTheAnswer()
    {
        const std::string payment = seed().payment("Completed", "45502");
        const auto openAsSupport = [&] {
            m_window = m_console->signInAt(u"record"_s, u"support1"_s);
            m_window->page()->open(QString::fromStdString(payment));
            settle();
        };
        openAsSupport();
        QCOMPARE(recordIn(m_window)->acts()->primary(), u"refer"_s);
        recordIn(m_window)->acts()->run(u"refer"_s);
        writeNote(u"Refund not received"_s);
        QCOMPARE(refer(payment), "done");
        for (const char* login : {"auditor1", "admin1"})
            QCOMPARE(sql(std::string("select has_function_privilege('") + login
                         + "', 'console.refer(uuid, text, text)', 'execute')"),
                     "f");

        signIn(u"operations1"_s);
        QCOMPARE(steps(), u"Question from support: Answer support"_s);
        select(problems().front());
        QVERIFY(textsUnder(page()->detail()).contains(u"Refund not received"_s));
        recordIn(m_window)->acts()->run(u"note"_s);
        writeNote(u"Internal remark"_s);
        recordIn(m_window)->acts()->run(u"answer"_s);
        writeNote(u"No refund was requested"_s);
        QCOMPARE(steps(), QString());

        openAsSupport();
        QStringList readable;
        for (const payments::DeskNote& note : recordIn(m_window)->record()->notes)
            readable << note.text;
        QCOMPARE(readable.join(u'|'), u"No refund was requested||The customer sees no refund|Refund not received"_s);
    }

    void aFailedRefundWaitsUntilItIsRepeatedOrDismissed()
    {
        const std::string payment = refunded(seed().payment("Completed", "45502"), 25'780, "unknown");
        seed().letSendsPass();
        seed().approve("finance1", seed().request("operations2", "resolve_not_refunded",
                                                  sql("select refund_id from tekil.refund")));
        seed().executeActions();
        sql("select tekil.follow_actions(10)"); // ends the refund's own request
        signIn(u"operations1"_s);
        select(titled(u"Refund failed"_s));
        const payments::PaymentRecord record = recordIn(m_window)->record().value();
        QCOMPARE(statusWord(record.shownStatus).word, u"Refund failed"_s);
        QVERIFY(customerSentence(record, Language::English).contains(u"A refund of 257.80 TRY did not go through."_s));
        recordIn(m_window)->acts()->run(u"reverse_payment"_s);
        auto* form = openDialog<actions::RequestDialog>();
        QVERIFY(form);
        QCOMPARE(form->amountField()->text(), u"257.80"_s);
        delete form;

        const std::string waiting = "select count(*) from console.inbox where kind = 'failed_refund'";
        refunded(payment, 100, "refunded");
        QCOMPARE(sql(waiting), "1"); // another amount is another refund
        refunded(payment, 25'780, "declined");
        QCOMPARE(sql(waiting), "1"); // the repeat has taken the place of the first
        refunded(payment, 25'780, "unknown");
        QCOMPARE(steps(), u"Unknown refund: Wait for the status inquiry"_s);
        seed().endRefunds("refunded");
        QCOMPARE(steps(), QString());

        refunded(payment, 500, "declined");
        select(titled(u"Refund failed"_s));
        recordIn(m_window)->acts()->run(u"dismiss"_s);
        writeNote(u"Paid back in cash"_s);
        QCOMPARE(steps(), QString());
        QCOMPARE(sql("select shown_status from console.record where kind = 'payment'"), "PartlyRefunded");
    }

    // An amount is chosen for the payment as the operator saw it, so no refund form outlives another refund.
    void aRefundFormIsBlockedOnceAnotherRefundIsMade_data()
    {
        QTest::addColumn<bool>("isRepeat");
        QTest::addColumn<QString>("proof");
        QTest::addColumn<bool>("isPaused");
        QTest::newRow("refund again") << true << u"refunded"_s << false;
        QTest::newRow("the other refund is Unknown") << true << u"unknown"_s << false;
        QTest::newRow("a first refund") << false << u"refunded"_s << false;
        QTest::newRow("opened from an outdated panel") << true << u"refunded"_s << true;
    }
    void aRefundFormIsBlockedOnceAnotherRefundIsMade()
    {
        QFETCH(bool, isRepeat);
        QFETCH(QString, proof);
        QFETCH(bool, isPaused);
        const std::string payment = seed().payment("Completed", "45502");
        isRepeat ? refunded(payment, 25'780, "declined") : refer(payment);
        signIn(u"operations1"_s);
        select(problems().front());
        if (isPaused) {
            m_window->session()->setPaused(true);
            refunded(payment, 25'780, proof.toStdString());
        }
        recordIn(m_window)->acts()->run(u"reverse_payment"_s);
        auto* form = openDialog<actions::RequestDialog>();
        QVERIFY(form);
        form->amountField()->setText(u"257.80"_s);
        if (!isPaused) {
            QTRY_VERIFY_WITH_TIMEOUT(form->hasPreview(), kWait);
            refunded(payment, 25'780, proof.toStdString());
        }
        QTRY_VERIFY_WITH_TIMEOUT(textsUnder(form).contains(u"has gone down since"_s), kWait);
        QVERIFY(!form->hasPreview());
        QVERIFY(!form->actButton()->isEnabled());
    }

    void aRequestsRowShowsWhatIsToBeApproved()
    {
        const std::string payment = seed().payment("Completed", "45502");
        refer(payment);
        seed().request("operations2", "reverse_payment", payment, 1'250);
        const std::string account = sql("select min(account_id) from tekil.account where kind = 'customer'");
        sql("update tekil.account set owner_name = 'Holder One' where account_id = " + account);
        QCOMPARE(sql("set session authorization admin1; select console.request_action(gen_random_uuid(), "
                     "'fund_account', p ->> 'objectId', (p ->> 'objectVersion')::bigint, p ->> 'effectHash', 500, "
                     "'setup', 'why', '{\"change\":\"fund\"}') ->> 'outcome' from console.preview_action("
                     "'fund_account', '"
                     + account + "', 500, '{\"change\":\"fund\"}') p"),
                 "done");
        signIn(u"finance1"_s, Scope::All);
        QStringList rows;
        for (const InboxProblem& problem : problems())
            rows << amountText(problem.amount.value()) + u' ' + problemSubtitle(problem, 0);
        rows.sort();
        QCOMPARE(rows.value(0).section(u" · "_s, 0, 0), u"12.50 TRY Invoice 45502"_s);
        QCOMPARE(rows.value(1), u"5.00 TRY %1 · Holder One"_s.arg(QString::fromStdString(account)));
    }

    void aFailedRefundThatWasMadeAfterAllIsNotOfferedAgain()
    {
        const std::string payment = refunded(seed().payment("Completed", "45502"), 25'780, "declined");
        const std::string refund = sql("select refund_id from tekil.refund");
        m_console->settlement().file("day.csv", {{"refund", refund, "BNK-R", -25'780}});
        signIn(u"operations1"_s);
        QCOMPARE(problems().size(), 1);
        QCOMPARE(problems().front().step, u"book_difference"_s);
        const std::string again = "select count(*) from jsonb_array_elements(console.record_of('" + payment
                                  + "') -> 'actions') a where a ->> 'step' = 'refund_again'";
        QCOMPARE(sql(again), "0");
        seed().approve("finance1",
                       seed().request("operations2", "book_difference",
                                      sql("select case_id from tekil.reconciliation_case where state = 'open'")));
        QCOMPARE(seed().executeActions(), "executed");
        QCOMPARE(sql(again), "0");
        QCOMPARE(steps(), QString());
    }

    void everyWordOfEveryRowFindsIt()
    {
        seedEveryKind();
        signIn(u"operations1"_s, Scope::All);
        for (const InboxProblem& problem : problems()) {
            QStringList texts{problemTitle(problem), nextStepText(problem.step), problemOwner(problem)};
            if (problem.count == 1)
                texts << problemSubtitle(problem, 0) << (problem.amount ? amountText(*problem.amount) : QString());
            QStringList beginnings;
            for (const QString& word : texts.join(u' ').split(u' '))
                if (word.size() > 2)
                    beginnings << word.chopped(1);
            typeInto(page()->filterField(), beginnings.join(u' '));
            QVERIFY2(std::ranges::count(problems(), problem.id, &InboxProblem::id) == 1, qPrintable(page()->filter()));
            QVERIFY2(problems().size() == 1, qPrintable(page()->filter()));
        }
        typeInto(page()->filterField(), u"O-2"_s);
        QCOMPARE(steps(), u"Unknown payment: Wait for the status inquiry"_s);
        typeInto(page()->filterField(), u"100% _"_s);
        QCOMPARE(steps(), QString());
    }

    void savedViewsOfCasesAndParkedMessagesStillWork()
    {
        seedEveryKind();
        const QString login = u"operations1"_s;
        saveView(u"cases"_s, login, {u"Twice"_s, u"type:duplicate_charge severity:critical"_s, u"opened"_s, {}, {}});
        saveView(u"parked_messages"_s, login, {u"Outbox"_s, u"stage:outbox A-1"_s, u"next"_s, {}, {}});
        signIn(login, Scope::All);
        QStringList found;
        for (const SavedView& view : savedViews(u"inbox"_s, login)) {
            Q_EMIT page()->views()->chosen(view);
            found << view.name + u" → "_s + steps();
            removeView(u"inbox"_s, login, view.name);
        }
        page()->clearFilter();
        QCOMPARE(found.join(u'\n'), u"Twice → Customer charged twice: Refund the extra charge\n"
                                    "Outbox → A message was not delivered: Resend"_s);
    }

    void pagesKeepEveryProblemInEveryOrder()
    {
        m_console->settlement().file("day.csv", {{"sale", "", "BNK-4", 57'600}});
        sql("insert into tekil.reconciliation_case (kind, severity, instance_id, provider_id, at_risk_minor, currency,"
            " facts, opened_at, subject) select 'fee_variance', 'warning', gen_random_uuid(), 1, n % 7, 'TRY', '{}',"
            " now() - n % 5 * interval '3 days', gen_random_uuid() from generate_series(1, 449) n");
        signIn(u"operations1"_s);
        m_window->session()->setPaused(true); // a refresh would fill in rows that paging had skipped
        for (const QString& order : {QString(), u"created"_s, u"amount"_s, u"risk"_s, u"deadline"_s}) {
            Q_EMIT page()->views()->chosen(
                {{}, {}, order, order == u"amount" ? Qt::DescendingOrder : Qt::AscendingOrder, {}});
            settle();
            KeysetModel* model = page()->model();
            QCOMPARE(model->total()->count, 450);
            QTRY_VERIFY_WITH_TIMEOUT((model->fetchMore({}), model->rowCount() == 450), kWait);
        }
    }

    void theBadgeOfAHiddenInboxFollowsUnknownPayments()
    {
        m_window = m_console->signInAt(u"payments"_s, u"operations1"_s);
        settle();
        seed().payment("Unknown", "1");
        QTRY_COMPARE_WITH_TIMEOUT(m_window->rail()->badge(u"inbox"_s), 1, kWait);
    }

    void approvalsAndDisputesHaveTheToolsOfTheInbox()
    {
        seedEveryKind();
        m_window = m_console->signInAt(u"inbox"_s, u"finance1"_s);
        for (const auto& [id, invoice] : {std::pair(u"approvals"_s, u"A-1"_s), {u"disputes"_s, u"D-1"_s}}) {
            m_window->showPage(id);
            auto* list = static_cast<ListPage*>(m_window->page());
            const auto matches = [list](const QString& terms) {
                list->filterBar()->showFiltered(terms);
                settle();
                return list->filterField()->error().isEmpty() ? list->model()->rowCount() : -1;
            };
            QCOMPARE(matches(u"assignee:me"_s), 0);
            QCOMPARE(matches(u"amount<0.5"_s), 0);
            const auto merchant = sql("select merchant from console.record where kind = 'payment' and reference = '"
                                      + invoice.toStdString() + "'");
            for (const QString& term : {invoice, u"merchant:"_s + QString::fromStdString(merchant), u"provider:bank"_s,
                                        u"amount>=1"_s, u"created:-2d.."_s})
                QVERIFY2(matches(term) == 1, qPrintable(id + u' ' + term));
            list->table()->select(list->model()->recordId(0));
            QTRY_VERIFY(list->acts()->button(u"take"_s)->isEnabled());
            list->acts()->button(u"take"_s)->click();
            QTRY_COMPARE(list->acts()->button(u"take"_s)->text(), u"Unassign"_s);
            list->acts()->button(u"note"_s)->click();
            writeNote(u"Called about "_s + id);
            QTRY_VERIFY(textsUnder(m_window).contains(u"Called about "_s + id));
            QCOMPARE(matches(u"assignee:me"_s), 1);
        }
        m_window->showPage(u"inbox"_s);
        QCOMPARE(steps(), u"Dispute: Fraud: Respond at the provider\nRefund: Approve or reject"_s);
    }
};

TEKIL_TEST(InboxTest)
#include "inbox_test.moc"
