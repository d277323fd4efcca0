#include "tests/db/simulation/settlement.h"

#include <algorithm>

namespace tekil::test::simulation {

namespace {

// Tekil knows these by another reference than a line would have, so it would rightly take the line for a second one.
bool isLeftOut(const Item& item)
{
    return item.isStep() || item.hadOtherReference || item.isDuplicated || item.isExtraRefund
           || (item.payment && !item.payment->isListed());
}

} // namespace

std::string Settlement::newReference(const std::string& prefix) const
{
    return prefix + m_provider.name + std::to_string(1'000 + lines.size());
}

Line& Settlement::add(Line line)
{
    if (line.id.empty())
        line.id = newReference("txn_");
    line.number = static_cast<int>(lines.size()) + 1;
    line.day = today;
    line.availableOn = std::max(line.availableOn, today);
    return *m_nextFile[line.issuer].emplace_back(&lines.emplace_back(std::move(line)));
}

void Settlement::addMovement(Item& item, Line line)
{
    const std::string& currency = item.account->currency;
    line.item = &item;
    line.gross = m_business.settledAmount(line.itemAmount, currency);
    line.currency = m_business.settledCurrency(currency);
    line.reference = m_provider.referenceOf(item.source == Item::Source::Dispute ? *item.payment : item);
    ++item.lines;
    add(std::move(line));
}

// A payment or a refund has one line, and a second if it fails afterwards.
void Settlement::listCardItem(Item& item)
{
    if (item.lines == 0 && item.moved() > 0 && item.isPayment()) {
        addMovement(item, {.category = "charge",
                           .fee = m_business.settledAmount(item.moved() * 3 / 100, item.account->currency),
                           .itemAmount = item.moved(),
                           .availableOn = today + m_dice.oneOf<int>({0, 0, 0, 2, 9})});
    } else if (item.lines == 0 && item.moved() > 0) {
        addMovement(item, {.category = "refund", .itemAmount = -item.moved()});
    } else if (item.lines == 1 && item.moved() == 0) {
        const std::int64_t listed = std::ranges::find(lines, &item, &Line::item)->itemAmount;
        if (item.isPayment() && listed != item.requested)
            return; // operators may have dismissed the difference, and would then book only its return
        item.hasVoid = item.isPayment();
        addMovement(item, {.category = item.isPayment() ? "charge_failure" : "refund_failure", .itemAmount = -listed});
    }
}

void Settlement::listDispute(Item& dispute)
{
    while (dispute.lines < std::ssize(dispute.movements)) {
        const Movement& movement = dispute.movements[dispute.lines];
        addMovement(dispute, {.category = movement.amount < 0 ? "dispute" : "dispute_reversal",
                              .fee = movement.fee,
                              .itemAmount = movement.amount,
                              .id = movement.id});
    }
}

// The gateway pays from the operator's bank account, whose statement shows the withdrawals that went smoothly,
// and their returns.
void Settlement::listWithdrawal(Item& withdrawal)
{
    const bool isReturned = withdrawal.truth.status == "returned";
    const int wanted = isReturned ? 2 : withdrawal.moved() > 0 ? 1 : 0;
    for (; withdrawal.lines < wanted; ++withdrawal.lines) {
        const bool isReturn = withdrawal.lines == 1;
        const std::int64_t amount = isReturn ? withdrawal.truth.amount : -withdrawal.truth.amount;
        Line line{.issuer = Issuer::Gateway,
                  .category = isReturn ? "withdrawal_return" : "withdrawal",
                  .reference = m_provider.referenceOf(withdrawal),
                  .gross = amount,
                  .currency = withdrawal.account->currency,
                  .item = &withdrawal,
                  .itemAmount = amount};
        add(line);
        line.issuer = Issuer::Bank;
        line.reference = withdrawal.id.text();
        if (!isReturn)
            withdrawal.isOnStatement = !isReturned && withdrawal.isKnown() && !withdrawal.isDoubted;
        if (withdrawal.isOnStatement)
            add(line);
    }
}

void Settlement::listItems(int percent)
{
    for (Item& item : m_provider.items) {
        if (isLeftOut(item) || !m_dice.percent(percent))
            continue;
        if (item.source == Item::Source::Dispute)
            listDispute(item);
        else if (item.kind == OperationKind::Withdrawal)
            listWithdrawal(item);
        else
            listCardItem(item);
    }
}

// Once a file lists a second withdrawal, a bare "won" may be a repeat of the first win. Only a line can then end it.
void Settlement::listRestOfRepeatedDisputes()
{
    for (Item& item : m_provider.items) {
        if (item.lines > 2 && item.lines < std::ssize(item.movements) && !item.listsMovements) {
            listDispute(item);
            writeFile(Issuer::Cards);
        }
    }
}

void Settlement::moveWithoutPayment()
{
    using enum Line::Kind;
    const bool hasSales = std::ranges::any_of(lines,
                                              [](const Line& line) { return line.isSale() && line.currency == kLira; });
    const int choice = m_dice.below(m_business.hasOtherTraffic ? 8 : 6);
    if (choice < 3 && hasSales) {
        const std::int64_t held = m_reserve > 0 && m_dice.percent(40) ? -m_reserve : 2'500;
        m_reserve += held;
        add({.kind = Reserve, .category = "risk_reserved_funds", .gross = -held});
    } else if (choice < 4) {
        add({.kind = Fee, .category = "fee", .gross = -700});
    } else if (choice == 4) {
        add({.kind = TopUp, .category = "topup", .gross = 9'000});
    } else if (choice == 5) {
        add({.kind = Loan, .category = "financing_payout", .gross = 30'000});
    } else {
        add({.kind = OtherTraffic, .category = "charge", .reference = newReference("ch_"), .gross = 3'333, .fee = 99});
    }
}

std::int64_t Settlement::available(const std::string& currency) const
{
    std::int64_t sum = 0;
    for (const Line& line : lines)
        if (line.issuer == Issuer::Cards && line.currency == currency && line.availableOn <= today)
            sum += line.net();
    return sum;
}

bool Settlement::hasMoneyToPayOut() const
{
    return available(kLira) != 0 || available(kDollar) != 0 || !m_inTransit.empty();
}

void Settlement::payOut()
{
    for (const char* currency : {kLira, kDollar})
        if (const std::int64_t amount = available(currency); amount != 0)
            m_inTransit.push_back(&add({.kind = Line::Kind::Payout,
                                        .category = "payout",
                                        .reference = newReference("po_"),
                                        .gross = -amount,
                                        .currency = currency}));
}

void Settlement::endPayout()
{
    using enum Line::Kind;
    if (m_inTransit.empty())
        return;
    const Line& payout = *m_inTransit.front();
    m_inTransit.pop_front();
    const std::int64_t amount = -payout.gross;
    Line line{.reference = payout.reference, .gross = amount, .currency = payout.currency, .payout = &payout};
    if (amount > 0 && m_dice.percent(15)) {
        line.kind = PayoutFailure;
        line.category = "payout_reversal";
        add(line);
        return;
    }
    if (m_dice.percent(30))
        add({.issuer = Issuer::Bank,
             .kind = Unrelated,
             .category = "unrelated",
             .gross = amount,
             .currency = payout.currency});
    line.issuer = Issuer::Bank;
    line.kind = Deposit;
    line.category = "deposit";
    if (amount > 1'000 && m_dice.percent(20)) { // it arrives in two parts
        line.gross = 400;
        add(line);
        line.gross = amount - 400;
    }
    add(line);
}

void Settlement::writeFile(Issuer issuer)
{
    std::vector<Line*>& next = m_nextFile[issuer];
    if (!next.empty())
        underWay.push_back({issuer, next});
    if (m_dice.percent(m_provider.isCalm ? 90 : 75)) // otherwise the next file lists these lines again
        next.clear();
}

} // namespace tekil::test::simulation
