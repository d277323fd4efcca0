// One bank entry counts once however many statements list it, and two equal ones count twice.
#include "tests/db/reconciliation/bank_account.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::reconciliation;
using namespace tekil::test;

namespace {

// A credit of 75.00 on 2 April 2026, without a bank reference.
std::string mt940(int opening, const std::string& text, const std::string& account = "50010517/3300915")
{
    return ":20:S1\n:25:" + account + "\n:28C:1/1\n:60F:C260402TRY" + std::to_string(opening)
           + ",00\n:61:2604020402C75,00NTRFNONREF\n:86:" + text + "\n:62F:C260402TRY" + std::to_string(opening + 75)
           + ",00\n-\n";
}

// The same account and day, with a debit before the credit.
std::string camt(int opening, const std::string& details = "<AddtlNtryInf>HAVALE</AddtlNtryInf>")
{
    const auto entry = [](const std::string& amount, const std::string& direction, const std::string& rest) {
        return "<Ntry><Amt Ccy=\"TRY\">" + amount + "</Amt><CdtDbtInd>" + direction
               + "</CdtDbtInd><Sts>BOOK</Sts><BookgDt><Dt>2026-04-02</Dt></BookgDt>" + rest + "</Ntry>";
    };
    const auto balance = [](const std::string& code, int amount) {
        return "<Bal><Tp><CdOrPrtry><Cd>" + code + "</Cd></CdOrPrtry></Tp><Amt Ccy=\"TRY\">" + std::to_string(amount)
               + "</Amt><CdtDbtInd>CRDT</CdtDbtInd></Bal>";
    };
    return "<Document><BkToCstmrStmt><Stmt><Acct><Id><IBAN>DE02500105170003300915</IBAN></Id></Acct>"
           + balance("OPBD", opening) + balance("CLBD", opening + 70) + entry("5", "DBIT", "")
           + entry("75", "CRDT", "<AcctSvcrRef>R5500771</AcctSvcrRef>" + details)
           + "</Stmt></BkToCstmrStmt></Document>";
}

// `columns` and `cells` follow the day and the amounts.
std::string table(const std::string& columns, const std::string& cells, const std::string& title = {})
{
    return title + "İşlem Tarihi;Borç;Alacak;" + columns + "\n02.04.2026;;75,00;" + cells + "\n";
}

} // namespace

class DepositsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void twoFilesInEitherOrder()
    {
        struct Pair {
            std::string what, one, other;
            int deposits;
        };
        const std::string payer = "NL00BANK0417164300";
        const std::string mapped = "Buchungstag;Betrag;Währung;Verwendungszweck;IBAN\n02.04.2026;75,00;TRY;";
        const std::vector<Pair> pairs{
            {"two formats", mt940(400, "HAVALE"), camt(400), 1},
            {"a table and MT940", mt940(400, "HAVALE"), table("Açıklama;Bakiye", "Havale;475,00"), 1},
            {"one more column", table("Dekont No", "D770012"), table("Dekont No;Valör", "D770012;03.04.2026"), 1},
            {"a longer text", table("Açıklama;Bakiye", "POS 66001;475,00"),
             table("Açıklama;Bakiye", "POS 6600123 parti 90817;475,00"), 1},
            {"the balance added", table("Açıklama", "POS 6600123"), table("Açıklama;Bakiye", "POS 6600123;475,00"), 1},
            {"two statements", mt940(400, "HAVALE"), mt940(475, "HAVALE"), 2},
            {"two formats and balances", mt940(400, "HAVALE"), camt(600), 2},
            {"two accounts", mt940(400, "HAVALE"), mt940(400, "HAVALE", "50010517/3300916"), 2},
            {"accounts in a column", table("Hesap No", "3300915"), table("Hesap No", "3300916"), 2},
            {"accounts in titles", table("Açıklama", "Havale", "Hesap No;0412-3300915\n"),
             table("Açıklama", "Havale", "Hesap No: 0413-3300915\n"), 2},
            {"IBANs in titles", table("Açıklama", "Havale", "TR12 0006 2000 0000 0003 3009 15\n"),
             table("Açıklama", "Havale", "TR85 0006 2000 0000 0003 3009 16\n"), 2},
            {"the payer's IBAN", mt940(400, "HAVALE TX770099"), table("Açıklama;IBAN", "TX770099;" + payer), 1},
            {"the payer's IBAN, mapped", mt940(400, "HAVALE TX770099"), mapped + "TX770099;" + payer + "\n", 1},
            {"an IBAN and no reference", mt940(400, "HAVALE"), mapped + "HAVALE;" + payer + "\n", 2},
            {"an IBAN in the title", mt940(400, "TX770099"), table("Açıklama", "TX770099", payer + "\n"), 2},
            {"payers", table("Açıklama", "Havale Ayşe Demir"), table("Açıklama", "Havale Can Demir"), 2},
            {"short batch numbers", table("Açıklama", "POS 6600123 parti 1"), table("Açıklama", "POS 6600123 parti 2"),
             2},
            {"one reference", table("Açıklama", "POS 6600123"), table("Açıklama", "Kira"), 2},
            {"a shortened text", table("Açıklama", "Havale Ayşe Demir"), table("Açıklama", "HAVALE AYSE DE"), 1},
            {"times", table("Saat", "09:15"), table("Saat", "16:40"), 2},
            {"balances", table("Bakiye", "475,00"), table("Bakiye", "550,00"), 2},
            {"references", table("Dekont No", "D770012"), table("Dekont No", "D770013"), 2},
            {"references in another column", table("Sorgu No", "8800451"), table("Sorgu No", "8800452"), 2}};
        // Each pair and order has a year of its own, so one database does for all.
        SettlementBooks books;
        int year = 10;
        const auto moved = [&year](const std::string& text) {
            const QString digits = QString::number(year);
            return QString::fromStdString(text)
                .replace(QStringLiteral("2026"), QStringLiteral("20") + digits)
                .replace(QStringLiteral("260402"), digits + QStringLiteral("0402"))
                .toStdString();
        };
        for (const Pair& pair : pairs) {
            for (const bool isReversed : {false, true}) {
                ++year;
                books.import(moved(isReversed ? pair.other : pair.one));
                books.import(moved(isReversed ? pair.one : pair.other));
                QCOMPARE(pair.what + ": "
                             + books.count("open_deposit where came_on > '20" + std::to_string(year) + "-01-01'"),
                         pair.what + ": " + std::to_string(pair.deposits));
            }
        }
    }

    void aWholeDayRepeatsItsPartsInAnotherOrder()
    {
        SettlementBooks books;
        books.import(table("Açıklama", "Havale Ayşe"));
        books.import(table("Açıklama", "Havale Can"));
        QCOMPARE(books.import(table("Açıklama", "Havale Can\n02.04.2026;;75,00;Kira\n02.04.2026;;75,00;Havale Ayşe"))
                     .alreadyKnown,
                 2);
        QCOMPARE(books.count("open_deposit") + books.complaints(), "3");
    }

    void anEntryBesideAKnownOneIsAnother()
    {
        SettlementBooks books;
        books.import(table("Açıklama", "POS 6600123"));
        books.import(table("Açıklama", "POS 6600123\n02.04.2026;;75,00;POS 6600123 parti 90817"));
        QCOMPARE(books.count("open_deposit"), "2");
        QCOMPARE(books.complaints(), "");
    }

    // Release 0.2.0 stored a line under the key that a table without balances still has.
    void aLineStoredWithoutItsBalanceIsKnown()
    {
        SettlementBooks books;
        books.import(table("Açıklama", "POS 6600123"));
        QCOMPARE(books.import(table("Açıklama;Bakiye;Saat", "POS 6600123;475,00;09:15")).alreadyKnown, 1);
    }

    void allOfABanksTextIsSearched_data() // NOLINT(readability-identifier-naming): QTest's name
    {
        QTest::addColumn<QString>("statement");
        const auto row = [](const char* name, const std::string& text) {
            QTest::newRow(name) << QString::fromStdString(text);
        };
        row("Buchungstext", "Buchungstag;Buchungstext;Betrag;Währung\n02.04.2026;Gutschrift TX770099;75,00;TRY\n");
        row("an unknown column", table("Açıklama;Detay", "Havale;TX770099"));
        row("a second field", mt940(400, "HAVALE\n:86:TX770099"));
        row("subfields", mt940(400, "166?00HAVALE?20SVWZ+TX77?210099?32ADYEN"));
        row("a broken subfield mark", mt940(400, "166?00HAVALE?20TX77?2\n10099?32ADYEN"));
        row("camt", camt(400, "<NtryDtls><TxDtls><AddtlTxInf>TX770099</AddtlTxInf></TxDtls></NtryDtls>"));
    }
    void allOfABanksTextIsSearched()
    {
        QFETCH(const QString, statement);
        SettlementBooks books;
        books.import(payoutFile({{"TX770099", 7'500}}));
        books.import(statement.toStdString());
        QCOMPARE(books.apply(), "1 payout_arrived");
    }

    void theTextOfARepeatedEntryIsSearchedToo()
    {
        SettlementBooks books;
        books.import(payoutFile({{"TX770099", 7'500}}));
        books.import(camt(400));
        books.import(mt940(400, "HAVALE TX770099"));
        QCOMPARE(books.apply(), "1 payout_arrived");
        QCOMPARE(books.count("open_deposit"), "0");
    }
};

TEKIL_TEST(DepositsTest)
#include "deposits_test.moc"
