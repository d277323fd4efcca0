// The sentence that the customer may be told, in both languages, each to be copied.
#pragma once

#include "ui/records/payments/payment_record.h"
#include "ui/toolkit/widgets/inputs/controls.h"

#include <QWidget>

#include <array>

namespace tekil::ui::payments {

class CustomerBlock : public QWidget {
    Q_OBJECT
public:
    explicit CustomerBlock(QWidget* parent = nullptr);
    void setRecord(const PaymentRecord& record);

private:
    struct Line {
        Label *language, *sentence;
        IconButton* copy;
    };
    Label* m_title;
    std::array<Line, 2> m_lines; // English, Turkish
};

} // namespace tekil::ui::payments
