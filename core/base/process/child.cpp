#include "core/base/process/child.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <thread>
#include <utility>

namespace tekil::process {
namespace {

using Clock = std::chrono::steady_clock;

// Built before the fork, because another thread may hold the allocator's lock at that moment.
struct Prepared {
    explicit Prepared(const Launch& launch) : groups(launch.account ? groupsOf(*launch.account) : std::vector<gid_t>())
    {
        for (const std::string& argument : launch.command)
            argv.push_back(const_cast<char*>(argument.c_str()));
        for (const std::string& variable : launch.environment)
            envp.push_back(const_cast<char*>(variable.c_str()));
        for (char** variable = environ; launch.inheritsEnvironment && *variable != nullptr; ++variable)
            envp.push_back(*variable);
        argv.push_back(nullptr);
        envp.push_back(nullptr);
    }

    std::vector<gid_t> groups;
    std::vector<char*> argv, envp;
    pid_t parent = getpid();
};

bool redirect(const Launch& launch, int captured)
{
    int sources[] = {launch.inputFd >= 0 ? launch.inputFd : open("/dev/null", O_RDONLY),
                     launch.outputFd >= 0 ? launch.outputFd : captured,
                     launch.capturesErrors ? captured : STDERR_FILENO};
    if (!launch.errorFile.empty())
        sources[2] = open(launch.errorFile.c_str(), O_WRONLY | O_CREAT | O_APPEND, 0600);
    for (int& source : sources) // above the standard three first, so that none overwrites another
        source = fcntl(source, F_DUPFD, 3);
    return dup2(sources[0], 0) >= 0 && dup2(sources[1], 1) >= 0 && dup2(sources[2], 2) >= 0;
}

// Returns only on failure. Async-signal-safe calls only.
void execute(const Launch& launch, const Prepared& prepared, int captured)
{
    setsid(); // a terminal's Ctrl+C is for the parent, which stops its children in order
    sigset_t none;
    sigemptyset(&none);
    sigprocmask(SIG_SETMASK, &none, nullptr);
    for (const int number : {SIGPIPE, SIGINT, SIGTERM, SIGHUP, SIGCHLD, SIGUSR1, SIGUSR2})
        signal(number, SIG_DFL);
    if ((launch.account && !become(*launch.account, prepared.groups))
        || (!launch.directory.empty() && chdir(launch.directory.c_str()) != 0) || !redirect(launch, captured))
        return;
    prctl(PR_SET_PDEATHSIG, launch.deathSignal); // after the change of user, which clears it
    if (launch.fileMask)
        umask(*launch.fileMask);
    close_range(3, ~0U, 0);
    if (getppid() == prepared.parent)
        execvpe(prepared.argv.front(), prepared.argv.data(), prepared.envp.data());
}

} // namespace

Child::Child(const Launch& launch)
{
    const Prepared prepared(launch);
    if (int ends[2]; pipe2(ends, O_CLOEXEC) == 0) {
        m_pid = fork();
        if (m_pid == 0) {
            execute(launch, prepared, ends[1]);
            _exit(kCannotStart);
        }
        close(ends[1]);
        m_output = ends[0];
        fcntl(m_output, F_SETFL, O_NONBLOCK);
    }
    if (m_pid < 0) {
        m_buffer = "cannot start: " + std::generic_category().message(errno);
        m_exit = kCannotStart;
    }
}

Child::~Child()
{
    kill();
    if (m_output >= 0)
        close(m_output);
}

// False at the end of the output or at the deadline.
bool Child::fill(Clock::time_point until)
{
    for (;;) {
        char bytes[4096];
        const ssize_t count = read(m_output, bytes, sizeof bytes);
        if (count > 0) {
            m_buffer.append(bytes, static_cast<std::size_t>(count));
            return true;
        }
        m_outputEnded = count == 0 || (errno != EAGAIN && errno != EINTR);
        const auto leftMs = std::chrono::ceil<std::chrono::milliseconds>(until - Clock::now()).count();
        if (m_outputEnded || leftMs <= 0)
            return false;
        pollfd output{m_output, POLLIN, 0};
        poll(&output, 1, static_cast<int>(leftMs));
    }
}

std::optional<std::string> Child::readLine(std::chrono::milliseconds timeout)
{
    const auto until = Clock::now() + timeout;
    while (m_buffer.find('\n') == std::string::npos)
        if (!fill(until))
            return std::nullopt;
    std::string line = m_buffer.substr(0, m_buffer.find('\n'));
    m_buffer.erase(0, line.size() + 1);
    return line;
}

std::string Child::readAll(std::chrono::milliseconds timeout)
{
    const auto until = Clock::now() + timeout;
    while (fill(until)) {}
    return std::exchange(m_buffer, {});
}

void Child::send(int signal)
{
    if (!m_exit)
        ::kill(m_pid, signal);
}

void Child::kill()
{
    send(SIGKILL);
    wait();
}

std::optional<int> Child::wait(std::chrono::milliseconds timeout)
{
    const auto until = Clock::now() + timeout;
    while (!m_exit) {
        if (int status = 0; waitpid(m_pid, &status, WNOHANG) == m_pid)
            m_exit = WIFEXITED(status) ? WEXITSTATUS(status) : -WTERMSIG(status);
        else if (Clock::now() >= until)
            break;
        else
            std::this_thread::sleep_for(std::chrono::milliseconds(2));
    }
    return m_exit;
}

} // namespace tekil::process
