// Numbers and dates as sources write them: read exactly, or refused.
#include "core/reconciliation/readers/common/date_rules.h"
#include "core/reconciliation/readers/common/folded_text.h"
#include "core/reconciliation/readers/common/number_rules.h"
#include "tests/support/test_main.h"

#include <QTest>

#include <clocale>

using namespace tekil;
using namespace tekil::reconciliation;

namespace {

const NumberRules kTurkish{.decimal = ',', .grouping = {"."}, .tokens = {"TL", "\xE2\x82\xBA"}};

QString read(const char* text, const NumberRules& rules)
{
    const auto number = plainDecimal(text, rules);
    return number ? QString::fromStdString(*number) : QStringLiteral("refused");
}

} // namespace

class NumberRulesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void turkishNumbersObeyTheirProfile_data();
    void turkishNumbersObeyTheirProfile();
    void whatAnotherProfileAllowsIsRefusedByThisOne();
    void decimalsAreThoseOfTheCurrency();
    void datesHaveToExist_data();
    void datesHaveToExist();
    void localTimesAreInstantsOfTheirZone_data();
    void localTimesAreInstantsOfTheirZone();
    void everyInstantIsInOneBusinessDay();
    void headersAreComparedWithoutTurkishLetters();
};

void NumberRulesTest::turkishNumbersObeyTheirProfile_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QString>("number");
    const auto row = [](const char* text, const char* number) {
        QTest::newRow(text) << QByteArray(text) << QString::fromUtf8(number);
    };
    row("1.234,56", "1234.56");
    row("1234,5", "1234.5");
    row("1.234", "1234");
    row("-1.000", "-1000");
    row("1.234.567,00 TL", "1234567.00");
    row("\xE2\x82\xBA"
        "5",
        "5");
    row("0,00", "0.00");
    row("12.34", "refused");
    row("1,234.56", "refused");
    row("110.7", "refused");
    row("1.2345", "refused");
    row("1234.567,00", "refused");
    row(".123", "refused");
    row("1.", "refused");
    row("1,", "refused");
    row("--1", "refused");
    row("1 234", "refused");
    row("", "refused");
    row("TL", "refused");
    row("0012", "refused");
    row("1e3", "refused");
    row("\xD9\xA1", "refused");
}

void NumberRulesTest::turkishNumbersObeyTheirProfile()
{
    QFETCH(QByteArray, text);
    QFETCH(QString, number);
    QCOMPARE(read(text.constData(), kTurkish), number);
    // The locale of whoever runs it changes nothing.
    QVERIFY(std::setlocale(LC_ALL, "tr_TR.UTF-8") != nullptr);
    const QString again = read(text.constData(), kTurkish);
    std::setlocale(LC_ALL, "C");
    QCOMPARE(again, number);
}

void NumberRulesTest::whatAnotherProfileAllowsIsRefusedByThisOne()
{
    const NumberRules plain;
    for (const char* text : {"1-", "(1)", "+1", "007", "0E-8", "1,5", "5."})
        QCOMPARE(read(text, plain), QStringLiteral("refused"));
    QCOMPARE(read("1-", {.trailingMinus = true}), QStringLiteral("-1"));
    QCOMPARE(read("-1-", {.trailingMinus = true}), QStringLiteral("refused"));
    QCOMPARE(read("(1.50)", {.parentheses = true}), QStringLiteral("-1.50"));
    QCOMPARE(read("(-1.50)", {.parentheses = true}), QStringLiteral("refused"));
    QCOMPARE(read("+1", {.leadingPlus = true}), QStringLiteral("1"));
    QCOMPARE(read("007", {.leadingZeros = true}), QStringLiteral("7"));
    QCOMPARE(read("000", {.leadingZeros = true}), QStringLiteral("0"));
    QCOMPARE(read("0E-8", {.exponent = true}), QStringLiteral("0E-8"));
    QCOMPARE(read("5,", {.decimal = ',', .openDecimals = true}), QStringLiteral("5"));
    QCOMPARE(read("1.5", {.minorUnits = true}), QStringLiteral("refused"));
    QCOMPARE(read("1\xC2\xA0"
                  "234,5",
                  {.decimal = ',', .grouping = {"\xC2\xA0"}}),
             QStringLiteral("1234.5"));
}

