#include "ui/records/days/period_picker.h"

#include "ui/toolkit/widgets/inputs/day_field.h"
#include "ui/toolkit/widgets/theme/theme.h"

#include <QComboBox>
#include <QHBoxLayout>

namespace tekil::ui {

PeriodPicker::PeriodPicker(QDate today)
    : m_preset(new QComboBox), m_firstField(new DayField), m_lastField(new DayField), m_today(today)
{
    auto* line = new QHBoxLayout(this);
    line->setContentsMargins(0, 0, 0, 0);
    line->setSpacing(px(8));
    m_preset->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    line->addWidget(m_preset);
    for (DayField* field : {m_firstField, m_lastField}) {
        field->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
        line->addWidget(field);
        connect(field, &DayField::editingFinished, this, &PeriodPicker::readFields);
    }
    line->addStretch();
    m_preset->setAccessibleName(tr("Period"));
    m_firstField->setAccessibleName(tr("First day"));
    m_lastField->setAccessibleName(tr("Last day"));
    m_preset->addItems({tr("Today"), tr("Yesterday"), tr("Last 7 days"), tr("Last 30 days"), tr("This month"),
                        tr("Last month"), tr("Last 90 days"), tr("Last 12 months"), tr("Custom period")});
    choose(Preset::Week);
    connect(m_preset, &QComboBox::activated, this, [this](int index) { choose(static_cast<Preset>(index)); });
}

void PeriodPicker::setToday(QDate today)
{
    if (std::exchange(m_today, today) != today)
        applyPreset();
}

void PeriodPicker::choose(Preset preset)
{
    m_preset->setCurrentIndex(static_cast<int>(preset));
    applyPreset();
    Q_EMIT chosen();
}

QString PeriodPicker::choice() const
{
    return QStringList{QString::number(m_preset->currentIndex()), m_first.toString(Qt::ISODate),
                       m_last.toString(Qt::ISODate)}
        .join(u' ');
}

void PeriodPicker::restore(const QString& choice)
{
    const QStringList parts = choice.split(u' ');
    m_first = QDate::fromString(parts.value(1), Qt::ISODate);
    m_last = QDate::fromString(parts.value(2), Qt::ISODate);
    choose(static_cast<Preset>(parts.front().toInt()));
}

void PeriodPicker::applyPreset()
{
    const QDate month = m_today.addDays(1 - m_today.day());
    const auto set = [this](QDate first, QDate last) {
        m_first = first;
        m_last = last;
    };
    switch (static_cast<Preset>(m_preset->currentIndex())) {
    case Preset::Today: set(m_today, m_today); break;
    case Preset::Yesterday: set(m_today.addDays(-1), m_today.addDays(-1)); break;
    case Preset::Week: set(m_today.addDays(-6), m_today); break;
    case Preset::ThirtyDays: set(m_today.addDays(-29), m_today); break;
    case Preset::ThisMonth: set(month, month.addMonths(1).addDays(-1)); break;
    case Preset::LastMonth: set(month.addMonths(-1), month.addDays(-1)); break;
    case Preset::Quarter: set(m_today.addDays(-89), m_today); break;
    case Preset::Year: set(month.addMonths(-11), month.addMonths(1).addDays(-1)); break;
    case Preset::Custom: break;
    }
    m_firstField->setDay(m_first);
    m_lastField->setDay(m_last);
    Q_EMIT errorChanged({});
}

void PeriodPicker::readFields()
{
    const QDate last = m_lastField->day();
    const QDate first = m_firstField->day();
    QString error;
    for (const DayField* field : {m_lastField, m_firstField})
        if (field->day().year() < 2000 || field->day().year() > 2199)
            error = tr("“%1” is not a date between 2000 and 2199.").arg(field->text());
    if (error.isEmpty() && first > last)
        error = tr("The start date cannot be after the end date.");
    if (error.isEmpty() && first > m_today)
        error = tr("The start date cannot be in the future.");
    Q_EMIT errorChanged(error);
    if (!error.isEmpty() || (first == m_first && last == m_last))
        return;
    m_first = first;
    m_last = last;
    choose(Preset::Custom);
}

} // namespace tekil::ui
