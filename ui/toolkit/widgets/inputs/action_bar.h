// The acts at the foot of a page or an inspector. What may not be done now stays visible, with the reason in words.
#pragma once

#include "ui/toolkit/widgets/inputs/controls.h"

#include <QVector>
#include <QWidget>

#include <optional>

namespace tekil::ui {

class ActionBar : public QWidget {
    Q_OBJECT
public:
    explicit ActionBar(QWidget* parent = nullptr);

    // `id` names the act in triggered(). Acts wrap onto further lines where the bar is narrow.
    Button* add(const QString& id, const QString& text, const QString& key = {}, bool startsLine = false);
    void setAllowed(const QString& id, bool allowed);
    void setOffered(const QString& id, bool offered); // false: it makes no sense for what is shown, and is not there
    void setReason(const QString& reason); // after a lock, under the acts; empty for none
    void setSelectionText(const QString& text); // "3 selected  14,120.00 TRY", before the acts
    Button* button(const QString& id) const;
    bool isOffered(const QString& id) const;
    void setObstacle(const QString& id, const QString& reason); // allowed if the reason is empty

    // One row: only `shown` are buttons, in that order, and the first is the primary one. The other offered actions,
    // and then the widget's own QActions, are in the menu "more". Call it after the offers and obstacles are set.
    void fold(const QStringList& shown, bool hasPrimary = true);
    void setMembers(const QString& id, const QStringList& members); // that button opens a menu of these actions
    QString primary() const; // empty if there is none
    void closeMenus(); // before the bar is used for another record

    bool hasHeightForWidth() const override { return true; }
    int heightForWidth(int width) const override;
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void triggered(const QString& id);

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    struct Act {
        QString id;
        Button* button;
        bool startsLine;
        bool isOffered = true;
        QString obstacle = {};
        QString menu = {}; // the button whose menu has it
    };

    int arrange(int width, bool apply) const;
    Act* find(const QString& id);
    void addMenu(const QString& id);
    void fillMenu(const QString& id);
    bool isUnder(const Act& act, const QString& menu) const;

    QVector<Act> m_acts;
    std::optional<QStringList> m_shown; // if folded
    Label* m_selection;
    Label* m_reason;
};

} // namespace tekil::ui
