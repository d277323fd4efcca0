// Checkouts: reports that come early, late, twice or never, and the inquiries about open pages.
#include "tests/db/stages/shop.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;
using namespace std::string_literals;

class PageTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init() { shop = std::make_unique<StagedShop>(); }
    void cleanup()
    {
        const auto ended = std::move(shop);
        QCOMPARE(ended->books.complaints(), ""s);
    }

    void theKeyFollowsThePayment()
    {
        const auto page = shop->page();
        QCOMPARE(shop->told(), "202 AwaitingCustomer"s);
        QCOMPARE(shop->repeat(page, "redirectUrl"), "202 AwaitingCustomer https://pay.example/p/1"s);
        for (const char* status : {"captured", "awaiting_customer", "captured", "expired"})
            shop->report(page, {status, "PAID", {}, kPage + kCard});
        QCOMPARE(shop->repeat(page, "redirectUrl") + shop->books.cases(), "201 Completed "s);
        QCOMPARE(shop->messages(page), "payment.completed"s);
        QCOMPARE(shop->spent() + " " + shop->books.collected(), "0/0 20000/0"s);
    }

    void aSavedCardIsStoredOnlyEncryptedAndCanBeErased()
    {
        const auto page = shop->answer(shop->startPage(), {"captured", "PAID", {}, kCard});
        shop->report(page, {"captured", "SECOND", {}, kCard});
        shop->repeat(page);
        const std::string body = operations::withSavedMethod(shop->response.body, shop->context.options.secretsKey);
        QVERIFY2(body.ends_with(kCard + "}"), body.c_str());
        QVERIFY(operations::withSavedMethod(shop->response.body, std::nullopt).find("aymentMethod")
                == std::string::npos);
        QCOMPARE(shop->books.sql("select string_agg(tablename, ' ') from pg_tables where schemaname = 'tekil' and "
                                 "query_to_xml('select t::text from tekil.' || tablename || ' t', false, false, "
                                 "'')::text like '%tok_saved%'"),
                 ""s);
        shop->books.sql("select tekil.erase_customer(merchant_id, 'C-1') from tekil.merchant");
        QCOMPARE(shop->of(page, "concat(saved_method, return_url, customer_id)"), ""s);
    }

    void aCustomerWithAnOpenPageCannotBeErased()
    {
        shop->page();
        QCOMPARE(shop->books.sql("select (tekil.customer_erasure(merchant_id, 'C-1')).problem::text like "
                                 "'%open_payment%' from tekil.merchant"),
                 "t"s);
    }

    void anEventMayOvertakeTheResponse()
    {
        const auto page = shop->startPage();
        shop->run<operations::AttemptStep>(page);
        shop->report(page, {"captured"});
        page->outcome = operations::Outcome::of(
            {.proof = providers::Proof::AwaitingCustomer, .reference = "REF", .httpStatus = 201});
        shop->run<operations::FinishStep>(page);
        QCOMPARE(shop->told() + shop->books.cases(), "201 Completed"s);
        QCOMPARE(shop->books.count("provider_attempt where state = 'open'"), "0"s);
    }

    void aPageWithoutAUsableAddressIsUnknown()
    {
        const auto page = shop->answer(shop->startPage(),
                                       {"awaiting_customer", "P", {}, ",\"redirectUrl\":\"javascript:pay()\""});
        QCOMPARE(shop->of(page, "stage || ' ' || unknown_reason"), "Unknown no_page"s);
        shop->report(page, {"awaiting_customer", "P", {}, kPage});
        QCOMPARE(shop->repeat(page), "202 AwaitingCustomer"s);
    }

    void aSecondTabThatAlsoPaysIsACase()
    {
        const auto page = shop->page();
        shop->report(page, {"captured", "FIRST"});
        shop->report(page, {"captured", "SECOND"});
        QCOMPARE(shop->books.collected() + " " + shop->books.cases(), "20000/0 duplicate_charge"s);
    }

    void onlyTheProviderExpiresAPage()
    {
        const auto paid = shop->page(), abandoned = shop->page();
        shop->books.sql(
            "update tekil.staged_payment set page_expires_at = now() - interval '1 minute', inquiry_at = now()");
        QCOMPARE(take(), 2);
        QCOMPARE(shop->status(paid), "AwaitingCustomer"s);
        shop->report(paid, {"captured"});
        shop->report(abandoned, {"expired"});
        QCOMPARE(shop->repeat(paid), "201 Completed"s);
        QCOMPARE(shop->repeat(abandoned), "402 Failed"s);
        QCOMPARE(shop->member("failureCode") + " " + shop->of(abandoned, "inquiry_at is not null"), "expired t"s);
        shop->report(abandoned, {"captured"});
        QCOMPARE(shop->status(abandoned) + " " + shop->books.cases(), "Failed late_capture"s);
    }

    void aPageThatNobodyExplainsBecomesUnknown_data()
    {
        QTest::addColumn<bool>("canInquire");
        QTest::newRow("failing inquiries") << true;
        QTest::newRow("no inquiries") << false;
    }
    void aPageThatNobodyExplainsBecomesUnknown()
    {
        QFETCH(bool, canInquire);
        shop->books.sql("update tekil.provider set can_inquiry = "s + (canInquire ? "true" : "false"));
        const auto page = shop->page();
        for (int i = 0; i < 6; ++i) {
            QCOMPARE(shop->status(page), "AwaitingCustomer"s);
            shop->books.sql(
                "update tekil.staged_payment set page_expires_at = now() - interval '2 hours', inquiry_at = now();"
                "delete from tekil.inquiry_allowance");
            QCOMPARE(take(), canInquire ? 1 : 0);
            shop->books.sql("select tekil.end_overdue_stages(10, null)");
        }
        QCOMPARE(shop->of(page, "stage || ' ' || unknown_reason"), "Unknown page_overdue"s);
        shop->report(page, {"captured"});
        QCOMPARE(shop->status(page), "Completed"s);
    }

    void anotherAmountIsUnknownWithACase()
    {
        const auto page = shop->page();
        shop->report(page, {"captured", "REF", "10.00"});
        shop->report(page, {"expired"});
        QCOMPARE(shop->status(page) + " " + shop->books.cases(), "Unknown amount_mismatch"s);
        QCOMPARE(shop->books.collected(), "10000/0"s);
    }

    void aCancellationRacesThePage_data()
    {
        QTest::addColumn<std::string>("page");
        QTest::addColumn<std::string>("cancellation");
        QTest::addColumn<std::string>("end");
        QTest::newRow("paid first") << "captured"s << "declined"s << "402 Completed "s;
        QTest::newRow("its event comes first") << "expired"s << "canceled"s << "201 Canceled "s;
        QTest::newRow("expired first") << "expired"s << "declined"s << "201 Canceled "s;
        QTest::newRow("both") << "captured"s << "canceled"s << "402 Completed cancellation_contradicted"s;
    }
    void aCancellationRacesThePage()
    {
        QFETCH(std::string, page);
        QFETCH(std::string, cancellation);
        QFETCH(std::string, end);
        const auto checkout = shop->page();
        const auto cancel = shop->cancel(checkout);
        shop->report(checkout, {page});
        shop->answer(cancel, {cancellation});
        QCOMPARE(shop->told() + " " + shop->books.cases(), end);
    }

    void anUnknownCancellationEndsWithItsPayment()
    {
        const auto page = shop->page(true);
        const auto cancel = shop->lose(shop->cancel(page));
        const auto notFound = [&] {
            shop->books.makeDue(cancel->id);
            return shop->books.end(cancel->id, shop->books.take(cancel->id),
                                   {.proof = "not_found", .reference = {}, .httpStatus = 404, .asked = true},
                                   std::nullopt);
        };
        QCOMPARE(notFound(), "done Unknown"s);
        shop->report(page, {"expired"});
        QCOMPARE(notFound(), "done Failed"s);
        QCOMPARE(shop->repeat(cancel), "201 Canceled"s);
        shop->report(page, {"authorized"});
        QCOMPARE(shop->books.cases(), "late_authorization"s);
    }

    void aProviderThatCannotClosePagesRefusesTheCancellation()
    {
        const auto page = shop->page();
        shop->books.sql("update tekil.provider_kind set cancels_pages = false");
        shop->cancel(page);
        QCOMPARE(shop->response.kind, operations::Response::Kind::WrongStatus);
    }

    void aManualPageBecomesAHold()
    {
        const auto page = shop->page(true), failed = shop->page(true);
        shop->report(page, {"authorized", "HOLD", {}, kCard});
        shop->report(page, {"declined"});
        QCOMPARE(shop->repeat(page), "201 Authorized"s);
        const auto capture = shop->capture(page, "{\"amount\":\"25.00\"}");
        QCOMPARE(capture->call.paymentReference, "HOLD"s);
        shop->answer(capture, {"captured"});
        QVERIFY(
            operations::withSavedMethod(shop->response.body, shop->context.options.secretsKey).ends_with(kCard + "}"));
        QCOMPARE(shop->books.collected(), "12500/0"s);
        shop->report(failed, {"declined"});
        shop->report(failed, {"authorized"});
        QCOMPARE(shop->status(failed) + " " + shop->books.cases(), "Failed late_authorization"s);
    }

    void inquiriesStayWithinTheAllowanceAndPromptedOnesGoFirst()
    {
        std::vector<OperationPtr> pages(8);
        std::ranges::generate(pages, [this] { return shop->page(); });
        QCOMPARE(shop->books.count("staged_payment where inquiry_at > created_at"), "8"s);
        // One a minute, of which two can be saved up.
        shop->books.sql(
            "update tekil.provider set rate_per_minute = 2; update tekil.staged_payment set inquiry_at = now();"
            "select tekil.prompt_inquiry('"
            + pages.back()->id.text() + "')");
        QCOMPARE(take(), 1);
        QCOMPARE(shop->of(pages.back(), "is_prompted"), "f"s);
        QCOMPARE(take(), 0);
        shop->books.sql("update tekil.inquiry_allowance set spent_until = now() - interval '1 day'");
        QCOMPARE(take({shop->books.provider}), 0);
        QCOMPARE(take(), 1);
        QCOMPARE(take(), 0);
    }

private:
    int take(const std::vector<std::int64_t>& closed = {}) const
    {
        return must(shop->books.engine.run(sql::stages::takeInquiries, db::Params().add(closed))).count();
    }

    std::unique_ptr<StagedShop> shop;
};

TEKIL_TEST(PageTest)
#include "page_test.moc"
