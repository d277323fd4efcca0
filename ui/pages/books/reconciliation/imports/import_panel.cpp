// Nothing of a file is decided here: an engine reads it, and says what it would do by the same code that does it.
#include "ui/pages/books/reconciliation/imports/import_panel.h"

#include "sql_console.h"
#include "ui/pages/books/reconciliation/imports/preview_pane.h"
#include "ui/pages/books/reconciliation/mapping/mapping_dialog.h"
#include "ui/records/cases/case_requests.h"
#include "ui/records/files/file_words.h"
#include "ui/records/files/stored_reason.h"
#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/lists/scope_chips.h"
#include "ui/toolkit/texts/act_words.h"
#include "ui/toolkit/widgets/inputs/action_bar.h"
#include "ui/toolkit/widgets/panels/message_band.h"
#include "ui/toolkit/widgets/tables/record_table.h"
#include "ui/toolkit/widgets/tables/record_view.h"
#include "ui/toolkit/widgets/text/format.h"
#include "ui/toolkit/widgets/text/role_words.h"
#include "ui/toolkit/widgets/theme/tekil_style.h"

#include <QBoxLayout>
#include <QComboBox>
#include <QProgressBar>

#include <QFileDialog>
#include <QFileInfo>
#include <utility>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kPollMs = 400;
const QString kLines = u"lines"_s, kRejects = u"rejects"_s;

QString megabytes(qint64 bytes)
{
    return formatter().amount(bytes * 10 / (1024 * 1024), 1) + u" MiB"_s;
}

} // namespace

ImportPanel::ImportPanel(Session* session, QWidget* parent)
    : DeskPage(parent), m_session(session), m_header(this), m_title(new Label({}, Face::Block, QFont::DemiBold)),
      m_phase(new Label({}, Face::Second, QFont::Normal, Ink::Second)), m_raw(new Label({}, Face::Mono)),
      m_progress(new QProgressBar), m_progressRow(new QWidget), m_choices(new QWidget), m_tablePlace(new QWidget),
      m_provider(new QComboBox), m_profile(new QComboBox), m_sheet(new QComboBox),
      m_providerLabel(new Label(tr("Provider"), Face::Second, QFont::Normal, Ink::Second)),
      m_profileLabel(new Label(tr("Profile"), Face::Second, QFont::Normal, Ink::Second)),
      m_sheetLabel(new Label(tr("Sheet"), Face::Second, QFont::Normal, Ink::Second)),
      m_again(new Button(tr("Preview again"))), m_band(new MessageBand(MessageBand::Kind::Quiet)),
      m_map(m_band->addButton(tr("Map columns…"))), m_parts(new ScopeChips({{kLines, {}}, {kRejects, {}}})),
      m_acts(new ActionBar), m_pane(new PreviewPane)
{
    build();
    makeTable();
    connect(m_pane, &DetailView::changed, this, [this] { Q_EMIT inspectorWanted(true); });
    connect(m_pane, &DetailView::closeRequested, this, [this] { Q_EMIT inspectorWanted(false); });
    m_poll.setInterval(kPollMs);
    connect(&m_poll, &QTimer::timeout, this, &ImportPanel::poll);
    connect(&session->files(), &FileSender::progressed, this, &ImportPanel::onProgress);
    connect(&session->files(), &FileSender::ended, this, &ImportPanel::onSent);
    connect(session, &Session::stateChanged, this, &ImportPanel::showActs);
    connect(m_again, &Button::clicked, this, [this] { start(false); });
    for (QComboBox* box : {m_provider, m_profile, m_sheet})
        connect(box, &QComboBox::activated, this, [this, box] {
            m_lastChoice = box;
            start(false);
        });
    connect(m_map, &Button::clicked, this, &ImportPanel::mapColumns);
    connect(m_acts, &ActionBar::triggered, this, &ImportPanel::act);
    connect(m_parts, &ScopeChips::scopeChosen, this, [this] {
        makeTable();
        showRows();
    });
    m_sheet->setAccessibleName(tr("Sheet"));
    m_provider->setAccessibleName(tr("Provider"));
    m_profile->setAccessibleName(tr("Profile"));
    m_parts->setAccessibleName(tr("Row filter"));
    for (QComboBox* box : {m_provider, m_profile, m_sheet})
        box->addItem(tr("Auto-detect"));
    showHead();
    showRows();
    showActs();
    resume();
}

