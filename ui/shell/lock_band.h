// What a locked window still shows: the level of its alarms and the counts of its rail. It names nobody and no record.
#pragma once

#include "ui/toolkit/texts/alarms.h"
#include "ui/toolkit/widgets/panels/message_band.h"

namespace tekil::ui {

class LockBand : public MessageBand {
    Q_OBJECT
public:
    using Counts = QVector<std::pair<QString, std::int64_t>>; // each with its name

    LockBand() : MessageBand(Kind::Quiet) { setProminent(); }
    void showState(const QVector<Alarm>& alarms, const Counts& counts, bool isConnected);
};

} // namespace tekil::ui
