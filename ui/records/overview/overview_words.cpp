// Nothing here asks the database; everything is made of one reading.
#include "ui/records/overview/overview_words.h"

#include "ui/widgets/text/format.h"

#include <QCoreApplication>

#include <algorithm>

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

QStringList heldSums(const Reading& reading, PaymentState state)
{
    QVector<StateCount> counts = reading.counts;
    std::ranges::stable_sort(counts, std::greater(), &StateCount::payments);
    QStringList sums;
    for (const StateCount& one : std::as_const(counts))
        if (one.state == state && one.payments > 0)
            sums << formatter().money(one.heldMinor, one.exponent, one.currency);
    return sums;
}

FlowFace flowFaceOf(const Reading& reading, std::int64_t nowUs)
{
    FlowFace face{{}, reading.flow};
    for (const PaymentState state : kPaymentStates) {
        FlowNodeFace& node = face.nodes[statusName(shapeOf(state))];
        const std::int64_t payments = reading.payments(state);
        if (isEnd(state)) {
            node.held = {OverviewWords::tr("%1 in total").arg(formatter().count(payments))};
            node.more = state == PaymentState::Completed ? OverviewWords::tr("posted to the ledger")
                                                         : OverviewWords::tr("nothing posted");
            continue;
        }
        node.count = formatter().count(payments);
        node.held = payments > 0 ? heldSums(reading, state) : QStringList{OverviewWords::tr("nothing open")};
        node.asks = state == PaymentState::Unknown && payments > 0;
        if (const auto& oldest = state == PaymentState::Unknown ? reading.oldestUnknown : reading.oldestProcessing)
            node.more = OverviewWords::tr("oldest %1").arg(formatter().age(since(oldest->createdUs, nowUs)));
    }
    for (const Shape status : {Shape::AwaitingCustomer, Shape::Authorized, Shape::Canceled})
        face.nodes[statusName(status)].count = formatter().count(reading.stages.value(statusName(status)));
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

QString engineWord(EngineState state)
{
    switch (state) {
    case EngineState::Running: return OverviewWords::tr("running");
    case EngineState::Draining: return OverviewWords::tr("draining");
    case EngineState::Silent: return OverviewWords::tr("no heartbeat");
    case EngineState::Stopped: return OverviewWords::tr("stopped");
    }
    return {};
}

QString engineAge(const EngineRow& engine, std::int64_t nowUs)
{
    const QString age = formatter().age(since(engine.heartbeatUs, nowUs));
    return engine.state == EngineState::Running || engine.state == EngineState::Draining
               ? OverviewWords::tr("%1 ago").arg(age)
               : OverviewWords::tr("for %1").arg(age);
}

} // namespace tekil::ui::overview
