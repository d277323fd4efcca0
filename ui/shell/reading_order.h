// In it Tab goes as people read, also to what was built after the rest.
#pragma once

#include <QWidget>

namespace tekil::ui {

// Moves the focus to the next or previous field of `frame`. False: it has none.
bool focusInReadingOrder(QWidget* frame, bool next);

class ReadingFrame : public QWidget {
    Q_OBJECT
public:
    using QWidget::QWidget;

protected:
    bool focusNextPrevChild(bool next) override;
};

} // namespace tekil::ui
