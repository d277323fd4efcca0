// The rail of each role, the tabs of its entries, Back and Forward, the side panel, and how long notices stay.
#include "tests/support/test_main.h"
#include "tests/support/ui_application.h"
#include "tests/support/ui_console.h"
#include "ui/shell/appearance.h"
#include "ui/toolkit/lists/detail_view.h"
#include "ui/toolkit/lists/list_page.h"
#include "ui/toolkit/widgets/tables/record_view.h"

using namespace tekil;
using namespace tekil::test;
using namespace tekil::ui;
using namespace Qt::Literals::StringLiterals;

class NavigationTest : public ConsoleTest {
    Q_OBJECT

    QString railWords() const
    {
        QStringList words;
        for (const auto* button : m_window->rail()->findChildren<QAbstractButton*>())
            if (button->isVisible())
                words << button->text();
        return words.join(u' ');
    }
    static void clickTab(QTabBar* tabs, int tab)
    {
        QTest::mouseClick(tabs, Qt::LeftButton, {}, tabs->tabRect(tab).center());
    }
    static void clickRow(const ListPage* list, int row)
    {
        const RecordView* view = list->table()->mainView();
        QTest::mouseClick(view->viewport(), Qt::LeftButton, {},
                          {view->viewport()->width() - px(30), view->rowViewportPosition(row) + px(8)});
    }
    // Makes a running timer fire now.
    static void runOut(QTimer* timer)
    {
        QVERIFY(timer->isActive());
        timer->start(0);
        QTRY_VERIFY(!timer->isActive());
    }

private Q_SLOTS:
    void eachRoleHasItsOwnRail_data()
    {
        QTest::addColumn<QString>("login");
        QTest::addColumn<QString>("words");
        QTest::newRow("support") << u"support1"_s << u"Overview Transactions Customers Accounts More"_s;
        QTest::newRow("operations")
            << u"operations1"_s
            << u"Overview Inbox Unknown Approvals Transactions Customers Accounts Books Metrics More"_s;
        QTest::newRow("finance") << u"finance1"_s
                                 << u"Overview Inbox Unknown Approvals Transactions Accounts Books More"_s;
        QTest::newRow("auditor") << u"auditor1"_s << u"Overview Transactions Accounts Books Audit More"_s;
        QTest::newRow("admin") << u"admin1"_s << u"Overview Approvals Accounts Metrics Setup Audit More"_s;
    }
    void eachRoleHasItsOwnRail()
    {
        QFETCH(QString, login);
        QFETCH(QString, words);
        m_window = m_console->signIn(login);
        QCOMPARE(railWords(), words);
    }

    void otherRolesPagesAreUnderMoreWithoutBadges()
    {
        m_console->seedDay();
        const MainWindow* operations = m_console->signIn(u"operations1"_s);
        m_window = m_console->signIn(u"support1"_s);
        QTRY_COMPARE(operations->rail()->badge(u"unknown"_s), 5);
        settle();
        QCOMPARE(m_window->rail()->badge(u"unknown"_s), 0);
        m_window->showPage(u"engines"_s); // as a link does
        QVERIFY(railWords().endsWith(u"More Metrics"_s));
        m_window->rail()->button(u"more"_s)->click();
        QVERIFY(m_window->rail()->button(u"unknown"_s)->isVisible());
        m_window->rail()->button(u"unknown"_s)->click();
        QCOMPARE(m_window->page()->id(), u"unknown"_s);
    }

    void backAndForwardFollowPagesAndTheirTabs()
    {
        m_window = m_console->signIn(u"finance1"_s);
        IconButton *back = m_window->topBar()->backButton(), *forward = m_window->topBar()->forwardButton();
        QVERIFY(back->isVisible() && !back->isEnabled() && !forward->isEnabled());
        m_window->rail()->button(u"reconciliation"_s)->click();
        DeskPage* books = m_window->page();
        clickTab(books->findChild<PageTitle*>()->tabs(), 1);
        clickTab(m_window->page()->findChild<PageTitle*>()->tabs(), 3);
        QCOMPARE(m_window->page()->id(), u"days"_s);
        QCOMPARE(m_window->rail()->chosen(), u"reconciliation"_s);
        QCOMPARE(m_window->page()->findChild<PageTitle*>()->tabs()->currentIndex(), 3);
        back->click();
        QCOMPARE(m_window->page()->id(), u"payouts"_s);
        back->click();
        QCOMPARE(m_window->page(), books);
        QCOMPARE(books->findChild<PageTitle*>()->tabs()->currentIndex(), 0);
        back->click();
        QCOMPARE(m_window->page()->id(), u"inbox"_s);
        QVERIFY(!back->isEnabled());
        forward->click();
        QCOMPARE(m_window->page(), books);
    }

