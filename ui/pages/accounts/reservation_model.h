// The active reservations of one account as a table, each with its reason.
#pragma once

#include "ui/pages/accounts/account_record.h"
#include "ui/toolkit/widgets/tables/record_model.h"

namespace tekil::ui::ledger {

class ReservationModel : public RecordModel {
    Q_OBJECT
public:
    explicit ReservationModel(QObject* parent = nullptr);
    void setAccount(const AccountRecord& record);
    QString holderOf(const QString& reservationId) const;

    const QVector<Column>& columns() const override { return m_columns; }
    QString recordId(int row) const override { return m_holds.at(row).operationId; }
    QVariant raw(int row, int column) const override;
    int rowCount(const QModelIndex& parent = {}) const override;

private:
    QVector<Column> m_columns;
    QVector<Hold> m_holds;
    QString m_currency;
    int m_exponent = 2;
};

} // namespace tekil::ui::ledger
