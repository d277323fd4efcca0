// Tekil's side of a suggested match beside the file's, with a tick where they agree.
#pragma once

#include "ui/records/suggestions/proposal_record.h"

#include <QWidget>

namespace tekil::ui::reconciliation {

struct ComparedValue {
    QString label, ours, theirs; // `theirs` is empty if the line lacks it
    bool agrees = false;
};

class Comparison : public QWidget {
    Q_OBJECT
public:
    void setProposal(const Proposal& proposal);
    const QVector<ComparedValue>& values() const { return m_values; }

private:
    void paintEvent(QPaintEvent* event) override;

    QString m_source;
    QVector<ComparedValue> m_values;
};

} // namespace tekil::ui::reconciliation
