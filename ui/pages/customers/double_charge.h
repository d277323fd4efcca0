// The answer to "Was I charged twice?", in sentences.
#pragma once

#include "ui/records/operation/link_list.h"
#include "ui/toolkit/widgets/panels/message_band.h"

namespace tekil::ui::customers {

RelatedRecord linkedText(const QString& text, const QString& link); // a link is "kind/id"

struct DoubleChargeAnswer {
    MessageBand::Kind kind = MessageBand::Kind::Quiet;
    QString sentence, nextStep;
    QVector<RelatedRecord> evidence = {}; // the most serious first
};

// From the rows of sql/console/customers/findings.sql.
DoubleChargeAnswer answerFrom(const Rows& findings);

} // namespace tekil::ui::customers
