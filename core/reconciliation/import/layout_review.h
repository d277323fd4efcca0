// Compares the questions that a table raises with the layout that was confirmed for its provider and profile.
#pragma once

#include "core/db/connection.h"
#include "core/reconciliation/readers/common/file_reading.h"

#include <cstdint>
#include <string>
#include <vector>

namespace tekil::reconciliation {

struct LayoutReview {
    enum class Outcome : std::uint8_t {
        Explained, // no question is open
        Confirmed, // by this import
        // The questions go to the inbox. Either the provider's files were imported before layouts were checked, or
        // every column is explained and only gross less net is not.
        Tolerated,
        Refused,
    };
    Outcome outcome = Outcome::Explained;
    std::vector<LayoutQuestion> open;
};

// Leaves in `file` only the questions that refuse it. The other open ones become notes.
Result<LayoutReview> reviewLayout(db::Transaction& transaction, std::int64_t providerId, const std::string& profile,
                                  FileReport& file, bool confirms);

// Stores the open questions with their file. `by` is who confirms them, if the review says so.
Result<void> storeLayout(db::Transaction& transaction, std::int64_t fileId, const std::string& profile,
                         const LayoutReview& review, const std::string& by);

} // namespace tekil::reconciliation
