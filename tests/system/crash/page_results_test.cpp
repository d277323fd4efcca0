// A page's result comes by an inquiry, after its checkout operation has ended. The engine that inquires is killed at
// each point of that, and another one must reach the same state with one posting.
#include "tests/support/crash_sample.h"
#include "tests/support/lab_traffic.h"
#include "tests/support/site.h"
#include "tests/support/test_main.h"

#include <QTest>

#include <csignal>

using namespace tekil::test;
using namespace std::literals;

namespace {

constexpr std::size_t kIyzicoClass = kStripeClass + 1;
constexpr std::size_t kPageStride = 13; // a prime, so that a sample varies both the result and the point

struct PageStep {
    std::string_view button; // of the bank's page; "cancel" is the merchant's request instead
    const char* state; // stage, pending or not, last decline, credited amount and cases
};

struct PageScenario {
    const char* result;
    std::size_t provider;
    std::vector<PageStep> steps; // the last one is interrupted
    std::string fault = {};

    std::string name() const { return "page / "s + providerClass(provider).name + " / " + result + " / " + fault; }
};

std::vector<PageScenario> pageScenarios()
{
    const PageStep debit{"debit", "Unknown pending"}, failure{"fail", "AwaitingCustomer authentication_failed"};
    const std::vector<PageScenario> results{
        {"debit pending", kStripeClass, {debit}},
        {"debit paid", kStripeClass, {debit, {"clear", "Completed 10000"}}},
        {"debit failed", kStripeClass, {debit, {"bounce", "Failed"}}},
        {"instalments", kIyzicoClass, {{"instalments-3", "Completed 10300"}}},
        {"failed 3-D Secure", kIyzicoClass, {failure}},
        {"canceled, paid late", kIyzicoClass, {failure, {"cancel", "Canceled"}, {"approve", "Canceled late_capture"}}}};
    std::vector<PageScenario> all;
    for (PageScenario scenario : results)
        for (const char* point : {"inquiry.before", "inquiry.after", "finish.before", "finish.after"}) {
            scenario.fault = point + ":crash"s;
            all.push_back(scenario);
        }
    return all;
}

class PageRun {
public:
    PageRun(const Banks& banks, const Site& site, const Engine& shop, const PageScenario& scenario)
        : m_banks(banks), m_site(site), m_shop(shop), m_scenario(scenario)
    {
    }

    // Empty if all is well.
    std::string play()
    {
        const Reply page = Site::post(m_shop.port(), m_scenario.provider, order(), freshKey());
        if (page.member("status") != "AwaitingCustomer")
            return "no page opens: " + page.body;
        m_payment = page.member("operationId");
        for (const PageStep& step : m_scenario.steps) {
            if (step.button == "cancel")
                exchange(m_shop.port(), "POST", "/payments/" + m_payment + "/cancel",
                         Site::headers(m_scenario.provider, freshKey()), "{}");
            else
                exchange(m_banks.portOf(providerClass(m_scenario.provider)), "POST",
                         "/pay/" + page.member("providerReference"), {}, "action=" + std::string(step.button));
            if (&step == &m_scenario.steps.back() && !killInquirer())
                return "the point was never reached";
            reschedule("clock_timestamp()");
            const auto survivor = m_site.start("recovery");
            if (!survivor || !eventually([&] { return state() == step.state; }))
                return "after " + std::string(step.button) + " it is " + state();
            survivor->terminate();
        }
        reschedule("null"); // it must not reach the next scenario's fault
        return {};
    }

private:
    std::string order() const
    {
        const std::string page = "\"checkout\":{\"returnUrl\":\"https://shop.example\"";
        return m_scenario.provider == kStripeClass
                   ? payment("100.00", "EUR", page + "}")
                   : paymentFor(providerClass(kIyzicoClass), "100.00", page + ",\"instalments\":[1,3]}");
    }

    // Moves an inquiry that is scheduled, so a payment that Tekil no longer watches gets none.
    void reschedule(const std::string& time) const
    {
        m_site.sql("update tekil.staged_payment set inquiry_at = " + time
                   + " where inquiry_at is not null and payment_id = '" + m_payment + "'");
    }

    bool killInquirer() const
    {
        reschedule("clock_timestamp()");
        const auto engine = m_site.start("recovery", m_scenario.fault);
        return !engine || engine->process().wait() == -SIGKILL; // it may die before it is ready
    }

    std::string state() const
    {
        return m_site.sql(
            "select concat_ws(' ', p.stage, s.doubt, case p.stage when 'AwaitingCustomer' then s.last_decline_code "
            "end, "
            "(select sum(e.amount_minor) from tekil.ledger_entry e where e.transaction_id = p.operation_id and "
            "e.amount_minor > 0), "
            "(select string_agg(c.kind, ' ') from tekil.reconciliation_case c where c.operation_id = p.operation_id)) "
            "from tekil.payment p join tekil.staged_payment s on s.payment_id = p.operation_id where p.operation_id = '"
            + m_payment + "'");
    }

    const Banks& m_banks;
    const Site& m_site;
    const Engine& m_shop;
    const PageScenario& m_scenario;
    std::string m_payment;
};

class PageResultsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aResultIsAppliedOnceWhereItsInquirerIsKilled()
    {
        makeClusterDurable();
        const Banks banks("");
        const Site site(banks, {.timeout = "30s", .hasAdapters = true});
        site.sql("update tekil.provider set payment_methods = 'card,sepa_debit' where kind = 'stripe'");
        site.sql("update tekil.provider_kind set inquiries_per_minute = 6000");
        const auto shop = site.startWithLongLease("api");
        QVERIFY(shop != nullptr);
        const std::vector<PageScenario> scenarios = crashSample(pageScenarios(), kPageStride);
        for (const PageScenario& scenario : scenarios) {
            const std::string complaint = PageRun(banks, site, *shop, scenario).play();
            QVERIFY2(complaint.empty(), (scenario.name() + ": " + complaint).c_str());
        }
        QCOMPARE(site.judge(banks.charges()), ""s);
        qInfo("%zu scenarios, 0 complaints", scenarios.size());
    }
};

TEKIL_TEST(PageResultsTest)

} // namespace

#include "page_results_test.moc"
