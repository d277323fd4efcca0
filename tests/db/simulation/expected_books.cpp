#include "tests/db/simulation/expected_books.h"

#include <algorithm>

namespace tekil::test::simulation {

ExpectedBooks::ExpectedBooks(const Business& business, const Provider& provider, const Settlement& settlement)
    : m_business(business), m_settlement(settlement)
{
    for (const Item& item : provider.items) {
        m_cause = item.owner().name;
        postItem(item);
    }
    for (const Line& line : settlement.lines) {
        m_cause = line.item ? line.item->owner().name : "line" + std::to_string(line.number);
        if (line.isImported())
            postLine(line);
    }
}

void ExpectedBooks::post(const Side& debit, const Side& credit, std::int64_t amount, const std::string& currency)
{
    for (const auto& [side, debited] : {std::pair(debit, amount), std::pair(credit, -amount)}) {
        if (side.account)
            m_causes[side.account][m_cause] -= debited;
        else
            m_system[side.purpose + " " + currency] += debited;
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
    post(item.kind == OperationKind::Withdrawal ? "gateway" : "clearing", account, item.net(), account.currency);
    const std::string feeCurrency = m_business.settledCurrency(account.currency);
    for (const Movement& movement : item.movements)
        post(feePayer(account, feeCurrency), "clearing", movement.fee, feeCurrency);
}

// The amount is posted with its item, and so is a dispute's fee.
void ExpectedBooks::postMovement(const Line& line)
{
    const Account& account = *line.item->account;
    const bool isConverted = account.currency != line.currency;
    if (isConverted) {
        post(shopOr("exchange", account.currency), "clearing", line.itemAmount, account.currency);
        post("clearing", shopOr("exchange", line.currency), line.gross, line.currency);
    }
    if (!line.isSale())
        return;
    post(feePayer(account, line.currency), "clearing", line.fee, line.currency);
    if (isConverted && m_business.kind == Business::Kind::Platform)
        post(account, "fees", line.fee / kLiraPerDollar, account.currency);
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
    post(shopOr("", payout.currency), "paid_out", amount - foreign, payout.currency);
}

void ExpectedBooks::postLine(const Line& line)
{
    using enum Line::Kind;
    const char* bank = m_business.isOwnShop() ? "merchant_bank" : "bank";
    const auto postForeign = [&](const char* purpose) {
        post("clearing", purpose, line.net(), line.currency);
        m_foreign[line.currency] += line.net();
    };
    switch (line.kind) {
    case Movement:
        if (line.issuer == Issuer::Cards)
            postMovement(line);
        else if (line.issuer == Issuer::Bank)
            post("bank", "gateway", line.gross, line.currency);
        break;
    case Reserve: post("clearing", "reserve", line.gross, line.currency); break;
    case Fee: post("clearing", shopOr("fees", line.currency), line.gross, line.currency); break;
    case TopUp: postForeign(bank); break;
    case Loan: postForeign("loans"); break;
    case OtherTraffic: postForeign("other_traffic"); break;
    case Payout: postPayout(line); break;
    case Deposit:
        if (line.payout->isImported()) {
            post(bank, "clearing", line.gross, line.currency);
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

} // namespace tekil::test::simulation
