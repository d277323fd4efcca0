// Settlement lines on their way into the database: one array a column.
#pragma once

#include "core/db/params.h"
#include "core/reconciliation/import/line_identity.h"

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace tekil::reconciliation {

class LineBatch {
public:
    // unreadColumn: as FileReport::unreadColumn.
    explicit LineBatch(std::string unreadColumn = {}) : m_unreadColumn(std::move(unreadColumn)) {}

    void add(const SettlementLine& line, const LineIdentity& identity, ReportKind kind);
    std::size_t size() const { return m_keys.size(); }
    // What the statement settlement.add_lines takes; the batch is empty afterwards.
    db::Params take(std::int64_t fileId, std::int64_t providerId);

private:
    using Texts = std::vector<std::optional<std::string>>;
    using Numbers = std::vector<std::optional<std::int64_t>>;

    std::string m_unreadColumn;
    std::vector<Uuid> m_keys, m_hashes;
    std::vector<std::int32_t> m_occurrences;
    std::vector<std::int64_t> m_records, m_physicalLines;
    std::vector<std::string> m_kinds;
    std::vector<bool> m_booked, m_computed;
    std::vector<std::optional<Uuid>> m_operations;
    Numbers m_amounts, m_settled, m_fees, m_nets, m_netRemainders, m_instalment, m_instalments, m_events;
    Texts m_types, m_currencies, m_settledCurrencies, m_feeCurrencies, m_netCurrencies, m_operationRefs, m_merchantRefs,
        m_providerRefs, m_originalRefs, m_otherRefs, m_bookingDates, m_valueDates, m_payoutDates, m_texts, m_extras;
};

} // namespace tekil::reconciliation
