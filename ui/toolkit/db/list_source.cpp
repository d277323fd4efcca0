// A page lost with its connection is not a failure of the list: it is asked again when the connection is back.
#include "ui/toolkit/db/list_source.h"

#include "ui/toolkit/db/problem.h"

#include <QTimer>

#include <algorithm>
#include <chrono>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr std::chrono::milliseconds kAskAgain{1'000};

} // namespace

ListSource::ListSource(Session* session, ListDeclaration list, QObject* parent)
    : PageSource(parent), m_session(session), m_list(std::move(list))
{
    connect(session, &Session::stateChanged, this, &ListSource::resume);
}

ListSource::Direction ListSource::directionOf(const PageRequest& request)
{
    const bool newest = request.query.order == Qt::DescendingOrder;
    const QString forward = newest ? u"newest"_s : u"oldest"_s, backward = newest ? u"oldest"_s : u"newest"_s;
    switch (request.place) {
    case PageRequest::Place::Head: return {{}, forward, false};
    case PageRequest::Place::From: return {newest ? u"older_or_same"_s : u"newer_or_same"_s, forward, false};
    case PageRequest::Place::After: return {newest ? u"older"_s : u"newer"_s, forward, false};
    case PageRequest::Place::Before: return {newest ? u"newer"_s : u"older"_s, backward, true};
    }
    return {};
}

// Only the last value of a cursor may contain spaces.
Query ListSource::paged(ListQuery list, const PageRequest& request) const
{
    list.value(u":limit"_s, request.limit + 1);
    if (m_list.cursor.isEmpty())
        return list.build();
    const Direction direction = directionOf(request);
    list.order(direction.order);
    if (direction.after.isEmpty())
        return list.build();
    QVector<std::pair<QString, QVariant>> values;
    for (const auto& [parameter, field] : m_list.cursor) {
        const qsizetype at = values.size();
        values.append({parameter, request.cursor.section(u' ', at, at + 1 == m_list.cursor.size() ? -1 : at)});
    }
    return list.after(direction.after, values).build();
}

Filter ListSource::parsed(const QString& filter) const
{
    const QString terms = m_list.scopes.isEmpty() ? filter : filter.section(u' ', 1);
    return m_list.filter ? Filter::parse(*m_list.filter, terms, {m_session->serverNowUs(), formatter().zone()})
                         : Filter();
}

std::optional<ListQuery> ListSource::filtered(const QString& filter) const
{
    const Filter terms = parsed(filter);
    if (!terms.error.isEmpty())
        return std::nullopt;
    ListQuery query = m_list.statement;
    if (const QString scope = filter.section(u' ', 0, 0); !m_list.scopes.isEmpty() && query.has(u"where"_s, scope))
        query.where(scope, {});
    terms.applyTo(query);
    return query;
}

std::optional<QVector<Query>> ListSource::queriesFor(const PageRequest& request) const
{
    std::optional<ListQuery> query = filtered(request.query.filter);
    if (!query)
        return std::nullopt;
    if (m_list.bind)
        m_list.bind(*query, request);
    QVector<Query> queries{paged(*query, request)};
    if (m_list.estimate && request.query.filter.isEmpty() && request.place == PageRequest::Place::Head)
        queries << *m_list.estimate;
    return queries;
}

std::optional<RecordTotal> ListSource::totalOf(const PageRequest& /*request*/, const Page& page,
                                               const Answer& answer) const
{
    if (!page.more || answer.rows.size() < 2 || answer.rows.at(1).isEmpty() || answer.rows.at(1).front().isNull(0))
        return std::nullopt;
    return RecordTotal{std::max<std::int64_t>(answer.rows.at(1).front().int64(0), page.rows.size()), false};
}

std::optional<Query> ListSource::headQuery(const PageQuery& query) const
{
    const auto queries = queriesFor({0, query, PageRequest::Place::Head, {}, KeysetModel::kPageRows});
    return queries ? std::optional(queries->front()) : std::nullopt;
}

void ListSource::request(const PageRequest& request)
{
    Asked asked{request, 0};
    if (m_list.cursor.isEmpty())
        asked.request = {request.id, request.query, PageRequest::Place::Head, {}, KeysetModel::kWindowRows};
    if (m_session->state().reads() || m_session->state().kind == ConnectionState::Kind::Connecting)
        send(asked);
    m_asked.insert(request.id, asked);
}

void ListSource::send(Asked& asked)
{
    const PageRequest& request = asked.request;
    const std::optional<QVector<Query>> queries = queriesFor(request);
    if (!queries) {
        QMetaObject::invokeMethod(
            this,
            [this, id = request.id] {
                if (m_asked.remove(id) > 0)
                    Q_EMIT pageFailed({id, tr("The filter is not valid."), tr("Correct or clear the filter."), {}});
            },
            Qt::QueuedConnection);
        return;
    }
    asked.sessionId = m_session->ask(Lane::Read, *queries, this,
                                     [this, request](const Answer& got) { answer(request, got); });
}

void ListSource::cancel(quint64 requestId)
{
    const Asked asked = m_asked.take(requestId);
    if (asked.sessionId != 0)
        m_session->cancel(asked.sessionId);
}

void ListSource::answer(const PageRequest& request, const Answer& got)
{
    if (got.failed() && got.error->code == ErrorCode::DatabaseUnavailable) {
        m_asked[request.id].sessionId = 0;
        // Where only this wire was cut, no change of state will ask again.
        QTimer::singleShot(kAskAgain, this, &ListSource::resume);
        return;
    }
    m_asked.remove(request.id);
    if (got.failed()) {
        const Problem problem = problemOf(*got.error);
        Q_EMIT pageFailed({request.id, problem.what, problem.whatToDo, problem.code});
        return;
    }
    Q_EMIT received(got);
    Page page;
    page.requestId = request.id;
    const Rows& rows = got.rows.front();
    page.more = rows.size() > request.limit;
    for (int i = 0; i < std::min<qsizetype>(rows.size(), request.limit); ++i)
        page.rows << rowOf(rows.at(i));
    if (directionOf(request).reversed)
        std::reverse(page.rows.begin(), page.rows.end());
    if (request.place == PageRequest::Place::Head) {
        page.total = totalOf(request, page, got);
        if (!page.more)
            page.total = RecordTotal{page.rows.size(), true};
    }
    Q_EMIT pageReady(page);
}

void ListSource::resume()
{
    if (!m_session->state().reads())
        return; // comes again with the connection
    for (Asked& asked : m_asked)
        if (asked.sessionId == 0)
            send(asked);
}

} // namespace tekil::ui
