#include "ui/charts/range_box.h"

#include "ui/widgets/text/language_change.h"

namespace tekil::ui::charts {

RangeBox::RangeBox(QWidget* parent) : QComboBox(parent)
{
    setSizeAdjustPolicy(AdjustToContents);
    retranslate();
    onLanguageChange(this, [this] { retranslate(); });
}

void RangeBox::setSeconds(std::int64_t seconds)
{
    setCurrentIndex(std::max(0, findData(qint64(seconds))));
}

void RangeBox::retranslate()
{
    constexpr qint64 kHour = 3'600, kDay = 24 * kHour;
    const QVector<std::pair<qint64, QString>> ranges{
        {300, tr("Last 5 minutes")},     {900, tr("Last 15 minutes")},    {kHour, tr("Last hour")},
        {6 * kHour, tr("Last 6 hours")}, {kDay, tr("Last 24 hours")},     {7 * kDay, tr("Last 7 days")},
        {30 * kDay, tr("Last 30 days")}, {90 * kDay, tr("Last 90 days")}, {365 * kDay, tr("Last year")}};
    for (int i = 0; i < ranges.size(); ++i) {
        if (i == count())
            addItem(QString(), ranges.at(i).first);
        setItemText(i, ranges.at(i).second);
    }
    setAccessibleName(tr("Time range"));
}

} // namespace tekil::ui::charts
