// A suggested match: both sides, what its approval would change, and the payment's history with its notes.
#pragma once

#include "ui/records/payments/payment_record.h"
#include "ui/records/suggestions/proposal_record.h"
#include "ui/toolkit/lists/record_inspector.h"

namespace tekil::ui::actions {
class EffectSummary;
} // namespace tekil::ui::actions

namespace tekil::ui::reconciliation {

class Comparison;

class SuggestionPanel : public RecordInspector {
    Q_OBJECT
public:
    explicit SuggestionPanel(Session* session);

    const std::optional<Proposal>& proposal() const { return m_proposal; }
    Comparison* comparison() const { return m_comparison; }

private:
    QVector<Query> queries() const override;
    void received(const Answer& answer) override;
    void showProposal();
    void act(const QString& id) override;
    void readPayment(const Proposal& proposal, const QVector<payments::DeskNote>& notes);
    void take(const Proposal& proposal, const std::optional<payments::PaymentRecord>& payment,
              const QVector<payments::DeskNote>& notes);
    void showHead();
    void showFinding();
    void showHistory();
    void showActions();
    void refuse();

    std::optional<Proposal> m_proposal;
    std::optional<payments::PaymentRecord> m_payment;
    QVector<payments::DeskNote> m_notes;
    quint64 m_paymentRequest = 0;
    MessageBand *m_finding, *m_result;
    Comparison* m_comparison;
    actions::EffectSummary* m_effects;
    Label* m_historyTitle;
    Button* m_openRecord;
    FactsList* m_history;
};

} // namespace tekil::ui::reconciliation
