#include "ui/pages/inbox/problems/problem.h"

#include "ui/records/actions/action_words.h"
#include "ui/records/cases/case_kinds.h"
#include "ui/records/operation/dispute_text.h"
#include "ui/records/operation/operation.h"
#include "ui/records/operation/possible_actions.h"
#include "ui/records/payments/payment_words.h"
#include "ui/toolkit/texts/act_words.h"
#include "ui/toolkit/widgets/text/day.h"
#include "ui/toolkit/widgets/text/format.h"
#include "ui/toolkit/widgets/text/moment.h"

#include <QCoreApplication>

namespace tekil::ui::inbox {

using namespace Qt::Literals::StringLiterals;

namespace {

struct ProblemText {
    Q_DECLARE_TR_FUNCTIONS(ProblemText)
};

bool isUnknownOperation(const InboxProblem& problem)
{
    return problem.kind == u"payment" || problem.kind == u"refund" || problem.kind == u"withdrawal";
}

QString clusterTitle(const InboxProblem& problem)
{
    if (problem.kind == u"message")
        return problem.detail == u"webhook" ? ProblemText::tr("%n webhooks were not delivered", nullptr, problem.count)
                                            : ProblemText::tr("%n messages were not delivered", nullptr, problem.count);
    return problem.kind == u"refund"       ? ProblemText::tr("%n Unknown refunds", nullptr, problem.count)
           : problem.kind == u"withdrawal" ? ProblemText::tr("%n Unknown withdrawals", nullptr, problem.count)
           : problem.cause == u"no_answer" ? ProblemText::tr("%n payments without a response", nullptr, problem.count)
                                           : ProblemText::tr("%n Unknown payments", nullptr, problem.count);
}

// One unit, rounded down.
QString roughly(std::int64_t us)
{
    const std::int64_t minutes = us / 60'000'000;
    return minutes < 60        ? ProblemText::tr("%1 min").arg(std::max<std::int64_t>(minutes, 1))
           : minutes < 48 * 60 ? ProblemText::tr("%1 h").arg(minutes / 60)
                               : ProblemText::tr("%1 d").arg(minutes / (24 * 60));
}

} // namespace

QString InboxProblem::panelId() const
{
    if (!requestId.isEmpty())
        return requestId;
    return kind == u"failed_refund" || kind == u"referral" || kind == u"layout" ? id : subjectId;
}

QStringList InboxProblem::workIds() const
{
    return requestId.isEmpty() ? itemIds : QStringList{requestId};
}

InboxProblem problemFrom(const QJsonObject& row)
{
    const auto text = [&row](QStringView name) { return row[name].toString(); };
    std::optional<Amount> amount;
    if (row[u"amount_minor"].isDouble() && row[u"exponent"].isDouble())
        amount = Amount{row[u"amount_minor"].toInteger(), row[u"exponent"].toInt(), text(u"currency")};
    return {.id = text(u"id"),
            .subjectId = text(u"subject_id"),
            .requestId = text(u"request_id"),
            .itemIds = row[u"item_ids"].toVariant().toStringList(),
            .count = row[u"count"].toInt(),
            .kind = text(u"kind"),
            .detail = text(u"detail"),
            .cause = text(u"cause"),
            .step = text(u"step"),
            .reference = text(u"reference"),
            .merchant = text(u"merchant"),
            .provider = text(u"provider"),
            .key = text(u"idempotency_key"),
            .amount = amount,
            .openedUs = row[u"opened_us"].toInteger(),
            .lastUs = row[u"last_us"].toInteger(),
            .deadlineUs = row[u"deadline_us"].toInteger(),
            .assignee = text(u"assignee"),
            .role = text(u"role"),
            .isCritical = row[u"is_critical"].toBool(),
            .isReferred = row[u"is_referred"].toBool()};
}

QString problemTitle(const InboxProblem& problem)
{
    static const QHash<QString, const char*> titles{
        {u"payment"_s, QT_TRANSLATE_NOOP("ProblemText", "Unknown payment")},
        {u"payment listed"_s, QT_TRANSLATE_NOOP("ProblemText", "Unknown payment, listed in a file")},
        {u"payment absent"_s, QT_TRANSLATE_NOOP("ProblemText", "Unknown payment, not in the file")},
        {u"refund"_s, QT_TRANSLATE_NOOP("ProblemText", "Unknown refund")},
        {u"refund listed"_s, QT_TRANSLATE_NOOP("ProblemText", "Unknown refund, listed in a file")},
        {u"refund absent"_s, QT_TRANSLATE_NOOP("ProblemText", "Unknown refund, not in the file")},
        {u"withdrawal"_s, QT_TRANSLATE_NOOP("ProblemText", "Unknown withdrawal")},
        {u"suggestion unknown"_s, QT_TRANSLATE_NOOP("ProblemText", "Unknown payment, probably charged")},
        {u"suggestion payment"_s, QT_TRANSLATE_NOOP("ProblemText", "A charge probably belongs to a payment")},
        {u"suggestion payout"_s, QT_TRANSLATE_NOOP("ProblemText", "Payout probably arrived")},
        {u"case duplicate_charge"_s, QT_TRANSLATE_NOOP("ProblemText", "Customer charged twice")},
        {u"payout"_s, QT_TRANSLATE_NOOP("ProblemText", "Payout is late")},
        {u"file held"_s, QT_TRANSLATE_NOOP("ProblemText", "Settlement file needs approval")},
        {u"file quarantined"_s, QT_TRANSLATE_NOOP("ProblemText", "Settlement file was quarantined")},
        {u"layout"_s, QT_TRANSLATE_NOOP("ProblemText", "File layout is not confirmed")},
        {u"message webhook"_s, QT_TRANSLATE_NOOP("ProblemText", "A webhook was not delivered")},
        {u"message"_s, QT_TRANSLATE_NOOP("ProblemText", "A message was not delivered")},
        {u"failed_refund"_s, QT_TRANSLATE_NOOP("ProblemText", "Refund failed")},
        {u"referral"_s, QT_TRANSLATE_NOOP("ProblemText", "Question from support")}};
    if (problem.count > 1)
        return clusterTitle(problem);
    if (const char* title = titles.value(problem.kind + u' ' + problem.detail, titles.value(problem.kind)))
        return ProblemText::tr(title);
    if (problem.kind == u"dispute")
        return problem.cause.isEmpty() ? ProblemText::tr("Dispute")
                                       : ProblemText::tr("Dispute: %1").arg(disputes::disputeReason(problem.cause));
    return problem.kind == u"case" || problem.kind == u"request" ? problemCause(problem) : problem.kind;
}

QString problemCause(const InboxProblem& problem)
{
    return problem.kind == u"case"       ? cases::caseWords(problem.cause).name
           : problem.kind == u"request"  ? actions::kindWord(problem.cause)
           : problem.kind == u"dispute"  ? disputes::disputeReason(problem.cause)
           : isUnknownOperation(problem) ? payments::reasonInShort(problem.cause)
                                         : problemTitle(problem);
}

QString problemSubtitle(const InboxProblem& problem, std::int64_t nowUs)
{
    QStringList parts;
    if (problem.count > 1 && isUnknownOperation(problem)) {
        parts << ProblemText::tr("%1 outage, %2 to %3")
                     .arg(problem.provider, momentText(problem.openedUs, nowUs).chopped(3),
                          momentText(problem.lastUs, problem.openedUs).chopped(3));
    } else if (problem.count > 1) {
        parts << problem.merchant;
    } else {
        const bool isInvoice = problem.id.startsWith(u"payment/") || problem.kind == u"message";
        if (problem.isReferred && problem.kind != u"referral")
            parts << ProblemText::tr("From support");
        if (!problem.reference.isEmpty())
            parts << (isInvoice ? operationTitle({}, problem.reference) : problem.reference);
        if (problem.kind == u"case" && (problem.reference.isEmpty() || problem.deadlineUs == 0))
            parts << ProblemText::tr("Case %1").arg(problem.subjectId.section(u'/', 1));
        parts << problem.merchant << problem.provider;
    }
    parts.removeAll(QString());
    return parts.join(u" · "_s);
}

QString problemOwner(const InboxProblem& problem)
{
    return problem.assignee.isEmpty() ? roleName(problem.role) : problem.assignee;
}

QString deadlineText(const InboxProblem& problem, std::int64_t nowUs)
{
    if (problem.deadlineUs == 0)
        return formatter().date(problem.lastUs);
    return problem.deadlineUs < nowUs ? ProblemText::tr("%1 late").arg(roughly(nowUs - problem.deadlineUs))
                                      : ProblemText::tr("%1 left").arg(roughly(problem.deadlineUs - nowUs));
}

Shape problemShape(const InboxProblem& problem)
{
    if (problem.deadlineUs == 0)
        return Shape::Finalized;
    if (isUnknownOperation(problem) || problem.detail == u"unknown")
        return Shape::Unknown;
    if (problem.kind == u"message" || problem.kind == u"failed_refund" || problem.detail == u"quarantined")
        return Shape::Failed;
    return problem.kind == u"case" && problem.isCritical ? Shape::Warning : Shape::Waiting;
}

std::int64_t dayEndUs(std::int64_t nowUs)
{
    return dayStartUs(dayAt(nowUs, formatter().zone()).addDays(1), formatter().zone());
}

Urgency urgencyOf(const InboxProblem& problem, std::int64_t nowUs)
{
    return problem.deadlineUs < nowUs             ? Urgency::Overdue
           : problem.deadlineUs < dayEndUs(nowUs) ? Urgency::DueToday
                                                  : Urgency::Later;
}

QString urgencyText(Urgency urgency)
{
    switch (urgency) {
    case Urgency::Overdue: return ProblemText::tr("Overdue");
    case Urgency::DueToday: return ProblemText::tr("Due today");
    case Urgency::Later: break;
    }
    return ProblemText::tr("Later");
}

QString wordingOf(const QString& label)
{
    InboxProblem item;
    item.kind = label.section(u' ', 0, 0);
    item.detail = label.section(u' ', 1, 1);
    item.cause = label.section(u' ', 3);
    QStringList texts{problemTitle(item), nextStepText(label.section(u' ', 2, 2))};
    if (item.kind == u"case")
        texts << problemCause(item) << ProblemText::tr("Case %1").arg(QString());
    if (item.kind == u"referral")
        texts << ProblemText::tr("From support");
    if (isUnknownOperation(item) || item.kind == u"message") {
        item.count = 2;
        texts << clusterTitle(item).remove(u'2');
    }
    if (isUnknownOperation(item))
        texts << ProblemText::tr("%1 outage, %2 to %3").arg(QString(), QString(), QString());
    return texts.join(u' ');
}

} // namespace tekil::ui::inbox
