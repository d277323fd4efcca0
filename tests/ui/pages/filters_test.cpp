// The point-and-click filters, the ready-made views and bad filters, on every list that has a typed filter.
#include "tests/support/test_main.h"
#include "tests/support/ui_console.h"
#include "ui/toolkit/lists/choice_box.h"
#include "ui/toolkit/lists/filter_panel.h"
#include "ui/toolkit/lists/list_page.h"
#include "ui/toolkit/widgets/inputs/day_field.h"

#include <QAbstractItemView>
#include <QCalendarWidget>
#include <QMenu>
#include <QSettings>
#include <QStackedWidget>

using namespace tekil::test;
using namespace tekil::ui;
using namespace Qt::Literals::StringLiterals;

class FiltersTest : public ConsoleTest {
    Q_OBJECT

    ListPage* openList(const QString& pageId)
    {
        m_console->seedDay();
        m_window = m_console->signInAt(pageId, u"auditor1"_s);
        auto* list = qobject_cast<ListPage*>(m_window->page());
        list->filterBar()->panelButton()->click();
        settle();
        return list;
    }
    template <class Input>
    static Input* input(const ListPage* list, const QString& name)
    {
        for (Input* one : list->findChild<FilterPanel*>()->findChildren<Input*>())
            if (one->accessibleName() == name)
                return one;
        qFatal("no control is named %s", qPrintable(name));
    }
    static void select(QComboBox* box, int index)
    {
        box->setCurrentIndex(index);
        Q_EMIT box->activated(index);
    }
    // What is wrong after the list has been read.
    static QString problemIn(const ListPage* list)
    {
        if (!QTest::qWaitFor([list] { return list->model()->status().kind != RecordStatus::Kind::Loading; }, kWait))
            return u"still loading"_s;
        const QString problem = list->filterField()->error() + list->model()->status().what;
        return problem.isEmpty() ? problem : u"%1, %2: %3"_s.arg(list->id(), list->filterField()->text(), problem);
    }
    static void checkList(ListPage* list)
    {
        list->filterBar()->panelButton()->click();
        for (ChoiceBox* box : list->findChildren<ChoiceBox*>()) {
            QTRY_VERIFY2(box->count() > 1 && !box->accessibleName().isEmpty(), qPrintable(list->id()));
            for (int i = std::min(box->count() - 1, 12); i >= 0; --i) {
                select(box, i);
                QCOMPARE(problemIn(list), QString());
                QCOMPARE(box->currentIndex(), i);
                QCOMPARE(list->filterBar()->filter().isEmpty(), i == 0);
            }
        }
        Q_EMIT list->views()->viewsMenu()->aboutToShow();
        QList<QAction*> presets = list->views()->viewsMenu()->actions();
        presets.removeLast(); // the field that saves a view
        QVERIFY(presets.size() >= 3);
        for (QAction* preset : std::as_const(presets)) {
            preset->trigger();
            QCOMPARE(problemIn(list), QString());
            QVERIFY(!list->filterBar()->filter().isEmpty());
        }
        list->clearFilter();
        QCOMPARE(problemIn(list), QString());
        const int rows = list->model()->rowCount();
        for (const QString& bad : {u"nosuchfield:1"_s, u"\"open"_s}) {
            typeInto(list->filterField(), bad);
            QVERIFY2(!problemIn(list).isEmpty(), qPrintable(list->id() + u' ' + bad));
            QCOMPARE(list->model()->rowCount(), rows);
        }
        QVERIFY(list->clearFilter());
    }

private Q_SLOTS:
    void cleanup()
    {
        ConsoleTest::cleanup();
        QSettings().remove(u"filters"_s);
        QSettings().remove(u"tables"_s);
    }

    void everyChoiceAndViewOfEveryListRuns()
    {
        m_console->seedDay();
        m_window = m_console->signIn(u"auditor1"_s);
        QStringList checked;
        for (ListPage* list : m_window->findChildren<ListPage*>())
            if (list->filterBar() && !list->filterBar()->panelButton()->isHidden()) {
                for (QWidget* part = list; part != m_window; part = part->parentWidget())
                    if (auto* stack = qobject_cast<QStackedWidget*>(part->parentWidget()))
                        stack->setCurrentWidget(part);
                checkList(list);
                checked << list->id();
            }
        QVERIFY2(checked.size() >= 9, qPrintable(checked.join(u' ')));
    }

