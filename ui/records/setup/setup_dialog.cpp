#include "ui/records/setup/setup_dialog.h"

#include "core/base/sealed_box.h"
#include "sql_console.h"
#include "ui/records/actions/action_words.h"
#include "ui/records/actions/setup_text.h"
#include "ui/records/setup/channel_fields.h"
#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/texts/act_words.h"
#include "ui/toolkit/widgets/text/format.h"
#include "ui/toolkit/widgets/text/metric_text.h"

#include <QBoxLayout>
#include <QJsonDocument>

namespace tekil::ui::setup {

using namespace Qt::Literals::StringLiterals;

namespace {

// The fields that name a new object.
QStringList nameFields()
{
    return {u"name"_s, u"login"_s, u"existingLogin"_s};
}

QJsonObject initialValues(const SetupEntry& entry, const QJsonObject& draft = {})
{
    QJsonObject values{{u"overlapMs"_s, 86'400'000},      {u"timeoutMs"_s, 5'000},
                       {u"keyWindowMs"_s, 86'400'000},    {u"inquiryGraceMs"_s, 30'000},
                       {u"accountKind"_s, u"customer"_s}, {u"sameAccount"_s, false},
                       {u"providerKind"_s, u"generic"_s}, {u"channelKind"_s, u"chat"_s}};
    for (const QJsonObject& given : {entry.settings, draft})
        for (auto setting = given.begin(); setting != given.end(); ++setting)
            values[setting.key()] = *setting;
    if (values[u"owner"_s].toString().startsWith(u"•••"_s))
        values.remove(u"owner"_s);
    return values;
}

} // namespace

SetupDialog::SetupDialog(Session* session, SetupAction action, SetupEntry entry, QWidget* over,
                         const QJsonObject& draft)
    : FormDialog(over, 600), m_session(session), m_action(std::move(action)), m_entry(std::move(entry)),
      m_form(new SetupForm(m_action.mode == SetupAction::Mode::Approval ? m_action.fields + QStringList{u"reason"_s}
                                                                        : m_action.fields,
                           initialValues(m_entry, draft)))
{
    const bool needsApproval = m_action.mode == SetupAction::Mode::Approval;
    const bool isLimit = m_action.kind == u"change_limit"_s;
    const QString title = actions::setupChangeTitle(m_action.kind, m_action.change);
    QStringList lines{isLimit ? actions::limitTitle(m_entry.id) : m_entry.id, m_action.explanation,
                      needsApproval ? tr("Takes effect after a finance operator other than you approves it.")
                                    : tr("Takes effect immediately.")};
    if (!draft.isEmpty()
        && (m_action.secret != SecretKind::None || m_form->has(u"givenApiSecret"_s) || m_form->has(u"channelUrl"_s)))
        lines.insert(2, tr("The secrets of the earlier request were discarded."));
    lines.prepend(draft[u"objection"].toString());
    lines.removeAll(QString());
    setHeading(title, lines.join(u'\n'));
    body()->addWidget(m_form);
    if (needsApproval)
        session->ask(Lane::Inspector, {statement(sql::console::setup::approvers)}, this,
                     [this, title, lines](const Answer& answer) mutable {
                         if (answer.failed() || !m_actId.isEmpty())
                             return;
                         lines.back() = actions::approversText(
                             QJsonDocument::fromJson(answer.rows.front().front().text(0).toUtf8()).object());
                         setHeading(title, lines.join(u'\n'));
                         grow();
                     });
    actButton()->setText(needsApproval ? tr("Request approval") : title);
    if (isLimit)
        explainLimit();
    if (m_action.fields.contains(u"amount"_s))
        m_form->setHint(u"amount"_s, m_entry.settings[u"currency"_s].toString());
    if (m_action.change == u"set"_s && m_action.fields.contains(u"owner"_s))
        m_form->setHint(u"owner"_s, tr("Current: %1").arg(setupValueText(u"owner"_s, m_entry.settings[u"owner"_s])));
    if (m_action.kind == u"change_provider"_s) {
        m_provider.emplace(m_form, m_entry.settings);
        connect(m_form, &SetupForm::edited, this, [this](const QString& id) {
            if (id != u"providerKind"_s)
                return;
            m_provider->showFieldsOfKind();
            grow();
        });
    }
    if (m_form->has(u"channelKind"_s)) {
        showChannelFields(*m_form);
        connect(m_form, &SetupForm::edited, this, [this](const QString& id) {
            if (id != u"channelKind"_s)
                return;
            showChannelFields(*m_form);
            grow();
        });
    }
    connect(actButton(), &Button::clicked, this, &SetupDialog::submit);
    // After an edit, the next attempt is a new action.
    connect(m_form, &SetupForm::edited, this, [this] {
        if (const ActState* act = m_session->acts().find(m_actId); act && act->isOver())
            m_session->acts().dismiss(std::exchange(m_actId, {}));
    });
    readChoices();
    m_form->focusFirst();
}

void SetupDialog::explainLimit()
{
    const QString unit = m_entry.settings[u"unit"_s].toString(), metric = metricOfLimit(m_entry.id);
    const bool isAmount = unit == u"whole_units"_s;
    QString hint = isAmount               ? tr("In whole units of the currency.")
                   : !metric.isEmpty()    ? tr("Unit: %1.").arg(unitName(unitOf(metric)))
                   : unit == u"hours"_s   ? tr("In hours.")
                   : unit == u"seconds"_s ? tr("In seconds.")
                                          : QString();
    if (m_entry.settings[u"mayBeNone"_s].toBool())
        hint += u' ' + tr("Leave empty for no limit.");
    m_form->setHint(u"value"_s, hint);
    m_form->setShown(u"limitCurrency"_s, isAmount && m_entry.settings[u"currency"_s].isNull());
}

void SetupDialog::readChoices()
{
    m_session->ask(Lane::Inspector,
                   {statement(sql::console::setup::choices), statement(sql::console::setup::providerKinds)}, this,
                   [this](const Answer& answer) {
                       if (answer.failed()) {
                           band()->setText(tr("Could not load the choices."), tr("Close this form and open it again."));
                           return band()->show();
                       }
                       QMap<QString, QStringList> names;
                       for (const Row& row : answer.rows.front())
                           names[row.text(0)] << row.text(1);
                       for (auto field = names.cbegin(); field != names.cend(); ++field)
                           m_form->setChoices(field.key(), *field);
                       m_publicKey = QByteArray::fromHex(answer.rows.back().front().text(4).toLatin1()).toStdString();
                       if (m_provider)
                           m_provider->setKinds(answer.rows.back());
                   });
}

std::optional<Act> SetupDialog::actOf(QJsonObject values)
{
    QString object = m_entry.id.isEmpty() ? u"new"_s : m_entry.id;
    for (const QString& id : nameFields())
        if (values.contains(id))
            object = values.take(id).toString();
    if (const QString currency = values.take(u"limitCurrency"_s).toString(); !currency.isEmpty())
        object += u'.' + currency;
    QVariant amount(QMetaType::fromType<qlonglong>());
    if (const QJsonValue value = values.take(u"value"_s); value.isDouble())
        amount = value.toInteger();
    if (!values.take(u"amount"_s).isUndefined()) {
        const auto minor = m_form->minorUnits(u"amount"_s, m_entry.settings[u"currency"_s].toString());
        if (!minor)
            return std::nullopt;
        amount = qlonglong(*minor);
    }
    const QString given = m_action.secret == SecretKind::Password ? u"givenPassword"_s : u"givenSecret"_s;
    NewSecret secret = makeSecret(m_action.secret, values.take(given).toString(), m_session->facts().cell);
    if (!secret.problem.isEmpty()) {
        m_form->markWrong(given, secret.problem);
        return std::nullopt;
    }
    if (m_action.secret == SecretKind::EventSecret || m_action.secret == SecretKind::WebhookSecret) {
        // A server may run without a secrets key.
        if (const auto sealed = sealSecret(secret.stored.toStdString(), m_publicKey))
            secret.stored = QByteArray::fromStdString(*sealed);
    } else if (m_provider || m_form->has(u"channelKind"_s)) {
        const std::optional<QByteArray> credentials = m_provider ? m_provider->takeCredentials(values, m_publicKey)
                                                                 : takeChannelSecret(*m_form, values, m_publicKey);
        if (!credentials)
            return std::nullopt;
        secret.stored = *credentials;
    }
    m_shownSecret = secret.shown;
    const QString reason = values.take(u"reason"_s).toString();
    // Only edited settings are sent, so that a colleague's change of another one is kept.
    const QJsonObject initial = initialValues(m_entry);
    for (const QString& id : values.keys())
        if (m_action.change == u"set"_s
            && (values[id] == initial[id] || (!initial.contains(id) && values[id].isNull())))
            values.remove(id);
    values[u"change"_s] = m_action.change;
    return Act{statement(sql::console::setup::change,
                         {{u":kind"_s, m_action.kind},
                          {u":object_id"_s, object},
                          {u":amount_minor"_s, amount},
                          {u":change"_s, QString::fromUtf8(QJsonDocument(values).toJson(QJsonDocument::Compact))},
                          {u":secret"_s, QString::fromLatin1(secret.stored.toHex())},
                          {u":reason"_s, reason}}),
               windowTitle() + u": "_s + object};
}

void SetupDialog::submit()
{
    if (const ActState* before = m_session->acts().find(m_actId); before && before->maySendAgain()) {
        actButton()->setEnabled(false);
        m_form->setEnabled(false);
        return m_session->acts().sendAgain(m_actId);
    }
    band()->hide();
    const std::optional<QJsonObject> values = m_form->read();
    const std::optional<Act> act = values ? actOf(*values) : std::nullopt;
    if (!act)
        return grow();
    actButton()->setEnabled(false);
    m_form->setEnabled(false);
    m_actId = m_session->acts().submit(*act, this, [this](const ActState& state) { onAct(state); });
}

void SetupDialog::onAct(const ActState& state)
{
    if (state.answer[u"outcome"_s] == u"done"_s) {
        Q_EMIT changed(state.answer);
        return m_shownSecret.isEmpty() ? accept() : showSecret();
    }
    actButton()->setEnabled(state.isOver());
    m_form->setEnabled(state.isOver());
    if (state.kind != ActState::Kind::Sending && !markRefusal(state.answer)) {
        const ActMessage message = messageOf(state);
        band()->setKind(message.kind);
        if (state.answer[u"code"_s] == u"open_request"_s)
            band()->setText(tr("Another change of this record is waiting for approval."),
                            tr("It must first be approved, rejected or withdrawn on the Approvals page."));
        else
            band()->setText(message.sentence, message.whatToDo);
        band()->show();
    }
    grow();
}

bool SetupDialog::markRefusal(const QJsonObject& answer)
{
    const QString code = answer[u"code"_s].toString();
    QJsonObject facts = answer[u"facts"_s].toObject();
    if (code == u"amount_invalid"_s && facts.contains(u"atMost"_s)) {
        facts[u"problem"_s] = u"range"_s;
        return m_form->markWrong(u"value"_s, setupProblemText(facts));
    }
    if (code == u"no_change"_s)
        return m_form->markWrong(u"givenApiSecret"_s, tr("Enter the new secret, or change another field."));
    const QString field = facts[u"field"_s].toString();
    const QStringList candidates = code.startsWith(u"text_"_s) ? QStringList{u"reason"_s}
                                   : field == u"name"_s        ? nameFields()
                                   : field == u"apiSecret"_s   ? QStringList{u"givenApiSecret"_s}
                                   : field == u"secret"_s      ? QStringList{u"givenSecret"_s}
                                                               : QStringList{field};
    return std::ranges::any_of(
        candidates, [&](const QString& id) { return m_form->markWrong(id, refusalWords(code, facts).sentence); });
}

void SetupDialog::showSecret()
{
    m_actId.clear();
    m_form->hide();
    band()->hide();
    actButton()->hide();
    setHeading(tr("Approval requested"),
               tr("Copy this now: it cannot be shown again. It starts to work when the request is approved."));
    const QString field = m_action.secret == SecretKind::ApiKey     ? u"apiKey"_s
                          : m_action.secret == SecretKind::Password ? u"password"_s
                                                                    : u"secret"_s;
    auto* box = new CopyBox(setupField(field).label, m_shownSecret);
    body()->addWidget(box);
    cancelButton()->setText(tr("Done"));
    box->findChild<Button*>()->setFocus();
    resize(width(), std::min(height(), px(280)));
}

// Closing while the request is on its way would lose its secret. Once the connection is lost, closing is allowed.
void SetupDialog::reject()
{
    const ActState* act = m_session->acts().find(m_actId);
    if (m_shownSecret.isEmpty() || !act || act->kind != ActState::Kind::Sending)
        FormDialog::reject();
}

} // namespace tekil::ui::setup
