// Money that comes back for the cause of a written-off debt reverses that write-off first.
#include "core/db/online_steps.h"
#include "tests/db/books/accounting/shop_events.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;

namespace {

// A platform's merchant who has withdrawn its one sale of 100.00.
struct EmptyShop {
    EmptyShop()
    {
        shop.set("provider", shop.provider, R"("feesPaidBy":"merchant")");
        sale = shop.sell("a", 10'000);
        shop.withdraw(10'000);
    }

    std::string book(const std::string& kind) const
    {
        return shop.books.act("book_difference", shop.books.caseOf(kind));
    }
    std::string writeOff() const
    {
        shop.books.sql("update tekil.debt set case_due_at = now() where case_due_at is not null");
        shop.books.apply();
        return shop.books.act("write_off", shop.books.caseOf("debt"));
    }
    // "available owed withdrawable", and the operator's loss.
    std::string state() const
    {
        return shop.balance() + " loss "
               + shop.books.sql("select coalesce(-sum(e.amount_minor), 0) from tekil.ledger_entry e join "
                                "tekil.account a using (account_id) where a.purpose = 'loss'")
               + shop.books.failedChecks();
    }

    Treasury tekil;
    CardShop shop{tekil};
    OperationPtr sale;
    OperationPtr operation; // the refund or withdrawal of a cause
    std::string file;
};

// Something that leaves a debt, and how its money comes back.
struct Cause {
    const char* name;
    int owedMinor;
    void (*takes)(EmptyShop&);
    void (*returns)(EmptyShop&);
};

void payAfterDecline(EmptyShop& s)
{
    s.shop.sell("b", 4'000);
    s.operation = s.tekil.accepted(s.shop.withdrawal(4'000));
    s.tekil.finish(s.operation, Treasury::outcomeOf(*s.operation, "declined"));
    s.shop.withdraw(4'000);
    s.tekil.report(s.operation, "paid");
    s.book("withdrawal_contradicted");
}

void startNettedRefund(EmptyShop& s)
{
    s.shop.beOwnShop();
    s.operation = s.tekil.accepted(s.tekil.followUp({s.shop.id, "refund", s.sale->id, payments::RefundRequest()}));
}

const std::array kCauses{
    Cause{"a dispute and its fee, won by an event", 11'500,
          [](EmptyShop& s) { dispute(s.shop, s.sale, "disputed", R"(,"fee":"15.00")"); },
          [](EmptyShop& s) { dispute(s.shop, s.sale, "dispute_won", R"(,"fee":"-15.00")"); }},
    Cause{"a dispute and its fee, won by a line", 11'500,
          [](EmptyShop& s) { s.shop.report({{"dispute", -10'000, 1'500, "pi_a"}}); },
          [](EmptyShop& s) { s.shop.report({{"dispute_reversal", 10'000, -1'500, "pi_a"}}); }},
    Cause{"a dispute, voided", 10'000, [](EmptyShop& s) { s.file = s.shop.report({{"dispute", -10'000, 0, "pi_a"}}); },
          [](EmptyShop& s) { s.shop.books.act("void_settlement", s.file); }},
    Cause{"a fee, voided", 300, [](EmptyShop& s) { s.file = s.shop.report({{"charge", 10'000, 300, "pi_a"}}); },
          [](EmptyShop& s) { s.shop.books.act("void_settlement", s.file); }},
    Cause{"a booked difference, voided", 2'000,
          [](EmptyShop& s) {
              s.file = s.shop.report({{"charge", 8'000, 0, "pi_a"}});
              s.book("amount_mismatch");
          },
          [](EmptyShop& s) { s.shop.books.act("void_settlement", s.file); }},
    Cause{"a payout that fails", 10'000,
          [](EmptyShop& s) {
              s.shop.beOwnShop();
              s.shop.report({{"charge", 10'000, 0, "pi_a"}, {"payout", -10'000, 0, "po_550011"}});
          },
          [](EmptyShop& s) { s.shop.report({{"payout_reversal", 10'000, 0, "po_550011"}}); }},
    Cause{"a withdrawal that is returned", 4'000, payAfterDecline,
          [](EmptyShop& s) { s.tekil.report(s.operation, "returned"); }},
    Cause{"a withdrawal that is declined again", 4'000, payAfterDecline,
          [](EmptyShop& s) {
              s.tekil.report(s.operation, "declined");
              s.book("withdrawal_contradicted");
          }},
    Cause{"an open refund that fails", 10'000, startNettedRefund,
          [](EmptyShop& s) { s.tekil.finish(s.operation, Treasury::outcomeOf(*s.operation, "declined")); }},
    Cause{"a Completed refund that fails", 10'000,
          [](EmptyShop& s) {
              startNettedRefund(s);
              s.tekil.finish(s.operation, Treasury::outcomeOf(*s.operation, "refunded"));
          },
          [](EmptyShop& s) {
              s.tekil.report(s.operation, "declined");
              s.book("refund_contradicted");
          }},
};

class WriteOffsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theOperatorGetsBackWhatItLost_data() // NOLINT(readability-identifier-naming): QTest's name
    {
        QTest::addColumn<std::size_t>("index");
        QTest::addColumn<bool>("isUpgraded");
        for (std::size_t index = 0; index < kCauses.size(); ++index) {
            QTest::newRow(kCauses.at(index).name) << index << false;
            QTest::addRow("%s, after an upgrade", kCauses.at(index).name) << index << true;
        }
    }
    void theOperatorGetsBackWhatItLost()
    {
        const QFETCH(std::size_t, index);
        const QFETCH(bool, isUpgraded);
        const Cause& cause = kCauses.at(index);
        EmptyShop s;
        cause.takes(s);
        QCOMPARE(s.writeOff(), "executed"s);
        QCOMPARE(s.state(), "0.00 0.00 0.00 loss " + std::to_string(cause.owedMinor));
        if (isUpgraded) { // release 0.4.0 recorded no causes
            s.shop.books.sql("delete from tekil.debt_cause; "
                             "update tekil.backfill set finished_at = null, position = null where version = 131");
            must(db::runBackfills(s.shop.books.owner, db::embeddedSchema()));
        }
        s.shop.sell("later", 700);
        cause.returns(s);
        QCOMPARE(s.state(), "7.00 0.00 7.00 loss 0"s);
        QCOMPARE(s.shop.books.caseOf("debt") + s.shop.books.sql("select count(*) from tekil.debt_cause"), "0"s);
    }

    void theAccountGetsBackWhatItPaid()
    {
        EmptyShop s;
        dispute(s.shop, s.sale, "disputed");
        s.shop.sell("b", 4'000);
        QCOMPARE(s.writeOff(), "executed"s);
        dispute(s.shop, s.sale, "dispute_won");
        QCOMPARE(s.state(), "40.00 0.00 40.00 loss 0"s);
    }

    void aRepaidDebtIsNoCauseOfALaterWriteOff()
    {
        EmptyShop s;
        dispute(s.shop, s.sale, "disputed");
        const OperationPtr second = s.shop.sell("b", 10'000);
        dispute(s.shop, second, "disputed");
        QCOMPARE(s.writeOff(), "executed"s);
        dispute(s.shop, s.sale, "dispute_won");
        QCOMPARE(s.state(), "100.00 0.00 100.00 loss 10000"s);
        dispute(s.shop, second, "dispute_won");
        QCOMPARE(s.state(), "100.00 0.00 100.00 loss 0"s);
    }
};

} // namespace

TEKIL_TEST(WriteOffsTest)
#include "write_offs_test.moc"
