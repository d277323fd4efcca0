// One tab of Setup: a list, the buttons that add to it, and the selected entry. Every role can read it; admin and
// finance operators change it.
#pragma once

#include "ui/pages/setup/setup_detail.h"
#include "ui/toolkit/lists/list_page.h"

namespace tekil::ui::setup {

class SetupPage : public ListPage {
    Q_OBJECT
public:
    SetupPage(Session* session, const QString& list); // "merchant", "provider" or "settings"

    QString word() const override;
    QString termOf(int row, int column) const override;
    // Besides a filter: "provider:" and a name to open, or "revise:" and the id of a request that was sent back.
    void showFiltered(const QString& filter) override;
    void open(const QString& recordId) override;
    bool finds() const override { return m_list == u"merchant"; } // also providers
    void find(const QString& text, std::function<void(const FindAnswer&)> then) override;
    SetupDetail* detail() const { return static_cast<SetupDetail*>(spec().detail); }

private:
    EmptyText emptyText() const override;
    QString subtitle() const override;
    void requery() override;
    void updateActions() override;
    void trigger(const QString& id) override;

    void openFirstRow();
    void openForm(const SetupAction& action, const SetupEntry& entry);
    void revise(const Answer& answer);

    const QString m_list;
    quint64 m_find = 0;
};

MakePage setupPageMaker(const QString& list);

} // namespace tekil::ui::setup
