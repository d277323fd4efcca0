#include "ui/records/payments/desk_standing.h"

#include "sql_console.h"
#include "ui/records/payments/payment_record.h"
#include "ui/records/payments/payment_words.h"
#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/widgets/text/moment.h"

#include <QCoreApplication>

#include <algorithm>

namespace tekil::ui::payments {

using namespace Qt::Literals::StringLiterals;

namespace {

struct Words {
    Q_DECLARE_TR_FUNCTIONS(DeskStanding)
};

QString proofSoFar(const PaymentRecord& record)
{
    const auto sent = std::count_if(record.attempts.begin(), record.attempts.end(), [&record](const Attempt& attempt) {
        return attempt.state != u"not_sent"_s && attempt.step == record.attempts.back().step;
    });
    const QString sends = Words::tr("%n attempts", nullptr, static_cast<int>(sent));
    return record.standing->asked > 0
               ? Words::tr("%1, %2", "how often sent, how often asked")
                     .arg(sends, Words::tr("%n status inquiries", nullptr, record.standing->asked))
               : Words::tr("%1, no status inquiry yet", "how often sent").arg(sends);
}

// What the provider said when it was asked last.
QString lastAnswer(const PaymentRecord& record)
{
    const auto last = std::find_if(record.events.rbegin(), record.events.rend(),
                                   [](const KeyEvent& event) { return event.kind == u"inquiry"_s; });
    const QString code = last == record.events.rend() ? QString() : last->facts.value(u"code"_s).toString();
    return code.isEmpty() ? QString() : reasonWords(code);
}

} // namespace

Query notesQuery(const QString& kinds, const QString& objectId)
{
    return statement(sql::console::desk::notes,
                     {{u":kinds"_s, QString(u'{' + kinds + u'}')}, {u":object_id"_s, objectId}});
}

DeskStanding deskStandingOf(const QJsonObject& item, bool engineAsks, bool isAssigneeAway)
{
    const QJsonObject details = item[u"details"].toObject();
    return {.asked = details[u"inquiries"].toInt(),
            .askedUs = details[u"asked_us"].toInteger(),
            .againUs = details[u"due_us"].toInteger(),
            .canAsk = details[u"can_ask"].toBool(),
            .isAsking = details[u"is_asking"].toBool(),
            .engineAsks = engineAsks,
            .takenBy = item[u"assignee"].toString(),
            .isTakerAway = isAssigneeAway};
}

QVector<DeskNote> deskNotesOf(const Rows& rows)
{
    QVector<DeskNote> notes;
    for (const Row& row : rows)
        notes << DeskNote{row.int64(0), row.text(1), row.text(2)};
    return notes;
}

QString asksAgainWords(const DeskStanding& standing, std::int64_t nowUs)
{
    if (!standing.canAsk)
        return Words::tr("Not supported");
    if (standing.isAsking)
        return Words::tr("In progress");
    const QString at = momentText(standing.againUs, nowUs);
    const bool isDue = standing.againUs <= nowUs;
    if (standing.engineAsks)
        return isDue ? Words::tr("Due now") : at;
    return isDue ? Words::tr("Queued since %1", "no engine asks").arg(at)
                 : Words::tr("%1, no engine", "when it would be asked").arg(at);
}

QString takerWords(const QString& login, bool isAway)
{
    return isAway ? Words::tr("%1, away", "a person").arg(login) : login;
}

QVector<Fact> standingFactsOf(const PaymentRecord& record, std::int64_t nowUs)
{
    if (!record.standing)
        return {};
    const DeskStanding& standing = *record.standing;
    QVector<Fact> facts;
    if (record.isUnknown())
        facts << Fact{Words::tr("Calls so far"), proofSoFar(record)};
    if (standing.askedUs > 0) {
        const QString at = momentText(standing.askedUs, nowUs), said = lastAnswer(record);
        facts << Fact{Words::tr("Last inquiry"), said.isEmpty() ? at : at + u": "_s + said};
    }
    if (record.isUnknown())
        facts << Fact{Words::tr("Next inquiry"), asksAgainWords(standing, nowUs)};
    facts << Fact{Words::tr("Assignee"), standing.takenBy.isEmpty()
                                             ? Words::tr("Unassigned")
                                             : takerWords(standing.takenBy, standing.isTakerAway)};
    return facts;
}

} // namespace tekil::ui::payments
