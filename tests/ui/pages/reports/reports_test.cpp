// The reports against figures worked out by hand. Istanbul's 5 March begins on 4 March at 21:00 UTC.
#include "tests/support/process.h"
#include "tests/support/ui_account_picker.h"
#include "tests/support/ui_screens.h"
#include "tests/ui/pages/reports/export_fixture.h"
#include "ui/pages/books/reports/reports_page.h"
#include "ui/toolkit/widgets/inputs/day_field.h"
#include "ui/toolkit/widgets/tables/record_table.h"
#include "ui/toolkit/widgets/tables/record_view.h"

using namespace Qt::Literals::StringLiterals;
using namespace tekil::test;
using namespace tekil::ui;
using reports::Report;

enum class Input : std::uint8_t { FirstDay, LastDay };

class ReportsTest : public ConsoleTest {
    Q_OBJECT

    void choose(Report report, const QString& first, const QString& last, const QString& zone = u"Europe/Istanbul"_s,
                const QString& login = u"auditor1"_s)
    {
        m_console->sql("update tekil.ledger_calendar set time_zone = '" + zone.toStdString() + "'");
        m_page = static_cast<reports::ReportsPage*>(m_console->signInAt(u"reports"_s, login)->page());
        m_page->form()->chooseAccount(u"101"_s);
        QTRY_COMPARE(m_page->form()->accountField()->number(), 101);
        m_page->choice()->setCurrentIndex(static_cast<int>(report));
        if (!first.isEmpty())
            enter(Input::FirstDay, first);
        enter(Input::LastDay, last);
    }
    QLineEdit* field(Input input) const
    {
        return m_page->findChildren<DayField*>().at(input == Input::FirstDay ? 0 : 1);
    }
    void enter(Input input, const QString& text) const
    {
        field(input)->setText(text);
        Q_EMIT field(input)->editingFinished();
    }
    QString save(const QString& format)
    {
        const QString path = m_folder.filePath(u"%1.%2"_s.arg(++m_files).arg(format));
        m_page->acts()->button(format)->click();
        m_result = resultOf(saveAs(path));
        return path;
    }
    // The rows and totals, from a column on.
    QStringList csv(int firstColumn = 0)
    {
        QStringList rows;
        for (const QString& line : linesOf(save(u"csv"_s)).mid(1)) {
            if (line.startsWith(u"Rows,"))
                return rows;
            if (!line.isEmpty())
                rows << line.section(u',', firstColumn);
        }
        return {m_result};
    }
    QString pdfText()
    {
        return QString::fromStdString(
            runToEnd({"/usr/bin/pdftotext", "-layout", save(u"pdf"_s).toStdString(), "-"}).output);
    }
    void pay(const std::string& invoice, std::int64_t amountMinor, const std::string& at)
    {
        const std::string id = "'" + m_console->seed().payment("Completed", invoice, amountMinor) + "'";
        m_console->sql("set session_replication_role = replica; update tekil.ledger_entry set posted_at = '" + at
                       + "' where transaction_id = " + id + "; update tekil.payment set completed_at = '" + at
                       + "' where operation_id = " + id);
    }
    // A sharded payer and a collection account with deferred credits.
    void seedMarch()
    {
        m_console->sql(
            "set session_replication_role = replica; update tekil.ledger_entry set posted_at = '2024-03-01 09:00Z'");
        QCOMPARE(
            m_console->sql("select tekil.set_posting_mode(gen_random_uuid(), 101, 'sharded', 4::smallint, 'test')"),
            "done");
        pay("A", 1'000, "2024-03-04 20:59:59.999999Z");
        m_console->sql(
            "select tekil.set_posting_mode(gen_random_uuid(), min(collection_account_id), 'append_only', null, 'test')"
            " from tekil.payment");
        pay("B", 20'000, "2024-03-04 21:00Z");
        pay("C", 300'000, "2024-03-05 20:59:59.999999Z");
        pay("D", 4'000'000, "2024-03-05 21:00Z");
        QVERIFY(m_console->sql("select count(*) from tekil.unfolded_credit") != "0");
    }
    void addFunding(int count)
    {
        m_console->sql("select count(tekil.fund_account(gen_random_uuid(), 101, n, 'test')) from generate_series(1, "
                       + std::to_string(count) + ") n");
    }

    reports::ReportsPage* m_page = nullptr;
    QTemporaryDir m_folder;
    QString m_result;
    int m_files = 0;

private Q_SLOTS:
    void theTrialBalanceEndsWithTheBusinessDay()
    {
        seedMarch();
        choose(Report::TrialBalance, u"05.03.2024"_s, u"05.03.2024"_s);
        const QStringList rows = csv();
        QCOMPARE(rows.at(1), u"2000 Customer accounts,-8999990.00,3200.00,0.00,-8996790.00,TRY"_s);
        QCOMPARE(rows.last(), u"Total,0.00,3200.00,3200.00,0.00,TRY"_s);
        choose(Report::TrialBalance, u"2024-03-05"_s, u"2024-03-05"_s, u"UTC"_s, u"support1"_s);
        auto* view = m_page->findChild<days::TrialBalanceView*>();
        QTRY_VERIFY_WITH_TIMEOUT(view->isVisible() && !view->isLoading(), kWait);
        QCOMPARE(view->model()->machineText(0, 2), u"43000.00"_s);
        Q_EMIT view->activated(u"2000 TRY"_s);
        QTRY_VERIFY_WITH_TIMEOUT(view->model()->rowOf(u"account/101"_s) > 0, kWait);
        QCOMPARE(view->model()->machineText(view->model()->rowOf(u"account/101"_s), 0), u"Account 101 · •••18"_s);
    }

    void aStatementNeedsASelectedAccount()
    {
        choose(Report::Statement, u"2024-03-01"_s, u"2024-03-05"_s);
        QCOMPARE(offeredAccounts(m_page->form()->accountField(), u"99999"_s), QStringList{u"No account matches."_s});
        m_page->acts()->button(u"pdf"_s)->click();
        settle();
        QCOMPARE(m_page->form()->accountRow()->note()->text(), u"Choose an account from the list."_s);
        QVERIFY(!m_page->findChild<QFileDialog*>());
    }

    void aBackdatedEntryShowsItsTrueTimeAndItsLedgerDay()
    {
        m_console->sql("select tekil.post_or_owe(gen_random_uuid(), 'transfer', tekil.system_account('loss', 'TRY', "
                       "null), 101, 700, 'test', null, null, '2024-03-05')");
        choose(Report::Statement, u"2024-03-05"_s, u"2024-03-05"_s);
        const QString entry = csv().at(1);
        const QString today = QString::fromStdString(
            m_console->sql("select (max(recorded_at) at time zone 'UTC')::date from tekil.ledger_transaction"));
        QVERIFY2(entry.startsWith(today) && entry.contains(u", for 2024-03-05"_s), qPrintable(entry));
    }

    void aStatementRunsFromOpeningToClosingBalance()
    {
        seedMarch();
        choose(Report::Statement, u"2024-03-05"_s, u"2024-03-05"_s);
        QCOMPARE(csv(3), (QStringList{u",,,8999990.00,TRY"_s, u"B,200.00,,8999790.00,TRY"_s,
                                      u"C,3000.00,,8996790.00,TRY"_s, u",,,8996790.00,TRY"_s, u",3200.00,,,TRY"_s}));
        QCOMPARE(m_console->sql("select subject from tekil.audit_log where act = 'data.export'"),
                 "report account_statement");
        choose(Report::Statement, u"2024-03-02"_s, u"2024-03-02"_s);
        QCOMPARE(csv(),
                 (QStringList{u",Opening balance,,,,,9000000.00,TRY"_s, u",Closing balance,,,,,9000000.00,TRY"_s}));
    }

    void refundsAndWriteOffsNameRequesterAndApprovers()
    {
        PaymentSeed& seed = m_console->seed();
        seed.approve("finance1",
                     seed.request("operations1", "reverse_payment", seed.payment("Completed", "R1", 9'000), 4'000));
        seed.request("operations1", "reverse_payment", seed.payment("Completed", "R2", 9'000), 1'000);
        seed.executeActions();
        seed.endRefunds("refunded");
        const std::string lost = seed.payment("Completed", "W1", 7'500);
        const std::string caseId = m_console->sql(
            "insert into tekil.reconciliation_case (instance_id, facts, kind, severity, subject, "
            "operation_id, provider_id, at_risk_minor, currency, opened_at)"
            " values (gen_random_uuid(), '{}', 'missing_charge', 'critical', '"
            + lost + "', '" + lost + "', 1, 7500, 'TRY', now()) returning case_id");
        const std::string request = m_console->sql(
            "set session authorization finance1; select console.request_action(gen_random_uuid(), 'write_off', '"
            + caseId
            + "', (p ->> 'objectVersion')::bigint, p ->> 'effectHash', null, 'other', 'ticket 1', e) -> 'request' ->> "
              "'requestId'"
              " from jsonb_build_object('kind', 'provider_statement', 'text', 'letter 1') e,"
              " console.preview_action('write_off', '"
            + caseId + "', null, e) p");
        seed.approve("finance2", request);
        QCOMPARE(seed.executeActions(), "executed");
        choose(Report::Corrections, u"yesterday"_s, u"today"_s);
        const QStringList rows = csv(3);
        QCOMPARE(rows.size(), 3);
        QVERIFY2(rows.at(0).startsWith(u"R1,,40.00,,,TRY,") && rows.at(0).endsWith(u",operations1,finance1"),
                 qPrintable(rows.at(0)));
        QVERIFY2(rows.at(1).startsWith(u"W1,1,,75.00,,TRY,") && rows.at(1).endsWith(u",finance1,finance2"),
                 qPrintable(rows.at(1)));
        QCOMPARE(rows.at(2), u",,40.00,75.00,,TRY,,,"_s);
        m_page->window()->resize(1440, 900);
        QTRY_VERIFY_WITH_TIMEOUT(m_page->figures()->table() && m_page->figures()->table()->model()->rowCount() == 3,
                                 kWait);
        const RecordView* preview = m_page->figures()->table()->mainView();
        QTRY_VERIFY_WITH_TIMEOUT(preview->horizontalHeader()->length() <= preview->viewport()->width(),
                                 kWait); // up to Approvers
    }

    void theDailySummaryComparesPaymentsWithSettlementFiles()
    {
        seedMarch();
        m_console->settlement().file(
            "day.csv",
            {{"sale", m_console->sql("select operation_id from tekil.payment where invoice_id = 'B'"), "BNK-1", 20'000},
             {"sale", "", "BNK-2", 555}});
        m_console->sql("set session_replication_role = replica; update tekil.reconciliation_case"
                       " set opened_at = case at_risk_minor when 555 then '2024-03-06 10:00Z' else now() end");
        choose(Report::Reconciliation, u"2024-03-04"_s, u"2024-03-06"_s);
        QCOMPARE(csv(), (QStringList{u"2024-03-04,bank,1,10.00,0,0.00,10.00,0,0.00,TRY"_s,
                                     u"2024-03-05,bank,2,3200.00,1,200.00,3000.00,0,0.00,TRY"_s,
                                     u"2024-03-06,bank,1,40000.00,0,0.00,40000.00,1,5.55,TRY"_s,
                                     u"Total,,,43210.00,,200.00,43010.00,,5.55,TRY"_s}));
    }

    void invalidInputIsMarkedAtItsField_data()
    {
        QTest::addColumn<int>("input");
        QTest::addColumn<QString>("text");
        QTest::newRow("no day") << int(Input::FirstDay) << u"2024-02-30"_s;
        QTest::newRow("before 1970") << int(Input::FirstDay) << u"0024-03-01"_s;
        QTest::newRow("after the end") << int(Input::FirstDay) << u"2024-03-06"_s;
        QTest::newRow("far future") << int(Input::LastDay) << u"2999-01-01"_s;
    }
    void invalidInputIsMarkedAtItsField()
    {
        QFETCH(int, input);
        QFETCH(QString, text);
        choose(Report::Statement, u"2024-03-01"_s, u"2024-03-05"_s);
        enter(Input(input), text);
        m_page->acts()->button(u"pdf"_s)->click();
        settle();
        const reports::ReportForm* form = m_page->form();
        QCOMPARE(form->periodRow()->note()->kind(), FieldNote::Kind::Wrong);
        QCOMPARE(field(Input(input))->text(), text);
        QVERIFY(!m_page->findChild<QFileDialog*>());
    }

    void aPdfRepeatsItsHeadingAndKeepsTextPlain()
    {
        addFunding(40);
        m_console->sql("select tekil.fund_account(gen_random_uuid(), 101, 900000000000000, 'test')");
        m_console->seed().payment("Completed", "<b>Şğıİ</b>", 100);
        m_console->seed().payment("Completed", std::string(64, 'W'), 100, "long");
        choose(Report::Statement, u"yesterday"_s, u"today"_s);
        const QString text = pdfText().replace(QChar::Nbsp, u' ');
        for (const QString& part :
             {u"Account statement"_s, u"Europe/Istanbul"_s, u"auditor1"_s, u"Transaction"_s, u" of 2"_s})
            QVERIFY2(text.count(part) == 2, qPrintable(part + u" in "_s + text));
        for (const QString& part :
             {u"<b>Şğıİ</b>"_s, u"9,000,009,000,006.20"_s, u"9,000,009,000,008.20"_s, u"Rows: 46"_s})
            QVERIFY2(text.contains(part), qPrintable(part + u" in "_s + text));
        QCOMPARE(text.count(u'W'), 64);
        QVERIFY(!text.contains(QString(64, u'W')));
    }

    void aPdfWithTooManyRowsIsRefused()
    {
        m_console->sql("set session_replication_role = replica;"
                       "insert into tekil.ledger_entry select transaction_id, n, 101, 1, 'TRY', posted_at"
                       " from tekil.ledger_transaction, generate_series(3, 10003) n");
        choose(Report::Statement, u"yesterday"_s, u"today"_s);
        QVERIFY(!QFile::exists(save(u"pdf"_s)));
        QVERIFY(m_result.contains(u"at most 10,000 rows"));
    }
};

TEKIL_TEST(ReportsTest)

#include "reports_test.moc"
