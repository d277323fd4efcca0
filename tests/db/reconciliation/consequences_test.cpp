// What follows from settlement lines for payments and refunds: an unknown one ends by its line, once; everything that
// contradicts the books is a case of its kind, and never a correction.
#include "tests/db/reconciliation/settlement_books.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;

class ConsequencesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init() { m_books = std::make_unique<SettlementBooks>(); }
    void cleanup() { QCOMPARE(m_books->complaints(), std::string()); }

    void anUnknownPaymentIsCompletedByItsLineOnce();
    void equalAmountsAreMatchedOneToOne();
    void otherMoneyIsACaseAndThePaymentStaysUnknown();
    void minorUnitsOfTwoCurrenciesAreNeverCompared();
    void aChargeOfAFailedPaymentIsACaseAndNoRevival();
    void aSecondChargeIsACaseWhateverItsOrder();
    void aPaymentThatIsUnderWayIsLookedAtAgain();
    void instalmentsSettleAPaymentInParts();
    void severalCapturesAreOnePaymentAlsoOverTwoFiles();
    void aCaptureThatIsExportedAgainCountsOnce();
    void aMerchantsReferenceMeansTheTryThatIsOpen();
    void whatGivesMoneyBackIsOfTheTryThatWasCharged_data();
    void whatGivesMoneyBackIsOfTheTryThatWasCharged();
    void anotherChargeOfTheOrderEndsNoPaymentThatIsPending();
    void anAcquirersReferenceIsEnoughWhereItIsUniqueOnBothSides();
    void anAuthorisationCodeEndsNoUnknownPayment();
    void aRefundIsCompletedByItsLineAndAStrangeOneIsACase();
    void aChargeThatTheProviderVoidedCompletesNothing();
    void heldConsequencesWait();
    void theSameFileByATrustedWayReleasesWhatWasHeld();
    void whatIsHeldGivesWayToATrustedFile();
    void whatIsHeldGivesWayToAnotherReadingOfTheSame();
    void twoMerchantsWithOneInvoiceNumberAreKeptApart();
    void twoEnginesAtOnceApplyEachOnce();
    void whatTheBooksRefuseFailsAlone();

private:
    std::string matches() const
    {
        return m_books->sql(
            "select coalesce(string_agg(rule || ' ' || part || ' ' || amount_minor, ', ' order by line_id), '') "
            "from tekil.settlement_match");
    }
    std::string referenceOf(Uuid id) const
    {
        return m_books->sql("select provider_reference from tekil.payment where operation_id = '" + id.text() + "'");
    }

    std::unique_ptr<SettlementBooks> m_books;
};

