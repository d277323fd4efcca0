#include "tests/ui/walk/operators.h"

#include "tests/support/ui_desk.h"

#include <QMenu>

namespace tekil::test::walk {

void signInAs(ui::MainWindow* window, const QString& role)
{
    ui::SignInPage* page = window->signInPage();
    if (page->testField()->isVisible())
        page->otherButton()->click(); // back from "Another database"
    page->signInAsDemoUser(window->isLocked() ? window->session()->facts().role : role);
    if (!QTest::qWaitFor([window] { return window->session() && !window->isLocked(); }, 4 * kWait))
        qFatal("cannot sign in: %s", qPrintable(page->message()));
}

void signOutByMenu(ui::MainWindow* window)
{
    window->topBar()->person()->click();
    if (auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget()))
        for (QAction* action : menu->actions())
            if (action->text() == ui::MainWindow::tr("Sign out")) {
                menu->close();
                return action->trigger();
            }
    qFatal("the operator's menu does not offer to sign out");
}

void lockAndSignOut(ui::MainWindow* window)
{
    window->lock();
    window->signInPage()->otherButton()->click();
    if (window->session())
        qFatal("cannot sign out of the locked window");
}

} // namespace tekil::test::walk
