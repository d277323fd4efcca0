// Which accounts a merchant can be given, and who can see whose they are.
#include "tests/support/engine_lab.h"
#include "tests/support/test_main.h"

using namespace tekil::test;

class AccountAccessTest : public QObject {
    Q_OBJECT

    std::unique_ptr<EngineLab> m_lab;
    std::string m_kioskKey, m_wallet;

    Reply post(const std::string& apiKey, const std::string& path, const std::string& body,
               const std::string& key) const
    {
        return m_lab->send(
            "POST", path,
            {"Authorization: Bearer " + apiKey, "Content-Type: application/json", "Idempotency-Key: " + key}, body);
    }

private Q_SLOTS:
    void initTestCase()
    {
        m_lab = std::make_unique<EngineLab>();
        m_lab->admin({"provider", "add", "--name", "wallets", "--kind", "internal"}, "providerId");
        m_kioskKey = m_lab->admin({"merchant", "add", "--name", "kiosk", "--provider", "bank"}, "apiKey");
        m_wallet = post(m_lab->apiKey(), "/accounts", R"({"currency":"TRY","customerId":"C-private"})", "wallet")
                       .member("accountId");
        QCOMPARE(m_lab->post(payment("10.00"), freshKey()).status, 201);
    }
    void cleanupTestCase() { m_lab.reset(); }

    void withoutADefaultAccountAPaymentMustNameItsPayer()
    {
        for (const char* members : {"", R"("provider":"wallets")", R"("provider":"wallets","capture":"manual")"}) {
            const Reply refused = post(m_kioskKey, "/payments", payment("5.00", "TRY", members), "order");
            QCOMPARE(refused.status, 400);
            QVERIFY2(refused.member("detail").find("no default account") != std::string::npos, refused.body.c_str());
        }
        QCOMPARE(post(m_kioskKey, "/payments", payment("5.00", "TRY", kTokenMembers), "order").status, 201);
    }

    void anotherMerchantsAccountNeedsAnOverride()
    {
        const std::string collection = m_lab->sql("select account_id from tekil.account where collection_of = 1");
        const std::string own = m_lab->admin({"account", "open", "--currency", "TRY", "--kind", "merchant"},
                                             "accountId");
        for (const std::string& account : {collection, m_wallet, own}) {
            m_lab->admin({"merchant", "grant", "--name", "shop", "--account", account}, "accountId");
            const std::string name = "other" + account;
            m_lab->admin({"merchant", "add", "--name", name, "--provider", "bank"}, "apiKey");
            for (Texts command :
                 {Texts{"add", "--name", "new" + account, "--provider", "bank", "--default-account", account},
                  Texts{"set", "--name", name, "--default-account", account},
                  Texts{"grant", "--name", "kiosk", "--account", account}}) {
                command.insert(command.begin(), {"admin", "merchant"});
                const std::int64_t grants = m_lab->count("merchant_account");
                std::string errors;
                QCOMPARE(m_lab->tekild(command, &errors).exitCode, 1);
                QVERIFY2(errors.find("--allow-foreign-account") != std::string::npos, errors.c_str());
                QCOMPARE(m_lab->count("merchant_account"), grants);
                command.emplace_back("--allow-foreign-account");
                QCOMPARE(m_lab->tekild(command).exitCode, 0);
                QCOMPARE(m_lab->count("merchant_account"), grants + 1);
            }
        }
    }

    void aCustomersAccountIsSharedWithAWarning()
    {
        for (const auto& [command, option] : {std::pair("grant", "--account"), {"set", "--default-account"}}) {
            const std::string account = m_lab->openAccount("TRY", "1.00");
            std::string errors;
            QCOMPARE(
                m_lab->tekild({"admin", "merchant", command, "--name", "kiosk", option, account}, &errors).exitCode, 0);
            QVERIFY2(errors.find("merchant shop can debit account " + account) != std::string::npos, errors.c_str());
        }
    }

    void noViewShowsAWalletsCustomerToSupportOrAdmins()
    {
        const std::string views
            = "select count(*) > 0 from pg_class c where case when c.relnamespace = 'console'::regnamespace and "
              "c.relkind = 'v' and has_table_privilege(c.oid, 'select') "
              "then query_to_xml('table ' || c.oid::regclass, false, true, '')::text like '%C-private%' end";
        for (const std::string role : {"support", "admin", "operations"}) {
            const std::string password = m_lab->admin({"operator", "add", "--login", role + "1", "--role", role},
                                                      "password");
            QCOMPARE(m_lab->sql(views, role + "1 password=" + password), role == "operations" ? "t" : "f");
        }
    }
};

TEKIL_TEST(AccountAccessTest)

#include "account_access_test.moc"