ImportPanel::~ImportPanel()
{
    delete m_table; // before its model
}

void ImportPanel::build()
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    m_header.title->setText(word());
    m_header.columns->hide();
    m_header.exportButton->hide();
    column->addWidget(m_header.widget);
    auto* head = new QVBoxLayout;
    head->setContentsMargins(px(16), px(12), px(16), px(12));
    head->setSpacing(px(8));
    m_title->setElided(true);
    head->addWidget(m_title);
    auto* progress = new QVBoxLayout(m_progressRow);
    progress->setContentsMargins(0, 0, 0, 0);
    progress->setSpacing(px(4));
    progress->addWidget(m_phase);
    m_progress->setTextVisible(false);
    progress->addWidget(m_progress);
    head->addWidget(m_progressRow);
    auto* choices = new QHBoxLayout(m_choices);
    choices->setContentsMargins(0, 0, 0, 0);
    choices->setSpacing(px(8));
    for (const auto& [label, field] : {std::pair(m_providerLabel, m_provider), std::pair(m_profileLabel, m_profile),
                                       std::pair(m_sheetLabel, m_sheet)}) {
        label->setBuddy(field);
        field->setMinimumWidth(px(120));
        choices->addWidget(label);
        choices->addWidget(field);
        choices->addSpacing(px(8));
    }
    choices->addWidget(m_again);
    choices->addStretch(1);
    head->addWidget(m_choices);
    column->addLayout(head);
    m_band->hide();
    column->addWidget(m_band);
    column->addWidget(m_parts);
    auto* place = new QVBoxLayout(m_tablePlace);
    place->setContentsMargins(0, 0, 0, 0);
    column->addWidget(m_tablePlace, 1);
    m_raw->setWordWrap(true);
    m_raw->setSelectable();
    m_raw->setContentsMargins(px(16), px(8), px(16), px(8));
    column->addWidget(m_raw);
    column->addStretch(0);
    m_acts->add(u"import"_s, {})->setWeight(Button::Weight::Primary);
    for (const auto& [id, label] : {std::pair(u"map"_s, m_map->text()),
                                    {u"release"_s, tr("Request approval…")},
                                    {u"file"_s, tr("Show file")},
                                    {u"stop"_s, tr("Stop")},
                                    {u"close"_s, {}}})
        m_acts->add(id, label);
    column->addWidget(m_acts);
}

// Made anew for other columns.
void ImportPanel::makeTable()
{
    delete m_table;
    delete m_model;
    const bool isRejects = m_parts->chosen() == kRejects;
    m_model = new PreviewModel(isRejects ? PreviewModel::Rows::Rejects : PreviewModel::Rows::Lines, this);
    m_model->setNow(m_session->serverNowUs());
    m_table = new RecordTable(isRejects ? tr("Rejected rows") : tr("First lines of the file"));
    m_table->setModel(m_model);
    m_table->setStateKey(isRejects ? u"preview/rejects"_s : u"preview/lines"_s);
    m_table->mainView()->setSelectionMode(QAbstractItemView::SingleSelection);
    m_table->setEmptyText(isRejects ? EmptyText{EmptyText::Kind::AllDone, tr("No rejected rows."), {}, {}}
                                    : EmptyText{EmptyText::Kind::NothingYet, tr("No lines could be read."), {}, {}});
    m_tablePlace->layout()->addWidget(m_table);
    connect(m_table, &RecordTable::currentChanged, this, [this](const QString& id) {
        const PreviewRow* row = m_model->at(id);
        m_raw->setText(row ? row->raw : QString());
        m_raw->setVisible(row && !row->raw.isEmpty());
    });
    m_raw->hide();
}

