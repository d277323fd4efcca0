#include "ui/toolkit/texts/setup_fields.h"

#include "core/base/currency.h"
#include "core/base/setup_field.h"
#include "ui/toolkit/widgets/text/format.h"
#include "ui/toolkit/widgets/text/role_words.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QJsonArray>
#include <QTimeZone>

#include <map>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;
using enum SetupField::Type;

namespace {

struct Texts {
    Q_DECLARE_TR_FUNCTIONS(SetupFields)
};

using Fields = QHash<QString, SetupField>;

// The texts of a field whose type is declared in core/base/setup_field.h.
SetupField declared(const QString& label, const QString& hint = {})
{
    return {.label = label, .hint = hint};
}

SetupField::Type inputType(const DeclaredField& field)
{
    static const std::map<std::string_view, SetupField::Type> types{
        {"flag", Flag},         {"on_off", Flag},      {"whole", Whole},     {"account", Whole},
        {"duration", Duration}, {"amount", Decimal},   {"decimal", Decimal}, {"statuses", Statuses},
        {"choice", Choice},     {"provider", Choice},  {"profile", Choice},  {"provider_kind", Choice},
        {"currency", Choice},   {"credential", Choice}};
    const auto found = types.find(field.type);
    return found == types.end() ? Text : found->second;
}

Fields merchantFields()
{
    return {
        {u"name"_s,
         {Text, Texts::tr("Name"), Texts::tr("Lower-case letters, digits, _ and -. It cannot be changed later.")}},
        {u"merchant"_s, {Choice, Texts::tr("Merchant")}},
        {u"defaultAccountId"_s,
         declared(Texts::tr("Default account"),
                  Texts::tr("The account to debit when a payment names none. Leave empty for card payments."))},
        {u"allowForeignAccount"_s, declared(Texts::tr("Allow another merchant's account"))},
        {u"doubtfulAccountIds"_s, {Statuses, Texts::tr("Grants to review")}},
        {u"provider"_s, declared(Texts::tr("Default provider"))},
        {u"fallbackProvider"_s, declared(Texts::tr("Fallback provider"),
                                         Texts::tr("Takes checkouts while the default provider is unavailable."))},
        {u"limit"_s, declared(Texts::tr("Largest payment"), Texts::tr("Leave empty for no limit."))},
        {u"rate"_s, declared(Texts::tr("Requests per second"), Texts::tr("Leave empty for no limit."))},
        {u"apiVersion"_s,
         declared(Texts::tr("API version"), Texts::tr("1 or 2. Only version 2 reports corrected outcomes."))},
        {u"refunds"_s, declared(Texts::tr("May refund through the API"))},
        {u"withdrawals"_s, declared(Texts::tr("May withdraw through the API"))},
        {u"approveAbove"_s,
         declared(Texts::tr("Approve withdrawals above"), Texts::tr("In any currency. Leave empty for no threshold."))},
        {u"dailyLimit"_s,
         declared(Texts::tr("Daily withdrawal limit"),
                  Texts::tr("The most that leaves without approval in 24 hours. If empty, the threshold applies."))},
        {u"accountId"_s, declared(Texts::tr("Account number"))},
        {u"accountIds"_s, {Statuses, Texts::tr("May debit accounts")}},
        {u"grantedProvider"_s, declared(Texts::tr("Provider"))},
        {u"providers"_s, {Statuses, Texts::tr("Own providers")}},
        {u"customerId"_s, declared(Texts::tr("Customer ID"), Texts::tr("Exactly as the merchant sent it."))},
        {u"customerPayments"_s, {Whole, Texts::tr("Payments linked to the customer")}},
        {u"customerWallets"_s, {Whole, Texts::tr("Wallets linked to the customer")}},
        {u"apiKey"_s, {Choice, Texts::tr("API key")}},
        {u"readKey"_s, {Choice, Texts::tr("Read-only key")}},
        {u"readKeyCreatedAt"_s, {Time, Texts::tr("Read-only key created")}},
        {u"events"_s, declared(Texts::tr("Keep events without a webhook"))},
        {u"eventId"_s, declared(Texts::tr("Event ID"))},
        {u"delivery"_s, {Choice, Texts::tr("Delivery")}},
        {u"oldKeys"_s, {Choice, Texts::tr("Previous API keys")}},
        {u"keyCreatedAt"_s, {Time, Texts::tr("API key created")}},
        {u"oldKeyExpiresAt"_s, {Time, Texts::tr("Previous key expires")}},
        {u"overlapMs"_s,
         declared(Texts::tr("Overlap"),
                  Texts::tr("How long the previous one still works after approval. Enter 0 to end it at once."))},
        {u"disabled"_s, {Flag, Texts::tr("Disabled")}},
        {u"webhookUrl"_s,
         declared(Texts::tr("Endpoint URL"), Texts::tr("Receives the events that are created from now on."))},
        {u"allowPrivate"_s, declared(Texts::tr("Allow private addresses"))},
        {u"secret"_s, {Choice, Texts::tr("Signing secret")}},
        {u"signingSecret"_s, {Choice, Texts::tr("Signing secret")}},
        {u"secretCreatedAt"_s, {Time, Texts::tr("Signing secret created")}},
        {u"oldSecretExpiresAt"_s, {Time, Texts::tr("Previous secret expires")}}};
}

Fields providerFields()
{
    return {
        {u"bank"_s, {Choice, Texts::tr("Provider type")}},
        {u"simulated"_s, {Flag, Texts::tr("Simulated bank")}},
        {u"shared"_s, {Flag, Texts::tr("Open to all merchants")}},
        {u"merchants"_s, {Statuses, Texts::tr("Belongs to")}},
        {u"url"_s, declared(Texts::tr("Base URL"), Texts::tr("For example https://api.example.com/v1"))},
        {u"sameAccount"_s,
         declared(
             Texts::tr("Same provider account"),
             Texts::tr(
                 "Select only if the provider still knows every earlier request. Otherwise, open payments are never "
                 "sent again after this change."))},
        {u"capability"_s,
         declared(Texts::tr("Capabilities"),
                  Texts::tr("Claiming a capability that the provider lacks can charge a customer twice."))},
        {u"features"_s, declared(Texts::tr("Features"),
                                 Texts::tr("The optional calls that it supports, for example authorize,checkout"))},
        {u"protocol"_s,
         declared(
             Texts::tr("Protocol version"),
             Texts::tr("Version 2 adds the order number, the merchant and the buyer. The gateway must accept them."))},
        {u"paymentMethods"_s, declared(Texts::tr("Payment methods"),
                                       Texts::tr("For example card,ideal,sepa_debit. Leave empty for cards only."))},
        {u"publicUrl"_s,
         declared(Texts::tr("Public URL"),
                  Texts::tr("Where customers reach this engine. iyzico's checkout returns them there."))},
        {u"timeoutMs"_s, declared(Texts::tr("Timeout"))},
        {u"keyWindowMs"_s,
         declared(Texts::tr("Idempotency key retention"), Texts::tr("How long the provider remembers a key."))},
        {u"inquiryGraceMs"_s,
         declared(Texts::tr("Inquiry delay"), Texts::tr("How long a charge may take to appear in status inquiries."))},
        {u"notFoundFinal"_s,
         declared(Texts::tr("“Not found” is final"),
                  Texts::tr("After the inquiry delay, “not found” fails the payment and releases its reservation."))},
        {u"maxConcurrency"_s, declared(Texts::tr("Simultaneous calls"))},
        {u"definiteRefusals"_s,
         declared(Texts::tr("Definite refusals"),
                  Texts::tr("HTTP statuses that prove that nothing was charged, such as 400, 422."))},
        {u"profile"_s, declared(Texts::tr("Settlement profile"))},
        {u"cutOff"_s, declared(Texts::tr("Cut-off time"), Texts::tr("When the provider's day begins, such as 23:00."))},
        {u"zone"_s, declared(Texts::tr("Time zone"), Texts::tr("For example Europe/Istanbul"))},
        {u"folder"_s,
         declared(Texts::tr("Watched folder"),
                  Texts::tr("A folder on the engine's computer. Its files are applied without approval."))},
        {u"settlementGraceMs"_s,
         declared(Texts::tr("Booking delay"), Texts::tr("How far the provider's clock and books may lag behind."))},
        {u"feePercent"_s,
         declared(Texts::tr("Agreed fee, percent"), Texts::tr("Leave both fees empty to skip the fee check."))},
        {u"feeFixed"_s, declared(Texts::tr("Agreed fee, per charge"))},
        {u"givenSecret"_s,
         {Password, Texts::tr("Secret from the provider"), Texts::tr("Leave empty to generate one."), true}}};
}

Fields accessFields()
{
    return {{u"providerKind"_s, declared(Texts::tr("Provider type"))},
            {u"apiSecret"_s, declared(Texts::tr("API secret"))},
            {u"givenApiSecret"_s, {Password, Texts::tr("API secret")}},
            {u"removeApiSecret"_s, {Flag, Texts::tr("Remove the API secret")}},
            {u"clientCertificate"_s, declared(Texts::tr("Client certificate"))},
            {u"clientCertificateFile"_s,
             {File, Texts::tr("Client certificate"), Texts::tr("A PEM file with the certificate and its private key."),
              true}},
            {u"removeClientCertificate"_s, {Flag, Texts::tr("Remove the client certificate")}},
            {u"ca"_s, declared(Texts::tr("Private CA"))},
            {u"caFile"_s,
             {File, Texts::tr("Private CA"),
              Texts::tr("A PEM file. It is trusted instead of the system's certificates."), true}},
            {u"removeCa"_s, {Flag, Texts::tr("Remove the private CA")}},
            {u"proxy"_s, declared(Texts::tr("Proxy"), Texts::tr("For example http://proxy.example.com:3128"))},
            {u"proxyLogin"_s, declared(Texts::tr("Proxy login"))},
            {u"givenProxyLogin"_s,
             {Password, Texts::tr("Proxy login"), Texts::tr("The user name, a colon, then the password.")}},
            {u"removeProxyLogin"_s, {Flag, Texts::tr("Remove the proxy login")}},
            {u"ratePerMinute"_s, declared(Texts::tr("Requests per minute"), Texts::tr("Leave empty for no limit."))},
            {u"eventSecret"_s, {Choice, Texts::tr("Signing secret")}},
            {u"connection"_s, {Choice, Texts::tr("Connection test")}},
            {u"connectionDetail"_s, {Text, Texts::tr("Test details")}},
            {u"connectionTestedAt"_s, {Time, Texts::tr("Tested")}}};
}

Fields ownerFields()
{
    return {
        {u"business"_s,
         {Choice, Texts::tr("Whose money is it?"),
          Texts::tr("A shop bears the provider's fees and receives its payouts. On a platform, merchants bear the "
                    "fees and withdraw only settled money.")}},
        {u"feesPaidBy"_s, declared(Texts::tr("Fees are paid by"))},
        {u"payoutsTo"_s,
         declared(Texts::tr("Payouts go to"),
                  Texts::tr("Choose Merchant for your own shop. Each payout then lowers its balance."))},
        {u"otherTraffic"_s, declared(Texts::tr("Other systems on this account"),
                                     Texts::tr("If expected, their lines are posted to one account, without cases."))},
        {u"bankText"_s,
         declared(Texts::tr("Text on bank statements"),
                  Texts::tr("Such as STRIPE. In later statements, a deposit with this text is matched by its amount "
                            "and day."))},
        {u"settledOnly"_s, declared(Texts::tr("May withdraw only settled card money"))}};
}

Fields fetchFields()
{
    return {
        {u"fetchFrom"_s, declared(Texts::tr("Fetch from"),
                                  Texts::tr("The first day, such as 2026-03-05. Leave empty to turn fetching off."))},
        {u"fetchEveryMs"_s, declared(Texts::tr("Fetch interval"))},
        {u"fetch"_s, {Choice, Texts::tr("Settlement fetch")}},
        {u"fetchStatus"_s, {Choice, Texts::tr("Settlement fetch")}},
        {u"fetchingDay"_s, {Text, Texts::tr("Day being fetched")}},
        {u"fetchedRows"_s, {Whole, Texts::tr("Rows read in this pass")}},
        {u"fetchedAt"_s, {Time, Texts::tr("Last successful fetch")}},
        {u"fetchFailedAt"_s, {Time, Texts::tr("Last failed fetch")}},
        {u"fetchError"_s, {Choice, Texts::tr("Last fetch error")}},
        {u"fetchErrorDetail"_s, {Text, Texts::tr("Error details")}},
        {u"from"_s, declared(Texts::tr("First day"), Texts::tr("For example 2026-03-05"))},
        {u"to"_s, declared(Texts::tr("Last day"))}};
}

Fields channelFields()
{
    return {{u"channelKind"_s, declared(Texts::tr("Channel type"))},
            {u"channelUrl"_s, declared(Texts::tr("URL"))},
            {u"channelSecret"_s, {Choice, Texts::tr("Stored secret")}},
            {u"mailFrom"_s, declared(Texts::tr("Sender address"))},
            {u"mailTo"_s, declared(Texts::tr("Recipients"), Texts::tr("E-mail addresses, separated by commas."))},
            {u"mailUser"_s, {Text, Texts::tr("SMTP user"), Texts::tr("Leave empty to use the sender address."), true}},
            {u"mailPassword"_s,
             {Password, Texts::tr("SMTP password"), Texts::tr("Leave empty if the server needs no login.")}},
            {u"unsent"_s, {Whole, Texts::tr("Unsent notifications")}},
            {u"lastSentAt"_s, {Time, Texts::tr("Last delivery")}},
            {u"failingSince"_s, {Time, Texts::tr("Failing since")}},
            {u"lastError"_s, {Text, Texts::tr("Last error")}}};
}

Fields otherFields()
{
    return {{u"currency"_s, declared(Texts::tr("Currency"))},
            {u"ledgerZone"_s,
             {Choice, Texts::tr("Business time zone"),
              Texts::tr("Day close, reports and today's totals count days in this zone.")}},
            {u"accountKind"_s, declared(Texts::tr("Account type"))},
            {u"owner"_s, declared(Texts::tr("Account holder"))},
            {u"status"_s, {Choice, Texts::tr("Status")}},
            {u"amount"_s, {Decimal, Texts::tr("Amount")}},
            {u"balance"_s,
             {Decimal, Texts::tr("Opening balance"),
              Texts::tr("A payment is declined if the account does not cover it."), true}},
            {u"login"_s, {Text, Texts::tr("Login"), Texts::tr("Lower-case letters, digits, _ and dots.")}},
            {u"existingLogin"_s,
             {Text, Texts::tr("Database login"), Texts::tr("It keeps its password and its other rights.")}},
            {u"role"_s, declared(Texts::tr("Role"))},
            {u"external"_s, {Flag, Texts::tr("Existing database login")}},
            {u"hasLogin"_s, {Flag, Texts::tr("Linked to its login")}},
            {u"createdAt"_s, {Time, Texts::tr("Added")}},
            {u"password"_s, {Choice, Texts::tr("Password")}},
            {u"givenPassword"_s, {Password, Texts::tr("Password"), Texts::tr("Leave empty to generate one."), true}},
            {u"currentPassword"_s, {Password, Texts::tr("Current password")}},
            {u"newPassword"_s,
             {Password, Texts::tr("New password"),
              Texts::tr("At least 12 characters. Spaces and any letters are allowed.")}},
            {u"repeatedPassword"_s, {Password, Texts::tr("Repeat the new password")}},
            {u"value"_s, {Whole, Texts::tr("Value"), {}, true}},
            {u"limitCurrency"_s, {Choice, Texts::tr("Only for this currency"), {}, true}},
            {u"reason"_s, {Text, Texts::tr("Reason"), Texts::tr("Shown to the approver and kept with the request.")}},
            {u"label"_s, {Choice, Texts::tr("Workspace label"), Texts::tr("Shown in every window and dialog.")}},
            {u"port"_s, {Whole, Texts::tr("Merchant API port"), Texts::tr("On 127.0.0.1. Enter 0 for any free port.")}},
            {u"adminPort"_s, {Whole, Texts::tr("Health and metrics port")}}};
}

Fields allFields()
{
    Fields fields = merchantFields();
    fields.insert(providerFields());
    fields.insert(accessFields());
    fields.insert(ownerFields());
    fields.insert(fetchFields());
    fields.insert(channelFields());
    fields.insert(otherFields());
    for (auto entry = fields.begin(); entry != fields.end(); ++entry) {
        if (const DeclaredField* field = findDeclaredField(entry.key().toStdString())) {
            entry->type = inputType(*field);
            entry->isOptional = field->mayBeNull || entry->type == Statuses;
        }
    }
    return fields;
}

QString durationText(std::int64_t ms)
{
    for (const DurationUnit& unit : durationUnits())
        if (ms % unit.ms == 0 && ms > 0)
            return formatter().count(ms / unit.ms) + u' ' + unit.name;
    return u"0"_s;
}

QString rangeText(const QJsonObject& facts)
{
    if (!facts.contains(u"atMost"_s))
        return Texts::tr("This value is too large.");
    const auto bound = [&facts](const QString& name) {
        return setupValueText(facts[u"field"_s].toString(), facts[name]);
    };
    return Texts::tr("Enter a value from %1 to %2.").arg(bound(u"atLeast"_s), bound(u"atMost"_s));
}

} // namespace

