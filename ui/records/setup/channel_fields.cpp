#include "ui/records/setup/channel_fields.h"

#include "core/base/channel_secret.h"
#include "core/base/sealed_box.h"

#include <QComboBox>
#include <QCoreApplication>

namespace tekil::ui::setup {

using namespace Qt::Literals::StringLiterals;

namespace {

struct Texts {
    Q_DECLARE_TR_FUNCTIONS(ChannelFields)
};

} // namespace

void showChannelFields(SetupForm& form)
{
    const bool isMail = form.findChild<QComboBox*>(u"channelKind"_s)->currentData() == u"email"_s;
    for (const QString& id : {u"mailFrom"_s, u"mailTo"_s, u"mailUser"_s, u"mailPassword"_s})
        form.setShown(id, isMail);
    form.setOptional(u"mailPassword"_s);
    form.setHint(u"channelUrl"_s,
                 isMail ? Texts::tr("smtp://host:587 for STARTTLS, or smtps://host:465.")
                        : Texts::tr("The incoming webhook's https:// URL. Only its host can be shown again."));
}

std::optional<QByteArray> takeChannelSecret(SetupForm& form, QJsonObject& values, const std::string& publicKey)
{
    const auto wrong = [&form](const QString& field, const QString& problem) {
        form.markWrong(field, problem);
        return std::nullopt;
    };
    const bool isChat = values.value(u"channelKind"_s) != u"email"_s;
    const auto url = splitChannelUrl(values.value(u"channelUrl"_s).toString().toStdString());
    if (!url || (!isChat && url->path != "/"))
        return wrong(u"channelUrl"_s, setupProblemText({{u"problem"_s, isChat ? u"chat_url"_s : u"smtp_url"_s}}));
    values[u"channelUrl"_s] = QString::fromStdString(url->origin);
    const QString user = values.take(u"mailUser"_s).toString(), password = values.take(u"mailPassword"_s).toString();
    if (!isChat && user.isEmpty() && password.isEmpty())
        return QByteArray();
    const MailLogin login{(user.isEmpty() ? values.value(u"mailFrom"_s).toString() : user).toStdString(),
                          password.toStdString()};
    if (!isChat && !login.isValid())
        return wrong(u"mailPassword"_s, Texts::tr("Enter this user's password, on one line."));
    const auto sealed = sealSecret(isChat ? url->path : login.stored(), publicKey);
    if (!sealed)
        return wrong(isChat ? u"channelUrl"_s : u"mailPassword"_s,
                     Texts::tr("Secrets cannot be stored until an engine is started with --secrets-key-file."));
    return QByteArray::fromStdString(*sealed);
}

} // namespace tekil::ui::setup
