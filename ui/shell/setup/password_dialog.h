// Changes the signed-in operator's own password, after checking the current one with the server.
#pragma once

#include "ui/shell/setup/setup_form.h"
#include "ui/toolkit/db/session.h"

namespace tekil::ui {

class PasswordDialog : public FormDialog {
    Q_OBJECT
public:
    PasswordDialog(Session* session, QWidget* over);

Q_SIGNALS:
    void changed(); // the session's connections cannot be opened again

private:
    void checkCurrent();
    void onCheck();
    void onAct(const ActState& state);
    void stop(const QString& sentence, const QString& nextStep);

    Session* m_session;
    SetupForm* m_form;
    Session* m_check = nullptr;
    QByteArray m_verifier;
};

} // namespace tekil::ui
