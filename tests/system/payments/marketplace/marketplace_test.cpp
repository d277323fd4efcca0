// A marketplace's month, seeded: customers pay on the bank's page, orders are captured, refunded and disputed, sellers
// get their share and withdraw it, and some withdrawals come back. Engines are killed on the way, and the bank loses
// responses. The test keeps its own balances. At the end everyone withdraws the rest, and finance closes the month.
#include "core/base/clock.h"
#include "core/base/json.h"
#include "core/base/money.h"
#include "core/providers/event_signature.h"
#include "tests/support/exhaustive.h"
#include "tests/support/lab_traffic.h"
#include "tests/support/site.h"
#include "tests/support/test_main.h"
#include "tests/support/webhook_receiver.h"
#include "tests/system/admin/people/office.h"

#include <QTest>

#include <array>
#include <csignal>
#include <random>

using namespace tekil;
using namespace tekil::test;
using namespace std::string_literals;

namespace {

const int kDays = isExhaustive() ? 30 : 12;
constexpr std::uint64_t kSeed = 20'270'131;
constexpr const char* kSecret = "the event secret of this marketplace";
constexpr const char* kCollection = ""; // a withdrawal's default account
constexpr std::array kPlaces{"claim.after", "accept.after",  "attempt.after",
                             "send.after",  "finish.before", "finish.after"};

void require(bool holds, const std::string& what)
{
    if (!holds)
        qFatal("%s", what.c_str());
}

JsonWriter moneyOf(std::int64_t minor)
{
    JsonWriter json;
    json.member("amount", decimalFromMinor(minor, 2)).member("currency", "TRY");
    return json;
}

class Marketplace : public Office {
public:
    Marketplace();

    void liveDay(int day);
    void withdrawEverything();
    void importFiles();
    void closeMonth();
    std::string reportedBalances() const;
    std::string ownBalances() const;

    std::map<std::string, int> seen; // what the month has had

private:
    bool oneIn(unsigned times) { return m_random() % times == 0; }
    Reply send(const std::string& path, const std::string& body, int status = 201);
    void reach(const std::string& path, const std::string& status) const;
    void sell();
    void dispute(const std::string& payment, std::int64_t minor);
    void withdraw(const std::string& account, bool mayComeBack);
    void import(const std::string& content, const std::string& profile);

