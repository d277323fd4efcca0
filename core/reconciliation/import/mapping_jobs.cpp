#include "core/reconciliation/import/mapping_jobs.h"

#include "core/base/json.h"
#include "core/reconciliation/import/profile_store.h"
#include "core/reconciliation/readers/common/file_reading.h"
#include "core/reconciliation/readers/common/reasons.h"
#include "core/reconciliation/readers/common/storable.h"
#include "core/reconciliation/readers/survey/survey.h"
#include "sql_queries.h"

namespace tekil::reconciliation {

namespace {

Result<std::string> textOf(db::Connection& connection, const Profile& profile)
{
    for (const auto& [name, text] : shippedTexts())
        if (profile.version == 0 && name == profile.name)
            return std::string(text);
    const auto rows = connection.run(sql::settlement::profileText, db::Params().add(profile.name).add(profile.version),
                                     db::Mode::Reads);
    if (!rows)
        return rows.error();
    return std::string(rows->count() > 0 ? rows->text(0, 0) : "");
}

} // namespace

Result<std::string> runSurvey(db::Connection& connection, const MappingJob& job, int headerRow,
                              const std::string& profile)
{
    auto profiles = writtenProfiles(connection);
    if (!profiles)
        return profiles.error();
    profiles->insert(profiles->end(), shippedProfiles().begin(), shippedProfiles().end());
    const auto survey = surveyFile(job.fd, {job.sheet, headerRow, *profiles, profile, job.goesOn});
    if (!survey)
        return survey.error();
    if (!survey->base)
        return surveyJson(*survey);
    const auto text = textOf(connection, *survey->base);
    if (!text)
        return text.error();
    return surveyJson(*survey, *text);
}

Result<std::string> previewDraft(const MappingJob& job, const std::string& draft)
{
    const auto profile = readProfile(draft, "draft");
    if (!profile)
        return profile.error();
    ReadingOptions options;
    options.profile = &*profile;
    options.sheet = job.sheet;
    options.firstLines = 0;
    options.firstRejects = 1;
    options.goesOn = [&job](std::int64_t bytes, std::optional<std::int64_t>) { return job.goesOn(bytes); };
    const auto report = readFile(job.fd, options);
    if (!report)
        return report.error();
    std::string json = reportJson(*report);
    if (const auto sound = acceptable(*report); !sound)
        json.insert(json.size() - 1, ",\"problem\":" + quoteJson(storable(sound.error().detail))
                                         + ",\"reason\":" + reasonJson(reasonOf(sound.error())).value_or("null"));
    return json;
}

std::optional<std::string> sheetsJson(int fd)
{
    const auto container = openContainer(fd);
    if (!container || container->sheets.empty())
        return std::nullopt;
    std::string names;
    for (const std::string& name : container->sheets)
        names += (names.empty() ? "" : ",") + quoteJson(storable(name));
    return JsonWriter().raw("sheets", "[" + names + "]").take();
}

} // namespace tekil::reconciliation
