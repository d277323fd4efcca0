// The day is that of the reader's zone.
#include "ui/toolkit/widgets/text/moment.h"

#include "ui/toolkit/widgets/text/format.h"

namespace tekil::ui {

QString momentText(std::int64_t us, std::int64_t nowUs)
{
    const Formatter& words = formatter();
    const QString time = words.shortTime(us), day = words.date(us);
    return day == words.date(nowUs) ? time : day + QChar(u' ') + time;
}

} // namespace tekil::ui
