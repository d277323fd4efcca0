// A row completes an Unknown operation only if nothing in its file that was left unread may mark it as declined.
#include "tests/db/reconciliation/settlement_books.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::reconciliation;
using namespace tekil::test;

namespace {

// The payment "1" is Completed; the row of "88" has the second value.
std::string extractWith(const std::string& column, const std::string& first, const std::string& second)
{
    return "İşlem Tarihi;İşlem Tipi;Sipariş No;Tutar;" + column + "\n02.04.2026 09:00;Satış;1;100,00;" + first
           + "\n02.04.2026 09:10;Satış;88;37,00;" + second + "\n";
}

} // namespace

class UnconfirmedTest : public QObject {
    Q_OBJECT

    std::unique_ptr<SettlementBooks> m_books;
    Uuid m_unknown;

    std::string status() const { return m_books->sql("select status from tekil.payment where invoice_id = '88'"); }

private Q_SLOTS:
    void init()
    {
        m_books = std::make_unique<SettlementBooks>();
        m_unknown = m_books->unknown("88", 3'700).id;
    }
    void cleanup() { QCOMPARE(m_books->complaints(), std::string()); }

    void anUnknownColumnWithValuesIsNoEvidence()
    {
        const auto report = m_books->import(extractWith("Not", "", "Kart sahibi son anda vazgeçti"));
        QCOMPARE(report.file.unreadColumn, "Not");
        QCOMPARE(SettlementBooks::told(report.consequences), "1 unconfirmed_line");
        QCOMPARE(m_books->apply(), "1 unconfirmed_line");
        m_books->letTimePass();
        QCOMPARE(m_books->apply(), "1 wait");
        QCOMPARE(status(), "Unknown");
        QCOMPARE(m_books->sql("select kind || ' ' || (facts ->> 'unreadColumn') from tekil.reconciliation_case"),
                 "unconfirmed_line Not");
    }

    void aRowWithoutItsNeighboursAuthorizationCodeIsNoEvidence()
    {
        m_books->import(extractWith("Provizyon No", "123456", ""));
        QCOMPARE(m_books->apply(), "1 unconfirmed_line");
        QCOMPARE(status(), "Unknown");
    }

    void anEmptyUnknownColumnChangesNothing()
    {
        m_books->import(extractWith("Not", "", ""));
        QCOMPARE(m_books->apply(), "1 charged");
    }

    void aLaterFileWithoutTheColumnCompletesIt()
    {
        m_books->import(extractWith("Kasa", "K-4401", "K-4402"));
        m_books->apply();
        m_books->import(extractWith("Kart Tipi", "Kredi", "Kredi"));
        QCOMPARE(m_books->apply(), "1 charged");
        QCOMPARE(m_books->cases(), "");
    }

    void theSameFileConfirmsWhatABetterProfileBooks()
    {
        const auto profileWith = [](const std::string& words) {
            return must(readProfile(
                "separator = ';'\ncurrency = 'TRY'\ndates = ['dd.MM.yyyy HH:mm']\nignore = []\n" + words
                    + "\n[number]\ndecimal = ','\n[columns]\nrequired = ['gross']\ngross = 'Tutar'\ntype = 'İşlem "
                      "Tipi'\n"
                      "merchant = 'Sipariş No'\nevent_at = 'İşlem Tarihi'\nstatus = 'Kod'\n[kinds]\nsale = 'Satış'\n",
                "own.toml"));
        };
        const std::string extract = extractWith("Kod", "A0000", "A0116");
        m_books->import(extract);
        m_books->apply();
        const Profile declines = profileWith("booked_words = ['A0000']\nrefused_words = ['A0116']");
        QCOMPARE(m_books->import(extract, {.profile = &declines}).confirmed, 0);
        const Profile books = profileWith("booked_words = ['A0000', 'A0116']");
        QCOMPARE(m_books->import(extract, {.profile = &books, .channel = Channel::Hand}).confirmed, 0);
        QCOMPARE(m_books->import(extract, {.profile = &books}).confirmed, 1);
        QCOMPARE(m_books->apply(), "1 charged");
        QCOMPARE(m_books->cases(), "");
    }

    void aResolutionEndsTheCase_data() // NOLINT(readability-identifier-naming): QTest's name
    {
        QTest::addColumn<QString>("resolution");
        QTest::addColumn<QString>("expected");
        QTest::newRow("charged") << QStringLiteral("charged") << QStringLiteral("Completed 2");
        QTest::newRow("declined") << QStringLiteral("not_charged") << QStringLiteral("Failed 1");
    }
    void aResolutionEndsTheCase()
    {
        QFETCH(const QString, resolution);
        QFETCH(const QString, expected);
        m_books->import(extractWith("Kod", "A0000", "A0116"));
        m_books->apply();
        QCOMPARE(m_books->sql("select tekil.end_unknown_payment('" + m_unknown.text() + "', '"
                              + resolution.toStdString() + "', null, 'request 1', 'finance1', clock_timestamp())"),
                 "done");
        m_books->letTimePass();
        m_books->apply();
        QCOMPARE(status() + " " + m_books->count("settlement_match"), expected.toStdString());
        QCOMPARE(m_books->cases(), "");
    }

    void anUnknownRefundNeedsEvidenceToo()
    {
        const Uuid refund = Uuid::fromText("7d0c3f4e-5a1b-4c2d-8e3f-000000000001").value();
        m_books->refundWhole(refund, 2'500,
                             {.proof = "unknown", .reference = {}, .code = "no_answer", .httpStatus = {}});
        m_books->import("İşlem Tarihi;İşlem Tipi;Sipariş No;Tutar;Kod\n02.04.2026 09:00;İade;1;25,00;A0116\n");
        QCOMPARE(m_books->apply(), "1 unconfirmed_line");
        QCOMPARE(m_books->refundStatus(refund), "Unknown");
    }

    void anOrderSavedAsADecimalMatchesAndCountsOnce()
    {
        m_books->import("İşlem Tarihi,İşlem Tipi,Sipariş No,Tutar\n2026-04-02 09:10:00,Satış,88.0,37.0\n");
        QCOMPARE(m_books->apply(), "1 charged");
        const auto original = m_books->import(
            "İşlem Tarihi;İşlem Tipi;Sipariş No;Tutar\n02.04.2026 09:10;Satış;88;37,00\n");
        QCOMPARE(original.alreadyKnown, 1);
    }
};

TEKIL_TEST(UnconfirmedTest)
#include "unconfirmed_test.moc"
