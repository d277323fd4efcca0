// The database gives kinds and facts; what they mean for the person who looks is said here.
#include "ui/records/cases/case_words.h"

#include "core/base/money.h"
#include "core/base/payment_state.h"
#include "ui/records/actions/action_words.h"
#include "ui/records/files/file_words.h"
#include "ui/records/operation/operation.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QCoreApplication>
#include <QDate>
#include <QJsonDocument>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

namespace {

struct Words {
    Q_DECLARE_TR_FUNCTIONS(CaseWords)
};

QString moneyOf(const Amount& amount)
{
    return formatter().money(amount.minor, amount.exponent, amount.currency);
}

// Of a settlement line, as the case's facts keep it. All money of a case is of one currency's exponent.
std::optional<Amount> toldAmount(const QJsonObject& facts, const CaseRecord& record)
{
    const QJsonObject response = QJsonDocument::fromJson(facts.value(u"answer"_s).toString().toUtf8()).object();
    if (record.atRisk && response.value(u"currency"_s) == record.atRisk->currency)
        if (const auto minor = minorFromDecimal(response.value(u"amount"_s).toString().toStdString(),
                                                record.atRisk->exponent))
            return Amount{*minor, record.atRisk->exponent, record.atRisk->currency};
    if (!facts.contains(u"amountMinor"_s) || !record.atRisk)
        return std::nullopt;
    const QString currency = facts.value(u"currency"_s).toString(record.atRisk->currency);
    if (currency != record.atRisk->currency)
        return std::nullopt;
    return Amount{facts.value(u"amountMinor"_s).toInteger(), record.atRisk->exponent, currency};
}

} // namespace

QString dayWord(const QString& isoDay)
{
    const QDate day = QDate::fromString(isoDay, Qt::ISODate);
    if (!day.isValid())
        return isoDay.isEmpty() ? u"–"_s : isoDay;
    return formatter().language() == Language::Turkish ? day.toString(u"dd.MM.yyyy"_s) : isoDay;
}

StateWord dueWord(const QString& isoDay, bool isOverdue, bool isOpen)
{
    if (!isOpen)
        return {Shape::Finalized, Words::tr("resolved"), u"resolved"_s};
    return {isOverdue ? Shape::Warning : Shape::NotCurrent, dayWord(isoDay), isoDay};
}

StateWord refundDueWord()
{
    return {Shape::Warning, Words::tr("Refund due"), u"refund_due"_s};
}

QString resolutionLine(const CaseResolution& resolution)
{
    QString line = Words::tr("%1: requested by %2, approved by %3 on %4.")
                       .arg(actions::kindWord(resolution.kind), resolution.maker, resolution.approvers,
                            formatter().date(resolution.approvedUs) + u' '
                                + formatter().shortTime(resolution.approvedUs));
    if (resolution.state != ActionState::Executed)
        line += u' ' + actions::stateWord(resolution.state) + u'.';
    return resolution.comment.isEmpty() ? line : line + u" “"_s + resolution.comment + u'”';
}

QString caseSubject(const CaseRecord& record)
{
    return record.invoice.isEmpty() ? Words::tr("case %1").arg(record.id)
                                    : Words::tr("case %1, invoice %2").arg(record.id).arg(record.invoice);
}

