// A page's saved views: a filter, an order and the columns, under a name. Kept in the settings of this computer, a list
// for each person.
#pragma once

#include "ui/toolkit/db/filter_syntax.h"
#include "ui/toolkit/widgets/inputs/controls.h"

#include <QStringList>

#include <functional>

class QLineEdit;
class QMenu;

namespace tekil::ui {

class RecordTable;

struct SavedView {
    QString name, filter, sortColumn;
    Qt::SortOrder order = Qt::DescendingOrder;
    QStringList columns; // shown ones, in no order
    friend bool operator==(const SavedView&, const SavedView&) = default;
};

QVector<SavedView> savedViews(const QString& page, const QString& person);
void saveView(const QString& page, const QString& person, const SavedView& view); // one of the same name is replaced
void removeView(const QString& page, const QString& person, const QString& name);

// What a list was narrowed to when it was last seen: the next sign-in of the same person begins with it.
QString keptFilter(const QString& page, const QString& person);
void keepFilter(const QString& page, const QString& person, const QString& filter);

// "Views": choose one, save what is shown under a name, remove one. All by keyboard.
class ViewsButton : public Button {
    Q_OBJECT
public:
    // `shown` says what the page shows now; its name is ignored.
    ViewsButton(const QString& page, const QString& person, std::function<SavedView()> shown,
                QWidget* parent = nullptr);
    QMenu* viewsMenu() const { return m_menu; }
    QLineEdit* nameField() const { return m_name; } // null until the menu was opened
    void setPresets(const QVector<PresetView>& presets) { m_presets = presets; } // the views that everybody has
    void setChosen(const QString& name); // the view that is shown; empty: none
    QSize minimumSizeHint() const override; // a narrow list shortens the name

Q_SIGNALS:
    void chosen(const tekil::ui::SavedView& view);

private:
    void fill();

    QString m_page, m_person, m_chosen;
    std::function<SavedView()> m_shown;
    QVector<PresetView> m_presets;
    QMenu* m_menu;
    QLineEdit* m_name = nullptr;
};

// Hides what the view does not show, and shows what it does.
void applyColumns(RecordTable& table, const SavedView& view);

} // namespace tekil::ui
