// Property: any order and repetition of events, files, fetches and voids gives the same balances.
#include "core/reconciliation/fetch/fetch_step.h"
#include "tests/db/books/shop_books.h"
#include "tests/support/exhaustive.h"
#include "tests/support/test_main.h"

#include <QTest>

#include <random>

using namespace tekil;
using namespace tekil::test;

namespace {

// One of Stripe's balance transactions, which files, fetches and events all draw on.
struct Movement {
    int id;
    std::string category;
    Wanted payment;
    std::int64_t grossMinor, feeMinor;
    std::string source;

    std::string row() const { return ShopBooks::row(id, category, payment, grossMinor, feeMinor, source); }
    std::string forEvent() const
    {
        JsonWriter json;
        json.member("id", "txn_" + std::to_string(id)).member("currency", "TRY");
        return json.member("amount", decimalFromMinor(grossMinor, 2))
            .member("fee", decimalFromMinor(feeMinor, 2))
            .take();
    }
    std::string forApi() const
    {
        JsonWriter object, json;
        object.member("id", source).member("currency", "try").member("status", "succeeded");
        object.member("object", category.starts_with("dispute") ? "dispute" : category);
        if (!payment.invoice.empty())
            object.member("payment_intent", "pi_" + payment.invoice);
        json.member("id", "txn_" + std::to_string(id)).member("reporting_category", category).member("currency", "try");
        json.number("amount", grossMinor).number("fee", feeMinor).number("net", grossMinor - feeMinor);
        json.number("created", ShopBooks::dayStart() + id).number("available_on", ShopBooks::dayStart());
        return json.member("status", "available").raw("source", object.take()).take();
    }
};

class Story {
public:
    explicit Story(unsigned seed) : m_random(seed)
    {
        shop.useStripe();
        const Wanted lost = shop.topUp("A", 10'000), won = shop.topUp("B", 6'000), twice = shop.topUp("C", 9'000);
        shop.spend(20'000);
        m_truth = {{1, "charge", lost, 10'000, 300, "ch_A"},          {2, "charge", won, 6'000, 200, "ch_B"},
                   {3, "charge", twice, 9'000, 250, "ch_C"},          {4, "dispute", lost, -10'000, 1'500, "du_A"},
                   {5, "dispute", won, -6'000, 1'500, "du_B"},        {6, "dispute_reversal", won, 6'000, -500, "du_B"},
                   {7, "dispute", twice, -2'000, 100, "du_C1"},       {8, "dispute", twice, -2'000, 100, "du_C2"},
                   {9, "dispute_reversal", twice, 2'000, 0, "du_C2"}, {10, "other_adjustment", {}, -50, 0, "adj_1"},
                   {11, "payout", {}, -9'500, 0, "po_1000001"}};
        addEvent(lost, "disputed", "du_A", "100.00", {3});
        addEvent(lost, "dispute_lost", "du_A", "100.00", {3});
        addEvent(won, "dispute_inquiry", "du_B", "60.00", {});
        addEvent(won, "disputed", "du_B", "60.00", {4});
        addEvent(won, "dispute_won", "du_B", "60.00", {4, 5});
        addEvent(twice, "disputed", "du_C2", "20.00", {7});
        addFilesAndFetches();
    }

    void play()
    {
        while (!m_steps.empty()) {
            const auto next = m_steps.begin() + static_cast<std::ptrdiff_t>(below(m_steps.size()));
            const auto step = *next;
            if (below(5) != 0) // else it comes again
                m_steps.erase(next);
            step();
        }
    }

    ShopBooks shop;
    std::string log;

private:
    std::size_t below(std::size_t limit) { return m_random() % limit; }

    void addEvent(const Wanted& payment, const std::string& status, const std::string& reference,
                  const std::string& amount, const std::vector<std::size_t>& movements)
    {
        std::string list;
        for (const std::size_t index : movements)
            list += (list.empty() ? "" : ",") + m_truth.at(index).forEvent();
        m_steps.emplace_back([=, this] {
            log += status + " " + reference + "; ";
            shop.event(payment, status, reference, amount, ",\"movements\":[" + list + "]");
        });
    }

    // Two files and a fetch that overlap, and together list every movement.
    void addFilesAndFetches()
    {
        std::array<std::string, 3> parts;
        std::string wrong;
        for (const Movement& movement : m_truth) {
            const std::size_t owner = below(parts.size());
            for (std::size_t part = 0; part < parts.size(); ++part)
                if (part == owner || below(3) == 0)
                    parts.at(part) += part < 2 ? movement.row() : (parts[2].empty() ? "" : ",") + movement.forApi();
            Movement misread = movement;
            misread.feeMinor += 7;
            if (movement.category != "payout" && below(3) == 0)
                wrong += (below(2) == 0 ? misread : movement).row();
        }
        wrong += Movement{20, "dispute", m_truth[2].payment, -3'000, 900, "du_none"}.row()
                 + Movement{21, "charge", {}, 777, 11, "ch_none"}.row();
        for (const std::string& file : {ShopBooks::reportOf(parts[0]), ShopBooks::reportOf(parts[1]),
                                        ShopBooks::statementOf("95,00", "po_1000001")})
            m_steps.emplace_back([=, this] { import(file, below(2) == 0, true); });
        m_steps.emplace_back([=, this] { import(ShopBooks::reportOf(wrong), true, false); });
        m_steps.emplace_back([=, this] { fetchList(parts[2]); });
    }

    // A right file that is voided is imported again later.
    void import(const std::string& content, bool isVoided, bool isRight)
    {
        const std::string file = shop.load(content);
        log += (isRight ? "import " : "import wrong ") + file + "; ";
        if (!isVoided)
            return;
        m_steps.emplace_back([=, this] {
            log += "void " + file + " " + shop.act("void_settlement", file) + "; ";
            if (isRight)
                m_steps.emplace_back([=, this] { import(content, false, true); });
        });
    }

    void fetchList(const std::string& transactions)
    {
        log += "fetch; ";
        shop.sql("update tekil.settlement_fetch set next_at = clock_timestamp()");
        const auto respond = [&transactions](const http::OutRequest& request) {
            const bool isListed = request.path.starts_with("/v1/balance")
                                  && request.path.find("[gte]=" + std::to_string(ShopBooks::dayStart()))
                                         != std::string::npos;
            return parseJson(R"({"has_more":false,"data":[)" + (isListed ? transactions : "") + "]}");
        };
        while (const auto step = must(fetch::takeStep(shop.engine)))
            if (const auto done = fetch::runStep(shop.importer, *step, respond, [] { return true; }); !done)
                qFatal("%s", done.error().detail.c_str());
        shop.apply();
    }

    std::mt19937 m_random;
    std::vector<Movement> m_truth;
    std::vector<std::function<void()>> m_steps;
};

class AnyOrderTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theBalancesAreTheSame_data() // NOLINT(readability-identifier-naming): QTest's name
    {
        QTest::addColumn<int>("seed");
        const int seeds = std::max(isExhaustive() ? 6 : 2, qEnvironmentVariableIntValue("TEKIL_SEEDS"));
        for (int seed = 1; seed <= seeds; ++seed)
            QTest::addRow("seed %d", seed) << seed;
    }
    void theBalancesAreTheSame()
    {
        QFETCH(int, seed);
        Story story(static_cast<unsigned>(seed));
        story.play();
        ShopBooks& shop = story.shop;
        // 250.00 topped up and 200.00 spent; 120.00 stays charged back. Fees of 34.50 and 0.50 leave 95.00 to pay out.
        const std::string seen = shop.walletHas() + "; " + shop.system() + "; " + shop.openCases() + "; "
                                 + shop.sql("select string_agg(reference || ' ' || status, ', ' order by reference) "
                                            "from tekil.dispute where status <> 'voided'")
                                 + shop.complaints();
        QVERIFY2(seen
                     == "0/7000; adjustments -50, bank -9500, fees -3450, receivable -7000; debt 7000; "
                        "du_A lost, du_B won, du_C1 open, du_C2 won",
                 (seen + "\nafter " + story.log).c_str());
    }
};

TEKIL_TEST(AnyOrderTest)

} // namespace

#include "any_order_test.moc"
