#include "app/daemon/delivery_commands.h"

#include "app/daemon/admin_support.h"
#include "app/daemon/setup_support.h"
#include "core/base/json.h"

#include <CLI/CLI.hpp>

#include <thread>

namespace tekil::daemon {

namespace {

using namespace std::chrono_literals;

constexpr auto kLongestTest = 30s; // twice the timeout of a delivery

struct Delivery {
    std::string merchant;
    std::optional<std::string> event;
};

// An engine sends the event, so the test covers its network, proxy and secrets key.
Result<void> waitForTest(db::Connection& owner, const std::string& merchant)
{
    for (const auto end = std::chrono::steady_clock::now() + kLongestTest; std::chrono::steady_clock::now() < end;) {
        const auto entries = setup::listEntries(owner, "webhook");
        if (!entries)
            return entries.error();
        for (const std::string& entry : *entries) {
            const auto webhook = parseJson(entry);
            if (!webhook || webhook->textOf("name") != merchant)
                continue;
            if (webhook->textOf("connection") == "passed")
                return {};
            if (webhook->textOf("connection") == "failed")
                return Error{ErrorCode::Refused, "the test event failed: " + webhook->at("connectionDetail").text};
        }
        std::this_thread::sleep_for(100ms);
    }
    return Error{ErrorCode::NoAnswer,
                 "the test event is still queued; it needs a running engine with the relay role and the secrets key"};
}

int test(const CommandContext& context, const Delivery& delivery)
{
    return withOwner(context.target, [&](db::Connection& owner) {
        const auto queued = applyChange(owner, {"change_webhook", delivery.merchant, R"({"change":"test"})"});
        const auto delivered = queued ? waitForTest(owner, delivery.merchant) : queued.error();
        return delivered ? tell(context.json, R"({"delivered":true})", "the test event was delivered")
                         : fail(delivered.error());
    });
}

int resend(const CommandContext& context, const Delivery& delivery)
{
    JsonWriter fields;
    fields.member("change", "resend");
    if (delivery.event)
        fields.member("eventId", *delivery.event);
    return applyChange(context.target, {"change_webhook", delivery.merchant, fields.take()}, [&](std::int64_t) {
        return tell(context.json, R"({"queued":true})",
                    delivery.event ? "the event is queued" : "all undelivered events are queued");
    });
}

} // namespace

void addDeliveryCommands(CLI::App& webhook, const CommandContext& context)
{
    const auto delivery = std::make_shared<Delivery>();
    const auto add = [&](const std::string& name, const std::string& help, auto run) {
        CLI::App* command = webhook.add_subcommand(name, help);
        command->add_option("--name", delivery->merchant, "The merchant")->required();
        return command->callback([=] { context.chosen = [=] { return run(context, *delivery); }; });
    };
    add("test", "Has an engine send a test event, and prints the result.", test);
    add("resend", "Retries a merchant's undelivered events now, including parked ones.", resend)
        ->add_option("--event", delivery->event, "Only the event with this id, even if it was delivered");
}

} // namespace tekil::daemon