FileOffer ImportPanel::offerFor(const QStringList& paths) const
{
    const QString why = whyNot(m_session->facts().role, u"operations"_s);
    if (!why.isEmpty())
        return {false, why};
    if (std::any_of(paths.begin(), paths.end(), [](const QString& path) { return !QFileInfo(path).isFile(); }))
        return {false, tr("Folders cannot be imported. Drop files instead.")};
    return {true, tr("Drop to import %n files", nullptr, static_cast<int>(paths.size()))};
}

void ImportPanel::chooseFiles()
{
    if (!offerFor({}).isTaken)
        return;
    auto* chooser = new QFileDialog(window(), tr("Import settlement files"));
    chooser->setLabelText(QFileDialog::Accept, tr("Preview"));
    chooser->setAttribute(Qt::WA_DeleteOnClose);
    chooser->setFileMode(QFileDialog::ExistingFiles);
    connect(chooser, &QFileDialog::filesSelected, this, &ImportPanel::takeFiles);
    chooser->open();
}

void ImportPanel::takeFiles(const QStringList& paths)
{
    Q_EMIT recordWanted(id(), {});
    m_waiting += paths;
    if (m_stage == Stage::Idle || m_stage == Stage::Ended)
        next();
    else
        showHead();
}

void ImportPanel::next()
{
    m_poll.stop();
    m_band->hide();
    m_pane->clear();
    m_report = {};
    m_job = {};
    m_uploadId.clear();
    m_fileId = 0;
    if (m_waiting.isEmpty()) {
        m_name.clear();
        return setStage(Stage::Idle);
    }
    const QString path = m_waiting.takeFirst();
    m_name = path.section(u'/', -1);
    readChoices();
    m_provider->setCurrentIndex(0);
    m_profile->setCurrentIndex(0);
    m_sheet->setCurrentIndex(0);
    m_session->files().send(path);
    onProgress({});
    setStage(Stage::Sending);
}

void ImportPanel::resume()
{
    if (m_stage != Stage::Idle || !whyNot(m_session->facts().role, u"operations"_s).isEmpty())
        return;
    m_session->ask(Lane::Inspector, {lastJobQuery()}, this, [this](const Answer& got) {
        if (got.failed() || got.rows.front().isEmpty() || m_stage != Stage::Idle)
            return;
        readChoices();
        follow(got.rows.front().front().text(0));
        setStage(Stage::Looking);
    });
}

void ImportPanel::setStage(Stage stage)
{
    m_stage = stage;
    showHead();
    showRows();
    showActs();
    if (stage == Stage::Looked && m_lastChoice)
        std::exchange(m_lastChoice, nullptr)->setFocus();
    Q_EMIT badgeChanged(); // its tab comes and goes
    if (stage == Stage::Idle && isVisible())
        Q_EMIT listWanted(u"reconciliation"_s, {});
    Q_EMIT statusChanged();
}

void ImportPanel::onProgress(const FileProgress& progress)
{
    switch (progress.phase) {
    case FileProgress::Phase::Reading: m_phase->setText(tr("Reading the file")); break;
    case FileProgress::Phase::Sending:
        m_phase->setText(tr("Uploading: %1 of %2").arg(megabytes(progress.doneBytes), megabytes(progress.totalBytes)));
        break;
    case FileProgress::Phase::Proving: m_phase->setText(tr("Verifying the SHA-256 checksum")); break;
    case FileProgress::Phase::Waiting:
        m_phase->setText(tr("Not connected. The upload resumes when the connection returns"));
        break;
    }
    m_progress->setRange(0, 1000);
    m_progress->setValue(progress.totalBytes > 0 ? static_cast<int>(progress.doneBytes * 1000 / progress.totalBytes)
                                                 : 0);
    m_progress->setAccessibleName(m_phase->text());
}

