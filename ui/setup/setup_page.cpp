#include "ui/setup/setup_page.h"

#include "ui/setup/setup_panel.h"

namespace tekil::ui::setup {

SetupPage::SetupPage(Session* session) : m_session(session)
{
    QVector<DeskPage*> panels;
    for (const QString& noun : setupNounIds())
        panels << new SetupPanel(session, setupNoun(noun));
    setTabs(panels);
    connect(session, &Session::stateChanged, this, &SetupPage::retranslate);
}

void SetupPage::retranslate()
{
    TabbedPage::retranslate();
    header().subtitle->setText(tr("Business time zone: %1").arg(QString::fromUtf8(m_session->facts().businessZone)));
    header().subtitle->setToolTip(
        tr("Day close, Reports and Insights count days in it. Change it with “tekild day zone”."));
}

void SetupPage::showFiltered(const QString& filter)
{
    if (const qsizetype tab = setupNounIds().indexOf(filter.section(u':', 1)); tab >= 0)
        tabs()->setCurrentIndex(static_cast<int>(tab));
}

} // namespace tekil::ui::setup
