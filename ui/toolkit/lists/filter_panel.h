// The point-and-click controls of a typed filter. Each edits one term, and leaves the others as they were typed.
#pragma once

#include "ui/toolkit/db/filter_syntax.h"

#include <QWidget>

class QComboBox;
class QGridLayout;
class QLineEdit;

namespace tekil::ui {

class ChoiceBox;
class Session;

// Edits the term that begins with `field` and one of `signs`.
struct FilterControl {
    FilterField field;
    QString label;
    QStringList signs = {QStringLiteral(":")};
};

QVector<FilterControl> controlsOf(const FilterSyntax& syntax);

class FilterPanel : public QWidget {
    Q_OBJECT
public:
    FilterPanel(Session* session, const QVector<FilterControl>& controls);

    void setText(const QString& text); // of a valid filter, as the operator would type it
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void edited(const QString& text);

protected:
    void resizeEvent(QResizeEvent* event) override;
    void showEvent(QShowEvent* event) override;

private:
    struct Editor {
        FilterControl control;
        QComboBox* sign = nullptr; // if there are several
        ChoiceBox* box = nullptr;
        QLineEdit *first = nullptr, *last = nullptr; // `last` ends a period
    };

    void addEditor(const FilterControl& control);
    void addCell(const QString& label, QWidget* input, QWidget* before = nullptr);
    void arrange(int columns);
    void apply(const Editor& editor);

    Session* m_session;
    QGridLayout* m_grid;
    QVector<Editor> m_editors;
    QWidgetList m_cells;
    QStringList m_terms;
    int m_columns = 0;
};

} // namespace tekil::ui
