#include "app/sandbox/bank.h"

#include "app/sandbox/bank_page.h"
#include "app/sandbox/dialects/iyzico_dialect.h"
#include "app/sandbox/dialects/reports.h"
#include "app/sandbox/dialects/stripe_dialect.h"
#include "core/base/clock.h"
#include "core/base/json.h"
#include "core/base/money.h"
#include "core/http/problem.h"
#include "core/http/server.h"

#include <algorithm>

namespace tekil::sandbox {

using http::ProblemType;
using http::Request;
using http::Responder;
using http::Response;
using http::RetryAdvice;

namespace {

constexpr std::string_view kPanelCancel = "/panel/cancel/"; // followed by the payment's operation id

Response lateAnswer()
{
    return http::problem(409, "send-before-passed", "The instant in Send-Before has passed",
                         "Nothing was booked, and nothing will be for this request.", RetryAdvice::SameKey);
}

// Of "/charges" and "/charges/ID".
std::optional<BankKind> kindOfPath(std::string_view path)
{
    const std::string_view plural = path.substr(1, path.find('/', 1) - 1);
    return plural.ends_with('s') ? bankKindOf(plural.substr(0, plural.size() - 1)) : std::nullopt;
}

} // namespace

struct Bank::Impl : BankCore {
    using BankCore::BankCore;

    void route(const Request& request, const Responder& responder);
    bool isAuthorized(const Request& request);
    void receive(BankKind kind, const Request& request, const Responder& responder);
    std::optional<Response> intercept(const BankOperation& operation, std::int64_t sendBeforeUs);
    Response inquiry(BankKind kind, const std::string& operationId);
    Response sendBack(const std::string& withdrawal);
    Response cancelHold(const std::string& payment);
    Result<void> follow(std::string_view json);
    Response script(const std::string& json);
    Response ledgerAnswer(const Request& request);
    Response settlementAnswer(const Request& request);
    std::string countsJson();
    Response configureEvents(const std::string& json);
    Result<void> sendEventsTo(const std::string& url, std::string secret);
    BankEntry* find(const std::string& payment); // under the lock

