// An ambiguous table moves no money until its layout is confirmed, unless its provider's imports ran before the check.
#include "tests/db/books/shop_books.h"
#include "tests/db/reconciliation/settlement_books.h"
#include "tests/support/test_main.h"

#include <QTest>

#include <memory>
#include <string>

using namespace tekil;
using namespace tekil::reconciliation;
using namespace tekil::test;

class LayoutsTest : public QObject {
    Q_OBJECT

    std::unique_ptr<ShopBooks> m_shop;
    int m_rows = 0;

    // Each call has another entry.
    std::string statement(const std::string& value, const std::string& column = "Vermerk")
    {
        return "Buchungstag;Betrag;Währung;" + column + "\n02.04.2026;" + std::to_string(++m_rows) + ",00;TRY;" + value
               + "\n";
    }
    std::string netOnly()
    {
        return "İşlem Tarihi;İşlem Tipi;Sipariş No;Tutar;Net Tutar\n02.04.2026;Satış;" + std::to_string(++m_rows)
               + ";10,00;9,00\n";
    }
    ImportReport import(const std::string& content, ImportOptions options = {})
    {
        return must(importInto(*m_shop, content, std::move(options)));
    }
    std::string fate(const std::string& content, ImportOptions options = {})
    {
        const ImportReport report = import(content, std::move(options));
        return std::string(nameOf(report.state)) + (report.held ? ", held" : "");
    }
    std::string inbox() const { return m_shop->sql("select count(*) from tekil.waiting_item where kind = 'layout'"); }
    void importBeforeTheCheck()
    {
        import(statement(""));
        m_shop->sql("update tekil.settlement_file set is_layout_checked = null");
    }

private Q_SLOTS:
    void init() { m_shop = std::make_unique<ShopBooks>(); }
    void cleanup() { m_shop.reset(); }

    void theCommandConfirmsALayoutForLaterFiles()
    {
        QCOMPARE(fate(statement("")), "imported");
        const std::string first = statement("Erledigt");
        QCOMPARE(fate(first), "quarantined");
        QCOMPARE(fate(first, {.preview = true, .confirmsLayout = true}), "imported");
        QCOMPARE(fate(statement("Erledigt")), "quarantined");
        QCOMPARE(fate(first, {.confirmsLayout = true}), "imported");
        QCOMPARE(fate(statement("ERLEDIGT"), {.channel = Channel::Folder}), "imported");
        QCOMPARE(m_shop->sql("select count(*) from tekil.audit_log where act = 'layout.confirm'"), "1");

        // Only what was seen is confirmed.
        QCOMPARE(fate(statement("Avisiert")), "quarantined");
        QCOMPARE(fate(statement("1,50")), "quarantined");
        QCOMPARE(fate(statement("Erledigt", "Vermerk?")), "quarantined");
        m_shop->sql("update tekil.layout_question set provider_id = provider_id + 1000");
        QCOMPARE(fate(statement("Erledigt")), "quarantined");
    }

    void twoOperatorsConfirmAQuarantinedFile()
    {
        const std::string content = statement("Erledigt");
        const std::string file = std::to_string(import(content, {.channel = Channel::Folder}).fileId);
        QCOMPARE(m_shop->act("confirm_layout", file), "executed");
        QCOMPARE(m_shop->act("confirm_layout", file), "object_state");
        QCOMPARE(fate(content, {.channel = Channel::Folder}), "imported");
    }

    void aVoidWithdrawsTheConfirmation()
    {
        const std::string file = m_shop->load(statement("Erledigt"), {.confirmsLayout = true});
        QCOMPARE(m_shop->act("void_settlement", file), "executed");
        QCOMPARE(fate(statement("Erledigt")), "quarantined");
    }

    void aDifferenceAloneIsAskedInTheInbox()
    {
        const ImportReport first = import(netOnly(), {.channel = Channel::Folder});
        QCOMPARE(fate(netOnly()) + inbox(), "imported1");
        QCOMPARE(m_shop->act("confirm_layout", std::to_string(first.fileId)), "executed");
        QCOMPARE(fate(netOnly()) + inbox(), "imported0");
    }

    void aDifferenceExplainsNoOtherColumn()
    {
        QCOMPARE(fate("İşlem Tarihi;İşlem Tipi;Sipariş No;Tutar;Bloke;Net Tutar\n02.04.2026;Satış;1;10,00;1,00;9,00\n"),
                 "quarantined");
    }

