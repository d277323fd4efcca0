#include "tests/ui/walk/walker.h"

#include "tests/support/ui_desk.h"
#include "tests/ui/walk/input.h"
#include "tests/ui/walk/layout.h"
#include "tests/ui/walk/operators.h"
#include "ui/shell/appearance.h"
#include "ui/shell/demo_start_page.h"
#include "ui/toolkit/widgets/inputs/form_dialog.h"

#include <QFileDialog>
#include <QScopedValueRollback>
#include <QThread>

#include <cmath>
#include <cstdio>
#include <random>

namespace tekil::test::walk {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kStepsPerPaint = 8, kStepsPerLayoutCheck = 24;

QWidget* blockingWindow()
{
    QWidget* popup = QApplication::activePopupWidget();
    return popup ? popup : QApplication::activeModalWidget();
}

// A form may refuse to close until its request has a result.
void closeAll(QWidget* (*next)())
{
    const auto areClosed = [next] {
        while (next() && next()->close()) {}
        return !next();
    };
    if (!QTest::qWaitFor(areClosed, kWait))
        qFatal("%s does not close", qPrintable(describe(next())));
}

Gesture closing(QWidget* window)
{
    return {u"close"_s, describe(window), [window] { window->close(); }};
}

} // namespace

QStringList demoRoles()
{
    return {u"operations"_s, u"finance"_s, u"admin"_s, u"support"_s, u"auditor"_s};
}

Walker::Walker(ui::Desk& desk, const QDir& files, quint32 seed)
    : m_desk(desk), m_files(files), m_seed(seed), m_plan(seed)
{
    m_clock.start();
    m_desk.openWindow();
    watchForNestedLoop();
}

void Walker::step()
{
    // The last four restyle or rebuild every page, which takes as long as dozens of other steps.
    static const QList<Move> round = QList<Move>(448, &Walker::useControl) + QList<Move>(28, &Walker::awaitResults)
                                     + QList<Move>(17, &Walker::openPage) + QList<Move>(3, &Walker::resizeWindow)
                                     + QList<Move>{&Walker::changeLanguage, &Walker::changeTheme, &Walker::changeZone,
                                                   &Walker::changeOperator};
    observe();
    for (ui::MainWindow* window : mainWindows())
        if (window->signInPage()->isVisible()) {
            // Operations and finance have the most actions.
            const QString role = window->isLocked() ? QString()
                                                    : m_dice.draw(m_roles, demoRoles() + demoRoles().first(2));
            return take({window->isLocked() ? u"unlock"_s : u"sign in"_s, role, [=] { signInAs(window, role); }});
        }
    m_dice.seed(m_plan.generate());
    take((this->*m_plan.draw(m_moves, round))());
}

void Walker::checkEveryPage()
{
    observe();
    ui::MainWindow* window = mainWindow();
    if (!window->session())
        signInAs(window, u"finance"_s);
    m_layoutFaults << walk::layoutFaults(window, awaitResults().perform);
}

void Walker::take(const Gesture& gesture)
{
    const ui::DeskPage* page = mainWindow()->page();
    std::fprintf(stderr, "seed %u step %d (%lld ms) %s: %s %s\n", m_seed, ++m_steps, m_clock.elapsed(),
                 qUtf8Printable(page ? page->id() : u"-"_s), qUtf8Printable(gesture.kind),
                 qUtf8Printable(gesture.detail.trimmed()));
    ++m_coverage.steps[gesture.kind];
    gesture.perform();
    runEvents();
    // Start here may have begun to change the operator.
    if (!QTest::qWaitFor([this] { return !mainWindow()->findChild<ui::DemoStartPage*>(); }, 4 * kWait))
        qFatal("the change of operator did not end");
    if (m_steps % kStepsPerPaint == 0)
        for (QWidget* window : std::as_const(m_windows))
            if (window)
                m_paintGate.paint(window);
    if (m_steps % kStepsPerLayoutCheck != 0)
        return;
    for (QWidget* window : std::as_const(m_windows))
        if (window && window->isVisible() && (qobject_cast<ui::FormDialog*>(window) || window->size() == kSmallScreen))
            for (const QString& fault : labelFaults(window))
                m_layoutFaults << u"step %1: %2"_s.arg(m_steps).arg(fault);
}

// A button's menu runs its own event loop, so the click that opened it returns only after further steps close it.
void Walker::watchForNestedLoop()
{
    QTimer::singleShot(5, this, [this] {
        watchForNestedLoop();
        if (thread()->loopLevel() <= m_loopLevel || !blockingWindow())
            return;
        const QScopedValueRollback nested(m_loopLevel, thread()->loopLevel());
        observe();
        take(useControl());
    });
}

void Walker::observe()
{
    m_windows.removeIf([](const QWidget* window) { return !window || !window->isVisible(); });
    for (QWidget* window : QApplication::topLevelWidgets())
        if (window->isVisible() && window->windowType() != Qt::ToolTip && !m_windows.contains(window)) {
            m_windows << window;
            m_paintGate.hold(window);
            if (qobject_cast<QDialog*>(window))
                m_coverage.dialogs << classOf(window);
        }
    if (const ui::MainWindow* window = mainWindow(); window->session()) {
        m_coverage.roles << window->session()->facts().role;
        for (const ui::DeskPage* page : window->pages()) {
            m_coverage.pagesOffered << page->id();
            if (page->isVisible())
                m_coverage.pagesShown << page->id();
        }
    }
}

