#include "ui/records/history/history_steps.h"

#include "ui/records/history/event_lines.h"
#include "ui/records/history/event_words.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QCoreApplication>

namespace tekil::ui::history {

using namespace Qt::Literals::StringLiterals;
using namespace payments;

namespace {

struct StepText {
    Q_DECLARE_TR_FUNCTIONS(HistorySteps)
};

bool repeats(const KeyEvent& first, const KeyEvent& next)
{
    static const QStringList repeatable{u"duplicate"_s, u"replay"_s, u"mismatch"_s, u"refusal"_s, u"inquiry"_s};
    const auto agree = [&](QStringView fact) { return first.facts.value(fact) == next.facts.value(fact); };
    return (repeatable.contains(next.kind) || next.facts.value(u"step") == u"inquiry"_s) && first.kind == next.kind
           && first.operationId == next.operationId && first.merchant == next.merchant && agree(u"cause")
           && agree(u"step") && agree(u"refundId") && agree(u"proof") && agree(u"httpStatus") && agree(u"status");
}

QVector<HistoryStep> foldedSteps(const PaymentRecord& record)
{
    QVector<HistoryStep> steps;
    for (const KeyEvent& event : record.events) {
        const bool changesState = std::ranges::find(record.changes, event.atUs, &StateChange::atUs)
                                  != record.changes.end();
        if (steps.isEmpty() || changesState || !repeats(steps.back().event, event))
            steps << HistoryStep{{event.atUs, eventText(record, event), {}}, event, 0, 0, eventDetails(record, event)};
        steps.back().times += event.facts.value(u"times").toInteger(1);
        steps.back().lastUs = event.facts.value(u"lastUs").toInteger(event.atUs);
    }
    return steps;
}

// The step that caused a change: the last one of that instant that is not a request. Without one, it adds a step.
HistoryStep& causeOf(const StateChange& change, QVector<HistoryStep>& steps)
{
    const auto cause = std::find_if(steps.rbegin(), steps.rend(), [&](const HistoryStep& step) {
        return step.atUs == change.atUs && step.event.kind != u"claimed" && step.event.kind != u"line"
               && !(step.lines.size() == 1 && step.lines.front().way == SequenceLine::Way::ToProvider);
    });
    if (cause != steps.rend())
        return *cause;
    const auto later = std::ranges::upper_bound(steps, change.atUs, {}, &HistoryStep::atUs);
    // An import stores its event just after the change that it made.
    const auto file = std::find_if(later, steps.end(),
                                   [](const HistoryStep& step) { return step.event.kind != u"webhook"; });
    if (file != steps.end() && file->event.facts.value(u"verdict") == u"charged"_s && change.to == Shape::Completed)
        return *file;
    return *steps.insert(later, HistoryStep{{change.atUs, {}, {}}, {}, 1, change.atUs, {}});
}

// After a takeover or a stay in the queue, the first request no longer waits for its response.
bool isStillWaiting(const PaymentRecord& record, std::int64_t atUs)
{
    return std::ranges::none_of(record.events, [atUs](const KeyEvent& event) {
        return event.atUs <= atUs
               && (event.kind == u"takeover" || event.kind == u"queued" || event.kind == u"restored"
                   || event.facts.contains(u"needsApproval"));
    });
}

void addStates(const PaymentRecord& record, QVector<HistoryStep>& steps)
{
    bool isFirst = true;
    for (const StateChange& change : statusChangesOf(record)) {
        HistoryStep& step = causeOf(change, steps);
        if (step.text.isEmpty())
            step.text = wordOf(change.to);
        else if (record.changes.contains(change)) // the sentences of the other kinds name their status
            step.text = StepText::tr("%1: %2", "what happened: the state it led to").arg(step.text, wordOf(change.to));
        step.lines << stateLine(record, change.to);
        if (std::exchange(isFirst, false) && !record.key.isEmpty() && isStillWaiting(record, change.atUs))
            step.lines << firstResponse(change.to, record.stored ? record.stored->responseStatus.value_or(0) : 0);
    }
}

// A payment's refunds, captures and cancellations are requests too, and each is answered at its first outcome.
void addFollowUpResponses(const PaymentRecord& record, QVector<HistoryStep>& steps)
{
    QHash<QString, int> waiting; // the stored response of each, by its id
    for (HistoryStep& step : steps) {
        const QJsonObject& facts = step.event.facts;
        if (step.event.kind == u"claimed" && facts.value(u"of").toString(record.kind) != record.kind)
            waiting.insert(step.event.operationId, facts.value(u"responseStatus").toInt());
        const QString id = facts.value(u"refundId").toString(facts.value(u"stepId").toString());
        const Shape status = statusFromName(facts.value(u"status").toString()).value_or(Shape::Processing);
        if (status != Shape::Processing && waiting.contains(id))
            step.lines << firstResponse(status, waiting.take(id));
    }
}

} // namespace

QVector<StateChange> statusChangesOf(const PaymentRecord& record)
{
    if (record.kind == u"dispute" || record.operationId.isEmpty())
        return {};
    QVector<StateChange> changes = record.changes;
    for (const KeyEvent& event : record.events) {
        const Shape from = changes.isEmpty() ? Shape::Processing : changes.back().to;
        const Shape to = statusFromName(event.facts[u"status"].toString()).value_or(Shape::Processing);
        if (event.kind == record.kind && event.operationId == record.operationId && to != from
            && to != Shape::Processing && !isEnd(stateOfStatus(from)))
            changes << StateChange{from, to, {}, event.atUs};
    }
    if (isEnd(record.state) && (changes.isEmpty() || !isEnd(stateOfStatus(changes.back().to))))
        changes << StateChange{Shape::Processing, shapeOf(record.state), {}, record.completedUs};
    return changes;
}

QVector<HistoryStep> stepsOf(const PaymentRecord& record)
{
    QVector<HistoryStep> steps = foldedSteps(record);
    std::int64_t callEndedUs = 0;
    for (HistoryStep& step : steps) {
        const QString &kind = step.event.kind, part = step.event.facts.value(u"step").toString();
        // The unusual end of a call is stored for the call and again for its operation, and is drawn once.
        const bool isDrawn = step.atUs == callEndedUs && (part == u"answer" || part == u"inquiry");
        step.lines = isDrawn ? QVector{SequenceLine{SequenceLine::Kind::Note, step.text}} : linesOf(record, step);
        if (kind == u"answer" || kind == u"no_answer" || kind == u"inquiry")
            callEndedUs = step.atUs;
        if (step.times > 1)
            step.text = StepText::tr("%1, %2 times").arg(step.text, formatter().count(step.times));
    }
    addStates(record, steps);
    addFollowUpResponses(record, steps);
    return steps;
}

} // namespace tekil::ui::history
