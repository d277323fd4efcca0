// Erasing a customer from the console: what prevents it, what is left, and who sees the customer's id meanwhile.
#include "tests/db/admin/people/setup_desk.h"
#include "tests/support/clear_text.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;
using namespace std::string_literals;

namespace {

// It has characters that are special in a pattern.
const std::string kCustomer = "ayşe+(1)@example.com";
const Change kErase{"change_merchant", "shop", R"({"change":"erase_customer","customerId":")" + kCustomer + "\"}"};

class ErasureDesk : public SetupDesk {
public:
    explicit ErasureDesk(const std::string& prefix) : SetupDesk(prefix) { name(paid, kCustomer); }

    void name(const Wanted& payment, const std::string& customer) const
    {
        for (const char* table : {"payment", "idempotency_record"})
            sql("update tekil."s + table + " set customer_id = '" + customer + "', description = 'for " + customer
                + "' where operation_id = '" + payment.id.text() + "'");
    }
    std::string problem() { return problemOf(change("adm1", kErase)); }
};

class ErasureTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void anApprovedErasureLeavesTheIdNowhere()
    {
        ErasureDesk desk("erased");
        desk.name(desk.pay("2", 100), "C-2");
        const std::string wallet = desk.sql(
            "select wallet from tekil.open_wallet(1, 'W', gen_random_uuid(), 1::smallint, "
            "sha256(''), 'TRY', '"
            + kCustomer + "', null)");
        QCOMPARE(desk.approveAndRun(desk.change("adm1", {"fund_account", wallet, R"({"change":"fund"})", "null", "5"})),
                 "executed"s);
        QCOMPARE(desk.sql(tablesWith(kCustomer)), "account action_request idempotency_record payment"s);
        QVERIFY(desk.seenBy("fin1", kErase).contains("wallet_has_balance"));
        QCOMPARE(desk.withdraw("adm1", desk.change("adm1", kErase)).code, "done"s);
        const std::string generation(must(desk.engine.run(sql::cache::generation, {})).text(0, 0));

        const Said asked = desk.change("adm1", kErase);
        const auto isSeenBy = [&desk](const char* who) {
            const auto rows = must(desk.as(who).exec("select string_agg(r::text, '') from console.action_request r"));
            return rows.text(0, 0).find(kCustomer) != std::string::npos;
        };
        QVERIFY(isSeenBy("fin1") && !isSeenBy("sup1"));
        QCOMPARE(desk.approveAndRun(asked), "executed"s);
        QCOMPARE(desk.sql(tablesWith(kCustomer)), ""s);
        QCOMPARE(desk.sql(tablesWith("for C-2")), "idempotency_record payment"s);
        QCOMPARE(desk.sql("select facts ->> 'payments' from tekil.audit_log where act = 'merchant.erase_customer'"),
                 "1"s);
        QVERIFY(must(desk.engine.run(sql::cache::generation, {})).text(0, 0) != generation);
        QCOMPARE(desk.problem(), "customerId no_customer"s);
        QCOMPARE(desk.judge(), ""s);
    }

    void onlyOperatorsWhoReadCustomersSeeMetadata()
    {
        ErasureDesk desk("pairs");
        desk.sql(R"(update tekil.payment set metadata = '{"a":"PRIVATE","b":"2"}')");
        const auto read = [&desk](const char* who, const std::string& from) {
            return std::string(
                must(desk.as(who).exec("select coalesce(string_agg(r::text, ''), '') from console." + from + " r"))
                    .text(0, 0));
        };
        const std::string id = desk.paid.id.text(), found = "(payment," + id + ")";
        QCOMPARE(read("ops1", "with_metadata('a', 'PRIVATE')"), found);
        QCOMPARE(read("ops1", "with_metadata(null, 'PRIVATE')"), found);
        QCOMPARE(read("ops1", "with_metadata('b', 'PRIVATE')"), ""s);
        QCOMPARE(read("ops1", "metadata_of('" + id + "')"), "(a,PRIVATE)(b,2)"s);
        QCOMPARE(read("sup1", "with_metadata(null, 'PRIVATE')") + read("sup1", "metadata_of('" + id + "')"), ""s);
        for (const char* stored : {"null", "(select response from tekil.payment_text)"}) {
            desk.sql("update tekil.idempotency_record set response_body = "s + stored);
            QVERIFY(read("ops1", "idempotency_record").find("PRIVATE") != std::string::npos);
            QVERIFY(read("sup1", "idempotency_record").find("PRIVATE") == std::string::npos);
        }
        QCOMPARE(desk.asOwner(kErase), "done"s);
        QCOMPARE(desk.sql(tablesWith("PRIVATE")), ""s);
    }

    void supportSeesOnlyTheListedMembersOfAResponse()
    {
        ErasureDesk desk("listed");
        for (const char* kind : {"payment", "authorization", "checkout", "capture", "cancellation", "refund",
                                 "transfer", "withdrawal", "account"}) {
            desk.sql(
                "update tekil.idempotency_record set kind = '"s + kind
                + R"(', response_body = '{"status":"Failed",)"
                  R"("customerId":"PRIVATE-42","description":"PRIVATE","futureMember":{"a":"PRIVATE"},"amount":"1.00",)"
                  R"("providerError":{"code":"51","message":"PRIVATE"}}')");
            const auto read = [&desk](const char* who) {
                return std::string(
                    must(desk.as(who).exec("select response_body from console.idempotency_record")).text(0, 0));
            };
            for (const char* who : {"sup1", "adm1"})
                QCOMPARE(read(who),
                         R"({"status":"Failed","amount":"1.00","customerId":"•••42","providerError":{"code":"51"}})"s);
            QVERIFY(read("ops1").find(R"("message":"PRIVATE")") != std::string::npos);
        }
    }

    void anErasureReachesEventsByEveryNameOfThePayment()
    {
        ErasureDesk desk("events");
        const std::string id = desk.paid.id.text(), other = desk.pay("2", 100).id.text();
        const std::string payment = " from tekil.payment where operation_id = '" + id + "'";
        desk.sql("insert into tekil.charge_alias select provider_id, 'alias', provider_reference, operation_id, false"
                 + payment);
        desk.sql("insert into tekil.bank_reference select 'rrn', operation_id, operation_id, false" + payment);
        const auto store = [&](const std::string& member, const std::string& value, const std::string& subject,
                               bool hasEnded) {
            desk.sql("insert into tekil.provider_event (provider_id, content_hash, body, received_at, next_at, "
                     "subject_id, state, outcome, ended_at)"
                     " select provider_id, sha256(gen_random_uuid()::text::bytea), jsonb_build_object('"
                     + member + "', " + value + ", 'holder', 'PRIVATE')::text, now(), now(), " + subject
                     + (hasEnded ? ", 'applied', 'x', now()" : ", 'waiting', null, null") + payment);
        };
        for (const bool hasEnded : {true, false}) {
            store("operationId", "operation_id", "operation_id", hasEnded);
            store("operationId", "upper(operation_id::text)", "null", hasEnded);
            store("originalOperationId", "operation_id", "operation_id", hasEnded);
            store("providerReference", "provider_reference", "null", hasEnded);
            store("providerReference", "provider_reference", "gen_random_uuid()", hasEnded);
            store("originalReference", "provider_reference", "null", hasEnded);
            store("providerReference", "'alias'", "null", hasEnded);
            store("otherReferences", "array['x', 'rrn']", "null", hasEnded);
            store("merchantReference", "invoice_id", "null", hasEnded);
        }
        store("providerReference", "provider_reference", "'" + other + "'", true);
        store("providerReference", "'unrelated'", "null", true);

        QCOMPARE(desk.asOwner(kErase), "done"s);
        QCOMPARE(desk.sql("select string_agg(event_id::text, ' ' order by event_id) from tekil.provider_event where "
                          "body like '%PRIVATE%'"),
                 "19 20"s);
        QCOMPARE(
            desk.sql("select string_agg(distinct state, ' ') || count(*) from tekil.provider_event where body = '{}'"),
            "applied9"s);
    }

    void anErasedKeyOutlivesRetention()
    {
        ErasureDesk desk("outlives");
        const Wanted old = desk.pay("2", 100);
        desk.name(old, kCustomer);
        desk.sql("delete from tekil.idempotency_record where idempotency_key = '" + old.key + "'");
        QCOMPARE(desk.asOwner(kErase), "done"s);
        QCOMPARE(
            desk.sql("select count(*) from tekil.idempotency_record where expires_at < now() + interval '100 years'"),
            "0"s);
        QCOMPARE(desk.claim({{.key = desk.paid.key, .invoice = "other", .amountMinor = 1},
                             {.key = old.key, .invoice = "another", .amountMinor = 1}}),
                 0);
        QCOMPARE(desk.judge(), ""s);
        QVERIFY(must(desk.as("fin1").exec("select * from console.idempotency_record")).count() == 2);
    }

    void anOpenOperationIsTheReasonForARefusal()
    {
        ErasureDesk desk("busy");
        const Said refund = desk.request("ops1", {.amountMinor = 100});
        QCOMPARE(desk.problem(), "customerId open_request"s);
        QCOMPARE(desk.withdraw("ops1", refund).code, "done"s);

        // This one begins between the request and its approval.
        const Said asked = desk.change("adm1", kErase);
        QCOMPARE(desk.decide("fin1", asked).state, "approved"s);
        QCOMPARE(desk.start(Uuid::next(), 100), "started"s);
        QCOMPARE(desk.execute(), "stale"s);
        QCOMPARE(desk.problem(), "customerId open_refund"s);

        const Wanted unknown = desk.unknown("2", 100);
        desk.name(unknown, kCustomer);
        QCOMPARE(desk.problem(), "customerId open_payment"s);
        QCOMPARE(desk.change("adm1", kErase).facts["id"_L1].toString().toStdString(), unknown.id.text());
        QCOMPARE(desk.sql(tablesWith(kCustomer)), "idempotency_record payment"s);
    }

    void anotherMerchantsCustomerWithTheSameIdStays()
    {
        ErasureDesk desk("apart");
        insertMerchant(desk.owner, {.name = "kiosk", .defaultAccountId = desk.account, .provider = "bank"});
        desk.sql("select tekil.open_wallet(2, 'W', gen_random_uuid(), 1::smallint, sha256(''), 'TRY', '" + kCustomer
                 + "', null)");
        QCOMPARE(desk.asOwner({"change_merchant", "kiosk", kErase.fields}), "done"s);
        QCOMPARE(desk.sql(tablesWith(kCustomer)), "idempotency_record payment"s);
    }
};

} // namespace

TEKIL_TEST(ErasureTest)

#include "erasure_test.moc"