QVector<ChangeRow> differencesOf(const CaseRecord& record)
{
    const QJsonObject told = record.facts.isEmpty() ? QJsonObject() : record.facts.back().facts;
    const bool isMissing = record.kind.startsWith(u"missing_"_s);
    QVector<ChangeRow> rows;
    if (record.kind == u"suspense"_s || record.kind == u"debt"_s) // the provider disagrees with nothing
        return rows;
    const auto add = [&](const QString& label, const QString& here, const QString& there) {
        if (!here.isEmpty() && !there.isEmpty())
            rows << ChangeRow{label, {here, there}};
    };
    const std::optional<Amount> amount = toldAmount(told, record);
    // Of a payout: what came to the bank account.
    std::optional<Amount> here = record.kind.contains(u"refund"_s) ? std::nullopt : record.paid;
    if (amount && told.contains(u"arrivedMinor"_s))
        here = Amount{told.value(u"arrivedMinor"_s).toInteger(), amount->exponent, amount->currency};
    else if (amount && told.contains(u"expectedMinor"_s)) // of commissions: what was agreed
        here = Amount{told.value(u"expectedMinor"_s).toInteger(), amount->exponent, amount->currency};
    add(Words::tr("Amount"), here ? moneyOf(*here) : QString(), amount ? moneyOf(*amount) : QString());
    const QString status = record.isOpen ? record.revision[u"outcome"].toString(record.paymentState)
                                         : record.paymentState;
    add(Words::tr("Status"), status.isEmpty() ? QString() : statusWord(status).word,
        isMissing                                         ? Words::tr("not in the files")
        : told.value(u"unreadColumn"_s) == u"auth_code"_s ? Words::tr("no authorization code")
        : told.value(u"unreadColumn"_s) == u"title_row"_s ? Words::tr("see the title of the file")
        : told.contains(u"unreadColumn"_s)   ? Words::tr("see column %1").arg(told.value(u"unreadColumn"_s).toString())
        : told.value(u"kind"_s) == u"sale"_s ? Words::tr("charged")
        : told.contains(u"kind"_s)           ? lineKindWord(told.value(u"kind"_s).toString())
        : told.value(u"proof"_s) == u"captured"_s ? Words::tr("charged")
        : told.value(u"proof"_s) == u"paid"_s     ? Words::tr("paid")
        : told.value(u"proof"_s) == u"lapsed"_s   ? Words::tr("canceled")
        : told.value(u"proof"_s) == u"declined"_s ? Words::tr("declined")
                                                  : QString());
    add(Words::tr("Provider ref."), record.providerReference, told.value(u"providerReference"_s).toString());
    add(Words::tr("Merchant ref."), record.invoice, told.value(u"merchantReference"_s).toString());
    return rows;
}

QString factLine(const CaseFact& fact, const CaseRecord& record)
{
    QStringList parts{formatter().date(fact.atUs) + u' ' + formatter().shortTime(fact.atUs)};
    const QString file = fact.facts.value(u"file"_s).toString();
    if (fact.facts.contains(u"physicalLine"_s))
        parts << Words::tr("%1, line %2", "a file's name")
                     .arg(file)
                     .arg(formatter().count(fact.facts.value(u"physicalLine"_s).toInteger()));
    else if (!file.isEmpty())
        parts << file;
    if (fact.facts.contains(u"posting"_s))
        parts << actions::entryKindWord(fact.facts.value(u"posting"_s).toString());
    if (fact.facts.contains(u"sourceCaseId"_s))
        parts << Words::tr("case %1").arg(fact.facts.value(u"sourceCaseId"_s).toInteger());
    if (record.kind == u"debt"_s)
        parts << Words::tr("account %1").arg(fact.facts.value(u"accountId"_s).toInteger());
    if (const std::optional<Amount> amount = toldAmount(fact.facts, record))
        parts << moneyOf(*amount);
    if (const QString reference = fact.facts.value(u"providerReference"_s).toString(); !reference.isEmpty())
        parts << reference;
    if (record.invoice.isEmpty() && file.isEmpty()) // nothing else names it
        for (const QString& name : {u"merchantReference"_s, u"operationReference"_s})
            if (fact.facts.contains(name))
                parts << fact.facts.value(name).toString();
    if (fact.facts.value(u"takenBack"_s).toBool())
        parts << Words::tr("unmatched");
    if (fact.facts.value(u"dismissed"_s).toBool())
        parts << Words::tr("dismissed as wrong");
    if (fact.facts.value(u"voided"_s).toBool())
        parts << Words::tr("file voided");
    return parts.join(u" · "_s);
}

} // namespace tekil::ui::reconciliation
