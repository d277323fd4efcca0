// One window: a person signs in, then works. Its session lives as long as the person is signed in.
#pragma once

#include "ui/shell/act_band.h"
#include "ui/shell/alarm_strip.h"
#include "ui/shell/file_drop.h"
#include "ui/shell/idle_watch.h"
#include "ui/shell/news_band.h"
#include "ui/shell/setup/key_history.h"
#include "ui/shell/sign_in_page.h"
#include "ui/shell/standing_bands.h"
#include "ui/shell/top_bar.h"
#include "ui/toolkit/page/desk_page.h"
#include "ui/toolkit/page/rail_entries.h"
#include "ui/toolkit/widgets/panels/status_line.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QDialog>
#include <QPointer>
#include <QSplitter>
#include <QStackedWidget>
#include <QTimer>

#include <functional>

class QMenu;

namespace tekil::ui {

class DemoStartPage;
class LockBand;

class MainWindow : public QWidget {
    Q_OBJECT
public:
    MainWindow(const SignInPlace& place, const QString& login, EmbeddedEngine* engine, const QVector<MakePage>& pages);
    ~MainWindow() override;

    SignInPage* signInPage() const { return m_signIn; }
    Session* session() const { return m_page ? m_session.get() : nullptr; } // null until someone is signed in
    DeskPage* page() const { return m_page; } // the one that is shown
    DeskPage* page(const QString& id) const;
    const QVector<DeskPage*>& pages() const { return m_pages; }
    Rail* rail() const { return m_rail; }
    StandingBand* connectionBand() const { return m_connectionBand; }
    StandingBand* engineBand() const { return m_engineBand; }
    ActBand* actBand() const { return m_actBand; }
    NewsBand* newsBand() const { return m_newsBand; }
    void showPage(const QString& id);
    TopBar* topBar() const { return m_top; }
    StatusLine* statusLine() const { return m_status; }
    AlarmStrip* alarmStrip() const { return m_alarms; }
    FileDrop* fileDrop() const { return m_drop; }
    void goBack(); // to where the reader was before a click led elsewhere
    void goForward();
    QString connectionText() const { return m_connectionText; }
    // Covers everything until the same person has given the password again; what is open stays open.
    void lock();
    void changePassword();
    bool isLocked() const { return m_locked; }
    IdleWatch* idleWatch() const { return m_idle; }
    // Shows the demo's progress until its engine runs. Then it signs in as its operations user and opens the Overview,
    // or else shows the sign-in form.
    void enterDemo(bool signsIn = true);
    // Signs in as the demo's user with this role, shows the page and calls `then`. False, and nothing happens, if the
    // operator has that role already or there is no such user.
    bool switchToDemoUser(const QString& role, const QString& pageId, std::function<void()> then);
    void setKeyHistoryMaker(MakeKeyHistory make) { m_makeKeyHistory = std::move(make); } // for Try a payment
    void openWhenSignedIn(const QString& recordId) { m_openFirst = recordId; }

Q_SIGNALS:
    void anotherWindowWanted();
    void closing(QCloseEvent* event);

protected:
    void closeEvent(QCloseEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void changeEvent(QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    struct Step {
        QString page;
        PagePlace place;
        bool showsInspector = false;
        friend bool operator==(const Step&, const Step&) = default;
    };

    void onEngine();
    void showFirstRun();
    void showDemoStart();
    void followDemoStart(bool signsIn);
    void leaveDemoStart();
    void enter(Session* session);
    void makePage(int index);
    void connectSearch();
    void begin();
    void unlock();
    void leave();
    void fillConnectionMenu(QMenu* menu);
    void fillLockMenu(QMenu* menu);
    void buildFrame();
    QString rebuildObstacle() const;
    QString formatterObstacle() const;
    void changeZone();
    void followFormatter();
    QWidget* buildMiddle();
    void addPage(DeskPage* page);
    void openRecord(const QString& pageId, const QString& recordId);
    void openList(const QString& pageId, const QString& filter);
    void connectPage(DeskPage* page);
    void lead(const QString& page, const std::function<void(DeskPage*)>& then);
    void remember();
    void go(QVector<Step>& from, QVector<Step>& to);
    void showStep(const Step& step);
    Step here() const { return {m_page->id(), m_page->place(), m_page->showsInspector()}; }
    void showHistory();
    void showStanding();
    void showBadges();
    std::int64_t badgeOf(const RailEntry& entry) const;
    void showLockBand();
    void act(Notice::Act act);
    DeskPage* filePage() const; // the one that takes files
    QWidget* inspector() const { return m_page ? m_page->inspector() : nullptr; }
    void fillRail();
    void markRail();
    void openTab(const DeskPage* from, int tab);
    void stepPage(int by);
    void addShortcuts();
    void addShortcut(const QString& keys, std::function<void()> act, QWidget* where);
    void showPersonMenu(const QPoint& at);
    void showInspector();
    void fit();
    void tick();
    void showStatus();
    void showJob();
    std::optional<Session::RunningRead> longRead() const; // long enough to be told
    DeskPage* busyPage() const; // whose job goes on
    void retitle();
    QString placeName() const;

    EmbeddedEngine* m_engine;
    QVector<MakePage> m_makers;
    QStackedWidget* m_stack;
    EnvironmentBand* m_band;
    bool m_offersFirstRun = true; // by itself, once
    LockBand* m_lockBand;
    SignInPage* m_signIn;
    std::unique_ptr<Session> m_session;
    QPointer<QWidget> m_frame;
    Formatter m_builtWith; // the frame's language and zone
    QVector<DeskPage*> m_pages; // the frame's
    QVector<RailEntry> m_entries;
    QPointer<DeskPage> m_page;
    QPointer<QStackedWidget> m_pageStack, m_inspectorStack;
    QPointer<QWidget> m_shown; // pages and inspectors: what grows grey while it is not current
    QPointer<StandingBand> m_connectionBand, m_engineBand;
    QPointer<ActBand> m_actBand;
    QPointer<NewsBand> m_newsBand;
    QPointer<Pulse> m_pulse;
    QPointer<TopBar> m_top;
    QPointer<Rail> m_rail;
    QPointer<QSplitter> m_split;
    QPointer<AlarmStrip> m_alarms;
    QString m_firstPage; // overrides the role's landing page, once
    std::function<void()> m_afterSignIn;
    QPointer<DemoStartPage> m_demoStart;
    MakeKeyHistory m_makeKeyHistory;
    QPointer<StatusLine> m_status;
    QVector<Step> m_back, m_forward;
    IdleWatch* m_idle;
    FileDrop* m_drop;
    bool m_locked = false;
    QVector<QPointer<QDialog>> m_hiddenDialogs; // while it is locked
    QVector<QPointer<QWidget>> m_ownWindows; // of records; hidden while it is locked
    QTimer m_seconds;
    QString m_openFirst;
    QString m_connectionText;
};

} // namespace tekil::ui
