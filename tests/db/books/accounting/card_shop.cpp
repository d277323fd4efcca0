#include "tests/db/books/accounting/card_shop.h"

namespace tekil::test {

CardShop::CardShop(Treasury& treasury, const std::string& kind, const std::string& sharedProvider)
    : tekil(treasury), books(treasury.books),
      provider(sharedProvider.empty() ? addProvider(name, kind) : sharedProvider)
{
    books.sql("update tekil.ledger_calendar set time_zone = 'UTC'");
    id = insertMerchant(books.owner, {.name = name, .defaultAccountId = {}, .provider = provider});
    set("merchant", name, R"("refunds":true,"withdrawals":true)");
    collection = books.sql("select tekil.collection_account(" + std::to_string(id) + ", 'TRY')");
    wallet = std::to_string(openCustomerAccount(books.owner, "TRY"));
    books.sql("insert into tekil.merchant_account (merchant_id, account_id) values (" + std::to_string(id) + ", "
              + wallet + ")");
}

std::string CardShop::addProvider(const std::string& called, const std::string& kind) const
{
    return books.sql(
        "insert into tekil.provider (name, kind, base_url, can_idempotent, can_inquiry, features) values ("
        + quoted(called) + ", " + quoted(kind) + ", 'http://127.0.0.1:1', true, true, '"
        + (kind == "generic" ? "{withdraw}" : "{}")
        + "'); insert into tekil.provider_credential (provider_id, name, value, set_at) select max(provider_id), "
          "'apiSecret', 'unused', now() from tekil.provider returning "
        + quoted(called));
}

std::string CardShop::set(const std::string& noun, const std::string& object, const std::string& members,
                          const std::string& change) const
{
    return books.sql("select coalesce(a #>> '{facts,problem}', a ->> 'code') from tekil.change_setup_as_owner('change_"
                     + noun + "', " + quoted(object) + R"(, null, '{"change":")" + change + "\"," + members
                     + "}', null, 'test') a");
}

void CardShop::beOwnShop() const
{
    set("provider", provider, R"("feesPaidBy":"merchant","payoutsTo":"merchant")");
}

void CardShop::bePlatform() const
{
    set("provider", provider, R"("feesPaidBy":"merchant")");
    set("merchant", name, R"("settledOnly":true)");
}

OperationPtr CardShop::sell(const std::string& invoice, std::int64_t minor, const std::string& members,
                            const std::string& currency, bool isAnswered)
{
    books.merchant = id;
    const bool isIyzico = books.sql("select kind from tekil.provider where name = " + test::quoted(provider))
                          == "iyzico";
    const std::string card
        = isIyzico
              ? R"("paymentMethod":{"token":"t","customer":"c"},"buyer":{"id":"1","name":"A","surname":"B",)"
                R"("identityNumber":"11111111111","email":"a@example.com","registrationAddress":"A","city":"C","country":"D","ip":"192.0.2.1"})"
              : R"("paymentMethod":{"token":"pm_1"})";
    const OperationPtr sale = tekil.accepted(tekil.payment(newKey(),
                                                           card + R"(,"invoiceId":")" + invoice + R"(","provider":")"
                                                               + provider + "\"," + amountOf(minor) + members,
                                                           currency));
    if (tekil.stateOf(*sale) != "Processing")
        qFatal("the sale %s was refused: %s", invoice.c_str(), tekil.response.body.c_str());
    tekil.finish(sale, isAnswered ? success("pi_" + invoice) : providers::ChargeOutcome{.code = "no_answer"});
    books.sql("update tekil.stored_attempt set send_before = now() - interval '1 s' where operation_id = "
              + quoted(sale->id.text()));
    return sale;
}

std::string CardShop::refund(const OperationPtr& sale, std::int64_t minor, const std::string& reference)
{
    return send(
        tekil.followUp({id, newKey(), sale->id, must(payments::readRefundRequest("{" + amountOf(minor) + "}"))}),
        reference);
}

std::string CardShop::withdraw(std::int64_t minor, const std::string& account)
{
    return send(withdrawal(minor, account), "wd_" + Uuid::next().text().substr(24));
}

