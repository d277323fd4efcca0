#include "ui/shell/setup/try_payment.h"

#include "core/base/uuid.h"
#include "ui/shell/setup/return_page.h"
#include "ui/shell/setup/secrets.h"
#include "ui/widgets/panels/message_band.h"

#include <QBoxLayout>
#include <QClipboard>
#include <QComboBox>
#include <QDesktopServices>
#include <QGuiApplication>
#include <QJsonDocument>
#include <QUrl>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kPollMs = 500;

// A UUIDv7 suits every storage profile.
QString newKey()
{
    return QString::fromStdString(Uuid::next().text());
}

QString paymentText(const QJsonObject& payment)
{
    const QString status = payment[u"status"].toString();
    if (status == u"Completed" && payment.contains(u"chargedAmount"))
        return TryPayment::tr("Payment completed: %1 %2 captured. Find it under Payments.")
            .arg(payment[u"chargedAmount"].toString(), payment[u"currency"].toString());
    if (status == u"Completed")
        return TryPayment::tr("Payment completed. Find it under Payments.");
    if (status == u"AwaitingCustomer")
        return TryPayment::tr("The checkout page is ready. Open it and pay as a customer would.");
    if (status == u"Authorized")
        return TryPayment::tr("The amount is on hold. Capture or cancel it.");
    if (status == u"Canceled")
        return TryPayment::tr("The payment was canceled. Nothing was charged.");
    if (status == u"Failed")
        return payment[u"failureCode"] == u"expired"_s ? TryPayment::tr("The checkout page expired.")
                                                       : TryPayment::tr("The payment was declined.");
    return TryPayment::tr("The outcome is not known yet. Waiting for the provider…");
}

} // namespace

TryPayment::TryPayment(EmbeddedEngine* engine, QString apiKey, QString currency, bool isSimulated)
    : m_engine(engine), m_apiKey(std::move(apiKey)), m_currency(std::move(currency)), m_isSimulated(isSimulated),
      m_kind(new QComboBox), m_command(new QVBoxLayout), m_buttons(new QHBoxLayout),
      m_band(new MessageBand(MessageBand::Kind::Quiet))
{
    m_kind->setObjectName(u"paymentKind"_s);
    m_kind->setAccessibleName(tr("Kind of test payment"));
    m_kind->addItem(tr("Charge at once"), u"charge"_s);
    m_kind->addItem(tr("Authorize, then capture"), u"manual"_s);
    m_kind->addItem(tr("Checkout page"), u"checkout"_s);
    m_kind->addItem(tr("Checkout page, then capture"), u"checkout manual"_s);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(px(12));
    column->addWidget(m_kind, 0, Qt::AlignLeft);
    column->addLayout(m_command);
    column->addLayout(m_buttons);
    column->addWidget(m_band);
    m_buttons->setSpacing(px(8));
    m_buttons->setAlignment(Qt::AlignLeft);
    const auto pageUrl = [this] { return m_payment.value(u"redirectUrl").toString(); };
    m_send = addButton(u"send"_s, {}, [this] { send(m_key, u"/payments"_s, m_body); });
    m_open = addButton(u"openPage"_s, tr("Open the page"), [pageUrl] {
        if (const QUrl url(pageUrl()); url.scheme() == u"https" || url.scheme() == u"http")
            QDesktopServices::openUrl(url);
    });
    m_copy = addButton(u"copyLink"_s, tr("Copy link"), [pageUrl] { QGuiApplication::clipboard()->setText(pageUrl()); });
    m_capture = addButton(u"capture"_s, tr("Capture all"), [this] { sendStep(u"capture"_s, u"{}"_s); });
    m_capturePart = addButton(u"capturePart"_s, tr("Capture 6 %1").arg(m_currency),
                              [this] { sendStep(u"capture"_s, uR"({"amount": "6"})"_s); });
    m_cancel = addButton(u"cancelPayment"_s, tr("Cancel payment"), [this] { sendStep(u"cancel"_s, u"{}"_s); });
    m_poll.setSingleShot(true);
    connect(&m_poll, &QTimer::timeout, this,
            [this] { send(newKey(), u"/payments/"_s + m_payment.value(u"operationId").toString(), {}); });
    connect(m_kind, &QComboBox::currentIndexChanged, this, &TryPayment::prepare);
    connect(engine, &EmbeddedEngine::responded, this, &TryPayment::onResponse);
    prepare();
}

