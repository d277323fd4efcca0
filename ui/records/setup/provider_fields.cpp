#include "ui/records/setup/provider_fields.h"

#include "core/base/sealed_box.h"

#include <QComboBox>
#include <QFile>
#include <QJsonDocument>

namespace tekil::ui::setup {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr qint64 kLargestFile = 64 * 1'024;

struct Credential {
    QString name, field, removal; // its setting, the field that sets it, and the one that removes it
};

QVector<Credential> credentials()
{
    return {{u"apiSecret"_s, u"givenApiSecret"_s, u"removeApiSecret"_s},
            {u"clientCertificate"_s, u"clientCertificateFile"_s, u"removeClientCertificate"_s},
            {u"ca"_s, u"caFile"_s, u"removeCa"_s},
            {u"proxyLogin"_s, u"givenProxyLogin"_s, u"removeProxyLogin"_s}};
}

} // namespace

ProviderFields::ProviderFields(SetupForm* form, QJsonObject settings) : m_form(form), m_settings(std::move(settings))
{
    showFieldsOfKind();
}

void ProviderFields::setKinds(const Rows& kinds)
{
    for (const Row& row : kinds)
        m_kinds[row.text(0)] = {row.boolean(1), row.boolean(3), row.text(2)};
    showFieldsOfKind();
}

void ProviderFields::showFieldsOfKind()
{
    const auto* choice = m_form->findChild<QComboBox*>(u"providerKind"_s);
    const QString name = choice ? choice->currentData().toString() : m_settings[u"providerKind"_s].toString();
    const Kind kind = m_kinds.value(name);
    const bool isNew = m_settings.isEmpty();
    const auto show = [this](const QString& id, bool isShown) {
        if (m_form->has(id))
            m_form->setShown(id, isShown);
    };
    for (const QString& id : {u"url"_s, u"givenApiSecret"_s, u"feesPaidBy"_s, u"payoutsTo"_s})
        show(id, name != u"internal"_s);
    for (const QString& id :
         {u"capability"_s, u"features"_s, u"keyWindowMs"_s, u"inquiryGraceMs"_s, u"notFoundFinal"_s})
        show(id, kind.statesCapability);
    for (const QString& id : {u"otherTraffic"_s, u"bankText"_s})
        show(id, !isNew);
    show(u"protocol"_s, kind.statesCapability && !isNew);
    show(u"paymentMethods"_s, name == u"stripe"_s);
    show(u"publicUrl"_s, name == u"iyzico"_s);
    show(u"timeoutMs"_s, kind.statesCapability || !isNew);
    for (const Credential& credential : credentials())
        show(credential.removal,
             m_settings[credential.name].isString() && !(kind.needsSecret && credential.name == u"apiSecret"_s));
    if (m_form->has(u"givenProxyLogin"_s))
        m_form->setOptional(u"givenProxyLogin"_s);
    if (m_form->has(u"givenApiSecret"_s)) {
        m_form->setOptional(u"givenApiSecret"_s, !isNew || !kind.needsSecret);
        const QString format = name == u"iyzico"_s   ? tr("The API key, a colon, then the secret key.")
                               : name == u"stripe"_s ? tr("A secret or restricted key, such as sk_live_…")
                                                     : tr("Sent as a Bearer token.");
        m_form->setHint(u"givenApiSecret"_s, format + u' '
                                                 + (!isNew             ? tr("Leave empty to keep the current one.")
                                                    : kind.needsSecret ? QString()
                                                                       : tr("Leave empty for none.")));
    }
    if (choice)
        m_form->setHint(u"providerKind"_s,
                        name == u"iyzico"_s
                            ? tr("Ask iyzico's support to enable webhook signatures. Unsigned events are refused.")
                            : QString());
    if (isNew && m_form->has(u"url"_s)) {
        m_form->setOptional(u"url"_s, !kind.defaultUrl.isEmpty());
        m_form->setHint(u"url"_s, kind.defaultUrl.isEmpty() ? setupField(u"url"_s).hint
                                                            : tr("Leave empty for %1.").arg(kind.defaultUrl));
    }
}

std::optional<QByteArray> ProviderFields::valueOf(const QString& field, const QString& typed,
                                                  const std::string& publicKey) const
{
    const auto wrong = [this, &field](const QString& problem) {
        m_form->markWrong(field, problem);
        return std::nullopt;
    };
    QByteArray value = typed.trimmed().toUtf8();
    if (setupField(field).type == SetupField::Type::File) {
        QFile file(typed);
        if (!file.open(QIODevice::ReadOnly))
            return wrong(tr("This file cannot be read."));
        value = file.read(kLargestFile + 1);
        const bool isCa = field == u"caFile"_s;
        if (value.size() > kLargestFile || !value.contains("BEGIN CERTIFICATE")
            || value.contains("PRIVATE KEY") == isCa)
            return wrong(isCa ? tr("Select a PEM file of at most 64 KiB, with certificates only.")
                              : tr("Select a PEM file of at most 64 KiB, with the certificate and its private key."));
        if (isCa)
            return value;
    } else if (field == u"givenApiSecret"_s
               && (value.isEmpty() || std::ranges::any_of(value, [](char c) { return c <= ' ' || c > '~'; }))) {
        return wrong(tr("A secret has only ASCII characters, and no spaces."));
    }
    const auto sealed = sealSecret(value.toStdString(), publicKey);
    if (!sealed)
        return wrong(tr("Secrets cannot be stored until an engine is started with --secrets-key-file."));
    return QByteArray::fromStdString(*sealed);
}

std::optional<QByteArray> ProviderFields::takeCredentials(QJsonObject& values, const std::string& publicKey) const
{
    QJsonObject taken;
    for (const Credential& credential : credentials()) {
        const QString typed = values.take(credential.field).toString();
        if (values.take(credential.removal).toBool())
            values[credential.name] = QJsonValue::Null;
        if (typed.isEmpty())
            continue;
        const auto value = valueOf(credential.field, typed, publicKey);
        if (!value)
            return std::nullopt;
        values[credential.name] = u"new"_s;
        taken[credential.name] = QString::fromLatin1(value->toHex());
    }
    if (m_settings.isEmpty() && values.value(u"url"_s).isNull())
        values.remove(u"url"_s);
    return taken.isEmpty() ? QByteArray() : QJsonDocument(taken).toJson(QJsonDocument::Compact);
}

} // namespace tekil::ui::setup