QList<ui::MainWindow*> Walker::mainWindows() const
{
    QList<ui::MainWindow*> windows;
    for (QWidget* window : m_windows)
        if (auto* main = qobject_cast<ui::MainWindow*>(window))
            windows << main;
    return windows;
}

QWidget* Walker::frontWindow()
{
    if (QWidget* window = blockingWindow())
        return window;
    if (m_dice.oneIn(20))
        return m_dice.oneOf(m_windows);
    QWidget* active = QApplication::activeWindow();
    return m_windows.contains(active) ? active : mainWindow();
}

Target Walker::preferUnused(const QList<Target>& targets)
{
    QList<double> weights;
    for (const Target& target : targets)
        weights << std::pow(target.share / (1.0 + m_uses.value(target.id)), 2);
    const Target& chosen = targets.at(std::discrete_distribution(weights.cbegin(), weights.cend())(m_dice));
    ++m_uses[chosen.id];
    return chosen;
}

Gesture Walker::useControl()
{
    QWidget* window = frontWindow();
    if (window->windowType() != Qt::Popup && !window->isActiveWindow())
        return {u"activate"_s, describe(window), [window] { window->activateWindow(); }};
    const QList<Target> targets = targetsIn(window);
    if (window != mainWindow() && (targets.isEmpty() || m_dice.oneIn(window->isModal() ? 12 : 5)))
        return closing(window);
    // Random input in a file dialog could reach any folder.
    if (auto* chooser = qobject_cast<QFileDialog*>(window))
        return chooseFile(chooser, m_files, m_dice);
    if (auto* form = qobject_cast<ui::FormDialog*>(window); form && m_dice.oneIn(4))
        return completeForm(form, m_dice);
    return gestureFor(preferUnused(targets), m_dice);
}

Gesture Walker::openPage()
{
    QStringList offered;
    for (const ui::DeskPage* page : mainWindow()->pages())
        offered << page->id();
    m_pages.removeIf([&](const QString& id) { return !offered.contains(id); });
    const auto unseen = std::ranges::find_if(offered,
                                             [&](const auto& id) { return !m_coverage.pagesShown.contains(id); });
    const QString id = unseen != offered.end() && m_dice.oneIn(2) ? *unseen : m_dice.draw(m_pages, offered);
    return {u"page"_s, id, [window = mainWindow(), id] {
                closeAll(blockingWindow);
                Q_EMIT window->rail()->activated(id);
            }};
}

// Without these pauses, a slow database would leave the walk with empty lists. The demo's traffic may keep a session
// from ever being idle, so this waits for a query that is queued behind the present ones.
Gesture Walker::awaitResults()
{
    return {u"wait"_s, {}, [session = QPointer(mainWindow()->session())] {
                QObject context;
                int pending = 2;
                for (const ui::Lane lane : {ui::Lane::Read, ui::Lane::Inspector})
                    session->ask(lane, {{u"walk"_s, u"select 1"_s, {}}}, &context,
                                 [&](const ui::Answer&) { --pending; });
                if (!QTest::qWaitFor([&] { return pending == 0 || !session; }, 4 * kWait))
                    qFatal("the session's queries do not finish");
            }};
}

// Results arrive through the event loop, so a query that starts here is in flight however fast the database is.
Gesture Walker::duringQueries(Gesture gesture)
{
    return {gesture.kind, gesture.detail, [this, gesture] {
                mainWindow()->page()->refreshNow();
                if (!mainWindow()->session()->isIdle())
                    m_coverage.duringQueries << gesture.kind;
                gesture.perform();
            }};
}

Gesture Walker::resizeWindow()
{
    const auto size = m_dice.oneOf<QSize>({{1024, 640}, {1100, 900}, {1280, 720}, {1366, 768}, {1920, 1080}});
    return duringQueries({u"size"_s, u"%1x%2"_s.arg(size.width()).arg(size.height()),
                          [window = mainWindow(), size] { window->resize(size); }});
}

// Preferences apply to all windows, so another operator's window can change them while a modal dialog is open.
Gesture Walker::changeLanguage()
{
    using enum ui::Language;
    const ui::Language other = ui::formatter().language() == English ? Turkish : English;
    return duringQueries({u"language"_s, {}, [other] { ui::setLanguage(other); }});
}

Gesture Walker::changeTheme()
{
    return duringQueries({u"theme"_s, {}, ui::toggleTheme});
}

Gesture Walker::changeZone()
{
    return duringQueries({u"time zone"_s, {}, ui::toggleZone});
}

Gesture Walker::changeOperator()
{
    ui::MainWindow* window = mainWindow();
    if (blockingWindow() || m_dice.oneIn(3))
        return duringQueries({u"operator"_s, u"locks and signs out"_s, [window] {
                                  closeAll(QApplication::activePopupWidget);
                                  lockAndSignOut(window);
                              }});
    if (m_dice.oneIn(2))
        return duringQueries({u"operator"_s, u"signs out"_s, [window] { signOutByMenu(window); }});
    return duringQueries({u"operator"_s, u"opens another window"_s, [this] { m_desk.openWindow(); }});
}

} // namespace tekil::test::walk
