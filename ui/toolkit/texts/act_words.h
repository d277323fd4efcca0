// Sentences for what became of an act, and for every reason for which the database refuses one. Nowhere else.
#pragma once

#include "ui/toolkit/db/acts.h"
#include "ui/toolkit/widgets/panels/message_band.h"

namespace tekil::ui {

struct ActMessage {
    MessageBand::Kind kind = MessageBand::Kind::Quiet;
    QString sentence;
    QString whatToDo;
};
ActMessage messageOf(const ActState& state);

// What is refused and what to do, for a code of the closed list in sql/migrations. A code that is not known is shown as
// it is. The facts are the answer's own: who has it, for one.
struct RefusalWords {
    QString sentence;
    QString whatToDo;
};
RefusalWords refusalWords(const QString& code, const QJsonObject& facts);
QStringList knownRefusals(); // held equal to the database's list by a test

// Why this role may not do what needs `needed` ("operations", "finance"); empty where it may.
QString whyNot(const QString& role, const QString& needed);
QString roleName(const QString& role);

} // namespace tekil::ui
