// The Customers page: how it is reached, what its timeline holds, and its answer to "Was I charged twice?".
#include "tests/support/staged_seed.h"
#include "tests/support/test_main.h"
#include "tests/support/ui_console.h"
#include "tests/support/ui_screens.h"
#include "ui/pages/customers/customers_page.h"
#include "ui/shell/appearance.h"
#include "ui/shell/find_box.h"
#include "ui/shell/top_bar.h"
#include "ui/toolkit/widgets/tables/record_view.h"

using namespace tekil;
using namespace tekil::test;
using namespace tekil::ui;
using namespace Qt::Literals::StringLiterals;

class CustomerPageTest : public ConsoleTest {
    Q_OBJECT

    customers::CustomersPage* page() const
    {
        return static_cast<customers::CustomersPage*>(m_window->page(u"customers"_s));
    }
    std::string forced(const std::string& text) const
    {
        return m_console->sql("set session_replication_role = replica; " + text);
    }
    // A payment of the customer C-20418 at the merchant shop.
    std::string pay(const std::string& state, const std::string& invoice, std::int64_t amountMinor) const
    {
        const std::string id = m_console->seed().payment(state, invoice, amountMinor);
        forced("update tekil.payment set merchant_id = 1");
        return id;
    }
    void open(const std::string& anchor) const
    {
        page()->open(QString::fromStdString(anchor));
        settle();
    }
    QString answer() const
    {
        page()->refreshNow();
        settle();
        return page()->summary()->answer()->sentence() + u'\n' + textsUnder(page()->summary()->evidence());
    }
    // The events, newest first.
    QString events() const
    {
        QStringList texts;
        for (int row = 0; row < page()->model()->rowCount(); ++row)
            texts << page()->model()->raw(row, page()->model()->columnOf(u"event"_s)).toString();
        return texts.join(u", "_s);
    }
    QString found(const std::string& text) const
    {
        QStringList hits;
        page()->find(QString::fromStdString(text), [&hits](const FindAnswer& got) {
            for (const FindHit& hit : got.hits)
                hits << hit.title + u' ' + hit.detail.section(u' ', 0, 0);
            hits << got.problem;
        });
        settle();
        return hits.join(u';');
    }

private Q_SLOTS:
    void theAnswerFollowsTheEvidence()
    {
        const std::string first = pay("Completed", "1", 5'000);
        const std::string failed = pay("Failed", "2", 5'000);
        m_window = m_console->signInAt(u"customers"_s, u"support1"_s);
        open("payment/" + first);
        const auto expect = [this](const QString& start, const QString& evidence) {
            const QString text = answer();
            QVERIFY2(text.startsWith(start) && text.contains(evidence), qPrintable(text));
        };
        expect(u"No. No payment"_s, {});

        m_console->sql("insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, facts) values "
                       "(1, 'shop-1', '"
                       + first + "', 'replay', jsonb_build_object('times', 3)), (1, 'again', null, 'refused', "
                       + "jsonb_build_object('firstOperationId', '" + first + "'))");
        expect(u"No. Requests were repeated"_s, u"5 requests made this one payment"_s);

        const std::string second = pay("Completed", "3", 5'000);
        expect(u"Possibly. Separate payments"_s, u"the same amount as invoice 1"_s);
        const std::string ofSecond = " where operation_id = '" + second + "'";
        forced("update tekil.payment set refunded_minor = 5000" + ofSecond);
        expect(u"Two separate payments"_s, u"returned in full"_s);
        forced("update tekil.payment set refunded_minor = 0, created_at = created_at - interval '25 hours'" + ofSecond);
        expect(u"No. Requests were repeated"_s, {});

        pay("Unknown", "4", 700);
        expect(u"This cannot be answered yet"_s, u"Invoice 4, 7.00 TRY"_s);

        m_console->seed().letSendsPass();
        m_console->settlement().file(
            "day.csv",
            {{"sale", first, "bank-77", 5'000}, {"sale", first, "B-2", 5'000}, {"sale", failed, "B-3", 5'000}});
        expect(u"Yes. The provider made an extra charge"_s, u"charged it a second time. It has not been refunded."_s);
        expect(u"Yes."_s, u"the payment failed, but the provider charged it."_s);
        QCOMPARE(events().count(u"Case: "_s), 2);
        QVERIFY(events().contains(u"Same key, 3 times"_s));
        shootScreens(*m_window, u"customer"_s);
        setLanguage(Language::Turkish);
        settle();
        const QString turkish = events();
        setLanguage(Language::English);
        QVERIFY2(turkish.contains(u"Aynı anahtar, 3 kez"_s), qPrintable(turkish));
    }

    void anInvoiceIsOneGroupWithOneAmount()
    {
        const StagedSeed staged(m_console->database());
        const std::string hold = staged.hold("H", 90'000);
        staged.startStep(hold, "capture", "61234");
        staged.endStep(hold, "captured");
        pay("Failed", "7", 5'000);
        pay("Completed", "8", 100);
        const std::string paid = m_console->seed().payment("Completed", "7b", 5'000);
        forced("update tekil.payment set merchant_id = 1, invoice_id = rtrim(invoice_id, 'b')");
        m_console->seed().approve("finance1", m_console->seed().request("operations1", "reverse_payment", paid, 1'000));
        m_console->seed().executeActions();
        m_console->seed().endRefunds("refunded");
        m_console->sql("insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind) select 1, "
                       "'shop-7b', '"
                       + paid + "', unnest('{replay,replay,mismatch}'::text[])");
        m_window = m_console->signInAt(u"customers"_s, u"support1"_s);
        open("payment/" + paid);
        const RecordModel* model = page()->model();
        QStringList rows;
        for (int row = 0; row < model->rowCount(); ++row) {
            QStringList cells;
            for (const QString& column : {u"event"_s, u"state"_s, u"amount"_s})
                if (model->raw(row, model->columnOf(column)).isValid())
                    cells << model->index(row, model->columnOf(column)).data().toString();
            rows << (model->rank(row) == RowRank::Nested ? u"  "_s : QString()) + cells.join(u" | "_s);
        }
        QCOMPARE(rows.join(u'\n'), u"Invoice 7 | Partly refunded | 40.00\n"
                                   "  Payment 50.00 | 402 Failed\n"
                                   "  Payment 50.00 | 201 Completed\n"
                                   "  Refund −10.00 | Completed\n"
                                   "  Same key, 2 times | 201 replayed\n"
                                   "  Changed request | 422 other payload\n"
                                   "Invoice 8 | Completed | 1.00\n"
                                   "  Payment 1.00 | 201 Completed\n"
                                   "Invoice H | Completed | 612.34\n"
                                   "  Authorization 900.00 | 201 Authorized\n"
                                   "  Capture 612.34 | Completed"_s);
        m_window->resize(1366, 768);
        settle();
        for (const QString& column : {u"event"_s, u"key"_s, u"state"_s, u"amount"_s})
            QVERIFY2(page()->table()->isColumnShown(column), qPrintable(column));
        shootScreens(*m_window, u"customer-invoices"_s);
    }

    void aLateChargeAloneIsNotCalledADoubleCharge()
    {
        const std::string failed = pay("Failed", "2", 5'000);
        m_console->seed().letSendsPass();
        m_console->settlement().file("day.csv", {{"sale", failed, "B-3", 5'000}});
        m_window = m_console->signInAt(u"customers"_s, u"support1"_s);
        open("payment/" + failed);
        QVERIFY2(answer().startsWith(u"The provider charged a payment that had failed."_s), qPrintable(answer()));
    }

    void anyIdLeadsToTheCustomerOfOneMerchant()
    {
        PaymentSeed& seed = m_console->seed();
        const std::string first = seed.payment("Completed", "A1");
        seed.payment("Failed", "A2");
        seed.payment("Failed", "A3"); // at the merchant market
        seed.approve("finance1", seed.request("operations1", "reverse_payment", first, 100));
        seed.executeActions();
        m_console->sql(
            "insert into tekil.provider_event (provider_id, content_hash, body, received_at, next_at) values "
            "(1, sha256('d'), jsonb_build_object('status', 'disputed', 'disputeReference', 'D-1', "
            "'operationId', '"
            + first + "'), now(), now())");
        m_console->sql("select tekil.apply_dispute_event(max(event_id), gen_random_uuid()) from tekil.provider_event");
        m_window = m_console->signInAt(u"payments"_s, u"support1"_s);
        for (const std::string& id : std::vector<std::string>{first, "A2", "shop-A1", "bank-77", "D-1",
                                                              m_console->sql("select refund_id from tekil.refund"),
                                                              m_console->sql("select dispute_id from tekil.dispute")})
            QCOMPARE(found(id), u"Customer •••18 shop;"_s);
        QCOMPARE(found("c-20418"), u"Customer •••18 market;Customer •••18 shop;"_s);
        QCOMPARE(found("C-2041"), QString());

        forced("update tekil.payment set customer_id = 'C-7' where invoice_id = 'A3'");
        m_window->topBar()->findBox()->focusFind();
        typeInto(m_window->topBar()->findBox()->field(), u"C-20418"_s);
        QTRY_COMPARE_WITH_TIMEOUT(
            events(),
            u"Invoice A2, Payment 1,000.00, Invoice A1, Payment 1,000.00, Refund −1.00, Dispute 1,000.00, Case: Chargeback"_s,
            kWait);
        QCOMPARE(m_window->page(), page());
        QVERIFY(!textsUnder(page()).contains(u"20418"_s));
        for (const auto& [row, target] : {std::pair(6, u"inbox"_s), {5, u"record"_s}, {4, u"record"_s}}) {
            m_window->showPage(u"customers"_s);
            page()->table()->select(page()->model()->recordId(row));
            QTest::keyClick(page()->table()->mainView(), Qt::Key_Return);
            QCOMPARE(m_window->page()->id(), target);
        }
        QCOMPARE(m_window->page()->place().record.toStdString(), m_console->sql("select refund_id from tekil.refund"));
    }

    void walletsDebtsAndErasure()
    {
        const std::string named = pay("Completed", "1", 100), unnamed = pay("Completed", "2", 200);
        forced("update tekil.account set is_wallet = true where account_id = 101;"
               "delete from tekil.merchant_account where merchant_id = 2;"
               "update tekil.payment set customer_id = null where invoice_id = '2';"
               "insert into tekil.merchant_transfer (transfer_id, merchant_id, idempotency_key, reference, "
               "from_account_id, to_account_id, amount_minor, currency, status, created_at) "
               "values (gen_random_uuid(), 1, 't', 'T-1', 101, 102, 5, 'TRY', 'Failed', clock_timestamp());"
               "insert into tekil.withdrawal (withdrawal_id, merchant_id, idempotency_key, reference, account_id, "
               "provider_id, amount_minor, currency, status, created_at, completed_at, sendable_at) "
               "values (gen_random_uuid(), 1, 'w', 'W-1', 101, 1, 5, 'TRY', 'Completed', clock_timestamp(), now(), "
               "now())");
        m_console->sql("select tekil.change_debt(101, 'incurred', 1250, '00000000-0000-7000-8000-000000000001', null)");
        m_window = m_console->signInAt(u"customers"_s, u"operations1"_s);
        for (const std::string& id : std::vector<std::string>{"101", "T-1", "W-1", unnamed})
            QCOMPARE(found(id), u"Customer C-20418 shop;"_s);
        open("payment/" + unnamed);
        QCOMPARE(events().section(u", "_s, 1),
                 u"Withdrawal W-1, Request 0.05, Transfer out T-1, Request 0.05, Invoice 2, Payment 2.00, Invoice 1, "
                 "Payment 1.00, Debt 12.50, Wallet 101 opened"_s);
        QCOMPARE(page()->summary()->wallets()->links().value(0).text,
                 u"Wallet 101: 8,999,997.00 TRY available · owes 12.50 TRY"_s);
        shootScreens(*m_window, u"customer-wallet"_s);

        m_console->sql("select tekil.erase_customer(1, 'C-20418')");
        for (const std::string& anchor : std::vector<std::string>{"payment/" + named, "account/101"}) {
            open(anchor);
            QCOMPARE(events(), QString());
            QVERIFY(textsUnder(page()).contains(u"This record names no customer."_s));
        }
        QCOMPARE(found("C-20418") + found(named), QString());
    }

    void aLongHistoryIsPagedWithoutGaps()
    {
        pay("Unknown", "old", 100);
        const std::string refunded = pay("Completed", "refunded", 300);
        m_console->seed().approve("finance1",
                                  m_console->seed().request("operations1", "reverse_payment", refunded, 100));
        m_console->seed().executeActions();
        // Seven at a time have the same instant.
        forced("insert into tekil.payment select (jsonb_populate_record(p, jsonb_build_object('operation_id', "
               "gen_random_uuid(), 'invoice_id', i, 'amount_minor', 1000 + i, 'created_at', now() + i / 7 * interval "
               "'1 s'))).* "
               "from tekil.payment p, generate_series(1, 650) i where p.invoice_id = 'refunded'");
        m_window = m_console->signInAt(u"customers"_s, u"support1"_s);
        open("payment/" + refunded);
        QCOMPARE(page()->model()->rowCount(), KeysetModel::kPageRows);
        while (page()->model()->canFetchMore({})) {
            page()->model()->fetchMore({});
            settle();
        }
        QCOMPARE(page()->model()->rowCount(), 2 * 652 + 1);
        const std::string timeline = "select count(distinct id) from console.customer_timeline('payment/" + refunded;
        QCOMPARE(m_console->sql(timeline + "', null, true, null)"), "653");
        QCOMPARE(m_console->sql(timeline + "', null, false, 653)"), "653");
        QCOMPARE(m_console->sql("select count(distinct id) from console.customer_invoices('payment/" + refunded
                                + "', null, false, null)"),
                 "1305");
        QVERIFY(events().endsWith(u"Invoice refunded, Payment 3.00, Refund −1.00, Invoice old, Payment 1.00"_s));
        QVERIFY(answer().contains(u"Invoice old"_s));
        QVERIFY(textsUnder(page()).contains(u"Checked: the payments since"_s));
    }
};

TEKIL_TEST(CustomerPageTest)
#include "customer_page_test.moc"
