#include "ui/toolkit/charts/range_dialog.h"

#include "ui/toolkit/widgets/text/format.h"

#include <QDateTime>
#include <QVBoxLayout>

namespace tekil::ui::charts {

using namespace Qt::Literals::StringLiterals;

RangeDialog::RangeDialog(TimeRange current, std::int64_t now, QWidget* over) : FormDialog(over), m_now(now)
{
    setHeading(tr("Custom range"), tr("Times are in the zone %1.").arg(formatter().offset(now * 1'000'000)));
    m_from = addMoment(tr("Start"), tr("Start time"), current.from);
    m_until = addMoment(tr("End"), tr("End time"), current.until);
    actButton()->setText(tr("Show range"));
    connect(actButton(), &Button::clicked, this, [this] {
        Q_EMIT chosen(m_range);
        accept();
    });
    validate();
    m_from.day->setFocus();
}

RangeDialog::Moment RangeDialog::addMoment(const QString& label, const QString& timeName, std::int64_t second)
{
    const QDateTime local = QDateTime::fromSecsSinceEpoch(second, formatter().zone());
    auto* day = new DayField;
    auto* time = new QLineEdit(local.time().toString(u"HH:mm"_s));
    auto* row = new FormRow(label, day);
    day->setDay(local.date());
    time->setAccessibleName(timeName);
    time->setFixedWidth(px(88));
    row->setBeside(time);
    body()->addWidget(row);
    for (QLineEdit* field : {static_cast<QLineEdit*>(day), time}) {
        field->setFixedHeight(px(32));
        connect(field, &QLineEdit::textChanged, this, &RangeDialog::validate);
    }
    return {day, time, row};
}

std::optional<std::int64_t> RangeDialog::Moment::second() const
{
    const QTime clock = QTime::fromString(time->text().trimmed().replace(u'.', u':'), u"H:mm"_s);
    const QDateTime moment(day->day(), clock, formatter().zone());
    const bool isValid = clock.isValid() && moment.isValid() && moment.toSecsSinceEpoch() > 0;
    return isValid ? std::optional<std::int64_t>(moment.toSecsSinceEpoch()) : std::nullopt;
}

void RangeDialog::validate()
{
    const QString unreadable = tr("Enter a day, and a time such as 14:30.");
    const std::optional<std::int64_t> from = m_from.second(), until = m_until.second();
    const QString fromProblem = !from ? unreadable : *from >= m_now ? tr("The start must be in the past.") : QString();
    const QString untilProblem = !until          ? unreadable
                                 : until <= from ? tr("The end must be after the start.")
                                                 : QString();
    m_from.row->setNote(fromProblem.isEmpty() ? FieldNote::Kind::Plain : FieldNote::Kind::Wrong, fromProblem);
    m_until.row->setNote(untilProblem.isEmpty() ? FieldNote::Kind::Plain : FieldNote::Kind::Wrong, untilProblem);
    actButton()->setEnabled(fromProblem.isEmpty() && untilProblem.isEmpty());
    m_range = {from.value_or(0), std::min(until.value_or(0), m_now)};
}

} // namespace tekil::ui::charts
