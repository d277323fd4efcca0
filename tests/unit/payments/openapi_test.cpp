// The description of the merchant API says what the code does: the same routes, problems, limits and members.
#include "core/base/json.h"
#include "core/http/problem.h"
#include "core/payments/api/routes.h"
#include "core/payments/requests/request.h"
#include "openapi_json.h"
#include "tekil_version.h"
#include "tests/support/test_main.h"

#include <QTest>

#include <charconv>
#include <map>
#include <set>

using namespace tekil;

namespace {

// What a member of each name may be, as JSON without its quotes.
const std::map<std::string, std::string> kSamples{
    {"invoiceId", "\"A-1\""}, {"amount", "\"10.00\""},   {"currency", "\"TRY\""},
    {"accountId", "101"},     {"customerId", "\"c-1\""}, {"paymentType", "\"fee\""},
    {"description", "\"d\""}, {"provider", "\"bank\""},  {"metadata", R"({"a":"b"})"}};

std::string bodyOf(const std::map<std::string, std::string>& members)
{
    JsonWriter json;
    for (const auto& [name, value] : members)
        json.raw(name, value);
    return json.take();
}

} // namespace

class OpenApiTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { m_document = parseJson(resources::openapi).value(); }
    void itIsOfThisVersion();
    // Generators make a member with a default required.
    void itHasNoDefaults()
    {
        QCOMPARE(std::string_view(resources::openapi).find("\"default\":"), std::string_view::npos);
    }
    void itDescribesExactlyTheRouteTable();
    void everyProblemStandsInItAsTheTableHasIt();
    void itKnowsTheMembersOfAPayment();
    void itKnowsTheMembersOfARefund();
    void itKnowsTheLongestTexts();

private:
    const JsonValue& at(std::initializer_list<const char*> path) const
    {
        const JsonValue* value = &m_document;
        for (const char* name : path) {
            value = value->find(name);
            if (value == nullptr)
                qFatal("the description has no %s", name);
        }
        return *value;
    }
    const JsonValue& payment() const { return at({"components", "schemas", "PaymentRequest"}); }

    JsonValue m_document;
};

void OpenApiTest::itIsOfThisVersion()
{
    QCOMPARE(at({"openapi"}).text, std::string("3.1.0"));
    QCOMPARE(at({"info", "version"}).text, std::string(TEKIL_VERSION));
}

// A GET route also serves HEAD, so the description may list HEAD beside any GET.
void OpenApiTest::itDescribesExactlyTheRouteTable()
{
    const auto line = [](std::string_view method, std::string_view path, bool isPublic) {
        return QByteArray(std::string(method).c_str(), std::ssize(method)).toUpper().toStdString() + " "
               + std::string(path) + (isPublic ? " (public)" : "");
    };
    std::set<std::string> described, routed;
    for (const JsonMember& path : at({"paths"}).members)
        for (const JsonMember& operation : path.value.members) {
            if (operation.name == "parameters" || (operation.name == "head" && path.value.find("get") != nullptr))
                continue;
            const JsonValue* security = operation.value.find("security");
            described.insert(line(operation.name, path.name, security != nullptr && security->items.empty()));
        }
    for (const api::Route& route : api::routes())
        routed.insert(line(route.method, route.path, route.isPublic));
    for (const std::string& route : routed)
        QVERIFY2(described.contains(route), ("not in openapi.json: " + route).c_str());
    for (const std::string& operation : described)
        QVERIFY2(routed.contains(operation), ("not in the route table: " + operation).c_str());
}

void OpenApiTest::everyProblemStandsInItAsTheTableHasIt()
{
    std::set<std::string> described;
    for (const JsonMember& schema : at({"components", "schemas"}).members) {
        if (!schema.name.ends_with("Problem"))
            continue;
        const JsonValue& properties = *schema.value.find("properties");
        const auto value = [&properties](const char* name) { return properties.find(name)->find("const")->text; };
        described.insert(value("type") + " " + value("status") + " " + value("retry") + " " + value("title"));
    }
    std::set<std::string> known;
    for (const http::ProblemRow& row : http::problemTable())
        // Too little money is a payment's own end, told as such, and no problem.
        if (row.type != http::ProblemType::InsufficientFunds)
            known.insert("/problems/" + std::string(row.name) + " " + std::to_string(row.status) + " "
                         + std::string(nameOf(row.retry)) + " " + std::string(row.title));
    QVERIFY(described == known);
}

void OpenApiTest::itKnowsTheMembersOfAPayment()
{
    std::set<std::string> described, known;
    for (const JsonMember& member : payment().find("properties")->members)
        described.insert(member.name);
    for (const auto& [name, value] : kSamples)
        known.insert(name);
    auto byToken = kSamples;
    byToken.erase("accountId");
    byToken.insert({{"paymentMethod", R"({"token":"t"})"}, {"buyer", R"({"name":"A"})"}, {"creditAccountId", "102"}});
    for (const auto& [name, value] : byToken)
        known.insert(name);
    auto staged = byToken;
    staged.erase("paymentMethod");
    staged.insert({{"capture", "\"manual\""}, {"checkout", "{\"returnUrl\":\"https://shop.example\"}"}});
    for (const auto& [name, value] : staged)
        known.insert(name);
    QVERIFY(described == known);
    QVERIFY(payments::readPaymentRequest(bodyOf(staged)).ok());
    QVERIFY(payments::readPaymentRequest(bodyOf(byToken)).ok());
    QVERIFY(payments::readPaymentRequest(bodyOf(kSamples)).ok());
    std::set<std::string> required;
    for (const JsonValue& name : payment().find("required")->items)
        required.insert(name.text);
    for (const auto& [name, value] : kSamples) {
        auto without = kSamples;
        without.erase(name);
        QVERIFY2(payments::readPaymentRequest(bodyOf(without)).ok() == !required.contains(name), name.c_str());
    }
}

void OpenApiTest::itKnowsTheMembersOfARefund()
{
    for (const JsonMember& member : at({"components", "schemas", "RefundRequest", "properties"}).members) {
        const std::string value = member.name == "currency" ? "\"TRY\"" : member.name == "metadata" ? "{}" : "\"10\"";
        const std::map<std::string, std::string> members{{"amount", "1"}, {member.name, value}};
        QVERIFY2(payments::readRefundRequest(bodyOf(members)).ok(), member.name.c_str());
    }
    QCOMPARE(at({"components", "schemas", "RefundRequest", "properties"}).members.size(), std::size_t(4));
}

void OpenApiTest::itKnowsTheLongestTexts()
{
    int limits = 0;
    for (const JsonMember& member : payment().find("properties")->members) {
        const JsonValue* longest = member.name == "invoiceId"
                                       ? at({"components", "schemas", "InvoiceId", "oneOf"}).items[1].find("maxLength")
                                       : member.value.find("maxLength");
        if (longest == nullptr)
            continue;
        std::size_t length = 0;
        std::from_chars(longest->text.data(), longest->text.data() + longest->text.size(), length);
        for (const std::size_t tried : {length, length + 1}) {
            auto members = kSamples;
            members[member.name] = quoteJson(std::string(tried, 'x'));
            QVERIFY2(payments::readPaymentRequest(bodyOf(members)).ok() == (tried == length), member.name.c_str());
        }
        ++limits;
    }
    QCOMPARE(limits, 5);
}

TEKIL_TEST(OpenApiTest)
#include "openapi_test.moc"
