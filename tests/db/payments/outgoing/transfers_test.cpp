// Transfers between the accounts of one merchant.
#include "tests/db/payments/outgoing/treasury.h"
#include "tests/support/test_main.h"

#include <QTest>

#include <thread>

using namespace tekil;
using namespace tekil::test;
using Kind = operations::Response::Kind;

class TransfersTest : public QObject {
    Q_OBJECT

    std::unique_ptr<Treasury> m_shop;

private Q_SLOTS:
    void init() { m_shop = std::make_unique<Treasury>(); }
    void cleanup()
    {
        const auto ended = std::move(m_shop);
        QCOMPARE(ended->books.complaints(), ""s);
    }

    void aTransferMovesMoneyOncePerKeyAndReference()
    {
        const std::string &from = m_shop->collection, &to = m_shop->books.wallet;
        const auto first = m_shop->transfer("k1", "T", from, to, "40");
        const auto replay = m_shop->transfer("k1", "T", from, to, "40.00");
        QCOMPARE(first.status, 201);
        QVERIFY(replay.replayed && replay.body == first.body && replay.operationId == first.operationId);
        QCOMPARE(m_shop->transfer("k1", "T", from, to, "41").kind, Kind::Mismatch);
        const auto duplicate = m_shop->transfer("k2", "T", to, from, "1");
        QVERIFY(duplicate.kind == Kind::Duplicate && duplicate.operationId == first.operationId);
        QCOMPARE(m_shop->transfer("k2", "U", to, from, "1").status, 201);
        QCOMPARE(m_shop->funds() + " " + m_shop->funds(to), "61/0 39/0"s);
    }

    void aKeyBelongsToOneKindOfRequest()
    {
        m_shop->start("K", "1");
        QCOMPARE(m_shop->transfer("K", "K", m_shop->collection, m_shop->books.wallet, "1").kind, Kind::Mismatch);
        m_shop->transfer("L", "L", m_shop->collection, m_shop->books.wallet, "1");
        m_shop->start("L", "1");
        QCOMPARE(m_shop->response.kind, Kind::Mismatch);
    }

    void aRepeatAfterACommitInDoubtIsNoReplay()
    {
        const payments::Transfer transfer{m_shop->books.merchant,
                                          "k",
                                          {"T", Money(100, *Currency::fromCode("TRY")), std::stoll(m_shop->collection),
                                           std::stoll(m_shop->books.wallet)}};
        for (int i = 0; i < 2; ++i) {
            const auto response = m_shop->transferAll({transfer}).front();
            QVERIFY(response.status == 201 && !response.replayed);
        }
        QCOMPARE(m_shop->funds(), "99/0"s);
    }

    void reservedMoneyIsDeclinedUnderTheKeyAndFreesTheReference()
    {
        const std::string &from = m_shop->collection, &to = m_shop->books.wallet;
        const auto reserving = m_shop->start("W", "70");
        QCOMPARE(m_shop->transfer("k1", "T", from, to, "30.01").status, 402);
        m_shop->report(reserving, "declined");
        QVERIFY(m_shop->transfer("k1", "T", from, to, "30.01").replayed);
        QCOMPARE(m_shop->transfer("k2", "T", from, to, "30.01").status, 201);
    }

