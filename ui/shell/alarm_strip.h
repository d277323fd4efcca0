// The strip of alarms at the window's foot: always there, whatever page is open. It shows up to three open alarms, an
// outage first with its effects. A menu has all of them. A role that cannot acknowledge alarms gets only that menu,
// in the status line.
#pragma once

#include "ui/toolkit/db/session.h"
#include "ui/toolkit/texts/alarms.h"
#include "ui/toolkit/widgets/inputs/controls.h"

#include <QSet>
#include <QTimer>

#include <array>

class QMenu;

namespace tekil::ui {

// One alarm as a button that leads to where it is worked on: shape, title, advice, and details while there is room.
// The advice moves below the title rather than be cut.
class AlarmLine : public QAbstractButton {
    Q_OBJECT
public:
    explicit AlarmLine(QWidget* parent);
    void setWords(Shape shape, const QString& title, const QString& advice, const QString& detail);
    QString detail() const { return m_detail; }
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    int titleWidth() const;

    Shape m_shape = Shape::Alarm3;
    QString m_advice, m_detail; // the detail starts with the advice
};

class AlarmStrip : public QWidget {
    Q_OBJECT
public:
    static constexpr int kShown = 3;

    explicit AlarmStrip(Session* session, QWidget* parent = nullptr);

    bool isCompact() const { return m_isCompact; }
    const QVector<Alarm>& alarms() const { return m_alarms; }
    QVector<Alarm> shown() const; // in the strip itself
    AlarmLine* line(int place) const { return m_slots.at(static_cast<std::size_t>(place)).line; }
    Button* acknowledgeButton(int place) const { return m_slots.at(static_cast<std::size_t>(place)).acknowledge; }
    Button* shelveButton() const { return m_shelve; }
    Button* resumeButton() const { return m_resume; }
    Button* allButton() const { return m_all; }
    QMenu* allMenu(); // filled anew
    QString said() const { return m_said->text(); }

    void acknowledgeFirst();
    void shelveFirst();
    void tick(); // ages go on

Q_SIGNALS:
    void placeWanted(const tekil::ui::AlarmPlace& place);

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    struct Slot {
        AlarmLine* line;
        Button* acknowledge;
    };

    void ask();
    void take(const Answer& answer);
    void showAlarms();
    void fit();
    void fitCompact();
    void callOut();
    QVector<Alarm> groupOf(const Alarm& alarm) const; // itself and its open effects
    QString whyNotNow() const;
    void acknowledge(const Alarm& alarm);
    void shelve(const Alarm& alarm);
    void submit(const Act& act);

    Session* m_session;
    const bool m_isCompact;
    Label *m_title, *m_none, *m_said;
    std::array<Slot, kShown> m_slots{};
    Button *m_shelve, *m_resume, *m_all;
    QMenu* m_menu;
    QVector<Alarm> m_alarms;
    QSet<QString> m_called; // urgent ones for which the window has asked for attention
    QTimer m_timer;
    bool m_isRead = false, m_isAsking = false, m_again = false;
};

} // namespace tekil::ui
