// One audit entry: who did what, the values before and after, and its other details.
#pragma once

#include "ui/lists/record_head.h"
#include "ui/lists/record_inspector.h"
#include "ui/widgets/inputs/action_bar.h"

class QGridLayout;

namespace tekil::ui::audit {

class AuditDetail : public RecordInspector {
    Q_OBJECT
public:
    explicit AuditDetail(Session* session);

    ActionBar* acts() const { return m_actions; }

private:
    QVector<Query> queries() const override;
    void received(const Answer& answer) override;
    void retranslate() override;

    void act(const QString& action);
    void showEntry(const Row& entry);
    void addHeading(const QStringList& texts);
    void addLine(const QString& name, const QStringList& values, bool isChanged = false);

    RecordHead* m_head;
    QGridLayout* m_grid;
    ActionBar* m_actions;
    std::optional<Row> m_entry;
    int m_lines = 0;
    bool m_showsRaw = false;
};

} // namespace tekil::ui::audit
