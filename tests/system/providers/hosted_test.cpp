// Checkouts and authorizations at Stripe and iyzico, against tekil-bank's dialects and its payment page.
#include "core/base/uuid.h"
#include "tests/support/without_recovery.h"
#include "tests/system/providers/hosted_shop.h"

using namespace tekil;
using namespace tekil::test;
using namespace tekil::test::hosted;

namespace {

class HostedTest : public QObject, HostedShop {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        m_lab = std::make_unique<ProviderLab>();
        m_since = rfc3339(wallClockUs());
        m_lab->owner("update tekil.provider_kind set inquiries_per_minute = 6000");
    }
    void cleanup() { m_lab->script("{}"); }
    void cleanupTestCase()
    {
        QCOMPARE(m_lab->judgeAll(), ""s);
        m_lab.reset();
    }

    void aPageIsPaidAfterADeclineAndItsCardPaysAgain()
    {
        for (const std::string& provider : kProviders) {
            const Reply page = checkout(provider, "10.50");
            QCOMPARE(page.member("status"), "AwaitingCustomer"s);
            press(page, "decline");
            inquire(page);
            QVERIFY(m_lab->becomes(ofStage(page, "is_prompted"), "f"));
            approve(provider, page);
            QVERIFY(reaches(page, "Completed"));
            const JsonValue method = parseJson(now(page).body)->at("paymentMethod");
            QVERIFY(method.textOf("token").starts_with("pm_saved_"));
            const std::string saved = JsonWriter()
                                          .member("token", method.textOf("token"))
                                          .member("customer", method.textOf("customer"))
                                          .take();
            const std::string members = buyer() + R"(,"paymentMethod":)" + saved + R"(,"provider":)"
                                        + quoteJson(provider);
            QCOMPARE(m_lab->post(payment("3.00", "TRY", members), freshKey()).status, 201);
            QCOMPARE(m_lab->refund(page, "1.00").status, 201);
        }
    }

    void aHoldIsCapturedInPartOrCanceled()
    {
        for (const std::string& provider : kProviders) {
            const Reply page = checkout(provider, "20.00", kManual);
            approve(provider, page);
            QVERIFY(reaches(page, "Authorized"));
            for (const Reply& held : {page, m_lab->pay(provider, "20.00", kManual)}) {
                QCOMPARE(m_lab->sql(ofStage(held, "round(extract(epoch from authorized_until - now()) / 86400)")),
                         provider == "stripe" ? "7"s : "25"s);
                QCOMPARE(step(held, "capture", R"({"amount":"8.00"})").member("chargedAmount"), "8.00"s);
                QCOMPARE(m_lab->refund(held, "8.00").status, 201);
            }
            QCOMPARE(step(m_lab->pay(provider, "5.00", kManual), "cancel").member("status"), "Canceled"s);
        }
        QCOMPARE(m_lab->bankCount("captures") + m_lab->bankCount("cancellations"), 6);
    }

    void aDeclinedCaptureLeavesTheHold()
    {
        m_lab->script(
            R"({"rules":[{"when":{"kind":"capture","amount":"6.00"},"do":"decline"},{"when":{"amount":"2.00"},"do":"decline"}]})");
        for (const std::string& provider : kProviders) {
            QCOMPARE(m_lab->pay(provider, "2.00", kManual).status, 402);
            const Reply held = m_lab->pay(provider, "6.00", kManual), refused = step(held, "capture");
            QCOMPARE(std::to_string(refused.status) + refused.member("status"), "402Authorized"s);
            QCOMPARE(step(held, "capture", R"({"amount":"5.00"})").status, 201);
        }
    }

