// The operations without an outcome, one to a row, with their causes and ages. The inbox shows an outage as one row.
#pragma once

#include "ui/pages/inbox/unknown/unknown_source.h"
#include "ui/records/assignments/work_page.h"

namespace tekil::ui::inbox {

class CauseList;

class UnknownPage : public recovery::WorkPage {
    Q_OBJECT
public:
    explicit UnknownPage(Session* session);

    QString word() const override { return tr("Unknown"); }
    Icon icon() const override { return Icon::Unknown; }
    void showFiltered(const QString& filter) override; // also "tab:refunds" and "tab:withdrawals", as alarms name them

    const InboxSummary& summary() const { return m_summary; }
    ScopeChips* ages() const { return m_ages; }
    CauseList* causes() const { return m_causes; }
    Button* orderButton() const { return m_order; }

private:
    EmptyText emptyText() const override;
    QString subtitle() const override;
    void requery() override;
    void refreshRows() override;
    void onEmptyAction() override;
    void updateActions() override;
    void trigger(const QString& id) override;

    InboxSource* source() const { return static_cast<InboxSource*>(spec().source); }
    void addMenus();
    void showOrder();
    void showAges();
    void readSummary();
    Narrowed chosen() const;
    bool meansCause() const;
    int subjectCount() const override;
    QString subjectLine() const override;
    void forSubjects(std::function<void(const QStringList&)> then) override;
    void resolveMany(bool isExecuted, const QStringList& ids); // without ids, from a pasted list

    InboxSummary m_summary;
    ScopeChips* m_ages;
    CauseList* m_causes;
    Button* m_order;
    bool m_isReadingSummary = false, m_isSummaryDue = false;
};

} // namespace tekil::ui::inbox
