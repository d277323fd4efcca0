// Payouts that several reports list are expected once, and a sum of lines is rounded once.
#include "tests/db/reconciliation/bank_account.h"
#include "tests/support/test_main.h"

#include <QTest>

#include <algorithm>

using namespace tekil;
using namespace tekil::reconciliation;
using namespace tekil::test;

namespace {

const std::string kColumns = "balance_transaction_id,created_utc,available_on_utc,currency,gross,fee,net,"
                             "reporting_category,source_id";
const std::string kFirst = "txn_1,2026-03-03 09:00:00,2026-03-05 00:00:00,try,60.00,1.00,59.00,charge,ch_1";
const std::string kSecond = "txn_2,2026-03-03 10:00:00,2026-03-05 00:00:00,try,42.00,1.00,41.00,charge,ch_2";

std::string balanceReport(const std::string& payoutId = "po_31Kq77Zt")
{
    return kColumns + "\n" + kFirst + "\n" + kSecond
           + "\ntxn_3,2026-03-05 01:00:00,2026-03-06 00:00:00,try,-100.00,0.00,-100.00,payout," + payoutId + "\n";
}

std::string reconciliationReport(const std::vector<std::string>& rows = {kFirst, kSecond})
{
    std::string csv = kColumns + ",automatic_payout_id,automatic_payout_effective_at\n";
    for (const std::string& row : rows)
        csv += row + ",po_31Kq77Zt,2026-03-06 00:00:00\n";
    return csv;
}

std::string payoutsReport()
{
    return "payout_id,effective_at_utc,currency,gross,fee,net,reporting_category,balance_transaction_id,"
           "payout_expected_arrival_date,payout_status\n"
           "po_31Kq77Zt,2026-03-06 00:00:00,try,100.00,0.00,100.00,payout,txn_3,2026-03-06 00:00:00,paid\n";
}

std::string payoutsOf(const SettlementBooks& books)
{
    return books.sql("select coalesce(string_agg(concat_ws(' ', names[1], amount_minor, pays_on), ', ' "
                     "order by amount_minor), '') from tekil.payout");
}

bool hasCorrections(const SettlementBooks& books)
{
    return books.count("settlement_consequence where is_corrected") != "0";
}

const std::string kExpected = "po_31Kq77Zt 10000 2026-03-06";

} // namespace

class ListedPayoutsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void threeReportsInAnyOrderMakeOnePayout();
    void overlappingReportsCountEachLineOnce();
    void aLaterReportNamesThePayoutOfPostedLines();
    void aPayoutRowWithoutItsIdIsTheSamePayout();
    void aHeldReportCountsOnceItIsReleased();
    void theFeeForAPayoutIsNotExpected();
    void anotherAmountIsStillACorrection();
    void fractionsAreRoundedOnce();
};

void ListedPayoutsTest::threeReportsInAnyOrderMakeOnePayout()
{
    std::vector<std::string> reports{balanceReport(), reconciliationReport(), payoutsReport()};
    std::sort(reports.begin(), reports.end());
    do {
        SettlementBooks books;
        for (const std::string& report : reports) {
            QCOMPARE(books.import(report).state, ImportState::Imported);
            QCOMPARE(payoutsOf(books), kExpected);
        }
        QVERIFY(!hasCorrections(books));
        QCOMPARE(books.count("settlement_line"), "3");
    } while (std::next_permutation(reports.begin(), reports.end()));
}

