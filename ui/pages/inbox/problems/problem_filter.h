// The inbox's filter: the field terms of the payment filter, and any number of words that search what the rows say.
#pragma once

#include "ui/toolkit/db/filter_syntax.h"
#include "ui/toolkit/db/list_query.h"

namespace tekil::ui::inbox {

inline const QString kOnlyCases = QStringLiteral("kind:case"), kOnlyMessages = QStringLiteral("kind:message"),
                     kResolved = QStringLiteral("state:resolved");

FilterSyntax problemSyntax();
// `labels` are those of the items that wait; see wordingOf.
void searchProblems(ListQuery& list, const QStringList& words, const QStringList& labels);
QString withoutKind(const QString& filter); // for the statements that list only cases or only messages

// Moves the saved views of the former lists of cases and parked messages to the inbox.
void adoptSavedViews(const QString& login);

} // namespace tekil::ui::inbox
