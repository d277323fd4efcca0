// tekil-bank's Stripe lists, for a day that has ended and so is paid out.
#include "app/sandbox/dialects/reports.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace std::string_literals;

class BankListsTest : public QObject {
    Q_OBJECT

    static std::string listed(const http::Response& response)
    {
        const JsonValue list = parseJson(response.body).value();
        std::string text;
        for (const JsonValue& object : list.at("data").items)
            text.append(object.textOf("id")).append(" ").append(object.textOf("amount")).append(", ");
        return text + (list.at("has_more").boolean ? "more" : "end");
    }

private Q_SLOTS:
    void aDayIsPaidOutAndListedInPages()
    {
        constexpr std::int64_t kNoonUs = 1'772'712'000'000'000; // 2026-03-05
        sandbox::BankBooks books;
        for (const std::string& id : {"pi_1"s, "pi_2"s})
            books.take({.idempotencyKey = id,
                        .operationId = id,
                        .originalOperationId = {},
                        .merchantReference = id,
                        .amountMinor = 5'000,
                        .currency = Currency::fromCode("TRY").value()},
                       {}, kNoonUs);
        http::Request request;
        QCOMPARE(listed(sandbox::stripePayouts(books, request)), "po_1772668800 9800, end"s);
        request.query = {{"payout", "po_1772668800"}, {"limit", "2"}};
        QCOMPARE(listed(sandbox::stripeBalanceTransactions(books, request)),
                 "txn_po_1772668800 -9800, txn_2 5000, more"s);
        request.query.emplace_back("starting_after", "txn_2");
        QCOMPARE(listed(sandbox::stripeBalanceTransactions(books, request)), "txn_1 5000, end"s);
    }
};

TEKIL_TEST(BankListsTest)

#include "bank_lists_test.moc"
