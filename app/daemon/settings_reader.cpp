#include "app/daemon/settings_reader.h"

#include <toml++/toml.h>

#include <algorithm>
#include <cstdlib>

namespace tekil::daemon {

namespace {

Error invalidValue(const std::string& origin, const std::string& advice)
{
    return {ErrorCode::InvalidArgument, origin + " has an invalid value: " + advice};
}

// The value as a flag would give it.
Result<std::string> tomlText(const toml::node& node, Setting::Type type, const std::string& origin)
{
    switch (type) {
    case Setting::Type::Text:
        if (const auto text = node.value_exact<std::string>())
            return *text;
        return invalidValue(origin, "use a string in quotes");
    case Setting::Type::Number:
        if (const auto number = node.value_exact<std::int64_t>())
            return std::to_string(*number);
        return invalidValue(origin, "use a whole number without quotes");
    case Setting::Type::Switch:
        if (const auto isOn = node.value_exact<bool>())
            return std::string(*isOn ? "true" : "false");
        return invalidValue(origin, "use true or false without quotes");
    case Setting::Type::List: break;
    }
    const toml::array* array = node.as_array();
    if (array == nullptr)
        return invalidValue(origin, "use an array of strings");
    std::vector<std::string> items;
    for (const toml::node& item : *array)
        if (items.emplace_back(item.value_exact<std::string>().value_or("")).empty())
            return invalidValue(origin, "use an array of strings that are not empty");
    return CLI::detail::join(items);
}

} // namespace

SettingsReader::SettingsReader(CLI::App& program, Settings& settings)
    : m_table(settingsTable(settings)),
      m_config(program.add_option("--config")
                   ->description("A TOML file of settings; flags override variables, which override it [TEKIL_CONFIG]")
                   ->type_name("FILE"))
{
    addFlags(program, Setting::Scope::Global);
}

void SettingsReader::addFlags(CLI::App& command, Setting::Scope scope)
{
    for (const Setting& setting : m_table) {
        if (setting.scope != scope)
            continue;
        CLI::Option* option = setting.value.type == Setting::Type::Switch
                                  ? command.add_flag(setting.flag())
                                  : command.add_option(setting.flag())->type_name(setting.value.shape);
        option->description(setting.help + " [" + setting.variable() + "]");
        if (setting.value.type == Setting::Type::List)
            option->expected(1, -1)->allow_extra_args();
        m_flags.push_back({&setting, &command, option});
    }
}

SettingsReader::Source SettingsReader::readFlags() const
{
    Source source;
    for (const auto& [setting, command, option] : m_flags) {
        if (option->count() == 0)
            continue;
        const bool isList = setting->value.type == Setting::Type::List;
        source[setting->key] = {isList ? CLI::detail::join(option->results()) : option->results().back(),
                                setting->flag()};
    }
    return source;
}

// An empty variable counts as unset, unless that would select another database.
SettingsReader::Source SettingsReader::readVariables() const
{
    Source source;
    for (const Setting& setting : m_table) {
        const char* const text = std::getenv(setting.variable().c_str());
        if (text != nullptr && (*text != '\0' || setting.namesDatabase()))
            source[setting.key] = {text, setting.variable()};
    }
    return source;
}

Result<SettingsReader::Source> SettingsReader::readFile() const
{
    const char* const variable = std::getenv("TEKIL_CONFIG");
    const char* const named = m_config->count() > 0 ? m_config->results().back().c_str() : variable;
    if (named == nullptr)
        return Source();
    const std::string file = named;
    if (const std::string problem = file.empty() ? "it is empty" : CLI::ExistingFile(file); !problem.empty())
        return invalidValue(m_config->count() > 0 ? "--config" : "TEKIL_CONFIG", problem);
    toml::table table;
    try {
        table = toml::parse_file(file);
    } catch (const toml::parse_error& error) {
        return Error{ErrorCode::InvalidArgument, file + ": line " + std::to_string(error.source().begin.line) + ": "
                                                     + std::string(error.description())};
    }
    Source source;
    for (const auto& [key, node] : table) {
        const std::string name(key.str()), origin = file + ": \"" + name + "\"";
        const auto setting = std::ranges::find(m_table, name, &Setting::key);
        if (setting == m_table.end())
            return Error{ErrorCode::InvalidArgument, origin + " is not an option of tekild run"};
        const auto text = tomlText(node, setting->value.type, origin);
        if (!text)
            return text.error();
        source[name] = {*text, origin};
    }
    return source;
}

Result<void> SettingsReader::read() const
{
    const auto file = readFile();
    if (!file)
        return file.error();
    Source chosen;
    for (Source source : {readFlags(), readVariables(), *file}) {
        // The two are one choice: --workspace overrides TEKIL_DSN too.
        if (chosen.contains("dsn") || chosen.contains("workspace")) {
            source.erase("dsn");
            source.erase("workspace");
        }
        chosen.merge(source);
    }
    for (const auto& [setting, command, option] : m_flags) {
        const auto given = chosen.find(setting->key);
        if (given == chosen.end() || !command->parsed())
            continue;
        if (const auto stored = setting->value.store(given->second.text); !stored)
            return invalidValue(given->second.origin, stored.error().detail);
    }
    if (chosen.contains("dsn") && chosen.contains("workspace"))
        return Error{ErrorCode::InvalidArgument,
                     chosen["workspace"].origin + " and " + chosen["dsn"].origin + " exclude each other"};
    return {};
}

} // namespace tekil::daemon
