// The rows, columns and filter of the list behind the Overview's counts.
#pragma once

#include "ui/toolkit/db/list_source.h"

namespace tekil::ui::overview {

QString flowName(const QString& flow); // of a value of flow:

// A repeated request has the row id "OPERATION/ITEM", and an operation its own id.
class FlowSource : public ListSource {
    Q_OBJECT
public:
    explicit FlowSource(Session* session);
    std::optional<std::int64_t> requestsOf(const QString& filter) const; // of all its rows, if that is known

private:
    std::optional<QVector<Query>> queriesFor(const PageRequest& request) const override;
    std::optional<RecordTotal> totalOf(const PageRequest& request, const Page& page,
                                       const Answer& answer) const override;

    mutable QString m_totalFilter;
    mutable std::optional<std::int64_t> m_requests;
};

} // namespace tekil::ui::overview
