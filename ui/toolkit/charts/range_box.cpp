#include "ui/toolkit/charts/range_box.h"

#include "ui/toolkit/charts/range_dialog.h"
#include "ui/toolkit/db/session.h"
#include "ui/toolkit/widgets/text/format.h"

namespace tekil::ui::charts {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr qint64 kHour = 3'600, kDay = 24 * kHour;
constexpr qint64 kAsk = 0, kCustom = -1; // the data of the two entries that are no length

} // namespace

RangeBox::RangeBox(const Session* session, QWidget* parent) : QComboBox(parent), m_session(session), m_seconds(kHour)
{
    setSizeAdjustPolicy(AdjustToContents);
    setMaxVisibleItems(12);
    setAccessibleName(tr("Time range"));
    fill();
    connect(this, &QComboBox::activated, this, &RangeBox::choose);
}

TimeRange RangeBox::range() const
{
    return m_custom.value_or(latest(m_seconds, m_session->serverNowUs()));
}

void RangeBox::setSeconds(std::int64_t seconds)
{
    m_seconds = seconds > 0 && findData(qint64(seconds)) >= 0 ? seconds : kHour;
    m_custom.reset();
    fill();
}

void RangeBox::setCustom(TimeRange range)
{
    m_custom = range;
    fill();
}

void RangeBox::choose(int index)
{
    const qint64 length = itemData(index).toLongLong();
    if (length != kAsk) {
        if (length != kCustom)
            setSeconds(length);
        Q_EMIT chosen();
        return;
    }
    fill(); // the present range stays until the dialog has another
    auto* dialog = new RangeDialog(range(), m_session->serverNowUs() / 1'000'000, this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &RangeDialog::chosen, this, [this](TimeRange range) {
        setCustom(range);
        Q_EMIT chosen();
    });
    dialog->open();
}

void RangeBox::fill()
{
    QVector<std::pair<qint64, QString>> ranges{
        {300, tr("Last 5 minutes")},     {900, tr("Last 15 minutes")},    {kHour, tr("Last hour")},
        {6 * kHour, tr("Last 6 hours")}, {kDay, tr("Last 24 hours")},     {7 * kDay, tr("Last 7 days")},
        {30 * kDay, tr("Last 30 days")}, {90 * kDay, tr("Last 90 days")}, {365 * kDay, tr("Last year")}};
    if (m_custom)
        ranges.append({kCustom, rangeText(*m_custom)});
    ranges.append({kAsk, tr("Custom range…")});
    clear();
    for (const auto& [length, text] : std::as_const(ranges))
        addItem(text, length);
    setCurrentIndex(findData(m_custom ? kCustom : qint64(m_seconds)));
}

QString rangeText(TimeRange range)
{
    const auto day = [](std::int64_t second) { return formatter().date(second * 1'000'000); };
    const auto clock = [](std::int64_t second) { return formatter().shortTime(second * 1'000'000).left(5); };
    const QString lastDay = day(range.until) == day(range.from) ? QString() : day(range.until) + u' ';
    return u"%1 %2 – %3%4"_s.arg(day(range.from), clock(range.from), lastDay, clock(range.until));
}

} // namespace tekil::ui::charts
