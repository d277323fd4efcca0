// Pages of a list statement for the keyset model: asks, parks what was lost with its connection, and asks again. What
// is asked and what its rows mean is the room's.
#pragma once

#include "ui/toolkit/db/keyset_model.h"
#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/db/session.h"

namespace tekil::ui {

class ListSource : public PageSource {
    Q_OBJECT
public:
    explicit ListSource(Session* session, QObject* parent = nullptr);

    void request(const PageRequest& request) override;
    void cancel(quint64 requestId) override;

    // For exports: the statement of the first page, whose ":limit" the caller may replace, and its rows as records.
    std::optional<Query> headQuery(const PageQuery& query) const;
    RecordRow recordFrom(const Row& row) const { return rowOf(row); }

Q_SIGNALS:
    void received(const tekil::ui::Answer& answer); // before its rows reach the model

protected:
    // The way rows stand for a place: which fragment goes into the slot `after`, which order, and whether to turn them.
    struct Direction {
        QString after; // empty for the head
        QString order;
        bool reversed = false;
    };
    // Of statements with the fragments older, older_or_same, newer, newer_or_same and the orders newest and oldest.
    static Direction directionOf(const PageRequest& request);
    // Adds order, limit and cursor. A row's cursor holds the values of `cursorNames`, separated by spaces.
    static Query paged(ListQuery list, const PageRequest& request, const QStringList& cursorNames);

    // The list's own query first, for `limit` + 1 rows; nothing where the filter cannot be read.
    virtual std::optional<QVector<Query>> queriesFor(const PageRequest& request) const = 0;
    virtual RecordRow rowOf(const Row& row) const = 0;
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
    QHash<quint64, Asked> m_asked;
};

} // namespace tekil::ui
