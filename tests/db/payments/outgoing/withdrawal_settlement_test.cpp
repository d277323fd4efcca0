// Withdrawals in settlement files, bank statements and the clearing report.
#include "tests/db/payments/outgoing/treasury.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;

class WithdrawalSettlementTest : public QObject {
    Q_OBJECT

    std::unique_ptr<Treasury> m_shop;

    // Negative: paid. Positive: returned.
    static BankLine line(const OperationPtr& operation, std::int64_t amountMinor, const std::string& reference = {})
    {
        return {reference.empty() ? Treasury::referenceOf(*operation) : reference, operation->id.text(), amountMinor};
    }
    std::string load(const std::vector<BankLine>& lines, reconciliation::ImportOptions options = {}) const
    {
        const QString file = QString::fromStdString(bankFile(lines));
        return m_shop->books.load(QString(file)
                                      .replace(u"\nrefund,"_s, u"\nwithdrawal,"_s)
                                      .replace(u"\ncharge,"_s, u"\nwithdrawal_return,"_s)
                                      .toStdString(),
                                  std::move(options));
    }
    std::string state() const
    {
        return m_shop->funds() + "; " + m_shop->clearingItems() + "; " + m_shop->books.openCases();
    }
    std::string loadFailedPayout() const
    {
        return m_shop->books.load("payout_id,effective_at_utc,currency,gross,reporting_category,balance_transaction_id,"
                                  "payout_status\npo_900000W,"
                                  + ShopBooks::day() + " 00:00:02,try,30.00,payout,txn_2,failed\n");
    }
    std::string checklist() const
    {
        return m_shop->books.sql(
            "select string_agg(kind, ' ' order by kind) from tekil.day_checklist(current_date + 1)");
    }
    // A Stripe balance of 50.00, of which a withdrawal of 30.00 leaves the wallet.
    OperationPtr startAtStripe() const
    {
        m_shop->books.useStripe();
        m_shop->books.report(ShopBooks::row(1, "charge", m_shop->books.topUp("top", 5'000), 5'000));
        const auto operation = m_shop->withdrawal("W",
                                                  R"("reference":"W","amount":30,"accountId":)" + m_shop->books.wallet);
        m_shop->run<operations::ClaimStep>(operation);
        m_shop->books.sql("update tekil.idempotency_record set provider_id = " + std::to_string(m_shop->books.provider)
                          + " where kind = 'withdrawal'");
        m_shop->run<operations::AcceptStep>(operation);
        operation->call.version = std::stoi(
            m_shop->books.sql("select version from tekil.provider where kind = 'stripe'"));
        return operation;
    }

private Q_SLOTS:
    void init() { m_shop = std::make_unique<Treasury>(); }
    void cleanup()
    {
        const auto ended = std::move(m_shop);
        QCOMPARE(ended->books.complaints(), ""s);
    }

    void aLineMovesItFromRecordedToReported()
    {
        const auto paid = m_shop->paid("W", "30");
        QCOMPARE(state(), "70/0; withdrawal -3000; "s);
        load({line(paid, -3'000)});
        QCOMPARE(state(), "70/0; reported -3000; "s);
    }

    void aLineCompletesAnUnknownOneUnderAnyOfItsNames()
    {
        const auto byId = m_shop->unknown("A", "10"), byOrder = m_shop->unknown("B", "20"),
                   absent = m_shop->unknown("C", "5");
        load({line(byId, -1'000), {"po_B", "", -2'000, "TRY", "B"}});
        QCOMPARE(m_shop->status(byId) + " " + m_shop->status(byOrder) + " " + m_shop->status(absent),
                 "Completed Completed Unknown"s);
        QCOMPARE(state(), "65/5; reported -3000; "s);
        QVERIFY2(checklist().find("unknown_withdrawal") != std::string::npos, checklist().c_str());
    }

    void aHeldFileMovesNothingAndBarsADenial()
    {
        const auto lost = m_shop->unknown("A", "10"), paid = m_shop->paid("B", "20");
        const std::string file = load({line(lost, -1'000), line(paid, -2'000), line(paid, 2'000)}, {.hold = true});
        QCOMPARE(m_shop->funds() + " " + m_shop->books.act("resolve_not_paid", lost->id.text()),
                 "70/10 contrary_evidence"s);
        QCOMPARE(m_shop->books.act("apply_settlement", file), "executed"s);
        QCOMPARE(m_shop->books.previewed["amountMinor"_L1].toInteger(), 3'000);
        QCOMPARE(state(), "90/0; reported -1000; "s);
    }

    void aReturnIsPostedOnceWhicheverComesFirst_data()
    {
        QTest::addColumn<QString>("order");
        for (const char* order : {"pre", "per", "rpe", "rep", "epr", "erp"})
            for (const char* start : {"", "u"})
                QTest::addRow("%s%s", start, order) << QString::fromLatin1(start) + QString::fromLatin1(order);
    }
    // p: the paid line; r: the return's line; e: the return's event; u: the response was lost.
    void aReturnIsPostedOnceWhicheverComesFirst()
    {
        QFETCH(QString, order);
        const auto operation = order.startsWith(u'u') ? m_shop->unknown("W", "30") : m_shop->paid("W", "30");
        for (const QChar step : order.right(3)) {
            if (step == u'e')
                m_shop->report(operation, "returned");
            else
                load({line(operation, step == u'p' ? -3'000 : 3'000)});
            QVERIFY(step == u'p' || m_shop->funds() == "100/0");
        }
        QCOMPARE(state(), "100/0; ; "s);
    }

    void aLineThatDisagreesIsACaseThatCanBeBooked()
    {
        const auto more = m_shop->paid("A", "10"), twice = m_shop->paid("B", "20"), failed = m_shop->start("C", "5");
        m_shop->report(failed, "declined");
        load({line(more, -1'100),
              line(twice, -2'000),
              line(twice, -2'000, "po_again"),
              line(failed, -500),
              {"po_panel", "", -700}});
        QCOMPARE(
            m_shop->books.openCases(),
            "unexpected_withdrawal 700, withdrawal_contradicted 500, withdrawal_contradicted 2000, withdrawal_mismatch 100"s);
        QCOMPARE(m_shop->funds(), "44/26"s);
        for (const char* kind :
             {"unexpected_withdrawal", "withdrawal_contradicted", "withdrawal_contradicted", "withdrawal_mismatch"})
            QCOMPARE(m_shop->books.act("book_difference", m_shop->books.caseOf(kind)), "executed"s);
        QCOMPARE(state(), "44/0; reported -6300; suspense 700"s);
    }

    void aWithdrawalThatARestoreLostIsOneCase()
    {
        m_shop->books.strayEvent("paid", "po_lost", "7.00");
        QCOMPARE(m_shop->books.openCases(), "unexpected_withdrawal 700"s);
        load({{"po_lost", m_shop->books.sql("select subject from tekil.reconciliation_case"), -700}});
        QCOMPARE(m_shop->books.sql("select count(*) from console.settlement_exception where is_open"), "1"s);
        QCOMPARE(m_shop->books.openCases(), "unexpected_withdrawal 700"s);
        QCOMPARE(m_shop->books.act("book_difference", m_shop->books.caseOf("unexpected_withdrawal")), "executed"s);
        QCOMPARE(m_shop->books.act("move_suspense", m_shop->books.caseOf("suspense"),
                                   ",\"accountId\":" + m_shop->collection),
                 "executed"s);
        QCOMPARE(state(), "93/0; reported -700; "s);
    }

    void aFailedOneThatWasPaidAndReturnedNeedsNoBooking()
    {
        const auto failed = m_shop->start("W", "5");
        m_shop->report(failed, "declined");
        load({line(failed, -500)});
        QCOMPARE(m_shop->books.openCases(), "withdrawal_contradicted 500"s);
        load({line(failed, 500)});
        QCOMPARE(state(), "100/0; ; "s);
    }

    void aSignThatContradictsItsKindMovesNothing()
    {
        const auto paid = m_shop->paid("W", "30");
        m_shop->books.load(QString::fromStdString(bankFile({line(paid, 3'000)}))
                               .replace(u"\ncharge,"_s, u"\nwithdrawal,"_s)
                               .toStdString());
        QCOMPARE(m_shop->funds() + " " + m_shop->books.openCases(), "70/0 withdrawal_contradicted 3000"s);
    }

    void aVoidTakesBackAReturnThatOnlyItsFileReported()
    {
        const auto alone = m_shop->paid("A", "10"), confirmed = m_shop->paid("B", "20");
        const std::string file = load({line(alone, 1'000), line(confirmed, 2'000)});
        m_shop->report(confirmed, "returned");
        QCOMPARE(m_shop->books.act("void_settlement", file), "executed"s);
        QCOMPARE(m_shop->books.previewed["amountMinor"_L1].toInteger(), 1'000);
        QCOMPARE(m_shop->status(alone) + " " + m_shop->status(confirmed) + " " + state(),
                 "Completed Returned 90/0; withdrawal -1000; "s);
        load({line(alone, -1'000), line(alone, 1'000)});
        QCOMPARE(state(), "100/0; ; "s);
    }

    void whatAVoidedFileEndedGetsACase()
    {
        const auto confirmed = m_shop->unknown("A", "10"), unpaid = m_shop->unknown("B", "20"),
                   unreturned = m_shop->unknown("C", "5");
        QCOMPARE(m_shop->books.act("void_settlement",
                                   load({line(confirmed, -1'000), line(unpaid, -2'000), line(unreturned, 500)})),
                 "executed"s);
        QCOMPARE(m_shop->funds(), "65/5"s);
        load({line(confirmed, -1'000)});
        QCOMPARE(m_shop->books.openCases(), "withdrawal_contradicted 500, withdrawal_contradicted 2000"s);
        for (int i = 0; i < 2; ++i)
            QCOMPARE(m_shop->books.act("book_difference", m_shop->books.caseOf("withdrawal_contradicted")),
                     "executed"s);
        QCOMPARE(state(), "85/0; reported -1000, withdrawal -500; "s);
    }

    void aBankEntryThatNamesItIsNoOpenDeposit()
    {
        m_shop->paid("W", "30");
        m_shop->paid("X", "30");
        m_shop->books.load(ShopBooks::statementOf("30,00", "Transfer po_900000W"));
        QCOMPARE(
            m_shop->books.sql("select w.reference from tekil.deposit join tekil.withdrawal w using (withdrawal_id)"),
            "W"s);
        QCOMPARE(m_shop->books.sql("select count(*) from tekil.open_deposit"), "0"s);
        m_shop->books.load(QString::fromStdString(ShopBooks::statementOf("30,00", "Again po_900000W"))
                               .replace(u"B7"_s, u"B8"_s)
                               .toStdString());
        QCOMPARE(m_shop->books.sql("select count(*) from tekil.open_deposit"), "1"s);
        QCOMPARE(m_shop->books.system(), "bank -3000, clearing 6000, paid_out 3000"s);
    }

    // l: the provider's line; b: the booking of its case; s: the bank's statement.
    void aFailedOneThatWasPaidGetsItsBankDebit_data()
    {
        QTest::addColumn<QString>("order");
        for (const char* order : {"lbs", "lsb", "slb"})
            QTest::newRow(order) << QString::fromLatin1(order);
    }
    void aFailedOneThatWasPaidGetsItsBankDebit()
    {
        QFETCH(QString, order);
        const auto failed = m_shop->start("W", "30");
        m_shop->report(failed, "declined");
        for (const QChar step : order) {
            if (step == u'l')
                load({line(failed, -3'000)});
            else if (step == u's')
                m_shop->books.load(ShopBooks::statementOf("-30,00", "EFT " + failed->id.text()));
            else
                QCOMPARE(m_shop->books.act("book_difference", m_shop->books.caseOf("withdrawal_contradicted")),
                         "executed"s);
        }
        m_shop->books.apply();
        QCOMPARE(m_shop->funds() + "; " + m_shop->books.system() + m_shop->books.openCases(), "70/0; bank 3000"s);
    }

    void aStripePayoutLeavesClearingOnce_data()
    {
        QTest::addColumn<int>("knownAfter"); // files
        for (const int files : {0, 1, 2})
            QTest::addRow("%d", files) << files;
    }
    void aStripePayoutLeavesClearingOnce()
    {
        QFETCH(int, knownAfter);
        const auto operation = startAtStripe();
        m_shop->finish(operation, {.code = "no_answer"});
        const std::array files{ShopBooks::reportOf(ShopBooks::row(2, "payout", {}, -3'000, 0, "po_900000W")),
                               ShopBooks::statementOf("30,00", "STRIPE po_900000W")};
        for (std::size_t loaded = 0; loaded <= files.size(); ++loaded) {
            if (std::cmp_equal(loaded, knownAfter))
                m_shop->report(operation, "paid");
            if (loaded < files.size())
                m_shop->books.load(files[loaded]);
        }
        m_shop->books.apply();
        m_shop->books.apply();
        QCOMPARE(m_shop->books.sql("select outcome from tekil.payout_standing"), "payout_arrived"s);
        QCOMPARE(m_shop->books.system() + "; " + m_shop->clearingItems() + m_shop->books.openCases(),
                 "bank -3000, clearing -2000, paid_out 3000; reported -3000, reported 5000"s);
    }

    void aVoidTakesBackAReturnByAPayoutsStatus()
    {
        const auto operation = startAtStripe();
        m_shop->finish(operation, Treasury::outcomeOf(*operation, "paid"));
        QCOMPARE(m_shop->books.act("void_settlement", loadFailedPayout()), "executed"s);
        QCOMPARE(m_shop->books.previewed["amountMinor"_L1].toInteger(), 3'000);
        QCOMPARE(m_shop->status(operation) + " " + m_shop->books.walletHas(), "Completed 2000/0"s);
    }

    void aPendingStripePayoutIsNotPaidByItsLine()
    {
        const auto operation = startAtStripe();
        m_shop->finish(operation, Treasury::outcomeOf(*operation, "pending"));
        m_shop->books.report(ShopBooks::row(2, "payout", {}, -3'000, 0, "po_900000W"));
        QCOMPARE(m_shop->status(operation), "Unknown"s);
        loadFailedPayout();
        QCOMPARE(m_shop->status(operation) + " " + m_shop->books.walletHas(), "Failed returned 5000/0"s);
    }

    void aLineThatReturnsADuplicateLeavesTheWithdrawalPaid()
    {
        const auto paid = m_shop->paid("W", "30");
        load({line(paid, -3'000), line(paid, -3'000, "po_second")});
        load({line(paid, 3'000, "po_second")});
        QCOMPARE(m_shop->status(paid) + " " + m_shop->funds() + m_shop->books.openCases(), "Completed 70/0"s);
    }

    void aStripePayoutsReversalReturnsIt_data()
    {
        QTest::addColumn<bool>("byStatus");
        QTest::newRow("balance report") << false;
        QTest::newRow("payouts report first") << true;
    }
    void aStripePayoutsReversalReturnsIt()
    {
        QFETCH(bool, byStatus);
        const auto operation = startAtStripe();
        m_shop->finish(operation, Treasury::outcomeOf(*operation, "paid"));
        m_shop->books.report(ShopBooks::row(2, "payout", {}, -3'000, 0, "po_900000W"));
        if (byStatus) {
            loadFailedPayout();
            QCOMPARE(m_shop->status(operation), "Returned"s);
        }
        m_shop->books.report(ShopBooks::row(3, "payout_reversal", {}, 3'000, 0, "po_900000W"));
        QCOMPARE(m_shop->status(operation) + " " + m_shop->books.walletHas(), "Returned 5000/0"s);
        QCOMPARE(m_shop->books.system() + "; " + m_shop->books.openCases(), "clearing -5000; "s);
        QVERIFY2(m_shop->clearingItems().find("withdrawal") == std::string::npos, m_shop->clearingItems().c_str());
    }
};

TEKIL_TEST(WithdrawalSettlementTest)
#include "withdrawal_settlement_test.moc"