SetupField setupField(const QString& id)
{
    return allFields().value(id, {Text, id});
}

QStringList fixedChoices(const QString& id)
{
    if (id == u"ledgerZone"_s) {
        QStringList zones{u"UTC"_s};
        for (const QByteArray& zone : QTimeZone::availableTimeZoneIds())
            if (zone.contains('/'))
                zones << QString::fromLatin1(zone);
        return zones;
    }
    if (id == u"currency"_s || id == u"limitCurrency"_s) {
        QStringList codes;
        for (const Currency& currency : allCurrencies())
            codes << QString::fromStdString(std::string(currency.code()));
        return codes;
    }
    if (const DeclaredField* field = findDeclaredField(id.toStdString())) {
        QStringList codes;
        for (const std::string& code : field->choices())
            codes << QString::fromStdString(code);
        return codes;
    }
    static const QHash<QString, QStringList> choices{{u"bank"_s, {u"simulated"_s, u"own"_s}},
                                                     {u"business"_s, {u"shop"_s, u"platform"_s}},
                                                     {u"label"_s, {u"test"_s, u"prod"_s}}};
    return choices.value(id);
}

QString choiceText(const QString& id, const QString& code)
{
    if (id == u"role"_s)
        return roleWord(code);
    if (id == u"otherTraffic"_s)
        return code == u"none" ? Texts::tr("None") : Texts::tr("Expected");
    if (id == u"business"_s)
        return code == u"shop" ? Texts::tr("My own shop") : Texts::tr("A platform for others");
    if (id.endsWith(u"rovider"_s) || id == u"merchant"_s || id == u"profile"_s || id.endsWith(u"urrency"_s)
        || id == u"ledgerZone"_s || id == u"protocol"_s)
        return code;
    const QHash<QString, QString> texts{{u"none"_s, Texts::tr("Neither idempotency nor status inquiry")},
                                        {u"inquiry"_s, Texts::tr("Status inquiry")},
                                        {u"idempotent"_s, Texts::tr("Idempotency keys")},
                                        {u"idempotent,inquiry"_s, Texts::tr("Idempotency keys and status inquiry")},
                                        {u"customer"_s, Texts::tr("Customer")},
                                        {u"operator"_s, Texts::tr("Platform operator")},
                                        {u"merchant"_s, Texts::tr("Merchant")},
                                        {u"simulated"_s, Texts::tr("Simulated bank (moves no real money)")},
                                        {u"own"_s, Texts::tr("A provider at a URL")},
                                        {u"test"_s, Texts::tr("TEST: trials, no real money")},
                                        {u"prod"_s, Texts::tr("PROD: real money")},
                                        {u"open"_s, Texts::tr("Open", "an account's status")},
                                        {u"closed"_s, Texts::tr("Closed")},
                                        {u"active"_s, Texts::tr("Current")},
                                        {u"revoked"_s, Texts::tr("Revoked")},
                                        {u"new"_s, Texts::tr("New")},
                                        {u"unreadable"_s, Texts::tr("Cannot be decrypted: set it again")},
                                        {u"generic"_s, Texts::tr("Tekil protocol")},
                                        {u"stripe"_s, u"Stripe"_s},
                                        {u"internal"_s, Texts::tr("Wallets (internal)")},
                                        {u"waiting"_s, Texts::tr("Waiting for an engine")},
                                        {u"off"_s, Texts::tr("Off")},
                                        {u"scheduled"_s, Texts::tr("Scheduled")},
                                        {u"fetching"_s, Texts::tr("Fetching")},
                                        {u"failing"_s, Texts::tr("Failing")},
                                        {u"overdue"_s, Texts::tr("Overdue")},
                                        {u"rate_limited"_s, Texts::tr("Rate limit reached")},
                                        {u"import_failed"_s, Texts::tr("Import failed")},
                                        {u"chat"_s, Texts::tr("Chat webhook")},
                                        {u"teams"_s, u"Microsoft Teams"_s},
                                        {u"discord"_s, u"Discord"_s},
                                        {u"email"_s, Texts::tr("E-mail")},
                                        {u"failed"_s, Texts::tr("Failed")},
                                        {u"passed"_s, Texts::tr("Passed")},
                                        {u"reachable"_s, Texts::tr("Reachable")},
                                        {u"unauthorized"_s, Texts::tr("Credentials rejected")},
                                        {u"unreachable"_s, Texts::tr("Unreachable")},
                                        {u"unexpected"_s, Texts::tr("Unexpected response")},
                                        {u"unusable"_s, Texts::tr("Credentials unusable")}};
    return texts.value(code, code);
}

