// tekild admin provider set names its side effects: what it removes from a list, and a grant that it adds.
#include "tests/support/raw_http.h"
#include "tests/support/server_copy.h"
#include "tests/support/test_main.h"
#include "tests/system/admin/server/command.h"

#include <QTest>

using namespace tekil::test;

class ProviderFeaturesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void removedItemsAreNamed()
    {
        const ServerCopy server("", "postgres", ServerCopy::Method::Empty);
        QCOMPARE(tekild(server.dsn("postgres"), {"server", "init"}).exitCode, 0);
        const auto provider = [&server](std::vector<std::string> words) {
            words.insert(words.begin(), {"admin", "provider"});
            return QByteArray::fromStdString(tekild(server.dsn("tekil_owner") + " dbname=tekil", words).output);
        };
        provider({"add", "--name", "p", "--url", "http://127.0.0.1:" + std::to_string(freePort()), "--capability",
                  "idempotent,inquiry", "--features", "authorize,checkout"});
        QCOMPARE(provider({"set", "--name", "p", "--definite-refusals", "400,422"}), "updated provider p\n");
        QCOMPARE(provider({"set", "--name", "p", "--features", "withdraw,authorize", "--definite-refusals", "400"}),
                 "updated provider p; removed the features checkout; removed the definite refusals 422\n");
        QVERIFY(provider({"list"}).contains(" authorize,withdraw "));
        QVERIFY(provider({"set", "--name", "p", "--features", "none", "--json"})
                    .contains(R"("removedFeatures":"authorize,withdraw")"));
    }

    void anImpliedGrantIsNamed()
    {
        const ServerCopy server("", "postgres", ServerCopy::Method::Empty);
        QCOMPARE(tekild(server.dsn("postgres"), {"server", "init"}).exitCode, 0);
        const auto admin = [&server](std::vector<std::string> words) {
            words.insert(words.begin(), "admin");
            return QByteArray::fromStdString(tekild(server.dsn("tekil_owner") + " dbname=tekil", words).errors);
        };
        for (const char* name : {"own", "other"})
            admin({"provider", "add", "--name", name, "--url", "http://127.0.0.1:" + std::to_string(freePort()),
                   "--capability", "idempotent,inquiry"});
        admin({"merchant", "add", "--name", "shop", "--provider", "own"});
        const auto payOut = [&admin](const char* provider, const char* to) {
            return admin({"provider", "set", "--name", provider, "--payouts-to", to});
        };
        QCOMPARE(payOut("own", "merchant"), "");
        QCOMPARE(payOut("other", "operator"), "");
        QCOMPARE(payOut("other", "merchant"),
                 "tekild: warning: provider other is now granted to merchant shop, which gets its payouts\n");
        QCOMPARE(payOut("other", "merchant"), "");
    }
};

TEKIL_TEST(ProviderFeaturesTest)
#include "provider_features_test.moc"
