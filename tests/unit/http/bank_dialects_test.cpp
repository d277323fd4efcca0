// The simulated bank's Stripe and iyzico dialects, called without an engine.
#include "app/sandbox/bank.h"
#include "core/base/clock.h"
#include "core/base/json.h"
#include "core/base/uuid.h"
#include "core/http/client.h"
#include "tests/support/test_main.h"

#include <QTemporaryDir>
#include <QTest>

#include <future>

using namespace tekil;
using namespace std::string_literals;

namespace {

class BankDialectsTest : public QObject {
    Q_OBJECT

    http::Loop m_loop;
    QTemporaryDir m_directory;
    std::unique_ptr<sandbox::Bank> m_bank;
    std::unique_ptr<http::Client> m_client;

    void restart()
    {
        m_bank.reset();
        const std::string books = m_directory.filePath(QLatin1String(QTest::currentTestFunction())).toStdString();
        m_bank = std::move(sandbox::Bank::start(m_loop, {.books = books}).value());
        m_client = std::move(http::Client::create(m_loop, {.baseUrl = m_bank->url()}).value());
    }
    http::Answered send(http::OutRequest request)
    {
        std::promise<http::Outcome> promise;
        m_client->request(std::move(request),
                          [&promise](http::Outcome outcome) { promise.set_value(std::move(outcome)); });
        return std::get<http::Answered>(promise.get_future().get());
    }
    static JsonValue json(const http::Answered& response) { return parseJson(response.body).value(); }
    http::Answered press(const std::string& page, const std::string& button)
    {
        return send({"POST", "/pay/" + page, {}, "action=" + button});
    }
    http::Answered stripe(const std::string& path, const std::string& form,
                          const std::string& key = Uuid::next().text())
    {
        return send({"POST", "/v1/" + path, {{"Authorization", "Bearer k"}, {"Idempotency-Key", key}}, form});
    }
    static std::string line(int place, const char* unit, const char* quantity)
    {
        const std::string item = "&line_items[" + std::to_string(place) + "]", price = item + "[price_data]";
        return item + "[quantity]=" + quantity + price + "[currency]=eur" + price + "[unit_amount]=" + unit + price
               + "[product_data][name]=Tea";
    }
    http::Answered session(const std::string& more, const std::string& key = Uuid::next().text())
    {
        return stripe("checkout/sessions",
                      "success_url=https://shop.example/paid&metadata[operation_id]=op"
                      "&payment_intent_data[metadata][operation_id]=op"
                          + line(0, "500", "2") + more,
                      key);
    }
    std::string stateOf(const std::string& id)
    {
        const JsonValue found = json(send(
            {"GET", "/v1/checkout/sessions/" + id + "?expand[0]=payment_intent", {{"Authorization", "Bearer k"}}}));
        return found.at("status").text + " " + found.at("payment_status").text + " "
               + found.at("payment_intent").at("status").text;
    }
    JsonValue iyzico(const std::string& path, const std::string& members, const char* method = "POST")
    {
        return json(send({method,
                          path,
                          {{"Authorization", "IYZWSv2 x"}, {"x-iyzi-rnd", "1"}},
                          R"({"conversationId":"op","currency":"TRY","ip":"192.0.2.1")" + members + "}"}));
    }
    static std::string order(const std::string& secondItem = R"("price":"40.0")")
    {
        return R"(,"price":"100.0","paidPrice":"100.0","buyer":{"email":"a@shop.example","identityNumber":"1"},)"
               R"("callbackUrl":"https://shop.example/","basketItems":[{"price":"60.0"},{)"
               + secondItem + "}]";
    }
    JsonValue form(const std::string& members)
    {
        return iyzico("/payment/iyzipos/checkoutform/initialize/auth/ecom", members);
    }
    JsonValue resultOf(const std::string& token)
    {
        return iyzico("/payment/iyzipos/checkoutform/auth/ecom/detail", R"(,"token":)" + quoteJson(token));
    }

private Q_SLOTS:
    void init() { restart(); }

    void aSessionHasItsLinesExpiryAndCancelAddress()
    {
        const std::string end = std::to_string(wallClockMs() / 1'000 + 7'200);
        const JsonValue page = json(
            session(line(1, "250", "3") + "&locale=de&cancel_url=https://shop.example/cart&expires_at=" + end));
        QCOMPARE(page.at("amount_total").text, "1750"s);
        QCOMPARE(page.at("expires_at").text, end);
        QCOMPARE(*press(page.at("id").text, "back").headers.find("Location"), "https://shop.example/cart"s);
        QCOMPARE(press(page.at("id").text, "debit").status, 400);
        QVERIFY(send({"GET", "/pay/" + page.at("id").text + "?step=request"}).body.ends_with(end));
    }

    void aRefusedSessionNamesItsParameter()
    {
        for (const auto& [more, name] : {std::pair("&locale=xx", "locale"),
                                         {"&expires_at=5", "expires_at"},
                                         {"&customer=cus_1&customer_email=a@shop.example", "customer"}}) {
            const http::Answered refused = session(more);
            QCOMPARE(json(refused).at("error").at("param").text, std::string(name));
            QVERIFY(refused.headers.find("Request-Id"));
        }
        QVERIFY(m_bank->setScript(R"({"managedPayments":true})").ok());
        QCOMPARE(session("").status, 400);
        QCOMPARE(session("&managed_payments[enabled]=false").status, 200);
    }

