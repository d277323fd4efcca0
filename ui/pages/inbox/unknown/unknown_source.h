// Gives the keyset model its pages of Unknown operations: all, or those of one cause, one age and a filter.
#pragma once

#include "ui/pages/inbox/unknown/unknown_summary.h"
#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/db/list_source.h"
#include "ui/toolkit/exports/table_export.h"

#include <optional>

namespace tekil::ui::inbox {

// What the list can be sorted by: columns, and the money times its age, which is none.
inline const QString kByTime = QStringLiteral("created"), kByAmount = QStringLiteral("amount"),
                     kByRisk = QStringLiteral("risk"), kByDeadline = QStringLiteral("deadline");

FilterSyntax waitingSyntax(); // each field has its fragments in sql/console/inbox/list.sql
QVector<Column> inboxColumns(); // that every export of waiting work has
void adjustInboxExport(TableExport& table);

// A row has one more cell than columns: whether its provider has a status inquiry.
inline constexpr int kCanInquireCell = 16;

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
    explicit InboxSource(Session* session);

    bool narrow(const Narrowed& to); // whether that is something new
    // The oldest that the narrowed list holds; nothing where its words cannot be read any more.
    std::optional<Query> idsQuery(int most) const;

private:
    std::optional<QVector<Query>> queriesFor(const PageRequest& request) const override;
    std::optional<RecordTotal> totalOf(const PageRequest& request, const Page& page,
                                       const Answer& answer) const override;

    std::optional<ListQuery> narrowedList() const;

    Narrowed m_narrowed;
};

} // namespace tekil::ui::inbox
