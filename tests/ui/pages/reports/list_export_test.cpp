// The Export button of lists: content, masking, the audit entry, cancellation and failures.
#include "tests/ui/pages/reports/export_fixture.h"
#include "ui/pages/accounts/account_detail.h"
#include "ui/records/files/file_detail.h"
#include "ui/toolkit/lists/list_page.h"
#include "ui/toolkit/widgets/text/csv.h"

using namespace Qt::Literals::StringLiterals;
using namespace tekil::test;
using namespace tekil::ui;

class ListExportTest : public ConsoleTest {
    Q_OBJECT

    ListPage* open(const QString& page, const QString& login)
    {
        m_window = m_console->signInAt(page, login);
        settle();
        return static_cast<ListPage*>(m_window->page());
    }
    QString exportTo(const ListPage* list, const QString& path, int type = 0)
    {
        list->header().exportButton->click();
        return resultOf(saveAs(path, type));
    }
    void addAuditEntries(int count)
    {
        m_console->sql("select count(tekil.write_audit('engine', null, 'engine', 'test.fill', 'row ' || n, null, '{}'))"
                       " from generate_series(1, "
                       + std::to_string(count) + ") n");
    }

private Q_SLOTS:
    void textNeverBecomesAFormula()
    {
        QCOMPARE(withoutFormula(u"=1+1"_s), u"'=1+1"_s);
        QCOMPARE(withoutFormula(u"  @x"_s), u"  '@x"_s);
        QCOMPARE(withoutFormula(u"a;=1\n-2,+3"_s), u"a;'=1\n'-2,+3"_s);
        QCOMPARE(withoutFormula(u"a;=1,+3"_s, u';'), u"a;=1,'+3"_s);
        QCOMPARE(withoutFormula(u"R-77 ş"_s), u"R-77 ş"_s);
        QCOMPARE(csvLine({u"a,b"_s, u"\"c\""_s, {}}), u"\"a,b\",\"\"\"c\"\"\",\r\n"_s);
    }

    // Every text of up to four of the characters that matter.
    void theDatabasesExportsHaveTheSameRule()
    {
        const QString characters = u"=-+@;,\t\r\n \"a\u00a0"_s;
        QStringList texts{QString()}, safe;
        for (qsizetype place = 0; texts[place].size() < 4; ++place)
            for (const QChar next : characters)
                texts << texts[place] + next;
        for (const QString& text : std::as_const(texts))
            safe << withoutFormula(text);
        const QStringList stored
            = QString::fromStdString(
                  m_console->sql(
                      "select string_agg(tekil.without_formula(t), '|' order by n) from unnest(string_to_array('"
                      + texts.join(u'|').toStdString() + "', '|')) with ordinality x (t, n)"))
                  .split(u'|');
        QCOMPARE(stored, safe);
        QCOMPARE(m_console->sql("select (tekil.csv_cells('{a;=2+2}', false))[1]"), std::string("\"a;'=2+2\""));
    }

