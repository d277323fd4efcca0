// The page "Approvals": requests for me, mine, decided and expired; and the one that is chosen.
#pragma once

#include "ui/pages/inbox/approvals/request_detail.h"
#include "ui/pages/inbox/approvals/request_list.h"
#include "ui/records/assignments/work_page.h"
#include "ui/toolkit/widgets/inputs/count_tabs.h"

namespace tekil::ui::actions {

struct RequestNews;

class ApprovalsPage : public recovery::WorkPage {
    Q_OBJECT
public:
    enum class Tab : std::uint8_t { ForMe, Mine, Decided, Expired };

    explicit ApprovalsPage(Session* session);

    QString word() const override { return tr("Approvals"); }
    Icon icon() const override { return Icon::Approvals; }
    QStringList statusParts() const override;
    void showColumns() override {}
    void tick() override;
    int badge() const override { return m_waiting + m_returned; }
    bool finds() const override { return true; }
    void find(const QString& text, std::function<void(const FindAnswer&)> then) override;

    RequestDetail* detail() const { return static_cast<RequestDetail*>(spec().detail); }
    void showTab(Tab tab) { m_tabs->setCurrentIndex(static_cast<int>(tab)); }

private:
    EmptyText emptyText() const override;
    QString countText(std::int64_t count, bool isExact) const override;
    int assigneeCell() const override { return kAssigneeCell; }

    Tab tab() const { return static_cast<Tab>(m_tabs->currentIndex()); }
    RequestSource* source() const { return static_cast<RequestSource*>(spec().source); }
    bool decides() const;
    void takeCounts(const Answer& answer);
    void tellNews(const QVector<RequestNews>& news);
    void followRows();

    CountTabs* m_tabs;
    quint64 m_find = 0;
    bool m_loaded = false;
    int m_waiting = 0, m_mine = 0, m_returned = 0;
};

} // namespace tekil::ui::actions
