// Who the customer is, whether they were charged twice, and their balances and debts. Its record id is the anchor.
#pragma once

#include "ui/pages/customers/double_charge.h"
#include "ui/toolkit/lists/record_inspector.h"

namespace tekil::ui::customers {

class CustomerSummary : public RecordInspector {
    Q_OBJECT
public:
    explicit CustomerSummary(Session* session);

    void open(const QString& anchor) override;
    void refresh() override {} // too costly for every change; the page calls read()
    void read() { RecordInspector::refresh(); }

    MessageBand* answer() const { return m_answer; }
    LinkList* evidence() const { return m_evidence; }
    LinkList* wallets() const { return m_wallets; }

private:
    QVector<Query> queries() const override;
    void received(const Answer& got) override;
    void present();
    static RelatedRecord walletLine(const Row& row);

    std::optional<Rows> m_customer; // nothing until it is read
    Rows m_findings;
    Label *m_name, *m_merchant, *m_question, *m_scope, *m_walletsTitle;
    MessageBand* m_answer;
    LinkList *m_evidence, *m_wallets;
};

} // namespace tekil::ui::customers
