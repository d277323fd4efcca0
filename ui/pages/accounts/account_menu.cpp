#include "ui/pages/accounts/account_menu.h"

#include "ui/records/setup/setup_forms.h"

#include <QMenu>

namespace tekil::ui::ledger {

using namespace Qt::Literals::StringLiterals;

AccountMenu::AccountMenu(Session* session, MessageBand* resultBand)
    : Button(tr("Change", "a verb")), m_session(session), m_result(resultBand)
{
    setMenu(new QMenu(this));
}

Query AccountMenu::query(std::int64_t accountId)
{
    return setup::entryQuery(u"account"_s, QString::number(accountId));
}

void AccountMenu::setAccount(const Rows& rows)
{
    const QString obstacle = setup::setupObstacle(*m_session);
    setEnabled(obstacle.isEmpty());
    setToolTip(obstacle);
    const setup::SetupEntry entry = rows.isEmpty() ? setup::SetupEntry() : setup::SetupEntry::from(rows.front());
    const QString shown = entry.id + u' ' + entry.settings[u"owner"].toString() + entry.settings[u"status"].toString();
    if (std::exchange(m_shown, shown) == shown)
        return;
    menu()->clear();
    for (const setup::SetupAction& action : rows.isEmpty() ? QVector<setup::SetupAction>() : setup::actionsFor(entry)) {
        QAction* item = menu()->addAction(action.button, this, [this, action, entry] {
            setup::openSetupForm(m_session, action, entry, m_result, [] {});
        });
        item->setObjectName(u"account."_s + action.id);
    }
    setHidden(menu()->isEmpty());
}

} // namespace tekil::ui::ledger
