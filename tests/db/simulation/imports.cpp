// Files reach Tekil, its background jobs run, and days pass.
#include "tests/db/simulation/world.h"

namespace tekil::test::simulation {

namespace {

const char* profileOf(Issuer issuer)
{
    return issuer == Issuer::Cards ? "stripe-balance" : issuer == Issuer::Gateway ? "tekil-bank" : "statement-csv";
}

std::string descriptionOf(const Line& line)
{
    return "line " + std::to_string(line.number) + ": " + (line.issuer == Issuer::Bank ? "bank " : "") + line.category
           + " " + std::to_string(line.gross) + " " + line.currency
           + (line.fee != 0 ? ", fee " + std::to_string(line.fee) : "") + (line.item ? ", " + line.item->name : "")
           + (line.availableOn > line.day ? ", available on day " + std::to_string(line.availableOn) : "");
}

} // namespace

void World::importFile(std::size_t index)
{
    File file = m_settlement.underWay[index];
    m_settlement.underWay.erase(m_settlement.underWay.begin() + static_cast<std::ptrdiff_t>(index));
    for (; m_notedLines < m_settlement.lines.size(); ++m_notedLines)
        note(descriptionOf(m_settlement.lines[m_notedLines]));
    std::string numbers;
    for (const Line* line : file.lines)
        numbers += " " + std::to_string(line->number);
    note("import: lines" + numbers);
    const auto imported = SettlementBooks::importWith(
        m_books.importer, file.content(),
        {.profile = reconciliation::shippedProfile(profileOf(file.issuer)),
         .provider = file.issuer == Issuer::Gateway ? gatewayName() : m_provider.name,
         .lowersPriority = false});
    if (!imported)
        throw Violation("the import failed: " + imported.error().detail);
    file.id = std::to_string(imported->fileId);
    if (imported->state == reconciliation::ImportState::Quarantined)
        throw Violation("quarantined: "
                        + m_tekil.value("select why from tekil.settlement_file where file_id = $1", {file.id}));
    if (std::ranges::find(m_imported, file.id, &File::id) != m_imported.end())
        return; // the same content again
    for (Line* line : file.lines) {
        ++line->imports;
        line->wasImported = true;
        if (line->item && (line->item->moved() == 0 || line->item->source == Item::Source::Dispute))
            line->item->told = {}; // the line may be outdated
    }
    m_imported.push_back(file);
    if (!m_provider.isCalm && m_dice.percent(60))
        runJobs();
}

// In any order.
void World::importFiles()
{
    while (!m_settlement.underWay.empty())
        importFile(static_cast<std::size_t>(m_dice.below(m_settlement.underWay.size())));
}

// The file is imported again later.
bool World::voidFile(std::size_t index)
{
    const File file = m_imported[index];
    if (!act({.kind = "void_settlement", .object = file.id},
             "the file with line " + std::to_string(file.lines[0]->number)))
        return false;
    m_imported.erase(m_imported.begin() + static_cast<std::ptrdiff_t>(index));
    for (Line* line : file.lines) {
        --line->imports;
        line->wasVoided = true;
        if (line->item)
            line->item->owner().isDoubted = line->item->owner().isDoubted || !m_provider.isCalm;
    }
    ++m_voids;
    m_settlement.underWay.push_back(file);
    return true;
}

// Whatever waits for a retry is due now, and not again until the next call, however slowly the test runs.
void World::runJobs()
{
    const db::Params instance = db::Params().add(m_books.instance);
    rowsOf(m_books.engine.run(sql::actions::follow, db::Params().add(100)));
    rowsOf(m_books.engine.run(sql::disputes::followWaiting, instance));
    if (!m_tekil
             .query(
                 "update tekil.settlement_consequence set next_at = '2000-01-01' where state = 'pending' returning 1")
             .empty()) {
        rowsOf(m_books.engine.run(sql::settlement::apply, db::Params(instance).addNull().add(1'000)));
        m_tekil.query("update tekil.settlement_consequence set next_at = '3000-01-01' where state = 'pending'");
    }
    if (!m_tekil
             .query("update tekil.payout set next_at = '2000-01-01' where next_at is not null and provider_id = $1 "
                    "returning 1",
                    {m_cardsId})
             .empty())
        rowsOf(m_books.engine.run(sql::settlement::matchPayouts, db::Params(instance).add(1'000)));
    for (int batches = 0;
         rowsOf(m_books.engine.run(sql::settlement::clear, db::Params(instance).add(1'000)))[0][0] == "t"; ++batches)
        require(batches < 1'000, "the postings never end");
    const std::string failure = m_tekil.value("select to_json(f) from tekil.posting_failure f");
    require(failure.empty(), "a posting failed: " + failure);
}

// This leaves a longer file half posted.
void World::postTwoLines()
{
    rowsOf(m_books.engine.run(sql::settlement::clear, db::Params().add(m_books.instance).add(2)));
}

void World::passDays(int days)
{
    m_settlement.today += days;
    note("time: day " + std::to_string(m_settlement.today));
    m_tekil.setToday(dateOf(m_settlement.today));
    m_tekil.query(
        "update tekil.debt set case_due_at = case_due_at - make_interval(days => $1) where case_due_at is not null",
        {std::to_string(days)});
}

} // namespace tekil::test::simulation