    void aFilteredListIsMaskedTotalledAndAudited()
    {
        const QString id = QString::fromStdString(m_console->seed().payment("Completed", "=Şİğı", 125'050, "k1"));
        m_console->seed().payment("Completed", "2", 5);
        m_console->seed().payment("Failed", "3", 700);
        ListPage* list = open(u"payments"_s, u"support1"_s);
        list->showFiltered(u"state:completed"_s);
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"a.csv"_s);
        QVERIFY(exportTo(list, path).contains(u"Rows: 2"));
        QFile file(path);
        QVERIFY(file.open(QIODevice::ReadOnly));
        QCOMPARE(file.read(3), "\xEF\xBB\xBF");
        const QStringList lines = linesOf(path);
        const QStringList cells = lines.at(2).split(u',');
        QCOMPARE(cells.mid(0, 5), (QStringList{id, u"Completed"_s, id, u"1250.50"_s, u"TRY"_s}));
        QVERIFY(QDateTime::fromString(cells.at(5), Qt::ISODate).isValid());
        QCOMPARE(cells.at(6), u"'=Şİğı"_s);
        QCOMPARE(cells.at(9), u"•••18"_s);
        QVERIFY(lines.at(4).startsWith(u"Total,,,1250.55,TRY,"));
        QVERIFY(lines.at(5).startsWith(u"Rows,2,"));
        QCOMPARE(m_console->sql("select concat_ws('|', actor, subject, facts ->> 'rows', facts #>> '{filter,text}')"
                                " from tekil.audit_log where act = 'data.export'"),
                 "support1|list payments|2|" + list->filter().toStdString());

        const QString turkish = folder.filePath(u"b.csv"_s);
        exportTo(open(u"payments"_s, u"auditor1"_s), turkish, 1);
        QCOMPARE(linesOf(turkish).filter(u";1250,50;TRY;"_s).filter(u";C-20418;"_s).size(), 1);
    }

    void theAuditEntryMasksCustomersAndHolders()
    {
        m_console->seed().payment("Completed", "1", 100);
        const QTemporaryDir folder;
        for (const auto& [page, filter] :
             {std::pair(u"payments"_s, u"customer:C-20418"_s), {u"accounts"_s, u"Gizli"_s}}) {
            ListPage* list = open(page, u"auditor1"_s);
            list->showFiltered(filter);
            exportTo(list, folder.filePath(page));
        }
        QCOMPARE(m_console->sql("select count(*) filter (where facts::text like '%•••%') || ' ' || count(*) filter "
                                "(where facts::text ~ '20418|Gizli') from tekil.audit_log where act = 'data.export'"),
                 "2 0");
    }

    void everyListExportsTheRowsThatItShows()
    {
        m_console->seedDay();
        m_console->seedSettlementDay();
        const QTemporaryDir folder;
        int withRows = 0;
        open(u"payments"_s, u"auditor1"_s);
        for (ListPage* list : m_window->findChildren<ListPage*>()) {
            list->refreshNow();
            settle();
            const QString path = folder.filePath(list->id() + QString::number(list->model()->rowCount()) + u".csv"_s);
            QFile::remove(path);
            const int shown = list->model()->rowCount();
            const QString result = exportTo(list, path);
            QVERIFY2(linesOf(path).indexOf(QString()) == shown + 1, qPrintable(list->id() + u": "_s + result));
            withRows += shown > 0 ? 1 : 0;
        }
        QVERIFY(withRows >= 7);
    }

    void accountEntriesHaveNoTotalOfBalances()
    {
        m_console->seed().payment("Completed", "1", 2'500);
        ListPage* list = open(u"accounts"_s, u"finance1"_s);
        list->open(u"101"_s);
        settle();
        for (Button* button : list->findChild<ledger::AccountDetail*>()->findChildren<Button*>())
            if (button->lineIcon() == Icon::Export)
                button->click();
        const QTemporaryDir folder;
        resultOf(saveAs(folder.filePath(u"a.csv"_s)));
        const QStringList lines = linesOf(folder.filePath(u"a.csv"_s));
        QVERIFY(lines.value(1).endsWith(u",25.00,,8999975.00,TRY"));
        QCOMPARE(lines.value(4), u"Total,,,,,,25.00,9000000.00,,TRY"_s);
    }

    void theFormerSetupListsKeepTheirExports()
    {
        m_console->sql("insert into tekil.webhook_endpoint (merchant_id, url, allow_private) "
                       "values (1, 'https://shop.example/h', false)");
        const QTemporaryDir folder;
        ListPage* list = open(u"settings"_s, u"admin1"_s);
        for (const auto& [kind, start] :
             {std::pair(u"webhook"_s, u"shop,shop,active,"_s), {u"operator"_s, u"admin1,admin1,active,"_s}}) {
            const QString path = folder.filePath(kind + u".csv"_s);
            list->showFiltered(u"kind:"_s + kind);
            exportTo(list, path);
            QVERIFY2(linesOf(path).value(1).startsWith(start), qPrintable(linesOf(path).join(u'\n')));
            QCOMPARE(linesOf(path).value(0).count(u','), kind == u"webhook" ? 4 : 3);
        }
        open(u"accounts"_s, u"admin1"_s)->acts()->button(u"settings"_s)->click();
        resultOf(saveAs(folder.filePath(u"accounts.csv"_s)));
        const QStringList lines = linesOf(folder.filePath(u"accounts.csv"_s));
        QVERIFY2(lines.filter(u"101,101,active,"_s).value(0).endsWith(u",9000000.00,TRY"),
                 qPrintable(lines.join(u'\n')));
    }

    void aFilesLinesAndTheAlarmHistoryExport()
    {
        const QString file = QString::fromStdString(m_console->seedSettlementDay());
        const QTemporaryDir folder;
        m_console->openReconciliation().open(u"file/"_s + file);
        settle();
        const auto* detail = m_console->window()->findChild<reconciliation::FileDetail*>();
        detail->findChild<CountTabs*>()->setCurrentIndex(2);
        detail->findChild<ActionBar*>()->button(u"export"_s)->click();
        QVERIFY(resultOf(saveAs(folder.filePath(u"a.csv"_s))).contains(u"Rows: 4"));
        QCOMPARE(linesOf(folder.filePath(u"a.csv"_s)).filter(u"Total,,3175.00,TRY"_s).size(), 1);
        QCOMPARE(linesOf(folder.filePath(u"a.csv"_s)).indexOf(QString()), 5); // the header and four rows

        m_console->sql("insert into tekil.alarm (kind, subject, priority, began_at, raised_at, cleared_at, value, peak)"
                       " values ('provider', 'bank', 2, '2024-03-01Z', '2024-03-01Z', '2024-03-02Z', 1, 1)");
        const DeskPage* metrics = m_console->signInAt(u"alarms"_s, u"support1"_s)->page();
        for (Button* button : metrics->findChildren<Button*>())
            if (button->text() == u"Export history")
                button->click();
        QVERIFY(resultOf(saveAs(folder.filePath(u"b.csv"_s))).contains(u"Export complete"));
        QCOMPARE(linesOf(folder.filePath(u"b.csv"_s)).filter(u",provider,bank,2,2024-03-01T00:00:00"_s).size(), 1);
    }

    // The export commits its own audit entry between counting the rows and reading them.
    void allRowsComeFromOneSnapshot()
    {
        addAuditEntries(12'345);
        const QTemporaryDir folder;
        exportTo(open(u"audit"_s, u"auditor1"_s), folder.filePath(u"a.csv"_s));
        const QStringList lines = linesOf(folder.filePath(u"a.csv"_s));
        QCOMPARE(lines.filter(u",test.fill,"_s).size(), 12'345);
        QCOMPARE(lines.filter(u",data.export,"_s).size(), 0);
        QCOMPARE(m_console->sql("select count(*) from tekil.audit_log where act = 'data.export'"), "1");
    }

    void cancellingLeavesNoFileButAnAuditEntry()
    {
        addAuditEntries(12'000);
        const QTemporaryDir folder;
        open(u"audit"_s, u"auditor1"_s)->header().exportButton->click();
        TaskDialog* dialog = saveAs(folder.filePath(u"a.csv"_s));
        while (dialog->isRunning() && dialog->doneCount() == 0)
            QCoreApplication::processEvents();
        QVERIFY(dialog->isRunning());
        QCOMPARE(m_console->sql("select count(*) from tekil.audit_log where act = 'data.export'"), "1");
        dialog->cancelButton()->click();
        QTRY_COMPARE_WITH_TIMEOUT(
            m_console->sql("select count(*) from pg_stat_activity where application_name like '%task'"), "0", kWait);
        QTRY_VERIFY_WITH_TIMEOUT(QDir(folder.path()).isEmpty(), kWait);
    }

    void aLostConnectionLeavesNoFile()
    {
        addAuditEntries(30'000);
        const QTemporaryDir folder;
        open(u"audit"_s, u"auditor1"_s)->header().exportButton->click();
        TaskDialog* dialog = saveAs(folder.filePath(u"a.csv"_s));
        while (dialog->isRunning() && dialog->doneCount() == 0)
            QCoreApplication::processEvents();
        m_console->sql("select pg_terminate_backend(pid) from pg_stat_activity"
                       " where datname = current_database() and application_name like '%task'");
        QVERIFY(resultOf(dialog).contains(u"connection failed"));
        QVERIFY(QDir(folder.path()).isEmpty());
    }

    void aDisabledOperatorsExportIsRefusedAndAudited()
    {
        const QTemporaryDir folder;
        open(u"payments"_s, u"support1"_s)->header().exportButton->click();
        m_console->sql("update tekil.operator set disabled = true where login = 'support1'");
        QVERIFY(resultOf(saveAs(folder.filePath(u"a.csv"_s))).contains(u"permission"));
        QVERIFY(QDir(folder.path()).isEmpty());
        QCOMPARE(m_console->sql("select facts ->> 'code' from tekil.audit_log where act = 'data.export'"),
                 "operator_disabled");
    }

    void nothingIsExportedWithoutAnAuditEntry()
    {
        const ListPage* list = open(u"payments"_s, u"finance1"_s);
        m_console->sql("revoke execute on function console.record_export from tekil_support");
        const QTemporaryDir folder;
        QVERIFY(exportTo(list, folder.filePath(u"a.csv"_s)).contains(u"permission"));
        QVERIFY(QDir(folder.path()).isEmpty());
    }
};

TEKIL_TEST(ListExportTest)

#include "list_export_test.moc"
