// Nothing here asks the database; everything is made of one reading.
#include "ui/records/overview/overview_words.h"

#include "ui/toolkit/widgets/text/format.h"

#include <QCoreApplication>

#include <algorithm>
#include <limits>

namespace tekil::ui::overview {

using namespace Qt::Literals::StringLiterals;

namespace {

struct OverviewWords {
    Q_DECLARE_TR_FUNCTIONS(Overview)
};

constexpr std::int64_t kBooksStaleUs = 60'000'000;

std::int64_t since(std::int64_t thenUs, std::int64_t nowUs)
{
    return std::max<std::int64_t>(0, nowUs - thenUs);
}

// A single sum has room for a word about it.
QStringList explained(const QStringList& sums, const QString& words)
{
    return sums.size() == 1 ? QStringList{words.arg(sums.front())} : sums;
}

QMap<FlowEdge, std::int64_t> edgesOf(const Reading& reading)
{
    using enum FlowNode;
    return {{{Requests, Processing}, reading.operations()},
            {{Requests, Replayed}, reading.requests(u"replay"_s)},
            {{Requests, InProgress}, reading.requests(u"in_progress"_s)},
            {{Requests, InvoicePaid}, reading.requests(u"invoice_paid"_s)},
            {{Requests, Mismatch}, reading.requests(u"mismatch"_s)},
            {{Processing, Held}, reading.requests(u"held held_completed held_failed"_s)},
            {{Held, Completed}, reading.requests(u"held_completed"_s)},
            {{Held, Failed}, reading.requests(u"held_failed"_s)},
            {{Processing, Completed}, reading.requests(u"completed"_s)},
            {{Processing, Unknown}, reading.requests(u"unknown unknown_completed unknown_failed"_s)},
            {{Unknown, Completed}, reading.requests(u"unknown_completed"_s)},
            {{Unknown, Failed}, reading.requests(u"unknown_failed"_s)},
            {{Processing, Failed}, reading.requests(u"failed"_s)}};
}

FlowNodeFace processingFace(const Reading& reading)
{
    const std::int64_t open = reading.openNow(u"processing"_s), takeovers = reading.requests(u"takeover"_s);
    FlowNodeFace face{formatter().count(open),
                      explained(openSums(reading, u"processing"_s), OverviewWords::tr("%1 in flight"))};
    if (open == 0)
        face.notes << OverviewWords::tr("nothing in flight");
    if (takeovers > 0)
        face.notes << (takeovers == 1 ? OverviewWords::tr("1 lease taken over")
                                      : OverviewWords::tr("%1 leases taken over").arg(formatter().count(takeovers)));
    return face;
}

FlowNodeFace unknownFace(const Reading& reading, std::int64_t entered)
{
    const std::int64_t open = reading.openNow(u"unknown"_s), pending = reading.openNow(u"pending"_s);
    FlowNodeFace face{.count = formatter().count(open),
                      .sums = explained(openSums(reading, u"unknown"_s), OverviewWords::tr("%1 at risk")),
                      .isIdle = open + pending + entered == 0,
                      .asks = open > 0};
    std::int64_t oldestUs = reading.serverNowUs;
    for (const OpenCount& one : reading.open)
        if (one.node == u"unknown")
            oldestUs = std::min(oldestUs, one.oldestUs);
    if (open > 0)
        face.notes << OverviewWords::tr("oldest %1").arg(formatter().age(since(oldestUs, reading.serverNowUs)));
    if (pending > 0)
        face.notes << OverviewWords::tr("+%1 pending at providers").arg(formatter().count(pending));
    if (open + pending == 0 && entered > 0)
        face.notes << OverviewWords::tr("all resolved");
    return face;
}

} // namespace

Rate rateOf(std::int64_t payments, std::int64_t seconds)
{
    if (seconds == 0)
        return {u"–"_s, {}};
    const std::int64_t tenths = (payments * 10 + seconds / 2) / seconds;
    if (payments == 0 || tenths >= 5)
        return {formatter().amount(tenths, 1), OverviewWords::tr("/s", "a second")};
    return {formatter().count(std::max<std::int64_t>(1, (payments * 60 + seconds / 2) / seconds)),
            OverviewWords::tr("/min", "a minute")};
}

QStringList openSums(const Reading& reading, const QString& node)
{
    QVector<OpenCount> currencies;
    for (const OpenCount& one : reading.open) {
        if (one.node != node)
            continue;
        const auto same = std::ranges::find(currencies, one.sum.currency,
                                            [](const OpenCount& c) { return c.sum.currency; });
        if (same == currencies.end()) {
            currencies << one;
            continue;
        }
        same->operations += one.operations;
        same->sum.minor += std::min(one.sum.minor, std::numeric_limits<std::int64_t>::max() - same->sum.minor);
    }
    std::ranges::stable_sort(currencies, std::greater(), &OpenCount::operations);
    QStringList sums;
    for (const OpenCount& one : std::as_const(currencies))
        sums << formatter().money(one.sum.minor, one.sum.exponent, one.sum.currency);
    return sums;
}

FlowFace flowFaceOf(const Reading& reading)
{
    using enum FlowNode;
    FlowFace face{{}, edgesOf(reading)};
    const auto inPeriod = [](std::int64_t count) {
        return OverviewWords::tr("%1 in this period").arg(formatter().count(count));
    };
    face.nodes[Requests].notes = {formatter().count(reading.operations() + reading.duplicates()),
                                  OverviewWords::tr("in this period")};
    for (const FlowNode node : kDuplicateNodes) {
        const std::int64_t requests = face.counts.value({Requests, node});
        face.nodes[node] = {.count = formatter().count(requests), .isIdle = requests == 0};
    }
    face.nodes[Processing] = processingFace(reading);
    const std::int64_t held = reading.openNow(u"held"_s);
    face.nodes[Held] = {.count = formatter().count(held), .isIdle = held + face.counts.value({Processing, Held}) == 0};
    face.nodes[Unknown] = unknownFace(reading, face.counts.value({Processing, Unknown}));
    face.nodes[Completed].notes = {inPeriod(reading.completed()), OverviewWords::tr("posted to the ledger")};
    face.nodes[Failed] = reading.failed() == 0
                             ? FlowNodeFace{.count = formatter().count(0), .isIdle = true}
                             : FlowNodeFace{.notes = {inPeriod(reading.failed()), OverviewWords::tr("nothing posted")}};
    return face;
}

BooksState booksStateOf(const Reading& reading, std::int64_t nowUs)
{
    if (!reading.problems.isEmpty())
        return BooksState::Wrong;
    if (!reading.books)
        return BooksState::Never;
    return since(reading.books->endedUs, nowUs) > kBooksStaleUs ? BooksState::Stale : BooksState::Balance;
}

QString booksHeadline(BooksState state)
{
    switch (state) {
    case BooksState::Never: return OverviewWords::tr("Ledger not checked");
    case BooksState::Balance: return OverviewWords::tr("Ledger balanced");
    case BooksState::Wrong: return OverviewWords::tr("Ledger out of balance");
    case BooksState::Stale: return OverviewWords::tr("Ledger check overdue");
    }
    return {};
}

QString booksDetail(const Reading& reading, std::int64_t nowUs)
{
    if (!reading.books)
        return OverviewWords::tr("engines check it every 10 s; no check has run yet");
    const BooksCheck& check = *reading.books;
    const Formatter& words = formatter();
    const QString checked = OverviewWords::tr("checked %1, %2 ago")
                                .arg(words.shortTime(check.endedUs), words.age(since(check.endedUs, nowUs)));
    if (booksStateOf(reading, nowUs) == BooksState::Stale)
        return (check.isNextRunning ? OverviewWords::tr("%1: the next check is running")
                                    : OverviewWords::tr("%1: no engine is checking"))
            .arg(checked);
    return checked + u" · "_s
           + OverviewWords::tr("%1 accounts, %2 entries in %3")
                 .arg(words.count(check.accounts), words.count(check.entries), words.duration(check.tookUs));
}

QString problemText(const BooksProblem& problem)
{
    QString subject = problem.subject;
    if (problem.kind == u"account"_s)
        subject = OverviewWords::tr("Account %1").arg(problem.subject);
    else if (problem.kind == u"reserved"_s)
        subject = OverviewWords::tr("Reserved on account %1").arg(problem.subject);
    else if (problem.kind == u"transaction"_s)
        subject = OverviewWords::tr("Transaction %1").arg(problem.subject);
    return subject + u": "_s + problem.problem;
}

QString totalText(const QString& minor, int exponent)
{
    bool fits = false;
    const qlonglong value = minor.toLongLong(&fits);
    // Beyond 64 bits the digits stand as they are, with the currency's decimals parted off.
    return fits ? formatter().amount(value, exponent)
                : minor.left(minor.size() - exponent) + (exponent > 0 ? u"."_s : QString()) + minor.right(exponent);
}

} // namespace tekil::ui::overview
