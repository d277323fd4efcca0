// Reads the pages of the inbox: the problems that wait or, with the filter state:resolved, the resolved cases.
#pragma once

#include "ui/pages/inbox/problems/case_list.h"
#include "ui/pages/inbox/problems/problem.h"
#include "ui/toolkit/db/list_source.h"

namespace tekil::ui::inbox {

enum class Scope : std::uint8_t { Mine, Others, All };

struct ProblemCounts {
    int mine = 0, others = 0;
    friend bool operator==(const ProblemCounts&, const ProblemCounts&) = default;
};

// A row is one card. Its first cell is its text, and these follow.
constexpr int kProblemCell = 1, kOwnerCell = 2, kUrgencyCell = 3;

class ProblemSource : public ListSource {
    Q_OBJECT
public:
    explicit ProblemSource(Session* session);

    void setScope(Scope scope) { m_scope = scope; }
    std::optional<Query> countsQuery(const QString& filter) const;
    static ProblemCounts countsOf(const Rows& rows);
    // Notes which kinds of item wait, for the search. True if that has changed.
    bool takeLabels(const Rows& rows);
    // Gives an export the columns of its kind: cases and parked messages have their own.
    void adjustExport(TableExport& table, const PageQuery& query);

private:
    std::optional<QVector<Query>> queriesFor(const PageRequest& request) const override;
    RecordRow rowOf(const Row& row) const override;
    std::optional<RecordTotal> totalOf(const PageRequest& request, const Page& page,
                                       const Answer& answer) const override;
    std::optional<Query> problemsQuery(const PageRequest& request, Scope scope, bool withDetails) const;

    ListSource* m_cases;
    Scope m_scope = Scope::Mine;
    QStringList m_labels;
};

} // namespace tekil::ui::inbox
