#include "ui/shell/lock_band.h"

#include "ui/toolkit/widgets/text/format.h"

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

void LockBand::showState(const QVector<Alarm>& alarms, const Counts& counts, bool isConnected)
{
    if (!isConnected) {
        setKind(Kind::Warning);
        return setText(tr("Not connected. Alarms and counts are not known."));
    }
    QStringList parts;
    for (const auto& [name, count] : counts)
        parts << tr("%1: %2", "a page, its count").arg(name, formatter().count(count));
    if (alarms.isEmpty()) {
        setKind(Kind::Quiet);
        return setText(tr("No alarms."), parts.join(u" · "_s));
    }
    const int level = std::ranges::min(alarms, {}, &Alarm::priority).priority;
    const auto open = std::ranges::count(alarms, Alarm::Standing::Open, &Alarm::standing);
    setKind(level == 1 ? Kind::Failed : Kind::Warning);
    setText(tr("Alarm level %1. Alarms: %2, of which new: %3.").arg(level).arg(alarms.size()).arg(open),
            parts.join(u" · "_s));
}

} // namespace tekil::ui
