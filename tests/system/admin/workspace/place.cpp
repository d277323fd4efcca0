#include "tests/system/admin/workspace/place.h"

namespace tekil::test {

std::string tekildForAnyUser()
{
    static const QTemporaryDir kDirectory;
    const std::filesystem::path copy = kDirectory.filePath(QStringLiteral("tekild")).toStdString();
    std::filesystem::copy_file(buildDirectory() + "/bin/tekild", copy, std::filesystem::copy_options::skip_existing);
    for (const std::filesystem::path& path : {copy.parent_path(), copy})
        std::filesystem::permissions(path, std::filesystem::perms(0755));
    return copy;
}

bool has(const std::string& text, const std::string& part)
{
    if (text.find(part) != std::string::npos)
        return true;
    qWarning("\"%s\" does not contain \"%s\"", text.c_str(), part.c_str());
    return false;
}

bool isOneLine(const std::string& errors)
{
    const bool holds = errors.starts_with("tekild: ") && std::count(errors.begin(), errors.end(), '\n') == 1;
    if (!holds)
        qWarning("not one clear line: %s", errors.c_str());
    return holds;
}

std::map<std::string, std::string> treeOf(const std::filesystem::path& directory)
{
    std::map<std::string, std::string> tree;
    for (const auto& entry : std::filesystem::recursive_directory_iterator(directory)) {
        struct stat about{};
        if (lstat(entry.path().c_str(), &about) != 0)
            continue;
        tree[entry.path().string()] = std::to_string(about.st_mode) + " " + std::to_string(about.st_uid) + " "
                                      + (entry.is_regular_file() ? contentOf(entry.path()) : "");
    }
    return tree;
}

int numberIn(const std::string& json, const std::string& member)
{
    const std::size_t at = json.find("\"" + member + "\":");
    return at == std::string::npos ? -1 : std::atoi(json.c_str() + at + member.size() + 3);
}

Place::~Place()
{
    for (const std::string& workspace : m_used)
        tekild({"workspace", "stop", "--workspace", workspace});
}

Ended Place::tekild(Texts arguments, std::string* errors, ProcessOptions options) const
{
    const std::filesystem::path log = root / ("stderr-" + freshKey());
    std::ofstream(log).close();
    chmod(log.c_str(), 0666);
    arguments.insert(arguments.begin(), options.user.empty() ? buildDirectory() + "/bin/tekild" : tekildForAnyUser());
    options.errorFile = log.string();
    Ended ended = runToEnd(arguments, options);
    if (errors != nullptr)
        *errors = contentOf(log);
    std::filesystem::remove(log);
    return ended;
}

std::unique_ptr<Engine> Place::start(const std::filesystem::path& workspace, std::string* why)
{
    m_used.push_back(workspace.string());
    m_log = root / ("run-" + freshKey() + ".log");
    return Engine::start(
        {"--workspace", workspace.string(), "--listen", "127.0.0.1:0", "--admin-listen", "127.0.0.1:0"}, {}, m_log,
        why);
}

std::unique_ptr<Engine> Place::startCopy(const std::filesystem::path& workspace)
{
    copyEmptyWorkspace(workspace);
    return start(workspace);
}

std::string Place::refusal(const std::filesystem::path& workspace, const ProcessOptions& options) const
{
    std::string errors;
    const Ended ended = tekild(
        {"run", "--workspace", workspace.string(), "--listen", "127.0.0.1:0", "--admin-listen", "127.0.0.1:0"}, &errors,
        options);
    return ended.exitCode == 1 && ended.output.empty()
               ? errors
               : "exit code " + std::to_string(ended.exitCode) + ": " + errors + ended.output;
}

std::string Place::status(const std::filesystem::path& workspace) const
{
    return tekild({"workspace", "status", "--json", "--workspace", workspace.string()}).output;
}

std::string ownerDsn(std::string dsn)
{
    const std::string engine = "user=tekil_engine";
    return dsn.replace(dsn.find(engine), engine.size(), "user=tekil_owner");
}

std::string asOwner(const std::string& engineDsn, const std::string& sql)
{
    std::string output = runToEnd({"psql", ownerDsn(engineDsn), "-qAtc", sql}).output;
    return output.substr(0, output.find('\n'));
}

} // namespace tekil::test
