// The tabs of Books that reconcile files and payouts, in one window.
#pragma once

#include "ui/pages/books/reconciliation/clearing/clearing_panel.h"
#include "ui/pages/books/reconciliation/files_panel.h"
#include "ui/pages/books/reconciliation/imports/import_panel.h"
#include "ui/pages/books/reconciliation/payouts_panel.h"
#include "ui/pages/books/reconciliation/profiles/profiles_panel.h"
#include "ui/shell/main_window.h"

namespace tekil::test {

struct BookTabs {
    ui::MainWindow* window;

    template <typename Page>
    Page* page(const char* id) const
    {
        return static_cast<Page*>(window->page(QString::fromLatin1(id)));
    }
    auto* files() const { return page<ui::reconciliation::FilesPanel>("reconciliation"); }
    auto* payouts() const { return page<ui::reconciliation::PayoutsPanel>("payouts"); }
    auto* clearing() const { return page<ui::reconciliation::ClearingPanel>("clearing"); }
    auto* profiles() const { return page<ui::reconciliation::ProfilesPanel>("profiles"); }
    auto* imports() const { return page<ui::reconciliation::ImportPanel>("import"); }
    // As a link does: "file/12".
    void open(const QString& link) const { Q_EMIT files()->recordWanted(QStringLiteral("reconciliation"), link); }
};

} // namespace tekil::test
