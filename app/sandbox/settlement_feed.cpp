#include "app/sandbox/settlement_feed.h"

#include "core/admin/setup/changes.h"
#include "core/base/clock.h"
#include "core/reconciliation/import/profile_store.h"

#include <fstream>

namespace tekil::sandbox {

namespace {

constexpr std::int64_t kFirstPeriodUs = 86'400'000'000;

// The draft is outside the watched folder, so the engine never sees a partial file.
Result<void> writeAtomically(const std::filesystem::path& draft, const std::filesystem::path& file,
                             const std::string& text)
{
    std::ofstream out(draft, std::ios::binary);
    out << text;
    out.close();
    std::error_code failed;
    if (out)
        std::filesystem::rename(draft, file, failed);
    if (!out || failed)
        return Error{ErrorCode::IoFailed, "cannot write " + file.string()};
    return {};
}

} // namespace

SettlementFeed::SettlementFeed(const Bank& bank, std::filesystem::path folder)
    : m_bank(&bank), m_folder(std::move(folder)), m_cursorFile(m_folder.string() + ".cursor")
{
    if (!(std::ifstream(m_cursorFile) >> m_fromUs))
        m_fromUs = wallClockUs() - kFirstPeriodUs;
}

Result<SettlementFeed> SettlementFeed::open(db::Connection& owner, const Bank& bank, const std::string& provider,
                                            const std::filesystem::path& directory)
{
    const std::filesystem::path folder = std::filesystem::absolute(directory / provider);
    std::error_code failed;
    std::filesystem::create_directories(folder, failed);
    if (failed)
        return Error{ErrorCode::IoFailed, "cannot create " + folder.string() + ": " + failed.message()};
    if (const auto listed = reconciliation::tellShippedProfiles(owner); !listed)
        return listed.error();
    JsonWriter fields;
    fields.member("change", "set").member("profile", "tekil-bank").member("folder", folder.string());
    const setup::Change change{
        .kind = "change_provider", .name = provider, .fields = fields.take(), .auditName = "provider.settlement"};
    if (const auto set = setup::applyOrFail(owner, change, "demo"); !set)
        return set.error();
    return SettlementFeed(bank, folder);
}

Result<void> SettlementFeed::skipTo(const std::filesystem::path& directory, const std::string& provider,
                                    std::int64_t fromUs)
{
    std::error_code ignored; // writing reports it
    std::filesystem::create_directories(directory, ignored);
    return writeAtomically(directory / (provider + ".draft"), directory / (provider + ".cursor"),
                           std::to_string(fromUs));
}

std::string SettlementFeed::fileName(const std::string& provider, std::int64_t untilUs)
{
    std::string stamp = rfc3339(untilUs);
    stamp.resize(stamp.find('.'));
    std::erase(stamp, ':');
    return provider + "-" + stamp + ".csv";
}

Result<void> SettlementFeed::deliver(std::int64_t untilUs)
{
    if (untilUs <= m_fromUs)
        return {};
    const auto csv = m_bank->settlementFile(m_fromUs, untilUs);
    if (!csv)
        return csv.error();
    const std::filesystem::path draft = m_folder.string() + ".draft";
    if (auto written = writeAtomically(draft, m_folder / fileName(m_folder.filename().string(), untilUs), *csv);
        !written)
        return written;
    m_fromUs = untilUs;
    return writeAtomically(draft, m_cursorFile, std::to_string(untilUs));
}

} // namespace tekil::sandbox
