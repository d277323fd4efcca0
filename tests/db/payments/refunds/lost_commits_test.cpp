// Refunds that an engine remembers and the database has lost.
#include "core/payments/pipeline/resume.h"
#include "core/payments/recovery/lost_commits.h"
#include "tests/db/payments/refunds/refund_books.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::operations;
using namespace tekil::test;
using namespace std::string_literals;

namespace {

class Survivor {
public:
    ~Survivor()
    {
        m_loop.stop();
        m_pipeline.stop();
    }

    // An operator's refund that this engine took over and saw executed, and of which the database has no row.
    void remember(Uuid id, std::int64_t amountMinor, std::optional<std::int64_t> account = {})
    {
        const Request request{
            .invoiceId = "1",
            .amount = Money(amountMinor, must(Currency::fromCode("TRY"))),
            .accountId = account.value_or(std::stoll(books.sql("select collection_account_id from tekil.payment"))),
            .provider = "bank",
            .kind = OperationKind::Refund,
            .paymentId = books.paid.id};
        resume(m_pipeline.context(), m_pipeline,
               {.operationId = id,
                .merchantId = books.merchant,
                .key = "§" + id.text(),
                .providerId = books.provider,
                .request = request,
                .sent = 1,
                .outcome = Outcome::of({.proof = providers::Proof::Captured, .reference = "RF"})},
               Stage::Done);
    }
    bool repair()
    {
        m_pipeline.context().watch.rowsAreGone(1, bootTime());
        return QTest::qWaitFor([this] { return m_repair.step(books.engine).ok() && !m_pipeline.halted(); }, 60'000);
    }

    RefundBooks books;

private:
    http::Loop m_loop{{.name = "survivor", .threads = 1}};
    providers::ProviderRegistry m_providers{m_loop};
    Pipeline m_pipeline{m_loop, m_providers, {.dsn = books.database.dsn(), .instance = books.instance}};
    recovery::RestoreWatch m_restores{books.database.dsn(), books.instance};
    recovery::LostCommits m_repair{m_pipeline, m_restores};
};

} // namespace

class LostRefundTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void anOperatorsRefundIsWrittenAgainWithItsOutcome()
    {
        Survivor engine;
        const Uuid id = Uuid::next();
        engine.remember(id, 1'000);
        engine.remember(id, 1'000);
        QVERIFY(engine.repair());
        QCOMPARE(engine.books.refundStatus(id), "Completed"s);
        QCOMPARE(engine.books.givenBack(), "0/1000"s);
        QCOMPARE(engine.books.complaints(), ""s);
    }

    void oneThatCannotBeAcceptedAgainIsACaseOfItsPayment()
    {
        Survivor engine;
        engine.remember(Uuid::next(), 20'000);
        engine.remember(Uuid::next(), 1'000,
                        engine.books.account); // not from the collection account: an extra charge's
        QVERIFY(engine.repair());
        QCOMPARE(engine.books.sql("select string_agg(concat_ws(' ', facts ->> 'code', facts ->> 'proof', "
                                  "tekil.may_be_refunded(operation_id)), ', ' order by at_risk_minor) "
                                  "from tekil.reconciliation_case where kind = 'refund_in_doubt'"),
                 "request_lost refunded t, exceeds refunded t"s);
        QCOMPARE(engine.books.givenBack(), "0/0"s);
    }

    void aFinalOneWhoseRecordHasExpiredIsLeftAlone()
    {
        Survivor engine;
        const Uuid id = Uuid::next();
        engine.books.refundWhole(id, 1'000);
        engine.books.sql("delete from tekil.idempotency_record where kind = 'refund'");
        engine.remember(id, 1'000);
        QVERIFY(engine.repair());
        QCOMPARE(engine.books.sql("select count(*) from tekil.idempotency_record where kind = 'refund'"), "0"s);
    }
};

TEKIL_TEST(LostRefundTest)
#include "lost_commits_test.moc"
