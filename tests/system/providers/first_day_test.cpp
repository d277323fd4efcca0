// What a shop meets in its first orders: page options, failed attempts, instalments, direct debits, refusals and
// outages.
#include "tests/system/providers/hosted_shop.h"

using namespace tekil;
using namespace tekil::test;
using namespace tekil::test::hosted;

namespace {

constexpr const char* kBasket
    = R"("items":[{"name":"Mug","price":"30.00","quantity":2,"physical":true},{"name":"Tea","price":40}])";

class FirstDayTest : public QObject, HostedShop {
    Q_OBJECT

    static std::string order(const std::string& provider, const std::string& options,
                             const std::string& currency = "TRY")
    {
        return payment("100.00", currency,
                       buyer() + R"(,"checkout":{"returnUrl":"https:\/\/shop.example/",)" + options + "}"
                           + (provider.empty() ? "" : R"(,"provider":)" + quoteJson(provider)));
    }
    Reply open(const std::string& provider, const std::string& options = R"("locale":"tr")",
               const std::string& currency = "TRY") const
    {
        return m_lab->post(order(provider, options, currency), freshKey());
    }
    void submit(const Reply& page, const std::string& button) const
    {
        press(page, button);
        inquire(page);
    }
    std::string sentFor(const Reply& page) const
    {
        return exchange(m_lab->bankPort(), "GET", pathOf(page.member("redirectUrl")) + "?step=request", {}).body;
    }
    static bool has(const std::string& text, const char* part) { return text.find(part) != std::string::npos; }
    static std::string idOf(const Reply& page) { return "'" + page.member("operationId") + "'"; }
    static std::string casesOf(const Reply& page)
    {
        return "select coalesce(string_agg(kind, ' '), '') from tekil.reconciliation_case where operation_id = "
               + idOf(page);
    }
    // Imports one row of Stripe's balance report, and waits for its first verdict.
    bool report(const Reply& page, const std::string& category, const std::string& amount) const
    {
        const bool isSale = category == "charge"; // a failure has no metadata
        const std::string id = now(page).member(isSale ? "operationId" : "providerReference");
        const std::string file = m_lab->file(
            category + id + ".csv", "balance_transaction_id,created_utc,currency,gross,fee,net,reporting_category,"s
                                        + (isSale ? "payment_metadata[operation_id]" : "payment_intent_id") + "\ntxn_"
                                        + category + id + "," + m_since.substr(0, 10) + " " + m_since.substr(11, 8)
                                        + ",eur," + amount + ",0.00," + amount + "," + category + "," + id + "\n");
        return m_lab->tekild({"settlement", "import", file, "--provider", "stripe", "--profile", "stripe-balance"})
                       .exitCode
                   == 0
               && m_lab->becomes("select count(*) from tekil.settlement_consequence where state = 'pending' and "
                                 "line_id is not null and tries = 0",
                                 "0");
    }
    bool linesAreJudgedAgain() const
    {
        m_lab->owner("update tekil.settlement_consequence set next_at = '2000-01-01' where state = 'pending'");
        return m_lab->becomes(
            "select count(*) from tekil.settlement_consequence where state = 'pending' and next_at < '2001-01-01'",
            "0");
    }

private Q_SLOTS:
    void initTestCase()
    {
        m_lab = std::make_unique<ProviderLab>();
        m_since = rfc3339(wallClockUs());
        m_lab->owner("update tekil.provider_kind set inquiries_per_minute = 6000");
        m_lab->owner("update tekil.provider set breaker_open = '1 minute', version = version + 1");
        m_lab->admin({"provider", "set", "--name", "stripe", "--payment-methods", "card,sepa_debit"}, "providerId");
    }

    void cleanup() { m_lab->script("{}"); }

    void cleanupTestCase()
    {
        const Ended verified = m_lab->tekild({"verify"});
        m_lab.reset();
        QVERIFY2(verified.exitCode == 0, verified.output.c_str());
    }

