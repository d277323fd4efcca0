// Sends payments as a merchant would, and shows what Tekil makes of retries, a changed amount, a lost response and a
// race: each response, and the key's history beside them.
#pragma once

#include "ui/shell/embedded_engine.h"
#include "ui/shell/setup/key_history.h"

#include <QTimer>
#include <QWidget>

class QComboBox;
class QGridLayout;
class QVBoxLayout;

namespace tekil::ui {

class Button;
class Label;
class MessageBand;
class ResponseList;
class ReturnPage;

class TryPayment : public QWidget {
    Q_OBJECT
public:
    // With a real provider only the Send button starts a payment, and the experiments repeat its key.
    enum class Provider : std::uint8_t { Real, Simulated, Demo };

    TryPayment(EmbeddedEngine* engine, QString apiKey, QString currency, Provider provider, KeyHistory history);
    QString paymentId() const { return m_paymentId; } // of the one that is shown

Q_SIGNALS:
    void recordWanted(const QString& operationId);

private:
    using Responses = QVector<MerchantResponse>;
    using Then = std::function<void(const Responses&)>;

    QWidget* buildControls();
    QLayout* buildPaymentButtons();
    QLayout* buildExperiments();
    Button* makeButton(const QString& id, const QString& text, const std::function<void()>& onClick);
    MerchantRequest newPayment(const QString& members) const;
    void prepare(const QString& members = {}); // a new payment of the chosen kind
    void choose(const MerchantRequest& request);
    void prepareCharge(const QString& members = {});

    void post(const QString& name, const QVector<MerchantRequest>& requests, const Then& then);
    void sendFirst(const std::function<void()>& then = {});
    void afterFirst(const std::function<void()>& experiment);
    void sendStep(const QString& name, const QString& step, const QString& body);
    void retry();
    void sendMany();
    void changeAmount();
    void loseResponse();
    void race();
    void raceOn(qint64 accountId);
    void poll();
    void rereadHistory();

    void take(const MerchantResponse& response, const QString& lesson = {}, const QString& sentence = {});
    void showPayment(const QString& operationId);
    void showButtons();

    EmbeddedEngine* m_engine;
    const QString m_apiKey, m_currency;
    const Provider m_provider;
    KeyHistory m_history;
    MerchantRequest m_request; // that starts the current payment
    QJsonObject m_payment; // as the engine returned it last; empty until it exists
    QString m_paymentId, m_lesson;
    bool m_isSending = false;
    int m_round = 0; // rises with each request, so that a late poll is dropped
    int m_rereads = 0; // of the key's history, that are still due
    QTimer m_poll, m_reread;
    QComboBox* m_kind;
    QVBoxLayout* m_command;
    MessageBand* m_band;
    ResponseList* m_responses;
    Label* m_hint;
    ReturnPage* m_returnPage = nullptr;
    Button *m_send = nullptr, *m_new = nullptr, *m_open = nullptr, *m_copy = nullptr, *m_capture = nullptr,
           *m_capturePart = nullptr, *m_cancel = nullptr, *m_record = nullptr;
    QVector<Button*> m_experiments;
};

} // namespace tekil::ui
