// Widgets that are deleted while something else still refers to them.
#include "tests/support/test_main.h"
#include "tests/support/ui_console.h"
#include "ui/shell/appearance.h"
#include "ui/toolkit/lists/filter_panel.h"
#include "ui/toolkit/lists/list_page.h"

using namespace tekil::test;
using namespace tekil::ui;
using namespace Qt::Literals::StringLiterals;

class LifetimeTest : public ConsoleTest {
    Q_OBJECT

    // Deletes its rival when it gets a change event.
    struct Rival : QWidget {
        using QWidget::QWidget;
        void changeEvent(QEvent* /*event*/) override { delete rival; }
        QPointer<QWidget> rival;
    };

private Q_SLOTS:
    void preferencesChangeWhileFiltersAreOpen()
    {
        m_window = m_console->signInAt(u"payments"_s, u"operations1"_s);
        const auto list = [this] { return qobject_cast<ListPage*>(m_window->page()); };
        list()->showFiltered(u"state:unknown"_s);
        for (const Language language : {Language::Turkish, Language::English}) {
            list()->filterBar()->panelButton()->click();
            // A list that has been opened is a window of its own, which is deleted with the panel.
            for (QComboBox* box : list()->findChild<FilterPanel*>()->findChildren<QComboBox*>())
                QVERIFY(box->view());
            const QString before = list()->word();
            setLanguage(language);
            toggleZone();
            toggleTheme();
            QVERIFY(list()->word() != before);
            QCOMPARE(list()->filter(), u"state:unknown"_s);
        }
    }

    void markingDataAsStaleSkipsDeletedWidgets()
    {
        QWidget tree;
        auto* first = new Rival(&tree);
        first->rival = new QWidget(&tree);
        auto* last = new Rival(&tree);
        last->rival = new QWidget(last);
        setCurrent(&tree, false);
        QVERIFY(!first->rival && !last->rival);
    }

    void aPaymentsWindowDoesNotOutliveItsSession()
    {
        const QString id = QString::fromStdString(m_console->seed().payment("Unknown", "45982"));
        m_window = m_console->signInAt(u"payments"_s, u"operations1"_s);
        QPointer<QWidget> own;
        connect(m_window->page(), &DeskPage::windowOpened, this, [&own](QWidget* window) { own = window; });
        static_cast<payments::PaymentInspector*>(m_window->page()->inspector())->openInWindow(id);
        QVERIFY(own);
        Q_EMIT m_window->signInPage()->signOutWanted();
        QVERIFY(!own);
    }
};

TEKIL_TEST(LifetimeTest)
#include "lifetime_test.moc"