void NumberRulesTest::decimalsAreThoseOfTheCurrency()
{
    const Currency lira = Currency::fromCode("TRY").value();
    const Currency yen = Currency::fromCode("JPY").value();
    const Currency dinar = Currency::fromCode("KWD").value();
    QCOMPARE(readMoney("1,005", {.decimal = ','}, dinar).value().minor(), 1005);
    QVERIFY(!readMoney("1,005", {.decimal = ','}, lira));
    QCOMPARE(readMoney("1.500000", {}, lira).value().minor(), 150);
    QVERIFY(!readMoney("0.5", {}, yen));
    QCOMPARE(readMoney("10000", {.minorUnits = true}, yen).value().minor(), 10'000);
    QCOMPARE(readMoney("10000", {.minorUnits = true}, lira).value().minor(), 10'000);
    QVERIFY(!readMoney("92233720368547758.08", {}, lira));
    QCOMPARE(readMoney("92233720368547758.07", {}, lira).value().minor(), INT64_MAX);
}

void NumberRulesTest::datesHaveToExist_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QByteArray>("pattern");
    QTest::addColumn<QString>("date");
    const auto row = [](const char* text, const char* pattern, const char* date) {
        QTest::newRow(text) << QByteArray(text) << QByteArray(pattern) << QString::fromUtf8(date);
    };
    row("05.03.2026", "dd.MM.yyyy", "2026-03-05");
    row("29.02.2028", "dd.MM.yyyy", "2028-02-29");
    row("29.02.2026", "dd.MM.yyyy", "");
    row("31.04.2026", "dd.MM.yyyy", "");
    row("5.3.2026", "dd.MM.yyyy", "2026-03-05");
    row("2026035", "yyyyMMdd", "");
    row("03/05/2026", "dd.MM.yyyy", "");
    row("05.03.2026 ", "dd.MM.yyyy", "2026-03-05");
    row("05.03.20261", "dd.MM.yyyy", "");
    row("260305", "yyMMdd", "2026-03-05");
    row("05.03.2026 24:00:00", "dd.MM.yyyy HH:mm:ss", "");
    row("2026-03-05T10:00:00.118Z", "yyyy-MM-ddTHH:mm:ssFZ", "2026-03-05");
    row("2026-03-05T10:00:00+0300", "yyyy-MM-ddTHH:mm:ssFZ", "2026-03-05");
    row("2026-03-05T10:00:00", "yyyy-MM-ddTHH:mm:ssFZ", "");
    row("0001-01-01", "yyyy-MM-dd", "");
}

void NumberRulesTest::datesHaveToExist()
{
    QFETCH(QByteArray, text);
    QFETCH(QByteArray, pattern);
    QFETCH(QString, date);
    const auto read = readTime(text.toStdString(), pattern.toStdString());
    QCOMPARE(read ? QString::fromStdString(read->date.text()) : QString(), date);
}

void NumberRulesTest::localTimesAreInstantsOfTheirZone_data()
{
    QTest::addColumn<QByteArray>("zone");
    QTest::addColumn<QByteArray>("local");
    QTest::addColumn<QByteArray>("utc");
    const auto row = [](const char* zone, const char* local, const char* utc) {
        QTest::newRow(local) << QByteArray(zone) << QByteArray(local) << QByteArray(utc);
    };
    row("Europe/Istanbul", "2026-03-05 23:59:50", "2026-03-05 20:59:50");
    row("Europe/Istanbul", "2015-01-15 12:00:00", "2015-01-15 10:00:00"); // before 2016 there was a winter time
    row("Europe/Istanbul", "2015-07-15 12:00:00", "2015-07-15 09:00:00");
    row("Europe/Berlin", "2026-10-25 01:59:59", "2026-10-24 23:59:59");
    row("Europe/Berlin", "2026-10-25 02:30:00", "2026-10-25 00:30:00"); // it comes twice: the first
    row("Europe/Berlin", "2026-10-25 03:00:00", "2026-10-25 02:00:00");
    row("Europe/Berlin", "2026-03-29 01:59:59", "2026-03-29 00:59:59");
    row("Europe/Berlin", "2026-03-29 02:30:00", "2026-03-29 01:30:00"); // it was skipped
    row("Europe/Berlin", "2026-03-29 03:00:00", "2026-03-29 01:00:00");
}

void NumberRulesTest::localTimesAreInstantsOfTheirZone()
{
    QFETCH(QByteArray, zone);
    QFETCH(QByteArray, local);
    QFETCH(QByteArray, utc);
    const auto in = Zone::fromName(zone.toStdString()).value();
    const std::string pattern = "yyyy-MM-dd HH:mm:ss";
    const auto instant = in.toUtcUs(readTime(local.toStdString(), pattern).value());
    QCOMPARE(instant, utcUs(readTime(utc.toStdString(), pattern).value(), 0));
}

void NumberRulesTest::everyInstantIsInOneBusinessDay()
{
    // A cut-off at 23:00 in Berlin, over the day that has twenty-five hours and the one that has twenty-three.
    const auto zone = Zone::fromName("Europe/Berlin").value();
    constexpr int kCutOff = 23 * 60;
    constexpr std::int64_t kMinuteUs = 60'000'000;
    const std::string pattern = "yyyy-MM-dd HH:mm";
    const auto at = [&](const char* utc) { return utcUs(readTime(utc, pattern).value(), 0); };
    QCOMPARE(zone.startOf({2026, 3, 6}, kCutOff), at("2026-03-05 22:00"));
    QCOMPARE(zone.startOf({2026, 10, 25}, kCutOff), at("2026-10-24 21:00"));
    QCOMPARE(zone.startOf({2026, 10, 26}, kCutOff), at("2026-10-25 22:00"));
    // Days follow each other over both changes of the clock, also where a day begins in the hour that is skipped or
    // comes twice.
    for (const int cutOff : {0, 150, 23 * 60})
        for (const int month : {3, 10})
            for (int day = 23; day < 31; ++day) {
                const std::int64_t length = zone.startOf({2026, month, day + 1}, cutOff)
                                            - zone.startOf({2026, month, day}, cutOff);
                QVERIFY(length >= kMinuteUs * 60 * 23 && length <= kMinuteUs * 60 * 25);
            }
}

void NumberRulesTest::headersAreComparedWithoutTurkishLetters()
{
    for (const char* text : {"İşlem Tarihi", "İŞLEM TARİHİ", "ISLEM_TARIHI", " islem  tarihi ", "i\xCC\x87şlem tarihi"})
        QCOMPARE(folded(text), std::string("islem tarihi"));
    QCOMPARE(folded("İADE"), folded("iade"));
    QCOMPARE(folded("IADE"), folded("ıade"));
    QVERIFY(folded("Borç") != folded("Bor"));
}

TEKIL_TEST(NumberRulesTest)
#include "number_rules_test.moc"
