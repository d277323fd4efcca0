// A few dozen rows that come at once; the text only of the one that is chosen.
#include "ui/reconciliation/profiles/profiles_panel.h"

#include "ui/db/problem.h"
#include "ui/lists/record_head.h"
#include "ui/reconciliation/profiles/profile_dialog.h"
#include "ui/reconciliation/profiles/profile_text.h"
#include "ui/shell/act_words.h"
#include "ui/widgets/inputs/action_bar.h"
#include "ui/widgets/tables/record_table.h"
#include "ui/widgets/tables/record_view.h"
#include "ui/widgets/text/format.h"

#include <QBoxLayout>
#include <QEvent>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

ProfileDetail::ProfileDetail(QWidget* parent)
    : RecordPane(parent), m_head(new RecordHead), m_problem(new Label({}, Face::Second)), m_text(new ProfileText)
{
    body()->addWidget(m_head);
    m_problem->setWordWrap(true);
    m_problem->setSelectable();
    m_problem->setContentsMargins(px(16), px(10), px(16), 0);
    body()->addWidget(m_problem);
    m_text->setReadOnly(true);
    auto* place = new QVBoxLayout;
    place->setContentsMargins(px(12), px(12), px(12), px(12));
    place->addWidget(m_text);
    body()->addLayout(place, 1);
    connect(m_head, &RecordHead::closeRequested, this, &ProfileDetail::closeRequested);
    setProfile(nullptr);
}

void ProfileDetail::setProfile(const SettlementProfile* profile)
{
    m_text->setAccessibleName(tr("The profile's text"));
    if (!profile)
        return showNotice(tr("No profile is selected."), tr("Choose one in the list."));
    showBody();
    const QString when = profile->isShipped() ? tr("with the engine")
                                              : tr("version %1, %2 by %3")
                                                    .arg(profile->version)
                                                    .arg(formatter().full(profile->changedUs), profile->changedBy);
    m_head->setFace({verdictWord(*profile), when, profile->name, profile->title, {}});
    m_problem->setText(profile->problem);
    m_problem->setVisible(!profile->problem.isEmpty());
    if (m_text->toPlainText() != profile->content)
        m_text->setPlainText(profile->content);
    m_text->markLine(lineOfProblem(profile->problem));
}

ProfilesPanel::ProfilesPanel(Session* session, QWidget* parent)
    : DeskPanel(parent), m_session(session), m_tablePlace(new QWidget), m_acts(new ActionBar),
      m_detail(new ProfileDetail)
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, px(8), 0, 0);
    column->setSpacing(0);
    auto* place = new QVBoxLayout(m_tablePlace);
    place->setContentsMargins(0, 0, 0, 0);
    column->addWidget(m_tablePlace, 1);
    m_acts->add(u"edit"_s, {});
    m_acts->add(u"new"_s, {});
    column->addWidget(m_acts);
    makeTable();
    connect(session, &Session::stateChanged, this, &ProfilesPanel::showActs);
    connect(m_acts, &ActionBar::triggered, this, [this](const QString& id) { edit(id == u"new"_s); });
    connect(m_detail, &ProfileDetail::closeRequested, this, [this] { Q_EMIT inspectorWanted(false); });
    retranslate();
}

ProfilesPanel::~ProfilesPanel()
{
    delete m_table; // before its model
}

void ProfilesPanel::makeTable()
{
    delete m_table;
    delete m_model;
    m_model = new ProfileModel(this);
    m_table = new RecordTable(tr("Profiles"));
    m_table->setModel(m_model);
    m_table->setStateKey(u"profiles"_s);
    m_table->mainView()->setSelectionMode(QAbstractItemView::SingleSelection);
    m_table->setEmptyText({EmptyText::Kind::NothingYet,
                           tr("There are no profiles yet."),
                           tr("They come with the first engine that reads settlement files."),
                           {}});
    m_tablePlace->layout()->addWidget(m_table);
    connect(m_table, &RecordTable::currentChanged, this, [this](const QString& name) {
        if (!name.isEmpty())
            read(name);
    });
    connect(m_table, &RecordTable::activated, this, [this](const QString& name) {
        read(name);
        Q_EMIT inspectorWanted(true);
    });
    connect(m_model, &RecordModel::statusChanged, this, &DeskPanel::statusChanged);
}

