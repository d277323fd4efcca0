// The head of a record's inspector: state and age, amount and id, and the facts that name it at the right.
#pragma once

#include "ui/toolkit/widgets/inputs/controls.h"
#include "ui/toolkit/widgets/tables/record_model.h"

#include <QWidget>

namespace tekil::ui {

struct InspectorHead {
    StateWord status;
    QString age; // or another note: "for 14 min 44 s", "due 2026-03-06"
    QString title;    // "Invoice 45982"
    QString subtitle; // "sale · shop · account 101"
    std::optional<Amount> amount;
    QString id = {};
    bool pending = false; // a request waits for this record: a clock stands beside the state
};

class InspectorHeader : public QWidget {
    Q_OBJECT
public:
    // Only an operation has an ID, a summary and its own window. Other records have longer titles, below the amount.
    explicit InspectorHeader(bool isOperation = true);
    void setHead(const InspectorHead& head);
    void setAge(const QString& age);
    void setOneLine(); // as the head of a page
    void setInOwnWindow(bool own); // then there is nothing to open or close here

Q_SIGNALS:
    void copyRequested();
    void openRequested();
    void closeRequested();

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    void showAmount();

    InspectorHead m_head;
    bool m_isOneLine = false;
    Label *m_age, *m_amount, *m_currency, *m_id, *m_title, *m_subtitle;
    IconButton *m_copyId, *m_copy, *m_open, *m_close;
};

} // namespace tekil::ui