void ImportPanel::onSent(const FileEnd& end)
{
    if (m_stage != Stage::Sending)
        return;
    const QJsonObject facts = end.answer.value(u"facts"_s).toObject();
    const QString code = end.answer.value(u"code"_s).toString();
    switch (end.kind) {
    case FileEnd::Kind::Whole: m_uploadId = facts.value(u"uploadId"_s).toString(); return start(false);
    case FileEnd::Kind::Cancelled: return next();
    case FileEnd::Kind::Unreadable:
        tell(MessageBand::Kind::Failed, tr("Cannot read %1.").arg(end.name), end.detail);
        break;
    case FileEnd::Kind::Failed: tell(MessageBand::Kind::Failed, tr("The upload failed."), end.detail); break;
    case FileEnd::Kind::Refused: {
        const RefusalWords words = refusalWords(code, facts);
        m_fileId = facts.value(u"fileId"_s).toInteger();
        if (code == u"file_known"_s)
            tell(MessageBand::Kind::Quiet,
                 tr("Already imported on %1 by %2. Nothing was changed.", "a day, a person")
                     .arg(formatter().date(facts.value(u"importedUs"_s).toInteger()),
                          facts.value(u"importedBy"_s).toString()),
                 tr("The same content was imported as %1 for %2.", "a file's name, a provider")
                     .arg(facts.value(u"name"_s).toString(), facts.value(u"provider"_s).toString()));
        else
            tell(MessageBand::Kind::Failed, words.sentence, words.whatToDo);
        break;
    }
    }
    setStage(Stage::Ended);
}

void ImportPanel::tell(MessageBand::Kind kind, const QString& sentence, const QString& whatToDo)
{
    m_band->setKind(kind);
    m_band->setText(sentence, whatToDo);
    m_band->show();
}

void ImportPanel::readChoices()
{
    m_session->ask(Lane::Inspector,
                   {statement(sql::console::uploads::providers), statement(sql::console::uploads::profiles)}, this,
                   [this](const Answer& got) {
                       if (got.failed())
                           return; // what is told from the file needs no choice
                       const auto fill = [](QComboBox* box, const auto& rows, const auto& add) {
                           const QVariant chosen = box->currentData();
                           while (box->count() > 1)
                               box->removeItem(1);
                           for (const Row& row : rows)
                               add(row);
                           box->setCurrentIndex(std::max(0, box->findData(chosen)));
                       };
                       fill(m_provider, got.rows.at(0),
                            [this](const Row& row) { m_provider->addItem(row.text(1), qlonglong(row.int64(0))); });
                       fill(m_profile, got.rows.at(1), [this](const Row& row) {
                           if (row.text(4) != u"refused"_s)
                               m_profile->addItem(row.text(0), row.text(0));
                       });
                   });
}

// The job may have been started in an earlier session.
void ImportPanel::showChoices(const ImportJob& job)
{
    m_reading = {.providerId = job.providerId, .profile = job.profile, .sheet = job.sheet};
    if (job.providerId)
        m_provider->setCurrentIndex(std::max(0, m_provider->findData(qlonglong(*job.providerId))));
    m_profile->setCurrentIndex(std::max(0, m_profile->findData(job.profile)));
    while (m_sheet->count() > 1)
        m_sheet->removeItem(1);
    const QStringList sheets = job.result.value(u"sheets"_s).toVariant().toStringList();
    for (const QString& sheet : sheets)
        m_sheet->addItem(sheet, sheet);
    m_sheet->setCurrentIndex(std::max(0, m_sheet->findData(job.sheet)));
}

bool ImportPanel::isSound() const
{
    return m_stage == Stage::Looked && m_job.isDone() && !m_job.isImport
           && m_job.result.value(u"import"_s)[u"state"] == u"imported"_s;
}

// As far as is known: a refused file has no format.
bool ImportPanel::isTable() const
{
    return m_report.format.isEmpty() || m_report.format == u"csv"_s;
}

// The field that the engine's refusal asks the user to set, if any. Mapping columns would not help then.
QComboBox* ImportPanel::missingChoice() const
{
    if (m_job.problem.has(u"provider_not_detected"_s))
        return m_provider;
    if (m_job.problem.has(u"sheet_ambiguous"_s))
        return m_sheet;
    return m_job.problem.has(u"profile_ambiguous"_s) ? m_profile : nullptr;
}

