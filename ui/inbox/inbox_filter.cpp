// Each of these fields has its fragments in sql/console/inbox/list.sql.
#include "ui/inbox/inbox_filter.h"

#include "ui/records/recovery/work_text.h"
#include "ui/shell/act_words.h"

#include <QCoreApplication>

namespace tekil::ui::inbox {

using namespace Qt::Literals::StringLiterals;

namespace {

struct InboxFilter {
    Q_DECLARE_TR_FUNCTIONS(InboxFilter)
};

QVector<PresetView> inboxPresets()
{
    return {{InboxFilter::tr("Assigned to me"), u"assignee:me"_s},
            {InboxFilter::tr("Unassigned"), u"assignee:nobody"_s},
            {InboxFilter::tr("Created today"), u"created:today"_s},
            {InboxFilter::tr("Created before today"), u"created:..yesterday"_s},
            {InboxFilter::tr("Older than a week"), u"created:..-8d"_s}};
}

payments::FilterTerms inboxTerms()
{
    FilterControl kinds{FilterControl::Kind::Choice, u"kind"_s, InboxFilter::tr("Kind")};
    for (const QString& kind : recovery::itemKinds())
        kinds.choices.append({kind, recovery::itemKindText(kind)});
    FilterControl roles{FilterControl::Kind::Choice, u"role"_s, InboxFilter::tr("Role")};
    for (const QString& role : {u"operations"_s, u"finance"_s, u"admin"_s})
        roles.choices.append({role, roleName(role)});
    return {.fields = u"kind assignee role invoice key merchant provider currency amount created id"_s.split(u' '),
            .choices = {kinds, roles}};
}

} // namespace

std::variant<payments::PaymentFilter, payments::FilterProblem> inboxFilter(const QString& text,
                                                                           const payments::FilterClock& clock)
{
    return payments::PaymentFilter::parseWith(inboxTerms(), text, clock);
}

FilterSyntax inboxSyntax()
{
    return payments::paymentSyntax<inboxFilter, inboxTerms>([] { return payments::offersOf(inboxTerms()); },
                                                            inboxPresets);
}

} // namespace tekil::ui::inbox
