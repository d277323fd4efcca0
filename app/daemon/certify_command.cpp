// tekild admin provider certify.
#include "app/daemon/admin_support.h"
#include "app/daemon/setup_commands.h"
#include "core/admin/audit/store.h"
#include "core/admin/certification/sandbox_account.h"
#include "core/admin/certification/test_amounts.h"
#include "core/base/duration.h"
#include "core/providers/provider_registry.h"
#include "core/providers/provider_store.h"

#include <CLI/CLI.hpp>
#include <spdlog/fmt/fmt.h>

#include <atomic>
#include <csignal>
#include <iostream>

namespace tekil::daemon {

namespace {

using certify::Finding;
using certify::Verdict;

struct CertifyOptions {
    std::string name, currency, token, declinedToken, customer;
    std::string wait = "90s";
    std::string amount = "40";
    bool isConfirmed = false, paysPage = false;
};

std::atomic<bool> isInterrupted = false;

// The first signal leaves time to refund the test charges. A second one ends the program.
void catchInterruption()
{
    for (const int signal : {SIGINT, SIGTERM})
        std::signal(signal, [](int caught) {
            isInterrupted = true;
            std::signal(caught, SIG_DFL);
        });
}

bool confirmsTestAccount(const providers::ProviderRow& provider)
{
    if (isatty(STDIN_FILENO) == 0)
        return false;
    std::fprintf(stderr, "This sends charges and refunds to %s. Is that a test account? [y/N] ",
                 provider.baseUrl.c_str());
    std::string answer;
    std::getline(std::cin, answer);
    return answer == "y" || answer == "Y" || answer == "yes";
}

const char* verdictName(Verdict verdict, bool json)
{
    switch (verdict) {
    case Verdict::Held: return json ? "held" : "passed";
    case Verdict::Failed: return "failed";
    case Verdict::NotChecked: return json ? "not_checked" : "not checked";
    }
    return "";
}

void printFinding(Finding finding)
{
    std::ranges::replace_if(finding.detail, [](unsigned char c) { return c < ' '; }, ' '); // it quotes the provider
    std::printf("%-12s %-19s %s\n", verdictName(finding.verdict, false), finding.check.c_str(), finding.detail.c_str());
    std::fflush(stdout);
}

std::int64_t countOf(const std::vector<Finding>& findings, Verdict verdict)
{
    return std::ranges::count(findings, verdict, &Finding::verdict);
}

std::string_view resultOf(const std::vector<Finding>& findings)
{
    return isInterrupted ? "interrupted" : countOf(findings, Verdict::Failed) > 0 ? "failed" : "passed";
}

// The console shows this entry as the provider's last certification. The details stay out: they quote the provider.
Result<void> auditResult(db::Connection& owner, const std::string& name, const std::vector<Finding>& findings)
{
    std::string failed;
    for (const Finding& finding : findings)
        if (finding.verdict == Verdict::Failed)
            failed.append(failed.empty() ? "" : ", ").append(finding.check);
    const std::string facts = JsonWriter()
                                  .member("result", resultOf(findings))
                                  .number("passed", countOf(findings, Verdict::Held))
                                  .number("failed", countOf(findings, Verdict::Failed))
                                  .number("notChecked", countOf(findings, Verdict::NotChecked))
                                  .member("failedChecks", failed)
                                  .take();
    return audit::writeAct(owner, {"owner", runBy(), "provider.certify_result", "provider " + name, facts});
}

int printSummary(const std::string& name, const std::vector<Finding>& findings, bool json)
{
    const std::string_view result = resultOf(findings);
    std::string checks;
    for (const Finding& finding : findings) {
        JsonWriter check;
        check.member("check", finding.check).member("result", verdictName(finding.verdict, true));
        checks.append(checks.empty() ? "" : ",").append(check.member("detail", finding.detail).take());
    }
    tell(json, JsonWriter().member("name", name).member("result", result).raw("checks", "[" + checks + "]").take(),
         fmt::format("{}: {} ({} passed, {} failed, {} not checked)", name, result, countOf(findings, Verdict::Held),
                     countOf(findings, Verdict::Failed), countOf(findings, Verdict::NotChecked)));
    return result == "passed" ? 0 : 1;
}

// An amount with minor units is taken as it is.
Result<Money> readAmount(const std::string& text, Currency currency, std::string_view kind)
{
    const auto amount = Money::fromDecimal(text, currency);
    if (!amount)
        return Error{ErrorCode::InvalidArgument, "--amount: " + amount.error().detail};
    const std::int64_t unit = Money::fromDecimal("1", currency)->minor();
    if (amount->minor() < 4 * unit || amount->minor() > 1'000'000 * unit)
        return Error{ErrorCode::InvalidArgument, "--amount: must be from 4 to 1000000"};
    return amount->minor() % unit == 0 ? certify::awkwardAmount(*amount, kind) : *amount;
}

Result<certify::Options> readCertifyOptions(const CertifyOptions& given, std::string_view kind)
{
    const auto wait = readDuration(given.wait);
    if (!wait)
        return Error{ErrorCode::InvalidArgument, "--wait: " + wait.error().detail};
    const char* usual = kind == "stripe" ? "EUR" : "TRY";
    const auto currency = Currency::fromCode(given.currency.empty() ? usual : given.currency);
    if (!currency)
        return Error{ErrorCode::InvalidArgument, "--currency: " + currency.error().detail};
    const auto amount = readAmount(given.amount, *currency, kind);
    if (!amount)
        return amount.error();
    certify::Options options{.amount = *amount,
                             .wait = *wait,
                             .token = given.token,
                             .declinedToken = given.declinedToken,
                             .customer = given.customer,
                             .onPage = {},
                             .onFinding = {},
                             .isStopping = [] { return isInterrupted.load(); }};
    if (given.paysPage)
        options.onPage = [](const std::string& url) {
            std::fprintf(stderr, "Pay this page with a test card within 10 minutes: %s\n", url.c_str());
        };
    return options;
}

int certifyProvider(db::Connection& owner, const CommandContext& context, const CertifyOptions& given)
{
    const auto key = secretsKeyOf(context.target);
    const auto provider = key ? providers::findProvider(owner, given.name) : key.error();
    if (!provider)
        return fail(provider.error());
    auto options = readCertifyOptions(given, provider->kind);
    if (!options)
        return usage(options.error().detail);
    http::Loop loop({.name = "certify"});
    providers::ProviderRegistry registry(loop, *key);
    const auto sender = registry.load(owner, provider->id);
    if (!sender)
        return 1; // the registry has logged the reason
    if (sender->isInternal())
        return usage("an internal provider makes no calls to certify");
    if (const auto sandbox = certify::checkSandbox(sender->row()); !sandbox)
        return usage(sandbox.error().detail);
    if (sender->adapter().speaksTekilProtocol() && !given.isConfirmed && !confirmsTestAccount(sender->row()))
        return usage("nothing was sent; confirm that " + given.name
                     + " is a test account, at the prompt or with --yes");
    const std::string facts = JsonWriter()
                                  .member("amount", options->amount.decimal())
                                  .member("currency", options->amount.currency().code())
                                  .take();
    if (const auto logged = audit::writeAct(owner,
                                            {"owner", runBy(), "provider.certify", "provider " + given.name, facts});
        !logged)
        return fail(logged.error());
    std::vector<Finding> findings;
    options->onFinding = [&](const Finding& finding) {
        findings.push_back(finding);
        if (!context.json)
            printFinding(finding);
    };
    catchInterruption();
    if (const auto done = certify::runChecks(owner, *sender, *options); !done)
        return fail(done.error());
    const auto stored = auditResult(owner, given.name, findings);
    const int status = printSummary(given.name, findings, context.json);
    return stored ? status : fail(stored.error());
}

} // namespace

void addCertifyCommand(CLI::App& admin, const CommandContext& context)
{
    const auto options = std::make_shared<CertifyOptions>();
    CLI::App* command
        = admin.get_subcommand("provider")
              ->add_subcommand(
                  "certify",
                  "Checks a provider's test account with test payments, and refunds them. Refuses live credentials.");
    command->add_option("--name", options->name, "The provider")->required();
    command->add_flag("--yes", options->isConfirmed, "Confirms that a generic provider is a test account");
    command->add_flag("--pay", options->paysPage, "Prints the address of a payment page, and waits until you pay it");
    command
        ->add_option("--amount", options->amount,
                     "The amount of each payment. A whole one gets minor units that floats round wrongly")
        ->capture_default_str();
    command->add_option("--currency", options->currency, "Its currency; by default EUR at Stripe, and otherwise TRY");
    command->add_option("--token", options->token, "A token that pays, instead of the provider's test card");
    command->add_option("--declined-token", options->declinedToken, "A token that the provider declines");
    command->add_option("--customer", options->customer, "The provider's customer who owns these tokens");
    command->add_option("--wait", options->wait, "How long a search, a pending result or a report may lag")
        ->capture_default_str();
    command->callback([context, options] {
        context.chosen = [context, options] {
            return withOwner(context.target,
                             [&](db::Connection& owner) { return certifyProvider(owner, context, *options); });
        };
    });
}

} // namespace tekil::daemon
