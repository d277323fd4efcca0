// tekil-bank: the simulated provider as a program of its own.
#include "app/sandbox/bank.h"
#include "core/base/json.h"
#include "core/http/loop.h"

#include <CLI/CLI.hpp>
#include <spdlog/sinks/stdout_color_sinks.h>
#include <spdlog/spdlog.h>

#include <csignal>
#include <cstdio>
#include <fstream>
#include <iostream>
#include <sstream>

namespace {

using tekil::sandbox::Bank;
using tekil::sandbox::BankOptions;

constexpr int kFailed = 1;
constexpr int kUsage = 2;
constexpr std::chrono::seconds kDrain{5};

int run(BankOptions options, const std::string& scriptFile)
{
    if (!scriptFile.empty()) {
        std::ifstream file(scriptFile, std::ios::binary);
        std::ostringstream text;
        text << file.rdbuf();
        if (!file) {
            spdlog::error("the script {} cannot be read", scriptFile);
            return kFailed;
        }
        options.script = text.str();
    }
    // Blocked before the loop's threads are made, so that only this one takes them.
    sigset_t ending;
    sigemptyset(&ending);
    sigaddset(&ending, SIGTERM);
    sigaddset(&ending, SIGINT);
    pthread_sigmask(SIG_BLOCK, &ending, nullptr);

    tekil::http::Loop loop({"bank", 1, 0});
    const auto bank = Bank::start(loop, options);
    if (!bank) {
        spdlog::error("{}", bank.error().detail);
        return bank.error().code == tekil::ErrorCode::InvalidArgument ? kUsage : kFailed;
    }
    std::cout << tekil::JsonWriter().raw("ready", "true").member("http", (*bank)->url()).take() << '\n' << std::flush;
    int signal = 0;
    sigwait(&ending, &signal);
    spdlog::info("stopping on signal {}", signal);
    (*bank)->drain(kDrain);
    return 0;
}

} // namespace

int main(int argc, char** argv)
{
    spdlog::set_default_logger(spdlog::stderr_color_mt("tekil-bank"));
    CLI::App app("A simulated payment provider over HTTP, scriptable, for demos and tests.", "tekil-bank");
    BankOptions options;
    std::string script;
    app.add_option("--listen", options.listen, "Address and port; port 0 picks a free one")->capture_default_str();
    app.add_option("--script", script, "The faults to simulate, as JSON (see app/bank/README.md)");
    app.add_option("--books", options.books, "A file that keeps its records across restarts");
    constexpr int kYearSeconds = 365 * 86'400;
    const auto addLifetime = [&app](const char* name, std::chrono::milliseconds& lifetime, const char* help) {
        app.add_option_function<int>(
               name, [&lifetime](int seconds) { lifetime = std::chrono::seconds(seconds); }, help)
            ->check(CLI::Range(1, kYearSeconds));
    };
    addLifetime("--page-lifetime", options.pageLifetime, "Seconds until a payment page expires (default 30 minutes)");
    addLifetime("--hold-lifetime", options.holdLifetime, "Seconds until an authorization expires (default 7 days)");
    try {
        app.parse(argc, argv);
    } catch (const CLI::ParseError& error) {
        return app.exit(error) == 0 ? 0 : kUsage;
    }
    return run(std::move(options), script);
}
