// The description that GET /openapi.json gives, held against what the engine really answers: the status stands under
// that path and method, the media type, headers and body are the described ones, and nothing else comes.
#include "core/base/json.h"
#include "tests/support/engine_lab.h"
#include "tests/support/test_main.h"
#include "tests/support/webhook_receiver.h"

#include <QRegularExpression>
#include <QTest>

#include <algorithm>
#include <array>
#include <map>
#include <memory>
#include <set>

using namespace tekil;
using namespace tekil::test;

namespace {

using Complaints = std::vector<std::string>;
using States = std::set<std::string>;

// The statuses, or problem types, with which a member has a value.
struct MemberRule {
    std::string_view schema;
    std::string_view member;
    States may;
    States must = {};
    bool explainsRefusal = false; // also on the unchanged payment of a refused capture or cancellation

    bool allows(const JsonValue& object, const std::string& state, bool isRefusal) const
    {
        if (object.at(member).isNull())
            return !must.contains(state);
        return may.contains(state) || must.contains(state) || (explainsRefusal && isRefusal);
    }
};

const States kUnchanged{"AwaitingCustomer", "Authorized", "Completed", "Unknown"};
const std::string kDuplicate = "/problems/duplicate-operation";
const std::vector<MemberRule> kMemberRules{
    {"Payment", "completedAt", {}, {"Completed", "Failed", "Canceled"}},
    {"Payment", "refundedAmount", {"Completed"}},
    {"Payment", "chargedAmount", {"Completed"}},
    {"Payment", "paymentMethod", {"Completed"}},
    {"Payment", "fee", {"Completed"}},
    {"Payment", "feeCurrency", {"Completed"}},
    {"Payment", "instalments", {"Completed"}},
    {"Payment", "surcharge", {"Completed"}},
    {"Payment", "authorizedUntil", {"Processing", "Unknown", "Completed", "Canceled"}, {"Authorized"}},
    {"Payment", "correction", {"Completed", "Failed", "Canceled"}},
    {"Payment", "declineCode", {"Failed"}, {}, true},
    {"Payment", "failureCode", {"Failed"}, {}, true},
    {"Payment", "authorizationCode", {"Authorized", "Completed"}},
    {"Payment", "providerError", {"Failed"}, {}, true},
    {"Payment", "retry", {"Failed"}, {}, true},
    {"Payment", "lastDeclineCode", {"Processing", "Unknown", "AwaitingCustomer", "Failed", "Canceled"}, {}, true},
    {"Payment", "redirectUrl", {"Processing", "Unknown", "AwaitingCustomer"}, {}, true},
    {"Payment", "expiresAt", {"Processing", "Unknown", "AwaitingCustomer"}, {}, true},
    {"Payment", "pendingReason", {"Processing", "Unknown"}},
    {"Payment", "cancellationReason", {}, {"Canceled"}},
    {"Refund", "completedAt", {}, {"Completed", "Failed"}},
    {"Refund", "correction", {"Completed", "Failed"}},
    {"Refund", "reversedAt", {"Completed"}},
    {"Refund", "declineCode", {"Failed"}},
    {"Refund", "failureCode", {"Failed"}},
    {"Refund", "providerError", {"Failed"}},
    {"Refund", "retry", {"Failed"}},
    {"Refund", "pendingReason", {"Processing", "Unknown"}},
    {"Problem", "operationId", {}, {kDuplicate}},
    {"Problem", "location", {}, {kDuplicate, "/problems/key-expired"}},
    {"Problem", "existingAmount", {kDuplicate}},
    {"Problem", "existingCurrency", {kDuplicate}},
    {"Problem", "amountDiffers", {kDuplicate}}};

const std::map<std::string, States> kEventStatuses{
    {"payment.completed", {"Completed"}},   {"payment.failed", {"Failed"}},
    {"payment.authorized", {"Authorized"}}, {"payment.canceled", {"Canceled"}},
    {"payment.capture_failed", kUnchanged}, {"payment.cancellation_failed", kUnchanged}};

std::string capitalized(const std::string& word)
{
    return QByteArray::fromStdString(word.substr(0, 1)).toUpper().toStdString() + word.substr(1);
}

// Checks values by the part of JSON Schema that the description uses. A keyword that it does not know is a complaint:
// nothing of the description goes unread.
class Walker {
public:
    explicit Walker(const JsonValue& document) : m_document(document) {}

