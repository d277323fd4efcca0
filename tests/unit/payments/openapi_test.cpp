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

std::set<std::string> textsOf(const JsonValue& array)
{
    std::set<std::string> texts;
    for (const JsonValue& item : array.items)
        texts.insert(item.text);
    return texts;
}

void forEachMember(const JsonValue& value, const std::string& path, const auto& visit)
{
    for (const JsonValue& item : value.items)
        forEachMember(item, path, visit);
    for (const JsonMember& member : value.members) {
        const std::string inside = path + "/" + member.name;
        visit(member, value, inside);
        forEachMember(member.value, inside, visit);
    }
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
    void noSchemaIsAChoiceOfTypes();
    void everyRequestMemberSurvivesAGeneratedClient();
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
    QCOMPARE(at({"info", "license", "identifier"}).text, std::string("MIT"));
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
    const JsonValue& problem = at({"components", "schemas", "Problem"});
    std::string table;
    std::set<std::string> types, advice;
    for (const http::ProblemRow& row : http::problemTable()) {
        if (row.type == http::ProblemType::InsufficientFunds) // the response is the Failed payment instead
            continue;
        const std::string type = "/problems/" + std::string(row.name), retry(nameOf(row.retry));
        table.append("\n| ").append(type).append(" | ").append(std::to_string(row.status)).append(" | ").append(retry);
        table.append(" | ").append(row.title).append(" |");
        types.insert(type);
        advice.insert(retry);
    }
    const std::string& text = problem.at("description").text;
    QCOMPARE(text.substr(text.find("\n| /problems/")), table);
    QVERIFY(textsOf(problem.at("properties").at("type").at("x-extensible-enum")) == types);
    QVERIFY(textsOf(problem.at("properties").at("retry").at("x-extensible-enum")) == advice);
}

// Generators for C# and Java turn a choice of types into an empty class, or into the wrong type.
void OpenApiTest::noSchemaIsAChoiceOfTypes()
{
    std::string faults;
    forEachMember(
        m_document, "", [&faults](const JsonMember& member, const JsonValue& parent, const std::string& path) {
            const bool isChoice = member.name == "oneOf" || member.name == "anyOf" || member.name == "allOf";
            std::set<std::string> types = member.name == "type" ? textsOf(member.value) : std::set<std::string>();
            types.erase("null");
            const bool isUntyped = (member.name == "enum" || member.name == "const") && parent.find("type") == nullptr;
            if (isChoice || types.size() > 1 || isUntyped)
                faults.append(path).append("\n");
        });
    QCOMPARE(faults, std::string());
}

// A generated client rounds a number, and sends 0 or false for an unset member that cannot be null.
void OpenApiTest::everyRequestMemberSurvivesAGeneratedClient()
{
    int amounts = 0;
    for (const auto& [name, schema] : at({"components", "schemas"}).members) {
        if (!schema.at("additionalProperties").isBool()) // only requests are closed
            continue;
        for (const auto& [member, property] : schema.at("properties").members) {
            const std::string where = std::string(name).append(".").append(member), type = property.at("type").text;
            if (member == "amount" || member == "price" || member == "invoiceId") {
                QVERIFY2(type == "string", where.c_str());
                ++amounts;
            }
            const bool hasZeroValue = type == "integer" || type == "boolean"
                                      || (type == "string" && property.find("enum") != nullptr);
            QVERIFY2(type != "number", where.c_str());
            QVERIFY2(!hasZeroValue || textsOf(schema.at("required")).contains(member), where.c_str());
        }
    }
    QCOMPARE(amounts, 7);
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
        const JsonValue* longest = member.value.find("maxLength");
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
