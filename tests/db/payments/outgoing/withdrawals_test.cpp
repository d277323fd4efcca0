// A withdrawal from its request to its return, and the operators' part in it.
#include "tests/db/payments/outgoing/treasury.h"
#include "tests/support/test_main.h"

#include <QTest>

#include <thread>

using namespace tekil;
using namespace tekil::test;
using Kind = operations::Response::Kind;

class WithdrawalsTest : public QObject {
    Q_OBJECT

    std::unique_ptr<Treasury> m_shop;

    Said requestOf(const OperationPtr& operation) const
    {
        const std::string where = " from tekil.action_request where request_id = " + quoted(operation->id.text());
        Said request;
        request.requestId = operation->id.text();
        request.effectHash = m_shop->books.sql("select effect_hash" + where);
        request.version = std::stoi(m_shop->books.sql("select version" + where));
        return request;
    }
    void setLimits(const std::string& members) const
    {
        m_shop->books.sql("select tekil.apply_merchant_change(name, '{\"change\":\"set\"," + members
                          + "}', null) from tekil.merchant");
    }

private Q_SLOTS:
    void init() { m_shop = std::make_unique<Treasury>(); }
    void cleanup()
    {
        const auto ended = std::move(m_shop);
        QCOMPARE(ended->books.complaints(), ""s);
    }

    void itIsOffUntilItIsAllowedAndStillReplays()
    {
        m_shop->paid("W", "30");
        setLimits(R"("withdrawals":false)");
        m_shop->start("X", "30");
        QCOMPARE(m_shop->response.error.code, ErrorCode::Forbidden);
        m_shop->start("W", "30");
        QVERIFY(m_shop->response.status == 201 && m_shop->response.replayed);
        QCOMPARE(m_shop->funds() + " " + m_shop->books.system(), "70/0 clearing 3000"s);
    }

    void theProviderMustBeAbleToPay()
    {
        m_shop->books.sql("insert into tekil.provider (name, kind, base_url, can_idempotent, can_inquiry) values "
                          "('iyz', 'iyzico', 'http://127.0.0.1:1', false, true), ('plain', 'generic', "
                          "'http://127.0.0.1:1', true, true)");
        for (const std::string name : {"iyz", "plain"}) {
            m_shop->start("W", "30", ",\"provider\":\"" + name + "\"");
            QVERIFY2(m_shop->response.error.code == ErrorCode::RequestInvalid
                         && m_shop->response.error.detail.starts_with("provider: "),
                     m_shop->response.error.detail.c_str());
        }
        QCOMPARE(m_shop->funds(), "100/0"s);
    }

    void onlyAFailureFreesItsReference()
    {
        const auto again = [this](const std::string& key) {
            return m_shop->accepted(m_shop->withdrawal(key, R"("reference":"W","amount":5)"));
        };
        m_shop->report(m_shop->start("W", "30"), "declined");
        const auto second = again("second");
        m_shop->finish(second, Treasury::outcomeOf(*second, "paid"));
        m_shop->report(second, "returned");
        again("third");
        QVERIFY(m_shop->response.kind == Kind::Duplicate && m_shop->response.operationId == second->id);
    }

    void aReturnIsReversedOnce()
    {
        const auto paid = m_shop->paid("W", "30");
        const std::string first = m_shop->response.body;
        for (const char* status : {"returned", "returned", "paid"})
            m_shop->report(paid, status);
        QCOMPARE(m_shop->status(paid) + " " + m_shop->funds() + m_shop->books.openCases(), "Returned 100/0"s);
        QCOMPARE(m_shop->messages(paid), "withdrawal.completed withdrawal.returned"s);
        m_shop->start("W", "30");
        QCOMPARE(m_shop->response.body, first);
    }

    void aReturnBeforeItIsKnownToBePaidFailsIt()
    {
        const auto lost = m_shop->unknown("W", "30");
        QCOMPARE(m_shop->funds(), "70/30"s);
        m_shop->report(lost, "returned");
        m_shop->report(lost, "paid");
        QCOMPARE(m_shop->status(lost) + " " + m_shop->funds() + m_shop->books.openCases(), "Failed returned 100/0"s);
        QCOMPARE(m_shop->messages(lost), "withdrawal.unknown withdrawal.failed"s);
    }

