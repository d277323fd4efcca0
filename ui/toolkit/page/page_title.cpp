#include "ui/toolkit/page/page_title.h"

#include <QBoxLayout>

namespace tekil::ui {

PageTitle::PageTitle() : m_label(new Label({}, Face::Title, QFont::Bold))
{
    (new QHBoxLayout(this))->addWidget(m_label);
    layout()->setContentsMargins(0, 0, 0, 0);
}

Label* PageTitle::makeSubtitle()
{
    m_subtitle = new Label({}, Face::Second, QFont::Normal, Ink::Third);
    m_subtitle->setElided(true);
    return m_subtitle;
}

void PageTitle::showTabs(const QVector<DeskPage*>& pages, qsizetype own, bool withBadges)
{
    if (!m_tabs) {
        m_tabs = new CountTabs;
        m_tabs->standAsTitle();
        for (const DeskPage* page : pages)
            m_tabs->add(page->word());
        m_tabs->setCurrentIndex(static_cast<int>(own));
        m_label->hide();
        if (m_subtitle)
            m_subtitle->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
        layout()->addWidget(m_tabs);
        // Each page has its own bar, which always marks that page.
        connect(m_tabs, &QTabBar::currentChanged, this, [this, own](int tab) {
            if (tab == own)
                return;
            m_tabs->setCurrentIndex(static_cast<int>(own));
            Q_EMIT tabChosen(tab);
        });
    }
    m_tabs->setAccessibleName(tr("Pages"));
    for (int tab = 0; tab < pages.size(); ++tab) {
        const DeskPage* page = pages.at(tab);
        const int count = withBadges && page->badge() > 0 ? page->badge() : -1;
        if (const bool isShown = tab == own || page->hasTab(); m_tabs->isTabVisible(tab) != isShown)
            m_tabs->setShown(tab, isShown);
        if (m_tabs->tabData(tab) != count)
            m_tabs->setCount(tab, count);
    }
}

} // namespace tekil::ui
