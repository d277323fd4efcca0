// tekil-bank's test tokens, as a merchant sees them through an engine.
#include "tests/support/without_recovery.h"
#include "tests/system/providers/provider_lab.h"

using namespace tekil;
using namespace tekil::test;

namespace {

class TokenLab : public ProviderLab {
public:
    explicit TokenLab(const std::string& capability = "idempotent,inquiry")
    {
        admin({"provider", "add", "--name", "generic", "--url", bankUrl(), "--capability", capability, "--features",
               "authorize", "--timeout", kLongTimeout},
              "providerId");
    }

    Reply payWith(const std::string& token, const std::string& provider, const std::string& capture = "automatic") const
    {
        constexpr std::string_view kUsual = "pm_card";
        std::string body = byToken(provider, "100.00", R"(,"capture":")" + capture + "\"");
        return post(body.replace(body.find(kUsual), kUsual.size(), token), freshKey());
    }
    Reply timeOut(const std::string& provider, const std::string& capture = "automatic") const
    {
        return withoutRecovery(*this, [&] { return payWith("tok_timeout", provider, capture); });
    }
    Reply capture(const Reply& held, const std::string& amount) const
    {
        return postTo("/payments/" + held.member("operationId") + "/capture", R"({"amount":")" + amount + "\"}");
    }
    std::string statusOf(const Reply& paid) const
    {
        return get("/payments/" + paid.member("operationId")).member("status");
    }
    // The status and withdrawn amount of each dispute that the merchant sees for the payment.
    std::string disputesOf(const Reply& paid) const
    {
        const JsonValue list = parseJson(get("/disputes").body).value();
        std::string all;
        for (const JsonValue& dispute : list.at("disputes").items)
            if (dispute.textOf("operationId") == paid.member("operationId"))
                all.append(dispute.textOf("status")).append(" ").append(dispute.textOf("withdrawnAmount"));
        return all;
    }
    bool turnOnEvents()
    {
        admin({"provider", "events", "--name", "generic", "--secret-file", file("events", kEventSecret)}, "providerId");
        const std::string url = "http://127.0.0.1:" + std::to_string(engine().port()) + "/providers/generic/events";
        const std::string body = JsonWriter().member("url", url).member("secret", kEventSecret).take();
        return send("POST", "/events", {}, body, bankPort()).status == 200;
    }
    bool importReport(const std::string& provider)
    {
        const std::string target = (provider == "generic" ? "/settlement" : "/settlement/" + provider)
                                   + "?from=" + m_from + "&to=" + rfc3339(wallClockUs());
        const std::string report = file(provider + ".csv", send("GET", target, {}, {}, bankPort()).body);
        return tekild({"settlement", "import", report, "--provider", provider}).exitCode == 0
               && becomes("select count(*) from tekil.settlement_file where cleared_line is not null", "0");
    }
    std::string problems()
    {
        return sql("select coalesce(string_agg(kind, ' '), '') from tekil.reconciliation_case where state = 'open'")
               + judgeAll();
    }

private:
    std::string m_from = rfc3339(wallClockUs());
};

class TestTokensTest : public QObject {
    Q_OBJECT

    std::unique_ptr<TokenLab> m_lab; // for the tests that change no provider and import no report

private Q_SLOTS:
    void initTestCase() { m_lab = std::make_unique<TokenLab>(); }
    void cleanupTestCase() { m_lab.reset(); }

    void theDeclinedTokenFailsInEveryDialect()
    {
        const TokenLab& lab = *m_lab;
        for (const std::string provider : {"generic", "stripe", "iyzico"})
            for (const char* capture : {"automatic", "manual"})
                QCOMPARE(lab.statusOf(lab.payWith("tok_declined", provider, capture)), "Failed"s);
        QCOMPARE(lab.bankCount("declined"), 6);
    }

