// Files as each source writes them, against the payments that they are about: declined rows, instalments, baskets, and
// lines that only an authorisation code ties to a payment.
#include "tests/db/reconciliation/settlement_books.h"
#include "tests/support/test_main.h"

#include <QDateTime>
#include <QTest>
#include <QTimeZone>

using namespace tekil;
using namespace tekil::test;
using namespace Qt::Literals::StringLiterals;

namespace {

QDateTime hereNow()
{
    return QDateTime::currentDateTimeUtc().toTimeZone(QTimeZone("Europe/Istanbul"));
}

std::string today(const char* form = "dd.MM.yyyy")
{
    return hereNow().toString(QString::fromLatin1(form)).toStdString();
}

// ISO-8859-9, of the letters that headers have.
std::string latin5(std::string text)
{
    const std::array<std::pair<const char*, char>, 12> letters{{{"İ", '\xDD'},
                                                                {"ı", '\xFD'},
                                                                {"Ş", '\xDE'},
                                                                {"ş", '\xFE'},
                                                                {"ğ", '\xF0'},
                                                                {"Ö", '\xD6'},
                                                                {"ö", '\xF6'},
                                                                {"Ü", '\xDC'},
                                                                {"ü", '\xFC'},
                                                                {"Ç", '\xC7'},
                                                                {"ç", '\xE7'},
                                                                {"Ğ", '\xD0'}}};
    for (const auto& [letter, byte] : letters)
        for (std::size_t at = text.find(letter); at != std::string::npos; at = text.find(letter))
            text.replace(at, 2, 1, byte);
    return text;
}

std::string paramOf(const std::string& order, const std::vector<std::string>& instalments)
{
    std::string text
        = "PROVIZYON_NO;SIPARIS_NO;ISLEM_TARIHI;VALOR_TARIHI;GUNSONU_TARIHI;TRANSACTION_TIPI;"
          "PROVIZYON_TUTARI;KOMISYON_TUTARI;KOMISYON_ORANI;NET_TUTAR;TAKSIT_SIRASI;TAKSIT_SAYISI;KART_NO\n";
    for (std::size_t i = 0; i < instalments.size(); ++i)
        text += "001122;" + order + ";" + today("dd.MM.yyyy HH:mm:ss") + ";" + today() + ";" + today() + ";Satış;"
                + instalments[i] + ";0,00;0,00;" + instalments[i] + ";" + std::to_string(i + 1) + ";"
                + std::to_string(instalments.size()) + ";454360******0001\n";
    return text;
}

struct PaypalRow {
    std::string id, code, invoice;
    std::string original = {}, operation = {};
};

// A report with one movement of 100.00; of a payment, less 3.20.
std::string paypalOf(const PaypalRow& row)
{
    const bool isPaid = row.code.starts_with("T00");
    const std::string sums = std::string(R"(,"TRY",)") + (isPaid ? "10000,0,0,320" : "0,10000,0,0")
                             + R"(,"CR",0,"CR",0,"CR",0,"CR",0,"CR",0,"CR",0,1)";
    return R"("RH",2026/03/06 04:00:00 +0300,"A","TEKILACCT0001",009,
"FH",01
"SH",2026/03/05 00:00:00 +0300,2026/03/05 23:59:59 +0300,"TEKILACCT0001",""
"CH","Transaction ID","Invoice ID","PayPal Reference ID","PayPal Reference ID Type","Transaction Event Code","Transaction Initiation Date","Transaction Completion Date","Transaction Debit or Credit","Gross Transaction Amount","Gross Transaction Currency","Fee Debit or Credit","Fee Amount","Fee Currency","Custom Field","Consumer ID"
"SB",")" + row.id
           + "\",\"" + row.invoice + "\",\"" + row.original + "\",\"TXN\",\"" + row.code
           + "\",2026/03/05 10:00:00 +0300,2026/03/05 10:00:01 +0300,"
           + (isPaid ? R"("CR",10000,"TRY","DR",320,"TRY",")" : R"("DR",10000,"TRY","",,"",")") + row.operation
           + "\",\"C1\"\n\"SF\"" + sums + "\n\"SC\",1\n\"RF\"" + sums + "\n\"RC\",1\n\"FF\",1\n";
}

} // namespace

class ProfilesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init() { m_books = std::make_unique<SettlementBooks>(); }
    void cleanup() { QCOMPARE(m_books->complaints(), std::string()); }

    void aDeclinedRowCompletesNothing();
    void instalmentsAreTogetherTheirPayment();
    void instalmentsOfAnUnknownPaymentCompleteIt();
    void instalmentsThatAreTogetherAnotherSumAreACase();
    void instalmentsThatAreTogetherAnotherSumCompleteNothing();
    void aChargeThatIsToldWholeAndInInstalmentsIsOne_data();
    void aChargeThatIsToldWholeAndInInstalmentsIsOne();
    void vakifbankIsMatchedByItsCode();
    void garantiIsMatchedByItsCodes();
    void itemsOfABasketAreTogetherTheirPayment();
    void paypalNamesTheOperation();
    void aRefundOfTheSameDayIsToldAsAVoid();
    void theVoidOfASecondChargeEndsNoRefund_data();
    void theVoidOfASecondChargeEndsNoRefund();
    void whatWasChargedForAnEarlierTryIsNoRefundEither();
    void theLineOfItsOwnChargeEndsARefund_data();
    void theLineOfItsOwnChargeEndsARefund();
    void whatPaypalHoldsForADisputeIsNoRefund();
    void otherCommissionsThanAgreedAreOneCase();
    void aSecondChargeHasACommissionOfItsOwn();

private:
    SettlementBooks::Counts matchesOf(const std::string& file) { return m_books->import(file).matches; }

    std::unique_ptr<SettlementBooks> m_books;
};

