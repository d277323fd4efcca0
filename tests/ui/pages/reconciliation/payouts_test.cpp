// Payouts: whether the money has come, and a match that was wrong is taken back by two people.
#include "tests/support/test_main.h"
#include "tests/support/ui_application.h"
#include "tests/support/ui_console.h"
#include "tests/support/ui_screens.h"
#include "ui/pages/books/reconciliation/payouts_panel.h"
#include "ui/records/actions/request_dialog.h"
#include "ui/records/payouts/payout_detail.h"
#include "ui/shell/appearance.h"
#include "ui/toolkit/lists/scope_chips.h"
#include "ui/toolkit/widgets/inputs/action_bar.h"
#include "ui/toolkit/widgets/tables/record_table.h"
#include "ui/toolkit/widgets/tables/table_notice.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QComboBox>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QPlainTextEdit>

using namespace tekil;
using namespace tekil::test;
using namespace tekil::ui;
using namespace tekil::ui::reconciliation;
using namespace Qt::Literals::StringLiterals;

class PayoutsTest : public ConsoleTest {
    Q_OBJECT

    std::optional<BookTabs> m_page;

    PayoutsPanel* panel() const { return m_page->payouts(); }
    QString cell(int row, const QString& column) const
    {
        const KeysetModel& model = *panel()->model();
        return model.index(row, model.columnOf(column)).data().toString();
    }
    // A payout of 925.00, and what came to the bank account for it.
    void seed(std::int64_t cameMinor) const
    {
        m_console->settlement().file("psp-2026-03-05.csv", {{"payout", "", "PAY-1", -92'500}});
        const std::string statement = m_console->settlement().file("statement.sta",
                                                                   {{"entry", "", "BANK-1", cameMinor}});
        m_console->sql("insert into tekil.deposit (line_id, file_id, amount_minor, currency, came_on) select line_id, "
                       "file_id, amount_minor, currency, current_date from tekil.settlement_line where file_id = "
                       + statement);
        m_console->sql("select tekil.book_arrivals(array[row(array(select payout_id from tekil.payout), array(select "
                       "line_id from tekil.deposit), 'R11', true)::tekil.payout_fit], 'engine', gen_random_uuid())");
    }

private Q_SLOTS:
    void cleanup()
    {
        setLanguage(Language::English);
        m_console.reset();
    }

    void aWrongMatchIsTakenBackByTwoPeople()
    {
        seed(92'500);
        m_page = m_console->openReconciliation(u"finance1"_s);
        m_page->window->showPage(u"payouts"_s);
        QTRY_COMPARE_WITH_TIMEOUT(panel()->model()->rowCount(), 1, kWait);
        QCOMPARE(cell(0, u"arrived"_s), u"925.00"_s);
        QCOMPARE(cell(0, u"reference"_s), u"PAY-1"_s);
        panel()->table()->select(panel()->model()->recordId(0));
        QTRY_VERIFY_WITH_TIMEOUT(panel()->detail()->record(), kWait);
        QTRY_VERIFY_WITH_TIMEOUT(textsUnder(panel()->detail()).contains(u"statement.sta, line 2"_s), kWait);
        shootScreens(*m_console->window(), u"payouts"_s);
        Button* undo = panel()->detail()->acts()->button(u"undo"_s);
        QTRY_VERIFY_WITH_TIMEOUT(undo->isVisible() && undo->isEnabled(), kWait);
        QTest::mouseClick(undo, Qt::LeftButton);
        QPointer<actions::RequestDialog> form = openDialog<actions::RequestDialog>();
        QVERIFY(form);
        pick(form->reasonCodeField(), u"investigated"_s);
        QTest::keyClicks(form->reasonField(), u"it is a customer's transfer"_s);
        QTRY_VERIFY_WITH_TIMEOUT(form->hasPreview() && form->actButton()->isEnabled(), kWait);
        QTest::mouseClick(form->actButton(), Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(!form || !form->isVisible(), kWait);
        const std::string id = m_console->sql(
            "select request_id from tekil.action_request where kind = 'undo_arrival' and state = 'pending'");
        QVERIFY(!id.empty());
        QTRY_VERIFY_WITH_TIMEOUT(!undo->isEnabled(), kWait);
        QCOMPARE(m_console->sql("select count(*) from tekil.payout_arrival"), "1");
        m_console->seed().approve("finance2", id);
        QCOMPARE(m_console->seed().executeActions(), "executed");
        QCOMPARE(m_console->sql("select count(*) from tekil.payout_arrival"), "0");
        m_console->seed().ringDoorbell();
        QTRY_COMPARE_WITH_TIMEOUT(cell(0, u"arrived"_s), u"–"_s, kWait);
        QCOMPARE(cell(0, u"state"_s), u"Expected"_s);
        QTRY_VERIFY_WITH_TIMEOUT(!undo->isVisible(), kWait);
    }

    void whatCameShortLeadsToItsCase()
    {
        seed(90'000);
        m_page = m_console->openReconciliation(u"support1"_s);
        m_page->window->showPage(u"payouts"_s);
        QTRY_COMPARE_WITH_TIMEOUT(panel()->model()->rowCount(), 1, kWait);
        QCOMPARE(cell(0, u"state"_s), u"Underpaid"_s);
        Q_EMIT panel()->scopes()->scopeChosen(kAwaitedPayouts);
        QTRY_COMPARE_WITH_TIMEOUT(panel()->findChild<TableNotice*>()->what(), u"No payouts are expected."_s, kWait);
        Q_EMIT panel()->scopes()->scopeChosen(kWrongPayouts);
        QTRY_COMPARE_WITH_TIMEOUT(panel()->model()->rowCount(), 1, kWait);
        panel()->table()->select(panel()->model()->recordId(0));
        QTRY_VERIFY_WITH_TIMEOUT(panel()->detail()->record() && panel()->detail()->record()->caseId > 0, kWait);
        QTRY_VERIFY_WITH_TIMEOUT(textsUnder(panel()->detail()).contains(u"Underpaid by 25.00 TRY"_s), kWait);
        QVERIFY(!panel()->detail()->acts()->button(u"undo"_s)->isEnabled()); // not support's to ask for
        QTest::mouseClick(panel()->detail()->acts()->button(u"case"_s), Qt::LeftButton);
        QCOMPARE(m_console->window()->page()->id(), u"inbox"_s);
        QCOMPARE(m_console->window()->page()->place().record, u"case/1"_s);
    }
};

TEKIL_TEST(PayoutsTest)
#include "payouts_test.moc"
