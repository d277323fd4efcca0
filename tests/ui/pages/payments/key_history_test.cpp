// The key history: its arrows, its answer, the money beside it, and a key with very many retries.
#include "tests/support/staged_seed.h"
#include "tests/support/test_main.h"
#include "tests/support/ui_console.h"
#include "tests/support/ui_contrast.h"
#include "tests/support/ui_misread.h"
#include "tests/support/ui_screens.h"
#include "ui/records/history/balance_bars.h"
#include "ui/records/history/key_history_view.h"
#include "ui/toolkit/widgets/diagrams/state_diagram.h"

using namespace tekil::test;
using namespace tekil::ui;
using namespace Qt::Literals::StringLiterals;

class KeyHistoryTest : public ConsoleTest {
    Q_OBJECT

    history::KeyHistoryView* view() const { return recordIn(m_window)->keyHistory(); }
    void open(const std::string& id, const QString& login = u"support1"_s)
    {
        m_window = m_console->signInAt(u"record"_s, login);
        m_window->page()->open(QString::fromStdString(id));
        settle();
    }
    // Each arrow as "M>T label", a response with "<", a lost one with "x"; each state in brackets.
    QStringList drawing() const
    {
        static const QStringList ways{u"M>T"_s, u"T>M"_s, u"P>T"_s, u"T>P"_s};
        QStringList lines;
        for (const SequenceStep& step : view()->diagram()->steps())
            for (const SequenceLine& line : step.lines) {
                const QString way = ways.at(static_cast<int>(line.way));
                switch (line.kind) {
                case SequenceLine::Kind::Request: lines << way + u' ' + line.label; break;
                case SequenceLine::Kind::Response: lines << way + u" < "_s + line.label; break;
                case SequenceLine::Kind::Lost: lines << way + u" x"_s; break;
                case SequenceLine::Kind::Note: lines << line.label; break;
                case SequenceLine::Kind::State: lines << u'[' + wordOf(*line.state) + u"] "_s + line.label; break;
                }
            }
        return lines;
    }
    QString answer() const { return view()->answer()->sentence(); }
    void retry(const std::string& id, const std::string& kinds, int rounds = 1) const
    {
        m_console->sql("insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind) select "
                       "merchant_id, idempotency_key, operation_id, k from tekil.payment, generate_series(1, "
                       + std::to_string(rounds) + ") n, unnest('{" + kinds
                       + "}'::text[]) with ordinality u (k, place) where operation_id = '" + id
                       + "' order by n, place");
    }
    void inquire(const std::string& id) const
    {
        m_console->sql("select 1 from tekil.finish_operations('{" + id
                       + "}', '{-1}', '{null}', '{captured}', '{c-7f3a91}', '{null}', '{200}', array['{}'], "
                         "gen_random_uuid(), '{true}')");
    }
    void giveOneCustomer() const
    {
        m_console->sql("set session_replication_role = replica;"
                       "update tekil.payment set customer_id = 'C-1', merchant_id = 1");
    }

private Q_SLOTS:
    void aLostResponseAndItsRetriesAreDrawnInOrder()
    {
        const std::string id = m_console->seed().payment("Unknown", "45982");
        retry(id, "duplicate,duplicate");
        inquire(id);
        retry(id, "replay,mismatch");
        m_console->settlement().file("friday.csv", {{"sale", id, "c-7f3a91", 100'000}});
        open(id);
        QCOMPARE(drawing().join(u'\n'), u"M>T POST /payments 1,000.00 TRY\n"
                                        "[Processing] 1,000.00 reserved\n"
                                        "T>P Charge, attempt 1\n"
                                        "P>T x\n"
                                        "[Unknown] reservation kept\n"
                                        "T>M < 202 being checked\n"
                                        "M>T Same key, 2 times\n"
                                        "T>M < 409 in progress\n"
                                        "T>P Status inquiry\n"
                                        "P>T < charged · c-7f3a91\n"
                                        "[Completed] posted once\n"
                                        "M>T Same key\n"
                                        "T>M < 201 replayed\n"
                                        "M>T Same key, changed request\n"
                                        "T>M < 422 other payload\n"
                                        "P>T Settlement line 2 matches"_s);
        QCOMPARE(answer(), u"Charged once: 1,000.00 TRY"_s);
        const QString story = view()->answer()->accessibleDescription();
        QVERIFY2(story.startsWith(u"5 requests made one charge. The outcome was Unknown for "_s)
                     && story.endsWith(u"until a status inquiry resolved it."_s),
                 qPrintable(story));
        shootScreens(*m_window, u"key-history"_s);
    }

    void aMerchantsRefundHasItsOwnResponse()
    {
        PaymentSeed& seed = m_console->seed();
        const std::string id = seed.payment("Completed", "77");
        seed.approve("finance1", seed.request("operations1", "reverse_payment", id, 4'000));
        seed.executeActions();
        seed.endRefunds("unknown");
        m_console->sql("set session_replication_role = replica; update tekil.refund set merchant_key = 'refund-1'");
        open(id);
        QCOMPARE(drawing().filter(QRegularExpression(u"^(M>T|T>M)"_s)),
                 (QStringList{u"M>T POST /payments 1,000.00 TRY"_s, u"T>M < 201, stored for retries"_s,
                              u"M>T POST …/refunds"_s, u"T>M < 202 being checked"_s}));
    }

    void theKeyboardSelectsAStepAndShowsWhatIsStored()
    {
        open(m_console->seed().payment("Completed", "77"), u"operations1"_s);
        SequenceDiagram* diagram = view()->diagram();
        diagram->setFocus();
        QTest::keyClick(diagram, Qt::Key_End);
        settle();
        QCOMPARE(diagram->currentIndex().data().toString(), u"Charged by bank: Completed"_s);
        for (const QString& stored : {u"returned HTTP 200"_s, u"Request body"_s, u"Response body"_s})
            QVERIFY2(textsUnder(view()).contains(stored), qPrintable(textsUnder(view())));
        QTest::keyClick(diagram, Qt::Key_Home);
        settle();
        QVERIFY(textsUnder(view()).contains(u"stored response 201"_s));
        QVERIFY(!textsUnder(view()).contains(u"Request body"_s));
    }

    void theAnswerFollowsTheOutcome()
    {
        PaymentSeed& seed = m_console->seed();
        const StagedSeed staged(m_console->database());
        const QVector<std::pair<std::string, QString>> expected{
            {seed.payment("Completed", "1", 100), u"Charged once: 1.00 TRY"_s},
            {seed.payment("Failed", "2", 200), u"Not charged by this payment"_s},
            {seed.payment("Unknown", "3", 300), u"Not known yet whether 3.00 TRY was charged"_s},
            {seed.payment("Processing", "4", 400), u"No outcome yet: the payment of 4.00 TRY is in progress"_s},
            {staged.hold("5", 500), u"Not charged yet: 5.00 TRY is on hold"_s},
            {seed.payment("Completed", "6", 600), u"Charged twice: the provider took 6.00 TRY too much"_s},
            {seed.payment("Failed", "7", 700), u"The payment failed, but the provider charged 7.00 TRY"_s}};
        const std::string &twice = expected.at(5).first, &late = expected.at(6).first;
        const std::string own = m_console->sql("select provider_reference from tekil.payment where invoice_id = '6'");
        m_console->settlement().file(
            "friday.csv", {{"sale", twice, own, 600}, {"sale", twice, "BNK-2", 600}, {"sale", late, "BNK-3", 700}});
        open(twice);
        for (const auto& [id, sentence] : expected) {
            m_window->page()->open(QString::fromStdString(id));
            settle();
            QCOMPARE(answer(), sentence);
        }
    }

    void aLateChargeOfTheSameInvoiceIsNotCalledOnce()
    {
        const std::string failed = m_console->seed().payment("Failed", "77", 700),
                          paid = m_console->seed().payment("Completed", "77b", 700);
        m_console->sql(
            "set session_replication_role = replica; update tekil.payment set merchant_id = 1, invoice_id = '77'");
        open(paid);
        QCOMPARE(answer(), u"Charged once: 7.00 TRY"_s);
        m_console->settlement().file("friday.csv", {{"sale", failed, "BNK-3", 700}});
        open(paid);
        QCOMPARE(answer(), u"Charged twice: another payment of this invoice took 7.00 TRY as well"_s);
    }

    void twoInvoicesOfOneAmountNameEachOther()
    {
        const std::string first = m_console->seed().payment("Completed", "77"),
                          second = m_console->seed().payment("Completed", "78"),
                          other = m_console->seed().payment("Completed", "79", 5);
        giveOneCustomer();
        open(first);
        QVERIFY2(answer().endsWith(u"invoice 78 has the same amount"_s), qPrintable(answer()));
        open(second);
        QVERIFY2(answer().endsWith(u"invoice 77 has the same amount"_s), qPrintable(answer()));
        open(other);
        QCOMPARE(answer(), u"Charged once: 0.05 TRY"_s);
    }

    void theMoneyIsThatOfTheAccountAtTheTime()
    {
        const std::string before = m_console->sql("select available_minor from console.account where account_id = 101");
        const auto amount = [&before](int less) { return formatter().amount(std::stoll(before) - less, 2); };
        m_console->seed().payment("Unknown", "held", 300);
        const std::string id = m_console->seed().payment("Completed", "77", 1'000);
        m_console->seed().payment("Completed", "later", 50);
        m_console->seed().payment("Failed", "declined", 7);
        QCOMPARE(m_console->sql("select string_agg(distinct account_id::text, ' ') from tekil.payment"), "101");
        open(id);
        QCOMPARE(view()->findChild<history::BalanceBars*>()->accessibleName(),
                 u"Before: %1 available 3.00 reserved; While reserved: %2 available 13.00 reserved; "
                 "Completed: %2 available 3.00 reserved"_s.arg(amount(300), amount(1'300)));
    }

    void tenThousandRetriesKeepTheChargeAndTheirCount()
    {
        const std::string id = m_console->seed().payment("Completed", "77");
        retry(id, "replay,mismatch", 5'000);
        open(id);
        QVERIFY(drawing().contains(u"T>P Charge, attempt 1"_s));
        QCOMPARE(drawing().filter(u"Same key"_s),
                 (QStringList{u"M>T Same key, 5,000 times"_s, u"M>T Same key, changed request, 5,000 times"_s}));
        QCOMPARE(view()->answer()->accessibleDescription(), u"10,001 requests made one charge."_s);
    }

    void aVeryLongHistorySaysWhatItLeavesOut()
    {
        const std::string id = m_console->seed().payment("Completed", "77");
        retry(id, "takeover", 996);
        open(id);
        QCOMPARE(view()->steps().size(), 500);
        QCOMPARE(view()->steps().front().event.kind, u"claimed"_s);
        QCOMPARE(view()->steps().at(100).text, u"501 further events are not shown"_s);
    }

    void everyCallHasOneResponseAndEveryStateFollowsItsCause()
    {
        const StagedSeed staged(m_console->database());
        const std::string declined = staged.hold("declined"), lost = staged.hold("lost"),
                          settled = m_console->seed().payment("Unknown", "settled");
        for (const auto& [hold, outcome] : {std::pair(declined, "declined"), std::pair(lost, "unknown")}) {
            staged.startStep(hold, "capture");
            staged.endStep(hold, outcome);
        }
        m_console->settlement().file("friday.csv", {{"sale", settled, "BNK-1", 100'000}});
        for (const std::string& id : {declined, lost}) {
            open(id);
            QVERIFY2(drawing().filter(u"T>P"_s).size() == 2 && drawing().filter(u"P>T"_s).size() == 2,
                     qPrintable(drawing().join(u'\n')));
        }
        open(settled);
        QCOMPARE(drawing().last(2),
                 (QStringList{u"P>T A settlement file from bank confirms the charge"_s, u"[Completed] posted once"_s}));

        payments::PaymentRecord withdrawal{}; // its outcome is stored both for the call and for the withdrawal
        withdrawal.kind = u"withdrawal"_s;
        withdrawal.events = {{u"no_answer"_s, {}, 1, {}, {}}, {u"withdrawal"_s, {{u"step"_s, u"answer"_s}}, 1, {}, {}}};
        view()->setRecord(withdrawal);
        QCOMPARE(drawing().filter(u"P>T"_s).size(), 1);
    }

    void aSmallerChargeSaysWhatTheAccountStillPaid()
    {
        PaymentSeed& seed = m_console->seed();
        const std::string id = seed.payment("Completed", "77", 81'700);
        m_console->settlement().file("friday.csv", {{"sale", id, "bank-77", 72'900}});
        seed.approve("finance1", seed.request("operations1", "book_difference",
                                              m_console->sql("select case_id from tekil.reconciliation_case"), 8'800));
        QCOMPARE(seed.executeActions(), "executed");
        open(id);
        QCOMPARE(answer(), u"Charged once: 729.00 TRY"_s);
        QVERIFY2(view()->answer()->accessibleDescription().startsWith(u"Account 101 was debited 817.00 TRY"_s),
                 qPrintable(view()->answer()->accessibleDescription()));
    }

    void aHoldHasTheSameStateDiagramAsACharge()
    {
        const StagedSeed staged(m_console->database());
        const std::string hold = staged.hold("77");
        staged.startStep(hold, "cancellation");
        staged.endStep(hold, "captured");
        open(hold);
        QVERIFY2(drawing().contains(u"T>P Cancellation, attempt 1"_s), qPrintable(drawing().join(u'\n')));
        const QString way = recordIn(m_window)->findChild<StateDiagram*>()->accessibleDescription();
        QVERIFY2(way.contains(u", Canceled "_s), qPrintable(way));
    }

    void longLabelsWrapInANarrowPanel()
    {
        const QString reference(120, u'r');
        SequenceDiagram diagram;
        diagram.setParties(u"Merchant with a very long name indeed"_s, u"Provider bank"_s);
        diagram.setSteps({{1, {}, {{SequenceLine::Kind::Response, reference, SequenceLine::Way::FromProvider}}},
                          {2, {}, {{SequenceLine::Kind::State, reference, {}, {}, Shape::AwaitingCustomer}}}});
        diagram.resize(400, 600);
        diagram.show();
        settle();
        QCOMPARE(misreadTexts(diagram), QStringList());
        qsizetype letters = 0;
        for (const PaintedText& text : textsPaintedBy(diagram)) {
            QVERIFY2(QRectF(diagram.rect()).contains(text.letters), qPrintable(text.text));
            letters += text.text.startsWith(u'r') ? text.text.size() : 0;
        }
        QCOMPARE(letters, 2 * reference.size());
    }
};

TEKIL_TEST(KeyHistoryTest)

#include "key_history_test.moc"
