// Gives the keyset model its pages of payments, and reads again the rows that may have changed.
#pragma once

#include "ui/toolkit/db/list_source.h"
#include "ui/toolkit/exports/table_export.h"

namespace tekil::ui::payments {

void adjustPaymentExport(TableExport& table);

class PaymentSource : public ListSource {
    Q_OBJECT
public:
    explicit PaymentSource(Session* session);

    // Reads these payments again, whatever the filter; the answer is rowsRead().
    void readAgain(const QStringList& operationIds);

Q_SIGNALS:
    void rowsRead(const QVector<tekil::ui::RecordRow>& rows);

private:
    bool m_readingAgain = false;
};

} // namespace tekil::ui::payments
