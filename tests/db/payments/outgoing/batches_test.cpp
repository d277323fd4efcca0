// Operations that share a batch end as they would one after the other.
#include "core/jobs/job_connection.h"
#include "tests/db/payments/outgoing/treasury.h"
#include "tests/support/test_main.h"

using namespace std::string_literals;
using namespace tekil;
using namespace tekil::test;

class BatchesTest : public QObject {
    Q_OBJECT

    std::unique_ptr<Treasury> m_shop;

    template <class Step>
    Result<void> run(operations::Batch batch)
    {
        return Step(m_shop->context, *m_shop).run(m_shop->books.engine, batch);
    }
    Result<void> accept(const operations::Batch& batch)
    {
        for (const OperationPtr& operation : batch) {
            m_shop->context.inFlight.add(operation);
            operation->call.version = 1;
        }
        must(run<operations::ClaimStep>(batch));
        return run<operations::AcceptStep>(batch);
    }
    OperationPtr withdrawal(const std::string& reference, const std::string& amount)
    {
        return m_shop->withdrawal(reference, R"("reference":")" + reference + R"(","amount":)" + amount);
    }
    // Whole lira from the collection account to the wallet; a negative amount goes back.
    std::string transfer(const std::vector<std::int64_t>& amounts)
    {
        const std::int64_t shop = std::stoll(m_shop->collection), wallet = std::stoll(m_shop->books.wallet);
        std::vector<payments::Transfer> batch;
        for (const std::int64_t lira : amounts) {
            const std::string name = Uuid::next().text();
            batch.push_back({m_shop->books.merchant,
                             name,
                             {name, Money(100 * std::abs(lira), *Currency::fromCode("TRY")), lira > 0 ? shop : wallet,
                              lira > 0 ? wallet : shop}});
        }
        std::string statuses;
        for (const operations::Response& response : m_shop->transferAll(batch))
            statuses += std::to_string(response.status) + " ";
        return statuses + m_shop->funds();
    }

private Q_SLOTS:
    void init() { m_shop = std::make_unique<Treasury>(); }
    void cleanup()
    {
        const auto ended = std::move(m_shop);
        QCOMPARE(ended->books.complaints(), ""s);
    }

    void transfersSpendOnlyMoneyThatIsThere_data()
    {
        QTest::addColumn<QString>("mode");
        for (const char* mode : {"'plain', null", "'sharded', 4::smallint", "'append_only', null"})
            QTest::newRow(mode) << QString::fromLatin1(mode);
    }
    void transfersSpendOnlyMoneyThatIsThere()
    {
        QFETCH(const QString, mode);
        for (const std::string& account : {m_shop->collection, m_shop->books.wallet})
            m_shop->books.sql("select tekil.set_posting_mode(gen_random_uuid(), " + account + ", " + mode.toStdString()
                              + ", 'test')");
        QCOMPARE(transfer({500, -500}), "402 402 100/0"s);
        QCOMPARE(transfer({60, -60}), "201 201 100/0"s);
        QCOMPARE(transfer({60, 60, 30}), "201 402 201 10/0"s);
    }

    void aFullBatchPassesTheSameMoneyOn()
    {
        std::vector<std::int64_t> amounts;
        std::string expected;
        for (int link = 0; link < 256; ++link) {
            amounts.push_back(link % 2 == 0 ? 100 : -100);
            expected += "201 ";
        }
        QCOMPARE(transfer(amounts), expected + "100/0");
    }

    void aCreditPaysADebtBeforeItsBatchCanSpendIt()
    {
        m_shop->books.sql("select tekil.post_or_owe(gen_random_uuid(), 'transfer', " + m_shop->books.wallet + ", "
                          + m_shop->collection + ", 3000, 'test', null, null, null)");
        QCOMPARE(transfer({50, -50, -20}), "201 402 201 100/0"s);
    }

