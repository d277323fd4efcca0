// The frame is made anew for each person who signs in, so that nothing of the one before stays.
#include "ui/shell/main_window.h"

#include "core/base/clock.h"
#include "ui/shell/appearance.h"
#include "ui/shell/demo_menu.h"
#include "ui/shell/demo_start_page.h"
#include "ui/shell/find_box.h"
#include "ui/shell/help_window.h"
#include "ui/shell/lock_band.h"
#include "ui/shell/page_search.h"
#include "ui/shell/reading_order.h"
#include "ui/shell/setup/first_run_page.h"
#include "ui/shell/setup/password_dialog.h"
#include "ui/shell/standing_bands.h"
#include "ui/shell/top_bar.h"
#include "ui/toolkit/page/desk_page.h"
#include "ui/toolkit/page/page_title.h"
#include "ui/toolkit/widgets/panels/rail.h"
#include "ui/toolkit/widgets/panels/status_line.h"
#include "ui/toolkit/widgets/tables/record_view.h"

#include <QApplication>
#include <QBoxLayout>
#include <QCloseEvent>
#include <QDialog>
#include <QKeyEvent>
#include <QMenu>
#include <QSettings>
#include <QShortcut>
#include <QSplitter>

#include <QToolTip>
#include <algorithm>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kFoldBelow = 1360;
constexpr int kInspector = 472, kInspectorLeast = 400, kInspectorMost = 640;
constexpr int kSteps = 50; // of the way back
constexpr std::int64_t kLongReadUs = 1'000'000; // a list that takes longer is told, and can be stopped

} // namespace

MainWindow::MainWindow(const SignInPlace& place, const QString& login, EmbeddedEngine* engine,
                       const QVector<MakePage>& pages)
    : m_engine(engine), m_makers(pages), m_stack(new QStackedWidget), m_band(new EnvironmentBand(place.environment)),
      m_lockBand(new LockBand), m_signIn(new SignInPage(place, login, engine)), m_idle(new IdleWatch(this)),
      m_drop(new FileDrop(this, [this](const QStringList& paths) {
          const DeskPage* page = filePage();
          return page ? page->offerFor(paths) : FileOffer();
      }))
{
    setAttribute(Qt::WA_DeleteOnClose);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addWidget(m_band);
    column->addWidget(m_lockBand);
    m_lockBand->hide();
    column->addWidget(m_stack, 1);
    m_stack->addWidget(m_signIn);
    connect(m_signIn, &SignInPage::signedIn, this, &MainWindow::enter);
    connect(m_signIn, &SignInPage::signOutWanted, this, &MainWindow::leave);
    connect(m_signIn, &SignInPage::needsAttention, this, &MainWindow::leaveDemoStart);
    if (engine)
        connect(engine, &EmbeddedEngine::changed, this, &MainWindow::onEngine);
    connect(m_signIn, &SignInPage::setupWanted, this, &MainWindow::showFirstRun);
    connect(m_drop, &FileDrop::dropped, this, [this](const QStringList& paths) { filePage()->takeFiles(paths); });
    connect(&m_seconds, &QTimer::timeout, this, &MainWindow::tick);
    m_seconds.start(1000);
    addShortcut(u"Ctrl+Shift+D"_s, [] { toggleTheme(); }, this);
    addShortcut(u"Ctrl+Shift+U"_s, [this] { changeZone(); }, this);
    addShortcut(u"F1"_s, [this] { HelpWindow::open(m_page ? m_page->id() : u"getting-started"_s); }, this);
    setMinimumSize(px(1024), px(640));
    if (!restoreGeometry(QSettings().value(u"window/geometry"_s).toByteArray()))
        resize(px(1440), px(900));
    retitle();
}

MainWindow::~MainWindow()
{
    // The pages wait for answers of the session: they go first.
    m_entries.clear();
    delete m_frame;
}

QString MainWindow::placeName() const
{
    const QString& name = m_signIn->place().name;
    if (!name.isEmpty())
        return name;
    return m_session ? m_session->facts().database : tr("local workspace");
}

void MainWindow::enterDemo(bool signsIn)
{
    if (signsIn)
        m_firstPage = u"overview"_s;
    showDemoStart();
    m_demoStart->showStatus(m_engine->status());
    const auto following = connect(m_engine, &EmbeddedEngine::changed, this, [=, this] { followDemoStart(signsIn); });
    connect(m_signIn, &SignInPage::signedIn, this, [following] { disconnect(following); }, Qt::SingleShotConnection);
}

void MainWindow::showDemoStart()
{
    m_demoStart = new DemoStartPage;
    m_stack->addWidget(m_demoStart);
    m_stack->setCurrentWidget(m_demoStart);
}

