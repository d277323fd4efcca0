// Walks every page and every form of the console as somebody does who hears it, has no mouse, or sees little: each stop
// has a name, Tab meets all of them in the order of reading, no key means two things, and every text stands out.
#include "tests/support/exhaustive.h"
#include "tests/support/settlement_seed.h"
#include "tests/support/test_main.h"
#include "tests/support/ui_application.h"
#include "tests/support/ui_console.h"
#include "tests/support/ui_contrast.h"
#include "ui/pages/books/reconciliation/profiles/profile_dialog.h"
#include "ui/pages/books/reconciliation/profiles/profiles_panel.h"
#include "ui/pages/inbox/approvals/request_detail.h"
#include "ui/pages/inbox/approvals/request_list.h"
#include "ui/records/actions/reason_dialog.h"
#include "ui/records/actions/request_dialog.h"
#include "ui/records/assignments/work_dialogs.h"
#include "ui/records/cases/case_detail.h"
#include "ui/records/cases/match_dialog.h"
#include "ui/shell/appearance.h"
#include "ui/toolkit/widgets/inputs/action_bar.h"
#include "ui/toolkit/widgets/tables/record_table.h"
#include "ui/toolkit/widgets/tables/record_view.h"

#include <QAbstractButton>
#include <QAccessible>
#include <QAction>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSet>
#include <QShortcut>
#include <QTabBar>
#include <QTest>

using namespace tekil;
using namespace tekil::test;
using namespace tekil::ui;
using namespace Qt::Literals::StringLiterals;

