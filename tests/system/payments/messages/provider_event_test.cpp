// Provider events that come late, early or together with the provider's response cause one outbox message.
#include "core/base/digest.h"
#include "core/base/json.h"
#include "core/base/uuid.h"
#include "core/db/connection.h"
#include "tests/support/engine_lab.h"
#include "tests/support/exhaustive.h"
#include "tests/support/test_main.h"

#include <fstream>
#include <random>

using namespace tekil;
using namespace tekil::test;
using namespace std::chrono_literals;

namespace {

constexpr auto kSecret = "a secret of the provider";

std::string captured(const std::string& id, const std::string& reference)
{
    return JsonWriter()
        .member("providerReference", reference)
        .member("operationId", id)
        .member("status", "captured")
        .member("amount", "10.00")
        .member("currency", "TRY")
        .take();
}

std::string expired(const std::string& id)
{
    std::string body = captured(id, id);
    return body.replace(body.find("captured"), 8, "expired");
}

// Providers and merchants both send again after a 503, which a busy machine can cause.
void untilServed(const std::function<int()>& send)
{
    for (int tries = 0; tries < 100 && send() == 503; ++tries)
        std::this_thread::sleep_for(100ms);
}

struct EventLab : EngineLab {
    explicit EventLab(const LabOptions& options = {}) : EngineLab(options)
    {
        const std::string file = (directory() / "secret").string();
        std::ofstream(file) << kSecret << "\n";
        admin({"provider", "events", "--name", "bank", "--secret-file", file}, "providerId");
        admin({"provider", "set", "--name", "bank", "--features", "checkout"}, "providerId");
    }
    int push(const std::string& body) const
    {
        const std::string now = std::to_string(std::time(nullptr));
        return send("POST", "/providers/bank/events",
                    {"Content-Type: application/json",
                     "Tekil-Signature: t=" + now + ",v1=" + hex(hmacSha256(kSecret, now + "." + body))},
                    body)
            .status;
    }
    std::string openCheckout()
    {
        const std::string terms
            = R"({"amount":"10.00","currency":"TRY","checkout":{"returnUrl":"https://shop.example"})";
        return post(terms + R"(,"invoiceId":")" + freshKey() + "\"}", freshKey()).member("operationId");
    }
    Reply refund(const std::string& id) const
    {
        return send("POST", "/payments/" + id + "/refunds",
                    {"Authorization: Bearer " + apiKey(), "Content-Type: application/json", "Idempotency-Key: r"},
                    R"({"amount":"10.00"})");
    }
    // Stores a payment's event as if another engine had leased it.
    void holdEvent(const std::string& id, const std::string& body)
    {
        owner("insert into tekil.provider_event (provider_id, content_hash, body, received_at, next_at, tries, "
              "subject_id) select provider_id, sha256('held'), '"
              + body + "', now(), 'infinity', 1, operation_id from tekil.payment where operation_id = '" + id + "'");
    }
    bool reaches(const std::string& id, const std::string& stage)
    {
        return becomes("select stage from tekil.payment where operation_id = '" + id + "'", stage);
    }
    bool hasApplied(int events)
    {
        return becomes("select count(*) from tekil.provider_event where state <> 'waiting'", std::to_string(events),
                       90s);
    }
    std::string messages(const std::string& kind) const
    {
        // An ordinary charge gets no message here, because nothing subscribes to it.
        return sql("select count(*) from (select kind from journal.outbox_message union all select 'PaymentCompleted' "
                   "from tekil.compact_reference) m where kind like '"
                   + kind + "'");
    }
};

} // namespace

class ProviderEventTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    // B95
    void aLateCapturedEventDoesNotReviveARefundedPayment()
    {
        EventLab lab;
        lab.admin({"merchant", "refunds", "--name", "shop", "--on"}, "merchantId");
        const Reply paid = lab.post(payment("10.00"), freshKey());
        const std::string id = paid.member("operationId");
        QCOMPARE(lab.refund(id).status, 201);
        const std::int64_t entries = lab.count("ledger_entry");
        QCOMPARE(lab.push(captured(id, paid.member("providerReference"))), 200);
        QVERIFY(lab.hasApplied(1));
        QCOMPARE(lab.sql("select state from tekil.provider_event"), "applied");
        QCOMPARE(lab.sql("select refunded_minor from tekil.payment"), "1000");
        QCOMPARE(lab.count("ledger_entry"), entries);
        QCOMPARE(lab.messages("%"), "3"); // the payment completed; the refund was requested and completed
        QCOMPARE(lab.judge(), "");
    }

    void aLaterEventDoesNotOvertakeOneThatWaitsForALock()
    {
        EventLab lab;
        const std::string paid = lab.openCheckout(), other = lab.openCheckout();
        auto holder = db::Connection::open(lab.engine().dsn());
        QVERIFY(holder && holder->exec("begin; select from tekil.account for no key update"));
        QCOMPARE(lab.push(captured(paid, paid)), 200);
        QVERIFY(lab.becomes("select count(*) from tekil.provider_event where tries > 0", "1"));
        QCOMPARE(lab.push(expired(paid)), 200);
        QCOMPARE(lab.push(expired(other)), 200);
        QVERIFY(lab.reaches(other, "Failed"));
        QVERIFY(holder->exec("commit"));
        QVERIFY(lab.hasApplied(3));
        QCOMPARE(lab.sql("select stage from tekil.payment where operation_id = '" + paid + "'"), "Completed");
    }

    void aLaterEventWaitsForOneThatAnotherEngineHolds_data()
    {
        QTest::addColumn<QString>("then");
        QTest::addColumn<QString>("stage");
        QTest::newRow("its lease ends") << "next_at = now()" << "Completed";
        QTest::newRow("it keeps failing") << "tries = 8" << "Failed";
    }
    void aLaterEventWaitsForOneThatAnotherEngineHolds()
    {
        QFETCH(const QString, then);
        QFETCH(const QString, stage);
        EventLab lab;
        const std::string paid = lab.openCheckout(), other = lab.openCheckout();
        lab.holdEvent(paid, captured(paid, paid));
        QCOMPARE(lab.push(expired(paid)), 200);
        QCOMPARE(lab.push(expired(other)), 200);
        QVERIFY(lab.reaches(other, "Failed"));
        QCOMPARE(lab.sql("select count(*) from tekil.provider_event where tries = 0"), "1");
        lab.owner("update tekil.provider_event set " + then.toStdString() + " where next_at = 'infinity'");
        QVERIFY(lab.reaches(paid, stage.toStdString()));
    }

    void aRefundsEventWaitsForAnEarlierEventOfItsPayment()
    {
        EventLab lab;
        lab.admin({"merchant", "refunds", "--name", "shop", "--on"}, "merchantId");
        const Reply paid = lab.post(payment("10.00"), freshKey());
        const std::string id = paid.member("operationId");
        const Reply refund = lab.refund(id);
        QCOMPARE(refund.status, 201);
        lab.holdEvent(id, captured(id, paid.member("providerReference")));
        QCOMPARE(lab.push(captured(refund.member("refundId"), refund.member("providerReference"))), 200);
        const std::string other = lab.openCheckout();
        QCOMPARE(lab.push(expired(other)), 200);
        QVERIFY(lab.reaches(other, "Failed"));
        QCOMPARE(lab.sql("select count(*) from tekil.provider_event where tries = 0"), "1");
        lab.owner("update tekil.provider_event set next_at = now() where next_at = 'infinity'");
        QVERIFY(lab.hasApplied(3));
    }

    void eventsBehindOneMerchantsLockLeaveRoomForOthers()
    {
        EventLab lab;
        const std::string paid = lab.openCheckout();
        auto holder = db::Connection::open(lab.engine().dsn());
        QVERIFY(holder && holder->exec("begin; select from tekil.account for no key update"));
        // Without a subject, all are due at once, as if they were of different payments.
        lab.owner("insert into tekil.provider_event (provider_id, content_hash, body, received_at, next_at) "
                  "select provider_id, sha256(n::text::bytea), '"
                  + captured(paid, paid)
                  + "', now(), now() "
                    "from tekil.payment, generate_series(1, 2000) n");
        QCOMPARE(lab.push(expired(Uuid::next().text())), 200);
        QVERIFY(lab.hasApplied(1));
        QCOMPARE(lab.sql("select stage from tekil.payment"), "AwaitingCustomer");
        QVERIFY(holder->exec("commit"));
        QVERIFY(lab.reaches(paid, "Completed"));
    }

    // B96. The provider posts its event at a random moment up to 6 ms before or after its response. The first two
    // payments force one order each.
    void anEventThatRacesTheResponseCompletesThePaymentOnce()
    {
        constexpr int kClients = 8;
        const int each = isExhaustive() ? 125 : 15;
        std::unique_ptr<EventLab> lab;
        std::vector<BankCharge> charges;
        std::vector<std::jthread> calls;
        std::mt19937 random(static_cast<unsigned>(each));
        {
            const RawServer provider([&](RawClient& peer) {
                const auto request = parseJson(bodyOf(peer.message()));
                if (!request)
                    return;
                const std::string id = request->find("operationId")->text, body = captured(id, "ref-" + id);
                charges.push_back({id, "10.00", "TRY"});
                const auto pause = [&](bool untilCompleted) {
                    return [&lab, id, untilCompleted, delay = random() % 6'000 * 1us] {
                        std::this_thread::sleep_for(delay);
                        if (untilCompleted)
                            lab->becomes("select status from tekil.payment where operation_id = '" + id + "'",
                                         "Completed");
                    };
                };
                calls.emplace_back([&lab, body, wait = pause(charges.size() == 1)] {
                    wait();
                    untilServed([&] { return lab->push(body); });
                });
                calls.emplace_back([client = std::move(peer), body, wait = pause(charges.size() == 2)]() mutable {
                    wait();
                    client.send("HTTP/1.1 201 Created\r\nConnection: close\r\nContent-Length: "
                                + std::to_string(body.size()) + "\r\n\r\n" + body);
                });
                if (calls.size() > 64)
                    calls.erase(calls.begin(), calls.begin() + 2);
            });
            lab = std::make_unique<EventLab>(LabOptions{
                .capability = "none", .providerArguments = {"--timeout", "60s"}, .providerPort = provider.port()});
            std::vector<std::jthread> clients;
            clients.reserve(kClients);
            for (int client = 0; client < kClients; ++client)
                clients.emplace_back([&] {
                    for (int i = 0; i < each; ++i)
                        untilServed([&, body = payment("10.00"), key = freshKey()] {
                            return lab->post(body, key, {"Prefer: wait=30"}).status;
                        });
                });
        }
        calls.clear();
        QVERIFY(lab->hasApplied(kClients * each));
        QCOMPARE(lab->messages("PaymentCompleted"), std::to_string(kClients * each));
        QCOMPARE(lab->count("ledger_transaction where operation_id is not null"), kClients * each);
        QCOMPARE(lab->count("reconciliation_case"), 0);
        QCOMPARE(lab->sql("select string_agg(distinct outcome, ', ') from tekil.provider_event"),
                 "captured done, captured lost");
        QCOMPARE(lab->judge(charges), "");
    }

    // B97
    void anEventBeforeItsPaymentIsVisibleIsAppliedOnceItAppears()
    {
        EventLab lab;
        const std::string id = Uuid::next().text();
        auto connection = db::Connection::open(lab.engine().dsn());
        auto open = db::Transaction::begin(*connection);
        QVERIFY(open->exec("insert into tekil.idempotency_record (merchant_id, idempotency_key, operation_id, "
                           "hash_version, request_hash, status, account_id, provider_id, payment_type, invoice_id, "
                           "invoice_is_number, amount_minor, currency, lease_holder, locked_until, lease_epoch, "
                           "created_at, expires_at) select merchant_id, 'k', '"
                           + id + "', 1, sha256(''), 'Processing', default_account_id, default_provider_id, 'sale', "
                           + "'1', true, 1000, 'TRY', '" + id + "', now() + interval '1 hour', 1, now(), now() + "
                           + "interval '1 day' from tekil.merchant; select tekil.accept_payments('{" + id
                           + "}', '{1}', '" + id + "'); select tekil.open_attempts('{" + id + "}', '{1}', '{x}', '" + id
                           + "', '1 hour', '1 s')")
                    .ok());
        QCOMPARE(lab.push(captured(id, "early")), 200);
        // Keeps the event young, however slow this machine is, until it has been looked at.
        lab.owner("update tekil.provider_event set received_at = received_at + interval '1 hour'");
        const std::string due = lab.sql("select next_at from tekil.provider_event");
        QVERIFY(lab.becomes("select tries = 0 and next_at <> '" + due + "' from tekil.provider_event", "t"));
        QVERIFY(open->commit().ok());
        QVERIFY(lab.becomes("select status from tekil.payment", "Completed"));
        QCOMPARE(lab.count("reconciliation_case"), 0);

        QCOMPARE(lab.push(captured(Uuid::next().text(), "unmatched")), 200);
        QVERIFY(lab.hasApplied(2));
        QCOMPARE(lab.sql("select kind from tekil.reconciliation_case"), "unexpected_charge");
    }
};

TEKIL_TEST(ProviderEventTest)

#include "provider_event_test.moc"
