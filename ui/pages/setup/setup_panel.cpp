#include "ui/pages/setup/setup_panel.h"

#include "sql_console.h"
#include "ui/pages/setup/setup_dialog.h"
#include "ui/records/actions/setup_text.h"

#include <QJsonArray>

namespace tekil::ui::setup {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kListedAccounts = 100; // of a merchant; sql/routines/admin/setup/entries.sql returns one more

ListQuery listOf(const QString& noun)
{
    if (noun == u"account"_s)
        return ListQuery(sql::console::setup::accounts);
    return ListQuery(sql::console::setup::entries).value(u":noun"_s, noun).value(u":kind"_s, u"change_"_s + noun);
}

// Accounts come in pages, the other lists whole.
class SetupSource : public ListSource {
public:
    SetupSource(Session* session, const SetupNoun& noun) : ListSource(session), m_noun(noun.id), m_cells(noun.cells) {}

    void request(const PageRequest& request) override
    {
        ListSource::request(
            isPaged() ? request
                      : PageRequest{request.id, request.query, PageRequest::Place::Head, {}, KeysetModel::kWindowRows});
    }

private:
    bool isPaged() const { return m_noun == u"account"_s; }

    std::optional<QVector<Query>> queriesFor(const PageRequest& request) const override
    {
        ListQuery list = listOf(m_noun);
        const QString& filter = request.query.filter;
        if (isPaged() && filter.toLongLong() > 0)
            list.where(u"id"_s, {{u":id"_s, filter.toLongLong()}});
        else if (const QString name = isPaged() ? u"owner"_s : u"text"_s; !filter.isEmpty())
            list.where(name, {{u':' + name, QString(u'%' + likeEscaped(filter) + u'%')}});
        return QVector{isPaged() ? paged(list, request, {u":cursor"_s})
                                 : list.value(u":limit"_s, request.limit + 1).build()};
    }

    RecordRow rowOf(const Row& row) const override
    {
        const SetupEntry entry = SetupEntry::from(row);
        return {entry.id, entry.id, m_cells(entry)};
    }

    const QString m_noun;
    QVector<QVariant> (*m_cells)(const SetupEntry&);
};

ListSpec specOf(Session* session, const SetupNoun& noun)
{
    ListSpec spec{.id = u"setup-"_s + noun.id,
                  .columns = noun.columns,
                  .source = new SetupSource(session, noun),
                  .detail = new SetupDetail(session, noun.id)};
    if (noun.id == u"account"_s || noun.id == u"merchant"_s)
        spec.syntax = FilterSyntax{[](const QString& typed, std::int64_t) { return ParsedFilter{typed.trimmed()}; },
                                   [] { return QStringList(); }};
    for (const SetupAction& action : noun.actions)
        spec.actions << action.id;
    return spec;
}

} // namespace

SetupDetail::SetupDetail(Session* session, QString noun)
    : RecordInspector(session), m_noun(std::move(noun)), m_facts(new FactsList)
{
    arrange(stacked({m_facts}));
    SetupDetail::retranslate();
}

QVector<Query> SetupDetail::queries() const
{
    return {listOf(m_noun).where(u"id"_s, {{u":id"_s, recordId()}}).value(u":limit"_s, 1).build()};
}

void SetupDetail::received(const Answer& answer)
{
    const Rows& rows = answer.rows.front();
    const auto entry = rows.isEmpty() ? std::nullopt : std::optional(SetupEntry::from(rows.front()));
    if (entry && entry == m_entry)
        return showBody();
    m_entry = entry;
    retranslate();
    Q_EMIT changed();
}

void SetupDetail::retranslate()
{
    if (!m_entry)
        return showNotice(tr("Nothing selected."), tr("Select a row to see its settings."));
    showBody();
    const QJsonObject& settings = m_entry->settings;
    QVector<Fact> facts;
    for (const QString& id : setupNoun(m_noun).facts) {
        if ((m_noun == u"provider"_s || m_noun == u"channel"_s)
            && (settings[id].isNull() || settings[id] == u""_s
                || (settings[u"providerKind"_s] == u"internal"_s && id != u"providerKind"_s)))
            continue; // these have many settings, and most are optional
        const bool isCut = settings[id].toArray().size() > kListedAccounts;
        facts << Fact{setupField(id).label, setupValueText(id, settings[id]) + (isCut ? u", …"_s : QString())};
    }
    const bool isLimit = m_noun == u"limit"_s;
    if (isLimit)
        facts = {{setupField(u"value"_s).label, actions::limitValueText(m_entry->id, settings[u"value"_s]), true},
                 {tr("ID"), m_entry->id, false, true}};
    head()->setHead({m_entry->status(), {}, isLimit ? actions::limitTitle(m_entry->id) : m_entry->id, {}, {}});
    m_facts->setFacts(facts);
    showPending(m_entry->requestId.isEmpty() ? QString() : tr("A request is pending approval."), {},
                m_entry->requestId);
}

SetupPanel::SetupPanel(Session* session, const SetupNoun& noun) : ListPage(session, specOf(session, noun)), m_noun(noun)
{
    // The actions follow the current settings, even while the inspector is closed.
    connect(model(), &RecordModel::dataChanged, spec().detail, &DetailView::refresh);
    start();
}

EmptyText SetupPanel::emptyText() const
{
    if (!filter().isEmpty())
        return {EmptyText::Kind::NothingMatches, tr("Nothing matches “%1”.").arg(filter()), {}, tr("Clear filter")};
    return {EmptyText::Kind::NothingYet, m_noun.empty, m_noun.emptyNextStep, {}};
}

void SetupPanel::retranslate()
{
    m_noun = setupNoun(m_noun.id);
    for (const SetupAction& action : std::as_const(m_noun.actions))
        acts()->button(action.id)->setText(action.button);
    if (filterBar())
        filterField()->setPlaceholderText(m_noun.id == u"account"_s ? tr("Account number or holder") : tr("Name"));
}

// The detail view keeps the previous entry until the selected one is read.
const SetupEntry* SetupPanel::selected() const
{
    const std::optional<SetupEntry>& entry = static_cast<SetupDetail*>(spec().detail)->entry();
    return entry && entry->id == table()->currentId() ? &*entry : nullptr;
}

void SetupPanel::updateActions()
{
    const QString& role = session()->facts().role;
    const QString why = role != u"admin"_s && role != u"finance"_s
                            ? tr("Only admin and finance operators change the setup.")
                        : !session()->state().reads() ? tr("Not connected.")
                                                      : QString();
    const SetupEntry* entry = selected();
    for (const SetupAction& action : std::as_const(m_noun.actions)) {
        acts()->setOffered(action.id, !action.isOffered || action.isOffered(entry ? entry->settings : QJsonObject()));
        acts()->setAllowed(action.id, why.isEmpty() && (entry || action.addsEntry()));
    }
    acts()->setReason(why);
}

void SetupPanel::trigger(const QString& id)
{
    const SetupAction action = *std::ranges::find(std::as_const(m_noun.actions), id, &SetupAction::id);
    const SetupEntry* entry = selected();
    if (!entry && !action.addsEntry())
        return;
    auto* dialog = new SetupDialog(session(), action, action.addsEntry() ? SetupEntry() : *entry, this);
    connect(dialog, &SetupDialog::changed, this, [this, id](const QJsonObject& answer) {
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
        spec().detail->refresh();
    });
    dialog->open();
}

} // namespace tekil::ui::setup
