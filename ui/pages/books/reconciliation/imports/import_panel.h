// The tab "Import": a file on its way from this computer, what it would do, and what it has done.
#pragma once

#include "ui/pages/books/reconciliation/imports/import_job.h"
#include "ui/pages/books/reconciliation/imports/preview_model.h"
#include "ui/toolkit/db/file_sender.h"
#include "ui/toolkit/lists/page_header.h"
#include "ui/toolkit/lists/scope_chips.h"
#include "ui/toolkit/page/desk_page.h"
#include "ui/toolkit/widgets/panels/message_band.h"

#include <QTimer>

class QComboBox;
class QProgressBar;

namespace tekil::ui {
class ActionBar;
class Button;
class Label;
class RecordTable;
} // namespace tekil::ui

namespace tekil::ui::reconciliation {

class PreviewPane;

class ImportPanel : public DeskPage {
    Q_OBJECT
public:
    explicit ImportPanel(Session* session, QWidget* parent = nullptr);
    ~ImportPanel() override;

    enum class Stage : std::uint8_t {
        Idle,
        Sending, // from this computer
        Looking, // an engine reads it
        Looked,  // it can be imported, or read in another way
        Importing,
        Ended, // imported, known already, or not to be taken
    };
    Stage stage() const { return m_stage; }

    bool hasTab() const override { return m_stage != Stage::Idle; }
    bool takesFiles() const override { return true; }
    FileOffer offerFor(const QStringList& paths) const override;
    void takeFiles(const QStringList& paths) override; // one after the other
    void chooseFiles() override;

    QWidget* inspector() override;
    QStringList statusParts() const override;
    void focusContent() override;
    QString id() const override { return QStringLiteral("import"); }
    QString word() const override { return tr("Import"); }
    void refreshNow() override {}

    MessageBand* band() const { return m_band; }
    ActionBar* acts() const { return m_acts; }
    QComboBox* providerField() const { return m_provider; }
    QComboBox* sheetField() const { return m_sheet; }
    RecordTable* table() const { return m_table; }
    ScopeChips* parts() const { return m_parts; }
    const FileReport& report() const { return m_report; }
    QString phaseText() const;
    std::optional<PageJob> job() const override;
    void stopJob() override; // what is sent, looked at or imported

private:
    void build();
    void makeTable();
    void next();
    void resume(); // the operator's last import, perhaps from another window
    void setStage(Stage stage);
    void onProgress(const FileProgress& progress);
    void onSent(const FileEnd& end);
    void start(bool isImport);
    void follow(const QString& jobId);
    void poll();
    void onJob(const ImportJob& job);
    void onPreview(const ImportJob& job);
    void onImport(const ImportJob& job);
    void tell(MessageBand::Kind kind, const QString& sentence, const QString& whatToDo);
    void readChoices();
    void showChoices(const ImportJob& job);
    bool isSound() const;
    bool isTable() const;
    QComboBox* missingChoice() const;
    void mapColumns();
    void showHead();
    void showRows();
    void showActs();
    void act(const QString& id);
    void leave();

    Session* m_session;
    PageHeader m_header;
    Stage m_stage = Stage::Idle;
    QStringList m_waiting; // files that come after this one
    QString m_name, m_uploadId;
    ImportJob m_job;
    Reading m_reading; // of the last preview, so that the import reads the file the same way
    FileReport m_report;
    std::int64_t m_fileId = 0; // that it is, or was before
    quint64 m_request = 0;
    QTimer m_poll;
    Label *m_title, *m_phase, *m_raw;
    QProgressBar* m_progress;
    QWidget *m_progressRow, *m_choices, *m_tablePlace;
    QComboBox *m_provider, *m_profile, *m_sheet;
    QComboBox* m_lastChoice = nullptr; // hidden while the file is read again, then focused
    Label *m_providerLabel, *m_profileLabel, *m_sheetLabel;
    Button* m_again;
    MessageBand* m_band;
    Button* m_map; // beside the reason for a refusal
    ScopeChips* m_parts;
    PreviewModel* m_model = nullptr;
    RecordTable* m_table = nullptr;
    ActionBar* m_acts;
    PreviewPane* m_pane;
};

} // namespace tekil::ui::reconciliation
