// Takes the new value of an alarm threshold.
#pragma once

#include "ui/toolkit/widgets/inputs/form_dialog.h"

#include <optional>

class QCheckBox;
class QLineEdit;

namespace tekil::ui::metrics {

class ThresholdDialog : public FormDialog {
    Q_OBJECT
public:
    ThresholdDialog(const QString& metric, std::optional<std::int64_t> current, std::int64_t atMost, QWidget* over);

    QLineEdit* valueField() const { return m_value; }

Q_SIGNALS:
    void chosen(std::optional<std::int64_t> threshold); // none: the alarm is turned off

private:
    void validate();

    const QString m_metric;
    const std::optional<std::int64_t> m_current;
    const std::int64_t m_atMost;
    std::optional<std::int64_t> m_entered;
    QLineEdit* m_value;
    FormRow* m_row;
    QCheckBox* m_off;
};

} // namespace tekil::ui::metrics
