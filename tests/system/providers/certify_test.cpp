// tekild admin provider certify, against tekil-bank's three dialects and beside a running engine.
#include "core/base/money.h"
#include "tests/support/paths.h"
#include "tests/system/providers/provider_lab.h"

#include <pty.h>
#include <unistd.h>

#include <csignal>

using namespace tekil;
using namespace tekil::test;

namespace {

struct Certificate {
    int exitCode = 0;
    std::string output;

    // The names of the checks with this result.
    std::string named(std::string_view result) const
    {
        const JsonValue report = parseJson(output).value();
        std::string names;
        for (const JsonValue& check : report.at("checks").items)
            if (check.textOf("result") == result)
                names.append(names.empty() ? "" : " ").append(check.textOf("check"));
        return names;
    }
    bool says(std::string_view text) const { return output.find(text) != std::string::npos; }
};

class CertifyTest : public QObject {
    Q_OBJECT

    std::unique_ptr<ProviderLab> m_lab;
    std::string m_since;

    void addProvider(const std::string& name, const std::string& kind, const std::string& secret, Texts more = {}) const
    {
        more.insert(more.begin(), {"provider", "add", "--name", name, "--kind", kind, "--url", m_lab->bankUrl(),
                                   "--timeout", kLongTimeout, "--secret-file", m_lab->file("key", secret)});
        m_lab->admin(more, "providerId");
    }
    Texts command(const std::string& provider, const Texts& more) const
    {
        Texts all{buildDirectory() + "/bin/tekild",
                  "admin",
                  "provider",
                  "certify",
                  "--name",
                  provider,
                  "--workspace",
                  m_lab->workspace()};
        all.insert(all.end(), more.begin(), more.end());
        return all;
    }
    Certificate certify(const std::string& provider, const Texts& more = {"--yes", "--json", "--wait", "1ms"}) const
    {
        const Ended ended = runToEnd(command(provider, more));
        return {ended.exitCode, ended.output};
    }
    // Runs with --pay, and calls `atPage` with the page's path.
    Certificate certifyWithPage(const std::string& provider,
                                const std::function<void(const std::string&, Process&)>& atPage) const
    {
        const std::string log = m_lab->directory() / freshKey();
        Process process(command(provider, {"--yes", "--json", "--pay"}), {.errorFile = log});
        std::string line;
        const auto hasPage = [&] {
            std::ifstream in(log);
            while (std::getline(in, line))
                if (line.starts_with("Pay this page") && !in.eof())
                    return true;
            return false;
        };
        if (QTest::qWaitFor(hasPage, 60000))
            atPage(line.substr(line.find("/pay/")), process);
        const std::string output = process.readLine(std::chrono::seconds(120)).value_or("{}");
        return {process.wait(std::chrono::seconds(60)).value_or(-1), output};
    }
    // The bank sends events only in the generic protocol. This one is about the latest test charge.
    void sendEvent(const std::string& provider, const char* amount = "4005") const
    {
        const std::vector<BankCharge> charges = m_lab->charges();
        const std::string id = charges.at(charges.size() - 2).operationId; // the last one is the captured hold
        if (provider == "stripe") {
            const std::string body
                = R"({"data":{"object":{"object":"payment_intent","id":"pi_1","status":"succeeded","currency":"eur","amount":)"s
                  + amount + ",\"metadata\":{\"operation_id\":\"" + id + "\"}}}}";
            m_lab->event(provider, "Stripe-Signature: " + ProviderLab::signatureOf(body), body);
        } else if (provider == "iyzico") {
            m_lab->event(
                provider,
                "X-IYZ-SIGNATURE-V3: " + hex(hmacSha256("secret-key", "secret-keyAPI_AUTH1" + id + "SUCCESS")),
                "{\"iyziEventType\":\"API_AUTH\",\"paymentId\":1,\"status\":\"SUCCESS\",\"paymentConversationId\":\""
                    + id + "\"}");
        }
    }
    void press(const std::string& page, const std::string& button) const
    {
        exchange(m_lab->bankPort(), "POST", page, {}, "action=" + button);
    }
    std::string bankPage(const std::string& path) const { return exchange(m_lab->bankPort(), "GET", path, {}).body; }
    std::int64_t unrefundedMinor() const
    {
        const JsonValue ledger = parseJson(bankPage("/ledger")).value();
        std::int64_t sum = 0;
        for (const auto& [list, sign] : {std::pair("charges", 1), {"refunds", -1}})
            for (const JsonValue& entry : ledger.at(list).items)
                sum += sign * minorFromDecimal(entry.textOf("amount"), 2).value();
        return sum;
    }
    std::string cases() const
    {
        return m_lab->sql("select coalesce(string_agg(distinct kind, ' '), '') from tekil.reconciliation_case");
    }
    void importReport(const std::string& provider, const std::string& since) const
    {
        const std::string path = provider == "gateway" ? "/settlement" : "/settlement/" + provider;
        const std::string file = m_lab->file(freshKey() + ".csv",
                                             bankPage(path + "?from=" + since + "&to=" + rfc3339(wallClockUs())));
        QCOMPARE(m_lab->tekild({"settlement", "import", file, "--provider", provider}).exitCode, 0);
    }

private Q_SLOTS:
    void initTestCase()
    {
        m_lab = std::make_unique<ProviderLab>();
        m_since = rfc3339(wallClockUs());
        addProvider("gateway", "generic", "gateway-secret",
                    {"--capability", "idempotent,inquiry", "--features", "authorize,checkout"});
        m_lab->admin({"provider", "events", "--name", "gateway", "--secret-file", m_lab->file("events", kEventSecret)},
                     "providerId");
        const std::string url = "http://127.0.0.1:" + std::to_string(m_lab->engine().port())
                                + "/providers/gateway/events";
        exchange(m_lab->bankPort(), "POST", "/events", {},
                 JsonWriter().member("url", url).member("secret", kEventSecret).take());
    }
    void cleanup() { m_lab->script("{}"); }
    void cleanupTestCase() { m_lab.reset(); }

