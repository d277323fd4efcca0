// A file from this computer: dropped on the window, sent in pieces, looked at, imported; and the profiles by which it
// is read. The engine's part is played by the same rows that an engine writes.
#include "tests/support/test_main.h"
#include "tests/support/ui_application.h"
#include "tests/support/ui_console.h"
#include "tests/support/ui_screens.h"
#include "tests/support/ui_watchdog.h"
#include "tests/ui/pages/reconciliation/import_report.h"
#include "ui/pages/books/reconciliation/files_panel.h"
#include "ui/pages/books/reconciliation/imports/import_panel.h"
#include "ui/pages/books/reconciliation/profiles/profile_dialog.h"
#include "ui/pages/books/reconciliation/profiles/profile_text.h"
#include "ui/pages/books/reconciliation/profiles/profiles_panel.h"
#include "ui/records/actions/request_dialog.h"
#include "ui/toolkit/lists/scope_chips.h"
#include "ui/toolkit/widgets/inputs/action_bar.h"
#include "ui/toolkit/widgets/inputs/count_tabs.h"
#include "ui/toolkit/widgets/tables/record_table.h"

#include <QComboBox>
#include <QDropEvent>
#include <QFile>
#include <QLineEdit>
#include <QMimeData>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTemporaryDir>
#include <QUrl>

using namespace tekil;
using namespace tekil::test;
using namespace tekil::ui;
using namespace tekil::ui::reconciliation;
using namespace Qt::Literals::StringLiterals;

namespace {

using Stage = ImportPanel::Stage;

} // namespace

class ImportTest : public ConsoleTest {
    Q_OBJECT

    QTemporaryDir m_files;
    std::optional<BookTabs> m_page;