    // What a "$ref" points to, or the value itself.
    const JsonValue* resolve(const JsonValue* value) const
    {
        const JsonValue* const reference = value->find("$ref");
        if (reference == nullptr)
            return value;
        const JsonValue* found = &m_document;
        std::string_view rest = std::string_view(reference->text).substr(2);
        while (found != nullptr && !rest.empty()) {
            const std::size_t end = std::min(rest.find('/'), rest.size());
            found = found->find(rest.substr(0, end));
            rest.remove_prefix(std::min(end + 1, rest.size()));
        }
        if (found == nullptr)
            qFatal("nothing stands at %s", reference->text.c_str());
        return resolve(found);
    }

    // isRefusal: the value reports a refused capture or cancellation.
    Complaints check(const JsonValue& value, const JsonValue& reference, const std::string& where,
                     bool isRefusal = false) const
    {
        isRefusal = isRefusal || value.at("type").text.ends_with("_failed");
        const JsonValue& schema = *resolve(&reference);
        Complaints out = checkDependentMembers(value, reference.at("$ref").text, where, isRefusal);
        for (const JsonMember& rule : schema.members)
            if (const std::string fault = breach(value, schema, rule); !fault.empty())
                out.emplace_back(where).append(": ").append(fault);
        if (const JsonValue* const items = schema.find("items"))
            for (const JsonValue& item : value.items)
                std::ranges::move(check(item, *items, where + "[]"), std::back_inserter(out));
        const JsonValue& others = schema.at("additionalProperties");
        for (const JsonMember& member : value.members) {
            const JsonValue* const property = others.isObject() ? &others : schema.at("properties").find(member.name);
            std::string inside = where;
            inside.append(".").append(member.name);
            if (property != nullptr)
                for (std::string& complaint : check(member.value, *property, inside, isRefusal))
                    out.push_back(std::move(complaint));
            else if (schema.find("properties") != nullptr) // also in an open schema
                out.push_back(inside.append(" is not described"));
        }
        return out;
    }

private:
    // The rules that a flat schema states only in its descriptions.
    Complaints checkDependentMembers(const JsonValue& value, std::string_view reference, const std::string& where,
                                     bool isRefusal) const
    {
        const std::string_view name = reference.substr(reference.rfind('/') + 1);
        const auto checkAs = [&](const JsonValue& part, const std::string& schema) {
            return check(part, parseJson(R"({"$ref":"#/components/schemas/)" + schema + "\"}").value(), where);
        };
        if (name == "Event") {
            const std::string& type = value.at("type").text;
            const std::string family = type.substr(0, type.find('.'));
            return checkAs(value, (family == "webhook" ? "Test" : capitalized(family)) + "Event");
        }
        if (name == "Operation") {
            const std::string& kind = value.at("kind").text;
            if (kind == "account" && value.at("data").isNull())
                return {};
            return checkAs(value.at("data"),
                           kind == "capture" || kind == "cancellation" ? "Payment" : capitalized(kind));
        }
        Complaints out;
        if (name == "PaymentEvent") {
            const auto statuses = kEventStatuses.find(value.at("type").text);
            if (statuses != kEventStatuses.end() && !statuses->second.contains(value.at("data").at("status").text))
                out.push_back(where + ": the payment's status does not fit " + statuses->first);
        }
        const std::string& state = value.at(name == "Problem" ? "type" : "status").text;
        for (const MemberRule& rule : kMemberRules)
            if (rule.schema == name && !rule.allows(value, state, isRefusal))
                out.push_back(
                    std::string(where).append(": ").append(rule.member).append(" does not fit ").append(state));
        return out;
    }

    static bool isOfType(const JsonValue& value, std::string_view type)
    {
        switch (value.kind) {
        case JsonValue::Kind::Null: return type == "null";
        case JsonValue::Kind::Bool: return type == "boolean";
        case JsonValue::Kind::Number:
            return type == "number" || (type == "integer" && value.text.find_first_of(".eE") == std::string::npos);
        case JsonValue::Kind::String: return type == "string";
        case JsonValue::Kind::Array: return type == "array";
        case JsonValue::Kind::Object: return type == "object";
        }
        return false;
    }
    static bool isSame(const JsonValue& a, const JsonValue& b) { return a.kind == b.kind && a.text == b.text; }

    // What is wrong with `value` by one keyword of its schema; "" where nothing is.
    std::string breach(const JsonValue& value, const JsonValue& schema, const JsonMember& rule) const
    {
        const JsonValue& wanted = rule.value;
        if (rule.name == "type" || rule.name == "x-types") {
            const bool fits = wanted.isString()
                                  ? isOfType(value, wanted.text)
                                  : std::any_of(wanted.items.begin(), wanted.items.end(),
                                                [&](const JsonValue& type) { return isOfType(value, type.text); });
            return fits ? "" : "is of another type";
        }
        if (rule.name == "const")
            return isSame(value, wanted) ? "" : "is not " + wanted.text + " but " + value.text;
        if (rule.name == "enum" || rule.name == "x-extensible-enum")
            return std::any_of(wanted.items.begin(), wanted.items.end(),
                               [&](const JsonValue& one) { return isSame(value, one); })
                       ? ""
                       : value.text + " is none of the described values";
        if (rule.name == "required") {
            for (const JsonValue& name : wanted.items)
                if (value.find(name.text) == nullptr)
                    return "has no " + name.text;
            return "";
        }
        if (rule.name == "pattern")
            return QRegularExpression(QString::fromStdString(wanted.text))
                           .match(QString::fromStdString(value.text))
                           .hasMatch()
                       ? ""
                       : value.text + " does not match " + wanted.text;
        if (rule.name == "format")
            return value.isNull() || isOfFormat(value.text, wanted.text) ? "" : value.text + " is no " + wanted.text;
        if (rule.name == "minLength")
            return value.text.size() >= std::stoul(wanted.text) ? "" : "is too short";
        if (rule.name == "maxLength")
            return value.text.size() <= std::stoul(wanted.text) ? "" : "is too long";
        if (rule.name == "minimum")
            return std::stoll(value.text) >= std::stoll(wanted.text) ? "" : value.text + " is too small";
        if (rule.name == "additionalProperties")
            return wanted.boolean ? "additionalProperties is true" : "";
        if (rule.name == "maxProperties")
            return value.members.size() <= std::stoul(wanted.text) ? "" : "has too many members";
        if (rule.name == "properties")
            return schema.find("additionalProperties") != nullptr && wanted.find("createdAt") != nullptr
                       ? "its schema is closed"
                       : "";
        return rule.name == "description" || rule.name == "items" ? ""
                                                                  : "its schema has an unknown keyword " + rule.name;
    }

    static bool isOfFormat(const std::string& text, const std::string& format)
    {
        const char* const pattern = format == "uuid"        ? "^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$"
                                    : format == "int64"     ? R"(^\d{1,18}$)"
                                    : format == "date"      ? R"(^\d{4}-\d{2}-\d{2}$)"
                                    : format == "date-time" ? R"(^\d{4}-\d{2}-\d{2}T\d{2}:\d{2}:\d{2}\.\d+Z$)"
                                                            : "a^"; // another format fits nothing
        return QRegularExpression(QString::fromLatin1(pattern)).match(QString::fromStdString(text)).hasMatch();
    }

    const JsonValue& m_document;
};

// One request that was made and what came back.
struct Exchange {
    std::string name;
    std::string method;
    std::string path; // as the description writes it
    int status = 0;   // the expected one
    Reply reply;
};

constexpr std::array kDescribedHeaders{"Location", "Idempotent-Replayed", "Retry-After", "WWW-Authenticate", "Link",
                                       "Allow"};

} // namespace

class OpenApiTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void cleanupTestCase()
    {
        const std::string status = "select status from tekil.payment where operation_id = '" + m_waiting + "'";
        QVERIFY(m_lab->becomes(status, "Completed"));
        QCOMPARE(m_lab->judge(), std::string());
        m_lab.reset();
    }

