// One message in the inspector: why it waits, its last error, its payload and a link to its payment.
#pragma once

#include "ui/records/assignments/item_notes.h"
#include "ui/records/messages/message_actions.h"
#include "ui/records/messages/message_record.h"
#include "ui/toolkit/lists/record_inspector.h"

class QPlainTextEdit;

namespace tekil::ui {
class FactsList;
} // namespace tekil::ui

namespace tekil::ui::messages {

class MessageDetail : public RecordInspector {
    Q_OBJECT
public:
    explicit MessageDetail(Session* session);

    // Offers to resend or discard these parked messages, of which the open one is an example.
    void setParked(const QStringList& ids);
    QPlainTextEdit* payload() const { return m_payload; }

private:
    struct Record {
        Message message;
        std::int64_t retryUntilUs = 0;
        std::optional<QString> payload; // none if the operator's role may not see it
        std::int64_t payloadBytes = 0;
        QString endpoint;
        bool isDue = false;
        friend bool operator==(const Record&, const Record&) = default;
    };

    QVector<Query> queries() const override;
    void received(const Answer& answer) override;
    void present();
    void act(const QString& id) override;
    void run(MessageAction action, const QStringList& ids, const QString& reason = {});
    void showActions();
    void showRecord(const Record& record);
    void showFacts(const Record& record);
    void showPayload(const Record& record);

    std::optional<Record> m_record; // the last one read, which may have been delivered since
    bool m_isGone = false;
    QStringList m_parked;
    MessageBand* m_result;
    Label *m_explanation, *m_errorTitle, *m_error, *m_payloadTitle, *m_payloadNote;
    FactsList* m_facts;
    QPlainTextEdit* m_payload;
    recovery::ItemNotes* m_notes = new recovery::ItemNotes(session());
};

} // namespace tekil::ui::messages
