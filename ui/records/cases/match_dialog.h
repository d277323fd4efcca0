// Chooses what belongs to a case: the payment of a provider's charge, or the deposit that a payout came as. What fits
// is offered, anything else is found by its invoice or reference.
#pragma once

#include "ui/records/cases/case_record.h"
#include "ui/toolkit/db/session.h"
#include "ui/toolkit/widgets/inputs/form_dialog.h"
#include "ui/toolkit/widgets/tables/record_model.h"

namespace tekil::ui {
class Field;
class RecordTable;
} // namespace tekil::ui

namespace tekil::ui::reconciliation {

enum class MatchKind : std::uint8_t { Payment, Deposit };

struct Candidate {
    QString id;                   // a payment's; of a deposit its line's
    QString name, about;          // invoice and merchant; reference and file
    Amount amount;
    Shape state = Shape::Unknown; // of a payment
    std::int64_t createdUs = 0;   // of a payment
    QString day;                  // of a deposit
};

class CandidateModel : public RecordModel {
    Q_OBJECT
public:
    CandidateModel(MatchKind kind, QObject* parent);
    void setCandidates(const QVector<Candidate>& candidates);
    const Candidate* at(const QString& id) const;

    const QVector<Column>& columns() const override { return m_columns; }
    QString recordId(int row) const override { return m_rows.at(row).id; }
    QVariant raw(int row, int column) const override;
    int rowCount(const QModelIndex& parent = {}) const override;

private:
    QVector<Column> m_columns;
    QVector<Candidate> m_rows;
};

class MatchDialog : public FormDialog {
    Q_OBJECT
public:
    MatchDialog(Session* session, const CaseRecord& about, QWidget* over);
    ~MatchDialog() override;
    RecordTable* table() const { return m_table; }

Q_SIGNALS:
    // evidence: as the request for the match wants it.
    void chosen(const QJsonObject& evidence, const QString& name);

private:
    bool isDeposit() const { return m_kind == MatchKind::Deposit; }
    void look(const QString& word);
    void showCandidates(const Answer& got, const QString& word);
    void choose();

    Session* m_session;
    std::int64_t m_caseId;
    MatchKind m_kind;
    CandidateModel* m_model;
    RecordTable* m_table;
    Field* m_find;
    quint64 m_request = 0;
};

} // namespace tekil::ui::reconciliation