    void itIsServedToAnybody();
    void anAnswerIsAsDescribed_data();
    void anAnswerIsAsDescribed();
    void everyDescribedProblemWasMet();
    void theWalkerSeesWhatIsNotDescribed();

private:
    void note(const char* name, const char* method, const char* path, int status, Reply reply)
    {
        m_exchanges.push_back({name, method, path, status, std::move(reply)});
    }
    Texts as(const std::string& apiKey, const std::string& key) const
    {
        return {"Authorization: Bearer " + apiKey, "Content-Type: application/json", "Idempotency-Key: " + key};
    }
    Reply head(const std::string& target) const;
    void pay();
    void payInStages();
    void moveMoney();
    void payInVain();
    void askBadly();
    void ask();
    void readEvents();
    Complaints complaintsOf(const Exchange& exchange) const;

    std::unique_ptr<EngineLab> m_lab;
    JsonValue m_document;
    std::vector<Exchange> m_exchanges;
    std::string m_paid;    // operation ids
    std::string m_failed;
    std::string m_waiting;
};

void OpenApiTest::initTestCase()
{
    m_lab = std::make_unique<EngineLab>(
        LabOptions{.providerArguments = {"--timeout", kLongTimeout, "--features", "authorize,checkout,withdraw"}});
    m_document = parseJson(m_lab->send("GET", "/openapi.json", {}).body).value();
    m_lab->admin({"merchant", "set", "--name", "shop", "--events", "on"}, "name");
    const BankHold hold(*m_lab, R"({"rules":[{"when":{"amount":"41.00"},"do":"decline"},
                                             {"when":{"amount":"31.00"},"do":"capture","hold":"after"},
                                             {"when":{"amount":"32.00"},"do":"pending"}]})");
    pay();
    payInStages();
    moveMoney();
    payInVain();
    askBadly();
    readEvents();
    ask();
}