namespace {

constexpr double kLeastContrast = 4.5;

QString placeOf(const QWidget* widget)
{
    QStringList way;
    for (const QWidget* one = widget; one && !one->isWindow(); one = one->parentWidget())
        way.prepend(QString::fromLatin1(one->metaObject()->className()).section(u"::"_s, -1));
    return way.join(u'>');
}

QString nameOf(QWidget* widget)
{
    QAccessibleInterface* heard = QAccessible::queryAccessibleInterface(widget);
    return heard ? heard->text(QAccessible::Name) : QString();
}

// Where Tab stops, by Qt's own rule.
QVector<QWidget*> stopsOf(QWidget& window)
{
    QVector<QWidget*> stops;
    for (QWidget* widget : window.findChildren<QWidget*>())
        if (widget->window() == &window && (widget->focusPolicy() & Qt::TabFocus) == Qt::TabFocus
            && !widget->focusProxy() && widget->isVisible() && widget->isEnabled())
            stops << widget;
    return stops;
}

QStringList namelessIn(QWidget& window)
{
    QStringList found;
    for (QWidget* stop : stopsOf(window))
        if (nameOf(stop).trimmed().isEmpty())
            found << u"no name: "_s + placeOf(stop);
    return found;
}

// Of two stops, the parts of the window beside each other that hold them.
std::pair<QWidget*, QWidget*> partsOf(QWidget* a, QWidget* b)
{
    QVector<QWidget*> above;
    for (QWidget* one = a; one; one = one->parentWidget())
        above << one;
    for (QWidget* one = b; one && one->parentWidget(); one = one->parentWidget())
        if (const qsizetype at = above.indexOf(one->parentWidget()); at > 0)
            return {above.at(at - 1), one};
    return {a, b};
}

// Whoever reads from the upper left meets `next` before `now`.
bool goesBack(QWidget* now, QWidget* next)
{
    const auto [a, b] = partsOf(now, next);
    const QRect from = a->geometry(), to = b->geometry();
    const bool above = to.bottom() <= from.top() + 2, below = to.top() >= from.bottom() - 2;
    return (above && to.left() < from.right()) || (!below && to.right() <= from.left() + 2);
}

bool isScrolledAway(const QWidget* stop)
{
    for (const QWidget* around = stop->parentWidget(); around && around->window() == stop->window();
         around = around->parentWidget())
        if (!around->rect().intersects(QRect(stop->mapTo(around, QPoint()), stop->size())))
            return true;
    return false;
}

QStringList brokenOrderIn(QWidget& window)
{
    const QVector<QWidget*> stops = stopsOf(window);
    QStringList found;
    if (stops.isEmpty())
        return {u"Tab stops nowhere"_s};
    // Whoever reads begins at the upper left.
    QWidget* const first = *std::min_element(stops.begin(), stops.end(), [&](const QWidget* a, const QWidget* b) {
        const QPoint one = a->mapTo(&window, QPoint()), other = b->mapTo(&window, QPoint());
        return std::tuple(isScrolledAway(a), one.y() / 20, one.x())
               < std::tuple(isScrolledAway(b), other.y() / 20, other.x());
    });
    first->setFocus(Qt::TabFocusReason);
    QSet<QWidget*> met{first};
    QWidget* now = first;
    for (int i = 0; i < stops.size() * 2; ++i) {
        QTest::keyClick(now, Qt::Key_Tab);
        QWidget* next = QApplication::focusWidget();
        if (!next || next == now) {
            found << u"Tab does not leave "_s + placeOf(now);
            break;
        }
        if (next == first)
            break;
        if (met.contains(next)) {
            found << u"Tab goes round before it has met all, at "_s + placeOf(next);
            break;
        }
        if (goesBack(now, next))
            found << u"focus goes back from %1 (%2) to %3 (%4)"_s.arg(placeOf(now), nameOf(now), placeOf(next),
                                                                      nameOf(next));
        met << next;
        now = next;
    }
    // Of choices that exclude each other Tab meets one, and arrows the others: Qt takes them out of the round.
    const QVector<QWidget*> still = stopsOf(window);
    for (QWidget* stop : stops)
        if (!met.contains(stop) && still.contains(stop))
            found << u"Tab never meets %1 (%2)"_s.arg(placeOf(stop), nameOf(stop));
    return found;
}

struct Key {
    QKeySequence keys;
    Qt::ShortcutContext context;
    QWidget* owner;
    QString what;
};

QVector<Key> keysIn(QWidget& window)
{
    QVector<Key> keys;
    for (const QShortcut* one : window.findChildren<QShortcut*>()) {
        auto* owner = qobject_cast<QWidget*>(one->parent());
        if (one->isEnabled() && owner && owner->isVisible() && owner->isEnabled())
            for (const QKeySequence& sequence : one->keys())
                keys << Key{sequence, one->context(), owner, u"a shortcut of "_s + placeOf(owner)};
    }
    for (QWidget* widget : window.findChildren<QWidget*>()) {
        if (!widget->isVisible() || !widget->isEnabled())
            continue;
        if (const auto* button = qobject_cast<QAbstractButton*>(widget); button && !button->shortcut().isEmpty())
            keys << Key{button->shortcut(), Qt::WindowShortcut, widget, u"the button "_s + button->text()};
        for (const QAction* action : widget->actions())
            for (const QKeySequence& sequence : action->shortcuts())
                keys << Key{sequence, action->shortcutContext(), widget, u"the action "_s + action->text()};
    }
    return keys;
}

bool meet(const Key& a, const Key& b)
{
    const auto isWide = [](const Key& key) {
        return key.context == Qt::WindowShortcut || key.context == Qt::ApplicationShortcut;
    };
    return isWide(a) || isWide(b) || a.owner == b.owner || a.owner->isAncestorOf(b.owner)
           || b.owner->isAncestorOf(a.owner);
}

QStringList clashesIn(QWidget& window)
{
    const QVector<Key> keys = keysIn(window);
    QStringList found;
    for (qsizetype i = 0; i < keys.size(); ++i)
        for (qsizetype j = i + 1; j < keys.size(); ++j)
            if (keys.at(i).keys == keys.at(j).keys && meet(keys.at(i), keys.at(j)))
                found << u"%1 is %2 and %3"_s.arg(keys.at(i).keys.toString(), keys.at(i).what, keys.at(j).what);
    return found;
}

QStringList paleIn(QWidget& window)
{
    QStringList found;
    for (const PaintedText& text : textsPaintedBy(window)) {
        if (text.contrast >= kLeastContrast)
            break;
        found << u"“%1” is %2 on %3 (%4:1) at %5, %6"_s.arg(text.text, text.ink.name(), text.ground.name())
                     .arg(text.contrast, 0, 'f', 1)
                     .arg(text.at.x())
                     .arg(text.at.y());
    }
    return found;
}

} // namespace

class WalkTest : public ConsoleTest {
    Q_OBJECT

    QStringList m_complaints;
    int m_looks = 0; // a sample of them includes the dark theme

