// Each of these fields has its fragments in sql/console/reconciliation/cases.sql.
#include "ui/pages/inbox/problems/case_filter.h"

#include "ui/records/cases/case_kinds.h"

#include <QCoreApplication>

#include <algorithm>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;
using payments::FilterTerms;

namespace {

struct CaseFilter {
    Q_DECLARE_TR_FUNCTIONS(CaseFilter)
};

} // namespace

FilterTerms caseTerms()
{
    QVector<std::pair<QString, QString>> kinds;
    for (const QString& kind : cases::knownCases())
        kinds.append({kind, cases::caseWords(kind).name});
    std::ranges::sort(kinds, {}, &std::pair<QString, QString>::second);
    return {.fields = {u"type"_s, u"severity"_s, u"merchant"_s, u"provider"_s, u"currency"_s, u"amount"_s, u"created"_s,
                       u"invoice"_s, u"id"_s, u"assignee"_s},
            .choices = {{FilterControl::Kind::Choice, u"type"_s, CaseFilter::tr("Case type"), kinds},
                        {FilterControl::Kind::Choice,
                         u"severity"_s,
                         CaseFilter::tr("Severity"),
                         {{u"critical"_s, CaseFilter::tr("Critical")}, {u"warning"_s, CaseFilter::tr("Warning")}}}}};
}

QVector<PresetView> casePresets()
{
    return {{CaseFilter::tr("Critical cases"), u"severity:critical"_s},
            {CaseFilter::tr("Duplicate charges"), u"type:duplicate_charge"_s},
            {CaseFilter::tr("Missing payouts"), u"type:payout_not_arrived"_s}};
}

} // namespace tekil::ui::reconciliation