Button* TryPayment::addButton(const QString& id, const QString& text, const std::function<void()>& onClick)
{
    auto* button = new Button(text);
    button->setObjectName(id);
    m_buttons->addWidget(button);
    connect(button, &Button::clicked, this, onClick);
    return button;
}

// The button and the command use one idempotency key, so the second of them shows a replay.
void TryPayment::prepare()
{
    const QString kind = m_kind->currentData().toString();
    m_key = newKey();
    m_body = uR"({"invoiceId": "test-%1", "amount": "10", "currency": "%2")"_s.arg(m_key.right(8), m_currency);
    if (kind.endsWith(u"manual"))
        m_body += uR"(, "capture": "manual")"_s;
    if (kind.startsWith(u"checkout")) {
        if (!m_returnPage)
            m_returnPage = new ReturnPage(this);
        m_body += uR"(, "checkout": {"returnUrl": "%1"})"_s.arg(m_returnPage->url());
    }
    m_body += u'}';
    const QStringList command{
        u"curl -i %1/payments"_s.arg(m_engine->status().httpUrl), u"-H 'Authorization: Bearer %1'"_s.arg(m_apiKey),
        u"-H 'Content-Type: application/json' -H 'Idempotency-Key: %1'"_s.arg(m_key), u"-d '%1'"_s.arg(m_body)};
    delete findChild<CopyBox*>();
    m_command->addWidget(
        new CopyBox(tr("A test payment. Repeating it never charges twice."), command.join(u" \\\n  "_s)));
    m_send->setText(m_isSimulated         ? tr("Send the test payment")
                    : kind == u"charge"_s ? tr("Charge 10 %1 through the provider").arg(m_currency)
                                          : tr("Send 10 %1 to the provider").arg(m_currency));
    m_payment = {};
    m_awaitedKey.clear();
    m_isSending = false;
    m_poll.stop();
    m_band->hide();
    showButtons();
    Q_EMIT grown();
}

void TryPayment::send(const QString& key, const QString& path, const QString& body)
{
    m_poll.stop();
    m_awaitedKey = key;
    m_isSending = !body.isEmpty();
    showButtons();
    m_engine->sendRequest({m_apiKey, key, path, body});
}

void TryPayment::sendStep(const QString& step, const QString& body)
{
    send(newKey(), u"/payments/%1/%2"_s.arg(m_payment.value(u"operationId").toString(), step), body);
}

void TryPayment::onResponse(const QString& key, int status, const QString& body)
{
    if (key != m_awaitedKey)
        return;
    const bool wasPost = std::exchange(m_isSending, false);
    const QJsonObject response = QJsonDocument::fromJson(body.toUtf8()).object();
    const bool isPayment = response[u"status"].isString(); // a problem's status is a number
    // A poll that brings no news leaves a refusal in sight.
    const bool isNews = wasPost || (isPayment && response[u"status"] != m_payment.value(u"status"));
    if (isPayment) {
        m_payment = response;
        m_paymentId = response[u"operationId"].toString();
    }
    const QString now = m_payment.value(u"status").toString();
    if (isNews) {
        const bool isRefused = !isPayment || status == 402;
        m_band->setKind(isRefused || now == u"Failed" ? MessageBand::Kind::Warning : MessageBand::Kind::Quiet);
        m_band->setText(isPayment     ? paymentText(response)
                        : status == 0 ? tr("The engine did not respond. Sending again is safe.")
                                      : tr("The request was refused with HTTP status %1.").arg(status),
                        isRefused ? response[u"detail"].toString(body) : QString());
        m_band->show();
        Q_EMIT grown();
    }
    if (!now.isEmpty() && now != u"Completed" && now != u"Failed" && now != u"Canceled")
        m_poll.start(kPollMs);
    showButtons();
}

void TryPayment::showButtons()
{
    const QString status = m_payment.value(u"status").toString();
    const bool isAwaited = status == u"AwaitingCustomer", isHeld = status == u"Authorized";
    for (const auto& [button, isShown] : {std::pair(m_send, !isAwaited && !isHeld),
                                          {m_open, isAwaited},
                                          {m_copy, isAwaited},
                                          {m_capture, isHeld},
                                          {m_capturePart, isHeld},
                                          {m_cancel, isAwaited || isHeld}}) {
        button->setVisible(isShown);
        button->setEnabled(!m_isSending);
    }
}

} // namespace tekil::ui
