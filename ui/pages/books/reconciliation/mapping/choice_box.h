// A combo box of profile words under translated labels. It shows "Choose…" until one is chosen.
#pragma once

#include <QComboBox>

namespace tekil::ui::reconciliation {

struct Choice {
    QString word, label; // no word: a separator
};

class ChoiceBox : public QComboBox {
    Q_OBJECT
public:
    explicit ChoiceBox(const QVector<Choice>& choices = {}, QWidget* parent = nullptr);
    void setChoices(const QVector<Choice>& choices);
    QString word() const { return currentData().toString(); }
    void setWord(const QString& word); // emits nothing
    void choose(const QString& word); // as the user would
    void setProblem(const QString& message); // empty: none

Q_SIGNALS:
    void chosen(const QString& word);
    void focused();

protected:
    void wheelEvent(QWheelEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void showPopup() override;
};

} // namespace tekil::ui::reconciliation