    void theTimeoutTokenIsUnknownUntilAnInquiry()
    {
        TokenLab& lab = *m_lab;
        const std::int64_t earlier = lab.bankCount("booked");
        std::vector<Reply> charges, holds;
        for (const char* provider : {"generic", "stripe", "iyzico"}) {
            QCOMPARE(charges.emplace_back(lab.timeOut(provider)).member("status"), "Unknown"s);
            QCOMPARE(holds.emplace_back(lab.timeOut(provider, "manual")).member("status"), "Unknown"s);
        }
        for (const Reply& paid : charges)
            QTRY_COMPARE(lab.statusOf(paid), "Completed"s);
        for (const Reply& held : holds) {
            QTRY_COMPARE(lab.statusOf(held), "Authorized"s);
            QCOMPARE(lab.capture(held, "100.00").status, 201);
        }
        QCOMPARE(lab.bankCount("booked") - earlier, 6);
        QCOMPARE(lab.problems(), ""s);
    }

    void withoutInquiryAResendResolvesTheTimeoutToken()
    {
        const TokenLab lab("idempotent");
        lab.script(R"({"rules":[{"do":"decline"}]})"); // the token overrides it
        const Reply paid = lab.timeOut("generic");
        QCOMPARE(paid.member("status"), "Unknown"s);
        QTRY_COMPARE(lab.statusOf(paid), "Completed"s);
        QCOMPARE(lab.bankCount("booked"), 1);
    }

    void anEventDisputesOnlyCapturedMoney()
    {
        TokenLab lab;
        QVERIFY(lab.turnOnEvents());
        const Reply held = lab.payWith("tok_disputed", "generic", "manual");
        const Reply paid = lab.payWith("tok_disputed", "generic");
        QCOMPARE(paid.member("status"), "Completed"s);
        QTRY_COMPARE(lab.disputesOf(paid), "Open 100.00"s);
        QCOMPARE(lab.disputesOf(held), ""s);
        QCOMPARE(lab.capture(held, "60.00").status, 201);
        QTRY_COMPARE(lab.disputesOf(held), "Open 60.00"s);
        QVERIFY(lab.importReport("generic"));
        QCOMPARE(lab.sql("select count(evidence_due_at) || ' of ' || count(*) from tekil.dispute"), "2 of 2"s);
        QCOMPARE(lab.problems(), ""s);
    }

    void eachDialectsReportListsTheDispute()
    {
        TokenLab lab;
        for (const char* provider : {"generic", "stripe", "iyzico"}) {
            const Reply paid = lab.payWith("tok_disputed", provider);
            const Reply held = lab.payWith("tok_disputed", provider, "manual");
            QCOMPARE(lab.capture(held, "60.00").status, 201);
            QVERIFY2(lab.importReport(provider), provider);
            QCOMPARE(lab.disputesOf(paid), "Open 100.00"s);
            QCOMPARE(lab.disputesOf(held), "Open 60.00"s);
        }
        QCOMPARE(lab.problems(), ""s);
    }

    void aFetchFindsTheDisputeOfStripesTestCard()
    {
        TokenLab lab;
        const std::string today = rfc3339(wallClockUs()).substr(0, 10);
        const Reply paid = lab.payWith("pm_card_createDispute", "stripe");
        lab.admin({"provider", "set", "--name", "stripe", "--fetch-from", today}, "providerId");
        QVERIFY(lab.becomes("select count(succeeded_at) from tekil.settlement_fetch", "1"));
        QTRY_COMPARE(lab.sql("select count(evidence_due_at) from tekil.dispute"), "1"s);
        QVERIFY(lab.importReport("stripe"));
        QCOMPARE(lab.disputesOf(paid), "Open 100.00"s);
        const std::string target = "/v1/disputes/" + lab.sql("select reference from tekil.dispute");
        QCOMPARE(lab.send("GET", target, {"Authorization: Bearer any"}, {}, lab.bankPort()).member("amount"), "10000"s);
        QCOMPARE(lab.problems(), ""s);
    }
};

TEKIL_TEST(TestTokensTest)

} // namespace

#include "test_tokens_test.moc"
