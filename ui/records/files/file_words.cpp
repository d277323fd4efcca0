// What an engine says of a single line stays as it wrote it; everything else is said in the reader's language.
#include "ui/records/files/file_words.h"

#include "ui/records/cases/case_words.h"
#include "ui/records/files/stored_reason.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QCoreApplication>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

namespace {

struct Words {
    Q_DECLARE_TR_FUNCTIONS(FileWords)
};

constexpr qsizetype kMostFindings = 60; // that are shown; what does not hold always is

QString moneyOf(const Amount& amount)
{
    return formatter().money(amount.minor, amount.exponent, amount.currency);
}

// Numbers as the reader writes them; anything else as it stands.
QString figure(const QString& text)
{
    bool isNumber = false;
    const qsizetype point = text.indexOf(u'.');
    const qlonglong minor = QString(text).remove(u'.').toLongLong(&isNumber);
    if (!isNumber)
        return text;
    return formatter().amount(minor, point < 0 ? 0 : static_cast<int>(text.size() - point - 1));
}

QString noteText(const Finding& note)
{
    const QString text = note.what.text();
    return note.physicalLine > 0 ? Words::tr("Line %1: %2").arg(formatter().count(note.physicalLine), text) : text;
}

// After a number.
QString followWord(const QString& verdict, std::int64_t times)
{
    const int n = static_cast<int>(std::min<std::int64_t>(times, INT_MAX));
    if (verdict == u"charged"_s)
        return Words::tr("Unknown payments are completed", nullptr, n);
    if (verdict == u"not_charged"_s)
        return Words::tr("Unknown payments fail as not charged", nullptr, n);
    if (verdict == u"refunded"_s)
        return Words::tr("Unknown refunds are completed", nullptr, n);
    if (verdict == u"withdrawn"_s)
        return Words::tr("withdrawals marked as paid");
    if (verdict == u"returned"_s)
        return Words::tr("withdrawals marked as returned");
    if (verdict == u"other_traffic"_s)
        return Words::tr("posted to other systems");
    if (verdict == u"wait"_s)
        return Words::tr("deferred: a call is still in flight", nullptr, n);
    if (verdict == u"ask"_s)
        return Words::tr("get a status inquiry first", nullptr, n);
    return Words::tr("cases: %1", "of which kind", n).arg(caseWords(verdict).name);
}

} // namespace

QString proofWord(const QString& proof)
{
    if (proof == u"proved"_s)
        return Words::tr("Validated");
    if (proof == u"proved_within_rounding"_s)
        return Words::tr("Validated, rounded");
    if (proof == u"unproved"_s)
        return Words::tr("No totals");
    if (proof == u"contradicted"_s)
        return Words::tr("Failed");
    return proof;
}

QString proofSentence(const FileReport& report)
{
    QString sentence;
    if (report.proof == u"proved"_s)
        sentence = Words::tr("Control totals match.");
    else if (report.proof == u"proved_within_rounding"_s)
        sentence = Words::tr("Control totals match, except for the provider's rounding.");
    else if (report.proof == u"unproved"_s)
        sentence = Words::tr("The file has no control totals to check.");
    else
        sentence = Words::tr("The file failed validation. None of its lines are imported.");
    if (report.completeness == u"partial"_s)
        sentence += u' ' + Words::tr("The file has no end marker, so a missing payment is not treated as not charged.");
    if (report.isUnvouched)
        sentence += u' '
                    + Words::tr("However, it lists no payment of this provider and omits many Unknown ones. It may be "
                                "another provider's file, so approval is required.");
    return report.why.isEmpty() ? sentence : sentence + u'\n' + report.why.text();
}

StateWord standingWord(const QString& state, const QString& consequences, std::int64_t open)
{
    if (state == u"quarantined"_s)
        return {Shape::Failed, Words::tr("Quarantined"), u"quarantined"_s};
    if (state == u"voided"_s)
        return {Shape::Failed, Words::tr("Voided"), u"voided"_s};
    if (state == u"withdrawn"_s)
        return {Shape::Failed, Words::tr("Withdrawn"), u"withdrawn"_s};
    if (consequences == u"held"_s)
        return {Shape::Waiting, Words::tr("On hold"), u"held"_s};
    if (open > 0)
        return {Shape::Processing, Words::tr("Open"), u"open"_s};
    return {Shape::Completed, Words::tr("Reconciled"), u"settled"_s};
}

QString channelWord(const QString& channel)
{
    if (channel == u"hand"_s)
        return Words::tr("uploaded");
    if (channel == u"folder"_s)
        return Words::tr("watched folder");
    if (channel == u"provider"_s)
        return Words::tr("provider download");
    if (channel == u"command"_s)
        return Words::tr("command line");
    return channel;
}

QString lineKindWord(const QString& kind)
{
    if (kind == u"sale"_s)
        return Words::tr("charge");
    if (kind == u"capture_reversal"_s)
        return Words::tr("capture reversal");
    if (kind == u"refund"_s)
        return Words::tr("refund");
    if (kind == u"refund_reversal"_s)
        return Words::tr("refund reversal");
    if (kind == u"void"_s)
        return Words::tr("void");
    if (kind == u"chargeback"_s)
        return Words::tr("chargeback");
    if (kind == u"chargeback_reversal"_s)
        return Words::tr("chargeback reversal");
    if (kind == u"credit"_s)
        return Words::tr("credit");
    if (kind == u"fee"_s)
        return Words::tr("fee");
    if (kind == u"tax"_s)
        return Words::tr("tax");
    if (kind == u"adjustment"_s)
        return Words::tr("adjustment");
    if (kind == u"reserve"_s)
        return Words::tr("reserve");
    if (kind == u"conversion"_s)
        return Words::tr("conversion");
    if (kind == u"payout"_s)
        return Words::tr("payout");
    if (kind == u"withdrawal"_s)
        return Words::tr("withdrawal");
    if (kind == u"withdrawal_return"_s)
        return Words::tr("returned withdrawal");
    if (kind == u"entry"_s)
        return Words::tr("bank entry");
    return kind;
}

