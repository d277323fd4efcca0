// A used key leads to its result: every kind and outcome, under every profile, at every age, and after an erasure.
#include "tests/support/test_main.h"
#include "tests/support/timed_keys.h"
#include "tests/system/payments/api_shop.h"

#include <QTest>

using namespace tekil::test;
using namespace std::string_literals;

class UsedKeysTest : public QObject {
    Q_OBJECT

    struct Use {
        std::string path, body, key;
        Reply first;
    };

    static std::vector<Use> useKeys(const ApiShop& shop)
    {
        std::vector<Use> uses;
        const auto use = [&](const std::string& path, const std::string& body) {
            const std::string key = uuidV7(std::chrono::hours(-96));
            uses.push_back({path, body, key, shop.postTo(path, body, key)});
            return uses.back().first.header("Location");
        };
        const std::string manual = R"(,"capture":"manual")",
                          checkout = R"(,"checkout":{"returnUrl":"https://shop.example"})";
        const std::string paid = use("/payments", ApiShop::order()), held = use("/payments", ApiShop::order(manual));
        const std::string page = use("/payments", ApiShop::order(checkout));
        shop.script(ApiShop::kDecline);
        for (const std::string& members : {""s, manual, checkout})
            use("/payments", ApiShop::order(members));
        for (const char* transferred : {"9000.00", "3.00"}) { // each fails, and then succeeds
            use(held + "/capture", "{}");
            use(page + "/cancel", "{}");
            use(paid + "/refunds", ApiShop::refund());
            use("/withdrawals", shop.withdrawal());
            use("/transfers", shop.transfer(transferred));
            shop.script(R"({"rules":[]})");
        }
        use("/accounts", ApiShop::kNewWallet);
        return uses;
    }

    static std::string faultsOfRetries(const ApiShop& shop, const std::vector<Use>& uses)
    {
        std::string faults;
        for (const auto& [path, body, key, first] : uses)
            if (const Reply again = shop.postTo(path, body, key);
                again.status != 409 || again.member("retry") != "never"
                || again.member("location") != first.header("Location"))
                faults.append(path).append(" ").append(again.body).append("\n");
        return faults;
    }

private Q_SLOTS:
    void everyKindOfOperationStoresItsRetries()
    {
        ApiShop shop;
        std::vector<Use> uses = useKeys(shop);
        uses.pop_back(); // a wallet is no operation, and has no key history
        std::string keys, expected;
        for (const Use& use : uses) {
            shop.postTo(use.path, use.body, use.key);
            if (use.path == "/transfers")
                shop.postTo(use.path, shop.transfer("4.00"), use.key);
            keys += (keys.empty() ? "" : ",") + use.key;
            expected += use.path == "/transfers" ? "2" : "1";
        }
        QVERIFY(shop.becomes(
            "select string_agg((select count(*) from tekil.key_event where idempotency_key = k and kind in "
            "('replay', 'duplicate', 'mismatch'))::text, '' order by n) from unnest('{"
                + keys + "}'::text[]) with ordinality u (k, n)",
            expected));
    }

    void aRetryFindsItsResult_data()
    {
        QTest::addColumn<QString>("profile");
        QTest::addColumn<int>("erasedAt");
        for (const char* profile : {"plain", "hash", "time"})
            for (const int step : {0, 3})
                QTest::addRow("%s, erased at step %d", profile, step) << profile << step;
    }
    void aRetryFindsItsResult()
    {
        const QFETCH(QString, profile);
        const QFETCH(int, erasedAt);
        ApiShop shop;
        const std::vector<Use> uses = useKeys(shop);
        std::string statuses;
        for (const Use& use : uses)
            statuses += std::to_string(use.first.status) + " ";
        QCOMPARE(statuses, "201 201 202 402 402 402 402 402 402 402 402 201 201 201 201 201 201 "s);
        QCOMPARE(shop.engine().terminate().value_or(-1), 0);
        shop.admin({"storage", "--keys", profile.toStdString()}, "keys");
        shop.restart();
        const auto effects = [&shop] {
            return shop.owner("select concat_ws(' ', count(*), (select count(*) from tekil.merchant_transfer), (select "
                              "count(*) from tekil.account)) from tekil.operation");
        };
        const std::string before = effects(),
                          expire = "update tekil.idempotency_record set expires_at = now() - interval '1 s';";
        const std::string purge = expire + "select tekil.expire_keys(100), tekil.rotate_key_days()";
        Texts steps{expire, purge, purge};
        if (profile == u"time") // the records move into their day's partition, which is then dropped
            steps[1].insert(
                0, "lock tekil.storage, tekil.idempotency_record; create temp table kept as table "
                   "tekil.idempotency_record; delete from tekil.idempotency_record; select tekil.add_key_days(now() - "
                   "interval '5 days'); insert into tekil.idempotency_record table kept;");
        steps.insert(steps.begin() + erasedAt, "select tekil.erase_customer(merchant_id, 'C-1') from tekil.merchant");
        for (const std::string& step : steps) {
            shop.owner(step);
            QCOMPARE(faultsOfRetries(shop, uses), ""s);
        }
        QCOMPARE(effects(), before);
        if (erasedAt > 0)
            return;
        QCOMPARE(shop.sql("select count(*) from tekil.idempotency_record where kind <> 'account'"), "0"s);
        if (profile != u"time") // a freed key serves another request, and still leads to its first result
            for (const Use& use : uses)
                QCOMPARE(shop.postTo("/payments", ApiShop::order(), use.key).status, 201);
        QCOMPARE(faultsOfRetries(shop, uses), ""s);
    }
};

TEKIL_TEST(UsedKeysTest)
#include "used_keys_test.moc"
