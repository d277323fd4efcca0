// What the console's tests do with widgets.
#pragma once

#include "tests/support/cluster.h"
#include "ui/shell/main_window.h"

#include <QApplication>
#include <QComboBox>
#include <QLineEdit>
#include <QPointer>
#include <QTest>

#include <memory>

namespace tekil::test {

inline constexpr int kWait = 30'000;

// Waits until no window has a read or an action under way: before a look at the result, or a check that there is none.
void settle();
void typeInto(QLineEdit* field, const QString& text); // replaces its text and presses Enter
void pick(QComboBox* box, const QString& code); // waits for the item
QString conninfoOf(const TestDatabase& database);

// All words of the labels under a widget, a line each.
QString textsUnder(const QWidget* widget);
// The open dialog of a type, waiting for it.
template <class Dialog>
Dialog* openDialog()
{
    for (int i = 0; i < 1'200; ++i) {
        for (QWidget* window : QApplication::topLevelWidgets())
            if (auto* dialog = qobject_cast<Dialog*>(window); dialog && dialog->isVisible())
                return dialog;
        QTest::qWait(25);
    }
    return nullptr;
}

// What `look` finds wrong and goes on finding: a layout or an answer takes its moment, on a busy machine a long one.
template <class Look>
QStringList lastingFaults(Look look)
{
    QStringList found = look();
    for (int i = 0; i < 100 && !found.isEmpty(); ++i) {
        QTest::qWait(50);
        found = look();
    }
    return found;
}

} // namespace tekil::test
