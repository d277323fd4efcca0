#include "ui/pages/setup/setup_source.h"

#include "sql_console.h"
#include "ui/records/actions/setup_text.h"
#include "ui/records/setup/setup_columns.h"

#include <QCoreApplication>
#include <QRegularExpression>

namespace tekil::ui::setup {

using namespace Qt::Literals::StringLiterals;

namespace {

struct SourceText {
    Q_DECLARE_TR_FUNCTIONS(SetupSource)
};

ListDeclaration setupList(const QString& list)
{
    FilterSyntax syntax{.fields = {}, .hint = SourceText::tr("Name"), .words = FilterSyntax::Words::Many};
    const bool isSettings = list == u"settings";
    if (isSettings) {
        syntax.presets = {{SourceText::tr("Operators"), u"kind:operator"_s},
                          {SourceText::tr("Notification channels"), u"kind:channel"_s},
                          {SourceText::tr("Limits"), u"kind:limit"_s},
                          {SourceText::tr("Webhooks of all merchants"), u"kind:webhook"_s}};
        FilterField kind{u"kind"_s, FilterField::Type::Choice, SourceText::tr("Kind")};
        for (const QString& noun : {u"operator"_s, u"channel"_s, u"limit"_s, u"webhook"_s})
            kind.choices.append({noun, setupNoun(noun).title});
        syntax.fields << kind;
    }
    const QVector<Column> columns = entryColumns(list);
    const auto cells = [columns, isSettings](const Row& row) {
        const SetupEntry entry = SetupEntry::from(row);
        return entryCells(entry, columns) << Cell("#id", isSettings ? QString(entry.noun + u'/' + entry.id) : entry.id);
    };
    return {.statement = ListQuery(sql::console::setup::entries), .columns = columns, .cells = cells, .filter = syntax};
}

} // namespace

QString kindInFilter(const QString& filter)
{
    return splitTerms(filter).filter(QRegularExpression(u"\\Akind:"_s)).value(0).section(u':', 1);
}

SetupSource::SetupSource(Session* session, const QString& list) : ListSource(session, setupList(list)), m_list(list) {}

Query SetupSource::limitsQuery()
{
    return statement(sql::console::setup::entries,
                     {{u":nouns"_s, u"limit"_s}, {u":limit"_s, KeysetModel::kWindowRows}});
}

// Webhooks belong to their merchants' records, so the settings list them only on request.
std::optional<QVector<Query>> SetupSource::queriesFor(const PageRequest& request) const
{
    const Filter filter = parsed(request.query.filter);
    if (!filter.error.isEmpty())
        return std::nullopt;
    const QString kind = filter.value(u":kind"_s).toString(), words = filter.words.join(u' ');
    ListQuery query = list().statement;
    query.value(u":nouns"_s, m_list != u"settings" ? m_list : kind.isEmpty() ? u"operator channel limit"_s : kind);
    QStringList titled = m_limitIds;
    titled.removeIf([&](const QString& id) { return !actions::limitTitle(id).contains(words, Qt::CaseInsensitive); });
    if (!words.isEmpty())
        query.where(u"text"_s,
                    {{u":text"_s, QString(u'%' + likeEscaped(words) + u'%')}, {u":titled"_s, titled.join(u' ')}});
    return QVector{paged(query, request)};
}

} // namespace tekil::ui::setup
