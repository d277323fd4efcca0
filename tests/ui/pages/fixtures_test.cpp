// The shortcuts of the console's fixtures must hide nothing from a test.
#include "tests/support/database_reuse.h"
#include "tests/support/test_main.h"
#include "tests/support/ui_console.h"
#include "tests/support/ui_misread.h"

#include <QGraphicsOpacityEffect>
#include <QLabel>
#include <QScrollArea>

using namespace tekil::test;
using namespace Qt::Literals::StringLiterals;

class FixturesTest : public QObject {
    Q_OBJECT

    static QString onTheReadSession(tekil::ui::MainWindow* window, const QString& statement)
    {
        tekil::ui::Query query;
        query.text = statement;
        QString result;
        window->session()->ask(tekil::ui::Lane::Read, {query}, window,
                               [&](const tekil::ui::Answer& answer) { result = answer.rows.at(0).at(0).text(0); });
        settle();
        return result;
    }

private Q_SLOTS:
    void theNextTestGetsTheSameSessionWithoutItsState()
    {
        if (!reusesDatabases())
            QSKIP("this run reuses no database");
        const QString pid = u"select pg_backend_pid()::text"_s;
        const QString state = u"select concat_ws(' ', current_setting('work_mem'), current_setting('application_name'),"
                              " (select count(*) from pg_locks where locktype = 'advisory'))"_s;
        QString firstPid, firstState;
        {
            WholeConsole console;
            tekil::ui::MainWindow* window = console.signIn(u"finance1"_s);
            firstPid = onTheReadSession(window, pid);
            firstState = onTheReadSession(window, state);
            onTheReadSession(window, u"select set_config('work_mem', '7MB', false) || pg_advisory_lock(1)"_s);
            QVERIFY(onTheReadSession(window, state) != firstState);
        }
        WholeConsole console;
        tekil::ui::MainWindow* window = console.signIn(u"finance1"_s);
        QCOMPARE(onTheReadSession(window, pid), firstPid);
        QCOMPARE(onTheReadSession(window, state), firstState);
    }

    void aCutFigureIsFoundWhereverItsLabelIs()
    {
        QWidget window;
        window.resize(400, 300);
        const auto addLabel = [](QWidget* parent, const QString& text, int top) {
            (new QLabel(text, parent))->setGeometry(0, top, 150, 30);
        };
        addLabel(&window, u"1,1…"_s, 0);
        addLabel(&window, u"2,2…"_s, 0); // over another label
        auto* faded = new QWidget(&window);
        faded->setGeometry(0, 40, 200, 40);
        faded->setGraphicsEffect(new QGraphicsOpacityEffect);
        addLabel(faded, u"3,3…"_s, 0);
        auto* area = new QScrollArea(&window);
        area->setGeometry(0, 100, 300, 100);
        auto* content = new QWidget;
        content->resize(200, 600);
        area->setWidget(content);
        addLabel(content, u"4,4…"_s, 500); // scrolled out of view
        window.show();
        QCOMPARE(misreadTexts(window), (QStringList{u"QLabel: 1,1… is cut"_s, u"QLabel: 2,2… is cut"_s,
                                                    u"QLabel: 3,3… is cut"_s, u"QLabel: 4,4… is cut"_s}));
    }
};

TEKIL_TEST(FixturesTest)

#include "fixtures_test.moc"
