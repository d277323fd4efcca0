// One dispute in the inspector, with links to the provider, the payment and its case.
#pragma once

#include "ui/disputes/dispute_record.h"
#include "ui/lists/record_head.h"
#include "ui/lists/record_inspector.h"

namespace tekil::ui {
class ActionBar;
class FactsList;
} // namespace tekil::ui

namespace tekil::ui::disputes {

class DisputeDetail : public RecordInspector {
    Q_OBJECT
public:
    explicit DisputeDetail(Session* session);

    const std::optional<DisputeRecord>& record() const { return m_record; }
    ActionBar* acts() const { return m_acts; }

private:
    QVector<Query> queries() const override;
    void received(const Answer& got) override;
    void retranslate() override;
    void showRecord();
    void showActs();
    void act(const QString& id);

    std::optional<DisputeRecord> m_record;
    RecordHead* m_head;
    Label* m_advice;
    FactsList* m_facts;
    ActionBar* m_acts;
};

} // namespace tekil::ui::disputes
