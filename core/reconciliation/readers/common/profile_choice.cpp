#include "core/reconciliation/readers/common/profile_choice.h"

#include "core/reconciliation/readers/common/reasons.h"
#include "core/reconciliation/readers/common/sniff.h"
#include "core/reconciliation/readers/common/table_fit.h"

#include <algorithm>

namespace tekil::reconciliation {

namespace {

struct SheetProbe {
    bool isEmpty = false;
    bool fits = false;
    std::optional<Error> error;
};

// An error in a sheet matters only if that sheet is chosen, or if none fits.
SheetProbe probeSheet(const OpenContainer& workbook, std::size_t index, const ReadingOptions& options, bool needsFit)
{
    SheetProbe probe;
    std::string head;
    const auto source = workbook.openPart(index);
    const auto read = source ? readPiece(**source, head, needsFit ? kSniffed : 1) : source.error();
    if (!read)
        probe.error = read.error();
    probe.isEmpty = head.empty() && read;
    if (head.empty() || !needsFit)
        return probe;
    const auto found = options.profile ? sniff(head, std::span(options.profile, 1), true)
                                       : chooseProfile(head, options, true);
    if (!found) {
        probe.fits = found.error().code == ErrorCode::InvalidArgument; // several profiles recognize it
        probe.error = probe.error.value_or(found.error());
        return probe;
    }
    const Profile& profile = **found;
    const auto own = profile.sheet.empty() ? Result<std::size_t>(index) : findSheet(workbook, profile.sheet);
    probe.fits = own && *own == index;
    if (!probe.fits)
        probe.error = failure(ErrorCode::Refused, reason("sheet_not_in_profile", profile.name, profile.sheet));
    return probe;
}

Result<std::size_t> onlyFittingSheet(const OpenContainer& workbook, const std::vector<SheetProbe>& probes,
                                     bool hasProfile)
{
    std::vector<std::string> fitting, filled;
    std::size_t lastFitting = 0, firstFilled = 0;
    for (std::size_t index = 0; index < probes.size(); ++index) {
        if (probes[index].isEmpty)
            continue;
        if (filled.empty())
            firstFilled = index;
        filled.push_back(workbook.sheets[index]);
        if (probes[index].fits) {
            fitting.push_back(workbook.sheets[index]);
            lastFitting = index;
        }
    }
    if (fitting.size() == 1)
        return lastFitting;
    if (fitting.size() > 1)
        return failure(ErrorCode::Refused, reason("sheet_ambiguous", quotedNames(fitting)));
    if (filled.empty())
        return failure(ErrorCode::Refused, reason("sheets_empty"));
    if (filled.size() == 1 && hasProfile)
        return firstFilled; // its reader names the missing columns
    const Reason cause = reason("in_sheet", filled.front(), *probes[firstFilled].error);
    return failure(ErrorCode::Refused,
                   filled.size() == 1 ? cause : reason("sheets_unreadable", quotedNames(filled), cause));
}

// Whether a shipped profile of schema 27 recognized such a file. If none did, a custom profile reads it as before.
bool wasRecognizedBefore(std::string_view head, bool isSheet)
{
    return std::ranges::any_of(schema27Profiles(),
                               [&](const Profile& profile) { return fitOf(head, profile, isSheet).isAsWritten; });
}

} // namespace

Result<const Profile*> chooseProfile(std::string_view head, const ReadingOptions& options, bool isSheet)
{
    if (options.profile)
        return options.profile;
    auto shipped = sniff(head, shippedProfiles(), isSheet);
    if (options.written.empty() || (shipped && (*shipped)->format != FileFormat::Csv))
        return shipped;
    auto own = sniff(head, options.written, isSheet);
    if (!own)
        return !shipped && own.error().code == ErrorCode::InvalidArgument ? own : shipped;
    if (!shipped)
        return own;
    const TableFit usual = fitOf(head, **shipped, isSheet), mapped = fitOf(head, **own, isSheet);
    if (((*own)->hasIgnoreList || mapped.isAsWritten) && !wasRecognizedBefore(head, isSheet))
        return own;
    // A mapping that was made for this source takes over where the shipped profile falls short.
    const bool isBetter = (*own)->hasIgnoreList && mapped.knowsAllColumns
                          && (!usual.knowsAllColumns || mapped.rejected < usual.rejected
                              || mapped.questions < usual.questions);
    return isBetter ? own : shipped;
}

Result<SheetChoice> chooseSheet(const OpenContainer& workbook, const ReadingOptions& options)
{
    const std::string& named = options.sheet.empty() && options.profile ? options.profile->sheet : options.sheet;
    std::vector<SheetProbe> probes;
    for (std::size_t index = 0; index < workbook.sheets.size(); ++index)
        probes.push_back(probeSheet(workbook, index, options, named.empty()));
    const auto chosen = named.empty() ? onlyFittingSheet(workbook, probes, options.profile != nullptr)
                                      : findSheet(workbook, named);
    if (!chosen)
        return chosen.error();
    SheetChoice choice{.index = *chosen, .others = {}};
    for (std::size_t index = 0; index < probes.size(); ++index)
        if (index != *chosen && !probes[index].isEmpty)
            choice.others.push_back(workbook.sheets[index]);
    return choice;
}

} // namespace tekil::reconciliation
