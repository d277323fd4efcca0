#include "ui/pages/overview/flow_source.h"

#include "sql_console.h"
#include "ui/records/payments/payment_inspector.h"
#include "ui/toolkit/widgets/diagrams/flow_diagram.h"

namespace tekil::ui::overview {

using namespace Qt::Literals::StringLiterals;
namespace {

// The values of flow:, as tekil.flow_paths knows them.
QVector<FilterChoice> flowChoices()
{
    return {{u"requests"_s, FlowSource::tr("All requests")},
            {u"operations"_s, FlowSource::tr("New operations")},
            {u"duplicates"_s, FlowSource::tr("Duplicates stopped")},
            {u"replay"_s, flowNodeName(FlowNode::Replayed)},
            {u"in_progress"_s, flowNodeName(FlowNode::InProgress)},
            {u"invoice_paid"_s, flowNodeName(FlowNode::InvoicePaid)},
            {u"mismatch"_s, flowNodeName(FlowNode::Mismatch)},
            {u"processing"_s, flowNodeName(FlowNode::Processing)},
            {u"held"_s, flowNodeName(FlowNode::Held)},
            {u"completed"_s, flowNodeName(FlowNode::Completed)},
            {u"failed"_s, flowNodeName(FlowNode::Failed)},
            {u"takeover"_s, FlowSource::tr("Lease taken over")},
            {u"double_charge"_s, FlowSource::tr("Double charge")}};
}

QVector<PresetView> flowPresets()
{
    return {{FlowSource::tr("Duplicates stopped today"), u"flow:duplicates created:today"_s},
            {FlowSource::tr("Changed requests today"), u"flow:mismatch created:today"_s},
            {FlowSource::tr("All double charges"), u"flow:double_charge"_s}};
}

Cells flowCells(const Row& row)
{
    const QString item = row.text("item_id"), record = row.text("record_id");
    // A repeated request has no operation if its first one was refused, or opened an account.
    const bool hasOperation = !row.isNull("kind");
    return {{"#id", item == record ? item : QString(record + u'/' + item)},
            {"path", item == record ? FlowSource::tr("New key") : flowName(row.text("path"))},
            {"state", hasOperation ? std::optional(statusWord(row.text("shown_status"))) : std::nullopt},
            {"operation", hasOperation ? operationTitle(row.text("kind"), row.text("reference")) : QString()}};
}

ListDeclaration flowList()
{
    using enum ColumnKind;
    const FilterField flow{u"flow"_s, FilterField::Type::Choice, FlowSource::tr("Show", "which rows"), flowChoices()};
    return {.statement = ListQuery(sql::console::overview::list),
            .columns = {Column{u"path"_s, FlowSource::tr("Result"), Text, 140}.pinned(),
                        Column{u"requests"_s, FlowSource::tr("Requests", "API requests"), Number, 80}.required(),
                        Column{u"created"_s, FlowSource::tr("Time"), Time, 130}.from("at_us").withSort(),
                        Column{u"state"_s, FlowSource::tr("Status"), State, 150},
                        Column{u"amount"_s, FlowSource::tr("Amount"), Money, 96}.from("amount_minor"), currencyColumn(),
                        Column{u"operation"_s, FlowSource::tr("Operation"), Text, 200}.dropped(1),
                        Column{u"key"_s, FlowSource::tr("Idempotency key"), Key, 150}.dropped(2),
                        Column{u"merchant"_s, FlowSource::tr("Merchant"), Text, 96}.dropped(3)},
            .id = "item_id",
            .cursor = {{u":cursor_us"_s, "at_us"}, {u":cursor_id"_s, "item_id"}},
            .cells = flowCells,
            .filter = FilterSyntax{QVector{flow} + commonFields(u"created"), flowPresets(),
                                   FlowSource::tr("field:value, for example flow:replay created:today")}};
}

} // namespace

QString flowName(const QString& flow)
{
    const auto choices = flowChoices();
    const auto found = std::ranges::find(choices, flow, &FilterChoice::code);
    return found == choices.end() ? QString() : found->label;
}

FlowSource::FlowSource(Session* session) : ListSource(session, flowList()) {}

std::optional<std::int64_t> FlowSource::requestsOf(const QString& filter) const
{
    return filter == m_totalFilter ? m_requests : std::nullopt;
}

std::optional<QVector<Query>> FlowSource::queriesFor(const PageRequest& request) const
{
    std::optional<QVector<Query>> queries = ListSource::queriesFor(request);
    if (queries && request.place == PageRequest::Place::Head) {
        ListQuery total(sql::console::overview::total);
        parsed(request.query.filter).applyTo(total);
        *queries << total.build();
    }
    return queries;
}

std::optional<RecordTotal> FlowSource::totalOf(const PageRequest& request, const Page&, const Answer& answer) const
{
    const Rows total = answer.rows.value(1);
    m_totalFilter = request.query.filter;
    m_requests = total.isEmpty() ? std::nullopt : std::optional(total.front().int64("requests"));
    return total.isEmpty() ? std::nullopt : std::optional(RecordTotal{total.front().int64("items"), true});
}

} // namespace tekil::ui::overview
