#include "tests/db/reconciliation/settlement_books.h"

#include "tests/support/in_thread.h"

namespace tekil::test {

MemoryFile::MemoryFile(const std::string& content) : m_fd(memfd_create("settlement", MFD_CLOEXEC))
{
    if (m_fd < 0 || write(m_fd, content.data(), content.size()) != static_cast<ssize_t>(content.size()))
        qFatal("a file in memory cannot be written");
}

MemoryFile::~MemoryFile()
{
    close(m_fd);
}

std::string bankFile(const std::vector<BankLine>& lines, std::optional<reconciliation::Interval> period)
{
    const std::string day = period ? rfc3339(period->fromUs) + "/" + rfc3339(period->toUs) : "2026-03-05";
    const std::string bookedAt = period ? rfc3339(period->fromUs) : "2026-03-05T14:07:09Z";
    std::string csv = "type,provider_reference,operation_id,merchant_reference,amount,currency,booked_at\n";
    std::map<std::string, std::pair<int, std::int64_t>> totals;
    for (const BankLine& line : lines) {
        const int exponent = must(Currency::fromCode(line.currency)).exponent();
        csv += (line.amountMinor < 0 ? "refund," : "charge,") + line.reference + "," + line.operation + ","
               + line.invoice + "," + decimalFromMinor(line.amountMinor, exponent) + "," + line.currency + ","
               + bookedAt + "\n";
        auto& [count, sum] = totals[line.currency];
        ++count;
        sum += line.amountMinor;
    }
    for (const auto& [code, total] : totals)
        csv += "trailer," + day + "," + std::to_string(total.first) + ",,"
               + decimalFromMinor(total.second, must(Currency::fromCode(code)).exponent()) + "," + code + ",\n";
    return lines.empty() ? csv + "trailer," + day + ",0,,,,\n" : csv;
}

SettlementBooks::SettlementBooks() : RefundBooks(10'000), importer(must(importerSession.open()))
{
    sql("update tekil.provider set settlement_grace = '0'");
}

SettlementBooks::~SettlementBooks()
{
    importerSession.keep(importer);
}

Wanted SettlementBooks::unknown(const std::string& invoice, std::int64_t amountMinor)
{
    const Wanted wanted = sent(invoice, amountMinor);
    if (finish({.id = wanted.id, .proof = "unknown", .code = "no_answer", .httpStatus = {}}) != "done")
        qFatal("no Unknown payment");
    sql("update tekil.provider_attempt set send_before = clock_timestamp() - interval '1 s'");
    return wanted;
}

BankLine SettlementBooks::lineOf(const Wanted& wanted, const std::string& reference)
{
    return {.reference = reference, .operation = wanted.id.text(), .amountMinor = wanted.amountMinor};
}

Result<reconciliation::ImportReport> SettlementBooks::tryImport(const std::string& content,
                                                                reconciliation::ImportOptions options)
{
    return importWith(importer, content, std::move(options));
}

Result<reconciliation::ImportReport> SettlementBooks::importWith(db::Connection& connection, const std::string& content,
                                                                 reconciliation::ImportOptions options)
{
    const MemoryFile file(content);
    if (options.name.empty())
        options.name = "day.csv";
    return reconciliation::importFile(connection, file.fd(), options);
}

reconciliation::ImportReport SettlementBooks::import(const std::string& content, reconciliation::ImportOptions options)
{
    return must(tryImport(content, std::move(options)));
}

reconciliation::ImportReport SettlementBooks::importLines(const std::vector<BankLine>& lines,
                                                          reconciliation::ImportOptions options)
{
    return import(bankFile(lines), std::move(options));
}

std::string SettlementBooks::apply()
{
    std::string outcomes = applyWith(engine);
    sql("update tekil.settlement_consequence set next_at = next_at + interval '1 hour' "
        "where state = 'pending' and next_at > clock_timestamp()");
    return outcomes;
}

std::string SettlementBooks::applyWith(db::Connection& connection) const
{
    Counts all;
    for (bool more = true; more;) {
        const auto applied = must(reconciliation::applyConsequences(connection, instance));
        for (const auto& [name, count] : applied.outcomes)
            all[name] += count;
        more = applied.more;
    }
    return told(all);
}

void SettlementBooks::applyInTwoEngines() const
{
    const db::ConnectionSettings noTimeouts{
        .statementTimeoutMs = 0, .lockTimeoutMs = 0, .extra = jobs::batchSettings("test").extra};
    auto one = must(db::Connection::open(database.dsn("tekil_engine"), noTimeouts));
    auto other = must(db::Connection::open(database.dsn("tekil_engine"), noTimeouts));
    auto first = inThread([&] { return applyWith(one); });
    applyWith(other);
    first.get();
}

std::string SettlementBooks::told(const Counts& counts)
{
    std::string text;
    for (const auto& [name, count] : counts)
        text += (text.empty() ? "" : ", ") + std::to_string(count) + " " + name;
    return text;
}

void SettlementBooks::letTimePass() const
{
    sql("update tekil.settlement_consequence set next_at = clock_timestamp() where state = 'pending'");
    sql("update tekil.payout set next_at = clock_timestamp() where next_at is not null");
}

std::string SettlementBooks::count(const std::string& table) const
{
    return sql("select count(*) from tekil." + table);
}

std::string SettlementBooks::cases() const
{
    return sql(
        "select coalesce(string_agg(kind, ', ' order by kind, case_id), '') from tekil.reconciliation_case where "
        "state = 'open'");
}

Result<reconciliation::ImportReport> importInto(const Books& books, const std::string& content,
                                                reconciliation::ImportOptions options)
{
    KeptSession session(books.database, "tekil_engine", reconciliation::importSettings());
    auto importer = must(session.open());
    auto report = SettlementBooks::importWith(importer, content, std::move(options));
    session.keep(importer);
    return report;
}

void import(RefundBooks& books, const std::string& content)
{
    must(importInto(books, content));
    must(reconciliation::applyConsequences(books.engine, books.instance));
}

} // namespace tekil::test
