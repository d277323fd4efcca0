#include "ui/pages/overview/flow_page.h"

#include "ui/pages/overview/flow_source.h"
#include "ui/records/payments/payment_inspector.h"

namespace tekil::ui::overview {

using namespace Qt::Literals::StringLiterals;

namespace {

QString flowIn(const QString& filter)
{
    for (const QString& term : splitTerms(filter))
        if (term.startsWith(u"flow:"))
            return term.section(u':', 1);
    return u"requests"_s;
}

} // namespace

FlowPage::FlowPage(Session* session)
    : ListPage(session, {.id = u"requests"_s,
                         .source = new FlowSource(session),
                         .detail = new payments::PaymentInspector(session),
                         .sortColumn = u"created"_s})
{
    start();
}

std::optional<std::int64_t> FlowPage::requests() const
{
    return static_cast<const FlowSource*>(spec().source)->requestsOf(filter());
}

void FlowPage::showRecord(const QString& id)
{
    if (const QString record = id.section(u'/', 0, 0); !record.isEmpty())
        ListPage::showRecord(record);
}

void FlowPage::refreshRows()
{
    if (takeFullRefresh())
        ListPage::refreshRows();
}

EmptyText FlowPage::emptyText() const
{
    if (filter().isEmpty())
        return {EmptyText::Kind::NothingYet,
                tr("No requests yet."),
                tr("Requests appear here when a merchant sends one."),
                {}};
    return {EmptyText::Kind::NothingMatches, tr("Nothing matches %1.").arg(filter()),
            tr("Press Esc to clear the filter."), tr("Clear filter")};
}

QString FlowPage::subtitle() const
{
    QString name = flowName(flowIn(filter()));
    const std::optional<RecordTotal> rows = model()->total();
    if (!requests() || !rows)
        return name;
    if (*requests() == rows->count)
        return tr("%1: %2").arg(name, formatter().count(rows->count));
    return tr("%1: %2 requests; repeats of one key share a row").arg(name, formatter().count(*requests()));
}

QString FlowPage::countText(std::int64_t count, bool isExact) const
{
    if (!isExact || !requests())
        return ListPage::countText(count, isExact);
    return tr("Requests: %1 · Rows: %2").arg(formatter().count(*requests()), formatter().count(count));
}

} // namespace tekil::ui::overview