    void controlsAndTextFollowEachOther()
    {
        ListPage* list = openList(u"payments"_s);
        typeInto(list->filterField(), u"State:Unknown amount>10 key:shop* created:2026-03-01..today"_s);
        QCOMPARE(input<ChoiceBox>(list, u"Status"_s)->currentText(), u"Unknown"_s);
        QCOMPARE(input<QComboBox>(list, u"Amount: comparison"_s)->currentText(), u">"_s);
        QCOMPARE(input<QLineEdit>(list, u"Amount"_s)->text(), u"10"_s);
        QCOMPARE(input<DayField>(list, u"Created from"_s)->day(), QDate(2026, 3, 1));

        QTest::keyClick(input<ChoiceBox>(list, u"Status"_s), Qt::Key_Home);
        typeInto(input<QLineEdit>(list, u"Invoice"_s), u"A 1"_s);
        typeInto(input<DayField>(list, u"Created to"_s), {});
        QTest::keyClick(input<DayField>(list, u"Created from"_s), Qt::Key_Down);
        auto* days = list->findChild<QCalendarWidget*>()->findChild<QAbstractItemView*>();
        QTest::keyClick(days, Qt::Key_7); // ignored: dates are typed in the field
        QTest::keyClick(days, Qt::Key_Right);
        QTest::keyClick(days, Qt::Key_Return);
        QCOMPARE(list->filter(), u"amount>10 key:shop* created:2026-03-02.. invoice:\"A 1\""_s);

        typeInto(input<DayField>(list, u"Created to"_s), u"2026-01-01"_s);
        QVERIFY(list->filterField()->error().contains(u"ends before it begins"_s));
        QCOMPARE(input<DayField>(list, u"Created to"_s)->text(), u"2026-01-01"_s);
        list->clearFilter();
        QCOMPARE(input<QLineEdit>(list, u"Invoice"_s)->text(), QString());

        const int merchants = input<ChoiceBox>(list, u"Merchant"_s)->count();
        for (const QString& typed : {u"merchant:s"_s, u"merchant:sh"_s, u"merchant:shop"_s})
            list->showFiltered(typed);
        QCOMPARE(input<ChoiceBox>(list, u"Merchant"_s)->currentText(), u"shop"_s);
        QCOMPARE(input<ChoiceBox>(list, u"Merchant"_s)->count(), merchants);
    }

    void aShorthandShowsInItsControl()
    {
        ListPage* list = openList(u"accounts"_s);
        typeInto(list->filterField(), u"merchant try big shop"_s);
        QCOMPARE(input<ChoiceBox>(list, u"Currency"_s)->value(), u"TRY"_s);
        QCOMPARE(input<QLineEdit>(list, u"Owner"_s)->text(), u"big shop"_s);
        select(input<ChoiceBox>(list, u"Kind"_s), 0);
        QCOMPARE(list->filter(), u"currency:TRY owner:\"big shop\""_s);
    }

    void theCaseFiltersNarrowTheInbox()
    {
        m_console->seedSettlementDay();
        inbox::InboxPage* list = m_console->openInbox(u"finance1"_s, {});
        QTRY_COMPARE(list->model()->rowCount(), 2);
        typeInto(list->filterField(), u"type:late_capture amount>0 amount<=9999999 created:today"_s);
        QCOMPARE(problemIn(list), QString());
        QCOMPARE(list->model()->rowCount(), 1);
        typeInto(list->filterField(), u"state:resolved type:late_capture"_s);
        QCOMPARE(problemIn(list), QString());
        QCOMPARE(list->model()->rowCount(), 0);
        typeInto(list->filterField(), u"type:late_captuer"_s);
        QVERIFY(list->filterField()->error().contains(u"Did you mean late_capture?"_s));
        Q_EMIT list->listWanted(u"reconciliation"_s, u"critical"_s); // as an alarm does
        QCOMPARE(problemIn(list), QString());
        QCOMPARE(list->model()->rowCount(), 2);
    }

    void aFilterThatFailsInTheDatabaseKeepsTheList()
    {
        ListPage* list = openList(u"payments"_s);
        typeInto(list->filterField(), u"state:unknown"_s);
        settle();
        const int rows = list->model()->rowCount();
        const QString selected = list->model()->recordId(1);
        list->table()->select(selected);
        for (const auto& [code, words] : {std::pair("57014", u"5 s timeout"_s), {"22003", u"out of range"_s}}) {
            m_console->sql(
                "create or replace function console.fail() returns uuid language plpgsql as $$ begin raise "
                "sqlstate '"
                + std::string(code)
                + "'; end $$; grant execute on function console.fail to "
                  "public; create or replace view console.disputed_payment as select console.fail() as operation_id");
            typeInto(list->filterField(), u"disputed:yes"_s);
            QTRY_VERIFY2(list->filterField()->error().contains(words), qPrintable(list->filterField()->error()));
            settle();
            QCOMPARE(list->filterField()->text(), u"disputed:yes"_s);
            QCOMPARE(list->filter(), u"state:unknown"_s);
            QCOMPARE(list->model()->rowCount(), rows);
            QCOMPARE(list->table()->currentId(), selected);
        }
    }
};

TEKIL_TEST(FiltersTest)
#include "filters_test.moc"
