// A page whose tabs are pages. The window's commands go to the current tab, which also provides the inspector.
#pragma once

#include "ui/toolkit/lists/page_header.h"
#include "ui/toolkit/widgets/inputs/count_tabs.h"

#include <QStackedWidget>

namespace tekil::ui {

class TabbedPage : public DeskPage {
    Q_OBJECT
public:
    QWidget* inspector() override { return m_inspectors; }
    QStringList statusParts() const override { return current()->statusParts(); }
    void focusContent() override { current()->focusContent(); }
    void focusFilter() override { current()->focusFilter(); }
    bool clearFilter() override { return current()->clearFilter(); }
    void refreshNow() override { current()->refreshNow(); }
    void tick() override { current()->tick(); }
    void showColumns() override;
    PagePlace place() const override;
    void goTo(const PagePlace& place) override;

    CountTabs* tabs() const { return m_tabs; }
    DeskPage* current() const { return static_cast<DeskPage*>(m_pages->currentWidget()); }

protected:
    TabbedPage();
    void setTabs(const QVector<DeskPage*>& pages); // once; takes ownership
    virtual void retranslate();
    const PageHeader& header() const { return m_header; }

private:
    PageHeader m_header;
    CountTabs* m_tabs;
    QStackedWidget *m_pages, *m_inspectors;
};

} // namespace tekil::ui
