#include "ui/toolkit/lists/tabbed_page.h"

#include "ui/toolkit/lists/list_page.h"
#include "ui/toolkit/widgets/text/language_change.h"

namespace tekil::ui {

TabbedPage::TabbedPage()
    : m_header(this), m_tabs(new CountTabs), m_pages(new QStackedWidget), m_inspectors(new QStackedWidget)
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addWidget(m_header.widget);
    column->addWidget(m_tabs);
    column->addWidget(m_pages, 1);
    connect(m_header.exportButton, &Button::clicked, this, [this] {
        if (auto* list = qobject_cast<ListPage*>(current()))
            list->exportList();
    });
    onLanguageChange(this, [this] { retranslate(); });
}

void TabbedPage::setTabs(const QVector<DeskPage*>& pages)
{
    for (DeskPage* page : pages) {
        if (const auto* list = qobject_cast<ListPage*>(page))
            list->header().widget->hide();
        m_tabs->add({});
        m_pages->addWidget(page);
        m_inspectors->addWidget(page->inspector() ? page->inspector() : new QWidget);
        connect(page, &DeskPage::statusChanged, this, &DeskPage::statusChanged);
        connect(page, &DeskPage::inspectorWanted, this, [this, page](bool shown) {
            if (page == current())
                Q_EMIT inspectorWanted(shown);
        });
        connect(page, &DeskPage::recordWanted, this, &DeskPage::recordWanted);
        connect(page, &DeskPage::listWanted, this, &DeskPage::listWanted);
        connect(page, &DeskPage::windowOpened, this, &DeskPage::windowOpened);
    }
    connect(this, &DeskPage::inspectorWanted, this, [this](bool shown) {
        if (shown && !current()->inspector())
            Q_EMIT inspectorWanted(false);
        else if (current()->showsInspector() != shown)
            Q_EMIT current()->inspectorWanted(shown);
    });
    connect(m_tabs, &QTabBar::currentChanged, this, [this](int tab) {
        m_pages->setCurrentIndex(tab);
        m_inspectors->setCurrentIndex(tab);
        if (current()->showsInspector() != showsInspector())
            Q_EMIT inspectorWanted(current()->showsInspector());
        m_header.columns->setVisible(qobject_cast<ListPage*>(current()) != nullptr);
        m_header.exportButton->setHidden(m_header.columns->isHidden());
        if (!m_tabs->hasFocus())
            focusContent();
        Q_EMIT statusChanged();
    });
    retranslate();
}

void TabbedPage::showColumns()
{
    if (auto* list = qobject_cast<ListPage*>(current()))
        list->showColumnsBelow(m_header.columns);
}

PagePlace TabbedPage::place() const
{
    const PagePlace inner = current()->place();
    return {QString::number(m_tabs->currentIndex()) + u' ' + inner.filter, inner.record};
}

void TabbedPage::goTo(const PagePlace& place)
{
    const int tab = place.filter.section(u' ', 0, 0).toInt();
    if (!m_tabs->isTabVisible(tab))
        return;
    m_tabs->setCurrentIndex(tab);
    current()->goTo({place.filter.section(u' ', 1), place.record});
}

void TabbedPage::retranslate()
{
    m_header.retranslate(word());
    m_tabs->setAccessibleName(tr("Page tabs"));
    for (int tab = 0; tab < m_pages->count(); ++tab)
        m_tabs->setTabText(tab, static_cast<DeskPage*>(m_pages->widget(tab))->word());
}

} // namespace tekil::ui
