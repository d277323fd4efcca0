#include "ui/toolkit/lists/page_header.h"

namespace tekil::ui {

namespace {

// A narrow row leaves its room to the tabs: the buttons keep only their icons, and the subtitle goes.
class HeaderRow : public QWidget {
public:
    void fit()
    {
        const bool isNarrow = isVisible() && width() < px(800);
        for (Button* button : {header->exportButton, header->columns})
            button->setText(isNarrow ? QString() : button->accessibleName());
        header->subtitle->setHidden(isNarrow && header->title->tabs());
    }
    const PageHeader* header = nullptr;

protected:
    void resizeEvent(QResizeEvent*) override { fit(); }
    void showEvent(QShowEvent*) override { fit(); }
};

} // namespace

PageHeader::PageHeader(DeskPage* page)
    : widget(new HeaderRow), row(new QHBoxLayout(widget)), title(new PageTitle), subtitle(title->makeSubtitle()),
      columns(new Button(DeskPage::tr("Columns"))), exportButton(new Button(DeskPage::tr("Export")))
{
    row->setContentsMargins(px(16), px(12), px(16), px(8));
    row->setSpacing(px(8));
    row->addStrut(px(28));
    row->addWidget(title);
    row->addWidget(subtitle, 100);
    row->addStretch(1); // while the subtitle is hidden
    exportButton->setLineIcon(Icon::Export);
    row->addWidget(exportButton);
    columns->setLineIcon(Icon::Columns);
    row->addWidget(columns);
    for (Button* button : {exportButton, columns}) {
        button->setAccessibleName(button->text());
        button->setToolTip(button->text());
    }
    static_cast<HeaderRow*>(widget)->header = this;
    QObject::connect(columns, &Button::clicked, page, &DeskPage::showColumns);
}

} // namespace tekil::ui