void ProfilesTest::aDeclinedRowCompletesNothing()
{
    const Wanted unknown = m_books->unknown("000777", 14'990);
    const auto extract = [](const std::string& status) {
        return "İşlem Tarihi;İşlem Tipi;İşlem Durumu;Sipariş Numarası;Tutar\n05.03.2026 10:00;Satış;" + status
               + ";000777;149,90\n05.03.2026 10:01;Satış;Başarılı;000778;5,00\n";
    };
    const auto declined = m_books->import(extract("Başarısız"));
    QCOMPARE(declined.file.profile, std::string("tr-pos"));
    QCOMPARE(declined.file.skipped, 2); // the header, too
    QCOMPARE(m_books->apply(), std::string("1 unexpected_charge"));
    QCOMPARE(m_books->statusOf(unknown.id), std::string("Unknown"));
    // A word that may mean either keeps the whole file aside.
    const auto doubtful = m_books->import(extract("Askıda"));
    QCOMPARE(doubtful.state, reconciliation::ImportState::Quarantined);
    QVERIFY2(doubtful.why.find("Askıda") != std::string::npos, doubtful.why.c_str());
    m_books->import(extract("Başarılı"));
    QCOMPARE(m_books->apply(), std::string("1 charged"));
}

void ProfilesTest::instalmentsAreTogetherTheirPayment()
{
    m_books->pay("SIP-1", 10'000);
    QCOMPARE(matchesOf(paramOf("SIP-1", {"16,66", "16,66", "16,66", "16,66", "16,66", "16,70"})),
             (SettlementBooks::Counts{{"R7", 6}}));
    QCOMPARE(m_books->apply(), std::string());
    QCOMPARE(m_books->cases(), std::string());
}

void ProfilesTest::instalmentsOfAnUnknownPaymentCompleteIt()
{
    const Wanted unknown = m_books->unknown("SIP-2", 10'000);
    m_books->import(paramOf("SIP-2", {"33,34", "33,33", "33,33"}));
    m_books->apply();
    QCOMPARE(m_books->statusOf(unknown.id), std::string("Completed"));
    QCOMPARE(m_books->cases(), std::string());
}

void ProfilesTest::instalmentsThatAreTogetherAnotherSumAreACase()
{
    m_books->pay("SIP-3", 10'000);
    m_books->import(paramOf("SIP-3", {"33,34", "33,34", "33,34"}));
    QCOMPARE(m_books->apply(), std::string("1 amount_mismatch"));
}

void ProfilesTest::instalmentsThatAreTogetherAnotherSumCompleteNothing()
{
    const Wanted unknown = m_books->unknown("SIP-4", 10'000);
    m_books->import(paramOf("SIP-4", {"33,34", "33,34", "33,34"}));
    QCOMPARE(m_books->apply(), std::string("1 amount_mismatch"));
    m_books->letTimePass();
    m_books->apply();
    QCOMPARE(m_books->statusOf(unknown.id), std::string("Unknown"));
    QCOMPARE(m_books->cases(), std::string("amount_mismatch"));
}

void ProfilesTest::aChargeThatIsToldWholeAndInInstalmentsIsOne_data()
{
    QTest::addColumn<bool>("isWholeFirst");
    QTest::newRow("whole first") << true;
    QTest::newRow("instalments first") << false;
}

// The day's report and that of payouts.
void ProfilesTest::aChargeThatIsToldWholeAndInInstalmentsIsOne()
{
    QFETCH(bool, isWholeFirst);
    const Wanted paid = m_books->pay("77", 10'000);
    const std::string whole = "İşlem Tarihi;İşlem Tipi;Sipariş Numarası;Tutar\n05.03.2026 10:00;Satış;77;100,00\n";
    std::string parts = "İşlem Tarihi;İşlem Tipi;Sipariş Numarası;Taksit Sayısı;Taksit Sırası;Tutar\n";
    for (const char* part : {"1;33,34", "2;33,33", "3;33,33"})
        parts += std::string("05.03.2026 10:00;Satış;77;3;") + part + "\n";
    m_books->import(isWholeFirst ? whole : parts);
    m_books->import(isWholeFirst ? parts : whole);
    QCOMPARE(m_books->apply(), std::string("1 settled"));
    QCOMPARE(m_books->cases(), std::string());
    // Nor is it a second one that a refund might be of.
    const Uuid refund = Uuid::next();
    SettlementBooks::startWith(m_books->engine, refund, paid.id, 10'000);
    m_books->end(refund, m_books->send(refund),
                 {.proof = "unknown", .reference = {}, .code = "no_answer", .httpStatus = {}});
    m_books->import("İşlem Tarihi;İşlem Tipi;Sipariş Numarası;Tutar\n06.03.2026 10:00;İade;77;100,00\n");
    QCOMPARE(m_books->apply(), std::string("1 refunded"));
}

void ProfilesTest::vakifbankIsMatchedByItsCode()
{
    m_books->pay("001234", 25'000); // known by the provider as CAP-001234
    const std::string file = latin5("Üye İşyeri;12345678\nDönem;" + today()
                                    + "\nİşlem Tarihi;Hesaba Geçiş Tarihi;İşlem Tipi;Onay Kodu;Kart No;Brüt Tutar;"
                                      "Komisyon;Net Tutar\n"
                                    + today() + ";" + today()
                                    + ";TEK;CAP-001234;4355 08** **** 1234;250,00;5,00;245,00\n");
    const auto report = m_books->import(file);
    QCOMPARE(report.file.profile, std::string("vakifbank-pos"));
    QCOMPARE(report.matches, (SettlementBooks::Counts{{"R6", 1}}));
    QCOMPARE(m_books->apply(), std::string());
}

void ProfilesTest::garantiIsMatchedByItsCodes()
{
    m_books->pay("77", 30'000);
    std::string file = "UYENO;TERMINAL;BATCHNO;ISLEMTARIHI;VALOR;GUNSONU;ISLEMTIPI;TSAYISI;TSIRASI;BURUT;KOMISYON;"
                       "ODULKESINTISI;SERVISKESINTISI;NET;DOVIZKODU;ONAYKODU\n";
    for (const char* part : {"1", "2", "3"})
        file += "0001234;01234567;000012;" + today() + ";" + today() + ";" + today() + ";SATIS;3;" + part
                + ";100,00;2,00;0,00;0,00;98,00;949;CAP-77\n";
    const auto report = m_books->import(file);
    QCOMPARE(report.file.profile, std::string("garanti-pos"));
    QCOMPARE(report.matches, (SettlementBooks::Counts{{"R7", 3}}));
    QCOMPARE(m_books->apply(), std::string());
}

void ProfilesTest::itemsOfABasketAreTogetherTheirPayment()
{
    const Wanted unknown = m_books->unknown("conv-1", 1'210);
    const std::string at = today("yyyy-MM-dd HH:mm:ss");
    const auto report = m_books->import(
        "transactionDate,transactionStatus,paymentTxId,conversationId,paymentGid,price,paidPrice,installment,"
        "iyziCommissionFee,iyziCommissionRateAmount,merchantPayoutAmount,currency\n"
        + at + ",PAYMENT,101,conv-1,9001,10.00000000,11.00000000,1,0.25000000,0.31762500,10.43237500,TRY\n" + at
        + ",PAYMENT,102,conv-1,9001,1.00000000,1.10000000,1,0E-8,0.03176250,1.06823750,TRY\n");
    QCOMPARE(report.file.profile, std::string("iyzico"));
    QCOMPARE(report.matches, (SettlementBooks::Counts{{"R8", 2}}));
    QCOMPARE(m_books->apply(), std::string("1 charged"));
    QCOMPARE(m_books->statusOf(unknown.id), std::string("Completed"));
    QCOMPARE(m_books->sql("select string_agg(fee_minor::text, ' ' order by line_id) from tekil.settlement_line"),
             std::string("57 3"));
}

void ProfilesTest::paypalNamesTheOperation()
{
    const Wanted unknown = m_books->unknown("INV-1", 10'000);
    const auto report = m_books->import(
        paypalOf({.id = "7AB1", .code = "T0006", .invoice = "INV-1", .operation = unknown.id.text()}));
    QCOMPARE(report.file.profile, std::string("paypal-stl"));
    QCOMPARE(report.file.proof, reconciliation::ProofState::Proved);
    QCOMPARE(report.matches, (SettlementBooks::Counts{{"R3", 1}}));
    QCOMPARE(m_books->apply(), std::string("1 charged"));
}

void ProfilesTest::aRefundOfTheSameDayIsToldAsAVoid()
{
    QVERIFY(m_books->refundWhole(Uuid::next(), 10'000).starts_with("done"));
    const auto extract = [](const char* amount) {
        return std::string("İşlem Tarihi;İşlem Tipi;Sipariş Numarası;Tutar\n05.03.2026 10:00;İptal;1;") + amount + "\n";
    };
    QCOMPARE(matchesOf(extract("100,00")), (SettlementBooks::Counts{{"R4", 1}}));
    QCOMPARE(m_books->apply(), std::string());
    m_books->import(extract("40,00"));
    QCOMPARE(m_books->apply(), std::string("1 unexpected_refund"));
}

void ProfilesTest::theVoidOfASecondChargeEndsNoRefund_data()
{
    QTest::addColumn<QString>("reference");
    QTest::addColumn<bool>("isPaymentsKnown");
    QTest::newRow("it names the charge") << "CAP-2" << true;
    QTest::newRow("it has a number of its own") << "V-9" << true;
    QTest::newRow("people resolved the payment") << "CAP-2" << false;
}

// The void of a second charge has the order's number and money, and is not the refund that was asked for.
void ProfilesTest::theVoidOfASecondChargeEndsNoRefund()
{
    QFETCH(QString, reference);
    QFETCH(bool, isPaymentsKnown);
    if (!isPaymentsKnown)
        m_books->sql("update tekil.payment set provider_reference = null");
    const Uuid refund = Uuid::next();
    m_books->refundWhole(refund, 10'000, {.proof = "unknown", .reference = {}, .code = "no_answer", .httpStatus = {}});
    QCOMPARE(m_books->refundStatus(refund), std::string("Unknown"));
    const std::string head = "İşlem Tarihi;İşlem Tipi;Sipariş Numarası;İşlem Kodu;Tutar\n";
    m_books->import(head + "05.03.2026 10:00;Satış;1;CAP-1;100,00\n05.03.2026 10:01;Satış;1;CAP-2;100,00\n");
    QCOMPARE(m_books->apply(), std::string("1 duplicate_charge"));
    m_books->import(head + "05.03.2026 11:00;İptal;1;" + reference.toStdString() + ";100,00\n");
    m_books->apply();
    QCOMPARE(m_books->refundStatus(refund), std::string("Unknown"));
    // Nor once people have closed its case.
    m_books->sql("update tekil.reconciliation_case set state = 'resolved', resolved_at = clock_timestamp()");
    m_books->letTimePass();
    m_books->apply();
    QCOMPARE(m_books->refundStatus(refund), std::string("Unknown"));
}

void ProfilesTest::whatWasChargedForAnEarlierTryIsNoRefundEither()
{
    const Wanted first = m_books->unknown("f", 10'000);
    m_books->sql("select tekil.resolve_payment('" + first.id.text()
                 + "', 'not_charged', null, 'statement', 'finance1', clock_timestamp())");
    m_books->sql("update tekil.payment set invoice_id = '1' where operation_id = '" + first.id.text() + "'");
    const Uuid refund = Uuid::next();
    m_books->refundWhole(refund, 10'000, {.proof = "unknown", .reference = {}, .code = "no_answer", .httpStatus = {}});
    m_books->import("İşlem Tarihi;İşlem Tipi;Sipariş Numarası;İşlem Kodu;Tutar\n05.03.2026 10:00;Satış;1;X-1;100,00\n"
                    "05.03.2026 11:00;İptal;1;X-2;100,00\n");
    m_books->apply();
    QCOMPARE(m_books->refundStatus(refund), std::string("Unknown"));
}

void ProfilesTest::theLineOfItsOwnChargeEndsARefund_data()
{
    QTest::addColumn<QStringList>("charges");
    QTest::addColumn<bool>("isPaymentsKnown");
    QTest::newRow("beside a second charge") << QStringList{u"CAP-1"_s, u"CAP-2"_s} << true;
    QTest::newRow("people resolved the payment") << QStringList{u"CAP-1"_s} << false;
}

// Its answer told a reference that the file does not have.
void ProfilesTest::theLineOfItsOwnChargeEndsARefund()
{
    QFETCH(QStringList, charges);
    QFETCH(bool, isPaymentsKnown);
    if (!isPaymentsKnown)
        m_books->sql("update tekil.payment set provider_reference = null");
    const Uuid refund = Uuid::next();
    m_books->sql("update tekil.provider set can_inquiry = false"); // otherwise no line ends a pending refund
    m_books->refundWhole(refund, 10'000, {.proof = "unknown", .reference = "RF-1", .code = "pending"});
    std::string file = "İşlem Tarihi;İşlem Tipi;Sipariş Numarası;İşlem Kodu;Tutar\n";
    for (const QString& charge : charges)
        file += "05.03.2026 10:00;Satış;1;" + charge.toStdString() + ";100,00\n";
    m_books->import(file + "05.03.2026 11:00;İade;1;CAP-1;100,00\n");
    m_books->apply();
    QCOMPARE(m_books->refundStatus(refund), std::string("Completed"));
}

void ProfilesTest::whatPaypalHoldsForADisputeIsNoRefund()
{
    const Uuid refund = Uuid::next();
    m_books->refundWhole(refund, 10'000, {.proof = "unknown", .reference = {}, .code = "no_answer", .httpStatus = {}});
    m_books->import(paypalOf({.id = "7AB2", .code = "T1110", .invoice = "1", .original = "CAP-1"}));
    QCOMPARE(m_books->apply(), std::string());
    m_books->import(paypalOf({.id = "7AB3", .code = "T1201", .invoice = "1", .original = "CAP-1"}));
    QCOMPARE(m_books->apply(), std::string("1 chargeback"));
    QCOMPARE(m_books->refundStatus(refund), std::string("Unknown"));
}

void ProfilesTest::otherCommissionsThanAgreedAreOneCase()
{
    m_books->sql("update tekil.provider set settlement_fee_percent = 2, settlement_fee_fixed = 0.25");
    m_books->pay("A", 10'000);
    m_books->pay("B", 20'000);
    const auto extract = [](const char* ofA, const char* ofB) {
        return std::string("İşlem Tarihi;İşlem Tipi;Sipariş Numarası;Tutar;Komisyon\n05.03.2026 10:00;Satış;A;100,00;")
               + ofA + "\n05.03.2026 10:00;Satış;B;200,00;" + ofB + "\n";
    };
    m_books->import(extract("2,25", "4,26")); // a minor unit is rounding
    QCOMPARE(m_books->cases(), std::string());
    const auto held = m_books->import(extract("2,25", "6,25"), {.hold = true});
    QVERIFY(held.held);
    QCOMPARE(m_books->cases(), std::string());
    m_books->import(extract("3,00", "6,25"));
    QCOMPARE(m_books->cases(), std::string("fee_variance"));
    QCOMPARE(m_books->sql("select at_risk_minor || ' ' || currency || ' ' || (facts ->> 'charges') from "
                          "tekil.reconciliation_case"),
             std::string("275 TRY 2"));
    m_books->apply();
}

// The provider keeps its fixed part of each charge.
void ProfilesTest::aSecondChargeHasACommissionOfItsOwn()
{
    m_books->sql("update tekil.provider set settlement_fee_percent = 2, settlement_fee_fixed = 0.25");
    m_books->import("İşlem Tarihi;İşlem Tipi;Sipariş Numarası;İşlem Kodu;Tutar;Komisyon\n"
                    "05.03.2026 10:00;Satış;1;CAP-1;100,00;2,25\n05.03.2026 10:01;Satış;1;CAP-2;100,00;2,25\n");
    QCOMPARE(m_books->apply(), std::string("1 duplicate_charge"));
    QCOMPARE(m_books->cases(), std::string("duplicate_charge"));
}

TEKIL_TEST(ProfilesTest)
#include "profiles_test.moc"
