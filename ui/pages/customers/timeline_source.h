// The rows of a customer's history: a heading for each invoice, with its requests and their responses beneath it.
#pragma once

#include "ui/toolkit/db/list_source.h"

namespace tekil::ui::customers {

QVector<Column> timelineColumns();

QString linkOfRow(const QString& rowId);

class TimelineSource : public ListSource {
public:
    using ListSource::ListSource;
    void setAnchor(const QString& anchor) { m_anchor = anchor; }

private:
    std::optional<QVector<Query>> queriesFor(const PageRequest& request) const override;
    RecordRow rowOf(const Row& row) const override;

    QString m_anchor;
};

} // namespace tekil::ui::customers
