#include "app/daemon/settings.h"

#include "app/daemon/provider_access.h"
#include "core/base/conninfo_check.h"
#include "core/base/duration.h"
#include "core/engine/roles.h"
#include "core/payments/pipeline/step_workers.h"

#include <CLI/CLI.hpp>

#include <algorithm>
#include <charconv>

namespace tekil::daemon {

namespace {

using namespace std::chrono_literals;
using std::chrono::milliseconds;

constexpr std::size_t kLargestCount = 1'000'000;

Result<void> require(bool holds, const std::string& advice)
{
    return holds ? Result<void>() : Error{ErrorCode::InvalidArgument, advice};
}

Setting::Value textValue(std::string& target, const std::string& shape,
                         Result<void> (*check)(const std::string&) = nullptr)
{
    return {Setting::Type::Text, shape + (target.empty() ? "" : "=" + target),
            [&target, check](const std::string& text) {
                target = text;
                return check != nullptr ? check(text) : Result<void>();
            }};
}

Setting::Value switchValue(bool& target)
{
    return {Setting::Type::Switch, "", [&target](const std::string& text) {
                target = CLI::IsMember({"true", "1", "yes", "on"}, CLI::ignore_case)(text).empty();
                return require(target || CLI::IsMember({"false", "0", "no", "off"}, CLI::ignore_case)(text).empty(),
                               "use true or false");
            }};
}

Setting::Value countValue(std::size_t& target, std::size_t least, std::size_t most = kLargestCount)
{
    return {Setting::Type::Number, "N=" + std::to_string(target), [&target, least, most](const std::string& text) {
                const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), target);
                return require(error == std::errc() && end == text.data() + text.size() && target >= least
                                   && target <= most,
                               "use a whole number from " + std::to_string(least) + " to " + std::to_string(most));
            }};
}

Setting::Value durationValue(milliseconds& target, milliseconds least, milliseconds most, const char* advice)
{
    return {Setting::Type::Text, "DURATION=" + std::to_string(target.count()) + "ms",
            [&target, least, most, advice](const std::string& text) {
                const auto read = readDuration(text);
                target = read ? *read : 0ms;
                return require(target >= least && target <= most, advice);
            }};
}

Setting::Value listValue(std::vector<std::string>& target, const std::string& shape,
                         Result<void> (*check)(const std::string&))
{
    return {Setting::Type::List, shape, [&target, check](const std::string& text) {
                target = text.empty() ? std::vector<std::string>() : CLI::detail::split(text, ',');
                for (std::string& item : target)
                    if (auto checked = check(CLI::detail::trim(item)); !checked)
                        return checked;
                return Result<void>();
            }};
}

Setting::Value levelValue(logging::Level& target)
{
    return {Setting::Type::Text, "LEVEL=info", [&target](const std::string& text) {
                const auto level = logging::levelFromName(text);
                target = level.value_or(target);
                return require(level.has_value(), "use debug, info, warning, error or critical");
            }};
}

Setting::Value proxyValue(messages::Proxy& target)
{
    return {Setting::Type::Text, "URL", [&target](const std::string& text) -> Result<void> {
                const auto proxy = messages::Proxy::fromUrl(text);
                if (!proxy)
                    return proxy.error();
                target = *proxy;
                return {};
            }};
}

Setting::Value proxyLoginValue(messages::Proxy& target)
{
    return {Setting::Type::Text, "FILE", [&target](const std::string& file) -> Result<void> {
                const auto login = file.empty() ? target.login : readProxyLogin(file);
                if (!login)
                    return login.error();
                target.login = *login;
                return require(file.empty() || !target.url.empty(), "it needs --proxy");
            }};
}

Result<void> checkHost(const std::string& host)
{
    return require(!host.empty() && host.find_first_of("/*[ ") == std::string::npos
                       && std::ranges::count(host, ':') != 1,
                   "list host names or addresses, without ports, brackets, wildcards or ranges");
}

// After "--dsn=" or an unquoted empty variable, the parser takes the next option as the value.
Result<void> checkNotEmpty(const std::string& text)
{
    return require(!CLI::detail::trim_copy(text).empty() && !text.starts_with("--"), "it is empty");
}

Result<void> checkDsn(const std::string& text)
{
    const auto given = checkNotEmpty(text);
    return given ? checkConninfo(text) : given;
}

Result<void> checkWorkspace(const std::string& text)
{
    const bool isConninfo = text.find("://") != std::string::npos || text.starts_with("host=")
                            || text.starts_with("service=") || text.starts_with("dbname=") || text.starts_with("user=");
    const auto given = checkNotEmpty(text);
    return given ? require(!isConninfo, "it must be a directory; name a server with --dsn") : given;
}

Result<void> checkRole(const std::string& role)
{
    const std::vector<std::string> names = engine::roleNames();
    return require(std::ranges::find(names, role) != names.end(),
                   "\"" + role + "\" is not a role; the roles are " + CLI::detail::join(names, ", "));
}

Result<void> checkDispatch(const std::string& text)
{
    return require(text == "inline" || text == "queue", "use inline or queue");
}

} // namespace

std::string Setting::flag() const
{
    return "--" + CLI::detail::find_and_replace(key, "_", "-");
}

