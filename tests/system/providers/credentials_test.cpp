// Provider secrets: where they never appear, how they are replaced, and what a change of account prevents.
#include "core/base/clock.h"
#include "core/base/digest.h"
#include "core/providers/adapters.h"
#include "tests/system/providers/provider_lab.h"

using namespace tekil;
using namespace tekil::test;

namespace {

class CredentialsTest : public QObject {
    Q_OBJECT

    static std::string scriptWith(const std::string& secret, const std::string& rules = {})
    {
        return "{\"secret\":\"" + secret + "\",\"rules\":[" + rules + "]}";
    }

private Q_SLOTS:
    void aSecretIsReplacedAtOnceAndStoredNowhereInClearText()
    {
        ProviderLab lab;
        const std::string next = "next-api-key:next-secret-key-0123456789";
        const auto test = [&lab](const char* name) {
            return Reply{.body = lab.tekild({"admin", "provider", "test", "--name", name, "--json"}).output, .head = {}}
                .member("result");
        };
        for (const char* name : {"bank", "stripe", "iyzico"}) {
            lab.script(scriptWith(name == "bank"s ? "" : kApiSecret));
            QCOMPARE(lab.pay(name, "1.00").status, 201);
            lab.script(scriptWith(next));
            QCOMPARE(test(name), "unauthorized"s);
            lab.admin({"provider", "set", "--name", name, "--same-account", "--secret-file",
                       lab.file("next", "next-api-key\r\nnext-secret-key-0123456789\r\n")},
                      "providerId");
            QCOMPARE(test(name), "passed"s);
            QCOMPARE(lab.pay(name, "1.00").status, 201);
        }
        QCOMPARE(lab.bankCount("requests"), 6);
        const std::string dump = runToEnd({"pg_dump", lab.engine().dsn() + " user=tekil_owner"}).output;
        QVERIFY(dump.find("provider_credential") != std::string::npos);
        const std::string all = dump + lab.engine().log() + lab.tekild({"admin", "provider", "list", "--json"}).output;
        for (const std::string secret : {"lab-secret-key", "next-secret-key", kEventSecret})
            QVERIFY2(all.find(secret) == std::string::npos && all.find(hex(secret)) == std::string::npos,
                     secret.c_str());
    }

    void setupOffersEveryKindAsItsAdapterDescribesIt()
    {
        ProviderLab lab;
        QCOMPARE(lab.sql("select count(*) from tekil.provider_kind"), std::to_string(providers::kinds().size()));
        for (const providers::Kind& kind : providers::kinds())
            QCOMPARE(lab.sql("select concat(title, capability, default_url, needs_secret) from tekil.provider_kind "
                             "where kind = '"
                             + std::string(kind.name) + "'"),
                     std::string(kind.title).append(kind.capability).append(kind.defaultUrl)
                         + (kind.needsSecret ? "t" : "f"));
    }

    void aProviderThatQuotesTheSecretIsNotStoredWithIt()
    {
        RawServer provider([](RawClient& peer) {
            const std::string body = "{\"error\":\"" + Reply{.body = {}, .head = peer.message()}.header("Authorization")
                                     + "\"}";
            peer.send("HTTP/1.1 400 X\r\nConnection: close\r\nContent-Length: " + std::to_string(body.size())
                      + "\r\n\r\n" + body);
        });
        ProviderLab lab({.capability = "none", .providerPort = provider.port()});
        lab.admin({"provider", "set", "--name", "bank", "--secret-file", lab.file("secret", "quoted")}, "providerId");
        QCOMPARE(lab.pay("bank", "1.00").status, 202);
        QCOMPARE(lab.sql("select answer_body from tekil.provider_attempt"), R"({"error":"Bearer ***"})"s);
    }

    void nothingIsResentToAnotherAccount()
    {
        ProviderLab lab({.providerArguments = {"--not-found-final", "--inquiry-grace", "1ms", "--timeout", "20s"}});
        for (const bool isSameAccount : {true, false}) {
            lab.script(R"({"inquiry":false,"rules":[{"do":"close"}]})");
            const Reply paid = lab.pay("bank", "1.00");
            const std::string ofPayment = " where operation_id = '" + paid.member("operationId") + "'";
            Texts change{"provider", "set", "--name", "bank", "--secret-file", lab.file("secret", freshKey())};
            if (isSameAccount)
                change.emplace_back("--same-account");
            lab.admin(change, "providerId");
            lab.owner("update tekil.provider_attempt set send_before = now() - interval '1 minute'" + ofPayment);
            lab.script("{}");
            if (isSameAccount) {
                QVERIFY(lab.reaches(paid, "Completed"));
                QCOMPARE(
                    lab.sql(
                        "select string_agg(provider_version::text, ' ' order by attempt) from tekil.provider_attempt"
                        + ofPayment),
                    "1 2"s);
                continue;
            }
            QVERIFY(lab.becomes(
                "select count(*) > 1 from tekil.key_event" + ofPayment + " and facts ->> 'code' = 'not_found'", "t"));
            QCOMPARE(lab.get(paid.header("Location")).member("status"), "Unknown"s);
            QCOMPARE(lab.chargesOf(paid.member("operationId")), 0);
            QCOMPARE(lab.pay("bank", "1.00").status, 201);
        }
        QCOMPARE(lab.judgeAll(), ""s);
    }

