// The Audit page: access, filter, detail, the two checks and the signed export.
#include "core/base/audit_seal.h"
#include "tests/support/paths.h"
#include "tests/support/process.h"
#include "tests/ui/pages/reports/export_fixture.h"
#include "ui/pages/audit/audit_dialogs.h"
#include "ui/pages/audit/audit_page.h"

using namespace Qt::Literals::StringLiterals;
using namespace tekil::test;
using namespace tekil::ui;
using tekil::audit::SigningKey;

class AuditTest : public ConsoleTest {
    Q_OBJECT

    void open() { m_page = static_cast<ListPage*>(m_console->signInAt(u"audit"_s, u"auditor1"_s)->page()); }
    void write(const std::string& actor, const std::string& subject, const std::string& at,
               const std::string& facts = "{}")
    {
        m_console->sql("with l as (insert into tekil.audit_log (at, actor_kind, actor, act, subject, facts) values ('"
                       + at + "', 'owner', '" + actor + "', 'merchant.change', '" + subject + "', '" + facts
                       + "') returning entry_id) insert into tekil.audit_unsealed select entry_id from l");
    }
    // As an engine does.
    void seal()
    {
        const QStringList part = QString::fromStdString(
                                     m_console->sql("select concat_ws(' ', first_number, last_number, previous_hash, "
                                                    "head, sealed_at) from tekil.number_audit(100)"))
                                     .split(u' ');
        const auto text = [&part](int i) { return part.at(i).toStdString(); };
        const tekil::audit::Seal made{part.at(0).toLongLong(),
                                      part.at(1).toLongLong(),
                                      *tekil::audit::readHash(text(2)),
                                      *tekil::audit::readHash(text(3)),
                                      text(4),
                                      m_key.id(),
                                      {}};
        m_console->sql("insert into tekil.audit_key values ('" + m_key.id() + "', '" + m_key.publicPem()
                       + "') on conflict do nothing; insert into tekil.audit_seal values (" + text(1) + ", " + text(0)
                       + ", '\\x" + text(2) + "', '\\x" + text(3) + "', '" + text(4) + "', '" + m_key.id() + "', '\\x"
                       + tekil::audit::toHex(m_key.sign(signedText(made))) + "')");
    }
    // Entry 1 is the seed's funding.
    void seedTwoSeals()
    {
        write("ayşe", "merchant shop", "2024-03-04 09:00Z");
        seal();
        write("ayşe", "merchant big shop", "2024-03-05 09:00Z",
              "{\"before\": {\"name\": \"<b>old</b>\", \"limit\": 9007199254740993}, \"after\": {\"name\": \"Yeni "
              "İş\"}}");
        write("can", "provider bank", "2024-03-06 09:00Z", "{\"requestedBy\": \"ece\"}");
        seal();
    }
    QString keyFile(const std::string& pem)
    {
        QFile file(m_folder.filePath(u"key.pem"_s));
        return file.open(QIODevice::WriteOnly) && file.write(pem.c_str()) > 0 ? file.fileName() : QString();
    }
    tekil::ui::audit::ChainCheckDialog* checkChain(const QString& keys = {})
    {
        m_page->acts()->button(u"chain"_s)->click();
        auto* dialog = openDialog<tekil::ui::audit::ChainCheckDialog>();
        dialog->keyField()->setText(keys);
        dialog->actButton()->click();
        return dialog;
    }
    int rowsOf(const QString& filter)
    {
        m_page->filterField()->setText(filter);
        QTest::keyClick(m_page->filterField(), Qt::Key_Return);
        settle();
        return m_page->filterField()->error().isEmpty() ? m_page->model()->rowCount() : -1;
    }

    ListPage* m_page = nullptr;
    SigningKey m_key = SigningKey::make();
    QTemporaryDir m_folder;

private Q_SLOTS:
    void onlyAuditorsAndAdminsHaveThePage()
    {
        QVERIFY(m_console->signIn(u"admin1"_s)->page(u"audit"_s));
        QVERIFY(!m_console->signIn(u"finance1"_s)->page(u"audit"_s));
    }

    void theFilterNarrowsByPersonObjectActionAndTime()
    {
        seedTwoSeals();
        open();
        QCOMPARE(rowsOf(u"person:ayşe"_s), 2);
        QCOMPARE(rowsOf(u"person:ece"_s), 1);
        QCOMPARE(rowsOf(u"action:merchant.*"_s), 3);
        QCOMPARE(rowsOf(u"from:2024-03-05 to:06.03.2024"_s), 2);
        QCOMPARE(rowsOf(u"to:2024-03-05T00:00"_s), 1);
        QCOMPARE(rowsOf(u"BANK"_s), 1);
        QCOMPARE(rowsOf(u"object:%"_s), 0);
        QCOMPARE(rowsOf(u"object:bank"_s), 1);
        for (const QString& wrong : {u"who:x"_s, u"from:2024-02-30"_s, u"person:"_s, u"from:today to:2024-01-01"_s})
            QCOMPARE(rowsOf(wrong), -1);
        QCOMPARE(rowsOf(tekil::ui::quotedTerm(u"object:"_s, u"merchant big shop"_s)), 1);
        m_page->open(m_page->model()->recordId(0));
        settle();
        const QString detail = textsUnder(m_page->inspector()).remove(u'\u200b');
        QVERIFY2(detail.contains(u"name\n<b>old</b>\nYeni İş") && detail.contains(u"limit\n9007199254740993\n–"),
                 qPrintable(detail));
    }

