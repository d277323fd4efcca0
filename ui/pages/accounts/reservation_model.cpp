// A few rows: where other ones come they come anew, where the same ones changed their cells do.
#include "ui/pages/accounts/reservation_model.h"

#include "ui/pages/accounts/account_words.h"

#include <QCoreApplication>

#include <algorithm>
#include <utility>

namespace tekil::ui::ledger {

using namespace Qt::Literals::StringLiterals;

namespace {

enum At : int { SinceAt, InvoiceAt, MerchantAt, ReasonAt, AmountAt };

QVector<Column> reservationColumns()
{
    const auto word = [](const char* text) { return QCoreApplication::translate("ReservationColumns", text); };
    return {
        {u"since"_s, word(QT_TRANSLATE_NOOP("ReservationColumns", "Since")), ColumnKind::Time, 172},
        {u"invoice"_s, word(QT_TRANSLATE_NOOP("ReservationColumns", "Invoice or reference")), ColumnKind::Text, 160},
        {u"merchant"_s, word(QT_TRANSLATE_NOOP("ReservationColumns", "Merchant")), ColumnKind::Text, 140},
        {u"reason"_s, word(QT_TRANSLATE_NOOP("ReservationColumns", "Why it is reserved")), ColumnKind::State, 440},
        {u"amount"_s, word(QT_TRANSLATE_NOOP("ReservationColumns", "Amount")), ColumnKind::Money, 116}};
}

} // namespace

ReservationModel::ReservationModel(QObject* parent) : RecordModel(parent), m_columns(reservationColumns()) {}

void ReservationModel::setAccount(const AccountRecord& record)
{
    const QVector<Hold>& holds = record.held;
    const bool same = holds.size() == m_holds.size() && m_currency == record.currency
                      && std::equal(holds.begin(), holds.end(), m_holds.begin(),
                                    [](const Hold& a, const Hold& b) { return a.operationId == b.operationId; });
    if (!same)
        beginResetModel();
    const QVector<Hold> before = std::exchange(m_holds, holds);
    m_currency = record.currency;
    m_exponent = record.exponent;
    if (!same)
        return endResetModel();
    for (int row = 0; row < m_holds.size(); ++row)
        if (m_holds.at(row) != before.at(row))
            Q_EMIT dataChanged(index(row, 0), index(row, columnCount() - 1));
}

QString ReservationModel::holderOf(const QString& reservationId) const
{
    return m_holds.value(rowOf(reservationId)).recordId;
}

int ReservationModel::rowCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : static_cast<int>(m_holds.size());
}

QVariant ReservationModel::raw(int row, int column) const
{
    const Hold& hold = m_holds.at(row);
    switch (column) {
    case SinceAt: return qint64(hold.createdUs);
    case InvoiceAt: return hold.invoice;
    case MerchantAt: return hold.merchant;
    case ReasonAt: return QVariant::fromValue(reasonOf(hold, now()));
    case AmountAt: return QVariant::fromValue(Amount{hold.amountMinor, m_exponent, m_currency});
    default: return {};
    }
}

} // namespace tekil::ui::ledger
