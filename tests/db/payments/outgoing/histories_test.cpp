// Several reports about one withdrawal or refund, from events and files: each payment is debited once.
#include "tests/db/payments/outgoing/treasury.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;

class HistoriesTest : public QObject {
    Q_OBJECT

    std::unique_ptr<Treasury> m_shop; // shared until a test fails or leaves a case open
    std::string m_name; // of this test's keys and references

    // A withdrawal or refund of 30.00 from a wallet of 100.00, whose response is lost.
    OperationPtr send(const std::string& kind) const
    {
        ShopBooks& books = m_shop->books;
        const Uuid topUp = books.topUp("T" + m_name, 10'000).id;
        const OperationPtr operation = m_shop->accepted(
            kind == "refund" ? m_shop->followUp({books.merchant, m_name, topUp,
                                                 must(payments::readRefundRequest("{\"amount\":30}"))})
                             : m_shop->withdrawal(m_name, R"("reference":")" + m_name + R"(","amount":30,"accountId":)"
                                                              + books.wallet));
        m_shop->finish(operation, {.code = "no_answer"});
        books.sql("update tekil.provider_attempt set send_before = clock_timestamp() - interval '1 s'");
        return operation;
    }
    void list(const std::string& type, const BankLine& line, std::optional<reconciliation::Interval> period = {}) const
    {
        m_shop->books.load(QString::fromStdString(bankFile({line}, period))
                               .replace(line.amountMinor < 0 ? u"\nrefund,"_s : u"\ncharge,"_s,
                                        QString::fromStdString("\n" + type + ","))
                               .toStdString());
    }
    std::string bookOldestCase() const
    {
        return m_shop->books.act(
            "book_difference",
            m_shop->books.sql("select min(case_id) from tekil.reconciliation_case where state = 'open'"));
    }
    std::string wallet() const { return m_shop->funds(m_shop->books.wallet); }

private Q_SLOTS:
    void init()
    {
        if (!m_shop)
            m_shop = std::make_unique<Treasury>();
        m_name = Uuid::next().text();
        if (const std::int64_t left = std::stoll(m_shop->books.walletHas()); left > 0)
            m_shop->books.spend(left);
    }
    void cleanup()
    {
        if (QTest::currentTestFailed() || !m_shop->books.openCases().empty())
            cleanupTestCase();
    }
    void cleanupTestCase()
    {
        if (const auto ended = std::move(m_shop))
            QCOMPARE(ended->books.complaints(), ""s);
    }

    // A step is "book", "resolve" (as not executed), the wallet's expected "available/held", or a report: an event's
    // status, "line" or "return_line", with the provider's reference and any other amount.
    void theWalletEndsWithWhatTheProviderPaid_data()
    {
        QTest::addColumn<QString>("kind");
        QTest::addColumn<QString>("history");
        const auto add = [](const char* kind, const char* name, const char* history) {
            QTest::addRow("%s: %s", kind, name) << QString::fromLatin1(kind) << QString::fromLatin1(history);
        };
        for (const char* kind : {"withdrawal", "refund"}) {
            add(kind, "a line, then a second payment", "declined:A line:A book paid:B 40/30 book paid:A 40/0");
            add(kind, "both in one case", "declined:A line:A paid:B 40/60 book paid:A 40/0");
            add(kind, "a second payment, then the line", "declined:A paid:B book line:A 40/30 book paid:A 40/0");
            add(kind, "no reference of its own", "resolve line:A book paid:B 40/30 book 40/0");
            add(kind, "a file with its own references", "declined:A line:X paid:A 70/30 book 70/0");
            add(kind, "declined, then paid anew", "paid:A declined:A book 100/0 paid:B 70/30 book 70/0");
            add(kind, "a declined duplicate", "paid:A paid:B book declined:B book 70/0 paid:C 40/30 book 40/0");
            add(kind, "a reinstated duplicate", "paid:A paid:B book declined:B book paid:B 40/30 book paid:B 40/0");
            add(kind, "both payments declined", "paid:A paid:B book declined:B book declined:A book 100/0");
            add(kind, "the same in the other order", "paid:A paid:B book declined:A book declined:B book 100/0");
            add(kind, "one of two late payments declined", "declined:A paid:A paid:B book declined:B book 70/0");
        }
        add("withdrawal", "a return below the booked amount", "declined:A paid:A:32 book returned:A 98/0 book 100/0");
        add("withdrawal", "the same when Completed", "paid:A paid:A:32 book returned:A 98/0 book 100/0");
        add("withdrawal", "the same after a decline", "declined:A paid:A:32 book declined:A returned:A book 100/0");
        add("withdrawal", "a listed amount stands", "paid:A line:A:32 book returned:A 98/0");
        add("withdrawal", "returned, then paid anew", "returned:A paid:B 70/30 book 70/0");
        add("withdrawal", "returned again", "paid:A returned:A paid:B book returned:A 70/0 returned:B book 100/0");
        add("withdrawal", "listed as returned again", "paid:A returned:A paid:B book return_line:B book 100/0");
        add("withdrawal", "paid anew, then declined", "paid:A returned:A paid:B book declined:B book 100/0");
        add("withdrawal", "one of two lines declined", "paid:A line:A line:B book declined:B book 70/0");
        add("withdrawal", "a decline listed as a return", "paid:A paid:B book declined:B book return_line:B 70/0");
    }
    void theWalletEndsWithWhatTheProviderPaid()
    {
        QFETCH(QString, kind);
        QFETCH(QString, history);
        const OperationPtr operation = send(kind.toStdString());
        const std::string id = operation->id.text(), paid = kind == u"refund" ? "refunded" : "paid";
        for (const QString& step : history.split(u' ')) {
            const QStringList parts = step.split(u':');
            const std::string verb = parts[0].toStdString(), reference = m_name + parts.value(1).toStdString();
            const std::int64_t amount = parts.value(2, u"30"_s).toLongLong();
            if (step.contains(u'/'))
                QCOMPARE(wallet(), verb);
            else if (verb == "book")
                QCOMPARE(bookOldestCase(), "executed"s);
            else if (verb == "resolve")
                QCOMPARE(m_shop->books.act("resolve_not_" + paid, id), "executed"s);
            else if (verb == "line")
                list(kind.toStdString(), {reference, id, amount * -100});
            else if (verb == "return_line")
                list("withdrawal_return", {reference, id, amount * 100});
            else
                m_shop->report(operation, verb == "paid" ? paid : verb, std::to_string(amount), reference);
        }
        QCOMPARE(m_shop->books.openCases(), ""s);
    }

    void aPaymentAfterAReturnUsesTheReference()
    {
        const OperationPtr first = send("withdrawal");
        m_shop->report(first, "returned");
        m_shop->report(first, "paid", {}, "ref_B");
        QCOMPARE(bookOldestCase(), "executed"s);
        QCOMPARE(m_shop->stateOf(
                     *m_shop->accepted(m_shop->withdrawal("again", R"("reference":")" + m_name + R"(","amount":30)"))),
                 ""s);
    }

    void aLineThatMayBeAnUnknownOneIsNotPosted_data()
    {
        QTest::addColumn<QString>("resolution");
        QTest::newRow("withdrawal") << u"resolve_paid"_s;
        QTest::newRow("refund") << u"resolve_not_refunded"_s;
    }
    void aLineThatMayBeAnUnknownOneIsNotPosted()
    {
        QFETCH(QString, resolution);
        const std::string kind = QTest::currentDataTag(), id = send(kind)->id.text();
        const std::int64_t hourAgoUs = (wallClockMs() - 3'600'000) / 1'000 * 1'000'000;
        list(kind, {m_name + "Y", "", -2'900}, {{hourAgoUs, hourAgoUs + 1'000'000}});
        QCOMPARE(m_shop->books.act("book_difference", m_shop->books.caseOf("unexpected_" + kind)), "executed"s);
        list(kind, {m_name + "X", "", -3'000}, {{hourAgoUs, hourAgoUs + 2'000'000}});
        const std::string unnamed = m_shop->books.caseOf("unexpected_" + kind);
        QCOMPARE(m_shop->books.act("book_difference", unnamed), "contrary_evidence"s);
        QCOMPARE(m_shop->books.act(resolution.toStdString(), id), "executed"s);
        QCOMPARE(m_shop->books.act("book_difference", unnamed), "executed"s);
        QCOMPARE(m_shop->books.previewed["warnings"_L1].toArray().contains(u"similar_operation"_s),
                 resolution == u"resolve_paid");
    }
};

TEKIL_TEST(HistoriesTest)

#include "histories_test.moc"
