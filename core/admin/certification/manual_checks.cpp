// The assumptions that need a person, a provider's dashboard or another day.
#include "core/admin/certification/checks.h"

#include <array>

namespace tekil::certify {

namespace {

struct ManualCheck {
    std::string_view kinds; // separated by spaces
    const char* name;
    const char* steps; // the reason, then what to do
};

constexpr std::array kManualChecks{
    ManualCheck{"generic stripe iyzico", "report-file",
                "It needs a downloaded report. Pay and refund a part through an engine, then run `settlement import "
                "--preview` on that day's report, also after a fetch. Expect every line to match, and no case."},
    ManualCheck{"generic stripe", "withdrawal",
                "A withdrawal cannot be undone. If you use them, make one through an engine. Expect Completed."},
    ManualCheck{
        "stripe iyzico", "page-retry",
        "It needs a browser. With --pay, try a declining card before a good one. Expect paid-checkout to hold."},
    ManualCheck{"stripe iyzico", "card-list",
                "It needs a browser. Save a card through an engine, and open a checkout with that customer. Expect the "
                "page to list the card."},
    ManualCheck{"stripe", "currency-units",
                "Only the Dashboard shows the unit. If you take ISK, MGA or a three-decimal currency, run with its "
                "--currency and compare the amounts."},
    ManualCheck{"stripe", "dashboard-refund",
                "It needs the Dashboard. Pay through an engine and refund there. Expect a case."},
    ManualCheck{"iyzico", "failed-3ds",
                "It needs a browser. With --pay, fail 3-D Secure, then open the page again and pay. Expect "
                "paid-checkout to name the decline."},
    ManualCheck{"iyzico", "instalments",
                "It needs a browser. With --pay, choose three instalments. Expect paid-checkout to name them, and "
                "cleanup and fetch to hold."},
    ManualCheck{"iyzico", "review",
                "It needs iyzico's support. Have a checkout of an engine held for review or a bank transfer, and "
                "approved days later. Expect Completed."},
    ManualCheck{"iyzico", "expired-form",
                "A form lasts 30 minutes. Abandon a checkout of an engine. Expect Failed as expired, not Unknown."},
    ManualCheck{"iyzico", "later-cancellation",
                "It takes two days. Authorize through an engine and cancel the next day. Expect Canceled, and no case "
                "after importing both days' reports."},
    ManualCheck{
        "iyzico", "failed-refund",
        "It takes two days. Make a refund fail with \"retryable\": false. Expect it to be still unpaid the next day."},
    ManualCheck{"iyzico", "rate-limit",
                "A burst would throttle the account. Send one through an engine. Expect code 50000, but not with "
                "--rate-per-minute 50."}};

} // namespace

std::vector<Finding> manualChecks(std::string_view kind)
{
    std::vector<Finding> findings;
    for (const ManualCheck& check : kManualChecks)
        if (check.kinds.find(kind) != std::string_view::npos)
            findings.push_back({Verdict::NotChecked, check.steps, check.name});
    return findings;
}

} // namespace tekil::certify
