#include "ui/records/actions/held_evidence.h"

#include "ui/records/actions/provider_evidence.h"

#include <QJsonArray>

namespace tekil::ui::actions {

using namespace Qt::Literals::StringLiterals;

HeldEvidence heldEvidenceOf(const QString& actionKind, const QJsonObject& preview)
{
    if (const QJsonValue line = preview[u"suggestion"_s]; line.isObject())
        return {u"suggested"_s, u"settlement_line"_s, evidenceSentence(line.toObject())};
    if (!actionKind.startsWith(u"resolve_") || actionKind == u"resolve_authorized")
        return {};
    const QString outcome = actionKind.startsWith(u"resolve_not_") ? u"not_happened"_s : u"happened"_s;
    HeldEvidence held;
    QStringList sentences;
    for (const QJsonValue item : preview[u"evidence"_s].toArray()) {
        // A pending report proves no outcome, and a file that awaits approval is only its uploader's word.
        if (item[u"supports"] != outcome || item[u"code"] == u"pending"_s || item[u"source"] == u"held_file"_s)
            continue;
        sentences << evidenceSentence(item.toObject());
        if (item[u"physicalLine"].isDouble() || item[u"source"] == u"absent_from_file"_s)
            held.kind = u"settlement_line"_s;
    }
    constexpr int kMostSentences = 3; // a comment has at most 2,000 characters
    held.text = sentences.mid(0, kMostSentences).join(u' ');
    return held;
}

} // namespace tekil::ui::actions