    BankOptions options;
    StripeDialect stripe{*this};
    std::unique_ptr<http::Server> server; // its handler holds this weakly
};

void Bank::Impl::route(const Request& request, const Responder& responder)
{
    const bool isGet = request.method == "GET";
    const bool isPost = request.method == "POST";
    const std::string& path = request.path;
    const auto kind = kindOfPath(path);
    const std::size_t idAt = path.find('/', 1);
    const bool isReturn = kind == BankKind::Withdrawal && path.ends_with("/return") && path.rfind('/') > idAt;
    const bool isInquiry = kind && idAt != std::string::npos && !isReturn;
    const bool isPosted = (kind && !isInquiry) || isReturn || path == "/script" || path == "/release"
                          || path == "/events";
    const bool isRead = isInquiry || path == "/ledger" || path == "/ledger/counts" || path == "/settlement"
                        || path == "/settlement/stripe" || path == "/settlement/iyzico";
    if (path.starts_with("/v1/"))
        stripe.route(request, responder);
    else if (path.starts_with("/payment/") || path.starts_with("/v2/") || path.starts_with("/cardstorage/"))
        routeIyzico(*this, request, responder);
    else if (path.starts_with(kPagePath))
        responder.answer(servePage(*this, request));
    else if (isPost && path.starts_with(kPanelCancel))
        responder.answer(cancelHold(path.substr(kPanelCancel.size())));
    else if (kind && !isAuthorized(request))
        responder.answer(http::problem(ProblemType::Unauthorized, "Send the script's secret as a Bearer token."));
    else if (!isPosted && !isRead)
        responder.answer(http::problem(ProblemType::NotFound, "app/bank/README.md lists the bank's endpoints."));
    else if (isPosted ? !isPost : !isGet)
        responder.answer(http::problem(ProblemType::MethodNotAllowed, "app/bank/README.md says what the bank takes."));
    else if (path == "/script")
        responder.answer(script(request.body));
    else if (path == "/release")
        responder.answer(http::jsonResponse(200, JsonWriter().number("released", release()).take()));
    else if (path == "/events")
        responder.answer(configureEvents(request.body));
    else if (isReturn)
        responder.answer(sendBack(path.substr(idAt + 1, path.rfind('/') - idAt - 1)));
    else if (kind && isInquiry)
        responder.answer(inquiry(*kind, path.substr(idAt + 1)));
    else if (kind)
        receive(*kind, request, responder);
    else
        responder.answer(path.starts_with("/settlement") ? settlementAnswer(request) : ledgerAnswer(request));
}

bool Bank::Impl::isAuthorized(const Request& request)
{
    const std::lock_guard lock(mutex);
    const std::string* given = request.headers.find("Authorization");
    if (given && given->ends_with(kWrongSecret))
        return false;
    return rules.secret.empty() || (given && *given == "Bearer " + rules.secret);
}

void Bank::Impl::receive(BankKind kind, const Request& request, const Responder& responder)
{
    const auto read = readOperation(request, kind);
    const auto sendBeforeUs = readSendBefore(request);
    if (!read || !sendBeforeUs) {
        responder.answer(http::problemOf(read ? sendBeforeUs.error() : read.error()));
        return;
    }
    operate({.operation = *read,
             .intercept = [this, operation = *read, before = *sendBeforeUs] { return intercept(operation, before); },
             .respond = [](const BankEntry& entry) { return http::jsonResponse(201, entryJson(entry)); },
             .fail =
                 [](int status, const std::string& /*code*/) {
                     return http::problem(status, "scripted-error", "The script says so", "A scripted error.",
                                          RetryAdvice::SameKey);
                 }},
            responder);
}

std::optional<Response> Bank::Impl::intercept(const BankOperation& operation, std::int64_t sendBeforeUs)
{
    if (const BankEntry* known = rules.idempotent ? books.ofKey(operation.idempotencyKey, rules.forgetKeysAfter)
                                                  : nullptr) {
        if (!samePayload(known->operation, operation))
            return http::problem(ProblemType::PayloadMismatch, "This key was used with another payload.");
        ++books.counts.replayed;
        return http::jsonResponse(200, entryJson(*known));
    }
    if (wallClockUs() < sendBeforeUs)
        return std::nullopt;
    ++books.counts.late;
    return lateAnswer();
}

Response Bank::Impl::inquiry(BankKind kind, const std::string& operationId)
{
    const std::lock_guard lock(mutex);
    ++books.counts.inquiries;
    if (!rules.inquiry)
        return http::problem(501, "no-inquiry", "This provider has no status inquiry",
                             "The script sets inquiry to false.", RetryAdvice::Never);
    if (const BankEntry* found = books.ofOperation(kind, operationId))
        return http::jsonResponse(200, entryJson(*found));
    return http::jsonResponse(404,
                              JsonWriter().member("operationId", operationId).member("status", "not_found").take());
}

Response Bank::Impl::sendBack(const std::string& withdrawal)
{
    const std::lock_guard lock(mutex);
    if (!returnWithdrawal(withdrawal, wallClockUs()))
        return http::problem(ProblemType::NotFound, "No paid withdrawal has this operation id.");
    return http::jsonResponse(200, "{}");
}

Response Bank::Impl::cancelHold(const std::string& payment)
{
    const std::lock_guard lock(mutex);
    const BankEntry* entry = books.ofPayment(payment);
    if (!entry || !cancelInPanel(*entry))
        return http::problem(ProblemType::NotFound, "No open hold has this operation id.");
    return http::jsonResponse(200, "{}");
}

Result<void> Bank::Impl::follow(std::string_view json)
{
    auto read = BankScript::fromJson(json);
    if (!read)
        return read.error();
    const std::lock_guard lock(mutex);
    rules = std::move(*read);
    books.pageLifetime = rules.pageLifetime.value_or(options.pageLifetime);
    books.holdLifetime = rules.holdLifetime.value_or(options.holdLifetime);
    if (rules.forgetKeys) {
        books.forgetKeys();
        stripe.forgetKeys();
    }
    return {};
}

Response Bank::Impl::script(const std::string& json)
{
    if (const auto followed = follow(json); !followed)
        return http::problemOf(followed.error());
    const std::lock_guard lock(mutex);
    return http::jsonResponse(200, JsonWriter().number("rules", rules.rules.size()).take());
}

Result<void> Bank::Impl::sendEventsTo(const std::string& url, std::string secret)
{
    auto created = BankEvents::create(loop(), url, std::move(secret));
    if (!created)
        return created.error();
    const std::lock_guard lock(mutex);
    events = *std::move(created);
    return {};
}

Response Bank::Impl::configureEvents(const std::string& json)
{
    const auto body = parseJson(json);
    if (!body || !body->at("secret").isString() || !sendEventsTo(body->at("url").text, body->at("secret").text))
        return http::problem(ProblemType::RequestInvalid, "Send an object with an HTTP \"url\" and a \"secret\".");
    return http::jsonResponse(200, "{}");
}

BankEntry* Bank::Impl::find(const std::string& payment)
{
    const std::size_t at = payment.rfind(kPagePath);
    return at == std::string::npos ? books.ofPayment(payment) : books.ofPage(payment.substr(at + kPagePath.size()));
}

std::string Bank::Impl::countsJson()
{
    const BankCounts& counts = books.counts;
    return JsonWriter()
        .number("requests", counts.requests)
        .number("booked", counts.booked)
        .number("operations", counts.operations)
        .number("duplicates", counts.duplicates)
        .number("refundRequests", counts.refundRequests)
        .number("refunds", counts.refunds)
        .number("stepRequests", counts.stepRequests)
        .number("authorizations", counts.authorizations)
        .number("checkouts", counts.checkouts)
        .number("captures", counts.captures)
        .number("cancellations", counts.cancellations)
        .number("withdrawals", counts.withdrawals)
        .number("inquiries", counts.inquiries)
        .number("declined", counts.declined)
        .number("pending", counts.pending)
        .number("replayed", counts.replayed)
        .number("late", counts.late)
        .number("unanswered", counts.unanswered)
        .number("held", counts.held)
        .take();
}

Response Bank::Impl::ledgerAnswer(const Request& request)
{
    const std::lock_guard lock(mutex);
    if (request.path == "/ledger/counts")
        return http::jsonResponse(200, countsJson());
    const auto wanted = request.queryValues("operationId");
    std::string charges;
    std::string refunds;
    std::string steps;
    std::string withdrawals;
    for (const BankEntry& entry : books.entries()) {
        const BankOperation& operation = entry.operation;
        if (operation.kind != BankKind::Charge && operation.kind != BankKind::Refund
            && entry.status != BankStatus::Declined && entry.status != BankStatus::Pending)
            steps.append(steps.empty() ? "" : ",").append(quoteJson(operation.operationId));
        if (!entry.isInBooks() || (!wanted.empty() && wanted[0] != operation.operationId))
            continue;
        const bool isRefund = operation.kind == BankKind::Refund;
        std::string& list = isRefund ? refunds : isPayment(operation.kind) ? charges : withdrawals;
        list += list.empty() ? "" : ",";
        JsonWriter json;
        json.member("providerReference", entry.reference)
            .member("operationId", operation.operationId)
            .member("idempotencyKey", operation.idempotencyKey)
            .member("merchantReference", entry.merchantReference)
            .member("amount", decimalFromMinor(entry.bookedMinor, operation.currency.exponent()))
            .member("currency", operation.currency.code())
            .member("bookedAt", rfc3339(entry.bookedAtUs));
        if (isRefund)
            json.member("originalOperationId", operation.originalOperationId);
        if (operation.kind == BankKind::Withdrawal)
            json.member("destination", operation.destination).boolean("returned", entry.returnedAtUs > 0);
        list += json.take();
    }
    return http::jsonResponse(200, JsonWriter()
                                       .raw("counts", countsJson())
                                       .raw("charges", "[" + charges + "]")
                                       .raw("refunds", "[" + refunds + "]")
                                       .raw("withdrawals", "[" + withdrawals + "]")
                                       .raw("steps", "[" + steps + "]")
                                       .take());
}

Response Bank::Impl::settlementAnswer(const Request& request)
{
    const std::lock_guard lock(mutex); // nothing is booked between the clock and the books
    const auto period = readPeriod(request, wallClockUs());
    if (!period)
        return http::problemOf(period.error());
    auto csv = request.path.ends_with("stripe")   ? stripeReport(books, *period)
               : request.path.ends_with("iyzico") ? iyzicoReport(books, *period)
                                                  : books.settlementCsv(*period);
    if (!csv)
        return http::problemOf(csv.error());
    std::string name = period->text;
    std::erase(name, ':');
    std::replace(name.begin(), name.end(), '/', '_');
    return {200,
            {{"Content-Type", "text/csv; charset=utf-8; header=present"},
             {"Content-Disposition", "attachment; filename=\"settlement-" + name + ".csv\""}},
            *std::move(csv)};
}

// ---- Bank

Bank::Bank(std::shared_ptr<Impl> impl) : m_impl(std::move(impl)) {}

Result<std::unique_ptr<Bank>> Bank::start(http::Loop& loop, BankOptions options)
{
    auto impl = std::make_shared<Impl>(loop);
    impl->options = options;
    if (const auto followed = impl->follow(options.script); !followed)
        return followed.error();
    if (!options.books.empty()) {
        auto journal = BankJournal::open(options.books, impl->books);
        if (!journal)
            return journal.error();
        impl->journal = *std::move(journal);
    }
    http::ServerOptions serving;
    serving.listen = options.listen;
    serving.limits.connections = 20'000;
    serving.limits.bodyBytes *= 4; // form encoding can triple the largest basket, and adds the field names
    serving.handler = [weak = std::weak_ptr<Impl>(impl)](Request request, const Responder& responder) {
        if (const auto self = weak.lock())
            self->route(request, responder);
    };
    auto server = http::Server::start(loop, std::move(serving));
    if (!server)
        return server.error();
    impl->server = std::move(*server);
    return std::unique_ptr<Bank>(new Bank(std::move(impl)));
}

Bank::~Bank()
{
    m_impl->server.reset(); // here, not on a loop thread that lets the last delayed charge go
    m_impl->discardHolds();
    const std::lock_guard lock(m_impl->mutex);
    m_impl->events.reset();
}

std::string Bank::url() const
{
    return m_impl->server->url();
}

Result<void> Bank::setScript(std::string_view json)
{
    return m_impl->follow(json);
}

std::size_t Bank::release()
{
    return m_impl->release();
}

std::vector<BankBooking> Bank::ledger() const
{
    std::vector<BankBooking> out;
    const std::lock_guard lock(m_impl->mutex);
    for (const BankEntry& entry : m_impl->books.entries())
        if (entry.isInBooks() && isPayment(entry.operation.kind))
            out.push_back(BankBooking{entry.reference, entry.operation.idempotencyKey, entry.operation.operationId,
                                      entry.merchantReference,
                                      decimalFromMinor(entry.bookedMinor, entry.operation.currency.exponent()),
                                      std::string(entry.operation.currency.code()), entry.bookedAtUs});
    return out;
}

BankCounts Bank::counts() const
{
    const std::lock_guard lock(m_impl->mutex);
    return m_impl->books.counts;
}

std::string Bank::statusOf(const std::string& payment) const
{
    const std::lock_guard lock(m_impl->mutex);
    const BankEntry* entry = m_impl->find(payment);
    return std::string(entry ? sandbox::statusOf(*entry) : "");
}

bool Bank::actAsCustomer(const std::string& payment, CustomerAction action)
{
    const std::lock_guard lock(m_impl->mutex);
    BankEntry* entry = m_impl->find(payment);
    return entry && m_impl->actAsCustomer(*entry, action);
}

bool Bank::expire(const std::string& payment)
{
    const std::lock_guard lock(m_impl->mutex);
    BankEntry* entry = m_impl->find(payment);
    return entry && m_impl->expire(*entry);
}

bool Bank::returnWithdrawal(const std::string& operationId, std::optional<std::int64_t> atUs)
{
    const std::lock_guard lock(m_impl->mutex);
    return m_impl->returnWithdrawal(operationId, atUs.value_or(wallClockUs()));
}

Result<void> Bank::sendEventsTo(const std::string& url, std::string secret)
{
    return m_impl->sendEventsTo(url, std::move(secret));
}

std::string Bank::takePast(const BankOperation& operation, const BankRule& rule, std::int64_t atUs)
{
    const std::lock_guard lock(m_impl->mutex);
    const BankEntry& entry = m_impl->books.take(operation, rule, atUs);
    if (m_impl->journal)
        m_impl->journal->write(entry);
    return entryJson(entry);
}

Result<std::string> Bank::settlementFile(std::int64_t fromUs, std::int64_t untilUs) const
{
    const std::lock_guard lock(m_impl->mutex);
    return m_impl->books.settlementCsv({rfc3339(fromUs) + "/" + rfc3339(untilUs), fromUs, untilUs});
}

bool Bank::drain(std::chrono::milliseconds within)
{
    return m_impl->server->drain(within);
}

} // namespace tekil::sandbox
