// From an unknown export to a saved profile and an import. A real engine surveys and reads the files.
#include "tests/support/paths.h"
#include "tests/support/process.h"
#include "tests/support/test_main.h"
#include "tests/support/ui_application.h"
#include "tests/support/ui_console.h"
#include "tests/support/ui_screens.h"
#include "tests/support/workbook_bytes.h"
#include "ui/pages/books/reconciliation/imports/import_panel.h"
#include "ui/pages/books/reconciliation/mapping/formats_panel.h"
#include "ui/pages/books/reconciliation/mapping/mapping_dialog.h"
#include "ui/pages/books/reconciliation/mapping/mapping_grid.h"
#include "ui/pages/books/reconciliation/mapping/values_panel.h"
#include "ui/toolkit/widgets/inputs/action_bar.h"

#include <QFile>
#include <QLineEdit>
#include <QTemporaryDir>

using namespace tekil;
using namespace tekil::test;
using namespace tekil::ui;
using namespace tekil::ui::reconciliation;
using namespace Qt::Literals::StringLiterals;

namespace {

using Place = MappingGap::Place;
using Stage = ImportPanel::Stage;

const QByteArray kHead = "Örnek Bank üye işyeri dökümü\nDöviz Cinsi;TL\n"
                         "Hareket Zamanı;Sipariş Kodu;Hareket;Akıbet;Çekilen Tutar;\"Şube \"\"<b>adı\"\"\\\"\n";

} // namespace

class MappingTest : public ConsoleTest {
    Q_OBJECT

    QTemporaryDir m_files;
    std::unique_ptr<Process> m_engine;
    std::optional<BookTabs> m_page;
    QPointer<MappingDialog> m_dialog;

    ImportPanel* panel() const { return m_page->imports(); }
    void press(const QString& act) { QTest::mouseClick(panel()->acts()->button(act), Qt::LeftButton); }
    QString bandText() const { return textsUnder(m_dialog->band()); }
    // An engine refuses a server that can lose commits, as the tests' throw-away cluster does.
    void setDurable(const std::string& value)
    {
        for (const std::string setting : {"fsync", "full_page_writes"})
            m_console->sql("alter system set " + setting + " = " + value);
        m_console->sql("select pg_reload_conf()");
        QTRY_COMPARE_WITH_TIMEOUT(m_console->sql("show fsync"), value, kWait);
    }
    void upload(const QString& name, const QByteArray& content)
    {
        QFile file(m_files.filePath(name));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(content) == content.size() && file.flush());
        m_page->imports()->takeFiles({file.fileName()});
        QTRY_COMPARE_WITH_TIMEOUT(panel()->stage(), Stage::Looked, kWait);
    }
    void openMapping()
    {
        press(u"map"_s);
        m_dialog = openDialog<MappingDialog>();
        QVERIFY(m_dialog);
        QTRY_VERIFY_WITH_TIMEOUT(m_dialog->grid()->roleField(0), kWait);
    }
    void saveAndImport(const QString& button)
    {
        QTRY_VERIFY2_WITH_TIMEOUT(m_dialog->isReadable(), qPrintable(bandText()), kWait);
        QTest::mouseClick(m_dialog->actButton(), Qt::LeftButton);
        const Button* import = panel()->acts()->button(u"import"_s);
        QTRY_VERIFY_WITH_TIMEOUT(!m_dialog && import->isVisible() && import->isEnabled(), kWait);
        QCOMPARE(import->text(), button);
        press(u"import"_s);
        QTRY_COMPARE_WITH_TIMEOUT(panel()->stage(), Stage::Ended, kWait);
    }
    std::string lines() const
    {
        return m_console->sql("select string_agg(kind || ' ' || amount_minor || ' ' || currency, ', ' order by line_id)"
                              " from tekil.settlement_line");
    }

