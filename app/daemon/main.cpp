// tekild: the engine without a window, and the commands of whoever runs it.
#include "app/daemon/commands.h"
#include "app/daemon/settings_reader.h"
#include "app/daemon/setup_commands.h"
#include "core/base/conninfo_check.h"
#include "core/base/json.h"
#include "tekil_version.h"

#include <CLI/CLI.hpp>
#include <spdlog/sinks/stdout_sinks.h>
#include <spdlog/spdlog.h>

#include <charconv>
#include <clocale>
#include <csignal>
#include <cstdio>
#include <functional>
#include <limits>
#include <memory>
#include <span>
#include <string>
#include <vector>

namespace {

using namespace tekil;
using namespace tekil::daemon;

struct Options : Settings {
    AdminOptions admin;
    SealOptions seals;
    std::optional<std::string> verifyFrom;
    AuditOptions audit;
    SettlementOptions settlement;
    ServerInitOptions serverInit;
    std::string file;
    bool replace = false;
};
using Command = std::function<int()>;

void setUpLog(const Settings& settings)
{
    auto logger = spdlog::stderr_logger_mt("tekild");
    logging::configure(*logger, settings.logJson ? logging::Format::Json : logging::Format::Text, settings.logLevel);
    spdlog::set_default_logger(std::move(logger));
}

void addRun(CLI::App& app, SettingsReader& settings, Options& options, Command& chosen)
{
    CLI::App* run = app.add_subcommand(
        "run", "Processes payments until SIGTERM or SIGINT. Creates the workspace if it does not exist.");
    settings.addFlags(*run, Setting::Scope::Run);
    settings.addFlags(*run, Setting::Scope::Delivery);
    run->callback([&options, &chosen] { chosen = [&options] { return daemon::run(options.target, options.run); }; });
}

void addWorkspace(CLI::App& app, Options& options, Command& chosen)
{
    CLI::App* workspace = app.add_subcommand("workspace", "Manages a local workspace.");
    workspace->require_subcommand(1);
    workspace->add_subcommand("status", "Shows the status, versions, size, users, socket and last unclean shutdown.")
        ->callback(
            [&options, &chosen] { chosen = [&options] { return workspaceStatus(options.target, options.json); }; });
    workspace->add_subcommand("stop", "Stops the workspace's PostgreSQL if no program is using it.")
        ->callback(
            [&options, &chosen] { chosen = [&options] { return workspaceStop(options.target, options.json); }; });
    CLI::App* backup = workspace->add_subcommand("backup",
                                                 "Backs up the database to a new file. The workspace may be in use.");
    backup->add_option("FILE", options.file, "The file to write; it must not exist")->required();
    backup->callback([&options, &chosen] {
        chosen = [&options] { return workspaceBackup(options.target, options.file, options.json); };
    });
    CLI::App* restore = workspace->add_subcommand(
        "restore", "Restores a backup as a new workspace. Charges made after the backup are missing:\nreconcile with "
                   "your providers before merchants retry.");
    restore->add_option("FILE", options.file, "A file that workspace backup wrote")->required();
    restore->add_flag("--replace", options.replace,
                      "Replaces the existing workspace, whose data is kept in DIR/before-restore-…");
    restore->callback([&options, &chosen] {
        chosen = [&options] { return workspaceRestore(options.target, options.file, options.replace, options.json); };
    });
    workspace
        ->add_subcommand("upgrade",
                         "Moves the workspace to the newest installed PostgreSQL, or the one in TEKIL_PG_BIN.\n"
                         "The old data is kept in DIR/before-upgrade-…")
        ->callback(
            [&options, &chosen] { chosen = [&options] { return workspaceUpgrade(options.target, options.json); }; });
}

void addServer(CLI::App& app, Options& options, Command& chosen)
{
    CLI::App* server = app.add_subcommand("server", "Administers Tekil on your own PostgreSQL server.");
    server->require_subcommand(1);
    CLI::App* init = server->add_subcommand(
        "init", "Creates the roles, the database and the schema. The login in --dsn needs CREATEROLE and CREATEDB.\n"
                "Safe to repeat.");
    init->add_option("--database", options.serverInit.database, "The database to create")->capture_default_str();
    init->add_option("--role-prefix", options.serverInit.rolePrefix,
                     "Starts the names of its roles: tekil_ for a server's first database, otherwise tekil_DATABASE_");
    init->add_option("--owner-password-file", options.serverInit.ownerPasswordFile,
                     "Sets the owner's password; otherwise a new login's is generated and shown once")
        ->check(CLI::ExistingFile);
    init->add_option("--engine-password-file", options.serverInit.enginePasswordFile, "The same for the engine's login")
        ->check(CLI::ExistingFile);
    init->callback([&options, &chosen] {
        chosen = [&options] { return serverInit(options.target, options.serverInit, options.json); };
    });
    CLI::App* restored = server->add_subcommand(
        "restored", "Run as tekil_owner after any restore, before starting engines. Open payments and refunds\n"
                    "count as possibly sent, and operators are bound to their logins again. Safe to repeat.");
    restored->callback(
        [&options, &chosen] { chosen = [&options] { return serverRestored(options.target, options.json); }; });
    CLI::App* resume = server->add_subcommand(
        "resume", "Resumes withdrawals and merchants' refunds after a restore, in a workspace too. Compare\n"
                  "them with the providers' records first: the retry of a lost one is paid again.");
    const CLI::Option* reason
        = resume->add_option("--reason", "What you have checked, for the audit log")->type_name("TEXT")->required();
    resume->callback([&options, &chosen, reason] {
        chosen = [&options, reason] { return serverResume(options.target, reason->as<std::string>(), options.json); };
    });
    CLI::App* cell = server->add_subcommand(
        "cell", "Names this database's cell, or prints its name. New API keys and customers' return addresses\n"
                "contain the name, so that a load balancer can route by it.");
    const CLI::Option* name = cell->add_option("name",
                                               "A lower-case letter, then up to 15 lower-case letters or digits");
    cell->callback([&options, &chosen, name] {
        const auto given = name->count() > 0 ? std::optional(name->as<std::string>()) : std::nullopt;
        chosen = [&options, given] { return serverCell(options.target, given, options.json); };
    });
}

void addSettlement(CLI::App& app, Options& options, Command& chosen)
{
    CLI::App* settlement = app.add_subcommand("settlement", "Providers' settlement files and bank statements.");
    settlement->require_subcommand(1);
    CLI::App* import = settlement->add_subcommand("import", "Imports a file. The format is detected from its content.");
    SettlementOptions& o = options.settlement;
    import
        ->add_option("FILE", o.file,
                     "An .xlsx workbook; or CSV, camt.052/053/054, MT940, MT942 or BAI2, also in gzip or zip")
        ->required();
    import->add_option("--profile", o.profile, "The file's format: a profile name or a TOML file");
    import->add_option("--provider", o.provider, "The file's provider, if it cannot be detected");
    import->add_option("--sheet", o.sheet, "The workbook's sheet to import, if several fit");
    import->add_flag("--preview", o.preview, "Dry run: imports the file, prints the results and rolls back");
    import->add_flag("--hold", o.hold, "Holds the file's effects on payments for maker-checker approval");
    import->add_flag("--confirm-layout", o.confirmsLayout,
                     "Accepts an ambiguous table as it is read, and the provider's later files of that layout");
    import->callback([&options, &chosen] {
        chosen = [&options] { return importSettlement(options.target, options.settlement, options.json); };
    });
}

// A whole number that fits: what is too large is an error, not the largest there is.
std::string checkNumber(const std::string& text)
{
    std::int64_t value = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
    if (error == std::errc() && end == text.data() + text.size() && value > 0)
        return {};
    return "\"" + text + "\" is not a whole number from 1 to "
           + std::to_string(std::numeric_limits<std::int64_t>::max());
}

void addVerify(CLI::App& app, Options& options, Command& chosen)
{
    CLI::App* verify = app.add_subcommand("verify", "Recomputes the ledger and reports every inconsistency.");
    verify->add_option("--from", options.verifyFrom,
                       "A closed day, as YYYY-MM-DD: checks only what is open or has been active since it began");
    verify
        ->add_option("--audit-keys", options.seals.keys,
                     "The public keys of the audit log's seals, as printed by audit key; a workspace has its own")
        ->check(CLI::ExistingFile);
    verify
        ->add_option("--audit-head", options.seals.head,
                     "A file with a saved head of the audit chain, such as a server's FILE.head")
        ->check(CLI::ExistingFile);
    verify->callback([&options, &chosen] {
        chosen = [&options] { return daemon::verify(options.target, options.seals, options.verifyFrom, options.json); };
    });
}

void addAudit(CLI::App& app, Options& options, Command& chosen)
{
    AuditOptions& o = options.audit;
    CLI::App* audit = app.add_subcommand("audit", "Exports and checks the audit log.")->require_subcommand(1);
    CLI::App* out = audit->add_subcommand("export", "Writes sealed entries and their signed heads into a new file.");
    out->add_option("--from", o.from, "The first entry's number")->check(checkNumber);
    out->add_option("--to", o.to, "The last entry's number; the export continues to the end of its seal")
        ->check(checkNumber);
    out->add_option("--out", o.out, "The file to write; it must not exist")->required();
    out->callback([&options, &chosen] {
        chosen = [&options] { return auditExport(options.target, options.audit, options.json); };
    });
    CLI::App* check = audit->add_subcommand("check", "Checks an export, without a database.");
    check->add_option("FILE", o.file, "A file that audit export wrote")->required();
    check->add_option("--key", o.keys, "The public keys, as printed by audit key")
        ->required()
        ->check(CLI::ExistingFile);
    check->callback([&options, &chosen] { chosen = [&options] { return auditCheck(options.audit, options.json); }; });
    CLI::App* sign = audit->add_subcommand(
        "countersign", "Vouches for seals that have no signature or another key's, and makes this key the log's key.");
    sign->add_option("--reason", o.reason, "Why the seals lack the key, for the audit log")->required();
    sign->add_option("--file", o.key, "A server's private key; a workspace has its own")->check(CLI::ExistingFile);
    sign->add_option("--audit-head", o.head, "The engine's head file, if it is not beside the key")
        ->check(CLI::ExistingFile);
    sign->callback([&options, &chosen] {
        chosen = [&options] { return auditCountersign(options.target, options.audit, options.json); };
    });
    CLI::App* key = audit->add_subcommand("key", "Prints the public keys that the audit log's seals are checked with.");
    key->add_option("--file", o.key, "A server's private key, as audit_key in its configuration names it");
    key->add_option("--make", o.key, "Creates a new private key in this file first")->excludes("--file");
    key->callback([key, &options, &chosen] {
        options.audit.make = key->count("--make") > 0;
        chosen = [&options] { return auditKey(options.target, options.audit); };
    });
}

using AdminCommand = int (*)(const TargetOptions&, const AdminOptions&, bool);

void choose(CLI::App* command, AdminCommand run, Options& options, Command& chosen)
{
    command->callback([run, &options, &chosen] {
        chosen = [run, &options] { return run(options.target, options.admin, options.json); };
    });
}

void addAccounts(CLI::App& admin, Options& options, Command& chosen)
{
    AdminOptions& o = options.admin;
    CLI::App* account = admin.add_subcommand("account", "Accounts of customers and merchants.")->require_subcommand(1);
    CLI::App* open = account->add_subcommand("open", "Opens an account.");
    open->add_option("--currency", o.currency, "ISO 4217 code, such as TRY")->required();
    open->add_option("--owner", o.owner, "The account holder's name");
    open->add_option("--kind", o.kind, "customer or merchant; system accounts are opened automatically")
        ->capture_default_str();
    choose(open, daemon::openAccount, options, chosen);
    CLI::App* credit = account->add_subcommand("credit", "Credits an account from funding, once per ID.");
    credit->add_option("--account", o.account, "The account's number")->required()->check(checkNumber);
    credit->add_option("--amount", o.amount, "Major units of the account's currency, such as 2000.00")->required();
    credit->add_option("--id", o.id, "A UUID; repeating the command with the same ID changes nothing")->required();
    choose(credit, daemon::creditAccount, options, chosen);
    CLI::App* move = account->add_subcommand("move", "Moves money between two accounts of one currency, once per ID.");
    move->add_option("--from", o.fromAccount, "The account to debit")->required()->check(checkNumber);
    move->add_option("--to", o.toAccount, "The account to credit")->required()->check(checkNumber);
    move->add_option("--amount", o.amount, "Major units of their currency, such as 2000.00")->required();
    move->add_option("--id", o.id, "A UUID; repeating the command with the same ID changes nothing")->required();
    choose(move, daemon::moveMoney, options, chosen);
    CLI::App* mode = account->add_subcommand("mode", "Changes the posting mode of a busy account, while it is in use.");
    mode->add_option("--account", o.account, "The account's number")->required()->check(checkNumber);
    mode->add_option("--mode", o.mode, "plain, sharded (many debits and credits) or append-only (mostly credits)")
        ->required()
        ->check(CLI::IsMember({"plain", "sharded", "append-only"}));
    mode->add_option("--shards", o.shards, "The number of shards: 2 to 64; 8 by default")->check(CLI::Range(2, 64));
    mode->add_option("--id", o.id, "A UUID; repeating the command with the same ID changes nothing")->required();
    choose(mode, daemon::setPostingMode, options, chosen);
    CLI::App* close = account->add_subcommand("close", "Closes an empty account, once per ID.");
    close->add_option("--account", o.account, "The account's number")->required()->check(checkNumber);
    close->add_option("--id", o.id, "A UUID; repeating the command with the same ID changes nothing")->required();
    choose(close, daemon::closeAccount, options, chosen);
}

std::string globalOptionsHelp(const CLI::App& app)
{
    const auto isGlobal = [&app](const CLI::Option* option) {
        return option != app.get_help_ptr() && option != app.get_version_ptr();
    };
    return CLI::detail::trim_copy(CLI::Formatter().make_group("Global options", false, app.get_options(isGlobal)));
}

// Every command accepts the global options, and lists them in its help.
void shareGlobalOptions(CLI::App& parent, const std::string& help)
{
    for (CLI::App* command : parent.get_subcommands({}))
        shareGlobalOptions(*command->fallthrough()->footer(help), help);
}

// The parser's errors repeat arguments, such as the words of a connection string that was not quoted.
int reportParseError(const CLI::App& app, const CLI::ParseError& error, std::span<char*> arguments)
{
    if (error.get_exit_code() == 0)
        return app.exit(error);
    const std::vector<std::string> left = app.remaining(true);
    std::string text = dynamic_cast<const CLI::RequiredError*>(&error) != nullptr && !left.empty()
                           ? "unknown command \"" + left.front() + "\"; --help lists the commands\n"
                           : CLI::FailureMessage::simple(&app, error);
    for (const std::string argument : arguments) {
        const std::string value = argument.starts_with("--") ? argument.substr(argument.find('=') + 1) : argument;
        if (!value.empty() && mayContainPassword(argument))
            text = CLI::detail::find_and_replace(text, value, "***");
    }
    std::fputs(text.c_str(), stderr);
    return 2;
}

} // namespace

