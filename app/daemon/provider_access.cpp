#include "app/daemon/provider_access.h"

#include "app/daemon/admin_support.h"
#include "app/daemon/setup_support.h"
#include "core/http/client_tls.h"
#include "core/providers/adapters.h"
#include "core/providers/provider_registry.h"
#include "core/providers/provider_store.h"

#include <CLI/CLI.hpp>
#include <spdlog/spdlog.h>

#include <future>

namespace tekil::daemon {

namespace {

constexpr const char* kNone = "none";

// The two lines of a key pair or a login are joined with a colon.
std::string oneLine(std::string text)
{
    std::erase(text, '\r');
    if (std::ranges::count(text, '\n') == 1)
        std::ranges::replace(text, '\n', ':');
    return text;
}

Result<std::string> readCredential(const ProviderAccess& access, std::string_view name, const std::string& file,
                                   const providers::Adapter& adapter)
{
    if (name == "proxyLogin")
        return readProxyLogin(file);
    auto text = readSecretFile(file);
    if (!text)
        return text;
    Result<void> valid;
    if (name == "apiSecret") {
        text = oneLine(*text);
        valid = adapter.checkSecret(*text);
    } else if (name == "ca") {
        valid = http::trustCa(nullptr, *text += '\n');
    } else {
        const auto key = access.clientKey.empty() ? std::string() : readSecretFile(access.clientKey);
        if (!key)
            return Error{key.error().code, "its key: " + key.error().detail};
        valid = http::useClientCertificate(nullptr, *text += "\n" + *key + "\n");
    }
    return valid ? text : valid.error();
}

constexpr std::array kCredentialFiles{std::pair("apiSecret", &ProviderAccess::secretFile),
                                      std::pair("clientCertificate", &ProviderAccess::clientCertificate),
                                      std::pair("ca", &ProviderAccess::ca),
                                      std::pair("proxyLogin", &ProviderAccess::proxyLoginFile)};

Result<std::string> kindOfProvider(const setup::Change& change, db::Connection& owner)
{
    const auto fields = parseJson(change.fields);
    if (fields && fields->textOf("change") == "add")
        return std::string(fields->find("providerKind") ? fields->textOf("providerKind") : "generic");
    const auto provider = providers::findProvider(owner, change.name);
    return provider ? Result<std::string>(provider->kind) : provider.error();
}

} // namespace

Result<std::string> readProxyLogin(const std::string& file)
{
    const auto text = readSecretFile(file);
    if (!text)
        return text.error();
    std::string login = oneLine(*text);
    if (login.find(':') == std::string::npos)
        return Error{ErrorCode::InvalidArgument, "the file must contain user:password"};
    return login;
}

void ProviderAccess::addOption(CLI::App& command, const DeclaredField& credential)
{
    for (const auto& [name, file] : kCredentialFiles)
        if (credential.name == name)
            command.add_option(credential.option(), this->*file, std::string(credential.help));
    if (credential.name == "clientCertificate")
        command.add_option("--client-key", clientKey, "Its private key, if that is in another file")
            ->needs(credential.option());
}

bool ProviderAccess::isEmpty() const
{
    return (secretFile + clientCertificate + ca + proxyLoginFile).empty();
}

Result<void> ProviderAccess::addTo(setup::Change& change, db::Connection& owner, const TargetOptions& target) const
{
    const auto kind = kindOfProvider(change, owner);
    if (!kind)
        return kind.error();
    const providers::Adapter* adapter = providers::findAdapter(*kind);
    if (!adapter)
        return Error{ErrorCode::InvalidArgument, "an internal provider has no credentials"};
    JsonWriter values;
    for (const auto& [name, member] : kCredentialFiles) {
        const std::string& file = this->*member;
        if (file.empty())
            continue;
        change.addField(name, file == kNone ? "null" : R"("new")");
        if (file == kNone)
            continue;
        auto value = readCredential(*this, name, file, *adapter);
        if (value && member != &ProviderAccess::ca)
            value = sealWithRequiredKey(*value, owner, target);
        if (!value)
            return Error{value.error().code, findDeclaredField(name)->option() + ": " + value.error().detail};
        values.member(name, hex(*value));
    }
    change.secret = values.take();
    return {};
}

Result<void> sealEventSecret(setup::Change& change, db::Connection& owner, const TargetOptions& target)
{
    const auto key = publicKeyOf(owner, target);
    if (key && key->empty()) {
        spdlog::warn("the event secret is stored unencrypted until an engine starts with --secrets-key-file");
        return {};
    }
    const auto sealed = key ? sealSecret(change.secret, *key) : key;
    if (!sealed)
        return sealed.error();
    change.secret = *sealed;
    return {};
}

int testProvider(const TargetOptions& target, const std::string& name, bool json)
{
    return withOwner(target, [&](db::Connection& owner) {
        const auto key = secretsKeyOf(target);
        const auto provider = key ? providers::findProvider(owner, name) : key.error();
        if (!provider)
            return fail(provider.error());
        std::promise<std::pair<std::string, std::string>> tested;
        http::Loop loop({.name = "test"});
        providers::ProviderRegistry registry(loop, *key);
        const auto sender = registry.load(owner, provider->id);
        if (!sender)
            return 1; // the registry has logged the reason
        if (sender->isInternal())
            return usage("an internal provider has no connection to test");
        sender->testConnection([&tested](std::string result, std::string detail) {
            tested.set_value({std::move(result), std::move(detail)});
        });
        const auto [result, detail] = tested.get_future().get();
        const std::string text = result == "passed"         ? "the provider accepted a status inquiry"
                                 : result == "reachable"    ? "the provider responded"
                                 : result == "unauthorized" ? "the provider rejected the credentials"
                                 : result == "unreachable"  ? "cannot reach the provider"
                                                            : "unexpected response; check the URL and the kind";
        tell(json, JsonWriter().member("name", name).member("result", result).member("detail", detail).take(),
             name + ": " + text + (detail.empty() ? "" : " (" + detail + ")"));
        return result == "passed" || result == "reachable" ? 0 : 1;
    });
}

} // namespace tekil::daemon
