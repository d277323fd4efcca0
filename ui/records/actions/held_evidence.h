// The evidence for a request that Tekil holds itself, which is all that a form may fill in.
#pragma once

#include <QJsonObject>

namespace tekil::ui::actions {

// A member is empty where the operator must supply it.
struct HeldEvidence {
    QString reasonCode, kind, text;
};

HeldEvidence heldEvidenceOf(const QString& actionKind, const QJsonObject& preview);

} // namespace tekil::ui::actions