// HEAD has the length of a body that does not come.
Reply OpenApiTest::head(const std::string& target) const
{
    RawClient client(m_lab->engine().port());
    client.send("HEAD " + target + " HTTP/1.1\r\nHost: shop.example\r\nConnection: close\r\nAuthorization: Bearer "
                + m_lab->apiKey() + "\r\n\r\n");
    const std::string message = client.untilClosed(std::chrono::seconds(10));
    return {statusOf(message), bodyOf(message), message.substr(0, message.find("\r\n\r\n"))};
}

void OpenApiTest::pay()
{
    const auto post = [this](const char* name, int status, const std::string& body, const std::string& key,
                             const Texts& more = {}) {
        note(name, "post", "/payments", status, m_lab->post(body, key, more));
        return m_exchanges.back().reply;
    };
    const std::string key = freshKey();
    const std::string body = payment("10.00", "TRY", R"("description":"d","metadata":{"order":"A-7"})");
    const Reply paid = post("paid", 201, body, key);
    m_paid = paid.member("operationId");
    post("paid, replayed", 201, body, key);
    post("another payload", 422, payment("11.00"), key);
    post("another key for the invoice", 409, body, freshKey());
    post("invoice as a number", 201, R"({"invoiceId":7,"amount":"1.00","currency":"TRY"})", freshKey());
    post("invoice as a text", 201, R"({"invoiceId":"A-7","amount":1.00,"currency":"TRY"})", freshKey());

    const std::string declinedKey = freshKey();
    const std::string declined = payment("41.00");
    m_failed = post("declined", 402, declined, declinedKey).member("operationId");
    post("declined, replayed", 402, declined, declinedKey);
    const std::string poor = m_lab->openAccount("TRY", "0.50");
    post("too little", 402, payment("1.00", "TRY", ",\"accountId\":" + poor), freshKey());

    const std::string slowKey = freshKey();
    const std::string slow = payment("31.00");
    m_waiting = post("not waited for", 202, slow, slowKey, {"Prefer: respond-async"}).member("operationId");
    post("still in flight", 409, slow, slowKey);
    const std::string unknownKey = freshKey();
    const std::string unknown = payment("32.00");
    const Reply pending = post("pending at the provider", 202, unknown, unknownKey);
    QCOMPARE(pending.member("status"), std::string("Unknown"));
    post("unknown, in flight", 409, unknown, unknownKey);
    m_lab->sql("update tekil.idempotency_record set expires_at = created_at where operation_id = '" + m_paid + "'");
    post("expired", 409, body, key);
}

void OpenApiTest::payInStages()
{
    const auto post = [this](const char* name, int status, const std::string& body, const std::string& key) {
        note(name, "post", "/payments", status, m_lab->post(body, key));
        return m_exchanges.back().reply.member("operationId");
    };
    const auto step = [this](const char* name, int status, const std::string& id, const std::string& path,
                             const char* body) {
        note(name, "post", ("/payments/{operationId}" + path).c_str(), status,
             m_lab->send("POST", "/payments/" + id + path, as(m_lab->apiKey(), freshKey()), body));
    };
    const std::string manual = R"("capture":"manual","metadata":{"order":"A-8"})";
    const std::string held = post("authorized", 201, payment("50.00", "TRY", manual), freshKey());
    note("authorized, by id", "get", "/payments/{operationId}", 200, m_lab->get("/payments/" + held));
    step("capture, too much", 409, held, "/capture", R"({"amount":51})");
    step("capture, declined", 402, held, "/capture", R"({"amount":41})");
    step("captured", 201, held, "/capture", R"({"amount":40})");
    step("cancel, too late", 409, held, "/cancel", "{}");
    step("cancel, with an amount", 400, held, "/cancel", R"({"amount":1})");
    const std::string key = freshKey(),
                      checkout = payment("50.00", "TRY", "\"checkout\":{\"returnUrl\":\"https://shop.example\"}");
    const std::string page = post("checkout", 202, checkout, key);
    post("checkout, repeated", 202, checkout, key);
    step("canceled", 201, page, "/cancel", "");
    post("checkout, canceled", 402, checkout, key);
}

