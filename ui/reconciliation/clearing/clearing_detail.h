// One open clearing item in the inspector, with its account's balance by kind of item.
#pragma once

#include "ui/lists/record_head.h"
#include "ui/lists/record_inspector.h"

namespace tekil::ui {
class ActionBar;
class FactsList;
} // namespace tekil::ui

namespace tekil::ui::reconciliation {

class ClearingDetail : public RecordInspector {
    Q_OBJECT
public:
    explicit ClearingDetail(Session* session);

    ActionBar* acts() const { return m_acts; }

private:
    QVector<Query> queries() const override;
    void received(const Answer& got) override;
    void retranslate() override;
    void openSubject(const QString& kind);

    QString m_subject; // "payment/ID", "file/12"
    RecordHead* m_head;
    Label *m_sentence, *m_account;
    FactsList* m_sums;
    ActionBar* m_acts;
};

} // namespace tekil::ui::reconciliation
