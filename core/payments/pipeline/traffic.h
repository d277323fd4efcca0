// What the steps report to the metrics. The traffic series count payments, so other kinds of operation are left out.
#pragma once

#include "core/metrics/recorder.h"
#include "core/payments/pipeline/operation.h"

namespace tekil::operations {

class Traffic {
public:
    void claimed(const Operation& operation, bool keyExisted);
    void conflicted(const Operation& operation);
    void accepted(const Operation& operation);
    void finished(const Operation& operation, bool isFinal);
    void providerResponded(const Operation& operation, const providers::ChargeOutcome& outcome,
                           const std::string& name);

    metrics::Recorder& recorder() { return m_recorder; }
    std::uint64_t ended() const { return m_ended; }
    // Whether anything that the console shows has changed since the last call.
    bool takeChanged() { return m_changed.exchange(false); }

private:
    metrics::Recorder m_recorder;
    std::atomic<std::uint64_t> m_ended = 0;
    std::atomic<bool> m_changed = false;
};

} // namespace tekil::operations
