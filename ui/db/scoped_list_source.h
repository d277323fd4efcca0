// The source of a list whose only filter is its scope: the `where` fragment of that name, if the statement has one.
#pragma once

#include "ui/db/list_source.h"

namespace tekil::ui {

class ScopedListSource : public ListSource {
public:
    // The cursor of a row holds the values of `cursorName` and of ":cursor_id".
    ScopedListSource(Session* session, const sql::Statement& statement, QString cursorName,
                     RecordRow (*makeRow)(const Row&))
        : ListSource(session), m_list(statement), m_cursorName(std::move(cursorName)), m_makeRow(makeRow)
    {
    }

private:
    std::optional<QVector<Query>> queriesFor(const PageRequest& request) const override
    {
        ListQuery list = m_list;
        if (list.has(QStringLiteral("where"), request.query.filter))
            list.where(request.query.filter, {});
        return QVector<Query>{paged(list, request, {m_cursorName, QStringLiteral(":cursor_id")})};
    }
    RecordRow rowOf(const Row& row) const override { return m_makeRow(row); }

    const ListQuery m_list;
    const QString m_cursorName;
    RecordRow (*m_makeRow)(const Row&);
};

} // namespace tekil::ui
