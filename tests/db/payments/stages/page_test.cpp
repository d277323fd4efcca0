// Checkouts: reports that come early, late, twice or never, and the inquiries about open pages.
#include "tests/db/payments/stages/shop.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;
using namespace std::string_literals;

class PageTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init() { m_shop = std::make_unique<StagedShop>(); }
    void cleanup()
    {
        const auto ended = std::move(m_shop);
        QCOMPARE(ended->books.complaints(), ""s);
    }

    void theKeyFollowsThePayment()
    {
        const auto page = m_shop->page();
        QCOMPARE(m_shop->told(), "202 AwaitingCustomer"s);
        QCOMPARE(m_shop->repeat(page, "redirectUrl"), "202 AwaitingCustomer https://pay.example/p/1"s);
        for (const char* status : {"captured", "awaiting_customer", "captured", "expired"})
            m_shop->report(page, {status, "PAID", {}, kPage + kCard});
        QCOMPARE(m_shop->repeat(page, "redirectUrl") + m_shop->books.cases(), "201 Completed "s);
        QCOMPARE(m_shop->messages(page), "payment.completed"s);
        QCOMPARE(m_shop->spent() + " " + m_shop->books.collected(), "0/0 20000/0"s);
    }

    void aSavedCardIsStoredOnlyEncryptedAndCanBeErased()
    {
        const auto page = m_shop->answer(m_shop->startPage(), {"captured", "PAID", {}, kCard});
        m_shop->report(page, {"captured", "SECOND", {}, kCard});
        m_shop->repeat(page);
        const std::string body = operations::withSavedMethod(m_shop->response.body, m_shop->context.options.secretsKey);
        QVERIFY2(body.ends_with(kCard + "}"), body.c_str());
        QVERIFY(operations::withSavedMethod(m_shop->response.body, std::nullopt).find("aymentMethod")
                == std::string::npos);
        QCOMPARE(m_shop->books.sql("select string_agg(tablename, ' ') from pg_tables where schemaname = 'tekil' and "
                                   "query_to_xml('select t::text from tekil.' || tablename || ' t', false, false, "
                                   "'')::text like '%tok_saved%'"),
                 ""s);
        m_shop->books.sql("select tekil.erase_customer(merchant_id, 'C-1') from tekil.merchant");
        QCOMPARE(m_shop->of(page, "concat(saved_method, return_url, customer_id)"), ""s);
    }

    void aCardFromALaterReportIsKeptUntilAnErasure()
    {
        const auto page = m_shop->page(true);
        m_shop->report(page, {"authorized"});
        const auto capture = m_shop->answer(m_shop->capture(page), {"captured"});
        const std::string first = m_shop->response.body;
        m_shop->report(page, {"captured", "REF", {}, kCard});
        QCOMPARE(m_shop->of(page, "saved_method is not null") + " " + m_shop->messages(page),
                 "t payment.authorized payment.completed payment.updated"s);
        m_shop->repeat(capture);
        QCOMPARE(m_shop->response.body, first);
        m_shop->books.sql("select tekil.erase_customer(merchant_id, 'C-1') from tekil.merchant");
        m_shop->report(page, {"captured", "REF", {}, kCard});
        QCOMPARE(m_shop->of(page, "saved_method"), ""s);
    }

    void aPageThatNobodyCanReachFails()
    {
        m_shop->books.sql("update tekil.provider set can_idempotent = false");
        const auto page = m_shop->lose(m_shop->startPage());
        QCOMPARE(m_shop->status(page), "Unknown"s);
        m_shop->books.makeDue(page->id);
        m_shop->books.end(page->id, m_shop->books.take(page->id),
                          {.proof = "not_found", .reference = {}, .httpStatus = 404, .asked = true}, std::nullopt);
        QCOMPARE(m_shop->status(page), "Failed"s);
    }

    void anOverduePageFailsUnlessSomebodyMayHaveIt_data()
    {
        QTest::addColumn<QString>("state");
        QTest::addColumn<QString>("becomes");
        for (const auto& [state, becomes] : {std::pair("unsent", "Failed"),
                                             {"being sent", "Failed"},
                                             {"lost", "Failed"},
                                             {"arrived", "AwaitingCustomer"},
                                             {"pending", "Unknown"},
                                             {"restored", "Unknown"}})
            QTest::newRow(state) << QString::fromLatin1(state) << QString::fromLatin1(becomes);
    }
    // By the engine that its client asked, or by recovery after that engine has died.
    void anOverduePageFailsUnlessSomebodyMayHaveIt()
    {
        QFETCH(QString, state);
        QFETCH(QString, becomes);
        const auto waitedFor = m_shop->startPage(), orphaned = m_shop->startPage();
        for (const auto& page : {waitedFor, orphaned})
            if (state == u"being sent")
                m_shop->run<operations::AttemptStep>(page);
            else if (state == u"arrived" || state == u"pending")
                m_shop->answer(page,
                               {state == u"pending" ? "pending" : "awaiting_customer", page->id.text(), {}, kPage});
            else if (state != u"unsent")
                m_shop->lose(page);
        if (state == u"restored")
            m_shop->books.sql("update tekil.provider_attempt set why = 'restored' where state = 'no_answer'");
        const std::string before = m_shop->status(orphaned);
        giveUp(waitedFor);
        endOverdue();
        QCOMPARE(m_shop->status(waitedFor) + " " + m_shop->status(orphaned), becomes.toStdString() + " " + before);
        m_shop->books.sql("update tekil.staged_payment set overdue_at = overdue_at - interval '30 seconds'");
        endOverdue();
        QCOMPARE(m_shop->status(orphaned), becomes.toStdString());
        QCOMPARE(m_shop->books.count("business_identity where invoice_id like 'order-%'"),
                 becomes == u"Failed" ? "0"s : "2"s);
    }

    void moneyOnAPageThatWasGivenUpIsACase_data()
    {
        QTest::addColumn<QString>("report");
        QTest::addColumn<QString>("cases");
        for (const auto& [report, cases] : {std::pair("awaiting_customer", ""),
                                            {"expired", ""},
                                            {"captured", "late_capture"},
                                            {"authorized", "late_authorization"}})
            QTest::newRow(report) << QString::fromLatin1(report) << QString::fromLatin1(cases);
    }
    void moneyOnAPageThatWasGivenUpIsACase()
    {
        QFETCH(QString, report);
        QFETCH(QString, cases);
        const auto page = m_shop->lose(m_shop->startPage());
        giveUp(page);
        QCOMPARE(m_shop->of(page, "inquiry_at is not null"), "t"s);
        m_shop->report(page, {report.toStdString(), "P", {}, kPage});
        QCOMPARE(m_shop->repeat(page, "retry") + m_shop->member("redirectUrl"), "402 Failed new-key"s);
        QCOMPARE(m_shop->books.cases(), cases.toStdString());
    }

    void aCustomerWithAnOpenPageCannotBeErased()
    {
        m_shop->page();
        QCOMPARE(m_shop->books.sql("select (tekil.customer_erasure(merchant_id, 'C-1')).problem::text like "
                                   "'%open_checkout%' from tekil.merchant"),
                 "t"s);
    }

    void anEventMayOvertakeTheResponse()
    {
        const auto page = m_shop->startPage();
        m_shop->run<operations::AttemptStep>(page);
        m_shop->report(page, {"captured"});
        page->outcome = operations::Outcome::of(
            {.proof = providers::Proof::AwaitingCustomer, .reference = "REF", .httpStatus = 201});
        m_shop->run<operations::FinishStep>(page);
        QCOMPARE(m_shop->told() + m_shop->books.cases(), "201 Completed"s);
        QCOMPARE(m_shop->books.count("provider_attempt where state = 'open'"), "0"s);
    }

    void aPageWithoutAUsableAddressIsUnknown()
    {
        const auto page = m_shop->answer(m_shop->startPage(),
                                         {"awaiting_customer", "P", {}, ",\"redirectUrl\":\"javascript:pay()\""});
        QCOMPARE(m_shop->of(page, "stage || ' ' || unknown_reason"), "Unknown no_page"s);
        m_shop->report(page, {"awaiting_customer", "P", {}, kPage});
        QCOMPARE(m_shop->repeat(page), "202 AwaitingCustomer"s);
    }

    void aSecondTabThatAlsoPaysIsACase()
    {
        const auto page = m_shop->page();
        m_shop->report(page, {"captured", "FIRST"});
        m_shop->report(page, {"captured", "SECOND"});
        QCOMPARE(m_shop->books.collected() + " " + m_shop->books.cases(), "20000/0 duplicate_charge"s);
    }

    void onlyTheProviderExpiresAPage()
    {
        const auto paid = m_shop->page(), abandoned = m_shop->page();
        m_shop->books.sql(
            "update tekil.staged_payment set page_expires_at = now() - interval '1 minute', inquiry_at = now()");
        QCOMPARE(take(), 2);
        QCOMPARE(m_shop->status(paid), "AwaitingCustomer"s);
        m_shop->report(paid, {"captured"});
        m_shop->report(abandoned, {"expired"});
        QCOMPARE(m_shop->repeat(paid), "201 Completed"s);
        QCOMPARE(m_shop->repeat(abandoned), "402 Failed"s);
        QCOMPARE(m_shop->member("failureCode") + " " + m_shop->of(abandoned, "inquiry_at is not null"), "expired t"s);
        m_shop->report(abandoned, {"captured"});
        QCOMPARE(m_shop->status(abandoned) + " " + m_shop->books.cases(), "Failed late_capture"s);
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
        m_shop->books.sql("update tekil.provider set can_inquiry = "s + (canInquire ? "true" : "false"));
        const auto page = m_shop->page();
        for (int i = 0; i < 6; ++i) {
            QCOMPARE(m_shop->status(page), "AwaitingCustomer"s);
            m_shop->books.sql(
                "update tekil.staged_payment set page_expires_at = now() - interval '2 hours', inquiry_at = now();"
                "delete from tekil.inquiry_allowance");
            QCOMPARE(take(), canInquire ? 1 : 0);
            m_shop->books.sql("select tekil.end_overdue_stages(10, null)");
        }
        QCOMPARE(m_shop->of(page, "stage || ' ' || unknown_reason"), "Unknown page_overdue"s);
        m_shop->report(page, {"captured"});
        QCOMPARE(m_shop->status(page), "Completed"s);
    }

    void anotherAmountIsUnknownWithACase()
    {
        const auto page = m_shop->page();
        m_shop->report(page, {"captured", "REF", "10.00"});
        m_shop->report(page, {"expired"});
        QCOMPARE(m_shop->status(page) + " " + m_shop->books.cases(), "Unknown amount_mismatch"s);
        QCOMPARE(m_shop->books.collected(), "10000/0"s);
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
        const auto checkout = m_shop->page();
        const auto cancel = m_shop->cancel(checkout);
        m_shop->report(checkout, {page});
        m_shop->answer(cancel, {cancellation});
        QCOMPARE(m_shop->told() + " " + m_shop->books.cases(), end);
    }

    void anUnknownCancellationEndsWithItsPayment()
    {
        const auto page = m_shop->page(true);
        const auto cancel = m_shop->lose(m_shop->cancel(page));
        const auto notFound = [&] {
            m_shop->books.makeDue(cancel->id);
            return m_shop->books.end(cancel->id, m_shop->books.take(cancel->id),
                                     {.proof = "not_found", .reference = {}, .httpStatus = 404, .asked = true},
                                     std::nullopt);
        };
        QCOMPARE(notFound(), "done Unknown"s);
        m_shop->report(page, {"expired"});
        QCOMPARE(notFound(), "done Failed"s);
        QCOMPARE(m_shop->repeat(cancel), "201 Canceled"s);
        m_shop->report(page, {"authorized"});
        QCOMPARE(m_shop->books.cases(), "late_authorization"s);
    }

    void aProviderThatCannotClosePagesRefusesTheCancellation()
    {
        const auto page = m_shop->page();
        m_shop->books.sql("update tekil.provider_kind set cancels_pages = false");
        m_shop->cancel(page);
        QCOMPARE(m_shop->response.kind, operations::Response::Kind::WrongStatus);
    }

    void aManualPageBecomesAHold()
    {
        const auto page = m_shop->page(true), failed = m_shop->page(true);
        m_shop->report(page, {"authorized", "HOLD", {}, kCard});
        m_shop->report(page, {"awaiting_customer", "PAGE", {}, kPage});
        QCOMPARE(m_shop->repeat(page), "201 Authorized"s);
        const auto capture = m_shop->capture(page, "{\"amount\":\"25.00\"}");
        QCOMPARE(capture->call.paymentReference, "HOLD"s);
        m_shop->answer(capture, {"captured"});
        QVERIFY(operations::withSavedMethod(m_shop->response.body, m_shop->context.options.secretsKey)
                    .ends_with(kCard + "}"));
        QCOMPARE(m_shop->books.collected(), "12500/0"s);
        m_shop->report(failed, {"declined"});
        m_shop->report(failed, {"authorized"});
        QCOMPARE(m_shop->status(failed) + " " + m_shop->books.cases(), "Failed late_authorization"s);
    }

    void inquiriesStayWithinTheAllowanceAndPromptedOnesGoFirst()
    {
        std::vector<OperationPtr> pages(8);
        std::ranges::generate(pages, [this] { return m_shop->page(); });
        QCOMPARE(m_shop->books.count("staged_payment where inquiry_at > created_at"), "8"s);
        // One a minute, of which two can be saved up.
        m_shop->books.sql(
            "update tekil.provider set rate_per_minute = 2; update tekil.staged_payment set inquiry_at = now();"
            "select tekil.prompt_inquiry('"
            + pages.back()->id.text() + "')");
        QCOMPARE(take(), 1);
        QCOMPARE(m_shop->of(pages.back(), "is_prompted"), "f"s);
        QCOMPARE(take(), 0);
        m_shop->books.sql("update tekil.inquiry_allowance set spent_until = now() - interval '1 day'");
        QCOMPARE(take({m_shop->books.provider}), 0);
        QCOMPARE(take(), 1);
        QCOMPARE(take(), 0);
    }

    void aConfiguredRateReplacesTheKindsAllowance()
    {
        for (int page = 0; page < 8; ++page)
            m_shop->page();
        m_shop->books.sql("update tekil.provider_kind set inquiries_per_minute = 1");
        // A second's allowance can be saved up, and at least two inquiries.
        for (const auto& [perMinute, perSecond, taken] :
             {std::tuple("null"s, "null"s, 2), {"600", "null", 5}, {"null", "8", 4}, {"600", "6", 3}}) {
            m_shop->books.sql("update tekil.provider set rate_per_minute = " + perMinute
                              + ", rate_per_second = " + perSecond
                              + "; delete from tekil.inquiry_allowance;"
                                "select tekil.prompt_inquiry(payment_id) from tekil.staged_payment");
            QCOMPARE(take(), taken);
        }
    }

private:
    void giveUp(const OperationPtr& page)
    {
        must(operations::FinishStep(m_shop->context, *m_shop).failWithoutPage(m_shop->books.engine, page->id));
    }
    void endOverdue() { m_shop->books.sql("select tekil.end_overdue_stages(10, gen_random_uuid())"); }
    int take(const std::vector<std::int64_t>& closed = {}) const
    {
        return must(m_shop->books.engine.run(sql::stages::takeInquiries, db::Params().add(closed))).count();
    }

    std::unique_ptr<StagedShop> m_shop;
};

TEKIL_TEST(PageTest)
#include "page_test.moc"
