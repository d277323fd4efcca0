#include "core/payments/pipeline/resume.h"

#include "core/payments/pipeline/provider_load.h"

namespace tekil::operations {

namespace {

// A queued operation can be taken as soon as its accept commits, which may be before the accepting thread has let go of
// it.
constexpr int kHandOverChecks = 50;
constexpr std::chrono::milliseconds kHandOverPause{20};

void enter(Context& context, Flow& flow, const OperationPtr& operation, std::int64_t providerId, Stage stage,
           int checksLeft)
{
    if (!context.inFlight.add(operation)) { // still held under its old lease, which the holder will find lost
        if (checksLeft > 0)
            context.loop.after(kHandOverPause, [=, &context, &flow] {
                if (!context.isDraining && !context.halted())
                    enter(context, flow, operation, providerId, stage, checksLeft - 1);
            });
        return;
    }
    context.inFlight.assign(operation, providerId);
    if (operation->submission().key.starts_with("§")) // tekil.internal_key: no other engine remembers it
        context.watch.remember(operation);
    flow.advance(operation, stage);
}

} // namespace

void resume(Context& context, Flow& flow, Resumed resumed, Stage stage)
{
    const auto method = openToken(resumed.method, context.options.secretsKey);
    const auto buyer = openToken(resumed.buyer, context.options.secretsKey);
    const bool isQueued = resumed.origin == Origin::Queue;
    // A slow provider must not fill the engine. Recovery, which is fair over providers, takes these when the lease
    // ends.
    if (isQueued && (isCrowded(context, resumed.providerId) || !method || !buyer))
        return;
    if (!resumed.method.empty())
        resumed.request.method = providers::TextFields::fromJson(method.value_or(""));
    if (!resumed.buyer.empty())
        resumed.request.buyer = providers::TextFields::fromJson(buyer.value_or(""));
    if (!resumed.buyer.empty() && resumed.request.checkout)
        resumed.request.checkout->page = providers::PageOptions::fromJson(resumed.request.buyer[providers::kPageField]);
    Submission submission{.merchantId = resumed.merchantId,
                          .key = std::move(resumed.key),
                          .request = std::move(resumed.request),
                          .wait = std::chrono::hours(isQueued ? 0 : 24)};
    const auto operation = std::make_shared<Operation>(resumed.operationId, std::move(submission), resumed.origin);
    operation->progress = stage == Stage::Accept ? Progress::Claimed
                          : resumed.sent > 0     ? Progress::PossiblySent
                                                 : Progress::Accepted;
    operation->epoch = resumed.epoch;
    operation->wasUnknown = resumed.wasUnknown;
    operation->attempt.number = resumed.openAttempt;
    operation->outcome = std::move(resumed.outcome);
    Operation::Call& call = operation->call;
    call.leastVersion = resumed.providerVersion;
    call.parties = std::move(resumed.parties);
    call.body = std::move(resumed.body);
    call.reference = std::move(resumed.reference);
    call.paymentReference = std::move(resumed.paymentReference);
    call.earlierSends = resumed.sent;
    call.lacksToken = !method || !buyer;
    call.isOverdue = resumed.isOverdue;
    call.isHeld = resumed.isHeld;
    call.spentKeys = resumed.spentKeys;
    call.ifNotFound = resumed.ifNotFound;
    const bool isHandedOver = context.options.queuesPayments && resumed.sent == 0
                              && resumed.origin != Origin::LateInquiry;
    enter(context, flow, operation, resumed.providerId, stage, isHandedOver ? kHandOverChecks : 0);
}

} // namespace tekil::operations
