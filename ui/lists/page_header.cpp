#include "ui/lists/page_header.h"

namespace tekil::ui {

PageHeader::PageHeader(DeskPage* page)
    : widget(new QWidget), row(new QHBoxLayout(widget)), title(new Label({}, Face::Title, QFont::Bold)),
      subtitle(new Label({}, Face::Body, QFont::Normal, Ink::Second)), columns(new Button({})),
      exportButton(new Button({}))
{
    row->setContentsMargins(px(16), px(12), px(16), px(8));
    row->setSpacing(px(12));
    row->addWidget(title);
    subtitle->setElided(true);
    row->addWidget(subtitle, 1);
    exportButton->setLineIcon(Icon::Export);
    row->addWidget(exportButton);
    columns->setLineIcon(Icon::Columns);
    row->addWidget(columns);
    QObject::connect(columns, &Button::clicked, page, &DeskPage::showColumns);
}

void PageHeader::retranslate(const QString& pageTitle) const
{
    title->setText(pageTitle);
    exportButton->setText(DeskPage::tr("Export"));
    columns->setText(DeskPage::tr("Columns"));
}

} // namespace tekil::ui
