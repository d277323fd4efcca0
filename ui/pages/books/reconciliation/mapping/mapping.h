// A table as the engine surveyed it, with the user's choices. Choices are words of a profile; empty means undecided.
#pragma once

#include <QJsonObject>
#include <QMap>
#include <QStringList>
#include <QVector>

namespace tekil::ui::reconciliation {

struct MappedValue {
    QString text;
    qint64 count = 0;
    QMap<QString, QString> meanings; // by the column's role: status, type, direction, currency
};

struct MappedColumn {
    QString header, name; // name: how a profile refers to it
    QString role;
    QVector<MappedValue> values = {};
    qint64 negatives = 0, positives = 0; // numbers
    bool hasMoreValues = false, hasFractions = false;
    bool hasText = true; // false: empty, or only a workbook's number and date cells
    bool fitsPoint = true, fitsComma = true, fitsDayFirst = true, fitsMonthFirst = true;
    QStringList datePatterns = {}, numberFlags = {};
};

// A title row, or a kind of row that may be no transaction.
struct MappedRow {
    QString label, text;
    bool isPrefix = false;

    qint64 count = 0;
    QString use; // title rows: check, currency, ignore; others: total, balance, skip, line
};

struct Mapping {
    QString charset, separator, sheet;
    QStringList sheets;
    int headerRow = 1;
    bool headerHoldsData = false, hasShortRows = false;
    qint64 dataRows = 0;
    QVector<QStringList> grid;
    QVector<MappedColumn> columns;
    QVector<MappedRow> titleRows, summaryRows;

    QString kind, sign, currency, zone;
    QString decimal; // ".", "," or "minor" for whole numbers of minor units
    QString feeSign; // of a cost: positive or negative
    QString difference; // what gross less net is, where no column says so: fee or reserve
    QString dateOrder; // which comes first: day, month or year

    // The profile to start from. Its settings are kept where the form has no field for them.
    QString baseName;
    int baseVersion = 0; // 0: shipped
    QJsonObject base;

    bool has(const QString& role) const;
};

// The survey's suggestions, and the formats that the data decides.
Mapping mappingOf(const QJsonObject& survey);

// Copies the user's choices to a new survey of the same file, for the columns that both have.
void keepChoices(Mapping& mapping, const Mapping& before);

// Whether it has a gross and a net amount, and no fee column.
bool asksForDifference(const Mapping& mapping);

bool isAmountRole(const QString& role);
bool isDateRole(const QString& role);
// Which of MappedValue::meanings a column in this role needs; empty for none.
QString meaningKeyOf(const QString& role);

// The choices that fit every cell of the mapped columns. One that makes no difference is returned alone.
QStringList fittingDecimals(const Mapping& mapping);
QStringList fittingDateOrders(const Mapping& mapping);
QString fittingSign(const Mapping& mapping);
QString fittingFeeSign(const Mapping& mapping);

} // namespace tekil::ui::reconciliation