QString ruleName(const QString& rule)
{
    if (rule == u"R3"_s)
        return Words::tr("reference");
    if (rule == u"R4"_s)
        return Words::tr("refund");
    if (rule == u"R5"_s)
        return Words::tr("invoice");
    if (rule == u"R6"_s)
        return Words::tr("acquirer");
    if (rule == u"R7"_s)
        return Words::tr("instalment");
    if (rule == u"R8"_s)
        return Words::tr("captures");
    if (rule == u"R9"_s)
        return Words::tr("rounding");
    if (rule == u"by_hand"_s)
        return Words::tr("manual");
    return rule;
}

QString ruleWord(const QString& rule)
{
    if (rule == u"R3"_s)
        return Words::tr("payment ID or provider reference");
    if (rule == u"R4"_s)
        return Words::tr("refund reference");
    if (rule == u"R5"_s)
        return Words::tr("merchant reference");
    if (rule == u"R6"_s)
        return Words::tr("acquirer reference");
    if (rule == u"R7"_s)
        return Words::tr("instalment number");
    if (rule == u"R8"_s)
        return Words::tr("partial capture");
    if (rule == u"R9"_s)
        return Words::tr("amount within rounding");
    if (rule == u"by_hand"_s)
        return Words::tr("manual match");
    return rule;
}

QString outcomeWord(const QString& outcome)
{
    return outcome.isEmpty() ? Words::tr("Pending") : caseWords(outcome).name;
}

QString periodWords(const FileRecord& record)
{
    if (record.coversFromUs == 0)
        return Words::tr("incomplete period");
    return formatter().date(record.coversFromUs) + u' ' + formatter().shortTime(record.coversFromUs) + u" – "_s
           + formatter().date(record.coversToUs) + u' ' + formatter().shortTime(record.coversToUs);
}

QVector<ChangeRow> proofRows(const FileReport& report)
{
    QVector<ChangeRow> rows;
    for (const Finding& finding : report.findings) {
        if (finding.isNote() || (finding.holds && rows.size() >= kMostFindings))
            continue;
        QString label = finding.what.text();
        if (!finding.holds && finding.physicalLine > 0)
            label = Words::tr("Line %1: %2").arg(formatter().count(finding.physicalLine), label);
        if (finding.declared.isEmpty() && finding.computed.isEmpty())
            rows << ChangeRow{label, {}, true};
        else if (finding.what.has(u"running_balance_holds"_s)) // its figures are English text
            rows << ChangeRow{label, {u"–"_s, Words::tr("consistent")}};
        else
            rows << ChangeRow{label, {figure(finding.declared), figure(finding.computed)}};
    }
    return rows;
}

QStringList noteTexts(const FileReport& report)
{
    QStringList notes;
    for (const Finding& finding : report.findings)
        if (finding.isNote() && notes.size() < kMostFindings)
            notes << noteText(finding);
    return notes;
}

QVector<Fact> sumFacts(const FileReport& report)
{
    QVector<Fact> facts;
    for (const CurrencySum& sum : report.sums) {
        QString words = Words::tr("%n lines", nullptr, static_cast<int>(std::min<std::int64_t>(sum.lines, INT_MAX)))
                        + u" · "_s + moneyOf(sum.gross);
        if (sum.fee.minor != 0)
            words += u" · "_s + Words::tr("fee %1, net %2").arg(moneyOf(sum.fee), moneyOf(sum.net));
        facts << Fact{sum.currency, words};
    }
    return facts;
}

QVector<Fact> ruleFacts(const FileReport& report)
{
    QVector<Fact> facts;
    for (auto rule = report.rules.begin(); rule != report.rules.end(); ++rule)
        facts << Fact{formatter().count(rule.value()), Words::tr("by %1", "a rule").arg(ruleWord(rule.key()))};
    return facts;
}

QVector<Fact> followFacts(const QMap<QString, std::int64_t>& follows)
{
    QVector<Fact> facts;
    for (auto one = follows.begin(); one != follows.end(); ++one)
        if (one.value() > 0 && one.key() != u"settled"_s)
            facts << Fact{formatter().count(one.value()), followWord(one.key(), one.value()),
                          one.key() == u"charged"_s || one.key() == u"not_charged"_s || one.key() == u"refunded"_s
                              || one.key() == u"withdrawn"_s || one.key() == u"returned"_s};
    return facts;
}

QVector<Fact> readingFacts(const FileReport& report)
{
    QVector<Fact> facts{{Words::tr("Profile"), report.profile}};
    if (!report.charset.isEmpty())
        facts << Fact{Words::tr("Encoding"), report.charset};
    if (!report.separator.isEmpty())
        facts << Fact{Words::tr("Separator"), report.separator == u"\t"_s ? Words::tr("tab") : report.separator};
    return facts;
}

QVector<Fact> originFacts(const FileRecord& record)
{
    return {{Words::tr("Imported"),
             Words::tr("%1 by %2", "when, by whom").arg(formatter().full(record.importedUs), record.importedBy)},
            {Words::tr("Source"), channelWord(record.channel)},
            {Words::tr("Period"), periodWords(record)},
            {Words::tr("SHA-256"), record.sha256, false, true}};
}

} // namespace tekil::ui::reconciliation
