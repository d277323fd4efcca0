// Payouts arrive as banks print them: a weekend in one deposit, gross beside a commission, or under a trace id.
#include "tests/db/books/shop_books.h"
#include "tests/support/in_thread.h"
#include "tests/support/test_main.h"

#include <QTest>

#include <algorithm>
#include <future>

using namespace tekil;
using namespace tekil::test;

namespace {

// Rows are "value date;type;card;gross;net". 11 April 2026 is a Saturday, and 23 April a holiday.
std::string posReport(const QStringList& rows)
{
    static int order = 0;
    std::string csv = "İşlem Tarihi;Üye İşyeri No;Sipariş No;Valör Tarihi;İşlem Tipi;Kart No;Tutar;Net Tutar\n";
    for (const QString& row : rows)
        csv += "01.04.2026;5520774;" + std::to_string(++order) + ";" + row.toStdString() + "\n";
    return csv;
}

QString sale(int day, int net, char16_t scheme = u'4')
{
    return u"%1.04.2026;Satış;%3******1234;%2,00;%2,00"_s.arg(day).arg(net).arg(QString(6, QChar(scheme)));
}

QString entry(int day, int amount, const QString& text = u"POS 5520774"_s)
{
    return (amount < 0 ? u"%1.04.2026;%2,00;;%3"_s : u"%1.04.2026;;%2,00;%3"_s)
        .arg(day)
        .arg(std::abs(amount))
        .arg(text);
}

std::string statement(const QStringList& entries)
{
    return "İşlem Tarihi;Borç;Alacak;Açıklama\n" + entries.join(u'\n').toStdString() + "\n";
}

std::string stripePayout(const std::string& trace)
{
    return "payout_id,effective_at_utc,currency,gross,reporting_category,balance_transaction_id,payout_status,trace_"
           "id\n"
           "po_52Lm08Rv,2026-04-14 00:00:00,try,96.00,payout,txn_52,paid,"
           + trace + "\n";
}

class BankEntriesTest : public QObject {
    Q_OBJECT

    std::unique_ptr<ShopBooks> m_shop;

    // "awaited payouts/matched entries/payout cases"
    std::string status() const
    {
        return m_shop->sql("select concat_ws('/', (select count(*) from tekil.awaited_payout), (select count(*) from "
                           "tekil.deposit_arrival), count(*)) from tekil.reconciliation_case where state = 'open' and "
                           "kind ~ '^payout|corrected'");
    }
    void loadInEveryOrder(std::vector<std::string> files, const std::string& expected)
    {
        std::ranges::sort(files);
        for (bool more = true; more; more = std::ranges::next_permutation(files).found) {
            m_shop.reset();
            m_shop = std::make_unique<ShopBooks>();
            for (const std::string& file : files)
                m_shop->load(file);
            QCOMPARE(status() + m_shop->complaints(), expected);
        }
    }
    // Imports a file while an engine's match, which cannot see it, is about to postpone the open payouts.
    void importDuringMatching(const std::string& content)
    {
        m_shop->sql("update tekil.payout set next_at = clock_timestamp()");
        auto match = must(db::Transaction::begin(m_shop->engine));
        must(match.run(sql::settlement::matchPayouts, db::Params().add(m_shop->instance).add(std::int64_t{10})));
        auto imported = inThread([&] { return SettlementBooks::importWith(m_shop->importer, content); });
        const std::string blocked = "select count(*) from pg_stat_activity where application_name = 'tekil settlement' "
                                    "and wait_event_type = 'Lock' and datname = current_database()";
        while (imported.wait_for(std::chrono::milliseconds(5)) != std::future_status::ready
               && m_shop->sql(blocked) == "0") {}
        must(match.commit());
        must(imported.get());
        must(reconciliation::applyConsequences(m_shop->engine, m_shop->instance));
    }

private Q_SLOTS:
    void cleanup()
    {
        const auto ended = std::move(m_shop);
        QCOMPARE(ended->complaints(), ""s);
    }

