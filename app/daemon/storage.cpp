// tekild admin storage.
#include "app/daemon/admin_support.h"
#include "app/daemon/setup_commands.h"

#include "core/admin/setup/storage.h"
#include "core/base/duration.h"
#include "core/base/json.h"

#include <CLI/CLI.hpp>

namespace tekil::daemon {

namespace {

using namespace std::chrono_literals;
using std::chrono::seconds;

constexpr seconds kDay = 24h;
constexpr seconds kLongest = 36'500 * kDay;

struct Range {
    seconds least, most;
    bool takesForever = false;
};

std::string textOf(seconds period)
{
    if (period == setup::kForever)
        return "forever";
    for (const auto& [unit, name] : {std::pair<seconds, const char*>(kDay, "d"), {1h, "h"}, {1min, "m"}})
        if (period % unit == 0s && (unit != kDay || period > kDay))
            return std::to_string(period / unit) + name;
    return std::to_string(period.count()) + "s";
}

void addPeriod(CLI::App& command, const std::string& name, std::optional<seconds>& target, Range range,
               const std::string& help)
{
    const auto read = [name, range, &target](const std::string& text) {
        const auto period = readDuration(text);
        if (range.takesForever && text == "forever")
            target = setup::kForever;
        else if (period && *period >= range.least && *period <= range.most)
            target = std::chrono::ceil<seconds>(*period);
        else
            throw CLI::ValidationError(name, "write a duration from " + textOf(range.least) + " to "
                                                 + textOf(range.most) + (range.takesForever ? ", or forever" : ""));
    };
    command.add_option_function<std::string>(name, read, help)->type_name("DURATION");
}

int show(const setup::Storage& storage, bool json)
{
    JsonWriter members;
    members.member("keys", storage.keys);
    std::string keys = storage.keys;
    if (storage.keys == "hash") {
        members.number("partitions", storage.partitions);
        keys += ", " + std::to_string(storage.partitions) + " partitions";
    } else if (storage.keys == "time") {
        members.member("keyWindow", textOf(storage.keyWindow));
        keys += ", UUIDv7 and ULID keys up to " + textOf(storage.keyWindow) + " old";
    }
    members.member("providerBodies", textOf(storage.providerBodies)).member("inbox", textOf(storage.inbox));
    return tell(json, members.member("uploads", textOf(storage.uploads)).take(),
                "keys             " + keys + "\nprovider bodies  " + textOf(storage.providerBodies)
                    + "\ninbox            " + textOf(storage.inbox) + "\nuploads          " + textOf(storage.uploads));
}

int changeAndShow(db::Connection& owner, const setup::StorageChange& change, bool json)
{
    const auto before = setup::readStorage(owner);
    if (!before)
        return fail(before.error());
    const std::string keys = change.keys.value_or(before->keys);
    if (change.partitions && keys != "hash")
        return usage("--partitions needs --keys hash");
    if (change.keyWindow && keys != "time")
        return usage("--key-window needs --keys time");
    if (const auto changed = setup::changeStorage(owner, change, runBy()); !changed)
        return fail(changed.error());
    const auto after = setup::readStorage(owner);
    return after ? show(*after, json) : fail(after.error());
}

} // namespace

void addStorageCommand(CLI::App& admin, const CommandContext& context)
{
    const auto change = std::make_shared<setup::StorageChange>();
    CLI::App* command = admin.add_subcommand(
        "storage", "Shows or changes how idempotency keys are stored and how long bulky data is kept.");
    command
        ->add_option("--keys", change->keys,
                     "plain: one table. time: a partition a day; merchants must send UUIDv7 or ULID keys.\n"
                     "hash: a fixed number of partitions. Stop all engines first")
        ->check(CLI::IsMember({"plain", "time", "hash"}));
    command->add_option("--partitions", change->partitions, "Partitions of the hash profile; 8 by default")
        ->check(CLI::Range(2, 64));
    addPeriod(*command, "--key-window", change->keyWindow, {1h, kDay},
              "The oldest new key that the time profile takes");
    addPeriod(*command, "--provider-bodies", change->providerBodies, {kDay, kLongest, true},
              "Retention of provider requests, responses and events, such as 400d or forever");
    addPeriod(*command, "--inbox", change->inbox, {kDay, kLongest}, "Retention of the worker's inbox rows");
    addPeriod(*command, "--uploads", change->uploads, {kDay, kLongest, true},
              "Retention of imported files that were uploaded in the console; their lines stay");
    command->callback([context, change] {
        context.chosen = [context, change] {
            return withOwner(context.target,
                             [&](db::Connection& owner) { return changeAndShow(owner, *change, context.json); });
        };
    });
}

} // namespace tekil::daemon
