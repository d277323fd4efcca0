// One payout in the inspector: what the provider says, what has come for it, and what can be done.
#pragma once

#include "ui/records/assignments/item_notes.h"
#include "ui/records/payouts/payout_record.h"
#include "ui/toolkit/lists/record_inspector.h"

namespace tekil::ui {
class FactsList;
} // namespace tekil::ui

namespace tekil::ui::reconciliation {

class PayoutDetail : public RecordInspector {
    Q_OBJECT
public:
    explicit PayoutDetail(Session* session);

    const std::optional<PayoutRecord>& record() const { return m_record; }

private:
    QVector<Query> queries() const override { return payoutQueries(recordId()); }
    void received(const Answer& got) override;
    void showRecord();
    void showActs();
    void act(const QString& id) override;

    std::optional<PayoutRecord> m_record;
    Label *m_sentence, *m_cameTitle, *m_came;
    FactsList* m_facts;
    recovery::ItemNotes* m_notes = new recovery::ItemNotes(session());
};

} // namespace tekil::ui::reconciliation
