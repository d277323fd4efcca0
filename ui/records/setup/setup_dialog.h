// The form of one setup change. After it is sent, the same dialog shows a generated secret, once.
#pragma once

#include "ui/records/setup/provider_fields.h"
#include "ui/records/setup/setup_nouns.h"
#include "ui/shell/setup/setup_form.h"
#include "ui/toolkit/db/session.h"

namespace tekil::ui::setup {

class SetupDialog : public FormDialog {
    Q_OBJECT
public:
    // `entry` is empty for an action that adds one, except for a webhook's id, which is its merchant.
    // `draft` has the values of a request that was sent back.
    SetupDialog(Session* session, SetupAction action, SetupEntry entry, QWidget* over, const QJsonObject& draft = {});
    SetupForm* form() const { return m_form; }
    void reject() override;

Q_SIGNALS:
    void changed(const QJsonObject& answer);

private:
    void explainLimit();
    void readChoices();
    void submit();
    std::optional<Act> actOf(QJsonObject values);
    void onAct(const ActState& state);
    bool markRefusal(const QJsonObject& answer);
    void showSecret();

    Session* m_session;
    const SetupAction m_action;
    const SetupEntry m_entry;
    SetupForm* m_form;
    std::string m_publicKey; // of the secrets key; empty if no engine has one
    std::optional<ProviderFields> m_provider;
    QString m_actId;
    QString m_shownSecret;
};

} // namespace tekil::ui::setup
