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

void SetupPage::showFiltered(const QString& filter)
{
    if (const qsizetype tab = setupNounIds().indexOf(filter.section(u':', 1)); tab >= 0)
        tabs()->setCurrentIndex(static_cast<int>(tab));
}

} // namespace tekil::ui::setup
