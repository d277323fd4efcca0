// The tab "Profiles": how sources write their files, those that are shipped and a house's own.
#pragma once

#include "ui/pages/books/reconciliation/profiles/profile_record.h"
#include "ui/toolkit/lists/list_page.h"
#include "ui/toolkit/lists/record_inspector.h"

namespace tekil::ui::reconciliation {

class ProfileText;

class ProfileDetail : public RecordInspector {
    Q_OBJECT
public:
    explicit ProfileDetail(Session* session);
    const std::optional<SettlementProfile>& record() const { return m_record; }
    ProfileText* text() const { return m_text; }

private:
    QVector<Query> queries() const override { return {profileQuery(recordId())}; }
    void received(const Answer& answer) override;
    void present();

    std::optional<SettlementProfile> m_record;
    Label* m_problem;
    ProfileText* m_text;
};

class ProfilesPanel : public ListPage {
    Q_OBJECT
public:
    explicit ProfilesPanel(Session* session);

    QString word() const override { return tr("Profiles"); }
    bool hasTab() const override { return false; }
    ProfileDetail* detail() const { return static_cast<ProfileDetail*>(spec().detail); }

private:
    EmptyText emptyText() const override;
    void updateActions() override;
    void trigger(const QString& action) override;
};

} // namespace tekil::ui::reconciliation
