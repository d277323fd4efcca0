#include "core/payments/pipeline/operation_log.h"

#include "core/payments/pipeline/context.h"
#include "sql_queries.h"

namespace tekil::operations {

LogSubject LogSubject::of(const Operation& operation, std::optional<std::int32_t> httpStatus)
{
    return {.merchantId = operation.submission().merchantId,
            .key = operation.submission().key,
            .operationId = operation.id,
            .providerId = operation.call.providerId,
            .httpStatus = httpStatus.value_or(0)};
}

void OperationLog::rememberMerchant(std::int64_t id, const std::string& name)
{
    const std::lock_guard lock(m_mutex);
    m_merchants[id] = name;
}

void OperationLog::write(Flow& flow, logging::Level level, const std::string& kind, const std::string& text,
                         const LogSubject& subject)
{
    const providers::Sender sender = m_providers.find(subject.providerId);
    const std::string provider = sender ? sender.row().name : "";
    if (!m_limit.admits(sender ? kind + " of provider " + provider : kind, level))
        return;
    const auto writeWith = [level, text, subject](std::string_view merchantName, std::string_view providerName) {
        logging::write(level, text,
                       {.merchant = merchantName,
                        .key = subject.key,
                        .operation = subject.operationId,
                        .provider = providerName,
                        .status = subject.httpStatus});
    };
    std::unique_lock lock(m_mutex);
    const std::string merchant = m_merchants[subject.merchantId];
    lock.unlock();
    if (!merchant.empty() && (sender || subject.providerId == 0))
        return writeWith(merchant, provider);
    const auto readNames = [this, subject, writeWith](db::Connection& connection) -> Result<void> {
        const auto names = connection.run(
            sql::operations::logNames, db::Params().add(subject.merchantId).add(subject.providerId), db::Mode::Reads);
        if (!names)
            return names.error();
        const std::string name(names->optionalText(0, 0).value_or(""));
        rememberMerchant(subject.merchantId, name);
        writeWith(name, names->optionalText(0, 1).value_or(""));
        return {};
    };
    flow.defer({readNames, [writeWith, merchant, provider](const Error&) { writeWith(merchant, provider); }});
}

// The response's body stays out of the log, because it may name the card holder.
void OperationLog::noteCall(Flow& flow, const Operation& operation, std::string_view call,
                            const providers::ChargeOutcome& outcome)
{
    const bool isError = outcome.httpStatus
                         && (*outcome.httpStatus >= 500 || outcome.backoff
                             || outcome.proof == providers::Proof::NotSent);
    if (!isError && outcome.transportError.empty())
        return;
    const std::string error = isError ? "HTTP " + std::to_string(*outcome.httpStatus) : outcome.transportError;
    write(flow, logging::Level::Warning, "errors", "provider error (" + std::string(call) + "): " + error,
          LogSubject::of(operation, outcome.httpStatus));
}

void OperationLog::noteUnknown(Flow& flow, OperationKind kind, std::string_view cause, const LogSubject& subject)
{
    const bool isPending = cause == "pending"; // normal for a payout or a direct debit
    write(flow, isPending ? logging::Level::Info : logging::Level::Warning,
          isPending ? "pending operations" : "Unknown operations",
          std::string(nameOf(kind)) + " is Unknown: " + std::string(cause), subject);
}

} // namespace tekil::operations