    void optionsReachThePageAfterATakeoverAndAreNotKept()
    {
        m_lab->script(R"({"managedPayments":true,"rules":[{"when":{"attempt":1},"do":"error","status":500}]})");
        const std::string options = kBasket + R"(,"locale":"en-US","customer":"cus_returning")"s;
        for (const std::string& body : {order("stripe", options + R"(,"expiresIn":1800)"), order("iyzico", options)}) {
            const Reply page = m_lab->post(body, freshKey(), {"Prefer: wait=30"});
            QCOMPARE(page.member("status"), "AwaitingCustomer"s);
            QCOMPARE(m_lab->sql("select count(*) > 1 from tekil.provider_attempt where operation_id = '"
                                + page.member("operationId") + "'"),
                     "t"s);
            const std::string sent = sentFor(now(page));
            QVERIFY2(has(sent, "Mug") && has(sent, "cus_returning"), sent.c_str());
        }
        QCOMPARE(m_lab->sql("select count(*) from (select a::text from tekil.stored_attempt a union all select r::text "
                            "from tekil.idempotency_record r) t (stored) where stored ~ 'Mug|cus_returning'"),
                 "0"s);
    }

    void aWrongOptionUsesNoKeyAndARightOneIsHashed()
    {
        const std::string key = freshKey();
        const Reply refused = m_lab->post(order("stripe", R"("instalments":[1,3])"), key);
        QCOMPARE(refused.status, 400);
        QVERIFY(refused.member("detail").starts_with("checkout.instalments:"));
        std::string body = order("stripe", kBasket);
        QCOMPARE(m_lab->post(body, key).status, 202);
        QCOMPARE(m_lab->post(body, key).header("Idempotent-Replayed"), "true"s);
        QCOMPARE(m_lab->post(body.replace(body.find("Mug"), 3, "Cup"), key).status, 422);
    }

    void aSurchargeIsPostedApartSettledAndRefunded()
    {
        const Reply page = open("iyzico", kBasket + R"(,"instalments":[1,3])"s);
        m_lab->owner("update tekil.staged_payment set inquiry_at = null where payment_id = " + idOf(page));
        press(page, "instalments-3");
        const std::string target = "/settlement/iyzico?from=" + m_since + "&to=" + rfc3339(wallClockUs());
        const std::string file = m_lab->file("iyzico.csv", exchange(m_lab->bankPort(), "GET", target, {}).body);
        QCOMPARE(m_lab->tekild({"settlement", "import", file, "--provider", "iyzico"}).exitCode, 0);
        QVERIFY(reaches(page, "Completed")); // the line prompts the inquiry
        const Reply paid = now(page);
        QCOMPARE(paid.member("chargedAmount") + " " + paid.member("surcharge") + " " + paid.member("instalments"),
                 "103.00 3.00 3"s);
        QCOMPARE(m_lab->sql("select string_agg(amount_minor::text, ' ' order by line) from tekil.ledger_entry where "
                            "transaction_id = "
                            + idOf(page)),
                 "-10000 10000 -300 300"s);
        QVERIFY(m_lab->becomes("select count(*) > 0 from tekil.settlement_match where leg_id = " + idOf(page), "t"));
        QCOMPARE(m_lab->refund(page, "103.01").status, 409);
        QCOMPARE(m_lab->refund(page, "103.00").status, 201);
        QCOMPARE(m_lab->sql(casesOf(page)), ""s);
    }

    void theLargestBasketIsPaid()
    {
        std::string name, items;
        for (int letter = 0; letter < 250; ++letter)
            name += "ş";
        for (int item = 0; item < 100; ++item)
            items.append(item == 0 ? "" : ",").append(JsonWriter().member("name", name).number("price", 1).take());
        for (const std::string& provider : kProviders) {
            const Reply page = open(provider, R"("items":[)" + items + "]");
            QVERIFY2(page.member("status") == "AwaitingCustomer", page.body.c_str());
            submit(page, "approve");
            QVERIFY(reaches(page, "Completed"));
        }
    }