    void lostResponsesHaveOneEffect()
    {
        std::vector<std::pair<Reply, std::string>> expected;
        std::vector<Reply> pages;
        const std::int64_t before = m_lab->bankCount("captures") + m_lab->bankCount("cancellations")
                                    + m_lab->bankCount("authorizations");
        for (const std::string& provider : kProviders) {
            m_lab->script("{}");
            const Reply toCapture = m_lab->pay(provider, "9.00", kManual),
                        toCancel = m_lab->pay(provider, "9.00", kManual);
            m_lab->script(R"({"rules":[{"when":{"attempt":1},"do":"drop"}]})");
            withoutRecovery(*m_lab, [&] {
                QCOMPARE(step(toCapture, "capture", R"({"amount":"4.00"})").member("status"), "Unknown"s);
                QCOMPARE(step(toCancel, "cancel").member("status"), "Unknown"s);
            });
            pages.push_back(checkout(provider, "9.00"));
            expected.insert(expected.end(), {{toCapture, "Completed"},
                                             {toCancel, "Canceled"},
                                             {m_lab->pay(provider, "9.00", kManual), "Authorized"},
                                             {pages.back(), "AwaitingCustomer"}});
        }
        for (const auto& [paid, status] : expected)
            QVERIFY2(reaches(paid, status), now(paid).body.c_str());
        QCOMPARE(m_lab->bankCount("captures") + m_lab->bankCount("cancellations") + m_lab->bankCount("authorizations"),
                 before + 10);
        for (std::size_t i = 0; i < pages.size(); ++i)
            approve(kProviders.at(i), now(pages[i]));
        for (const Reply& page : pages)
            QVERIFY(reaches(page, "Completed") && m_lab->chargesOf(page.member("operationId")) == 1);
    }

    void onlyStripeClosesAnOpenPage()
    {
        QCOMPARE(step(checkout("iyzico", "7.00"), "cancel").status, 409);
        const Reply closed = checkout("stripe", "7.00"), paid = checkout("stripe", "7.00");
        QCOMPARE(step(closed, "cancel").member("status"), "Canceled"s);
        QCOMPARE(press(closed, "approve").status, 409);
        press(paid, "approve");
        QCOMPARE(step(paid, "cancel").status, 402);
        QVERIFY(reaches(paid, "Completed"));
    }

    void pagesAndHoldsEndOnlyAtTheProvider()
    {
        m_lab->script(R"({"pageLifetimeMs":900,"holdLifetimeMs":900})");
        const Reply session = checkout("stripe", "7.00"), form = checkout("iyzico", "7.00"),
                    held = m_lab->pay("stripe", "7.00", kManual);
        QVERIFY(reaches(held, "Canceled"));
        QCOMPARE(now(held).member("cancellationReason"), "expired"s);
        inquire(session);
        inquire(form);
        QVERIFY(reaches(session, "Failed"));
        QCOMPARE(now(form).member("status"), "AwaitingCustomer"s); // a payment begun on it may still finish
        m_lab->owner(
            "update tekil.staged_payment set page_expires_at = now() - interval '50 minutes' where payment_id = '"
            + form.member("operationId") + "'");
        inquire(form);
        QVERIFY(reaches(form, "Failed"));
        QCOMPARE(now(session).member("failureCode") + now(form).member("failureCode"), "expiredexpired"s);
    }

    void aThinSessionEventPromptsAnInquiry()
    {
        const Reply page = checkout("stripe", "4.00");
        m_lab->owner("update tekil.staged_payment set inquiry_at = null where payment_id = '"
                     + page.member("operationId") + "'");
        press(page, "approve");
        const std::string thin = R"({"related_object":{"type":"checkout.session","id":)" + quoteJson(tokenOf(page))
                                 + "}}";
        QCOMPARE(m_lab->event("stripe", "Stripe-Signature: " + ProviderLab::signatureOf(thin), thin).status, 200);
        QVERIFY(reaches(page, "Completed"));
        QVERIFY(now(page).member("providerReference").starts_with("pi_"));
        QCOMPARE(
            m_lab->sql(
                "select string_agg(left(alias, 3), '' order by alias) from tekil.charge_alias where operation_id = '"
                + page.member("operationId") + "'"),
            "ch_cs_"s);
    }

    void iyzicosHostedEventPromptsAnInquiry()
    {
        const Reply page = checkout("iyzico", "4.00");
        const std::string id = page.member("operationId");
        m_lab->owner("update tekil.staged_payment set inquiry_at = null where payment_id = '" + id + "'");
        press(page, "approve");
        JsonWriter event;
        event.member("iyziEventType", "CHECKOUT_FORM_AUTH").number("iyziPaymentId", 77).member("token", tokenOf(page));
        event.member("paymentConversationId", id).member("status", "SUCCESS");
        const std::string text = "secret-keyCHECKOUT_FORM_AUTH77" + tokenOf(page) + id + "SUCCESS";
        QCOMPARE(
            m_lab->event("iyzico", "X-IYZ-SIGNATURE-V3: " + hex(hmacSha256("secret-key", text)), event.take()).status,
            200);
        QVERIFY(reaches(page, "Completed"));
    }

