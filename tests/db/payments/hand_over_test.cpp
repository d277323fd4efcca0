// An engine takes a queued operation that its own accepting thread still holds.
#include "core/payments/pipeline/pipeline.h"
#include "core/payments/pipeline/resume.h"
#include "tests/db/payments/books.h"
#include "tests/support/test_main.h"

#include <QScopeGuard>

using namespace tekil;
using namespace tekil::test;

class HandOverTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void itContinuesWithoutWaitingForTheLease()
    {
        Books books(1'000);
        const Wanted wanted{.key = "key", .invoice = "1", .amountMinor = 100};
        QCOMPARE(books.claim({wanted}), 1);
        http::Loop loop({.name = "test", .threads = 1});
        providers::ProviderRegistry providers(loop);
        operations::Options options{.dsn = books.database.dsn(), .instance = books.instance, .admission = {}};
        options.queuesPayments = true;
        operations::Pipeline pipeline(loop, providers, options);
        const auto stop = qScopeGuard([&] {
            loop.stop();
            pipeline.stop();
        });
        const operations::Request request{.invoiceId = "1", .amount = Money(100, must(Currency::fromCode("TRY")))};
        const auto held = std::make_shared<operations::Operation>(
            wanted.id,
            operations::Submission{
                .merchantId = books.merchant, .key = "key", .request = request, .wait = std::chrono::hours(1)},
            operations::Origin::Takeover);
        QVERIFY(pipeline.context().inFlight.add(held));

        loop.post([&] {
            resume(pipeline.context(), pipeline,
                   {.operationId = wanted.id,
                    .epoch = 1,
                    .merchantId = books.merchant,
                    .key = "key",
                    .providerId = books.provider,
                    .request = request},
                   operations::Stage::Accept);
            pipeline.context().inFlight.remove(*held);
        });
        QTRY_COMPARE(books.sql("select count(*) from tekil.payment"), "1");
    }
};

TEKIL_TEST(HandOverTest)

#include "hand_over_test.moc"
