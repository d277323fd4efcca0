// Files and rows that were imported before the shipped profiles were corrected are not imported twice.
#include "core/reconciliation/import/schema27_imports.h"
#include "tests/db/reconciliation/settlement_books.h"
#include "tests/support/test_main.h"
#include "tests/support/workbook_bytes.h"

#include <QTest>

using namespace tekil;
using namespace tekil::reconciliation;
using namespace tekil::test;

namespace {

const std::string kHeader = "İşlem Tarihi;İşlem Tipi;Sipariş No;Tutar;Cihaz\n";
const std::string kFirst = "09.03.2026 10:00;Satış;o1;10,00;T44001\n";
const std::string kSecond = "09.03.2026 11:00;Satış;o2;20,00;T44001\n";

ImportReport importAsSchema27(SettlementBooks& books, const std::string& content, const std::string& name = "tr-pos",
                              bool hold = false)
{
    const Profile profile = schema27Profile(name).value();
    ImportReport report = books.import(content, {.profile = &profile, .hold = hold});
    books.sql("update tekil.settlement_file set has_schema27_identity = true");
    return report;
}

// A correction that changes every identity: one more column is read.
Profile correctedProfile(const std::string& name = "tr-pos")
{
    Profile profile = schema27Profile(name).value();
    profile.name = "corrected";
    profile.columns[static_cast<std::size_t>(Role::Terminal)] = {"cihaz"};
    return profile;
}

} // namespace

class Schema27ImportsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void frozenProfilesStillParse();
    void theSameContentIsKnownEvenIfItIsRefusedToday();
    void theSameRowsInOtherBytesAreKnown();
    void onlyARealChangeIsACorrection();
    void aHeldFileIsKnownAndGivesWay();
    void camtChargesAreNotPartOfAnIdentity();
};

void Schema27ImportsTest::frozenProfilesStillParse()
{
    for (const char* name :
         {"adyen-settlement", "checkout-breakdown", "garanti-pos", "iyzico", "param", "paypal-stl", "statement-csv",
          "statement-two-columns", "stripe-balance", "tekil-bank", "tr-account", "tr-pos", "vakifbank-pos"})
        QVERIFY2(schema27Profile(name).has_value(), name);
}

void Schema27ImportsTest::theSameContentIsKnownEvenIfItIsRefusedToday()
{
    SettlementBooks books;
    const std::int64_t fileId = importAsSchema27(books, kHeader + kFirst).fileId;
    Profile rejecting = correctedProfile();
    rejecting.dates = {"HH:mm yyyy"};
    for (const Profile* profile : {shippedProfile("stripe-balance"), &std::as_const(rejecting)}) {
        const ImportReport again = books.import(kHeader + kFirst, {.profile = profile});
        QCOMPARE(again.state, ImportState::KnownContent);
        QCOMPARE(again.fileId, fileId);
    }
    QVERIFY(!books.tryImport(kHeader + kSecond, {.profile = shippedProfile("stripe-balance")}));
    QCOMPARE(books.count("settlement_file"), "1");
}

void Schema27ImportsTest::theSameRowsInOtherBytesAreKnown()
{
    SettlementBooks books;
    books.pay("o1", 1'000);
    books.pay("o2", 2'000);
    importAsSchema27(books, kHeader + kFirst);
    const Profile profile = correctedProfile();
    const ImportReport overlap = books.import(kHeader + kSecond + kFirst, {.profile = &profile});
    QCOMPARE(overlap.inserted, 1);
    QCOMPARE(overlap.alreadyKnown, 1);
    const std::string archive = storedZip({{"a", kHeader + kSecond}, {"b", kHeader + kFirst}, {"c", kHeader + kFirst}});
    QCOMPARE(books.import(archive, {.profile = &profile}).inserted, 0);
    QCOMPARE(books.apply(), "");
    // Equal rows are separate charges, and only one was stored.
    QCOMPARE(books.import(kHeader + kFirst + kFirst, {.profile = &profile}).inserted, 1);
    QCOMPARE(books.count("verify_settlement()"), "0");
}

void Schema27ImportsTest::onlyARealChangeIsACorrection()
{
    SettlementBooks books;
    const auto file = [](const std::string& amount) {
        return "type,provider_reference,operation_id,amount,currency,booked_at,Cihaz\ncharge,B-1,," + amount
               + ",TRY,2026-03-05T14:07:09Z,T44001\n";
    };
    importAsSchema27(books, file("10.00"), "tekil-bank");
    books.apply();
    const Profile profile = correctedProfile("tekil-bank");
    QCOMPARE(books.import(file("10.00") + "\n", {.profile = &profile}).alreadyKnown, 1);
    QCOMPARE(books.apply(), "");
    books.import(file("11.00"), {.profile = &profile});
    QCOMPARE(books.apply(), "1 corrected_line");
}

void Schema27ImportsTest::aHeldFileIsKnownAndGivesWay()
{
    SettlementBooks books;
    importAsSchema27(books, kHeader + kFirst, "tr-pos", true);
    books.sql("update tekil.settlement_file set profile = 'param', sums = '{}'"); // it was read differently then
    const ImportReport again = books.import(kHeader + kFirst, {.channel = Channel::Folder});
    QCOMPARE(again.state, ImportState::KnownContent);
    QVERIFY(!again.released);
    books.sql("update tekil.settlement_file set profile = 'tr-pos'");
    const Profile profile = correctedProfile();
    QVERIFY(!books.tryImport(kHeader + kFirst + kSecond, {.profile = &profile, .hold = true}));
    QCOMPARE(books.import(kHeader + kFirst + kSecond, {.profile = &profile}).inserted, 2);
    QCOMPARE(books.import(kHeader + kFirst + "\n", {.profile = &profile}).inserted, 0);
    QCOMPARE(books.count("settlement_line"), "2");
}

void Schema27ImportsTest::camtChargesAreNotPartOfAnIdentity()
{
    const auto hashOf = [](const char* profile, std::optional<Money> fee) {
        SettlementLine line;
        line.fee = fee;
        return LineIdentities(*shippedProfile(profile), 1).next(line).hash;
    };
    const Money fee(50, must(Currency::fromCode("EUR")));
    QVERIFY(hashOf("iso20022", fee) == hashOf("iso20022", std::nullopt));
    QVERIFY(hashOf("statement-csv", fee) != hashOf("statement-csv", std::nullopt));
}

TEKIL_TEST(Schema27ImportsTest)
#include "schema27_imports_test.moc"
