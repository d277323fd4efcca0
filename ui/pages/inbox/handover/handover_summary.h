// The top of the Handover page: the chosen time and the handover notes. It also reads the counts by kind of work.
#pragma once

#include "ui/records/payments/desk_standing.h"
#include "ui/toolkit/db/session.h"

#include <QWidget>

#include <array>

class QComboBox;
class QLineEdit;

namespace tekil::ui {
class DayField;
class FieldNote;
class Label;
} // namespace tekil::ui

namespace tekil::ui::handover {

class HandoverSummary : public QWidget {
    Q_OBJECT
public:
    explicit HandoverSummary(Session* session);

    std::int64_t sinceUs() const { return m_sinceUs; }
    bool advanceTo(std::int64_t nowUs); // keeps "Last 8 hours" ending now; false if the start stays
    void read();
    std::array<int, 3> totals() const; // opened, closed, waiting; -1 until they are read
    QString plainText() const; // for a chat or an e-mail
    QComboBox* presets() const { return m_presets; }
    DayField* dayField() const { return m_day; }
    QLineEdit* timeField() const { return m_time; }

Q_SIGNALS:
    void sinceChanged();
    void wasRead();

private:
    void choosePreset(int index);
    void takeTypedTime();
    void setSince(std::int64_t us);
    void take(const Answer& answer);
    void showSince();
    void showAll();
    QStringList noteLines() const;

    Session* m_session;
    Label *m_sinceLabel, *m_notesText;
    QComboBox* m_presets;
    DayField* m_day;
    QLineEdit* m_time;
    FieldNote* m_error;
    std::int64_t m_sinceUs = 0;
    std::optional<QHash<QString, std::array<int, 3>>> m_counts;
    QVector<payments::DeskNote> m_notes;
    quint64 m_request = 0;
};

} // namespace tekil::ui::handover