    void aReturnToAClosedAccountGoesToSuspense()
    {
        m_shop->transfer("k", "T", m_shop->collection, m_shop->books.wallet, "30");
        const auto paid = m_shop->paid("W", "30", ",\"accountId\":" + m_shop->books.wallet);
        m_shop->books.closeWallet();
        m_shop->report(paid, "returned");
        QCOMPARE(m_shop->books.system() + " " + m_shop->books.openCases(), "suspense 3000 suspense 3000"s);
    }

    void aContradictionIsBookedToItsAccount_data()
    {
        QTest::addColumn<QStringList>("reports"); // the first is the response
        QTest::addColumn<QString>("amount");
        QTest::addColumn<QString>("reference");
        QTest::addColumn<QString>("funds");
        QTest::newRow("paid after all") << QStringList{u"declined"_s, u"paid"_s} << QString() << QString() << u"70/0"_s;
        QTest::newRow("declined after all")
            << QStringList{u"paid"_s, u"declined"_s} << QString() << QString() << u"100/0"_s;
        QTest::newRow("paid twice") << QStringList{u"paid"_s, u"paid"_s} << QString() << u"po_other"_s << u"40/0"_s;
        QTest::newRow("paid more") << QStringList{u"paid"_s, u"paid"_s} << u"35.00"_s << QString() << u"65/0"_s;
        QTest::newRow("returned less a fee")
            << QStringList{u"paid"_s, u"returned"_s} << u"28.00"_s << QString() << u"98/0"_s;
    }
    void aContradictionIsBookedToItsAccount()
    {
        QFETCH(QStringList, reports);
        QFETCH(QString, amount);
        QFETCH(QString, reference);
        QFETCH(QString, funds);
        const auto operation = m_shop->start("W", "30");
        m_shop->finish(operation, Treasury::outcomeOf(*operation, reports[0].toStdString()));
        const int before = std::stoi(m_shop->funds()), held = std::max(before - std::stoi(funds.toStdString()), 0);
        m_shop->report(operation, reports[1].toStdString(), amount.toStdString(), reference.toStdString());
        QCOMPARE(m_shop->funds(), std::to_string(before - held) + "/" + std::to_string(held));
        QCOMPARE(m_shop->books.act("book_difference", m_shop->books.caseOf(amount.isEmpty() ? "withdrawal_contradicted"
                                                                                            : "withdrawal_mismatch")),
                 "executed"s);
        QCOMPARE(m_shop->funds() + m_shop->books.openCases(), funds.toStdString());
        QCOMPARE(m_shop->status(operation) == "Returned", reports[1] == u"returned"_s);
    }

    void theReturnOfADuplicateLeavesTheWithdrawalPaid()
    {
        const auto paid = m_shop->paid("W", "30");
        m_shop->report(paid, "paid", {}, "po_second");
        m_shop->report(paid, "returned", {}, "po_second");
        QCOMPARE(m_shop->status(paid) + " " + m_shop->funds() + m_shop->books.openCases(), "Completed 70/0"s);
        m_shop->report(paid, "returned");
        QCOMPARE(m_shop->books.act("book_difference", m_shop->books.caseOf("withdrawal_contradicted")), "executed"s);
        QCOMPARE(m_shop->status(paid) + " " + m_shop->funds(), "Returned 100/0"s);
    }

    void aRevokedRightStopsAnApprovedOne()
    {
        setLimits(R"("approveAbove":"0")");
        m_shop->transfer("k", "T", m_shop->collection, m_shop->books.wallet, "10");
        const auto ungranted = m_shop->start("A", "10", ",\"accountId\":" + m_shop->books.wallet),
                   disabled = m_shop->start("B", "10");
        m_shop->books.sql("delete from tekil.merchant_account where account_id = " + m_shop->books.wallet);
        QCOMPARE(m_shop->books.decide("fin1", requestOf(ungranted)).code, "stale"s);
        m_shop->books.sql("update tekil.provider set disabled = true");
        QCOMPARE(m_shop->books.decide("fin1", requestOf(disabled)).code, "stale"s);
        QCOMPARE(m_shop->status(ungranted) + ", " + m_shop->status(disabled),
                 "Failed not_approved, Failed not_approved"s);
    }

