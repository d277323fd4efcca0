// Everything that is stored about the selected step of a key history, with the bodies of a provider call.
#pragma once

#include "ui/records/history/history_steps.h"
#include "ui/toolkit/widgets/inputs/controls.h"

class QVBoxLayout;

namespace tekil::ui::history {

// Text exactly as it was sent or received; indented if it is JSON.
QWidget* bodyBlock(const QString& text, const QString& name);

class StepDetails : public QWidget {
    Q_OBJECT
public:
    StepDetails();
    void setStep(const payments::PaymentRecord& record, const HistoryStep* step); // null: none is selected

private:
    void addParagraph(const QString& text, Face face, QFont::Weight weight, Ink ink);
    void addBodies(const payments::Attempt& attempt);

    QVBoxLayout* m_column;
    Label* m_raw;
    Button* m_showRaw;
};

} // namespace tekil::ui::history
