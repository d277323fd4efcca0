// What a list shows for its current record. It navigates by signals, which ListPage passes on to the window.
#pragma once

#include <QWidget>

namespace tekil::ui {

class DetailView : public QWidget {
    Q_OBJECT
public:
    using QWidget::QWidget;

    virtual void open(const QString& /*id*/) {}
    virtual void openInWindow(const QString& /*id*/) {}
    virtual QString recordId() const { return {}; }
    virtual void refresh() {}
    virtual void tick() {} // once a second

Q_SIGNALS:
    void changed(); // it shows another record, or new facts
    void closeRequested();
    void recordWanted(const QString& pageId, const QString& recordId);
    void listWanted(const QString& pageId, const QString& filter);
    void windowOpened(QWidget* window);
};

// Another record starts at its top.
void scrollToTop(QWidget* view);

} // namespace tekil::ui
