#include "core/reconciliation/import/row_confirmation.h"

#include "sql_queries.h"

namespace tekil::reconciliation {

namespace {

// Keeps the stored lines whose record is read as a booked line of the same kind.
class Confirming : public LineSink {
public:
    explicit Confirming(const db::Rows& stored)
    {
        for (int row = 0; row < stored.count(); ++row)
            m_stored.emplace(std::pair(stored.int64(row, 1), std::string(stored.text(row, 2))), stored.int64(row, 0));
    }
    void line(SettlementLine line) override
    {
        const auto found = m_stored.find({line.record, std::string(nameOf(line.kind))});
        if (found != m_stored.end() && line.state == MoneyState::Booked)
            m_confirmed.push_back(found->second);
    }
    void skipped(SkippedRecord /*record*/) override {}
    void rejected(RejectedRecord /*record*/) override {}
    const std::vector<std::int64_t>& confirmed() const { return m_confirmed; }

private:
    std::map<std::pair<std::int64_t, std::string>, std::int64_t> m_stored; // line ids, by record and kind
    std::vector<std::int64_t> m_confirmed;
};

} // namespace

Result<std::int64_t> confirmRows(db::Transaction& transaction, std::int64_t fileId, int fd,
                                 const ReadingOptions& reading)
{
    const auto stored = transaction.run(sql::settlement::unconfirmedLines, db::Params().add(fileId));
    if (!stored)
        return stored.error();
    if (stored->count() == 0)
        return 0;
    Confirming confirming(*stored);
    if (const auto read = readFile(fd, reading, &confirming); !read)
        return read.error();
    const auto done = transaction.run(sql::settlement::confirmLines,
                                      db::Params().add(fileId).add(confirming.confirmed()));
    if (!done)
        return done.error();
    return static_cast<std::int64_t>(confirming.confirmed().size());
}

} // namespace tekil::reconciliation
