// What a column's values and a file's title rows are known to mean.
#pragma once

#include "core/reconciliation/readers/survey/survey.h"

namespace tekil::reconciliation {

// From the base profile, if any, then the vocabulary, then the shipped profiles. Unknown values keep empty meanings.
void addMeanings(SurveyValue& value, const Profile* base);

// Fills Survey::titleRows, and Survey::currency if they state one.
void readTitleRows(Survey& survey);

} // namespace tekil::reconciliation
