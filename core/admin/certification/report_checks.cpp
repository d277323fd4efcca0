// Checks of what the provider reports afterwards: its events, and the rows that a scheduled fetch would import.
#include "core/admin/certification/checks.h"
#include "core/base/clock.h"
#include "core/providers/answer_rules.h"
#include "core/providers/id_time.h"
#include "core/reconciliation/fetch/batch_file.h"
#include "core/reconciliation/fetch/provider_reader.h"
#include "core/reconciliation/readers/common/file_reading.h"
#include "sql_queries.h"

#include <algorithm>
#include <numeric>
#include <set>

namespace tekil::certify {

namespace {

using reconciliation::LineKind;
using Lines = std::vector<reconciliation::SettlementLine>;

Finding judgeEvents(const Run& run)
{
    const std::vector<Subject>& operations = run.probe.operations();
    std::vector<Uuid> ids(operations.size());
    std::ranges::transform(operations, ids.begin(), &Subject::operationId);
    const auto events = run.owner.run(sql::certification::events, db::Params().add(run.probe.row().id).add(ids),
                                      db::Mode::Reads);
    if (!events)
        return notChecked("Cannot read the events: " + events.error().detail);
    std::set<std::string_view> kinds;
    for (int row = 0; row < events->count(); ++row) {
        const std::string_view body = events->text(row, 0);
        const auto about = std::ranges::find(operations, providers::operationOf(body).value_or(Uuid()),
                                             &Subject::operationId);
        if (about == operations.end())
            continue;
        const auto outcome = providers::classifyObject(body, about->operationId, about->amount, about->kind);
        if (outcome.code == "amount_mismatch" && !startsStages(about->kind)) // a hold may be captured in part
            return failed("An event has another amount than its operation: " + std::string(body));
        if (outcome.code == "unreadable_answer" && run.probe.sender().adapter().speaksTekilProtocol())
            return failed("An event has a status that its operation cannot have: " + std::string(body));
        kinds.insert(nameOf(about->kind));
    }
    if (kinds.empty())
        return notChecked("No engine accepted an event. Run one that the provider reaches at /providers/"
                          + run.probe.row().name + "/events, and look for 401 in the provider's delivery log.");
    std::string names;
    for (const std::string_view kind : kinds)
        names.append(names.empty() ? "" : ", ").append(kind);
    return held("An engine accepted signed events that name their operation: " + names + ".");
}

Result<void> addLines(const fetch::Batch& batch, Lines& lines)
{
    if (batch.rows.empty())
        return {};
    fetch::Places all(batch.rows.size());
    std::iota(all.begin(), all.end(), 0);
    const reconciliation::Profile profile = fetch::profileOf(batch);
    const auto report = fetch::withFile(batch, all, [&](int fd) {
        return reconciliation::readFile(fd, {.profile = &profile, .limits = {}, .firstLines = all.size()});
    });
    if (!report)
        return report.error();
    if (!report->firstRejects.empty())
        return fetch::unexpectedResponse("the profile " + batch.profile + " rejects "
                                         + report->firstRejects.front().raw);
    lines.insert(lines.end(), report->firstLines.begin(), report->firstLines.end());
    return {};
}

// The days of the run, without importing them.
Result<Lines> fetchLines(const Run& run)
{
    fetch::ProviderReader reader(run.probe.sender(), run.options.isStopping);
    Lines lines;
    // A payout's own list is skipped, because its rows are those of the days.
    const fetch::Session session{
        .get = [&reader](const http::OutRequest& request) { return reader.get(request); },
        .import = [&lines](const fetch::Batch& batch) { return addLines(batch, lines); },
        .isFetched = [](const std::string& /*payout*/) { return Result<bool>(true); },
        .noteUndecided = [](std::optional<Uuid> /*hold*/) {},
        .reportDispute = [](const std::string& /*dispute*/) { return Result<void>(); },
        .openDisputes = [] { return Result<std::vector<std::string>>(std::vector<std::string>()); }};
    const fetch::Source source = fetch::sourceOf(run.probe.row().kind);
    const auto dayOf = [&source](std::int64_t ms) {
        return (ms / 1'000 + source.utcOffsetSeconds) / fetch::kDaySeconds;
    };
    const std::int64_t first = dayOf(providers::timeOfId(run.charge->operationId));
    for (fetch::Slice slice{.day = first, .firstDay = first}; slice.day <= dayOf(wallClockMs());) {
        const auto next = source.fetch(session, slice);
        if (!next)
            return next.error();
        slice.page = *next;
        slice.day += next->empty() ? 1 : 0;
    }
    return lines;
}

// Charged and refunded, in the currency that the customer paid. A basket's items can have fractions of a minor unit.
std::pair<std::int64_t, std::int64_t> listedAmounts(const Lines& lines, const Subject& payment)
{
    constexpr __int128_t kScale = reconciliation::kRemainderScale;
    __int128_t charged = 0, refunded = 0;
    for (const reconciliation::SettlementLine& line : lines) {
        const std::optional<Money>& money = line.original ? line.original : moneyOf(line);
        const bool isOfPayment = payment.reference.empty() ? line.refs.merchant == payment.operationId.text()
                                                           : line.refs.provider == payment.reference;
        if (!isOfPayment || !money || money->currency() != payment.amount.currency())
            continue;
        const __int128_t exact = (money->minor() * kScale) + line.itemRemainder.value_or(0);
        const __int128_t size = exact < 0 ? -exact : exact;
        if (line.kind == LineKind::Sale || line.kind == LineKind::CaptureReversal)
            charged += line.kind == LineKind::Sale ? size : -size;
        else if (line.kind == LineKind::Refund || line.kind == LineKind::Void)
            refunded += size;
    }
    const auto rounded = [](__int128_t sum) { return static_cast<std::int64_t>((sum + (kScale / 2)) / kScale); };
    return {rounded(charged), rounded(refunded)};
}

Finding judgeLines(const Run& run, const Lines& lines)
{
    const auto isListed = [&lines](const TestPayment& payment) {
        return listedAmounts(lines, payment.subject) != std::pair<std::int64_t, std::int64_t>(0, 0);
    };
    if (std::ranges::none_of(run.probe.payments(), isListed))
        return notChecked("The provider lists no transaction of this run yet. Run again with a longer --wait.");
    for (const TestPayment& payment : run.probe.payments()) {
        const auto [charged, refunded] = listedAmounts(lines, payment.subject);
        const auto text = [&run](std::int64_t minor) { return Money(minor, run.options.amount.currency()).decimal(); };
        if (charged != payment.capturedMinor || refunded < payment.refundedMinor
            || refunded > payment.refundedMinor + payment.pendingMinor)
            return failed("Payment " + payment.subject.reference + " charged " + text(payment.capturedMinor)
                          + " and refunded " + text(payment.refundedMinor) + ", but its rows have " + text(charged)
                          + " and " + text(refunded) + ".");
    }
    return held("The fetched rows have every charge and refund, and no decline or released hold.");
}

} // namespace

Finding checkEvents(Run& run)
{
    if (!run.hasEvents)
        return notChecked("The provider has no event secret. Set it with `provider events`.");
    // The first events were due at the start of the run, and many test setups receive none.
    const auto limit = std::min<std::chrono::milliseconds>(run.options.wait, std::chrono::seconds(20));
    Finding finding;
    run.probe.waitUntil(
        [&] {
            finding = judgeEvents(run);
            return finding.verdict != Verdict::NotChecked;
        },
        limit);
    return finding;
}

// A fetch reads each dispute by its id. Without the permission, Stripe returns 403 even for an unknown one.
Finding checkDisputes(Run& run)
{
    const http::Outcome outcome = run.probe.call({.method = "GET", .path = "/v1/disputes/du_0"});
    const auto* response = std::get_if<http::Answered>(&outcome);
    if (response && response->status == 404)
        return held("The key may read disputes.");
    return failed("Expected a key that may read disputes, but got "
                  + errorTextOf(run.probe.sender().adapter(), outcome));
}

Finding checkFetch(Run& run)
{
    if (run.probe.sender().adapter().speaksTekilProtocol())
        return notChecked("The protocol has no call that lists transactions.");
    Finding finding;
    run.probe.waitUntil([&] {
        const auto lines = fetchLines(run);
        finding = lines ? judgeLines(run, *lines) : failed("Cannot fetch: " + lines.error().detail);
        return !lines || finding.verdict == Verdict::Held;
    });
    return run.options.isStopping() ? notChecked("The run was interrupted.") : finding;
}

} // namespace tekil::certify
