// Sends a payment as a merchant would, shows its curl command, and follows it to its end.
#pragma once

#include "ui/shell/embedded_engine.h"

#include <QTimer>
#include <QWidget>

#include <functional>

class QComboBox;
class QVBoxLayout;

namespace tekil::ui {

class Button;
class MessageBand;
class ReturnPage;

class TryPayment : public QWidget {
    Q_OBJECT
public:
    TryPayment(EmbeddedEngine* engine, QString apiKey, QString currency, bool isSimulated);
    QString paymentId() const { return m_paymentId; } // of the last one that was sent

Q_SIGNALS:
    void grown();

private:
    Button* addButton(const QString& id, const QString& text, const std::function<void()>& onClick);
    void prepare(); // a new payment of the chosen kind
    void send(const QString& key, const QString& path, const QString& body);
    void sendStep(const QString& step, const QString& body);
    void onResponse(const QString& key, int status, const QString& body);
    void showButtons();

    EmbeddedEngine* m_engine;
    const QString m_apiKey, m_currency;
    const bool m_isSimulated;
    QString m_key, m_body, m_paymentId;
    QString m_awaitedKey; // of the request whose response counts
    bool m_isSending = false; // a POST is under way
    QJsonObject m_payment; // as the engine returned it last
    QTimer m_poll;
    QComboBox* m_kind;
    QVBoxLayout* m_command;
    QLayout* m_buttons;
    MessageBand* m_band;
    ReturnPage* m_returnPage = nullptr;
    Button *m_send = nullptr, *m_open = nullptr, *m_copy = nullptr, *m_capture = nullptr, *m_capturePart = nullptr,
           *m_cancel = nullptr;
};

} // namespace tekil::ui