void ListedPayoutsTest::overlappingReportsCountEachLineOnce()
{
    SettlementBooks books;
    books.import(kColumns + "\n" + kFirst + "\n");
    QCOMPARE(payoutsOf(books), "");
    books.import(reconciliationReport({kFirst}));
    QCOMPARE(payoutsOf(books), "po_31Kq77Zt 5900 2026-03-06");
    books.import(reconciliationReport());
    QCOMPARE(payoutsOf(books), kExpected);
    books.import(statementOf({{"06.03.2026", "STRIPE po_31Kq77Zt", 10'000}}));
    books.apply();
    books.import(payoutsReport());
    books.apply();
    QCOMPARE(books.sql("select string_agg(outcome, ' ') from tekil.payout_standing"), "payout_arrived");
    QVERIFY(!hasCorrections(books));
    QCOMPARE(books.count("verify_settlement()"), "0");
}

void ListedPayoutsTest::aLaterReportNamesThePayoutOfPostedLines()
{
    SettlementBooks books;
    // A generic provider that has taken cards: its payouts are posted from their lines.
    books.sql("insert into tekil.account (kind, purpose, currency, normal_side, may_overdraw, provider_id) "
              "select 'system', 'clearing', 'TRY', 'debit', true, provider_id from tekil.provider");
    const auto groups = [&books] {
        return books.sql("select string_agg(concat_ws(' ', reference, net_minor), ', ' order by reference) "
                         "from tekil.clearing_group where net_minor <> 0");
    };
    books.import(kColumns + "\n" + kFirst + "\n" + kSecond + "\n");
    books.apply();
    QCOMPARE(groups(), "10000");

    books.import(reconciliationReport({kFirst}));
    books.apply();
    QCOMPARE(groups(), "po_31Kq77Zt 5900, 4100");

    books.import(statementOf({{"06.03.2026", "STRIPE po_31Kq77Zt", 5'900}}));
    books.apply();
    QCOMPARE(books.sql("select claimed_minor || ' ' || posted_minor from tekil.clearing_payout"), "5900 5900");
    QCOMPARE(books.complaints(), "");
}

void ListedPayoutsTest::aPayoutRowWithoutItsIdIsTheSamePayout()
{
    for (const bool isRowFirst : {true, false}) {
        SettlementBooks books;
        books.import(isRowFirst ? balanceReport("") : reconciliationReport());
        books.import(isRowFirst ? reconciliationReport() : balanceReport(""));
        QCOMPARE(payoutsOf(books), kExpected);
    }
}

void ListedPayoutsTest::aHeldReportCountsOnceItIsReleased()
{
    SettlementBooks books;
    books.import(reconciliationReport({kFirst}));
    books.import(reconciliationReport({kSecond}), {.hold = true});
    books.import(payoutsReport(), {.hold = true});
    QCOMPARE(payoutsOf(books), "po_31Kq77Zt 5900 2026-03-06, " + kExpected);
    QVERIFY(books.import(reconciliationReport({kSecond}), {.channel = Channel::Folder}).released);
    QCOMPARE(payoutsOf(books), kExpected + ", " + kExpected);
    QVERIFY(books.import(payoutsReport(), {.channel = Channel::Folder}).released);
    QCOMPARE(payoutsOf(books), kExpected);
}

void ListedPayoutsTest::theFeeForAPayoutIsNotExpected()
{
    SettlementBooks books;
    books.import(kColumns
                 + "\ntxn_3,2026-03-05 01:00:00,2026-03-06 00:00:00,try,-100.00,1.00,-101.00,payout,po_31Kq77Zt\n");
    books.import(payoutsReport());
    QCOMPARE(payoutsOf(books), kExpected);
    QVERIFY(!hasCorrections(books));
}

void ListedPayoutsTest::anotherAmountIsStillACorrection()
{
    SettlementBooks books;
    books.import(balanceReport());
    books.import(
        reconciliationReport({"txn_1,2026-03-03 09:00:00,2026-03-05 00:00:00,try,60.00,2.00,58.00,charge,ch_1"}));
    QVERIFY(hasCorrections(books));
}

void ListedPayoutsTest::fractionsAreRoundedOnce()
{
    const auto report = [](int rows) {
        std::string csv = kBreakdownColumns;
        for (int row = 0; row < rows; ++row)
            csv += "Capture,pay_" + std::to_string(row) + ",act_" + std::to_string(row)
                   + ",,PO4471AB,10,-0.096,9.904,TRY,2026-03-05T10:00:00,2026-03-06\n";
        return csv;
    };
    SettlementBooks books;
    books.import(report(3));
    QCOMPARE(payoutsOf(books), "PO4471AB 2971 2026-03-06");
    books.import(report(4));
    QCOMPARE(payoutsOf(books), "PO4471AB 3962 2026-03-06");
}

TEKIL_TEST(ListedPayoutsTest)
#include "listed_payouts_test.moc"
