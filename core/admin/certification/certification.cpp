#include "core/admin/certification/certification.h"

#include "core/admin/certification/checks.h"
#include "sql_queries.h"

#include <array>

namespace tekil::certify {

namespace {

enum class Needs : std::uint8_t { Nothing, Connection, Charge, Holds, Pages };

struct Check {
    const char* name;
    Finding (*run)(Run&);
    Needs needs;
    std::string_view kinds = {}; // of providers, separated by spaces; empty: all
};

// The refund comes after the paid page, which stands in for a charge that failed.
// The reports come after the cleanup, so that they list its refunds too.
constexpr std::array kChecks{Check{"connection", checkConnection, Needs::Nothing},
                             Check{"wrong-secret", checkWrongSecret, Needs::Connection},
                             Check{"charge", checkCharge, Needs::Connection},
                             Check{"debit-card", checkDebitCard, Needs::Charge, "iyzico"},
                             Check{"decline", checkDeclines, Needs::Charge},
                             Check{"unknown-token", checkUnknownToken, Needs::Charge, "stripe iyzico"},
                             Check{"authentication", checkAuthentication, Needs::Charge, "stripe"},
                             Check{"repeated-key", checkRepeatedKey, Needs::Charge},
                             Check{"simultaneous-key", checkSimultaneousKey, Needs::Charge, "generic"},
                             Check{"amounts", checkAmounts, Needs::Charge, "generic"},
                             Check{"references", checkReferences, Needs::Charge, "generic"},
                             Check{"send-before", checkSendBefore, Needs::Charge, "generic"},
                             Check{"unconfirmed-intent", checkUnconfirmedIntent, Needs::Charge, "stripe"},
                             Check{"inquiry", checkInquiry, Needs::Charge},
                             Check{"hold", checkHold, Needs::Holds},
                             Check{"partial-capture", checkPartialCapture, Needs::Holds},
                             Check{"cancellation", checkCancellation, Needs::Holds},
                             Check{"ended-hold", checkEndedHolds, Needs::Holds},
                             Check{"checkout", checkCheckout, Needs::Pages},
                             Check{"paid-checkout", checkPaidCheckout, Needs::Pages},
                             Check{"saved-card", checkSavedCard, Needs::Pages},
                             Check{"returning-customer", checkReturningCustomer, Needs::Pages, "stripe iyzico"},
                             Check{"refund", checkRefund, Needs::Charge},
                             Check{"cleanup", cleanUp, Needs::Nothing},
                             Check{"event", checkEvents, Needs::Charge},
                             Check{"disputes", checkDisputes, Needs::Connection, "stripe"},
                             Check{"fetch", checkFetch, Needs::Charge}};

// Null if the check can run.
const char* reasonToSkip(const Run& run, Needs needs)
{
    if (needs == Needs::Nothing)
        return nullptr;
    if (run.options.isStopping())
        return "The run was interrupted.";
    if (!run.isConnected)
        return "The connection check failed.";
    if (needs == Needs::Holds && !run.hasHolds)
        return "The provider lacks the feature authorize.";
    if (needs == Needs::Pages && !run.hasPages)
        return "The provider lacks the feature checkout.";
    return (needs == Needs::Charge || needs == Needs::Holds) && !run.charge ? "The charge check failed." : nullptr;
}

} // namespace

Result<void> runChecks(db::Connection& owner, const providers::Sender& sender, const Options& options)
{
    enum Column : std::uint8_t { Holds, Pages, EventSecret, PaymentMethods };
    const auto settings = owner.run(sql::certification::settings, db::Params().add(sender.row().id), db::Mode::Reads);
    if (!settings)
        return settings.error();
    Probe probe(owner, sender, options);
    TestCards cards(probe, options);
    Run run{.owner = owner,
            .options = options,
            .probe = probe,
            .cards = cards,
            .hasHolds = settings->boolean(0, Holds),
            .hasPages = settings->boolean(0, Pages),
            .hasEvents = settings->boolean(0, EventSecret) || sender.adapter().signsEventsWithApiSecret(),
            .paymentMethods = std::string(settings->text(0, PaymentMethods))};
    for (const Check& check : kChecks) {
        if (!check.kinds.empty() && check.kinds.find(sender.row().kind) == std::string_view::npos)
            continue;
        const char* reason = reasonToSkip(run, check.needs);
        Finding finding = reason ? notChecked(reason) : check.run(run);
        finding.check = check.name;
        options.onFinding(finding);
    }
    for (const Finding& finding : manualChecks(sender.row().kind))
        options.onFinding(finding);
    return {};
}

} // namespace tekil::certify
