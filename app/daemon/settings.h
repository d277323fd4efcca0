// The table of tekild's settings. The key admin_listen is also the flag --admin-listen and the variable
// TEKIL_ADMIN_LISTEN.
#pragma once

#include "app/daemon/commands.h"
#include "core/base/log.h"

#include <functional>

namespace tekil::daemon {

struct Settings {
    TargetOptions target;
    RunOptions run;
    bool json = false;
    bool logJson = false;
    logging::Level logLevel = logging::Level::Info;
};

struct Setting {
    enum class Scope : std::uint8_t { Global, Run, Delivery }; // Delivery: run and admin notify test
    enum class Type : std::uint8_t { Text, Number, Switch, List };
    struct Value {
        Type type;
        std::string shape; // for --help, with the default: "DURATION=30s"
        std::function<Result<void>(const std::string&)> store; // a list is separated by commas
    };

    std::string key;
    Scope scope;
    Value value;
    std::string help;

    std::string flag() const;
    std::string variable() const;
    bool namesDatabase() const { return key == "dsn" || key == "workspace"; }
};

// The rows store into `settings`, which must outlive them.
std::vector<Setting> settingsTable(Settings& settings);

} // namespace tekil::daemon
