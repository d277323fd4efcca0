#include "ui/toolkit/widgets/inputs/day_field.h"

#include "core/base/clock.h"
#include "ui/toolkit/widgets/inputs/controls.h"
#include "ui/toolkit/widgets/text/day.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QCalendarWidget>
#include <QKeyEvent>
#include <QMenu>
#include <QTextCharFormat>
#include <QToolButton>
#include <QWidgetAction>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

QDate currentDay()
{
    return dayAt(wallClockUs(), formatter().zone());
}

QCalendarWidget* makeCalendar(const Tokens& tokens)
{
    auto* calendar = new QCalendarWidget;
    calendar->setLocale(QLocale(formatter().language() == Language::Turkish ? QLocale::Turkish : QLocale::English));
    calendar->setFirstDayOfWeek(Qt::Monday);
    calendar->setVerticalHeaderFormat(QCalendarWidget::NoVerticalHeader);
    // Dates are typed in the field. Qt's own editor has another format, and leaks if the popup closes while it is open.
    calendar->setDateEditEnabled(false);
    calendar->setMinimumSize(px(280), px(220));
    QTextCharFormat weekend, today;
    weekend.setForeground(tokens.ink2); // red by default
    calendar->setWeekdayTextFormat(Qt::Saturday, weekend);
    calendar->setWeekdayTextFormat(Qt::Sunday, weekend);
    today.setFontWeight(QFont::Bold);
    today.setFontUnderline(true);
    calendar->setDateTextFormat(currentDay(), today);
    const auto label = [calendar](const QString& objectName, const QString& arrow, const QString& name) {
        if (auto* button = calendar->findChild<QToolButton*>(objectName)) {
            button->setIcon({}); // Qt's arrows are black in the dark theme too
            button->setText(arrow);
            button->setAccessibleName(name);
        }
    };
    label(u"qt_calendar_prevmonth"_s, u"←"_s, DayField::tr("Previous month"));
    label(u"qt_calendar_nextmonth"_s, u"→"_s, DayField::tr("Next month"));
    return calendar;
}

} // namespace

DayField::DayField(QWidget* parent)
    : QLineEdit(parent), m_button(new IconButton(Icon::Calendar, tr("Open calendar"), this))
{
    m_button->setFocusPolicy(Qt::NoFocus);
    m_button->setCursor(Qt::ArrowCursor);
    setTextMargins(0, 0, px(22), 0);
    setAccessibleDescription(tr("Type a date, or press Down for a calendar."));
    connect(m_button, &IconButton::clicked, this, &DayField::openCalendar);
}

QDate DayField::day() const
{
    return parseDay(text(), currentDay());
}

void DayField::setDay(QDate day)
{
    setText(formatter().date(dayStartUs(day, formatter().zone())));
}

QCalendarWidget* DayField::openCalendar()
{
    setFocus(Qt::PopupFocusReason);
    auto* popup = new QMenu(this);
    popup->setAttribute(Qt::WA_DeleteOnClose);
    QCalendarWidget* calendar = makeCalendar(tokensFor(this));
    calendar->setAccessibleName(accessibleName());
    calendar->setSelectedDate(day().isValid() ? day() : currentDay());
    auto* action = new QWidgetAction(popup);
    action->setDefaultWidget(calendar);
    popup->addAction(action);
    const auto pick = [this, popup](QDate picked) {
        popup->close();
        setDay(picked);
        Q_EMIT editingFinished();
    };
    connect(calendar, &QCalendarWidget::clicked, this, pick);
    connect(calendar, &QCalendarWidget::activated, this, pick);
    popup->popup(mapToGlobal(rect().bottomLeft()));
    calendar->setFocus(Qt::PopupFocusReason);
    return calendar;
}

QSize DayField::sizeHint() const
{
    return {px(124), QLineEdit::sizeHint().height()};
}

void DayField::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Down)
        openCalendar();
    else
        QLineEdit::keyPressEvent(event);
}

void DayField::resizeEvent(QResizeEvent* event)
{
    QLineEdit::resizeEvent(event);
    const int side = px(24);
    m_button->setGeometry(width() - side - px(2), (height() - side) / 2, side, side);
}

} // namespace tekil::ui
