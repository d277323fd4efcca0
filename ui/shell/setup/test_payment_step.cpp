#include "ui/shell/setup/test_payment_step.h"

#include "core/base/uuid.h"
#include "ui/shell/setup/secrets.h"
#include "ui/widgets/panels/message_band.h"

#include <QBoxLayout>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

QString resultText(int status)
{
    switch (status) {
    case 0: return TestPaymentStep::tr("The engine did not respond. Sending again is safe.");
    case 201: return TestPaymentStep::tr("Payment completed. Sign in to find it under Payments.");
    case 202: return TestPaymentStep::tr("The outcome is not known yet. Sign in to follow it under Payments.");
    case 402: return TestPaymentStep::tr("The payment was declined.");
    default: return TestPaymentStep::tr("The payment was refused with HTTP status %1.").arg(status);
    }
}

} // namespace

TestPaymentStep::TestPaymentStep(EmbeddedEngine* engine, const FirstRunResult& result) : m_column(new QVBoxLayout(this))
{
    m_column->setContentsMargins(0, 0, 0, 0);
    m_column->setSpacing(px(12));
    for (const auto& [login, password] : result.passwords)
        m_column->addWidget(new CopyBox(tr("Password of %1").arg(login), password));
    if (!result.apiKey.isEmpty())
        m_column->addWidget(new CopyBox(tr("The merchant's API key"), result.apiKey));
    if (!result.apiKey.isEmpty() && !engine->status().httpUrl.isEmpty())
        addPayment(engine, result);
    m_column->addStretch(1);
}

// The button and the command use one idempotency key, so the second of them shows a replay.
void TestPaymentStep::addPayment(EmbeddedEngine* engine, const FirstRunResult& result)
{
    const QString key = QString::fromStdString(Uuid::next().text()); // a UUIDv7 suits every storage profile
    const QString body = uR"({"invoiceId": "test-%1", "amount": "10", "currency": "%2"})"_s.arg(key.right(8),
                                                                                                result.currency);
    const QStringList command{
        u"curl -i %1/payments"_s.arg(engine->status().httpUrl), u"-H 'Authorization: Bearer %1'"_s.arg(result.apiKey),
        u"-H 'Content-Type: application/json' -H 'Idempotency-Key: %1'"_s.arg(key), u"-d '%1'"_s.arg(body)};
    m_column->addWidget(
        new CopyBox(tr("A test payment. Repeating it never charges twice."), command.join(u" \\\n  "_s)));
    auto* send = new Button(result.isSimulated ? tr("Send the test payment")
                                               : tr("Charge 10 %1 through the provider").arg(result.currency));
    send->setObjectName(u"send"_s);
    auto* band = new MessageBand(MessageBand::Kind::Quiet);
    m_column->addWidget(send, 0, Qt::AlignLeft);
    m_column->addWidget(band);
    band->hide();
    connect(send, &Button::clicked, this, [=, apiKey = result.apiKey] {
        send->setEnabled(false);
        engine->sendPayment(apiKey, key, body);
    });
    connect(engine, &EmbeddedEngine::paymentAnswered, this, [send, band](int status, const QString& response) {
        send->setEnabled(true);
        band->setKind(status == 201 ? MessageBand::Kind::Quiet : MessageBand::Kind::Warning);
        band->setText(resultText(status), status == 201 ? QString() : response);
        band->show();
    });
}

} // namespace tekil::ui