    void aDaysEntriesAddUp_data() // NOLINT(readability-identifier-naming): QTest's name
    {
        QTest::addColumn<QStringList>("sales");
        QTest::addColumn<QStringList>("entries");
        QTest::addColumn<QString>("expected");
        const auto row = [](const char* name, const QStringList& sales, const QStringList& entries,
                            const char* expected) {
            QTest::newRow(name) << sales << entries << QString::fromLatin1(expected);
        };
        row("a weekend", {sale(11, 40), sale(12, 25)}, {entry(13, 65)}, "0/1/0");
        row("with Monday", {sale(11, 40), sale(12, 25), sale(13, 7)}, {entry(13, 72)}, "0/1/0");
        row("beside another deposit", {sale(11, 40), sale(12, 25)}, {entry(13, 65), entry(13, 7)}, "0/1/0");
        row("a holiday", {sale(23, 40), sale(24, 25)}, {entry(24, 65)}, "0/1/0");
        row("on the closed day", {sale(11, 40), sale(12, 40)}, {entry(11, 40)}, "1/1/0");
        row("equal days", {sale(11, 40), sale(12, 40)}, {entry(13, 40), entry(13, 40)}, "0/2/0");
        row("by scheme", {sale(11, 40), sale(12, 25), sale(12, 9, u'5')}, {entry(13, 65)}, "1/1/0");
        row("a Sunday of refunds", {sale(11, 40), u"12.04.2026;İade;;15,00;15,00"_s}, {entry(13, 25)}, "0/1/0");
        row("two business days", {sale(14, 40), sale(15, 25)}, {entry(15, 65)}, "2/0/0");
        row("an unnamed weekend", {sale(11, 40), sale(12, 25)}, {entry(13, 65, u"Kira"_s)}, "2/0/0");
        row("commission and tax", {sale(14, 96)}, {entry(14, 100), entry(14, -3), entry(14, -1)}, "0/3/0");
        row("a gross weekend", {sale(11, 40), sale(12, 25)}, {entry(13, 70), entry(13, -5)}, "0/2/0");
        row("equal gross days", {sale(14, 96), sale(15, 96)},
            {entry(14, 100), entry(14, -4), entry(15, 100), entry(15, -4)}, "0/4/0");
        row("an unrelated debit", {sale(14, 96)}, {entry(14, 100), entry(14, -4, u"POS 9930118"_s)}, "1/0/0");
        row("another commission", {sale(14, 96)}, {entry(14, 100), entry(14, -5)}, "1/0/0");
    }
    void aDaysEntriesAddUp()
    {
        QFETCH(const QStringList, sales);
        QFETCH(const QStringList, entries);
        QFETCH(const QString, expected);
        loadInEveryOrder({posReport(sales), statement(entries)}, expected.toStdString());
    }

    void aCommissionMayBeInAnotherStatement()
    {
        loadInEveryOrder({stripePayout(""), statement({entry(14, 100, u"po_52Lm08Rv"_s)}),
                          statement({entry(14, -4, u"Fee po_52Lm08Rv"_s)})},
                         "0/2/0");
    }

    void aGrossMatchCanBeVoidedAndUndone()
    {
        m_shop = std::make_unique<ShopBooks>();
        m_shop->load(posReport({sale(14, 96)}));
        m_shop->load(statement({entry(14, 100)}));
        QCOMPARE(m_shop->act("void_settlement", m_shop->load(statement({entry(14, -4)}))), "executed"s);
        QCOMPARE(status(), "1/0/0"s);
        m_shop->load(statement({entry(14, -4)}));
        QCOMPARE(status(), "0/2/0"s);
        QCOMPARE(m_shop->act("undo_arrival", m_shop->sql("select 'arrival-' || arrival_id from tekil.payout_arrival")),
                 "executed"s);
        QCOMPARE(status(), "1/0/0"s);
    }

    void aTraceIdMayComeLater()
    {
        loadInEveryOrder(
            {stripePayout(""), stripePayout("4QX81TRC7"), statement({entry(14, 96, u"STRIPE 4QX81TRC7"_s)})}, "0/1/0");
        QCOMPARE(m_shop->sql("select reference from console.payout"), "po_52Lm08Rv"s);
    }

    void aStatementThatComesDuringMatchingIsMatchedAtOnce()
    {
        m_shop = std::make_unique<ShopBooks>();
        m_shop->load(stripePayout("4QX81TRC7"));
        importDuringMatching(statement({entry(14, 96, u"STRIPE 4QX81TRC7"_s)}));
        QCOMPARE(status(), "0/1/0"s);
    }

    void aTraceIdThatComesDuringMatchingIsMatchedAtOnce()
    {
        m_shop = std::make_unique<ShopBooks>();
        m_shop->load(stripePayout(""));
        m_shop->load(statement({entry(14, 96, u"STRIPE 4QX81TRC7"_s)}));
        importDuringMatching(stripePayout("4QX81TRC7"));
        QCOMPARE(status(), "0/1/0"s);
    }

    void aTraceIdCountsOnlyWhileItsFileIsApplied()
    {
        m_shop = std::make_unique<ShopBooks>();
        m_shop->load(stripePayout(""));
        m_shop->load(statement({entry(14, 96, u"STRIPE 4QX81TRC7"_s)}));
        const std::string file = m_shop->load(stripePayout("4QX81TRC7"), {.channel = reconciliation::Channel::Hand});
        QCOMPARE(status(), "1/0/0"s);
        QCOMPARE(m_shop->act("apply_settlement", file), "executed"s);
        QCOMPARE(status(), "0/1/0"s);
        QCOMPARE(m_shop->act("void_settlement", file), "executed"s);
        QCOMPARE(status(), "1/0/0"s);
    }
};

TEKIL_TEST(BankEntriesTest)

} // namespace

#include "bank_entries_test.moc"
