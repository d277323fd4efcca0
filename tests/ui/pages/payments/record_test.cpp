// The one record: what it says about an operation is true, complete and linked.
#include "tests/support/staged_seed.h"
#include "tests/support/test_main.h"
#include "tests/support/ui_console.h"
#include "tests/support/ui_screens.h"
#include "ui/records/history/history_steps.h"
#include "ui/records/operation/link_list.h"
#include "ui/records/payments/customer_words.h"
#include "ui/shell/find_box.h"
#include "ui/toolkit/widgets/inputs/field.h"

using namespace tekil::test;
using namespace tekil::ui;
using namespace Qt::Literals::StringLiterals;

class RecordTest : public ConsoleTest {
    Q_OBJECT

    std::string sql(const std::string& text) const { return m_console->sql(text); }
    payments::PaymentRecord record() const { return recordIn(m_window)->record().value_or(payments::PaymentRecord{}); }
    QString message() const { return payments::customerSentence(record(), Language::English); }
    QString texts() const { return textsUnder(recordIn(m_window)); }
    QString history() const
    {
        QStringList lines;
        for (const tekil::ui::history::HistoryStep& event : tekil::ui::history::stepsOf(record()))
            lines << event.text + u" ["_s + event.details + u']';
        return lines.join(u'\n');
    }
    void open(const std::string& id, const QString& login = u"support1"_s)
    {
        m_window = m_console->signInAt(u"record"_s, login);
        m_window->page()->open(QString::fromStdString(id));
        settle();
    }
    void showSummary() const { recordIn(m_window)->findChild<QTabBar*>()->setCurrentIndex(1); }
    QString firstRow(const QString& pageId, const QString& filter) const
    {
        m_window->showPage(pageId);
        m_window->page()->showFiltered(filter);
        settle();
        const RecordModel* model = static_cast<ListPage*>(m_window->page())->model();
        return model->index(0, model->columnOf(u"state"_s)).data().toString() + u' '
               + model->index(0, model->columnOf(u"amount"_s)).data().toString();
    }
    QString found(const QString& text) const
    {
        QStringList titles;
        for (const FindHit& hit : search(m_window, text, u"record"_s))
            titles << hit.title;
        return titles.join(u'|');
    }
    void report(const std::string& payment, const std::string& status) const
    {
        sql("insert into tekil.provider_event (provider_id, content_hash, body, received_at, next_at) values (1, "
            "sha256('"
            + status + "'), jsonb_build_object('status', '" + status
            + "', 'disputeReference', 'DP-1', 'evidenceDueAt', "
              "'2040-01-10T12:00:00Z', 'operationId', '"
            + payment + "'), now(), now())");
        sql("select tekil.apply_dispute_event(max(event_id), gen_random_uuid()) from tekil.provider_event");
    }
    // A merchant's refund under the key "refund-1", which is then repeated twice.
    std::string replayedRefund(const std::string& payment) const
    {
        PaymentSeed& seed = m_console->seed();
        seed.approve("finance1", seed.request("operations1", "reverse_payment", payment, 4'000));
        seed.executeActions();
        seed.endRefunds("refunded");
        sql("set session_replication_role = replica; update tekil.refund set merchant_key = 'refund-1';"
            "reset session_replication_role;"
            "insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, facts) select merchant_id, "
            "merchant_key, refund_id, 'replay', jsonb_build_object('times', 2) from tekil.refund");
        return sql("select refund_id from tekil.refund");
    }

private Q_SLOTS:
    void aDeclineNamesThePaymentThatPaidItsInvoice()
    {
        const std::string declined = m_console->seed().payment("Failed", "77", 100'000, "first");
        m_console->seed().payment("Completed", "other"); // the seed alternates between its two merchants
        const std::string paid = m_console->seed().payment("Completed", "77", 100'000, "second");
        sql("set session_replication_role = replica; update tekil.payment set merchant_id = 1");
        m_window = m_console->signIn(u"support1"_s);
        typeInto(m_window->page()->findChild<FindBox*>()->field(), u"first"_s);
        QTRY_COMPARE(m_window->page()->id(), u"record"_s);
        QTRY_COMPARE(record().operationId.toStdString(), declined);
        QVERIFY2(message().contains(u"Another payment of 1,000.00 TRY paid the invoice on "_s), qPrintable(message()));
        QVERIFY(!message().contains(u"not charged"_s));
        QVERIFY2(history().contains(u"Other payment of this invoice: Completed"_s), qPrintable(history()));
        shootScreens(*m_window, u"record-paid-invoice"_s);
        for (Button* button : m_window->page()->findChildren<Button*>())
            if (button->isVisible() && button->text() == u"Open payment")
                button->click();
        QTRY_COMPARE(record().operationId.toStdString(), paid);
        m_window->goBack();
        QTRY_COMPARE(record().operationId.toStdString(), declined);
    }

    void heldMoneyAndThenTheCorrectionLead()
    {
        PaymentSeed& seed = m_console->seed();
        const std::string id = seed.payment("Completed", "77");
        sql("select tekil.finish_operations('{" + id
            + "}', '{0}', '{null}', '{declined}', '{null}', '{null}', '{null}', '{null}', gen_random_uuid(), "
              "'{true}')");
        open(id);
        QVERIFY2(texts().contains(u"1,000.00 TRY is in doubt"_s), qPrintable(texts()));
        QVERIFY2(history().contains(u"contradicts the record: it was declined"_s), qPrintable(history()));
        QCOMPARE(record().cost.refundableMinor, 0);
        seed.approve("finance1", seed.request("operations1", "book_difference",
                                              sql("select case_id from tekil.reconciliation_case"), 100'000));
        seed.executeActions();
        open(id);
        QVERIFY2(texts().contains(u"from the provider: Failed, 1,000.00 TRY"_s), qPrintable(texts()));
        QVERIFY2(message().contains(u"you were not charged"_s), qPrintable(message()));
        QCOMPARE(firstRow(u"payments"_s, {}), u"Failed (corrected) 1,000.00"_s);
    }

    void anOpenDisputePromisesNothing()
    {
        const std::string id = m_console->seed().payment("Completed", "77");
        report(id, "disputed");
        sql("update tekil.reconciliation_case set state = 'resolved', resolved_at = now();"
            "set session_replication_role = replica; update tekil.dispute set taken_minor = amount_minor;"
            "update tekil.payment set charged_back_minor = amount_minor");
        open(id);
        QCOMPARE(statusWord(record().shownStatus).word, u"Disputed"_s);
        QVERIFY2(texts().contains(u"evidence due 2040-01-10"_s), qPrintable(texts()));
        QVERIFY2(message().endsWith(u"has not been decided."_s) && !message().contains(u"returned"_s),
                 qPrintable(message()));
        QCOMPARE(firstRow(u"payments"_s, {}), u"Disputed 1,000.00"_s);
        sql("update tekil.dispute set status = 'lost', closed_at = now()");
        open(id);
        QCOMPARE(record().shownStatus, u"ChargedBack"_s);
        QVERIFY(message().contains(u"has returned 1,000.00 TRY"_s));
    }

    void aPartialCaptureHasItsCapturedAmountEverywhere()
    {
        const StagedSeed seed(m_console->database());
        const std::string hold = seed.hold("77", 90'000);
        seed.startStep(hold, "capture", "61234");
        seed.endStep(hold, "captured");
        open(hold);
        QCOMPARE(record().effectiveMinor, 61'234);
        QCOMPARE(search(m_window, u"77"_s, u"record"_s).value(0).amount, u"612.34 TRY"_s);
        for (const QString& filter : {QString(), u"amount:612.34"_s, u"amount:900"_s, u"amount<700"_s})
            QCOMPARE(firstRow(u"payments"_s, filter), u"Completed 612.34"_s);
    }

    void theSourceOfAnOutcomeIsTheTrueOne()
    {
        const std::string byFile = m_console->seed().payment("Unknown", "1"),
                          byHand = m_console->seed().payment("Unknown", "2");
        m_console->seed().letSendsPass();
        sql("select tekil.end_unknown_payment('" + byFile
            + "', 'not_charged', null, 'settlement', 'test', clock_timestamp())");
        m_console->seed().approve("finance1", m_console->seed().request("operations1", "resolve_not_charged", byHand));
        m_console->seed().executeActions();
        open(byFile);
        showSummary();
        QVERIFY2(texts().contains(u"Outcome from\nSettlement file"_s) && !texts().contains(u"Manually"_s),
                 qPrintable(texts()));
        open(byHand);
        showSummary();
        QVERIFY(texts().contains(u"Outcome from\nOperator"_s) && texts().contains(u"Manually marked as not charged"_s));
    }

    void aRefundsKeyAndItsReplaysAreInEveryHistory()
    {
        const std::string payment = m_console->seed().payment("Completed", "77"), refund = replayedRefund(payment);
        open(payment);
        QVERIFY2(history().contains(u"Refund · Request received [Key refund-1"_s), qPrintable(history()));
        QVERIFY(history().contains(u"Refund · Retried, returned the stored response, 2 times [Key refund-1"_s));
        open(refund);
        QVERIFY2(history().contains(u"\nRetried, returned the stored response, 2 times [Key refund-1"_s),
                 qPrintable(history()));
        QCOMPARE(record().attempts.size(), 1);
        QCOMPARE(record().entries.size(), 2);
        shootScreens(*m_window, u"record-refund"_s);
        QCOMPARE(firstRow(u"refunds"_s, u"invoice:77"_s), u"Completed 40.00"_s);

        m_window->showPage(u"customers"_s);
        m_window->page()->open(u"payment/"_s + QString::fromStdString(payment));
        settle();
        const RecordModel* events = static_cast<ListPage*>(m_window->page())->model();
        QStringList keys;
        for (int row = 0; row < events->rowCount(); ++row)
            keys << events->raw(row, events->columnOf(u"key"_s)).toString();
        QCOMPARE(keys.count(u"refund-1"_s), 2);
        QVERIFY(textsUnder(m_window->page()).contains(u"Pays from account 101"_s));
    }

    void referencesOfEveryKindAreFound()
    {
        const std::string payment = m_console->seed().payment("Completed", "77"), refund = replayedRefund(payment);
        report(payment, "disputed");
        const std::string file = m_console->settlement().file("day.csv", {{"sale", payment, "bank-77", 100'000},
                                                                          {"sale", payment, "BNK-TWICE", 100'000},
                                                                          {"sale", "", "BNK-STRAY", 500}});
        sql("insert into tekil.payout (payout_id, provider_id, file_id, names, amount_minor, currency, pays_on) values "
            "(gen_random_uuid(), 1, "
            + file
            + ", '{PO-1,TRACE-9}', 100, 'TRY', current_date);"
              "update tekil.payment set customer_id = null");
        open(payment);
        QCOMPARE(found(u"BNK-TWICE"_s), u"Invoice 77"_s);
        QCOMPARE(found(u"DP-1"_s), u"Dispute of invoice 77"_s);
        QCOMPARE(found(u"refund-1"_s), u"Refund of invoice 77"_s);
        QCOMPARE(found(QString::fromStdString(refund).right(8)), u"Refund of invoice 77"_s);
        QCOMPARE(found(u"PO-1"_s) + u'|' + found(u"TRACE-9"_s), u"Payout PO-1|Payout PO-1"_s);
        QCOMPARE(search(m_window, u"BNK-STRAY"_s, u"record"_s).value(0).pageId, u"inbox"_s);
    }

    void aSharedReferenceFindsEveryMatch()
    {
        m_console->settlement().file("day.csv", {{"sale", "", "bank-77", 500}});
        m_console->seed().payment("Unknown", "bank-77");
        open(m_console->seed().payment("Completed", "FTR-2026-77")); // its provider reference is bank-77
        QVERIFY(found(u"bank-77"_s).startsWith(u"Invoice bank-77|Invoice FTR-2026-77|"_s));
        QCOMPARE(search(m_window, u"bank-77"_s, u"record"_s).value(2).pageId, u"inbox"_s);
        QCOMPARE(found(u"FTR…6-77"_s), u"Invoice FTR-2026-77"_s);
    }

    void accountsAndRefundsAreLinks()
    {
        const std::string payment = m_console->seed().payment("Completed", "77"), refund = replayedRefund(payment);
        open(payment, u"operations1"_s);
        const QVector<RelatedRecord> links = recordIn(m_window)->findChild<LinkList*>()->links();
        QCOMPARE(links.value(0), (RelatedRecord{u"From account 101 · C-20418"_s, u"accounts"_s, u"101"_s}));
        QVERIFY(links.contains(
            RelatedRecord{u"Refund of 40.00 TRY: Completed"_s, u"record"_s, QString::fromStdString(refund)}));
    }

    void anInvalidIdSaysSo()
    {
        open("no such id");
        QTRY_VERIFY(texts().contains(u"No record has this ID."_s));
    }
};

TEKIL_TEST(RecordTest)
#include "record_test.moc"
