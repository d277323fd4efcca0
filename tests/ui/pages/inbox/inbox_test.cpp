// The inbox holds every kind of waiting work, with the same tools for each.
#include "tests/support/staged_seed.h"
#include "tests/support/test_main.h"
#include "tests/support/ui_console.h"
#include "tests/support/ui_screens.h"
#include "ui/pages/inbox/cause_list.h"
#include "ui/records/actions/request_dialog.h"
#include "ui/records/assignments/work_dialogs.h"
#include "ui/shell/appearance.h"
#include "ui/toolkit/widgets/tables/record_view.h"

#include <QPlainTextEdit>

using namespace tekil::test;
using namespace tekil::ui;
using namespace Qt::Literals::StringLiterals;

class InboxTest : public ConsoleTest {
    Q_OBJECT

    inbox::InboxPage* page() const { return static_cast<inbox::InboxPage*>(m_window->page()); }
    std::string sql(const std::string& text) const { return m_console->sql(text); }
    QString column(const QString& id) const
    {
        settle();
        QStringList cells;
        for (int row = 0; row < page()->model()->rowCount(); ++row)
            cells << page()->model()->index(row, page()->model()->columnOf(id)).data().toString();
        cells.sort();
        return cells.join(u'|');
    }
    void seedUnknownRefund(const std::string& invoice) const
    {
        PaymentSeed& seed = m_console->seed();
        seed.approve("finance1",
                     seed.request("operations2", "reverse_payment", seed.payment("Completed", invoice), 400));
        seed.executeActions();
        seed.endRefunds("unknown");
    }
    // One item of each kind but a withdrawal and a suggestion. Of the two payouts, only one is late.
    void seedWork() const
    {
        PaymentSeed& seed = m_console->seed();
        seed.payment("Unknown", "U");
        seedUnknownRefund("R");
        seed.request("operations2", "reverse_payment", seed.payment("Completed", "A"), 100);
        sql("insert into tekil.provider_event (provider_id, content_hash, body, received_at, next_at) values (1, "
            "sha256('d'), jsonb_build_object('status', 'disputed', 'reason', 'fraudulent', 'disputeReference', 'D-1', "
            "'evidenceDueAt', tekil.utc_text(now() + interval '1 hour'), 'operationId', '"
            + seed.payment("Completed", "D") + "'), now(), now())");
        sql("select tekil.apply_dispute_event(max(event_id), gen_random_uuid()) from tekil.provider_event");
        sql("update tekil.reconciliation_case set state = 'resolved', resolved_at = now()");
        const std::string file = m_console->settlement().file("day.csv", {{"sale", "", "BNK-4", 57'600}});
        m_console->settlement().file("upload.csv", {{"sale", "", "BNK-5", 100}}, true);
        sql("insert into tekil.payout (payout_id, provider_id, file_id, names, amount_minor, currency, pays_on, "
            "next_at) "
            "select gen_random_uuid(), 1, "
            + file
            + ", array['PO-' || d], 1773380, 'TRY', current_date - d, now() "
              "from unnest('{1,20}'::int[]) d");
        sql("update tekil.outbox_message set state = 'parked' where ctid = (select min(ctid) from "
            "tekil.outbox_message)");
    }

private Q_SLOTS:
    void approvalsAndDisputesHaveTheToolsOfTheInbox()
    {
        seedWork();
        m_window = m_console->signInAt(u"inbox"_s, u"finance1"_s);
        for (const auto& [id, invoice] : {std::pair(u"approvals"_s, u"A"_s), {u"disputes"_s, u"D"_s}}) {
            m_window->showPage(id);
            auto* list = static_cast<ListPage*>(m_window->page());
            const auto matches = [list](const QString& terms) {
                list->filterBar()->showFiltered(terms);
                settle();
                return list->filterField()->error().isEmpty() ? list->model()->rowCount() : -1;
            };
            QCOMPARE(matches(u"assignee:me"_s), 0);
            QCOMPARE(matches(u"amount<0.5"_s), 0);
            for (const QString& term : {invoice, invoice == u"A" ? u"merchant:market"_s : u"merchant:shop"_s,
                                        u"provider:bank"_s, u"amount>=1"_s, u"created:-2d.."_s})
                QVERIFY2(matches(term) == 1, qPrintable(id + u' ' + term));
            list->table()->select(list->model()->recordId(0));
            QTRY_VERIFY(list->acts()->button(u"take"_s)->isEnabled());
            list->acts()->button(u"take"_s)->click();
            QTRY_COMPARE(list->acts()->button(u"take"_s)->text(), u"Unassign"_s);
            list->acts()->button(u"note"_s)->click();
            auto* dialog = openDialog<recovery::NoteDialog>();
            dialog->noteField()->setPlainText(u"Called about "_s + id);
            dialog->actButton()->click();
            QTRY_VERIFY(textsUnder(m_window).contains(u"Called about "_s + id));
            QCOMPARE(matches(u"assignee:me"_s), 1);
        }
        m_window->showPage(u"inbox"_s);
        page()->showFiltered(u"assignee:me"_s);
        QCOMPARE(column(u"kind"_s), u"Approval|Dispute"_s);
    }

    void theBadgeOfAHiddenInboxFollowsUnknownPayments()
    {
        m_window = m_console->signInAt(u"payments"_s, u"operations1"_s);
        settle();
        m_console->seed().payment("Unknown", "1");
        QTRY_COMPARE_WITH_TIMEOUT(m_window->rail()->badge(u"inbox"_s), 1, kWait);
    }

    void everyKindOfWorkIsListedAndCounted()
    {
        seedWork();
        m_window = m_console->signInAt(u"unknown"_s, u"operations1"_s);
        QCOMPARE(column(u"kind"_s), u"Payment|Refund"_s);
        QTRY_COMPARE(m_window->rail()->badge(u"unknown"_s), 2);
        QTRY_COMPARE(m_window->rail()->badge(u"inbox"_s), 8);
        m_window->showPage(u"inbox"_s);
        QCOMPARE(column(u"kind"_s), u"Approval|Case|Dispute|File|Message|Payment|Payout|Refund"_s);
        QCOMPARE(sql("select count(*) from console.handover(now()) where closed_at is null and kind <> 'alarm' "
                     "and status <> 'unknown'"), // the request behind the refund
                 "8");
        shootScreens(*m_window, u"inbox"_s);
        page()->showFiltered(u"kind:payout"_s);
        QCOMPARE(column(u"invoice"_s) + column(u"why"_s) + column(u"amount"_s), u"PO-20Late payout17,733.80"_s);
        page()->showFiltered(u"role:finance"_s);
        QCOMPARE(column(u"kind"_s), u"Approval"_s);
        page()->table()->setSort(inbox::kByDeadline, Qt::AscendingOrder);
        page()->showFiltered({});
        settle();
        QCOMPARE(page()->model()->index(0, page()->model()->columnOf(u"kind"_s)).data().toString(), u"Payout"_s);
        QCOMPARE(page()->model()->index(1, page()->model()->columnOf(u"kind"_s)).data().toString(), u"Dispute"_s);
    }

    void everyKindCanBeAssignedNotedAndOpened()
    {
        seedWork();
        m_window = m_console->signInAt(u"inbox"_s, u"operations1"_s);
        QTRY_COMPARE(page()->model()->rowCount(), 8);
        page()->table()->mainView()->selectAll();
        QTest::keyClick(page()->table()->mainView(), Qt::Key_T);
        QTRY_COMPARE(page()->resultBand()->sentence(), u"8 assigned to you."_s);
        QTest::keyClick(page()->table()->mainView(), Qt::Key_O);
        auto* dialog = openDialog<recovery::NoteDialog>();
        dialog->noteField()->setPlainText(u"Seen by the night shift"_s);
        dialog->actButton()->click();
        QTRY_COMPARE(sql("select count(distinct kind) from tekil.desk_note"), "8");
        page()->showFiltered(u"assignee:nobody"_s);
        QCOMPARE(column(u"kind"_s), QString());
        page()->showFiltered(u"assignee:me"_s);
        QTRY_COMPARE(page()->model()->rowCount(), 8);
        for (int row = 0; row < 8; ++row) {
            const QString id = page()->model()->recordId(row);
            page()->open(id);
            settle();
            QVERIFY2(textsUnder(page()->inspector()).contains(u"Seen by the night shift"_s), qPrintable(id));
            if (inbox::isRecordId(id) || id.startsWith(u"message/"))
                continue;
            QTest::keyClick(page()->table()->mainView(), Qt::Key_Return);
            QCOMPARE(m_window->page()->place().record.section(u'/', -1), id.section(u'/', -1));
            m_window->showPage(u"inbox"_s);
        }
    }

    void anUnknownRefundCanBeInquiredAbout()
    {
        seedUnknownRefund("R");
        sql("update tekil.idempotency_record set locked_until = now() + interval '1 h' where kind = 'refund'");
        m_window = m_console->signInAt(u"unknown"_s, u"operations1"_s);
        QTRY_COMPARE(page()->model()->rowCount(), 1);
        page()->table()->select(page()->model()->recordId(0));
        QTest::keyClick(page()->table()->mainView(), Qt::Key_P);
        QTRY_COMPARE(sql("select locked_until <= now() from tekil.idempotency_record where kind = 'refund'"), "t");
    }

    void anOutageOfSeveralKindsIsResolvedInFourClicks()
    {
        m_console->seed().payment("Unknown", "1");
        seedUnknownRefund("2");
        StagedSeed(m_console->database()).unknownHold("3");
        sql("update tekil.payment set unknown_reason = 'no_answer' where stage = 'Unknown'");
        m_console->seed().letSendsPass();
        m_window = m_console->signIn(u"operations1"_s);
        QTRY_COMPARE(page()->summary().causes.size(), 1);
        QTest::mouseClick(page()->causes()->rowOf(page()->summary().causes.front().key()), Qt::LeftButton);
        settle();
        chooseFrom(page()->acts()->button(u"resolve"_s), u"The provider executed"_s); // two clicks
        auto* form = openDialog<actions::RequestDialog>();
        form->reasonField()->setPlainText(u"Confirmed by the bank"_s);
        form->evidenceField()->setPlainText(u"Letter 12"_s);
        QTRY_VERIFY(form->hasPreview() && form->actButton()->isEnabled());
        QTest::mouseClick(form->actButton(), Qt::LeftButton);
        QTRY_COMPARE(sql("select count(*) from tekil.action_item"), "3");
    }

    void anOutageLeavesRoomForTenRowsAndClosesAnUnrelatedRecord()
    {
        m_console->seedDay();
        m_window = m_console->signIn(u"operations1"_s);
        m_window->resize(1366, 768);
        for (const Language language : {Language::Turkish, Language::English}) {
            setLanguage(language);
            QTRY_COMPARE(page()->model()->rowCount(), 5);
            page()->open(page()->model()->recordId(0));
            settle();
            QVERIFY(page()->inspector()->isVisible());
            const RecordView* view = page()->table()->mainView();
            QTRY_VERIFY(view->viewport()->height() >= 10 * view->rowHeight(0));
            QTRY_COMPARE(page()->acts()->button(u"more"_s)->y(), page()->acts()->button(u"resolve"_s)->y());
        }
        QTest::mouseClick(page()->causes()->rowOf(page()->summary().causes.front().key()), Qt::LeftButton);
        QVERIFY(!page()->inspector()->isVisible());
    }
};

TEKIL_TEST(InboxTest)
#include "inbox_test.moc"
