// The profiles that are embedded in the programs, and lookup by name.
#include "core/base/check.h"
#include "core/reconciliation/readers/common/profile.h"
#include "core/reconciliation/readers/common/reasons.h"
#include "schema27_profiles.h"
#include "settlement_profiles.h"

#include <cstdio>
#include <fstream>
#include <sstream>

namespace tekil::reconciliation {

namespace {

template <class Texts>
std::vector<Profile> readAll(const Texts& texts, bool asReleased)
{
    std::vector<Profile> out;
    for (const auto& [name, text] : texts) {
        auto profile = readProfile(std::string(text), std::string(name));
        if (!profile)
            std::fprintf(stderr, "%s\n", profile.error().detail.c_str());
        TEKIL_CHECK(profile.ok());
        profile->asReleased = asReleased;
        out.push_back(std::move(*profile));
    }
    return out;
}

} // namespace

const std::vector<Profile>& shippedProfiles()
{
    static const std::vector<Profile> profiles = readAll(resources::settlementProfiles, false);
    return profiles;
}

const std::vector<Profile>& schema27Profiles()
{
    static const std::vector<Profile> profiles = readAll(resources::schema27Profiles, true);
    return profiles;
}

const Profile* shippedProfile(std::string_view name)
{
    for (const Profile& profile : shippedProfiles())
        if (profile.name == name)
            return &profile;
    return nullptr;
}

std::vector<std::pair<std::string_view, std::string_view>> shippedTexts()
{
    std::vector<std::pair<std::string_view, std::string_view>> out;
    for (const auto& [name, text] : resources::settlementProfiles)
        out.emplace_back(name, text);
    return out;
}

Result<Profile> profileNamed(const std::string& name)
{
    if (const Profile* shipped = shippedProfile(name))
        return *shipped;
    if (!name.ends_with(".toml")) {
        std::string known;
        for (const Profile& profile : shippedProfiles())
            known += (known.empty() ? "" : ", ") + profile.name;
        return failure(ErrorCode::InvalidArgument, reason("profile_not_found", name, known));
    }
    std::ifstream file(name, std::ios::binary);
    std::ostringstream text;
    text << file.rdbuf();
    if (!file)
        return failure(ErrorCode::InvalidArgument, reason("profile_unreadable", name));
    return readProfile(text.str(), name);
}

} // namespace tekil::reconciliation
