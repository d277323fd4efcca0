// The panel beside the inbox. Each kind of item gets the panel that its own page shows.
#pragma once

#include "ui/pages/inbox/problems/problem.h"
#include "ui/toolkit/db/session.h"
#include "ui/toolkit/lists/detail_view.h"

class QStackedLayout;

namespace tekil::ui {
class ActionBar;
} // namespace tekil::ui

namespace tekil::ui::inbox {

class InboxDetail : public DetailView {
    Q_OBJECT
public:
    explicit InboxDetail(Session* session);

    void showProblem(const InboxProblem& problem);
    void open(const QString& itemId) override; // "kind/id"
    void openInWindow(const QString& itemId) override;
    QString recordId() const override { return m_itemId; }
    void refresh() override { panel()->refresh(); }
    void tick() override { panel()->tick(); }

    DetailView* panel() const;
    ActionBar* actionRow() const; // null if the panel has none
    // The page's actions on the selected row, for the panels' More menus. A record has its own action for notes.
    void setRowActions(const QList<QAction*>& assignment, QAction* note);

Q_SIGNALS:
    void inquiryWanted(); // for the selected outage

private:
    DetailView* panelFor(const QString& kind);
    DetailView* makePanel(const QString& name);
    void follow(const QString& pageId, const QString& recordId);

    Session* m_session;
    QStackedLayout* m_stack;
    QHash<QString, DetailView*> m_panels; // made when first needed
    QString m_itemId;
    QList<QAction*> m_assignment;
    QAction* m_note = nullptr;
};

} // namespace tekil::ui::inbox