    void aFailedFormIsCanceledAndALatePaymentIsAnExtraCharge()
    {
        const std::string body = order("iyzico", R"("instalments":[1,3])");
        const Reply page = m_lab->post(body, freshKey());
        submit(page, "fail");
        QVERIFY(m_lab->becomes(ofStage(page, "last_decline_code"), "authentication_failed"));
        QCOMPARE(step(page, "cancel").member("status"), "Canceled"s);
        QCOMPARE(now(page).member("lastDeclineCode"), "authentication_failed"s);
        QCOMPARE(m_lab->post(body, freshKey()).member("status"), "AwaitingCustomer"s);
        m_lab->owner("update tekil.staged_payment set inquiries = 9 where payment_id = " + idOf(page));
        QCOMPARE(m_lab->sql(ofStage(page, "tekil.next_inquiry(staged_payment, page_expires_at) > page_expires_at")),
                 "t"s);
        submit(page, "instalments-3");
        QVERIFY(m_lab->becomes(casesOf(page), "late_capture"));
        QCOMPARE(m_lab->owner("select x.amount_minor || x.status from tekil.payment p, tekil.extra_charges(p) x where "
                              "p.operation_id = "
                              + idOf(page)),
                 "10300due"s);
    }

    void aFormThatWasPaidAfterItsDeclineIsNotCanceled()
    {
        const Reply page = open("iyzico");
        submit(page, "decline");
        QVERIFY(m_lab->becomes(ofStage(page, "last_decline_code"), "10005"));
        m_lab->owner("update tekil.staged_payment set inquiry_at = null where payment_id = " + idOf(page));
        press(page, "approve");
        QCOMPARE(step(page, "cancel").member("declineCode"), "already_paid"s);
        QVERIFY(reaches(page, "Completed"));
        QVERIFY(!has(now(page).body, "lastDeclineCode"));
    }

    void aDirectDebitIsPendingWhateverTheReportLists()
    {
        const Reply paid = open("stripe", kBasket, "EUR"), bounced = open("stripe", kBasket, "EUR");
        for (const Reply& page : {paid, bounced}) {
            press(page, "debit");
            QVERIFY(report(page, "charge", "100.00"));
            QVERIFY(reaches(page, "Unknown"));
        }
        m_lab->owner("update tekil.provider_report set at = at - interval '10 days'");
        QVERIFY(linesAreJudgedAgain());
        QCOMPARE(now(paid).member("pendingReason"), "bank_debit"s);
        QCOMPARE(m_lab->owner("select count(*) from tekil.pending_operation where overdue_at > now()"), "2"s);
        QCOMPARE(m_lab->owner("select count(*) from console.inbox where record_id = " + idOf(paid)), "0"s);
        QCOMPARE(
            m_lab->owner(
                "select count(*) from console.day_items(tekil.business_day(now())) where kind = 'unknown_payment'"),
            "0"s);
        QCOMPARE(step(paid, "cancel").status, 409);
        const std::string since = m_lab->owner(
            "update tekil.settlement_file set imported_at = imported_at - interval '2 days'; select now()");
        QVERIFY(m_lab->becomes("select count(*) > 0 from tekil.metric_sample where scope = 'all' and step_seconds = 1 "
                               "and reconcile_age_seconds < 86400 and at > '"
                                   + since + "'",
                               "t"));
        submit(paid, "clear");
        submit(bounced, "bounce");
        QVERIFY(reaches(paid, "Completed") && reaches(bounced, "Failed"));
        QCOMPARE(now(bounced).member("declineCode"), "insufficient_funds"s);
        QVERIFY(now(bounced).member("providerReference").starts_with("pi_"));
        QVERIFY(linesAreJudgedAgain() && report(bounced, "charge_failure", "-100.00") && linesAreJudgedAgain());
        QCOMPARE(m_lab->sql(casesOf(paid)) + m_lab->sql(casesOf(bounced)), ""s);
        QVERIFY(m_lab->becomes(
            "select count(*) from tekil.settlement_consequence where state = 'pending' and line_id is not null", "0"));
        QVERIFY(m_lab->becomes("select count(*) from tekil.settlement_file where cleared_line is not null", "0"));
        QCOMPARE(m_lab->sql("select sum(abs(amount_minor)) from tekil.ledger_entry where currency = 'EUR'"), "20000"s);
    }

