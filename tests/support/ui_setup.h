// Fills in setup forms, whose widgets are named after their fields.
#pragma once

#include "tests/support/ui_desk.h"

#include <QCheckBox>

namespace tekil::test {

inline void fill(QWidget* form, const QVector<std::pair<QString, QString>>& values)
{
    for (const auto& [id, value] : values) {
        auto* input = form->findChild<QWidget*>(id);
        QVERIFY2(input, qPrintable(id));
        if (auto* line = qobject_cast<QLineEdit*>(input))
            line->setText(value);
        else if (auto* flag = qobject_cast<QCheckBox*>(input))
            flag->setChecked(!value.isEmpty());
        else
            pick(qobject_cast<QComboBox*>(input), value);
    }
}

inline void click(QAbstractButton* button)
{
    QTRY_VERIFY_WITH_TIMEOUT(button->isVisible() && button->isEnabled(), kWait);
    QTest::mouseClick(button, Qt::LeftButton);
}

} // namespace tekil::test
