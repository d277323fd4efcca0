// Details that operators meet every day: refunded payments, searching, a steady list, focus and double clicks.
#include "tests/support/test_main.h"
#include "tests/support/ui_application.h"
#include "tests/support/ui_console.h"
#include "tests/support/ui_setup.h"
#include "ui/pages/inbox/approvals/request_detail.h"
#include "ui/records/history/event_words.h"
#include "ui/records/history/history_steps.h"
#include "ui/records/overview/overview_words.h"
#include "ui/records/payments/customer_words.h"
#include "ui/records/payments/payment_words.h"
#include "ui/toolkit/widgets/panels/inspector_header.h"
#include "ui/toolkit/widgets/tables/record_view.h"

#include <QMenu>
#include <QScrollBar>

using namespace tekil;
using namespace tekil::test;
using namespace tekil::ui;
using namespace Qt::Literals::StringLiterals;

class DailyUseTest : public ConsoleTest {
    Q_OBJECT

    ListPage* listAt(const QString& pageId, const QString& login)
    {
        m_window = m_console->signInAt(pageId, login);
        settle();
        return static_cast<ListPage*>(m_window->page());
    }
    QString refunded(const std::string& invoice, std::int64_t minor)
    {
        const std::string id = m_console->seed().payment("Completed", invoice, 10'000);
        m_console->seed().approve("finance1", m_console->seed().request("operations1", "reverse_payment", id, minor));
        m_console->seed().executeActions();
        m_console->seed().endRefunds("refunded");
        return QString::fromStdString(id);
    }
    payments::PaymentRecord recordOf(const QString& id) const
    {
        std::optional<payments::PaymentRecord> record;
        m_window->session()->ask(Lane::Inspector, payments::recordQueries(id), m_window,
                                 [&record](const Answer& answer) { record = payments::recordOf(answer); });
        settle();
        return record.value();
    }
    static QString cell(const ListPage* page, const QString& id, const QString& column)
    {
        return page->model()->index(page->model()->rowOf(id), page->model()->columnOf(column)).data().toString();
    }

private Q_SLOTS:
    void aRefundedPaymentSaysSoAndCanBeFiltered()
    {
        const QString whole = refunded("1", 10'000), part = refunded("2", 2'550);
        m_console->seed().payment("Completed", "3");
        ListPage* page = listAt(u"payments"_s, u"support1"_s);
        QCOMPARE(cell(page, whole, u"state"_s), u"Refunded"_s);
        QCOMPARE(cell(page, part, u"state"_s) + cell(page, part, u"refunded"_s), u"Partly refunded25.50"_s);
        page->open(part);
        settle();
        QVERIFY(page->inspector()->findChild<InspectorHeader*>()->accessibleName().startsWith(
            u"Partly refunded 25.50 TRY"_s));
        QVERIFY(payments::ticketSummaryOf(recordOf(whole)).contains(u"Refunded: 100.00 TRY\nNet paid: 0.00 TRY"_s));
        for (const auto& [filter, id] : {std::pair(u"state:refunded"_s, whole), {u"state:partly_refunded"_s, part}}) {
            page->showFiltered(filter);
            settle();
            QCOMPARE(page->model()->rowCount(), 1);
            QCOMPARE(page->model()->recordId(0), id);
        }
    }

    void aRefundsEventsDoNotRepeatTheChargesDuration()
    {
        const QString id = refunded("1", 10'000);
        listAt(u"payments"_s, u"support1"_s);
        const payments::PaymentRecord record = recordOf(id);
        int withChargesDuration = 0;
        for (const history::HistoryStep& step : history::stepsOf(record))
            withChargesDuration += history::attemptOf(record, step.event) ? 1 : 0;
        QCOMPARE(withChargesDuration, 2); // the charge's request and response
    }

    void aLateChargeIsNeverCalledNotCharged()
    {
        m_console->seedSettlementDay();
        const QString id = QString::fromStdString(
            m_console->sql("select operation_id from tekil.payment where invoice_id = '46001'"));
        const std::string caseId = m_console->sql(
            "select case_id from tekil.reconciliation_case where kind = 'late_capture'");
        m_console->sql(
            "set session authorization operations1; select console.request_action(gen_random_uuid(), 'return_charge', '"
            + caseId
            + "', (p ->> 'objectVersion')::bigint, p ->> 'effectHash', null, 'other', 'returned', e) from "
              "jsonb_build_object('kind', 'provider_statement', 'text', 'letter') e, "
              "console.preview_action('return_charge', '"
            + caseId + "', null, e) p");
        m_console->seed().approve("finance1", m_console->sql("select request_id from tekil.action_request"));
        QCOMPARE(m_console->seed().executeActions(), "executed");
        listAt(u"payments"_s, u"support1"_s);
        payments::PaymentRecord record = recordOf(id);
        QVERIFY(payments::customerSentence(record, Language::English).endsWith(u"has refunded that charge."_s));
        record.cost.extraRefundedMinor = 0;
        QVERIFY(payments::customerSentence(record, Language::English).contains(u"the bank reported a charge"_s));
    }

    void aClosedConnectionIsNotATimeout()
    {
        const QString id = QString::fromStdString(m_console->seed().payment("Unknown", "1"));
        listAt(u"payments"_s, u"support1"_s);
        const auto causeAfter = [&](const std::string& duration) {
            m_console->sql("update tekil.provider_attempt set ended_at = started_at + interval '" + duration + "'");
            return payments::whyUnknown(recordOf(id));
        };
        QCOMPARE(causeAfter("701 ms"), u"Provider closed the connection"_s);
        QVERIFY(causeAfter("5001 ms").startsWith(u"No response within"_s));
    }

    void searchFindsWhatTheListShows()
    {
        const QString id = QString::fromStdString(m_console->seed().payment("Completed", "FTR-2026-55888155", 17'400));
        m_console->seed().payment("Completed", "other");
        m_console->sql("update tekil.payment set customer_id = 'C-20588' where invoice_id <> 'other'");
        ListPage* page = listAt(u"payments"_s, u"support1"_s);
        QString customer;
        m_window->page(u"customers"_s)->find(u"c-20588"_s, [&customer](const FindAnswer& answer) {
            customer = answer.hits.value(0).id;
        });
        settle();
        QCOMPARE(customer, QString(u"payment/"_s + id));
        for (const QString& text : {id.right(8), u"55888155"_s, u"174 TL"_s}) {
            const QVector<FindHit> hits = search(m_window, text, u"record"_s) + search(m_window, text, u"payments"_s);
            QVERIFY2(hits.size() == 1, qPrintable(text));
            if (text.endsWith(u"TL"_s)) {
                page->open(hits.front().id);
                settle();
                QCOMPARE(page->model()->rowCount(), 1);
                QCOMPARE(page->model()->recordId(0), id);
            } else {
                QCOMPARE(hits.front().id, id);
            }
        }
    }

    void invoicesAndDatesAreWholeAndAChosenColumnStays()
    {
        const QString id = QString::fromStdString(
            m_console->seed().payment("Completed", "FTR-2026-000000000055888155"));
        m_console->sql("update tekil.payment set created_at = created_at - interval '2 days'");
        ListPage* page = listAt(u"payments"_s, u"operations1"_s);
        m_window->resize(1280, 720);
        page->open(id); // its panel narrows the list
        for (QAction* action : page->table()->columnMenu()->actions())
            if (action->text() == u"Idempotency key"_s)
                action->setChecked(true);
        settle();
        QVERIFY(page->table()->isColumnShown(u"key"_s));
        const RecordView* view = page->table()->mainView();
        for (const QString& column : {u"invoice"_s, u"created"_s})
            QVERIFY(view->columnWidth(page->model()->columnOf(column))
                    > QFontMetrics(faceFont(Face::Body)).horizontalAdvance(cell(page, id, column)) + 12);
        QTRY_VERIFY(view->horizontalScrollBar()->maximum() > 0);
    }

    void theUnknownListStaysPutAndMarksARequest()
    {
        ListPage* page = listAt(u"unknown"_s, u"operations1"_s);
        const auto top = [&] {
            page->refreshNow();
            settle();
            QCoreApplication::processEvents();
            return page->table()->mapTo(m_window.data(), QPoint()).y();
        };
        const int before = top();
        const std::string first = m_console->seed().payment("Unknown", "1");
        QCOMPARE(top(), before);
        for (const char* invoice : {"2", "3", "4"})
            m_console->seed().payment("Unknown", invoice);
        QCOMPARE(top(), before);
        const auto margin = [&] { return imageOf(*page->table(), 1).copy(0, px(28), px(16), px(28)); };
        const QImage unmarked = margin();
        m_console->seed().letSendsPass();
        m_console->seed().request("operations1", "resolve_charged", first, 100'000);
        top();
        QVERIFY(page->model()->isPending(0));
        QVERIFY(margin() != unmarked);
    }

    void anActionButtonLeavesTheFocusInTheList()
    {
        const QString id = QString::fromStdString(m_console->seed().payment("Unknown", "1"));
        ListPage* page = listAt(u"unknown"_s, u"operations1"_s);
        page->table()->select(id);
        Button* take = page->acts()->button(u"take"_s);
        QTRY_VERIFY_WITH_TIMEOUT(take->isEnabled(), kWait);
        take->setFocus();
        QTest::keyClick(take, Qt::Key_Space);
        settle();
        QVERIFY(page->table()->isAncestorOf(QApplication::focusWidget()));
    }

    void aDoubleClickApprovesOnceWithoutAnError()
    {
        m_console->seed().request("operations1", "reverse_payment", m_console->seed().payment("Completed", "1"), 100);
        const actions::RequestDetail* detail
            = static_cast<actions::ApprovalsPage*>(listAt(u"approvals"_s, u"finance1"_s))->detail();
        // The second click comes after the response, but before the request has been read again.
        connect(
            detail, &actions::RequestDetail::decided, this, [detail] { detail->approveButton()->click(); },
            Qt::QueuedConnection);
        click(detail->approveButton());
        settle();
        settle();
        QCOMPARE(m_console->sql(
                     "select string_agg(answer ->> 'code', ' ') from tekil.client_action where act = 'action.decide'"),
                 "done");
    }

    void aRequestsAgeAdvancesBesideItsPayment()
    {
        const std::string id = m_console->seed().payment("Completed", "1");
        m_console->seed().request("operations1", "reverse_payment", id, 100);
        ListPage* page = listAt(u"payments"_s, u"operations1"_s);
        page->open(QString::fromStdString(id));
        settle();
        const auto ageLine = [page] { return textsUnder(page->inspector()).split(u'\n').filter(u"operations1, "_s); };
        const QStringList first = ageLine();
        QCOMPARE(first.size(), 1);
        QTRY_VERIFY_WITH_TIMEOUT(ageLine() != first, kWait);
    }

    void reconciliationAsksForAFileAndApprovalsNameIt()
    {
        const ListPage* cases = listAt(u"reconciliation"_s, u"finance1"_s);
        QTRY_VERIFY_WITH_TIMEOUT(textsUnder(cases).contains(u"No settlement files have been imported"_s), kWait);
        const std::string unknown = m_console->seed().payment("Unknown", "1");
        m_console->seed().letSendsPass();
        const std::string file = m_console->settlement().file("march.csv", {{"sale", unknown, "B-1", 100'000}}, true);
        m_console->sql("set session authorization operations1; select console.request_action(gen_random_uuid(), "
                       "'apply_settlement', '"
                       + file
                       + "', (p ->> 'objectVersion')::bigint, p ->> 'effectHash', null, 'other', 'checked', '{}') from "
                         "console.preview_action('apply_settlement', '"
                       + file + "', null, '{}') p");
        const QString texts = textsUnder(listAt(u"approvals"_s, u"finance1"_s));
        QVERIFY2(texts.contains(u"march.csv (bank"_s), qPrintable(texts));
    }

    void openMoneyNamesItsCurrencies()
    {
        overview::Reading reading;
        reading.open = {{u"unknown"_s, u"bank"_s, 3, {100, 2, u"EUR"_s}},
                        {u"unknown"_s, u"bank"_s, 2, {100, 2, u"TRY"_s}},
                        {u"unknown"_s, u"cards"_s, 2, {50, 2, u"TRY"_s}}};
        QCOMPARE(overview::openSums(reading, u"unknown"_s), (QStringList{u"1.50 TRY"_s, u"1.00 EUR"_s}));
    }

    void qtsOwnButtonsHideTheirMnemonic()
    {
        QPushButton marked(u"&Open"_s), plain(u"Open"_s);
        for (QPushButton* button : {&marked, &plain})
            button->resize(120, 28);
        QCOMPARE(imageOf(marked, 1), imageOf(plain, 1));
    }
};

TEKIL_TEST(DailyUseTest)
#include "daily_use_test.moc"
