// The answer to "Was I charged twice?", in sentences.
#pragma once

#include "ui/db/connection.h"
#include "ui/widgets/panels/message_band.h"

namespace tekil::ui::customers {

struct LinkedText {
    QString text, link; // the link is empty for a line that only counts further ones
    friend bool operator==(const LinkedText&, const LinkedText&) = default;
};

struct DoubleChargeAnswer {
    MessageBand::Kind kind = MessageBand::Kind::Quiet;
    QString sentence, nextStep;
    QVector<LinkedText> evidence = {}; // the most serious first
};

// From the rows of sql/console/customers/findings.sql.
DoubleChargeAnswer answerFrom(const Rows& findings);

} // namespace tekil::ui::customers
