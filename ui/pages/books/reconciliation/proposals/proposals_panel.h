// The tab "Proposals": matches that nobody has confirmed yet. One person refuses, two confirm.
#pragma once

#include "ui/records/suggestions/proposal_record.h"
#include "ui/toolkit/lists/list_page.h"
#include "ui/toolkit/lists/record_pane.h"

namespace tekil::ui {
class ChangeTable;
} // namespace tekil::ui

namespace tekil::ui::reconciliation {

class ProposalDetail : public RecordPane {
    Q_OBJECT
public:
    explicit ProposalDetail(QWidget* parent = nullptr);
    void setProposal(const Proposal* proposal); // null: none is chosen

private:
    Label* m_why;
    ChangeTable* m_sides;
};

class ProposalsPanel : public ListPage {
    Q_OBJECT
public:
    explicit ProposalsPanel(Session* session);

    QString word() const override { return tr("Suggestions"); }
    int count() const { return static_cast<int>(m_proposals.size()); }

private:
    EmptyText emptyText() const override;
    void retranslate() override;
    void updateActions() override;
    void trigger(const QString& id) override;
    const Proposal* selected() const;
    void accept(const Proposal& proposal);
    void refuse(const Proposal& proposal);

    QVector<Proposal> m_proposals;
};

} // namespace tekil::ui::reconciliation
