#include "core/reconciliation/import/import_report.h"

namespace tekil::reconciliation {

std::string_view nameOf(ImportState state)
{
    switch (state) {
    case ImportState::Imported: return "imported";
    case ImportState::KnownContent: return "known_content";
    case ImportState::Quarantined: return "quarantined";
    }
    return "";
}

bool isTheFiles(ErrorCode code)
{
    return code == ErrorCode::Refused || code == ErrorCode::RequestInvalid || code == ErrorCode::InvalidArgument
           || code == ErrorCode::PayloadTooLarge;
}

} // namespace tekil::reconciliation
