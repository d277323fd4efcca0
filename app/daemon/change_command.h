// A command of `tekild admin` whose options are the fields of one setup change. See core/base/setup_field.h.
#pragma once

#include "app/daemon/provider_access.h"
#include "app/daemon/setup_commands.h"
#include "app/daemon/setup_support.h"
#include "core/base/setup_field.h"

#include <deque>
#include <memory>

namespace CLI { // NOLINT(readability-identifier-naming): CLI11's namespace
class Option;
}

namespace tekil::daemon {

// Create it with AdminNoun::add, add its options, and end with finish(). The parser then keeps it alive.
class ChangeCommand : public std::enable_shared_from_this<ChangeCommand> {
public:
    // A generated secret, which is shown once.
    struct Secret {
        std::string member = {}, value = {}, label = {};
    };
    struct Applied {
        std::string name;
        std::int64_t id = 0; // of a merchant or provider
        JsonValue fields;
        Secret secret;
    };
    struct Output {
        std::string json, text;
    };
    // Runs before the database is opened. Here and in onConnected, RequestInvalid exits as a usage error.
    using Prepare = std::function<Result<Secret>(setup::Change&)>;
    using Print = std::function<Output(const Applied&)>;

    ChangeCommand(CLI::App* command, const CommandContext& context, const std::string& noun, std::string change);

    CLI::App* command() const { return m_command; }
    CLI::Option* option(std::string_view field) const;

    // Adds an option for each field of the change, or only for those in these forms.
    void addFields(const std::vector<std::string_view>& forms = {});
    // Adds one field's option, which is not required. `flag` replaces the declared one.
    CLI::Option* addField(std::string_view field, const std::string& flag = {}, const std::string& initial = {});

    void setChange(const std::string& change) { m_change = change; }
    void setAuditName(const std::string& name) { m_auditName = name; }
    // These refusals exit with the code of a usage error.
    void setUsageProblems(std::vector<std::string> problems) { m_usageProblems = std::move(problems); }
    void onPrepare(Prepare prepare) { m_prepare = std::move(prepare); }
    void onConnected(CompleteChange complete) { m_complete = std::move(complete); }
    void onApplied(Print print) { m_print = std::move(print); }
    void createsApiKey() { m_createsApiKey = true; }
    void warnIfApplied(const std::string& warning) { m_warning = warning; }
    void finish();

private:
    struct Field {
        DeclaredField declared;
        std::string text;
        bool flag = false;
        CLI::Option* option = nullptr;
    };

    bool isGiven(const Field& field) const;
    Result<std::string> readFields() const;
    int run();
    int apply(setup::Change& change, db::Connection& owner);
    Result<void> complete(setup::Change& change, db::Connection& owner);

    CLI::App* m_command;
    CommandContext m_context;
    std::string m_noun, m_change, m_name, m_auditName, m_warning;
    std::deque<Field> m_fields; // the parser keeps their addresses
    std::vector<std::string> m_usageProblems;
    ProviderAccess m_access;
    bool m_createsApiKey = false;
    Secret m_secret;
    Prepare m_prepare;
    CompleteChange m_complete;
    Print m_print;
};

// The object's name and number, and a new secret.
ChangeCommand::Output usualOutput(const std::string& noun, const ChangeCommand::Applied& applied);

// An option's text as the JSON value of a field. "none" clears a field that may be null.
Result<std::string> fieldJson(const DeclaredField& field, const std::string& text);

// Adds commands to one noun of `tekild admin`.
struct AdminNoun {
    CLI::App* app;
    CommandContext context;

    std::shared_ptr<ChangeCommand> add(const std::string& name, const std::string& change,
                                       const std::string& help) const;
    void addList() const;
};

void addMerchantCommands(const AdminNoun& merchant);
void addProviderCommands(const AdminNoun& provider);
void addOperatorCommands(const AdminNoun& operators);
void addWebhookCommand(const AdminNoun& merchant);

} // namespace tekil::daemon
