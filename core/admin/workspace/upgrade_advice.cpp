#include "core/admin/workspace/upgrade_advice.h"

#include <unistd.h>

namespace tekil::workspace {

namespace {

std::string shellWord(const std::filesystem::path& path)
{
    constexpr std::string_view kPlain = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789/._-";
    const std::string& text = path.native();
    if (text.find_first_not_of(kPlain) == std::string::npos)
        return text;
    std::string quoted = "'";
    for (const char c : text)
        quoted += c == '\'' ? std::string("'\\''") : std::string(1, c);
    return quoted + "'";
}

} // namespace

std::string upgradeAdvice(const std::filesystem::path& workspace, int from, int to)
{
    std::error_code ignored;
    const auto prefix = std::filesystem::read_symlink("/proc/self/exe", ignored).parent_path().parent_path();
    const auto installer = prefix / "share/tekil-server/install-postgres";
    const bool hasServerPackage = std::filesystem::exists(installer, ignored);
    return "Your data is unchanged. To upgrade it to PostgreSQL " + std::to_string(to) + ", "
           + (hasServerPackage ? "" : "install the package tekil-server and ")
           + "run: " + (geteuid() == 0 ? "" : "sudo ") + shellWord(installer) + " " + std::to_string(from) + " && "
           + shellWord(prefix / "bin/tekild") + " workspace upgrade --workspace " + shellWord(workspace);
}

} // namespace tekil::workspace
