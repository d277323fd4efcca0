#include "tests/support/templates.h"

#include "tests/support/paths.h"
#include "tests/support/postgres_server.h"

#include <fcntl.h>
#include <signal.h>
#include <sys/file.h>
#include <unistd.h>

#include <fstream>

namespace tekil::test {

namespace fs = std::filesystem;
using namespace postgres;

namespace {

// Where templates are kept: in the build's directory, unless the server's account cannot enter it.
fs::path templatesDirectory()
{
    fs::path base = fs::path(buildDirectory()) / "test-clusters";
    fs::create_directories(base);
    giveToOwner(base);
    if (runToEnd({"/usr/bin/test", "-x", base.string()}, asOwner()).exitCode == 0)
        return base;
    base = "/var/tmp/tekil-test-clusters-" + std::to_string(geteuid());
    fs::create_directories(base);
    giveToOwner(base);
    return base;
}

std::string templateMaker()
{
    return buildDirectory() + "/tests/make_test_template";
}

void makeCluster(const fs::path& data)
{
    mustRun({postgresProgram("initdb"), "-D", data.string(), "-U", "postgres", "--encoding=UTF8", "--locale=C.UTF-8",
             "--auth=trust", "--no-sync", "--no-instructions"});
    std::ofstream(data / "postgresql.conf", std::ios::app)
        << "fsync = off\nfull_page_writes = off\nlisten_addresses = ''\nport = 5432\nshared_buffers = 64MB\n"
           "max_connections = 100\nmin_wal_size = 32MB\nautovacuum = on\nlog_min_messages = warning\n"
           "log_statement = none\nlc_messages = 'C'\ntimezone = 'UTC'\njit = off\nwal_init_zero = off\n";
    const std::unique_ptr<Process> server = startServer(data, data.parent_path());
    mustRun({templateMaker(), "database", data.parent_path(), kTemplateDatabase}, asSelf());
    stopServer(*server, SIGINT);
}

void makeWorkspace(const fs::path& directory)
{
    mustRun({templateMaker(), "workspace", directory}, asSelf());
    // These save processor time in short-lived servers, and change no result.
    std::ofstream(directory / "data/postgresql.auto.conf", std::ios::app)
        << "shared_preload_libraries = plpgsql\nshared_buffers = 32MB\nwal_compression = off\nwal_init_zero = off\njit "
           "= off\n";
    mustRun({postgresProgram("pg_resetwal"), "--wal-segsize=1", directory / "data"}); // 1 MB to copy instead of 32
}

// Copies this build's template of one kind, which the first program to need it makes. Another one may replace it at any
// time, so the lock is held until the copy is done.
void copyTemplate(const std::string& kind, void (*make)(const fs::path&), const fs::path& to)
{
    const fs::path base = templatesDirectory();
    const auto built = fs::last_write_time(templateMaker()).time_since_epoch().count();
    const std::size_t version = std::hash<std::string>()(postgresProgram("initdb") + std::to_string(built));
    const fs::path target = base / (kind + "-" + std::to_string(version));
    const int lock = open((base / (kind + ".lock")).c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    if (lock < 0 || flock(lock, LOCK_EX) != 0)
        die("cannot lock " + base.string());
    if (!fs::exists(target)) {
        for (const fs::directory_entry& old : fs::directory_iterator(base))
            if (old.path().filename().string().starts_with(kind + "-"))
                fs::remove_all(old.path());
        const fs::path work = makeTemporary();
        make(work / kind);
        mustRun({"/bin/cp", "-a", work / kind, target.string() + ".new"});
        fs::rename(target.string() + ".new", target);
        fs::remove_all(work);
    }
    mustRun({"/bin/cp", "-a", "--reflink=auto", target, to}, asSelf());
    close(lock);
}

} // namespace

void copyEmptyCluster(const std::string& to)
{
    copyTemplate("cluster", makeCluster, to);
}

void copyEmptyWorkspace(const std::string& to)
{
    copyTemplate("workspace", makeWorkspace, to);
}

} // namespace tekil::test
