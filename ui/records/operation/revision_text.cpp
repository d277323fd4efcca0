#include "ui/records/operation/revision_text.h"

#include "ui/records/operation/operation.h"

#include <QCoreApplication>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

struct RevisionText {
    Q_DECLARE_TR_FUNCTIONS(RevisionText)
};

} // namespace

QString revisionText(const QJsonObject& revision, const QString& advice)
{
    const auto money = [&revision](QStringView name) {
        return amountText(
            {revision[name].toInteger(), revision[u"exponent"].toInt(), revision[u"currency"].toString()});
    };
    QStringList lines;
    if (revision.contains(u"outcome"))
        lines << RevisionText::tr("Corrected on %1 after a later report from the provider: %2, %3.")
                     .arg(timeText(revision[u"corrected_us"].toInteger()),
                          statusWord(revision[u"outcome"].toString()).word, money(u"amount_minor"));
    if (const QString account = QString::number(revision[u"account_id"].toInteger()); revision.contains(u"held_minor"))
        lines << (revision[u"held_minor"] == revision[u"doubted_minor"]
                      ? RevisionText::tr("%1 is in doubt, and is held on account %2 until the case ends.")
                            .arg(money(u"held_minor"), account)
                      : RevisionText::tr("%1 is in doubt. %2 is held on account %3, and later credits are held too.")
                            .arg(money(u"doubted_minor"), money(u"held_minor"), account));
    if (!advice.isEmpty())
        lines << advice;
    return lines.join(u'\n');
}

QString reportEventText(const QJsonObject& facts, const QString& provider)
{
    static const QHash<QString, const char*> reports{
        {u"executed"_s, QT_TRANSLATE_NOOP("RevisionText", "it was paid")},
        {u"other_amount"_s, QT_TRANSLATE_NOOP("RevisionText", "another amount")},
        {u"other_reference"_s, QT_TRANSLATE_NOOP("RevisionText", "it was paid under another reference")},
        {u"declined"_s, QT_TRANSLATE_NOOP("RevisionText", "it was declined")},
        {u"lapsed"_s, QT_TRANSLATE_NOOP("RevisionText", "it was canceled")},
        {u"refunded"_s, QT_TRANSLATE_NOOP("RevisionText", "a refund that Tekil did not request")},
        {u"not_found"_s, QT_TRANSLATE_NOOP("RevisionText", "it was not found")},
        {u"authorized"_s, QT_TRANSLATE_NOOP("RevisionText", "an authorization")},
        {u"other_hold"_s, QT_TRANSLATE_NOOP("RevisionText", "a second authorization")},
        {u"lost"_s, QT_TRANSLATE_NOOP("RevisionText", "the dispute is lost")},
        {u"reopened"_s, QT_TRANSLATE_NOOP("RevisionText", "a second chargeback")}};
    if (facts[u"verdict"] == u"stale"_s)
        return RevisionText::tr("An outdated report from %1 changed nothing").arg(provider);
    const QString report = facts[u"report"].toString();
    return (facts[u"verdict"] == u"repeat"_s ? RevisionText::tr("%1 confirms the record: %2")
                                             : RevisionText::tr("%1 contradicts the record: %2"))
        .arg(provider, reports.contains(report) ? RevisionText::tr(reports.value(report)) : report);
}

QString correctionEventText(const QJsonObject& facts)
{
    return RevisionText::tr("Outcome corrected: %1").arg(statusWord(facts[u"outcome"].toString()).word);
}

QString obstacleText(const QString& code)
{
    static const QHash<QString, const char*> texts{
        {u"account_owes"_s, QT_TRANSLATE_NOOP("RevisionText", "Not sent, because the account owes money")},
        {u"money_held"_s, QT_TRANSLATE_NOOP("RevisionText", "Not sent, because a case holds the account's money")},
        {u"switched_off"_s, QT_TRANSLATE_NOOP("RevisionText", "Not sent, because the merchant may no longer send it")},
        {u"reference_paid"_s, QT_TRANSLATE_NOOP("RevisionText", "Not sent, because its reference was paid after all")},
        {u"not_refundable"_s,
         QT_TRANSLATE_NOOP("RevisionText", "Not sent, because the payment has too little left to refund")}};
    return texts.contains(code) ? RevisionText::tr(texts.value(code)) : QString();
}

} // namespace tekil::ui