void ImportPanel::mapColumns()
{
    const QString sheet = m_job.result.value(u"sheet"_s).toString(m_reading.sheet);
    const QString profile = m_reading.profile.isEmpty() ? m_report.profile : m_reading.profile;
    auto* dialog = new MappingDialog(m_session, {m_uploadId, m_name, sheet, profile}, this);
    connect(dialog, &MappingDialog::saved, this, [this](const QString& name, const QString& chosenSheet) {
        for (const auto& [box, choice] : {std::pair(m_profile, name), std::pair(m_sheet, chosenSheet)}) {
            if (!choice.isEmpty() && box->findData(choice) < 0)
                box->addItem(choice, choice);
            box->setCurrentIndex(std::max(0, box->findData(choice)));
        }
        start(false);
    });
    dialog->open();
}

void ImportPanel::start(bool isImport)
{
    if (!isImport) {
        m_reading = {.profile = m_profile->currentData().toString(), .sheet = m_sheet->currentData().toString()};
        if (m_provider->currentIndex() > 0)
            m_reading.providerId = m_provider->currentData().toLongLong();
    }
    m_band->hide();
    m_job = {};
    m_job.state = u"queued"_s;
    m_session->acts().submit(
        startJobAct(isImport ? JobKind::Import : JobKind::Preview, m_uploadId, m_reading, m_name), this,
        [this](const ActState& state) {
            if (!state.isOver())
                return;
            if (state.kind == ActState::Kind::Answered && state.answer.value(u"outcome"_s) == u"done"_s)
                return follow(state.answer.value(u"facts"_s).toObject().value(u"jobId"_s).toString());
            const ActMessage message = messageOf(state);
            tell(message.kind, message.sentence, message.whatToDo);
            setStage(Stage::Looked);
        });
    setStage(isImport ? Stage::Importing : Stage::Looking);
}

void ImportPanel::follow(const QString& jobId)
{
    m_job.id = jobId;
    m_session->cancel(std::exchange(m_request, 0)); // about another one
    showActs();
    m_poll.start();
    poll();
}

void ImportPanel::poll()
{
    if (m_job.id.isEmpty() || m_request != 0 || !m_session->state().reads())
        return;
    m_request = m_session->ask(Lane::Inspector, {jobQuery(m_job.id)}, this, [this](const Answer& got) {
        m_request = 0;
        if (got.failed())
            return; // asked again
        if (const std::optional<ImportJob> job = jobOf(got.rows.front()); job && job->id == m_job.id)
            onJob(*job);
    });
}

void ImportPanel::onJob(const ImportJob& job)
{
    m_job = job;
    m_uploadId = job.uploadId;
    if (m_name.isEmpty())
        m_name = job.fileName;
    if (!job.isOver()) {
        m_phase->setText(phaseWords(job));
        const bool isKnown = job.doneBytes && job.totalBytes && *job.totalBytes > 0;
        m_progress->setRange(0, isKnown ? 1000 : 0);
        if (isKnown)
            m_progress->setValue(static_cast<int>(*job.doneBytes * 1000 / *job.totalBytes));
        return showActs();
    }
    m_poll.stop();
    if (job.state == u"cancelled"_s) {
        tell(MessageBand::Kind::Quiet, tr("Import cancelled. Nothing was changed."), {});
        return setStage(m_report.read > 0 ? Stage::Looked : Stage::Ended);
    }
    if (job.isImport)
        onImport(job);
    else
        onPreview(job);
}

void ImportPanel::onPreview(const ImportJob& job)
{
    const QJsonObject import = job.result.value(u"import"_s).toObject();
    const QString state = import.value(u"state"_s).toString();
    m_report = reportOf(job.result);
    showChoices(job);
    if (m_report.profile.isEmpty())
        m_pane->clear();
    else
        m_pane->setReport(m_report, false);
    const QComboBox* missing = missingChoice();
    for (QComboBox* box : {m_provider, m_profile, m_sheet})
        box->setProperty(kFieldError, box == missing);
    if (missing)
        tell(MessageBand::Kind::Warning,
             missing == m_provider ? tr("Select the provider of this file.")
             : missing == m_sheet  ? tr("Select the sheet to import.")
                                   : tr("Select the profile of this file."),
             job.problem.text());
    else if (!job.isDone())
        tell(MessageBand::Kind::Failed,
             job.state == u"failed"_s ? tr("The preview failed.")
                                      : tr("The file cannot be imported with these settings."),
             job.problem.text());
    else if (state == u"known_content"_s) {
        m_fileId = import.value(u"fileId"_s).toInteger();
        tell(MessageBand::Kind::Quiet, tr("This file has already been imported. Nothing was changed."),
             import.value(u"known"_s).toString());
        return setStage(Stage::Ended);
    } else if (state == u"quarantined"_s)
        tell(MessageBand::Kind::Failed, tr("The file failed validation. None of its lines would be imported."),
             m_report.why.text());
    setStage(Stage::Looked);
}

