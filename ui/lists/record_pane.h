// What inspectors have in common: a notice while there is nothing to show, else the record.
#pragma once

#include "ui/lists/detail_view.h"
#include "ui/widgets/inputs/controls.h"

#include <QWidget>

class QScrollArea;
class QVBoxLayout;

namespace tekil::ui {

class RecordPane : public DetailView {
    Q_OBJECT
public:
    explicit RecordPane(QWidget* parent = nullptr);
    // Scrolls up and down, in the pane's own colours.
    static QScrollArea* scrolled(QWidget* content);

protected:
    QVBoxLayout* body() const { return m_column; }
    void showNotice(const QString& what, const QString& wayOut);
    void showBody();
    void paintEvent(QPaintEvent* event) override;

private:
    QWidget *m_body, *m_notice;
    QVBoxLayout* m_column;
    Label *m_what, *m_wayOut;
};

} // namespace tekil::ui
