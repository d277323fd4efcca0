// One entry a currency; one that has overflowed once stays out, however small what comes after.
#include "ui/toolkit/widgets/tables/amount_sums.h"

#include "ui/toolkit/widgets/text/format.h"

#include <QCoreApplication>

#include <algorithm>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

void AmountSums::add(const Amount& amount)
{
    if (m_leftOut.contains(amount.currency))
        return;
    const auto sum = std::find_if(m_amounts.begin(), m_amounts.end(),
                                  [&](const Amount& one) { return one.currency == amount.currency; });
    if (sum == m_amounts.end())
        m_amounts << amount;
    else if (__builtin_add_overflow(sum->minor, amount.minor, &sum->minor))
        leaveOut(amount.currency);
}

void AmountSums::leaveOut(const QString& currency)
{
    if (!m_leftOut.contains(currency))
        m_leftOut << currency;
    m_amounts.removeIf([&](const Amount& one) { return one.currency == currency; });
}

QStringList AmountSums::texts() const
{
    QStringList parts;
    for (const Amount& amount : m_amounts)
        parts << formatter().money(amount.minor, amount.exponent, amount.currency);
    for (const QString& currency : m_leftOut)
        parts << QCoreApplication::translate("tekil::ui::AmountSums", "%1 total too large to show").arg(currency);
    return parts;
}

AmountSums sumOf(const RecordModel& model, const QVector<int>& rows)
{
    const auto money = std::ranges::find(model.columns(), ColumnKind::Money, &Column::kind);
    const auto column = static_cast<int>(money - model.columns().begin());
    AmountSums sums;
    for (const int row : rows)
        if (const QVariant raw = model.raw(row, column); raw.isValid())
            sums.add(raw.value<Amount>());
    return sums;
}

} // namespace tekil::ui
