#include "ui/pages/overview/flow_source.h"

#include "sql_console.h"
#include "ui/records/payments/payment_inspector.h"
#include "ui/records/payments/payment_syntax.h"
#include "ui/toolkit/widgets/diagrams/flow_diagram.h"

namespace tekil::ui::overview {

using namespace Qt::Literals::StringLiterals;
using payments::FilterTerms;

namespace {

    // The columns of sql/console/overview/list.sql.
enum ListField : int {
    Item,
    AtUs,
    Path,
    Requests,
    Record,
    Kind,
    Status,
    Minor,
    Exponent,
    Currency,
    Reference,
    Merchant,
    Key
};

// The values of flow:, as tekil.flow_paths knows them.
QVector<std::pair<QString, QString>> flowChoices()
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

} // namespace

QString flowName(const QString& flow)
{
    const auto choices = flowChoices();
    const auto found = std::ranges::find(choices, flow, &std::pair<QString, QString>::first);
    return found == choices.end() ? QString() : found->second;
}

FilterTerms flowTerms()
{
    return {.fields = {u"flow"_s, u"created"_s},
            .choices = {{FilterControl::Kind::Choice, u"flow"_s, FlowSource::tr("Show", "which rows"), flowChoices()}},
            .takesWords = false};
}

QVector<Column> flowColumns()
{
    QVector<Column> columns{
        {u"path"_s, FlowSource::tr("Result"), ColumnKind::Text, 140, true, false, false},
        {u"requests"_s, FlowSource::tr("Requests", "API requests"), ColumnKind::Number, 80, false, false, false},
        {u"created"_s, FlowSource::tr("Time"), ColumnKind::Time, 130, false, true},
        {u"state"_s, FlowSource::tr("Status"), ColumnKind::State, 150},
        {u"amount"_s, FlowSource::tr("Amount"), ColumnKind::Money, 96},
        {u"currency"_s, {}, ColumnKind::Currency, 44},
        {u"operation"_s, FlowSource::tr("Operation"), ColumnKind::Text, 200},
        {u"key"_s, FlowSource::tr("Idempotency key"), ColumnKind::Key, 150},
        {u"merchant"_s, FlowSource::tr("Merchant"), ColumnKind::Text, 96}};
    for (int order = 1; order <= 3; ++order)
        columns[columns.size() - 4 + order].dropOrder = order;
    return columns;
}

std::optional<std::int64_t> FlowSource::requestsOf(const QString& filter) const
{
    return filter == m_totalFilter ? m_requests : std::nullopt;
}

std::optional<QVector<Query>> FlowSource::queriesFor(const PageRequest& request) const
{
    ListQuery list(sql::console::overview::list), total(sql::console::overview::total);
    for (ListQuery* query : {&list, &total})
        if (!applyFilter(*query, flowTerms(), request.query.filter, session()->serverNowUs()))
            return std::nullopt;
    QVector<Query> queries{paged(list, request, {u":cursor_us"_s, u":cursor_id"_s})};
    return request.place == PageRequest::Place::Head ? queries << total.build() : queries;
}

std::optional<RecordTotal> FlowSource::totalOf(const PageRequest& request, const Page&, const Answer& answer) const
{
    const Rows total = answer.rows.value(1);
    m_totalFilter = request.query.filter;
    m_requests = total.isEmpty() ? std::nullopt : std::optional(total.front().int64(1));
    return total.isEmpty() ? std::nullopt : std::optional(RecordTotal{total.front().int64(0), true});
}

RecordRow FlowSource::rowOf(const Row& row) const
{
    const auto text = [&row](int field) { return row.isNull(field) ? QVariant() : QVariant(row.text(field)); };
    const bool isOperation = row.text(Item) == row.text(Record);
    RecordRow record;
    record.id = isOperation ? row.text(Item) : row.text(Record) + u'/' + row.text(Item);
    record.cursor = QString::number(row.int64(AtUs)) + u' ' + row.text(Item);
    record.cells = {isOperation ? FlowSource::tr("New key") : flowName(row.text(Path)), qint64(row.int64(Requests)),
                    qint64(row.int64(AtUs))};
    if (row.isNull(Kind)) // a repeated request whose first one was refused, or opened an account
        record.cells << QVariant() << QVariant() << QVariant() << QVariant();
    else
        record.cells << QVariant::fromValue(statusWord(row.text(Status)))
                     << QVariant::fromValue(
                            Amount{row.int64(Minor), static_cast<int>(row.int64(Exponent)), row.text(Currency)})
                     << row.text(Currency) << operationTitle(row.text(Kind), row.text(Reference));
    record.cells << text(Key) << text(Merchant);
    return record;
}

} // namespace tekil::ui::overview
