// A profile's text with its lines numbered, so that what the engine says of line 4 can be found.
#pragma once

#include <QPlainTextEdit>

namespace tekil::ui::reconciliation {

class ProfileText : public QPlainTextEdit {
    Q_OBJECT
public:
    explicit ProfileText(QWidget* parent = nullptr);
    void markLine(int line); // from 1; 0: none

protected:
    void resizeEvent(QResizeEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    class Gutter;
    void paintGutter(QPaintEvent* event);
    int gutterWidth() const;
    void arrange();

    QWidget* m_gutter;
    int m_marked = 0;
};

} // namespace tekil::ui::reconciliation