    void approvingAHeldFileConfirmsItsLayout()
    {
        const ImportReport held = import(netOnly(), {.hold = true});
        QCOMPARE(m_shop->act("apply_settlement", std::to_string(held.fileId)), "executed");
        QCOMPARE(fate(netOnly()) + inbox(), "imported0");
    }

    void earlierImportsKeepRunningWithOneInboxItem()
    {
        importBeforeTheCheck();
        const ImportReport first = import(statement("Erledigt"), {.channel = Channel::Folder});
        QCOMPARE(first.state, ImportState::Imported);
        QCOMPARE(fate(statement("Erledigt"), {.channel = Channel::Folder}), "imported");
        QCOMPARE(inbox(), "1");
        QCOMPARE(m_shop->sql("select step || ' ' || problem from console.task_items() where kind = 'layout'"),
                 "confirm_layout file/" + std::to_string(first.fileId));
        // Earlier releases refused a known word that contradicts its row.
        QCOMPARE(fate(statement("abgelehnt")), "quarantined");

        QCOMPARE(m_shop->act("confirm_layout", std::to_string(first.fileId)), "executed");
        QCOMPARE(inbox(), "0");
        QCOMPARE(fate(statement("Erledigt")), "imported");
        QCOMPARE(fate(statement("Avisiert")), "quarantined");
    }

    void theCommandEndsTheInboxItemWithTheSameFile()
    {
        importBeforeTheCheck();
        const std::string content = statement("Erledigt");
        import(content);
        QCOMPARE(inbox(), "1");
        QCOMPARE(fate(content, {.confirmsLayout = true}), "known_content");
        QCOMPARE(inbox(), "0");
    }

    void aPayoutWithoutADateIsExpectedFromItsLastLine()
    {
        for (const std::string kind : {"settlement", "transactions"}) {
            const Profile profile = must(readProfile(
                "kind = '" + kind
                    + "'\ncurrency = 'TRY'\nzone = 'Europe/Amsterdam'\ndates = ['yyyy-MM-dd HH:mm']\n[columns]\n"
                      "required = ['gross']\ngross = 'Amount'\nevent_at = 'Date'\npayout = 'Batch'\n"
                      "[kinds]\nother = 'adjustment'\n",
                kind + ".toml"));
            const std::string batch = "," + kind + "-7700123\n";
            const auto payout = [&] {
                return m_shop->sql("select string_agg(amount_minor || ' ' || pays_on, ', ') from tekil.payout "
                                   "where names[1] like '"
                                   + kind + "%'");
            };
            import("Date,Amount,Batch\n2026-03-11 23:30,80.00" + batch + "2026-03-09 10:00,45.00" + batch,
                   {.profile = &profile});
            QCOMPARE(payout(), "12500 2026-03-11");
            import("Date,Amount,Batch\n2026-03-12 00:10,-1.45" + batch, {.profile = &profile});
            QCOMPARE(payout(), "12355 2026-03-12");
        }
    }

    void aLocalTimeFallsOnThePrintedDayOfTheLedger()
    {
        const std::string report = "balance_transaction_id,reporting_category,gross,net,currency,%1\n"
                                   "txn_%2,fee,-1.00,-1.00,try,2026-03-31 23:30:00\n";
        const std::string history = "id,Type,Source,Amount,Net,Currency,%1\n"
                                    "txn_%2,stripe_fee,,-1.00,-1.00,try,2026-03-31 23:30:00\n";
        const std::string payouts = "balance_transaction_id,payout_id,reporting_category,gross,currency,%1\n"
                                    "txn_%2,po_%2,payout,1.00,try,2026-03-31 23:30:00\n";
        const auto timeOf = [&](const std::string& text, const char* column) {
            import(QString::fromStdString(text).arg(QLatin1String(column)).arg(++m_rows).toStdString());
            return m_shop->sql("select l.event_at at time zone c.time_zone from tekil.settlement_line l, "
                               "tekil.ledger_calendar c order by l.line_id desc limit 1");
        };
        for (const std::string zone : {"America/Los_Angeles", "Europe/Istanbul"}) {
            m_shop->sql("update tekil.ledger_calendar set time_zone = '" + zone + "'");
            QCOMPARE(timeOf(report, "created"), "2026-03-31 23:30:00");
            QCOMPARE(timeOf(history, "Created"), "2026-03-31 23:30:00");
            QCOMPARE(timeOf(payouts, "effective_at"), "2026-03-31 23:30:00");
        }
        QCOMPARE(timeOf(report, "created_utc"), "2026-04-01 02:30:00");
    }
};

TEKIL_TEST(LayoutsTest)
#include "layouts_test.moc"