void OpenApiTest::moveMoney()
{
    const auto post = [this](const char* name, int status, const char* path, const std::string& key,
                             const std::string& members) {
        note(name, "post", path, status,
             m_lab->send("POST", path, as(m_lab->apiKey(), key),
                         R"({"metadata":{"a":"b"},"currency":"TRY",)" + members + "}"));
        return m_exchanges.back().reply.header("Location");
    };
    const std::string accounts = "\"fromAccountId\":" + m_lab->openAccount("TRY", "5.00") + ",\"toAccountId\":";
    const std::string transfer = accounts + m_lab->account() + R"(,"description":"d","amount":3,"reference":)";
    const std::string moved = post("transfer", 201, "/transfers", "t1", transfer + "\"T\"");
    post("transfer, its reference again", 409, "/transfers", "t2", transfer + "\"T\"");
    post("transfer, too little", 402, "/transfers", "t2", transfer + "\"U\"");
    post("transfer, a foreign account", 404, "/transfers", "t3", accounts + R"(999999,"amount":1,"reference":"V")");
    note("transfer, by id", "get", "/transfers/{transferId}", 200, m_lab->get(moved));
    note("transfer, unknown", "get", "/transfers/{transferId}", 404, m_lab->get("/transfers/" + m_paid));

    const auto withdraw = [&](const char* name, int status, const std::string& key, const std::string& amount) {
        return post(name, status, "/withdrawals", key,
                    R"("destination":{"token":"ba_1"},"accountId":)" + m_lab->account() + ",\"amount\":" + amount
                        + R"(,"reference":")" + amount + "\"");
    };
    withdraw("withdrawal, off", 403, "w1", "1");
    m_lab->admin({"merchant", "withdrawals", "--name", "shop", "--on", "--approve-above", "100"}, "merchantId");
    const std::string paid = withdraw("withdrawal", 201, "w1", "1");
    withdraw("withdrawal, its reference again", 409, "w2", "1");
    withdraw("withdrawal, declined", 402, "w2", "41");
    withdraw("withdrawal, pending", 202, "w3", "32");
    withdraw("withdrawal, in flight", 409, "w3", "32");
    withdraw("withdrawal, awaiting approval", 202, "w4", "101");
    withdraw("withdrawal, still awaiting approval", 202, "w4", "101");
    post("withdrawal, no destination", 400, "/withdrawals", "w5", R"("amount":1,"reference":"X")");
    note("withdrawal, by id", "get", "/withdrawals/{withdrawalId}", 200, m_lab->get(paid));
    note("entries", "get", "/accounts/{accountId}/entries", 200,
         m_lab->get("/accounts/" + m_lab->account() + "/entries"));
    note("period report", "get", "/reports/period", 200, m_lab->get("/reports/period?from=2026-03-01&to=2026-03-31"));
    note("period report, no period", "get", "/reports/period", 400, m_lab->get("/reports/period"));
    const std::string other = m_lab->addMerchant("other", m_lab->account());
    note("withdrawal, another merchant's", "get", "/withdrawals/{withdrawalId}", 404,
         m_lab->send("GET", paid, {"Authorization: Bearer " + other}));
    note("transfer, another merchant's", "get", "/transfers/{transferId}", 404,
         m_lab->send("GET", moved, {"Authorization: Bearer " + other}));
}

void OpenApiTest::payInVain()
{
    const std::string key = freshKey();
    const auto post = [this](const char* name, int status, const std::string& body, const Texts& headers) {
        note(name, "post", "/payments", status, m_lab->send("POST", "/payments", headers, body));
    };
    const Texts mine = as(m_lab->apiKey(), key);
    const std::string body = payment("1.00");
    post("no key", 400, body, {mine[0], mine[1]});
    post("two keys", 400, body, {mine[0], mine[1], mine[2], mine[2]});
    post("no JSON", 400, "{", mine);
    post("unknown member", 400, payment("1.00", "TRY", R"(,"colour":"red")"), mine);
    post("unknown provider", 400, payment("1.00", "TRY", R"(,"provider":"nobody")"), mine);
    post("an amount of nothing", 400, payment("0"), mine);
    post("no such currency", 400, payment("1.00", "zzz"), mine);
    post("another currency than the account's", 400, payment("1.00", "EUR"), mine);
    post("nobody", 401, body, {mine[1], mine[2]});
    post("a stranger", 403, body, as("tk_wrong", key));
    post("a foreign account", 404, payment("1.00", "TRY", R"(,"accountId":999999999)"), mine);
    post("too long a body", 413, std::string(65 * 1024, ' '), mine);
    post("a form", 415, body, {mine[0], "Content-Type: application/x-www-form-urlencoded", mine[2]});
    post("too long a header", 431, body, {mine[0], mine[1], mine[2], "X-Long: " + std::string(17 * 1024, 'x')});
    const std::string hasty = m_lab->addMerchant("hasty", m_lab->account(), {"--rate", "1"});
    Reply limited;
    for (int i = 0; i < 20 && limited.status != 429; ++i)
        limited = m_lab->send("POST", "/payments", as(hasty, key), "{}");
    note("too many", "post", "/payments", 429, limited);
}

