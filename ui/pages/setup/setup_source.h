// Reads the entries of one Setup page: merchants, providers, or the other settings.
#pragma once

#include "ui/toolkit/db/list_source.h"

namespace tekil::ui::setup {

QString kindInFilter(const QString& filter); // a noun of the settings, or empty

// A row's id is that of its entry, after the noun and a slash in the list of settings.
class SetupSource : public ListSource {
public:
    SetupSource(Session* session, const QString& list); // "merchant", "provider" or "settings"

    // Only the console knows the titles of limits, so it needs their ids to search them.
    void setLimitIds(const QStringList& ids) { m_limitIds = ids; }
    bool hasLimitIds() const { return !m_limitIds.isEmpty(); }
    static Query limitsQuery();

private:
    std::optional<QVector<Query>> queriesFor(const PageRequest& request) const override;

    const QString m_list;
    QStringList m_limitIds;
};

} // namespace tekil::ui::setup