    void theReturnRouteOnlyRedirectsAndPrompts()
    {
        const Reply page = checkout("iyzico", "4.00");
        const std::string route = "/checkouts/" + page.member("operationId") + "/return",
                          token = "token=" + tokenOf(page);
        for (const char* form : {"", "token=other&returnUrl=https://other.example", "token=%ff", "token=%"})
            QCOMPARE(comeBack(page, form).header("Location"), std::string(kShop));
        QCOMPARE(m_lab->sql(ofStage(page, "returned_at is null")), "t"s);
        QCOMPARE(m_lab->send("GET", route + "?" + token, {}).status, 303);
        QCOMPARE(m_lab->sql(ofStage(page, "returned_at is null")), "f"s);
        m_lab->owner("update tekil.staged_payment set returned_at = 'infinity' where payment_id = '"
                     + page.member("operationId") + "'");
        QCOMPARE(comeBack(page, token).status, 303);
        QCOMPARE(m_lab->sql(ofStage(page, "returned_at")), "infinity"s);
        QCOMPARE(now(page).member("status"), "AwaitingCustomer"s);
        QCOMPARE(comeBack(page, std::string(5'000, 'x')).status, 413);
        QCOMPARE(m_lab->send("DELETE", route, {}).status, 405);
        QCOMPARE(m_lab->send("GET", "/checkouts/" + Uuid::next().text() + "/return", {}).status, 404);
        QCOMPARE(m_lab->send("GET", "/checkouts/return", {}).status, 404);
        m_lab->owner("update tekil.staged_payment set return_url = '' where payment_id = '" + page.member("operationId")
                     + "'");
        QCOMPARE(comeBack(page, token).status, 404);
    }

    void iyzicoReturnsToThePublicUrlOrElseToTheRequestsHost()
    {
        const auto callbackOf = [this](const Texts& headers) {
            const Reply page = m_lab->post(checkoutBody("iyzico", "4.00"), freshKey(), headers);
            const std::string url = press(page, "decline").header("Location");
            return url.substr(0, url.find("/checkouts/" + page.member("operationId") + "/return"));
        };
        const std::string direct = callbackOf({});
        QVERIFY2(direct.starts_with("http://") && direct.find("/checkouts") == std::string::npos, direct.c_str());
        QCOMPARE(callbackOf({"X-Forwarded-Proto: https"}), "https" + direct.substr(4));
        m_lab->admin({"provider", "set", "--name", "iyzico", "--public-url", "https://pay.example/tekil/"},
                     "providerId");
        QCOMPARE(callbackOf({}), "https://pay.example/tekil"s);
        QCOMPARE(m_lab->tekild({"server", "cell", "east"}).exitCode, 0);
        QCOMPARE(callbackOf({}), "https://pay.example/tekil/cells/east"s);
        const Reply page = checkout("iyzico", "4.00");
        const Reply back = m_lab->send("GET", "/cells/east/checkouts/" + page.member("operationId") + "/return", {});
        QCOMPARE(back.header("Location"), std::string(kShop));
    }

    // Last, so that the reports have every payment above.
    void fetchedAndUploadedReportsMatchWhatWasCaptured()
    {
        for (const std::string& provider : kProviders)
            m_lab->admin({"provider", "set", "--name", provider, "--fetch-from", m_since.substr(0, 10)}, "providerId");
        QVERIFY(m_lab->becomes("select count(succeeded_at) from tekil.settlement_fetch", "2"));
        const std::string reversals = "select count(*) from tekil.settlement_line where kind = 'capture_reversal'";
        QCOMPARE(m_lab->sql(reversals), "4"s);
        for (const std::string& provider : kProviders) {
            const std::string target = "/settlement/" + provider + "?from=" + m_since + "&to=" + rfc3339(wallClockUs());
            const std::string file = m_lab->file(provider + ".csv",
                                                 exchange(m_lab->bankPort(), "GET", target, {}).body);
            QCOMPARE(m_lab->tekild({"settlement", "import", file, "--provider", provider}).exitCode, 0);
        }
        QVERIFY(m_lab->becomes("select count(*) from tekil.settlement_file where cleared_line is not null", "0"));
        QCOMPARE(m_lab->sql("select count(*) > 10 and bool_and(payment_id is not null) from tekil.settlement_line"),
                 "t"s);
        QCOMPARE(m_lab->sql("select coalesce(string_agg(kind, ' '), '') from tekil.reconciliation_case"), ""s);
    }
};

TEKIL_TEST(HostedTest)

} // namespace

#include "hosted_test.moc"
