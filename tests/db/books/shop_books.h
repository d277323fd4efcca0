// A shop that takes token payments into a wallet, with dispute events, Stripe balance reports and approved actions.
#pragma once

#include "core/base/json.h"
#include "tests/db/admin/people/action_desk.h"
#include "tests/db/reconciliation/settlement_books.h"

namespace tekil::test {

using namespace std::string_literals;

class ShopBooks : public ActionDesk {
public:
    ShopBooks();
    ~ShopBooks();

    // From here on payments, events and files are those of a Stripe provider that is fetched from today.
    void useStripe();
    // In seconds: the start of the UTC day on which the test began.
    static std::int64_t dayStart();
    static std::string day();

    // Its reference is "pi_" and the invoice. Any proof but "captured" leaves it Unknown.
    Wanted topUp(const std::string& invoice, std::int64_t amountMinor, const std::string& proof = "captured");
    std::string spend(std::int64_t amountMinor) const;
    void closeWallet() const;

    // `members` start with a comma.
    void event(const Wanted& payment, const std::string& status, const std::string& reference,
               const std::string& amount, const std::string& members = {});
    // A capture or refund that Tekil did not ask for.
    void strayEvent(const std::string& status, const std::string& reference, const std::string& amount,
                    const std::string& original = {});

    // A row of a balance report. `id` also sets its time.
    static std::string row(int id, const std::string& category, const Wanted& payment, std::int64_t grossMinor,
                           std::int64_t feeMinor = 0, const std::string& source = {});
    static std::string reportOf(const std::string& rows);
    static std::string statementOf(const std::string& amount, const std::string& text);
    // Imports and applies a file, and returns its id.
    std::string load(const std::string& content, reconciliation::ImportOptions options = {});
    std::string report(const std::string& rows);
    void apply();

    // The request's final state, or the code of the preview's refusal. `members` go into the evidence.
    std::string act(const std::string& kind, const std::string& object, const std::string& members = {},
                    std::optional<std::int64_t> amountMinor = {});
    // Dates everything that was written since the last call.
    void moveTo(const std::string& moment) const;
    // The state after the executions that a close needs if nothing holds it up.
    std::string executeClose();
    std::string caseOf(const std::string& kind) const;

    // "available/owed" in minor units.
    std::string walletHas() const;
    // The system accounts that are not zero, with credits positive.
    std::string system() const;
    std::string openCases() const;
    std::string disputes() const;
    std::string messages() const;
    // The checks of verify that fail.
    std::string failedChecks() const;

    const std::string wallet;
    KeptSession importerSession{database, "tekil_engine", reconciliation::importSettings()};
    db::Connection importer;
    QJsonObject previewed; // by the last act()

private:
    std::string store(const std::string& body);

    std::string m_providerName = "bank";
};

} // namespace tekil::test
