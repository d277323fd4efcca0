// tekild admin operator. The database's owner makes these changes alone; in the console they need approval.
#include "app/daemon/admin_support.h"
#include "app/daemon/change_command.h"
#include "core/admin/setup/operators.h"
#include "core/base/password.h"

#include <CLI/CLI.hpp>

namespace tekil::daemon {

namespace {

// Adds --password-file. Without it, a password is generated and shown once.
ChangeCommand::Prepare addPasswordOption(const ChangeCommand& command, const std::string& label)
{
    const auto file = std::make_shared<std::string>();
    command.command()
        ->add_option("--password-file", *file, "A file whose first line is the password; otherwise one is shown once")
        ->check(CLI::ExistingFile);
    return [file, label](setup::Change& change) -> Result<ChangeCommand::Secret> {
        const auto password = file->empty() ? people::makePassword() : firstLineOf(*file);
        const auto verifier = password ? passwordVerifier(*password) : password;
        if (!verifier)
            return verifier.error();
        change.secret = *verifier;
        return file->empty() ? ChangeCommand::Secret{"password", *password, label} : ChangeCommand::Secret();
    };
}

void addOperatorAdd(const AdminNoun& operators)
{
    const auto add = operators.add("add", "add",
                                   "Adds an operator. Without a password file, a generated password is shown once.");
    add->addFields();
    add->setUsageProblems({"choice"});
    add->onPrepare(addPasswordOption(*add, "password"));
    const auto adopt = [command = add.get()] {
        command->setChange("adopt");
        command->onPrepare({});
    };
    add->command()
        ->add_flag_callback("--existing", adopt, "Uses a login that PostgreSQL already has, with its own password")
        ->excludes("--password-file");
    add->onApplied([](const ChangeCommand::Applied& added) -> ChangeCommand::Output {
        const auto [json, secretText] = usualOutput("operator", added);
        if (added.fields.textOf("change") == "adopt")
            return {json, "added the existing login " + added.name + " as an operator"};
        return {json, "added operator " + added.name + (added.secret.member.empty() ? "" : "\n" + secretText)};
    });
    add->finish();
}

struct AccessOptions {
    std::string login;
    std::optional<std::string> role;
};

int changeAccess(const CommandContext& context, people::OperatorChange change, const AccessOptions& options)
{
    return withOwner(context.target, [&](db::Connection& owner) {
        if (const auto done = people::changeOperator(owner, options.login, change, options.role, runBy()); !done)
            return fail(done.error());
        const std::string name(people::nameOf(change));
        JsonWriter json;
        json.member("login", options.login).member("change", name);
        if (options.role)
            json.member("role", *options.role);
        return tell(context.json, json.take(),
                    options.login + " is " + (options.role ? *options.role + " now" : name + "d"));
    });
}

void addAccessCommand(const AdminNoun& operators, people::OperatorChange change, const std::string& help)
{
    const std::string name(people::nameOf(change));
    const auto options = std::make_shared<AccessOptions>();
    CLI::App* command = operators.app->add_subcommand(name, help);
    command->add_option("--login", options->login, "The operator's login")->required();
    for (const DeclaredField& role : fieldsOfChange("operator", name))
        command->add_option(role.option(), options->role, std::string(role.help))
            ->required()
            ->check(CLI::IsMember(role.choices()));
    command->callback([options, change, c = operators.context] {
        c.chosen = [options, change, c] { return changeAccess(c, change, *options); };
    });
}

} // namespace

void addOperatorCommands(const AdminNoun& operators)
{
    operators.addList();
    addOperatorAdd(operators);
    addAccessCommand(operators, people::OperatorChange::Disable, "Removes an operator's access immediately.");
    addAccessCommand(operators, people::OperatorChange::Enable, "Restores a disabled operator's access.");
    addAccessCommand(operators, people::OperatorChange::Role, "Changes an operator's role.");

    const auto reset = operators.add("reset-password", "reset_password",
                                     "Replaces a password and ends the operator's connections.");
    reset->onPrepare(addPasswordOption(*reset, "new password"));
    reset->finish();
}

} // namespace tekil::daemon