// The sign-in form explains a failure, and an engine that runs in another process.
void MainWindow::followDemoStart(bool signsIn)
{
    using enum EngineStatus::Phase;
    const EngineStatus status = m_engine->status();
    if (m_demoStart)
        m_demoStart->showStatus(status);
    if (status.phase == Running && signsIn && !m_signIn->demoLogin(u"operations"_s).isEmpty())
        m_signIn->signInAsDemoUser(u"operations"_s);
    else if (status.phase == Running || status.phase == Joined || status.phase == Failed)
        leaveDemoStart();
}

void MainWindow::leaveDemoStart()
{
    if (!m_demoStart)
        return;
    if (m_stack->currentWidget() == m_demoStart)
        m_stack->setCurrentWidget(m_signIn);
    m_afterSignIn = {};
    std::exchange(m_demoStart, nullptr)->deleteLater();
}

// Later, because the caller is part of the frame that goes.
bool MainWindow::switchToDemoUser(const QString& role, const QString& pageId, std::function<void()> then)
{
    const QString login = m_signIn->demoLogin(role);
    if (login.isEmpty() || m_session->facts().role == role)
        return false;
    QTimer::singleShot(0, this, [this, role, login, pageId, then = std::move(then)] {
        if (!m_page || m_locked)
            return;
        leave();
        showDemoStart();
        m_demoStart->showSignIn(login);
        m_firstPage = pageId;
        m_afterSignIn = then;
        m_signIn->signInAsDemoUser(role);
    });
    return true;
}

void MainWindow::onEngine()
{
    showStanding();
    if (m_session)
        return;
    m_band->setEnvironment(m_signIn->place().environment);
    markEnvironment(this, m_signIn->place().environment);
    retitle();
    if (m_offersFirstRun && m_engine->status().needsSetup)
        showFirstRun();
}

void MainWindow::showFirstRun()
{
    m_offersFirstRun = false;
    auto* page = new FirstRunPage(m_engine, m_makeKeyHistory);
    m_stack->addWidget(page);
    m_stack->setCurrentWidget(page);
    connect(page, &FirstRunPage::finished, this,
            [this, page](const QString& login, const QString& password, const QString& paymentId) {
                m_signIn->loginField()->setText(login);
                m_stack->setCurrentWidget(m_signIn);
                page->deleteLater();
                if (login.isEmpty())
                    return;
                openWhenSignedIn(paymentId);
                m_signIn->signIn(login, password);
            });
}

void MainWindow::changePassword()
{
    auto* dialog = new PasswordDialog(m_session.get(), m_frame);
    connect(dialog, &PasswordDialog::changed, this, &MainWindow::leave, Qt::QueuedConnection);
    dialog->open();
}

void MainWindow::enter(Session* session)
{
    if (m_locked) {
        // The password was right; the session that is open goes on.
        const bool same = session->facts().login == m_session->facts().login;
        session->deleteLater();
        return same ? unlock() : leave();
    }
    m_idle->touch();
    m_session.reset(session);
    m_session->setMinimized(isMinimized());
    m_band->setEnvironment(m_signIn->place().environment);
    markEnvironment(this, m_signIn->place().environment);
    m_signIn->setEnabled(false);
    buildFrame();
    connect(m_session.get(), &Session::stateChanged, this, &MainWindow::showStanding);
    makePage(0);
}

// One in each turn of the event loop: made at once, they would hold the window for longer than a person overlooks.
void MainWindow::makePage(int index)
{
    if (index == m_makers.size())
        return begin();
    if (DeskPage* made = m_makers.at(index)(m_session.get())) // null: not for this role
        addPage(made);
    QTimer::singleShot(0, m_frame, [this, index] { makePage(index + 1); });
}

// The top bar has a search field, and so may a page.
void MainWindow::connectSearch()
{
    QVector<DeskPage*> pages = m_pages;
    // A merchant comes before the many keys that may begin with its name.
    std::ranges::stable_partition(pages, [](const DeskPage* page) { return page->id() == u"setup"; });
    for (FindBox* box : m_frame->findChildren<FindBox*>()) {
        for (DeskPage* page : std::as_const(pages))
            if (page->finds())
                box->addPage(page);
        connect(box, &FindBox::chosen, this, [this](const QString& pageId, const QString& recordId) {
            openRecord(pageId, recordId);
            m_page->focusContent();
        });
    }
    m_top->findBox()->setPageFinder([this](const QString& text) { return findPages(m_entries, text); });
    connect(m_top->findBox(), &FindBox::pageChosen, this, [this](const QString& pageId) { lead(pageId, {}); });
}

