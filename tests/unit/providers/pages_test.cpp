// Page options from the merchant's request to the provider's, and what the page's results prove.
#include "core/base/digest.h"
#include "core/payments/requests/request.h"
#include "core/providers/adapters.h"
#include "core/providers/answer_rules.h"
#include "core/providers/error_message.h"
#include "tests/support/test_main.h"

#include <QTest>

namespace {

using namespace tekil;
using namespace tekil::providers;
using namespace std::string_literals;

class PagesTest : public QObject {
    Q_OBJECT

    static constexpr const char* kId = "01a2d328-e8f7-7315-8516-67a8aee207b6";

    static Result<Subject> order(const std::string& options, const std::string& more = {})
    {
        auto request = payments::readPaymentRequest(
            R"({"invoiceId":7,"amount":"100.00","currency":"TRY","buyer":{"name":"Can","surname":"Test","identityNumber":"1",)"
            R"("email":"a@example.org","registrationAddress":"1 Test Street","city":"Ankara","country":"TR","ip":"192.0.2.1"},)"
            R"("checkout":{"returnUrl":"https:\/\/shop.example/",)"
            + options + "}" + more + "}");
        if (!request)
            return request.error();
        request->checkout->engineUrl = "https://pay.example";
        return Subject{.kind = request->kind,
                       .operationId = *Uuid::fromText(kId),
                       .amount = request->amount,
                       .reference = "token",
                       .invoiceId = "7",
                       .buyer = request->buyer,
                       .checkout = *request->checkout};
    }
    static std::string refusedMember(const char* kind, const Result<Subject>& subject)
    {
        const Result<void> checked = subject ? checkSubject(kind, *subject) : subject.error();
        return checked ? "" : checked.error().detail.substr(0, checked.error().detail.find(':'));
    }
    static bool sends(const char* kind, const Subject& subject, const char* part)
    {
        return findAdapter(kind)->flowOf(subject).request(subject, {})->body.find(part) != std::string::npos;
    }
    static ChargeOutcome resultOf(const Subject& form, const std::string& status, int fraud = 1,
                                  const std::string& price = "100", const std::string& paid = "100")
    {
        JsonWriter body;
        body.member("status", "success")
            .member("paymentStatus", status)
            .member("paymentId", "9")
            .member("currency", "TRY");
        body.member("basketId", kId)
            .raw("paidPrice", paid)
            .raw("price", price)
            .member("token", "token")
            .number("fraudStatus", fraud);
        body.member("signature",
                    hex(hmacSha256("key", status + ":9:TRY:" + kId + "::" + paid + ":" + price + ":token")));
        return classifyInquiry(*findAdapter("iyzico"), http::Answered{200, {}, body.take()}, form, "api:key").charge;
    }

private Q_SLOTS:
    void aWrongOptionIsNamed()
    {
        for (const auto& [kind, options, member] : std::vector<std::array<const char*, 3>>{
                 {"stripe", R"("items":[{"name":"a","price":"33.33","quantity":3}])", "items"},
                 {"stripe", R"("items":[{"name":"a","price":"9999999999999","quantity":999999}])", "items"},
                 {"stripe", R"("items":[])", "items"},
                 {"stripe", R"("items":[{"name":"a","price":110},{"name":"b","price":-10}])", "items[1].price"},
                 {"stripe", R"("items":[{"name":"a","price":100,"quantity":0}])", "items[0].quantity"},
                 {"stripe", R"("items":["a"])", "items[0].name"},
                 {"stripe", R"("productName":"a","items":[{"name":"a","price":100}])", "productName"},
                 {"stripe", R"("locale":"xx")", "locale"},
                 {"stripe", R"("email":"nobody")", "email"},
                 {"stripe", R"("expiresIn":1799)", "expiresIn"},
                 {"stripe", R"("cancelUrl":"http:\/\/shop.example/")", "cancelUrl"},
                 {"stripe", R"("customer":"4242424242424242")", "customer"},
                 {"iyzico", R"("locale":"de")", "locale"},
                 {"iyzico", R"("expiresIn":3600)", "expiresIn"},
                 {"iyzico", R"("instalments":[1,5])", "instalments"},
                 {"iyzico", R"("shippingAddress":{"address":"a"})", "shippingAddress.contactName"},
                 {"generic", R"("locale":"en")", "locale"}})
            QCOMPARE(refusedMember(kind, order(options)), "checkout."s + member);
        for (const char* more : {R"(,"capture":"manual")", R"(,"creditAccountId":5)"})
            QCOMPARE(refusedMember("iyzico", order(R"("instalments":[3])", more)), "checkout.instalments"s);
    }

