// Metadata in requests: its limits, its canonical text and its part in the hash.
#include "core/payments/requests/metadata.h"
#include "core/payments/requests/outgoing_request.h"
#include "core/payments/requests/request.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::payments;
using namespace std::string_literals;

namespace {

// The hashes of a payment, a refund, a transfer and a withdrawal with this metadata; an error's text in place of each.
std::vector<std::string> hashesWith(const std::string& metadata)
{
    const std::string rest = R"("amount":1,"currency":"TRY")" + (metadata.empty() ? "" : ",\"metadata\":" + metadata)
                             + "}";
    const auto text = [](const auto& request, const auto& hash) {
        return request ? hex(hash(*request)) : request.error().detail;
    };
    const auto plain = [](const auto& request) { return canonicalHash(request); };
    const auto ofRefund = [](const RefundRequest& refund) {
        return canonicalHash(refund, "p", Money(1, Currency::fromCode("TRY").value()));
    };
    return {text(readPaymentRequest(R"({"invoiceId":1,)" + rest), plain), text(readRefundRequest("{" + rest), ofRefund),
            text(readTransferRequest(R"({"reference":"r","fromAccountId":1,"toAccountId":2,)" + rest), plain),
            text(readWithdrawalRequest(R"({"reference":"r",)" + rest), withdrawalHash)};
}

std::string repeated(std::string_view text, std::size_t times)
{
    std::string all;
    while (times-- > 0)
        all += text;
    return all;
}

std::string pairs(int count)
{
    JsonWriter json;
    for (int i = 0; i < count; ++i)
        json.member(std::to_string(i), "v");
    return json.take();
}

} // namespace

class MetadataTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void onlyItsPairsChangeTheHash()
    {
        const auto none = hashesWith(""), some = hashesWith(R"({"a":"1","b":"ş"})"),
                   other = hashesWith(R"({"a":"1","b":"s"})");
        QCOMPARE(hashesWith("null"), none);
        QCOMPARE(hashesWith("{}"), none);
        QCOMPARE(hashesWith(R"({ "b": "\u015f", "a": "1" })"), some);
        for (std::size_t kind = 0; kind < none.size(); ++kind)
            QVERIFY(some[kind] != none[kind] && some[kind] != other[kind]);
    }

    void itsTextIsCanonical()
    {
        QCOMPARE(readMetadata(parseJson(R"({"b":"x\u000ay", "B":"", "\u0061":"\/"})").value()).value(),
                 std::optional(R"({"B":"","a":"/","b":"x\ny"})"s));
    }

    void theLimitsCountCharacters()
    {
        for (const std::string& fits : {pairs(20), JsonWriter().member(repeated("ş", 40), repeated("😀", 500)).take()})
            for (const std::string& hash : hashesWith(fits))
                QVERIFY2(hash.find(':') == std::string::npos, hash.c_str());
        for (const auto& [metadata, member] : std::vector<std::pair<std::string, std::string>>{
                 {pairs(21), "metadata: "},
                 {"[]", "metadata: "},
                 {"\"a\"", "metadata: "},
                 {R"({"":"v"})", "metadata: "},
                 {R"({"a\n":"v"})", "metadata: "},
                 {JsonWriter().member(repeated("n", 41), "v").take(), "metadata: "},
                 {JsonWriter().member("a", repeated("v", 501)).take(), "metadata.a: "},
                 {R"({"a":1})", "metadata.a: "},
                 {R"({"a":null})", "metadata.a: "},
                 {R"({"a":{"b":"c"}})", "metadata.a: "},
                 {R"({"a":"\u0001"})", "metadata.a: "}})
            for (const std::string& error : hashesWith(metadata))
                QVERIFY2(error.starts_with(member), (metadata + error).c_str());
    }
};

TEKIL_TEST(MetadataTest)
#include "metadata_test.moc"
