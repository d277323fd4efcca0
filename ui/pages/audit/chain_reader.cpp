#include "ui/pages/audit/chain_reader.h"

#include "sql_console.h"
#include "ui/toolkit/db/list_query.h"

namespace tekil::ui::audit {

using namespace Qt::Literals::StringLiterals;

namespace {

// A row of sql/console/audit/chain.sql.
ChainLink linkOf(const Row& row)
{
    const auto text = [&row](int field) { return row.text(field).toStdString(); };
    const auto optional = [&](int field) { return row.isNull(field) ? std::nullopt : std::optional(text(field)); };
    ChainLink link{.entry = {.number = row.int64(0),
                             .entryId = row.int64(1),
                             .at = text(2),
                             .actorKind = text(3),
                             .actorOid = optional(4),
                             .actor = text(5),
                             .act = text(6),
                             .subject = text(7),
                             .clientActionId = optional(8),
                             .facts = text(9)},
                   .hash = hashIn(row, 10),
                   .seal = {}};
    if (!row.isNull(11))
        link.seal = tekil::audit::Seal{.first = row.int64(11),
                                       .last = row.int64(0),
                                       .previous = hashIn(row, 12),
                                       .head = hashIn(row, 13),
                                       .sealedAt = text(14),
                                       .keyId = text(15),
                                       .signature = QByteArray::fromHex(row.text(16).toLatin1()).toStdString()};
    return link;
}

} // namespace

Sha256 hashIn(const Row& row, int field)
{
    const Result<Sha256> hash = tekil::audit::readHash(row.text(field).toStdString());
    return hash ? *hash : tekil::audit::kNoHash;
}

Result<void> readChain(TaskContext& context, std::int64_t first, std::int64_t last,
                       const std::function<void(const ChainLink&)>& each)
{
    const Query query = statement(sql::console::audit::chain,
                                  {{u":first"_s, qint64{first}}, {u":last"_s, qint64{last}}});
    return context.connection().stream(query, [&](const Rows& rows) {
        for (const Row& row : rows)
            each(linkOf(row));
        return context.reportProgress(rows.back().int64(0) - first + 1, last - first + 1);
    });
}

} // namespace tekil::ui::audit