OperationPtr CardShop::withdrawal(std::int64_t minor, const std::string& account)
{
    books.merchant = id;
    const std::string key = newKey();
    lastWithdrawal = tekil.withdrawal(key, amountOf(minor) + R"(,"reference":")" + key + R"(","provider":")" + gate
                                               + R"(","accountId":)" + (account.empty() ? collection : account));
    return lastWithdrawal;
}

bool CardShop::transfer(const std::string& from, const std::string& to, std::int64_t minor)
{
    books.merchant = id;
    const std::string key = newKey();
    return tekil.transfer(key, key, from, to, decimalFromMinor(minor, 2)).status == 201;
}

std::string CardShop::dayText(int later) const
{
    return day.addDays(later).toString(Qt::ISODate).toStdString();
}

std::string CardShop::rowText(const BalanceRow& row)
{
    const std::string time = QTime(0, 0).addSecs(++m_count).toString().toStdString();
    return "txn_" + name + std::to_string(m_count) + "," + dayText() + " " + time + "," + dayText(row.availableIn)
           + ",try," + decimalFromMinor(row.gross, 2) + "," + decimalFromMinor(row.fee, 2) + ","
           + decimalFromMinor(row.gross - row.fee, 2) + "," + row.category + "," + row.source + "," + row.original
           + "\n";
}

std::string CardShop::entryText(std::int64_t minor, const std::string& text)
{
    std::string amount = decimalFromMinor(minor, 2);
    std::ranges::replace(amount, '.', ',');
    return dayText() + ";" + amount + ";TRY;B" + name + std::to_string(++m_count) + ";" + text + "\n";
}

std::string CardShop::import(const std::string& content, const std::string& of)
{
    const auto* profile = reconciliation::shippedProfile(content.starts_with(kReportHeader)      ? "stripe-balance"
                                                         : content.starts_with(kStatementHeader) ? "statement-csv"
                                                                                                 : "");
    const auto report = must(SettlementBooks::importWith(
        books.importer, content,
        {.profile = profile, .provider = of.empty() ? provider : of, .lowersPriority = false}));
    if (report.state == reconciliation::ImportState::Quarantined)
        qFatal("quarantined: %s", books.sql("select max(why) from tekil.settlement_file").c_str());
    return std::to_string(report.fileId);
}

std::string CardShop::load(const std::string& content, const std::string& of)
{
    std::string file = import(content, of);
    books.apply();
    return file;
}

std::string CardShop::report(const std::vector<BalanceRow>& rows)
{
    std::string content = kReportHeader;
    for (const BalanceRow& row : rows)
        content += rowText(row);
    return load(content);
}

std::string CardShop::statement(std::int64_t minor, const std::string& text)
{
    return load(kStatementHeader + entryText(minor, text));
}

std::string CardShop::balance(const std::string& account) const
{
    return std::string(must(books.engine.exec("select concat_ws(' ', j ->> 'available', j ->> 'owed', j ->> "
                                              "'withdrawable') from cast(tekil.account_json("
                                              + std::to_string(id) + ", " + (account.empty() ? collection : account)
                                              + ") as jsonb) j"))
                           .text(0, 0));
}

std::string CardShop::open() const
{
    return tekil.clearingItems() + books.openCases() + books.failedChecks();
}

std::string CardShop::checklist() const
{
    return books.sql("select string_agg(concat_ws(' ', kind, amount_minor), ', ' order by kind) from console.day_items("
                     + quoted(dayText()) + ")");
}

void CardShop::moveToDay() const
{
    books.moveTo(dayText() + " 12:00Z");
}

std::string CardShop::close()
{
    books.approved({.kind = "close_day", .object = dayText(), .evidence = "{}", .reasonCode = "reviewed"});
    return books.executeClose();
}

std::string CardShop::amountOf(std::int64_t minor)
{
    return R"("amount":")" + decimalFromMinor(minor, 2) + "\"";
}

providers::ChargeOutcome CardShop::success(const std::string& reference)
{
    return {.proof = providers::Proof::Captured, .reference = reference, .httpStatus = 201};
}

std::string CardShop::newKey()
{
    return "key-" + std::to_string(++m_count);
}

std::string CardShop::send(const OperationPtr& operation, const std::string& reference)
{
    if (tekil.stateOf(*tekil.accepted(operation)) == "Processing")
        tekil.finish(operation, success(reference));
    return tekil.stateOf(*operation);
}

} // namespace tekil::test
