#include "core/payments/pipeline/traffic.h"

namespace tekil::operations {

void Traffic::claimed(const Operation& operation, bool keyExisted)
{
    if (operation.isNewPayment())
        m_recorder.claimed(operation.submission().merchantId, keyExisted);
}

void Traffic::conflicted(const Operation& operation)
{
    if (operation.isNewPayment())
        m_recorder.conflicted(operation.submission().merchantId);
}

void Traffic::accepted(const Operation& operation)
{
    m_changed = true;
    if (operation.isNewPayment())
        m_recorder.accepted(operation.submission().merchantId, operation.call.providerId);
}

void Traffic::finished(const Operation& operation, bool isFinal)
{
    m_changed = true;
    if (isFinal && operation.isNewPayment())
        ++m_ended;
}

// Only an attempt counts for the latency, not a preparation.
void Traffic::providerResponded(const Operation& operation, const providers::ChargeOutcome& outcome,
                                const std::string& name)
{
    using enum metrics::ProviderVerdict;
    using providers::Proof;
    const std::int64_t provider = operation.call.providerId;
    if (outcome.isForbidden())
        m_recorder.providerVerdict(provider, Forbidden);
    if (!operation.isNewPayment())
        return;
    if (outcome.proof != Proof::Unknown && outcome.proof != Proof::NotSent)
        m_recorder.providerVerdict(provider, outcome.proof == Proof::Refused ? Rejected : Processed);
    if (operation.attempt.number > 0 && outcome.reachedProvider())
        m_recorder.providerResponded(provider, name, bootTime() - outcome.sentAt);
}

} // namespace tekil::operations
