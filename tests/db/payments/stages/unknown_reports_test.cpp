// A line or an event that shows a charge, a hold or an expiry that Tekil does not know of is applied or opens a case.
#include "core/payments/recovery/event_worker.h"
#include "tests/db/payments/stages/shop.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;
using namespace std::string_literals;

namespace {

// Its events go through an engine's event worker. Its provider has no inquiries.
class ListeningShop : public StagedShop {
public:
    ListeningShop() { books.sql("update tekil.provider set can_inquiry = false"); }
    ListeningShop(const ListeningShop&) = delete;
    ListeningShop& operator=(const ListeningShop&) = delete;
    ~ListeningShop() override { m_lane.stop(); }

    // A payment of 100.00 in this state, whose hold has the reference HOLD.
    OperationPtr paymentIn(const QString& state)
    {
        if (state == u"failed charge")
            return answer(accepted(order(R"("description":"plain")")), {"declined", "HOLD"});
        OperationPtr payment = state.contains(u"page") ? page(true) : hold();
        if (state.contains(u"authorized page"))
            report(payment, {"authorized", "HOLD"});
        if (state.contains(u"unknown capture"))
            lastStep = lose(capture(payment));
        if (state.contains(u"unknown cancellation"))
            lastStep = lose(cancel(payment));
        return payment;
    }

    void deliver(const std::string& body)
    {
        books.sql("insert into tekil.provider_event (provider_id, content_hash, body, received_at, next_at) values ("
                  + std::to_string(books.provider) + ", sha256(''), '" + body
                  + "', now() - interval '1 minute', now())");
        std::ignore = m_events.step();
        QTRY_COMPARE(books.sql("select count(*) from tekil.provider_event where state = 'waiting'"), "0"s);
    }

    OperationPtr lastStep;

private:
    jobs::ChoreLane m_lane{{.name = "events", .dsn = books.database.dsn()}};
    recovery::EventWorker m_events{m_lane, books.instance, context.options.secretsKey};
};

class UnknownReportsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aLineIsAppliedOrOpensACase_data() // NOLINT(readability-identifier-naming): QTest's name
    {
        QTest::addColumn<QString>("state");
        QTest::addColumn<int>("amountMinor");
        QTest::addColumn<std::string>("expected");
        for (const auto& [state, status] : {std::pair("hold", "Authorized"),
                                            {"open page", "AwaitingCustomer"},
                                            {"authorized page", "Authorized"},
                                            {"hold, unknown capture", "Unknown"},
                                            {"hold, unknown cancellation", "Unknown"}}) {
            QTest::addRow("%s: all", state) << QString::fromLatin1(state) << 10'000 << "Completed "s;
            QTest::addRow("%s: a part", state) << QString::fromLatin1(state) << 8'000 << status + " amount_mismatch"s;
        }
    }
    void aLineIsAppliedOrOpensACase()
    {
        const QFETCH(QString, state);
        const QFETCH(int, amountMinor);
        const QFETCH(std::string, expected);
        ListeningShop shop;
        const OperationPtr payment = shop.paymentIn(state);
        shop.books.importLines({{"HOLD", payment->id.text(), amountMinor}});
        shop.books.apply();
        QCOMPARE(shop.status(payment) + " " + shop.books.cases() + shop.books.complaints(), expected);
    }

