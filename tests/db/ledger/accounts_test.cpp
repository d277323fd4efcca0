// The owner's commands on accounts: money is moved and accounts are closed once for each id, and never where they may
// not.
#include "tests/db/payments/books.h"
#include "tests/support/database_reuse.h"
#include "tests/support/in_thread.h"
#include "tests/support/test_main.h"

#include <QTest>

#include <future>

using namespace tekil;
using namespace tekil::test;
using ledger::PostingMode;

namespace {

// How a command went: "" done, else its code.
std::string codeOf(const Result<void>& done)
{
    return done ? "" : std::string(nameOf(done.error().code));
}

std::int64_t openAnother(Books& books, const char* currency = "TRY")
{
    return openCustomerAccount(books.owner, currency);
}

std::string balanceOf(const Books& books, std::int64_t account)
{
    return books.sql("select available_minor || '/' || reserved_minor from tekil.account_balance where account_id = "
                     + std::to_string(account));
}

std::int64_t collectionOf(const Books& books)
{
    return std::stoll(books.sql("select account_id from tekil.account where purpose = 'collection'"));
}

// What `verify` and the bookkeeper complain of.
std::string complaintsOf(Books& books)
{
    std::string all = books.judge();
    for (const auto& check : must(ledger::verify(books.owner)))
        for (const auto& problem : check.problems)
            all += check.name + ": " + problem.subject + " " + problem.what + "\n";
    return all;
}

} // namespace

class AccountsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void movingWithTheSameIdMovesMoneyOnce();
    void movesThatCannotBeAreRefusedAndLeaveNothing();
    void currenciesStandSideBySide();
    void transfersThatCrossNeverDeadlock_data();
    void transfersThatCrossNeverDeadlock();
    void anEmptyAccountIsClosedOnceForEachId();
    void whatIsNotEmptyStaysOpen();
    void aCaptureForAClosedCollectionAccountGoesToSuspense();
    void aReservationThatIsPastItsTimeStaysWhileItsPaymentLives();
    void noLineOfZeroIsWritten();
    void hotAccountsAreToldWithTheirRate();
};

