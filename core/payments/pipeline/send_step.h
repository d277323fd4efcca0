// The step that speaks to providers: preparation, a connection, the call, retries and status inquiries. No transaction
// is open meanwhile. Each method is a Stage, may be called from any thread, and does not block.
#pragma once

#include "core/payments/pipeline/context.h"

namespace tekil::operations {

class SendStep {
public:
    SendStep(Context& context, Flow& flow) : m_context(context), m_flow(flow) {}

    void send(const OperationPtr& operation);
    void call(const OperationPtr& operation);
    void retry(const OperationPtr& operation);
    // With `cancels`, an unconfirmed charge is cancelled instead.
    void inquire(const OperationPtr& operation, bool cancels = false);

private:
    // Calls `use` now, or once the provider's settings are loaded.
    void withProvider(const OperationPtr& operation, const std::function<void(const providers::Sender&)>& use);
    void sendWith(const OperationPtr& operation, const providers::Sender& sender);
    void prepare(const OperationPtr& operation, const providers::Sender& sender);
    void inquired(const OperationPtr& operation, providers::InquiryOutcome result);
    void followStage(const OperationPtr& operation, providers::ChargeOutcome outcome);
    void responded(Operation& operation, const providers::ChargeOutcome& outcome, const providers::Sender& sender);
    void notReached(const OperationPtr& operation, const std::string& why);
    void finish(const OperationPtr& operation, Outcome outcome);

    Context& m_context;
    Flow& m_flow;
};

} // namespace tekil::operations
