#include "ui/toolkit/charts/payments_filter.h"

#include "ui/toolkit/widgets/text/format.h"

#include <QDateTime>

namespace tekil::ui::charts {

using namespace Qt::Literals::StringLiterals;

QString periodTerm(const QString& field, TimeRange range)
{
    const auto text = [](std::int64_t second) {
        return QDateTime::fromSecsSinceEpoch(second, formatter().zone()).toString(Qt::ISODate);
    };
    return u"%1:%2..%3"_s.arg(field, text(range.from), text(range.until - 1));
}

// No quoting is needed: the schema limits names to [a-z0-9][a-z0-9_-]*.
QString subjectTerm(Breakdown breakdown, const QString& subject)
{
    return breakdown == Breakdown::None || subject.isEmpty() ? QString() : u" %1:%2"_s.arg(codeOf(breakdown), subject);
}

QString paymentsFilter(TimeRange range, Breakdown breakdown, const QString& subject)
{
    return periodTerm(u"created"_s, range) + subjectTerm(breakdown, subject);
}

} // namespace tekil::ui::charts
