// Suggests a mapping from a survey's facts.
#pragma once

#include "core/reconciliation/readers/survey/survey.h"

namespace tekil::reconciliation {

// The profile that maps most of these columns, among those that fit the header and know two thirds of it.
const Profile* nearestProfile(const std::vector<std::string>& header, const SurveyOptions& options);

// Sets the roles, the meanings of values, the kind of report, the sign rule and the currency.
void suggestMapping(Survey& survey);

} // namespace tekil::reconciliation
