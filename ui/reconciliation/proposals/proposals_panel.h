// The tab "Proposals": matches that nobody has confirmed yet. One person refuses, two confirm.
#pragma once

#include "ui/lists/record_pane.h"
#include "ui/reconciliation/desk_panel.h"
#include "ui/reconciliation/proposals/proposal_record.h"

namespace tekil::ui {
class ActionBar;
class ChangeTable;
class MessageBand;
class RecordTable;
} // namespace tekil::ui

namespace tekil::ui::reconciliation {

class RecordHead;

class ProposalDetail : public RecordPane {
    Q_OBJECT
public:
    explicit ProposalDetail(QWidget* parent = nullptr);
    void setProposal(const Proposal* proposal); // null: none is chosen

Q_SIGNALS:
    void closeRequested();

private:
    RecordHead* m_head;
    Label* m_why;
    ChangeTable* m_sides;
};

class ProposalsPanel : public DeskPanel {
    Q_OBJECT
public:
    explicit ProposalsPanel(Session* session, QWidget* parent = nullptr);
    ~ProposalsPanel() override;

    QWidget* inspector() override;
    QStringList statusParts() const override;
    void focusContent() override;
    void refresh() override;

    int count() const { return m_model->rowCount(); }
    RecordTable* table() const { return m_table; }
    ProposalModel* model() const { return m_model; }
    ActionBar* acts() const { return m_acts; }

Q_SIGNALS:
    void countChanged();

protected:
    void changeEvent(QEvent* event) override;

private:
    void makeTable();
    void read();
    void showChosen();
    void act(const QString& id);
    void accept(const Proposal& proposal);
    void refuse(const Proposal& proposal);
    void retranslate();

    Session* m_session;
    ProposalModel* m_model = nullptr;
    RecordTable* m_table = nullptr;
    QWidget* m_tablePlace;
    MessageBand* m_result;
    ActionBar* m_acts;
    ProposalDetail* m_detail;
    QString m_wanted;
    quint64 m_request = 0;
};

} // namespace tekil::ui::reconciliation
