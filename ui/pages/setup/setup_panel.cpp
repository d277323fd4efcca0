#include "ui/pages/setup/setup_panel.h"

#include "ui/pages/setup/setup_columns.h"
#include "ui/pages/setup/setup_dialog.h"
#include "ui/pages/setup/setup_source.h"
#include "ui/toolkit/exports/table_export.h"

namespace tekil::ui::setup {

using namespace Qt::Literals::StringLiterals;

namespace {

// The actions that add to a list, each under its noun, a dot and its id.
QVector<std::pair<QString, SetupAction>> addingActions(const QString& list)
{
    QVector<std::pair<QString, SetupAction>> found;
    for (const QString& noun : nounsOfList(list))
        for (const SetupAction& action : setupNoun(noun).actions)
            if (action.addsEntry())
                found.append({noun + u'.' + action.id, action});
    return found;
}

// The settings of one kind are exported with the columns of that kind.
void exportOwnColumns(TableExport& table)
{
    const QString kind = kindInFilter(table.filter);
    if (kind.isEmpty())
        return;
    const SetupNoun noun = setupNoun(kind);
    table.subject = u"list setup-"_s + kind;
    table.columns = table.columns.first(1) + noun.columns();
    table.cells = [cells = noun.cells](const Row& row) {
        const SetupEntry entry = SetupEntry::from(row);
        return QVariantList{entry.id} + cells(entry);
    };
}

ListSpec specOf(Session* session, const QString& list)
{
    const bool isSettings = list == u"settings"_s;
    ListSpec spec{.id = u"setup-"_s + list,
                  .columns = isSettings ? settingColumns : setupNoun(list).columns,
                  .source = new SetupSource(session, list),
                  .detail = new SetupDetail(session, list),
                  .syntax = setupSyntax(list),
                  .listWidth = isSettings || list == u"account"_s ? 0 : 320};
    if (isSettings)
        spec.adjustExport = exportOwnColumns;
    for (const auto& [id, action] : addingActions(list))
        spec.actions << id;
    return spec;
}

} // namespace

SetupPanel::SetupPanel(Session* session, const QString& list) : ListPage(session, specOf(session, list)), m_list(list)
{
    connect(model(), &RecordModel::dataChanged, detail(), &DetailView::refresh);
    connect(detail(), &SetupDetail::actionChosen, this, &SetupPanel::openForm);
    if (splitter())
        connect(model(), &RecordModel::statusChanged, this, &SetupPanel::openFirstRow, Qt::QueuedConnection);
    start();
}

QString SetupPanel::word() const
{
    return m_list == u"settings"_s ? tr("Operators and settings") : setupNoun(m_list).title;
}

QString SetupPanel::termOf(int row, int column) const
{
    static const QStringList searched{u"name"_s, u"accountId"_s, u"owner"_s, u"provider"_s, u"url"_s};
    if (!searched.contains(model()->columns().at(column).id))
        return ListPage::termOf(row, column);
    const QString text = model()->raw(row, column).toString();
    return text.startsWith(u"•••"_s) ? QString() : quotedTerm({}, text);
}

void SetupPanel::openFirstRow()
{
    if (detail()->recordId().isEmpty() && model()->rowCount() > 0)
        open(model()->recordId(0));
}

EmptyText SetupPanel::emptyText() const
{
    if (!filter().isEmpty() || m_list == u"settings"_s)
        return {EmptyText::Kind::NothingMatches, tr("Nothing matches “%1”.").arg(filter()), {}, tr("Clear filter")};
    const SetupNoun noun = setupNoun(m_list);
    return {EmptyText::Kind::NothingYet, noun.empty, noun.emptyNextStep, {}};
}

void SetupPanel::retranslate()
{
    for (const auto& [id, action] : addingActions(m_list))
        acts()->button(id)->setText(action.button);
    filterField()->setPlaceholderText(m_list == u"account"_s ? tr("Account number or holder") : tr("Name"));
}

void SetupPanel::requery()
{
    ListPage::requery();
    auto* source = static_cast<SetupSource*>(spec().source);
    if (m_list != u"settings"_s || filter().isEmpty() || source->hasLimitIds())
        return;
    session()->ask(Lane::Read, {SetupSource::limitsQuery()}, this, [this, source](const Answer& answer) {
        QStringList ids;
        for (const Row& row : answer.rows.value(0))
            ids << row.text(0);
        source->setLimitIds(ids);
        refreshRows();
    });
}

// Beside a record, its action row gives the reason.
void SetupPanel::updateActions()
{
    const QString why = setupObstacle(*session());
    for (const QString& id : spec().actions)
        acts()->setAllowed(id, why.isEmpty());
    acts()->setReason(splitter() && model()->rowCount() > 0 ? QString() : why);
}

void SetupPanel::trigger(const QString& id)
{
    for (const auto& [name, action] : addingActions(m_list))
        if (name == id)
            openForm(action, {});
}

void SetupPanel::openForm(const SetupAction& action, const SetupEntry& entry)
{
    auto* dialog = new SetupDialog(session(), action, entry, this);
    connect(dialog, &SetupDialog::changed, this, [this, id = action.id](const QJsonObject& answer) {
        const QJsonValue account = answer[u"facts"_s][u"accountId"_s];
        if (answer[u"request"_s].isObject())
            showResult(MessageBand::Kind::Pending, tr("Approval requested."), tr("Follow it under Approvals."));
        else if (id == u"fetch"_s)
            showResult(MessageBand::Kind::Quiet, tr("Fetch requested."));
        else if (id == u"resend"_s)
            showResult(MessageBand::Kind::Quiet, tr("Events queued."));
        else if (id == u"test"_s)
            showResult(MessageBand::Kind::Quiet, tr("Connection test requested."));
        else
            showResult(MessageBand::Kind::Quiet,
                       account.isDouble() ? tr("Account %1 opened.").arg(account.toInteger()) : tr("Change saved."));
        refreshRows();
        detail()->refresh();
    });
    dialog->open();
}

} // namespace tekil::ui::setup
