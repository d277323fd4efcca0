#include "app/sandbox/history_writer.h"

#include "app/sandbox/bank_script.h"
#include "core/base/clock.h"
#include "core/base/json.h"
#include "core/base/money.h"
#include "core/reconciliation/import/profile_store.h"
#include "sql_demo.h"
#include "sql_queries.h"

#include <sys/mman.h>
#include <unistd.h>

#include <array>
#include <utility>

namespace tekil::sandbox {

namespace {

constexpr std::int64_t kHistoryBatch = 500;

// How the bank books a planned payment; see the statement history.plan.
BankRule ruleFor(std::string_view outcome, std::string_view tag, const BankOperation& charge)
{
    constexpr std::array kDeclineCodes{"insufficient_funds", "do_not_honor",       "insufficient_funds", "expired_card",
                                       "do_not_honor",       "insufficient_funds", "suspected_fraud"};
    BankRule rule;
    if (outcome == "declined") {
        rule.act = BankAct::Decline;
        rule.declineCode = kDeclineCodes.at(static_cast<std::size_t>(charge.amountMinor) % kDeclineCodes.size());
    }
    rule.twice = tag.ends_with(" duplicate");
    if (tag.ends_with(" difference"))
        rule.books = decimalFromMinor(charge.amountMinor / 1'000 * 900, charge.currency.exponent());
    return rule;
}

} // namespace

db::ConnectionSettings historySettings()
{
    db::ConnectionSettings settings = reconciliation::importSettings();
    settings.applicationName = "tekil demo";
    settings.extra = {{"synchronous_commit", "off"}, {"work_mem", "64MB"}, {"plan_cache_mode", "force_generic_plan"}};
    return settings;
}

HistoryWriter::HistoryWriter(db::Connection owner, std::string ownerDsn, const DemoWorld& world)
    : m_owner(std::move(owner)), m_ownerDsn(std::move(ownerDsn)), m_logins(world.logins), m_banks(world.banks)
{
}

Result<void> HistoryWriter::result() const
{
    if (m_error)
        return *m_error;
    return {};
}

std::optional<db::Rows> HistoryWriter::run(const sql::Statement& statement, const db::Params& params)
{
    if (m_error)
        return std::nullopt;
    auto rows = m_owner.run(statement, params);
    return succeeded(rows) ? std::optional(*std::move(rows)) : std::nullopt;
}

std::string HistoryWriter::textOf(const sql::Statement& statement, const db::Params& params)
{
    const auto rows = run(statement, params);
    if (rows && rows->count() == 0)
        m_error = Error{ErrorCode::StatementFailed, std::string(statement.name) + " found no row"};
    return rows && !m_error ? std::string(rows->text(0, 0)) : std::string();
}

void HistoryWriter::beginStep(std::int64_t atUs)
{
    m_stepUs = atUs;
    run(sql::demo::history::beginStep, db::Params().add(rfc3339(atUs)).addNull());
}

void HistoryWriter::processPlannedPayments(const std::function<void(int percent)>& onProgress)
{
    const auto planned = run(sql::demo::history::planned);
    for (std::int64_t first = 1; planned && first <= planned->int64(0, 0); first += kHistoryBatch) {
        onProgress(static_cast<int>(100 * first / planned->int64(0, 0)));
        processBatch(first, first + kHistoryBatch - 1);
    }
    run(sql::demo::history::backdatePayments);
}

std::optional<std::string> HistoryWriter::charge(const db::Rows& sent, int row)
{
    const std::string id = sent.uuid(row, 0).text();
    const std::string_view outcome = sent.text(row, 5), tag = sent.text(row, 6);
    if (outcome == "unsent")
        return std::nullopt;
    const bool isNamed = tag != "unreferenced";
    const BankOperation operation{.kind = BankKind::Charge,
                                  .idempotencyKey = id,
                                  .operationId = isNamed ? id : "",
                                  .originalOperationId = {},
                                  .merchantReference = std::string(isNamed ? sent.text(row, 2) : ""),
                                  .amountMinor = sent.int64(row, 3),
                                  .currency = *Currency::fromCode(sent.text(row, 4))};
    std::string response = m_banks.at(std::string(sent.text(row, 1)))
                               ->takePast(operation, ruleFor(outcome, tag, operation), sent.int64(row, 7));
    return outcome == "lost" ? std::nullopt : std::optional(std::move(response));
}

// Repeated requests are stored between the phases, so that a key's events have their ids in the order of their times.
void HistoryWriter::processBatch(std::int64_t first, std::int64_t last)
{
    namespace history = sql::demo::history;
    const db::Params batch = db::Params().add(first).add(last).add(m_engine);
    const auto repeat = [&](std::string_view phase) { run(history::repeat, db::Params(batch).add(phase)); };
    run(history::claim, batch);
    const auto sent = run(history::send, batch);
    if (!sent)
        return;
    std::vector<Uuid> ids, askedIds;
    std::vector<std::optional<std::string>> responses, askedResponses;
    for (int row = 0; row < sent->count(); ++row) {
        ids.push_back(sent->uuid(row, 0));
        responses.push_back(charge(*sent, row));
        if (sent->boolean(row, 8)) {
            askedIds.push_back(ids.back());
            askedResponses.push_back(std::exchange(responses.back(), std::nullopt));
        }
    }
    repeat("sent");
    run(history::finish, db::Params().add(ids).add(responses).add(m_engine));
    run(history::markPhase, db::Params().add(first).add(last));
    if (!askedIds.empty()) {
        repeat("unknown");
        run(history::inquire, db::Params().add(askedIds).add(askedResponses).add(m_engine));
        run(history::markPhase, db::Params().add(first).add(last));
    }
    repeat("done");
}

void HistoryWriter::sendWaiting(bool areAnswered)
{
    const auto waiting = run(sql::demo::history::waitingOperations);
    for (int row = 0; waiting && row < waiting->count(); ++row) {
        const Uuid id = waiting->uuid(row, 0);
        const BankOperation operation{.kind = *bankKindOf(waiting->text(row, 6)),
                                      .idempotencyKey = id.text(),
                                      .operationId = id.text(),
                                      .originalOperationId = std::string(waiting->text(row, 1)),
                                      .merchantReference = std::string(waiting->text(row, 7)),
                                      .amountMinor = waiting->int64(row, 3),
                                      .currency = *Currency::fromCode(waiting->text(row, 4)),
                                      .destination = std::string(waiting->text(row, 5))};
        std::optional<std::string> response;
        if (areAnswered)
            response = m_banks.at(std::string(waiting->text(row, 2)))->takePast(operation, {}, m_stepUs);
        textOf(sql::demo::history::finishOperation, db::Params().add(id).add(response).add(m_engine));
    }
}

void HistoryWriter::checkout(const std::string& invoice, std::int64_t amountMinor, bool isPaid)
{
    const std::string id = textOf(sql::demo::history::openCheckout,
                                  db::Params().add(m_engine).add(invoice).add(amountMinor));
    std::optional<std::string> response;
    if (isPaid && !m_error)
        response = m_banks.at(kModernBank)
                       ->takePast({.kind = BankKind::Charge,
                                   .idempotencyKey = id,
                                   .operationId = id,
                                   .originalOperationId = {},
                                   .merchantReference = invoice,
                                   .amountMinor = amountMinor,
                                   .currency = *Currency::fromCode("TRY")},
                                  {}, m_stepUs);
    run(sql::demo::history::endCheckout, db::Params().add(id).add(response).add(m_engine));
}

void HistoryWriter::returnWithdrawal(const std::string& provider, const std::string& id)
{
    if (!m_error && !m_banks.at(provider)->returnWithdrawal(id, m_stepUs))
        m_error = Error{ErrorCode::Refused, "the bank has not paid withdrawal " + id};
}

std::string HistoryWriter::settlementCsv(const std::string& provider, std::int64_t fromUs, std::int64_t untilUs)
{
    auto csv = m_banks.at(provider)->settlementFile(fromUs, untilUs);
    return succeeded(csv) ? *std::move(csv) : std::string();
}

std::string HistoryWriter::import(const HistoryFile& file)
{
    const auto profile = reconciliation::findProfile(m_owner, file.profile);
    if (!succeeded(profile))
        return {};
    const int fd = ::memfd_create("tekil-demo", MFD_CLOEXEC);
    Result<reconciliation::ImportReport> report = Error{ErrorCode::IoFailed, "cannot buffer " + file.name};
    if (fd >= 0 && ::pwrite(fd, file.content.data(), file.content.size(), 0) == std::ssize(file.content))
        report = reconciliation::importFile(
            m_owner, fd,
            {.profile = &*profile,
             .provider = file.provider,
             .name = file.name,
             .channel = file.channel,
             .by = file.channel == reconciliation::Channel::Folder ? "folder" : "operations1",
             .lowersPriority = false});
    if (fd >= 0)
        ::close(fd);
    if (!succeeded(report) || !succeeded(reconciliation::applyConsequences(m_owner, m_engine)))
        return {};
    return std::to_string(report->fileId);
}

void HistoryWriter::postPayouts()
{
    constexpr int kMostSteps = 200, kMostLines = 1'000;
    for (int step = 0; step < kMostSteps; ++step) {
        const auto isDue = run(sql::settlement::clear, db::Params().add(m_engine).add(kMostLines));
        if (!isDue || !isDue->boolean(0, 0))
            return;
    }
}

void HistoryWriter::saveProfile(const std::string& name, const std::string& toml)
{
    if (act("operations1", sql::demo::operators::saveProfile, db::Params().add(name).add(toml)))
        succeeded(reconciliation::judgeProfiles(m_owner));
}

std::optional<db::Rows> HistoryWriter::act(const std::string& login, const sql::Statement& statement,
                                           const db::Params& params)
{
    if (m_error)
        return std::nullopt;
    if (!m_operators.contains(login)) {
        auto opened = db::Connection::open(m_ownerDsn + " " + m_logins[login], historySettings());
        if (!succeeded(opened))
            return std::nullopt;
        m_operators.emplace(login, *std::move(opened));
    }
    auto rows = m_operators.at(login).run(statement, params);
    if (!succeeded(rows))
        return std::nullopt;
    if (rows->count() == 1 && rows->text(0, 0) == "done")
        return *std::move(rows);
    m_error = Error{ErrorCode::Refused, std::string(statement.name) + " by " + login + " was refused: "
                                            + std::string(rows->count() == 1 ? rows->text(0, 1) : "no such request")};
    return std::nullopt;
}

std::string HistoryWriter::request(const HistoryRequest& request)
{
    JsonWriter evidence;
    if (!request.evidence.empty())
        evidence.member("kind", "provider_statement").member("text", request.evidence);
    db::Params params;
    params.add(request.kind).add(request.object).add(request.amountMinor).add(request.reasonCode).add(request.reason);
    const auto rows = act(request.by, sql::demo::operators::request, params.add(evidence.take()));
    return rows ? std::string(rows->text(0, 2)) : std::string();
}

void HistoryWriter::approve(const std::string& requestId, const std::string& by)
{
    act(by, sql::demo::operators::decide, db::Params().add(requestId).add("approve").addNull());
    textOf(sql::demo::history::executeRequests, db::Params().add(m_engine));
    sendWaiting();
    run(sql::actions::follow, db::Params().add(1));
}

void HistoryWriter::carry(const std::string& by, const std::string& day, const std::optional<std::string>& kinds,
                          const std::string& note)
{
    act(by, sql::demo::days::carry, db::Params().add(day).add(kinds).add(note));
}

void HistoryWriter::closeDay(const std::string& day, const std::string& by, const std::string& approver,
                             const std::string& reason)
{
    constexpr int kMostSteps = 100;
    approve(request({.by = by, .kind = "close_day", .object = day, .reasonCode = "reviewed", .reason = reason}),
            approver);
    for (int step = 0; step < kMostSteps; ++step)
        if (textOf(sql::demo::days::continueClose, db::Params().add(m_engine)) != "later")
            return;
}

void HistoryWriter::reject(const std::string& requestId, const std::string& by, const std::string& reason)
{
    act(by, sql::demo::operators::decide, db::Params().add(requestId).add("reject").add(reason));
}

void HistoryWriter::take(const std::string& by, const std::string& caseId)
{
    act(by, sql::demo::operators::takeCase, db::Params().add(caseId));
}

void HistoryWriter::note(const std::string& by, const std::string& kind, const std::string& id, const std::string& text)
{
    act(by, sql::demo::operators::note, db::Params().add(kind).add(id).add(text));
}

} // namespace tekil::sandbox
