#include "ui/pages/setup/setup_page.h"

#include "sql_console.h"
#include "ui/pages/setup/setup_source.h"
#include "ui/records/operation/operation.h"
#include "ui/records/setup/setup_columns.h"
#include "ui/records/setup/setup_dialog.h"
#include "ui/records/setup/setup_forms.h"
#include "ui/toolkit/db/problem.h"
#include "ui/toolkit/exports/table_export.h"

namespace tekil::ui::setup {

using namespace Qt::Literals::StringLiterals;

namespace {

// The actions that add to a list, each under its noun, a dot and its id.
QVector<std::pair<QString, SetupAction>> addingActions(const QString& list)
{
    QVector<std::pair<QString, SetupAction>> found;
    for (const QString& noun : list == u"settings" ? QStringList{u"operator"_s, u"channel"_s} : QStringList{list})
        for (const SetupAction& action : setupNoun(noun).actions)
            if (action.addsEntry())
                found.append({noun + u'.' + action.id, action});
    return found;
}

// The settings of one kind are exported with the columns of that kind.
void exportOwnColumns(TableExport& table)
{
    if (const QString kind = kindInFilter(table.filter); !kind.isEmpty())
        useEntryColumns(table, kind);
}

ListSpec specOf(Session* session, const QString& list)
{
    const bool isSettings = list == u"settings"_s;
    ListSpec spec{.id = u"setup-"_s + list,
                  .source = new SetupSource(session, list),
                  .detail = new SetupDetail(session, list),
                  .pageId = isSettings            ? list
                            : list == u"merchant" ? u"setup"_s
                                                  : u"providers"_s,
                  .listWidth = isSettings ? 0 : 320};
    if (isSettings)
        spec.adjustExport = exportOwnColumns;
    for (const auto& [id, action] : addingActions(list))
        spec.actions.append({id, action.button});
    return spec;
}

} // namespace

SetupPage::SetupPage(Session* session, const QString& list) : ListPage(session, specOf(session, list)), m_list(list)
{
    connect(model(), &RecordModel::dataChanged, detail(), &DetailView::refresh);
    connect(detail(), &SetupDetail::actionChosen, this, &SetupPage::openForm);
    if (splitter())
        connect(model(), &RecordModel::statusChanged, this, &SetupPage::openFirstRow, Qt::QueuedConnection);
    header().subtitle->setToolTip(
        tr("Day close, Reports and Insights count days in it. Change it with “tekild day zone”."));
    start();
}

MakePage setupPageMaker(const QString& list)
{
    return [list](Session* session) { return new SetupPage(session, list); };
}

QString SetupPage::word() const
{
    return m_list == u"settings"_s ? tr("Operators and settings") : setupNoun(m_list).title;
}

QString SetupPage::termOf(int row, int column) const
{
    static const QStringList searched{u"name"_s, u"provider"_s, u"url"_s};
    if (!searched.contains(model()->columns().at(column).id))
        return ListPage::termOf(row, column);
    const QString text = model()->raw(row, column).toString();
    return text.startsWith(u"•••"_s) ? QString() : quotedTerm({}, text);
}

void SetupPage::openFirstRow()
{
    if (detail()->recordId().isEmpty() && model()->rowCount() > 0)
        ListPage::open(model()->recordId(0));
}

EmptyText SetupPage::emptyText() const
{
    if (!filter().isEmpty() || m_list == u"settings"_s)
        return {EmptyText::Kind::NothingMatches, tr("Nothing matches “%1”.").arg(filter()), {}, tr("Clear filter")};
    const SetupNoun noun = setupNoun(m_list);
    return {EmptyText::Kind::NothingYet, noun.empty, noun.emptyNextStep, {}};
}

QString SetupPage::subtitle() const
{
    return tr("Business time zone: %1").arg(QString::fromUtf8(session()->facts().businessZone));
}

void SetupPage::requery()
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
void SetupPage::updateActions()
{
    const QString why = setupObstacle(*session());
    for (const auto& [id, label] : spec().actions)
        acts()->setAllowed(id, why.isEmpty());
    acts()->setReason(splitter() && model()->rowCount() > 0 ? QString() : why);
}

void SetupPage::trigger(const QString& id)
{
    for (const auto& [name, action] : addingActions(m_list))
        if (name == id)
            openForm(action, {});
}

void SetupPage::openForm(const SetupAction& action, const SetupEntry& entry)
{
    openSetupForm(session(), action, entry, resultBand(), [this] {
        refreshRows();
        detail()->refresh();
    });
}

void SetupPage::showFiltered(const QString& filter)
{
    const QString field = filter.section(u':', 0, 0), value = filter.section(u':', 1);
    if (field == u"revise")
        session()->ask(Lane::Inspector, {statement(sql::console::setup::returned, {{u":request_id"_s, value}})}, this,
                       [this](const Answer& answer) { revise(answer); });
    else
        field == m_list && !value.isEmpty() ? open(value) : ListPage::showFiltered(filter);
}

void SetupPage::open(const QString& recordId)
{
    if (splitter() && !recordId.contains(filter(), Qt::CaseInsensitive) && model()->rowOf(recordId) < 0)
        ListPage::showFiltered({});
    ListPage::open(recordId);
}

void SetupPage::find(const QString& text, std::function<void(const FindAnswer&)> then)
{
    session()->cancel(m_find);
    const Query query = statement(sql::console::setup::find, {{u":prefix"_s, QString(likeEscaped(text) + u'%')}});
    m_find = session()->ask(Lane::Inspector, {query}, this, [then = std::move(then)](const Answer& got) {
        FindAnswer answer;
        if (got.failed())
            answer.problem = problemOf(*got.error).what;
        for (const Row& row : got.rows.value(0)) {
            const bool isMerchant = row.text(0) == u"merchant";
            answer.hits << FindHit{.id = row.text(0) + u'/' + row.text(1),
                                   .icon = Icon::Setup,
                                   .title = (isMerchant ? tr("Merchant %1") : tr("Provider %1")).arg(row.text(1)),
                                   .amount = {},
                                   .detail = tr("Health, open work and settings"),
                                   .by = tr("name")};
        }
        then(answer);
    });
}

void SetupPage::revise(const Answer& answer)
{
    const auto fail = [this] {
        showResult(MessageBand::Kind::Failed, tr("This request cannot be edited."), tr("Enter the change again."));
    };
    if (answer.failed() || answer.rows.front().isEmpty()
        || !setupNounIds().contains(answer.rows.front().front().text("noun")))
        return fail();
    const Row& row = answer.rows.front().front();
    const QJsonObject draft = jsonOf(row.text("draft"));
    // A provider has several forms for the change "set". The request came from the one that has its fields.
    const auto fit = [&](const SetupAction& one) {
        const auto isDrafted = [&draft](const QString& field) { return draft.contains(field); };
        return one.kind == row.text("kind") && one.change == row.text("change")
                   ? std::ranges::count_if(one.fields, isDrafted)
                   : -1;
    };
    const SetupAction action = std::ranges::max(setupNoun(row.text("noun")).actions, {}, fit);
    if (fit(action) < 0 || (row.isNull("id") && !action.addsEntry()))
        return fail();
    SetupEntry entry = action.addsEntry() ? SetupEntry() : SetupEntry::from(row);
    if (action.addsEntry() && row.text("noun") == u"webhook"_s)
        entry.id = draft[u"merchant"].toString();
    auto* dialog = new SetupDialog(session(), action, entry, this, draft);
    const Act withdrawal{statement(sql::console::actions::withdraw, {{u":request_id"_s, row.text("request_id")}}),
                         tr("withdraw the earlier request")};
    connect(dialog, &SetupDialog::changed, this, [this, dialog, withdrawal](const QJsonObject& made) {
        session()->acts().submit(withdrawal, this, [](const ActState&) {});
        const QString id = made[u"request"][u"requestId"].toString();
        connect(dialog, &QDialog::finished, this, [this, id] { Q_EMIT recordWanted(u"approvals"_s, id); });
    });
    dialog->open();
}

} // namespace tekil::ui::setup
