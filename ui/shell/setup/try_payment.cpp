#include "ui/shell/setup/try_payment.h"

#include "core/base/uuid.h"
#include "ui/shell/setup/response_list.h"
#include "ui/shell/setup/return_page.h"
#include "ui/shell/setup/secrets.h"
#include "ui/toolkit/widgets/panels/message_band.h"

#include <QBoxLayout>
#include <QClipboard>
#include <QComboBox>
#include <QDesktopServices>
#include <QGuiApplication>
#include <QJsonDocument>
#include <QUrl>

#include <algorithm>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kPollMs = 500, kRereads = 6;
constexpr int kMany = 100, kRacers = 4;
constexpr qint64 kRaceBalanceMinor = 2'000; // two payments, in the demo's lira

// A UUIDv7 suits every storage profile.
QString newKey()
{
    return QString::fromStdString(Uuid::next().text());
}

// Empty for a problem, whose status is a number.
QJsonObject paymentIn(const MerchantResponse& response)
{
    const QJsonObject json = QJsonDocument::fromJson(response.body.toUtf8()).object();
    return json[u"status"].isString() ? json : QJsonObject();
}

QString paymentText(const QJsonObject& payment)
{
    const QString status = payment[u"status"].toString();
    if (status == u"Completed" && payment.contains(u"chargedAmount"))
        return TryPayment::tr("Payment completed: %1 %2 captured.")
            .arg(payment[u"chargedAmount"].toString(), payment[u"currency"].toString());
    if (status == u"Completed")
        return TryPayment::tr("Payment completed.");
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

TryPayment::TryPayment(EmbeddedEngine* engine, QString apiKey, QString currency, Provider provider, KeyHistory history)
    : m_engine(engine), m_apiKey(std::move(apiKey)), m_currency(std::move(currency)), m_provider(provider),
      m_history(std::move(history)), m_kind(new QComboBox), m_command(new QVBoxLayout),
      m_band(new MessageBand(MessageBand::Kind::Quiet)), m_responses(new ResponseList),
      m_hint(new Label(tr("Send a payment to see its key's history here."), Face::Body, QFont::Normal, Ink::Second))
{
    m_kind->setObjectName(u"paymentKind"_s);
    m_kind->setAccessibleName(tr("Kind of test payment"));
    m_kind->addItem(tr("Charge at once"), u"charge"_s);
    m_kind->addItem(tr("Authorize, then capture"), u"manual"_s);
    m_kind->addItem(tr("Checkout page"), u"checkout"_s);
    m_kind->addItem(tr("Checkout page, then capture"), u"checkout manual"_s);
    auto* halves = new QHBoxLayout(this);
    halves->setContentsMargins(0, 0, 0, 0);
    halves->setSpacing(px(24));
    halves->addWidget(buildControls());
    auto* right = new QVBoxLayout;
    right->setSpacing(px(8));
    m_hint->setAlignment(Qt::AlignCenter);
    right->addWidget(m_hint, 1);
    if (m_history.widget) {
        right->addWidget(m_history.widget, 1);
        m_history.widget->hide();
    }
    right->addLayout(m_command);
    halves->addLayout(right, 1);
    m_poll.setSingleShot(true);
    connect(&m_poll, &QTimer::timeout, this, &TryPayment::poll);
    connect(&m_reread, &QTimer::timeout, this, &TryPayment::rereadHistory);
    connect(m_kind, &QComboBox::currentIndexChanged, this, [this] { prepare(); });
    connect(m_responses, &ResponseList::paymentChosen, this, &TryPayment::showPayment);
    setFocusProxy(m_send);
    prepare();
}

QWidget* TryPayment::buildControls()
{
    auto* controls = new QWidget;
    controls->setFixedWidth(px(440));
    auto* column = new QVBoxLayout(controls);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(px(8));
    m_record = makeButton(u"openRecord"_s, tr("Open the record"), [this] { Q_EMIT recordWanted(m_paymentId); });
    m_record->setWeight(Button::Weight::Quiet);
    m_record->setLineIcon(Icon::Open);
    auto* top = new QHBoxLayout;
    top->addWidget(m_kind);
    top->addStretch(1);
    top->addWidget(m_record);
    column->addLayout(top);
    column->addLayout(buildPaymentButtons());
    column->addSpacing(px(4));
    column->addWidget(new Label(m_provider == Provider::Real ? tr("Then repeat its key. This never charges again.")
                                                             : tr("Try to charge the customer twice"),
                                Face::Second, QFont::Normal, Ink::Second));
    column->addLayout(buildExperiments());
    column->addWidget(m_responses, 1);
    column->addWidget(m_band);
    return controls;
}

QLayout* TryPayment::buildPaymentButtons()
{
    const auto pageUrl = [this] { return m_payment.value(u"redirectUrl").toString(); };
    m_send = makeButton(u"send"_s, {}, [this] { sendFirst(); });
    m_send->setWeight(Button::Weight::Primary);
    m_new = makeButton(u"newPayment"_s, tr("Prepare a new payment"), [this] { prepare(); });
    m_open = makeButton(u"openPage"_s, tr("Open the page"), [pageUrl] {
        if (const QUrl url(pageUrl()); url.scheme() == u"https" || url.scheme() == u"http")
            QDesktopServices::openUrl(url);
    });
    m_copy = makeButton(u"copyLink"_s, tr("Copy link"),
                        [pageUrl] { QGuiApplication::clipboard()->setText(pageUrl()); });
    m_capture = makeButton(u"capture"_s, tr("Capture all"),
                           [this] { sendStep(m_capture->text(), u"capture"_s, u"{}"_s); });
    m_capturePart = makeButton(u"capturePart"_s, tr("Capture 6 %1").arg(m_currency),
                               [this] { sendStep(m_capturePart->text(), u"capture"_s, uR"({"amount": "6"})"_s); });
    m_cancel = makeButton(u"cancelPayment"_s, tr("Cancel payment"),
                          [this] { sendStep(m_cancel->text(), u"cancel"_s, u"{}"_s); });
    auto* row = new QHBoxLayout;
    for (Button* button : {m_send, m_new, m_open, m_copy, m_capture, m_capturePart, m_cancel})
        row->addWidget(button);
    row->addStretch(1);
    return row;
}

QLayout* TryPayment::buildExperiments()
{
    m_experiments << makeButton(u"retry"_s, tr("Retry with the same key"), [this] { afterFirst([this] { retry(); }); })
                  << makeButton(u"sendMany"_s, tr("Send %1 at once").arg(kMany), [this] { sendMany(); })
                  << makeButton(u"changeAmount"_s, tr("Change the amount"),
                                [this] { afterFirst([this] { changeAmount(); }); });
    if (m_provider != Provider::Real)
        m_experiments << makeButton(u"loseResponse"_s, tr("Lose the bank's response"), [this] { loseResponse(); });
    if (m_provider == Provider::Demo) // it needs an account of its own, which only the demo opens without approval
        m_experiments << makeButton(u"race"_s, tr("Race four payments for a balance that covers two"),
                                    [this] { race(); });
    auto* grid = new QGridLayout;
    for (int i = 0; i < m_experiments.size(); ++i) {
        m_experiments.at(i)->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
        grid->addWidget(m_experiments.at(i), i / 2, i % 2, 1, i % 2 == 0 && i + 1 == m_experiments.size() ? 2 : 1);
    }
    return grid;
}

// A button is not disabled while a request is under way, because it would lose the keyboard's focus.
Button* TryPayment::makeButton(const QString& id, const QString& text, const std::function<void()>& onClick)
{
    auto* button = new Button(text);
    button->setObjectName(id);
    button->setAutoDefault(false);
    connect(button, &Button::clicked, this, [this, onClick] {
        if (!m_isSending)
            onClick();
    });
    return button;
}

MerchantRequest TryPayment::newPayment(const QString& members) const
{
    const QString key = newKey();
    // The default provider of the demo's merchant may have been changed to a real one.
    const QString provider = m_provider == Provider::Demo ? uR"(, "provider": "bank")"_s : QString();
    return {m_apiKey, key, u"/payments"_s,
            uR"({"invoiceId": "test-%1", "amount": "10", "currency": "%2"%3})"_s.arg(key.right(8), m_currency,
                                                                                     provider + members)};
}

void TryPayment::prepare(const QString& members)
{
    const QString kind = m_kind->currentData().toString();
    QString all = members;
    if (kind.endsWith(u"manual"))
        all += uR"(, "capture": "manual")"_s;
    if (kind.startsWith(u"checkout")) {
        if (!m_returnPage)
            m_returnPage = new ReturnPage(this);
        all += uR"(, "checkout": {"returnUrl": "%1"})"_s.arg(m_returnPage->url());
    }
    m_send->setText(m_provider != Provider::Real ? tr("Send the test payment")
                    : kind == u"charge"_s        ? tr("Charge 10 %1 through the provider").arg(m_currency)
                                                 : tr("Send 10 %1 to the provider").arg(m_currency));
    choose(newPayment(all));
}

void TryPayment::prepareCharge(const QString& members)
{
    m_kind->setCurrentIndex(0);
    prepare(members);
}

// The buttons and the command use one idempotency key, so the second of them shows a replay.
void TryPayment::choose(const MerchantRequest& request)
{
    m_request = request;
    const QStringList command{
        u"curl -i %1/payments -H 'Content-Type: application/json'"_s.arg(m_engine->status().httpUrl),
        u"-H 'Authorization: Bearer %1'"_s.arg(m_apiKey), u"-H 'Idempotency-Key: %1'"_s.arg(request.idempotencyKey),
        u"-d '%1'"_s.arg(request.body)};
    delete findChild<CopyBox*>();
    m_command->addWidget(
        new CopyBox(tr("A test payment. Repeating it never charges twice."), command.join(u" \\\n  "_s)));
    m_payment = {};
    m_isSending = false;
    ++m_round;
    m_poll.stop();
    m_band->hide();
    showButtons();
}

void TryPayment::post(const QString& name, const QVector<MerchantRequest>& requests, const Then& then)
{
    m_poll.stop();
    m_isSending = true;
    m_band->setKind(MessageBand::Kind::Pending);
    m_band->setText(tr("Waiting for the response…"));
    m_band->show();
    m_engine->sendRequests(requests, this, [this, name, then, round = ++m_round](const Responses& responses) {
        m_responses->add(name, responses);
        m_rereads = kRereads;
        m_reread.start(kPollMs);
        if (round != m_round)
            return;
        m_isSending = false;
        then(responses);
    });
}

void TryPayment::sendFirst(const std::function<void()>& then)
{
    post(tr("New key"), {m_request}, [this, then](const Responses& responses) {
        take(responses.front());
        if (then && !m_payment.isEmpty())
            then();
    });
}

void TryPayment::afterFirst(const std::function<void()>& experiment)
{
    if (m_payment.isEmpty())
        return sendFirst(experiment);
    experiment();
}

void TryPayment::sendStep(const QString& name, const QString& step, const QString& body)
{
    const QString path = u"/payments/%1/%2"_s.arg(m_payment.value(u"operationId").toString(), step);
    post(name, {{m_apiKey, newKey(), path, body}}, [this](const Responses& responses) { take(responses.front()); });
}

void TryPayment::retry()
{
    post(tr("Same key"), {m_request}, [this](const Responses& responses) {
        const MerchantResponse& response = responses.front();
        if (!response.isReplay && response.status != 409)
            return take(response);
        take(response,
             response.isReplay ? tr("Tekil replayed the stored response. The provider was not called again.")
                               : tr("The first request is still in progress."),
             tr("The retry had no second effect."));
    });
}

void TryPayment::sendMany()
{
    if (m_provider != Provider::Real && !m_payment.isEmpty())
        prepare();
    post(tr("One key, %1 times").arg(kMany), QVector<MerchantRequest>(kMany, m_request),
         [this](const Responses& responses) {
             const auto paid = std::ranges::find_if(
                 responses, [](const MerchantResponse& one) { return !paymentIn(one).isEmpty(); });
             if (paid == responses.end())
                 return take(responses.front());
             take(*paid,
                  tr("Only one request can claim a key. The others get 409 while it is in progress, and its stored "
                     "response afterwards."));
         });
}

void TryPayment::changeAmount()
{
    MerchantRequest changed = m_request;
    changed.body.replace(uR"("amount": "10")"_s, uR"("amount": "11")"_s);
    post(tr("Same key, 11 %1").arg(m_currency), {changed}, [this](const Responses& responses) {
        if (responses.front().status != 422)
            return take(responses.front());
        take(responses.front(),
             tr("The key belongs to the request for 10 %1. Nothing more was charged.").arg(m_currency),
             tr("The changed request was refused."));
    });
}

// The simulated bank charges this token, and then closes the connection.
void TryPayment::loseResponse()
{
    prepareCharge(uR"(, "paymentMethod": {"token": "tok_timeout"})"_s);
    post(tr("New key, lost response"), {m_request}, [this](const Responses& responses) {
        const bool isAccepted = !paymentIn(responses.front()).isEmpty();
        take(responses.front(), isAccepted ? tr("The bank's response was lost. Tekil keeps such a payment Unknown, and "
                                                "asks the bank instead of charging again.")
                                           : QString());
    });
}

void TryPayment::race()
{
    prepareCharge();
    m_isSending = true;
    m_engine->openDemoAccount(kRaceBalanceMinor, this, [this, round = m_round](std::optional<qint64> accountId) {
        if (round != m_round)
            return;
        m_isSending = false;
        if (accountId)
            return raceOn(*accountId);
        m_band->setKind(MessageBand::Kind::Warning);
        m_band->setText(tr("Could not open an account for the race."), tr("Check that the demo's engine is running."));
        m_band->show();
    });
}

void TryPayment::raceOn(qint64 accountId)
{
    QVector<MerchantRequest> racers;
    for (int i = 0; i < kRacers; ++i)
        racers << newPayment(uR"(, "accountId": %1)"_s.arg(accountId));
    post(tr("Four keys, one account"), racers, [this, racers, accountId](const Responses& responses) {
        const auto winner = std::ranges::find(responses, 201, &MerchantResponse::status);
        if (winner == responses.end())
            return take(responses.front());
        choose(racers.at(winner - responses.begin()));
        take(*winner,
             tr("Account %1 had 20 %2. Each payment reserves its money first, so the account cannot be overdrawn.")
                 .arg(accountId)
                 .arg(m_currency),
             tr("Completed: %1. Declined: %2.")
                 .arg(std::ranges::count(responses, 201, &MerchantResponse::status))
                 .arg(std::ranges::count(responses, 402, &MerchantResponse::status)));
    });
}

// A poll that brings no news leaves a refusal in sight.
void TryPayment::poll()
{
    const MerchantRequest get{m_apiKey, newKey(), u"/payments/"_s + m_payment.value(u"operationId").toString(), {}};
    m_engine->sendRequests({get}, this, [this, round = m_round](const Responses& responses) {
        if (round != m_round)
            return;
        const QJsonObject payment = paymentIn(responses.front());
        if (payment.isEmpty() || payment[u"status"] == m_payment.value(u"status"))
            return m_poll.start(kPollMs);
        m_responses->add(tr("Status check"), responses);
        take(responses.front(), m_lesson);
    });
}

// The engine stores repeated requests up to a second after their responses, and signals no change for them.
void TryPayment::rereadHistory()
{
    if (--m_rereads <= 0)
        m_reread.stop();
    if (m_history.widget && !m_paymentId.isEmpty())
        m_history.follow(m_paymentId);
}

// With a lesson, a refusal is the expected result. A replay repeats the first status, which may be outdated.
void TryPayment::take(const MerchantResponse& response, const QString& lesson, const QString& sentence)
{
    const QJsonObject payment = paymentIn(response);
    m_lesson = sentence.isEmpty() ? lesson : QString(); // a lesson about the payment stays when its status changes
    if (!payment.isEmpty() && (!response.isReplay || m_payment.isEmpty()))
        m_payment = payment;
    if (!m_payment.isEmpty())
        showPayment(m_payment.value(u"operationId").toString());
    const QString status = m_payment.value(u"status").toString();
    const bool isRefused = payment.isEmpty() && lesson.isEmpty();
    m_band->setKind(isRefused || status == u"Failed" ? MessageBand::Kind::Warning
                    : status == u"Unknown"           ? MessageBand::Kind::Unknown
                                                     : MessageBand::Kind::Quiet);
    if (!isRefused)
        m_band->setText(sentence.isEmpty() ? paymentText(m_payment) : sentence, lesson);
    else if (response.status == 0)
        m_band->setText(tr("The engine did not respond. Sending again is safe."), response.body);
    else
        m_band->setText(tr("The request was refused with HTTP status %1.").arg(response.status),
                        QJsonDocument::fromJson(response.body.toUtf8()).object().value(u"detail").toString());
    m_band->show();
    if (!status.isEmpty() && status != u"Completed" && status != u"Failed" && status != u"Canceled")
        m_poll.start(kPollMs);
    showButtons();
}

void TryPayment::showPayment(const QString& operationId)
{
    const bool isOther = std::exchange(m_paymentId, operationId) != operationId;
    if (!isOther || !m_history.widget)
        return;
    m_hint->hide();
    m_history.widget->show();
    m_history.follow(operationId);
}

void TryPayment::showButtons()
{
    const QString status = m_payment.value(u"status").toString();
    const bool isAwaited = status == u"AwaitingCustomer", isHeld = status == u"Authorized";
    for (const auto& [button, isShown] : {std::pair(m_send, status.isEmpty()),
                                          {m_new, !status.isEmpty() && !isAwaited && !isHeld},
                                          {m_open, isAwaited},
                                          {m_copy, isAwaited},
                                          {m_capture, isHeld},
                                          {m_capturePart, isHeld},
                                          {m_cancel, isAwaited || isHeld},
                                          {m_record, !m_paymentId.isEmpty()}})
        button->setVisible(isShown);
    for (Button* experiment : std::as_const(m_experiments))
        experiment->setEnabled(m_provider != Provider::Real || !status.isEmpty());
}

} // namespace tekil::ui
