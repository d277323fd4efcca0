#include "ui/records/setup/setup_forms.h"

#include "sql_console.h"
#include "ui/records/setup/setup_columns.h"
#include "ui/records/setup/setup_dialog.h"

#include <QCoreApplication>
#include <algorithm>

namespace tekil::ui::setup {

using namespace Qt::Literals::StringLiterals;

namespace {

struct FormText {
    Q_DECLARE_TR_FUNCTIONS(SetupForms)
};

QString savedText(const QString& action, const QJsonObject& answer)
{
    if (const QJsonValue account = answer[u"facts"][u"accountId"]; account.isDouble() && action == u"add")
        return FormText::tr("Account %1 opened.").arg(account.toInteger());
    const QHash<QString, QString> texts{{u"fetch"_s, FormText::tr("Fetch requested.")},
                                        {u"resend"_s, FormText::tr("Events queued.")},
                                        {u"test"_s, FormText::tr("Connection test requested.")}};
    return texts.value(action, FormText::tr("Change saved."));
}

} // namespace

QString setupObstacle(const Session& session)
{
    const QString& role = session.facts().role;
    if (role != u"admin"_s && role != u"finance"_s)
        return FormText::tr("Only admin and finance operators change the setup.");
    return session.state().reads() ? QString() : FormText::tr("Not connected.");
}

Query entryQuery(const QString& noun, const QString& id)
{
    ListQuery list = noun == u"account" ? ListQuery(sql::console::setup::accounts)
                                        : ListQuery(sql::console::setup::entries).value(u":nouns"_s, noun);
    return list.where(u"id"_s, {{u":id"_s, id}}).value(u":limit"_s, 1).build();
}

QVector<SetupAction> actionsFor(const SetupEntry& entry)
{
    QVector<SetupAction> offered = setupNoun(entry.noun).actions;
    offered.removeIf([&entry](const SetupAction& action) {
        return action.addsEntry() || (action.isOffered && !action.isOffered(entry.settings));
    });
    std::ranges::stable_partition(offered, [](const SetupAction& action) { return action.id == u"enable"_s; });
    return offered;
}

void openSetupForm(Session* session, const SetupAction& action, const SetupEntry& entry, MessageBand* band,
                   std::function<void()> changed)
{
    auto* dialog = new SetupDialog(session, action, entry, band->parentWidget());
    QObject::connect(dialog, &SetupDialog::changed, band,
                     [band, id = action.id, changed = std::move(changed)](const QJsonObject& answer) {
                         if (answer[u"request"].isObject())
                             band->showResult(MessageBand::Kind::Pending, FormText::tr("Approval requested."),
                                              FormText::tr("Follow it under Approvals."));
                         else
                             band->showResult(MessageBand::Kind::Quiet, savedText(id, answer));
                         changed();
                     });
    dialog->open();
}

void useEntryColumns(TableExport& table, const QString& noun)
{
    const QVector<Column> columns = entryColumns(noun);
    table.subject = u"list setup-"_s + noun;
    table.columns = QVector<Column>{{u"#id"_s, FormText::tr("ID")}} + columns;
    table.cells = [columns](const Row& row) {
        const SetupEntry entry = SetupEntry::from(row);
        return QVariantList{entry.id} + cellsOf(row, columns, entryCells(entry, columns));
    };
}

} // namespace tekil::ui::setup
