// Both ways of writing a day are read, whatever the language: neither can be taken for the other.
#include "ui/pages/accounts/as_of.h"

#include "ui/toolkit/widgets/text/day.h"

#include <QDateTime>
#include <QStringList>

namespace tekil::ui::ledger {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr std::int64_t kMs = 1'000;

QTime timeOf(const QString& word)
{
    const QTime minutes = QTime::fromString(word, u"H:mm"_s);
    return minutes.isValid() ? minutes : QTime::fromString(word, u"H:mm:ss"_s);
}

} // namespace

std::variant<std::int64_t, AsOfProblem> asOf(const QString& text, std::int64_t nowUs, const QTimeZone& zone)
{
    const QStringList words = text.simplified().toLower().split(u' ', Qt::SkipEmptyParts);
    if (words.isEmpty())
        return std::int64_t(0);
    const QDate today = dayAt(nowUs, zone);
    const QDate day = parseDay(words.front(), today);
    const QTime time = words.size() == 2 ? timeOf(words.back()) : QTime();
    if (!day.isValid() || words.size() > 2 || (words.size() == 2 && !time.isValid()))
        return AsOfProblem::NotAMoment;
    // Until now a day of today has no end yet, and everything there is belongs to it.
    const QDateTime end = words.size() == 2 ? QDateTime(day, time, zone) : day.addDays(1).startOfDay(zone);
    if (day > today || (words.size() == 2 && end.toMSecsSinceEpoch() > nowUs / kMs))
        return AsOfProblem::InTheFuture;
    return std::int64_t(end.toMSecsSinceEpoch()) * kMs;
}

} // namespace tekil::ui::ledger
