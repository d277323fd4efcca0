// The Overview's counts, from one snapshot. Money is minor units; instants are microseconds since 1970 UTC.
#pragma once

#include "ui/toolkit/db/worker.h"
#include "ui/toolkit/widgets/tables/record_model.h"

#include <QHash>
#include <QStringList>

#include <optional>

namespace tekil::ui::overview {

// The requests on one path of tekil.flow_item, of one provider or of none.
struct PathCount {
    QString path, provider;
    std::int64_t requests = 0;
};

// A row of console.open_flow.
struct OpenCount {
    QString node, provider;
    std::int64_t operations = 0;
    Amount sum;
    std::int64_t oldestUs = 0; // of Unknown ones
};

struct ProviderHealth {
    QString name, health; // as in console.provider_health
};

// One side of the books against the other; text, since a sum may be larger than 64 bits.
struct BooksTotal {
    QString currency;
    int exponent = 0;
    QString credit, debit;
};

struct BooksCheck {
    std::int64_t endedUs = 0, tookUs = 0, accounts = 0, entries = 0, transactions = 0, problems = 0;
    std::int64_t passEndedUs = 0; // 0: no pass over all accounts has ended yet
    QVector<BooksTotal> totals;
    bool isNextRunning = false;
};

struct BooksProblem {
    QString kind, subject, problem;
    std::int64_t foundUs = 0;
};

struct Reading {
    std::int64_t countedFrom = 0, countedUntil = 0; // Unix seconds; it can be less than the period that was asked for
    QVector<PathCount> paths;
    QVector<OpenCount> open;
    std::int64_t costUs = 0; // the database's time for those two
    std::int64_t serverNowUs = 0;
    QVector<ProviderHealth> providers;
    std::optional<BooksCheck> books; // nothing: never checked, or not for a day
    QVector<BooksProblem> problems;

    // The paths are separated by spaces. Without a provider, of all.
    std::int64_t requests(const QString& pathNames, const QString& provider = {}) const;
    std::int64_t operations() const;
    std::int64_t duplicates() const;
    std::int64_t completed(const QString& provider = {}) const;
    std::int64_t failed(const QString& provider = {}) const;
    std::int64_t openNow(const QString& node, const QString& provider = {}) const;
};

// Of the check of the books alone, for pages that show nothing else of a reading.
QVector<Query> booksQueries();
Reading booksOf(const QVector<Rows>& rows, std::int64_t serverNowUs);

// The queries of one reading, and what their answers mean.
QVector<Query> readingQueries(std::int64_t from, std::int64_t until); // the period, in Unix seconds
Reading readingOf(const QVector<Rows>& rows, std::int64_t serverNowUs);

} // namespace tekil::ui::overview
