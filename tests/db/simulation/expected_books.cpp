#include "tests/db/simulation/expected_books.h"

#include <algorithm>

namespace tekil::test::simulation {

namespace {

std::string ownerOf(const Account& collection)
{
    return std::to_string(collection.merchant->id) + " " + collection.currency;
}

const char* figureOf(const Item& item)
{
    if (item.source == Item::Source::Dispute)
        return "disputes";
    if (item.kind == OperationKind::Withdrawal)
        return "withdrawals";
    return item.isPayment() || item.isStep() ? "sales" : "refunds";
}

} // namespace

ExpectedBooks::ExpectedBooks(const Business& business, const Provider& provider, const Settlement& settlement)
    : m_business(business), m_settlement(settlement)
{
    for (const Item& item : provider.items) {
        m_cause = item.owner().name;
        postItem(item);
    }
    for (const Line& line : settlement.lines) {
        m_cause = line.item ? line.item->owner().name : "line" + std::to_string(line.number);
        m_day = line.day;
        if (line.isImported())
            postLine(line);
    }
}

void ExpectedBooks::post(const char* figure, const Side& debit, const Side& credit, std::int64_t amount,
                         const std::string& currency)
{
    for (const auto& [side, debited] : {std::pair(debit, amount), std::pair(credit, -amount)}) {
        if (side.account)
            m_causes[side.account][m_cause] -= debited;
        else
            m_system[side.purpose + " " + currency] += debited;
        if (side.purpose == "clearing")
            m_reports[m_day]["provider " + currency][figure] += debited;
        else if (side.account && side.account->role == Account::Role::Collection)
            m_reports[m_day][ownerOf(*side.account)][figure] -= debited;
    }
}

ExpectedBooks::Side ExpectedBooks::shopOr(const char* purpose, const std::string& currency) const
{
    return m_business.isOwnShop() ? Side(m_business.collection(m_business.merchants[0], currency)) : Side(purpose);
}

// A merchant that keeps its payment's currency has no account for a fee in another.
ExpectedBooks::Side ExpectedBooks::feePayer(const Account& account, const std::string& currency) const
{
    if (m_business.merchantsPayFees() && currency == account.currency)
        return m_business.collection(*account.merchant, currency);
    return shopOr("fees", currency);
}

// Operators have moved all suspense to its payment's account, so each account has what the provider moved for it.
void ExpectedBooks::postItem(const Item& item)
{
    const Account& account = *item.account;
    post(figureOf(item), item.kind == OperationKind::Withdrawal ? "gateway" : "clearing", account, item.net(),
         account.currency);
    const std::string feeCurrency = m_business.settledCurrency(account.currency);
    for (const Movement& movement : item.movements)
        post("fees", feePayer(account, feeCurrency), "clearing", movement.fee, feeCurrency);
}

// The amount is posted with its item, and so is a dispute's fee.
void ExpectedBooks::postMovement(const Line& line)
{
    const Account& account = *line.item->account;
    const bool isConverted = account.currency != line.currency;
    if (isConverted) {
        post("conversions", shopOr("exchange", account.currency), "clearing", line.itemAmount, account.currency);
        post("conversions", "clearing", shopOr("exchange", line.currency), line.gross, line.currency);
    }
    if (!line.isSale())
        return;
    post("fees", feePayer(account, line.currency), "clearing", line.fee, line.currency);
    if (isConverted && m_business.kind == Business::Kind::Platform)
        post("fees", account, "fees", line.fee / kLiraPerDollar, account.currency);
}

// Money that was never in an own shop's account is taken to be paid out first.
void ExpectedBooks::postPayout(const Line& payout)
{
    const bool hasFailed = std::ranges::any_of(m_settlement.lines, [&](const Line& line) {
        return line.kind == Line::Kind::PayoutFailure && line.payout == &payout && line.isImported();
    });
    if (hasFailed)
        return;
    const std::int64_t amount = -payout.gross;
    m_inTransit[payout.currency] += amount;
    if (!m_business.isOwnShop())
        return;
    const std::int64_t foreign = std::clamp<std::int64_t>(amount, 0, m_foreign[payout.currency]);
    m_foreign[payout.currency] -= foreign;
    post("payouts", shopOr("", payout.currency), "paid_out", amount - foreign, payout.currency);
}

void ExpectedBooks::postLine(const Line& line)
{
    using enum Line::Kind;
    const char* bank = m_business.isOwnShop() ? "merchant_bank" : "bank";
    const auto postForeign = [&](const char* figure, const char* purpose) {
        post(figure, "clearing", purpose, line.gross, line.currency);
        post("fees", purpose, "clearing", line.fee, line.currency);
        m_foreign[line.currency] += line.net();
    };
    switch (line.kind) {
    case Movement:
        if (line.issuer == Issuer::Cards)
            postMovement(line);
        else if (line.issuer == Issuer::Bank)
            post("funding", "bank", "gateway", line.gross, line.currency);
        break;
    case Reserve: post("reserves", "clearing", "reserve", line.gross, line.currency); break;
    case Fee: post("fees", "clearing", shopOr("fees", line.currency), line.gross, line.currency); break;
    case TopUp: postForeign("funding", bank); break;
    case Loan: postForeign("funding", "loans"); break;
    case OtherTraffic: postForeign("other_traffic", "other_traffic"); break;
    case Payout: postPayout(line); break;
    case Deposit:
        if (line.payout->isImported()) {
            post("payouts", bank, "clearing", line.gross, line.currency);
            m_inTransit[line.currency] -= line.gross;
        }
        break;
    case PayoutFailure:
    case Unrelated: break;
    }
}

Amounts ExpectedBooks::causes(const Account& account) const
{
    const auto found = m_causes.find(&account);
    return found == m_causes.end() ? Amounts() : found->second;
}

std::int64_t ExpectedBooks::funds(const Account& account) const
{
    std::int64_t sum = account.transferred + account.writtenOff;
    for (const auto& [cause, amount] : causes(account))
        sum += amount;
    return sum;
}

std::int64_t ExpectedBooks::badDebt(const Account& account) const
{
    std::int64_t debt = -funds(account);
    if (m_business.isOwnShop() && account.role == Account::Role::Collection)
        for (const Account& wallet : m_business.accounts)
            if (&wallet != &account && wallet.isSiblingOf(account))
                debt -= std::max<std::int64_t>(funds(wallet), 0);
    return std::max<std::int64_t>(debt, 0);
}

Amounts ExpectedBooks::systemAccounts() const
{
    Amounts balances = m_system;
    for (const Account& account : m_business.accounts) {
        balances["loss " + account.currency] += account.writtenOff;
        balances["receivable " + account.currency] += std::max<std::int64_t>(-funds(account), 0);
    }
    return balances;
}

std::int64_t ExpectedBooks::atProvider(const std::string& currency) const
{
    const auto amountIn = [](const Amounts& amounts, const std::string& key) {
        return amounts.contains(key) ? amounts.at(key) : 0;
    };
    return amountIn(m_system, "clearing " + currency) - amountIn(m_inTransit, currency);
}

Reports ExpectedBooks::reports() const
{
    Reports whole;
    for (const auto& [day, reports] : m_reports)
        for (const auto& [owner, figures] : reports)
            for (const auto& [figure, amount] : figures)
                whole[owner][figure] += amount;
    for (const Account& account : m_business.accounts) {
        if (account.role != Account::Role::Collection)
            continue;
        Amounts& figures = whole[ownerOf(account)];
        figures["sales"] += account.soldToWallets;
        figures["transfers"] += account.transferred - account.soldToWallets;
        figures["debts"] += account.writtenOff + std::max<std::int64_t>(-funds(account), 0);
    }
    for (auto& [owner, last] : reportsOn(m_settlement.today)) {
        std::int64_t closing = 0;
        for (const auto& [figure, amount] : whole[owner])
            closing += amount;
        whole[owner]["closing_balance"] = closing;
        whole[owner]["in_transit"] = last["in_transit"];
    }
    return whole;
}

// A payout is in transit from its line's day until that of its deposit or its failure.
Reports ExpectedBooks::reportsOn(int day) const
{
    Reports reports = m_reports.contains(day) ? m_reports.at(day) : Reports();
    for (const Account& account : m_business.accounts) {
        reports["provider " + account.currency]["in_transit"] = 0;
        if (account.role == Account::Role::Collection)
            reports[ownerOf(account)]["in_transit"] = 0;
    }
    for (const Line& line : m_settlement.lines) {
        const Line* payout = line.kind == Line::Kind::Payout ? &line : line.payout;
        if (!payout || !payout->isImported() || !line.isImported() || line.day > day)
            continue;
        reports["provider " + line.currency]["in_transit"] -= line.gross;
        if (m_business.isOwnShop())
            reports[ownerOf(m_business.collection(m_business.merchants[0], line.currency))]["in_transit"] -= line.gross;
    }
    return reports;
}

} // namespace tekil::test::simulation