    void withdrawalsShareTheDailyLimitAndTheBalance()
    {
        m_shop->books.sql("update tekil.merchant set approve_above = 20, daily_limit = 30");
        const operations::Batch batch{withdrawal("A", "20"), withdrawal("B", "25"), withdrawal("C", "60"),
                                      withdrawal("D", "15"), withdrawal("E", "10")};
        must(accept(batch));
        std::string statuses;
        for (const OperationPtr& operation : batch)
            statuses += m_shop->status(operation) + ", ";
        QCOMPARE(statuses, "Processing, Processing held, Failed insufficient_funds, Processing held, Processing, "s);
        QCOMPARE(m_shop->funds(), "30/70"s);
    }

    void kindsShareOneAcceptAndOneFinishWhichAreSafeToRepeat()
    {
        const operations::Batch batch{m_shop->make(OperationKind::Refund, "R", "30"), withdrawal("W", "20"),
                                      m_shop->make(OperationKind::Capture, "C", "4"),
                                      m_shop->payment("P", R"("invoiceId":"P","amount":7)")};
        must(accept(batch));
        must(run<operations::AcceptStep>(batch));
        QCOMPARE(m_shop->funds(), "50/50"s);
        must(run<operations::AttemptStep>(batch));
        for (const OperationPtr& operation : batch)
            operation->outcome = operations::Outcome::of(
                {.proof = providers::Proof::Captured, .reference = operation->id.text(), .httpStatus = 200}, true);
        for (int time = 0; time < 2; ++time) {
            must(run<operations::FinishStep>(batch));
            QCOMPARE(m_shop->funds(), "61/0"s);
        }
        QCOMPARE(
            m_shop->books.sql(
                "select count(*) from tekil.ledger_transaction group by posted_at order by posted_at desc limit 1"),
            "4"s);
    }

    void claimsOfOneRouteMeetTheAmountLimitOneByOne()
    {
        m_shop->books.sql("update tekil.merchant set amount_limit = 7");
        operations::Batch batch{withdrawal("limit-W", "9")};
        for (const std::string amount : {"7.01", "7", "6"})
            batch.push_back(m_shop->payment("limit-" + amount, R"("invoiceId":"L","amount":)" + amount));
        must(operations::claimKeys(m_shop->books.engine, batch, m_shop->context.options, std::nullopt));
        QCOMPARE(
            m_shop->books.sql("select string_agg(idempotency_key || '=' || amount_minor, ' ' order by amount_minor) "
                              "from tekil.idempotency_record where idempotency_key like 'limit-%'"),
            "limit-6=600 limit-7=700 limit-W=900"s);
    }

    void aWithdrawalsTotalReadsOnlyItsOwnEntries()
    {
        const std::string id = m_shop->paid("W", "1")->id.text();
        auto job = must(db::Connection::open(m_shop->books.database.dsn(), jobs::batchSettings("test")));
        auto transaction = must(db::Transaction::begin(job));
        must(transaction.exec(R"(
            insert into tekil.ledger_transaction (transaction_id, kind, posted_by, posted_at)
            select md5(n::text)::uuid, 'withdrawal', 'test', now() from generate_series(1, 20000) n;
            insert into tekil.ledger_entry (transaction_id, line, account_id, amount_minor, currency, posted_at)
            select md5(n::text)::uuid, e.line, e.account_id, e.amount_minor, e.currency, now()
              from generate_series(1, 20000) n, tekil.ledger_entry e where e.transaction_id = ')"
                              + id + "'"));
        const auto entriesRead = [&transaction] {
            return must(transaction.exec("select sum(pg_stat_get_xact_tuples_returned(indexrelid)) from pg_index "
                                         "where indrelid = 'tekil.ledger_entry'::regclass"))
                .int64(0, 0);
        };
        const std::int64_t before = entriesRead();
        QCOMPARE(must(transaction.exec("select tekil.withdrawn_minor('" + id + "')")).int64(0, 0), 100);
        QCOMPARE(entriesRead() - before, 2);
    }

    void twoRefundsOfOnePaymentAreRefusedTogether()
    {
        const auto accepted = accept(
            {m_shop->make(OperationKind::Refund, "A"), m_shop->make(OperationKind::Refund, "B")});
        QVERIFY(!accepted && accepted.error().detail.find("two operations of one payment") != std::string::npos);
        QCOMPARE(m_shop->funds(), "100/0"s);
    }
};

TEKIL_TEST(BatchesTest)

#include "batches_test.moc"