void MainWindow::begin()
{
    connectSearch();
    fillRail();
    m_stack->setCurrentWidget(m_frame);
    m_signIn->setEnabled(true);
    addShortcuts();
    fit();
    retitle();
    for (const QString& id :
         {m_pages.front()->id(), firstPageOf(m_session->facts().role), std::exchange(m_firstPage, {})})
        if (page(id))
            m_page = page(id);
    showPage(m_page->id());
    showStanding();
    if (!m_openFirst.isEmpty())
        openRecord(u"record"_s, std::exchange(m_openFirst, {}));
    if (m_afterSignIn)
        m_afterSignIn();
    leaveDemoStart();
}

// A rebuild would end the work of the old pages, and could not show again what cannot be read now.
QString MainWindow::rebuildObstacle() const
{
    if (hasOpenForm())
        return tr("Close the open form or dialog first.");
    if (!m_page)
        return {};
    if (busyPage() || !m_session->acts().isIdle())
        return tr("Wait until the work in progress has finished.");
    if (filePage() && filePage()->hasTab())
        return tr("Close the Import tab first.");
    return m_session->state().reads() ? QString() : tr("Wait until the connection is back.");
}

// Language and time zone are shared by all windows. One that stayed behind would show times of two zones.
QString MainWindow::formatterObstacle() const
{
    if (const QString own = rebuildObstacle(); !own.isEmpty())
        return own;
    const bool isAnyBusy = std::ranges::any_of(QApplication::topLevelWidgets(), [](const QWidget* widget) {
        const auto* window = qobject_cast<const MainWindow*>(widget);
        return window && !window->rebuildObstacle().isEmpty();
    });
    return isAnyBusy ? tr("Finish the work in the other window first.") : QString();
}

void MainWindow::changeZone()
{
    if (const QString obstacle = formatterObstacle(); !obstacle.isEmpty())
        return QToolTip::showText(mapToGlobal(rect().center()), obstacle, this);
    toggleZone();
}

// Pages take their texts, numbers and times when they are made. A window that cannot be rebuilt now tries each second.
void MainWindow::followFormatter()
{
    const bool isSame = m_builtWith.language() == formatter().language() && m_builtWith.zone() == formatter().zone();
    if (isSame || !m_page || m_locked || QApplication::activePopupWidget() || !rebuildObstacle().isEmpty())
        return;
    const Step step = here();
    const QVector<NewsBand::Item> unread = m_newsBand->items();
    qDeleteAll(std::exchange(m_ownWindows, {}));
    m_entries.clear();
    m_pages.clear();
    m_page = nullptr;
    delete m_frame;
    buildFrame();
    for (const MakePage& make : std::as_const(m_makers))
        if (DeskPage* made = make(m_session.get()))
            addPage(made);
    m_firstPage = step.page;
    begin();
    showStep(step);
    for (const NewsBand::Item& item : unread)
        m_newsBand->add(item.page, item.news);
}

void MainWindow::lock()
{
    if (!m_frame || m_locked)
        return;
    m_locked = true;
    // Nothing may stay in sight, and nothing that was written may be lost.
    const auto hideDialogs = [this](const QWidget* window) {
        for (QDialog* dialog : window->findChildren<QDialog*>())
            if (dialog->isVisible()) {
                dialog->hide();
                dialog->setProperty(kHiddenByLock, true);
                m_hiddenDialogs << dialog;
            }
    };
    hideDialogs(this);
    for (const QPointer<QWidget>& window : std::as_const(m_ownWindows))
        if (window) {
            hideDialogs(window);
            window->hide();
        }
    m_signIn->setLocked(m_session->facts().login);
    m_stack->setCurrentWidget(m_signIn);
    showLockBand();
    retitle();
}

void MainWindow::showLockBand()
{
    m_lockBand->setVisible(m_locked);
    if (!m_locked)
        return;
    LockBand::Counts counts;
    for (const RailEntry& entry : std::as_const(m_entries))
        if (const std::int64_t count = badgeOf(entry);
            entry.item.id == u"unknown" || (count > 0 && !entry.item.isUnderMore))
            counts.append({entry.item.word, count});
    m_lockBand->showState(m_alarms->alarms(), counts, m_session->state().reads());
}

void MainWindow::unlock()
{
    m_locked = false;
    showLockBand();
    m_idle->touch();
    m_signIn->setLocked({});
    m_stack->setCurrentWidget(m_frame);
    for (const QPointer<QWidget>& window : std::as_const(m_ownWindows))
        if (window)
            window->show();
    retitle();
    m_page->refreshNow();
    m_page->focusContent();
    for (const QPointer<QDialog>& dialog : std::exchange(m_hiddenDialogs, {}))
        if (dialog) {
            dialog->setProperty(kHiddenByLock, false);
            dialog->show();
        }
    followFormatter();
}

void MainWindow::leave()
{
    m_locked = false;
    showLockBand();
    for (const QPointer<QDialog>& dialog : std::exchange(m_hiddenDialogs, {}))
        delete dialog.data();
    m_ownWindows.clear();
    m_signIn->setLocked({});
    m_stack->setCurrentWidget(m_signIn);
    m_entries.clear();
    delete m_frame;
    m_pages.clear();
    m_back.clear();
    m_forward.clear();
    m_session.reset();
    m_signIn->clearPassword();
    retitle();
}