void OpenApiTest::askBadly()
{
    const auto get = [this](const char* name, int status, const char* path, const char* target, const Texts& headers) {
        note(name, "get", path, status, m_lab->send("GET", target, headers));
    };
    const Texts mine{"Authorization: Bearer " + m_lab->apiKey()};
    get("by an unknown filter", 400, "/payments", "/payments?colour=red", mine);
    get("by an empty key", 400, "/payments", "/payments?idempotencyKey=", mine);
    get("by an unused key", 404, "/payments", "/payments?idempotencyKey=never", mine);
    get("by a key, as nobody", 401, "/payments", "/payments?idempotencyKey=never", {});
    get("by a key, as a stranger", 403, "/payments", "/payments?idempotencyKey=never", {"Authorization: Bearer x"});
    const char* const byId = "/payments/{operationId}";
    get("by an unknown id", 404, byId, "/payments/00000000-0000-7000-8000-000000000000", mine);
    get("by what is no id", 404, byId, "/payments/1", mine);
    get("by a broken id", 400, byId, "/payments/%zz", mine);
    get("by an id, as nobody", 401, byId, "/payments/1", {});
    get("by an id, as a stranger", 403, byId, "/payments/1", {"Authorization: Bearer x"});
    note("description, broken", "get", "/openapi.json", 431,
         m_lab->send("GET", "/openapi.json", {"X-Long: " + std::string(17 * 1024, 'x')}));
}

void OpenApiTest::readEvents()
{
    QVERIFY(m_lab->becomes("select count(*) from tekil.outbox_message", "0"));
    const Texts mine{"Authorization: Bearer " + m_lab->apiKey()};
    const WebhookReceiver receiver;
    note("test event, no endpoint", "post", "/events/test", 404, m_lab->send("POST", "/events/test", mine));
    m_lab->admin({"merchant", "webhook", "--name", "shop", "--url", receiver.url(), "--allow-private"}, "secret");
    note("test event", "post", "/events/test", 202, m_lab->send("POST", "/events/test", mine));
    const std::string path = "/events/" + m_exchanges.back().reply.member("id");
    note("event", "get", "/events/{eventId}", 200, m_lab->get(path));
    note("event, resent", "post", "/events/{eventId}/resend", 202, m_lab->send("POST", path + "/resend", mine));
    m_lab->admin({"merchant", "webhook", "--name", "shop", "--off"}, "discarded");
    const std::string cursor = m_lab->get("/events?limit=1").member("nextCursor");
    m_lab->owner(
        "insert into tekil.event_purge select merchant_id, max(position) from tekil.merchant_event group by 1");
    note("events, expired", "get", "/events", 410, m_lab->get("/events?cursor=" + cursor));
    m_lab->owner("delete from tekil.event_purge");
}

