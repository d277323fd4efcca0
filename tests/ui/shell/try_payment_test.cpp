// Try a payment with a real provider, where a click must never start a payment that its button does not name.
#include "tests/support/test_main.h"
#include "ui/shell/appearance.h"
#include "ui/shell/setup/try_payment.h"
#include "ui/toolkit/widgets/inputs/controls.h"

#include <QTest>

using namespace tekil::ui;
using namespace Qt::Literals::StringLiterals;

namespace {

class RecordingEngine : public EmbeddedEngine {
public:
    QVector<MerchantRequest> sent;
    MerchantResponse response;

    EngineStatus status() const override { return {}; }
    QString directory() const override { return {}; }
    bool isDemo() const override { return false; }
    void retry() override {}
    void drain() override {}
    void sendRequests(const QVector<MerchantRequest>& requests, QObject* /*context*/,
                      std::function<void(const QVector<MerchantResponse>&)> then) override
    {
        sent << requests;
        then(QVector<MerchantResponse>(requests.size(), response));
    }
};

} // namespace

class TryPaymentTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aRealProviderGetsOnlyRepeatsOfAStoredKey()
    {
        applyAppearance(Language::English);
        RecordingEngine engine;
        const TryPayment payment(&engine, u"secret"_s, u"TRY"_s, TryPayment::Provider::Real, {});
        const auto repeat = [&payment] {
            for (const QString& id : {u"retry"_s, u"sendMany"_s, u"changeAmount"_s})
                payment.findChild<Button*>(id)->click();
        };
        QVERIFY(!payment.findChild<Button*>(u"loseResponse"_s) && !payment.findChild<Button*>(u"race"_s));

        // A refused request leaves its key free, so a changed amount would be charged.
        engine.response = {503, uR"({"status": 503})"_s};
        payment.findChild<Button*>(u"send"_s)->click();
        repeat();
        QCOMPARE(engine.sent.size(), 1);

        engine.response = {201, uR"({"operationId": "1", "status": "Completed"})"_s};
        payment.findChild<Button*>(u"send"_s)->click();
        repeat();
        QCOMPARE(engine.sent.size(), 104);
        for (const MerchantRequest& request : std::as_const(engine.sent))
            QCOMPARE(request.idempotencyKey, engine.sent.front().idempotencyKey);
    }
};

TEKIL_TEST(TryPaymentTest)
#include "try_payment_test.moc"
