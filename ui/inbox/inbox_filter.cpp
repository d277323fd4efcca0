// Each of these fields has its fragments in sql/console/inbox/list.sql.
#include "ui/inbox/inbox_filter.h"

#include "ui/records/recovery/work_text.h"
#include "ui/shell/act_words.h"

#include <QCoreApplication>

namespace tekil::ui::inbox {

using namespace Qt::Literals::StringLiterals;

namespace {

struct PresetText {
    Q_DECLARE_TR_FUNCTIONS(InboxFilter)
};

QVector<PresetView> inboxPresets()
{
    return {{PresetText::tr("Assigned to me"), u"assignee:me"_s},
            {PresetText::tr("Unassigned"), u"assignee:nobody"_s},
            {PresetText::tr("Created today"), u"created:today"_s},
            {PresetText::tr("Created before today"), u"created:..yesterday"_s},
            {PresetText::tr("Older than a week"), u"created:..-8d"_s}};
}

payments::FilterTerms inboxTerms()
{
    FilterControl kinds{FilterControl::Kind::Choice, u"kind"_s, PresetText::tr("Kind")};
    for (const QString& kind : recovery::itemKinds())
        kinds.choices.append({kind, recovery::itemKindText(kind)});
    FilterControl roles{FilterControl::Kind::Choice, u"role"_s, PresetText::tr("Role")};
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
