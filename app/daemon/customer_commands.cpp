// tekild admin customer.
#include "app/daemon/admin_support.h"
#include "app/daemon/setup_commands.h"
#include "app/daemon/setup_support.h"

#include <CLI/CLI.hpp>
#include <spdlog/fmt/fmt.h>

namespace tekil::daemon {

namespace {

struct CustomerOptions {
    std::string merchant, customer;
};

int eraseCustomer(db::Connection& owner, const CustomerOptions& options, bool json)
{
    JsonWriter fields;
    fields.member("change", "erase_customer").member("customerId", options.customer);
    const auto outcome = setup::applyOrFail(owner, {"change_merchant", options.merchant, fields.take()}, runBy());
    if (!outcome)
        return fail(outcome.error());
    const JsonValue& erased = outcome->facts;
    JsonWriter object;
    for (const char* name : {"payments", "refunds", "wallets"})
        object.raw(name, erased.textOf(name));
    return tell(json, object.take(),
                fmt::format("erased the customer's data; payments: {}, refunds: {}, wallets: {}",
                            erased.textOf("payments"), erased.textOf("refunds"), erased.textOf("wallets")));
}

} // namespace

void addCustomerCommands(CLI::App& admin, const CommandContext& context)
{
    const auto options = std::make_shared<CustomerOptions>();
    CLI::App* erase = admin.add_subcommand("customer", "A merchant's customers.")
                          ->require_subcommand(1)
                          ->add_subcommand("erase", "Erases a customer's personal data for good. Amounts stay.");
    erase->add_option("--merchant", options->merchant, "The merchant")->required();
    erase->add_option("--customer", options->customer, "The customerId, exactly as the merchant sent it")->required();
    erase->callback([context, options] {
        context.chosen = [context, options] {
            return withOwner(context.target,
                             [&](db::Connection& owner) { return eraseCustomer(owner, *options, context.json); });
        };
    });
}

} // namespace tekil::daemon
