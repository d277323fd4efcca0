// What people noted at a payment, for whoever looks at it next.
#pragma once

#include "ui/records/payments/desk_standing.h"
#include "ui/toolkit/widgets/inputs/controls.h"

class QVBoxLayout;

namespace tekil::ui::payments {

class NotesBlock : public QWidget {
    Q_OBJECT
public:
    explicit NotesBlock(QWidget* parent = nullptr);
    void setNotes(const QVector<DeskNote>& notes); // hidden where there are none

private:
    QVBoxLayout* m_column;
};

} // namespace tekil::ui::payments
