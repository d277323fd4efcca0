#include "tests/db/simulation/limits.h"

#include <algorithm>

namespace tekil::test::simulation {

namespace {

std::int64_t positive(std::int64_t amount)
{
    return std::max<std::int64_t>(amount, 0);
}

// A fee's return may be reported before the fee.
std::int64_t returnedFee(const Item& dispute)
{
    return dispute.returnsFee && dispute.movements.size() > 1 ? dispute.fee : 0;
}

} // namespace

std::string Range::text() const
{
    return std::to_string(least) + (least == most ? "" : " to " + std::to_string(most));
}

std::int64_t Limits::netOf(const Item& payment) const
{
    std::int64_t net = 0;
    for (const Item& item : m_provider.items)
        if (&item.owner() == &payment)
            net += item.net();
    return net;
}

std::int64_t Limits::leftOf(const Item& payment) const
{
    return positive(netOf(payment));
}

// A payment with a doubtful history may be refundable only at the provider.
Range Limits::refundable(const Item& payment) const
{
    std::int64_t amount = leftOf(payment);
    if (!m_business.netsRefunds(*payment.account))
        amount = std::min(amount, positive(books().funds(*payment.account)));
    return {payment.isDoubted ? 0 : amount, amount};
}

// What the payment has added to the provider's balance, and no imported report lists.
std::int64_t Limits::unreported(const Item& payment) const
{
    const bool hasFees = !m_business.isConverted(payment.account->currency);
    std::int64_t amount = 0;
    for (const Item& item : m_provider.items) {
        if (&item.owner() != &payment)
            continue;
        amount += item.net();
        for (const Movement& movement : item.movements)
            amount -= hasFees ? movement.fee : 0;
    }
    for (const Line& line : m_settlement.lines)
        if (line.isImported() && line.item && line.item->payment == &payment)
            amount -= line.itemAmount - (hasFees ? line.fee : 0);
        else if (line.isImported() && line.item == &payment)
            amount -= line.itemAmount;
    return positive(amount);
}

// The provider's reserve is divided by reported sales.
std::int64_t Limits::reserveShare(const Account& account) const
{
    std::int64_t reserve = 0, allSales = 0, ownSales = 0;
    for (const Line& line : m_settlement.lines) {
        if (!line.isImported() || line.currency != kLira)
            continue;
        if (line.kind == Line::Kind::Reserve)
            reserve -= line.gross;
        if (line.isSale())
            allSales += line.gross;
        if (line.isSale() && line.item->account->isSiblingOf(account))
            ownSales += line.itemAmount;
    }
    if (m_business.isOwnShop())
        return account.currency == kLira ? reserve : 0;
    return allSales == 0 ? 0 : ((reserve * ownSales) + allSales - 1) / allSales;
}

// A sale whose value date has not come counts with or without its fee. The return of a reported debit need not count.
Range Limits::unsettled(const Account& account) const
{
    std::int64_t amount = reserveShare(account);
    if (m_business.isOwnShop()) { // the gateway pays with the operator's money, and the provider pays the shop
        amount += positive(books().atProvider(account.currency));
        return {amount, amount};
    }
    std::int64_t optional = 0;
    for (const Item& item : m_provider.items) {
        if (!item.isPayment() || !item.account->isSiblingOf(account))
            continue;
        amount += unreported(item);
        if (std::ranges::any_of(m_settlement.lines, [&](const Line& line) {
                return line.isImported() && line.item && &line.item->owner() == &item && line.itemAmount < 0;
            }))
            optional += unreported(item);
    }
    for (const Line& line : m_settlement.lines) {
        if (line.isImported() && line.isSale() && line.availableOn > m_settlement.today
            && line.item->account->isSiblingOf(account)) {
            amount += line.itemAmount;
            optional += line.fee * line.itemAmount / line.gross;
        }
    }
    return {amount - optional, amount};
}

Range Limits::withdrawableTogether(const Account& account) const
{
    const ExpectedBooks expected = books();
    std::int64_t available = 0, owed = 0;
    for (const Account& each : m_business.accounts) {
        if (each.isSiblingOf(account)) {
            available += positive(expected.funds(each));
            owed += positive(-expected.funds(each));
        }
    }
    if (!m_business.isSettledOnly)
        return {available, available};
    const Range waiting = unsettled(account);
    return {positive(available - owed - waiting.most), positive(available - owed - waiting.least)};
}

Range Limits::withdrawable(const Account& account) const
{
    const std::int64_t available = positive(books().funds(account));
    const Range together = withdrawableTogether(account);
    return {std::min(available, together.least), std::min(available, together.most)};
}

// A payment's, less its refunds and its dispute; negative for a withdrawal.
std::int64_t Limits::mostOf(const Item& owner) const
{
    std::int64_t most = 0;
    for (const Item& item : m_provider.items) {
        if (&item.owner() != &owner || (item.isFrozen && item.payment))
            continue;
        const bool hasEnded = item.moved() > 0 || item.truth.status == "declined" || item.truth.status == "canceled";
        if (item.isPayment() && item.isDuplicated)
            most += 2 * item.mostReported;
        else if (item.isPayment())
            most += item.isKnown() && hasEnded ? item.moved() : std::max(item.mostReported, item.moved());
        else if (item.isKnown())
            most -= std::min(item.moved(), item.requested);
    }
    return owner.isPayment() ? positive(most) : most;
}

std::int64_t Limits::mostOf(const Account& account) const
{
    const bool isCollection = account.role == Account::Role::Collection;
    std::int64_t most = account.transferred + account.writtenOff;
    for (const Item& item : m_provider.items) {
        if (!item.payment && item.account == &account)
            most += mostOf(item);
        if (isCollection && item.account->merchant == account.merchant)
            most += returnedFee(item);
    }
    if (!m_business.isOwnShop() || !isCollection)
        return most;
    for (const Line& line : m_settlement.lines) { // conversions and negative payouts
        const bool isConverted = line.item && line.item->account->currency != line.currency;
        if (line.wasImported && line.currency == account.currency && (isConverted || line.kind == Line::Kind::Payout))
            most += positive(line.gross);
        else if (line.wasImported && isConverted)
            most += positive(-line.itemAmount);
    }
    return most;
}

std::int64_t Limits::mostSettled(const Account& account) const
{
    std::int64_t most = 0;
    for (const Account& each : m_business.accounts)
        if (each.isSiblingOf(account))
            most += each.writtenOff;
    for (const Item& item : m_provider.items)
        if (item.kind == OperationKind::Withdrawal && item.account->isSiblingOf(account))
            most += mostOf(item);
    if (m_business.isOwnShop())
        return most;
    for (const Line& line : m_settlement.lines)
        if (line.wasImported && line.isSale() && line.availableOn <= m_settlement.today
            && line.item->account->isSiblingOf(account))
            most += line.net() * line.itemAmount / line.gross;
    return most;
}

} // namespace tekil::test::simulation
