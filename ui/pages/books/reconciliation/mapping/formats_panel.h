// The fields that apply to a whole file: sheet, header row, report kind, formats, currency and time zone.
#pragma once

#include "ui/pages/books/reconciliation/mapping/mapping_rules.h"

#include <QWidget>

class QGridLayout;

namespace tekil::ui {
class FormRow;
} // namespace tekil::ui

namespace tekil::ui::reconciliation {

struct Choice;
class ChoiceBox;

class FormatsPanel : public QWidget {
    Q_OBJECT
public:
    // Edits `mapping`, which outlives the panel.
    explicit FormatsPanel(Mapping& mapping, QWidget* parent = nullptr);
    void showLayout(); // after a survey
    void followRoles(); // suggests again what the user has not chosen
    void showState(const QVector<MappingGap>& gaps);

    ChoiceBox* field(MappingGap::Place place) const;
    ChoiceBox* sheetField() const { return m_sheet; }

Q_SIGNALS:
    void changed();
    void layoutChosen(const QString& sheet, int headerRow); // 0: guess it

private:
    struct Field {
        ChoiceBox* box;
        FormRow* row;
        QString Mapping::* choice;
        std::optional<MappingGap::Place> place;
        bool isChosen = false; // by the user
    };
    void add(const QString& label, const QVector<Choice>& choices, QString Mapping::* choice,
             std::optional<MappingGap::Place> place);
    void suggest(MappingGap::Place place, const QStringList& fitting);

    Mapping& m_mapping;
    QGridLayout* m_grid;
    ChoiceBox *m_sheet, *m_header;
    FormRow* m_headerRow;
    QVector<Field> m_fields;
};

} // namespace tekil::ui::reconciliation
