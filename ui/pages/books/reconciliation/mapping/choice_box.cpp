#include "ui/pages/books/reconciliation/mapping/choice_box.h"

#include "ui/toolkit/widgets/theme/tekil_style.h"
#include "ui/toolkit/widgets/theme/theme.h"

#include <QAbstractItemView>
#include <QWheelEvent>

namespace tekil::ui::reconciliation {

ChoiceBox::ChoiceBox(const QVector<Choice>& choices, QWidget* parent) : QComboBox(parent)
{
    setPlaceholderText(tr("Choose…"));
    setFocusPolicy(Qt::StrongFocus);
    setSizeAdjustPolicy(AdjustToMinimumContentsLengthWithIcon);
    setMinimumContentsLength(8);
    setMaxVisibleItems(20);
    setFixedHeight(px(28));
    setChoices(choices);
    connect(this, &QComboBox::activated, this, [this] { Q_EMIT chosen(word()); });
}

void ChoiceBox::setChoices(const QVector<Choice>& choices)
{
    clear();
    for (const Choice& choice : choices) {
        if (choice.word.isEmpty())
            insertSeparator(count());
        else
            addItem(choice.label, choice.word);
    }
    setCurrentIndex(-1);
}

void ChoiceBox::setWord(const QString& word)
{
    setCurrentIndex(word.isEmpty() ? -1 : findData(word));
}

void ChoiceBox::choose(const QString& word)
{
    setWord(word);
    Q_EMIT chosen(this->word());
}

void ChoiceBox::setProblem(const QString& message)
{
    setProperty(kFieldError, !message.isEmpty());
    setAccessibleDescription(message);
    update();
}

// Scrolling the form must not change a choice on the way.
void ChoiceBox::wheelEvent(QWheelEvent* event)
{
    event->ignore();
}

void ChoiceBox::focusInEvent(QFocusEvent* event)
{
    QComboBox::focusInEvent(event);
    Q_EMIT focused();
}

void ChoiceBox::showPopup()
{
    view()->setMinimumWidth(view()->sizeHintForColumn(0) + px(24));
    QComboBox::showPopup();
}

} // namespace tekil::ui::reconciliation
