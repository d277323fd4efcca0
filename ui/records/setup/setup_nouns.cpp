#include "ui/records/setup/setup_nouns.h"

#include "core/base/setup_field.h"

#include <QCoreApplication>
#include <QJsonDocument>

namespace tekil::ui::setup {

using namespace Qt::Literals::StringLiterals;
using enum SetupAction::Mode;

namespace {

struct Texts {
    Q_DECLARE_TR_FUNCTIONS(SetupNouns)
};

QStringList ids(const char* spaced)
{
    return QString::fromLatin1(spaced).split(u' ');
}

// The fields that a change takes in one of its forms.
QStringList formFields(std::string_view noun, std::string_view change, std::string_view form = "main")
{
    QStringList fields;
    for (const DeclaredField& field : fieldsOfChange(noun, change))
        if (field.form == form)
            fields << QString::fromStdString(std::string(field.name));
    return fields;
}

bool isDisabled(const QJsonObject& settings)
{
    return settings[u"disabled"_s].toBool() || settings[u"status"_s] == u"closed"_s;
}

bool isEnabled(const QJsonObject& settings)
{
    return !isDisabled(settings);
}

bool isExternal(const QJsonObject& settings)
{
    return settings[u"providerKind"_s] != u"internal"_s;
}

bool canFetch(const QJsonObject& settings)
{
    return settings.contains(u"fetchStatus"_s);
}

bool isFetching(const QJsonObject& settings)
{
    return settings[u"fetchFrom"_s].isString();
}

// iyzico signs its events with the API secret.
bool hasEventSecret(const QJsonObject& settings)
{
    return isExternal(settings) && settings[u"providerKind"_s] != u"iyzico"_s;
}

bool hasOldKey(const QJsonObject& settings)
{
    return settings[u"oldKeyExpiresAt"_s].isString();
}

bool hasReadKey(const QJsonObject& settings)
{
    return settings[u"readKeyCreatedAt"_s].isString();
}

bool hasOwnPassword(const QJsonObject& settings)
{
    return !settings[u"external"_s].toBool();
}

SetupNoun merchants()
{
    const QString kind = u"change_merchant"_s;
    return {
        u"merchant"_s,
        Texts::tr("Merchants"),
        Texts::tr("No merchants."),
        Texts::tr("Add a provider first, then add a merchant."),
        ids("provider fallbackProvider providers defaultAccountId accountIds doubtfulAccountIds limit rate refunds "
            "withdrawals settledOnly approveAbove dailyLimit apiVersion "
            "events keyCreatedAt readKeyCreatedAt oldKeyExpiresAt"),
        {{u"add"_s, kind, u"add"_s, Approval, Texts::tr("Add merchant…"),
          Texts::tr("The merchant gets an API key, which is shown once."), ids("name") + formFields("merchant", "add"),
          SecretKind::ApiKey},
         {u"edit"_s, kind, u"set"_s, Approval, Texts::tr("Edit…"), {}, formFields("merchant", "set")},
         {u"rotate"_s, kind, u"rotate_key"_s, Approval, Texts::tr("Rotate API key…"),
          Texts::tr("The new key is shown once. If the current key has leaked, revoke all keys first."),
          formFields("merchant", "rotate_key"), SecretKind::ApiKey},
         {u"rotateRead"_s, kind, u"rotate_read_key"_s, Approval, Texts::tr("New read-only key…"),
          Texts::tr("The key can read everything but move no money. It is shown once, and replaces any earlier "
                    "read-only key."),
          formFields("merchant", "rotate_read_key"), SecretKind::ApiKey},
         {u"revokeRead"_s,
          kind,
          u"revoke_read_keys"_s,
          Immediate,
          Texts::tr("Revoke read-only keys…"),
          Texts::tr("The full API key keeps working."),
          {},
          SecretKind::None,
          hasReadKey},
         {u"revokeOld"_s,
          kind,
          u"revoke_old_keys"_s,
          Immediate,
          Texts::tr("Revoke previous keys…"),
          Texts::tr("Only the newest API key will work."),
          {},
          SecretKind::None,
          hasOldKey},
         {u"revokeAll"_s, kind, u"revoke_all_keys"_s, Immediate, Texts::tr("Revoke all keys…"),
          Texts::tr("The merchant cannot send requests until a new API key is approved.")},
         {u"grant"_s, kind, u"grant"_s, Approval, Texts::tr("Grant account access…"),
          Texts::tr("The merchant will be able to debit this account."), formFields("merchant", "grant")},
         {u"revokeGrant"_s, kind, u"revoke_grant"_s, Immediate, Texts::tr("Revoke account access…"),
          Texts::tr("The merchant will no longer be able to debit this account."),
          formFields("merchant", "revoke_grant")},
         {u"grantProvider"_s, kind, u"grant_provider"_s, Approval, Texts::tr("Grant provider access…"),
          Texts::tr("The merchant will be able to charge through this provider's account."),
          formFields("merchant", "grant_provider")},
         {u"revokeProvider"_s, kind, u"revoke_provider"_s, Immediate, Texts::tr("Revoke provider access…"),
          Texts::tr("The merchant's new payments at this provider are refused. Open payments and refunds continue."),
          formFields("merchant", "revoke_provider")},
         {u"erase"_s, kind, u"erase_customer"_s, Approval, Texts::tr("Erase customer…"),
          Texts::tr("Removes the customer's ID, descriptions and provider data for good. Amounts stay. The reason is "
                    "kept, so do not name the customer in it."),
          formFields("merchant", "erase_customer")},
         {u"disable"_s,
          kind,
          u"disable"_s,
          Immediate,
          Texts::tr("Disable…"),
          Texts::tr("The merchant's requests are refused. Open payments continue. Enabling it again needs approval."),
          {},
          SecretKind::None,
          isEnabled},
         {u"enable"_s, kind, u"enable"_s, Approval, Texts::tr("Enable…"), {}, {}, SecretKind::None, isDisabled}}};
}

SetupNoun providers()
{
    const QString kind = u"change_provider"_s;
    return {
        u"provider"_s,
        Texts::tr("Providers"),
        Texts::tr("No providers."),
        Texts::tr("Add the bank or payment service that charges your customers."),
        ids("providerKind shared merchants url feesPaidBy payoutsTo otherTraffic bankText fetchFrom fetchEveryMs "
            "apiSecret "
            "clientCertificate ca proxy proxyLogin "
            "rate ratePerMinute simulated capability features protocol paymentMethods publicUrl timeoutMs keyWindowMs "
            "inquiryGraceMs notFoundFinal maxConcurrency "
            "definiteRefusals profile cutOff zone folder settlementGraceMs feePercent feeFixed eventSecret "
            "secretCreatedAt "
            "oldSecretExpiresAt"),
        {{u"add"_s,
          kind,
          u"add"_s,
          Approval,
          Texts::tr("Add provider…"),
          {},
          ids("name") + formFields("provider", "add", "address") + ids("givenApiSecret")
              + formFields("provider", "add", "owners") + formFields("provider", "add", "calls")},
         {u"edit"_s, kind, u"set"_s, Approval, Texts::tr("Edit…"),
          Texts::tr("Engines use the new settings without a restart."),
          formFields("provider", "set", "address") + formFields("provider", "set", "calls")
              + formFields("provider", "set", "limits"),
          SecretKind::None, isExternal},
         {u"credentials"_s, kind, u"set"_s, Approval, Texts::tr("Credentials…"),
          Texts::tr("Secrets are encrypted on this computer, and cannot be shown again."),
          ids("givenApiSecret removeApiSecret sameAccount clientCertificateFile removeClientCertificate caFile "
              "removeCa "
              "proxy givenProxyLogin removeProxyLogin"),
          SecretKind::None, isExternal},
         {u"test"_s,
          kind,
          u"test"_s,
          Immediate,
          Texts::tr("Test…"),
          Texts::tr("An engine sends one status inquiry, which moves no money. The result appears under Health."),
          {},
          SecretKind::None,
          isExternal},
         {u"settlement"_s, kind, u"set"_s, Approval, Texts::tr("Settlement…"),
          Texts::tr("How this provider's settlement files are read and checked."),
          formFields("provider", "set", "settlement"), SecretKind::None, isExternal},
         {u"owners"_s, kind, u"set"_s, Approval, Texts::tr("Owners…"),
          Texts::tr("Who owns the money at this provider. Earlier postings do not change."),
          formFields("provider", "set", "owners"), SecretKind::None, isExternal},
         {u"schedule"_s, kind, u"set"_s, Approval, Texts::tr("Fetching…"),
          Texts::tr("An engine fetches the provider's settlement data, and applies it without approval."),
          formFields("provider", "set", "fetch"), SecretKind::None, canFetch},
         {u"fetch"_s,
          kind,
          u"fetch"_s,
          Immediate,
          Texts::tr("Fetch now…"),
          Texts::tr("New rows appear as one of the provider's settlement files."),
          {},
          SecretKind::None,
          isFetching},
         {u"refetch"_s, kind, u"refetch"_s, Approval, Texts::tr("Fetch again…"),
          Texts::tr("Imports the rows of these days that are missing, including those of a voided import."),
          formFields("provider", "refetch"), SecretKind::None, isFetching},
         {u"rotate"_s, kind, u"rotate_secret"_s, Approval, Texts::tr("Event secret…"),
          Texts::tr("The provider signs its events with this secret."),
          ids("givenSecret") + formFields("provider", "rotate_secret"), SecretKind::EventSecret, hasEventSecret},
         {u"disable"_s,
          kind,
          u"disable"_s,
          Immediate,
          Texts::tr("Disable…"),
          Texts::tr(
              "New payments are refused. Refunds and status inquiries continue. Enabling it again needs approval."),
          {},
          SecretKind::None,
          isEnabled},
         {u"enable"_s, kind, u"enable"_s, Approval, Texts::tr("Enable…"), {}, {}, SecretKind::None, isDisabled}}};
}

SetupNoun accounts()
{
    const QString kind = u"change_account"_s;
    return {u"account"_s,
            Texts::tr("Accounts"),
            {},
            {},
            ids("owner accountKind currency"),
            {{u"add"_s, kind, u"open"_s, Immediate, Texts::tr("Open account…"),
              Texts::tr("The account starts with a zero balance."), formFields("account", "open")},
             {u"fund"_s, u"fund_account"_s, u"fund"_s, Approval, Texts::tr("Add funds…"),
              Texts::tr("Credits this account and debits the funding account."), ids("amount"), SecretKind::None,
              isEnabled},
             {u"edit"_s,
              kind,
              u"set"_s,
              Approval,
              Texts::tr("Rename…"),
              {},
              formFields("account", "set"),
              SecretKind::None,
              isEnabled},
             {u"close"_s,
              kind,
              u"close"_s,
              Approval,
              Texts::tr("Close account…"),
              Texts::tr("The account must be empty, and cannot be reopened. Later credits go to the suspense account."),
              {},
              SecretKind::None,
              isEnabled}}};
}

SetupNoun operators()
{
    const QString kind = u"change_operator"_s;
    return {u"operator"_s,
            Texts::tr("Operator"),
            {},
            {},
            ids("role external hasLogin createdAt"),
            {{u"add"_s, kind, u"add"_s, Approval, Texts::tr("Add operator…"),
              Texts::tr("Ask the operator to change the password after signing in."), ids("login role givenPassword"),
              SecretKind::Password},
             {u"adopt"_s, kind, u"adopt"_s, Approval, Texts::tr("Add existing login…"),
              Texts::tr("For a login that PostgreSQL already has, such as an LDAP or certificate user."),
              ids("existingLogin role")},
             {u"role"_s, kind, u"role"_s, Approval, Texts::tr("Change role…"), {}, formFields("operator", "role")},
             {u"reset"_s, kind, u"reset_password"_s, Approval, Texts::tr("Reset password…"),
              Texts::tr("Approval also ends the operator's sessions."), ids("givenPassword"), SecretKind::Password,
              hasOwnPassword},
             {u"disable"_s,
              kind,
              u"disable"_s,
              Approval,
              Texts::tr("Disable…"),
              Texts::tr("The operator loses all access. The audit log keeps their actions."),
              {},
              SecretKind::None,
              isEnabled},
             {u"enable"_s, kind, u"enable"_s, Approval, Texts::tr("Enable…"), {}, {}, SecretKind::None, isDisabled}}};
}

SetupNoun limits()
{
    return {u"limit"_s,
            Texts::tr("Limit"),
            {},
            {},
            {},
            {{u"edit"_s,
              u"change_limit"_s,
              u"set"_s,
              Approval,
              Texts::tr("Change limit…"),
              {},
              ids("value limitCurrency")}}};
}

SetupNoun webhooks()
{
    const QString kind = u"change_webhook"_s;
    return {
        u"webhook"_s,
        Texts::tr("Webhook"),
        {},
        {},
        ids("webhookUrl allowPrivate signingSecret secretCreatedAt oldSecretExpiresAt failingSince lastError "
            "connection connectionDetail connectionTestedAt"),
        {{u"add"_s, kind, u"add"_s, Approval, Texts::tr("Add webhook…"), Texts::tr("The signing secret is shown once."),
          formFields("webhook", "add", "address"), SecretKind::WebhookSecret},
         {u"edit"_s, kind, u"set"_s, Approval, Texts::tr("Edit…"), {}, formFields("webhook", "set", "address")},
         {u"test"_s, kind, u"test"_s, Immediate, Texts::tr("Test…"),
          Texts::tr("An engine sends a test event. The result appears under Webhook.")},
         {u"resend"_s, kind, u"resend"_s, Immediate, Texts::tr("Resend events…"),
          Texts::tr("All undelivered events are retried now, including parked ones.")},
         {u"rotate"_s, kind, u"rotate_secret"_s, Approval, Texts::tr("Rotate signing secret…"),
          Texts::tr("During the overlap, each webhook carries both signatures."),
          formFields("webhook", "rotate_secret"), SecretKind::WebhookSecret},
         {u"remove"_s, kind, u"remove"_s, Approval, Texts::tr("Remove…"),
          Texts::tr("Undelivered events are discarded.")}}};
}

SetupNoun channels()
{
    const QString kind = u"change_channel"_s;
    return {u"channel"_s,
            Texts::tr("Notification channel"),
            {},
            {},
            ids("channelKind channelUrl mailFrom mailTo channelSecret allowPrivate unsent lastSentAt failingSince "
                "lastError connection connectionDetail connectionTestedAt"),
            {{u"add"_s, kind, u"add"_s, Approval, Texts::tr("Add notification channel…"),
              Texts::tr("The channel receives alarms and waiting approvals, without customer data."),
              ids("name channelKind channelUrl mailFrom mailTo mailUser mailPassword allowPrivate")},
             {u"test"_s, kind, u"test"_s, Immediate, Texts::tr("Test…"),
              Texts::tr("An engine sends a test message. The result appears with the channel's settings.")},
             {u"remove"_s, kind, u"remove"_s, Approval, Texts::tr("Remove…"),
              Texts::tr("Unsent notifications are discarded.")}}};
}

} // namespace

SetupEntry SetupEntry::from(const Row& row)
{
    return {row.text("id"), QJsonDocument::fromJson(row.text("settings").toUtf8()).object(), row.text("request_id"),
            row.text("noun")};
}

StateWord SetupEntry::status() const
{
    if (settings[u"status"_s] == u"closed"_s)
        return {Shape::Released, Texts::tr("Closed"), u"closed"_s};
    if (isDisabled(settings))
        return {Shape::Released, Texts::tr("Disabled"), u"disabled"_s};
    if (settings[u"keyCreatedAt"_s].isNull())
        return {Shape::Warning, Texts::tr("No API key"), u"no_key"_s};
    if (settings[u"failingSince"_s].isString() || settings[u"channelSecret"_s] == u"unreadable"_s)
        return {Shape::Warning, Texts::tr("Failing"), u"failing"_s};
    if (!requestId.isEmpty())
        return {Shape::Waiting, Texts::tr("Change pending"), u"pending"_s};
    return {Shape::Completed, Texts::tr("Active"), u"active"_s};
}

bool SetupAction::addsEntry() const
{
    return change == u"add"_s || change == u"adopt"_s || change == u"open"_s;
}

QStringList setupNounIds()
{
    return ids("merchant provider account operator limit webhook channel");
}

SetupNoun setupNoun(const QString& id)
{
    const QVector<SetupNoun (*)()> all{merchants, providers, accounts, operators, limits, webhooks, channels};
    return all.at(setupNounIds().indexOf(id))();
}

} // namespace tekil::ui::setup
