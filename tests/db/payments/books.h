// A seeded database for tests of the SQL that moves money: one provider, one merchant with a funded account, and the
// engine's own statements called as the engine calls them.
#pragma once

#include "core/admin/setup/accounts.h"
#include "core/db/connection.h"
#include "core/payments/requests/request.h"
#include "core/providers/provider_store.h"
#include "sql_queries.h"
#include "tests/db/payments/kept_session.h"
#include "tests/db/payments/parties.h"
#include "tests/support/cluster.h"
#include "tests/support/ledger_oracle.h"

#include <QtGlobal>

#include <map>
#include <string>
#include <vector>

namespace tekil::test {

template <class T>
T must(Result<T> result)
{
    if (!result)
        qFatal("%s", result.error().detail.c_str());
    if constexpr (!std::is_void_v<T>)
        return *std::move(result);
}

db::Connection connectTo(const TestDatabase& database, const char* user = "tekil_engine");

std::int64_t openCustomerAccount(db::Connection& owner, std::string_view currency,
                                 const std::optional<std::string>& name = {});

struct Wanted {
    std::string key;
    std::string invoice;
    std::int64_t amountMinor = 0;
    Uuid id = Uuid::next();
};

struct Ending {
    Uuid id;
    std::int64_t epoch = 1;
    std::string proof;
    std::optional<std::int64_t> attempt = 1;
    std::optional<std::string> reference = {};
    std::optional<std::string> code = {};
    std::optional<std::int64_t> httpStatus = 200;
    bool asked = false; // the proof comes from an inquiry
    std::optional<std::int64_t> sentAfterUs = {}; // from the attempt's start to its first byte
    bool sentLate = false;                        // at or after send_before
};

class Books {
public:
    explicit Books(std::int64_t balanceMinor);

    ~Books();

    static db::Params claimParams(std::int64_t merchantId, const std::vector<Wanted>& batch, Uuid instanceId);

    // How many keys were new.
    int claim(const std::vector<Wanted>& batch);

    // Each operation's outcome, in the order given.
    std::vector<std::string> accept(const std::vector<Wanted>& batch);
    std::vector<std::string> acceptWith(db::Connection& connection, const std::vector<Wanted>& batch) const;

    // The send_before of the attempt that was opened; "" where none was.
    std::string openAttempt(Uuid id, std::int64_t epoch = 1);

    // A payment with an open attempt, as it is while the provider is spoken to.
    Wanted sent(const std::string& invoice, std::int64_t amountMinor);

    // "done" or "lost".
    std::string finish(const Ending& ending);
    // The same of each, in the order given.
    std::vector<std::string> finishAll(db::Connection& connection, const std::vector<Ending>& endings) const;

    std::string sql(const std::string& text) const;
    std::string statusOf(Uuid id) const;
    std::string reservationOf(Uuid id) const;
    // "available/reserved" in minor units.
    std::string balance() const;
    // What the bookkeeper complains of; "" where the books hold.
    std::string judge() const;

    const TestDatabase database;
    KeptSession ownerSession{database, "tekil_owner"}, engineSession{database, "tekil_engine"};
    db::Connection owner; // sets up; the engine's role may not
    db::Connection engine;
    const Uuid instance = Uuid::next();
    std::int64_t provider = 0;
    std::int64_t account = 0;
    std::int64_t merchant = 0;
};

} // namespace tekil::test
