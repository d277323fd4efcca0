// The rows of the Handover page.
#pragma once

#include "ui/toolkit/db/list_source.h"

namespace tekil::ui::handover {

QVector<Column> handoverColumns();

struct RecordLink {
    QString page, record; // the page is empty if there is nothing to open
};
RecordLink linkOf(const QString& rowId);

class HandoverSource : public ListSource {
public:
    using ListSource::ListSource;

    void setSince(std::int64_t us) { m_sinceUs = us; }

private:
    std::optional<QVector<Query>> queriesFor(const PageRequest& request) const override;
    RecordRow rowOf(const Row& row) const override;

    std::int64_t m_sinceUs = 0;
};

} // namespace tekil::ui::handover