    void aDebitIsPendingAcrossARestartUntilItEnds()
    {
        for (const auto& [button, state] :
             {std::pair("clear", "complete paid succeeded"), {"bounce", "complete unpaid requires_payment_method"}}) {
            const std::string id = json(session("&allowed_payment_method_types[0]=sepa_debit")).at("id").text;
            QCOMPARE(press(id, "debit").status, 303);
            restart();
            QCOMPARE(stateOf(id), "complete unpaid processing"s);
            QCOMPARE(press(id, button).status, 200);
            QCOMPARE(press(id, button).status, 409);
            QCOMPARE(stateOf(id), std::string(state));
        }
        QCOMPARE(m_bank->counts().booked, 1U);
    }

    void a500IsReplayedAndANewKeyMakesItsOwnSession()
    {
        for (const std::string book : {"false", "true"}) {
            QVERIFY(m_bank->setScript(R"({"rules":[{"do":"error","status":500,"book":)" + book + "}]}").ok());
            QVERIFY(!session("", book).headers.find("Idempotent-Replayed"));
            QVERIFY(session("", book).headers.find("Idempotent-Replayed"));
        }
        QVERIFY(m_bank->setScript("{}").ok());
        const std::string id = json(session("")).at("id").text;
        QCOMPARE(m_bank->counts().checkouts, 2U);
        QCOMPARE(stripe("checkout/sessions/" + id + "/expire", "").status, 200);
        restart();
        QCOMPARE(stateOf(id), "expired unpaid "s);
    }

    void testCardsAreDeclined()
    {
        const JsonValue intent = json(
            stripe("payment_intents",
                   "amount=100&currency=eur&metadata[operation_id]=pi&payment_method=pm_card_authenticationRequired"));
        const JsonValue declined = json(
            stripe("payment_intents/" + intent.at("id").text + "/confirm", "off_session=true"));
        QCOMPARE(declined.at("error").at("code").text, "authentication_required"s);
        const JsonValue stored = iyzico("/cardstorage/card",
                                        R"(,"email":"a@shop.example","card":{"cardNumber":"4111111111111129"})");
        JsonWriter card;
        card.member("cardToken", stored.textOf("cardToken")).member("cardUserKey", stored.textOf("cardUserKey"));
        QCOMPARE(iyzico("/payment/auth", order() + R"(,"paymentCard":)" + card.take()).at("errorCode").text, "10051"s);
    }

    void aFailedFormIsPaidInInstalments()
    {
        QCOMPARE(form(order(R"("price":"39.0")")).at("errorCode").text, "5062"s);
        QCOMPARE(form(order(R"("price":"40.0","itemType":"PHYSICAL")")).at("errorCode").text, "11"s);
        const std::string since = rfc3339(wallClockUs());
        const std::string token
            = form(order() + R"(,"cardUserKey":"known","enabledInstallments":[1,3])").at("token").text;
        press(token, "fail");
        QCOMPARE(resultOf(token).at("paymentStatus").text + resultOf(token).at("mdStatus").text, "FAILURE0"s);
        press(token, "decline");
        QCOMPARE(resultOf(token).at("errorCode").text, "10005"s);
        QCOMPARE(press(token, "instalments-6").status, 400);
        QCOMPARE(press(token, "instalments-3").status, 307);
        restart();
        const JsonValue paid = resultOf(token);
        QCOMPARE(paid.at("installment").text + " " + paid.at("price").text + " " + paid.at("paidPrice").text,
                 "3 100.00000000 103.00000000"s);
        QCOMPARE(paid.at("cardUserKey").text, "known"s);
        QCOMPARE(paid.at("itemTransactions").items.size(), 2U);
        const std::string report
            = send({"GET", "/settlement/iyzico?from=" + since + "&to=" + rfc3339(wallClockUs())}).body;
        QVERIFY2(report.find(",61.80,") != std::string::npos && report.find(",41.20,") != std::string::npos,
                 report.c_str());
        QCOMPARE(iyzico("/v2/payment/refund", R"(,"paymentId":"1","price":"103.01")").at("status").text, "failure"s);
        QCOMPARE(iyzico("/v2/payment/refund", R"(,"paymentId":"1","price":"103.0")").at("status").text, "success"s);
    }

    void aHoldCanceledInThePanelShowsOnlyInTheReport()
    {
        iyzico("/payment/preauth", order() + R"(,"paymentCard":{"cardToken":"t","cardUserKey":"u"})");
        QCOMPARE(send({"POST", "/panel/cancel/op"}).status, 200);
        QCOMPARE(send({"POST", "/panel/cancel/op"}).status, 404);
        for (const char* path : {"/payment/cancel", "/payment/postauth"})
            QCOMPARE(iyzico(path, R"(,"paymentId":"1","paidPrice":"5.0")").at("errorCode").text, "5088"s);
        QCOMPARE(iyzico("/payment/detail", R"(,"paymentId":"1")").at("paymentStatus").text, "SUCCESS"s);
        const JsonValue report = iyzico("/v2/reporting/payment/details?paymentConversationId=op", "", "GET");
        const JsonValue& payment = report.at("payments").items.at(0);
        QCOMPARE(payment.at("paymentId").text + payment.at("cancels").items.at(0).at("refundStatus").text, "11"s);
    }
};

TEKIL_TEST(BankDialectsTest)

} // namespace

#include "bank_dialects_test.moc"
