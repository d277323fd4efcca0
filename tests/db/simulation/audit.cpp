// Compares Tekil's ledger with the model's, at moments when Tekil has been told everything.
#include "tests/db/simulation/world.h"

namespace tekil::test::simulation {

namespace {

void compare(const std::string& what, std::int64_t has, std::int64_t expected)
{
    require(has == expected, what + " has " + std::to_string(has) + " instead of " + std::to_string(expected));
}

} // namespace

// By the names of ExpectedBooks::systemAccounts.
Amounts World::systemBalances()
{
    Amounts balances;
    for (const Row& row : m_tekil.query(
             "select case a.provider_id when $2 then 'gateway' else a.purpose end || ' ' || a.currency, "
             "(select -coalesce(sum(e.amount_minor), 0) from tekil.ledger_entry e where e.account_id = a.account_id) "
             "from tekil.account a where a.kind = 'system' and coalesce(a.provider_id, $1) in ($1, $2)",
             {m_cardsId, m_gatewayId}))
        balances[row[0]] = std::stoll(row[1]);
    return balances;
}

void World::audit()
{
    auditAccounts();
    Amounts expected = expectedBooks().systemAccounts(), balances = systemBalances();
    for (const auto& [name, amount] : expected)
        balances.try_emplace(name, 0);
    for (const auto& [name, amount] : balances)
        compare(name, amount - m_openingBalances[name], expected[name]);
    auditReports();
}

// This also holds before a dashboard refund is booked, because its case holds the money or waits for it.
void World::auditAccounts()
{
    enum Column : std::uint8_t { Available, Reserved, Owed, Held, Wanted, WrittenOff };
    const ExpectedBooks expected = expectedBooks();
    for (Account& account : m_business.accounts) {
        const Row row = m_tekil
                            .query("select b.available_minor, b.reserved_minor, coalesce((select owed_minor from "
                                   "tekil.debt where account_id = $1), 0), h.*, "
                                   "(select -coalesce(sum(amount_minor), 0) from tekil.debt_change where account_id = "
                                   "$1 and cause in ('written_off', 'reinstated')) "
                                   "from tekil.account_balance b, (select coalesce(sum(held_minor), 0), "
                                   "coalesce(sum(wanted_minor), 0) "
                                   "from tekil.case_hold where account_id = $1) h where b.account_id = $1",
                                   {account.id})
                            .at(0);
        const auto column = [&row](Column index) { return std::stoll(row[index]); };

        WriteOffs& writeOffs = m_writeOffs[&account];
        const Range allowed = writeOffs.reversal(expected.causes(account), account.writtenOff);
        const std::int64_t reversed = account.writtenOff - column(WrittenOff);
        require(allowed.contains(reversed), "the write-offs of " + account.name + " were reversed by "
                                                + std::to_string(reversed) + " instead of " + allowed.text());
        account.writtenOff -= reversed;
        writeOffs.noteAudit(expected.causes(account), expected.funds(account));

        const std::int64_t lacking = column(Owed) + column(Wanted) - column(Held);
        compare(account.name, column(Available) - lacking, expected.funds(account));
        compare("the reservation of " + account.name, column(Reserved), column(Held));
        require(column(Available) == 0 || lacking == 0, account.name + " has money available while it lacks some");
    }
}

// Each payment and withdrawal has posted to clearing what the provider moved for it.
void World::auditClearing()
{
    Amounts missing;
    for (const Item& item : m_provider.items)
        missing[item.owner().id.text()] += item.net();
    for (const Row& row : m_tekil.query(
             "select coalesce(t.operation_id, w.withdrawal_id), e.amount_minor from tekil.account a "
             "join tekil.ledger_entry e using (account_id) join tekil.ledger_transaction t using (transaction_id) "
             "left join tekil.withdrawal_posting w using (transaction_id) "
             "where a.provider_id in ($1, $2) and t.kind not in ('fee', 'conversion')",
             {m_cardsId, m_gatewayId}))
        missing[row[0]] += std::stoll(row[1]);
    for (const Item& item : m_provider.items)
        compare("the clearing difference of " + item.name, missing[item.id.text()], 0);
}

// In the end no case is open, and the clearing report has only what no file lists.
void World::auditOpenItems()
{
    for (const Case& open : openCases())
        throw Violation("still open: a case " + open.kind);
    for (const Account& account : m_business.accounts)
        compare("the debt without a case of " + account.name, expectedBooks().badDebt(account), 0);
    for (const Row& row :
         m_tekil.query("select kind, amount_minor, split_part(subject, '/', 2) from tekil.clearing_item "
                       "where provider_id in ($1, $2) and kind <> 'reported'",
                       {m_cardsId, m_gatewayId})) {
        const Item* item = m_provider.find(row[2]);
        require(item && item->owner().isDoubted,
                "still open: a clearing item " + row[0] + " of " + row[1] + (item ? " for " + item->name : ""));
    }
}

} // namespace tekil::test::simulation
