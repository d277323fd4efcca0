// The meaning of each status, type, direction and currency value, and of title and total rows.
#pragma once

#include "ui/pages/books/reconciliation/mapping/choice_box.h"
#include "ui/pages/books/reconciliation/mapping/mapping.h"

#include <QScrollArea>

class QGridLayout;

namespace tekil::ui::reconciliation {

class ValuesPanel : public QScrollArea {
    Q_OBJECT
public:
    // Edits `mapping`, which outlives the panel.
    explicit ValuesPanel(Mapping& mapping, QWidget* parent = nullptr);
    void rebuild(); // after the columns or their roles changed
    ChoiceBox* field(const QString& text) const; // of a value or a row
    ChoiceBox* firstUndecided() const;

Q_SIGNALS:
    void changed();

private:
    void addHeading(const QString& text);
    void addRow(const QString& text, qint64 count, const QVector<Choice>& choices, const QString& word,
                const std::function<void(const QString&)>& store);
    void addColumn(int index);
    void addRows(const QString& heading, QVector<MappedRow> Mapping::* rows, const QVector<Choice>& choices);

    Mapping& m_mapping;
    QGridLayout* m_rows = nullptr;
    QVector<ChoiceBox*> m_fields;
};

} // namespace tekil::ui::reconciliation
