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
    QT_TRANSLATE_NOOP("Reasons", "line %1: %2"),
    QT_TRANSLATE_NOOP("Reasons", "%1 (%2 rows cannot be read)"),
    QT_TRANSLATE_NOOP("Reasons", "%1; import the original file, or map the columns and choose the format"),
    QT_TRANSLATE_NOOP("Reasons",
                      "column \"%1\" is not in the profile and may carry the %2 (value \"%3\"); map it or ignore it"),
    QT_TRANSLATE_NOOP("Reasons", "preamble value \"%1\" may carry the %2; map it or ignore it"),
    QT_TRANSLATE_NOOP("Reasons", "column \"%1\": %2"),
    QT_TRANSLATE_NOOP("Reasons", "a total cannot be read: %1"),
    QT_TRANSLATE_NOOP("Reasons", "none of the sheets %1 can be read; %2"),
    QT_TRANSLATE_NOOP("Reasons", "no profile recognizes this file. If it is a table, map its columns in the console"),
    QT_TRANSLATE_NOOP("Reasons", "no profile recognizes this file; the closest is %1, which also needs %2. If it is a "
                                 "table, map its columns in the console"),
    QT_TRANSLATE_NOOP("Reasons", "more than one profile fits its header (%1): name one"),
    QT_TRANSLATE_NOOP("Reasons", "no header of the profile %1 was found; missing columns: %2"),
    QT_TRANSLATE_NOOP("Reasons", "no column identifies the charges; export the file again with one of the columns %1"),
    QT_TRANSLATE_NOOP("Reasons", "the file has no rows to import and no total"),
    QT_TRANSLATE_NOOP("Reasons", "\"%1\" is not a valid amount: %2"),
    QT_TRANSLATE_NOOP("Reasons", "\"%1\" is not an amount in %2: %3"),
    QT_TRANSLATE_NOOP("Reasons", "it does not begin with a digit"),
    QT_TRANSLATE_NOOP("Reasons", "its digits are not in groups of three"),
    QT_TRANSLATE_NOOP("Reasons", "it has an unexpected character or separator"),
    QT_TRANSLATE_NOOP("Reasons", "\"%1\" is not a valid date in the format %2"),
    QT_TRANSLATE_NOOP("Reasons", "\"%1\" is not a valid date"),
    QT_TRANSLATE_NOOP("Reasons", "\"%1\" is not a known currency"),
    QT_TRANSLATE_NOOP("Reasons", "\"%1\" is not the currency in the header of the amount column"),
    QT_TRANSLATE_NOOP("Reasons", "\"%1\" is in %2, but the row's currency is %3"),
    QT_TRANSLATE_NOOP("Reasons", "\"%1\" is not a number of instalments"),
    QT_TRANSLATE_NOOP("Reasons", "there is no instalment %1 of %2"),
    QT_TRANSLATE_NOOP("Reasons", "\"%1\" is a credit in a row that also has a debit"),
    QT_TRANSLATE_NOOP("Reasons", "\"%1\" is negative, but the row is a %2"),
    QT_TRANSLATE_NOOP("Reasons", "the date \"%1\" is ambiguous: it could be %2 (day first) or %3 (month first)"),
    QT_TRANSLATE_NOOP("Reasons", "\"%1\" is ambiguous: %2"),
    QT_TRANSLATE_NOOP("Reasons", "a credit cannot be negative"),
    QT_TRANSLATE_NOOP("Reasons", "some debits have a minus and others do not"),
    QT_TRANSLATE_NOOP("Reasons", "its day and month are not in the order of the dates above it"),
    QT_TRANSLATE_NOOP("Reasons", "it could be %1 or %2, and no other amount shows the decimal separator"),
    QT_TRANSLATE_NOOP("Reasons", "it seems to have a comma as its decimal separator, where a point is expected"),
    QT_TRANSLATE_NOOP("Reasons", "it seems to have a point as its decimal separator, where a comma is expected"),
    QT_TRANSLATE_NOOP("Reasons", "the amount is missing"),
    QT_TRANSLATE_NOOP("Reasons", "the currency is missing"),
    QT_TRANSLATE_NOOP("Reasons", "the date is missing"),
    QT_TRANSLATE_NOOP("Reasons", "the status \"%1\" is not in the profile"),
    QT_TRANSLATE_NOOP("Reasons", "the type \"%1\" is not in the profile"),
    QT_TRANSLATE_NOOP("Reasons", "the type \"%1\" contradicts \"%2\""),
    QT_TRANSLATE_NOOP("Reasons", "the time zone \"%1\" is not in the profile"),
    QT_TRANSLATE_NOOP("Reasons", "the record type \"%1\" is not in the profile"),
    QT_TRANSLATE_NOOP("Reasons", "the reference \"%1\" was damaged by a spreadsheet; import the original file"),
    QT_TRANSLATE_NOOP("Reasons", "the reference is longer than 512 characters"),
    QT_TRANSLATE_NOOP("Reasons", "the row has %1 cells, but the header has %2"),
    QT_TRANSLATE_NOOP("Reasons", "a data row stands before the header"),
    QT_TRANSLATE_NOOP("Reasons", "text stands after a closing quotation mark"),
    QT_TRANSLATE_NOOP("Reasons", "the sheet is empty"),
    QT_TRANSLATE_NOOP("Reasons", "the sheet \"%1\" is not part of this import"),
    QT_TRANSLATE_NOOP("Reasons", "several sheets can be imported: %1; choose one at a time (--sheet NAME)"),
    QT_TRANSLATE_NOOP("Reasons", "the workbook is protected by a password; save a copy without one"),
    QT_TRANSLATE_NOOP("Reasons", "it is an Excel 97-2003 workbook (.xls); save it as .xlsx or CSV"),
    QT_TRANSLATE_NOOP("Reasons", "it is an OpenDocument file (.ods); save it as .xlsx or CSV"),
    QT_TRANSLATE_NOOP("Reasons", "the file is not a table; only CSV files and workbooks have columns to map"),
    QT_TRANSLATE_NOOP("Reasons", "the table has more than %1 columns"),
    QT_TRANSLATE_NOOP("Reasons", "the only balance in the file"),
    QT_TRANSLATE_NOOP("Reasons", "a balance outside the amount columns"),
    QT_TRANSLATE_NOOP("Reasons", "the rows after the last balance"),
    QT_TRANSLATE_NOOP("Reasons", "the %1 rows from here on, which no total covers"),
    QT_TRANSLATE_NOOP("Reasons", "\"%1\" in the total row, column \"%2\""),
    QT_TRANSLATE_NOOP("Reasons", "running balance"),
    QT_TRANSLATE_NOOP("Reasons", "status"),
    QT_TRANSLATE_NOOP("Reasons", "direction"),
    QT_TRANSLATE_NOOP("Reasons", "type"),
    QT_TRANSLATE_NOOP("Reasons", "currency"),
// The rest includes messages of earlier releases, which stored files still have.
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
        pattern += QRegularExpression::escape(text.mid(from, one.capturedStart() - from)) + u"(.*?)"_s;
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
            if (!QString::fromUtf8(kReasons.at(i)).contains(u"\"%"_s + QString::number(part) + u'"'))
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
