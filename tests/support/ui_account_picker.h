// Operates an AccountPicker with the keyboard.
#pragma once

#include "ui/records/days/account_picker.h"

#include <QAbstractItemView>
#include <QCompleter>
#include <QTest>

namespace tekil::test {

// Types a search, and returns the rows that the picker then offers.
inline QStringList offeredAccounts(ui::AccountPicker* picker, const QString& typed)
{
    QAbstractItemView* list = picker->choices()->popup();
    list->hide();
    picker->setFocus();
    picker->selectAll();
    QTest::keyClicks(picker, typed);
    QStringList labels;
    if (QTest::qWaitFor([list] { return list->isVisible(); }, 30'000))
        for (int row = 0; row < list->model()->rowCount(); ++row)
            labels << list->model()->index(row, 0).data().toString();
    return labels;
}

// Selects the first offered row that contains `part`.
inline void pickAccount(ui::AccountPicker* picker, const QString& typed, const QString& part)
{
    const QStringList labels = offeredAccounts(picker, typed);
    const qsizetype row = labels.indexOf(labels.filter(part).value(0));
    QVERIFY2(row >= 0, qPrintable(labels.join(u'\n')));
    QAbstractItemView* list = picker->choices()->popup();
    list->setCurrentIndex(list->model()->index(static_cast<int>(row), 0));
    QTest::keyClick(list, Qt::Key_Return);
    QVERIFY(!picker->account().isEmpty());
}

} // namespace tekil::test
