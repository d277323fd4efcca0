// The button that changes an account: funds, name and closing.
#pragma once

#include "ui/toolkit/db/session.h"
#include "ui/toolkit/widgets/inputs/controls.h"
#include "ui/toolkit/widgets/panels/message_band.h"

namespace tekil::ui::ledger {

class AccountMenu : public Button {
    Q_OBJECT
public:
    AccountMenu(Session* session, MessageBand* resultBand);

    static Query query(std::int64_t accountId);
    void setAccount(const Rows& rows); // of query(); a system or a closed account has no button

private:
    Session* m_session;
    MessageBand* m_result;
    QString m_shown; // the id, owner and status that the menu was made for
};

} // namespace tekil::ui::ledger