    void withoutItsKeyAProviderIsUnavailableUntilItsSecretIsSetAgain()
    {
        ProviderLab lab;
        QVERIFY(lab.engine().terminate() == 0);
        std::filesystem::remove(lab.workspace() + "/secrets-key");
        lab.restart();
        const std::string body = ProviderLab::byToken("stripe", "1.00"), key = freshKey();
        QCOMPARE(lab.post(body, key).problem(), "provider-unavailable"s);
        QCOMPARE(lab.count("idempotency_record"), 0);
        QCOMPARE(lab.pay("bank", "1.00").status, 201);
        QVERIFY(lab.engine().log().find("cannot decrypt") != std::string::npos);
        QVERIFY(lab.tekild({"admin", "provider", "list"}).output.find("unreadable") != std::string::npos);
        lab.admin({"provider", "set", "--name", "stripe", "--secret-file", lab.file("secret", kApiSecret)},
                  "providerId");
        QTRY_COMPARE_WITH_TIMEOUT(lab.post(body, key).status, 201, 20'000);
    }

    void anEventSecretOfAnEarlierReleaseIsEncryptedAtTheNextStart()
    {
        ProviderLab lab;
        lab.owner("update tekil.provider_secret set events_secret = 'a secret in clear text'");
        QVERIFY(lab.engine().terminate() == 0);
        lab.restart();
        QCOMPARE(lab.sql("select position('clear text' in events_secret) from tekil.provider_secret"), "0"s);
        const std::string time = std::to_string(wallClockMs() / 1'000);
        const std::string signature = "Stripe-Signature: t=" + time
                                      + ",v1=" + hex(hmacSha256("a secret in clear text", time + ".{}"));
        QCOMPARE(
            lab.send("POST", "/providers/stripe/events", {"Content-Type: application/json", signature}, "{}").status,
            200);
    }

    void aUsedUpRateRefusesNewPaymentsBeforeTheClaim()
    {
        ProviderLab lab({.providerArguments = {"--rate-per-minute", "2"}});
        QCOMPARE(lab.pay("bank", "1.00").status, 201);
        QCOMPARE(lab.pay("bank", "1.00").status, 201);
        const Reply third = lab.pay("bank", "1.00");
        QVERIFY(third.status == 503 && !third.header("Retry-After").empty());
        QCOMPARE(lab.count("idempotency_record"), 2);
        QTRY_COMPARE(lab.owner("select max(cause) from tekil.provider_refusal"), "rate_limited"s);
    }

    void wrongOptionsAreNamedAndAddNothing()
    {
        const ProviderLab lab;
        const std::string secret = lab.file("secret", "one-key-only");
        for (const auto& [options, cause] : std::vector<std::pair<Texts, std::string>>{
                 {{"--kind", "stripe"}, "--secret-file is required"},
                 {{"--kind", "stripe", "--secret-file", "sk_live_typed_here"}, "cannot be read"},
                 {{"--kind", "iyzico", "--secret-file", secret}, "the API key, a colon"},
                 {{"--kind", "iyzico", "--secret-file", lab.file("pair", "key:secret"), "--capability", "idempotent"},
                  "--capability is inquiry"},
                 {{"--kind", "stripe", "--secret-file", secret, "--not-found-final"}, "--not-found-final"},
                 {{"--kind", "stripe", "--secret-file", secret, "--ca-file", secret}, "no PEM certificate"},
                 {{"--kind", "stripe", "--secret-file", secret, "--proxy",
                   "http://user:sk_live_typed_here@127.0.0.1:1"},
                  "--proxy"},
                 {{"--kind", "internal", "--secret-file", secret}, "internal provider"}}) {
            Texts command{"admin", "provider", "add", "--name", "new"};
            command.insert(command.end(), options.begin(), options.end());
            std::string errors;
            QVERIFY(lab.tekild(command, &errors).exitCode != 0);
            QVERIFY2(errors.find(cause) != std::string::npos && errors.find("typed_here") == std::string::npos,
                     errors.c_str());
        }
        QCOMPARE(lab.count("provider"), 4);
    }
};

TEKIL_TEST(CredentialsTest)

} // namespace

#include "credentials_test.moc"
