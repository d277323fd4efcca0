// Amounts as people type them: one notation, refused rather than guessed, read back in words.
#include "tests/support/test_main.h"
#include "ui/toolkit/widgets/text/amount_reading.h"

#include <QTest>

using namespace tekil::ui;
using namespace Qt::Literals::StringLiterals;

namespace {

using Kind = AmountReading::Kind;

} // namespace

class AmountTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    // B67: what one language groups with, the other one ends whole numbers with.
    void onlyTheReadersOwnNotationIsRead_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<Language>("language");
        QTest::addColumn<int>("exponent");
        QTest::addColumn<Kind>("kind");
        QTest::addColumn<qint64>("minor");
        QTest::addColumn<QString>("meant");
        const auto row = [](const char* name, const QString& text, Language language, int exponent, Kind kind,
                            qint64 minor = 0, const QString& meant = {}) {
            QTest::newRow(name) << text << language << exponent << kind << minor << meant;
        };
        constexpr auto kTr = Language::Turkish, kEn = Language::English;
        row("tr, a thousand", u"1.000"_s, kTr, 2, Kind::Read, 100'000);
        row("tr, a thousand and a half", u"1.000,50"_s, kTr, 2, Kind::Read, 100'050);
        row("tr, one decimal", u"1000,5"_s, kTr, 2, Kind::Read, 100'050);
        row("tr, no groups", u"1250"_s, kTr, 2, Kind::Read, 125'000);
        row("tr, an English ten and a half", u"10.50"_s, kTr, 2, Kind::OtherNotation, 0, u"10,50"_s);
        row("tr, an English thousand and a half", u"1,000.50"_s, kTr, 2, Kind::OtherNotation, 0, u"1000,50"_s);
        row("tr, an English thousand", u"1,000"_s, kTr, 2, Kind::TooManyDecimals, 0, u"1000,00"_s);
        row("tr, a half with its nought", u"0.500"_s, kTr, 2, Kind::OtherNotation);
        row("tr, groups of two", u"10.00.00"_s, kTr, 2, Kind::OtherNotation);
        row("tr, Arabic-Indic digits", u"١٠٠٠"_s, kTr, 2, Kind::NotANumber);
        row("tr, a kuruş", u"0,01"_s, kTr, 2, Kind::Read, 1);
        row("en, a thousand and a half", u"1,000.50"_s, kEn, 2, Kind::Read, 100'050);
        row("en, a Turkish thousand and a half", u"1.000,50"_s, kEn, 2, Kind::OtherNotation, 0, u"1000.50"_s);
        row("en, a Turkish ten and a half", u"10,50"_s, kEn, 2, Kind::OtherNotation, 0, u"10.50"_s);
        row("en, a Turkish thousand", u"1.000"_s, kEn, 2, Kind::TooManyDecimals, 0, u"1000.00"_s);
        row("en, three decimals of a dinar", u"1.000"_s, kEn, 3, Kind::Read, 1'000);
        row("en, yen have none", u"10.5"_s, kEn, 0, Kind::TooManyDecimals);
        row("en, a sign", u"-5"_s, kEn, 2, Kind::NotANumber);
        row("en, an exponent", u"1e3"_s, kEn, 2, Kind::NotANumber);
        row("en, noughts before", u"007"_s, kEn, 2, Kind::OtherNotation);
        row("en, ends with its mark", u"10."_s, kEn, 2, Kind::NotANumber);
        row("en, begins with its mark", u".50"_s, kEn, 2, Kind::NotANumber);
        row("en, nothing", u"0.00"_s, kEn, 2, Kind::Zero);
        row("en, empty", u"  "_s, kEn, 2, Kind::Nothing);
        row("en, the most there is", u"10,000,000,000,000.00"_s, kEn, 2, Kind::Read, 1'000'000'000'000'000);
        row("en, more than there is", u"10,000,000,000,000.01"_s, kEn, 2, Kind::TooLarge);
        row("en, beyond all numbers", u"99999999999999999999"_s, kEn, 2, Kind::TooLarge);
    }
    void onlyTheReadersOwnNotationIsRead()
    {
        QFETCH(QString, text);
        QFETCH(Language, language);
        QFETCH(int, exponent);
        const AmountReading reading = readAmount(text, exponent, language);
        QFETCH(Kind, kind);
        QFETCH(qint64, minor);
        QFETCH(QString, meant);
        QCOMPARE(reading.kind, kind);
        QCOMPARE(reading.minor, minor);
        QCOMPARE(reading.meant, meant);
    }

    void whatIsReadIsToldInWords_data()
    {
        QTest::addColumn<qint64>("minor");
        QTest::addColumn<int>("exponent");
        QTest::addColumn<QString>("currency");
        QTest::addColumn<QString>("english");
        QTest::addColumn<QString>("turkish");
        const auto row = [](qint64 minor, int exponent, const QString& currency, const QString& english,
                            const QString& turkish) {
            QTest::addRow("%lld %s", static_cast<long long>(minor), qPrintable(currency))
                << minor << exponent << currency << english << turkish;
        };
        row(125'000, 2, u"TRY"_s, u"one thousand two hundred fifty lira"_s, u"bin iki yüz elli lira"_s);
        row(100'050, 2, u"TRY"_s, u"one thousand lira fifty kuruş"_s, u"bin lira elli kuruş"_s);
        row(1, 2, u"TRY"_s, u"one kuruş"_s, u"bir kuruş"_s);
        row(100, 2, u"USD"_s, u"one dollar"_s, u"bir dolar"_s);
        row(2'134, 2, u"EUR"_s, u"twenty-one euros thirty-four cents"_s, u"yirmi bir avro otuz dört sent"_s);
        row(96'500, 3, u"KWD"_s, u"ninety-six dinars five hundred fils"_s, u"doksan altı dinar beş yüz fils"_s);
        row(1'000'000'000'000'000, 2, u"TRY"_s, u"ten trillion lira"_s, u"on trilyon lira"_s);
        row(101'000'000, 2, u"TRY"_s, u"one million ten thousand lira"_s, u"bir milyon on bin lira"_s);
        row(11'111, 0, u"JPY"_s, u"eleven thousand one hundred eleven yen"_s, u"on bir bin yüz on bir yen"_s);
        row(1'205, 2, u"INR"_s, u"twelve INR 5/100"_s, u"on iki INR 5/100"_s);
    }
    void whatIsReadIsToldInWords()
    {
        QFETCH(qint64, minor);
        QFETCH(int, exponent);
        QFETCH(QString, currency);
        QTEST(amountInWords(minor, exponent, currency, Language::English), "english");
        QTEST(amountInWords(minor, exponent, currency, Language::Turkish), "turkish");
    }

    // Each typed amount reads back as itself, in both notations.
    void whatIsProposedCanBeRead()
    {
        for (const Language language : {Language::English, Language::Turkish})
            for (const int exponent : {0, 2, 3})
                for (const qint64 minor : {1LL, 99LL, 100'000LL, 123'456'789LL, 1'000'000'000'000'000LL}) {
                    const AmountReading back = readAmount(typedAmount(minor, exponent, language), exponent, language);
                    QCOMPARE(back.kind, Kind::Read);
                    QCOMPARE(back.minor, minor);
                    const QString grouped = Formatter(language, QTimeZone::utc()).amount(minor, exponent);
                    QCOMPARE(readAmount(grouped, exponent, language).minor, minor);
                }
    }
};

TEKIL_TEST(AmountTest)

#include "amount_test.moc"
