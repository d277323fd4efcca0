#include "ui/records/actions/setup_text.h"

#include "ui/records/actions/action_words.h"
#include "ui/toolkit/texts/setup_fields.h"
#include "ui/toolkit/widgets/text/format.h"
#include "ui/toolkit/widgets/text/metric_text.h"

#include <QCoreApplication>

namespace tekil::ui::actions {

using namespace Qt::Literals::StringLiterals;

namespace {

struct Texts {
    Q_DECLARE_TR_FUNCTIONS(SetupChanges)
};

QString currencyOf(const QString& limitId)
{
    const QString last = limitId.section(u'.', -1);
    return last.size() == 3 && last.front().isUpper() ? last : QString();
}

// The changed settings, with the details that this role may read.
QJsonObject settingsAt(const QJsonObject& effect, const QString& side)
{
    QJsonObject settings = effect[side].toObject();
    const QJsonObject details = effect[u"details"_s][side].toObject();
    for (auto detail = details.begin(); detail != details.end(); ++detail)
        settings[detail.key()] = *detail;
    return settings;
}

} // namespace

QString setupChangeTitle(const QString& kind, const QString& change)
{
    const QHash<QString, QString> titles{{u"merchant add"_s, Texts::tr("Add merchant")},
                                         {u"merchant set"_s, Texts::tr("Edit merchant")},
                                         {u"merchant enable"_s, Texts::tr("Enable merchant")},
                                         {u"merchant disable"_s, Texts::tr("Disable merchant")},
                                         {u"merchant rotate_key"_s, Texts::tr("Rotate API key")},
                                         {u"merchant rotate_read_key"_s, Texts::tr("New read-only key")},
                                         {u"merchant revoke_read_keys"_s, Texts::tr("Revoke read-only keys")},
                                         {u"merchant revoke_old_keys"_s, Texts::tr("Revoke previous keys")},
                                         {u"merchant revoke_all_keys"_s, Texts::tr("Revoke all keys")},
                                         {u"merchant grant"_s, Texts::tr("Grant account access")},
                                         {u"merchant revoke_grant"_s, Texts::tr("Revoke account access")},
                                         {u"merchant grant_provider"_s, Texts::tr("Grant provider access")},
                                         {u"merchant revoke_provider"_s, Texts::tr("Revoke provider access")},
                                         {u"merchant erase_customer"_s, Texts::tr("Erase customer")},
                                         {u"provider add"_s, Texts::tr("Add provider")},
                                         {u"provider set"_s, Texts::tr("Edit provider")},
                                         {u"provider test"_s, Texts::tr("Test connection")},
                                         {u"provider fetch"_s, Texts::tr("Fetch settlement data")},
                                         {u"provider refetch"_s, Texts::tr("Fetch a period again")},
                                         {u"provider enable"_s, Texts::tr("Enable provider")},
                                         {u"provider disable"_s, Texts::tr("Disable provider")},
                                         {u"provider rotate_secret"_s, Texts::tr("Rotate event secret")},
                                         {u"webhook add"_s, Texts::tr("Add webhook")},
                                         {u"webhook set"_s, Texts::tr("Edit webhook")},
                                         {u"webhook rotate_secret"_s, Texts::tr("Rotate signing secret")},
                                         {u"webhook test"_s, Texts::tr("Send test event")},
                                         {u"webhook resend"_s, Texts::tr("Resend events")},
                                         {u"webhook remove"_s, Texts::tr("Remove webhook")},
                                         {u"channel add"_s, Texts::tr("Add notification channel")},
                                         {u"channel test"_s, Texts::tr("Send test message")},
                                         {u"channel remove"_s, Texts::tr("Remove notification channel")},
                                         {u"account open"_s, Texts::tr("Open account")},
                                         {u"account set"_s, Texts::tr("Rename account")},
                                         {u"account close"_s, Texts::tr("Close account")},
                                         {u"account fund"_s, Texts::tr("Add funds")},
                                         {u"operator add"_s, Texts::tr("Add operator")},
                                         {u"operator adopt"_s, Texts::tr("Add existing login")},
                                         {u"operator role"_s, Texts::tr("Change role")},
                                         {u"operator reset_password"_s, Texts::tr("Reset password")},
                                         {u"operator enable"_s, Texts::tr("Enable operator")},
                                         {u"operator disable"_s, Texts::tr("Disable operator")},
                                         {u"limit set"_s, Texts::tr("Change limit")}};
    return titles.value(kind.section(u'_', 1) + u' ' + change);
}

QString limitTitle(const QString& limitId)
{
    if (const QString metric = metricOfLimit(limitId); !metric.isEmpty())
        return Texts::tr("Alarm threshold: %1").arg(metricTitle(metric));
    const QString kind = kindWord(limitId.section(u'.', 1, 1));
    const QHash<QString, QString> titles{{u"two_deciders_above"_s, Texts::tr("%1: two approvals above").arg(kind)},
                                         {u"may_decide_up_to"_s, Texts::tr("%1: approval limit").arg(kind)},
                                         {u"valid_for"_s, Texts::tr("%1: request expires after").arg(kind)},
                                         {u"ask_pause"_s, Texts::tr("Pause between manual status inquiries")},
                                         {u"asks_a_minute"_s, Texts::tr("Manual status inquiries per minute")}};
    const QString title = titles.value(limitId.section(u'.', 0, 0), limitId), currency = currencyOf(limitId);
    return currency.isEmpty() ? title : u"%1 (%2)"_s.arg(title, currency);
}

QString limitValueText(const QString& limitId, const QJsonValue& value)
{
    if (const QString metric = metricOfLimit(limitId); !metric.isEmpty())
        return thresholdText(metric, value.isDouble() ? std::optional<std::int64_t>(value.toInteger()) : std::nullopt);
    if (!value.isDouble())
        return Texts::tr("No limit");
    const QString measure = limitId.section(u'.', 0, 0);
    if (measure == u"valid_for"_s || measure == u"ask_pause"_s)
        return setupValueText(u"timeoutMs"_s, value.toInteger() * (measure == u"valid_for"_s ? 3'600'000 : 1'000));
    return (formatter().count(value.toInteger()) + u' ' + currencyOf(limitId)).trimmed();
}

QVector<ChangeRow> setupRows(const QJsonObject& effect)
{
    const QJsonObject before = settingsAt(effect, u"before"_s), after = settingsAt(effect, u"after"_s);
    if (const QString limitId = after[u"limitId"_s].toString(); !limitId.isEmpty()) {
        const QString metric = metricOfLimit(limitId);
        return {{metric.isEmpty() ? limitTitle(limitId) : metricTitle(metric),
                 {limitValueText(limitId, before[u"value"_s]), limitValueText(limitId, after[u"value"_s])}}};
    }
    QVector<ChangeRow> rows;
    for (auto field = after.begin(); field != after.end(); ++field)
        rows << ChangeRow{setupField(field.key()).label,
                          {setupValueText(field.key(), before[field.key()]), setupValueText(field.key(), *field)}};
    return rows;
}

QStringList setupNotes(const QJsonObject& effect)
{
    const QJsonObject after = effect[u"after"_s].toObject();
    QStringList notes;
    for (const QString& id : {u"url"_s, u"proxy"_s, u"webhookUrl"_s, u"channelUrl"_s, u"mailTo"_s, u"folder"_s})
        if (after[id].isString())
            notes << Texts::tr("Check this value: %1").arg(after[id].toString());
    if (effect[u"setup"_s][u"change"_s] == u"erase_customer"_s)
        notes << Texts::tr("An erasure cannot be undone.");
    if (after.contains(u"sameAccount"_s))
        notes << (after[u"sameAccount"_s].toBool()
                      ? Texts::tr("Open payments may be sent again. If the provider does not know them, customers are "
                                  "charged twice.")
                      : Texts::tr("Open payments will not be sent again, and may need to be resolved manually."));
    return notes;
}

} // namespace tekil::ui::actions
