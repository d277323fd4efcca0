// Requests as cards of three lines: what and how much, about what, by whom and how long it is open.
#pragma once

#include "ui/records/actions/action_record.h"
#include "ui/toolkit/db/keyset_model.h"
#include "ui/toolkit/db/list_source.h"
#include "ui/toolkit/widgets/tables/record_table.h"

namespace tekil::ui::actions {

inline constexpr int kHeadCell = 1, kAssigneeCell = 2; // after the only column, which is for screen readers
class RequestSource : public ListSource {
    Q_OBJECT
public:
    explicit RequestSource(Session* session);

    QString tab = QStringLiteral("for_me"); // a fragment of the statement
    std::int64_t newsSinceUs = 0; // earlier outcomes have been shown

private:
    std::optional<QVector<Query>> queriesFor(const PageRequest& request) const override;
};

void showAsRequestCards(RecordTable& table);

} // namespace tekil::ui::actions
