#include "ui/shell/page_search.h"

#include "ui/shell/appearance.h"
#include "ui/shell/help_index.h"

#include <QCoreApplication>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kShortestName = 2, kMostPages = 4;

bool isNamed(const QStringList& names, const QString& text)
{
    const QString wanted = u' ' + foldedForSearch(text).simplified();
    return std::ranges::any_of(
        names, [&wanted](const QString& name) { return QString(u' ' + foldedForSearch(name)).contains(wanted); });
}

FindHit placeHit(const RailEntry& entry, const DeskPage& page)
{
    return {.id = {},
            .icon = entry.item.icon == Icon::None ? Icon::Open : entry.item.icon,
            .title = page.word(),
            .amount = {},
            .detail = page.word() == entry.item.word ? QString() : entry.item.word,
            .by = QCoreApplication::translate("PageSearch", "page"),
            .pageId = page.id()};
}

} // namespace

QVector<FindHit> findPages(const QVector<RailEntry>& entries, const QString& text)
{
    QVector<FindHit> hits;
    if (text.size() < kShortestName)
        return hits;
    for (const RailEntry& entry : entries)
        for (const DeskPage* page : entry.pages) {
            QStringList names = inEveryLanguage([page] { return page->word(); });
            if (page == entry.pages.front())
                names << entry.item.word << helpTitles(page->id());
            if (isNamed(names, text) && (page->hasTab() || !page->takesFiles()))
                hits << placeHit(entry, *page);
        }
    std::ranges::stable_partition(hits, [&text](const FindHit& hit) { return isNamed({hit.title}, text); });
    return hits.mid(0, kMostPages);
}

} // namespace tekil::ui