    void aHoldThatWasCanceledInThePanelEndsAfterARefusal()
    {
        for (const char* name : {"cancel", "capture"}) {
            const Reply held = m_lab->pay("iyzico", "9.00", kManual);
            QVERIFY(exchange(m_lab->bankPort(), "POST", "/panel/cancel/" + held.member("operationId"), {}).status
                    < 300);
            const Reply refused = step(held, name);
            QVERIFY2(has(refused.body, R"("providerError":{"code":"5088","message":)"), refused.body.c_str());
            QVERIFY(reaches(held, "Canceled"));
        }
    }

    void onlyVersion2GetsTheProvidersExplanation()
    {
        const Reply paid = m_lab->pay("stripe", "9.00");
        m_lab->script(R"({"rules":[{"when":{"amount":"1.00"},"do":"error","status":400}]})");
        const std::string body = ProviderLab::byToken("stripe", "1.00"), key = freshKey();
        const Reply refused = m_lab->post(body, key);
        for (const Reply& reply : {refused, now(refused), m_lab->refund(paid, "1.00")})
            QVERIFY2(parseJson(reply.body)->at("providerError").textOf("requestId").starts_with("req_"),
                     reply.body.c_str());
        m_lab->admin({"merchant", "set", "--name", "shop", "--api-version", "1"}, "merchantId");
        const std::string older = now(refused).body + m_lab->pay("stripe", "1.00").body,
                          replay = m_lab->post(body, key).body;
        m_lab->admin({"merchant", "set", "--name", "shop", "--api-version", "2"}, "merchantId");
        QVERIFY(!has(older, "providerError"));
        QCOMPARE(replay, refused.body);
    }

    void aThrottledRefundPausesOnlyRefunds()
    {
        const Reply paid = m_lab->pay("iyzico", "9.00");
        m_lab->script(R"({"rules":[{"when":{"kind":"refund"},"do":"error","status":429}]})");
        m_lab->send("POST", "/payments/" + paid.member("operationId") + "/refunds",
                    {"Authorization: Bearer " + m_lab->apiKey(), "Content-Type: application/json",
                     "Idempotency-Key: " + freshKey(), "Prefer: wait=0"},
                    R"({"amount":"1.00"})");
        QVERIFY(m_lab->becomes("select count(*) > 0 from tekil.stored_attempt where state = 'not_sent'", "t"));
        QCOMPARE(m_lab->refund(paid, "1.00").status, 503);
        QCOMPARE(m_lab->pay("iyzico", "9.00").status, 201);
    }

    // Last, because it leaves Stripe's breaker open.
    void aCheckoutFallsBackAndStaysThere()
    {
        m_lab->admin({"merchant", "set", "--name", "shop", "--provider", "stripe", "--fallback-provider", "iyzico"},
                     "merchantId");
        const std::string before = order("", kBasket), during = order("", R"("customer":"cus_returning")");
        const Reply first = m_lab->post(before, "before-the-outage");
        QCOMPARE(now(first).member("provider"), "stripe"s);
        m_lab->script(R"({"rules":[{"when":{"amount":"1.00"},"do":"error","status":429}]})");
        m_lab->post(ProviderLab::byToken("stripe", "1.00"), freshKey(), {"Prefer: wait=0"});
        QVERIFY(m_lab->becomes("select count(distinct kind) from tekil.stored_attempt join tekil.provider using "
                               "(provider_id) where state = 'not_sent' and kind = 'stripe'",
                               "1"));
        const Reply second = m_lab->post(during, "during-the-outage");
        QCOMPARE(now(second).member("provider"), "iyzico"s);
        QVERIFY(!has(sentFor(second), "cus_returning"));
        QCOMPARE(m_lab->post(before, "before-the-outage").body, first.body);
        QCOMPARE(m_lab->post(before, freshKey()).status, 409);
        QCOMPARE(open("stripe").status, 503);
        QCOMPARE(open("", R"("expiresIn":3600)").status, 503);
        QCOMPARE(open("", R"("instalments":[3])").status, 400);
        QCOMPARE(m_lab->post(payment("2.00", "TRY", kTokenMembers), freshKey()).status, 503);
        m_lab->owner("update tekil.merchant set fallback_provider_id = null");
        QCOMPARE(m_lab->post(during, "during-the-outage").body, second.body);
    }
};

TEKIL_TEST(FirstDayTest)

} // namespace

#include "first_day_test.moc"
