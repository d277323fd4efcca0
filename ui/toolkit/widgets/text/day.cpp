#include "ui/toolkit/widgets/text/day.h"

#include <QDateTime>
#include <QRegularExpression>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

QDate parseDay(const QString& text, QDate today)
{
    const QString word = text.trimmed().toLower();
    if (word == u"today"_s || word == u"bugün"_s)
        return today;
    if (word == u"yesterday"_s || word == u"dün"_s)
        return today.addDays(-1);
    static const QRegularExpression daysAgo(u"\\A(-[0-9]{1,4})d\\z"_s);
    if (const QRegularExpressionMatch match = daysAgo.match(word); match.hasMatch())
        return today.addDays(match.captured(1).toInt());
    const QDate iso = QDate::fromString(word, Qt::ISODate);
    return iso.isValid() ? iso : QDate::fromString(word, u"d.M.yyyy"_s);
}

QDate dayAt(std::int64_t us, const QTimeZone& zone)
{
    return QDateTime::fromMSecsSinceEpoch(us / 1'000, zone).date();
}

std::int64_t dayStartUs(QDate day, const QTimeZone& zone)
{
    return day.startOfDay(zone).toMSecsSinceEpoch() * 1'000;
}

} // namespace tekil::ui
