#include "app/sandbox/demo_seed.h"

#include "core/admin/setup/changes.h"
#include "core/admin/setup/operators.h"
#include "core/base/api_key.h"
#include "core/base/digest.h"
#include "sql_demo.h"
#include "sql_queries.h"

#include <fcntl.h>
#include <unistd.h>

#include <array>
#include <fstream>
#include <sstream>

namespace tekil::sandbox {

namespace {

using namespace std::chrono_literals;

struct Secret {
    std::string name;
    std::string role;
    std::string secret;
};

constexpr std::array<std::pair<const char*, const char*>, 6> kPeople{{{"support1", "support"},
                                                                      {"operations1", "operations"},
                                                                      {"finance1", "finance"},
                                                                      {"finance2", "finance"},
                                                                      {"auditor1", "auditor"},
                                                                      {"admin1", "admin"}}};
constexpr std::array<const char*, 4> kMerchants{"shop", "market", "bilet", "kargo"};

Result<std::vector<Secret>> readSecrets(const std::filesystem::path& file)
{
    std::ifstream in(file);
    std::vector<Secret> secrets;
    std::string line;
    while (std::getline(in, line)) {
        std::istringstream parts(line);
        Secret secret;
        std::getline(parts, secret.name, '\t');
        std::getline(parts, secret.role, '\t');
        std::getline(parts, secret.secret, '\t');
        if (secret.name.empty() || secret.secret.empty())
            return Error{ErrorCode::IoFailed, file.string() + " is damaged; use a new workspace for the demo"};
        secrets.push_back(std::move(secret));
    }
    return secrets;
}

// Whole or not at all: written beside and renamed.
Result<void> writeSecrets(const std::filesystem::path& file, const std::vector<Secret>& secrets)
{
    std::string text;
    for (const Secret& secret : secrets)
        text += secret.name + "\t" + secret.role + "\t" + secret.secret + "\n";
    const std::string fresh = file.string() + ".new";
    const int fd = ::open(fresh.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
    const bool written = fd >= 0 && ::write(fd, text.data(), text.size()) == static_cast<ssize_t>(text.size())
                         && ::fsync(fd) == 0;
    if (fd >= 0)
        ::close(fd);
    if (!written || ::rename(fresh.c_str(), file.c_str()) != 0)
        return Error{ErrorCode::IoFailed, file.string() + " cannot be written"};
    return {};
}

template <class Make>
Result<std::vector<Secret>> keepSecrets(const std::filesystem::path& file, Make make)
{
    if (std::filesystem::exists(file))
        return readSecrets(file);
    const std::vector<Secret> secrets = make();
    if (const auto written = writeSecrets(file, secrets); !written)
        return written.error();
    return secrets;
}

Result<void> seedBank(db::Connection& owner, const char* name, const std::string& url, bool canBeAsked)
{
    const auto pointed = owner.run(sql::setup::pointProvider, db::Params().add(std::string_view(name)).add(url));
    if (!pointed)
        return pointed.error();
    if (pointed->count() == 1)
        return {};
    JsonWriter bank;
    bank.member("change", "add").member("url", url).number("timeoutMs", 3'000);
    bank.member("capability", canBeAsked ? "idempotent,inquiry" : "none");
    const auto added = setup::applyOrFail(owner, {"change_provider", name, bank.take()}, "demo");
    return added ? Result<void>() : added.error();
}

Result<void> seedMerchants(db::Connection& owner, const std::vector<Secret>& merchants,
                           const std::vector<DemoCustomer>& customers)
{
    std::vector<std::string> names;
    for (const Secret& merchant : merchants) {
        JsonWriter fields;
        fields.member("change", "add").member("provider", simulatedBankOf(merchant.name));
        fields.number("defaultAccountId", customers.front().accountId);
        const Sha256 keyHash = sha256(merchant.secret);
        const auto added = setup::applyOrFail(
            owner, {"change_merchant", merchant.name, fields.take(), {keyHash.begin(), keyHash.end()}}, "demo");
        if (!added && added.error().code != ErrorCode::AlreadyExists)
            return added.error();
        names.push_back(merchant.name);
    }
    return grantCustomers(owner, names, customers);
}

} // namespace

Result<DemoWorld> seedDemo(db::Connection& owner, const std::filesystem::path& directory, const DemoBanks& banks)
{
    const auto logins = keepSecrets(directory / "demo-logins", [] {
        std::vector<Secret> secrets;
        for (const auto& [login, role] : kPeople)
            secrets.push_back({login, role, people::makePassword()});
        return secrets;
    });
    if (!logins)
        return logins.error();
    const auto merchants = keepSecrets(directory / "demo-merchants", [] {
        std::vector<Secret> secrets;
        for (const char* name : kMerchants)
            secrets.push_back({name, "", newApiKey()});
        return secrets;
    });
    if (!merchants)
        return merchants.error();
    for (const Secret& login : *logins) {
        const auto added = people::addOperator(owner, login.name, login.role, login.secret, "demo");
        if (!added && added.error().code != ErrorCode::AlreadyExists)
            return added.error();
    }
    if (const auto bank = seedBank(owner, kModernBank, banks.at(kModernBank)->url(), true); !bank)
        return bank.error();
    if (const auto bank = seedBank(owner, kOldBank, banks.at(kOldBank)->url(), false); !bank)
        return bank.error();
    if (const auto enabled = owner.run(sql::demo::stages::enable, db::Params().add(std::string_view(kModernBank)));
        !enabled)
        return enabled.error();
    auto customers = seedCustomers(owner);
    if (!customers)
        return customers.error();
    if (const auto seeded = seedMerchants(owner, *merchants, *customers); !seeded)
        return seeded.error();
    if (const auto allowed = owner.run(sql::demo::stages::allowWithdrawals); !allowed)
        return allowed.error();
    DemoWorld world{.banks = banks, .merchants = {}, .customers = *std::move(customers)};
    if (world.customers.size() > kExampleCustomer) {
        world.example = world.customers.at(kExampleCustomer);
        world.customers.erase(world.customers.begin() + kExampleCustomer);
    }
    for (const Secret& merchant : *merchants)
        world.merchants.push_back({merchant.name, merchant.secret});
    for (const Secret& login : *logins)
        world.logins[login.name] = "user=" + login.name + " password=" + login.secret;
    return world;
}

std::filesystem::path settlementFolder(const std::filesystem::path& directory)
{
    return directory / "demo-settlement";
}

} // namespace tekil::sandbox
