// The Setup page. Every role can read it; admin and finance operators change it.
#pragma once

#include "ui/toolkit/db/session.h"
#include "ui/toolkit/lists/list_page.h"
#include "ui/toolkit/lists/tabbed_page.h"

namespace tekil::ui::setup {

class SetupPage : public TabbedPage {
    Q_OBJECT
public:
    explicit SetupPage(Session* session);
    // "tab:" and a noun, "merchant:" or "provider:" and a name, or "revise:" and a returned request's id.
    void showFiltered(const QString& filter) override;
    void open(const QString& recordId) override; // "merchant/NAME" or "provider/NAME"
    bool finds() const override { return true; }
    void find(const QString& text, std::function<void(const FindAnswer&)> then) override;

    QString id() const override { return QStringLiteral("setup"); }
    QString word() const override { return tr("Setup"); }
    Icon icon() const override { return Icon::Setup; }

private:
    void retranslate() override;
    ListPage* showListOf(const QString& noun);
    void revise(const Answer& answer);

    Session* m_session;
    quint64 m_find = 0;
};

} // namespace tekil::ui::setup
