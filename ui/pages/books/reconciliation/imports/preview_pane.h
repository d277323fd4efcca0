// The proof of a file that is only looked at, beside its first records.
#pragma once

#include "ui/records/files/file_record.h"
#include "ui/toolkit/lists/record_pane.h"

namespace tekil::ui {
class FactsList;
} // namespace tekil::ui

namespace tekil::ui::reconciliation {

class ProofBlock;

class PreviewPane : public RecordPane {
    Q_OBJECT
public:
    explicit PreviewPane(QWidget* parent = nullptr);
    void setReport(const FileReport& report, bool isImported);
    void clear();
    ProofBlock* proof() const { return m_proof; }

private:
    ProofBlock* m_proof;
    FactsList* m_facts;
};

} // namespace tekil::ui::reconciliation