    void verifyRunsEveryCheckAndNamesAProblem()
    {
        QCOMPARE(
            m_console->sql(
                "select string_agg(name, ',' order by name::text collate \"C\") from console.integrity_check"),
            m_console->sql("select string_agg(check_name, ',' order by check_name collate \"C\") from tekil.verify()"));
        open();
        m_page->acts()->button(u"verify"_s)->click();
        QVERIFY(resultOf(openDialog<TaskDialog>()).contains(u"No problems found."));
        m_console->sql("set session_replication_role = replica; update tekil.account set available_minor = 1 where "
                       "account_id = 101");
        m_page->acts()->button(u"verify"_s)->click();
        const QString result = resultOf(openDialog<TaskDialog>());
        QVERIFY2(result.contains(u"Problems found") && result.contains(u"balances: ") && result.contains(u"101"),
                 qPrintable(result));
    }

    void cancellingStopsTheStatementOnTheServer()
    {
        m_console->sql(
            "create function tekil.verify_a_slow_one() returns table (subject text, problem text) language sql"
            " as 'select pg_sleep(600)::text, null::text'");
        open();
        m_page->acts()->button(u"verify"_s)->click();
        const std::string sleeping = "select count(*) from pg_stat_activity where wait_event = 'PgSleep'";
        QTRY_COMPARE_WITH_TIMEOUT(m_console->sql(sleeping), "1", kWait);
        openDialog<TaskDialog>()->cancelButton()->click();
        QTRY_COMPARE_WITH_TIMEOUT(m_console->sql(sleeping), "0", kWait);
    }

    void theChainCheckFindsChangesAndForeignKeys()
    {
        seedTwoSeals();
        open();
        QVERIFY(resultOf(checkChain()).contains(u"Entries checked: 4. Seals: 2, of which unsigned: 0."));
        QVERIFY(resultOf(checkChain(keyFile(m_key.publicPem()))).contains(u"match your key file"));
        QVERIFY(
            resultOf(checkChain(keyFile(SigningKey::make().publicPem()))).contains(u"entry 2 has no valid signature"));
        tekil::ui::audit::ChainCheckDialog* refused = checkChain(keyFile("no key"));
        QCOMPARE(refused->keyRow()->note()->kind(), FieldNote::Kind::Wrong);
        refused->close();
        m_console->sql(
            "set session_replication_role = replica; update tekil.audit_log set actor = 'x' where actor = 'can';"
            "delete from tekil.audit_log where subject = 'merchant shop'");
        const QString result = resultOf(checkChain());
        QVERIFY2(result.contains(u"Entry 2 is missing.") && result.contains(u"Entry 4 was changed"),
                 qPrintable(result));
    }

    void theCommandVerifiesASignedExport()
    {
        seedTwoSeals();
        open();
        const auto exported = [this](const QString& filter, const QString& name) {
            m_page->showFiltered(filter);
            m_page->acts()->button(u"signed"_s)->click();
            return resultOf(saveAs(m_folder.filePath(name)));
        };
        const auto check = [this](const QString& name) {
            return runToEnd({buildDirectory() + "/bin/tekild", "audit", "check", m_folder.filePath(name).toStdString(),
                             "--key", keyFile(m_key.publicPem()).toStdString()})
                .exitCode;
        };
        QVERIFY(exported({}, u"all.jsonl"_s).contains(u"entries 1 to 4"));
        QCOMPARE(check(u"all.jsonl"_s), 0);
        QVERIFY(exported(u"from:2024-03-05 to:2024-03-05"_s, u"day.jsonl"_s).contains(u"entries 3 to 4"));
        QCOMPARE(check(u"day.jsonl"_s), 0);
        QVERIFY(exported(u"to:2020-01-01"_s, u"none.jsonl"_s).contains(u"no sealed entries"));
        QVERIFY(!QFile::exists(m_folder.filePath(u"none.jsonl"_s)));
        QCOMPARE(m_console->sql("select string_agg(facts ->> 'rows', ',' order by entry_id) from tekil.audit_log"
                                " where subject = 'audit log'"),
                 "4,2");
    }
};

TEKIL_TEST(AuditTest)

#include "audit_test.moc"
