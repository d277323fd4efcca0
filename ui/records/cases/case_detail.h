// One case in the inspector: what happened, what stands here beside what the provider tells, what to do, and the
// requests that could end it.
#pragma once

#include "ui/records/cases/case_record.h"
#include "ui/records/evidence/evidence_view.h"
#include "ui/toolkit/lists/record_inspector.h"

namespace tekil::ui {
class ChangeTable;
namespace payments {
class NotesBlock;
} // namespace payments
} // namespace tekil::ui

namespace tekil::ui::reconciliation {

class CaseDetail : public RecordInspector {
    Q_OBJECT
public:
    explicit CaseDetail(Session* session);

    void tick() override;
    const std::optional<CaseRecord>& record() const { return m_record; }
    ChangeTable* differences() const { return m_differences; }

private:
    QVector<Query> queries() const override { return caseQueries(recordId().toLongLong()); }
    void received(const Answer& got) override;
    void showRecord();
    void showActs();
    void act(const QString& id) override;
    QString standingNote() const;
    QString outcomeText() const;
    qint64 ownAccount() const; // of a debt or of suspense, else 0
    qint64 tellingFile() const; // the latest that tells of it; 0: none

    std::optional<CaseRecord> m_record;
    Label *m_whatToDo, *m_outcome, *m_toldTitle, *m_told;
    ChangeTable* m_differences;
    payments::NotesBlock* m_notes;
    evidence::EvidenceView* m_evidence = new evidence::EvidenceView;
};

} // namespace tekil::ui::reconciliation
