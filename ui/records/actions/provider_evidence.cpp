#include "ui/records/actions/provider_evidence.h"

#include "core/base/currency.h"
#include "ui/records/actions/day_words.h"
#include "ui/records/cases/case_kinds.h"
#include "ui/toolkit/widgets/text/format.h"
#include "ui/toolkit/widgets/theme/state_shape.h"

#include <QCoreApplication>
#include <QJsonArray>

namespace tekil::ui::actions {

using namespace Qt::Literals::StringLiterals;

namespace {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(ProviderEvidence)
};

QString reportSentence(const QString& code, const QString& reference)
{
    if (code == u"pending"_s)
        return Text::tr("The provider reported it as pending (reference %1).").arg(reference);
    if (code == u"amount_mismatch"_s)
        return Text::tr("The provider reported a different amount (reference %1).").arg(reference);
    return Text::tr("The provider's response could not be posted (reference %1).").arg(reference);
}

QString suggestionPattern(const QString& object)
{
    if (object == u"refund"_s)
        return Text::tr("A settlement line of %1 probably is this refund (reference %2).");
    if (object == u"withdrawal"_s)
        return Text::tr("A settlement line of %1 probably is this withdrawal (reference %2).");
    return Text::tr("A settlement line of %1 probably is this charge (reference %2).");
}

QString candidatePattern(const QString& source)
{
    if (source == u"suggested_payment"_s)
        return Text::tr("This charge probably is the payment of invoice %1, which is %2.");
    return Text::tr("This line may belong to %1, which has the same amount and is %2. If so, do not post it.");
}

} // namespace

QString evidenceSentence(const QJsonObject& item)
{
    const QString source = item[u"source"_s].toString(), file = item[u"file"_s].toString();
    const QString reference = item[u"providerReference"_s].toString(u"–"_s);
    const QString line = formatter().count(item[u"physicalLine"_s].toInteger());
    if (source == u"provider_report"_s)
        return reportSentence(item[u"code"_s].toString(), reference);
    if (source == u"suggested_match"_s)
        return suggestionPattern(item[u"object"_s].toString()).arg(dayText(item[u"day"_s].toString()), reference)
               + (item[u"isPosted"].toBool() ? u' ' + Text::tr("Its amount has already been posted as a difference.")
                                             : QString());
    if (source == u"suggested_payment"_s || source == u"similar_operation"_s)
        return candidatePattern(source).arg(
            item[u"invoice"].toString(), wordOf(statusFromName(item[u"status"].toString()).value_or(Shape::Unknown)));
    if (source == u"void_line"_s)
        return Text::tr("%1, line %2, lists this charge as voided.").arg(file, line);
    if (source == u"absent_from_file"_s)
        return Text::tr("%1 covers that period, but does not list this operation.").arg(file);
    if (source == u"refund_retry"_s)
        return (item[u"hasFailed"].toBool()
                    ? Text::tr("On %1, the provider reported that it retried a refund of this payment and failed.")
                    : Text::tr("On %1, the provider reported that it retried a refund of this payment and succeeded."))
            .arg(formatter().date(item[u"createdUs"].toInteger()));
    if (source == u"case"_s && item[u"caseKind"_s] == u"late_decline"_s)
        return item[u"isRetracted"_s].toBool()
                   ? Text::tr("The provider declined this completed payment, and then retracted the decline.")
                   : Text::tr("The provider declined this payment after it was completed.");
    if (source == u"case"_s)
        return cases::caseWords(item[u"caseKind"_s].toString()).sentence;
    if (source == u"other_payment"_s)
        return Text::tr("This invoice has another payment of %1, made on %2: %3.")
            .arg(moneyIn(item), formatter().date(item[u"createdUs"_s].toInteger()),
                 wordOf(statusFromName(item[u"status"_s].toString()).value_or(Shape::Unknown)));
    const QString listed
        = item[u"providerReference"_s].isString()
              ? Text::tr("%1, line %2, lists %3 (reference %4).").arg(file, line, moneyIn(item), reference)
              : Text::tr("%1, line %2, lists %3.").arg(file, line, moneyIn(item));
    if (source == u"held_file"_s)
        return listed + u' ' + Text::tr("The file awaits approval.");
    return source == u"unapplied_file"_s ? listed + u' ' + Text::tr("The line has not been applied yet.") : listed;
}

QStringList evidenceLines(const QJsonObject& source)
{
    QStringList lines;
    const QJsonArray items = source.value(u"evidence"_s).toArray();
    for (const QJsonValue item : items)
        lines << evidenceSentence(item.toObject());
    return lines;
}

QString moneyIn(const QJsonObject& source)
{
    const QString code = source.value(u"currency"_s).toString();
    const auto currency = Currency::fromCode(code.toStdString());
    return formatter().money(source.value(u"amountMinor"_s).toInteger(), currency ? currency->exponent() : 0, code);
}

} // namespace tekil::ui::actions
