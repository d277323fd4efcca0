// A provider's movement counts once, by its own amount, and for the charge that it belongs to.
#include "tests/db/books/accounting/shop_events.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;

namespace {

// A file in Tekil's own format about one sale. A row is "type,reference,amount".
void list(CardShop& shop, const OperationPtr& sale, const QStringList& rows)
{
    std::string content = "type,provider_reference,operation_id,merchant_reference,amount,currency,booked_at\n";
    for (const QString& row : rows)
        content += row.section(u',', 0, 1).toStdString() + "," + sale->id.text() + ",,"
                   + row.section(u',', 2).toStdString() + ",TRY," + shop.dayText() + "T00:00:01Z\n";
    shop.load(content);
}

// These two take whole lira.
std::string movementsOf(const QList<int>& amounts)
{
    std::string movements;
    for (int place = 0; place < amounts.size(); ++place) {
        JsonWriter movement;
        movement.member("id", "txn_" + std::to_string(place)).member("currency", "TRY");
        movements += (place > 0 ? "," : "") + movement.member("amount", std::to_string(amounts[place])).take();
    }
    return amounts.empty() ? "" : R"(,"movements":[)" + movements + "]";
}

// With dollars, each row has the customer's amount, at 40 lira for a dollar.
void reportDisputeRows(CardShop& shop, const QList<int>& amounts, bool hasDollars)
{
    std::vector<BalanceRow> rows;
    for (const std::int64_t lira : amounts)
        rows.push_back({lira < 0 ? "dispute" : "dispute_reversal", lira * 100, 0, "pi_a", 0,
                        hasDollars ? decimalFromMinor(lira * 100 / 40, 2) + ",usd" : std::to_string(lira) + ",try"});
    if (!rows.empty())
        shop.report(rows);
}

class MovementsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    // The sale is USD 100.00, and the movements are in lira.
    void aConvertedDisputeCountsInProportion_data() // NOLINT(readability-identifier-naming): QTest's name
    {
        QTest::addColumn<std::string>("status");
        QTest::addColumn<QList<int>>("inEvent");
        QTest::addColumn<QList<int>>("inReport");
        QTest::addColumn<std::string>("expected");
        const auto row = [](const char* name, const char* status, const QList<int>& inEvent, const QList<int>& inReport,
                            const char* expected) {
            QTest::newRow(name) << std::string(status) << inEvent << inReport << std::string(expected);
        };
        row("lost", "dispute_lost", {-4'000}, {}, "lost 10000");
        row("lost, with a credit", "dispute_lost", {-4'000, 50}, {}, "lost 9875");
        row("lost, with a further debit", "dispute_lost", {-4'000, -50}, {}, "lost 10000");
        row("won", "dispute_won", {-4'000, 4'000}, {}, "won 0");
        row("won at a higher rate", "dispute_won", {-4'000, 4'100}, {}, "won 0");
        row("won in part", "dispute_won", {-4'000, 1'000}, {}, "won 7500");
        row("won, but the further debit stays", "dispute_won", {-4'000, -50, 4'000}, {}, "won 125");
        row("won and opened again", "disputed", {-4'000, 4'000, -4'000}, {}, "open 10000");
        row("both sources have the credit, with dollars", "dispute_lost", {-4'000, 50}, {-4'000, 50}, "lost 9875");
        row("both sources have the credit", "dispute_lost", {-4'000, 50}, {-4'000, 50}, "lost 9875");
        row("only a line has the credit", "dispute_lost", {-4'000}, {50}, "lost 9875");
        row("a bare status, and both lines", "dispute_lost", {}, {-4'000, 50}, "lost 9875");
        row("a bare status, and the sale's rate", "dispute_lost", {}, {50}, "lost 9875");
    }
    void aConvertedDisputeCountsInProportion()
    {
        const QFETCH(std::string, status);
        const QFETCH(QList<int>, inEvent);
        const QFETCH(QList<int>, inReport);
        const QFETCH(std::string, expected);
        Treasury tekil;
        CardShop shop(tekil);
        const OperationPtr sale = shop.sell("a", 10'000, {}, "USD");
        shop.sell("b", 50'000, {}, "USD");
        shop.report({{"charge", 400'000, 0, "pi_a", 0, "100.00,usd"}});
        dispute(shop, sale, status, movementsOf(inEvent));
        reportDisputeRows(shop, inReport, QByteArray(QTest::currentDataTag()).contains("dollars"));
        QCOMPARE(shop.books.sql("select string_agg(status || ' ' || taken_minor, ', ') from tekil.dispute"), expected);
        QCOMPARE(shop.books.sql("select 60000 - available_minor from tekil.account_balance where account_id = "
                                "tekil.collection_account("
                                + std::to_string(shop.id) + ", 'USD')")
                     + shop.books.openCases() + shop.books.failedChecks(),
                 expected.substr(expected.find(' ') + 1));
    }

    // The steps follow a file with a second charge of 100.00. "line" and "event" report a refund of that amount.
    void aMarkedDuplicateOwnsOneRefund_data() // NOLINT(readability-identifier-naming): QTest's name
    {
        QTest::addColumn<QString>("steps");
        QTest::addColumn<std::string>("expected");
        for (const char* steps : {"mark line:1", "mark event:1", "mark event:1 line:1", "mark line:1 event:1",
                                  "line:1 mark", "event:1 mark line:1"})
            QTest::newRow(steps) << QString::fromLatin1(steps) << "100/0"s;
        for (const char* steps : {"mark line:1 line:2", "mark event:1 event:2", "mark line:1 event:2",
                                  "mark event:1 line:1 line:2", "line:1 line:2 mark"})
            QTest::newRow(steps) << QString::fromLatin1(steps) << "0/100unexpected_refund 10000"s;
    }
    void aMarkedDuplicateOwnsOneRefund()
    {
        const QFETCH(QString, steps);
        const QFETCH(std::string, expected);
        Treasury tekil;
        CardShop shop(tekil, "generic");
        const OperationPtr sale = shop.sell("a", 10'000);
        list(shop, sale, {u"charge,pi_a,100.00"_s, u"charge,second,100.00"_s});
        for (const QString& step : steps.split(u' ')) {
            const QString reference = u"re_"_s + step.back();
            if (step == u"mark")
                QCOMPARE(shop.books.act("return_charge", shop.books.caseOf("duplicate_charge")), "executed"s);
            else if (step.startsWith(u"line"))
                list(shop, sale, {u"refund,%1,-100.00"_s.arg(reference)});
            else
                applyEvent(shop, acknowledge(shop, panelRefundOf(sale, reference.toStdString(), "100.00"), sale->id));
        }
        QCOMPARE(tekil.funds(shop.collection) + shop.books.openCases() + shop.books.failedChecks(), expected);
    }

    void aDisputeThatARestoreLostKeepsItsId_data() // NOLINT(readability-identifier-naming): QTest's name
    {
        QTest::addColumn<QStringList>("before");
        QTest::addColumn<QStringList>("after");
        const QString whole = u"du_1 100.00"_s, first = u"du_1 30.00"_s, second = u"du_2 30.00"_s;
        QTest::newRow("the same event") << QStringList{whole} << QStringList{whole};
        QTest::newRow("first without its reference") << QStringList{whole} << QStringList{u" 100.00"_s, whole};
        QTest::newRow("two in another order") << QStringList{first, second} << QStringList{second, first};
    }
    void aDisputeThatARestoreLostKeepsItsId()
    {
        const QFETCH(QStringList, before);
        const QFETCH(QStringList, after);
        Treasury tekil;
        CardShop shop(tekil);
        const OperationPtr sale = shop.sell("a", 10'000);
        const auto idsAfter = [&](const QStringList& events) {
            db::Connection& owner = shop.books.owner;
            const auto rolledBack = must(db::Transaction::begin(owner));
            for (const QString& event : events) {
                JsonWriter body;
                body.member("status", "disputed").member("operationId", sale->id.text());
                body.member("disputeReference", event.section(u' ', 0, 0).toStdString());
                body.member("amount", event.section(u' ', 1).toStdString());
                must(owner.exec("insert into tekil.provider_event (provider_id, content_hash, body, received_at, "
                                "next_at) select provider_id, sha256(gen_random_uuid()::text::bytea), "
                                + test::quoted(body.take())
                                + ", now(), now() from tekil.provider where name = " + test::quoted(shop.provider)
                                + "; select tekil.apply_dispute_event(max(event_id), gen_random_uuid()) "
                                  "from tekil.provider_event"));
            }
            return std::string(must(owner.exec("select string_agg(reference || ' ' || dispute_id, ', ' order by "
                                               "reference) from tekil.dispute"))
                                   .text(0, 0));
        };
        const std::string ids = idsAfter(before);
        QVERIFY(ids.starts_with("du_1 "));
        QCOMPARE(idsAfter(after), ids);
    }
};

} // namespace

TEKIL_TEST(MovementsTest)
#include "movements_test.moc"
