// What one line of a file means among all the others: told again with more in it, one of two equal refunds, settled in
// another currency, taken in part. Whatever their order, lines settle the same.
#include "tests/db/reconciliation/settlement_books.h"
#include "tests/support/exhaustive.h"
#include "tests/support/test_main.h"

#include <QTest>

#include <algorithm>
#include <random>

using namespace tekil;
using namespace tekil::test;

namespace {

// A row of a terminal's extract. What is not known yet is empty, and filled in a later export.
struct Slip {
    std::string order, code, amount, paidOn;
    std::string type = "Satış";
    std::string card = "540061******0006";
    std::string on = "05.03.2026 10:00";
};

std::string extractOf(const std::vector<Slip>& slips)
{
    std::string text = "İşlem Tarihi;İşlem Tipi;Sipariş Numarası;Onay Kodu;Tutar;Kart No;Hesaba Geçiş Tarihi\n";
    for (const Slip& slip : slips)
        text += slip.on + ";" + slip.type + ";" + slip.order + ";" + slip.code + ";" + slip.amount + ";" + slip.card
                + ";" + slip.paidOn + "\n";
    return text;
}

// Of Adyen: a refund names the original order, and itself by its own reference.
std::string batchOf(const std::string& account, const std::vector<std::string>& rows)
{
    std::string text = "Company Account,Merchant Account,Psp Reference,Merchant Reference,Creation Date,TimeZone,Type,"
                       "Modification Reference,Gross Currency,Gross Debit (GC),Gross Credit (GC),Net Currency,Net "
                       "Debit (NC),Net Credit (NC),Batch Number\n";
    for (const std::string& row : rows)
        text += "TekilCo," + account + "," + row + ",1\n";
    return text;
}

std::string backRow(const std::string& modification, const std::string& amount)
{
    return "PSP-1,1,2026-03-05 11:00:00,CET,Refunded," + modification + ",TRY," + amount + ",,TRY," + amount + ",";
}

std::string stripeOf(const std::vector<std::string>& rows)
{
    std::string text = "balance_transaction_id,created_utc,currency,gross,fee,net,reporting_category,payment_intent_id,"
                       "payment_metadata[operation_id],customer_facing_amount,customer_facing_currency\n";
    for (const std::string& row : rows)
        text += row + "\n";
    return text;
}

} // namespace

class LinesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init() { m_books = std::make_unique<SettlementBooks>(); }
    void cleanup() { QCOMPARE(m_books->complaints(), std::string()); }

    void aRowThatIsExportedAgainWithMoreInItIsNoSecondCharge();
    void ofRowsThatAreToldAgainOnlyTheNewOneIsNew();
    void equalPartsThatAreGivenBackAreToldApart();
    void oneLineEndsNeitherOfTwoRefundsThatItMayMean();
    void theLinesOfTwoRefundsMayComeInTwoFiles();
    void aRefundIsFoundByItsOwnReferenceToTheCent();
    void aRefundOfAnOldSaleIsFoundInAnyLaterFile();
    void twoAccountsFilesOfOneNameAreTwo();
    void whatTheCustomerPaidIsComparedWhereItWasSettledInAnotherCurrency();
    void aPartThatWasNotTakenIsNoRefundAndCompletesNothing();
    void linesInAnyOrderSettleTheSame();

private:
    Uuid givenBackMinor(std::int64_t amountMinor, const RefundAnswer& answer)
    {
        const Uuid refund = Uuid::next();
        if (!m_books->refundWhole(refund, amountMinor, answer).starts_with("done"))
            qFatal("no refund");
        return refund;
    }
    // Which refund each line is about: "R-1, R-2".
    std::string refunds() const
    {
        return m_books->sql("select coalesce(string_agg(r.provider_reference, ', ' order by l.line_id), '') from "
                            "tekil.settlement_line l join tekil.refund r on r.refund_id = l.refund_id");
    }

    std::unique_ptr<SettlementBooks> m_books;
};

