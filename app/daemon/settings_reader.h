// Reads each setting from its flag, else from its variable, else from the configuration file.
#pragma once

#include "app/daemon/settings.h"

#include <CLI/CLI.hpp>

#include <map>

namespace tekil::daemon {

class SettingsReader {
public:
    // Adds --config and the global flags to the program.
    SettingsReader(CLI::App& program, Settings& settings);

    // The command takes the settings of this scope.
    void addFlags(CLI::App& command, Setting::Scope scope);
    // After parsing: stores the settings of the chosen command. InvalidArgument names the flag, variable or key.
    Result<void> read() const;

private:
    struct Flag {
        const Setting* setting;
        const CLI::App* command;
        const CLI::Option* option;
    };
    struct Given {
        std::string text, origin;
    };
    using Source = std::map<std::string, Given>; // by key

    Source readFlags() const;
    Source readVariables() const;
    Result<Source> readFile() const;

    const std::vector<Setting> m_table;
    const CLI::Option* m_config;
    std::vector<Flag> m_flags;
};

} // namespace tekil::daemon
