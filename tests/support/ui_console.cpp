// Payments are made by the engine's routines, requests by people's.
#include "tests/support/ui_console.h"

#include "ui/records/actions/request_dialog.h"

#include <QPlainTextEdit>

#include "tests/support/console_sessions.h"
#include "tests/support/exhaustive.h"
#include "ui/pages/all_pages.h"
#include "ui/shell/appearance.h"

#include <QMenu>
#include <QSettings>

namespace tekil::test {

using namespace Qt::Literals::StringLiterals;

namespace {

// The pages of TEKIL_TEST_PAGES, or all. A maker has no id, so the program's first window has every page.
QVector<ui::MakePage> pagesUnderTest()
{
    QVector<ui::MakePage> makers = ui::allPages();
    static const QStringList wanted = qEnvironmentVariable("TEKIL_TEST_PAGES").split(u',', Qt::SkipEmptyParts);
    static QSet<qsizetype> unwanted;
    for (qsizetype i = 0; i < makers.size() && !wanted.isEmpty() && !isExhaustive(); ++i)
        makers[i] = [i, make = makers[i]](ui::Session* session) -> ui::DeskPage* {
            ui::DeskPage* page = unwanted.contains(i) ? nullptr : make(session);
            if (page && !wanted.contains(page->id()))
                unwanted << i;
            return page;
        };
    return makers;
}

} // namespace

WholeConsole::WholeConsole()
{
    QSettings().clear();
    ui::applyAppearance(ui::Language::English);
}

WholeConsole::~WholeConsole()
{
    const KeepConsoleSessions forTheNextTest;
    for (const QPointer<ui::MainWindow>& window : m_windows)
        delete window;
    ui::waitForThreads(std::chrono::seconds(10));
}

void WholeConsole::seedDay(std::int64_t times)
{
    const auto unknown = [this, times](const std::string& invoice, std::int64_t amountMinor, const std::string& ago) {
        const std::string id = m_seed.payment("Unknown", invoice, amountMinor * times);
        sql("update tekil.idempotency_record set created_at = clock_timestamp() - interval '" + ago
            + "', locked_until = clock_timestamp() + interval '1 h' where operation_id = '" + id + "'");
        return id;
    };
    const std::string first = unknown("R-77088", 214'000, "18 min");
    unknown("45969", 38'990, "17 min");
    unknown("88360", 121'000, "16 min");
    unknown("45982", 100'000, "14 min");
    unknown("U-118820", 254'100, "27 h");
    sql("insert into tekil.desk_note (kind, object_id, note, operator_id, at) select 'payment', '" + first
        + "', 'bank answers tomorrow', operator_id, clock_timestamp() from tekil.operator where login = 'operations2'");
    m_seed.payment("Failed", "46001");
    m_seed.payment("Processing", "46002");
    m_seed.letSendsPass();
    m_request = m_seed.request("operations2", "reverse_payment", m_seed.payment("Completed", "45733", 125'000 * times),
                               125'000 * times);
    m_seed.request("finance1", "reverse_payment", m_seed.payment("Completed", "45734", 90'000 * times), 45'000 * times);
    m_seed.runEngine(true);
}

ui::MainWindow* WholeConsole::signIn(const QString& login, const QString& conninfo)
{
    ui::SignInPlace place;
    place.conninfo = conninfo.isEmpty() ? conninfoOf(m_database) : conninfo;
    place.name = u"pay-core@db1"_s;
    place.environment = ui::Environment::Demo;
    m_windows << new ui::MainWindow(place, login, nullptr, pagesUnderTest());
    window()->resize(1440, 900);
    window()->show();
    window()->signInPage()->passwordField()->setText(u"right"_s);
    QTest::mouseClick(window()->signInPage()->signInButton(), Qt::LeftButton);
    [&] { QTRY_VERIFY_WITH_TIMEOUT(window()->session() && window()->isActiveWindow(), kWait); }();
    return window();
}

ui::MainWindow* WholeConsole::signInAt(const QString& pageId, const QString& login, const QString& conninfo)
{
    for (const QPointer<ui::MainWindow>& window : std::exchange(m_windows, {}))
        delete window;
    signIn(login, conninfo)->showPage(pageId);
    return window();
}

BookTabs WholeConsole::openReconciliation(const QString& login)
{
    return {signInAt(u"reconciliation"_s, login)};
}

ui::inbox::InboxPage* WholeConsole::openInbox(const QString& login, const QString& filter)
{
    auto* page = static_cast<ui::inbox::InboxPage*>(signInAt(u"inbox"_s, login)->page());
    page->showScope(ui::inbox::Scope::All);
    page->showFiltered(filter);
    settle();
    return page;
}

std::string WholeConsole::seedSettlementDay()
{
    const std::string done = m_seed.payment("Completed", "45733", 125'000);
    const std::string unknown = m_seed.payment("Unknown", "45982", 100'000);
    const std::string failed = m_seed.payment("Failed", "46001", 34'900);
    m_seed.letSendsPass();
    return settlement().file("bank-2026-03-05.csv",
                             {{"sale", done, "BNK-1", 125'000},
                              {"sale", unknown, "BNK-2", 100'000},
                              {"sale", failed, "BNK-3", 34'900},
                              {"sale", "", "BNK-4", 57'600}},
                             false, true);
}

ui::inbox::UnknownPage* WholeConsole::unknown(ui::MainWindow* window)
{
    return static_cast<ui::inbox::UnknownPage*>(window->page(u"unknown"_s));
}

ui::actions::ApprovalsPage* WholeConsole::approvals(ui::MainWindow* window)
{
    return static_cast<ui::actions::ApprovalsPage*>(window->page(u"approvals"_s));
}

ui::payments::PaymentInspector* recordIn(const ui::MainWindow* window)
{
    QWidget* place = window->page()->inspector() ? window->page()->inspector() : window->page();
    auto* itself = qobject_cast<ui::payments::PaymentInspector*>(place);
    return itself ? itself : place->findChild<ui::payments::PaymentInspector*>();
}

QVector<ui::FindHit> search(const ui::MainWindow* window, const QString& text, const QString& pageId)
{
    QVector<ui::FindHit> hits;
    QString problems;
    for (ui::DeskPage* page : window->pages())
        if (page->finds() && (pageId.isEmpty() || page->id() == pageId))
            page->find(text, [&](const ui::FindAnswer& answer) {
                hits += answer.hits;
                problems += answer.problem;
            });
    settle();
    [&] { QCOMPARE(problems, QString()); }();
    return hits;
}

void chooseFrom(ui::Button* button, const QString& entry)
{
    QTRY_VERIFY_WITH_TIMEOUT(button->isVisible() && button->isEnabled(), kWait);
    Q_EMIT button->menu()->aboutToShow();
    for (QAction* action : button->menu()->actions())
        if (action->isEnabled() && (action->data() == entry || action->text().startsWith(entry)))
            return action->trigger();
    QFAIL(qPrintable(entry));
}

void submitForm(ui::actions::RequestDialog* form)
{
    QVERIFY(form);
    const QPointer<ui::actions::RequestDialog> open = form;
    pick(form->reasonCodeField(), u"other"_s);
    form->reasonField()->setPlainText(u"Confirmed by the bank"_s);
    if (form->evidenceKindField()->isVisible())
        pick(form->evidenceKindField(), u"provider_statement"_s);
    QTRY_VERIFY_WITH_TIMEOUT(form->hasPreview() && form->actButton()->isEnabled(), kWait);
    QTest::mouseClick(form->actButton(), Qt::LeftButton);
    QTRY_VERIFY_WITH_TIMEOUT(!open || !open->isVisible(), kWait);
}

} // namespace tekil::test