    std::mt19937_64 m_random{kSeed};
    std::vector<std::string> m_sellers;
    std::string m_collection;
    std::map<std::string, std::int64_t> m_balances; // by account, in minor units
    std::string m_chargebacks; // rows of the next file of them
    std::vector<std::int64_t> m_dayEndsUs{wallClockUs() - 60'000'000};
    int m_count = 0;
};

Marketplace::Marketplace()
    : Office({.providerArguments = {"--features", "authorize,checkout,withdraw", "--timeout", "10s", "--inquiry-grace",
                                    "100ms"}})
{
    const std::string secretFile = lab.directory() / "events";
    std::ofstream(secretFile) << kSecret;
    lab.admin({"provider", "events", "--name", "bank", "--secret-file", secretFile}, "providerId");
    lab.admin({"merchant", "refunds", "--name", "shop", "--on"}, "merchantId");
    lab.admin(
        {"merchant", "withdrawals", "--name", "shop", "--on", "--approve-above", "400", "--daily-limit", "100000"},
        "merchantId");
    const std::string url = "http://127.0.0.1:" + std::to_string(lab.engine().port()) + "/providers/bank/events";
    exchange(lab.bankPort(), "POST", "/events", {}, JsonWriter().member("url", url).member("secret", kSecret).take());
    for (const char* seller : {"seller-1", "seller-2", "seller-3"})
        m_sellers.push_back(
            send("/accounts", JsonWriter().member("currency", "TRY").member("customerId", seller).take())
                .member("accountId"));
}

// As a merchant's client does: the same key until the response is the expected one. Some requests first go to an engine
// that dies.
Reply Marketplace::send(const std::string& path, const std::string& body, int status)
{
    const Texts headers{"Authorization: Bearer " + lab.apiKey(), "Content-Type: application/json",
                        "Idempotency-Key: " + freshKey(), "Prefer: wait=30"};
    if (path != "/accounts" && oneIn(7)) {
        const bool isSent = path != "/transfers" && (path != "/withdrawals" || status == 201);
        const auto victim = start("api",
                                  (isSent ? kPlaces.at(m_random() % kPlaces.size()) : "reply.before") + ":crash"s);
        require(victim != nullptr, "no engine starts");
        exchange(victim->port(), "POST", path, headers, body);
        seen["kills"] += victim->process().wait(std::chrono::seconds(10)) == -SIGKILL ? 1 : 0;
        lab.owner("update tekil.idempotency_record set locked_until = now() where lease_holder is not null and "
                  "lease_epoch = 1");
    }
    Reply reply;
    const auto isEnd = [&] {
        reply = lab.send("POST", path, headers, body);
        return reply.status != 409 && reply.status != 503
               && (reply.status != 202 || reply.member("status") == "AwaitingCustomer"
                   || reply.body.find("awaitingApproval") != std::string::npos);
    };
    require(eventually(isEnd) && reply.status == status, path + " " + body + ": " + reply.body);
    return reply;
}

void Marketplace::reach(const std::string& path, const std::string& status) const
{
    require(eventually([&] { return lab.get(path).member("status") == status; }),
            path + " is not " + status + ": " + lab.get(path).body);
}

void Marketplace::sell()
{
    const std::int64_t price = 5'000 + static_cast<std::int64_t>(m_random() % 20'000);
    const std::string order = "order-" + std::to_string(++m_count);
    const Reply page = send("/payments",
                            moneyOf(price)
                                .member("invoiceId", order)
                                .member("capture", "manual")
                                .raw("checkout", JsonWriter().member("returnUrl", "https://shop.example/back").take())
                                .take(),
                            202);
    const std::string url = page.member("redirectUrl"), id = page.member("operationId"), path = "/payments/" + id;
    exchange(lab.bankPort(), "POST", url.substr(url.find('/', 8)), {}, "action=approve");
    reach(path, "Authorized");
    std::int64_t left = oneIn(3) ? price - 1'000 : price;
    send(path + "/capture", moneyOf(left).take());
    if (oneIn(4)) {
        send(path + "/refunds", moneyOf(1'500).take());
        left -= 1'500;
        ++seen["refunds"];
    }
    m_balances[kCollection] += left;
    if (m_collection.empty())
        m_collection = lab.sql("select account_id from tekil.account where purpose = 'collection'");
    const std::string& seller = m_sellers.at(m_random() % m_sellers.size());
    const std::int64_t share = left * 8 / 10;
    send(
        "/transfers",
        moneyOf(share).member("reference", order).raw("fromAccountId", m_collection).raw("toAccountId", seller).take());
    m_balances[kCollection] -= share;
    m_balances[seller] += share;
    if (oneIn(5))
        dispute(id, left / 10);
}

void Marketplace::dispute(const std::string& payment, std::int64_t minor)
{
    const bool isWon = oneIn(2);
    const std::string reference = "D-" + std::to_string(++m_count);
    for (const char* status : {"disputed", isWon ? "dispute_won" : "dispute_lost"}) {
        const std::string body = moneyOf(minor)
                                     .member("operationId", payment)
                                     .member("status", status)
                                     .member("disputeReference", reference)
                                     .take();
        const std::string signature = providers::signatureOf(body, kSecret,
                                                             std::chrono::seconds(wallClockMs() / 1'000));
        lab.send("POST", "/providers/bank/events", {"Content-Type: application/json", "Tekil-Signature: " + signature},
                 body);
    }
    require(
        lab.becomes("select status from tekil.dispute where reference = '" + reference + "'", isWon ? "won" : "lost"),
        reference);
    const auto row = [&](const char* category, std::int64_t moved) {
        const std::string amount = decimalFromMinor(moved, 2);
        return "txn_" + std::to_string(++m_count) + "," + rfc3339(wallClockUs()) + ",try," + amount + "," + amount + ","
               + category + "," + payment + "\n";
    };
    m_chargebacks += row("dispute", -minor);
    m_chargebacks += isWon ? row("dispute_reversal", minor) : "";
    m_balances[kCollection] -= isWon ? 0 : minor;
    ++seen[isWon ? "won" : "lost"];
}

void Marketplace::withdraw(const std::string& account, bool mayComeBack)
{
    const std::int64_t minor = m_balances[account];
    if (minor == 0)
        return;
    JsonWriter body = moneyOf(minor);
    body.member("reference", "payout-" + std::to_string(++m_count))
        .raw("destination", JsonWriter().member("token", "ba_" + account).take());
    if (!account.empty())
        body.raw("accountId", account);
    const bool needsApproval = minor > 40'000;
    if (mayComeBack && oneIn(5)) {
        lab.script(R"({"rules":[{"when":{"kind":"withdrawal","attempt":1},"do":"drop"}]})");
        ++seen["lost responses"];
    }
    const std::string id = send("/withdrawals", body.take(), needsApproval ? 202 : 201).member("withdrawalId");
    if (needsApproval) {
        const std::string request = lab.sql("select jsonb_build_object('request', jsonb_build_object('requestId', "
                                            "request_id, 'requestVersion', version, "
                                            "'effectHash', effect_hash)) from tekil.action_request where request_id = '"
                                            + id + "'");
        decide("fin1", QJsonDocument::fromJson(QByteArray::fromStdString(request)).object());
        ++seen["approvals"];
    }
    reach("/withdrawals/" + id, "Completed");
    lab.script("{}");
    if (mayComeBack && oneIn(4)) {
        require(exchange(lab.bankPort(), "POST", "/withdrawals/" + id + "/return", {}).status == 200,
                "the bank does not return " + id);
        reach("/withdrawals/" + id, "Returned");
        ++seen["returns"];
    } else {
        m_balances[account] = 0;
    }
}

void Marketplace::import(const std::string& content, const std::string& profile)
{
    const std::string file = lab.directory() / ("file-" + std::to_string(++m_count) + ".csv");
    std::ofstream(file) << content;
    std::string errors;
    const Ended ended = lab.tekild({"settlement", "import", file, "--provider", "bank", "--profile", profile}, &errors);
    require(ended.exitCode == 0, ended.output + errors);
}

// Ends a day.
void Marketplace::importFiles()
{
    const std::int64_t from = m_dayEndsUs.back(), to = m_dayEndsUs.emplace_back(wallClockUs());
    import(exchange(lab.bankPort(), "GET", "/settlement?from=" + rfc3339(from) + "&to=" + rfc3339(to), {}).body,
           "tekil-bank");
    if (!m_chargebacks.empty()) // tekil-bank has none, so they come in Stripe's format
        import(
            "balance_transaction_id,created_utc,currency,gross,net,reporting_category,payment_metadata[operation_id]\n"
                + std::exchange(m_chargebacks, {}),
            "stripe-balance");
}

void Marketplace::liveDay(int day)
{
    sell();
    if (day % 2 == 0)
        withdraw(m_sellers.at(m_random() % m_sellers.size()), true);
    importFiles();
}

void Marketplace::withdrawEverything()
{
    for (const std::string& seller : m_sellers)
        withdraw(seller, false);
    withdraw(kCollection, false);
}

// Moves each simulated day's postings to a day of the past, and closes them all.
void Marketplace::closeMonth()
{
    std::string ends, moves;
    for (const std::int64_t us : m_dayEndsUs)
        ends += (ends.empty() ? "" : ",") + rfc3339(us);
    for (const std::string table : {"tekil.ledger_entry", "tekil.ledger_transaction"})
        moves.append("alter table ")
            .append(table)
            .append(" disable trigger append_only; update ")
            .append(table)
            .append(" set posted_at = posted_at - interval '1 day' * (35 - width_bucket(posted_at, '{")
            .append(ends)
            .append("}'::timestamptz[])); alter table ")
            .append(table)
            .append(" enable trigger append_only;");
    lab.owner(moves + "delete from tekil.account_checkpoint; select tekil.recount_clearing_quarters()");
    const std::string wrong = lab.owner("select string_agg(subject, ', ') from tekil.wrong_clearing_quarters()");
    require(wrong.empty(), "the clearing sums do not follow the moved postings: " + wrong);
    for (const char* day :
         {"select current_date - 34", "select current_date - 2"}) { // the second closes the days between
        const QJsonObject asked = request("ops1", "close_day", lab.sql(day), "null", "reviewed");
        const std::string id = decide("fin1", asked)["request"_L1].toObject()["requestId"_L1].toString().toStdString();
        require(!id.empty() && lab.becomes(statement(id), "executed"), QJsonDocument(asked).toJson().toStdString());
    }
}

std::string Marketplace::reportedBalances() const
{
    std::string all;
    for (const auto& [account, minor] : m_balances)
        all += lab.sql("select available_minor || '/' || reserved_minor from tekil.account_balance where account_id = "
                       + (account.empty() ? m_collection : account))
               + " ";
    return all;
}

std::string Marketplace::ownBalances() const
{
    std::string all;
    for (const auto& [account, minor] : m_balances)
        all += std::to_string(minor) + "/0 ";
    return all;
}

} // namespace

class MarketplaceTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aMonthEndsWithNothingOpen()
    {
        WebhookReceiver receiver;
        Marketplace shop;
        shop.lab.admin({"merchant", "webhook", "--name", "shop", "--url", receiver.url(), "--allow-private"}, "secret");
        for (int day = 1; day <= kDays; ++day) {
            shop.liveDay(day);
            QCOMPARE(shop.reportedBalances(), shop.ownBalances());
        }
        shop.withdrawEverything();
        shop.importFiles();
        QCOMPARE(shop.reportedBalances(), "0/0 0/0 0/0 0/0 "s);
        for (const char* what : {"kills", "refunds", "won", "lost", "lost responses", "approvals", "returns"}) {
            qInfo("%s: %d", what, shop.seen[what]);
            QVERIFY2(shop.seen[what] > 0, what);
        }

        EngineLab& lab = shop.lab;
        const auto received = [&](const char* type) {
            return std::ranges::count(receiver.received(), type, &ReceivedWebhook::type);
        };
        QTRY_COMPARE_WITH_TIMEOUT(received("withdrawal.completed"), lab.count("withdrawal"), 60'000);
        QTRY_COMPARE_WITH_TIMEOUT(received("withdrawal.returned"), shop.seen["returns"], 60'000);
        QVERIFY(lab.becomes("select count(*) from tekil.settlement_consequence where state <> 'done'", "0"));
        QTRY_COMPARE_WITH_TIMEOUT(
            lab.sql("select string_agg(concat_ws(' ', kind, subject, amount_minor), ', ') from tekil.clearing_item"),
            ""s, 60'000);
        QCOMPARE(lab.sql("select string_agg(kind, ' ') from tekil.reconciliation_case"), ""s);
        shop.closeMonth();
        QVERIFY(lab.count("closed_day") > kDays);
        QTRY_COMPARE(lab.owner("select summed_day from tekil.figure_progress"),
                     lab.owner("select max(day) from tekil.closed_day"));
        QCOMPARE(lab.sql("select sum(abs(available_minor) + reserved_minor) from tekil.account where purpose in "
                         "('clearing', 'suspense', 'receivable')"),
                 "0"s);
        QCOMPARE(lab.owner("select closing_minor from tekil.day_balance where account_code like '1200%' order by day "
                           "desc limit 1"),
                 "0"s);
        QCOMPARE(lab.judge(), ""s);
        const Texts complaints = judgeWithdrawals(lab.engine().dsn(), lab.withdrawals());
        QCOMPARE(complaints.empty() ? ""s : complaints.front(), ""s);
    }
};

TEKIL_TEST(MarketplaceTest)
#include "marketplace_test.moc"
