#include "ui/pages/inbox/problems/problem_source.h"

#include "sql_console.h"
#include "ui/pages/inbox/problems/problem_filter.h"
#include "ui/pages/inbox/unknown/unknown_source.h"
#include "ui/records/assignments/work_text.h"
#include "ui/records/messages/message_source.h"
#include "ui/records/operation/operation.h"
#include "ui/records/operation/possible_actions.h"
#include "ui/toolkit/texts/act_words.h"

#include <QJsonDocument>

namespace tekil::ui::inbox {

using namespace Qt::Literals::StringLiterals;

namespace {

// Of sql/console/reconciliation/cases.sql.
InboxProblem resolvedCase(const Row& row)
{
    InboxProblem problem;
    problem.id = problem.subjectId = u"case/"_s + row.text("case_id");
    problem.itemIds = {problem.id};
    problem.kind = u"case"_s;
    problem.cause = row.text("kind");
    problem.reference = row.text("reference");
    problem.merchant = row.text("merchant");
    problem.provider = row.text("provider");
    problem.assignee = row.text("taken_by");
    problem.openedUs = row.int64("opened_us");
    problem.lastUs = row.int64Or("resolved_us", 0);
    if (!row.isNull("at_risk_minor"))
        problem.amount = Amount{row.int64("at_risk_minor"), static_cast<int>(row.int64("exponent")),
                                row.text("currency")};
    return problem;
}

Cells exportedCells(const Row& row)
{
    const QJsonObject json = jsonOf(row.text("problem")), details = json[u"details"].toObject();
    const InboxProblem problem = problemFrom(json);
    const auto number = [&details](QStringView name) {
        return details[name].isDouble() ? QVariant(details[name].toInteger()) : QVariant();
    };
    static const QStringList records{u"payment"_s, u"refund"_s, u"withdrawal"_s, u"dispute"_s};
    return {{"#id", problem.count > 1                ? problem.id
                    : records.contains(problem.kind) ? problem.subjectId.section(u'/', 1)
                                                     : problem.subjectId},
            {"created", problem.openedUs},
            {"amount", problem.amount},
            {"currency", problem.amount.value_or(Amount()).currency},
            {"kind", recovery::itemKindText(problem.kind)},
            {"invoice", problem.count > 1 ? QString() : problem.reference},
            {"why", problemCause(problem)},
            {"deadline", problem.deadlineUs},
            {"with", problem.assignee},
            {"role", roleName(problem.role)},
            {"provider", problem.provider},
            {"again", details[u"can_ask"].toBool() ? number(u"due_us") : QVariant()},
            {"merchant", problem.merchant},
            {"asked", number(u"inquiries")},
            {"key", problem.count > 1 ? QString() : problem.key},
            {"last", number(u"asked_us")},
            {"problem", problemTitle(problem)},
            {"step", nextStepText(problem.step)},
            {"items", qint64{problem.count}}};
}

} // namespace

ProblemSource::ProblemSource(Session* session)
    : ListSource(session,
                 {.statement = ListQuery(sql::console::inbox::problems),
                  .columns = {Column{u"problem"_s, tr("Problem")}.required()},
                  .cursor = {{u":cursor_weight"_s, "weight"}, {u":as_of"_s, "as_of_us"}, {u":cursor_id"_s, "id"}},
                  .filter = problemSyntax()}),
      m_cases(new ListSource(session, reconciliation::caseList(), this))
{
}

std::optional<Query> ProblemSource::problemsQuery(const PageRequest& request, Scope scope, bool withDetails) const
{
    static const QStringList scopes{u"mine"_s, u"others"_s, u"all"_s};
    const std::int64_t nowUs = session()->serverNowUs();
    std::optional<ListQuery> list = filtered(request.query.filter);
    if (!list)
        return std::nullopt;
    searchProblems(*list, parsed(request.query.filter).words, m_labels);
    // Later pages are sorted as of the first, so that no row moves between them.
    const QStringList cursor = request.cursor.split(u' ');
    const Direction direction = directionOf(request);
    const bool isNextPage = !direction.after.isEmpty();
    const std::int64_t asOfUs = isNextPage ? cursor.at(1).toLongLong() : nowUs;
    if (isNextPage)
        list->after(direction.after,
                    {{u":cursor_weight"_s, cursor.at(0)}, {u":cursor_id"_s, request.cursor.section(u' ', 2)}});
    return list->order(direction.order)
        .value(u":scope"_s, scopes.at(static_cast<int>(scope)))
        .value(u":sort"_s, request.query.sortColumn.isEmpty() ? u"urgency"_s : request.query.sortColumn)
        .value(u":as_of"_s, qint64{asOfUs})
        .value(u":day_end"_s, qint64{dayEndUs(asOfUs)})
        .value(u":with_details"_s, withDetails ? u"t"_s : u"f"_s)
        .value(u":limit"_s, request.limit + 1)
        .build();
}

std::optional<QVector<Query>> ProblemSource::queriesFor(const PageRequest& request) const
{
    if (!splitTerms(request.query.filter).contains(kResolved)) {
        const std::optional<Query> query = problemsQuery(request, m_scope, false);
        return query ? std::optional(QVector<Query>{*query}) : std::nullopt;
    }
    PageRequest cases = request;
    cases.query.filter = u"resolved "_s + withoutKind(request.query.filter);
    return m_cases->queriesFor(cases);
}

std::optional<Query> ProblemSource::countsQuery(const QString& filter) const
{
    const QString waiting = splitTerms(filter).contains(kResolved) ? QString() : filter;
    return problemsQuery({0, {waiting, {}, Qt::AscendingOrder}, PageRequest::Place::Head, {}, 0}, Scope::All, false);
}

ProblemCounts ProblemSource::countsOf(const Rows& rows)
{
    if (rows.isEmpty())
        return {};
    return {static_cast<int>(rows.front().int64("mine")), static_cast<int>(rows.front().int64("others"))};
}

bool ProblemSource::takeLabels(const Rows& rows)
{
    if (rows.isEmpty() || !rows.front().has("problem"))
        return false;
    QStringList labels = QJsonDocument::fromJson(rows.front().text("labels").toUtf8()).toVariant().toStringList();
    labels.sort();
    return std::exchange(m_labels, labels) != labels;
}

std::optional<RecordTotal> ProblemSource::totalOf(const PageRequest& /*request*/, const Page& /*page*/,
                                                  const Answer& answer) const
{
    const Rows& rows = answer.rows.front();
    if (rows.isEmpty() || !rows.front().has("problem"))
        return std::nullopt;
    const auto [mine, others] = countsOf(rows);
    return RecordTotal{(m_scope == Scope::Others ? 0 : mine) + (m_scope == Scope::Mine ? 0 : others), true};
}

RecordRow ProblemSource::rowOf(const Row& row) const
{
    const bool isWaiting = row.has("problem");
    const InboxProblem problem = isWaiting ? problemFrom(jsonOf(row.text("problem"))) : resolvedCase(row);
    const std::int64_t nowUs = isWaiting ? row.int64("as_of_us") : session()->serverNowUs();
    QStringList words{problemTitle(problem), problemSubtitle(problem, nowUs), nextStepText(problem.step),
                      problem.amount ? amountText(*problem.amount) : QString(), problemOwner(problem)};
    if (isWaiting)
        words << urgencyText(urgencyOf(problem, nowUs));
    words.removeAll(QString());
    return {problem.id,
            isWaiting ? QStringList{row.text("weight"), QString::number(nowUs), problem.id}.join(u' ')
                      : row.text("case_id"),
            {words.join(u", "_s), QVariant::fromValue(problem), problem.assignee,
             isWaiting ? QVariant(static_cast<int>(urgencyOf(problem, nowUs))) : QVariant()},
            !problem.requestId.isEmpty()};
}

void ProblemSource::adjustExport(TableExport& table, const PageQuery& query)
{
    const QStringList terms = splitTerms(query.filter);
    const QString rest = withoutKind(query.filter);
    const bool isResolved = terms.contains(kResolved), isWhole = m_scope == Scope::All && parsed(rest).words.isEmpty();
    std::optional<TableExport> own;
    if (isResolved || (isWhole && terms.contains(kOnlyCases))) {
        own = listExport(u"cases"_s, tr("Cases"), *m_cases,
                         {(isResolved ? u"resolved "_s : u"open "_s) + rest, {}, query.order});
        if (own)
            reconciliation::adjustCaseExport(*own);
    } else if (isWhole && terms.contains(kOnlyMessages)) {
        auto* source = new messages::MessageSource(session(), messages::MessageList::Parked);
        source->setParent(this);
        own = listExport(u"parked_messages"_s, tr("Parked messages"), *source, {rest, u"next"_s, Qt::DescendingOrder});
        if (own)
            messages::adjustMessageExport(*own);
    }
    if (own) {
        table = *own;
        return;
    }
    table.query = *problemsQuery({0, query, PageRequest::Place::Head, {}, KeysetModel::kPageRows}, m_scope, true);
    table.columns = table.columns.first(1) + inboxColumns()
                    + QVector<Column>{{u"problem"_s, tr("Problem"), ColumnKind::Text},
                                      {u"step"_s, tr("Next step"), ColumnKind::Text},
                                      {u"items"_s, tr("Items"), ColumnKind::Number}};
    for (Column& column : table.columns) {
        if (column.id == u"again" || column.id == u"last")
            column.kind = ColumnKind::Time;
        if (column.kind == ColumnKind::Age)
            column.title = tr("Since");
    }
    table.cells = [columns = table.columns](const Row& row) { return cellsOf(row, columns, exportedCells(row)); };
}

} // namespace tekil::ui::inbox
