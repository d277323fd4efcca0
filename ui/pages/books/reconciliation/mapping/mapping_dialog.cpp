#include "ui/pages/books/reconciliation/mapping/mapping_dialog.h"

#include "ui/pages/books/reconciliation/mapping/draft_summary.h"
#include "ui/pages/books/reconciliation/mapping/formats_panel.h"
#include "ui/pages/books/reconciliation/mapping/job_runner.h"
#include "ui/pages/books/reconciliation/mapping/mapping_grid.h"
#include "ui/pages/books/reconciliation/mapping/profile_draft.h"
#include "ui/pages/books/reconciliation/mapping/toml_writer.h"
#include "ui/pages/books/reconciliation/mapping/values_panel.h"
#include "ui/pages/books/reconciliation/profiles/profile_record.h"
#include "ui/records/files/stored_reason.h"
#include "ui/shell/reading_order.h"

#include <QBoxLayout>
#include <QLineEdit>
#include <QRegularExpression>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

namespace {

using Kind = MessageBand::Kind;

constexpr int kWidth = 1280, kHeight = 860, kPauseMs = 400;

} // namespace

MappingDialog::MappingDialog(Session* session, Upload upload, QWidget* over)
    : FormDialog(over, kWidth), m_session(session), m_upload(std::move(upload)), m_jobs(new JobRunner(session, this)),
      m_grid(new MappingGrid), m_formats(new FormatsPanel(m_mapping)), m_values(new ValuesPanel(m_mapping)),
      m_name(new QLineEdit), m_nameRow(new FormRow(tr("Profile name"), m_name)),
      m_retry(band()->addButton(tr("Try again")))
{
    build();
    m_pause.setSingleShot(true);
    m_pause.setInterval(kPauseMs);
    connect(&m_pause, &QTimer::timeout, this, &MappingDialog::preview);
    connect(m_grid, &MappingGrid::roleChosen, this, &MappingDialog::onRoleChosen);
    connect(m_formats, &FormatsPanel::changed, this, &MappingDialog::onChanged);
    connect(m_formats, &FormatsPanel::layoutChosen, this, &MappingDialog::survey);
    connect(m_values, &ValuesPanel::changed, this, &MappingDialog::onChanged);
    connect(m_name, &QLineEdit::textChanged, this, &MappingDialog::showNameNote);
    connect(actButton(), &Button::clicked, this, &MappingDialog::save);
    connect(m_jobs, &JobRunner::finished, this, &MappingDialog::onFinished);
    connect(m_jobs, &JobRunner::waiting, this, [this](const ImportJob& job) {
        if (!job.engineRuns)
            setStage(m_stage, {Kind::Warning, phaseWords(job), {}});
    });
    connect(m_jobs, &JobRunner::notStarted, this, [this](const ActMessage& message) {
        setStage(Stage::Unreadable, message);
        m_retry->show();
    });
    connect(m_retry, &Button::clicked, this,
            [this] { m_mapping.columns.isEmpty() ? survey(m_upload.sheet, 0) : onChanged(); });
    survey(m_upload.sheet, 0);
}

void MappingDialog::build()
{
    setHeading(tr("Map columns"), m_upload.fileName);
    m_grid->setMinimumHeight(px(140));
    body()->setAlignment({});
    body()->addWidget(m_grid, 1);
    auto* fields = new QVBoxLayout;
    fields->setSpacing(px(8));
    fields->addWidget(m_formats);
    m_name->setFixedHeight(px(28));
    m_name->setPlaceholderText(tr("for example: acme-bank-pos"));
    fields->addWidget(m_nameRow);
    fields->addStretch(1);

    m_values->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    auto* form = new QWidget;
    form->setMinimumHeight(px(300)); // with room for notes, so that fields stay in place
    auto* lower = new QHBoxLayout(form);
    lower->setContentsMargins(0, 0, 0, 0);
    lower->setSpacing(px(32));
    lower->addWidget(m_values, 2);
    lower->addLayout(fields, 3);
    body()->addWidget(form);
    actButton()->setText(tr("Save profile"));
}

void MappingDialog::survey(const QString& sheet, int headerRow)
{
    m_pause.stop();
    m_jobs->run(startJobAct(JobKind::Survey, m_upload.id,
                            {.profile = m_upload.profile, .sheet = sheet, .headerRow = headerRow}, m_upload.fileName));
    setStage(Stage::Surveying, {Kind::Pending, tr("Reading the file…"), {}});
}

void MappingDialog::onFinished(const ImportJob& job)
{
    if (m_stage == Stage::Surveying)
        return onSurvey(job);
    m_summary = summaryOf(job);
    setStage(m_summary.kind == Kind::Failed ? Stage::Unreadable : Stage::Readable, m_summary);
    m_retry->setVisible(!job.isDone() && job.state != u"refused"_s);
}

void MappingDialog::onSurvey(const ImportJob& job)
{
    if (!job.isDone()) {
        if (m_mapping.columns.isEmpty())
            m_mapping.sheets = mappingOf(job.result).sheets;
        m_formats->showLayout();
        setStage(Stage::Unreadable, {Kind::Failed, tr("The file cannot be shown as a table."), job.problem.text()});
        return m_retry->setVisible(!m_mapping.columns.isEmpty() || job.state != u"refused"_s);
    }
    const Mapping before = std::exchange(m_mapping, mappingOf(job.result));
    keepChoices(m_mapping, before);
    setHeading(tr("Map columns"),
               m_mapping.baseName.isEmpty()
                   ? m_upload.fileName
                   : tr("%1 · starting from the profile %2").arg(m_upload.fileName, m_mapping.baseName));
    if (m_mapping.baseVersion > 0 && m_name->text().isEmpty())
        m_name->setText(m_mapping.baseName);
    showNameNote();
    m_grid->setMapping(m_mapping);
    m_formats->showLayout();
    m_values->rebuild();
    onChanged();
    if (before.columns.isEmpty())
        focusFirstGap();
}

