// The Setup page. Every role can read it; admin and finance operators change it.
#pragma once

#include "ui/toolkit/db/session.h"
#include "ui/toolkit/lists/tabbed_page.h"

namespace tekil::ui::setup {

class SetupPage : public TabbedPage {
    Q_OBJECT
public:
    explicit SetupPage(Session* session);
    void showFiltered(const QString& filter) override; // "tab:channel", or "revise:" and a returned request's id

    QString id() const override { return QStringLiteral("setup"); }
    QString word() const override { return tr("Setup"); }
    Icon icon() const override { return Icon::Setup; }

private:
    void retranslate() override;
    void revise(const Answer& answer);

    Session* m_session;
};

} // namespace tekil::ui::setup
