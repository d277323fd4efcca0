#include "tests/support/postgres_server.h"

#include "core/base/process/postgres_heap.h"
#include "tests/support/paths.h"
#include "tests/support/scratch.h"

#include <libpq-fe.h>
#include <pwd.h>
#include <signal.h>
#include <unistd.h>

#include <charconv>
#include <cstdio>
#include <cstdlib>
#include <thread>

namespace tekil::test::postgres {

namespace fs = std::filesystem;

namespace {

constexpr const char* kPrefix = "tekil-test-";

} // namespace

void die(const std::string& what)
{
    std::fprintf(stderr, "test cluster: %s\n", what.c_str());
    std::abort();
}

ProcessOptions asOwner()
{
    ProcessOptions options;
    options.user = "postgres";
    options.directory = "/";
    options.errorFile = "";
    return options;
}

ProcessOptions asSelf()
{
    ProcessOptions options;
    options.errorFile = "";
    return options;
}

std::string mustRun(const std::vector<std::string>& command, const ProcessOptions& options)
{
    const Ended end = runToEnd(command, options);
    if (end.exitCode != 0)
        die(command.front() + " failed (" + std::to_string(end.exitCode) + "): " + end.output);
    return end.output;
}

void giveToOwner(const fs::path& directory)
{
    if (geteuid() != 0)
        return;
    const passwd* const postgres = getpwnam("postgres");
    if (postgres == nullptr || chown(directory.c_str(), postgres->pw_uid, postgres->pw_gid) != 0)
        die("cannot give " + directory.string() + " to postgres");
}

std::unique_ptr<Process> startServer(const fs::path& data, const fs::path& socketDirectory)
{
    ProcessOptions options = asOwner();
    options.errorFile = (socketDirectory / "server.log").string();
    options.environment = {process::kPostgresHeap};
    // Tests open many short connections, and a preloaded PL/pgSQL makes each one cheaper.
    auto server = std::make_unique<Process>(std::vector<std::string>{postgresProgram("postgres"), "-D", data.string(),
                                                                     "-k", socketDirectory.string(), "-c",
                                                                     "shared_preload_libraries=plpgsql"},
                                            options);
    const std::string where = "host=" + socketDirectory.string() + " port=5432 dbname=postgres user=postgres";
    for (int i = 0; i < 3000; ++i) {
        if (PQping(where.c_str()) == PQPING_OK)
            return server;
        if (!server->isRunning())
            break;
        std::this_thread::sleep_for(std::chrono::milliseconds(10));
    }
    die("the server does not start:\n" + contentOf(options.errorFile));
}

void stopServer(Process& server, int signal)
{
    server.send(signal);
    server.wait();
}

fs::path makeTemporary()
{
    fs::path directory = makeScratchDirectory();
    fs::permissions(directory, fs::perms::owner_all); // its server trusts every login
    giveToOwner(directory);
    return directory;
}

void removeLeftovers()
{
    std::error_code ignored;
    for (const fs::directory_entry& entry : fs::directory_iterator(scratchDirectory(), ignored)) {
        const std::string name = entry.path().filename().string();
        if (!name.starts_with(kPrefix))
            continue;
        int pid = 0;
        const char* const begin = name.data() + std::string_view(kPrefix).size();
        std::from_chars(begin, name.data() + name.size(), pid);
        if (pid > 0 && ::kill(pid, 0) != 0 && errno == ESRCH)
            fs::remove_all(entry.path(), ignored);
    }
}

} // namespace tekil::test::postgres
