// A date picker: a field for a day as parseDay reads it, with a calendar that opens by a click or the Down key.
#pragma once

#include <QDate>
#include <QLineEdit>

class QCalendarWidget;

namespace tekil::ui {

class IconButton;

class DayField : public QLineEdit {
    Q_OBJECT
public:
    explicit DayField(QWidget* parent = nullptr);

    QDate day() const; // invalid if the text names none
    void setDay(QDate day);
    // A day that is picked becomes the text, and editingFinished() follows.
    QCalendarWidget* openCalendar();

    QSize sizeHint() const override;

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    IconButton* m_button;
};

} // namespace tekil::ui
