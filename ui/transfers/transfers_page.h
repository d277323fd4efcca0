// The Transfers page: merchants' withdrawals and transfers.
#pragma once

#include "ui/lists/tabbed_page.h"
#include "ui/transfers/movement_panel.h"

namespace tekil::ui::transfers {

class TransfersPage : public TabbedPage {
    Q_OBJECT
public:
    explicit TransfersPage(Session* session);

    QString id() const override { return QStringLiteral("transfers"); }
    QString word() const override { return tr("Transfers"); }
    Icon icon() const override { return Icon::ArrowRight; }
    void showFiltered(const QString& filter) override; // of withdrawals
    void open(const QString& link) override;
    bool finds() const override { return true; }
    void find(const QString& text, std::function<void(const FindAnswer&)> then) override;

    MovementPanel* withdrawals() const { return m_withdrawals; }
    MovementPanel* transfers() const { return m_transfers; }

private:
    static FindHit hitOf(const Movement& movement, const QString& by);
    static QString foundBy(const QString& code);
    void describe(const Rows& matches, std::function<void(const FindAnswer&)> then);

    Session* m_session;
    MovementPanel *m_withdrawals, *m_transfers;
    quint64 m_find = 0;
};

} // namespace tekil::ui::transfers
