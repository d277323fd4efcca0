// The columns are those of sql/console/overview, in their order.
#include "ui/records/overview/overview_reading.h"

#include "sql_console.h"
#include "ui/toolkit/db/list_query.h"

namespace tekil::ui::overview {

using namespace Qt::Literals::StringLiterals;

namespace {

void readFlow(const Rows& paths, const Rows& open, Reading& reading)
{
    for (const Row& row : paths)
        reading.paths.append({row.text(0), row.text(1), row.int64(2)});
    reading.countedFrom = paths.front().int64(3);
    reading.countedUntil = paths.front().int64(4);
    for (const Row& row : open)
        reading.open.append({row.text(0),
                             row.text(1),
                             row.int64(4),
                             {row.int64Or(5, 0), static_cast<int>(row.int64Or(3, 0)), row.text(2)},
                             row.int64Or(6, 0)});
    reading.costUs = paths.back().int64(5) + (open.isEmpty() ? 0 : open.back().int64(7));
}

void readBooks(const Rows& rows, Reading& reading)
{
    for (const Row& row : rows) {
        if (!reading.books)
            reading.books = BooksCheck{row.int64(0), row.int64(1),      row.int64(2), row.int64(3),   row.int64(4),
                                       row.int64(5), row.int64Or(6, 0), {},           row.boolean(11)};
        if (!row.isNull(7))
            reading.books->totals.append({row.text(7), static_cast<int>(row.int64(8)), row.text(9), row.text(10)});
    }
}

void readProblems(const Rows& rows, Reading& reading)
{
    for (const Row& row : rows)
        reading.problems.append({row.text(0), row.text(1), row.text(2), row.int64(3)});
}

} // namespace

std::int64_t Reading::requests(const QString& pathNames, const QString& provider) const
{
    const QStringList names = pathNames.split(u' ');
    std::int64_t sum = 0;
    for (const PathCount& one : paths)
        if (names.contains(one.path) && (provider.isEmpty() || one.provider == provider))
            sum += one.requests;
    return sum;
}

std::int64_t Reading::operations() const
{
    return requests(u"processing held unknown"_s) + completed() + failed();
}

std::int64_t Reading::duplicates() const
{
    return requests(u"replay in_progress invoice_paid mismatch"_s);
}

std::int64_t Reading::completed(const QString& provider) const
{
    return requests(u"completed held_completed unknown_completed"_s, provider);
}

std::int64_t Reading::failed(const QString& provider) const
{
    return requests(u"failed held_failed unknown_failed"_s, provider);
}

std::int64_t Reading::openNow(const QString& node, const QString& provider) const
{
    std::int64_t sum = 0;
    for (const OpenCount& one : open)
        if (one.node == node && (provider.isEmpty() || one.provider == provider))
            sum += one.operations;
    return sum;
}

QVector<Query> booksQueries()
{
    return kept({statement(sql::console::overview::books), statement(sql::console::overview::problems)});
}

Reading booksOf(const QVector<Rows>& rows, std::int64_t serverNowUs)
{
    TEKIL_CHECK(rows.size() == 2);
    Reading reading;
    readBooks(rows.at(0), reading);
    readProblems(rows.at(1), reading);
    reading.serverNowUs = serverNowUs;
    return reading;
}

QVector<Query> readingQueries(std::int64_t from, std::int64_t until)
{
    namespace sql = tekil::sql::console::overview;
    return booksQueries()
           + kept({statement(sql::flow, {{u":since"_s, qint64(from)}, {u":until"_s, qint64(until)}}),
                   statement(sql::open), statement(sql::providers)});
}

Reading readingOf(const QVector<Rows>& rows, std::int64_t serverNowUs)
{
    TEKIL_CHECK(rows.size() == 5 && !rows.at(2).isEmpty());
    Reading reading = booksOf(rows.first(2), serverNowUs);
    readFlow(rows.at(2), rows.at(3), reading);
    for (const Row& row : rows.at(4))
        reading.providers.append({row.text(0), row.text(1)});
    return reading;
}

} // namespace tekil::ui::overview
