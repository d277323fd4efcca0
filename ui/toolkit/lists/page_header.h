// The title row of a page.
#pragma once

#include "ui/toolkit/page/page_title.h"

#include <QHBoxLayout>

namespace tekil::ui {

struct PageHeader {
    explicit PageHeader(DeskPage* page);

    QWidget* widget; // for the page to place
    QHBoxLayout* row;
    PageTitle* title;
    Label* subtitle;
    Button* columns;
    Button* exportButton; // the page connects it
};

} // namespace tekil::ui
