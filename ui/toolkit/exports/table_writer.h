// A file format for exports. A writer is created and used on the task's thread.
#pragma once

#include "core/base/result.h"

#include <QVariantList>

namespace tekil::ui {

class TableWriter {
public:
    TableWriter() = default;
    virtual ~TableWriter() = default;
    Q_DISABLE_COPY_MOVE(TableWriter)

    virtual void addRow(const QVariantList& cells) = 0;
    virtual Result<void> finish(const QVector<QVariantList>& totals, std::int64_t rowCount) = 0;
};

} // namespace tekil::ui