std::string Setting::variable() const
{
    std::string name = "TEKIL_";
    for (const char c : key)
        name += c == '_' ? c : static_cast<char>(c - 'a' + 'A');
    return name;
}

std::vector<Setting> settingsTable(Settings& settings)
{
    using enum Setting::Scope;
    TargetOptions& target = settings.target;
    RunOptions& run = settings.run;
    return {
        {"workspace", Global, textValue(target.workspace, "DIR", checkWorkspace),
         "The local workspace's directory. Only run, workspace restore and the console create one"},
        {"dsn", Global, textValue(target.dsn, "CONNINFO", checkDsn),
         "A database server instead: a libpq connection string or service=NAME"},
        {"secrets_key_file", Global, textValue(target.secretsKeyFile, "FILE"),
         "The key that secrets and card tokens are encrypted with; a workspace has its own"},
        {"old_secrets_key_file", Global, textValue(target.oldSecretsKeyFile, "FILE"),
         "During a rotation: the previous key, which only decrypts"},
        {"json", Global, switchValue(settings.json), "Prints results as JSON"},
        {"log_json", Global, switchValue(settings.logJson), "Logs JSON lines"},
        {"log_level", Global, levelValue(settings.logLevel),
         "The lowest level that is logged: debug, info, warning, error or critical"},
        {"listen", Run, textValue(run.listen, "ADDRESS"), "Address of the merchant API; port 0 picks a free one"},
        {"admin_listen", Run, textValue(run.adminListen, "ADDRESS"), "Address of /healthz, /readyz and /metrics"},
        {"roles", Run, listValue(run.roles, "{" + CLI::detail::join(engine::roleNames()) + "}", checkRole),
         "This engine's roles, separated by commas; all by default"},
        {"tls_certificate", Run, textValue(run.tlsCertificate, "FILE"),
         "Serves merchants over HTTPS: a PEM file with the certificate and its chain; SIGHUP reloads it"},
        {"tls_key", Run, textValue(run.tlsKey, "FILE"), "The certificate's key, a PEM file"},
        {"audit_key", Run, textValue(run.auditKey, "FILE"),
         "The key that signs the audit log; a workspace has its own"},
        {"audit_head", Run, textValue(run.auditHead, "FILE"),
         "Where the audit log's latest head is kept, in a writable folder; by default beside the audit key"},
        {"database_disk", Run, textValue(run.databaseDisk, "PATH"),
         "A path on the database's disk, whose free space is watched; a workspace watches its own"},
        {"broker", Run, textValue(run.broker, "URL"),
         "Where outbox messages go: postgres, or RabbitMQ's amqp(s):// URL"},
        {"cache", Run, textValue(run.cache, "URL"),
         "Caches final responses in Redis: redis://[user:password@]host:port[/db]"},
        {"dispatch", Run, textValue(run.dispatch, "MODE", checkDispatch),
         "inline: this engine sends the payments that it accepts; queue: a worker sends them"},
        // A shorter lease could expire between two renewals, and a longer one delays recovery too much.
        {"lease", Run, durationValue(run.lease, 2s, 10min, "write a duration from 2s to 10m"),
         "The time before another engine may take over a payment"},
        {"step_workers", Run, countValue(run.stepWorkers, 1, operations::kMostStepWorkers),
         "Database connections for each of the four payment steps; raise it for a server with many cores"},
        {"max_connections", Run, countValue(run.maxConnections, 1), "The most merchant connections at once"},
        {"max_connections_per_address", Run, countValue(run.maxConnectionsPerAddress, 0),
         "The same for one IPv4 address or IPv6 /64; 0 is unlimited"},
        {"max_in_flight", Run, countValue(run.maxInFlight, 1), "The most payments in progress; more get 503"},
        {"queue_target", Run,
         durationValue(run.queueTarget, 1ms, milliseconds::max(), "write a duration such as 200ms"),
         "The acceptable queueing delay; a lasting longer one counts as overload"},
        {"api_key_cache", Run, durationValue(run.intervals.apiKeyCache, 10ms, 2s, "write a duration from 10ms to 2s"),
         "How long an API key is cached, and so how soon a change to it or its merchant applies"},
        {"folder_quiet_time", Run,
         durationValue(run.intervals.folderQuiet, 100ms, 10min, "write a duration from 100ms to 10m"),
         "How long a file in a watched folder must be unchanged before it is imported"},
        {"upkeep_interval", Run, durationValue(run.intervals.upkeep, 100ms, 2s, "write a duration from 100ms to 2s"),
         "How often the audit log is sealed and credits are added to balances"},
        {"demo", Run, switchValue(run.demo),
         "Adds a simulated bank with faults, merchants, operators and live traffic"},
        // Rows are stored in order, so the last two complete the first.
        {"proxy", Delivery, proxyValue(run.proxy),
         "Sends webhooks and notifications through a CONNECT proxy: http://[user:password@]host:port"},
        {"proxy_login_file", Delivery, proxyLoginValue(run.proxy), "A file with user:password for that proxy"},
        {"no_proxy", Delivery, listValue(run.proxy.exceptions, "HOSTS", checkHost),
         "Hosts that are reached directly, with their subdomains; separated by commas"}};
}

} // namespace tekil::daemon
