// How one source writes its settlement files: shipped with the engine, or a house's own.
#pragma once

#include "ui/records/files/stored_reason.h"
#include "ui/toolkit/db/acts.h"
#include "ui/toolkit/db/keyset_model.h"
#include "ui/toolkit/db/list_declaration.h"
#include "ui/toolkit/db/session.h"

namespace tekil::ui::reconciliation {

struct SettlementProfile {
    QString name, title;
    int version = 0; // 0: shipped
    QString state;   // unchecked, usable, refused
    StoredReason problem;
    QString changedBy;
    std::int64_t changedUs = 0;
    QString content;         // only of the one that is shown
    bool engineRuns = true;  // one that judges it
    bool isShipped() const { return version == 0; }
    friend bool operator==(const SettlementProfile&, const SettlementProfile&) = default;
};

Query profileQuery(const QString& name);
QVector<SettlementProfile> profilesOf(const Rows& rows);

// version: the one that was changed; 0: a new name.
Act saveProfileAct(const QString& name, const QString& content, int version);

StateWord verdictWord(const SettlementProfile& profile);

ListDeclaration profileList();

} // namespace tekil::ui::reconciliation
