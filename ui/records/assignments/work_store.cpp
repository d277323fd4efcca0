// One act for all of them: one id, one answer, and one thing to check where that answer was lost.
#include "ui/records/assignments/work_store.h"

#include "sql_console.h"
#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/texts/act_words.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QCoreApplication>

namespace tekil::ui::recovery {

using namespace Qt::Literals::StringLiterals;

namespace {

struct Words {
    Q_DECLARE_TR_FUNCTIONS(UnknownWork)
};

QString nameOf(Work work)
{
    switch (work) {
    case Work::Take: return u"take"_s;
    case Work::GiveBack:
    case Work::HandOver: return u"hand_over"_s;
    case Work::Note: return u"note"_s;
    case Work::AskNow: return u"ask_now"_s;
    case Work::Dismiss: return u"dismiss"_s;
    }
    return {};
}

QString lineOf(Work work, const QString& subject, const QString& text)
{
    switch (work) {
    case Work::Take: return Words::tr("assign %1 to me", "payments").arg(subject);
    case Work::GiveBack: return Words::tr("unassign %1", "payments").arg(subject);
    case Work::HandOver: return Words::tr("reassign %1 to %2", "payments, a person").arg(subject, text);
    case Work::Note: return Words::tr("add a note to %1", "payments").arg(subject);
    case Work::AskNow: return Words::tr("status inquiry for %1", "payments").arg(subject);
    case Work::Dismiss: return Words::tr("dismiss %1", "payments").arg(subject);
    }
    return {};
}

} // namespace

Act workAct(Work work, const QStringList& operationIds, const QString& subject, const QString& text)
{
    const bool hasText = work == Work::HandOver || work == Work::Note || work == Work::Dismiss;
    return {statement(sql::console::desk::work,
                      {{u":act"_s, nameOf(work)},
                       {u":ids"_s, QString(u"{\""_s + operationIds.join(u"\",\""_s) + u"\"}"_s)},
                       {u":words"_s, hasText ? QVariant(text) : QVariant(QMetaType::fromType<QString>())}}),
            lineOf(work, subject, text)};
}

Act referAct(const QString& paymentId, const QString& subject, const QString& note)
{
    return {statement(sql::console::desk::refer, {{u":payment_id"_s, paymentId}, {u":note"_s, note}}),
            Words::tr("send %1 to operations", "a payment").arg(subject)};
}

Query peopleQuery()
{
    return statement(sql::console::desk::people);
}

Tally tallyOf(const QJsonObject& answer)
{
    Tally tally;
    tally.facts = answer.value(u"facts"_s).toObject();
    tally.done = tally.facts.value(u"done"_s).toInt();
    const QJsonObject refused = tally.facts.value(u"refused"_s).toObject();
    for (auto one = refused.begin(); one != refused.end(); ++one)
        tally.refused.insert(one.key(), one.value().toInt());
    if (tally.done == 0 && tally.refused.isEmpty()) // refused as a whole, before any payment was looked at
        tally.refused.insert(answer.value(u"code"_s).toString(), 1);
    return tally;
}

QString tallySentence(Work work, const Tally& tally, std::int64_t queuedSinceUs)
{
    if (tally.done == 0)
        return Words::tr("Nothing was changed.");
    switch (work) {
    case Work::Take: return Words::tr("%n assigned to you.", nullptr, tally.done);
    case Work::GiveBack: return Words::tr("%n unassigned.", nullptr, tally.done);
    case Work::HandOver: return Words::tr("%n reassigned.", nullptr, tally.done);
    case Work::Note: return Words::tr("Note added to %n items.", nullptr, tally.done);
    case Work::Dismiss: return Words::tr("%n dismissed.", nullptr, tally.done);
    case Work::AskNow:
        return queuedSinceUs > 0
                   ? Words::tr("%n queued since %1: no running engine has the recovery role.", nullptr, tally.done)
                         .arg(formatter().shortTime(queuedSinceUs))
                   : Words::tr("%n status inquiries queued.", nullptr, tally.done);
    }
    return {};
}

QString tallyRefusals(const Tally& tally)
{
    QStringList parts;
    for (auto one = tally.refused.begin(); one != tally.refused.end(); ++one) {
        const RefusalWords words = refusalWords(one.key(), one.value() == 1 ? tally.facts : QJsonObject());
        parts << Words::tr("%1 skipped: %2", "how many, why").arg(formatter().count(one.value()), words.sentence);
        if (tally.refused.size() == 1)
            parts << words.whatToDo;
    }
    return parts.join(u' ');
}

} // namespace tekil::ui::recovery
