#include "tests/support/ui_desk.h"

#include <QLabel>

namespace tekil::test {

void settle()
{
    const QWidgetList widgets = QApplication::topLevelWidgets(); // visits every widget, so only once
    const QList<QPointer<QWidget>> windows(widgets.begin(), widgets.end());
    const auto isIdle = [](QWidget* widget) {
        const auto* window = qobject_cast<ui::MainWindow*>(widget);
        return !window || !window->session() || window->session()->isIdle();
    };
    int idleTurns = 0; // an answer may start the next read from a queued call
    QVERIFY(QTest::qWaitFor(
        [&] {
            idleTurns = std::ranges::all_of(windows, isIdle) ? idleTurns + 1 : 0;
            return idleTurns > 3;
        },
        kWait));
}

void typeInto(QLineEdit* field, const QString& text)
{
    field->setFocus();
    field->clear();
    QTest::keyClicks(field, text);
    QTest::keyClick(field, Qt::Key_Return);
}

void pick(QComboBox* box, const QString& code)
{
    QTRY_VERIFY_WITH_TIMEOUT(box->findData(code) >= 0, kWait);
    box->setCurrentIndex(box->findData(code));
}

QString conninfoOf(const TestDatabase& database)
{
    return QString::fromStdString(database.dsn("nobody"));
}

QString textsUnder(const QWidget* widget)
{
    QStringList all;
    for (const QLabel* label : widget->findChildren<QLabel*>())
        if (label->isVisibleTo(widget))
            all << label->text();
    return all.join(u'\n');
}

} // namespace tekil::test
