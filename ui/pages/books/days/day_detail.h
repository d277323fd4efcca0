// One day: its trial balance and bank reconciliation; its checklist while it is open; its carried items and exports
// once it is closed.
#pragma once

#include "ui/records/days/trial_balance_view.h"
#include "ui/toolkit/lists/record_inspector.h"

#include <QDeadlineTimer>
#include <QElapsedTimer>

namespace tekil::ui {
class ActionBar;
class CountTabs;
class SnapshotModel;
} // namespace tekil::ui

namespace tekil::ui::days {

class BankView;

class DayDetail : public RecordInspector {
    Q_OBJECT
public:
    explicit DayDetail(Session* session);

    void open(const QString& id) override;
    void refresh() override; // put off while a read is under way, and after a slow one
    void tick() override;
    void readNow();
    void setObstacle(const QString& obstacle); // why the operator can neither carry nor request now

    RecordTable* items() const { return m_items; }
    RecordTable* balances() const { return m_balances; }
    CountTabs* tabs() const { return m_tabs; }
    ActionBar* acts() const { return m_acts; }

Q_SIGNALS:
    void actionWanted(const tekil::ui::Act& act);

private:
    QVector<Query> queries() const override;
    void received(const Answer& got) override;
    QString summaryOf(const Row& day) const;
    void showTab();
    void showItemNote();
    void updateActions();
    void trigger(const QString& action);
    void openItem(const QString& id);
    void carry(const QStringList& items); // none: all that are not carried yet
    void requestClose();
    const Row* itemOf(const QString& id) const;

    QString m_day, m_status, m_zone, m_requestId, m_obstacle, m_monthStart; // of the day that is shown
    Rows m_rows;
    std::int64_t m_openCount = 0;
    QElapsedTimer m_reading;
    QDeadlineTimer m_pause;
    bool m_isReadDue = false;
    Label *m_title, *m_period, *m_summary, *m_itemNote;
    CountTabs* m_tabs;
    SnapshotModel* m_itemModel;
    RecordTable* m_items;
    TrialBalanceView* m_balances;
    BankView* m_bank;
    ActionBar* m_acts;
};

} // namespace tekil::ui::days
