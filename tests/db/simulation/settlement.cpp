#include "tests/db/simulation/settlement.h"

#include "tests/db/simulation/world.h"

namespace tekil::test::simulation {

Settlement::Settlement(Treasury& tekil, std::uint64_t seed)
    : m_books(tekil.books), m_dice(seed), m_isLimitedShop(m_isOwnShop && seed % 2 == 0), m_expected(systemBalances())
{
    m_merchants.push_back({CardShop(tekil, m_dice.percent(50) ? "stripe" : "generic")});
    if (m_isOwnShop)
        first().beOwnShop();
    else
        m_merchants.push_back({CardShop(tekil, {}, first().provider)});
    for (const Merchant& merchant : m_merchants)
        if (m_isPlatform)
            merchant.shop.bePlatform();
    if (m_isLimitedShop)
        first().set("merchant", first().name, R"("settledOnly":true)");
    if (m_isShared)
        first().set("provider", first().provider, R"("otherTraffic":"expected")");
    note((m_isOwnShop    ? "own shop"s
          : m_isPlatform ? "platform"s
                         : "default"s)
         + (m_isShared ? ", shared" : "") + (m_isLimitedShop ? ", settled only" : ""));
}

Settlement::Line& Settlement::list(const BalanceRow& row)
{
    note("provider: " + row.category + " " + std::to_string(row.gross) + ", fee " + std::to_string(row.fee)
         + (row.availableIn > 0 ? ", not available" : ""));
    if (row.availableIn == 0)
        m_available += row.gross - row.fee;
    m_expected["clearing"] += row.gross - row.fee;
    return *m_unlisted[0].emplace_back(&m_lines.emplace_back(Line{first().rowText(row)}));
}

void Settlement::print(std::int64_t minor, const std::string& text)
{
    note("bank: " + std::to_string(minor));
    m_unlisted[1].push_back(&m_lines.emplace_back(Line{first().entryText(minor, text)}));
}

void Settlement::sell()
{
    Merchant& merchant = anyMerchant();
    const auto gross = m_dice.oneOf<std::int64_t>({5'000, 5'000, 12'000, 40'000});
    const std::int64_t fee = gross * 3 / 100, net = m_setup == 0 ? gross : gross - fee;
    const std::string invoice = newReference("N");
    const bool isAvailable = m_dice.percent(75);
    m_sales.push_back({&merchant, merchant.shop.sell(invoice, gross), gross});
    merchant.balance += net;
    m_expected["fees"] += m_setup == 0 ? fee : 0;
    Line& line = list({"charge", gross, fee, "pi_" + invoice, isAvailable ? 0 : 9});
    line.merchant = &merchant;
    line.settles = isAvailable ? net : 0;
}

void Settlement::refund()
{
    Sale& sale = m_sales[m_dice.below(m_sales.size())];
    const std::int64_t minor = std::min(sale.refundable, m_dice.oneOf<std::int64_t>({1'000, 5'000}));
    const std::string reference = newReference("re_");
    if (minor == 0)
        return;
    if (sale.merchant->shop.refund(sale.operation, minor, reference) != "Completed") {
        if (m_isOwnShop)
            throw Violation("a shop could not refund");
        return;
    }
    sale.refundable -= minor;
    sale.merchant->balance -= minor;
    list({"refund", -minor, 0, reference});
}

// Often through the wallet, which must not get around the wait.
void Settlement::withdraw()
{
    Merchant& merchant = anyMerchant();
    CardShop& shop = merchant.shop;
    const auto minor = m_dice.oneOf<std::int64_t>({1'000, 4'900, 11'000});
    const bool isMoved = m_dice.percent(40) && shop.transfer(shop.collection, shop.wallet, minor);
    const std::string status = shop.withdraw(minor, isMoved ? shop.wallet : shop.collection);
    note("merchant: withdrawal of " + std::to_string(minor) + (isMoved ? " after a transfer is " : " is ") + status);
    if (status != "Completed")
        return;
    if (m_isLimitedShop)
        throw Violation("money that the provider pays out was withdrawn");
    m_hasWithdrawn = true;
    merchant.balance -= minor;
    merchant.mostSettled -= minor;
    if (m_isPlatform && merchant.mostSettled < 0)
        throw Violation("unsettled money was withdrawn");
    m_expected["bank"] -= minor;
    print(-minor, "EFT " + shop.lastWithdrawal->id.text());
}

void Settlement::moveWithoutPayment()
{
    const int kind = m_dice.below(m_isShared ? 7 : 5);
    if (kind < 2) {
        const std::int64_t held = m_reserve > 0 && m_dice.percent(50) ? -m_reserve : 2'500;
        m_reserve += held;
        m_expected["reserve"] += held;
        list({"risk_reserved_funds", -held});
    } else if (kind == 2) { // of the account, not of a payment
        m_merchants[0].balance -= m_isOwnShop ? 700 : 0;
        m_expected["fees"] += m_isOwnShop ? 0 : 700;
        list({"fee", -700});
    } else {
        const BalanceRow row = kind == 3   ? BalanceRow{"topup", 9'000}
                               : kind == 4 ? BalanceRow{"financing_payout", 30'000}
                                           : BalanceRow{"charge", 3'333, 99, newReference("ch_")};
        m_expected[kind == 3 ? m_bank : kind == 4 ? "loans" : "other_traffic"] -= row.gross - row.fee;
        m_foreign += row.gross - row.fee;
        list(row);
    }
}

void Settlement::payOut()
{
    if (m_available != 0)
        list(m_inTransit.emplace_back(BalanceRow{"payout", -m_available, 0, newReference("po_")}));
}

void Settlement::endPayout()
{
    if (m_inTransit.empty())
        return;
    const BalanceRow payout = m_inTransit.front();
    m_inTransit.erase(m_inTransit.begin());
    const std::int64_t minor = -payout.gross;
    if (minor > 0 && m_dice.percent(15)) {
        list({"payout_reversal", minor, 0, payout.source});
        return;
    }
    m_expected[m_bank] += minor;
    m_merchants[0].balance -= m_isOwnShop ? minor : 0;
    if (m_dice.percent(30))
        print(minor, "UNRELATED");
    const std::int64_t part = minor > 1'000 && m_dice.percent(20) ? 400 : 0;
    print(minor - part, "CARDS " + payout.source);
    if (part > 0)
        print(part, "CARDS " + payout.source);
}

// The next file may list these lines again.
void Settlement::writeFile(bool isStatement)
{
    std::vector<Line*>& lines = m_unlisted[isStatement ? 1 : 0];
    if (!lines.empty())
        m_underWay.push_back({isStatement, lines});
    if (m_dice.percent(75))
        lines.clear();
}

void Settlement::deliver()
{
    if (m_underWay.empty())
        return;
    const auto next = m_underWay.begin() + m_dice.below(m_underWay.size());
    File file = *next;
    m_underWay.erase(next);
    std::string content = file.isStatement ? CardShop::kStatementHeader : CardShop::kReportHeader, numbers;
    for (Line* line : file.lines) {
        content += line->text;
        numbers += " " + std::to_string(std::ranges::find(m_lines, line->text, &Line::text) - m_lines.begin() + 1);
        if (line->merchant)
            line->merchant->mostSettled += std::exchange(line->settles, 0);
    }
    note("import: lines" + numbers);
    file.id = first().import(content);
    m_imported.push_back(file);
    if (m_dice.percent(50))
        m_books.apply();
}

// It is imported again later.
void Settlement::voidFile()
{
    if (m_imported.empty())
        return;
    const int index = m_dice.below(m_imported.size());
    const std::string state = m_books.act("void_settlement", m_imported[index].id);
    note("operators: void of import " + std::to_string(index + 1) + " is " + state);
    if (state == "executed")
        m_underWay.push_back(m_imported[index]);
    else if (state != "object_state")
        throw Violation("a void ended as " + state);
}

// A batch of two lines leaves a file half posted.
void Settlement::runJob()
{
    const auto done = m_books.engine.run(sql::settlement::clear, db::Params().add(m_books.instance).add(2));
    if (!done)
        throw Violation(done.error().detail);
}

void Settlement::step()
{
    using Step = void (Settlement::*)();
    if (m_dice.percent(15)) {
        writeFile(m_dice.percent(35));
        if (m_dice.percent(60))
            deliver();
    } else if (m_dice.percent(4)) {
        voidFile();
    } else {
        (this
             ->*m_dice.oneOf<Step>({&Settlement::sell, &Settlement::sell, &Settlement::refund, &Settlement::withdraw,
                                    &Settlement::withdraw, &Settlement::moveWithoutPayment,
                                    &Settlement::moveWithoutPayment, &Settlement::payOut, &Settlement::endPayout,
                                    &Settlement::deliver, &Settlement::runJob}))();
    }
}

std::map<std::string, std::int64_t> Settlement::systemBalances()
{
    std::map<std::string, std::int64_t> balances;
    const db::Rows rows = must(m_books.owner.exec(
        "select purpose, -sum(amount_minor) from tekil.ledger_entry join tekil.account using (account_id) where kind = "
        "'system' and purpose not in ('receivable', 'paid_out') group by purpose"));
    for (int row = 0; row < rows.count(); ++row)
        balances[std::string(rows.text(row, 0))] = std::stoll(std::string(rows.text(row, 1)));
    return balances;
}

void Settlement::check()
{
    const auto compare = [](const std::string& what, std::int64_t has, std::int64_t expected) {
        if (has != expected)
            throw Violation(what + " has " + std::to_string(has) + " instead of " + std::to_string(expected));
    };
    auto balances = systemBalances();
    for (const auto& [purpose, minor] : m_expected)
        balances.try_emplace(purpose, 0);
    for (const auto& [purpose, minor] : balances)
        compare(purpose, minor, m_expected[purpose]);
    for (const Merchant& merchant : m_merchants)
        compare(
            "a merchant",
            std::stoll(m_books.sql("select sum(available_minor - coalesce(owed_minor, 0)) from tekil.account_balance "
                                   "left join tekil.debt using (account_id) where account_id in ("
                                   + merchant.shop.collection + ", " + merchant.shop.wallet + ")")),
            merchant.balance + (m_isOwnShop ? m_foreign : 0));
    // A shop owes what it withdrew before the provider paid it out, and that debt may have its case already.
    const std::string debt = "debt "
                             + m_books.sql("select max(owed_minor) from tekil.debt where account_id = "
                                           + first().collection);
    if (m_isOwnShop && m_hasWithdrawn && m_books.openCases() == debt)
        note("operators: write-off is " + m_books.act("write_off", m_books.caseOf("debt")));
    const std::string left = m_books.openCases()
                             + m_books.sql(
                                 "select string_agg(kind, ' ') from tekil.clearing_item where kind <> 'reported'")
                             + m_books.sql("select 'bank lines' from tekil.bank_comparison(current_date - 2, "
                                           "current_date + 2) where matched_minor <> posted_minor");
    if (!left.empty())
        throw Violation("still open: " + left);
}

void Settlement::run()
{
    constexpr int kSteps = 45;
    sell();
    for (int i = 0; i < kSteps; ++i)
        step();
    note("everything is paid out and imported");
    while (m_available < m_foreign) // so that the payouts surely include all the money of others
        sell();
    while (m_available != 0 || !m_inTransit.empty()) {
        payOut();
        endPayout();
    }
    writeFile(false);
    writeFile(true);
    while (!m_underWay.empty())
        deliver();
    m_books.apply();
    check();
}

} // namespace tekil::test::simulation
