// A file's own proof in reading order: its records as a sum, what it says beside what its lines say, what it settles,
// and what follows. The same for a file that was imported and for one that is only looked at.
#pragma once

#include "ui/records/files/file_record.h"
#include "ui/toolkit/widgets/inputs/controls.h"

#include <QWidget>

namespace tekil::ui {
class ChangeTable;
class FactsList;
} // namespace tekil::ui

namespace tekil::ui::reconciliation {

class CountLine;

class ProofBlock : public QWidget {
    Q_OBJECT
public:
    explicit ProofBlock(QWidget* parent = nullptr);
    void setReport(const FileReport& report);
    void setFollows(const QMap<QString, std::int64_t>& follows, const QString& title); // hidden where nothing does
    CountLine* counts() const { return m_counts; }
    ChangeTable* proof() const { return m_proof; }

private:
    CountLine* m_counts;
    Label *m_proofTitle, *m_proofSentence, *m_rulesTitle, *m_followsTitle, *m_sumsTitle, *m_notesTitle, *m_notes;
    ChangeTable* m_proof;
    FactsList *m_rules, *m_follows, *m_sums;
};

} // namespace tekil::ui::reconciliation
