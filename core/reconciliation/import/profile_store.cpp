#include "core/reconciliation/import/profile_store.h"

#include "core/reconciliation/readers/common/reasons.h"
#include "core/reconciliation/readers/common/storable.h"
#include "sql_queries.h"

#include <algorithm>

namespace tekil::reconciliation {

namespace {

Result<Profile> readRow(const db::Rows& rows, int row)
{
    auto profile = readProfile(std::string(rows.text(row, 2)), std::string(rows.text(row, 0)));
    if (profile)
        profile->version = static_cast<int>(rows.int64(row, 1));
    return profile;
}

} // namespace

Result<Profile> findProfile(db::Connection& connection, const std::string& name)
{
    const auto rows = connection.run(sql::settlement::profileNamed, db::Params().add(name), db::Mode::Reads);
    if (!rows)
        return rows.error();
    return rows->count() == 0 ? profileNamed(name) : readRow(*rows, 0);
}

Result<std::vector<Profile>> writtenProfiles(db::Connection& connection)
{
    const auto rows = connection.run(sql::settlement::writtenProfiles, {}, db::Mode::Reads);
    if (!rows)
        return rows.error();
    std::vector<Profile> profiles;
    for (int row = 0; row < rows->count(); ++row)
        if (auto profile = readRow(*rows, row))
            profiles.push_back(*std::move(profile));
    return profiles;
}

Result<int> judgeProfiles(db::Connection& connection)
{
    const auto rows = connection.run(sql::settlement::uncheckedProfiles, {}, db::Mode::Reads);
    if (!rows)
        return rows.error();
    for (int row = 0; row < rows->count(); ++row) {
        const auto profile = readRow(*rows, row);
        db::Params params;
        params.add(rows->text(row, 0)).add(rows->int64(row, 1));
        params.add(profile ? std::optional(storable(profile->title)) : std::nullopt);
        params.add(profile ? std::nullopt : std::optional(storable(profile.error().detail)));
        params.add(profile ? std::nullopt : reasonJson(reasonOf(profile.error())));
        if (const auto judged = connection.run(sql::settlement::judgeProfile, params); !judged)
            return judged.error();
    }
    return rows->count();
}

Result<void> tellShippedProfiles(db::Connection& connection)
{
    std::vector<std::string_view> names, texts, titles;
    for (const auto& [name, text] : shippedTexts()) {
        names.push_back(name);
        texts.push_back(text);
        titles.push_back(shippedProfile(name)->title);
    }
    const auto told = connection.run(sql::settlement::tellShippedProfiles,
                                     db::Params().add(names).add(texts).add(titles));
    return told ? Result<void>() : told.error();
}

} // namespace tekil::reconciliation