    // A record's own panel may have tabs, and so may a page whose rail entry has none.
    void theRailAndOneRowOfTabsLeadToAtMost25Views()
    {
        m_window = m_console->signIn(u"admin1"_s);
        qsizetype views = 0;
        for (const RailEntry& entry : railEntries(m_window->pages(), u"admin"_s))
            for (const DeskPage* page : entry.pages) {
                views += page->hasTab() ? 1 : 0;
                QList<QTabBar*> rows = page->findChildren<QTabBar*>();
                for (const DetailView* panel : page->findChildren<DetailView*>())
                    rows.removeIf([panel](const QTabBar* row) { return panel->isAncestorOf(row); });
                QVERIFY2(rows.size() <= 1, qPrintable(page->id()));
            }
        QVERIFY2(views <= 25, qPrintable(QString::number(views)));
    }

    void theSidePanelOpensOnlyForASelection()
    {
        m_console->seedDay();
        m_window = m_console->signIn(u"operations1"_s);
        for (DeskPage* page : m_window->pages()) {
            m_window->showPage(page->id());
            QTest::keyClick(m_window, Qt::Key_F4);
            QVERIFY2(!page->inspector() || !page->inspector()->isVisible(), qPrintable(page->id()));
        }
        m_window->showPage(u"payments"_s);
        auto* list = qobject_cast<ListPage*>(m_window->page());
        QTRY_VERIFY(list->model()->rowCount() > 1);
        clickRow(list, 1);
        QVERIFY(list->inspector()->isVisible());
        m_window->showPage(u"unknown"_s);
        QVERIFY(!m_window->page()->inspector()->isVisible());
        m_window->showPage(u"payments"_s);
        QVERIFY(list->inspector()->isVisible());
        QTest::keyClick(m_window, Qt::Key_Escape);
        QVERIFY(!list->inspector()->isVisible());
        clickRow(list, 1);
        QVERIFY(list->inspector()->isVisible());
        list->table()->clearSelection();
        QVERIFY(!list->inspector()->isVisible());
        clickRow(list, 0);
        list->showFiltered(u"invoice:none"_s);
        QVERIFY(!list->inspector()->isVisible());
    }

    void problemsComeFirstAndSuccessesExpire()
    {
        m_window = m_console->signIn(u"operations1"_s);
        NewsBand* band = m_window->newsBand();
        for (int i = 0; i < 6; ++i)
            band->add(u"approvals"_s, {QString::number(i), MessageBand::Kind::Quiet, u"Done"_s, {}});
        band->add(u"approvals"_s, {u"6"_s, MessageBand::Kind::Quiet, u"Done last"_s, {}});
        QCOMPARE(band->sentence(), u"Done last"_s);
        band->add(u"approvals"_s, {u"7"_s, MessageBand::Kind::Warning, u"Sent back"_s, {}});
        QCOMPARE(band->sentence(), u"Sent back"_s);
        runOut(band->expiry());
        QCOMPARE(band->dismissButton()->text(), u"Dismiss"_s);
        setLanguage(Language::Turkish);
        QCOMPARE(m_window->newsBand()->sentence(), u"Sent back"_s); // a rebuilt window loses no news
    }

    void onlyASuccessGoesByItself()
    {
        m_window = m_console->signInAt(u"payments"_s, u"operations1"_s);
        MessageBand* band = qobject_cast<ListPage*>(m_window->page())->resultBand();
        band->showResult(MessageBand::Kind::Quiet, u"The request awaits approval."_s);
        runOut(band->expiry());
        QVERIFY(!band->isVisible());
        band->showResult(MessageBand::Kind::Failed, u"Nothing was changed."_s);
        QVERIFY(band->isVisible() && !band->expiry()->isActive());
    }
};

TEKIL_TEST(NavigationTest)

#include "navigation_test.moc"
