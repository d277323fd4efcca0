// Maps the columns of an uploaded table and saves the result as a profile. The engine surveys the file and previews
// each change with its real reader.
#pragma once

#include "ui/pages/books/reconciliation/imports/import_job.h"
#include "ui/pages/books/reconciliation/mapping/mapping_rules.h"
#include "ui/toolkit/texts/act_words.h"
#include "ui/toolkit/widgets/inputs/form_dialog.h"

#include <QTimer>

class QLineEdit;

namespace tekil::ui::reconciliation {

class FormatsPanel;
class JobRunner;
class MappingGrid;
class ValuesPanel;

class MappingDialog : public FormDialog {
    Q_OBJECT
public:
    struct Upload {
        QString id, fileName;
        QString sheet, profile; // to start from; empty: detected
    };
    MappingDialog(Session* session, Upload upload, QWidget* over);

    MappingGrid* grid() const { return m_grid; }
    FormatsPanel* formats() const { return m_formats; }
    ValuesPanel* values() const { return m_values; }
    QLineEdit* nameField() const { return m_name; }
    FormRow* nameRow() const { return m_nameRow; }
    bool isReadable() const { return m_stage == Stage::Readable; }

    void done(int result) override;

Q_SIGNALS:
    void saved(const QString& profile, const QString& sheet);

protected:
    void showEvent(QShowEvent* event) override;
    bool focusNextPrevChild(bool next) override;

private:
    enum class Stage : std::uint8_t { Surveying, Incomplete, Previewing, Unreadable, Readable, Saving };

    void build();
    void survey(const QString& sheet, int headerRow);
    void onSurvey(const ImportJob& job);
    void onRoleChosen(int column, const QString& role);
    void onChanged();
    void preview();
    void onFinished(const ImportJob& job);
    void setStage(Stage stage, const ActMessage& message);
    void showNameNote();
    void focusFirstGap();
    void save();
    void onSaved(const ActState& state);

    Session* m_session;
    const Upload m_upload;
    Mapping m_mapping;
    Stage m_stage = Stage::Surveying;
    ActMessage m_summary; // of the last preview
    JobRunner* m_jobs;
    MappingGrid* m_grid;
    FormatsPanel* m_formats;
    ValuesPanel* m_values;
    QLineEdit* m_name;
    FormRow* m_nameRow;
    Button* m_retry;
    QTimer m_pause;
};

} // namespace tekil::ui::reconciliation