private Q_SLOTS:
    void init()
    {
        ConsoleTest::init();
        setDurable("on");
        m_engine = std::make_unique<Process>(std::vector<std::string>{
            buildDirectory() + "/bin/tekild", "run", "--dsn", m_console->database().dsn(), "--roles", "reconcile",
            "--listen", "127.0.0.1:0", "--admin-listen", "127.0.0.1:0"});
        QVERIFY(m_engine->readLine(std::chrono::seconds(60)).has_value());
        m_page = m_console->openReconciliation(u"finance1"_s);
    }
    void cleanup()
    {
        m_engine.reset();
        setDurable("off");
        ConsoleTest::cleanup();
    }

    void anUnknownExportIsMappedSavedAndImported()
    {
        upload(u"mart.csv"_s, kHead
                                  + "05/03/2026 10:15;A-1;Satış;Başarılı;1.250,00;Moda\n"
                                    "05/03/2026 10:20;A-2;Satış;K7;80,00;Moda\n"
                                    "06/03/2026 11:00;A-1;İade;Başarılı;250,00;Moda\n");
        QCOMPARE(panel()->acts()->button(u"map"_s)->weight(), Button::Weight::Primary);
        openMapping();
        // No arithmetic proves the amount or the types, so they are left open.
        QCOMPARE(m_dialog->grid()->roleField(4)->word() + m_dialog->values()->field(u"Satış"_s)->word(), QString());
        m_dialog->grid()->roleField(4)->choose(u"gross"_s);
        m_dialog->grid()->roleField(5)->choose(u"ignore"_s);
        m_dialog->formats()->field(Place::Kind)->choose(u"settlement"_s);
        m_dialog->values()->field(u"Satış"_s)->choose(u"sale"_s);
        m_dialog->values()->field(u"İade"_s)->choose(u"refund"_s);
        ChoiceBox *order = m_dialog->formats()->field(Place::DateOrder), *code = m_dialog->values()->field(u"K7"_s);
        QCOMPARE(order->word() + code->word(), QString());
        QVERIFY(order->accessibleDescription().contains(u"day or the month"_s));
        QCOMPARE(m_dialog->formats()->field(Place::Decimal)->word(), u","_s);
        shootScreens(*m_dialog, u"mapping-open"_s);
        m_dialog->nameField()->setText(u"tr-pos"_s);
        QTest::mouseClick(m_dialog->actButton(), Qt::LeftButton);
        QCOMPARE(m_dialog->focusWidget(), order);
        QVERIFY(m_console->window()->geometry().contains(m_dialog->geometry()));
// Tab goes through the roles, the grid and the values.
        QTRY_VERIFY_WITH_TIMEOUT(code->isVisible(), kWait); // Qt shows a new field from its event loop
        m_dialog->grid()->roleField(0)->setFocus();
        for (int step = 0; step < 7; ++step)
            QTest::keyClick(m_dialog->focusWidget(), Qt::Key_Tab);
        QCOMPARE(m_dialog->focusWidget()->accessibleName(), u"Satış"_s);

        // The totals follow each choice.
        order->choose(u"day"_s);
        code->choose(u"booked"_s);
        QTRY_COMPARE_WITH_TIMEOUT(m_dialog->band()->sentence(), u"3 lines · 1,080.00 TRY"_s, kWait);
        code->choose(u"refused"_s);
        QVERIFY(!m_dialog->actButton()->isEnabled());
        QTRY_COMPARE_WITH_TIMEOUT(m_dialog->band()->sentence(), u"2 lines · 1,000.00 TRY"_s, kWait);
        QVERIFY(bandText().contains(u"skipped as failed: 1"_s));

        QTest::mouseClick(m_dialog->actButton(), Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(m_dialog->nameRow()->note()->text().startsWith(u"Another profile"_s), kWait);
        QCOMPARE(code->word(), u"refused"_s);
        m_dialog->nameField()->setText(u"ornek-pos"_s);
        saveAndImport(u"Import 2 lines"_s);
        QCOMPARE(lines(), "sale 125000 TRY, refund -25000 TRY");
        QCOMPARE(m_console->sql("select min(event_at at time zone 'UTC') from tekil.settlement_line"),
                 "2026-03-05 07:15:00");

        // The next file is detected. Only its new status needs a decision, and the old ones are kept.
        upload(u"nisan.csv"_s, kHead + "01/04/2026 09:00;B-1;Satış;K9;70,00;Moda\n");
        openMapping();
        QCOMPARE(m_dialog->nameField()->text(), u"ornek-pos"_s);
        QCOMPARE(m_dialog->formats()->field(Place::DateOrder)->word(), u"day"_s);
        m_dialog->values()->field(u"K9"_s)->choose(u"booked"_s);
        saveAndImport(u"Import 1 line"_s);
        upload(u"mayis.csv"_s,
               kHead + "01/05/2026 09:00;C-1;Satış;K7;1,00;Moda\n01/05/2026 09:00;B-1;İade;K9;2,00;Moda\n");
        QCOMPARE(panel()->report().profile, u"ornek-pos"_s);
        QCOMPARE(panel()->report().sums.value(0).gross.minor, -200);
    }

    void aShippedProfileThatLacksOneColumnIsTheStart()
    {
        upload(u"pos.csv"_s, "İşlem Tarihi;İşlem Tipi;Tutar;Sipariş No;Akıbet\n"
                             "05.03.2026;Satış;10,00;A-1;Başarılı\n05.03.2026;Satış;20,00;A-2;Başarısız\n");
        QVERIFY(textsUnder(panel()->inspector()).contains(u"Unknown column, not read: Akıbet"_s));
        openMapping();
        QVERIFY(textsUnder(m_dialog).contains(u"starting from the profile tr-pos"_s));
        QCOMPARE(m_dialog->grid()->roleField(4)->word(), u"status"_s);
        m_dialog->nameField()->setText(u"pos"_s);
        saveAndImport(u"Import 1 line"_s);
        QCOMPARE(lines(), "sale 1000 TRY");
    }

    void minorUnitsAndNegativeFeesAreRead()
    {
        upload(u"acme.csv"_s,
               "When,Order,Total,Fee,Net,CCY\n2026-03-05,A-1,1000,-30,970,usd\n2026-03-06,A-1,-400,0,-400,usd\n");
        openMapping();
        QCOMPARE(m_dialog->grid()->roleField(2)->word(), u"gross"_s);
        QCOMPARE(m_dialog->formats()->field(Place::Decimal)->word(), QString());
        m_dialog->formats()->field(Place::Decimal)->choose(u"minor"_s);
        QTRY_COMPARE_WITH_TIMEOUT(m_dialog->band()->sentence(), u"2 lines · 6.00 USD · fee 0.30 USD, net 5.70 USD"_s,
                                  kWait);
        m_dialog->formats()->field(Place::FeeSign)->choose(u"positive"_s);
        QTRY_VERIFY_WITH_TIMEOUT(bandText().contains(u"is not net 9.70"_s), kWait);
        QVERIFY(!m_dialog->actButton()->isEnabled());
        m_dialog->formats()->field(Place::FeeSign)->choose(u"negative"_s);
        m_dialog->nameField()->setText(u"acme"_s);
        saveAndImport(u"Import 2 lines"_s);
        QCOMPARE(lines(), "sale 1000 USD, refund -400 USD");
    }

    void theDifferenceBetweenGrossAndNetIsAsked()
    {
        upload(u"pos.csv"_s, "İşlem Tarihi;İşlem Tipi;Sipariş No;Tutar;Net Tutar\n05.03.2026;Satış;A-1;10,00;9,00\n");
        m_console->window()->resize(1366, 768);
        openMapping();
        settle();
        ChoiceBox* difference = m_dialog->formats()->field(Place::Difference);
        QVERIFY(difference->isVisible() && difference->word().isEmpty());
        QVERIFY(bandText().contains(u"difference between amount and net amount"_s));
        shootScreens(*m_dialog, u"mapping-difference"_s);
        difference->choose(u"reserve"_s);
        m_dialog->nameField()->setText(u"pos"_s);
        saveAndImport(u"Import 1 line"_s);
        QCOMPARE(m_console->sql("select other_refs ->> 'reserveMinor' from tekil.settlement_line"), "100");
        QCOMPARE(m_console->sql("select count(fee_minor) from tekil.settlement_line"), "0");
        upload(u"next.csv"_s, "İşlem Tarihi;İşlem Tipi;Sipariş No;Tutar;Net Tutar\n06.03.2026;Satış;A-2;20,00;18,00\n");
        QCOMPARE(panel()->report().profile, u"pos"_s);
    }

    void aSheetIsChosenAndMapped()
    {
        const std::string rows = textRow({"Day", "Delta"}) + textRow({"2026-03-05", "-4.50"});
        upload(u"book.xlsx"_s,
               QByteArray::fromStdString(storedZip(workbookParts({{"Cover", textRow({"a", "b"})}, {"March", rows}}))));
        QVERIFY(panel()->sheetField()->isVisible());
        QCOMPARE(panel()->sheetField()->count(), 3);
        openMapping();
        m_dialog->formats()->sheetField()->choose(u"March"_s);
        QTRY_COMPARE_WITH_TIMEOUT(m_dialog->grid()->roleField(0)->word(), u"event_at"_s, kWait);
        m_dialog->grid()->roleField(1)->choose(u"gross"_s);
        m_dialog->formats()->field(Place::Kind)->choose(u"statement"_s);
        QVERIFY(bandText().contains(u"currency"_s));
        m_dialog->formats()->field(Place::Currency)->choose(u"EUR"_s);
        m_dialog->nameField()->setText(u"book"_s);
        saveAndImport(u"Import 1 line"_s);
        QCOMPARE(lines(), "entry -450 EUR");
    }
};

TEKIL_TEST(MappingTest)

#include "mapping_test.moc"
