// Chooses how far back the charts reach.
#pragma once

#include <QComboBox>

namespace tekil::ui::charts {

class RangeBox : public QComboBox {
    Q_OBJECT
public:
    explicit RangeBox(QWidget* parent = nullptr);
    std::int64_t seconds() const { return currentData().toLongLong(); }
    void setSeconds(std::int64_t seconds); // the shortest range, unless exactly this one is offered

private:
    void retranslate();
};

} // namespace tekil::ui::charts
