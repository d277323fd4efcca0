// Every page in every state it can be in: full, empty, failed, stale, with names as long as they may be; in a small
// window and in a usual one; with large figures. Nothing is cut off, and each state says in words what it is.
#include "tests/support/exhaustive.h"
#include "tests/support/proxy.h"
#include "tests/support/test_main.h"
#include "tests/support/ui_application.h"
#include "tests/support/ui_console.h"
#include "tests/support/ui_misread.h"
#include "tests/support/ui_screens.h"
#include "ui/shell/appearance.h"
#include "ui/shell/standing_bands.h"
#include "ui/toolkit/widgets/tables/record_view.h"

#include <QAbstractButton>
#include <QAbstractScrollArea>
#include <QLabel>
#include <QTest>

#include <array>

using namespace tekil;
using namespace tekil::ui;
using namespace tekil::test;
using namespace Qt::Literals::StringLiterals;

namespace {

enum class State : std::uint8_t { Full, Long, Large, Empty, Failed, Stale };
constexpr std::array kStates{std::pair{State::Full, "full"},     std::pair{State::Long, "long"},
                             std::pair{State::Large, "large"},   std::pair{State::Empty, "empty"},
                             std::pair{State::Failed, "failed"}, std::pair{State::Stale, "stale"}};

} // namespace

class StatesTest : public ConsoleTest {
    Q_OBJECT

    std::unique_ptr<CuttingProxy> m_wire;

    void prepare(State state)
    {
        if (state == State::Empty)
            return;
        // Sums of hundreds of millions, on accounts with numbers of ten digits.
        if (state == State::Large)
            m_console->sql("set search_path = pg_catalog;"
                           "alter table tekil.account alter column account_id restart with 8123456789;"
                           "select tekil.fund_account(gen_random_uuid(), 101, 1000000000000000, 'test')");
        m_console->seedDay(state == State::Large ? 100'000 : 1);
        if (state == State::Long)
            m_console->sql("update tekil.merchant set name = 'anadolu-elektronik-haberlesme-ve-perakende-ticaret-'"
                           " || merchant_id;"
                           "update tekil.provider set name = 'northern-european-acquiring-bank-' || provider_id;"
                           "update tekil.account set owner_name = 'Muhafazakâr Çiğköfte ve Turşu İhracat Kooperatifi '"
                           " || account_id where owner_name is not null;"
                           // What is older than today is told with its day.
                           "update tekil.idempotency_record set created_at = created_at - interval '1 day'");
    }

    // What the page reads cannot be read, while the connection stands.
    void breakReading()
    {
        for (const std::string view : {"payment", "unknown_payment", "account", "action_request"})
            m_console->sql("alter view console." + view + " rename to " + view + "_away");
        m_console->sql("alter function console.overview() rename to overview_away");
    }

private Q_SLOTS:
    void init()
    {
        ConsoleTest::init();
        m_wire = std::make_unique<CuttingProxy>(TestCluster::instance().socketDirectory() + "/.s.PGSQL.5432");
    }
    void cleanup()
    {
        m_console.reset();
        m_wire.reset();
    }

    void nothingIsCutOffInAnyState_data()
    {
        QTest::addColumn<int>("state");
        for (const auto& [state, name] : kStates)
            QTest::newRow(name) << static_cast<int>(state);
    }
    void nothingIsCutOffInAnyState()
    {
        QFETCH(int, state);
        prepare(static_cast<State>(state));
        MainWindow* window = m_console->signIn(u"finance1"_s,
                                               u"host=127.0.0.1 port=%1 sslmode=disable dbname=%2"_s.arg(m_wire->port())
                                                   .arg(QString::fromStdString(m_console->database().name())));
        if (static_cast<State>(state) == State::Failed)
            breakReading();
        // The sample has every page in two of the states.
        QList<DeskPage*> pages;
        for (qsizetype i = 0; i < window->pages().size(); ++i)
            if (isSampled(i + state, 3))
                pages << window->pages().at(i);
        if (static_cast<State>(state) == State::Stale) {
            for (DeskPage* page : pages) {
                window->showPage(page->id());
                settle();
            }
            m_wire->cut();
            QTRY_VERIFY_WITH_TIMEOUT(window->connectionBand()->isVisible(), kWait);
        }
        QStringList cut;
        for (DeskPage* page : pages) {
            window->showPage(page->id());
            for (const QSize size : {QSize(1280, 720), QSize(1440, 900)}) {
                window->resize(size);
                settle();
                const QString where
                    = u"%1-%2-%3"_s.arg(page->id(), QString::fromUtf8(QTest::currentDataTag())).arg(size.width());
                const QStringList wrong = lastingFaults([&] { return cutWords(window) + misreadTexts(*window); });
                for (const QString& one : wrong)
                    cut << where + u": "_s + one;
                shootScreens(*window, u"state-"_s + where);
            }
        }
        QVERIFY2(cut.isEmpty(), qPrintable(cut.join(u'\n')));
    }

    void longValuesFitInEveryTabAndRecord_data()
    {
        QTest::addColumn<Language>("language");
        if (isExhaustive()) // the Turkish texts are longer
            QTest::newRow("English") << Language::English;
        QTest::newRow("Turkish") << Language::Turkish;
    }
    void longValuesFitInEveryTabAndRecord()
    {
        QFETCH(Language, language);
        prepare(State::Long);
        m_console->settlement().file(
            "Garanti-BBVA-uye-isyeri-gun-sonu-raporu-2026-03-05.csv",
            {{"sale", m_console->seed().payment("Completed", "FTR-2026-0000055888155", 125'000),
              "BNK-2026-03-05-0000771", 125'000},
             {"sale", "", "BNK-2026-03-05-0000772", 57'600}});
        MainWindow* window = m_console->signIn(u"auditor1"_s);
        window->resize(1280, 720);
        setLanguage(language);
        QStringList cut;
        const auto look = [&](const QString& where) {
            settle();
            for (const QString& one : lastingFaults([&] { return cutWords(window) + misreadTexts(*window); }))
                cut << where + u": "_s + one;
        };
        for (DeskPage* page : window->pages()) {
            window->showPage(page->id());
            forEachTab(page, [&](const QString& tab) {
                settle();
                for (RecordTable* table : page->findChildren<RecordTable*>())
                    if (const auto* model = qobject_cast<RecordModel*>(table->mainView()->model());
                        table->isVisible() && model && model->rowCount() > 0)
                        table->select(model->recordId(0));
                settle();
                forEachTab(page->inspector(), [&](const QString& inner) { look(page->id() + tab + inner); });
            });
        }
        QVERIFY2(cut.isEmpty(), qPrintable(cut.join(u'\n')));
    }
};

TEKIL_TEST(StatesTest)

#include "states_test.moc"