    void aRejectionAfterARestartEndsOnceTheProviderDoesNotFindIt()
    {
        setLimits(R"("approveAbove":"0")");
        const auto held = m_shop->start("W", "10");
        m_shop->books.sql("update tekil.provider set can_inquiry = true; update tekil.withdrawal set created_at = "
                          "pg_postmaster_start_time() - interval '1 s'");
        m_shop->books.decide("fin1", requestOf(held), "reject");
        using Ending = operations::Outcome::Kind;
        for (const auto& [kind, status] :
             {std::pair(Ending::Expired, "Unknown"), {Ending::NotFound, "Failed rejected"}}) {
            QCOMPARE(m_shop->funds(), "90/10"s);
            m_shop->books.makeDue(held->id);
            held->epoch = m_shop->books.take(held->id);
            held->outcome = {kind, {.code = "inquiry_failed"}};
            m_shop->run<operations::FinishStep>(held);
            QCOMPARE(m_shop->status(held), std::string(status));
        }
    }

    void onlyTwoOperatorsEndAnUnknownOne()
    {
        const auto paid = m_shop->unknown("P", "30"), unpaid = m_shop->unknown("U", "20");
        const Said own = m_shop->books.request(
            "fin1", {.kind = "resolve_not_paid", .object = paid->id.text(), .reasonCode = "other"});
        QCOMPARE(m_shop->books.decide("fin1", own).code, "self_approval"s);
        QCOMPARE(m_shop->funds(), "50/50"s);
        QCOMPARE(m_shop->books.act("resolve_paid", paid->id.text()), "executed"s);
        QCOMPARE(m_shop->books.act("resolve_not_paid", unpaid->id.text()), "executed"s);
        QCOMPARE(m_shop->books.decide("fin2", own).code, "stale"s);
        QCOMPARE(m_shop->status(paid) + ", " + m_shop->status(unpaid) + " " + m_shop->funds(),
                 "Completed, Failed not_paid 70/0"s);
    }

    void aBulkRequestEndsUnknownOnes()
    {
        const auto resolve = [this](const std::string& kind, const OperationPtr& withdrawal) {
            QJsonObject evidence = jsonOf(kEvidence);
            evidence["references"_L1] = QJsonArray{QString::fromStdString(withdrawal->id.text())};
            const Said request = m_shop->books.approved({.kind = kind,
                                                         .object = "new",
                                                         .evidence = QJsonDocument(evidence).toJson().toStdString(),
                                                         .reasonCode = "other"});
            m_shop->books.execute();
            must(m_shop->books.engine.exec("select tekil.apply_next_item()"));
            m_shop->books.follow();
            return m_shop->books.stateOf(request) + " " + m_shop->status(withdrawal);
        };
        QCOMPARE(resolve("resolve_many_charged", m_shop->unknown("P", "30")), "executed Completed"s);
        QCOMPARE(resolve("resolve_many_not_charged", m_shop->unknown("U", "20")), "executed Failed not_paid"s);
        QCOMPARE(m_shop->funds() + m_shop->books.sql("select string_agg(problem, '') from tekil.verify_actions()"),
                 "70/0"s);
    }

    void aLargeOneIsReservedAndUnsentUntilFinanceApproves()
    {
        setLimits(R"("approveAbove":"25")");
        const auto held = m_shop->start("W", "25.01");
        QCOMPARE(m_shop->stage, operations::Stage::Pending);
        m_shop->run<operations::AcceptStep>(held); // after a commit in doubt
        QCOMPARE(m_shop->stage, operations::Stage::Pending);
        m_shop->start("W", "25.01");
        QCOMPARE(m_shop->response.status, 202);
        QCOMPARE(m_shop->status(held) + " " + m_shop->funds(), "Processing held 74/25"s);
        QCOMPARE(m_shop->books.takeDue().count(), 0);
        QCOMPARE(m_shop->books.sql("select refusal from tekil.open_attempts('{" + held->id.text()
                                   + "}', '{2}', '{x}', gen_random_uuid(), '30 s', '1 s')"),
                 "send_deadline"s);

        const Said request = requestOf(held);
        QCOMPARE(m_shop->books.withdraw("fin1", request).code, "not_yours"s);
        QCOMPARE(m_shop->books.decide("fin1", request, "send_back").code, "decision_invalid"s);
        QCOMPARE(m_shop->books.decide("ops1", request).code, "not_allowed"s);
        QCOMPARE(
            m_shop->books
                .request("fin1", {.kind = "send_withdrawal", .object = request.requestId, .reasonCode = "daily_limit"})
                .code,
            "not_allowed"s);
        QCOMPARE(m_shop->books.decide("fin1", request).state, "approved"s);
        QCOMPARE(m_shop->books.execute(), "executing"s);
        held->epoch = m_shop->books.take(held->id);
        m_shop->finish(held, Treasury::outcomeOf(*held, "paid"));
        m_shop->books.follow();
        QCOMPARE(m_shop->status(held) + " " + m_shop->books.stateOf(request) + " " + m_shop->funds(),
                 "Completed executed 74/0"s);
    }

