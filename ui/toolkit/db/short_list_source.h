// The source of a list that its statement returns whole, without cursors: at most KeysetModel::kWindowRows rows.
#pragma once

#include "ui/toolkit/db/list_source.h"

namespace tekil::ui {

class ShortListSource : public ListSource {
public:
    using Queries = std::function<std::optional<QVector<Query>>()>; // the list's own first; none for a bad filter
    using MakeRow = std::function<RecordRow(const Row&)>;

    ShortListSource(Session* session, Queries queries, MakeRow makeRow)
        : ListSource(session), m_queries(std::move(queries)), m_makeRow(std::move(makeRow))
    {
    }

    void request(const PageRequest& request) override
    {
        ListSource::request({request.id, request.query, PageRequest::Place::Head, {}, KeysetModel::kWindowRows});
    }

private:
    std::optional<QVector<Query>> queriesFor(const PageRequest&) const override { return m_queries(); }
    RecordRow rowOf(const Row& row) const override { return m_makeRow(row); }

    const Queries m_queries;
    const MakeRow m_makeRow;
};

} // namespace tekil::ui