void MainWindow::buildFrame()
{
    m_builtWith = formatter();
    auto* frame = new ReadingFrame;
    auto* column = new QVBoxLayout(frame);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    m_top = new TopBar(m_session.get(), m_signIn->place().environment, placeName(), frame);
    column->addWidget(m_top);
    if (m_engine && m_engine->isDemo() && m_signIn->place().environment == Environment::Demo) {
        auto* demo = new DemoMenu(m_engine, m_session.get(), m_makeKeyHistory);
        m_top->addTool(demo);
        connect(demo, &DemoMenu::recordWanted, this, [this](const QString& id) { openRecord(u"record"_s, id); });
        connect(demo, &DemoMenu::pageWanted, this, [this](const QString& pageId, const QString& filter) {
            lead(pageId, [filter](DeskPage* page) { page->showFiltered(filter); });
        });
    }
    auto* middle = new QHBoxLayout;
    middle->setSpacing(0);
    m_rail = new Rail;
    middle->addWidget(m_rail);
    middle->addWidget(buildMiddle(), 1);
    column->addLayout(middle, 1);
    m_alarms = new AlarmStrip(m_session.get());
    m_status = new StatusLine;
    auto* foot = new QBoxLayout(m_alarms->isCompact() ? QBoxLayout::RightToLeft : QBoxLayout::TopToBottom);
    foot->setSpacing(0);
    foot->addWidget(m_alarms);
    foot->addWidget(m_status);
    column->addLayout(foot);
    connect(m_rail, &Rail::activated, this, [this](const QString& id) { lead(id, {}); });
    connect(m_alarms, &AlarmStrip::placeWanted, this, [this](const AlarmPlace& place) {
        place.filter.isEmpty() ? lead(place.page, {}) : openList(place.page, place.filter);
    });
    connect(m_status, &StatusLine::cancelJobRequested, this, [this] {
        if (const auto read = longRead())
            m_session->stop(read->id);
        else if (DeskPage* busy = busyPage())
            busy->stopJob();
    });
    connect(m_top->findBox(), &FindBox::left, this, [this] { m_page->focusContent(); });
    connect(m_top->backButton(), &IconButton::clicked, this, &MainWindow::goBack);
    connect(m_top->forwardButton(), &IconButton::clicked, this, &MainWindow::goForward);
    connect(m_top, &TopBar::personMenuRequested, this, &MainWindow::showPersonMenu);
    m_pulse = new Pulse(m_session.get(), frame);
    connect(m_pulse, &Pulse::changed, this, &MainWindow::showStanding);
    m_frame = frame;
    m_stack->addWidget(frame);
}

// The bands stand above page and inspector: they are about both, and stay coloured while those grow grey.
QWidget* MainWindow::buildMiddle()
{
    auto* middle = new QWidget;
    auto* column = new QVBoxLayout(middle);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    m_connectionBand = new StandingBand;
    m_engineBand = new StandingBand;
    for (StandingBand* band : {m_connectionBand.data(), m_engineBand.data()}) {
        column->addWidget(band);
        connect(band, &StandingBand::actRequested, this, &MainWindow::act, Qt::QueuedConnection);
    }
    m_actBand = new ActBand(m_session.get());
    column->addWidget(m_actBand);
    m_newsBand = new NewsBand;
    connect(m_newsBand, &NewsBand::recordWanted, this, &MainWindow::openRecord);
    column->addWidget(m_newsBand);
    m_split = new QSplitter(Qt::Horizontal);
    m_split->setHandleWidth(1);
    m_split->setChildrenCollapsible(false);
    m_shown = m_split;
    m_pageStack = new QStackedWidget;
    m_pageStack->setMinimumWidth(px(560)); // else the widest page takes the inspector's room from all others
    m_inspectorStack = new QStackedWidget;
    m_inspectorStack->setMinimumWidth(px(kInspectorLeast));
    m_inspectorStack->setMaximumWidth(px(kInspectorMost));
    m_split->addWidget(m_pageStack);
    m_split->addWidget(m_inspectorStack);
    m_split->setStretchFactor(0, 1);
    m_split->setStretchFactor(1, 0);
    const int width = std::max(1, QSettings().value(u"window/inspectorWidth"_s, px(kInspector)).toInt());
    m_split->setSizes({px(800), width});
    connect(m_split, &QSplitter::splitterMoved, this,
            [this] { QSettings().setValue(u"window/inspectorWidth"_s, m_split->sizes().value(1)); });
    column->addWidget(m_split, 1);
    return middle;
}

