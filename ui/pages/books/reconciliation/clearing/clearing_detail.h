// One open clearing item in the inspector, with its account's balance by kind of item.
#pragma once

#include "ui/toolkit/lists/record_inspector.h"

#include <QJsonObject>

namespace tekil::ui {
class FactsList;
} // namespace tekil::ui

namespace tekil::ui::reconciliation {

class ClearingDetail : public RecordInspector {
    Q_OBJECT
public:
    explicit ClearingDetail(Session* session);

private:
    QVector<Query> queries() const override;
    void received(const Answer& got) override;
    void act(const QString& kind) override;

    QString m_subject; // "payment/ID", "file/12"
    QJsonObject m_entry; // the journal entry that would end it
    Label *m_sentence, *m_account;
    FactsList* m_sums;
};

} // namespace tekil::ui::reconciliation