    void liveCredentialsAndAnUnconfirmedGatewayGetNoCall()
    {
        const std::string before = bankPage("/ledger/counts");
        addProvider("live-stripe", "stripe", "sk_live_example");
        addProvider("live-iyzico", "iyzico", "ExampleKey:ExampleSecret");
        addProvider("live-gateway", "generic", "key_live_example", {"--capability", "inquiry"});
        for (const char* name : {"live-stripe", "live-iyzico", "live-gateway", "wallet"})
            QCOMPARE(certify(name).exitCode, 2);
        QCOMPARE(certify("gateway", {}).exitCode, 2);
        QCOMPARE(certify("stripe", {"--currency", "XYZ"}).exitCode, 2);
        QCOMPARE(bankPage("/ledger/counts"), before);
    }

    void everyDialectPassesAndLeavesTheLedgerUntouched()
    {
        const std::int64_t transactions = m_lab->count("ledger_transaction");
        for (const auto& [name, open] :
             {std::pair("gateway", "fetch report-file withdrawal"),
              {"stripe", "report-file withdrawal page-retry card-list currency-units dashboard-refund"},
              {"iyzico", "repeated-key report-file page-retry card-list failed-3ds instalments review expired-form "
                         "later-cancellation failed-refund rate-limit"}}) {
            const std::string provider = name;
            const Certificate result = certifyWithPage(provider, [&](const std::string& page, Process&) {
                sendEvent(provider);
                press(page, provider == "iyzico" ? "instalments-3" : "approve");
            });
            QCOMPARE(result.named("failed"), ""s);
            QCOMPARE(result.named("not_checked"), std::string(open));
            QCOMPARE(result.exitCode, 0);
        }
        QCOMPARE(unrefundedMinor(), 0);
        QVERIFY(m_lab->becomes("select count(*) from tekil.provider_event where state = 'waiting'", "0"));
        QCOMPARE(cases(), ""s);
        QCOMPARE(m_lab->count("ledger_transaction"), transactions);
        QCOMPARE(m_lab->count("payment") + m_lab->count("idempotency_record") + m_lab->count("settlement_file"), 0);
    }

    void laterReportsOpenNoCaseAndReachNoMerchant()
    {
        m_lab->admin({"provider", "settlement", "--name", "stripe", "--profile", "stripe-balance", "--fee", "1"},
                     "providerId");
        for (const std::string provider : {"gateway", "stripe", "iyzico"}) {
            const std::string since = rfc3339(wallClockUs());
            QCOMPARE(certify(provider).exitCode, 0);
            importReport(provider, since);
        }
        for (const char* provider : {"stripe", "iyzico"})
            m_lab->admin({"provider", "set", "--name", provider, "--fetch-from", m_since.substr(0, 10)}, "providerId");
        QVERIFY(m_lab->becomes("select count(succeeded_at) from tekil.settlement_fetch", "2"));
        QVERIFY(m_lab->becomes(
            "select count(*) from tekil.settlement_consequence where state = 'pending' and tries = 0", "0"));
        QVERIFY(m_lab->becomes("select count(*) from tekil.settlement_file where cleared_line is not null", "0"));
        QCOMPARE(cases(), ""s);
        QCOMPARE(m_lab->sql("select count(*) from tekil.settlement_consequence where state in ('pending', 'held')"),
                 "0"s);
        QCOMPARE(m_lab->owner("select string_agg(distinct a, ' ' order by a) from tekil.settlement_posting, "
                              "unnest(array[debit, credit]) a"),
                 "clearing other_traffic"s);
        QCOMPARE(m_lab->tekild({"verify"}).exitCode, 0);
        m_lab->stripeEvent(R"("object":"payment_intent","id":"pi_other","status":"succeeded","amount":4000,)"
                           R"("metadata":{"operation_id":"01900000-0000-7000-8000-000000000001"})");
        QVERIFY(m_lab->becomes("select string_agg(kind, ' ') from tekil.reconciliation_case", "unexpected_charge"));
    }