void MainWindow::addPage(DeskPage* page)
{
    m_pages << page;
    m_pageStack->addWidget(page);
    if (QWidget* inspector = page->inspector())
        m_inspectorStack->addWidget(inspector);
    connectPage(page);
}

void MainWindow::connectPage(DeskPage* page)
{
    connect(page, &DeskPage::statusChanged, this, [this, page] {
        if (page == m_page)
            showStatus();
    });
    connect(page, &DeskPage::windowOpened, this, [this](QWidget* window) {
        m_ownWindows.removeIf([](const QPointer<QWidget>& one) { return one.isNull(); });
        markEnvironment(window, m_signIn->place().environment);
        m_ownWindows.append(window);
        m_idle->alsoWatch(window);
    });
    connect(page, &DeskPage::inspectorWanted, this, [this, page](bool shown) {
        if (page == m_page)
            showInspector();
        else if (shown && m_page && !page->takesFiles()) // an import's preview may arrive at any time
            showPage(page->id());
    });
    if (const auto* title = page->findChild<PageTitle*>())
        connect(title, &PageTitle::tabChosen, this, [this, page](int tab) { openTab(page, tab); });
    for (const QTabBar* tabs : page->findChildren<QTabBar*>())
        connect(tabs, &QTabBar::tabBarClicked, this, [this, tabs](int tab) { // before the tab changes
            if (tab >= 0 && tab != tabs->currentIndex())
                remember();
        });
    connect(page, &DeskPage::badgeChanged, this, &MainWindow::showBadges);
    connect(page, &DeskPage::recordWanted, this, &MainWindow::openRecord);
    connect(page, &DeskPage::newsCame, m_newsBand,
            [this, page](const News& news) { m_newsBand->add(page->id(), news); });
    connect(page, &DeskPage::listWanted, this, &MainWindow::openList);
}

void MainWindow::openTab(const DeskPage* from, int tab)
{
    const bool byKeyboard = from->findChild<PageTitle*>()->tabs()->hasFocus();
    for (const RailEntry& entry : std::as_const(m_entries))
        if (entry.pages.contains(from))
            lead(entry.pages.at(tab)->id(), {});
    if (const auto* title = m_page->findChild<PageTitle*>(); title && byKeyboard)
        title->tabs()->setFocus(Qt::TabFocusReason);
}

void MainWindow::openRecord(const QString& pageId, const QString& recordId)
{
    const std::pair<QString, QString> place = placeOfRecord(pageId, recordId);
    lead(place.first, [&place](DeskPage* other) { other->open(place.second); });
}

void MainWindow::openList(const QString& pageId, const QString& filter)
{
    if (DeskPage* importer = filePage(); importer && importer->id() == pageId)
        return importer->chooseFiles(); // it opens once it has a file
    const std::pair<QString, QString> place = placeOfList(pageId, filter);
    lead(place.first, [&place](DeskPage* other) { other->showFiltered(place.second); });
}

// To another page, with a way back to where the reader is now.
void MainWindow::lead(const QString& id, const std::function<void(DeskPage*)>& then)
{
    DeskPage* other = page(id);
    if (!other)
        return;
    remember();
    showPage(id);
    if (then)
        then(other);
    showHistory();
}

void MainWindow::remember()
{
    if (!m_page)
        return;
    m_forward.clear();
    if (m_back.isEmpty() || m_back.last() != here())
        m_back << here();
    if (m_back.size() > kSteps)
        m_back.removeFirst();
}

void MainWindow::go(QVector<Step>& from, QVector<Step>& to)
{
    while (!from.isEmpty() && from.last() == here())
        from.removeLast();
    if (from.isEmpty())
        return;
    const Step step = from.takeLast();
    to << here();
    showStep(step);
}

void MainWindow::showStep(const Step& step)
{
    showPage(step.page);
    m_page->goTo(step.place);
    if (!step.showsInspector)
        Q_EMIT m_page->inspectorWanted(false);
    showHistory();
}

void MainWindow::showHistory()
{
    const auto isElsewhere = [now = here()](const Step& step) { return step != now; };
    for (const auto& [button, steps] : {std::pair(m_top->backButton(), &m_back), {m_top->forwardButton(), &m_forward}})
        button->setEnabled(std::ranges::any_of(*steps, isElsewhere));
}

void MainWindow::goBack()
{
    go(m_back, m_forward);
}

void MainWindow::goForward()
{
    go(m_forward, m_back);
}

DeskPage* MainWindow::page(const QString& id) const
{
    for (DeskPage* page : m_pages)
        if (page->id() == id)
            return page;
    return nullptr;
}

// Nobody brings a file past a locked door.
DeskPage* MainWindow::filePage() const
{
    if (m_frame && !m_locked)
        for (DeskPage* page : m_pages)
            if (page->takesFiles())
                return page;
    return nullptr;
}