void OpenApiTest::ask()
{
    const char* const byId = "/payments/{operationId}";
    const std::string key = m_lab->sql("select idempotency_key from tekil.idempotency_record where operation_id = '"
                                       + m_failed + "'");
    note("paid, by id", "get", byId, 200, m_lab->get("/payments/" + m_paid));
    note("failed, by id", "get", byId, 200, m_lab->get("/payments/" + m_failed));
    note("waiting, by id", "get", byId, 200, m_lab->get("/payments/" + m_waiting));
    note("failed, by key", "get", byId, 200, m_lab->get("/payments?idempotencyKey=" + key));
    note("paid, by id, head", "head", byId, 200, head("/payments/" + m_paid));
    note("nothing, head", "head", byId, 404, head("/payments/1"));
    note("failed, by key, head", "head", "/payments", 200, head("/payments?idempotencyKey=" + key));
    for (const std::string& used : Texts{key, "t1", "w1", "never"})
        note(("operation " + used.substr(0, 5)).c_str(), "get", "/operations", 200,
             m_lab->get("/operations?idempotencyKey=" + used));
    note("a key of another kind", "get", "/refunds", 409, m_lab->get("/refunds?idempotencyKey=t1"));
    note("list, head", "head", "/payments", 200, head("/payments"));
    note("bad filter, head", "head", "/payments", 400, head("/payments?status=Paid"));
    for (const char* list :
         {"/payments", "/refunds", "/transfers", "/withdrawals", "/disputes", "/balances", "/accounts", "/events"}) {
        note(list, "get", list, 200, m_lab->get(list));
        note((list + std::string(", bad cursor")).c_str(), "get", list, 400,
             m_lab->get(list + std::string("?cursor=1")));
    }
    note("description", "get", "/openapi.json", 200, m_lab->send("GET", "/openapi.json", {}));
    note("description, head", "head", "/openapi.json", 200, head("/openapi.json"));
}

Complaints OpenApiTest::complaintsOf(const Exchange& exchange) const
{
    const Walker walker(m_document);
    const Reply& reply = exchange.reply;
    const JsonValue* const path = m_document.find("paths")->find(exchange.path);
    const JsonValue* const method = path != nullptr ? path->find(exchange.method) : nullptr;
    const JsonValue* const found = method != nullptr ? method->find("responses")->find(std::to_string(reply.status))
                                                     : nullptr;
    if (found == nullptr)
        return {"the status " + std::to_string(reply.status) + " is not described"};
    const JsonValue& described = *walker.resolve(found);
    Complaints out;
    const JsonValue* const headers = described.find("headers");
    for (const char* name : kDescribedHeaders) {
        const std::string text = reply.header(name);
        const JsonValue* const header = headers != nullptr ? headers->find(name) : nullptr;
        if (header == nullptr && !text.empty())
            out.push_back("the header " + std::string(name) + " is not described");
        if (header == nullptr)
            continue;
        const JsonValue* const required = header->find("required");
        if (text.empty() && required != nullptr && required->boolean)
            out.push_back("the header " + std::string(name) + " is missing");
        if (text.empty())
            continue;
        const JsonValue& schema = *header->find("schema");
        const JsonValue* const type = walker.resolve(&schema)->find("type");
        JsonValue value;
        value.kind = type != nullptr && type->text == "integer" ? JsonValue::Kind::Number : JsonValue::Kind::String;
        value.text = text;
        for (const std::string& complaint : walker.check(value, schema, name))
            out.push_back(complaint);
    }
    const JsonValue* const content = described.find("content");
    if (content == nullptr) {
        if (!reply.body.empty())
            out.emplace_back("a body came that is not described");
        return out;
    }
    const JsonValue* const media = content->find(reply.header("Content-Type"));
    if (media == nullptr) {
        out.push_back("the media type " + reply.header("Content-Type") + " is not described");
        return out;
    }
    const auto body = parseJson(reply.body);
    if (!body)
        return {"the body is no JSON"};
    const bool isRefusal = reply.status == 402
                           && (exchange.path.ends_with("/capture") || exchange.path.ends_with("/cancel"));
    for (const std::string& complaint : walker.check(*body, *media->find("schema"), "body", isRefusal))
        out.push_back(complaint);
    // A response's description names its problem types, and that of a write names its object's statuses.
    const std::string state = reply.problem().empty() ? body->at("status").text : reply.problem();
    const bool isNamed = described.at("description").text.find("`" + state + "`") != std::string::npos;
    if (!isNamed && !state.empty() && (exchange.method == "post" || !reply.problem().empty()))
        out.push_back("the response's description does not name " + state);
    return out;
}

void OpenApiTest::itIsServedToAnybody()
{
    const Reply reply = m_lab->send("GET", "/openapi.json", {"Authorization: Bearer nobody"});
    QCOMPARE(reply.status, 200);
    QCOMPARE(reply.header("Content-Type"), std::string("application/json"));
    const Reply bare = head("/openapi.json");
    QCOMPARE(bare.status, 200);
    QCOMPARE(bare.header("Content-Length"), std::to_string(reply.body.size()));
    QVERIFY(bare.body.empty());
    const Reply posted = m_lab->send("POST", "/openapi.json", {});
    QCOMPARE(posted.status, 405);
    QCOMPARE(posted.header("Allow"), std::string("GET, HEAD"));
}

