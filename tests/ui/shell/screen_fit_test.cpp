// A window's frame stays on its screen.
#include "tests/support/test_main.h"
#include "ui/shell/screen_fit.h"

#include <QScreen>
#include <QTest>
#include <QWidget>

using namespace tekil::ui;

class ScreenFitTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theTitleBarAndBordersCount()
    {
        const QMargins frame(1, 24, 1, 5);
        const QRect desktop(0, 0, 1440, 900);
        QCOMPARE(fittedToScreen({1, 24, 1440, 900}, frame, desktop, {1024, 640}), QRect(1, 24, 1438, 871));
        QCOMPARE(fittedToScreen({100, 100, 1100, 700}, frame, desktop, {1024, 640}), QRect(100, 100, 1100, 700));
        QCOMPARE(fittedToScreen({500, 300, 1100, 700}, frame, desktop, {1024, 640}), QRect(339, 195, 1100, 700));
        QCOMPARE(fittedToScreen({1, 24, 1440, 900}, frame, {0, 0, 1024, 600}, {1024, 640}), QRect(1, 24, 1024, 640));
    }

    void aShownWindowEndsUpInsideItsScreen()
    {
        QWidget window;
        window.resize(5'000, 5'000);
        window.show();
        fitToScreen(&window);
        QTRY_VERIFY(window.screen()->availableGeometry().contains(window.frameGeometry()));
    }
};

TEKIL_TEST(ScreenFitTest)

#include "screen_fit_test.moc"
