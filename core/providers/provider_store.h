// Providers' rows: adding one, reading one.
#pragma once

#include "core/base/sealed_box.h"
#include "core/db/connection.h"
#include "core/providers/provider.h"

namespace tekil::providers {

struct NewProvider {
    std::string name; // a-z, 0-9, _ and -
    std::string url;
    bool canIdempotent = false;
    bool canInquiry = false;
    std::chrono::milliseconds timeout{5'000};
    std::chrono::milliseconds keyWindow{86'400'000};
    std::chrono::milliseconds inquiryGrace{30'000};
    bool notFoundFinal = false;
    std::string kind = "generic";
};

// Its id. AlreadyExists: the name is taken. InvalidArgument: a name, URL or time that cannot be.
Result<std::int64_t> addProvider(db::Connection& connection, const NewProvider& provider);

// How its settlement files are read, when its day begins and where they are put. What is empty is as the profile says.
struct SettlementSettings {
    std::string profile;
    std::optional<std::string> cutOff, zone; // "23:00" and an IANA name; both or none
    std::optional<std::string> folder; // of the host of an engine with the role reconcile
    std::optional<std::chrono::milliseconds> grace; // how far its clock and books may be from ours
    // The commission that was agreed, as decimals: percent of each charge, and a part in whole units of its currency;
    // both or none, and then what it keeps is not checked.
    std::optional<std::string> feePercent, feeFixed;
};

// Its id. Audited as done by `by`. NotFound; AlreadyExists: another provider's files are put there.
Result<std::int64_t> setSettlement(db::Connection& connection, const std::string& name,
                                   const SettlementSettings& settings, std::string_view by);

// How it is spoken to. NotFound; ProviderUnavailable: the key cannot decrypt its credentials.
Result<ProviderRow> readProvider(db::Connection& connection, std::int64_t id, const std::optional<SecretsKey>& key);

struct FoundProvider {
    std::int64_t id = 0;
    std::string kind;
};
Result<FoundProvider> findProvider(db::Connection& connection, const std::string& name); // NotFound

// Adds the kinds of this program's adapters that the database does not list yet.
Result<void> registerKinds(db::Connection& connection);

} // namespace tekil::providers
