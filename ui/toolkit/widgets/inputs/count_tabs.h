// The tabs of an inspector: a word each, and after it how many there are.
#pragma once

#include <QTabBar>

namespace tekil::ui {

class CountTabs : public QTabBar {
    Q_OBJECT
public:
    explicit CountTabs(QWidget* parent = nullptr);
    int add(const QString& word, int count = -1); // -1: no count
    void setCount(int tab, int count);
    void setShown(int tab, bool isShown);
    void standAsTitle(); // in a page's title row: as high as a button, and without the line below
    bool isTitle() const { return m_isTitle; }

protected:
    void paintEvent(QPaintEvent* event) override;
    QSize tabSizeHint(int tab) const override;
    QSize minimumTabSizeHint(int tab) const override;

private:
    using QTabBar::setTabVisible; // use setShown

    int count(int tab) const;
    int leftOf(int tab) const;
    QFont tabFont(bool isChosen) const;

    bool m_isTitle = false;
};

} // namespace tekil::ui
