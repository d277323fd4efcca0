#include "tests/db/simulation/provider.h"

#include "core/base/clock.h"
#include "core/base/json.h"
#include "core/base/money.h"

#include <algorithm>

namespace tekil::test::simulation {

namespace {

using enum OperationKind;
using Statuses = std::vector<std::string>;

std::string successOf(OperationKind kind)
{
    switch (kind) {
    case Refund: return "refunded";
    case Withdrawal: return "paid";
    case Cancellation: return "canceled";
    default: return "captured";
    }
}

} // namespace

std::int64_t Item::moved() const
{
    return !isStep() && (truth.status == "executed" || truth.status == "disputed" || truth.status == "dispute_lost")
               ? truth.amount
               : 0;
}

std::int64_t Item::net() const
{
    return moved() * (isDuplicated ? 2 : 1) * (isPayment() ? 1 : -1);
}

Item& Provider::add(Item item)
{
    const std::string_view noun = item.source == Item::Source::Tekil     ? nameOf(item.kind)
                                  : item.source == Item::Source::Dispute ? "dispute"
                                                                         : "dashboard";
    item.name = std::string(noun) + std::to_string(items.size());
    if (item.payment)
        item.account = item.payment->account;
    return items.emplace_back(std::move(item));
}

Item* Provider::find(std::string_view idOrReference)
{
    const auto found = std::ranges::find_if(
        items, [&](const Item& item) { return item.id.text() == idOrReference || referenceOf(item) == idOrReference; });
    return found == items.end() ? nullptr : &*found;
}

std::string Provider::movementsOf(const Item& dispute) const
{
    const std::string& currency = dispute.account->currency;
    std::string list;
    for (const Movement& movement : dispute.movements)
        list += (list.empty() ? "" : ",")
                + JsonWriter()
                      .member("id", movement.id)
                      .member("amount", decimalFromMinor(m_business.settledAmount(movement.amount, currency), 2))
                      .member("fee", decimalFromMinor(movement.fee, 2))
                      .member("currency", m_business.settledCurrency(currency))
                      .take();
    return "[" + list + "]";
}

Report Provider::report(Item& item, const State& state, const std::string& suffix, std::int64_t fee)
{
    constexpr std::int64_t kHourUs = 3'600'000'000;
    const auto number = std::ssize(m_reports);
    const std::int64_t nextMonth = (wallClockMs() * 1'000) + (720 * kHourUs);
    JsonWriter json;
    json.member("eventId", std::to_string(number))
        .member("status", state.status == "executed" ? successOf(item.kind) : state.status);
    const std::int64_t amount = item.source == Item::Source::Dispute ? item.requested : state.amount;
    json.member("amount", decimalFromMinor(amount, 2)).member("currency", item.account->currency);
    if (item.source == Item::Source::Dispute) {
        json.member("operationId", item.payment->id.text()).member("disputeReference", item.name);
        if (state.status == "disputed")
            json.member("evidenceDueAt", rfc3339(nextMonth + (number * kHourUs)));
        if (item.listsMovements)
            json.raw("movements", movementsOf(item));
        else if (fee != 0)
            json.member("fee", decimalFromMinor(fee, 2));
    } else {
        json.member("operationId", item.id.text()).member("providerReference", referenceOf(item) + suffix);
    }
    if (item.source == Item::Source::Dashboard)
        json.member("originalOperationId", item.payment->id.text());
    if (state.status == "awaiting_customer")
        json.member("redirectUrl", "https://pay.example/page");
    if (state.status == "authorized" && m_dice.percent(50))
        json.member("authorizedUntil", rfc3339(nextMonth + (number * kHourUs)));
    Item& charged = item.kind == Capture ? *item.payment : item;
    charged.mostReported = std::max(charged.mostReported, state.amount);
    return m_reports.emplace_back(&item, state, suffix == "-again", suffix == "-earlier", json.take(), fee != 0);
}

// Returns the fee: the first chargeback costs it, and the first win may return it.
std::int64_t Provider::move(Item& dispute, std::int64_t amount)
{
    const std::size_t earlier = dispute.movements.size();
    const std::int64_t fee = earlier == 0 ? dispute.fee : earlier == 1 && dispute.returnsFee ? -dispute.fee : 0;
    dispute.movements.push_back({"txn_" + referenceOf(dispute) + "-" + std::to_string(earlier), amount, fee});
    return fee;
}

void Provider::change(Item& item, const std::string& status, std::int64_t amount)
{
    const std::int64_t before = item.moved();
    item.truth = {status, amount > 0 ? amount : item.requested};
    const bool movesMoney = item.source == Item::Source::Dispute && item.moved() != before;
    const std::int64_t fee = movesMoney ? move(item, before - item.moved()) : 0;
    events.push_back(report(item, item.truth, {}, fee));
    for (Item& step : items) // a capture is its payment's charge
        if (step.payment == &item && step.kind == Capture && step.truth.status == "executed"
            && step.truth != item.truth)
            change(step, status == "executed" ? status : "declined", status == "executed" ? item.truth.amount : 0);
}

void Provider::decideStep(Item& step)
{
    const std::string& hold = step.payment->truth.status;
    if ((hold != "authorized" && (hold != "awaiting_customer" || step.kind == Capture))
        || (!isCalm && m_dice.percent(25)))
        return change(step, "declined");
    change(step, "executed");
    change(*step.payment, step.kind == Capture ? "executed" : "canceled", step.requested);
}

Item* Provider::attend()
{
    if (!focus || focus->truth.status.empty() || m_dice.percent(40))
        focus = any([](const Item& each) { return !each.truth.status.empty(); });
    return focus;
}

Report Provider::underOtherReference(Item& item, const std::string& status, std::int64_t amount)
{
    item.mayReturn = item.mayReturn && status != "executed";
    item.hadOtherReference = (item.isStep() ? *item.payment : item).hadOtherReference = true;
    item.owner().isDoubted = true;
    return report(item, {status, amount > 0 ? amount : item.requested}, "-earlier");
}

Report Provider::receive(Item& item)
{
    if (++item.requests == 1) {
        item.truth = {"pending", item.requested};
        if (isCalm || m_dice.percent(m_promptness))
            advance(item);
    }
    const std::string status = item.truth.status;
    if (item.kind == Capture && status == "executed" && !isCalm && !item.owner().isDuplicated && m_dice.percent(25))
        return underOtherReference(item, status, 9'900);
    if ((status != "pending" && status != "authorized" && status != "awaiting_customer") || item.isFrozen
        || item.owner().isDuplicated || m_dice.percent(50))
        return describe(item);
    return startsStages(item.kind) || m_dice.percent(70) ? underOtherReference(item, status)
                                                         : underOtherReference(item, "executed", 9'900);
}

void Provider::advance(Item& item)
{
    const std::string status = item.truth.status;
    if (status == "pending" && item.isStep())
        decideStep(item);
    else if (status == "pending" && !isCalm && m_dice.percent(25))
        change(item, "declined");
    else if (status == "pending" && item.kind == Withdrawal && item.mayReturn && !isCalm && m_dice.percent(10))
        change(item, "returned");
    else if (status == "pending" && item.kind == Checkout)
        change(item, "awaiting_customer");
    else if (status == "pending" || (status == "awaiting_customer" && m_dice.percent(75)))
        change(item, item.isManual ? "authorized" : "executed");
    else if (status == "awaiting_customer" || (status == "authorized" && (isCalm || m_dice.percent(30))))
        change(item, m_dice.oneOf<std::string>(
                         {item.kind == Checkout ? "canceled" : "expired", "canceled", "declined", "executed"}));
    else if (status == "dispute_inquiry")
        change(item, m_dice.oneOf<std::string>(
                         {"disputed", "disputed", "dispute_inquiry_closed", "dispute_inquiry_closed", "dispute_won"}));
    else if (status == "disputed" && m_dice.percent(60))
        change(item, "dispute_won");
    else if (status == "disputed") // a little may come back, such as an adjustment for the exchange rate
        change(item, "dispute_lost", item.listsMovements && m_dice.percent(50) ? item.requested - 125 : 0);
}

std::int64_t Provider::otherAmount(const Item& item)
{
    return item.requested + m_dice.oneOf<int>({-300, -100, 200});
}

// A listed amount is final, and so is a return.
void Provider::revise(Item& item)
{
    const std::string status = item.truth.status;
    if (item.isFrozen || item.isStep())
        return;
    // Operators would dismiss its listed charge, and could then not book the refund.
    if (item.isListed() && !item.wasExecutionTold
        && any([&](const Item& each) { return each.payment == &item && each.source == Item::Source::Dashboard; }))
        return;
    if (item.source != Item::Source::Dispute)
        item.owner().isDoubted = true;
    const bool keepsAmount = item.isListed() || item.source != Item::Source::Tekil || m_dice.percent(70);
    if ((status == "executed" || status == "declined") && item.kind == Withdrawal && item.mayReturn
        && item.truth.amount == item.requested && m_dice.percent(35))
        change(item, "returned");
    else if (status == "executed" && keepsAmount)
        change(item, startsStages(item.kind) && m_dice.percent(30) ? "canceled" : "declined");
    else if (status == "executed"
             || (!item.isListed() && item.source == Item::Source::Tekil
                 && (status == "declined" || status == "expired" || status == "canceled")))
        change(item, "executed", keepsAmount ? 0 : otherAmount(item));
    else if (status == "dispute_lost")
        change(item, "dispute_won");
    else if (status == "dispute_won"
             || status == "dispute_inquiry_closed") // without the first, a second opening looks like it
        change(item, item.wasOpeningTold && m_dice.percent(50) ? "disputed" : "dispute_lost");
}

void Provider::duplicate(Item& item)
{
    if (item.source != Item::Source::Tekil || item.isStep() || item.isFrozen || item.hadOtherReference
        || item.truth != State{"executed", item.requested})
        return;
    if (startsStages(item.kind) && !item.isKnown())
        return; // its page or hold has the same reference here, so Tekil would take the two for one
    item.isDuplicated = item.isFrozen = item.owner().isDoubted = true;
    events.push_back(report(item, item.truth, "-again"));
}

void Provider::refundInDashboard(Item& payment)
{
    if (payment.isPayment() && payment.moved() > 0 && !payment.isFrozen)
        refundPartInDashboard(payment, m_dice.percent(50) ? payment.moved() : 1'000);
}

void Provider::refundPartInDashboard(Item& payment, std::int64_t amount)
{
    change(add({.kind = Refund,
                .source = Item::Source::Dashboard,
                .id = Uuid::next(),
                .payment = &payment,
                .requested = amount}),
           "executed");
}

void Provider::dispute(Item& payment)
{
    if (!payment.isPayment() || payment.moved() == 0 || payment.isFrozen
        || any([&](const Item& each) { return each.payment == &payment && each.source == Item::Source::Dispute; }))
        return;
    Item& dispute = add({.source = Item::Source::Dispute,
                         .id = Uuid::next(),
                         .payment = &payment,
                         .requested = m_dice.percent(70) ? payment.moved() : 1'000,
                         // A plain event cannot state a fee in another currency than the payment's.
                         .listsMovements = m_dice.percent(25) || m_business.isConverted(payment.account->currency),
                         .fee = m_dice.percent(70) ? 1'500 : 0,
                         .returnsFee = m_dice.percent(60)});
    change(dispute, m_dice.percent(isCalm ? 15 : 40) ? "dispute_inquiry" : "disputed");
}

Report Provider::misreport(Item& item)
{
    item.owner().isDoubted = true;
    if (item.source == Item::Source::Dispute)
        return report(item, {m_dice.oneOf<std::string>({"dispute_inquiry", "dispute_inquiry_closed",
                                                        item.moved() > 0 ? "disputed" : item.truth.status}),
                             item.requested});
    if (item.isPayment() && m_dice.percent(10)) {
        Item& refund = add({.kind = Refund,
                            .source = Item::Source::Dashboard,
                            .id = Uuid::next(),
                            .payment = &item,
                            .requested = 700,
                            .truth = {"declined", 700}});
        return report(refund, {"executed", 700});
    }
    Statuses statuses{"pending", "", "declined", "executed", "executed"};
    if (startsStages(item.kind))
        statuses.insert(statuses.end(), {"expired", "canceled"});
    if (item.isManual)
        statuses.insert(statuses.end(), 3, "authorized");
    if (item.kind == Checkout)
        statuses.emplace_back("awaiting_customer");
    const std::string status = m_dice.oneOf(statuses);
    if ((status != "executed" || (item.wasExecutionTold && (item.truth.status != "returned" || item.isKnown())))
        && !item.owner().isDuplicated && !item.isDuplicated && !item.isListed() && m_dice.percent(30))
        return underOtherReference(item, status);
    return report(item, {status, status == "executed" && m_dice.percent(60) ? otherAmount(item) : item.requested});
}

void Provider::resendUnknown()
{
    for (Item& item : items) {
        if (!item.truth.status.empty() && !item.isKnown())
            events.push_back(describe(item));
        if (item.isDuplicated && !item.isDuplicateTold)
            events.push_back(report(item, item.truth, "-again"));
    }
}

void Provider::delivered(const Report& report)
{
    Item& item = *report.item;
    item.wasOpeningTold = item.wasOpeningTold || report.state.status == "disputed";
    item.wasExecutionTold = item.wasExecutionTold || report.state == State{"executed", item.requested};
    if (report.isDuplicate)
        item.isDuplicateTold = true;
    else
        item.told = report.hasOtherReference ? State() : report.state;
    if (item.isStep() && !report.state.status.empty() && report.state.status != "pending"
        && report.state != item.payment->told) // it may have changed the payment
        item.payment->told = {};
}

bool Provider::confirms(const std::string& body) const
{
    const Report& report = m_reports.at(std::stoul(std::string(parseJson(body)->textOf("eventId"))));
    const Item& item = report.item->isStep() ? *report.item->payment : *report.item;
    if (report.state.status == "returned" || (report.state.status == "executed" && report.item->kind != Cancellation))
        return report.state == item.truth && !report.hasOtherReference;
    return item.moved() == 0;
}

} // namespace tekil::test::simulation
