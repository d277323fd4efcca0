#include "app/bench/measurements/day_storage.h"

#include "sql_bench.h"

namespace tekil::bench {

void DayStorage::addFigures(Report& report) const
{
    std::int64_t byEvening = 0, byClose = 0;
    PartBytes kept;
    for (const auto& [part, emptyBytes] : empty) {
        const std::int64_t traded = evening.at(part) - emptyBytes;
        const std::int64_t expired = afterExpiry.at(part) - beforeExpiry.at(part);
        const std::int64_t later = part == "queues" ? 0 : traded / payments * laterPayments; // queues reuse their space
        kept[part] = traded + expired + closed.at(part) - morning.at(part) - later;
        byEvening += traded;
        byClose += kept[part];
    }
    report.figure("eveningBytes", "stored for each payment by the evening", byEvening / payments, "B");
    if (laterPayments > payments) // the estimate for them would outweigh the result
        return;
    report.figure("closedBytes", "stored for each payment of the closed day", byClose / payments, "B");
    for (const auto& [part, bytes] : kept)
        report.figure(part + "Bytes", "  " + part, bytes / payments, "B");
    report.figure("keptBytes", "of that, without the emptied queues", (byClose - kept["queues"]) / payments, "B");
}

Result<void> measureParts(db::Connection& owner, PartBytes& parts)
{
    const auto sizes = owner.run(sql::bench::day::stored, {}, db::Mode::Reads);
    if (!sizes)
        return sizes.error();
    for (int row = 0; row < sizes->count(); ++row)
        parts[std::string(sizes->text(row, 0))] = sizes->int64(row, 1);
    return {};
}

} // namespace tekil::bench