void AccountsTest::movingWithTheSameIdMovesMoneyOnce()
{
    Books books(5'000);
    const std::int64_t other = openAnother(books);
    const Uuid id = Uuid::next();
    for (int i = 0; i < 3; ++i)
        QCOMPARE(codeOf(ledger::moveMoney(books.owner, id, books.account, other, 1'200, "desk")), std::string());
    QCOMPARE(balanceOf(books, books.account), std::string("3800/0"));
    QCOMPARE(balanceOf(books, other), std::string("1200/0"));
    const std::string used("already-exists");
    QCOMPARE(codeOf(ledger::moveMoney(books.owner, id, books.account, other, 1'201, "desk")), used);
    QCOMPARE(codeOf(ledger::moveMoney(books.owner, id, other, books.account, 1'200, "desk")), used);
    QCOMPARE(codeOf(ledger::fundAccount(books.owner, id, other, 1'200, "desk")), used);
    QCOMPARE(books.sql("select string_agg(act || ' ' || subject, ', ' order by at, entry_id) from tekil.audit_log "
                       "where act in ('account.credit', 'account.move')"),
             "account.credit " + std::to_string(books.account) + ", account.move " + std::to_string(other));
    QCOMPARE(complaintsOf(books), std::string());
}

void AccountsTest::movesThatCannotBeAreRefusedAndLeaveNothing()
{
    Books books(1'000);
    const std::int64_t other = openAnother(books);
    const std::int64_t yen = openAnother(books, "JPY");
    const std::int64_t closed = openAnother(books);
    QCOMPARE(codeOf(ledger::closeAccount(books.owner, Uuid::next(), closed, "desk")), std::string());
    const std::int64_t funding = std::stoll(
        books.sql("select account_id from tekil.account where purpose = 'funding'"));
    const std::string before = books.sql("select count(*) from tekil.ledger_transaction");
    const auto move = [&books](std::int64_t from, std::int64_t to, std::int64_t amount) {
        return codeOf(ledger::moveMoney(books.owner, Uuid::next(), from, to, amount, "desk"));
    };
    QCOMPARE(move(books.account, other, 1'001), std::string("insufficient-funds"));
    QCOMPARE(move(books.account, books.account, 1), std::string("invalid-argument"));
    QCOMPARE(move(books.account, yen, 1), std::string("invalid-argument"));
    QCOMPARE(move(books.account, closed, 1), std::string("account-unusable"));
    QCOMPARE(move(closed, other, 1), std::string("account-unusable"));
    QCOMPARE(move(funding, other, 1), std::string("not-found"));
    QCOMPARE(move(books.account, funding, 1), std::string("not-found"));
    QCOMPARE(move(books.account, 999'999, 1), std::string("not-found"));
    for (const std::int64_t amount : {std::int64_t{0}, std::int64_t{-1}, kMaxAmountMinor + 1})
        QCOMPARE(move(books.account, other, amount), std::string("amount-invalid"));
    const Wanted held = books.sent("1", 900); // what is reserved is not there to be moved
    QCOMPARE(move(books.account, other, 101), std::string("insufficient-funds"));
    QCOMPARE(move(books.account, other, 100), std::string());
    QCOMPARE(balanceOf(books, books.account), std::string("0/900"));
    QCOMPARE(books.sql("select count(*) from tekil.ledger_transaction"), std::to_string(std::stoi(before) + 1));
    QCOMPARE(complaintsOf(books), std::string());
}

void AccountsTest::currenciesStandSideBySide()
{
    Books books(1'000);
    std::vector<std::int64_t> yen, dinar;
    for (int i = 0; i < 2; ++i) {
        yen.push_back(openAnother(books, "JPY"));
        dinar.push_back(openAnother(books, "KWD"));
    }
    QCOMPARE(codeOf(ledger::fundAccount(books.owner, Uuid::next(), yen[0], 500, "desk")), std::string());
    QCOMPARE(codeOf(ledger::fundAccount(books.owner, Uuid::next(), dinar[0], 1'234'567, "desk")), std::string());
    QCOMPARE(codeOf(ledger::moveMoney(books.owner, Uuid::next(), yen[0], yen[1], 200, "desk")), std::string());
    QCOMPARE(codeOf(ledger::moveMoney(books.owner, Uuid::next(), dinar[0], dinar[1], 567, "desk")), std::string());
    QCOMPARE(balanceOf(books, yen[0]) + " " + balanceOf(books, yen[1]), std::string("300/0 200/0"));
    QCOMPARE(balanceOf(books, dinar[0]) + " " + balanceOf(books, dinar[1]), std::string("1234000/0 567/0"));
    QCOMPARE(
        books.sql("select string_agg(currency || ' ' || available_minor, ', ' order by currency) from tekil.account "
                  "where purpose = 'funding'"),
        std::string("JPY 500, KWD 1234567, TRY 1000"));
    // Not even the owner writes a payment in another currency than its account's.
    const Wanted paid = books.sent("1", 100);
    const auto forged = books.owner.exec("update tekil.payment set currency = 'JPY' where operation_id = '"
                                         + paid.id.text() + "'");
    QVERIFY(!forged.ok());
    QCOMPARE(complaintsOf(books), std::string());
}

void AccountsTest::transfersThatCrossNeverDeadlock_data()
{
    QTest::addColumn<int>("mode");
    QTest::newRow("plain") << int(PostingMode::Plain);
    QTest::newRow("sharded") << int(PostingMode::Sharded);
    QTest::newRow("append-only") << int(PostingMode::AppendOnly);
}

// B86: A to B and B to A at once, of more than one shard has.
void AccountsTest::transfersThatCrossNeverDeadlock()
{
    const NewDatabases forTheirStatistics;
    QFETCH(int, mode);
    Books books(100'000);
    const std::int64_t other = openAnother(books);
    QCOMPARE(codeOf(ledger::fundAccount(books.owner, Uuid::next(), other, 100'000, "desk")), std::string());
    const auto as = PostingMode(mode);
    for (const std::int64_t account : {books.account, other})
        QCOMPARE(codeOf(ledger::setPostingMode(books.owner, Uuid::next(), account, as,
                                               as == PostingMode::Sharded ? std::optional(4) : std::nullopt, "desk")),
                 std::string());
    constexpr int kLarge = 1'990; // an account covers all its transfers, even if the other direction starts late
    std::vector<std::future<std::string>> running;
    for (int worker = 0; worker < 20; ++worker)
        running.push_back(inThread([&books, other, worker] {
            db::Connection own = connectTo(books.database, "tekil_owner");
            std::string refused;
            for (int i = 0; i < 10; ++i) {
                const bool forth = worker % 2 == 0;
                refused += codeOf(ledger::moveMoney(own, Uuid::next(), forth ? books.account : other,
                                                    forth ? other : books.account, i % 2 == 0 ? 1 : kLarge, "desk"));
            }
            return refused;
        }));
    for (auto& one : running)
        QCOMPARE(one.get(), std::string());
    QCOMPARE(books.sql("select sum(available_minor) from tekil.account_balance where account_id in ("
                       + std::to_string(books.account) + ", " + std::to_string(other) + ")"),
             std::string("200000"));
    QCOMPARE(books.sql("select deadlocks from pg_stat_database where datname = current_database()"), std::string("0"));
    QCOMPARE(complaintsOf(books), std::string());
}

void AccountsTest::anEmptyAccountIsClosedOnceForEachId()
{
    Books books(0);
    const Wanted claimed{.key = "1", .invoice = "1", .amountMinor = 1};
    QCOMPARE(books.claim({claimed}), 1);
    const Uuid id = Uuid::next();
    for (int i = 0; i < 2; ++i)
        QCOMPARE(codeOf(ledger::closeAccount(books.owner, id, books.account, "desk")), std::string());
    const std::int64_t other = openAnother(books);
    QCOMPARE(codeOf(ledger::closeAccount(books.owner, id, other, "desk")), std::string("already-exists"));
    QCOMPARE(codeOf(ledger::closeAccount(books.owner, Uuid::next(), books.account, "desk")),
             std::string("account-unusable"));
    QCOMPARE(codeOf(ledger::closeAccount(books.owner, Uuid::next(), 999'999, "desk")), std::string("not-found"));
    QCOMPARE(codeOf(ledger::fundAccount(books.owner, Uuid::next(), books.account, 1, "desk")),
             std::string("account-unusable"));
    QCOMPARE(codeOf(ledger::setPostingMode(books.owner, Uuid::next(), books.account, PostingMode::Sharded, 4, "desk")),
             std::string("account-unusable"));
    // It pays nothing, not even what was claimed before, and that is no lack of money.
    QCOMPARE(books.accept({claimed}), std::vector<std::string>{"declined"});
    QCOMPARE(books.claim({{.key = "2", .invoice = "2", .amountMinor = 1}}), 0);
    QCOMPARE(books.sql("select decline_code from tekil.payment"), std::string("account_closed"));
    QCOMPARE(books.sql("select count(*) from tekil.audit_log where act = 'account.close'"), std::string("1"));
    QCOMPARE(complaintsOf(books), std::string());
}

void AccountsTest::whatIsNotEmptyStaysOpen()
{
    Books books(500);
    const Uuid id = Uuid::next();
    const auto close = [&](std::int64_t account) { return ledger::closeAccount(books.owner, id, account, "desk"); };
    QCOMPARE(codeOf(close(books.account)), std::string("refused"));
    const Wanted held = books.sent("1", 500);
    const auto reserved = close(books.account);
    QVERIFY(!reserved && reserved.error().detail.find("reserved") != std::string::npos);
    for (const PostingMode mode : {PostingMode::Sharded, PostingMode::AppendOnly}) { // wherever the money stands
        const auto shards = mode == PostingMode::Sharded ? std::optional(4) : std::nullopt;
        QCOMPARE(codeOf(ledger::setPostingMode(books.owner, Uuid::next(), books.account, mode, shards, "desk")),
                 std::string());
        QCOMPARE(codeOf(close(books.account)), std::string("refused"));
        QCOMPARE(balanceOf(books, books.account), std::string("0/500"));
    }
    QCOMPARE(books.finish({.id = held.id, .proof = "captured"}), std::string("done"));
    QCOMPARE(codeOf(close(collectionOf(books))), std::string("refused"));
    // What was refused burned no id: the same one closes it once it is empty.
    QCOMPARE(codeOf(close(books.account)), std::string());
    QCOMPARE(complaintsOf(books), std::string());
}

void AccountsTest::aCaptureForAClosedCollectionAccountGoesToSuspense()
{
    Books books(1'000);
    const Wanted paid = books.sent("1", 400);
    QCOMPARE(codeOf(ledger::closeAccount(books.owner, Uuid::next(), collectionOf(books), "desk")), std::string());
    QCOMPARE(books.finish({.id = paid.id, .proof = "captured"}), std::string("done"));
    QCOMPARE(books.statusOf(paid.id), std::string("Completed"));
    QCOMPARE(balanceOf(books, books.account), std::string("600/0"));
    QCOMPARE(balanceOf(books, collectionOf(books)), std::string("0/0"));
    QCOMPARE(books.sql("select available_minor from tekil.account where purpose = 'suspense'"), std::string("400"));
    for (const auto& check : must(ledger::verify(books.owner)))
        QVERIFY2(check.problems.empty(), check.name.c_str());
}

// B81: nothing sweeps by age; what is reserved ends with its payment.
void AccountsTest::aReservationThatIsPastItsTimeStaysWhileItsPaymentLives()
{
    Books books(1'000);
    const Wanted paid = books.sent("1", 400);
    books.sql(
        "update tekil.balance_reservation set created_at = now() - interval '3 days', expires_at = now() - interval '2 "
        "days'");
    must(ledger::foldCredits(books.engine));
    QCOMPARE(books.reservationOf(paid.id), std::string("Active"));
    QCOMPARE(balanceOf(books, books.account), std::string("600/400"));
    QCOMPARE(books.finish({.id = paid.id, .proof = "captured"}), std::string("done"));
    QCOMPARE(books.reservationOf(paid.id), std::string("Finalized"));
    QCOMPARE(balanceOf(books, books.account), std::string("600/0"));
    QCOMPARE(complaintsOf(books), std::string());
}

// B73: a line of zero is refused by the schema, also from the owner.
void AccountsTest::noLineOfZeroIsWritten()
{
    Books books(1'000);
    const std::string account = std::to_string(books.account);
    const auto done = books.owner.exec(
        "with t as (insert into tekil.ledger_transaction (transaction_id, kind, posted_by, posted_at) values "
        "(gen_random_uuid(), 'transfer', 'x', now()) returning transaction_id, posted_at) insert into "
        "tekil.ledger_entry "
        "(transaction_id, line, account_id, amount_minor, currency, posted_at) select transaction_id, 1, "
        + account + ", 0, 'TRY', posted_at from t");
    QVERIFY(!done.ok());
    QCOMPARE(done.error().sqlState, std::string("23514"));
    QCOMPARE(books.sql("select count(*) from tekil.ledger_entry where amount_minor = 0"), std::string("0"));
}

void AccountsTest::hotAccountsAreToldWithTheirRate()
{
    Books books(10'000);
    const std::int64_t idle = openAnother(books);
    QCOMPARE(codeOf(ledger::fundAccount(books.owner, Uuid::next(), idle, 100, "desk")), std::string());
    for (int i = 0; i < 6; ++i) {
        const Wanted paid = books.sent(std::to_string(i), 100);
        QCOMPARE(books.finish({.id = paid.id, .proof = "captured"}), std::string("done"));
    }
    const std::int64_t collection = collectionOf(books);
    QCOMPARE(codeOf(ledger::setPostingMode(books.owner, Uuid::next(), collection, PostingMode::Sharded, 8, "desk")),
             std::string());
    const std::string rows = "select string_agg(account_id || ' ' || posting_mode || ' ' || postings || ' ' || "
                             "postings_per_second, ', ' order by postings desc) from console.hot_account";
    // The payer was funded, too; the account that no payment touched is not looked at.
    QCOMPARE(books.sql(rows),
             std::to_string(books.account) + " plain 7 0.1, " + std::to_string(collection) + " sharded 6 0.1");
    books.sql("update tekil.payment set created_at = created_at - interval '2 minutes'");
    QCOMPARE(books.sql(rows), std::string());
}

TEKIL_TEST(AccountsTest)
#include "accounts_test.moc"
