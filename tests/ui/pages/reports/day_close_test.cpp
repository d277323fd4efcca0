// A day from its checklist to its exports, in the console and with tekild.
#include "tests/support/paths.h"
#include "tests/support/process.h"
#include "tests/support/ui_account_picker.h"
#include "tests/support/ui_screens.h"
#include "tests/ui/pages/reports/export_fixture.h"
#include "ui/pages/books/days/bank_view.h"
#include "ui/pages/books/days/days_page.h"
#include "ui/pages/inbox/approvals/approvals_page.h"
#include "ui/records/actions/request_dialog.h"
#include "ui/records/assignments/work_dialogs.h"
#include "ui/records/days/account_names.h"
#include "ui/shell/appearance.h"
#include "ui/toolkit/widgets/inputs/count_tabs.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QCheckBox>
#include <QComboBox>
#include <QJsonArray>
#include <QJsonDocument>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QSettings>

using namespace Qt::Literals::StringLiterals;
using namespace tekil::test;
using namespace tekil::ui;

class DayClosePageTest : public ConsoleTest {
    Q_OBJECT

    // Everything happens at noon yesterday.
    void seedYesterday()
    {
        m_console->seed().payment("Completed", "45001", 125'000);
        m_unknown = QString::fromStdString(m_console->seed().payment("Unknown", "45002", 70'000));
        m_console->seed().runEngine(true);
        m_day = m_console->sql("select (now() at time zone 'Europe/Istanbul')::date - 1");
        const std::string noon = " = '" + m_day + " 12:00+03';";
        m_console->sql("set session_replication_role = replica; update tekil.ledger_entry set posted_at" + noon
                       + "update tekil.ledger_transaction set posted_at" + noon + "update tekil.payment set created_at"
                       + noon + "update tekil.idempotency_record set created_at" + noon
                       + "select tekil.recount_clearing_quarters()");
    }
    void openAs(const QString& login)
    {
        m_window = m_console->signInAt(u"days"_s, login);
        m_detail = static_cast<days::DaysPage*>(m_window->page())->detail();
    }
    Button* button(const QString& action) const { return m_detail->acts()->button(action); }
    void carry(const QString& action, const QString& note)
    {
        QTRY_VERIFY(button(action)->isEnabled());
        button(action)->click();
        auto* dialog = openDialog<recovery::NoteDialog>();
        QVERIFY(dialog);
        dialog->noteField()->setPlainText(note);
        dialog->actButton()->click();
    }
    auto tekild(std::vector<std::string> arguments, const std::string& command = "day") const
    {
        arguments.insert(arguments.begin(), {buildDirectory() + "/bin/tekild", "--dsn",
                                             m_console->database().dsn("tekil_owner"), command});
        return runToEnd(arguments);
    }
    QJsonArray arrayFrom(std::vector<std::string> arguments, const QString& member) const
    {
        arguments.emplace_back("--json");
        return QJsonDocument::fromJson(QByteArray::fromStdString(tekild(arguments).output))[member].toArray();
    }

    // Each row's first cells, as an export has them.
    static QStringList rowsOf(const RecordTable* table, int columns)
    {
        QStringList rows;
        for (int row = 0; row < table->model()->rowCount(); ++row) {
            QStringList cells;
            for (int column = 0; column < columns; ++column)
                cells << table->model()->machineText(row, column);
            rows << cells.join(u'|');
        }
        return rows;
    }

    std::string m_day;
    QString m_unknown;
    days::DayDetail* m_detail = nullptr;

private Q_SLOTS:
    void aDayIsCarriedClosedAndExported()
    {
        seedYesterday();
        openAs(u"finance1"_s);
        QTRY_VERIFY(textsUnder(m_detail).contains(u"Items to resolve or carry: 2."_s));
        QVERIFY(textsUnder(m_detail).contains(u"00:00, Europe/Istanbul"_s));
        QVERIFY(!button(u"close"_s)->isEnabled());
        QVERIFY(m_detail->balances()->isVisible());
        QTRY_COMPARE(m_detail->balances()->model()->rowCount(), 4);
        QCOMPARE(m_detail->balances()->model()->machineText(2, 2), u"1250.00"_s);
        m_detail->tabs()->setCurrentIndex(1);
        QVERIFY(m_detail->items()->select(u"payment/"_s + m_unknown));
        carry(u"carry"_s, u"The bank answers tomorrow."_s);
        QTRY_VERIFY(textsUnder(m_detail).contains(u"Items to resolve or carry: 1."_s));
        shootScreens(*m_window, u"day-open"_s);
        QCOMPARE(arrayFrom({"checklist", m_day}, u"items"_s).last()[u"note"_s], u"The bank answers tomorrow."_s);
        QVERIFY(tekild({"export", m_day}).exitCode != 0);
        for (const std::string& day : {m_day, std::string("2024-02-30")}) {
            const auto refused = tekild({"--from", day}, "verify");
            QVERIFY(refused.exitCode != 0 && refused.output.find("holds") == std::string::npos);
        }
        carry(u"carry_all"_s, u"The file is late."_s);

        QTRY_VERIFY(button(u"close"_s)->isEnabled());
        button(u"close"_s)->click();
        auto* form = openDialog<actions::RequestDialog>();
        QVERIFY(form);
        const QRegularExpression totals(uR"(Total in TRY\nDebit ([1-9][0-9.,]+), credit \1(\n|$))"_s);
        QTRY_VERIFY2(textsUnder(form).contains(totals), qPrintable(textsUnder(form)));
        pick(form->reasonCodeField(), u"reviewed"_s);
        form->reasonField()->setPlainText(u"Checked against the bank."_s);
        QTRY_VERIFY(form->hasPreview() && form->actButton()->isEnabled());
        QVERIFY(textsUnder(form).contains(u"This is the first close."_s));
        shootScreens(*form, u"day-request"_s);
        form->actButton()->click();
        QTRY_VERIFY(textsUnder(m_detail).contains(u"finance1 has requested its close."_s));

        MainWindow* approver = m_console->signIn(u"finance2"_s);
        approver->showPage(u"approvals"_s);
        const actions::RequestDetail* request = static_cast<actions::ApprovalsPage*>(approver->page())->detail();
        QTRY_VERIFY(request->record() && request->approveButton()->isEnabled());
        QCOMPARE(request->findChild<days::TrialBalanceView*>()->model()->machineText(2, 2), u"1250.00"_s);
        m_console->seed().approve("finance2", m_console->sql("select request_id from tekil.action_request"));
        // An execution that has no time left sums one slice.
        m_console->sql("select tekil.sum_days(request_id, object_id::date, 25000, '0') from tekil.action_request");
        for (const QWidget* view : std::initializer_list<const QWidget*>{m_detail, request})
            QTRY_VERIFY2(textsUnder(view).contains(u"Closing. Entries summed: 0, up to "_s),
                         qPrintable(textsUnder(view)));
        QVERIFY(tekild({"list"}).output.find("0 entries summed, up to ") != std::string::npos);
        for (int step = 0; step < 3; ++step) {
            m_console->sql("update tekil.action_request set locked_until = null where state = 'approved'");
            QCOMPARE(m_console->seed().executeActions(), step < 2 ? "later" : "executed");
        }
        QTRY_VERIFY(textsUnder(m_detail).contains(u"Requested by finance1, approved by finance2."_s));
        QVERIFY(!button(u"carry"_s)->isVisible());
        QCOMPARE(m_detail->items()->model()->rowCount(), 2);
        m_detail->tabs()->setCurrentIndex(0);
        QTRY_COMPARE(m_detail->balances()->model()->rowCount(), 4);
        QCOMPARE(m_detail->balances()->model()->machineText(2, 2), u"1250.00"_s);
        shootScreens(*m_window, u"day-closed"_s);
        QVERIFY(tekild({"--from", m_day}, "verify").output.find("holds: limited to ledger transactions since " + m_day)
                != std::string::npos);
        QCOMPARE(tekild({}, "verify").output.find("limited"), std::string::npos);

        const QTemporaryDir folder;
        for (const QString& report : {u"trial-balance"_s, u"journal"_s, u"detailed-journal"_s}) {
            const bool omitsTotals = report == u"journal"_s;
            QFile file(folder.filePath(report + u".csv"_s));
            button(report)->click();
            QVERIFY(resultOf(saveAs(file.fileName(), omitsTotals ? 1 : 0)).contains(u"Export complete."_s));
            QVERIFY(file.open(QIODevice::ReadOnly));
            const QByteArray bytes = file.readAll();
            QCOMPARE(bytes.contains("\r\ntotal,"), !omitsTotals);
            std::vector<std::string> arguments{"export", m_day, "--report", report.toStdString()};
            if (omitsTotals)
                arguments.emplace_back("--no-totals");
            QCOMPARE(QByteArray::fromStdString(tekild(arguments).output), bytes);
        }
        QCOMPARE(m_console->sql("select count(*) from tekil.audit_log where act = 'data.export'"), "3");
        button(u"range"_s)->click();
        auto* range = openDialog<FormDialog>();
        pick(range->findChild<QComboBox*>(), u"hledger"_s);
        range->actButton()->click();
        QFile journal(folder.filePath(u"days.journal"_s));
        QVERIFY(resultOf(saveAs(journal.fileName(), 0)).contains(u"Export complete."_s));
        QVERIFY(journal.open(QIODevice::ReadOnly));
        QCOMPARE(journal.readAll().toStdString(),
                 tekild({"export", m_day, "--to", m_day, "--report", "hledger"}).output);

        QFile chart(folder.filePath(u"chart.csv"_s));
        QVERIFY(chart.open(QIODevice::WriteOnly) && chart.write(tekild({"chart"}).output.c_str()) > 0 && chart.flush());
        button(u"range"_s)->click();
        range = openDialog<FormDialog>();
        range->findChild<QCheckBox*>()->setChecked(true);
        range->findChild<QLineEdit*>(u"chart"_s)->setText(folder.filePath(u"none.csv"_s));
        range->actButton()->click();
        QVERIFY(range->isVisible());
        range->findChild<QLineEdit*>(u"chart"_s)->setText(chart.fileName());
        range->actButton()->click();
        QFile mapped(folder.filePath(u"mapped.csv"_s));
        QVERIFY(resultOf(saveAs(mapped.fileName(), 0)).contains(u"Export complete."_s));
        QVERIFY(mapped.open(QIODevice::ReadOnly));
        const std::string expected
            = tekild({"export", m_day, "--sum", "--chart", chart.fileName().toStdString()}).output;
        QCOMPARE(mapped.readAll().toStdString(), expected);
        QVERIFY(expected.find(",4000,Sales,") != std::string::npos);
        QSettings().remove("exports/chart");

        QVERIFY(tekild({"export", m_day, "--to", "2199-01-01"}).exitCode != 0);
        QCOMPARE(arrayFrom({"export", m_day}, u"rows"_s).first()[u"debit"_s], u"1250.00"_s);
        QCOMPARE(arrayFrom({"list"}, u"days"_s).last()[u"status"_s], u"closed"_s);
        QCOMPARE(tekild({"zone"}).output, "Europe/Istanbul\n");
        QCOMPARE(m_console->seed().problems(), "");
    }

    void anOpeningBalanceIsRequestedOnceItBalances()
    {
        seedYesterday();
        openAs(u"finance1"_s);
        Button* opening = static_cast<days::DaysPage*>(m_window->page())->acts()->button(u"opening"_s);
        QTRY_VERIFY(opening->isEnabled());
        opening->click();
        auto* form = openDialog<actions::RequestDialog>();
        const auto amounts = [form] {
            QList<QLineEdit*> fields = form->ownFields()->findChildren<QLineEdit*>(Qt::FindDirectChildrenOnly);
            fields.removeIf([](QLineEdit* field) { return qobject_cast<AccountPicker*>(field) != nullptr; });
            return fields;
        };
        QTRY_COMPARE(amounts().size(), 4);
        form->findChild<QLineEdit*>(u"voucher"_s)->setText(u"OB-1"_s);
        pickAccount(form->findChild<AccountPicker*>(), u"clearing"_s, u"1200-"_s);
        amounts().at(0)->setText(u"485.00"_s);
        amounts().at(3)->setText(u"458.00"_s);
        QTRY_VERIFY(textsUnder(form).contains(u"Debits and credits are not equal."_s));
        amounts().at(3)->setText(u"485.00"_s);
        pick(form->reasonCodeField(), u"opening_balance"_s);
        pick(form->evidenceKindField(), u"provider_statement"_s);
        form->reasonField()->setPlainText(u"Sales before Tekil."_s);
        QTRY_VERIFY(form->hasPreview() && form->actButton()->isEnabled());
        shootScreens(*form, u"journal-entry"_s);
        form->actButton()->click();
        QTRY_COMPARE(m_console->sql("select max(object_id) from tekil.action_request"), "OB-1");
        m_console->seed().approve("finance2", m_console->sql("select request_id from tekil.action_request"));
        QCOMPARE(m_console->seed().executeActions(), "executed");
        QCOMPARE(m_console->sql("select kind || ' ' || amount_minor from console.clearing_item"), "balance 48500");
    }

    void aJournalEntryNeverTakesACodeForAnAccountsNumber()
    {
        seedYesterday();
        m_console->sql("insert into tekil.account (account_id, kind, purpose, owner_name, currency, normal_side) "
                       "overriding system value values (1000, 'customer', 'general', 'C-1000', 'TRY', 'credit');"
                       "select tekil.system_account('bank', 'EUR', null)");
        openAs(u"finance1"_s);
        Button* journal = static_cast<days::DaysPage*>(m_window->page())->acts()->button(u"entry"_s);
        QTRY_VERIFY(journal->isEnabled());
        journal->click();
        auto* form = openDialog<actions::RequestDialog>();
        QTRY_COMPARE(form->findChildren<AccountPicker*>().size(), 2);
        QCOMPARE(form->ownFields()->findChild<QComboBox*>()->currentText(), u"TRY"_s);
        auto* picker = form->findChild<AccountPicker*>();
        QCOMPARE(offeredAccounts(picker, u"1000"_s), (QStringList{u"1000 · Bank"_s, u"2000 · No. 1000 · C-1000"_s}));
        shootScreens(*picker->choices()->popup(), u"account-picker"_s);
        QTest::keyClick(picker->choices()->popup(), Qt::Key_Return);
        QVERIFY(picker->account().isEmpty());
        pickAccount(picker, u"1000"_s, u"C-1000"_s);
        QCOMPARE(picker->account(), (QJsonObject{{u"accountId"_s, 1000}}));
        for (const auto& [code, purpose] :
             {std::pair(u"1000"_s, "bank"), {u"2900"_s, "suspense"}, {u"6900"_s, "loss"}}) {
            pickAccount(picker, code, code + u" · "_s);
            QCOMPARE(picker->account(), (QJsonObject{{u"purpose"_s, QLatin1StringView(purpose)}}));
        }
        QCOMPARE(offeredAccounts(picker, u"2900"_s).size(), 1);
        QVERIFY(picker->choices()->popup()->sizeHintForRow(0) >= picker->height());
        QTest::keyClick(picker->choices()->popup(), Qt::Key_Down);
        QTest::keyClick(picker->choices()->popup(), Qt::Key_Return);
        QCOMPARE(picker->account(), (QJsonObject{{u"purpose"_s, u"suspense"_s}}));
        pickAccount(picker, u"bank"_s, u"1000"_s);
        form->ownFields()->findChild<QComboBox*>()->setCurrentText(u"EUR"_s);
        QTRY_VERIFY(picker->number() > 0);
        form->reject();
    }

    void theTrialBalanceHasTotalsAndOpensDownToAccounts()
    {
        m_console->sql("select tekil.post_transfer(gen_random_uuid(), 'transfer', tekil.system_account('opening', "
                       "'EUR', null), tekil.system_account('bank', 'EUR', null), 700, 'test')");
        seedYesterday();
        openAs(u"finance1"_s);
        RecordTable* balances = m_detail->balances();
        QTRY_COMPARE(balances->model()->rowCount(), 7);
        const QStringList rows = rowsOf(balances, 4);
        QVERIFY2(rows.first().contains(QRegularExpression(uR"(^TRY: debits equal credits\|\|([0-9.]+)\|\1$)"_s)),
                 qPrintable(rows.first()));
        QCOMPARE(rows.at(4), u"EUR: debits equal credits||7.00|7.00"_s);
        Q_EMIT balances->activated(u"2200 TRY"_s);
        QTRY_COMPARE(balances->model()->rowCount(), 8);
        const QString account = QString::fromStdString(m_console->sql(
            "select account_id from tekil.account where purpose = 'collection' and available_minor > 0"));
        QVERIFY(rowsOf(balances, 5).at(4).startsWith(u"Account "_s + account));
        QVERIFY(rowsOf(balances, 5).at(4).endsWith(u"|0.00|0.00|1250.00|-1250.00"_s));
        shootScreens(*m_window, u"day-trial-balance"_s);

        m_detail->tabs()->setCurrentIndex(2);
        const auto* bank = m_detail->findChild<days::BankView*>();
        QTRY_COMPARE(bank->model()->rowCount(), 2);
        QCOMPARE(rowsOf(bank, 5).first(), u"Total in EUR||0.00|-7.00|7.00"_s);
        shootScreens(*m_window, u"day-bank"_s);
        Q_EMIT balances->activated(u"account/"_s + account);
        QTRY_COMPARE(m_window->page()->id(), u"accounts"_s);
    }

    void everyAccountClassHasATurkishName()
    {
        const QStringList names = QString::fromStdString(
                                      m_console->sql("select string_agg(name, ',') from tekil.account_class"))
                                      .split(u',');
        QVERIFY(names.contains(u"Clearing"_s));
        setLanguage(Language::Turkish);
        for (const QString& name : names)
            QVERIFY2(accountTitle(name) != name, qPrintable(name));
        QCOMPARE(accountTitle(u"Clearing Bank"_s), u"Takas Bank"_s);
    }

    void anAuditorFollowsAnItemButCannotCarryIt()
    {
        seedYesterday();
        openAs(u"auditor1"_s);
        QTRY_VERIFY(m_detail->items()->select(u"payment/"_s + m_unknown));
        QTRY_VERIFY(button(u"item"_s)->isEnabled());
        QVERIFY(!button(u"carry"_s)->isEnabled() && !button(u"carry_all"_s)->isEnabled());
        button(u"item"_s)->click();
        QTRY_COMPARE(m_window->page()->id(), u"record"_s);
        QCOMPARE(m_window->page()->place().record, m_unknown);
    }
};

TEKIL_TEST(DayClosePageTest)
#include "day_close_test.moc"