void ImportPanel::onImport(const ImportJob& job)
{
    if (!job.isDone()) {
        tell(MessageBand::Kind::Failed,
             job.state == u"failed"_s ? tr("The import failed. Nothing was changed.")
                                      : tr("The file was not imported."),
             job.problem.text());
        return setStage(Stage::Looked);
    }
    m_report = reportOf(job.result);
    m_pane->setReport(m_report, true);
    const QJsonObject import = job.result.value(u"import"_s).toObject();
    m_fileId = job.fileId > 0 ? job.fileId : import.value(u"fileId"_s).toInteger();
    const bool waits = import.value(u"held"_s).toBool() && !followFacts(m_report.follows).isEmpty();
    if (import.value(u"state"_s) == u"known_content"_s)
        tell(MessageBand::Kind::Quiet, tr("This file has already been imported. Nothing was changed."),
             import.value(u"known"_s).toString());
    else if (waits)
        tell(MessageBand::Kind::Warning, tr("Imported. Approval is required to apply the results."),
             tr("Request approval from another finance operator."));
    else
        tell(MessageBand::Kind::Quiet, tr("Imported. No approval is required."), {});
    setStage(Stage::Ended);
}

void ImportPanel::showHead()
{
    const bool isWorking = m_stage == Stage::Sending || m_stage == Stage::Looking || m_stage == Stage::Importing;
    const QString more = m_waiting.isEmpty()
                             ? QString()
                             : u" · "_s + tr("%n more files queued", nullptr, static_cast<int>(m_waiting.size()));
    m_title->setText(m_name + more);
    m_progressRow->setVisible(isWorking);
    m_choices->setVisible(m_stage == Stage::Looked);
    m_sheetLabel->setVisible(m_sheet->count() > 2);
    m_sheet->setVisible(m_sheet->count() > 2);
    if (isWorking && m_stage != Stage::Sending && m_job.id.isEmpty()) {
        m_phase->setText(tr("Submitting the file"));
        m_progress->setRange(0, 0);
    }
}

void ImportPanel::showRows()
{
    const bool isRead = m_stage == Stage::Looked && m_report.read > 0;
    m_parts->setWord(kLines, tr("Lines"));
    m_parts->setWord(kRejects, tr("Rejected"), static_cast<int>(std::min<std::int64_t>(m_report.rejected, INT_MAX)));
    m_parts->setVisible(isRead);
    m_tablePlace->setVisible(isRead);
    m_raw->setVisible(isRead && !m_raw->text().isEmpty());
    if (isRead)
        m_model->setRows(m_parts->chosen() == kRejects ? previewRejectsOf(m_job.result) : previewLinesOf(m_job.result));
}

