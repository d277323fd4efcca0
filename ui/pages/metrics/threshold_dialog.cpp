#include "ui/pages/metrics/threshold_dialog.h"

#include "ui/toolkit/widgets/text/amount_reading.h"
#include "ui/toolkit/widgets/text/metric_text.h"

#include <QCheckBox>
#include <QLineEdit>
#include <QVBoxLayout>

namespace tekil::ui::metrics {

ThresholdDialog::ThresholdDialog(const QString& metric, std::optional<std::int64_t> current, std::int64_t atMost,
                                 QWidget* over)
    : FormDialog(over), m_metric(metric), m_current(current), m_atMost(atMost),
      m_value(new QLineEdit(current ? QString::number(*current) : QString())),
      m_row(new FormRow(tr("Threshold (%1)").arg(unitName(unitOf(metric))), m_value)),
      m_off(new QCheckBox(tr("Turn this alarm off")))
{
    setHeading(metricTitle(metric), metricDefinition(metric));
    m_value->setFixedHeight(px(32));
    body()->addWidget(m_row);
    body()->addWidget(m_off);
    actButton()->setText(tr("Continue…"));
    connect(m_value, &QLineEdit::textChanged, this, &ThresholdDialog::validate);
    connect(m_off, &QCheckBox::toggled, this, &ThresholdDialog::validate);
    connect(actButton(), &Button::clicked, this, [this] {
        accept();
        Q_EMIT chosen(m_entered);
    });
    validate();
    m_value->selectAll();
    m_value->setFocus();
}

void ThresholdDialog::validate()
{
    using Kind = AmountReading::Kind;
    const AmountReading reading = readAmount(m_value->text(), 0, formatter().language());
    const bool off = m_off->isChecked();
    const bool valid = off || ((reading.kind == Kind::Read || reading.kind == Kind::Zero) && reading.minor <= m_atMost);
    m_entered = off ? std::nullopt : std::optional(reading.minor);
    m_value->setEnabled(!off);
    if (valid)
        m_row->setNote(
            FieldNote::Kind::Understood,
            tr("Current: %1. New: %2.").arg(thresholdText(m_metric, m_current), thresholdText(m_metric, m_entered)));
    else
        m_row->setNote(reading.kind == Kind::Nothing ? FieldNote::Kind::Plain : FieldNote::Kind::Wrong,
                       tr("Enter a whole number from 0 to %1.").arg(formatter().count(m_atMost)));
    actButton()->setEnabled(valid && m_entered != m_current);
}

} // namespace tekil::ui::metrics
