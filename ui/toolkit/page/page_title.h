// A page's title. If the page shares a rail entry with others, the window replaces it with their tabs.
#pragma once

#include "ui/toolkit/page/desk_page.h"
#include "ui/toolkit/widgets/inputs/controls.h"
#include "ui/toolkit/widgets/inputs/count_tabs.h"

namespace tekil::ui {

class PageTitle : public QWidget {
    Q_OBJECT
public:
    PageTitle();
    void setText(const QString& text) { m_label->setText(text); }
    QString text() const { return m_label->text(); }
    // For the page to place after the title. Beside tabs it moves to the far end, where nobody takes it for one.
    Label* makeSubtitle();
    void showTabs(const QVector<DeskPage*>& pages, qsizetype own, bool withBadges);
    CountTabs* tabs() const { return m_tabs; } // null for a plain title

Q_SIGNALS:
    void tabChosen(int tab);

private:
    Label* m_label;
    Label* m_subtitle = nullptr;
    CountTabs* m_tabs = nullptr;
};

} // namespace tekil::ui