void OpenApiTest::anAnswerIsAsDescribed_data()
{
    QTest::addColumn<std::size_t>("index");
    for (std::size_t i = 0; i < m_exchanges.size(); ++i)
        QTest::addRow("%s", m_exchanges[i].name.c_str()) << i;
}

void OpenApiTest::anAnswerIsAsDescribed()
{
    QFETCH(std::size_t, index);
    const Exchange& exchange = m_exchanges[index];
    QVERIFY2(exchange.reply.status == exchange.status, (exchange.reply.head + exchange.reply.body).c_str());
    std::string complaints;
    for (const std::string& complaint : complaintsOf(exchange))
        complaints += complaint + "\n";
    QVERIFY2(complaints.empty(), (complaints + exchange.reply.head + "\n" + exchange.reply.body).c_str());
}

// What the list above cannot bring about: a slow client is cut after ten seconds, the others are an engine in trouble.
void OpenApiTest::everyDescribedProblemWasMet()
{
    std::set<std::string> described, met{"outgoing-paused",      "request-timeout",      "internal", "overloaded",
                                         "database-unavailable", "provider-unavailable", "draining"};
    const JsonValue& problem = m_document.at("components").at("schemas").at("Problem");
    for (const JsonValue& type : problem.at("properties").at("type").at("x-extensible-enum").items)
        described.insert(type.text.substr(10));
    for (const Exchange& exchange : m_exchanges)
        if (!exchange.reply.problem().empty())
            met.insert(exchange.reply.problem());
    met.insert(m_lab->send("DELETE", "/payments", {}).problem());
    met.insert(m_lab->send("POST", "/payments", {"Expect: something"}).problem());
    // Refunds have tests of their own (system/refunds); here only what their refusals are called.
    m_lab->admin({"merchant", "refunds", "--name", "shop", "--on"}, "merchantId");
    const auto refundOf = [this](const char* status) {
        const std::string id = m_lab->sql(std::string("select operation_id from tekil.payment where status = '")
                                          + status + "' limit 1");
        const Texts headers{"Authorization: Bearer " + m_lab->apiKey(), "Content-Type: application/json",
                            "Idempotency-Key: refund-of-" + id};
        return m_lab->send("POST", "/payments/" + id + "/refunds", headers, R"({"amount":"100000.00"})").problem();
    };
    QTRY_COMPARE(refundOf("Completed"), std::string("refund-exceeds"));
    QCOMPARE(refundOf("Failed"), std::string("not-refundable"));
    met.insert({"refund-exceeds", "not-refundable"});
    QVERIFY(described == met);
}

void OpenApiTest::theWalkerSeesWhatIsNotDescribed()
{
    const auto complains = [this](Exchange exchange, std::string_view from, std::string_view to) {
        const std::size_t at = exchange.reply.body.find(from);
        if (at == std::string::npos)
            return false;
        exchange.reply.body.replace(at, from.size(), to);
        return !complaintsOf(exchange).empty();
    };
    const Exchange& paid = m_exchanges.front();
    QVERIFY(complains(paid, "\"status\"", "\"extra\":1,\"status\""));
    QVERIFY(complains(paid, "\"invoiceId\"", "\"invoice\""));
    QVERIFY(complains(paid, "\"Completed\"", "\"Failed\""));
    QVERIFY(complains(paid, "\"10.00\"", "10.00"));
    QVERIFY(complains(paid, "\"TRY\"", "\"try\""));
    QVERIFY(complains(paid, "\"status\"", R"("declineCode":"x","status")"));
    const auto named = [this](std::string_view name) { return *std::ranges::find(m_exchanges, name, &Exchange::name); };
    QVERIFY(complains(named("authorized, by id"), "\"Authorized\"", "\"Completed\""));
    QVERIFY(complains(named("invoice as a number"), "\"invoiceId\":7", "\"invoiceId\":true"));
    QVERIFY(complains(named("no key"), "key-missing", "rate-limited"));
    QVERIFY(complains(named("operation t1"), "\"transfer\"", "\"refund\""));
    QVERIFY(complains(named("/events"), "payment.completed", "payment.failed"));
    QVERIFY(complains(named("/events"), "payment.completed", "refund.completed"));
    Exchange other = paid;
    other.reply.status = 200;
    QVERIFY(!complaintsOf(other).empty());
    other = paid;
    other.reply.head.replace(other.reply.head.find("Location"), 8, "Elsewhere");
    QVERIFY(!complaintsOf(other).empty());
    other = paid;
    other.reply.head += "\r\nRetry-After: 1";
    QVERIFY(!complaintsOf(other).empty());
}

TEKIL_TEST(OpenApiTest)
#include "openapi_test.moc"
