// tekild day.
#include "app/daemon/admin_support.h"
#include "app/daemon/setup_commands.h"
#include "app/daemon/setup_support.h"

#include "core/admin/setup/days.h"
#include "core/base/json.h"

#include <CLI/CLI.hpp>

#include <fstream>

namespace tekil::daemon {

namespace {

struct DayOptions {
    ledger::DayExport wanted{.day = {}, .report = "journal"};
    bool omitsTotals = false;
    std::int64_t limit = 31;
    std::optional<std::string> zone, chartFile;
};

Result<void> writeOut(std::string_view text)
{
    if (std::fwrite(text.data(), 1, text.size(), stdout) != text.size())
        return Error{ErrorCode::IoFailed, "cannot write the export"};
    return {};
}

// It reads one byte more than a chart may have, so that the database refuses a larger file.
Result<std::string> readChartFile(const std::string& path)
{
    constexpr std::size_t kLargestChart = 65'536;
    std::ifstream in(path, std::ios::binary);
    std::string text(kLargestChart + 1, '\0');
    in.read(text.data(), static_cast<std::streamsize>(text.size()));
    text.resize(static_cast<std::size_t>(in.gcount()));
    if (text.empty())
        return Error{ErrorCode::IoFailed, "the chart " + path + " is empty or cannot be read"};
    return text;
}

int printDefaultChart(db::Connection& owner, bool json)
{
    if (json)
        return fail({ErrorCode::InvalidArgument, "the chart has no JSON form"});
    const auto lines = ledger::defaultChart(owner);
    if (!lines)
        return fail(lines.error());
    std::string text;
    for (const std::string& line : *lines)
        text += line + "\r\n";
    const Result<void> written = writeOut(text);
    return written ? 0 : fail(written.error());
}

int printDayExport(db::Connection& owner, const DayOptions& options, bool json)
{
    ledger::DayExport wanted = options.wanted;
    wanted.withTotals = !options.omitsTotals;
    wanted.asJson = json;
    if (options.chartFile) {
        const auto chart = readChartFile(*options.chartFile);
        if (!chart)
            return fail(chart.error());
        wanted.chart = *chart;
    }
    const std::string opening = R"({"rows":[)";
    bool isFirst = true;
    Result<void> done = ledger::exportDay(owner, wanted, [&](std::string_view line) {
        if (!json)
            return writeOut(std::string(line) + "\r\n");
        return writeOut((std::exchange(isFirst, false) ? opening + "\n" : ",\n") + std::string(line));
    });
    if (done && json)
        done = writeOut((isFirst ? opening : "\n") + "]}\n");
    if (done && std::fflush(stdout) != 0)
        done = Error{ErrorCode::IoFailed, "cannot write the export"};
    return done ? 0 : fail(done.error());
}

int changeAndShowZone(db::Connection& owner, const std::optional<std::string>& wanted, bool json)
{
    if (wanted)
        if (const auto set = ledger::setLedgerZone(owner, *wanted, runBy()); !set)
            return fail(set.error());
    const auto zone = ledger::ledgerZone(owner);
    return zone ? tell(json, JsonWriter().member("timeZone", *zone).take(), *zone) : fail(zone.error());
}

} // namespace

void addDayCommands(CLI::App& app, const CommandContext& context)
{
    const auto options = std::make_shared<DayOptions>();
    const auto runs = [context, options](CLI::App* command, const std::function<int(db::Connection&)>& run) {
        command->callback([context, options, run] {
            context.chosen = [context, options, run] {
                return withOwner(context.target, run, options->zone ? Target::Use::Changes : Target::Use::Reads);
            };
        });
    };
    CLI::App* day = app.add_subcommand("day", "Lists the ledger's days and exports closed ones.");
    day->require_subcommand(1);

    CLI::App* list = day->add_subcommand("list", "Lists the days and their status, the newest first.");
    list->add_option("--limit", options->limit, "How many days; 31 by default")->check(CLI::Range(1, 100'000));
    runs(list, [context, options](db::Connection& owner) {
        return printEntries("day", ledger::listDays(owner, options->limit), context.json);
    });

    CLI::App* checklist = day->add_subcommand("checklist", "Lists a day's open and carried items.");
    checklist->add_option("DAY", options->wanted.day, "YYYY-MM-DD")->required();
    runs(checklist, [context, options](db::Connection& owner) {
        return printEntries("item", ledger::dayChecklist(owner, options->wanted.day), context.json);
    });

    CLI::App* out = day->add_subcommand("export", "Prints a report of closed days as CSV, or as JSON with --json.");
    out->add_option("DAY", options->wanted.day, "YYYY-MM-DD")->required();
    out->add_option("--to", options->wanted.lastDay, "The last day of a range that begins with DAY");
    out->add_option("--report", options->wanted.report, "journal by default")
        ->check(CLI::IsMember({"trial-balance", "journal", "detailed-journal", "hledger", "period"}));
    out->add_flag("--sum", options->wanted.isSummed, "Sums the days as one period");
    out->add_option("--chart", options->chartFile, "A CSV file that maps a journal to your own accounts");
    out->add_flag("--no-totals", options->omitsTotals, "Leaves out the rows with the control totals");
    runs(out, [context, options](db::Connection& owner) { return printDayExport(owner, *options, context.json); });

    CLI::App* chart = day->add_subcommand("chart", "Prints a chart of accounts to edit and pass to export --chart.");
    runs(chart, [context](db::Connection& owner) { return printDefaultChart(owner, context.json); });

    CLI::App* zone = day->add_subcommand("zone", "Shows or changes the time zone of the days that are still open.");
    zone->add_option("ZONE", options->zone, "An IANA name, such as Europe/Istanbul or UTC");
    runs(zone,
         [context, options](db::Connection& owner) { return changeAndShowZone(owner, options->zone, context.json); });
}

} // namespace tekil::daemon
