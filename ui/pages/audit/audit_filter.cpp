#include "ui/pages/audit/audit_filter.h"

#include "ui/toolkit/widgets/text/day.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QProcess>

namespace tekil::ui::audit {

using namespace Qt::Literals::StringLiterals;

namespace {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(AuditFilter)
};

// The first instant of a day or a minute, or the first after it. 0 if the text is neither.
std::int64_t boundary(const QString& text, bool isEnd, std::int64_t nowUs)
{
    const QTimeZone& zone = formatter().zone();
    const qsizetype split = text.contains(u':') ? text.lastIndexOf(u'T') : -1;
    const QDate day = parseDay(split < 0 ? text : text.left(split), dayAt(nowUs, zone));
    if (!day.isValid())
        return 0;
    if (split < 0)
        return std::max<std::int64_t>(1, dayStartUs(day.addDays(isEnd ? 1 : 0), zone));
    const QTime time = QTime::fromString(text.mid(split + 1), u"H:mm"_s);
    return time.isValid() ? QDateTime(day, time, zone).addSecs(isEnd ? 60 : 0).toMSecsSinceEpoch() * 1'000 : 0;
}

// Returns the error, or nothing.
QString addTerm(AuditFilter& filter, const QString& key, const QString& value, std::int64_t nowUs)
{
    if (key == u"from"_s || key == u"to"_s) {
        std::int64_t& bound = key == u"to"_s ? filter.untilUs : filter.fromUs;
        bound = boundary(value, key == u"to"_s, nowUs);
        return bound != 0 ? QString()
                          : Text::tr("After %1: enter a date such as 2026-03-05 or 2026-03-05T14:30.").arg(key);
    }
    const QHash<QString, QString*> patterns{
        {u"person"_s, &filter.person}, {u"object"_s, &filter.object}, {u"action"_s, &filter.action}};
    if (!patterns.contains(key))
        return Text::tr("Unknown filter \"%1\". Use person, object, action, from or to.").arg(key);
    *patterns.value(key) = value;
    return value.isEmpty() ? Text::tr("Enter a value after %1:").arg(key) : QString();
}

QVector<std::pair<QString, QString>> auditActions()
{
    return {{u"action.*"_s, Text::tr("Requests and approvals")},
            {u"*.override"_s, Text::tr("Manual outcomes")},
            {u"setup.change"_s, Text::tr("Setup changes")},
            {u"data.export"_s, Text::tr("Exports")},
            {u"session.open"_s, Text::tr("Sign-ins")},
            {u"alarm.*"_s, Text::tr("Alarms")},
            {u"day.*"_s, Text::tr("Day close")}};
}

QVector<FilterControl> auditControls()
{
    using Kind = FilterControl::Kind;
    return {{Kind::Text, u"person"_s, Text::tr("Operator")},
            {Kind::Choice, u"action"_s, Text::tr("Action"), auditActions()},
            {Kind::Text, u"object"_s, Text::tr("Object")},
            {Kind::Day, u"from"_s, Text::tr("From")},
            {Kind::Day, u"to"_s, Text::tr("To")}};
}

QVector<PresetView> auditPresets()
{
    QVector<PresetView> presets{{Text::tr("Today"), u"from:today"_s}};
    for (const auto& [pattern, label] : auditActions())
        presets.append({Text::tr("%1, last 30 days").arg(label), u"action:%1 from:-29d"_s.arg(pattern)});
    return presets;
}

} // namespace

AuditFilter AuditFilter::parse(const QString& typed, std::int64_t nowUs)
{
    AuditFilter filter;
    if (QString(typed).remove(u"\"\"\""_s).count(u'"') % 2 != 0) {
        filter.error = Text::tr("A quotation mark is not closed.");
        return filter;
    }
    QStringList keys;
    QStringList words;
    for (const QString& term : QProcess::splitCommand(typed)) {
        const QString key = term.section(u':', 0, 0);
        if (key == term) {
            words << term;
            continue;
        }
        filter.error = keys.contains(key) ? Text::tr("Use %1: only once.").arg(key)
                                          : addTerm(filter, key, term.section(u':', 1), nowUs);
        if (!filter.error.isEmpty())
            return filter;
        keys << key;
    }
    filter.text = words.join(u' ');
    if (filter.untilUs != 0 && filter.untilUs <= filter.fromUs)
        filter.error = Text::tr("The start date cannot be after the end date.");
    return filter;
}

void AuditFilter::applyTo(ListQuery& list) const
{
    for (const auto& [name, value] : {std::pair(u"person"_s, person), {u"object"_s, object}, {u"action"_s, action}})
        if (!value.isEmpty())
            list.where(name, {{u':' + name, likeEscaped(value).replace(u'*', u'%')}});
    if (!text.isEmpty())
        list.where(u"text"_s, {{u":text"_s, QString(u'%' + likeEscaped(text) + u'%')},
                               {u":invoice"_s, text},
                               {u":invoice_prefix"_s, QString(likeEscaped(text) + u'%')}});
    if (fromUs != 0)
        list.where(u"from"_s, {{u":from_us"_s, qint64{fromUs}}});
    if (untilUs != 0)
        list.where(u"until"_s, {{u":until_us"_s, qint64{untilUs}}});
}

FilterSyntax auditSyntax()
{
    return {.parse = [](const QString& typed,
                        std::int64_t nowUs) { return ParsedFilter{typed, AuditFilter::parse(typed, nowUs).error}; },
            .completions =
                [] {
                    return QStringList{u"person:"_s,     u"object:"_s,    u"action:"_s,        u"action:data.export"_s,
                                       u"from:"_s,       u"from:today"_s, u"from:yesterday"_s, u"to:"_s,
                                       u"to:yesterday"_s};
                },
            .controls = auditControls,
            .presets = auditPresets};
}

// Three quotes stand for one, as QProcess::splitCommand reads them.
QString filterTerm(const QString& key, const QString& value)
{
    const QString escaped = QString(value).replace(u'"', u"\"\"\""_s);
    return key + u':' + (value.contains(u' ') ? u'"' + escaped + u'"' : escaped);
}

} // namespace tekil::ui::audit
