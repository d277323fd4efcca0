// The head of a record's inspector: state and age, amount and id, and the facts that name it at the right.
#pragma once

#include "ui/widgets/inputs/controls.h"
#include "ui/widgets/tables/record_model.h"

#include <QWidget>

namespace tekil::ui {

struct InspectorHead {
    Shape shape = Shape::Processing;
    QString age; // "for 14 min 44 s", "as of 14:20:46" where it is not current
    Amount amount;
    QString id;
    QString title;    // "Invoice 45982"
    QString subtitle; // "sale · shop · account 101"
    bool pending = false; // a request waits for this record: a clock stands beside the state
    QString status = {}; // if it is not the shape's own word
};

class InspectorHeader : public QWidget {
    Q_OBJECT
public:
    explicit InspectorHeader(QWidget* parent = nullptr);
    void setHead(const InspectorHead& head);
    void setAge(const QString& age);
    void setInOwnWindow(bool own); // then there is nothing to open or close here

Q_SIGNALS:
    void copyRequested();
    void openRequested();
    void closeRequested();

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    void retranslate();
    void showAmount();

    InspectorHead m_head;
    Label *m_age, *m_amount, *m_currency, *m_id, *m_title, *m_subtitle;
    IconButton *m_copyId, *m_copy, *m_open, *m_close;
};

} // namespace tekil::ui
