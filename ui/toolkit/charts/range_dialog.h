// Asks for the start and end of a time range, in the display time zone.
#pragma once

#include "ui/toolkit/charts/metric_history.h"
#include "ui/toolkit/widgets/inputs/day_field.h"
#include "ui/toolkit/widgets/inputs/form_dialog.h"

namespace tekil::ui::charts {

class RangeDialog : public FormDialog {
    Q_OBJECT
public:
    RangeDialog(TimeRange current, std::int64_t now, QWidget* over);

Q_SIGNALS:
    void chosen(tekil::ui::charts::TimeRange range); // it ends now at the latest

private:
    struct Moment {
        DayField* day;
        QLineEdit* time;
        FormRow* row;
        std::optional<std::int64_t> second() const;
    };

    Moment addMoment(const QString& label, const QString& timeName, std::int64_t second);
    void validate();

    const std::int64_t m_now;
    Moment m_from{}, m_until{};
    TimeRange m_range;
};

} // namespace tekil::ui::charts
