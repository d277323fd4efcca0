// What an action would change, as a few labeled lines for a side panel. It reads the same preview as the approval.
#pragma once

#include "ui/records/actions/dry_run.h"
#include "ui/records/actions/request_store.h"
#include "ui/toolkit/widgets/inputs/controls.h"
#include "ui/toolkit/widgets/panels/facts_list.h"

namespace tekil::ui::actions {

class EffectSummary : public QWidget {
    Q_OBJECT
public:
    explicit EffectSummary(Session* session);

    // Stays hidden if the action is not possible. Calling it again for the same action keeps the lines until the new
    // ones arrive. `beside` is RequestSubject::beside.
    void preview(const QString& kind, const QString& objectId, const QJsonObject& beside = {});
    void clear();
    const QVector<Fact>& lines() const { return m_lines; }

private:
    void take(const QJsonObject& preview);
    void showLines();

    Session* m_session;
    DryRun* m_dryRun;
    Wanted m_wanted;
    quint64 m_request = 0;
    QJsonObject m_preview;
    QVector<Fact> m_lines;
    Label* m_title;
    FactsList* m_list;
};

} // namespace tekil::ui::actions