void MainWindow::showPage(const QString& id)
{
    DeskPage* page = this->page(id);
    if (!page)
        return;
    m_page = page;
    markRail();
    m_pageStack->setCurrentWidget(page);
    showInspector();
    page->focusContent();
    showStatus();
}

void MainWindow::markRail()
{
    const auto entry = std::ranges::find_if(m_entries,
                                            [this](const RailEntry& one) { return one.pages.contains(m_page.data()); });
    m_rail->setChosen(entry == m_entries.end() ? QString() : entry->item.id);
}

// Through the pages in the order of the rail and its tabs.
void MainWindow::stepPage(int by)
{
    QVector<DeskPage*> all;
    for (const RailEntry& entry : std::as_const(m_entries))
        all << entry.pages;
    all.removeIf([this](const DeskPage* page) { return !page->hasTab() && page != m_page; });
    lead(all.at((std::max<qsizetype>(all.indexOf(m_page), 0) + by + all.size()) % all.size())->id(), {});
}

void MainWindow::fillRail()
{
    m_entries = railEntries(m_pages, m_session->facts().role);
    QVector<Rail::Item> items;
    for (const RailEntry& entry : std::as_const(m_entries))
        items << entry.item;
    m_rail->setItems(items);
    showBadges();
    markRail();
}

