// Log lines about one operation, which name its merchant, key and provider. Thread-safe.
#pragma once

#include "core/base/log.h"
#include "core/payments/pipeline/operation.h"
#include "core/providers/provider_registry.h"

namespace tekil::operations {

class Flow;

// What a line is about. `providerId` and `httpStatus` may be 0.
struct LogSubject {
    std::int64_t merchantId = 0;
    std::string key;
    Uuid operationId;
    std::int64_t providerId = 0;
    int httpStatus = 0;

    static LogSubject of(const Operation& operation, std::optional<std::int32_t> httpStatus = {});
};

class OperationLog {
public:
    explicit OperationLog(const providers::ProviderRegistry& providers) : m_providers(providers) {}

    void rememberMerchant(std::int64_t id, const std::string& name);

    // Writes the line within the limit for its kind and provider; see logging::Limit. A name that this engine does not
    // know yet is read first, in the background.
    void write(Flow& flow, logging::Level level, const std::string& kind, const std::string& text,
               const LogSubject& subject);
    // Logs a call without a response, a 5xx, and a request that the provider did not execute. Ignores other outcomes.
    void noteCall(Flow& flow, const Operation& operation, std::string_view call,
                  const providers::ChargeOutcome& outcome);
    // `cause` is a code, such as no_answer.
    void noteUnknown(Flow& flow, OperationKind kind, std::string_view cause, const LogSubject& subject);

private:
    const providers::ProviderRegistry& m_providers;
    logging::Limit m_limit;
    std::mutex m_mutex;
    std::map<std::int64_t, std::string> m_merchants;
};

} // namespace tekil::operations
