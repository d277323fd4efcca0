#include "ui/shell/page_search.h"

#include "ui/shell/help_index.h"
#include "ui/toolkit/lists/tabbed_page.h"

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

FindHit placeHit(const RailEntry& entry, const DeskPage& page, const QString& title, const QString& tab = {})
{
    return {.id = tab,
            .icon = entry.item.icon == Icon::None ? Icon::Open : entry.item.icon,
            .title = title,
            .amount = {},
            .detail = title == entry.item.word ? QString() : entry.item.word,
            .by = QCoreApplication::translate("PageSearch", "page"),
            .pageId = page.id()};
}

QVector<FindHit> tabHits(const RailEntry& entry, const DeskPage& page, const QString& text)
{
    QVector<FindHit> hits;
    const auto* tabbed = qobject_cast<const TabbedPage*>(&page);
    for (int tab = 0; tabbed && tab < tabbed->tabs()->QTabBar::count(); ++tab)
        if (const QString name = tabbed->tabs()->tabText(tab);
            tabbed->tabs()->isTabVisible(tab) && isNamed({name}, text))
            hits << placeHit(entry, page, name, QString::number(tab));
    return hits;
}

} // namespace

QVector<FindHit> findPages(const QVector<RailEntry>& entries, const QString& text)
{
    QVector<FindHit> hits;
    if (text.size() < kShortestName)
        return hits;
    for (const RailEntry& entry : entries)
        for (const DeskPage* page : entry.pages) {
            QStringList names = helpTitles(page->id()) << page->word();
            if (page == entry.pages.front())
                names << entry.item.word;
            if (isNamed(names, text))
                hits << placeHit(entry, *page, page->word());
            hits << tabHits(entry, *page, text);
        }
    std::ranges::stable_partition(hits, [&text](const FindHit& hit) { return isNamed({hit.title}, text); });
    return hits.mid(0, kMostPages);
}

} // namespace tekil::ui
