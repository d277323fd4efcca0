#include "ui/shell/setup/password_dialog.h"

#include "sql_console.h"
#include "ui/shell/setup/secrets.h"
#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/texts/act_words.h"

#include <QBoxLayout>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

PasswordDialog::PasswordDialog(Session* session, QWidget* over)
    : FormDialog(over), m_session(session),
      m_form(new SetupForm({u"currentPassword"_s, u"newPassword"_s, u"repeatedPassword"_s}, {}))
{
    setHeading(tr("Change password"), tr("You are then signed out, and sign in with the new password."));
    body()->addWidget(m_form);
    actButton()->setText(tr("Change password"));
    connect(actButton(), &Button::clicked, this, &PasswordDialog::checkCurrent);
    m_form->focusFirst();
}

void PasswordDialog::checkCurrent()
{
    const std::optional<QJsonObject> values = m_form->read();
    if (!values)
        return grow();
    const NewSecret secret = makeSecret(SecretKind::Password, values->value(u"newPassword"_s).toString());
    if (!secret.problem.isEmpty()) {
        m_form->markWrong(u"newPassword"_s, secret.problem);
    } else if (values->value(u"newPassword"_s) != values->value(u"repeatedPassword"_s)) {
        m_form->markWrong(u"repeatedPassword"_s, tr("The two passwords differ."));
    } else {
        m_verifier = secret.stored;
        band()->hide();
        actButton()->setEnabled(false);
        m_check = new Session(m_session->profile(), values->value(u"currentPassword"_s).toString(), this);
        connect(m_check, &Session::stateChanged, this, &PasswordDialog::onCheck);
        m_check->open();
    }
    grow();
}

void PasswordDialog::onCheck()
{
    const ConnectionState state = m_check->state();
    if (state.kind == ConnectionState::Kind::Connecting)
        return;
    m_check->disconnect(this);
    m_check->deleteLater();
    if (state.reads()) {
        const Query query = statement(sql::console::setup::changePassword,
                                      {{u":verifier"_s, QString::fromLatin1(m_verifier)}});
        m_session->acts().submit({query, tr("Change password")}, this, [this](const ActState& act) { onAct(act); });
    } else if (state.refusal == Refusal::BadPassword) {
        actButton()->setEnabled(true);
        m_form->markWrong(u"currentPassword"_s, tr("This password is wrong."));
        grow();
    } else {
        stop(tr("Could not check the current password."), state.detail);
    }
}

void PasswordDialog::onAct(const ActState& state)
{
    const QString code = state.answer[u"code"_s].toString();
    if (code == u"done"_s) {
        Q_EMIT changed();
        return accept();
    }
    if (state.kind == ActState::Kind::Sending)
        return;
    if (code == u"not_allowed"_s)
        return stop(setupProblemText({{u"problem"_s, u"external_login"_s}}), {});
    const ActMessage message = messageOf(state);
    stop(message.sentence,
         state.isOver() ? message.whatToDo : tr("Sign out, then try the new password and the old one."));
    actButton()->setEnabled(state.isOver());
}

void PasswordDialog::stop(const QString& sentence, const QString& nextStep)
{
    actButton()->setEnabled(true);
    band()->setText(sentence, nextStep);
    band()->show();
    grow();
}

} // namespace tekil::ui