    void owedMoneyCannotLeave()
    {
        const std::string &from = m_shop->collection, &wallet = m_shop->books.wallet;
        const Wanted topUp = m_shop->books.topUp("top", 5'000);
        m_shop->transfer("k1", "spent", wallet, from, "50");
        m_shop->books.event(topUp, "disputed", "D-1", "50.00");
        QCOMPARE(m_shop->transfer("k2", "in", from, wallet, "60").status, 201);
        QCOMPARE(m_shop->books.walletHas(), "1000/0"s);
        QCOMPARE(m_shop->transfer("k3", "out", wallet, from, "10.01").status, 402);
        QCOMPARE(m_shop->status(m_shop->start("W", "10.01", ",\"accountId\":" + wallet)), "Failed insufficient_funds"s);
    }

    void theLimitForAPaymentHoldsForAllButTheCollectionAccount()
    {
        m_shop->books.sql("update tekil.merchant set amount_limit = 5");
        QCOMPARE(m_shop->transfer("k1", "T", m_shop->collection, m_shop->books.wallet, "50").status, 201);
        QCOMPARE(m_shop->transfer("k2", "U", m_shop->books.wallet, m_shop->collection, "5.01").error.code,
                 ErrorCode::AmountInvalid);
        QCOMPARE(m_shop->transfer("k2", "U", m_shop->books.wallet, m_shop->collection, "5").status, 201);
    }

    void itIsDatedAfterItsWaitForAnAccount()
    {
        db::Connection holder = connectTo(m_shop->books.database, "tekil_owner");
        must(holder.exec("begin; select from tekil.account for no key update"));
        std::jthread slow([this] { m_shop->transfer("k", "T", m_shop->collection, m_shop->books.wallet, "1"); });
        const bool waits = QTest::qWaitFor(
            [this] { return m_shop->books.sql("select count(*) from pg_locks where not granted") != "0"; }, 30'000);
        const std::string released = m_shop->books.sql("select clock_timestamp()");
        must(holder.exec("commit"));
        slow.join();
        QVERIFY(waits);
        QCOMPARE(m_shop->books.sql("select created_at > " + quoted(released) + " from tekil.merchant_transfer"), "t"s);
    }

    void aWrongAccountUsesNoKey()
    {
        const std::string foreign = std::to_string(openCustomerAccount(m_shop->books.owner, "TRY", "Another"));
        const std::string euros = std::to_string(openCustomerAccount(m_shop->books.owner, "EUR", "Euros"));
        const std::string funding = m_shop->books.sql(
            "select min(account_id) from tekil.account where kind = 'system'");
        m_shop->books.sql("insert into tekil.merchant_account select " + std::to_string(m_shop->books.merchant)
                          + ", unnest(array[" + euros + "," + funding + "])");
        m_shop->books.closeWallet();
        for (const std::string& other : {foreign, funding, m_shop->books.wallet, "999999"s, euros}) {
            const ErrorCode code = other == euros ? ErrorCode::CurrencyInvalid : ErrorCode::NotFound;
            const Error to = m_shop->transfer("k", "T", m_shop->collection, other, "1").error;
            const Error from = m_shop->transfer("k", "T", other, m_shop->collection, "1").error;
            QVERIFY2(to.code == code && to.detail.find("toAccountId") != std::string::npos, to.detail.c_str());
            QVERIFY2(from.code == code && from.detail.find("fromAccountId") != std::string::npos, from.detail.c_str());
            m_shop->start("k", "1", ",\"accountId\":" + other);
            QCOMPARE(m_shop->response.error.code, code);
        }
        QCOMPARE(m_shop->books.sql("select count(*) from tekil.idempotency_record where idempotency_key = 'k'"), "0"s);
        QCOMPARE(m_shop->funds(), "100/0"s);
    }

    void oppositeTransfersNeitherDeadlockNorOverdraw_data()
    {
        QTest::addColumn<QString>("first");
        QTest::addColumn<QString>("second");
        const QStringList modes{u"'plain', null"_s, u"'sharded', 4::smallint"_s, u"'append_only', null"_s};
        for (qsizetype a = 0; a < modes.size(); ++a)
            for (qsizetype b = a; b < modes.size(); ++b)
                QTest::newRow(qPrintable(modes[a] + modes[b])) << modes[a] << modes[b];
    }
    // A deadlock is an error, which ends the test.
    void oppositeTransfersNeitherDeadlockNorOverdraw()
    {
        QFETCH(QString, first);
        QFETCH(QString, second);
        const std::array accounts{m_shop->collection, m_shop->books.wallet};
        for (const auto& [account, mode] : {std::pair(accounts[0], first), {accounts[1], second}})
            m_shop->books.sql("select tekil.set_posting_mode(gen_random_uuid(), " + account + ", " + mode.toStdString()
                              + ", 'test')");
        std::atomic<int> moved = 0, declined = 0;
        std::vector<std::jthread> threads;
        for (std::size_t thread = 0; thread < 4; ++thread)
            threads.emplace_back([&, thread] {
                db::Connection connection = connectTo(m_shop->books.database);
                for (int i = 0; i < 25; ++i) {
                    const std::string name = std::to_string(thread) + "-" + std::to_string(i);
                    const bool isDone = m_shop
                                            ->transfer(name, name, accounts[thread % 2], accounts[1 - thread % 2],
                                                       i == 0 ? "101" : "30", &connection)
                                            .status
                                        == 201;
                    moved += !isDone ? 0 : thread % 2 == 0 ? 30 : -30;
                    declined += isDone ? 0 : 1;
                }
            });
        threads.clear();
        QVERIFY(declined >= 4 && declined < 100);
        QCOMPARE(m_shop->funds() + " " + m_shop->funds(accounts[1]),
                 std::to_string(100 - moved) + "/0 " + std::to_string(moved) + "/0");
    }
};

TEKIL_TEST(TransfersTest)
#include "transfers_test.moc"
