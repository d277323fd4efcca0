// One tab of the Setup page: a list, the buttons that add to it, and the selected entry.
#pragma once

#include "ui/pages/setup/setup_detail.h"
#include "ui/toolkit/lists/list_page.h"

namespace tekil::ui::setup {

class SetupPanel : public ListPage {
    Q_OBJECT
public:
    SetupPanel(Session* session, const QString& list); // one of setupListIds()
    QString word() const override;
    QString termOf(int row, int column) const override;
    SetupDetail* detail() const { return static_cast<SetupDetail*>(spec().detail); }

private:
    EmptyText emptyText() const override;
    void retranslate() override;
    void requery() override;
    void updateActions() override;
    void trigger(const QString& id) override;
    void openFirstRow();
    void openForm(const SetupAction& action, const SetupEntry& entry);

    const QString m_list;
};

} // namespace tekil::ui::setup