void ImportPanel::showActs()
{
    const bool isWorking = m_stage == Stage::Sending || m_stage == Stage::Looking || m_stage == Stage::Importing;
    const bool needsMapping = m_stage == Stage::Looked && !isSound() && isTable() && !missingChoice();
    const bool waits = m_stage == Stage::Ended && m_job.isImport && m_job.isDone()
                       && m_job.result.value(u"import"_s).toObject().value(u"held"_s).toBool()
                       && !followFacts(m_report.follows).isEmpty();
    const bool connected = m_session->state().reads();
    m_acts->button(u"import"_s)
        ->setText(tr("Import %n lines", nullptr, static_cast<int>(std::min<std::int64_t>(m_report.inserted, INT_MAX))));
    m_acts->setOffered(u"import"_s, m_stage == Stage::Looked && !needsMapping);
    m_acts->setAllowed(u"import"_s, isSound() && connected);
    m_acts->button(u"map"_s)->setWeight(needsMapping ? Button::Weight::Primary : Button::Weight::Plain);
    m_acts->setOffered(u"map"_s, m_stage == Stage::Looked && isTable());
    m_acts->setAllowed(u"map"_s, connected);
    m_map->setVisible(needsMapping && connected);
    m_acts->setOffered(u"release"_s, waits);
    m_acts->setAllowed(u"release"_s, connected);
    m_acts->setOffered(u"file"_s, m_fileId != 0 && m_stage == Stage::Ended);
    m_acts->setOffered(u"stop"_s, isWorking);
    m_acts->setAllowed(u"stop"_s, m_stage == Stage::Sending || !m_job.id.isEmpty()); // else it is on its way to be one
    m_acts->setOffered(u"close"_s, !isWorking);
    m_acts->button(u"close"_s)
        ->setText(!m_waiting.isEmpty()       ? tr("Next file")
                  : m_stage == Stage::Looked ? tr("Cancel import")
                                             : tr("Close"));
    m_acts->setReason(
        needsMapping ? tr("Map the file's columns, or select another provider or profile and preview again.")
        : m_stage == Stage::Looked && !isSound() ? tr("Select another provider or profile and preview again.")
        : !connected && !isWorking               ? tr("Not connected. Actions are unavailable.")
                                                 : QString());
}

void ImportPanel::act(const QString& id)
{
    if (id == u"import"_s)
        start(true);
    else if (id == u"map"_s)
        mapColumns();
    else if (id == u"release"_s)
        requestOfFile(m_session, u"apply_settlement"_s, m_fileId, m_name, m_report.provider, this,
                      [this](const QString& request) { Q_EMIT recordWanted(u"approvals"_s, request); });
    else if (id == u"file"_s)
        Q_EMIT recordWanted(u"reconciliation"_s, u"file/%1"_s.arg(m_fileId));
    else if (id == u"stop"_s)
        stopJob();
    else
        leave();
}

// What was looked at and not imported needs its room in the database no longer; where it is refused somebody else works
// on it.
void ImportPanel::leave()
{
    if (m_stage == Stage::Looked && !m_uploadId.isEmpty())
        m_session->acts().submit(dropAct(m_uploadId, m_name), this, [](const ActState&) {});
    next();
}

void ImportPanel::stopJob()
{
    if (m_stage == Stage::Sending) {
        m_session->files().cancel();
        return next();
    }
    if (!m_job.id.isEmpty())
        m_session->acts().submit(cancelJobAct(m_job), this, [this](const ActState& state) {
            if (state.isOver())
                poll();
        });
}

QWidget* ImportPanel::inspector()
{
    return m_pane;
}

std::optional<PageJob> ImportPanel::job() const
{
    if (m_stage != Stage::Sending && m_stage != Stage::Looking && m_stage != Stage::Importing)
        return {};
    const int most = m_progress->maximum();
    return PageJob{m_name + u": "_s + m_phase->text(), most > 0 ? m_progress->value() * 100 / most : -1};
}

QString ImportPanel::phaseText() const
{
    return m_phase->text();
}

QStringList ImportPanel::statusParts() const
{
    switch (m_stage) {
    case Stage::Idle: return {tr("No import in progress")};
    case Stage::Sending:
    case Stage::Looking:
    case Stage::Importing: return {tr("Processing %1", "a file").arg(m_name)};
    case Stage::Looked: return {tr("%1 previewed, not imported", "a file").arg(m_name)};
    case Stage::Ended: break;
    }
    return {m_name};
}

void ImportPanel::focusContent()
{
    if (m_tablePlace->isVisible())
        m_table->setFocus(Qt::ShortcutFocusReason);
    else
        m_acts->setFocus(Qt::ShortcutFocusReason);
}

} // namespace tekil::ui::reconciliation