    void everyEndOfItsRequestReleasesTheMoney()
    {
        setLimits(R"("approveAbove":"0")");
        const auto rejected = m_shop->start("R", "10"), expired = m_shop->start("E", "10"),
                   stopped = m_shop->start("S", "10"), declined = m_shop->start("D", "10");
        QCOMPARE(m_shop->books.decide("fin1", requestOf(rejected), "reject").state, "rejected"s);
        m_shop->books.sql("update tekil.action_request set expires_at = now() where request_id = "
                          + quoted(expired->id.text()));
        m_shop->report(declined, "declined");
        m_shop->books.follow();
        m_shop->books.decide("fin1", requestOf(stopped));
        setLimits(R"("withdrawals":false)");
        QCOMPARE(m_shop->books.execute(), "stale"s);
        QCOMPARE(m_shop->status(rejected) + ", " + m_shop->status(expired) + ", " + m_shop->status(stopped),
                 "Failed rejected, Failed approval_expired, Failed not_approved"s);
        QCOMPARE(m_shop->books.stateOf(requestOf(declined)), "stale object_state"s);
        QCOMPARE(m_shop->funds() + " " + m_shop->messages(rejected), "100/0 withdrawal.failed"s);
    }

    void splittingAnAmountEvadesNoApproval()
    {
        setLimits(R"("approveAbove":"20")");
        const auto returned = m_shop->paid("A", "12");
        m_shop->report(m_shop->start("B", "8"), "declined");
        QCOMPARE(m_shop->status(m_shop->start("C", "8")), "Processing"s);
        QCOMPARE(m_shop->status(m_shop->start("D", "0.01")), "Processing held"s);
        m_shop->report(returned, "returned");
        QCOMPARE(m_shop->status(m_shop->start("E", "12")), "Processing"s);
        setLimits(R"("dailyLimit":"30")");
        QCOMPARE(m_shop->status(m_shop->start("F", "10")), "Processing"s);
        QCOMPARE(m_shop->status(m_shop->start("G", "1")), "Processing held"s);
        m_shop->books.sql("update tekil.withdrawal set created_at = created_at - interval '24 hours'");
        QCOMPARE(m_shop->status(m_shop->start("H", "20")), "Processing"s);
        QCOMPARE(m_shop->status(m_shop->start("I", "500")), "Failed insufficient_funds"s);
        QCOMPARE(m_shop->books.sql(
                     "select string_agg(reason || ' ' || reason_code, ', ' order by reason) from tekil.action_request"),
                 "D daily_limit, G daily_limit"s);
    }

    void parallelWithdrawalsShareTheDailyLimit()
    {
        setLimits(R"("approveAbove":"20")");
        m_shop->transfer("k", "T", m_shop->collection, m_shop->books.wallet, "50");
        const auto first = m_shop->withdrawal("A", R"("reference":"A","amount":15)");
        const auto second = m_shop->withdrawal("B",
                                               R"("reference":"B","amount":15,"accountId":)" + m_shop->books.wallet);
        const auto accept = [this](const OperationPtr& operation) {
            m_shop->run<operations::ClaimStep>(operation);
            return "select from tekil.accept_operations('withdrawal', '{" + operation->id.text()
                   + "}', '{1}', gen_random_uuid())";
        };
        const std::string earlier = accept(first), later = accept(second);
        db::Connection holder = connectTo(m_shop->books.database), waiter = connectTo(m_shop->books.database);
        must(holder.exec("begin; " + earlier));
        std::jthread waiting([&] { must(waiter.exec(later)); });
        const bool waits = QTest::qWaitFor(
            [this] { return m_shop->books.sql("select count(*) from pg_locks where not granted") != "0"; }, 30'000);
        must(holder.exec("commit"));
        waiting.join();
        QVERIFY(waits);
        QCOMPARE(m_shop->status(first) + ", " + m_shop->status(second), "Processing, Processing held"s);
    }
};

TEKIL_TEST(WithdrawalsTest)
#include "withdrawals_test.moc"
