// The navigation rail: icon, word and badge; folded it is 56 px wide. The chosen item runs into the page.
#pragma once

#include "ui/toolkit/widgets/inputs/controls.h"
#include "ui/toolkit/widgets/theme/icons.h"

#include <QVector>
#include <QWidget>

namespace tekil::ui {

class Rail : public QWidget {
    Q_OBJECT
public:
    struct Item {
        QString id;
        QString word;
        Icon icon = Icon::None;
        BadgeKind badgeKind = BadgeKind::Outlined;
        bool startsGroup = false; // a hairline stands before it
        bool isUnderMore = false; // shown while "More" is open, or while it is chosen; such items come last
    };

    explicit Rail(QWidget* parent = nullptr);
    void setItems(const QVector<Item>& items);
    void setChosen(const QString& id);         // emits nothing
    QString chosen() const { return m_chosen; }
    void setBadge(const QString& id, int count); // 0: none
    int badge(const QString& id) const { return m_badges.value(id); }
    void setFolded(bool folded);
    bool isFolded() const { return m_folded; }
    QAbstractButton* button(const QString& id) const; // "more" opens and closes the items below it
    QSize sizeHint() const override;

Q_SIGNALS:
    void activated(const QString& id);

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    void arrange();

    QVector<Item> m_items;
    QVector<QAbstractButton*> m_buttons;
    QHash<QString, int> m_badges;
    QString m_chosen;
    bool m_folded = false, m_showsMore = false;
};

} // namespace tekil::ui
