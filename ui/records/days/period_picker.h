// Chooses days: by a preset such as "Last 7 days", or in two date pickers that also show the preset's days.
#pragma once

#include <QDate>
#include <QWidget>

class QComboBox;

namespace tekil::ui {

class DayField;

class PeriodPicker : public QWidget {
    Q_OBJECT
public:
    enum class Preset : std::uint8_t {
        Today,
        Yesterday,
        Week,
        ThirtyDays,
        ThisMonth,
        LastMonth,
        Quarter,
        Year,
        Custom
    };

    explicit PeriodPicker(QDate today);

    void setToday(QDate today); // a preset moves with it
    void choose(Preset preset);
    QString choice() const; // for restore(), in any language
    void restore(const QString& choice);
    QDate first() const { return m_first; }
    QDate last() const { return m_last; }

Q_SIGNALS:
    void chosen();
    void errorChanged(const QString& sentence); // empty: none. The days stay as they were

private:
    void applyPreset();
    void readFields();

    QComboBox* m_preset;
    DayField *m_firstField, *m_lastField;
    QDate m_today, m_first, m_last;
};

} // namespace tekil::ui
