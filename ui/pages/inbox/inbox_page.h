// The inbox: everything that waits for an operator, with the same tools for every kind. The Unknown page is the same
// list, limited to operations without an outcome.
#pragma once

#include "ui/pages/inbox/inbox_source.h"
#include "ui/records/assignments/work_page.h"

namespace tekil::ui::inbox {

class CauseList;

class InboxPage : public recovery::WorkPage {
    Q_OBJECT
public:
    InboxPage(Session* session, bool onlyUnknown);

    QString word() const override { return m_onlyUnknown ? tr("Unknown") : tr("Inbox"); }
    Icon icon() const override { return m_onlyUnknown ? Icon::Unknown : Icon::Import; }
    int badge() const override { return m_count; }
    void showFiltered(const QString& filter) override; // also "tab:refunds" and "tab:withdrawals", as alarms name them

    const InboxSummary& summary() const { return m_summary; }
    ScopeChips* ages() const { return m_ages; }
    CauseList* causes() const { return m_causes; }
    Button* orderButton() const { return m_order; }

private:
    EmptyText emptyText() const override;
    QString subtitle() const override;
    void retranslate() override;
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
    void readCount();
    void setCount(std::int64_t count);
    Narrowed chosen() const;
    bool meansCause() const;
    int subjectCount() const override;
    QString subjectLine() const override;
    void forSubjects(std::function<void(const QStringList&)> then) override;
    void resolveMany(bool isExecuted, const QStringList& ids); // without ids, from a pasted list

    const bool m_onlyUnknown;
    InboxSummary m_summary;
    ScopeChips* m_ages;
    CauseList* m_causes;
    Button* m_order;
    std::int64_t m_unknown = 0;
    int m_count = 0;
    bool m_isReadingSummary = false, m_isSummaryDue = false;
};

MakePage inboxMaker(bool onlyUnknown);

} // namespace tekil::ui::inbox