    ImportPanel* panel() const { return m_page->imports(); }
    QString fileOf(const QString& name, const QByteArray& content) const
    {
        QFile file(m_files.filePath(name));
        return file.open(QIODevice::WriteOnly) && file.write(content) == content.size() ? file.fileName() : QString();
    }
    // As a desktop does it: over the window, then let go.
    void drop(const QStringList& paths, bool letGo = true)
    {
        QMimeData data;
        QList<QUrl> urls;
        for (const QString& path : paths)
            urls << QUrl::fromLocalFile(path);
        data.setUrls(urls);
        QDragEnterEvent enter(QPoint(700, 400), Qt::CopyAction, &data, Qt::LeftButton, Qt::NoModifier);
        QApplication::sendEvent(m_console->window(), &enter);
        if (!letGo)
            return;
        QDropEvent release(QPointF(700, 400), Qt::CopyAction, &data, Qt::LeftButton, Qt::NoModifier);
        QApplication::sendEvent(m_console->window(), &release);
    }
    std::string job(const std::string& kind)
    {
        std::string id;
        const auto came = [&] {
            id = m_console->settlement().newestJob(kind);
            return !id.empty();
        };
        [&] { QTRY_VERIFY_WITH_TIMEOUT(came(), kWait); }();
        return id;
    }
    void press(const QString& act) { QTest::mouseClick(panel()->acts()->button(act), Qt::LeftButton); }

private Q_SLOTS:
    void init()
    {
        ConsoleTest::init();
        m_console->seed().runEngine(true);
        m_console->sql("update tekil.engine_instance set roles = '{reconcile,actions}'");
    }
    void aDroppedFileIsSentLookedAtAndImported()
    {
        m_page = m_console->openReconciliation(u"finance1"_s);
        m_console->window()->showPage(u"payments"_s); // wherever the person is
        // Three pieces, the last one short.
        QByteArray content("type,provider_reference,operation_id,merchant_reference,amount,currency\n");
        while (content.size() < 1'200'000)
            content += "charge,BNK-" + QByteArray::number(content.size()) + ",,,1.00,TRY\n";
        const QString path = fileOf(u"day.csv"_s, content);
        drop({path}, false);
        QCOMPARE(m_console->window()->fileDrop()->words(), u"Drop to import 1 file"_s);
        QVERIFY(m_console->window()->fileDrop()->isVisible());
        shootScreens(*m_console->window(), u"drop"_s);
        {
            const GuiWatchdog dog;
            drop({path});
            QTRY_COMPARE_WITH_TIMEOUT(panel()->stage(), Stage::Looking, kWait);
            QVERIFY2(!dog.stalled(), dog.report());
        }
        QVERIFY(!m_console->window()->fileDrop()->isVisible());
        QCOMPARE(m_console->window()->page()->id(), u"import"_s);
        const std::string preview = job("preview");
        // The bytes that lie there are the file's.
        QCOMPARE(m_console->sql("select count(*) || ' ' || sum(length(content)) from tekil.settlement_piece"),
                 "3 " + std::to_string(content.size()));
        QCOMPARE(m_console->sql("select state || ' ' || name from tekil.settlement_upload"), "whole day.csv");
        m_console->settlement().work(preview, "reading", 400'000, content.size());
        QTRY_COMPARE_WITH_TIMEOUT(panel()->phaseText(), u"Validating the file"_s, kWait);
        shootScreens(*m_console->window(), u"import-reading"_s);
        m_console->settlement().end(preview, "done", lookedAt("imported", "7"));
        QTRY_COMPARE_WITH_TIMEOUT(panel()->stage(), Stage::Looked, kWait);
        QCOMPARE(panel()->table()->model()->rowCount(), 2);
        panel()->table()->select(u"0"_s);
        QTRY_VERIFY_WITH_TIMEOUT(textsUnder(panel()).contains(u"charge,BNK-7,,45982,1000.00,TRY"_s), kWait);
        shootScreens(*m_console->window(), u"import-preview"_s);
        m_console->window()->resize(1280, 720);
        shootScreens(*m_console->window(), u"import-preview-1280x720"_s);
        QTest::mouseClick(panel()->parts()->chip(u"rejects"_s), Qt::LeftButton);
        QCOMPARE(panel()->table()->model()->rowCount(), 1);
        // Read in another way first.
        QTRY_VERIFY_WITH_TIMEOUT(panel()->providerField()->findText(u"bank"_s) > 0, kWait);
        panel()->providerField()->setCurrentIndex(panel()->providerField()->findText(u"bank"_s));
        for (QPushButton* button : panel()->findChildren<QPushButton*>())
            if (button->text() == u"Preview again"_s)
                QTest::mouseClick(button, Qt::LeftButton);
        const std::string again = job("preview");
        QCOMPARE(m_console->sql("select provider_id from tekil.settlement_job where job_id = '" + again + "'"), "1");
        m_console->settlement().end(again, "done", lookedAt("imported", "7"));
        QTRY_VERIFY_WITH_TIMEOUT(panel()->stage() == Stage::Looked && panel()->acts()->button(u"import"_s)->isEnabled(),
                                 kWait);
        QCOMPARE(panel()->acts()->button(u"import"_s)->text(), u"Import 2 lines"_s);
        press(u"import"_s);
        const std::string import = job("import");
        const std::string unknown = m_console->seed().payment("Unknown", "45982", 100'000);
        m_console->seed().letSendsPass();
        const std::string file = m_console->settlement().file("day.csv", {{"sale", unknown, "BNK-7", 100'000}}, true);
        m_console->settlement().end(import, "done", lookedAt("imported", file), {}, file);
        QTRY_COMPARE_WITH_TIMEOUT(panel()->stage(), Stage::Ended, kWait);
        QCOMPARE(panel()->band()->sentence(), u"Imported. Approval is required to apply the results."_s);
        shootScreens(*m_console->window(), u"import-ended"_s);
        // The request is made from here.
        press(u"release"_s);
        QPointer<actions::RequestDialog> form = openDialog<actions::RequestDialog>();
        QVERIFY(form);
        QTRY_VERIFY_WITH_TIMEOUT(form->reasonCodeField()->findData(u"proved"_s) >= 0, kWait);
        form->reasonCodeField()->setCurrentIndex(form->reasonCodeField()->findData(u"proved"_s));
        QTest::keyClicks(form->reasonField(), u"seen"_s);
        QTRY_VERIFY_WITH_TIMEOUT(form->hasPreview() && form->actButton()->isEnabled(), kWait);
        QTest::mouseClick(form->actButton(), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(
            m_console->sql("select kind || ' ' || object_id || ' ' || state from tekil.action_request"),
            "apply_settlement " + file + " pending", kWait);
    }

    void knownContentChangesNothingAndSaysSo()
    {
        m_page = m_console->openReconciliation(u"finance1"_s);
        const std::string id = m_console->seedSettlementDay();
        const QByteArray content("known");
        m_console->sql("update tekil.settlement_file set raw_sha256 = sha256('known'), imported_by = 'finance2',"
                       " imported_at = '2026-05-03 12:00+00' where file_id = "
                       + id);
        m_page->imports()->takeFiles({fileOf(u"again.csv"_s, content)});
        QTRY_COMPARE_WITH_TIMEOUT(panel()->stage(), Stage::Ended, kWait);
        QCOMPARE(panel()->band()->sentence(), u"Already imported on 2026-05-03 by finance2. Nothing was changed."_s);
        QCOMPARE(m_console->sql("select count(*) from tekil.settlement_upload"), "0");
        shootScreens(*m_console->window(), u"import-known"_s);
        press(u"file"_s);
        QCOMPARE(m_page->window->page()->id(), u"reconciliation"_s);
        QTRY_COMPARE_WITH_TIMEOUT(QString(m_page->files()->detail()->recordId()), QString::fromStdString(id), kWait);
    }

    void whatCannotBeTakenSaysWhyAndTheNextOneFollows()
    {
        m_page = m_console->openReconciliation(u"finance1"_s);
        m_page->imports()->takeFiles({fileOf(u"odd.csv"_s, "odd"), m_files.filePath(u"gone.csv"_s)});
        const std::string preview = job("preview");
        m_console->sql(R"(update tekil.settlement_job set reason = '{"code":"profile_ambiguous","args":["a","b"]}')");
        m_console->settlement().end(preview, "refused", {}, "the console goes by the code, not by this text");
        QTRY_COMPARE_WITH_TIMEOUT(panel()->stage(), Stage::Looked, kWait);
        QVERIFY(panel()->band()->accessibleDescription().contains(u"More than one profile fits the header (a, b)"_s));
        QCOMPARE(panel()->band()->sentence(), u"Select the profile of this file."_s);
        QCOMPARE(panel()->acts()->button(u"map"_s)->weight(), Button::Weight::Plain);
        QVERIFY(!panel()->acts()->button(u"import"_s)->isEnabled());
        press(u"close"_s);
        QTRY_COMPARE_WITH_TIMEOUT(panel()->band()->sentence(), u"Cannot read gone.csv."_s, kWait);
        // What is not wanted any more lies in the database no longer.
        QTRY_COMPARE_WITH_TIMEOUT(m_console->sql("select string_agg(state, ',') from tekil.settlement_upload"), "gone",
                                  kWait);
        press(u"close"_s);
        QCOMPARE(panel()->stage(), Stage::Idle);
        QVERIFY(!panel()->hasTab());
        QCOMPARE(m_page->window->page(), m_page->files());
    }

    void aJobIsStoppedAndNothingIsImported()
    {
        m_page = m_console->openReconciliation(u"finance1"_s);
        m_page->imports()->takeFiles({fileOf(u"day.csv"_s, "type\n")});
        const std::string preview = job("preview");
        const Button* stop = panel()->acts()->button(u"stop"_s);
        QTRY_VERIFY_WITH_TIMEOUT(stop->isVisible() && stop->isEnabled(), kWait);
        QTRY_VERIFY_WITH_TIMEOUT(!panel()->phaseText().isEmpty(), kWait);
        press(u"stop"_s);
        QTRY_COMPARE_WITH_TIMEOUT(
            m_console->sql("select state from tekil.settlement_job where job_id = '" + preview + "'"), "cancelled",
            kWait);
        QTRY_COMPARE_WITH_TIMEOUT(panel()->band()->sentence(), u"Import cancelled. Nothing was changed."_s, kWait);
    }

    // Whoever comes back finds the file that an engine has read meanwhile.
    void whatAPersonWasAtIsThereAfterSigningInAgain()
    {
        m_page = m_console->openReconciliation(u"finance1"_s);
        m_page->imports()->takeFiles({fileOf(u"day.csv"_s, "type\n")});
        const std::string preview = job("preview");
        m_console->settlement().end(preview, "done", lookedAt("imported", "7"));
        m_page = m_console->openReconciliation(u"finance1"_s);
        QTRY_COMPARE_WITH_TIMEOUT(panel()->stage(), Stage::Looked, kWait);
        QCOMPARE(panel()->report().inserted, 2);
        m_page = m_console->openReconciliation(u"finance2"_s);
        settle();
        QCOMPARE(panel()->stage(), Stage::Idle);
    }

    // A profile is made from a shipped one; the engine's verdict names the line, and it is corrected in the same form.
    void aProfileIsMadeFromAnotherOneAndTheEngineJudgesIt()
    {
        m_console->sql("insert into tekil.settlement_profile (name, version, content, title, state, at) values"
                       " ('tekil-bank', 0, E'title = \"bank\"\\nkind = \"transactions\"\\nseparator = \",\"', "
                       "'tekil-bank, end of day',"
                       " 'usable', clock_timestamp())");
        m_page = m_console->openReconciliation(u"finance1"_s);
        m_page->window->showPage(u"profiles"_s);
        ProfilesPanel* profiles = m_page->profiles();
        QTRY_COMPARE_WITH_TIMEOUT(profiles->model()->rowCount(), 1, kWait);
        profiles->table()->select(u"tekil-bank"_s);
        QTRY_VERIFY_WITH_TIMEOUT(profiles->acts()->button(u"new"_s)->isEnabled(), kWait);
        QVERIFY(!profiles->acts()->button(u"edit"_s)->isEnabled());
        shootScreens(*m_console->window(), u"profiles"_s);
        QTest::mouseClick(profiles->acts()->button(u"new"_s), Qt::LeftButton);
        QPointer<ProfileDialog> form = openDialog<ProfileDialog>();
        QVERIFY(form);
        QTest::keyClicks(form->nameField(), u"My Bank"_s);
        QTest::mouseClick(form->actButton(), Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(textsUnder(form).contains(u"Name"_s) && form->actButton()->isEnabled(), kWait);
        QCOMPARE(m_console->sql("select count(*) from tekil.settlement_profile where version > 0"), "0");
        form->nameField()->setText(u"my-bank"_s);
        QTest::mouseClick(form->actButton(), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(
            m_console->sql("select count(*) from tekil.settlement_profile where state = 'unchecked'"), "1", kWait);
        m_console->settlement().judgeProfile("my-bank", "my-bank: line 3: separator: \",\" is not what it says");
        QTRY_COMPARE_WITH_TIMEOUT(form->textField()->textCursor().blockNumber(), 2, kWait);
        shootScreens(*form, u"profile-refused"_s);
        form->textField()->setPlainText(u"title = \"mine\""_s);
        QTest::mouseClick(form->actButton(), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(
            m_console->sql("select max(version) from tekil.settlement_profile where name = 'my-bank'"), "2", kWait);
        m_console->settlement().judgeProfile("my-bank", {});
        QTRY_VERIFY_WITH_TIMEOUT(!form || !form->isVisible(), kWait);
        QTRY_COMPARE_WITH_TIMEOUT(profiles->model()->rowCount(), 2, kWait);
    }
};

TEKIL_TEST(ImportTest)

#include "import_test.moc"
