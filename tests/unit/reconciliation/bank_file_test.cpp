// The simulated bank's own end-of-day file, read by the profile that is shipped for it.
#include "app/sandbox/bank_books.h"
#include "core/base/clock.h"
#include "tests/support/test_main.h"
#include "tests/unit/reconciliation/reading.h"

#include <QTest>

using namespace tekil;
using namespace tekil::reconciliation;
using namespace tekil::test;

namespace {

sandbox::BankOperation charge(const std::string& id, std::int64_t minor, const char* currency)
{
    return {sandbox::BankKind::Charge, id, id, "", "INV, \"" + id + "\"", minor, Currency::fromCode(currency).value()};
}

sandbox::BankOperation refund(const std::string& id, const std::string& of, std::int64_t minor)
{
    return {sandbox::BankKind::Refund, id, id, of, "", minor, Currency::fromCode("TRY").value()};
}

Reading readDay(const sandbox::BankBooks& books)
{
    const std::int64_t now = wallClockUs() + 1;
    const auto csv = books.settlementCsv({rfc3339(now - 60'000'000) + "/" + rfc3339(now), now - 60'000'000, now});
    Reading out;
    readIn(out, csv.value(), *sniff(csv.value(), shippedProfiles()).value(), 7);
    return out;
}

} // namespace

class BankFileTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everyBookingIsALineAndTheTrailersProveThem();
    void aDayWithoutABookingIsCompleteToo();
};

void BankFileTest::everyBookingIsALineAndTheTrailersProveThem()
{
    sandbox::BankBooks books;
    books.take(charge("op-1", 100'000, "TRY"), {});
    books.take(charge("op-2", 10'000, "JPY"), {});
    books.take(charge("op-3", 1'005, "KWD"), {});
    auto again = charge("op-1", 100'000, "TRY"); // a duplicate at the bank is a line of its own
    again.idempotencyKey = "another";
    books.take(again, {});
    books.take(refund("ref-1", "op-1", 25'000), {});
    const Reading out = readDay(books);
    QCOMPARE(out.refusal, std::string());
    QCOMPARE(out.kept.rejects.size(), std::size_t(0));
    QCOMPARE(out.kept.lines.size(), std::size_t(5));
    QCOMPARE(out.proof, ProofState::Proved);
    QCOMPARE(out.completeness, Completeness::Complete);
    const SettlementLine& first = out.kept.lines.front();
    QCOMPARE(first.refs.operation, std::string("op-1"));
    QCOMPARE(first.refs.merchant, std::string("INV, \"op-1\""));
    QVERIFY(first.kind == LineKind::Sale && first.eventUs.has_value());
    const SettlementLine& last = out.kept.lines.back();
    QVERIFY(last.kind == LineKind::Refund);
    QCOMPARE(last.gross->minor(), -25'000);
    QCOMPARE(out.kept.lines[2].gross->decimal(), std::string("1.005"));
}

void BankFileTest::aDayWithoutABookingIsCompleteToo()
{
    const Reading out = readDay(sandbox::BankBooks());
    QCOMPARE(out.refusal, std::string());
    QCOMPARE(out.kept.lines.size(), std::size_t(0));
    QCOMPARE(out.proof, ProofState::Proved);
    QCOMPARE(out.completeness, Completeness::Complete);
}

TEKIL_TEST(BankFileTest)
#include "bank_file_test.moc"
