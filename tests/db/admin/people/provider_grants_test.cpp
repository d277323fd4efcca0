// Which providers a merchant may use, and how grants change that.
#include "tests/db/admin/people/setup_desk.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;
using namespace std::string_literals;

namespace {

// `shop` has the default provider `bank`, and `kiosk` has `theirs`. `spare` is nobody's.
class GrantsDesk : public SetupDesk {
public:
    explicit GrantsDesk(const std::string& prefix) : SetupDesk(prefix)
    {
        for (const char* name : {"theirs", "spare"})
            insertProvider(owner, {.name = name, .url = "http://127.0.0.1:1"});
        insertProvider(owner,
                       {.name = "wallets", .url = {}, .canIdempotent = true, .canInquiry = true, .kind = "internal"});
        insertMerchant(owner, {.name = "kiosk", .defaultAccountId = account, .provider = "theirs"});
    }
    std::string usableBy(const std::string& name) const
    {
        return sql(
            "select string_agg(v.name, ' ' order by v.name) from tekil.provider v, tekil.merchant m where m.name = '"
            + name + "' and tekil.may_use_provider(m.merchant_id, v.provider_id)");
    }
    static Change set(const std::string& noun, const std::string& name, const std::string& fields)
    {
        return {"change_" + noun, name, R"({"change":"set",)" + fields + "}"};
    }
    static Change fallback(const std::string& providerName)
    {
        return set("merchant", "shop", R"("fallbackProvider":)" + quoteJson(providerName));
    }
    static Change access(const std::string& change, const std::string& name, const std::string& providerName)
    {
        return {"change_merchant", name,
                R"({"change":")" + change + R"(_provider","grantedProvider":")" + providerName + "\"}"};
    }
};

class ProviderGrantsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aGrantNeedsApprovalAndARevocationIsImmediate()
    {
        GrantsDesk desk("grants");
        QCOMPARE(desk.usableBy("shop"), "bank spare wallets"s);
        const Change grant = GrantsDesk::access("grant", "shop", "theirs");
        QVERIFY(desk.seenBy("fin1", grant).contains("other_merchants_provider"));
        const Said asked = desk.change("adm1", grant);
        QCOMPARE(desk.usableBy("shop"), "bank spare wallets"s);
        QCOMPARE(desk.approveAndRun(asked), "executed"s);
        QCOMPARE(desk.usableBy("shop"), "bank spare theirs wallets"s);
        QCOMPARE(desk.setting("provider", "theirs", "merchants"), R"(["kiosk", "shop"])"s);
        QCOMPARE(desk.asOwner(grant), "no_change"s);

        QCOMPARE(desk.change("adm1", GrantsDesk::access("revoke", "shop", "theirs")).code, "done"s);
        QCOMPARE(desk.usableBy("shop"), "bank spare wallets"s);
        QCOMPARE(desk.asOwner(grant), "done"s);
        QCOMPARE(desk.usableBy("shop"), "bank spare theirs wallets"s);
    }

    void aProviderThatHadAnOwnerNeverOpensToAll()
    {
        GrantsDesk desk("owned");
        QVERIFY(desk.seenBy("fin1", GrantsDesk::access("grant", "kiosk", "spare")).contains("ends_shared_use"));
        QCOMPARE(desk.asOwner(GrantsDesk::access("grant", "kiosk", "spare")), "done"s);
        QCOMPARE(desk.asOwner(GrantsDesk::access("revoke", "kiosk", "spare")), "done"s);
        QCOMPARE(desk.asOwner({"change_merchant", "kiosk", R"({"change":"set","provider":"wallets"})"}), "done"s);
        QCOMPARE(desk.usableBy("shop"), "bank wallets"s);
        QCOMPARE(desk.usableBy("kiosk"), "theirs wallets"s);
    }

    void aFallbackIsGrantedAndEndsWithItsGrant()
    {
        GrantsDesk desk("fallback");
        desk.sql("update tekil.provider set features = '{checkout}' where kind = 'generic'");
        const auto state = [&desk] {
            return desk.setting("merchant", "shop", "fallbackProvider") + ": " + desk.usableBy("shop");
        };
        QVERIFY(desk.seenBy("fin1", GrantsDesk::fallback("spare")).contains("ends_shared_use"));
        QVERIFY(desk.seenBy("fin1", GrantsDesk::fallback("theirs")).contains("other_merchants_provider"));
        QCOMPARE(desk.approveAndRun(desk.change("adm1", GrantsDesk::fallback("theirs"))), "executed"s);
        QCOMPARE(state(), "theirs: bank spare theirs wallets"s);
        QCOMPARE(desk.change("adm1", GrantsDesk::access("revoke", "shop", "theirs")).code, "done"s);
        QCOMPARE(state(), ": bank spare wallets"s);

        desk.asOwner(GrantsDesk::set("merchant", "shop", R"("provider":"spare","fallbackProvider":"bank")"));
        QCOMPARE(state(), "bank: bank spare wallets"s);
        desk.asOwner(GrantsDesk::set("merchant", "shop", R"("fallbackProvider":null)"));
        QCOMPARE(state(), ": bank spare wallets"s);
    }

    void aFallbackMustBeAbleToTakeTheMerchantsCheckouts()
    {
        GrantsDesk desk("unfit");
        QCOMPARE(desk.asOwner(GrantsDesk::set("provider", "theirs", R"("payoutsTo":"merchant")")), "done"s);
        for (const auto& [provider, problem] : {std::pair("bank", "same_provider"),
                                                {"spare", "no_checkout"},
                                                {"wallets", "no_checkout"},
                                                {"theirs", "pays_merchant"},
                                                {"missing", "no_provider"}})
            QCOMPARE(problemOf(desk.change("adm1", GrantsDesk::fallback(provider))), "fallbackProvider "s + problem);
        desk.asOwner(GrantsDesk::set("provider", "spare", R"("features":"checkout")"));
        QCOMPARE(desk.asOwner(GrantsDesk::fallback("spare")), "done"s);
        QCOMPARE(problemOf(desk.change("adm1", GrantsDesk::set("provider", "spare", R"("features":null)"))),
                 "features is_fallback"s);
        QCOMPARE(problemOf(desk.change("adm1", GrantsDesk::set("merchant", "shop", R"("provider":"spare")"))),
                 "provider same_provider"s);
    }

    void aRevocationThatWouldChangeNothingIsRefused()
    {
        GrantsDesk desk("futile");
        for (const auto& [provider, problem] : {std::pair("bank", "default_provider"),
                                                {"spare", "shared_provider"},
                                                {"wallets", "internal_provider"},
                                                {"missing", "no_provider"}})
            QCOMPARE(problemOf(desk.change("adm1", GrantsDesk::access("revoke", "shop", provider))),
                     "grantedProvider "s + problem);
    }
};

} // namespace

TEKIL_TEST(ProviderGrantsTest)

#include "provider_grants_test.moc"
