// Takes random steps through the console's windows, prints each before it is taken, and counts what they reached.
#pragma once

#include "tests/ui/walk/gestures.h"
#include "tests/ui/walk/paint_gate.h"
#include "ui/shell/desk.h"

#include <QDir>
#include <QElapsedTimer>

namespace tekil::test::walk {

struct Coverage {
    QMap<QString, int> steps; // by kind of gesture
    QSet<QString> duringQueries; // kinds of gesture
    QSet<QString> pagesOffered, pagesShown;
    QSet<QString> roles;
    QSet<QString> dialogs; // classes
};

QStringList demoRoles();

class Walker : public QObject {
public:
    Walker(ui::Desk& desk, const QDir& files, quint32 seed);

    void step();
    void checkEveryPage(); // signs in first if need be
    const QStringList& layoutFaults() const { return m_layoutFaults; }
    int stepCount() const { return m_steps; }
    const Coverage& coverage() const { return m_coverage; }

private:
    using Move = Gesture (Walker::*)();

    Gesture useControl();
    Gesture openPage();
    Gesture awaitResults();
    Gesture resizeWindow();
    Gesture changeLanguage();
    Gesture changeTheme();
    Gesture changeZone();
    Gesture changeOperator();

    Gesture duringQueries(Gesture gesture);
    void take(const Gesture& gesture);
    void watchForNestedLoop();
    void observe();
    QList<ui::MainWindow*> mainWindows() const;
    ui::MainWindow* mainWindow() const { return mainWindows().back(); }
    QWidget* frontWindow();
    Target preferUnused(const QList<Target>& targets);

    ui::Desk& m_desk;
    const QDir m_files;
    const quint32 m_seed;
    Dice m_plan; // the order of moves, which does not depend on what the windows show
    Dice m_dice; // seeded again for each step
    QList<Move> m_moves;
    QStringList m_roles, m_pages, m_layoutFaults;
    QList<QPointer<QWidget>> m_windows; // the visible ones, oldest first
    QHash<std::size_t, int> m_uses; // by target
    Coverage m_coverage;
    PaintGate m_paintGate;
    QElapsedTimer m_clock;
    int m_steps = 0, m_loopLevel = 0;
};

} // namespace tekil::test::walk
