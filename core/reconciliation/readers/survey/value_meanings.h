// What a column's values and a file's title rows are known to mean.
#pragma once

#include "core/reconciliation/readers/survey/survey.h"

namespace tekil::reconciliation {

// From the base profile, if any, then the vocabulary. Unknown values keep empty meanings.
void addMeanings(SurveyValue& value, const Profile* base);

// The kind of line that a profile gives to this value of a type column; empty if it lists none.
std::string kindInProfile(const Profile& profile, std::string_view value);

// Fills Survey::titleRows, and Survey::currency if they state one.
void readTitleRows(Survey& survey);

} // namespace tekil::reconciliation