    void look(QWidget& window, const QString& where)
    {
        settle();
        QStringList found = lastingFaults(
            [&] { return namelessIn(window) + clashesIn(window) + brokenOrderIn(window); });
        found += lastingFaults([&] { return paleIn(window); });
        if (isSampled(m_looks++, 4)) {
            toggleTheme();
            QCoreApplication::processEvents();
            found += lastingFaults([&] { return paleIn(window); });
            toggleTheme();
        }
        found.removeDuplicates();
        for (const QString& one : found)
            m_complaints << where + u": "_s + one;
    }
    // A page whose data is old is paler, and must still be readable.
    void lookAsOld(DeskPage* page)
    {
        settle();
        setCurrent(page, false);
        for (const QString& one : lastingFaults([this] { return paleIn(*m_window); }))
            m_complaints << page->id() + u", old: "_s + one;
        setCurrent(page, true);
    }
    void noComplaints()
    {
        for (const QString& one : std::as_const(m_complaints))
            qWarning("%s", qPrintable(one)); // a failure's own message is cut
        QVERIFY2(m_complaints.isEmpty(), "see above");
    }
    template <class Dialog>
    void lookAtDialog(Button* opens, const QString& where, const QString& entry = {})
    {
        QTRY_VERIFY_WITH_TIMEOUT(opens->isVisible() && opens->isEnabled(), kWait);
        if (entry.isEmpty())
            QTest::mouseClick(opens, Qt::LeftButton);
        else
            chooseFrom(opens, entry);
        QPointer<Dialog> dialog = openDialog<Dialog>();
        QVERIFY(dialog);
        settle();
        look(*dialog, where);
        QVERIFY(dialog->cancelButton()->isDefault() && !dialog->actButton()->isDefault());
        QTest::keyClick(dialog, Qt::Key_Escape);
        QTRY_VERIFY_WITH_TIMEOUT(!dialog || !dialog->isVisible(), kWait);
    }

private Q_SLOTS:
    void init()
    {
        m_complaints.clear();
        ConsoleTest::init();
        m_console->seedDay();
        SettlementSeed(m_console->database()).file("day.csv", {{"sale", "", "BNK-4", 57'600}}, false, true);
        m_console->sql("insert into tekil.settlement_profile (name, version, content, state, at) values"
                       " ('tekil-bank', 0, 'title = \"bank\"', 'usable', clock_timestamp())");
    }
    // What the walk is worth: it sees each of these faults where they are.
    void theWalkSeesWhatIsWrong()
    {
        QWidget wrong;
        wrong.resize(400, 200);
        wrong.setPalette(QPalette(Qt::black, Qt::white));
        auto* pale = new QLabel(u"pale words"_s, &wrong);
        pale->setGeometry(10, 10, 200, 30);
        pale->setStyleSheet(u"color: #999999"_s);
        auto* second = new QPushButton(u"second"_s, &wrong);
        second->setGeometry(10, 150, 100, 30);
        auto* first = new QPushButton(u"first"_s, &wrong);
        first->setGeometry(10, 50, 100, 30);
        auto* nameless = new QLineEdit(&wrong);
        nameless->setGeometry(150, 150, 100, 30);
        for (QPushButton* button : {first, second})
            button->setShortcut(QKeySequence(u"Ctrl+J"_s));
        wrong.show();
        wrong.activateWindow();
        QTRY_VERIFY_WITH_TIMEOUT(wrong.isActiveWindow(), kWait);
        QCOMPARE(namelessIn(wrong).size(), 1);
        QCOMPARE(clashesIn(wrong).size(), 1);
        QCOMPARE(brokenOrderIn(wrong).size(), 1);
        const QStringList pales = paleIn(wrong);
        QVERIFY2(pales.size() == 1 && pales.front().startsWith(u"“pale words” is #999999 on #ffffff (2.8:1)"_s),
                 qPrintable(pales.join(u'\n')));
    }

    void everyPageCanBeHeardReachedAndRead()
    {
        m_window = m_console->signIn(u"operations1"_s);
        const auto pages = m_window->pages();
        QVERIFY(pages.size() >= 5);
        for (DeskPage* page : pages) {
            m_window->showPage(page->id());
            page->focusContent();
            settle();
            if (auto* table = page->findChild<RecordTable*>(); table && table->model()->rowCount() > 0)
                table->select(table->model()->recordId(0));
            look(*m_window, page->id());
            auto* tabs = page->findChild<QTabBar*>(QString(), Qt::FindDirectChildrenOnly);
            for (int tab = 1; tabs && tabs->isVisible() && tab < tabs->count(); ++tab) {
                tabs->setCurrentIndex(tab);
                look(*m_window, page->id() + u", "_s + tabs->tabText(tab));
            }
        }
        noComplaints();
    }

    void theKeyboardStepsThroughEveryPageWhichCanBeReadWhenOld()
    {
        m_window = m_console->signInAt(u"overview"_s, u"finance1"_s);
        QVector<DeskPage*> pages;
        for (const RailEntry& entry : railEntries(m_window->pages(), u"finance"_s))
            pages << entry.pages;
        QCOMPARE(pages.size(), m_window->pages().size() - 3); // all but the record, the requests and the handover
        pages.removeIf([](const DeskPage* page) { return !page->hasTab(); });
        for (qsizetype step = 1; step <= pages.size(); ++step) {
            QTest::keyClick(QApplication::focusWidget(), Qt::Key_PageDown, Qt::ControlModifier);
            QCOMPARE(m_window->page(), pages.at(step % pages.size()));
            lookAsOld(m_window->page());
        }
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_PageUp, Qt::ControlModifier);
        QCOMPARE(m_window->page(), pages.back());
        for (DeskPage* page : m_window->pages())
            if (!pages.contains(page)) {
                m_window->showPage(page->id());
                lookAsOld(page);
            }
        noComplaints();
    }

    void theRailShowsEveryPageInASmallWindow()
    {
        m_window = m_console->signIn(u"auditor1"_s);
        m_window->resize(1280, 720);
        m_window->rail()->button(u"more"_s)->click();
        settle();
        QVERIFY(m_window->rail()->rect().contains(m_window->rail()->childrenRect()));
    }

    void everyFormCanBeHeardReachedAndRead()
    {
        m_window = m_console->signInAt(u"unknown"_s, u"operations1"_s);
        ListPage* unknown = WholeConsole::unknown(m_window);
        QTRY_VERIFY_WITH_TIMEOUT(unknown->model()->rowCount() > 0, kWait);
        unknown->table()->select(unknown->model()->recordId(0));
        auto* inspector = static_cast<payments::PaymentInspector*>(unknown->inspector());
        QTRY_VERIFY_WITH_TIMEOUT(inspector->record(), kWait);
        lookAtDialog<recovery::NoteDialog>(unknown->acts()->button(u"note"_s), u"note"_s);
        lookAtDialog<recovery::HandOverDialog>(unknown->acts()->button(u"handOver"_s), u"hand over"_s);
        lookAtDialog<actions::RequestDialog>(inspector->acts()->button(u"resolve"_s), u"request"_s,
                                             u"resolve_charged"_s);
        unknown->table()->mainView()->selectAll();
        lookAtDialog<actions::RequestDialog>(unknown->acts()->button(u"resolve"_s), u"bulk request"_s,
                                             u"The provider executed"_s);
        m_window->showPage(u"inbox"_s);
        auto* work = static_cast<inbox::InboxPage*>(m_window->page());
        work->open(u"case/"_s
                   + QString::fromStdString(m_console->sql(
                       "select min(case_id) from tekil.reconciliation_case where kind = 'unexpected_charge'")));
        lookAtDialog<reconciliation::MatchDialog>(work->detail()->actionRow()->button(u"force_match"_s), u"match"_s);
        const std::optional page = BookTabs{m_window};
        page->window->showPage(u"profiles"_s);
        QTRY_VERIFY_WITH_TIMEOUT(page->profiles()->model()->rowCount() > 0, kWait);
        page->profiles()->table()->select(u"tekil-bank"_s);
        lookAtDialog<reconciliation::ProfileDialog>(page->profiles()->acts()->button(u"new"_s), u"profile"_s);
        m_window = m_console->signInAt(u"approvals"_s, u"finance1"_s);
        actions::ApprovalsPage* approvals = WholeConsole::approvals(m_window);
        QTRY_VERIFY_WITH_TIMEOUT(approvals->detail()->record(), kWait);
        lookAtDialog<actions::ReasonDialog>(approvals->detail()->rejectButton(), u"reject"_s);
        noComplaints();
    }

    void theDoorCanBeHeardReachedAndRead()
    {
        m_window = m_console->signIn(u"operations1"_s);
        m_window->lock();
        look(*m_window, u"locked"_s);
        Q_EMIT m_window->signInPage()->signOutWanted();
        look(*m_window, u"sign-in"_s);
        noComplaints();
    }
};

TEKIL_TEST(WalkTest)

#include "walk_test.moc"
