// The page of payments over a real database, as a person sees and uses it.
#include "tests/support/test_main.h"
#include "tests/support/ui_application.h"
#include "tests/support/ui_console.h"
#include "tests/support/ui_screens.h"
#include "tests/support/ui_watchdog.h"
#include "ui/pages/transactions/payments/payments_page.h"
#include "ui/records/history/history_steps.h"
#include "ui/records/payments/customer_block.h"
#include "ui/records/payments/customer_words.h"
#include "ui/records/payments/payment_filter.h"
#include "ui/records/payments/payment_inspector.h"
#include "ui/records/payments/payment_words.h"
#include "ui/shell/appearance.h"
#include "ui/shell/desk.h"
#include "ui/shell/find_box.h"
#include "ui/shell/standing_bands.h"
#include "ui/toolkit/widgets/inputs/action_bar.h"
#include "ui/toolkit/widgets/inputs/field.h"
#include "ui/toolkit/widgets/panels/entries_block.h"
#include "ui/toolkit/widgets/panels/facts_list.h"
#include "ui/toolkit/widgets/panels/message_band.h"
#include "ui/toolkit/widgets/tables/record_table.h"
#include "ui/toolkit/widgets/tables/record_view.h"
#include "ui/toolkit/widgets/tables/table_notice.h"

#include <QAbstractItemView>
#include <QClipboard>
#include <QCompleter>
#include <QElapsedTimer>
#include <QGuiApplication>
#include <QLabel>
#include <QSettings>
#include <QTest>

using namespace tekil;
using namespace tekil::test;
using namespace tekil::ui;
using namespace tekil::ui::payments;
using namespace Qt::Literals::StringLiterals;

class PaymentsTest : public ConsoleTest {
    Q_OBJECT

    void signIn(const QString& login = u"operations1"_s)
    {
        m_window = m_console->signInAt(u"payments"_s, login);
        QTRY_VERIFY_WITH_TIMEOUT(page()->model()->status().kind == RecordStatus::Kind::Ready, kWait);
    }
    PaymentsPage* page() const { return static_cast<PaymentsPage*>(m_window->page()); }
    PaymentInspector* inspector() const { return static_cast<PaymentInspector*>(page()->inspector()); }
    MessageBand* band() const { return m_window->connectionBand(); }
    QString cell(int row, const QString& column) const
    {
        return page()->model()->index(row, page()->model()->columnOf(column)).data().toString();
    }
    void type(const QString& filter)
    {
        page()->focusFilter();
        page()->filterField()->clear();
        QTest::keyClicks(page()->filterField(), filter);
        QTest::keyClick(page()->filterField(), Qt::Key_Return);
    }
    QString texts(QWidget* under) const
    {
        QStringList all;
        for (const QLabel* label : under->findChildren<QLabel*>())
            all << label->text();
        return all.join(u'\n');
    }

private Q_SLOTS:
    void aPausedListStaysAsItIsAfterAVisitToAnotherPage()
    {
        signIn();
        settle();
        m_window->session()->setPaused(true);
        m_console->seed().payment("Completed", "1");
        m_window->showPage(u"engines"_s);
        m_window->showPage(u"payments"_s);
        settle();
        QCOMPARE(page()->model()->rowCount(), 0);
        m_window->session()->setPaused(false);
        QTRY_COMPARE_WITH_TIMEOUT(page()->model()->rowCount(), 1, kWait);
    }

