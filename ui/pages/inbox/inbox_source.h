// Gives the keyset model its pages of inbox items: all, or those of one cause, one age and a filter.
#pragma once

#include "ui/pages/inbox/inbox_summary.h"
#include "ui/records/payments/payment_filter.h"
#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/db/list_source.h"
#include "ui/toolkit/exports/table_export.h"

#include <optional>

namespace tekil::ui::inbox {

// What the list can be sorted by: columns, and the money times its age, which is none.
inline const QString kByTime = QStringLiteral("created"), kByAmount = QStringLiteral("amount"),
                     kByRisk = QStringLiteral("risk"), kByDeadline = QStringLiteral("deadline");

payments::FilterTerms inboxTerms(); // each has its fragments in sql/console/inbox/list.sql
QVector<Column> inboxColumns();
void adjustInboxExport(TableExport& table);

// A row's id is its record's if it is an operation, and otherwise "kind/id".
inline bool isRecordId(const QString& rowId)
{
    return !rowId.contains(u'/');
}

// What the list shows, what is counted and what an act on all of it takes.
struct Narrowed {
    std::optional<Cause> cause; // as it stands now: it grows while the outage lasts
    std::optional<QStringList> ids;
    std::optional<int> age;
    QString words; // the typed filter
    friend bool operator==(const Narrowed&, const Narrowed&) = default;
};

class InboxSource : public ListSource {
    Q_OBJECT
public:
    InboxSource(Session* session, bool onlyUnknown) : ListSource(session), m_onlyUnknown(onlyUnknown) {}

    bool narrow(const Narrowed& to); // whether that is something new
    // The oldest that the narrowed list holds; nothing where its words cannot be read any more.
    std::optional<Query> idsQuery(int most) const;

private:
    std::optional<QVector<Query>> queriesFor(const PageRequest& request) const override;
    RecordRow rowOf(const Row& row) const override;
    std::optional<RecordTotal> totalOf(const PageRequest& request, const Page& page,
                                       const Answer& answer) const override;

    std::optional<ListQuery> narrowedList() const;

    bool m_onlyUnknown;
    Narrowed m_narrowed;
};

} // namespace tekil::ui::inbox
