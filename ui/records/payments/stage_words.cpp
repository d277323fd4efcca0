#include "ui/records/payments/stage_words.h"

#include "ui/records/payments/payment_words.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QCoreApplication>

namespace tekil::ui::payments {

using namespace Qt::Literals::StringLiterals;

namespace {

struct StageText {
    Q_DECLARE_TR_FUNCTIONS(StageWords)
};

QString startSentence(const QString& step, const QString& by)
{
    if (by == u"expiry"_s)
        return StageText::tr("%1 started, because the authorization expired").arg(step);
    if (by == u"restore"_s)
        return StageText::tr("%1 recreated after a restore").arg(step);
    return by.startsWith(u"request"_s) ? StageText::tr("%1 started, with maker-checker approval").arg(step)
                                       : StageText::tr("%1 requested by the merchant").arg(step);
}

} // namespace

QString stepName(const QString& kind)
{
    return kind == u"authorization"_s ? StageText::tr("Authorization")
           : kind == u"checkout"_s    ? StageText::tr("Checkout")
           : kind == u"capture"_s     ? StageText::tr("Capture")
                                      : StageText::tr("Cancellation");
}

QString stepSentence(const PaymentRecord& record, const QJsonObject& facts)
{
    const QString kind = facts.value(u"step"_s).toString(), status = facts.value(u"status"_s).toString();
    if (facts.contains(u"attempt"_s))
        return StageText::tr("%1 sent to %2, attempt %3")
            .arg(stepName(kind), record.provider)
            .arg(facts.value(u"attempt"_s).toInt());
    const QString step = kind != u"capture"_s ? stepName(kind)
                                              : StageText::tr("Capture of %1")
                                                    .arg(formatter().money(facts.value(u"amountMinor"_s).toInteger(),
                                                                           record.exponent, record.currency));
    if (facts.contains(u"by"_s))
        return startSentence(step, facts.value(u"by"_s).toString());
    if (status == u"Completed"_s)
        return kind == u"checkout"_s ? StageText::tr("Checkout page created") : StageText::tr("%1 succeeded").arg(step);
    const QString outcome
        = (status == u"Failed"_s ? StageText::tr("%1 failed") : StageText::tr("%1 has no outcome")).arg(step);
    const QString why = codeSentence(facts.value(u"code"_s).toString());
    return why.isEmpty() ? outcome : u"%1 (%2)"_s.arg(outcome, why);
}

QVector<Fact> stageFactsOf(const PaymentRecord& record)
{
    if (!record.stages)
        return {};
    const Stages& stages = *record.stages;
    QVector<Fact> facts;
    if (stages.status == Shape::Canceled)
        facts << Fact{StageText::tr("Canceled"),
                      record.failureCode == u"released"_s      ? StageText::tr("the provider released the hold")
                      : record.failureCode == u"expired"_s     ? StageText::tr("the authorization expired")
                      : record.failureCode == u"not_charged"_s ? whyFailed(record)
                                                               : StageText::tr("on request"),
                      true};
    if (!stages.pageUrl.isEmpty()) {
        facts << Fact{StageText::tr("Page expires"), formatter().full(stages.pageExpiresUs), true};
        facts << Fact{StageText::tr("Checkout page"), stages.pageUrl, false, true};
    }
    if (stages.authorizedUntilUs > 0 && !isEnd(record.state)) {
        facts << Fact{StageText::tr("Authorized until"), formatter().full(stages.authorizedUntilUs), true};
        facts << Fact{stages.expiresSoon ? StageText::tr("Expires soon") : StageText::tr("On expiry"),
                      StageText::tr("canceled automatically unless it is captured"), stages.expiresSoon};
    } else if (stages.isManual && !isEnd(record.state)) {
        facts << Fact{StageText::tr("Capture"), StageText::tr("manual")};
    }
    for (const PaymentStep& step : stages.steps.mid(1)) {
        QStringList parts{wordOf(shapeOf(step.state))};
        if (step.kind == u"capture"_s)
            parts.prepend(formatter().money(step.amountMinor, record.exponent, record.currency));
        if (step.state == PaymentState::Failed)
            parts << failureSentence(step.code);
        facts << Fact{stepName(step.kind), parts.join(u" · "_s)};
    }
    if (stages.savesMethod && record.state != PaymentState::Failed)
        facts << Fact{StageText::tr("Card"), stages.hasSavedMethod ? StageText::tr("saved for the merchant")
                                             : isEnd(record.state) ? StageText::tr("not saved")
                                                                   : StageText::tr("to be saved")};
    return facts;
}

} // namespace tekil::ui::payments
