// The Unknown operations of one outage, which are inquired about and resolved together.
#pragma once

#include "ui/pages/inbox/problems/problem.h"
#include "ui/toolkit/lists/record_inspector.h"

namespace tekil::ui {
class LinkList;
} // namespace tekil::ui

namespace tekil::ui::inbox {

class OutagePanel : public RecordInspector {
    Q_OBJECT
public:
    explicit OutagePanel(Session* session);

    void showProblem(const InboxProblem& problem);

Q_SIGNALS:
    void inquiryWanted();

private:
    QVector<Query> queries() const override;
    void received(const Answer& answer) override;
    void present();
    void act(const QString& id) override;
    QStringList operationIds() const;
    QString advice() const;
    void showActions();

    InboxProblem m_problem;
    Rows m_operations; // the first few
    MessageBand* m_finding;
    LinkList* m_links;
    Label* m_rest;
};

} // namespace tekil::ui::inbox