    void newestPaymentStandsFirstAndNewOnesAppearByThemselves()
    {
        m_console->seed().payment("Completed", "1");
        m_console->seed().payment("Failed", "2");
        signIn();
        QTRY_COMPARE_WITH_TIMEOUT(page()->model()->rowCount(), 2, kWait);
        QCOMPARE(cell(0, u"invoice"_s), u"2"_s);
        QCOMPARE(cell(1, u"state"_s), u"Completed"_s);
        m_console->seed().payment("Processing", "3");
        QElapsedTimer since;
        since.start();
        m_console->seed().ringDoorbell();
        QTRY_COMPARE_WITH_TIMEOUT(page()->model()->rowCount(), 3, kWait);
        QVERIFY2(since.elapsed() < 9'000, "it waited for the slow poll");
        QCOMPARE(cell(0, u"invoice"_s), u"3"_s);
    }

    void aStateThatChangesIsShownAndTheSelectionStays()
    {
        const std::string id = m_console->seed().payment("Processing", "1");
        m_console->seed().payment("Completed", "2");
        signIn();
        QTRY_COMPARE_WITH_TIMEOUT(page()->model()->rowCount(), 2, kWait);
        QVERIFY(page()->table()->select(QString::fromStdString(id)));
        m_console->seed().payment("Completed", "3");
        m_console->seed().finish(id, "captured");
        m_console->seed().ringDoorbell();
        QTRY_COMPARE_WITH_TIMEOUT(page()->model()->heldBack(), 1, kWait);
        QTRY_COMPARE_WITH_TIMEOUT(cell(1, u"state"_s), u"Completed"_s, kWait);
        page()->model()->showHeldBack();
        QCOMPARE(page()->model()->rowCount(), 3);
        QCOMPARE(page()->table()->currentId(), QString::fromStdString(id));
        QTRY_VERIFY_WITH_TIMEOUT(inspector()->record() && inspector()->record()->state == PaymentState::Completed,
                                 kWait);
    }

    void inspectorShowsBothLegsAndTheReservationOfACompletedPayment()
    {
        const QString id = QString::fromStdString(m_console->seed().payment("Completed", "45982"));
        signIn();
        m_window->page()->open(id);
        QTRY_VERIFY_WITH_TIMEOUT(inspector()->record(), kWait);
        const PaymentRecord& record = *inspector()->record();
        QCOMPARE(record.entries.size(), 2);
        QCOMPARE(record.entries.at(0).amountMinor + record.entries.at(1).amountMinor, 0);
        QCOMPARE(record.entries.at(0).accountId, 101);
        QVERIFY(record.reservation && record.reservation->state == ReservationState::Finalized);
        QVERIFY(std::ranges::any_of(inspector()->findChildren<EntriesBlock*>(), [](const EntriesBlock* block) {
            return block->isVisible() && block->accessibleDescription().contains(u"debit 1,000.00 TRY"_s);
        }));
        QVERIFY(texts(inspector()).contains(u"bank-77"_s));
        QCOMPARE(m_console->seed().problems(), std::string());
    }

    void unknownPaymentSaysWhyAndWhatWouldBeWritten()
    {
        const QString id = QString::fromStdString(m_console->seed().payment("Unknown", "45982"));
        for (int i = 0; i < 24; ++i)
            m_console->seed().payment(i % 5 == 1   ? "Failed"
                                      : i % 7 == 2 ? "Unknown"
                                      : i > 21     ? "Processing"
                                                   : "Completed",
                                      (i % 4 == 0 ? "FTR-2026-0031" : "460") + std::to_string(i + 10),
                                      7'425 + i * 91'300);
        signIn();
        m_window->page()->open(id);
        QTRY_VERIFY_WITH_TIMEOUT(inspector()->record(), kWait);
        QCOMPARE(inspector()->record()->wouldWrite.size(), 2);
        QVERIFY(inspector()->record()->entries.isEmpty());
        QVERIFY(texts(inspector()).contains(u"Provider closed the connection"_s)); // the seeded attempt ends at once
        QVERIFY(!texts(inspector()).contains(u"no_answer"_s));
        settle();
        shootScreens(*m_window, u"payments-unknown"_s);
        toggleTheme();
        settle();
        toggleTheme();
        setLanguage(Language::Turkish);
        QTRY_COMPARE_WITH_TIMEOUT(page()->model()->headerData(0, Qt::Horizontal, Qt::DisplayRole).toString(),
                                  u"Durum"_s, kWait);
        QTRY_VERIFY_WITH_TIMEOUT(texts(inspector()).contains(u"Neden"_s), kWait);
        setLanguage(Language::English);
        m_window->resize(1280, 720);
        settle();
        shootScreens(*m_window, u"payments-full-1280x720"_s);
    }

    void supportSeesNeitherCustomersNorBodies()
    {
        const QString id = QString::fromStdString(m_console->seed().payment("Completed", "1"));
        signIn(u"support1"_s);
        m_window->page()->open(id);
        QTRY_VERIFY_WITH_TIMEOUT(inspector()->record(), kWait);
        QCOMPARE(inspector()->record()->customer, u"•••18"_s);
        QVERIFY(inspector()->record()->attempts.front().requestBody.isEmpty());
    }

    void findsByOperationIdByInvoicePrefixAndByKey()
    {
        const QString id = QString::fromStdString(
            m_console->seed().payment("Completed", "FTR-77", 5'000, "order 77 x"));
        m_console->seed().payment("Completed", "FTR-78");
        signIn();
        const auto found = [this](const QString& text) {
            std::optional<FindAnswer> answer;
            m_window->page(u"record"_s)->find(text, [&](const FindAnswer& got) { answer = got; });
            [&] { QTRY_VERIFY_WITH_TIMEOUT(answer.has_value(), kWait); }();
            return answer.value_or(FindAnswer{});
        };
        QCOMPARE(found(id).hits.front().id, id);
        QCOMPARE(found(u"order 77 x"_s).hits.front().id, id);
        QCOMPARE(found(u"FTR-"_s).hits.size(), 2);
        QCOMPARE(found(u"FTR_"_s).hits.size(), 0);
    }

    void aCustomersPaymentsAreFoundByTheirIdAndFromAPaymentThatHidesIt()
    {
        const QString id = QString::fromStdString(m_console->seed().payment("Completed", "1"));
        m_console->seed().payment("Failed", "2");
        const std::string other = m_console->seed().payment("Completed", "3");
        m_console->sql("update tekil.payment set customer_id = 'C-9' where operation_id = '" + other + "'");
        signIn(u"support1"_s);
        QTRY_COMPARE_WITH_TIMEOUT(page()->model()->rowCount(), 3, kWait);
        type(u"customer:C-20418"_s);
        QTRY_COMPARE_WITH_TIMEOUT(page()->model()->rowCount(), 2, kWait);
        type(u"customer:C-2041"_s); // exactly, or nothing
        QTRY_COMPARE_WITH_TIMEOUT(page()->model()->rowCount(), 0, kWait);
        type(QString());
        QTRY_COMPARE_WITH_TIMEOUT(page()->model()->rowCount(), 3, kWait);
        page()->open(id);
        QTRY_VERIFY_WITH_TIMEOUT(inspector()->record(), kWait);
        Button* act = inspector()->findChild<ActionBar*>()->button(u"customer"_s);
        QVERIFY(act->isVisible());
        QTest::mouseClick(act, Qt::LeftButton);
        QCOMPARE(m_window->page()->id(), u"customers"_s);
        QTRY_COMPARE_WITH_TIMEOUT(static_cast<ListPage*>(m_window->page())->model()->rowCount(), 4,
                                  kWait); // two invoices, each with its request
    }

    void theCustomerIsToldWhatIsProvedInBothLanguages()
    {
        const QString id = QString::fromStdString(m_console->seed().payment("Unknown", "1"));
        signIn(u"support1"_s);
        m_window->page()->open(id);
        QTRY_VERIFY_WITH_TIMEOUT(inspector()->record(), kWait);
        auto* block = inspector()->findChild<CustomerBlock*>();
        QVERIFY(texts(block).contains(u"The bank has not confirmed your payment of 1,000.00 TRY yet."_s));
        QVERIFY(texts(block).contains(u"1.000,00 TRY"_s));
        shootScreens(*m_window, u"payments-customer"_s);
        const auto copies = block->findChildren<IconButton*>();
        QCOMPARE(copies.size(), 2);
        QTest::mouseClick(copies.back(), Qt::LeftButton);
        QVERIFY(QGuiApplication::clipboard()->text().contains(u"1.000,00 TRY"_s));
        m_console->seed().finish(id.toStdString(), "captured");
        m_console->seed().ringDoorbell();
        QTRY_VERIFY_WITH_TIMEOUT(texts(block).contains(u"Your payment of 1,000.00 TRY was charged on "_s), kWait);
    }

    void whatACustomerIsToldPromisesNothingThatIsNotProved()
    {
        PaymentRecord record{};
        record.state = PaymentState::Completed;
        record.amountMinor = record.cost.chargedMinor = 100'000;
        record.currency = u"TRY"_s;
        record.exponent = 2;
        record.completedUs = 1'772'700'000'000'000;
        const auto english = [&] { return customerSentence(record, Language::English); };
        record.cost.refundHeldMinor = 30'000;
        QVERIFY(english().endsWith(u"A refund of 300.00 TRY is being processed."_s));
        record.cost.refundHeldMinor = 0;
        record.cost.refundedMinor = 30'000;
        QVERIFY(english().endsWith(u"and 300.00 TRY has been refunded."_s));
        record.cost.refundedMinor = 100'000;
        QVERIFY(english().endsWith(u"has been refunded in full."_s));
        record.state = PaymentState::Failed;
        record.cost.refundedMinor = 0;
        QVERIFY(english().endsWith(u"you were not charged."_s));
        record.cases << Case{u"late_capture"_s, true, 1}; // the bank says that it was
        QVERIFY(!english().contains(u"not charged"_s) && english().contains(u"confirming your payment"_s));
        for (const PaymentState state : kPaymentStates) {
            record.state = state;
            record.cases.clear();
            QVERIFY(customerSentence(record, Language::Turkish).contains(u"1.000,00 TRY"_s));
            QVERIFY2(!customerSentence(record, Language::Turkish).contains(u"Your"_s), "it is not translated");
        }
    }

    // Whatever the database may hold is told in words: no code of its own is seen.
    void everyKindOfEventAndCaseHasWords()
    {
        PaymentRecord record{};
        record.state = PaymentState::Completed;
        record.provider = u"bank"_s;
        record.currency = u"TRY"_s;
        const auto kinds = [this](const std::string& table) {
            return QString::fromStdString(m_console->sql("select string_agg(kind, ' ' order by kind) from " + table))
                .split(u' ');
        };
        for (const QString& kind : kinds("tekil.key_event_kind")) {
            record.events = {KeyEvent{kind, {}, 1, {}, {}}};
            const QVector<history::HistoryStep> told = history::stepsOf(record);
            QVERIFY2(told.size() == 1 && told.front().text != kind, qPrintable(kind));
        }
        for (const QString& kind : kinds("tekil.case_kind")) {
            record.cases = {Case{kind, true, 1}};
            QVERIFY2(!caseTitle(record.cases.front()).endsWith(u": "_s + kind), qPrintable(kind));
        }
    }

    void ctrlKFindsAndEnterOpens()
    {
        const QString id = QString::fromStdString(m_console->seed().payment("Completed", "77"));
        m_console->seed().payment("Completed", "88");
        signIn();
        QTest::keyClick(m_window, Qt::Key_K, Qt::ControlModifier);
        Field* field = m_window->topBar()->findBox()->field();
        QTRY_VERIFY_WITH_TIMEOUT(field->hasFocus(), kWait);
        QTest::keyClicks(field, u"shop-77"_s);
        QTRY_COMPARE_WITH_TIMEOUT(m_window->topBar()->findBox()->results()->count(), 2, kWait); // with its customer
        shootScreens(*m_window, u"find"_s);
        QTest::keyClick(field, Qt::Key_Return);
        QTRY_VERIFY_WITH_TIMEOUT(recordIn(m_window)->record() && recordIn(m_window)->recordId() == id, kWait);
        QCOMPARE(m_window->page()->id(), u"record"_s);
        QVERIFY(m_window->page()->isAncestorOf(QApplication::focusWidget()));
    }

    void enterAsksAgainForWhatWasNotThere()
    {
        signIn();
        QTest::keyClick(m_window, Qt::Key_K, Qt::ControlModifier);
        Field* field = m_window->topBar()->findBox()->field();
        QTRY_VERIFY_WITH_TIMEOUT(field->hasFocus(), kWait);
        QTest::keyClicks(field, u"shop-99"_s);
        QTRY_VERIFY_WITH_TIMEOUT(!m_window->topBar()->findBox()->results()->notice().isEmpty(), kWait);
        const QString id = QString::fromStdString(m_console->seed().payment("Completed", "99"));
        QTest::keyClick(field, Qt::Key_Return);
        QTRY_COMPARE_WITH_TIMEOUT(recordIn(m_window)->recordId(), id, kWait);
    }

    // A record that nobody sees is not read at every change, and is up to date when it is seen again.
    void aHiddenRecordIsReadWhenItIsShown()
    {
        const std::string id = m_console->seed().payment("Unknown", "1");
        signIn();
        m_window->page()->open(QString::fromStdString(id));
        QTRY_VERIFY_WITH_TIMEOUT(inspector()->record(), kWait);
        QTest::keyClick(m_window, Qt::Key_F4);
        QVERIFY(!inspector()->isVisible());
        m_console->seed().finish(id, "captured");
        m_console->seed().ringDoorbell();
        QTRY_COMPARE_WITH_TIMEOUT(cell(0, u"state"_s), u"Completed"_s, kWait);
        settle();
        QCOMPARE(inspector()->record()->state, PaymentState::Unknown);
        QTest::keyClick(m_window, Qt::Key_F4);
        QTRY_COMPARE_WITH_TIMEOUT(inspector()->record()->state, PaymentState::Completed, kWait);
    }

    void escClosesTheRecordAndThenClearsTheFilter()
    {
        const QString id = QString::fromStdString(m_console->seed().payment("Completed", "1"));
        m_console->seed().payment("Completed", "2");
        signIn();
        type(u"invoice:1"_s);
        QTRY_COMPARE_WITH_TIMEOUT(page()->model()->rowCount(), 1, kWait);
        page()->open(id);
        page()->focusContent();
        QTest::keyClick(page()->table()->mainView(), Qt::Key_Escape);
        QVERIFY(!inspector()->isVisible());
        QCOMPARE(page()->model()->rowCount(), 1);
        QTest::keyClick(page()->table()->mainView(), Qt::Key_Escape);
        QTRY_COMPARE_WITH_TIMEOUT(page()->model()->rowCount(), 2, kWait);
        QCOMPARE(page()->filterField()->text(), QString());
        // Who is in the filter goes on typing there: letters are acts in the list.
        page()->open(id);
        page()->focusFilter();
        QTRY_VERIFY_WITH_TIMEOUT(page()->filterField()->hasFocus(), kWait);
        QTest::keyClick(page()->filterField(), Qt::Key_Escape);
        QVERIFY(!inspector()->isVisible());
        QVERIFY(page()->filterField()->hasFocus());
    }

    void everyWordThatIsOfferedIsUnderstood()
    {
        for (const Language language : {Language::Turkish, Language::English}) {
            applyAppearance(language);
            for (const QString& offer : paymentSyntax().completions())
                if (!offer.endsWith(u':'))
                    QVERIFY2(Filter::parse(paymentSyntax(), offer, {0, QTimeZone::utc(), language}).error.isEmpty(),
                             qPrintable(offer));
        }
    }

    void filterNarrowsAndAnUnknownWordIsExplained()
    {
        m_console->seed().payment("Completed", "1", 50'000);
        m_console->seed().payment("Unknown", "2", 250'000);
        m_console->seed().payment("Unknown", "3", 20'000);
        signIn();
        type(u"state:unknown amount>1000"_s);
        QTRY_COMPARE_WITH_TIMEOUT(page()->model()->rowCount(), 1, kWait);
        QCOMPARE(cell(0, u"invoice"_s), u"2"_s);
        type(u"state:unkown"_s);
        QCOMPARE(page()->filterField()->error(),
                 u"“unkown” is not a value of this field. Did you mean unknown? (character 7)"_s);
        QCOMPARE(page()->model()->rowCount(), 1);
        shootScreens(*m_window, u"filter-error"_s);
        type(
            u"created:yesterday..today account:101..199 currency:try merchant:shop provider:bank type:sale invoice:1 key:shop-1"_s);
        QTRY_COMPARE_WITH_TIMEOUT(cell(0, u"invoice"_s), u"1"_s, kWait);
        type(u"invoice:9*"_s);
        QTRY_COMPARE_WITH_TIMEOUT(page()->model()->rowCount(), 0, kWait);
        QTRY_COMPARE_WITH_TIMEOUT(page()->findChild<TableNotice*>()->what(), u"No payment matches invoice:9*."_s,
                                  kWait);
        shootScreens(*m_window, u"nothing-matches"_s);
    }

    // Who knows no id knows an amount and a day; and writes both as in every other place of the window.
    void anAmountIsFoundInTheReadersOwnNotation()
    {
        m_console->seed().payment("Completed", "1", 125'050);
        m_console->seed().payment("Completed", "2", 20'000);
        signIn(u"support1"_s);
        QTest::keyClick(m_window, Qt::Key_K, Qt::ControlModifier);
        Field* field = m_window->topBar()->findBox()->field();
        QTest::keyClicks(field, u"1,250.50 try today"_s);
        QTRY_COMPARE_WITH_TIMEOUT(m_window->topBar()->findBox()->results()->count(), 1, kWait);
        shootScreens(*m_window, u"payments-find-amount"_s);
        QTest::keyClick(field, Qt::Key_Return);
        QTRY_COMPARE_WITH_TIMEOUT(page()->model()->rowCount(), 1, kWait);
        QCOMPARE(cell(0, u"invoice"_s), u"1"_s);
        setLanguage(Language::Turkish);
        QCOMPARE(page()->filterField()->text(), u"amount:1250,5 currency:TRY created:today"_s);
        type(u"amount<1.000"_s); // a thousand, and not one
        QTRY_COMPARE_WITH_TIMEOUT(cell(0, u"invoice"_s), u"2"_s, kWait);
        QCOMPARE(page()->model()->rowCount(), 1);
        type(u"amount:1250.50"_s); // the other notation is offered, never guessed
        QVERIFY2(page()->filterField()->error().contains(u"1250,5"_s), qPrintable(page()->filterField()->error()));
        QCOMPARE(page()->model()->rowCount(), 1);
    }

    void aProvidersReferenceFindsItsPayment()
    {
        const QString id = QString::fromStdString(m_console->seed().payment("Completed", "1"));
        m_console->seed().payment("Unknown", "2");
        signIn(u"support1"_s);
        std::optional<FindAnswer> answer;
        m_window->page(u"record"_s)->find(u"bank-77"_s, [&](const FindAnswer& got) { answer = got; });
        QTRY_VERIFY_WITH_TIMEOUT(answer.has_value(), kWait);
        QCOMPARE(answer->hits.size(), 1);
        QCOMPARE(answer->hits.front().id, id);
        QCOMPARE(answer->hits.front().by, u"provider reference"_s);
        type(u"reference:bank-77"_s);
        QTRY_COMPARE_WITH_TIMEOUT(page()->model()->rowCount(), 1, kWait);
        // A refund is found by its own id and by what the provider calls it.
        const QString refund = u"019cbdae-17be-7d51-84cb-0000000000aa"_s;
        m_console->sql("insert into tekil.refund (refund_id, operation_id, merchant_id, provider_id, account_id, "
                       "amount_minor, currency, requested_by, status, provider_reference, created_at, updated_at, "
                       "completed_at) select '"
                       + refund.toStdString() + "', p.operation_id, p.merchant_id, p.provider_id, p.account_id, 100, "
                       + "p.currency, 'shop', 'Completed', 'bank-r1', now(), now(), now() from tekil.payment p "
                       + "where p.operation_id = '" + id.toStdString() + "'");
        // A key that was refused because the invoice was paid finds the payment.
        m_console->sql("insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, facts) values "
                       "(2, 'shop-again', gen_random_uuid(), 'refused', jsonb_build_object('code', "
                       "'duplicate-operation', 'firstOperationId', '"
                       + id.toStdString() + "'))");
        for (const QString& name : {refund, u"bank-r1"_s, u"shop-again"_s}) {
            answer.reset();
            m_window->page(u"record"_s)->find(name, [&](const FindAnswer& got) { answer = got; });
            QTRY_VERIFY_WITH_TIMEOUT(answer.has_value(), kWait);
            QCOMPARE(answer->hits.size(), 1);
            QCOMPARE(answer->hits.front().id, name == u"shop-again" ? id : refund);
        }
    }

    void theFilterOffersItsFieldsAndTheirValues()
    {
        m_console->seed().payment("Completed", "1");
        m_console->seed().payment("Unknown", "2");
        signIn();
        QTRY_COMPARE_WITH_TIMEOUT(page()->model()->rowCount(), 2, kWait);
        page()->focusFilter();
        QAbstractItemView* offers = page()->filterField()->completer()->popup();
        for (const auto& [typed, becomes] :
             {std::pair(u"sta"_s, u"state:"_s), std::pair(u"unk"_s, u"state:unknown"_s)}) {
            QTest::keyClicks(page()->filterField(), typed);
            QTRY_VERIFY_WITH_TIMEOUT(offers->isVisible(), kWait);
            QTest::keyClick(offers, Qt::Key_Down);
            QTest::keyClick(offers, Qt::Key_Return);
            QCOMPARE(page()->filterField()->text(), becomes);
        }
        QTRY_COMPARE_WITH_TIMEOUT(page()->model()->rowCount(), 1, kWait);
    }

    void ctrlEnterOpensTheRecordInAWindowOfItsOwn()
    {
        const QString id = QString::fromStdString(m_console->seed().payment("Completed", "1"));
        signIn();
        QTRY_VERIFY_WITH_TIMEOUT(page()->table()->select(id), kWait);
        QTest::keyClick(page()->table()->mainView(), Qt::Key_Return, Qt::ControlModifier);
        PaymentInspector* own = nullptr;
        for (QWidget* window : QApplication::topLevelWidgets())
            if (auto* one = qobject_cast<PaymentInspector*>(window); one && one->isVisible())
                own = one;
        QVERIFY(own);
        QCOMPARE(own->recordId(), id);
        delete own;
    }

    void emptyDatabaseSaysSo()
    {
        signIn();
        QTRY_COMPARE_WITH_TIMEOUT(page()->findChild<TableNotice*>()->what(), u"No payments yet."_s, kWait);
        settle();
        shootScreens(*m_window, u"payments-empty"_s);
    }

    void selectionIsSummedExactly()
    {
        m_console->seed().payment("Completed", "1", 10);
        m_console->seed().payment("Completed", "2", 20);
        signIn();
        QTRY_COMPARE_WITH_TIMEOUT(page()->model()->rowCount(), 2, kWait);
        page()->table()->mainView()->selectAll();
        QTRY_VERIFY_WITH_TIMEOUT(page()->statusParts().contains(u"2 selected: 0.30 TRY"_s), kWait);
        QVERIFY(page()->statusParts().contains(u"2 payments"_s));
    }

    void olderPagesAreReadAsTheReaderScrolls()
    {
        m_console->sql(
            "insert into tekil.payment (operation_id, merchant_id, idempotency_key, account_id, collection_account_id,"
            " provider_id, payment_type, invoice_id, invoice_is_number, amount_minor, currency, status, created_at, "
            "updated_at)"
            " select gen_random_uuid(), 1, 'k' || i, 101, (select min(account_id) from tekil.account where kind = "
            "'system'), 1,"
            " 'sale', i, true, 1, 'TRY', 'Processing', timestamptz '2026-03-01' + i / 3 * interval '1 microsecond', "
            "now()"
            " from generate_series(1, 700) i");
        signIn();
        QTRY_COMPARE_WITH_TIMEOUT(page()->model()->rowCount(), 200, kWait);
        for (int wanted : {400, 600, 700}) {
            QTRY_VERIFY_WITH_TIMEOUT(page()->model()->canFetchMore({}), kWait);
            page()->model()->fetchMore({});
            QTRY_COMPARE_WITH_TIMEOUT(page()->model()->rowCount(), wanted, kWait);
        }
        QSet<QString> ids;
        for (int row = 0; row < 700; ++row)
            ids << page()->model()->recordId(row);
        QCOMPARE(ids.size(), 700);
    }

    void lostConnectionKeepsTheDataHatchedAndComesBack()
    {
        const QString id = QString::fromStdString(m_console->seed().payment("Unknown", "1"));
        for (int i = 2; i < 20; ++i)
            m_console->seed().payment(i % 4 ? "Completed" : "Failed", std::to_string(i));
        signIn();
        m_window->page()->open(id);
        QTRY_VERIFY_WITH_TIMEOUT(inspector()->record(), kWait);
        const TestDatabase other(TestDatabase::Content::Empty); // the page's own lets nobody in for a while
        other.sql("alter database " + m_console->database().name() + " allow_connections false");
        other.sql(
            "select pg_terminate_backend(pid) from pg_stat_activity where application_name like 'tekil console%'");
        QTRY_VERIFY_WITH_TIMEOUT(band()->isVisible(), kWait);
        QVERIFY(!isCurrent(page()));
        QVERIFY(band()->sentence().startsWith(u"Connection lost at "_s));
        QCOMPARE(page()->model()->rowCount(), 19);
        setLanguage(Language::Turkish); // a rebuild would lose the rows, so it waits for the connection
        QCOMPARE(page()->model()->rowCount(), 19);
        setLanguage(Language::English);
        settle();
        shootScreens(*m_window, u"payments-lost"_s);
        other.sql("alter database " + m_console->database().name() + " allow_connections true");
        QTRY_VERIFY_WITH_TIMEOUT(!band()->isVisible(), 2 * kWait);
        QVERIFY(isCurrent(page()));
        page()->table()->clearSelection(); // or the new payment would wait
        m_console->seed().payment("Completed", "99");
        m_console->seed().ringDoorbell();
        QTRY_COMPARE_WITH_TIMEOUT(cell(0, u"invoice"_s), u"99"_s, kWait);
    }

    void windowIsNeverStalled()
    {
        for (int i = 0; i < 60; ++i)
            m_console->seed().payment("Completed", std::to_string(i));
        signIn();
        QTRY_COMPARE_WITH_TIMEOUT(page()->model()->rowCount(), 60, kWait);
        GuiWatchdog watchdog;
        const auto sql = [&](const std::string& text) {
            const GuiWatchdog::Pause pause(watchdog);
            m_console->sql(text);
        };
        for (int i = 0; i < 8; ++i) {
            sql("select pg_notify('tekil_changed', '')");
            page()->open(page()->model()->recordId(i));
            QTest::qWait(120);
        }
        sql("select pg_terminate_backend(pid) from pg_stat_activity where application_name like 'tekil console%'");
        QTest::qWait(2500);
        QVERIFY2(!watchdog.stalled(), watchdog.report());
    }
};

TEKIL_TEST(PaymentsTest)

#include "payments_test.moc"