    void theHashedTextOfOptionsIsStable()
    {
        const std::string text
            = R"({"locale":"tr","expiresIn":1800,"items":[{"id":"","name":"a","category":"","quantity":2,)"
              R"("priceMinor":5000,"physical":false}],"instalments":[1,3]})";
        const auto subject = order(
            R"("instalments":[3,1],"items":[{"quantity":2,"price":50,"name":"a"}],"expiresIn":1800,"locale":"tr")");
        QCOMPARE(subject->checkout.page.json().value_or(""), text);
        QCOMPARE(PageOptions::fromJson(text).json().value_or(""), text);
        QVERIFY(!order(R"("locale":null)")->checkout.page.json());
    }

    void stripeOffersOnlyMethodsThatCanBeHeldOrSaved()
    {
        Subject subject = *order(R"("locale":"de-AT")", R"(,"capture":"manual")");
        subject.checkout.paymentMethods = "sepa_debit,klarna,card";
        QVERIFY(sends("stripe", subject, "types[0]=klarna") && sends("stripe", subject, "locale=de"));
        subject.checkout.saveMethod = true;
        QVERIFY(sends("stripe", subject, "types[0]=card"));
        subject.checkout.paymentMethods = "ideal";
        QCOMPARE(refusedMember("stripe", subject), "checkout.saveMethod"s);
    }

    void aSurchargeNeedsOfferedInstalmentsAndTheRightPrice()
    {
        const Subject offered = *order(R"("instalments":[1,3])"), plain = *order(R"("instalments":[1])");
        const ChargeOutcome paid = resultOf(offered, "SUCCESS", 2, "100", "104.5");
        QVERIFY(paid.proof == Proof::Captured && paid.stage->surchargeMinor == 450);
        for (const ChargeOutcome& other :
             {resultOf(plain, "SUCCESS", 1, "100", "104"), resultOf(offered, "SUCCESS", 1, "101", "104"),
              resultOf(offered, "SUCCESS", 1, "100", "99")})
            QCOMPARE(other.code.value_or(""), "amount_mismatch"s);
    }

    void anExpiredFormEndsUnlessItsPaymentIsPending()
    {
        Subject form = *order(R"("locale":null)");
        QVERIFY(sends("iyzico", form, R"("locale":"tr")"));
        form.isOverdue = true;
        QVERIFY(resultOf(form, "BKM_POS_SELECTED").proof == Proof::Lapsed);
        QCOMPARE(resultOf(form, "SUCCESS", -1).stage->lastDeclineCode, "fraud_rejected"s);
        for (const auto& [status, reason] : {std::pair("INIT_BANK_TRANSFER", "bank_transfer"),
                                             {"PENDING_CREDIT", "credit_approval"},
                                             {"SUCCESS", "review"}})
            QCOMPARE(resultOf(form, status, 0).stage.value_or(StageDetails()).pendingReason, std::string(reason));
    }

    void aRefundOverSeveralItemsIsTheirSum()
    {
        Subject refund = *order(R"("locale":null)");
        refund.kind = OperationKind::Refund;
        const std::string item
            = R"({"refunds":[{"refundStatus":1,"currencyCode":"TRY","refundPrice":33.33333333,"refundConversationId":)"
              + quoteJson(kId) + "}]}";
        const std::string body = R"({"status":"success","payments":[{"itemTransactions":[)" + item + "," + item + ","
                                 + item + "]}]}";
        QVERIFY(classifyInquiry(*findAdapter("iyzico"), http::Answered{200, {}, body}, refund).charge.proof
                == Proof::Captured);
    }

    void outgoingMoneyNeverTakesANewKey()
    {
        for (const OperationKind kind : kOperationKinds) {
            Charge charge{.subject = *order(R"("locale":null)"), .body = {}, .sendBefore = {}};
            charge.subject.kind = kind;
            const http::Answered replay{500, {{"Idempotent-Replayed", "true"}}, "{}"};
            QCOMPARE(classify(*findAdapter("stripe"), replay, charge, {}).code == "replayed_error",
                     kind == OperationKind::Checkout || kind == OperationKind::Capture
                         || kind == OperationKind::Cancellation);
        }
    }

    void anErrorMessageLosesPersonalData()
    {
        const Subject subject = *order(R"("customer":"cus_1")");
        QCOMPARE(safeMessage("Cannot bill Can, 'cus_1' at 1 Test Street.\nb@example.org 05551234567 sk_test_x code 12",
                             subject),
                 "Cannot bill ***, '***' at ***. *** *** *** code 12"s);
        QCOMPARE(safeMessage("too " + std::string(20000, 'x'), subject), "too"s);
    }
};

TEKIL_TEST(PagesTest)

} // namespace

#include "pages_test.moc"
