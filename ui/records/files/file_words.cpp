// What an engine says of a single line stays as it wrote it; everything else is said in the reader's language.
#include "ui/records/files/file_words.h"

#include "ui/records/cases/case_words.h"
#include "ui/records/files/stored_reason.h"
#include "ui/toolkit/widgets/text/code_text.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QCoreApplication>
#include <array>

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
    static constexpr auto kTexts = std::to_array<CodeText>({
        {"proved", QT_TRANSLATE_NOOP("FileWords", "Validated")},
        {"proved_within_rounding", QT_TRANSLATE_NOOP("FileWords", "Validated, rounded")},
        {"unproved", QT_TRANSLATE_NOOP("FileWords", "No totals")},
        {"contradicted", QT_TRANSLATE_NOOP("FileWords", "Failed")},
    });
    return textOfCode("FileWords", kTexts, proof).value_or(proof);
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
    static constexpr auto kTexts = std::to_array<CodeText>({
        {"hand", QT_TRANSLATE_NOOP("FileWords", "uploaded")},
        {"folder", QT_TRANSLATE_NOOP("FileWords", "watched folder")},
        {"provider", QT_TRANSLATE_NOOP("FileWords", "provider download")},
        {"command", QT_TRANSLATE_NOOP("FileWords", "command line")},
    });
    return textOfCode("FileWords", kTexts, channel).value_or(channel);
}

QString lineKindWord(const QString& kind)
{
    static constexpr auto kTexts = std::to_array<CodeText>({
        {"sale", QT_TRANSLATE_NOOP("FileWords", "charge")},
        {"capture_reversal", QT_TRANSLATE_NOOP("FileWords", "capture reversal")},
        {"refund", QT_TRANSLATE_NOOP("FileWords", "refund")},
        {"refund_reversal", QT_TRANSLATE_NOOP("FileWords", "refund reversal")},
        {"void", QT_TRANSLATE_NOOP("FileWords", "void")},
        {"chargeback", QT_TRANSLATE_NOOP("FileWords", "chargeback")},
        {"chargeback_reversal", QT_TRANSLATE_NOOP("FileWords", "chargeback reversal")},
        {"credit", QT_TRANSLATE_NOOP("FileWords", "credit")},
        {"fee", QT_TRANSLATE_NOOP("FileWords", "fee")},
        {"tax", QT_TRANSLATE_NOOP("FileWords", "tax")},
        {"adjustment", QT_TRANSLATE_NOOP("FileWords", "adjustment")},
        {"reserve", QT_TRANSLATE_NOOP("FileWords", "reserve")},
        {"conversion", QT_TRANSLATE_NOOP("FileWords", "conversion")},
        {"payout", QT_TRANSLATE_NOOP("FileWords", "payout")},
        {"withdrawal", QT_TRANSLATE_NOOP("FileWords", "withdrawal")},
        {"withdrawal_return", QT_TRANSLATE_NOOP("FileWords", "returned withdrawal")},
        {"entry", QT_TRANSLATE_NOOP("FileWords", "bank entry")},
    });
    return textOfCode("FileWords", kTexts, kind).value_or(kind);
}

QString ruleName(const QString& rule)
{
    static constexpr auto kTexts = std::to_array<CodeText>({
        {"R3", QT_TRANSLATE_NOOP("FileWords", "reference")},
        {"R4", QT_TRANSLATE_NOOP("FileWords", "refund")},
        {"R5", QT_TRANSLATE_NOOP("FileWords", "invoice")},
        {"R6", QT_TRANSLATE_NOOP("FileWords", "acquirer")},
        {"R7", QT_TRANSLATE_NOOP("FileWords", "instalment")},
        {"R8", QT_TRANSLATE_NOOP("FileWords", "captures")},
        {"R9", QT_TRANSLATE_NOOP("FileWords", "rounding")},
        {"by_hand", QT_TRANSLATE_NOOP("FileWords", "manual")},
    });
    return textOfCode("FileWords", kTexts, rule).value_or(rule);
}

QString ruleWord(const QString& rule)
{
    static constexpr auto kTexts = std::to_array<CodeText>({
        {"R3", QT_TRANSLATE_NOOP("FileWords", "payment ID or provider reference")},
        {"R4", QT_TRANSLATE_NOOP("FileWords", "refund reference")},
        {"R5", QT_TRANSLATE_NOOP("FileWords", "merchant reference")},
        {"R6", QT_TRANSLATE_NOOP("FileWords", "acquirer reference")},
        {"R7", QT_TRANSLATE_NOOP("FileWords", "instalment number")},
        {"R8", QT_TRANSLATE_NOOP("FileWords", "partial capture")},
        {"R9", QT_TRANSLATE_NOOP("FileWords", "amount within rounding")},
        {"by_hand", QT_TRANSLATE_NOOP("FileWords", "manual match")},
    });
    return textOfCode("FileWords", kTexts, rule).value_or(rule);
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