// Entries under "More" hold other roles' work, and have no badge.
void MainWindow::showBadges()
{
    for (const RailEntry& entry : std::as_const(m_entries)) {
        for (qsizetype i = 0; i < entry.pages.size(); ++i)
            if (auto* title = entry.pages.size() > 1 ? entry.pages.at(i)->findChild<PageTitle*>() : nullptr)
                title->showTabs(entry.pages, i, !entry.item.isUnderMore);
        const std::int64_t waiting = entry.item.isUnderMore ? 0 : std::min<std::int64_t>(badgeOf(entry), 99'999);
        m_rail->setBadge(entry.item.id, static_cast<int>(waiting));
    }
}

std::int64_t MainWindow::badgeOf(const RailEntry& entry) const
{
    if (entry.item.id == u"unknown" && m_pulse->facts()) // it follows payments, which hidden pages do not
        return m_pulse->facts()->unknown;
    std::int64_t waiting = 0;
    for (const DeskPage* page : entry.pages)
        waiting += page->badge();
    return waiting;
}

// What every page stands under: one mechanism, so that none can forget it.
void MainWindow::showStanding()
{
    if (!m_frame)
        return;
    const ConnectionState& state = m_session->state();
    for (QWidget* shown : {m_shown.data(), static_cast<QWidget*>(m_alarms)})
        setCurrent(shown, state.reads() || state.kind == ConnectionState::Kind::Connecting);
    const auto connection = connectionNotice(state, m_session->dataAsOfUs(), wallClockUs());
    m_connectionBand->showNotice(connection ? connection : standbyNotice(m_session->standbyState()));
    std::optional<EngineStatus> own;
    if (m_engine)
        own = m_engine->status();
    // Of other engines nothing is known while the database is not heard.
    m_engineBand->showNotice(engineNotice(
        own ? &*own : nullptr, connection ? std::optional<PulseFacts>() : m_pulse->facts(), m_session->serverNowUs()));
    showBadges();
    showLockBand();
    showStatus();
}

void MainWindow::act(Notice::Act act)
{
    switch (act) {
    case Notice::Act::None: return;
    case Notice::Act::TryNow: m_session->retryNow(); return;
    case Notice::Act::SignIn: leave(); return;
    case Notice::Act::StartEngine:
        if (m_engine)
            m_engine->retry();
        return;
    }
}

void MainWindow::addShortcut(const QString& keys, std::function<void()> act, QWidget* where)
{
    auto* shortcut = new QShortcut(QKeySequence(keys), where);
    shortcut->setContext(Qt::WindowShortcut);
    connect(shortcut, &QShortcut::activated, where, std::move(act));
}

void MainWindow::addShortcuts()
{
    addShortcut(u"Ctrl+K"_s, [this] { m_top->findBox()->focusFind(); }, m_frame);
    for (const QString& keys : {u"Ctrl+F"_s, u"/"_s})
        addShortcut(keys, [this] { m_page->focusFilter(); }, m_frame);
    for (int i = 0; i < m_entries.size() && i < 9; ++i)
        addShortcut(u"Ctrl+%1"_s.arg(i + 1), [this, i] { lead(m_entries.at(i).item.id, {}); }, m_frame);
    addShortcut(u"Ctrl+PgDown"_s, [this] { stepPage(1); }, m_frame);
    addShortcut(u"Ctrl+PgUp"_s, [this] { stepPage(-1); }, m_frame);
    addShortcut(u"Alt+Left"_s, [this] { goBack(); }, m_frame);
    addShortcut(u"Alt+Right"_s, [this] { goForward(); }, m_frame);
    addShortcut(u"Ctrl+L"_s, [this] { lock(); }, m_frame);
    if (filePage())
        addShortcut(u"Ctrl+O"_s, [this] { filePage()->chooseFiles(); }, m_frame);
    addShortcut(u"F5"_s, [this] { m_page->refreshNow(); }, m_frame);
    addShortcut(
        u"F4"_s,
        [this] { Q_EMIT m_page->inspectorWanted(!m_page->showsInspector() && !here().place.record.isEmpty()); },
        m_frame);
    addShortcut(u"Ctrl+Shift+Space"_s, [this] { m_session->setPaused(!m_session->isPaused()); }, m_frame);
    addShortcut(u"Ctrl+Shift+K"_s, [this] { m_page->showColumns(); }, m_frame);
}

void MainWindow::showInspector()
{
    const bool shown = inspector() && m_page->showsInspector();
    const bool hadFocus = m_inspectorStack->isAncestorOf(QApplication::focusWidget());
    if (inspector())
        m_inspectorStack->setCurrentWidget(inspector());
    m_inspectorStack->setVisible(shown);
    if (!shown && hadFocus)
        m_page->focusContent();
}

void MainWindow::showPersonMenu(const QPoint& at)
{
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->addAction(tr("Sign in as another operator…"), this, &MainWindow::anotherWindowWanted);
    fillConnectionMenu(menu->addMenu(tr("Switch connection")));
    menu->addAction(tr("Lock"), QKeySequence(u"Ctrl+L"_s), this, &MainWindow::lock);
    fillLockMenu(menu->addMenu(tr("Lock when idle")));
    menu->addAction(tr("Change password…"), this, &MainWindow::changePassword);
    menu->addAction(tr("Sign out"), this, &MainWindow::leave);
    if (m_engine && m_signIn->place().name.isEmpty())
        menu->addAction(tr("Workspace settings…"), this, [this] { (new WorkspaceDialog(m_engine, m_frame))->open(); });
    menu->addSeparator();
    menu->addAction(currentTheme() == Theme::Light ? tr("Dark theme") : tr("Light theme"),
                    QKeySequence(u"Ctrl+Shift+D"_s), this, [] { toggleTheme(); });
    const bool turkish = formatter().language() == Language::Turkish;
    const QString obstacle = formatterObstacle();
    for (QAction* action : {menu->addAction(formatter().zone() == QTimeZone::utc() ? tr("Local time") : tr("UTC time"),
                                            QKeySequence(u"Ctrl+Shift+U"_s), this, &MainWindow::changeZone),
                            menu->addAction(turkish ? u"English"_s : u"Türkçe"_s, this, [turkish] {
                                setLanguage(turkish ? Language::English : Language::Turkish);
                            })})
        action->setEnabled(obstacle.isEmpty());
    if (!obstacle.isEmpty())
        menu->addAction(obstacle)->setEnabled(false);
    menu->addSeparator();
    menu->addAction(tr("Help"), QKeySequence(u"F1"_s), this, [this] { HelpWindow::open(m_page->id()); });
    menu->popup(at);
}

// Each database has its own logins, so the operator signs in again.
void MainWindow::fillConnectionMenu(QMenu* menu)
{
    const auto switchTo = [this](const KnownConnection& connection) {
        leave();
        m_signIn->goTo(connection);
    };
    const QString current = withoutPasswords(m_session->profile().conninfo);
    for (const KnownConnection& known : knownConnections()) {
        QAction* action = menu->addAction(labelOf(known).replace(u'&', u"&&"_s), this, [=] { switchTo(known); });
        action->setCheckable(true);
        action->setChecked(known.conninfo == current);
        action->setEnabled(known.conninfo != current);
    }
    menu->addSeparator();
    menu->addAction(tr("Another database…"), this, [=] { switchTo({}); });
}

void MainWindow::fillLockMenu(QMenu* menu)
{
    for (const int minutes : {2, 5, 10, 30, 0}) {
        QAction* action = menu->addAction(minutes == 0 ? tr("Never", "lock") : tr("After %n minutes", "lock", minutes));
        action->setCheckable(true);
        action->setChecked(IdleWatch::limit() == std::chrono::minutes(minutes));
        connect(action, &QAction::triggered, this, [minutes] { IdleWatch::setLimit(std::chrono::minutes(minutes)); });
    }
}

void MainWindow::fit()
{
    if (!m_frame)
        return;
    const bool narrow = width() < px(kFoldBelow);
    m_rail->setFolded(narrow);
    m_top->setCompact(narrow);
}

void MainWindow::tick()
{
    if (!m_frame)
        return;
    m_session->setUnattended(m_idle->idleFor() > std::chrono::seconds(30));
    if (const auto limit = IdleWatch::limit(); limit.count() > 0 && m_idle->idleFor() > limit)
        lock();
    if (isMinimized())
        return;
    followFormatter();
    m_top->tick();
    m_alarms->tick();
    for (DeskPage* page : std::as_const(m_pages))
        page->tick();
    showStanding();
}

void MainWindow::showStatus()
{
    if (!m_frame || !m_page)
        return;
    const std::int64_t ageUs = std::max<std::int64_t>(0, wallClockUs() - m_session->dataAsOfUs());
    const QString age = ageUs < 10'000'000 ? formatter().amount(ageUs / 100'000, 1)
                                                 + (formatter().language() == Language::Turkish ? u" sn"_s : u" s"_s)
                                           : formatter().age(ageUs);
    const bool reads = m_session->state().reads();
    const QString word = reads ? m_session->isPaused() ? tr("Paused") : tr("Connected") : tr("Not connected");
    m_connectionText = tr("%1 · updated %2 ago", "connected or not, how old").arg(word, age);
    m_status->setConnection(m_connectionText, reads);
    showJob();
    showHistory();
    QStringList parts = m_page->statusParts();
    if (const QString source = standbyText(m_session->standbyState()); reads && !source.isEmpty())
        parts << source;
    const QString& wire = m_session->facts().wire;
    if (wire == u"open"_s)
        parts << tr("Not encrypted");
    else if (wire != u"local"_s)
        parts << wire.section(u',', 0, 0); // with the cipher in the tooltip
    if (m_engine) {
        const EngineStatus status = m_engine->status();
        if (status.phase == EngineStatus::Phase::Running)
            parts << tr("Engine %1").arg(status.httpUrl);
    }
    m_status->setParts(parts);
    m_status->setToolTip(wire == u"local"_s ? tr("Local socket")
                         : wire == u"open"_s
                             ? tr("Database traffic is not encrypted. Connect with sslmode=verify-full.")
                             : wire);
}

// What takes longer than a moment is said, with a way to stop it on the server.
void MainWindow::showJob()
{
    if (const auto read = longRead())
        return m_status->setJob(tr("Searching for %1", "how long").arg(formatter().age(wallClockUs() - read->sinceUs)),
                                -1);
    if (const DeskPage* busy = busyPage()) {
        const std::optional<PageJob> job = busy->job();
        return m_status->setJob(job->words, job->percent);
    }
    m_status->clearJob();
}

std::optional<Session::RunningRead> MainWindow::longRead() const
{
    const auto read = m_session->state().reads() ? m_session->runningRead() : std::nullopt;
    return read && wallClockUs() - read->sinceUs >= kLongReadUs ? read : std::nullopt;
}

DeskPage* MainWindow::busyPage() const
{
    const auto found = std::find_if(m_pages.begin(), m_pages.end(), [](const DeskPage* page) { return page->job(); });
    return found == m_pages.end() ? nullptr : *found;
}

void MainWindow::retitle()
{
    const QString world = wordOf(m_signIn->place().environment);
    const QString person = !m_session ? QString()
                           : m_locked ? tr("%1, locked", "who is signed in").arg(m_session->facts().login)
                                      : m_session->facts().login;
    setWindowTitle(m_session ? u"%1 · %2 · %3 · Tekil"_s.arg(world, placeName(), person)
                             : u"%1 · %2 · Tekil"_s.arg(world, placeName()));
}

void MainWindow::closeEvent(QCloseEvent* event)
{
    QSettings().setValue(u"window/geometry"_s, saveGeometry());
    Q_EMIT closing(event);
}

void MainWindow::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    fit();
}

// Single letters come here from the lists, which keep none for themselves; a letter that is typed never does. Nor does
// Esc where it has closed or cleared something already.
void MainWindow::keyPressEvent(QKeyEvent* event)
{
    if (m_page && !m_locked && event->key() == Qt::Key_Escape && !event->isAutoRepeat()) {
        if (inspector() && inspector()->isVisible())
            return Q_EMIT m_page->inspectorWanted(false);
        if (m_page->clearFilter())
            return;
    }
    if (!m_alarms || m_locked || event->modifiers() != Qt::NoModifier
        || !qobject_cast<RecordView*>(QApplication::focusWidget()))
        return QWidget::keyPressEvent(event);
    if (event->key() == Qt::Key_A)
        m_alarms->acknowledgeFirst();
    else if (event->key() == Qt::Key_S)
        m_alarms->shelveFirst();
    else
        QWidget::keyPressEvent(event);
}

void MainWindow::changeEvent(QEvent* event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::WindowStateChange && m_session)
        m_session->setMinimized(isMinimized());
    if (event->type() != QEvent::LanguageChange)
        return;
    followFormatter();
    retitle();
}

} // namespace tekil::ui
