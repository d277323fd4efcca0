#include "core/reconciliation/readers/common/sniff.h"

#include "core/reconciliation/readers/common/folded_text.h"
#include "core/reconciliation/readers/common/reasons.h"
#include "core/reconciliation/readers/common/table_fit.h"
#include "core/reconciliation/readers/common/text_lines.h"
#include "core/reconciliation/readers/csv_columns.h"

#include <algorithm>
#include <tuple>

namespace tekil::reconciliation {

namespace {

const Profile* ofFormat(FileFormat format, std::span<const Profile> profiles)
{
    for (const Profile& profile : profiles)
        if (profile.format == format)
            return &profile;
    return nullptr;
}

// The line begins with one of these, after the head's first line or at its beginning.
bool hasLine(std::string_view head, std::string_view begin)
{
    if (head.starts_with(begin))
        return true;
    for (const char* end : {"\n", "\r", "@@"})
        if (head.find(end + std::string(begin)) != std::string_view::npos)
            return true;
    return false;
}

bool isSwift(std::string_view head)
{
    int tags = 0;
    for (const std::string_view tag :
         {":20:", ":25:", ":28C:", ":28:", ":60F:", ":60M:", ":61:", ":62F:", ":62M:", ":34F:", ":13D:", ":86:"})
        tags += hasLine(head, tag) ? 1 : 0;
    return tags > 0;
}

// MT942 has a floor limit or a creation time; an MT940 may have the time too, but it has balances.
bool isInterim(std::string_view head)
{
    return hasLine(head, ":34F:") || (hasLine(head, ":13D:") && !hasLine(head, ":60F:") && !hasLine(head, ":60M:"));
}

struct Candidate {
    const Profile* profile = nullptr;
    TableFit fit;

    // Of two that know as many columns, the one that demands more of them was made for fewer sources.
    auto byHeader() const { return std::tuple(fit.matched, profile->required.size()); }
    // Sources may share a header and differ in their words, so the first rows count too.
    auto byRows() const { return std::tuple(fit.lines > 0, fit.matched, -fit.rejected, profile->required.size()); }
};

Error noProfile(const std::vector<Candidate>& misses)
{
    const Candidate* closest = nullptr;
    for (const Candidate& miss : misses)
        if (miss.fit.matched > static_cast<int>(miss.fit.missing.size())
            && (!closest || miss.fit.matched > closest->fit.matched))
            closest = &miss;
    if (closest)
        return refusedAt(1, reason("profile_nearly_detected", closest->profile->name,
                                   namesOf(*closest->profile, closest->fit.missing)));
    if (!misses.empty() && std::ranges::all_of(misses, [](const Candidate& c) { return !c.fit.encodingError.empty(); }))
        return refusedAt(1, reason("profile_not_detected_encoding", misses.front().fit.encodingError));
    return refusedAt(1, reason("profile_not_detected"));
}

Result<const Profile*> sniffTable(std::string_view head, std::span<const Profile> profiles, bool isSheet)
{
    std::vector<Candidate> fits, misses;
    for (const Profile& profile : profiles) {
        if (profile.format != FileFormat::Csv)
            continue;
        TableFit fit = fitOf(head, profile, isSheet);
        (fit.hasHeader ? fits : misses).push_back({&profile, std::move(fit)});
    }
    if (fits.empty())
        return noProfile(misses);
    if (std::ranges::any_of(fits, [](const Candidate& c) { return c.fit.hasOwnSeparator; }))
        std::erase_if(fits, [](const Candidate& c) { return !c.fit.hasOwnSeparator; });
    // The header alone decides between a statement and a provider's report: a statement's profile reads any row.
    const bool isStatement = std::ranges::max(fits, {}, &Candidate::byHeader).profile->kind == ReportKind::Statement;
    std::erase_if(fits, [&](const Candidate& c) { return (c.profile->kind == ReportKind::Statement) != isStatement; });
    std::ranges::sort(fits, std::ranges::greater(), &Candidate::byRows);
    if (fits.size() > 1 && fits[0].byRows() == fits[1].byRows()) {
        Error error = refusedAt(1, reason("profile_ambiguous", fits[0].profile->name, fits[1].profile->name));
        error.code = ErrorCode::InvalidArgument;
        return error;
    }
    return fits.front().profile;
}

} // namespace

Result<const Profile*> sniff(std::string_view head, std::span<const Profile> profiles, bool isSheet)
{
    if (isSheet)
        return sniffTable(head, profiles, true);
    const auto found = [&](FileFormat format) -> Result<const Profile*> {
        const Profile* profile = ofFormat(format, profiles);
        if (!profile)
            return refusedAt(1, reason("profile_missing_for_format", nameOf(format)));
        return profile;
    };
    std::string_view text = head;
    if (text.starts_with("\xEF\xBB\xBF"))
        text.remove_prefix(3);
    const bool isUtf16 = text.starts_with("\xFF\xFE") || text.starts_with("\xFE\xFF");
    const std::string_view begin = trimmed(text.substr(isUtf16 ? 2 : 0, 64));
    if (begin.starts_with("<") || (isUtf16 && begin.substr(0, 2).find('<') != std::string_view::npos))
        return found(FileFormat::Camt);
    if (begin.starts_with("01,") || (begin.size() > 2 && begin[2] == ',' && hasLine(head, "01,")))
        return found(FileFormat::Bai2);
    if (isSwift(text))
        return found(isInterim(text) ? FileFormat::Mt942 : FileFormat::Mt940);
    return sniffTable(head, profiles, false);
}

} // namespace tekil::reconciliation
