#include "ui/toolkit/lists/choice_box.h"

#include "sql_console.h"
#include "ui/toolkit/db/list_query.h"

#include <QSet>

namespace tekil::ui {

ChoiceBox::ChoiceBox(QWidget* parent) : QComboBox(parent)
{
    setSizeAdjustPolicy(AdjustToMinimumContentsLengthWithIcon);
    setMinimumContentsLength(6);
    setMaxVisibleItems(16);
    addItem(tr("All"), QString());
}

Query ChoiceBox::namesQuery()
{
    return statement(sql::console::session::filterChoices);
}

void ChoiceBox::addNames(const Rows& names, const QString& field)
{
    QSet<QString> listed;
    for (int i = 0; i < count(); ++i)
        listed << itemData(i).toString();
    for (const Row& row : names) {
        if (row.text(0) != field)
            continue;
        if (row.text(1) == m_unlisted)
            m_unlisted.clear();
        if (!listed.contains(row.text(1)))
            addItem(row.text(1), row.text(1));
    }
}

void ChoiceBox::setValue(const QString& value)
{
    if (!m_unlisted.isEmpty() && m_unlisted != value)
        removeItem(findData(std::exchange(m_unlisted, {})));
    if (!value.isEmpty() && findData(value) < 0) {
        addItem(value, value);
        m_unlisted = value;
    }
    setCurrentIndex(value.isEmpty() ? 0 : findData(value));
}

} // namespace tekil::ui
