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

// Of sql/console/inbox/problems.sql.
enum ProblemField : std::uint8_t { ProblemId, SortWeight, SortedAtUs, MineCount, OthersCount, Labels, ProblemJson };

// A row of the resolved cases begins with the case's number, and a problem's id has a slash.
bool isProblem(const Row& row)
{
    return row.text(ProblemId).contains(u'/');
}

// Of sql/console/reconciliation/cases.sql.
InboxProblem resolvedCase(const Row& row)
{
    InboxProblem problem;
    problem.id = problem.subjectId = u"case/"_s + row.text(0);
    problem.itemIds = {problem.id};
    problem.kind = u"case"_s;
    problem.cause = row.text(2);
    problem.reference = row.text(7);
    problem.merchant = row.text(8);
    problem.provider = row.text(9);
    problem.assignee = row.text(13);
    problem.openedUs = row.int64(1);
    problem.lastUs = row.int64Or(16, 0);
    if (!row.isNull(4))
        problem.amount = Amount{row.int64(4), static_cast<int>(row.int64(6)), row.text(5)};
    return problem;
}

// In the order of inboxColumns(), and then the columns that only a problem has.
QVariantList exportedCells(const Row& row)
{
    const QJsonObject json = jsonOf(row.text(ProblemJson)), details = json[u"details"].toObject();
    const InboxProblem problem = problemFrom(json);
    const auto text = [](const QString& value) { return value.isEmpty() ? QVariant() : QVariant(value); };
    const auto number = [&details](QStringView name) {
        return details[name].isDouble() ? QVariant(details[name].toInteger()) : QVariant();
    };
    static const QStringList records{u"payment"_s, u"refund"_s, u"withdrawal"_s, u"dispute"_s};
    return {problem.count > 1                ? problem.id
            : records.contains(problem.kind) ? problem.subjectId.section(u'/', 1)
                                             : problem.subjectId,
            qint64{problem.openedUs},
            problem.amount ? QVariant::fromValue(*problem.amount) : QVariant(),
            problem.amount ? QVariant(problem.amount->currency) : QVariant(),
            recovery::itemKindText(problem.kind),
            text(problem.count > 1 ? QString() : problem.reference),
            problemCause(problem),
            qint64{problem.deadlineUs},
            text(problem.assignee),
            roleName(problem.role),
            text(problem.provider),
            details[u"can_ask"].toBool() ? number(u"due_us") : QVariant(),
            text(problem.merchant),
            number(u"inquiries"),
            text(problem.count > 1 ? QString() : problem.key),
            number(u"asked_us"),
            problemTitle(problem),
            nextStepText(problem.step),
            qint64{problem.count}};
}

} // namespace

QVector<Column> problemColumns()
{
    return {{.id = u"problem"_s, .title = ProblemSource::tr("Problem"), .hideable = false}};
}

std::optional<Query> ProblemSource::problemsQuery(const PageRequest& request, Scope scope, bool withDetails) const
{
    static const QStringList scopes{u"mine"_s, u"others"_s, u"all"_s};
    const std::int64_t nowUs = session()->serverNowUs();
    ListQuery list(sql::console::inbox::problems);
    if (!applyProblemFilter(list, request.query.filter, m_labels, nowUs))
        return std::nullopt;
    // Later pages are sorted as of the first, so that no row moves between them.
    const QStringList cursor = request.cursor.split(u' ');
    const Direction direction = directionOf(request);
    const bool isNextPage = !direction.after.isEmpty();
    const std::int64_t asOfUs = isNextPage ? cursor.at(1).toLongLong() : nowUs;
    if (isNextPage)
        list.after(direction.after,
                   {{u":cursor_weight"_s, cursor.at(0)}, {u":cursor_id"_s, request.cursor.section(u' ', 2)}});
    return list.order(direction.order)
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
    const std::optional<ListQuery> list = reconciliation::caseList(u"resolved "_s + withoutKind(request.query.filter),
                                                                   session()->serverNowUs());
    return list ? std::optional(QVector<Query>{paged(*list, request, {u":cursor"_s})}) : std::nullopt;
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
    return {static_cast<int>(rows.front().int64(MineCount)), static_cast<int>(rows.front().int64(OthersCount))};
}

bool ProblemSource::takeLabels(const Rows& rows)
{
    if (rows.isEmpty() || !isProblem(rows.front()))
        return false;
    QStringList labels = QJsonDocument::fromJson(rows.front().text(Labels).toUtf8()).toVariant().toStringList();
    labels.sort();
    return std::exchange(m_labels, labels) != labels;
}

std::optional<RecordTotal> ProblemSource::totalOf(const PageRequest& /*request*/, const Page& /*page*/,
                                                  const Answer& answer) const
{
    const Rows& rows = answer.rows.front();
    if (rows.isEmpty() || !isProblem(rows.front()))
        return std::nullopt;
    const auto [mine, others] = countsOf(rows);
    return RecordTotal{(m_scope == Scope::Others ? 0 : mine) + (m_scope == Scope::Mine ? 0 : others), true};
}

RecordRow ProblemSource::rowOf(const Row& row) const
{
    const bool isWaiting = isProblem(row);
    const InboxProblem problem = isWaiting ? problemFrom(jsonOf(row.text(ProblemJson))) : resolvedCase(row);
    const std::int64_t nowUs = isWaiting ? row.int64(SortedAtUs) : session()->serverNowUs();
    QStringList words{problemTitle(problem), problemSubtitle(problem, nowUs), nextStepText(problem.step),
                      problem.amount ? amountText(*problem.amount) : QString(), problemOwner(problem)};
    if (isWaiting)
        words << urgencyText(urgencyOf(problem, nowUs));
    words.removeAll(QString());
    return {problem.id,
            isWaiting ? QStringList{row.text(SortWeight), QString::number(nowUs), problem.id}.join(u' ') : row.text(0),
            {words.join(u", "_s), QVariant::fromValue(problem), problem.assignee,
             isWaiting ? QVariant(static_cast<int>(urgencyOf(problem, nowUs))) : QVariant()},
            !problem.requestId.isEmpty()};
}

void ProblemSource::adjustExport(TableExport& table, const PageQuery& query)
{
    const QStringList terms = splitTerms(query.filter);
    const QString rest = withoutKind(query.filter);
    const bool isResolved = terms.contains(kResolved), isWhole = m_scope == Scope::All && !hasWords(rest);
    std::optional<TableExport> own;
    if (isResolved || (isWhole && terms.contains(kOnlyCases))) {
        own = listExport(u"cases"_s, tr("Cases"), *new reconciliation::CaseSource(session(), this),
                         {(isResolved ? u"resolved "_s : u"open "_s) + rest, {}, query.order},
                         reconciliation::caseColumns());
        if (own)
            reconciliation::adjustCaseExport(*own);
    } else if (isWhole && terms.contains(kOnlyMessages)) {
        auto* source = new messages::MessageSource(session(), messages::MessageList::Parked);
        source->setParent(this);
        own = listExport(u"parked_messages"_s, tr("Parked messages"), *source, {rest, u"next"_s, Qt::DescendingOrder},
                         messages::parkedColumns());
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
    table.cells = exportedCells;
}

} // namespace tekil::ui::inbox