int main(int argc, char** argv)
{
    std::setlocale(LC_ALL, "C"); // nothing that this program reads or writes is for a person's locale
    std::signal(SIGPIPE, SIG_IGN);

    Options options;
    Command chosen;
    CLI::App app{"Tekil's engine: makes each payment take financial effect exactly once.", "tekild"};
    app.set_version_flag("--version", TEKIL_VERSION);
    app.require_subcommand(1);
    app.fallthrough();
    SettingsReader settings(app, options);
    addRun(app, settings, options, chosen);
    app.add_subcommand("migrate", "Upgrades the database to this program's schema.")->callback([&] {
        chosen = [&] { return migrate(options.target, options.json); };
    });
    addVerify(app, options, chosen);
    addAudit(app, options, chosen);
    addWorkspace(app, options, chosen);
    addServer(app, options, chosen);
    addSettlement(app, options, chosen);
    addDayCommands(app, {options.target, options.json, chosen});
    CLI::App* admin = app.add_subcommand("admin",
                                         "Manages accounts, providers, merchants, operators, limits, "
                                         "webhooks, notifications and storage, in an existing workspace or database.");
    admin->require_subcommand(1);
    addAccounts(*admin, options, chosen);
    addSetupCommands(*admin, {options.target, options.json, chosen});
    addStorageCommand(*admin, {options.target, options.json, chosen});
    addCertifyCommand(*admin, {options.target, options.json, chosen});
    addCustomerCommands(*admin, {options.target, options.json, chosen});
    addNotifyCommands(*admin, {options.target, options.json, chosen}, options.run.proxy);
    settings.addFlags(*admin->get_subcommand("notify")->get_subcommand("test"), Setting::Scope::Delivery);
    addSecretsKeyCommands(*admin, {options.target, options.json, chosen});
    shareGlobalOptions(app, globalOptionsHelp(app));

    try {
        app.parse(argc, argv);
    } catch (const CLI::ParseError& error) {
        return reportParseError(app, error, {argv, argv + argc});
    }
    if (const auto read = settings.read(); !read)
        return usage(read.error().detail);
    setUpLog(options);
    if (app.count("--dsn") > 0 && db::withoutPassword(options.target.dsn).hadPassword)
        spdlog::warn(
            "a password in --dsn can be seen by others on this machine; use TEKIL_DSN, a service file or PGPASSFILE");
    return chosen();
}