QString setupValueText(const QString& id, const QJsonValue& value)
{
    if (value.isNull() || value.isUndefined() || (value.isArray() && value.toArray().isEmpty()))
        return u"–"_s;
    QString text = value.toVariant().toString();
    static const Fields fields = allFields(); // once, as this runs per cell; a type does not depend on the language
    switch (fields.value(id).type) {
    case Flag: return value.toBool() ? Texts::tr("Yes") : Texts::tr("No");
    case Choice: return choiceText(id, text);
    case Duration: return durationText(value.toInteger());
    case Decimal: return formatter().language() == Language::Turkish ? text.replace(u'.', u',') : text;
    case Statuses: return value.toVariant().toStringList().join(u", "_s);
    case Time: return formatter().full(QDateTime::fromString(text, Qt::ISODateWithMs).toMSecsSinceEpoch() * 1'000);
    case Text:
    case Password:
    case File:
    case Whole: break;
    }
    return text;
}

QString setupProblemText(const QJsonObject& facts)
{
    const QString id = facts[u"id"_s].toString();
    const QHash<QString, QString> texts{
        {u"required"_s, Texts::tr("Enter a value.")},
        {u"unknown_field"_s,
         Texts::tr("The database does not know this setting. Update the console and the engines to one version.")},
        {u"choice"_s, Texts::tr("Select one of the listed values.")},
        {u"range"_s, rangeText(facts)},
        {u"amount"_s, Texts::tr("Enter an amount above zero, with at most 4 decimals.")},
        {u"text"_s, Texts::tr("Use at most 200 characters, on one line.")},
        {u"name"_s, Texts::tr("Use up to 63 of a–z, 0–9, _ and -, starting with a letter or a digit.")},
        {u"login"_s,
         Texts::tr("Use up to 63 of a–z, 0–9, _ and dots, starting with a letter. System names are reserved.")},
        {u"taken"_s, Texts::tr("This name is already in use.")},
        {u"url"_s, Texts::tr("Enter an http:// or https:// URL without credentials or a query.")},
        {u"proxy"_s, Texts::tr("Enter http://host:port, without credentials or a path.")},
        {u"features"_s, Texts::tr("List authorize, checkout or withdraw, separated by commas.")},
        {u"payment_methods"_s,
         Texts::tr("List up to 20 different names in lower case and without spaces, such as card,ideal.")},
        {u"bank_text"_s, Texts::tr("Use up to 60 characters, with a word of at least three letters or digits.")},
        {u"open_stages"_s,
         Texts::tr("An open authorization or checkout will credit this account. Capture or cancel it first.")},
        {u"not_for_kind"_s, Texts::tr("This type of provider does not have this setting.")},
        {u"webhook_url"_s, Texts::tr("Enter the whole http:// or https:// URL, in ASCII and without credentials.")},
        {u"private_address"_s, Texts::tr("This is a private address. Allow private addresses if that is intended.")},
        {u"channel_url"_s,
         Texts::tr("Enter https://host/path for chat, or smtp://host:port for e-mail, without credentials.")},
        {u"chat_url"_s, Texts::tr("Enter the whole https:// URL, in ASCII and without spaces.")},
        {u"smtp_url"_s, Texts::tr("Enter smtp://host:port or smtps://host:port, without a path.")},
        {u"plain_text"_s, Texts::tr("Plain text is allowed only on loopback. Use https://.")},
        {u"not_for_chat"_s, Texts::tr("A chat channel does not have this setting.")},
        {u"mail_address"_s, Texts::tr("Enter one address such as tekil@example.com, without a display name.")},
        {u"mail_addresses"_s, Texts::tr("List up to 20 addresses such as ops@example.com, separated by commas.")},
        {u"statuses"_s, Texts::tr("List HTTP statuses from 400 to 499, except 408, 409, 425 and 429.")},
        {u"time"_s, Texts::tr("Enter a time such as 23:00.")},
        {u"date"_s, Texts::tr("Enter a date such as 2026-03-05 that is not in the future.")},
        {u"fetch_off"_s, Texts::tr("Fetching is off for this provider. Set its start date first.")},
        {u"fetch_period"_s,
         Texts::tr("The period must not begin before the start date of fetching, or end before it begins.")},
        {u"zone"_s, Texts::tr("Enter a time zone such as Europe/Istanbul.")},
        {u"folder"_s, Texts::tr("Enter an absolute path that no other provider uses.")},
        {u"currency"_s, Texts::tr("Select a currency.")},
        {u"no_account"_s, Texts::tr("There is no open customer or merchant account with this number.")},
        {u"foreign_account"_s,
         Texts::tr("This is another merchant's account or wallet. Check the number, or allow it below.")},
        {u"default_account"_s,
         Texts::tr("This is the merchant's default account. Choose another default account first.")},
        {u"in_use"_s,
         Texts::tr(
             "This is an active merchant's default or collection account. Change or disable the merchant first.")},
        {u"not_empty"_s, Texts::tr("The account still has a balance, a debt, a reservation or an open refund.")},
        {u"no_provider"_s, Texts::tr("There is no provider with this name.")},
        {u"default_provider"_s,
         Texts::tr("This is the merchant's default provider. Choose another default provider first.")},
        {u"same_provider"_s, Texts::tr("The default provider and the fallback provider must differ.")},
        {u"no_checkout"_s, Texts::tr("A fallback provider must offer checkouts.")},
        {u"is_fallback"_s,
         Texts::tr("This is a merchant's fallback provider, so it needs checkouts. Remove that fallback first.")},
        {u"internal_provider"_s, Texts::tr("Every merchant may use an internal provider, so it needs no grant.")},
        {u"shared_provider"_s,
         Texts::tr("Every merchant may use this provider until it is granted to one. Grant it to its owner instead.")},
        {u"one_merchant"_s,
         Texts::tr("Payouts can go to a merchant only if exactly one merchant may use this provider.")},
        {u"pays_merchant"_s,
         Texts::tr("This provider pays out to its one merchant. Change that under Providers, Owners first.")},
        {u"no_customer"_s, Texts::tr("This merchant has no payment or wallet with exactly this customer ID.")},
        {u"open_checkout"_s, Texts::tr("This customer's checkout %1 is open. Cancel it first.").arg(id)},
        {u"open_hold"_s, Texts::tr("This customer's authorization %1 is open. Capture or cancel it first.").arg(id)},
        {u"open_payment"_s, Texts::tr("This customer's payment %1 is still Processing or Unknown.").arg(id)},
        {u"open_refund"_s, Texts::tr("This customer's refund %1 is still Processing or Unknown.").arg(id)},
        {u"open_withdrawal"_s, Texts::tr("This customer's withdrawal %1 is still Processing or Unknown.").arg(id)},
        {u"open_request"_s, Texts::tr("An approval request about this customer's payment or wallet is still open.")},
        {u"open_debt"_s, Texts::tr("This customer's wallet %1 has a debt.").arg(id)},
        {u"held_money"_s, Texts::tr("An open case holds money in this customer's wallet %1.").arg(id)},
        {u"open_dispute"_s, Texts::tr("This customer's dispute %1 is still open.").arg(id)},
        {u"open_case"_s, Texts::tr("This customer's case %1 is open or awaits a refund.").arg(id)},
        {u"no_profile"_s, Texts::tr("There is no settlement profile with this name.")},
        {u"no_event"_s, Texts::tr("The merchant has no such event in the last 30 days.")},
        {u"no_old_key"_s, Texts::tr("No previous API key is still valid.")},
        {u"no_webhook"_s, Texts::tr("This merchant has no webhook.")},
        {u"has_webhook"_s, Texts::tr("This merchant already has a webhook.")},
        {u"no_login"_s, Texts::tr("The database has no login with this name.")},
        {u"privileged_login"_s,
         Texts::tr("This login has administrative rights or belongs to a service. Use a personal login.")},
        {u"external_login"_s,
         Texts::tr("Tekil does not manage this login's password. Ask your database administrator.")},
        {u"secret"_s, Texts::tr("Enter a secret of 16 to 1,024 characters.")}};
    return texts.value(facts[u"problem"_s].toString());
}

QVector<DurationUnit> durationUnits()
{
    return {{3'600'000, Texts::tr("h", "hours")},
            {60'000, Texts::tr("min", "minutes")},
            {1'000, Texts::tr("s", "seconds")},
            {1, Texts::tr("ms", "milliseconds")}};
}

} // namespace tekil::ui
