// A movement counts by its own amount, an operation is judged by the sum of its rows, and nothing holds or books more
// of a payment than is left of it.
#include "tests/db/books/shop_books.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;

class RefundLinesTest : public QObject {
    Q_OBJECT

    std::unique_ptr<ShopBooks> m_shop;
    Wanted m_payment; // a top-up of 100.00
    int m_rows = 0;

    static RefundAnswer pending() { return {.proof = "unknown", .reference = "re_1", .code = "pending"}; }
    static RefundAnswer declined() { return {.proof = "declined", .reference = "re_1", .asked = true}; }

    // The wallet has other money too, which no case of the payment may touch.
    void pay(bool isStripe = true)
    {
        if (isStripe)
            m_shop->useStripe();
        m_shop->topUp("other", 50'000);
        m_shop->paid = m_payment = m_shop->topUp("A", 10'000);
    }
    Uuid refund(std::int64_t amountMinor, const RefundAnswer& answer)
    {
        const Uuid id = Uuid::next();
        m_shop->refundWhole(id, amountMinor, answer);
        return id;
    }
    // A fetched row names its refund, and a downloaded one only the payment.
    std::string row(std::int64_t amountMinor, std::optional<Uuid> named = {})
    {
        Wanted about = m_payment;
        about.id = named.value_or(about.id);
        return ShopBooks::row(++m_rows, amountMinor < 0 ? "refund" : "refund_failure", about, amountMinor);
    }
    // A row of iyzico's report.
    std::string item(const std::string& type, int number, const std::string& amount)
    {
        return ShopBooks::day() + " 10:" + std::to_string(10 + ++m_rows) + ":00," + type + ",pi_A,"
               + std::to_string(number) + "," + m_payment.id.text() + "," + amount + ",TRY\n";
    }
    void loadItems(const std::string& rows)
    {
        m_shop->load("transactionDate,transactionType,paymentId,paymentTxId,conversationId,paidPrice,"
                     "transactionCurrency\n"
                     + rows);
    }
    void judgeAgain()
    {
        m_shop->sql("update tekil.settlement_consequence set next_at = now() where state = 'pending'");
        m_shop->apply();
    }
    std::string book(const std::string& kind) { return m_shop->act("book_difference", m_shop->caseOf(kind)); }
    // What the wallet has available of the payment, then the open cases.
    std::string standing() const
    {
        return m_shop->sql("select available_minor - 50000 from tekil.account_balance where account_id = "
                           + m_shop->wallet)
               + " " + m_shop->openCases();
    }
    std::string waitingLines() const
    {
        return m_shop->sql("select count(*) from tekil.settlement_consequence where state = 'pending'");
    }

private Q_SLOTS:
    void init()
    {
        m_shop = std::make_unique<ShopBooks>();
        m_rows = 0;
    }
    void cleanup()
    {
        const auto ended = std::move(m_shop);
        QCOMPARE(ended->failedChecks(), ""s);
    }

    // d is the refund's row and r its reversal. | ends a file, and F is the moment at which Tekil learns of the
    // failure.
    void aFailedRefundAndItsReversalCancelOut_data()
    {
        QTest::addColumn<QString>("steps");
        QTest::addColumn<bool>("isNamed");
        for (const char* steps : {"Fdr|", "Frd|", "Fd|r|", "Fr|d|", "d|Fr|", "dr|F", "r|Fd|"})
            for (const bool isNamed : {true, false})
                QTest::addRow("%s %s", steps, isNamed ? "fetched" : "downloaded")
                    << QString::fromLatin1(steps) << isNamed;
    }
    void aFailedRefundAndItsReversalCancelOut()
    {
        QFETCH(QString, steps);
        QFETCH(bool, isNamed);
        pay();
        const Uuid id = refund(2'000, pending());
        std::string rows;
        for (const QChar step : steps) {
            if (step == u'F')
                m_shop->end(id, 0, declined(), {});
            else if (step == u'|')
                m_shop->report(std::exchange(rows, {}));
            else
                rows += row(step == u'd' ? -2'000 : 2'000, isNamed ? std::optional(id) : std::nullopt);
            judgeAgain();
        }
        QCOMPARE(m_shop->refundStatus(id) + " " + standing() + waitingLines(), "Failed 10000 0"s);
        QCOMPARE(m_shop->sql("select count(*) from tekil.reconciliation_case"), "0"s);
        QCOMPARE(m_shop->start(Uuid::next(), 10'000), "started"s);
    }

    void aFailedRefundDoesNotHideAnEqualOne()
    {
        pay();
        m_shop->end(refund(2'000, pending()), 0, declined(), {});
        refund(2'000, {.reference = "re_2"});
        for (const std::int64_t amountMinor : {-2'000, 2'000, -2'000}) {
            m_shop->report(row(amountMinor));
            judgeAgain();
        }
        QCOMPARE(standing() + waitingLines(), "8000 0"s);
        m_shop->report(row(-2'000));
        QCOMPARE(standing(), "6000 unexpected_refund 2000"s);
    }

    void aCompletedRefundThatComesBackIsStillACase()
    {
        pay();
        refund(2'000, {.reference = "re_1"});
        m_shop->report(row(-2'000) + row(2'000));
        QCOMPARE(standing(), "8000 refund_contradicted 2000"s);
        QCOMPARE(book("refund_contradicted"), "executed"s);
        m_shop->report(row(-2'000)); // the booked reversal does not offset a later refund
        QCOMPARE(standing(), "8000 unexpected_refund 2000"s);
    }

    void aLoneRowIsACaseUntilItsReversalComes_data()
    {
        QTest::addColumn<bool>("isOwn");
        QTest::addColumn<bool>("isBooked");
        for (const bool isOwn : {true, false})
            for (const bool isBooked : {false, true})
                QTest::addRow("%s%s", isOwn ? "own" : "panel", isBooked ? ", booked" : "") << isOwn << isBooked;
    }
    void aLoneRowIsACaseUntilItsReversalComes()
    {
        QFETCH(bool, isOwn);
        QFETCH(bool, isBooked);
        pay();
        const auto id = isOwn ? std::optional(refund(2'000, declined())) : std::nullopt;
        m_shop->report(row(-2'000, id));
        m_shop->sql("set local session_replication_role = replica; "
                    "update tekil.refund set completed_at = completed_at - interval '8 days'");
        judgeAgain();
        const std::string kind = isOwn ? "refund_contradicted" : "unexpected_refund";
        QCOMPARE(standing(), "8000 " + kind + " 2000");
        if (isBooked)
            QCOMPARE(book(kind), "executed"s);
        m_shop->report(row(2'000, id));
        if (isBooked)
            QCOMPARE(book("refund_contradicted"), "executed"s);
        QCOMPARE(standing(), "10000 "s);
    }

    void aRowDoesNotEndARefundThatMayStillFail_data()
    {
        QTest::addColumn<bool>("isStripe");
        QTest::addColumn<bool>("isPending");
        QTest::addColumn<bool>("isNamed");
        QTest::newRow("pending, fetched") << true << true << true;
        QTest::newRow("pending, downloaded") << true << true << false;
        QTest::newRow("without a response") << true << false << true;
        QTest::newRow("pending at another provider") << false << true << true;
    }
    void aRowDoesNotEndARefundThatMayStillFail()
    {
        QFETCH(bool, isStripe);
        QFETCH(bool, isPending);
        QFETCH(bool, isNamed);
        pay(isStripe);
        const Uuid id = refund(2'000, isPending ? pending()
                                                : RefundAnswer{.proof = "unknown", .reference = {}, .httpStatus = {}});
        m_shop->sql("update tekil.provider_attempt set send_before = now() - interval '1 s'; "
                    "update tekil.idempotency_record set locked_until = 'infinity' where status = 'Unknown'");
        m_shop->report(row(-2'000, isNamed ? std::optional(id) : std::nullopt));
        QCOMPARE(m_shop->refundStatus(id) + " " + standing(), "Unknown 8000 "s);
        QVERIFY2(m_shop->take(id) > 0, "the row prompts an inquiry");
        m_shop->end(id, 0, {.reference = "re_1", .asked = true}, {});
        judgeAgain();
        QCOMPARE(m_shop->refundStatus(id) + " " + standing() + waitingLines(), "Completed 8000 0"s);
    }

    void aCancellationTakesWhatIsLeft_data()
    {
        QTest::addColumn<QStringList>("amounts");
        QTest::addColumn<int>("ownRefund");
        QTest::addColumn<bool>("hasPanelRefund");
        const QStringList basket{u"30"_s, u"70"_s};
        QTest::newRow("whole") << basket << 0 << false;
        QTest::newRow("fractions") << QStringList{u"33.334"_s, u"33.333"_s, u"33.333"_s} << 0 << false;
        QTest::newRow("the payment in each row") << QStringList{u"100"_s, u"100"_s} << 0 << false;
        QTest::newRow("after a refund") << basket << 2'500 << false;
        QTest::newRow("after a refund in the panel") << basket << 0 << true;
    }
    void aCancellationTakesWhatIsLeft()
    {
        QFETCH(QStringList, amounts);
        QFETCH(int, ownRefund);
        QFETCH(bool, hasPanelRefund);
        pay(false);
        if (ownRefund > 0)
            refund(ownRefund, {.reference = {}});
        std::string rows = ownRefund > 0 || hasPanelRefund ? item("refund", 1, "25") : "";
        int number = 0;
        for (const QString& amount : amounts)
            rows += item("cancel", ++number, amount.toStdString());
        loadItems(rows);
        QCOMPARE(standing(), "0 unexpected_refund " + std::to_string(10'000 - ownRefund));
        QCOMPARE(book("unexpected_refund"), "executed"s);
        QCOMPARE(standing() + m_shop->givenBack(), "0 0/10000"s);
    }

    void noCaseTakesMoreThanIsLeft_data()
    {
        QTest::addColumn<QString>("kind");
        for (const char* kind : {"unexpected_refund", "refund_contradicted", "late_decline"})
            QTest::newRow(kind) << QString::fromLatin1(kind);
    }
    void noCaseTakesMoreThanIsLeft()
    {
        QFETCH(QString, kind);
        pay(false);
        const Uuid failed = refund(10'000, declined());
        refund(3'000, {.reference = "re_2"});
        if (kind == u"unexpected_refund")
            m_shop->strayEvent("refunded", "re_3", "100.00", m_payment.id.text());
        else if (kind == u"refund_contradicted")
            m_shop->end(failed, 0, {.reference = "re_1", .asked = true}, {});
        else
            m_shop->end(m_payment.id, 0, {.proof = "declined", .reference = "pi_A", .asked = true}, {});
        QCOMPARE(standing(), "0 " + kind.toStdString() + " 10000");
        QCOMPARE(book(kind.toStdString()), "executed"s);
        QCOMPARE(standing(), "0 suspense 3000"s);
    }

    // s is the sale's line, e the decline's event and l the void line. E and L book their cases, x closes the
    // decline's as wrong, v voids the last file, and M books the refund that is then missing.
    void aDeclineAndItsVoidLineTakeTheMoneyOnce_data()
    {
        QTest::addColumn<QString>("steps");
        for (const char* steps :
             {"seEl", "selE", "sleE", "eslE", "slLe", "slLvle", "slLvel", "slLvMeE", "selxL", "slexL"})
            QTest::newRow(steps) << QString::fromLatin1(steps);
    }
    void aDeclineAndItsVoidLineTakeTheMoneyOnce()
    {
        QFETCH(QString, steps);
        pay();
        const std::string saleRow = ShopBooks::row(++m_rows, "charge", m_payment, 10'000);
        const std::string voidRow = ShopBooks::row(++m_rows, "charge_failure", m_payment, -10'000);
        for (const QChar step : steps) {
            if (step == u's') {
                m_shop->report(saleRow);
                continue;
            }
            if (step == u'E' && steps.endsWith(u"lE")) // only the decline fails the payment
                QVERIFY(book("unexpected_refund") != "executed");
            if (step == u'e')
                m_shop->end(m_payment.id, 0, {.proof = "declined", .reference = "pi_A", .asked = true}, {});
            else if (step == u'l')
                m_shop->report(voidRow);
            else if (step == u'M')
                QCOMPARE(book("missing_refund"), "executed"s);
            else if (step == u'v')
                QCOMPARE(m_shop->act("void_settlement", m_shop->sql("select max(file_id) from tekil.settlement_file")),
                         "executed"s);
            else if (step == u'x')
                QCOMPARE(m_shop->act("close_case", m_shop->caseOf("late_decline")), "executed"s);
            else
                QCOMPARE(book(step == u'E' ? "late_decline" : "unexpected_refund"), "executed"s);
            QVERIFY2(standing().starts_with(step == u'M' ? "10000" : "0 "), standing().c_str());
        }
        QCOMPARE(standing() + m_shop->system(), "0 clearing -50000"s);
    }
};

TEKIL_TEST(RefundLinesTest)

#include "refund_lines_test.moc"