    void aGatewayIsConfirmedAtTheTerminal()
    {
        for (const auto& [answer, exitCode] : {std::pair("n\n", 2), {"y\n", 0}}) {
            int keyboard = -1, terminal = -1;
            QVERIFY(openpty(&keyboard, &terminal, nullptr, nullptr, nullptr) == 0 && write(keyboard, answer, 2) == 2);
            process::Child child(
                {.command = command("gateway", {"--wait", "1ms"}), .inputFd = terminal, .capturesErrors = true});
            const std::string output = child.readAll();
            close(keyboard);
            close(terminal);
            QVERIFY2(output.find("Is that a test account?") != std::string::npos, output.c_str());
            QCOMPARE(child.wait().value_or(-1), exitCode);
        }
    }

    void sandboxKeysNeedNoOtherOption()
    {
        for (const auto& [kind, secret] :
             {std::pair("stripe"s, "sk_test_example"s), {"iyzico", "sandbox-key:sandbox-secret"}}) {
            addProvider("test-" + kind, kind, secret);
            m_lab->script(JsonWriter().member("secret", secret).boolean("managedPayments", true).take());
            const Certificate result = certify("test-" + kind, {"--wait", "1ms"});
            QVERIFY2(result.says("passed       charge ") && result.says("not checked  paid-checkout ")
                         && result.says(kind + ": passed ("),
                     result.output.c_str());
            const std::string stored = m_lab->owner(
                "select format('%s (%s passed, %s failed, %s not checked)', result, passed, failed, not_checked)"
                " from console.provider_certification where provider = 'test-"
                + kind + "'");
            QVERIFY2(stored.starts_with("passed (") && result.says(stored), stored.c_str());
        }
    }

    void aBankThatIgnoresKeysFailsAndIsRefunded()
    {
        m_lab->script(R"({"idempotent":false})");
        for (const char* provider : {"gateway", "stripe"}) {
            const Certificate result = certify(provider);
            QCOMPARE(result.named("failed"),
                     provider == "gateway"s ? "repeated-key simultaneous-key"s : "repeated-key"s);
            QVERIFY(result.says("a second charge"));
            QCOMPARE(result.exitCode, 1);
        }
        QCOMPARE(unrefundedMinor(), 0);
    }

    void anInterruptedRunStillCleansUp()
    {
        std::string page;
        const Certificate result = certifyWithPage("stripe", [&page](const std::string& path, Process& process) {
            page = path;
            process.send(SIGINT);
        });
        QCOMPARE(result.exitCode, 1);
        QVERIFY(result.says(R"("result":"interrupted")"));
        QVERIFY(bankPage(page).find("was canceled") != std::string::npos);
        QCOMPARE(unrefundedMinor(), 0);
    }

    void anEventWithAnotherAmountFails()
    {
        const Certificate result = certifyWithPage("stripe", [this](const std::string& page, Process&) {
            sendEvent("stripe", "40");
            press(page, "approve");
        });
        QCOMPARE(result.named("failed"), "event"s);
    }

    // Last, because some of these leave money at the bank.
    void eachFaultFailsItsCheckWithTheProvidersMessage()
    {
        struct Fault {
            const char *provider, *rule, *checks, *message;
        };
        for (const Fault& fault :
             {Fault{"stripe", R"("kind":"checkout"},"do":"error","status":400,"errorCode":"no_tax")", "checkout",
                    "Simulated error: no_tax [req_"},
              {"iyzico", R"("kind":"charge"},"do":"error","status":400,"errorCode":"3007")", "charge",
               "3007 Simulated error"},
              {"gateway", R"("kind":"capture"},"do":"error","book":true)", "partial-capture", "A scripted error."},
              {"gateway", R"("kind":"charge"},"do":"capture","notFoundMs":600000)", "inquiry", "not_found"},
              {"gateway", R"("kind":"charge"},"do":"capture","twice":true)", "repeated-key simultaneous-key amounts",
               "booked twice"},
              {"stripe", R"("kind":"refund","times":1},"do":"capture","books":"1.00")", "fetch", "40.05 and 31.02"},
              {"iyzico", R"("kind":"refund"},"do":"decline")", "refund cleanup", "Undo these at the provider"}}) {
            m_lab->script(R"({"rules":[{"when":{)"s + fault.rule + "}]}");
            const Certificate result = certify(fault.provider);
            QCOMPARE(result.named("failed"), std::string(fault.checks));
            QVERIFY2(result.says(fault.message), fault.message);
        }
        m_lab->script(R"({"secret":"another"})");
        const Certificate rejected = certify("stripe");
        QCOMPARE(rejected.named("failed"), "connection"s);
        QVERIFY(rejected.says("invalid_api_key"));
    }
};

TEKIL_TEST(CertifyTest)

} // namespace

#include "certify_test.moc"
