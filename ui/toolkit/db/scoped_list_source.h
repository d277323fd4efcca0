// The source of a list with scopes. A scope is the `where` fragment of that name, if the statement has one.
#pragma once

#include "ui/toolkit/db/list_source.h"

namespace tekil::ui {

class ScopedListSource : public ListSource {
public:
    using ApplyTerms = bool (*)(ListQuery&, const QString& terms, std::int64_t nowUs); // those after the scope
    // The cursor of a row holds the values of `cursorName` and of ":cursor_id".
    ScopedListSource(Session* session, const sql::Statement& statement, QString cursorName,
                     RecordRow (*makeRow)(const Row&), ApplyTerms apply = nullptr)
        : ListSource(session), m_list(statement), m_cursorName(std::move(cursorName)), m_makeRow(makeRow),
          m_apply(apply)
    {
    }

private:
    std::optional<QVector<Query>> queriesFor(const PageRequest& request) const override
    {
        ListQuery list = m_list;
        if (const QString scope = request.query.filter.section(u' ', 0, 0); list.has(QStringLiteral("where"), scope))
            list.where(scope, {});
        if (m_apply && !m_apply(list, request.query.filter.section(u' ', 1), session()->serverNowUs()))
            return std::nullopt;
        return QVector<Query>{paged(list, request, {m_cursorName, QStringLiteral(":cursor_id")})};
    }
    RecordRow rowOf(const Row& row) const override { return m_makeRow(row); }

    const ListQuery m_list;
    const QString m_cursorName;
    RecordRow (*m_makeRow)(const Row&);
    ApplyTerms m_apply;
};

} // namespace tekil::ui
