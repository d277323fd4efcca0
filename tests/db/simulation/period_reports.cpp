// Compares the period reports of the provider and the merchants with the model's figures.
#include "tests/db/simulation/world.h"

#include <QDateTime>

#include <algorithm>
#include <set>
#include <utility>

namespace tekil::test::simulation {

namespace {

// Their day is always that of a line. Fees are too, unless a dispute's event came before its line.
const std::set<std::string> kDatedFigures{"fees", "reserves", "conversions", "payouts", "funding", "other_traffic"};

void compare(const std::string& what, const Amounts& has, const Amounts& expected, const std::string& figure)
{
    const auto amountIn = [&figure](const Amounts& amounts) {
        return amounts.contains(figure) ? amounts.at(figure) : 0;
    };
    require(amountIn(has) == amountIn(expected), "the report of " + what + " has " + figure + " of "
                                                     + std::to_string(amountIn(has)) + " instead of "
                                                     + std::to_string(amountIn(expected)));
}

} // namespace

// It leaves out the figures that are zero, except for voids that cancel each other.
Reports World::periodReports(const std::string& first, const std::string& last)
{
    Reports reports;
    for (const Row& row : m_tekil.query(
             "select coalesce(a.collection_of::text, 'provider') || ' ' || a.currency, r.figure, r.amount_minor "
             "from tekil.period_report(array(select account_id from tekil.report_account "
             "where provider_id = $1 or merchant_id in ($2, $3)), $4, $5) r join tekil.account a using (account_id) "
             "where r.amount_minor <> 0 or r.figure = 'voids' and r.entries > 0",
             {m_cardsId, shopId(), std::to_string(m_business.merchants.back().id), first, last}))
        reports[row[0]][row[1]] = std::stoll(row[2]);
    return reports;
}

// Lines fall on the simulated days, and the rest on the real ones. Together they must have the model's figures.
// A revision or a void may move money between figures, so after one only their sum is compared, and later audits
// compare what has changed since.
void World::auditReports()
{
    const ExpectedBooks books = expectedBooks();
    const QDate today = QDateTime::currentDateTimeUtc().date();
    Reports reports = periodReports(today.addDays(-1).toString(Qt::ISODate).toStdString(),
                                    today.addDays(1).toString(Qt::ISODate).toStdString());
    for (const auto& [owner, figures] : periodReports(dateOf(0), dateOf(m_settlement.today)))
        for (const auto& [figure, amount] : figures)
            if (figure != "closing_balance" && figure != "in_transit")
                reports[owner][figure] += amount;

    Amounts doubts{{"voids", m_voids}};
    for (const Item& item : m_provider.items)
        if (item.owner().isDoubted || item.owner().isFrozen)
            doubts[item.name] = item.net();
    const bool isPlain = std::exchange(m_doubts, doubts) == doubts;

    for (auto& [owner, expected] : books.reports()) {
        Amounts& has = reports[owner];
        compare(owner, has, expected, "closing_balance");
        compare(owner, has, expected, "in_transit");
        for (const char* figure :
             {"sales", "refunds", "disputes", "fees", "reserves", "conversions", "payouts", "withdrawals", "transfers",
              "funding", "other_traffic", "adjustments", "debts", "voids"}) {
            std::int64_t& moved = m_movedFigures[owner][figure];
            if (!isPlain)
                moved = has[figure] - expected[figure];
            expected[figure] += moved;
            compare(owner, has, expected, figure);
        }
    }
}

// Each simulated day, asked for when the seed has ended. A day with a voided line is compared as one sum.
void World::auditDailyReports()
{
    const ExpectedBooks books = expectedBooks();
    Reports previous;
    for (int day = 0; day <= m_settlement.today; ++day) {
        const auto hasLine = [&](const auto& fits) {
            return std::ranges::any_of(m_settlement.lines,
                                       [&](const Line& line) { return line.day == day && fits(line); });
        };
        const bool hasDispute = hasLine([](const Line& line) { return line.category.starts_with("dispute"); });
        const bool hasVoid = hasLine(
            [](const Line& line) { return line.wasVoided || (line.payout && line.payout->wasVoided); });
        Reports reports = periodReports(dateOf(day), dateOf(day));
        for (auto& [owner, expected] : books.reportsOn(day)) {
            const std::string what = owner + " on day " + std::to_string(day);
            Amounts& has = reports[owner];
            const bool isExact = !hasVoid && !has.contains("voids");
            has["postings of lines"] = has["voids"];
            for (const std::string& figure : kDatedFigures) {
                if (isExact && (figure != "fees" || !hasDispute))
                    compare(what, has, expected, figure);
                has["postings of lines"] += has[figure];
                expected["postings of lines"] += expected[figure];
            }
            if (!hasDispute)
                compare(what, has, expected, "postings of lines");
            compare(what, has, expected, "in_transit");
            compare(what, has, {{"opening_balance", previous[owner]["closing_balance"]}}, "opening_balance");
        }
        previous = reports;
    }
}

} // namespace tekil::test::simulation