    void aMatchedLineIsComparedWithALaterPartialCapture_data() // NOLINT(readability-identifier-naming): QTest's name
    {
        QTest::addColumn<QString>("state");
        for (const char* state : {"hold", "authorized page", "hold, unknown cancellation"})
            QTest::newRow(state) << QString::fromLatin1(state);
    }
    void aMatchedLineIsComparedWithALaterPartialCapture()
    {
        const QFETCH(QString, state);
        ListeningShop shop;
        const OperationPtr payment = shop.paymentIn(state);
        shop.books.importLines({{"HOLD", payment->id.text(), 10'000}});
        JsonWriter event;
        event.member("operationId", payment->id.text()).member("status", "captured");
        shop.deliver(event.member("providerReference", "HOLD").member("amount", "80").member("currency", "TRY").take());
        shop.books.apply();
        QCOMPARE(shop.books.sql("select max(captured_minor) from tekil.payment") + " " + shop.books.cases()
                     + shop.books.complaints(),
                 "8000 amount_mismatch"s);
    }

    void aLineOutlastsInquiriesThatShowNothing()
    {
        StagedShop shop;
        const OperationPtr hold = shop.hold();
        shop.books.importLines({{"HOLD", Uuid::next().text(), 10'000}}); // of a capture that a restore has lost
        QCOMPARE(shop.books.apply(), "1 ask"s);
        shop.books.sql("update tekil.settlement_consequence set tries = 8");
        shop.books.letTimePass();
        shop.books.apply();
        QCOMPARE(shop.status(hold) + shop.books.cases() + shop.books.complaints(), "Completed"s);
    }

    // `under` is the event's id: the payment's, its open step's, or a lost one with or without originalOperationId.
    void anEventIsAppliedOrOpensACase_data() // NOLINT(readability-identifier-naming): QTest's name
    {
        QTest::addColumn<QString>("state");
        QTest::addColumn<QString>("under");
        for (const char* column : {"status", "reference", "amount"})
            QTest::addColumn<std::string>(column);
        QTest::addColumn<std::string>("expected");
        const auto row = [](const char* state, const char* under, const char* status, const char* reference,
                            const char* amount, const char* expected) {
            QTest::addRow("%s, %s: %s %s %s", state, under, status, reference, amount)
                << QString::fromLatin1(state) << QString::fromLatin1(under) << std::string(status)
                << std::string(reference) << std::string(amount) << std::string(expected);
        };
        for (const char* under : {"lost", "lost with original"}) {
            row("hold", under, "captured", "HOLD", "100.00", "Completed 100/0 ");
            row("hold", under, "captured", "HOLD", "80.00", "Completed 80/0 ");
            row("hold", under, "captured", "HOLD", "120.00", "Unknown 0/100 amount_mismatch");
            row("hold", under, "canceled", "HOLD", "100.00", "Canceled 0/0 ");
            row("hold", under, "expired", "HOLD", "100.00", "Canceled 0/0 ");
            row("hold", under, "declined", "HOLD", "100.00", "Authorized 0/100 ");
            row("hold", under, "authorized", "OTHER", "100.00", "Authorized 0/100 late_authorization");
        }
        row("hold", "lost", "captured", "OTHER", "100.00", "Authorized 0/100 unexpected_charge");
        row("hold", "lost", "expired", "OTHER", "100.00", "Authorized 0/100 ");
        for (const char* under : {"payment", "step", "lost with original"}) {
            row("hold, unknown capture", under, "expired", "HOLD", "100.00", "Unknown 0/100 capture_contradicted");
            row("authorized page, unknown capture", under, "expired", "HOLD", "100.00",
                "Unknown 0/0 capture_contradicted");
            row("hold, unknown capture", under, "captured", "HOLD", "100.00", "Completed 100/0 ");
            row("hold, unknown cancellation", under, "expired", "HOLD", "100.00", "Canceled 0/0 ");
        }
        row("failed charge", "payment", "authorized", "HOLD", "100.00", "Failed 0/0 late_authorization");
    }
    void anEventIsAppliedOrOpensACase()
    {
        const QFETCH(QString, state);
        const QFETCH(QString, under);
        const QFETCH(std::string, status);
        const QFETCH(std::string, reference);
        const QFETCH(std::string, amount);
        const QFETCH(std::string, expected);
        ListeningShop shop;
        const Uuid payment = shop.paymentIn(state)->id;
        const Uuid id = under == u"payment" ? payment : under == u"step" ? shop.lastStep->id : Uuid::next();
        JsonWriter event;
        event.member("operationId", id.text()).member("status", status).member("providerReference", reference);
        if (under.endsWith(u"original"))
            event.member("originalOperationId", payment.text());
        shop.deliver(event.member("amount", amount).member("currency", "TRY").take());
        QCOMPARE(shop.books.sql("select coalesce(stage, status) from tekil.payment where operation_id = '"
                                + payment.text() + "'")
                     + " " + shop.spent() + " " + shop.books.cases() + shop.books.complaints(),
                 expected);
    }
};

} // namespace

TEKIL_TEST(UnknownReportsTest)
#include "unknown_reports_test.moc"
