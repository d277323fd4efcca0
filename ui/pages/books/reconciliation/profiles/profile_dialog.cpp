// Only the engine's own reader judges a profile, so that what is usable here is usable there.
#include "ui/pages/books/reconciliation/profiles/profile_dialog.h"

#include "ui/pages/books/reconciliation/profiles/profile_text.h"
#include "ui/toolkit/texts/act_words.h"

#include <QLineEdit>
#include <QVBoxLayout>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kPollMs = 300, kMostPolls = 20;

} // namespace

ProfileDialog::ProfileDialog(Session* session, const SettlementProfile& from, bool isNew, QWidget* over)
    : FormDialog(over, 760), m_session(session), m_version(isNew ? 0 : from.version), m_name(new QLineEdit),
      m_text(new ProfileText), m_nameRow(nullptr), m_textRow(nullptr)
{
    setHeading(isNew ? tr("New profile") : tr("Edit profile %1").arg(from.name),
               isNew ? tr("Based on %1.").arg(from.name) : tr("Files imported with earlier versions do not change."));
    m_name->setFixedHeight(px(32));
    m_name->setText(isNew ? QString() : from.name);
    m_name->setReadOnly(!isNew);
    m_nameRow = new FormRow(tr("Name"), m_name);
    m_nameRow->setVisible(isNew);
    body()->addWidget(m_nameRow);
    m_text->setPlainText(from.content);
    m_text->setFixedHeight(px(380));
    m_textRow = new FormRow(tr("Profile definition (TOML)"), m_text);
    body()->addWidget(m_textRow);
    if (!isNew && !from.problem.isEmpty()) {
        m_textRow->setNote(FieldNote::Kind::Wrong, from.problem.text());
        m_text->markLine(from.problem.line());
    }
    actButton()->setText(tr("Save and validate"));
    m_poll.setInterval(kPollMs);
    connect(&m_poll, &QTimer::timeout, this, &ProfileDialog::poll);
    connect(actButton(), &Button::clicked, this, &ProfileDialog::save);
    connect(m_name, &QLineEdit::textChanged, this, [this] { m_nameRow->setNote({}, {}); });
    connect(m_text, &QPlainTextEdit::textChanged, this, [this] {
        m_textRow->setNote({}, {});
        m_text->markLine(0);
    });
    (isNew ? static_cast<QWidget*>(m_name) : m_text)->setFocus();
}

void ProfileDialog::save()
{
    const QString name = m_name->text().trimmed();
    if (name.isEmpty()) {
        m_nameRow->setNote(FieldNote::Kind::Wrong, tr("Enter a name using a-z, 0-9 and -."));
        return m_name->setFocus();
    }
    band()->hide();
    freeze(true);
    m_session->acts().submit(saveProfileAct(name, m_text->toPlainText(), m_version), this,
                             [this](const ActState& state) { onSaved(state); });
}

void ProfileDialog::onSaved(const ActState& state)
{
    if (!state.isOver())
        return;
    const QJsonObject& answer = state.answer;
    const QString code = answer.value(u"code"_s).toString();
    // What is so already has its verdict already.
    if (state.kind == ActState::Kind::Answered && (answer.value(u"outcome"_s) == u"done"_s || code == u"no_change"_s)) {
        m_version = answer.value(u"facts"_s).toObject().value(u"version"_s).toInt(m_version);
        m_name->setReadOnly(true);
        m_textRow->setNote(FieldNote::Kind::Plain, tr("Saved. Validating…"));
        m_polls = 0;
        m_poll.start();
        return;
    }
    freeze(false);
    const ActMessage message = messageOf(state);
    if (code == u"name_invalid"_s || code == u"name_taken"_s) {
        m_nameRow->setNote(FieldNote::Kind::Wrong, message.sentence + u' ' + message.whatToDo);
        return m_name->setFocus();
    }
    band()->setKind(message.kind);
    band()->setText(message.sentence, message.whatToDo);
    band()->show();
}

void ProfileDialog::poll()
{
    m_session->ask(Lane::Inspector, {profileQuery(m_name->text().trimmed())}, this, [this](const Answer& got) {
        if (m_poll.isActive() && !got.failed() && !got.rows.front().isEmpty())
            onVerdict(profilesOf(got.rows.front()).front());
    });
}

void ProfileDialog::onVerdict(const SettlementProfile& profile)
{
    const bool isJudged = profile.state != u"unchecked"_s;
    if (!isJudged && profile.engineRuns && ++m_polls < kMostPolls)
        return;
    m_poll.stop();
    freeze(false);
    Q_EMIT saved(profile.name);
    if (profile.state == u"usable"_s)
        return accept();
    if (!isJudged) {
        m_textRow->setNote(FieldNote::Kind::Plain,
                           tr("Saved. It will be validated when an engine with the reconcile role is running."));
        cancelButton()->setText(tr("Close"));
        return;
    }
    m_textRow->setNote(FieldNote::Kind::Wrong, profile.problem.text());
    m_text->markLine(profile.problem.line());
    m_text->setFocus();
}

void ProfileDialog::freeze(bool frozen)
{
    m_name->setEnabled(!frozen);
    m_text->setEnabled(!frozen);
    actButton()->setEnabled(!frozen);
    actButton()->setText(frozen ? tr("Saving…") : tr("Save and validate"));
}

} // namespace tekil::ui::reconciliation
