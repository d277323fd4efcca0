#include "app/daemon/change_command.h"

#include "app/daemon/admin_support.h"
#include "core/base/api_key.h"
#include "core/base/check.h"
#include "core/base/digest.h"
#include "core/base/duration.h"
#include "core/db/cell.h"

#include <CLI/CLI.hpp>

#include <charconv>

namespace tekil::daemon {

namespace {

Result<std::string> numberJson(const std::string& text)
{
    std::int64_t value = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
    if (error != std::errc() || end != text.data() + text.size() || value < 0)
        return Error{ErrorCode::InvalidArgument, "\"" + text + "\" is not a whole number"};
    return std::to_string(value);
}

Result<std::string> statusesJson(const std::string& text)
{
    std::string list;
    for (const std::string& part : CLI::detail::split(text, ',')) {
        auto status = numberJson(part);
        if (!status)
            return status;
        list += (list.empty() ? "" : ",") + *status;
    }
    return "[" + list + "]";
}

std::string helpOf(const DeclaredField& field)
{
    const std::vector<std::string> choices = field.choices();
    return std::string(field.help) + (choices.empty() ? "" : ". One of: " + CLI::detail::join(choices, "; "));
}

} // namespace

Result<std::string> fieldJson(const DeclaredField& field, const std::string& text)
{
    if (field.type == "on_off")
        return std::string(text == "on" ? "true" : "false");
    if (field.type == "statuses")
        return text == "none" ? std::string("[]") : statusesJson(text);
    if (text == "none" && field.mayBeNull && field.type != "name")
        return std::string("null");
    if (field.type == "whole" || field.type == "account")
        return numberJson(text);
    if (field.type == "duration") {
        const auto duration = text == "0" || text == "0s" ? std::chrono::milliseconds(0) : readDuration(text);
        return duration ? Result<std::string>(std::to_string(duration->count())) : duration.error();
    }
    return quoteJson(field.name == "capability" && text == "inquiry,idempotent" ? "idempotent,inquiry" : text);
}

ChangeCommand::Output usualOutput(const std::string& noun, const ChangeCommand::Applied& applied)
{
    JsonWriter json;
    json.member(noun == "operator" ? "login" : "name", applied.name);
    if (applied.id != 0)
        json.number(noun + "Id", applied.id);
    if (applied.secret.member.empty())
        return {json.take(), "updated " + noun + " " + applied.name};
    return {json.member(applied.secret.member, applied.secret.value).take(),
            applied.secret.label + ", shown only once: " + applied.secret.value};
}

ChangeCommand::ChangeCommand(CLI::App* command, const CommandContext& context, const std::string& noun,
                             std::string change)
    : m_command(command), m_context(context), m_noun(noun), m_change(std::move(change))
{
    const bool isOperator = noun == "operator";
    const std::string newName = isOperator ? "A login of a-z, 0-9, _ and ." : "A name of a-z, 0-9, _ and -";
    const std::string option = noun == "account" ? "--account" : "--name";
    command->add_option(isOperator ? "--login" : option, m_name, m_change == "add" ? newName : "The " + noun)
        ->required();
}

CLI::Option* ChangeCommand::option(std::string_view field) const
{
    const auto found = std::ranges::find(m_fields, field, [](const Field& each) { return each.declared.name; });
    TEKIL_CHECK(found != m_fields.end());
    return found->option;
}

void ChangeCommand::addFields(const std::vector<std::string_view>& forms)
{
    for (const DeclaredField& field : fieldsOfChange(m_noun, m_change)) {
        if (field.help.empty() || (!forms.empty() && std::ranges::count(forms, field.form) == 0))
            continue;
        if (field.type == "credential")
            m_access.addOption(*m_command, field);
        else
            addField(field.name)->required(field.isRequiredBy(m_change));
    }
}

CLI::Option* ChangeCommand::addField(std::string_view field, const std::string& flag, const std::string& initial)
{
    const DeclaredField* declared = findDeclaredField(field, m_noun);
    TEKIL_CHECK(declared != nullptr);
    Field& added = m_fields.emplace_back(Field{*declared, initial});
    const std::string name = flag.empty() ? std::string(declared->flag) : flag;
    added.option = declared->type == "flag"
                       ? m_command->add_flag(name, added.flag, helpOf(*declared))
                       : m_command->add_option(name, added.text, helpOf(*declared))->capture_default_str();
    if (declared->type == "on_off")
        added.option->check(CLI::IsMember({"on", "off"}));
    return added.option;
}

void ChangeCommand::finish()
{
    m_command->callback([self = shared_from_this()] { self->m_context.chosen = [self] { return self->run(); }; });
}

bool ChangeCommand::isGiven(const Field& field) const
{
    if (field.declared.type == "flag") // another option may have chosen a change that has no use for it
        return field.option->count() > 0 && field.declared.isTakenBy(m_change);
    // Scripts pass an empty value for a setting that a provider does not have.
    const bool ignoresEmpty = m_noun == "provider" && (m_change == "add" || field.declared.form == "settlement");
    return !field.text.empty() || (field.option->count() > 0 && !ignoresEmpty);
}

Result<std::string> ChangeCommand::readFields() const
{
    JsonWriter fields;
    fields.member("change", m_change);
    bool hasField = false;
    for (const Field& field : m_fields) {
        if (!isGiven(field))
            continue;
        const auto value = field.declared.type == "flag" ? std::string(field.flag ? "true" : "false")
                                                         : fieldJson(field.declared, field.text);
        if (!value)
            return Error{ErrorCode::InvalidArgument, field.option->get_name() + ": " + value.error().detail};
        fields.raw(field.declared.name, *value);
        hasField = true;
    }
    if (m_change == "set" && !hasField && m_access.isEmpty())
        return Error{ErrorCode::InvalidArgument, "name at least one setting to change; see --help"};
    if (m_change.ends_with("grant") && !hasField)
        return Error{ErrorCode::InvalidArgument, "choose --account or --provider"};
    return fields.take();
}

int ChangeCommand::run()
{
    const auto fields = readFields();
    if (!fields)
        return usage(fields.error().detail);
    setup::Change change{.kind = "change_" + m_noun, .name = m_name, .fields = *fields, .auditName = m_auditName};
    const auto secret = m_prepare ? m_prepare(change) : Secret();
    if (!secret)
        return secret.error().code == ErrorCode::RequestInvalid ? usage(secret.error().detail) : fail(secret.error());
    m_secret = *secret;
    return withOwner(m_context.target, [&](db::Connection& owner) { return apply(change, owner); });
}

int ChangeCommand::apply(setup::Change& change, db::Connection& owner)
{
    if (const auto completed = complete(change, owner); !completed)
        return completed.error().code == ErrorCode::RequestInvalid ? usage(completed.error().detail)
                                                                   : fail(completed.error());
    const auto outcome = setup::apply(owner, change, runBy());
    const auto fields = outcome ? parseJson(change.fields) : outcome.error();
    if (!fields)
        return fail(fields.error());
    if (outcome->isRefusal()) {
        const Error refusal = setup::errorOf(change, *outcome);
        return std::ranges::count(m_usageProblems, outcome->problem) > 0 ? usage(refusal.detail) : fail(refusal);
    }
    if (const JsonValue* unknown = outcome->facts.find("unknownMethods"))
        m_warning = "unknown Stripe payment methods: " + unknown->text
                    + "; if Stripe does not know them either, it refuses every checkout";
    if (!m_warning.empty())
        std::fprintf(stderr, "tekild: warning: %s\n", m_warning.c_str());
    const Applied applied{m_name, outcome->id.value_or(0), *fields, m_secret};
    const Output output = m_print ? m_print(applied) : usualOutput(m_noun, applied);
    return tell(m_context.json, output.json, output.text);
}

Result<void> ChangeCommand::complete(setup::Change& change, db::Connection& owner)
{
    if (m_complete)
        if (auto completed = m_complete(change, owner, m_context.target); !completed)
            return completed;
    if (!m_access.isEmpty())
        return m_access.addTo(change, owner, m_context.target);
    if (!m_createsApiKey)
        return {};
    const auto cell = db::readCell(owner); // the key names it
    if (!cell)
        return cell.error();
    m_secret = {"apiKey", newApiKey(*cell), m_change == "rotate_read_key" ? "new read-only API key" : "new API key"};
    const Sha256 hash = sha256(m_secret.value);
    change.secret.assign(hash.begin(), hash.end());
    return {};
}

std::shared_ptr<ChangeCommand> AdminNoun::add(const std::string& name, const std::string& change,
                                              const std::string& help) const
{
    return std::make_shared<ChangeCommand>(app->add_subcommand(name, help), context, app->get_name(), change);
}

void AdminNoun::addList() const
{
    app->add_subcommand("list", "Lists the " + app->get_name() + "s.")->callback([noun = app->get_name(), c = context] {
        c.chosen = [noun, c] { return printList(c.target, noun, c.json); };
    });
}

} // namespace tekil::daemon
