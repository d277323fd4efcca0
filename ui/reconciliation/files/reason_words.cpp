// A reason is found by its text, in which %1 and %2 stand for what differs; a reason may hold another one.
#include "ui/reconciliation/files/reason_words.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <QStringList>

#include <array>
#include <utility>
#include <vector>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

namespace {

// Of texts that fit the same words the longer ones come first.
constexpr std::array kReasons{
    QT_TRANSLATE_NOOP("Reasons", "line %1: %2: the file says %3, its lines say %4"),
    QT_TRANSLATE_NOOP("Reasons", "line %1: none of its records can be read; the first: %2"),
    QT_TRANSLATE_NOOP("Reasons", "line %1: %2; nothing in the file proves the rest"),
    QT_TRANSLATE_NOOP("Reasons", "it has no line and no total: nothing says that this is right"),
    QT_TRANSLATE_NOOP("Reasons", "\"%1\" is no number of this file: %2"),
    QT_TRANSLATE_NOOP("Reasons", "\"%1\" is no amount of %2: %3"),
    QT_TRANSLATE_NOOP("Reasons", "it is empty"),
    QT_TRANSLATE_NOOP("Reasons", "it is too long"),
    QT_TRANSLATE_NOOP("Reasons", "it has two signs"),
    QT_TRANSLATE_NOOP("Reasons", "it begins with a zero"),
    QT_TRANSLATE_NOOP("Reasons", "its digits are not grouped as they should be"),
    QT_TRANSLATE_NOOP("Reasons", "no digit stands after the decimal mark"),
    QT_TRANSLATE_NOOP("Reasons", "it has other characters than this file's numbers have"),
    QT_TRANSLATE_NOOP("Reasons", "more decimals than the currency has"),
    QT_TRANSLATE_NOOP("Reasons", "beyond what an amount can hold"),
    QT_TRANSLATE_NOOP("Reasons", "\"%1\" is below zero, and this profile's amounts have no sign"),
    QT_TRANSLATE_NOOP("Reasons", "\"%1\" is below zero in a column of debits or credits"),
    QT_TRANSLATE_NOOP("Reasons", "\"%1\" is neither debit nor credit in this profile"),
    QT_TRANSLATE_NOOP("Reasons", "a debit and a credit stand in one line"),
    QT_TRANSLATE_NOOP("Reasons", "the type \"%1\" is not known to the profile"),
    QT_TRANSLATE_NOOP("Reasons", "its status is \"%1\", which the profile does not know"),
    QT_TRANSLATE_NOOP("Reasons", "it has no amount"),
    QT_TRANSLATE_NOOP("Reasons", "no currency is said"),
    QT_TRANSLATE_NOOP("Reasons", "not an ISO 4217 currency code in upper case"),
    QT_TRANSLATE_NOOP("Reasons", "gross %1 less fee %2 is not net %3"),
    QT_TRANSLATE_NOOP("Reasons", "an instalment beyond their number"),
    QT_TRANSLATE_NOOP("Reasons", "\"%1\" is no number of instalments"),
    QT_TRANSLATE_NOOP("Reasons", "\"%1\" is no date of this file"),
    QT_TRANSLATE_NOOP("Reasons", "\"%1\": the calendar has no such day"),
    QT_TRANSLATE_NOOP("Reasons", "\"%1\": the day has no such time"),
    QT_TRANSLATE_NOOP("Reasons", "the time zone \"%1\" is not known to the profile"),
    QT_TRANSLATE_NOOP("Reasons", "it has %1 cells where the header has %2"),
    QT_TRANSLATE_NOOP("Reasons", "a reference is longer than 512 characters"),
    QT_TRANSLATE_NOOP("Reasons", "a quotation mark stands inside a cell that is not quoted"),
    QT_TRANSLATE_NOOP("Reasons", "a quotation mark is not closed before the end of the file"),
    QT_TRANSLATE_NOOP("Reasons", "a line after the end of the file"),
    QT_TRANSLATE_NOOP("Reasons", "a line outside of the period that the file covers"),
    QT_TRANSLATE_NOOP("Reasons",
                      "no profile knows such a file: neither camt, MT940, MT942 nor BAI2, nor a known header"),
    QT_TRANSLATE_NOOP("Reasons", "more than one profile fits its header: name one"),
    QT_TRANSLATE_NOOP("Reasons", "the file is empty"),
    QT_TRANSLATE_NOOP("Reasons", "the file has no end: it was cut, or is a part of one"),
    QT_TRANSLATE_NOOP("Reasons", "the document is cut: it has no end"),
    QT_TRANSLATE_NOOP("Reasons", "it has a DTD, which is never read"),
    QT_TRANSLATE_NOOP("Reasons", "it is a spreadsheet (xlsx): save it as CSV, or ask its source for a text format"),
    QT_TRANSLATE_NOOP("Reasons", "it is an old spreadsheet (xls): save it as CSV, or ask its source for a text format"),
    QT_TRANSLATE_NOOP("Reasons", "the zip archive has %1 files: bring one at a time"),
    QT_TRANSLATE_NOOP("Reasons", "the zip archive has a password"),
    QT_TRANSLATE_NOOP("Reasons", "it was changed while it was read; import it once it is whole"),
    QT_TRANSLATE_NOOP("Reasons", "whose file this is cannot be told from it; name the provider, one of: %1"),
    QT_TRANSLATE_NOOP("Reasons", "its lines are payments of another provider than %1"),
    QT_TRANSLATE_NOOP("Reasons", "none of its %1 charges is a payment of %2; is it another provider's file?"),
    QT_TRANSLATE_NOOP("Reasons", "%1 tells the same and waits for two people; have that one decided first"),
};

QRegularExpression patternOf(const char* reason)
{
    static const QRegularExpression place(u"%[1-4]"_s);
    QString pattern;
    qsizetype from = 0;
    const QString text = QString::fromUtf8(reason);
    for (auto places = place.globalMatch(text); places.hasNext();) {
        const QRegularExpressionMatch one = places.next();
        pattern += QRegularExpression::escape(text.mid(from, one.capturedStart() - from)) + u"(.+?)"_s;
        from = one.capturedEnd();
    }
    return QRegularExpression(u"\\A"_s + pattern + QRegularExpression::escape(text.mid(from)) + u"\\z"_s,
                              QRegularExpression::DotMatchesEverythingOption);
}

} // namespace

QString reasonWords(const QString& told)
{
    static const std::vector<QRegularExpression> patterns = [] {
        std::vector<QRegularExpression> all;
        for (const char* reason : kReasons)
            all.push_back(patternOf(reason));
        return all;
    }();
    for (std::size_t i = 0; i < patterns.size(); ++i) {
        const QRegularExpressionMatch match = patterns[i].match(told);
        if (!match.hasMatch())
            continue;
        const QString words = QCoreApplication::translate("Reasons", kReasons.at(i));
        QStringList parts = match.capturedTexts();
        for (qsizetype part = 1; part < parts.size(); ++part)
            parts[part] = reasonWords(parts.at(part));
        // By hand, so that what is quoted from the file is never taken for a place.
        QString filled;
        for (qsizetype at = 0; at < words.size(); ++at) {
            const int number = words.at(at) == u'%' && at + 1 < words.size() ? words.at(at + 1).digitValue() : -1;
            if (number > 0 && number < parts.size()) {
                filled += parts.at(number);
                ++at;
            } else {
                filled += words.at(at);
            }
        }
        return filled;
    }
    return told;
}

} // namespace tekil::ui::reconciliation
