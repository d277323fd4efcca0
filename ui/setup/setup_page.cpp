#include "ui/setup/setup_page.h"

#include "ui/setup/setup_panel.h"

namespace tekil::ui::setup {

SetupPage::SetupPage(Session* session)
{
    QVector<DeskPage*> panels;
    for (const QString& noun : setupNounIds())
        panels << new SetupPanel(session, setupNoun(noun));
    setTabs(panels);
}

} // namespace tekil::ui::setup
