#include "core/reconciliation/import/line_batch.h"

#include "core/base/json.h"
#include "core/reconciliation/readers/common/storable.h"

#include <utility>

namespace tekil::reconciliation {

namespace {

std::optional<std::string> given(std::string_view text)
{
    return text.empty() ? std::nullopt : std::optional(storable(text));
}

std::optional<std::int64_t> minorOf(const std::optional<Money>& money)
{
    return money ? std::optional(money->minor()) : std::nullopt;
}

std::optional<std::string> currencyOf(const std::optional<Money>& money)
{
    return money ? std::optional(std::string(money->currency().code())) : std::nullopt;
}

// What payments are compared with: what the customer paid, else the gross. Where the file tells only what is left and
// what it took, their sum.
std::pair<std::optional<Money>, bool> amountOf(const SettlementLine& line)
{
    if (line.original)
        return {line.original, false};
    if (!line.gross && line.net && line.fee)
        if (const auto kept = line.fee->plus(Money(line.reserveMinor, line.fee->currency())))
            if (const auto sum = line.net->plus(*kept))
                return {*sum, true};
    return {moneyOf(line), false};
}

// References and facts that few lines have; null where there is none.
std::optional<std::string> otherReferences(const SettlementLine& line, bool isSettlement)
{
    const References& refs = line.refs;
    const std::string reserve = line.reserveMinor == 0 ? std::string() : std::to_string(line.reserveMinor);
    const std::string remainder = line.itemRemainder ? std::to_string(*line.itemRemainder) : std::string();
    // A settlement's lines are summed by their value date, which this stands in for.
    const std::string paysOn = isSettlement && line.valueDate.empty() && !refs.payout.empty() ? line.payoutDate : "";
    JsonWriter json;
    bool any = false;
    for (const auto& [name, text] : {std::pair{"modification", &refs.modification},
                                     {"payout", &refs.payout},
                                     {"rrn", &refs.rrn},
                                     {"arn", &refs.arn},
                                     {"authCode", &refs.authCode},
                                     {"terminal", &refs.terminal},
                                     {"acquirerMerchant", &refs.acquirerMerchant},
                                     {"bank", &refs.bank},
                                     {"endToEnd", &refs.endToEnd},
                                     {"cardBin", &refs.cardBin},
                                     {"cardLast4", &refs.cardLast4},
                                     {"dispute", &refs.dispute},
                                     {"trace", &refs.trace},
                                     {"itemRemainder", &remainder},
                                     {"reserveMinor", &reserve},
                                     {"reserveUntil", &line.reserveUntil},
                                     {"paysOn", &paysOn}})
        if (!text->empty()) {
            json.member(name, storable(*text));
            any = true;
        }
    return any ? std::optional(json.take()) : std::nullopt;
}

// An entry's marks and a line's former key; null for most lines.
std::optional<std::string> extrasOf(const SettlementLine& line, const LineIdentity& identity)
{
    if (line.kind != LineKind::Entry && !identity.former)
        return std::nullopt;
    JsonWriter json;
    if (const auto& former = identity.former)
        json.member("key", former->key.text())
            .member("hash", former->hash.text())
            .number("occurrence", former->occurrence);
    if (!line.marks.account.empty())
        json.member("account", line.marks.account);
    if (!line.marks.time.empty())
        json.member("time", line.marks.time);
    if (line.marks.balance)
        json.number("balance", *line.marks.balance);
    if (line.marks.opening)
        json.number("opening", *line.marks.opening);
    return json.take();
}

} // namespace

void LineBatch::add(const SettlementLine& line, const LineIdentity& identity, ReportKind kind)
{
    const References& refs = line.refs;
    const auto [amount, isComputed] = amountOf(line);
    // Some merchants send the operation id as their order number. If it is not one, the line is matched by order.
    const auto operation = Uuid::fromText(refs.operation.empty() ? refs.merchant : refs.operation);
    m_keys.push_back(identity.key);
    m_hashes.push_back(identity.hash);
    m_occurrences.push_back(identity.occurrence);
    m_records.push_back(line.record);
    m_physicalLines.push_back(line.physicalLine);
    m_kinds.emplace_back(nameOf(line.kind));
    m_types.push_back(given(line.providerType));
    m_booked.push_back(line.state == MoneyState::Booked);
    m_amounts.push_back(minorOf(amount));
    m_currencies.push_back(currencyOf(amount));
    const std::optional<Money> settled = line.original ? line.gross : std::nullopt;
    m_settled.push_back(minorOf(settled));
    m_settledCurrencies.push_back(currencyOf(settled));
    m_computed.push_back(isComputed);
    m_fees.push_back(minorOf(line.fee));
    m_feeCurrencies.push_back(currencyOf(line.fee));
    m_nets.push_back(minorOf(line.net));
    m_netCurrencies.push_back(currencyOf(line.net));
    m_netRemainders.push_back(line.netRemainder != 0 ? std::optional(line.netRemainder) : std::nullopt);
    m_payoutDates.push_back(given(refs.payout.empty() ? std::string_view() : line.payoutDate));
    m_operations.push_back(operation ? std::optional(*operation) : std::nullopt);
    m_operationRefs.push_back(given(refs.operation));
    m_merchantRefs.push_back(given(refs.merchant));
    m_providerRefs.push_back(given(refs.provider));
    m_originalRefs.push_back(given(refs.original));
    m_otherRefs.push_back(otherReferences(line, kind == ReportKind::Settlement));
    const bool inParts = line.instalments > 0;
    m_instalment.push_back(inParts ? std::optional<std::int64_t>(line.instalment) : std::nullopt);
    m_instalments.push_back(inParts ? std::optional<std::int64_t>(line.instalments) : std::nullopt);
    m_events.push_back(line.eventUs);
    m_bookingDates.push_back(given(line.bookingDate));
    m_valueDates.push_back(given(line.valueDate));
    // A bank's text names what it pays; of other lines it is about people.
    m_texts.push_back(given(line.kind == LineKind::Entry ? line.narrative + line.moreText : std::string()));
    m_extras.push_back(extrasOf(line, identity));
}

db::Params LineBatch::take(std::int64_t fileId, std::int64_t providerId)
{
    db::Params params;
    params.add(fileId).add(providerId).add(m_keys).add(m_occurrences).add(m_hashes).add(m_records).add(m_physicalLines);
    params.add(m_kinds).add(m_types).add(m_booked).add(m_amounts).add(m_currencies);
    params.add(m_settled).add(m_settledCurrencies).add(m_computed).add(m_fees).add(m_feeCurrencies);
    params.add(m_nets).add(m_netCurrencies).add(m_operations).add(m_operationRefs);
    params.add(m_merchantRefs).add(m_providerRefs).add(m_originalRefs).add(m_otherRefs).add(m_instalment);
    params.add(m_instalments).add(m_events).add(m_bookingDates).add(m_valueDates).add(m_texts);
    params.add(m_netRemainders).add(m_payoutDates).add(m_extras).add(given(m_unreadColumn));
    *this = LineBatch(m_unreadColumn);
    return params;
}

} // namespace tekil::reconciliation