void ConsequencesTest::anUnknownPaymentIsCompletedByItsLineOnce()
{
    const std::string before = m_books->balance();
    const Wanted unknown = m_books->unknown("u", 5'000);
    const auto report = m_books->importLines({SettlementBooks::lineOf(unknown, "B-7")});
    QCOMPARE(report.consequences, (SettlementBooks::Counts{{"charged", 1}}));
    // The import itself has touched neither the payment nor an account.
    QCOMPARE(m_books->statusOf(unknown.id), std::string("Unknown"));
    QCOMPARE(m_books->balance(), std::string("985000/5000"));
    QCOMPARE(m_books->apply(), std::string("1 charged"));
    QCOMPARE(m_books->apply(), std::string());

    QCOMPARE(before, std::string("990000/0"));
    QCOMPARE(m_books->balance(), std::string("985000/0"));
    QCOMPARE(m_books->statusOf(unknown.id), std::string("Completed"));
    QCOMPARE(m_books->reservationOf(unknown.id), std::string("Finalized"));
    QCOMPARE(referenceOf(unknown.id), std::string("B-7"));
    const std::string of = " where operation_id = '" + unknown.id.text() + "'";
    QCOMPARE(m_books->sql("select kind || ' ' || count(*) from tekil.ledger_transaction" + of + " group by kind"),
             std::string("charge 1"));
    QCOMPARE(m_books->sql("select kind from tekil.outbox_message" + of + " order by sequence desc limit 1"),
             std::string("PaymentCompleted"));
    QCOMPARE(m_books->sql("select facts ->> 'file' || ' ' || (facts ->> 'physicalLine') from tekil.key_event" + of
                          + " and kind = 'settlement'"),
             std::string("day.csv 2"));
    QCOMPARE(m_books->sql("select response_status || ' ' || (response_body::jsonb ->> 'providerReference') from "
                          "tekil.key_response"
                          + of),
             std::string("201 B-7"));
}

void ConsequencesTest::equalAmountsAreMatchedOneToOne()
{
    std::vector<BankLine> all;
    std::vector<Wanted> three;
    for (int i = 0; i < 3; ++i) {
        three.push_back(m_books->pay("e" + std::to_string(i), 10'000));
        all.push_back(SettlementBooks::lineOf(three.back(), "CAP-e" + std::to_string(i)));
        all.back().operation.clear(); // only the provider's reference tells them apart
    }
    all.push_back({"CAP-other", "", 10'000});
    for (const std::size_t count : {2U, 3U, 4U})
        m_books->importLines({all.begin(), all.begin() + static_cast<std::ptrdiff_t>(count)});
    QCOMPARE(m_books->sql("select count(distinct leg_id) || ' of ' || count(*) from tekil.settlement_match"),
             std::string("3 of 3"));
    QCOMPARE(m_books->apply(), std::string("1 unexpected_charge"));
    // Not even the engine's own login can settle a payment twice.
    const auto second = m_books->engine.exec(
        "insert into tekil.settlement_match select 4, payment_id, leg_id, part, rule, amount_minor, at from "
        "tekil.settlement_match limit 1");
    QVERIFY(!second);
    QCOMPARE(second.error().code, ErrorCode::ConstraintViolated);
    QVERIFY(!m_books->engine.exec("delete from tekil.settlement_match"));
}

void ConsequencesTest::otherMoneyIsACaseAndThePaymentStaysUnknown()
{
    const Wanted unknown = m_books->unknown("u", 5'000);
    BankLine line = SettlementBooks::lineOf(unknown, "B-7");
    line.amountMinor = 5'001;
    m_books->importLines({line});
    QCOMPARE(m_books->apply(), std::string("1 amount_mismatch"));
    QCOMPARE(m_books->statusOf(unknown.id), std::string("Unknown"));
    QCOMPARE(m_books->cases(), std::string("amount_mismatch"));
    QCOMPARE(m_books->sql("select severity || ' ' || at_risk_minor || ' ' || (facts ->> 'amountMinor') from "
                          "tekil.reconciliation_case"),
             std::string("critical 5000 5001"));
}

void ConsequencesTest::minorUnitsOfTwoCurrenciesAreNeverCompared()
{
    const Wanted unknown = m_books->unknown("u", 10'000); // 100.00 TRY
    BankLine line = SettlementBooks::lineOf(unknown, "B-7");
    line.currency = "JPY"; // 10000 JPY
    m_books->importLines({line});
    QCOMPARE(matches(), std::string());
    QCOMPARE(m_books->apply(), std::string("1 amount_mismatch"));
    QCOMPARE(m_books->statusOf(unknown.id), std::string("Unknown"));
}

void ConsequencesTest::aChargeOfAFailedPaymentIsACaseAndNoRevival()
{
    const Wanted failed = m_books->sent("f", 5'000);
    QCOMPARE(m_books->finish({.id = failed.id, .proof = "declined"}), std::string("done"));
    const Wanted resolved = m_books->unknown("r", 6'000);
    // It names a payment that fails between the import and its consequence.
    m_books->importLines({SettlementBooks::lineOf(failed, "B-7"), SettlementBooks::lineOf(resolved, "B-8")});
    QCOMPARE(m_books->sql("select tekil.resolve_payment('" + resolved.id.text()
                          + "', 'not_charged', null, 'statement', 'finance1', clock_timestamp())"),
             std::string("done"));
    QCOMPARE(m_books->apply(), std::string("2 late_capture"));
    QCOMPARE(m_books->statusOf(failed.id), std::string("Failed"));
    QCOMPARE(m_books->statusOf(resolved.id), std::string("Failed"));
    QCOMPARE(m_books->balance(), std::string("990000/0"));
    QCOMPARE(matches(), std::string());
    QCOMPARE(m_books->sql("select reason from tekil.settlement_reversal"),
             std::string("its payment or refund has failed"));
}

void ConsequencesTest::aSecondChargeIsACaseWhateverItsOrder()
{
    BankLine second = SettlementBooks::lineOf(m_books->paid, "CAP-2");
    m_books->importLines({second, SettlementBooks::lineOf(m_books->paid, "CAP-1")});
    QCOMPARE(m_books->apply(), std::string("1 duplicate_charge"));
    QCOMPARE(m_books->sql("select facts ->> 'providerReference' from tekil.reconciliation_case"), std::string("CAP-2"));
    // Of an unknown one the first line completes it.
    const Wanted unknown = m_books->unknown("u", 5'000);
    m_books->importLines({SettlementBooks::lineOf(unknown, "B-1"), SettlementBooks::lineOf(unknown, "B-2")});
    QCOMPARE(m_books->apply(), std::string("1 charged, 1 duplicate_charge"));
    QCOMPARE(referenceOf(unknown.id), std::string("B-1"));
    QCOMPARE(m_books->cases(), std::string("duplicate_charge, duplicate_charge"));
}

void ConsequencesTest::aPaymentThatIsUnderWayIsLookedAtAgain()
{
    const Wanted processing = m_books->sent("p", 5'000);
    m_books->importLines({SettlementBooks::lineOf(processing, "B-7")});
    QCOMPARE(m_books->apply(), std::string("1 wait"));
    QCOMPARE(m_books->statusOf(processing.id), std::string("Processing"));
    QCOMPARE(m_books->finish({.id = processing.id, .proof = "unknown", .code = "no_answer", .httpStatus = {}}),
             std::string("done"));
    m_books->letTimePass();
    QCOMPARE(m_books->apply(), std::string("1 charged"));
    QCOMPARE(m_books->statusOf(processing.id), std::string("Completed"));
}

void ConsequencesTest::instalmentsSettleAPaymentInParts()
{
    const Wanted paid = m_books->pay("000123", 10'000);
    const Wanted unknown = m_books->unknown("000124", 20'000);
    std::string text = "İşlem Tarihi;İşlem Tipi;Sipariş Numarası;Taksit Sayısı;Taksit Sırası;Tutar\n";
    const std::string parts[] = {"33,34", "33,33", "33,33"};
    for (int i = 0; i < 3; ++i)
        text += "05.03.2026 10:00;Satış;000123;3;" + std::to_string(i + 1) + ";" + parts[i] + "\n";
    text += "05.03.2026 10:00;Satış;000124;2;1;100,00\n"; // the second one comes next month
    m_books->import(text);
    QCOMPARE(matches(), std::string("R7 1 3334, R7 2 3333, R7 3 3333, R7 1 10000"));
    QCOMPARE(m_books->apply(), std::string("1 charged"));
    QCOMPARE(m_books->statusOf(unknown.id), std::string("Completed"));
    const auto later = m_books->import("İşlem Tarihi;İşlem Tipi;Sipariş Numarası;Taksit Sayısı;Taksit Sırası;Tutar\n"
                                       "05.04.2026 10:00;Satış;000124;2;2;100,00\n");
    QCOMPARE(later.matches, (SettlementBooks::Counts{{"R7", 1}}));
    QCOMPARE(m_books->apply(), std::string());
    QCOMPARE(m_books->cases(), std::string());
}

void ConsequencesTest::severalCapturesAreOnePaymentAlsoOverTwoFiles()
{
    const Wanted unknown = m_books->unknown("INV-5", 10'000);
    const auto row = [](const std::string& action, const std::string& amount) {
        return "Capture,pay_1," + action + ",INV-5,po_1," + amount + ",0.00," + amount
               + ",TRY,2026-03-05T10:00:00,2026-03-06\n";
    };
    const std::string head
        = "Action Type,Payment ID,Action ID,Reference,Payout ID,Gross In Holding Currency,Deduction In "
          "Holding Currency,Net In Holding Currency,Holding Currency,Processed On,Available On\n";
    m_books->import(head + row("act_1", "40.00"));
    QCOMPARE(m_books->apply(), std::string("1 wait"));
    m_books->import(head + row("act_2", "60.00"));
    QCOMPARE(matches(), std::string("R8 1 4000, R8 2 6000"));
    m_books->letTimePass();
    QCOMPARE(m_books->apply(), std::string("1 charged"));
    QCOMPARE(m_books->statusOf(unknown.id), std::string("Completed"));
    m_books->letTimePass();
    m_books->apply();
    QCOMPARE(m_books->cases(), std::string());
}

void ConsequencesTest::aCaptureThatIsExportedAgainCountsOnce()
{
    const Wanted unknown = m_books->unknown("u", 10'000);
    const auto extract = [](const char* time, const char* amount, const char* paidOn) {
        return std::string("İşlem Tarihi;Valör Tarihi;İşlem Tipi;Tutar;Sipariş Numarası\n05.03.2026 ") + time + ";"
               + paidOn + ";Satış;" + amount + ";u\n";
    };
    m_books->import(extract("10:00", "40,00", ""));
    QCOMPARE(m_books->apply(), std::string("1 amount_mismatch"));
    m_books->import(extract("10:00", "40,00", "06.03.2026"));
    m_books->import(extract("10:00", "40,00", "07.03.2026"));
    m_books->import(extract("11:00", "20,00", "06.03.2026")); // 40 + 40 + 20
    m_books->apply();
    QCOMPARE(matches(), std::string());
    QCOMPARE(m_books->statusOf(unknown.id), std::string("Unknown"));
    QCOMPARE(m_books->balance(), std::string("980000/10000"));

    m_books->import(extract("12:00", "40,00", "06.03.2026"));
    QCOMPARE(m_books->apply(), std::string("1 charged"));
    QCOMPARE(matches(), std::string("R8 1 4000, R8 2 2000, R8 3 4000"));
    QCOMPARE(m_books->statusOf(unknown.id), std::string("Completed"));
    QCOMPARE(m_books->balance(), std::string("980000/0"));
}

void ConsequencesTest::aMerchantsReferenceMeansTheTryThatIsOpen()
{
    const Wanted declined = m_books->sent("INV-9", 5'000);
    QCOMPARE(m_books->finish({.id = declined.id, .proof = "declined"}), std::string("done"));
    const Wanted again{.key = "again", .invoice = "INV-9", .amountMinor = 5'000};
    QCOMPARE(m_books->claim({again}), 1);
    QCOMPARE(m_books->accept({again}), std::vector<std::string>{"accepted"});
    QVERIFY(!m_books->openAttempt(again.id).empty());
    QCOMPARE(m_books->finish({.id = again.id, .proof = "unknown", .code = "no_answer", .httpStatus = {}}),
             std::string("done"));
    const auto report = m_books->importLines(
        {{.reference = "B-7", .operation = "", .amountMinor = 5'000, .invoice = "INV-9"}});
    QCOMPARE(report.matches, (SettlementBooks::Counts{{"R5", 1}}));
    QCOMPARE(m_books->apply(), std::string("1 charged"));
    QCOMPARE(m_books->statusOf(again.id), std::string("Completed"));
    QCOMPARE(m_books->statusOf(declined.id), std::string("Failed"));
}

void ConsequencesTest::whatGivesMoneyBackIsOfTheTryThatWasCharged_data()
{
    QTest::addColumn<QString>("type");
    QTest::addColumn<QString>("verdict");
    QTest::addColumn<bool>("isFirstCharged");
    QTest::newRow("chargeback") << "Chargeback" << "1 chargeback" << false;
    QTest::newRow("void") << "İptal" << "1 unexpected_refund" << false;
    QTest::newRow("chargeback after a late charge") << "Chargeback" << "1 chargeback" << true;
}

// It has a number of its own, and the order's.
void ConsequencesTest::whatGivesMoneyBackIsOfTheTryThatWasCharged()
{
    QFETCH(QString, type);
    const Wanted first = m_books->unknown("INV-9", 5'000);
    m_books->sql("select tekil.resolve_payment('" + first.id.text()
                 + "', 'not_charged', null, 'statement', 'finance1', clock_timestamp())");
    const Wanted second{.key = "again", .invoice = "INV-9", .amountMinor = 5'000};
    m_books->claim({second});
    m_books->accept({second});
    m_books->openAttempt(second.id);
    QCOMPARE(m_books->finish({.id = second.id, .proof = "captured", .reference = "CAP-9"}), std::string("done"));
    QFETCH(bool, isFirstCharged);
    if (isFirstCharged) {
        m_books->importLines({SettlementBooks::lineOf(first, "CAP-8")});
        QCOMPARE(m_books->apply(), std::string("1 late_capture"));
    }
    m_books->import("İşlem Tarihi;İşlem Tipi;Sipariş Numarası;İşlem No;Tutar\n05.03.2026 10:00;" + type.toStdString()
                    + ";INV-9;X-1;50,00\n");
    QTEST(QString::fromStdString(m_books->apply()), "verdict");
    QCOMPARE(m_books->sql("select payment_id from tekil.settlement_line where kind <> 'sale'"), second.id.text());
}

void ConsequencesTest::anotherChargeOfTheOrderEndsNoPaymentThatIsPending()
{
    const Wanted unknown = m_books->unknown("u", 5'000);
    m_books->sql("update tekil.payment set provider_reference = 'B-1' where operation_id = '" + unknown.id.text()
                 + "'");
    m_books->importLines({{.reference = "B-2", .operation = "", .amountMinor = 5'000, .invoice = "u"}});
    QCOMPARE(m_books->apply(), std::string("1 wait"));
    QCOMPARE(m_books->statusOf(unknown.id), std::string("Unknown"));
    m_books->importLines({{.reference = "B-1", .operation = "", .amountMinor = 5'000, .invoice = "u"}});
    m_books->letTimePass();
    QCOMPARE(m_books->apply(), std::string("1 charged, 1 duplicate_charge"));
}

// A terminal's extract knows neither our ids nor the orders, only what the acquirer wrote on the slip.
void ConsequencesTest::anAcquirersReferenceIsEnoughWhereItIsUniqueOnBothSides()
{
    const auto slip = [](const std::string& reference, const std::string& amount) {
        return "05.03.2026 10:00;Satış;" + reference + ";" + amount + ";540061******0006;T-1\n";
    };
    const std::string head = "İşlem Tarihi;İşlem Tipi;Banka RRN;Tutar;Kart No;Terminal No\n";
    for (const char* invoice : {"a", "b", "c", "d"}) // their references are CAP-a to CAP-d
        m_books->pay(invoice, 5'000);
    m_books->sql("update tekil.payment set created_at = '2026-03-05 08:00Z'");
    m_books->sql("update tekil.payment set created_at = '2026-02-01 08:00Z' where invoice_id = 'd'");
    m_books->sql("update tekil.payment set provider_reference = 'CAP-b' where invoice_id = 'c'"); // it has come again
    const auto report = m_books->import(head + slip("CAP-a", "50,00") + slip("CAP-b", "50,00") + slip("CAP-d", "50,00")
                                        + slip("CAP-1", "99,99"));
    QCOMPARE(report.matches, (SettlementBooks::Counts{{"R6", 1}}));
    QCOMPARE(
        m_books->sql(
            "select p.invoice_id from tekil.settlement_match m join tekil.payment p on p.operation_id = m.payment_id"),
        std::string("a"));
    QCOMPARE(m_books->apply(), std::string("3 unexpected_charge"));
    // Two slips of one reference: neither is it.
    m_books->sql("update tekil.payment set provider_reference = 'CAP-c' where invoice_id = 'c'");
    QCOMPARE(m_books->import(head + slip("CAP-c", "50,00") + slip("CAP-c", "50,00") + slip("CAP-x", "1,00")).matches,
             SettlementBooks::Counts());
}

void ConsequencesTest::anAuthorisationCodeEndsNoUnknownPayment()
{
    const Wanted unknown = m_books->unknown("u", 5'000);
    m_books->sql("update tekil.payment set provider_reference = 'A12345', created_at = '2026-03-05 08:00Z'");
    m_books->import(
        "İşlem Tarihi;İşlem Tipi;Onay Kodu;Tutar;Kart No\n05.03.2026 10:00;Satış;A12345;50,00;540061******0006\n");
    QCOMPARE(m_books->apply(), std::string("1 unexpected_charge"));
    QCOMPARE(m_books->statusOf(unknown.id), std::string("Unknown"));
    // It may be the one, which people decide.
    QCOMPARE(m_books->sql("select payment_id from console.settlement_proposal where state = 'proposed'"),
             unknown.id.text());
}

void ConsequencesTest::aRefundIsCompletedByItsLineAndAStrangeOneIsACase()
{
    const Uuid lost = Uuid::next(), known = Uuid::next();
    QCOMPARE(
        m_books->refundWhole(lost, 3'000, {.proof = "unknown", .reference = {}, .code = "no_answer", .httpStatus = {}}),
        std::string("done Unknown"));
    QCOMPARE(m_books->refundWhole(known, 2'000, {.reference = "R-2"}), std::string("done Completed"));
    m_books->importLines({{"R-1", lost.text(), -3'000}, {"R-2", known.text(), -2'000}, {"R-3", "", -400}});
    QCOMPARE(matches(), std::string("R4 0 3000, R4 0 2000"));
    QCOMPARE(m_books->apply(), std::string("1 refunded, 1 unexpected_refund"));
    QCOMPARE(m_books->refundStatus(lost), std::string("Completed"));
    QCOMPARE(m_books->givenBack(), std::string("0/5000"));
}

void ConsequencesTest::heldConsequencesWait()
{
    const Wanted unknown = m_books->unknown("u", 5'000);
    const auto report = m_books->importLines({SettlementBooks::lineOf(unknown, "B-7")},
                                             {.channel = reconciliation::Channel::Hand});
    QVERIFY(report.held);
    QCOMPARE(report.consequences, (SettlementBooks::Counts{{"charged", 1}}));
    QCOMPARE(m_books->apply(), std::string());
    QCOMPARE(m_books->statusOf(unknown.id), std::string("Unknown"));
}

void ConsequencesTest::aChargeThatTheProviderVoidedCompletesNothing()
{
    const Wanted unknown = m_books->unknown("000124", 20'000);
    m_books->import("İşlem Tarihi;İşlem Tipi;Sipariş Numarası;Tutar;Para Birimi\n"
                    "05.03.2026 10:00:00;Satış;000124;200,00;TL\n"
                    "05.03.2026 10:01:00;İptal;000124;200,00;TL\n");
    QCOMPARE(m_books->apply(), std::string("1 unexpected_refund, 1 wait"));
    QCOMPARE(m_books->statusOf(unknown.id), std::string("Unknown"));
    QCOMPARE(m_books->reservationOf(unknown.id), std::string("Active"));
}

void ConsequencesTest::theSameFileByATrustedWayReleasesWhatWasHeld()
{
    const Wanted unknown = m_books->unknown("u", 5'000);
    const std::vector<BankLine> lines{SettlementBooks::lineOf(unknown, "B-7")};
    m_books->importLines(lines, {.channel = reconciliation::Channel::Hand});
    // Brought again by a person it changes nothing, in the window or by a command.
    for (const auto channel : {reconciliation::Channel::Hand, reconciliation::Channel::Command})
        QVERIFY(!m_books->importLines(lines, {.channel = channel}).released);
    QCOMPARE(m_books->apply(), std::string());
    const auto again = m_books->importLines(lines, {.channel = reconciliation::Channel::Folder});
    QVERIFY(again.state == reconciliation::ImportState::KnownContent && again.released);
    QCOMPARE(m_books->apply(), std::string("1 charged"));
    QCOMPARE(m_books->statusOf(unknown.id), std::string("Completed"));
}

// A number of an invoice is its merchant's own. Where a line fits payments of two, it completes neither.
// One person's file must not take the place of the bank's own, whatever it says of the same payment.
void ConsequencesTest::whatIsHeldGivesWayToATrustedFile()
{
    const Wanted unknown = m_books->unknown("u", 5'000);
    m_books->importLines({SettlementBooks::lineOf(unknown, "INVENTED")}, {.channel = reconciliation::Channel::Hand});
    const auto report = m_books->importLines({SettlementBooks::lineOf(unknown, "B-7")});
    QCOMPARE(report.consequences, (SettlementBooks::Counts{{"charged", 1}}));
    QCOMPARE(m_books->apply(), std::string("1 charged"));
    QCOMPARE(m_books->statusOf(unknown.id) + " " + referenceOf(unknown.id), std::string("Completed B-7"));
    QCOMPARE(m_books->sql(
                 "select string_agg(state || ' ' || inserted_count, ', ' order by file_id) from tekil.settlement_file"),
             std::string("withdrawn 0, imported 1"));
}

void ConsequencesTest::whatIsHeldGivesWayToAnotherReadingOfTheSame()
{
    const Wanted unknown = m_books->unknown("u", 5'000);
    const std::vector<BankLine> lines{SettlementBooks::lineOf(unknown, "B-7")};
    m_books->importLines(lines, {.channel = reconciliation::Channel::Hand});
    m_books->sql("update tekil.settlement_file set profile = 'somebodys'");
    const auto again = m_books->importLines(lines, {.channel = reconciliation::Channel::Folder});
    QVERIFY(again.state == reconciliation::ImportState::Imported && !again.held);
    QCOMPARE(m_books->apply(), std::string("1 charged"));
    QCOMPARE(m_books->sql("select count(*) from tekil.settlement_line"), std::string("1"));
}

void ConsequencesTest::twoMerchantsWithOneInvoiceNumberAreKeptApart()
{
    const Wanted unknown = m_books->unknown("INV-1", 5'000);
    m_books->sql(
        "insert into tekil.merchant (name, api_key_hash, default_account_id, default_provider_id) select 'second', "
        "sha256('k'), default_account_id, default_provider_id from tekil.merchant limit 1");
    const Wanted other = m_books->unknown("INV-2", 5'000);
    m_books->sql(
        "update tekil.payment set invoice_id = 'INV-1', merchant_id = (select merchant_id from tekil.merchant where "
        "name = 'second') where operation_id = '"
        + other.id.text() + "'");
    m_books->importLines({{.reference = "B-7", .operation = "", .amountMinor = 5'000, .invoice = "INV-1"}});
    QCOMPARE(m_books->apply(), std::string("1 unexpected_charge"));
    QCOMPARE(m_books->statusOf(unknown.id) + m_books->statusOf(other.id), std::string("UnknownUnknown"));
    m_books->sql(
        "update tekil.payment set invoice_id = 'INV-2', merchant_id = (select merchant_id from tekil.merchant where "
        "name <> 'second' limit 1) where operation_id = '"
        + other.id.text() + "'");
}

void ConsequencesTest::twoEnginesAtOnceApplyEachOnce()
{
    std::vector<BankLine> lines;
    for (int i = 0; i < 40; ++i)
        lines.push_back(
            SettlementBooks::lineOf(m_books->unknown("t" + std::to_string(i), 1'000), "B-" + std::to_string(i)));
    m_books->importLines(lines);
    m_books->applyInTwoEngines();
    m_books->letTimePass();
    m_books->apply();
    QCOMPARE(m_books->sql("select count(*) from tekil.payment where status = 'Completed'"), std::string("41"));
    QCOMPARE(m_books->sql("select count(*) from tekil.settlement_consequence where state <> 'done'"), std::string("0"));
    QCOMPARE(m_books->cases(), std::string());
}

void ConsequencesTest::whatTheBooksRefuseFailsAlone()
{
    const Wanted good = m_books->unknown("g", 5'000), bad = m_books->unknown("b", 6'000);
    m_books->importLines({SettlementBooks::lineOf(bad, "B-1"), SettlementBooks::lineOf(good, "B-2")});
    m_books->sql(
        "create function tekil.err() returns trigger language plpgsql as $$ begin if new.transaction_id = '"
        + bad.id.text()
        + "' then raise exception 'refused'; end if; return new; end $$; "
          "create trigger err before insert on tekil.ledger_transaction for each row execute function tekil.err()");
    QCOMPARE(m_books->apply(), std::string("1 charged, 1 wait"));
    QCOMPARE(m_books->statusOf(good.id), std::string("Completed"));
    QCOMPARE(m_books->statusOf(bad.id), std::string("Unknown"));
    QCOMPARE(m_books->cases(), std::string("cannot_post"));
    m_books->sql("drop trigger err on tekil.ledger_transaction");
    m_books->letTimePass();
    QCOMPARE(m_books->apply(), std::string("1 charged"));
}

TEKIL_TEST(ConsequencesTest)
#include "consequences_test.moc"
