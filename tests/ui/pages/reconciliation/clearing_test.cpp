// The Clearing tab lists open items, sums their account and leads to their records.
#include "tests/support/test_main.h"
#include "tests/support/ui_application.h"
#include "tests/support/ui_console.h"
#include "tests/support/ui_screens.h"
#include "ui/pages/books/reconciliation/clearing/clearing_panel.h"
#include "ui/toolkit/widgets/inputs/action_bar.h"
#include "ui/toolkit/widgets/tables/record_table.h"

using namespace tekil;
using namespace tekil::test;
using namespace tekil::ui;
using namespace tekil::ui::reconciliation;
using namespace Qt::Literals::StringLiterals;

class ClearingTabTest : public ConsoleTest {
    Q_OBJECT

private Q_SLOTS:
    void cleanup() { m_console.reset(); }

    void itemsAreListedFilteredAndOpened()
    {
        m_console->sql("update tekil.provider set kind = 'stripe', can_idempotent = true");
        m_console->settlement().file("psp-2026-03-05.csv",
                                     {{"fee", "", "FEE-1", -2'500}, {"payout", "", "PAY-1", -92'500}});
        m_console->sql("select tekil.clear_settlements(gen_random_uuid(), 100)");
        const std::optional page = m_console->openReconciliation(u"finance1"_s);
        page->window->showPage(u"clearing"_s);
        ClearingPanel* panel = page->clearing();
        QTRY_COMPARE_WITH_TIMEOUT(panel->model()->rowCount(), 2, kWait);
        QTRY_COMPARE_WITH_TIMEOUT(panel->header().subtitle->text(), u"Balance of all providers: −25.00 TRY"_s, kWait);
        panel->table()->select(panel->model()->recordId(0));
        QTRY_VERIFY_WITH_TIMEOUT(textsUnder(panel->detail()).contains(u"Clearing account of bank"_s), kWait);
        QVERIFY(textsUnder(panel->detail()).contains(u"25.00 TRY"_s));
        shootScreens(*m_console->window(), u"clearing"_s);

        panel->showFiltered(kUnpaidItems);
        QTRY_COMPARE_WITH_TIMEOUT(panel->model()->rowCount(), 1, kWait);
        QCOMPARE(panel->model()->index(0, panel->model()->columnOf(u"amount"_s)).data().toString(), u"925.00"_s);
        panel->open(panel->model()->recordId(0)); // the new filter closed the panel
        Button* open = panel->detail()->acts()->button(u"payout"_s);
        QTRY_VERIFY_WITH_TIMEOUT(open->isVisible(), kWait);
        QTest::mouseClick(open, Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(page->window->page()->id(), u"payouts"_s, kWait);
    }
};

TEKIL_TEST(ClearingTabTest)
#include "clearing_test.moc"
