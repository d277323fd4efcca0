// One reading of what is on now, of one snapshot. Money is minor units; instants are microseconds since 1970 UTC.
#pragma once

#include "core/base/payment_state.h"
#include "ui/db/worker.h"
#include "ui/widgets/diagrams/flow_diagram.h"

#include <QHash>
#include <QStringList>

#include <optional>

namespace tekil::ui::overview {

struct StateCount {
    PaymentState state = PaymentState::Processing;
    QString currency;
    int exponent = 0;
    std::int64_t payments = 0;
    std::int64_t heldMinor = 0; // of open states
};

struct OpenPayment {
    QString operationId;
    std::int64_t createdUs = 0;
};

struct ProviderHealth {
    QString name, health; // as in console.provider_health
    std::int64_t usualMs = 0;
};

enum class EngineState : std::uint8_t { Running, Draining, Silent, Stopped };

struct EngineRow {
    QString id, program, version, host;
    std::int64_t pid = 0;
    EngineState state = EngineState::Stopped;
    std::int64_t startedUs = 0, heartbeatUs = 0;
    QString roles, http;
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
    QVector<StateCount> counts;
    QHash<QString, std::int64_t> stages; // payments by the name of a status that is none of the four states
    std::optional<OpenPayment> oldestProcessing, oldestUnknown;
    std::int64_t recovering = 0, running = 0, draining = 0;
    std::int64_t lastBeatUs = 0; // of any engine; 0: none was ever started
    std::int64_t serverNowUs = 0;
    QMap<FlowPath, FlowRate> flow; // the last whole minute
    QVector<ProviderHealth> providers;
    QVector<EngineRow> engines;
    std::optional<BooksCheck> books; // nothing: never checked, or not for a day
    QVector<BooksProblem> problems;

    std::int64_t payments(PaymentState state) const;
};

// Of the check of the books alone, for pages that show nothing else of a reading.
QVector<Query> booksQueries();
Reading booksOf(const QVector<Rows>& rows, std::int64_t serverNowUs);

// The queries of one reading, and what their answers mean.
QVector<Query> readingQueries();
Reading readingOf(const QVector<Rows>& rows);

} // namespace tekil::ui::overview
