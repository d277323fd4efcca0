// Sums of money, one a currency, exact to the unit. A sum that int64 cannot hold is none, and says so.
#pragma once

#include "ui/toolkit/widgets/tables/record_model.h"

#include <QStringList>
#include <QVector>

namespace tekil::ui {

class AmountSums {
public:
    void add(const Amount& amount);
    void leaveOut(const QString& currency); // what it comes to is known to be too large

    const QVector<Amount>& amounts() const { return m_amounts; } // without what is left out
    bool isWhole() const { return m_leftOut.isEmpty(); }
    QStringList texts() const; // "14,120.00 TRY", "1,180.00 EUR"
    QString text() const { return texts().join(QStringLiteral(" + ")); }
    friend bool operator==(const AmountSums&, const AmountSums&) = default;

private:
    QVector<Amount> m_amounts;
    QStringList m_leftOut;
};

// Of a table's selection: what its first column of money comes to.
AmountSums sumOf(const RecordModel& model, const QVector<int>& rows);

} // namespace tekil::ui
