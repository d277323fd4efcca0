#include "ui/toolkit/page/rail_entries.h"

#include <QCoreApplication>

#include <algorithm>
#include <array>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

struct EntrySpec {
    int group; // a line separates groups
    QStringView pages, roles;
    const char* title = nullptr; // otherwise that of the page
    Icon icon = Icon::None;
};

constexpr std::array kEntries{
    EntrySpec{0, u"overview", u"support operations finance auditor admin"},
    EntrySpec{1, u"inbox", u"operations finance"},
    EntrySpec{1, u"unknown", u"operations finance"},
    EntrySpec{1, u"approvals", u"operations finance admin"},
    EntrySpec{2, u"payments refunds transfers withdrawals disputes", u"support operations finance auditor",
              QT_TRANSLATE_NOOP("RailEntries", "Transactions"), Icon::Payments},
    EntrySpec{2, u"customers", u"support operations"},
    EntrySpec{2, u"accounts", u"support operations finance auditor admin"},
    EntrySpec{3, u"reconciliation payouts clearing days reports insights profiles import",
              u"operations finance auditor", QT_TRANSLATE_NOOP("RailEntries", "Books"), Icon::Reconciliation},
    EntrySpec{3, u"metrics alarms engines messages", u"operations admin", QT_TRANSLATE_NOOP("RailEntries", "Metrics"),
              Icon::Metrics},
    EntrySpec{4, u"setup providers settings", u"admin", QT_TRANSLATE_NOOP("RailEntries", "Setup"), Icon::Setup},
    EntrySpec{4, u"audit", u"auditor admin"}};

RailEntry entryOf(const QVector<DeskPage*>& pages)
{
    const DeskPage* first = pages.front();
    return {{.id = first->id(),
             .word = first->word(),
             .icon = first->icon(),
             .badgeKind = first->id() == u"unknown" ? BadgeKind::Unknown : BadgeKind::Outlined,
             .isUnderMore = true},
            pages};
}

} // namespace

QVector<RailEntry> railEntries(const QVector<DeskPage*>& pages, const QString& role)
{
    QVector<DeskPage*> rest = pages;
    QVector<RailEntry> entries;
    int lastGroup = 0;
    for (const EntrySpec& spec : kEntries) {
        QVector<DeskPage*> own;
        for (const QStringView id : spec.pages.split(u' '))
            if (const auto found = std::ranges::find(rest, id.toString(), &DeskPage::id); found != rest.end())
                own << rest.takeAt(found - rest.begin());
        if (own.isEmpty())
            continue;
        RailEntry entry = entryOf(own);
        if (spec.title) {
            entry.item.word = QCoreApplication::translate("RailEntries", spec.title);
            entry.item.icon = spec.icon;
        }
        entry.item.isUnderMore = !spec.roles.split(u' ').contains(role);
        entry.item.startsGroup = !entry.item.isUnderMore && std::exchange(lastGroup, spec.group) != spec.group;
        entries << entry;
    }
    for (DeskPage* page : std::as_const(rest))
        if (page->id() != u"record" && page->id() != u"requests" && page->id() != u"handover")
            entries << entryOf({page});
    std::ranges::stable_partition(entries, [](const RailEntry& entry) { return !entry.item.isUnderMore; });
    return entries;
}

bool sharesRailEntry(const QString& pageId)
{
    return std::ranges::any_of(
        kEntries, [&](const EntrySpec& spec) { return spec.title && spec.pages.split(u' ').contains(pageId); });
}

QString firstPageOf(const QString& role)
{
    return role == u"operations" || role == u"finance" ? u"inbox"_s
           : role == u"support"                        ? u"customers"_s
           : role == u"admin"                          ? u"setup"_s
           : role == u"auditor"                        ? u"audit"_s
                                                       : u"overview"_s;
}

std::pair<QString, QString> placeOfRecord(const QString& pageId, const QString& recordId)
{
    static const QHash<QString, QString> lists{{u"reconciliation file"_s, u"reconciliation"_s},
                                               {u"reconciliation payout"_s, u"payouts"_s},
                                               {u"reconciliation profile"_s, u"profiles"_s},
                                               {u"setup merchant"_s, u"setup"_s},
                                               {u"setup provider"_s, u"providers"_s}};
    const QString kind = recordId.contains(u'/') ? recordId.section(u'/', 0, 0) : QString();
    if (pageId == u"reconciliation" && (kind == u"case" || kind == u"proposal"))
        return {u"inbox"_s, recordId};
    const QString list = lists.value(pageId + u' ' + kind);
    return list.isEmpty() ? std::pair(pageId, recordId) : std::pair(list, recordId.section(u'/', 1));
}

std::pair<QString, QString> placeOfList(const QString& pageId, const QString& filter)
{
    if (pageId == u"messages" && filter.startsWith(u"tab:parked"))
        return {u"inbox"_s, QString(u"kind:message "_s + filter.section(u' ', 1)).trimmed()};
    if (pageId == u"reconciliation" && (filter == u"critical" || filter == u"warning"))
        return {u"inbox"_s, u"kind:case severity:"_s + filter};
    return {pageId, filter};
}

} // namespace tekil::ui
