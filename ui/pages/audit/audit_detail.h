// One audit entry: who did what, the values before and after, and its other details.
#pragma once

#include "ui/toolkit/lists/record_inspector.h"

class QGridLayout;

namespace tekil::ui::audit {

class AuditDetail : public RecordInspector {
    Q_OBJECT
public:
    explicit AuditDetail(Session* session);

private:
    QVector<Query> queries() const override;
    void received(const Answer& answer) override;
    void present();

    void act(const QString& action) override;
    void showEntry(const Row& entry);
    void addHeading(const QStringList& texts);
    void addLine(const QString& name, const QStringList& values, bool isChanged = false);

    QGridLayout* m_grid;
    std::optional<Row> m_entry;
    int m_lines = 0;
    bool m_showsRaw = false;
};

} // namespace tekil::ui::audit
