// The inbox: one row for each problem that waits for an operator, beside the panel in which it is worked on.
#pragma once

#include "ui/pages/inbox/inbox_detail.h"
#include "ui/pages/inbox/problems/problem_source.h"
#include "ui/records/assignments/work_page.h"

namespace tekil::ui {
class CountTabs;
} // namespace tekil::ui

namespace tekil::ui::inbox {

class InboxPage : public recovery::WorkPage {
    Q_OBJECT
public:
    explicit InboxPage(Session* session);

    QString word() const override { return tr("Inbox"); }
    Icon icon() const override { return Icon::Import; }
    int badge() const override { return m_badge; }
    QStringList statusParts() const override;
    void showColumns() override {}
    void showFiltered(const QString& filter) override; // in all problems, unless it is empty
    void open(const QString& id) override; // a row, or any item as "kind/id"
    PagePlace place() const override;
    void goTo(const PagePlace& place) override;
    void tick() override;

    Scope scope() const;
    void showScope(Scope scope);
    CountTabs* tabs() const { return m_tabs; }
    Button* menuButton() const { return m_menu; }
    const ProblemCounts& counts() const { return m_counts; } // of the problems that match the filter
    InboxProblem problemAt(int row) const;
    int rowWith(const QString& itemId) const; // -1 if no listed problem has it
    InboxDetail* detail() const { return static_cast<InboxDetail*>(spec().detail); }

private:
    EmptyText emptyText() const override;
    void requery() override;
    void refreshRows() override;
    void showRecord(const QString& id) override;
    void onEmptyAction() override;
    void updateActions() override;
    void forSubjects(std::function<void(const QStringList&)> then) override;
    int subjectCount() const override;
    QString subjectLine() const override;
    int assigneeCell() const override { return kOwnerCell; }
    void trigger(const QString& id) override;

    ProblemSource* source() const { return static_cast<ProblemSource*>(spec().source); }
    void buildHeader();
    void fillMenu(QMenu* menu);
    void connectChanges();
    void received(const Answer& answer);
    void readCounts();
    void takeCounts(const Rows& rows, const QString& filter);
    void followSelection();
    QStringList selectedItems(bool onlySubjects) const;
    void showFilterBar();

    CountTabs* m_tabs;
    Button* m_menu;
    QHash<QString, QAction*> m_rowActions; // by the id of the list's button
    InboxProblem m_shown; // as it was when its panel was opened
    ProblemCounts m_counts;
    int m_badge = 0;
    std::int64_t m_unknown = 0;
    bool m_takesNote = false;
    bool m_isCounting = false, m_isCountDue = false, m_showsViews = false, m_listsResolved = false;
};

} // namespace tekil::ui::inbox
