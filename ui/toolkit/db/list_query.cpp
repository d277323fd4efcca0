// Parses a list statement's file and puts the chosen fragments in place.
#include "ui/toolkit/db/list_query.h"

#include "sql_console.h"

#include <QRegularExpression>
#include <algorithm>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr QStringView kFragmentMark = u"--@ ", kSharedMark = u"--@ shared ";

QString textOf(std::string_view view)
{
    return QString::fromUtf8(view.data(), static_cast<qsizetype>(view.size()));
}

} // namespace

Query statement(const sql::Statement& source, QVector<std::pair<QString, QVariant>> values)
{
    ListQuery query(source);
    for (const auto& [name, value] : values)
        query.value(name, value);
    return query.build();
}

QString likeEscaped(QString text)
{
    return text.replace(u'\\', u"\\\\"_s).replace(u'%', u"\\%"_s).replace(u'_', u"\\_"_s);
}

ListQuery::ListQuery(const sql::Statement& source) : m_name(textOf(source.name))
{
    QString* into = &m_body;
    const QStringList lines = textOf(source.text).split(u'\n');
    for (const QString& line : lines) {
        if (line.startsWith(kSharedMark))
            m_shared = line.mid(kSharedMark.size()).split(u' ');
        else if (line.startsWith(kFragmentMark))
            into = &m_fragments[line.mid(kFragmentMark.size()).simplified()];
        else if (!line.trimmed().startsWith(u"--"_s)) // the driver would look for values in comments too
            *into += line + u'\n';
    }
}

std::optional<QString> ListQuery::fragment(const QString& key) const
{
    static const ListQuery shared(sql::console::shared::filters);
    static const QRegularExpression column(u"\\{\\{(\\w+)\\}\\}"_s);
    if (m_fragments.contains(key))
        return m_fragments.value(key);
    if (m_shared.isEmpty() || !shared.m_fragments.contains(key))
        return std::nullopt;
    QString text = shared.m_fragments.value(key);
    for (const QString& renamed : m_shared.mid(1))
        text.replace(u"{{"_s + renamed.section(u'=', 0, 0) + u"}}"_s, renamed.section(u'=', 1));
    return text.replace(column, m_shared.front() + u".\\1"_s);
}

bool ListQuery::has(const QString& slot, const QString& name) const
{
    return fragment(slot + u' ' + name).has_value();
}

ListQuery& ListQuery::put(const QString& slot, const QString& name, QVector<std::pair<QString, QVariant>> values)
{
    const QString key = slot + u' ' + name;
    const std::optional<QString> text = fragment(key);
    TEKIL_CHECK(text && !m_used.contains(key));
    m_used << key;
    m_chosen[slot] << text->trimmed();
    // A fragment "hint NAME" goes with the fragment NAME of any slot.
    if (const QString hint = m_fragments.value(u"hint "_s + name); !hint.isEmpty())
        m_chosen[u"hint"_s] << hint.trimmed();
    m_hasFilterValues = m_hasFilterValues || !values.isEmpty();
    m_values += values;
    return *this;
}

ListQuery& ListQuery::where(const QString& name, QVector<std::pair<QString, QVariant>> values)
{
    return put(u"where"_s, name, std::move(values));
}

ListQuery& ListQuery::after(const QString& name, QVector<std::pair<QString, QVariant>> values)
{
    return put(u"after"_s, name, std::move(values));
}

ListQuery& ListQuery::order(const QString& name)
{
    return put(u"order"_s, name, {});
}

ListQuery& ListQuery::value(const QString& name, const QVariant& value)
{
    m_values.append({name, value});
    return *this;
}

Query ListQuery::build() const
{
    QString text = m_body;
    for (const QString& slot : {u"where"_s, u"after"_s, u"order"_s, u"hint"_s})
        text.replace(u"{{"_s + slot + u"}}"_s, m_chosen.value(slot).join(u'\n'));
    TEKIL_CHECK(!text.contains(u"{{"_s));
    const bool isList = std::ranges::count(m_values, u":limit"_s, &std::pair<QString, QVariant>::first) > 0;
    return {m_name, text.trimmed(), m_values, isList && !m_hasFilterValues};
}

} // namespace tekil::ui
