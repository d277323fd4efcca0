// The searchable lists: filters, order and cursors, also while payments commit late.
#include "core/payments/api/lists.h"
#include "core/payments/pipeline/rewrite.h"
#include "tests/db/payments/steps.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;
using namespace std::string_literals;

namespace {

class Lists : public Steps<RefundBooks> {
public:
    Result<JsonValue> page(const std::string& target, std::int64_t merchant = 0)
    {
        std::string path;
        http::Query query;
        TEKIL_CHECK(http::parseTarget(target, path, query));
        const auto asked = pageOf(api::searchableList(path.substr(1)), merchant > 0 ? merchant : books.merchant, query);
        if (!asked)
            return asked.error();
        const auto body = listOf(books.engine.run(sql::lists::page, paramsOf(*asked)), *asked, {},
                                 context.options.secretsKey);
        return body ? parseJson(*body) : body.error();
    }
    static std::string membersOf(const JsonValue& page, std::string_view member = "invoiceId")
    {
        std::string all;
        for (const JsonValue& item : page.members.front().value.items)
            all.append(item.textOf(member)).append(" ");
        return all;
    }
    // One member of every item, from this cursor to the end.
    std::string walk(const std::string& target, std::string cursor = {}, std::string_view member = "invoiceId")
    {
        std::string all;
        pages = 0;
        do {
            const JsonValue json = must(page(target + (cursor.empty() ? "" : "&cursor=" + cursor)));
            all += membersOf(json, member);
            cursor = json.textOf("nextCursor");
            ++pages;
        } while (!cursor.empty());
        return all;
    }
    OperationPtr order(const std::string& invoice, const std::string& members = {})
    {
        return payment("key-" + std::to_string(++m_keys),
                       R"("amount":"1.00","invoiceId":")" + invoice + "\"" + members);
    }
    OperationPtr ended(const std::string& invoice, providers::Proof proof, const std::string& members = {})
    {
        auto operation = accepted(order(invoice, members));
        finish(operation, {.proof = proof, .reference = "R-" + invoice, .code = "why", .httpStatus = 200});
        return operation;
    }
    // Copies of the books' payment, with the invoices 1001 and up, older by that many seconds. `columns` may use n.
    void copy(int count, const std::string& columns) const
    {
        books.sql("insert into tekil.payment select (jsonb_populate_record(p, jsonb_build_object('operation_id', "
                  "gen_random_uuid(), 'invoice_id', 1000 + n, 'created_at', p.created_at - n * interval '1 s', "
                  + columns + "))).* from tekil.payment p, generate_series(1, " + std::to_string(count)
                  + ") n where p.invoice_id = '1'");
    }

    int pages = 0;

private:
    int m_keys = 100;
};

using providers::Proof;

} // namespace

class ListsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void eachFilterFindsExactlyItsPayments()
    {
        Lists lists;
        const std::string manual = R"(,"capture":"manual")";
        lists.ended("paid", Proof::Captured, R"(,"customerId":"C'1","metadata":{"a":"x","b":"%s\\"})");
        lists.ended("failed", Proof::Declined, R"(,"customerId":"C'1","metadata":{"a":"x"})");
        lists.ended("unknown", Proof::Unknown);
        lists.accepted(lists.order("open", R"(,"metadata":{"b":"x"})"));
        lists.ended("held", Proof::Authorized, manual);
        lists.ended("refused", Proof::Declined, manual);
        lists.ended("unsure", Proof::Unknown, manual);
        const auto freed = lists.ended("freed", Proof::Authorized, manual);
        lists.finish(lists.accepted(lists.step(OperationKind::Cancellation, "cancel", freed->id)),
                     {.proof = Proof::Captured, .reference = "X", .httpStatus = 200});
        const std::string when = lists.books.sql(
            "select tekil.utc_text(created_at) from tekil.payment where invoice_id = 'failed'");
        for (const auto& [query, invoices] : std::vector<std::pair<std::string, std::string>>{
                 {"", "freed unsure refused held open unknown failed paid 1 "},
                 {"status=Completed", "paid 1 "},
                 {"status=Failed", "refused failed "},
                 {"status=Unknown", "unsure unknown "},
                 {"status=Processing", "open "},
                 {"status=Authorized", "held "},
                 {"status=Canceled", "freed "},
                 {"status=AwaitingCustomer", ""},
                 {"invoiceId=held", "held "},
                 {"customerId=C'1", "failed paid "},
                 {"customerId=C'1&status=Failed", "failed "},
                 {"metadata.a=x", "failed paid "},
                 {"metadata.b=x", "open "},
                 {"metadata.a=x&metadata.b=%25s%5C", "paid "},
                 {"metadata.a=x&invoiceId=open", ""},
                 {"createdTo=" + when, "paid 1 "},
                 {"createdFrom=" + when + "&metadata.a=x", "failed "},
                 {"createdFrom=0000-01-01T00:00:00Z&createdTo=9999-12-31T23:59:59-23:59&invoiceId=1", "1 "},
                 {"createdFrom=2100-01-01T00:00:00Z&createdTo=2000-01-01T00:00:00Z", ""}})
            for (const char* limit : {"&limit=1", "&limit=50"})
                QCOMPARE(query + ": " + lists.walk("/payments?" + query + limit), query + ": " + invoices);
    }

    void paymentsOfOneInstantAreEachListedOnce()
    {
        Lists lists;
        lists.copy(40, "'created_at', date_trunc('day', p.created_at) - n % 2 * interval '1 s'");
        QCOMPARE(lists.walk("/payments?limit=3"),
                 lists.books.sql("select string_agg(invoice_id || ' ', '' order by created_at desc, operation_id desc) "
                                 "from tekil.payment"));
        QCOMPARE(lists.pages, 14);
    }

    void aPaymentThatCommitsLateIsListedFromItsClaimOn()
    {
        Lists lists;
        const auto late = lists.order("late", R"(,"metadata":{"a":"x"})");
        lists.run<operations::ClaimStep>(late);
        lists.ended("newer", Proof::Captured);
        db::Connection slow = connectTo(lists.books.database);
        auto transaction = must(db::Transaction::begin(slow));
        QCOMPARE(lists.books.acceptWith(slow, {{.key = {}, .invoice = {}, .id = late->id}}).front(), "accepted"s);

        const JsonValue one = must(lists.page("/payments?limit=1")), two = must(lists.page("/payments?limit=2"));
        QCOMPARE(Lists::membersOf(two), "newer late "s);
        QCOMPARE(lists.walk("/payments?metadata.a=x", {}, "status"), "Processing "s);
        must(transaction.commit());
        lists.ended("newest", Proof::Captured);
        QCOMPARE(lists.walk("/payments?limit=1", std::string(one.textOf("nextCursor"))), "late 1 "s);
        QCOMPARE(lists.walk("/payments?limit=1", std::string(two.textOf("nextCursor"))), "1 "s);
    }

    void aPaymentThatIsWrittenAgainKeepsItsMetadata()
    {
        Lists lists;
        const auto lost = lists.order("lost", R"(,"metadata":{"a":"x"})");
        lists.context.inFlight.add(lost);
        must(rewrite(lists.context, lists, lists.books.engine, {lost}));
        QCOMPARE(lists.stateOf(*lost), "Processing"s);
        QCOMPARE(lists.walk("/payments?metadata.a=x"), "lost "s);
        lists.respondWithStatus(lost);
        QVERIFY(lists.response.body.find(R"(,"metadata":{"a":"x"},)") != std::string::npos);
    }

    void aCursorOutlivesAClaimThatIsRefused()
    {
        Lists lists;
        lists.run<operations::ClaimStep>(lists.order("1", R"(,"description":"a paid invoice")"));
        lists.accepted(lists.order("open"));
        const auto second = lists.order("open", R"(,"description":"again")");
        lists.run<operations::ClaimStep>(second);
        const JsonValue first = must(lists.page("/payments?limit=1"));
        QCOMPARE(Lists::membersOf(first, "operationId"), second->id.text() + " ");
        lists.run<operations::AcceptStep>(second);
        QCOMPARE(lists.walk("/payments?limit=1", std::string(first.textOf("nextCursor"))), "open 1 "s);
    }

    void aLongSearchContinuesOnTheNextPage()
    {
        Lists lists;
        lists.copy(4'000, "'customer_id', case when n % 2 = 0 then 'C' end, "
                          "'metadata', case when n % 2 = 1 or n in (2, 3000) then '{\"a\":\"x\"}' end");
        QCOMPARE(lists.walk("/payments?customerId=C&metadata.a=x"), "1002 4000 "s);
        QCOMPARE(lists.pages, 2);
        QCOMPARE(lists.walk("/payments?customerId=C&metadata.a=x&invoiceId=4000"), "4000 "s);
        QCOMPARE(lists.pages, 1);
    }

    void aMerchantSeesOnlyItsOwn()
    {
        Lists lists;
        lists.ended("2", Proof::Captured, R"(,"customerId":"C","metadata":{"a":"x"})");
        lists.run<operations::ClaimStep>(lists.order("3"));
        lists.accepted(OperationKind::Refund);
        const std::int64_t other = lists.books.merchant + 1;
        for (const std::string& target :
             {"/payments"s, "/payments?invoiceId=2"s, "/payments?customerId=C"s, "/payments?metadata.a=x"s, "/refunds"s,
              "/refunds?invoiceId=1"s, "/refunds?operationId=" + lists.books.paid.id.text()}) {
            QVERIFY(!Lists::membersOf(must(lists.page(target)), "status").empty());
            QCOMPARE(Lists::membersOf(must(lists.page(target, other)), "status"), ""s);
        }
        const std::string cursor(must(lists.page("/payments?limit=1")).textOf("nextCursor"));
        QVERIFY(lists.page("/payments?cursor=" + cursor, other).error().detail.starts_with("cursor: "));
        QVERIFY(lists.page("/refunds?cursor=" + cursor).error().detail.starts_with("cursor: "));
        for (std::size_t at = 0; at < cursor.size(); ++at) {
            std::string damaged = cursor;
            damaged[at] = damaged[at] == '1' ? '2' : '1';
            QVERIFY(!lists.page("/payments?cursor=" + damaged)
                    && !lists.page("/payments?cursor=" + cursor.substr(0, at)));
        }
    }

    void refundsAreFoundByTheirPaymentAndStatus()
    {
        Lists lists;
        lists.books.sql("update tekil.payment set customer_id = 'C'");
        lists.finish(lists.accepted(OperationKind::Refund, "a", "1.00"),
                     {.proof = Proof::Captured, .reference = "A", .httpStatus = 200});
        lists.finish(lists.accepted(OperationKind::Refund, "b", "2.00"),
                     {.proof = Proof::Declined, .code = "no", .httpStatus = 200});
        lists.accepted(OperationKind::Refund, "c", "3.00");
        lists.accepted(OperationKind::Refund, "extra", "4.00");
        lists.books.sql("update tekil.refund set charge_reference = 'ch_2' where amount_minor = 400");
        for (const auto& [query, amounts] : std::vector<std::pair<std::string, std::string>>{
                 {"", "3.00 2.00 1.00 "},
                 {"invoiceId=1", "3.00 2.00 1.00 "},
                 {"customerId=C&status=Failed", "2.00 "},
                 {"customerId=D", ""},
                 {"status=Processing", "3.00 "},
                 {"status=Completed&operationId=" + lists.books.paid.id.text(), "1.00 "}})
            QCOMPARE(query + ": " + lists.walk("/refunds?limit=1&" + query, {}, "amount"), query + ": " + amounts);
        QCOMPARE(lists.walk("/payments", {}, "refundedAmount"), "1.00 "s);
    }

    void aBadParameterIsNamed()
    {
        Lists lists;
        for (const std::string& target : std::vector<std::string>{"/payments?stauts=Failed",
                                                                  "/payments?status=failed",
                                                                  "/payments?status=",
                                                                  "/payments?status=Failed&status=Failed",
                                                                  "/payments?limit=1&limit=1",
                                                                  "/payments?limit=201",
                                                                  "/payments?invoiceId=",
                                                                  "/payments?customerId=%FF",
                                                                  "/payments?createdFrom=2026-02-30T00:00:00Z",
                                                                  "/payments?createdTo=yesterday",
                                                                  "/payments?metadata=x",
                                                                  "/payments?metadata.a=1&metadata.a=2",
                                                                  "/payments?metadata.a=" + std::string(501, 'x'),
                                                                  "/payments?cursor=",
                                                                  "/payments?cursor=" + lists.books.paid.id.text(),
                                                                  "/refunds?operationId=1",
                                                                  "/refunds?status=Authorized",
                                                                  "/transfers?accountId=-1",
                                                                  "/transfers?invoiceId=1",
                                                                  "/withdrawals?status=Canceled",
                                                                  "/disputes?metadata.a=x",
                                                                  "/disputes?cursor=" + lists.books.paid.id.text()}) {
            const auto refused = lists.page(target);
            const std::size_t start = target.find('?') + 1;
            QVERIFY2(!refused && refused.error().code == ErrorCode::RequestInvalid, target.c_str());
            QVERIFY2(refused.error().detail.starts_with(target.substr(start, target.find('=') - start) + ": "),
                     target.c_str());
        }
    }

    void balancesBeginWithTheCollectionAccounts()
    {
        Lists lists;
        const std::string wallet = lists.books.sql("select wallet from tekil.open_wallet(1, 'W', gen_random_uuid(), "
                                                   "1::smallint, sha256(''), 'TRY', null, null)");
        const std::string collection = lists.books.sql("select collection_account_id from tekil.payment");
        lists.books.sql("insert into tekil.merchant_account values (1, " + collection + ")");
        std::string accounts, cursor;
        do {
            http::Query query{{"limit", "1"}};
            if (!cursor.empty())
                query.emplace_back("cursor", cursor);
            const api::Page page = must(api::pageOf({"balances"}, 1, query));
            const auto rows = lists.books.engine.run(sql::accounts::balances,
                                                     db::Params().add(1).add(page.number).add(2));
            const JsonValue json = must(parseJson(must(listOf(rows, page, {}, {}))));
            accounts += Lists::membersOf(json, "accountId");
            cursor = json.textOf("nextCursor");
        } while (!cursor.empty());
        QCOMPARE(accounts, collection + " " + std::to_string(lists.books.account) + " " + wallet + " ");
    }
};

TEKIL_TEST(ListsTest)
#include "lists_test.moc"