void MappingDialog::onRoleChosen(int column, const QString& role)
{
    m_mapping.columns[column].role = role;
    m_formats->followRoles();
    m_values->rebuild();
    onChanged();
}

void MappingDialog::onChanged()
{
    m_jobs->cancel();
    m_pause.stop();
    const QVector<MappingGap> gaps = gapsOf(m_mapping);
    m_grid->showState(m_mapping, gaps);
    m_formats->showState(gaps);
    if (!gaps.isEmpty())
        return setStage(Stage::Incomplete,
                        {Kind::Warning, gaps.front().message,
                         tr("Open choices: %1. The totals appear when none is left.").arg(gaps.size())});
    setStage(Stage::Previewing, {Kind::Pending, tr("Calculating the totals…"), tr("The whole file is read.")});
    m_pause.start();
}

void MappingDialog::preview()
{
    m_jobs->run(startJobAct(JobKind::Preview, m_upload.id,
                            {.sheet = m_mapping.sheet, .draft = tomlOf(draftOf(m_mapping))}, m_upload.fileName));
}

void MappingDialog::setStage(Stage stage, const ActMessage& message)
{
    m_stage = stage;
    const bool isEditable = stage != Stage::Surveying && stage != Stage::Saving;
    m_grid->setEnabled(isEditable);
    m_values->setEnabled(isEditable);
    m_formats->setEnabled(isEditable);
    actButton()->setEnabled(stage == Stage::Readable || stage == Stage::Incomplete);
    m_retry->hide();
    band()->setKind(message.kind);
    band()->setText(message.sentence, message.whatToDo);
    band()->show();
}

void MappingDialog::showNameNote()
{
    const bool isNext = m_mapping.baseVersion > 0 && m_name->text().trimmed() == m_mapping.baseName;
    m_nameRow->setNote(FieldNote::Kind::Plain,
                       isNext ? tr("Will be saved as version %1. Enter another name to keep this profile unchanged.")
                                    .arg(m_mapping.baseVersion + 1)
                              : QString());
}

void MappingDialog::focusFirstGap()
{
    const QVector<MappingGap> gaps = gapsOf(m_mapping);
    QWidget* field = m_name;
    if (!gaps.isEmpty()) {
        const MappingGap& gap = gaps.front();
        const bool isInGrid = gap.place == MappingGap::Place::Column || gap.place == MappingGap::Place::Columns;
        field = isInGrid ? m_grid->roleField(std::max(0, gap.column)) : m_formats->field(gap.place);
        field = field ? field : m_values->firstUndecided();
    }
    if (field)
        field->setFocus();
}

void MappingDialog::save()
{
    if (m_stage != Stage::Readable)
        return focusFirstGap();
    static const QRegularExpression valid(u"\\A[a-z0-9][a-z0-9-]{0,62}\\z"_s);
    const QString name = m_name->text().trimmed();
    if (!valid.match(name).hasMatch()) {
        m_nameRow->setNote(FieldNote::Kind::Wrong, tr("Enter a name of lower-case letters a-z, digits and hyphens."));
        return m_name->setFocus();
    }
    QJsonObject draft = draftOf(m_mapping);
    const bool isNext = name == m_mapping.baseName;
    if (!isNext || !draft.contains(u"title"))
        draft.insert(u"title", name);
    setStage(Stage::Saving, m_summary);
    m_name->setReadOnly(true);
    m_session->acts().submit(saveProfileAct(name, tomlOf(draft), isNext ? m_mapping.baseVersion : 0), this,
                             [this](const ActState& state) { onSaved(state); });
}

void MappingDialog::onSaved(const ActState& state)
{
    if (!state.isOver())
        return;
    m_name->setReadOnly(false);
    const QString name = m_name->text().trimmed(), code = state.answer[u"code"].toString();
    if (state.kind == ActState::Kind::Answered && (state.answer[u"outcome"] == u"done"_s || code == u"no_change"_s)) {
        Q_EMIT saved(name, m_mapping.sheet);
        return accept();
    }
    const bool isTaken = code == u"name_taken"_s || code == u"stale"_s;
    setStage(Stage::Readable, isTaken ? m_summary : messageOf(state));
    if (!isTaken)
        return;
    m_nameRow->setNote(FieldNote::Kind::Wrong,
                       code == u"stale"_s && name == m_mapping.baseName
                           ? tr("This profile has a newer version. Enter another name, or map the file again.")
                           : tr("Another profile has this name. Enter a different one."));
    m_name->setFocus();
}

// The grid can use all the room that the main window has.
void MappingDialog::showEvent(QShowEvent* event)
{
    FormDialog::showEvent(event);
    const QRect room = parentWidget()->window()->geometry();
    QRect place({}, QSize(px(kWidth), px(kHeight)).boundedTo(room.size() - QSize(px(32), px(32))));
    place.moveCenter(room.center());
    setGeometry(place);
}

bool MappingDialog::focusNextPrevChild(bool next)
{
    return focusInReadingOrder(this, next);
}

void MappingDialog::done(int result)
{
    m_pause.stop();
    m_jobs->cancel();
    FormDialog::done(result);
}

} // namespace tekil::ui::reconciliation
