// A seeded random walk over the real console and the running demo must neither crash nor stop the engine, and what it
// shows must fit a small screen.
#include "tests/support/test_main.h"
#include "tests/support/ui_desk.h"
#include "tests/ui/walk/confined_demo.h"
#include "tests/ui/walk/input.h"
#include "tests/ui/walk/layout.h"
#include "tests/ui/walk/walker.h"
#include "ui/pages/all_pages.h"
#include "ui/shell/appearance.h"

#include <QFileDialog>
#include <QLabel>

#include <malloc.h>

using namespace tekil;
using namespace tekil::test;
using namespace tekil::test::walk;
using namespace Qt::Literals::StringLiterals;

// Qt is not instrumented, so its use of a deleted widget shows only if freed memory is overwritten.
// NOLINTNEXTLINE(bugprone-reserved-identifier,readability-identifier-naming)
extern "C" const char* __asan_default_options()
{
    return "max_free_fill_size=1024:handle_abort=1";
}

class RandomWalkTest : public QObject {
    Q_OBJECT

    static constexpr int kDefaultSteps = 1'000, kMostExtraSteps = 10'000, kLeastDialogs = 4;

    static int setting(const char* name, int fallback)
    {
        bool isNumber = true;
        const int value = qEnvironmentVariableIsSet(name) ? qEnvironmentVariableIntValue(name, &isNumber) : fallback;
        if (!isNumber)
            qFatal("%s must be a whole number", name);
        return value;
    }

    static QStringList gapsIn(const Coverage& coverage)
    {
        QStringList gaps = (coverage.pagesOffered - coverage.pagesShown).values();
        if (coverage.pagesOffered.size() < ui::allPages().size())
            gaps << u"pages of other roles"_s;
        if (coverage.roles.size() < 3)
            gaps << u"roles"_s;
        if (coverage.dialogs.size() < kLeastDialogs)
            gaps << u"dialogs"_s;
        for (const QString& kind : u"click,type,key,shortcut,tab,select row,menu item,complete form"_s.split(u','))
            if (!coverage.steps.contains(kind))
                gaps << kind;
        for (const QString& kind : u"language,theme,time zone,size,operator"_s.split(u','))
            if (!coverage.duringQueries.contains(kind))
                gaps << kind + u" during queries"_s;
        return gaps;
    }

private Q_SLOTS:
    void initTestCase()
    {
        mallopt(M_PERTURB, 0x55); // overwrites freed memory in builds without ASan
        qputenv("TZ", "Europe/Istanbul"); // local time must differ from UTC
        // The offscreen platform warns about each popup, which would use up QTest's limit of messages.
        static const QtMessageHandler next = qInstallMessageHandler(
            [](QtMsgType type, const QMessageLogContext& context, const QString& text) {
                if (!text.startsWith(u"This plugin does not support"))
                    next(type, context, text);
            });
    }

    void theLayoutCheckCoversDialogsExceptTheFileChooser()
    {
        QWidget window;
        QDialog dialog(&window);
        QFileDialog chooser(&window);
        chooser.setOption(QFileDialog::DontUseNativeDialog);
        const QLabel amount(u"1,20…"_s, &dialog), fileSize(u"207…tes"_s, &chooser);
        window.show();
        dialog.show();
        chooser.show();
        QCOMPARE(labelFaults(&window), QStringList{u"QLabel: 1,20… is cut"_s});
    }

    void theConsoleSurvives()
    {
        const int seed = setting("TEKIL_WALK_SEED", 1), steps = setting("TEKIL_WALK_STEPS", kDefaultSteps);
        const ConfinedDemo demo;
        ui::applyAppearance(ui::Language::English);
        ui::Desk desk({demo.place(), {}, {}, ui::makeKeyHistory}, demo.engine(), ui::allPages());
        Walker walker(desk, demo.files(), seed);
        const Coverage& coverage = walker.coverage();
        walker.checkEveryPage();
        while (walker.stepCount() < steps)
            walker.step();
        // What a step reaches depends on timing, so the walk continues until it has reached everything.
        while (!gapsIn(coverage).isEmpty() && walker.stepCount() < steps + kMostExtraSteps)
            walker.step();
        qInfo() << coverage.steps << coverage.roles << coverage.dialogs;

        const ui::EngineStatus::Phase phase = demo.engine()->status().phase;
        desk.end();
        QTRY_COMPARE_WITH_TIMEOUT(demo.engine()->status().phase, ui::EngineStatus::Phase::Stopped, 4 * kWait);
        QApplication::closeAllWindows();
        runEvents();
        QCOMPARE(phase, ui::EngineStatus::Phase::Running);
        QCOMPARE(gapsIn(coverage).join(u", "_s), QString());
        for (const QString& fault : walker.layoutFaults())
            qWarning().noquote() << fault;
        QCOMPARE(walker.layoutFaults().size(), 0);
    }
};

TEKIL_TEST(RandomWalkTest)
#include "random_walk_test.moc"
