#include "core/payments/api/cached_payments.h"

namespace tekil::api {

using namespace operations;

namespace {

void replay(Pipeline& pipeline, const Submission& submission, cache::Entry entry)
{
    pipeline.context().traffic.recorder().claimed(submission.merchantId, true);
    pipeline.context().events.note(submission.merchantId, submission.key, entry.operationId, "replay");
    submission.onResponse({.kind = Response::Kind::Final,
                           .status = entry.status,
                           .body = std::move(entry.body),
                           .replayed = true,
                           .operationId = entry.operationId});
}

void submitAndRemember(cache::ResponseCache& cache, Pipeline& pipeline, Submission submission, cache::EntryKey key)
{
    submission.onResponse = [&cache, key = std::move(key),
                             onResponse = std::move(submission.onResponse)](Response result) {
        if (result.kind == Response::Kind::Final)
            cache.remember(key, result.operationId);
        onResponse(std::move(result));
    };
    pipeline.submit(std::move(submission));
}

} // namespace

void submitThroughCache(cache::ResponseCache& cache, Pipeline& pipeline, Submission submission, std::string apiKey)
{
    if (pipeline.halted()) { // the database has lost commits, so an entry may have no record
        cache.countBypass();
        pipeline.submit(std::move(submission));
        return;
    }
    cache::Lookup lookup{.key = {submission.merchantId, std::move(apiKey), submission.key},
                         .hash = {kHashVersion, submission.hash},
                         .onResult = {}};
    lookup.onResult = [&cache, &pipeline, key = lookup.key,
                       submission = std::move(submission)](std::optional<cache::Entry> entry) mutable {
        if (entry && !pipeline.halted())
            replay(pipeline, submission, *std::move(entry));
        else
            submitAndRemember(cache, pipeline, std::move(submission), std::move(key));
    };
    cache.find(std::move(lookup));
}

} // namespace tekil::api
