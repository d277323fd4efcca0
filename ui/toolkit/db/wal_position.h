// How far a server has got in the WAL, which shows what a standby has of the primary's commits.
#pragma once

#include "ui/toolkit/db/connection.h"

namespace tekil::ui {

struct WalPosition {
    QString database; // with the identifier of its cluster
    bool isStandby = false;
    std::int64_t bytes = 0;

    static Query query();
    static WalPosition of(const Rows& rows);

    // `primary` must have been read later than this position. After a restore, an old standby is ahead of it.
    bool follows(const WalPosition& primary) const
    {
        return isStandby && database == primary.database && bytes <= primary.bytes;
    }
};

} // namespace tekil::ui
