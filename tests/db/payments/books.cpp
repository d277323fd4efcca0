#include "tests/db/payments/books.h"

namespace tekil::test {

db::Connection connectTo(const TestDatabase& database, const char* user)
{
    return must(db::Connection::open(database.dsn(user)));
}

std::int64_t openCustomerAccount(db::Connection& owner, std::string_view currency,
                                 const std::optional<std::string>& name)
{
    static constexpr sql::Statement kOpen{"test.open_account", "select tekil.open_account($1, $2, 'customer')"};
    return must(owner.run(kOpen, db::Params().add(currency).add(name))).int64(0, 0);
}

Books::Books(std::int64_t balanceMinor) : owner(must(ownerSession.open())), engine(must(engineSession.open()))
{
    account = openCustomerAccount(owner, "TRY", "A payer");
    if (balanceMinor > 0 && !ledger::fundAccount(owner, Uuid::next(), account, balanceMinor, "test"))
        qFatal("the account cannot be funded");
    provider = insertProvider(owner,
                              {.name = "bank", .url = "http://127.0.0.1:1", .canIdempotent = true, .canInquiry = true});
    merchant = insertMerchant(owner, {.name = "shop", .defaultAccountId = account, .provider = "bank"});
}

Books::~Books()
{
    ownerSession.keep(owner);
    engineSession.keep(engine);
}

db::Params Books::claimParams(std::int64_t merchantId, const std::vector<Wanted>& batch, Uuid instanceId)
{
    const std::size_t n = batch.size();
    std::vector<std::string> keys, invoices;
    std::vector<Uuid> ids;
    std::vector<Sha256> hashes;
    std::vector<std::int64_t> amounts;
    for (const Wanted& wanted : batch) {
        keys.push_back(wanted.key);
        invoices.push_back(wanted.invoice);
        ids.push_back(wanted.id);
        hashes.push_back(sha256(wanted.invoice + std::to_string(wanted.amountMinor)));
        amounts.push_back(wanted.amountMinor);
    }
    const std::vector<std::optional<std::string>> none(n);
    db::Params params;
    params.add(std::vector<std::int64_t>(n, merchantId)).add(keys).add(ids).add(hashes);
    params.add(std::vector<std::optional<std::int64_t>>(n))
        .add(none)
        .add(none)
        .add(std::vector<std::string>(n, "sale"));
    params.add(invoices)
        .add(std::vector<bool>(n, false))
        .add(amounts)
        .add(std::vector<std::string>(n, "TRY"))
        .add(none);
    params.add(payments::kHashVersion).add(instanceId).add("30 s").add(std::vector<std::int64_t>{});
    return std::move(params.add("{}")
                         .add("{}")
                         .add("{}")
                         .add("{}")
                         .add(std::vector<std::string>(n, "payment"))
                         .add("{}")
                         .add("{}")
                         .add("{}")
                         .add("{}")
                         .add("{}"));
}

int Books::claim(const std::vector<Wanted>& batch)
{
    return must(engine.run(sql::operations::claim, claimParams(merchant, batch, instance))).count();
}

std::vector<std::string> Books::accept(const std::vector<Wanted>& batch)
{
    return acceptWith(engine, batch);
}

std::vector<std::string> Books::acceptWith(db::Connection& connection, const std::vector<Wanted>& batch) const
{
    std::vector<Uuid> ids;
    for (const Wanted& wanted : batch)
        ids.push_back(wanted.id);
    db::Params params;
    params.add(ids).add(std::vector<std::int64_t>(ids.size(), 1)).add(instance);
    const db::Rows rows = must(connection.run(sql::payments::accept, params));
    std::map<Uuid, std::string> outcomes;
    for (int row = 0; row < rows.count(); ++row)
        outcomes[rows.uuid(row, 0)] = rows.text(row, 1);
    std::vector<std::string> out;
    for (const Uuid id : ids)
        out.push_back(outcomes[id]);
    return out;
}

std::string Books::openAttempt(Uuid id, std::int64_t epoch)
{
    db::Params params;
    params.add(std::vector<Uuid>{id}).add(std::vector<std::int64_t>{epoch}).add(std::vector<std::string>{"{}"});
    const db::Rows rows = must(
        engine.run(sql::operations::openAttempts, params.add(instance).add("30 s").add("500 ms").addNull().addNull()));
    return rows.count() == 0 ? "" : std::string(rows.optionalText(0, 2).value_or(""));
}

Wanted Books::sent(const std::string& invoice, std::int64_t amountMinor)
{
    const Wanted wanted{.key = "key-" + invoice, .invoice = invoice, .amountMinor = amountMinor};
    if (claim({wanted}) != 1 || accept({wanted}) != std::vector<std::string>{"accepted"}
        || openAttempt(wanted.id).empty())
        qFatal("payment %s cannot be set up", invoice.c_str());
    return wanted;
}

std::string Books::finish(const Ending& ending)
{
    return finishAll(engine, {ending}).front();
}

std::vector<std::string> Books::finishAll(db::Connection& connection, const std::vector<Ending>& endings) const
{
    using std::optional, std::vector;
    vector<Uuid> ids;
    vector<std::int64_t> epochs;
    vector<optional<std::int64_t>> attempts, statuses;
    vector<std::string> proofs;
    vector<optional<std::string>> references, codes;
    vector<optional<std::int64_t>> sentAfter;
    vector<bool> asked, late;
    for (const Ending& ending : endings) {
        ids.push_back(ending.id);
        epochs.push_back(ending.epoch);
        attempts.push_back(ending.attempt);
        statuses.push_back(ending.httpStatus);
        proofs.push_back(ending.proof);
        references.push_back(ending.reference);
        codes.push_back(ending.code);
        asked.push_back(ending.asked);
        sentAfter.push_back(ending.sentAfterUs);
        late.push_back(ending.sentLate);
    }
    db::Params params;
    params.add(ids).add(epochs).add(attempts).add(proofs).add(references).add(codes).add(statuses);
    params.add(vector<optional<std::string>>(ids.size())).add(instance).add(asked).add(sentAfter).add(late);
    const db::Rows rows = must(connection.run(sql::operations::finish, params.add("{}")));
    std::map<Uuid, std::string> outcomes;
    for (int row = 0; row < rows.count(); ++row)
        outcomes[rows.uuid(row, 0)] = rows.text(row, 1);
    vector<std::string> out;
    for (const Uuid id : ids)
        out.push_back(outcomes[id]);
    return out;
}

std::string Books::sql(const std::string& text) const
{
    return database.sql(text);
}

std::string Books::statusOf(Uuid id) const
{
    return sql("select status from tekil.payment where operation_id = '" + id.text() + "'");
}

std::string Books::reservationOf(Uuid id) const
{
    return sql("select status from tekil.balance_reservation where operation_id = '" + id.text() + "'");
}

std::string Books::balance() const
{
    return sql("select available_minor || '/' || reserved_minor from tekil.account where account_id = "
               + std::to_string(account));
}

std::string Books::judge() const
{
    std::string all;
    for (const std::string& complaint : judgeBooks(database.dsn("postgres")))
        all += complaint + "\n";
    return all;
}

} // namespace tekil::test
