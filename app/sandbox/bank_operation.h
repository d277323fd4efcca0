// A call that the simulated bank is asked to execute.
#pragma once

#include "app/sandbox/test_cards.h"
#include "core/base/currency.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tekil::sandbox {

enum class BankKind : std::uint8_t { Charge, Refund, Authorization, Checkout, Capture, Cancellation, Withdrawal };
inline constexpr std::size_t kBankKinds = 7;
constexpr std::size_t indexOf(BankKind kind)
{
    return static_cast<std::size_t>(kind);
}
// In the generic protocol, a kind's path is its name in the plural.
inline constexpr std::array<std::string_view, kBankKinds> kBankKindNames{
    "charge", "refund", "authorization", "checkout", "capture", "cancellation", "withdrawal"};
constexpr std::string_view nameOf(BankKind kind)
{
    return kBankKindNames[indexOf(kind)];
}
std::optional<BankKind> bankKindOf(std::string_view name);

// The other kinds, except a withdrawal, act on an earlier payment.
constexpr bool isPayment(BankKind kind)
{
    return kind == BankKind::Charge || kind == BankKind::Authorization || kind == BankKind::Checkout;
}
constexpr bool endsHold(BankKind kind)
{
    return kind == BankKind::Capture || kind == BankKind::Cancellation;
}

enum class BankDialect : std::uint8_t { Generic, Stripe, Iyzico };

// A checkout's payment page.
struct BankPage {
    std::string token = {}; // random; the last segment of `url`
    std::string url = {};
    std::string label = {}; // the merchant's text that the customer sees
    std::string returnUrl = {};
    bool savesMethod = false;
    bool isManual = false; // it only authorizes
    BankDialect dialect = BankDialect::Generic; // in the others, a declined card leaves the page open
    bool takesDebit = false; // SEPA Direct Debit
    std::string cancelUrl = {};
    std::string customer = {}; // a returning customer, who keeps this id
    std::int64_t expiresAtUs = 0; // 0: after the bank's page lifetime
    std::vector<std::int64_t> instalments = {}; // the counts on offer
    std::string request = {}; // the body that opened it, for tests; not kept across a restart
};

struct BankOperation {
    BankKind kind = BankKind::Charge;
    std::string idempotencyKey;
    std::string operationId;
    std::string originalOperationId; // the payment that it acts on
    std::string merchantReference;   // a payment's invoice; in Stripe's dialect its intent, in iyzico's "iyzico"
    std::int64_t amountMinor = 0;    // above zero
    Currency currency;
    BankPage page = {}; // of a capture or cancellation, at most the token of the page that it acts on
    std::string destination = {}; // of a withdrawal
    std::vector<std::int64_t> itemsMinor = {}; // the prices in an iyzico basket
    TestCard card = {}; // of a token payment
};

// The same but for its key.
bool samePayload(const BankOperation& a, const BankOperation& b);

} // namespace tekil::sandbox