QWidget* ProfilesPanel::inspector()
{
    return m_detail;
}

void ProfilesPanel::focusContent()
{
    m_table->setFocus(Qt::ShortcutFocusReason);
}

void ProfilesPanel::refresh()
{
    if (!isVisible() || !m_session->state().reads())
        return;
    m_session->cancel(m_request);
    m_request = m_session->ask(Lane::Read, {profilesQuery()}, this, [this](const Answer& got) {
        if (got.failed() && got.error->code == ErrorCode::DatabaseUnavailable)
            return; // the window says so, and it is read again when the connection is back
        if (got.failed()) {
            const Problem problem = problemOf(*got.error);
            return m_model->setStatus({RecordStatus::Kind::Failed, problem.what, problem.whatToDo, problem.code});
        }
        m_model->setProfiles(profilesOf(got.rows.front()));
        if (m_table->currentId().isEmpty() && !m_wanted.isEmpty())
            m_table->select(m_wanted);
        const SettlementProfile* listed = m_model->at(m_wanted);
        if (listed && m_profile && (listed->version != m_profile->version || listed->state != m_profile->state))
            read(m_wanted);
    });
}

void ProfilesPanel::open(const QString& name)
{
    m_table->select(name);
    read(name);
}

void ProfilesPanel::read(const QString& name)
{
    m_wanted = name;
    m_session->cancel(m_textRequest);
    m_textRequest = m_session->ask(Lane::Inspector, {profileQuery(name)}, this, [this, name](const Answer& got) {
        if (got.failed() || name != m_wanted)
            return;
        const QVector<SettlementProfile> found = profilesOf(got.rows.front());
        m_profile = found.isEmpty() ? std::nullopt : std::optional(found.front());
        m_detail->setProfile(m_profile ? &*m_profile : nullptr);
        showActs();
    });
}

void ProfilesPanel::edit(bool isNew)
{
    auto* dialog = new ProfileDialog(m_session, *m_profile, isNew, this);
    connect(dialog, &ProfileDialog::saved, this, [this](const QString& name) {
        m_wanted = name;
        read(name);
        refresh();
    });
    dialog->open();
}

void ProfilesPanel::showActs()
{
    const QString& role = m_session->facts().role;
    // Admins set up, and so does whoever works with the files.
    const QString why = role == u"admin"_s ? QString() : whyNot(role, u"operations"_s);
    const bool connected = m_session->state().reads(), ready = why.isEmpty() && connected && m_profile;
    m_acts->setAllowed(u"edit"_s, ready && !m_profile->isShipped());
    m_acts->setAllowed(u"new"_s, ready);
    m_acts->setReason(!why.isEmpty()           ? why
                      : !connected             ? tr("Not connected: nothing can be done now.")
                      : !m_profile             ? tr("Select a profile.")
                      : m_profile->isShipped() ? tr("A shipped profile stays as it is: make a new one from it.")
                                               : QString());
}

QStringList ProfilesPanel::statusParts() const
{
    return {tr("%n profiles", nullptr, m_model->rowCount())};
}

void ProfilesPanel::retranslate()
{
    m_acts->button(u"edit"_s)->setText(tr("Change…"));
    m_acts->button(u"new"_s)->setText(tr("New from this one…"));
    showActs();
}

void ProfilesPanel::changeEvent(QEvent* event)
{
    DeskPanel::changeEvent(event);
    if (event->type() != QEvent::LanguageChange)
        return;
    makeTable();
    retranslate();
    m_detail->setProfile(m_profile ? &*m_profile : nullptr);
    refresh();
}

void ProfilesPanel::showEvent(QShowEvent* event)
{
    DeskPanel::showEvent(event);
    refresh();
}

} // namespace tekil::ui::reconciliation
