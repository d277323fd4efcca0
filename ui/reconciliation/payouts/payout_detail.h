// One payout in the inspector: what the provider says, what has come for it, and what can be done.
#pragma once

#include "ui/lists/record_head.h"
#include "ui/lists/record_inspector.h"
#include "ui/reconciliation/payouts/payout_record.h"

class QVBoxLayout;

namespace tekil::ui {
class ActionBar;
class FactsList;
class MessageBand;
} // namespace tekil::ui

namespace tekil::ui::reconciliation {

class PayoutDetail : public RecordInspector {
    Q_OBJECT
public:
    explicit PayoutDetail(Session* session);

    const std::optional<PayoutRecord>& record() const { return m_record; }
    ActionBar* acts() const { return m_acts; }

Q_SIGNALS:
    void takingBackWanted();

private:
    void build();
    QVector<Query> queries() const override { return payoutQueries(recordId()); }
    void received(const Answer& got) override;
    void showRecord();
    void showActs();
    void act(const QString& id);
    void retranslate() override;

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
