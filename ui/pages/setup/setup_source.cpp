#include "ui/pages/setup/setup_source.h"

#include "sql_console.h"
#include "ui/pages/setup/setup_columns.h"
#include "ui/records/actions/setup_text.h"

#include <QCoreApplication>
#include <QRegularExpression>

namespace tekil::ui::setup {

using namespace Qt::Literals::StringLiterals;

namespace {

struct SourceText {
    Q_DECLARE_TR_FUNCTIONS(SetupSource)
};

ListQuery entriesOf(const QStringList& nouns)
{
    return ListQuery(sql::console::setup::entries).value(u":nouns"_s, nouns.join(u' '));
}

bool isKindTerm(const QString& term)
{
    return term.startsWith(u"kind:"_s);
}

QString wordsInFilter(const QString& filter)
{
    QStringList words = splitTerms(filter);
    words.removeIf(isKindTerm);
    return words.join(u' ').remove(u'"');
}

QString containing(const QString& words)
{
    return u'%' + likeEscaped(words) + u'%';
}

ParsedFilter parseSettings(const QString& typed, std::int64_t /*nowUs*/)
{
    static const QRegularExpression field(u"\\A[a-z]+:[^/]"_s); // not a URL
    if (typed.count(u'"') % 2 != 0)
        return {{}, SourceText::tr("A quotation mark is not closed.")};
    for (const QString& term : splitTerms(typed))
        if (field.match(term).hasMatch() && !nounsOfList(u"settings"_s).contains(kindInFilter(term)))
            return {{}, SourceText::tr("Enter a name, or kind:operator, kind:channel or kind:limit.")};
    return {typed};
}

QVector<PresetView> settingPresets()
{
    return {{SourceText::tr("Operators"), u"kind:operator"_s},
            {SourceText::tr("Notification channels"), u"kind:channel"_s},
            {SourceText::tr("Limits"), u"kind:limit"_s}};
}

QVector<FilterControl> settingControls()
{
    FilterControl kind{FilterControl::Kind::Choice, u"kind"_s, SourceText::tr("Kind")};
    for (const QString& noun : nounsOfList(u"settings"_s))
        kind.choices.append({noun, setupNoun(noun).title});
    return {kind};
}

} // namespace

QStringList setupListIds()
{
    return {u"merchant"_s, u"provider"_s, u"account"_s, u"settings"_s};
}

QStringList nounsOfList(const QString& list)
{
    return list == u"settings"_s ? QStringList{u"operator"_s, u"channel"_s, u"limit"_s} : QStringList{list};
}

QString listOfNoun(const QString& noun)
{
    if (noun == u"webhook"_s)
        return u"merchant"_s;
    return nounsOfList(u"settings"_s).contains(noun) ? u"settings"_s : noun;
}

Query entryQuery(const QString& noun, const QString& id)
{
    ListQuery list = noun == u"account"_s ? ListQuery(sql::console::setup::accounts) : entriesOf({noun});
    return list.where(u"id"_s, {{u":id"_s, id}}).value(u":limit"_s, 1).build();
}

FilterSyntax setupSyntax(const QString& list)
{
    if (list != u"settings"_s)
        return {[](const QString& typed, std::int64_t) { return ParsedFilter{typed}; }, [] { return QStringList(); }};
    return {.parse = parseSettings,
            .completions = [] { return u"kind: kind:operator kind:channel kind:limit"_s.split(u' '); },
            .controls = settingControls,
            .presets = settingPresets};
}

QString kindInFilter(const QString& filter)
{
    const QStringList terms = splitTerms(filter);
    const auto term = std::ranges::find_if(terms, isKindTerm);
    return term == terms.end() ? QString() : term->section(u':', 1);
}

SetupSource::SetupSource(Session* session, QString list)
    : ListSource(session), m_list(std::move(list)), m_cells(m_list == u"settings"_s ? nullptr : setupNoun(m_list).cells)
{
}

// Accounts come in pages, the other lists whole.
void SetupSource::request(const PageRequest& request)
{
    if (m_list == u"account"_s)
        return ListSource::request(request);
    ListSource::request({request.id, request.query, PageRequest::Place::Head, {}, KeysetModel::kWindowRows});
}

Query SetupSource::limitsQuery()
{
    return entriesOf({u"limit"_s}).value(u":limit"_s, KeysetModel::kWindowRows).build();
}

Query SetupSource::accountsQuery(const PageRequest& request) const
{
    ListQuery list(sql::console::setup::accounts);
    const QString words = QString(request.query.filter).remove(u'"');
    if (words.toLongLong() > 0)
        list.where(u"id"_s, {{u":id"_s, words.toLongLong()}});
    else if (!words.isEmpty())
        list.where(u"owner"_s, {{u":owner"_s, containing(words)}});
    return paged(list, request, {u":cursor"_s});
}

QString SetupSource::limitsTitled(const QString& words) const
{
    QStringList ids = m_limitIds;
    ids.removeIf([&](const QString& id) { return !actions::limitTitle(id).contains(words, Qt::CaseInsensitive); });
    return ids.join(u' ');
}

std::optional<QVector<Query>> SetupSource::queriesFor(const PageRequest& request) const
{
    if (m_list == u"account"_s)
        return QVector{accountsQuery(request)};
    const QString kind = m_list == u"settings"_s ? kindInFilter(request.query.filter) : QString();
    ListQuery list = entriesOf(kind.isEmpty() ? nounsOfList(m_list) : QStringList{kind});
    if (const QString words = wordsInFilter(request.query.filter); !words.isEmpty())
        list.where(u"text"_s, {{u":text"_s, containing(words)}, {u":titled"_s, limitsTitled(words)}});
    return QVector{list.value(u":limit"_s, request.limit + 1).build()};
}

RecordRow SetupSource::rowOf(const Row& row) const
{
    const SetupEntry entry = SetupEntry::from(row);
    if (m_cells)
        return {entry.id, entry.id, m_cells(entry)};
    const QString id = entry.noun + u'/' + entry.id;
    return {id, id, settingCells(entry, setupNoun(entry.noun).title)};
}

} // namespace tekil::ui::setup