void LinesTest::aRowThatIsExportedAgainWithMoreInItIsNoSecondCharge()
{
    m_books->pay("000123", 14'990);
    Slip ours{"000123", "A12345", "149,90", ""}, strange{"", "B99999", "75,00", ""};
    QCOMPARE(m_books->import(extractOf({ours, strange})).inserted, 2);
    QCOMPARE(m_books->apply(), std::string("1 unexpected_charge"));
    ours.paidOn = strange.paidOn = "06.03.2026";
    QCOMPARE(m_books->import(extractOf({ours, strange})).inserted, 2);
    QCOMPARE(m_books->apply(), std::string("2 settled"));
    QCOMPARE(m_books->cases(), std::string("unexpected_charge"));
    // Another code is another charge of the same order.
    ours.code = "C00001";
    m_books->import(extractOf({ours}));
    QCOMPARE(m_books->apply(), std::string("1 duplicate_charge"));
}

void LinesTest::ofRowsThatAreToldAgainOnlyTheNewOneIsNew()
{
    const Slip first{"", "", "149,90", ""}, again{"", "", "149,90", "06.03.2026"};
    m_books->import(extractOf({first, first}));
    QCOMPARE(m_books->apply(), std::string("2 unexpected_charge"));
    m_books->import(extractOf({again, again, again}));
    QCOMPARE(m_books->apply(), std::string("2 settled, 1 unexpected_charge"));
    Slip nextDay = first;
    nextDay.on = "06.03.2026 10:00";
    m_books->import(extractOf({nextDay}));
    QCOMPARE(m_books->apply(), std::string("1 unexpected_charge"));
    QCOMPARE(m_books->sql("select count(*) from tekil.reconciliation_case"), std::string("4"));
}

void LinesTest::equalPartsThatAreGivenBackAreToldApart()
{
    for (const char* reference : {"R-1", "R-2"})
        givenBackMinor(2'500, {.reference = reference});
    const Slip back{"1", "", "25,00", "", "İade"};
    QCOMPARE(m_books->import(extractOf({back, back})).matches, (SettlementBooks::Counts{{"R4", 2}}));
    QCOMPARE(refunds(), std::string("R-1, R-2"));
    QCOMPARE(m_books->apply(), std::string());
    // A third is none of ours.
    m_books->import(extractOf({back, back, back}));
    QCOMPARE(m_books->apply(), std::string("1 unexpected_refund"));
}

void LinesTest::oneLineEndsNeitherOfTwoRefundsThatItMayMean()
{
    const RefundAnswer silence{.proof = "unknown", .reference = {}, .code = "no_answer", .httpStatus = {}};
    const Uuid one = givenBackMinor(2'500, silence), other = givenBackMinor(2'500, silence);
    const Slip back{"1", "", "25,00", "", "İade"};
    m_books->import(extractOf({back}));
    QCOMPARE(m_books->apply(), std::string("1 wait"));
    QCOMPARE(m_books->refundStatus(one) + m_books->refundStatus(other), std::string("UnknownUnknown"));
    // Asking tells which of them it was.
    QCOMPARE(m_books->sql("select tekil.resolve_refund('" + other.text()
                          + "', 'refunded', 'statement', 'finance1', clock_timestamp())"),
             std::string("done"));
    m_books->letTimePass();
    QCOMPARE(m_books->apply(), std::string("1 settled"));
    QCOMPARE(m_books->refundStatus(one) + m_books->refundStatus(other), std::string("UnknownCompleted"));
    QCOMPARE(m_books->cases(), std::string());
}

void LinesTest::theLinesOfTwoRefundsMayComeInTwoFiles()
{
    const RefundAnswer silence{.proof = "unknown", .reference = {}, .code = "no_answer", .httpStatus = {}};
    const Uuid one = givenBackMinor(2'500, silence), other = givenBackMinor(2'500, silence);
    for (const char* day : {"05.03.2026 11:00", "06.03.2026 11:00"}) {
        Slip back{"1", "", "25,00", "", "İade"};
        back.on = day;
        m_books->import(extractOf({back}));
        QCOMPARE(m_books->apply(), std::string("1 wait"));
    }
    QCOMPARE(m_books->refundStatus(one) + m_books->refundStatus(other), std::string("UnknownUnknown"));
    m_books->letTimePass();
    m_books->apply();
    QCOMPARE(m_books->refundStatus(one) + m_books->refundStatus(other), std::string("CompletedCompleted"));
    QCOMPARE(m_books->cases(), std::string());
}

void LinesTest::aRefundIsFoundByItsOwnReferenceToTheCent()
{
    givenBackMinor(3'333, {.reference = "MOD-1"});
    givenBackMinor(3'334, {.reference = "MOD-2"});
    const auto report = m_books->import(batchOf("TekilTR", {backRow("MOD-2", "33.34"), backRow("MOD-1", "33.34")}));
    QCOMPARE(report.matches, (SettlementBooks::Counts{{"R4", 1}}));
    QCOMPARE(refunds(), std::string("MOD-2, MOD-1"));
    QCOMPARE(m_books->apply(), std::string("1 refund_mismatch"));
}

void LinesTest::aRefundOfAnOldSaleIsFoundInAnyLaterFile()
{
    m_books->importLines({SettlementBooks::lineOf(m_books->paid, "CAP-1")});
    m_books->sql("update tekil.payment set created_at = created_at - interval '2 years'");
    givenBackMinor(1'000, {.reference = "MOD-1"});
    QCOMPARE(m_books->import(batchOf("TekilTR", {backRow("MOD-1", "10.00")})).matches,
             (SettlementBooks::Counts{{"R4", 1}}));
    QCOMPARE(m_books->apply(), std::string());
}

void LinesTest::twoAccountsFilesOfOneNameAreTwo()
{
    const std::vector<std::string> rows{",,2026-03-06 00:00:00,CET,Fee,Transaction fees,,,,TRY,2.20,"};
    for (const char* account : {"TekilTR", "TekilEU"}) {
        const auto report = m_books->import(batchOf(account, rows), {.name = "settlement_detail_report_batch_1.csv"});
        QCOMPARE(report.state, reconciliation::ImportState::Imported);
        QCOMPARE(report.inserted, 1);
    }
    QCOMPARE(m_books->count("settlement_line"), std::string("2"));
}

void LinesTest::whatTheCustomerPaidIsComparedWhereItWasSettledInAnotherCurrency()
{
    const Wanted unknown = m_books->unknown("u", 5'000), other = m_books->unknown("o", 5'000);
    const auto row = [](const std::string& id, const Wanted& wanted, const std::string& paid) {
        return id + ",2026-03-05 10:00:00,eur,1.40,0.10,1.30,charge,pi_" + id + "," + wanted.id.text() + "," + paid
               + ",try";
    };
    m_books->import(stripeOf({row("txn_1", unknown, "50.00"), row("txn_2", other, "50.01")}));
    QCOMPARE(m_books->apply(), std::string("1 amount_mismatch, 1 charged"));
    QCOMPARE(m_books->statusOf(unknown.id) + " " + m_books->statusOf(other.id), std::string("Completed Unknown"));
    QCOMPARE(m_books->sql("select amount_minor || ' ' || currency || ' ' || settled_minor || ' ' || settled_currency "
                          "from tekil.settlement_line order by line_id limit 1"),
             std::string("5000 TRY 140 EUR"));
}

void LinesTest::aPartThatWasNotTakenIsNoRefundAndCompletesNothing()
{
    const Wanted unknown = m_books->unknown("u", 10'000), less = m_books->unknown("l", 6'000);
    const auto row = [](const std::string& id, const Wanted& wanted, const std::string& amount, bool isLeft = false) {
        return id + ",2026-03-05 10:00:00,try," + amount + ",0.00," + amount
               + (isLeft ? ",partial_capture_reversal" : ",charge") + ",pi_" + wanted.invoice + "," + wanted.id.text()
               + ",,";
    };
    m_books->import(stripeOf({row("txn_1", unknown, "100.00"), row("txn_2", unknown, "-40.00", true),
                              row("txn_3", less, "100.00"), row("txn_4", less, "-40.00", true)}));
    QCOMPARE(m_books->apply(), std::string("1 amount_mismatch, 1 charged"));
    QCOMPARE(m_books->cases(), std::string("amount_mismatch"));
    QCOMPARE(m_books->statusOf(unknown.id) + " " + m_books->statusOf(less.id), std::string("Unknown Completed"));
}

// A provider's database gives the lines of a day in whatever order.
void LinesTest::linesInAnyOrderSettleTheSame()
{
    std::mt19937 random(7); // NOLINT(cert-msc51-cpp): the same orders each time
    std::string first;
    for (int round = 0; round < (isExhaustive() ? 8 : 3); ++round) {
        init();
        std::vector<BankLine> lines{SettlementBooks::lineOf(m_books->paid, "CAP-1"),
                                    {"CAP-2", m_books->paid.id.text(), 10'000}, // charged twice
                                    {"X-1", "", 5'000}}; // nobody's
        for (int i = 0; i < 6; ++i) {
            const std::string invoice = "e" + std::to_string(i);
            const Wanted wanted = i % 2 == 0 ? m_books->pay(invoice, 5'000) : m_books->unknown(invoice, 5'000);
            lines.push_back(SettlementBooks::lineOf(wanted, "CAP-" + invoice));
            lines.back().invoice = invoice;
            if (i < 4)
                lines.back().operation.clear(); // its order names it
        }
        for (const char* reference : {"R-1", "R-2"})
            lines.push_back({reference, givenBackMinor(2'000, {.reference = reference}).text(), -2'000});
        std::shuffle(lines.begin(), lines.end(), random);
        m_books->importLines(lines);
        const std::string settled = m_books->sql(
            "select string_agg(concat_ws(' ', l.provider_ref, p.invoice_id, m.rule), ', ' order by l.provider_ref) "
            "from tekil.settlement_line l left join tekil.settlement_match m using (line_id) "
            "left join tekil.payment p on p.operation_id = m.payment_id");
        const std::string applied = m_books->apply();
        const std::string told = settled + "; " + applied + "; " + m_books->cases();
        if (round == 0)
            first = told;
        QCOMPARE(told, first);
        QCOMPARE(m_books->complaints(), std::string());
    }
    QCOMPARE(first, std::string("CAP-1 1 R3, CAP-2, CAP-e0 e0 R3, CAP-e1 e1 R5, CAP-e2 e2 R3, CAP-e3 e3 R5, CAP-e4 e4 "
                                "R3, CAP-e5 e5 R3, R-1 1 R4, R-2 1 R4, X-1; 3 charged, 1 duplicate_charge, 1 "
                                "unexpected_charge; duplicate_charge, unexpected_charge"));
}

TEKIL_TEST(LinesTest)
#include "lines_test.moc"
