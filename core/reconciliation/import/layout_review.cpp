#include "core/reconciliation/import/layout_review.h"

#include "core/reconciliation/readers/common/reasons.h"
#include "core/reconciliation/readers/common/storable.h"
#include "sql_queries.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace tekil::reconciliation {

namespace {

using Kind = LayoutQuestion::Kind;
using Outcome = LayoutReview::Outcome;

std::vector<std::string> keysOf(const std::vector<LayoutQuestion>& questions)
{
    std::vector<std::string> keys;
    for (const LayoutQuestion& question : questions)
        keys.push_back(storable(question.key));
    return keys;
}

Outcome outcomeOf(const std::vector<LayoutQuestion>& open, bool confirms, bool isTolerated)
{
    if (confirms)
        return Outcome::Confirmed;
    if (isTolerated && std::ranges::count(open, Kind::Contradiction, &LayoutQuestion::kind) == 0)
        return Outcome::Tolerated;
    const bool isDifference = std::ranges::all_of(open, [](const auto& each) { return each.kind == Kind::Difference; });
    return isDifference ? Outcome::Tolerated : Outcome::Refused;
}

} // namespace

Result<LayoutReview> reviewLayout(db::Transaction& transaction, std::int64_t providerId, const std::string& profile,
                                  FileReport& file, bool confirms)
{
    LayoutReview review;
    const std::vector<LayoutQuestion> raised = std::exchange(file.questions, {});
    // A file that is refused for another reason has no layout to confirm.
    if (raised.empty() || !acceptable(file))
        return review;
    const auto rows = transaction.run(sql::layouts::openQuestions,
                                      db::Params().add(providerId).add(profile).add(keysOf(raised)));
    if (!rows)
        return rows.error();
    if (rows->count() == 0)
        return review;
    for (int row = 0; row < rows->count(); ++row)
        review.open.push_back(raised.at(static_cast<std::size_t>(rows->int64(row, 0) - 1)));
    review.outcome = outcomeOf(review.open, confirms, rows->boolean(0, 1));
    if (review.outcome == Outcome::Refused) {
        file.questions = review.open;
        return review;
    }
    for (const LayoutQuestion& question : review.open)
        file.findings.push_back(
            {.what = confirms ? reason("layout_confirmed", question.what) : reason("layout_unconfirmed", question.what),
             .declared = {},
             .computed = {},
             .holds = true});
    return review;
}

Result<void> storeLayout(db::Transaction& transaction, std::int64_t fileId, const std::string& profile,
                         const LayoutReview& review, const std::string& by)
{
    if (review.open.empty())
        return {};
    std::vector<std::string> texts, reasons;
    for (const LayoutQuestion& question : review.open) {
        texts.push_back(storable(question.what.text));
        reasons.push_back(reasonJson(question.what).value_or("null"));
    }
    db::Params params;
    params.add(fileId).add(profile).add(keysOf(review.open)).add(texts).add(reasons);
    params.add(review.outcome == Outcome::Confirmed ? std::optional(by) : std::nullopt);
    const auto stored = transaction.run(sql::layouts::storeQuestions, params);
    return stored ? Result<void>() : stored.error();
}

} // namespace tekil::reconciliation
