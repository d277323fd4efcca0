// Saves an export as an operator does, and reads the file.
#pragma once

#include "tests/support/test_main.h"
#include "tests/support/ui_console.h"
#include "ui/toolkit/exports/task_dialog.h"

#include <QFileDialog>
#include <QTemporaryDir>

namespace tekil::test {

// Completes the open save dialog, and returns the dialog of the task that it starts.
inline ui::TaskDialog* saveAs(const QString& path, int type = 0)
{
    auto* chooser = openDialog<QFileDialog>();
    if (!chooser)
        qFatal("no save dialog opened");
    chooser->selectNameFilter(chooser->nameFilters().at(type));
    chooser->findChild<QLineEdit*>(QStringLiteral("fileNameEdit"))->setText(path);
    static_cast<QDialog*>(chooser)->accept();
    return openDialog<ui::TaskDialog>();
}

// Waits for the task, closes its dialog and returns the dialog's texts.
inline QString resultOf(ui::TaskDialog* dialog)
{
    if (!dialog || !QTest::qWaitFor([dialog] { return !dialog->isRunning(); }, 4 * kWait))
        return QStringLiteral("the task did not end");
    const QString texts = textsUnder(dialog);
    dialog->close();
    return texts;
}

// Without the byte order mark.
inline QStringList linesOf(const QString& path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll().mid(3)).split(QStringLiteral("\r\n"))
                                          : QStringList();
}

} // namespace tekil::test
