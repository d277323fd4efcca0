#include "core/admin/audit/store.h"

#include "sql_queries.h"

#include <algorithm>

namespace tekil::audit {

namespace {

constexpr int kPage = 5'000;
constexpr int kSealedAtOnce = 5'000; // a fifth of a second's work

Sha256 hashIn(const db::Rows& rows, int row, int column)
{
    const auto hash = readHash(rows.text(row, column));
    TEKIL_CHECK(hash.ok()); // the column's constraint
    return *hash;
}

std::optional<std::string> optionalIn(const db::Rows& rows, int row, int column)
{
    const auto text = rows.optionalText(row, column);
    return text ? std::optional<std::string>(*text) : std::nullopt;
}

} // namespace

Result<void> writeAct(db::Connection& connection, const Act& act)
{
    db::Params params;
    params.add(act.actorKind).add(act.actor).add(act.act).add(act.subject).add(act.facts);
    const auto written = connection.run(sql::audit::write, params);
    return written ? Result<void>() : written.error();
}

Seal readSeal(const db::Rows& rows, int row)
{
    Seal seal{.first = rows.int64(row, 0),
              .last = rows.int64(row, 1),
              .previous = hashIn(rows, row, 2),
              .head = hashIn(rows, row, 3),
              .sealedAt = std::string(rows.text(row, 4)),
              .keyId = {},
              .signature = {}};
    if (rows.columns() > 5 && !rows.isNull(row, 5)) {
        seal.keyId = rows.text(row, 5);
        seal.signature = *fromHex(rows.text(row, 6));
    }
    return seal;
}

Result<std::optional<Seal>> writeSeal(db::Transaction& transaction, const std::optional<SigningKey>& key)
{
    const auto numbered = transaction.run(sql::audit::number, db::Params().add(kSealedAtOnce));
    if (!numbered)
        return numbered.error();
    if (numbered->count() == 0)
        return std::optional<Seal>();
    Seal seal = readSeal(*numbered, 0);
    db::Params params;
    params.add(seal.first).add(seal.last).add(hex(seal.previous)).add(hex(seal.head)).add(seal.sealedAt);
    if (key) {
        seal.keyId = key->id();
        seal.signature = key->sign(signedText(seal));
        params.add(seal.keyId).add(toHex(seal.signature)).add(key->publicPem());
    } else {
        params.addNull().addNull().addNull();
    }
    if (const auto kept = transaction.run(sql::audit::keepSeal, params); !kept)
        return kept.error();
    return std::optional(seal);
}

Result<void> readSeals(db::Connection& connection, std::int64_t after, const std::function<bool(const Seal&)>& each)
{
    for (;;) {
        const auto rows = connection.run(sql::audit::seals, db::Params().add(after).add(kPage), db::Mode::Reads);
        if (!rows)
            return rows.error();
        for (int row = 0; row < rows->count(); ++row) {
            const Seal seal = readSeal(*rows, row);
            after = seal.last;
            if (!each(seal))
                return {};
        }
        if (rows->count() < kPage)
            return {};
    }
}

Result<std::vector<ChainedEntry>> readEntries(db::Connection& connection, std::int64_t from, std::int64_t to)
{
    const auto rows = connection.run(sql::audit::entries, db::Params().add(from).add(to), db::Mode::Reads);
    if (!rows)
        return rows.error();
    std::vector<ChainedEntry> entries;
    for (int row = 0; row < rows->count(); ++row)
        entries.push_back({{.number = rows->int64(row, 0),
                            .entryId = rows->int64(row, 1),
                            .at = std::string(rows->text(row, 2)),
                            .actorKind = std::string(rows->text(row, 3)),
                            .actorOid = optionalIn(*rows, row, 4),
                            .actor = std::string(rows->text(row, 5)),
                            .act = std::string(rows->text(row, 6)),
                            .subject = std::string(rows->text(row, 7)),
                            .clientActionId = optionalIn(*rows, row, 8),
                            .facts = std::string(rows->text(row, 9))},
                           hashIn(*rows, row, 10)});
    return entries;
}

Result<std::optional<Head>> readLastHead(db::Connection& connection)
{
    const auto rows = connection.run(sql::audit::lastHead, {}, db::Mode::Reads);
    if (!rows)
        return rows.error();
    if (rows->count() == 0)
        return std::optional<Head>();
    return std::optional(Head{rows->int64(0, 0), hashIn(*rows, 0, 1)});
}

Result<std::vector<ToldKey>> readKeys(db::Connection& connection)
{
    const auto rows = connection.run(sql::audit::keys, {}, db::Mode::Reads);
    if (!rows)
        return rows.error();
    std::vector<ToldKey> keys;
    for (int row = 0; row < rows->count(); ++row)
        keys.push_back({std::string(rows->text(row, 0)), std::string(rows->text(row, 1))});
    return keys;
}

Result<SealCheck> checkSeals(db::Connection& connection, const PublicKeys& keys, const std::optional<Head>& remembered)
{
    SealJudge judge(keys);
    const auto read = readSeals(connection, 0, [&judge](const Seal& seal) {
        judge.see(seal);
        return true;
    });
    if (!read)
        return read.error();
    if (!judge.problems().empty()) {
        const auto entries = connection.run(sql::audit::countersignatures, db::Params().add(kCountersignAct),
                                            db::Mode::Reads);
        if (!entries)
            return entries.error();
        for (int row = 0; row < entries->count(); ++row)
            judge.seeCountersignature(entries->text(row, 0));
    }
    judge.end();
    SealCheck check{judge.problems(), {}};
    const auto number = remembered ? std::optional(remembered->number) : std::nullopt;
    const auto state = connection.run(sql::audit::state, db::Params().add(number), db::Mode::Reads);
    const auto waiting = connection.run(sql::audit::waiting, {}, db::Mode::Reads);
    if (!state || !waiting)
        return state ? waiting.error() : state.error();
    if (remembered && state->optionalText(0, 1) != hex(remembered->hash))
        check.problems.push_back({0, "does not have entry " + textOf(*remembered)
                                         + ", which is remembered outside the database: it was cut or written anew"});
    check.note = std::to_string(judge.seals()) + " seals"
                 + (judge.seals() == 0 ? "" : " up to entry " + textOf({judge.last().last, judge.last().head}));
    if (judge.unsignedSeals() > 0)
        check.note += ", " + std::to_string(judge.unsignedSeals()) + " not signed";
    if (judge.countersignedSeals() > 0)
        check.note += ", " + std::to_string(judge.countersignedSeals()) + " countersigned";
    if (std::ranges::any_of(check.problems, &SealProblem::isAboutKey))
        check.note += " (if an engine ran without the right key, see tekild audit countersign)";
    if (keys.isEmpty())
        check.note += ", signatures not checked: no key is named";
    check.note += remembered ? ", head as remembered at " + std::to_string(remembered->number) : ", no head remembered";
    if (const std::int64_t rows = waiting->int64(0, 0); rows > 0)
        check.note += ", " + std::to_string(rows) + " rows wait for a seal, the oldest for "
                      + std::to_string(waiting->int64(0, 1)) + " s";
    return check;
}

} // namespace tekil::audit
