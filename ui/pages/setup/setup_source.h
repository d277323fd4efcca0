// Reads the entries of the Setup page's lists, and parses their filter.
#pragma once

#include "ui/pages/setup/setup_nouns.h"
#include "ui/toolkit/db/list_source.h"
#include "ui/toolkit/lists/filter_syntax.h"

namespace tekil::ui::setup {

// The lists are merchant, provider, account and settings. The last has operators, channels and limits.
QStringList setupListIds();
QStringList nounsOfList(const QString& list);
QString listOfNoun(const QString& noun);

Query entryQuery(const QString& noun, const QString& id);
FilterSyntax setupSyntax(const QString& list); // words, and kind: in the list of settings
QString kindInFilter(const QString& filter); // a noun, or empty

// A row's id is that of its entry, after the noun and a slash in the list of settings.
class SetupSource : public ListSource {
public:
    SetupSource(Session* session, QString list);

    void request(const PageRequest& request) override;
    // Only the console knows the titles of limits, so it needs their ids to search them.
    void setLimitIds(const QStringList& ids) { m_limitIds = ids; }
    bool hasLimitIds() const { return !m_limitIds.isEmpty(); }
    static Query limitsQuery();

private:
    std::optional<QVector<Query>> queriesFor(const PageRequest& request) const override;
    RecordRow rowOf(const Row& row) const override;
    Query accountsQuery(const PageRequest& request) const;
    QString limitsTitled(const QString& words) const;

    const QString m_list;
    QVector<QVariant> (*m_cells)(const SetupEntry&); // null for the list of settings
    QStringList m_limitIds;
};

} // namespace tekil::ui::setup
