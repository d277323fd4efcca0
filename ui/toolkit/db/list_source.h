// Reads the pages of a declared list for the keyset model. A page lost with its connection is requested again.
#pragma once

#include "ui/toolkit/db/filter.h"
#include "ui/toolkit/db/list_declaration.h"
#include "ui/toolkit/db/session.h"

namespace tekil::ui {

class ListSource : public PageSource {
    Q_OBJECT
public:
    ListSource(Session* session, ListDeclaration list, QObject* parent = nullptr);

    const ListDeclaration& list() const { return m_list; }
    // The statement with a scope and stored filter. Nothing if the filter is not valid now: a range that begins
    // "today" can become reversed.
    std::optional<ListQuery> filtered(const QString& filter) const;
    Filter parsed(const QString& filter) const; // its terms after the scope

    void request(const PageRequest& request) override;
    void cancel(quint64 requestId) override;

    // The list's own query first, for `limit` + 1 rows; nothing where the filter cannot be read.
    virtual std::optional<QVector<Query>> queriesFor(const PageRequest& request) const;
    // For exports: the statement of the first page, whose ":limit" the caller may replace, and its rows as records.
    std::optional<Query> headQuery(const PageQuery& query) const;
    RecordRow recordFrom(const Row& row) const { return rowOf(row); }

    // The way rows stand for a place: which fragment goes into the slot `after`, which order, and whether to turn them.
    struct Direction {
        QString after; // empty for the head
        QString order;
        bool reversed = false;
    };
    // Of statements with the fragments older, older_or_same, newer, newer_or_same and the orders newest and oldest.
    static Direction directionOf(const PageRequest& request);

Q_SIGNALS:
    void received(const tekil::ui::Answer& answer); // before its rows reach the model

protected:
    Query paged(ListQuery list, const PageRequest& request) const; // adds order, limit and cursor

    virtual RecordRow rowOf(const Row& row) const { return recordOf(row, m_list); }
    // By default an estimate, if there is a second query that returns one.
    virtual std::optional<RecordTotal> totalOf(const PageRequest& request, const Page& page,
                                               const Answer& answer) const;

    Session* session() const { return m_session; }

private:
    struct Asked {
        PageRequest request;
        quint64 sessionId = 0; // 0: parked until the connection is back
    };

    void send(Asked& asked);
    void answer(const PageRequest& request, const Answer& got);
    void resume();

    Session* m_session;
    const ListDeclaration m_list;
    QHash<quint64, Asked> m_asked;
};

} // namespace tekil::ui
