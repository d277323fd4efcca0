// A file's first rows, with a role chooser above each column.
#pragma once

#include "ui/pages/books/reconciliation/mapping/mapping_rules.h"

#include <QWidget>

class QTableView;

namespace tekil::ui::reconciliation {

class ChoiceBox;
class GridModel;

class MappingGrid : public QWidget {
    Q_OBJECT
public:
    explicit MappingGrid(QWidget* parent = nullptr);
    void setMapping(const Mapping& mapping);
    void showState(const Mapping& mapping, const QVector<MappingGap>& gaps);
    ChoiceBox* roleField(int column) const { return m_roles.value(column); }
    QTableView* table() const { return m_table; }

Q_SIGNALS:
    void roleChosen(int column, const QString& role);

private:
    void placeRoles();
    void reveal(int column);

    GridModel* m_model;
    QWidget* m_strip;
    QTableView* m_table;
    QVector<ChoiceBox*> m_roles;
};

} // namespace tekil::ui::reconciliation
