// One payout in the inspector: what the provider says, what has come for it, and what can be done.
#pragma once

#include "ui/lists/record_pane.h"
#include "ui/reconciliation/payouts/payout_record.h"

class QVBoxLayout;

namespace tekil::ui {
class ActionBar;
class FactsList;
class MessageBand;
} // namespace tekil::ui

namespace tekil::ui::reconciliation {

class RecordHead;

class PayoutDetail : public RecordPane {
    Q_OBJECT
public:
    explicit PayoutDetail(Session* session, QWidget* parent = nullptr);

    void open(const QString& payoutId); // reads it; the one before stays until the answer is there
    void refresh();
    QString payoutId() const { return m_wanted; }
    const std::optional<PayoutRecord>& record() const { return m_record; }
    ActionBar* acts() const { return m_acts; }

Q_SIGNALS:
    void closeRequested();
    void fileWanted(qint64 fileId);
    void caseWanted(qint64 caseId);
    void takingBackWanted();

protected:
    void changeEvent(QEvent* event) override;
    void showEvent(QShowEvent* event) override;

private:
    void build();
    void answer(const QString& payoutId, const Answer& got);
    void showRecord();
    void showActs();
    void act(const QString& id);
    void retranslate();

    Session* m_session;
    QString m_wanted;
    quint64 m_request = 0;
    std::optional<PayoutRecord> m_record;
    RecordHead* m_head;
    MessageBand* m_pending;
    Label* m_sentence;
    FactsList* m_facts;
    Label* m_cameTitle;
    QVBoxLayout* m_came;
    ActionBar* m_acts;
};

} // namespace tekil::ui::reconciliation
