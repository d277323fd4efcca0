// Unknown refunds, contrary evidence and bookings, as operators meet them in the console.
#include "tests/support/settlement_seed.h"
#include "tests/support/test_main.h"
#include "tests/support/ui_console.h"
#include "ui/pages/inbox/approvals/request_detail.h"
#include "ui/records/actions/request_dialog.h"
#include "ui/records/cases/case_detail.h"
#include "ui/records/evidence/evidence_view.h"

#include <QComboBox>
#include <QPlainTextEdit>
#include <QScreen>

using namespace tekil::test;
using namespace tekil::ui;
using namespace Qt::Literals::StringLiterals;
using namespace std::string_literals;

class ResolutionsTest : public QObject {
    Q_OBJECT

    // Fills in the form that the button opens, and has the request approved and executed.
    static void requestAndApprove(WholeConsole& console, Button* button, const QString& entry = {})
    {
        QTRY_VERIFY_WITH_TIMEOUT(button->isVisible() && button->isEnabled(), kWait);
        if (entry.isEmpty())
            button->click();
        else
            chooseFrom(button, entry);
        auto* form = button->window()->findChild<actions::RequestDialog*>();
        QVERIFY(form);
        QTRY_VERIFY_WITH_TIMEOUT(form->reasonCodeField()->count() > 1, kWait);
        form->reasonCodeField()->setCurrentIndex(1);
        form->reasonField()->setPlainText(u"Confirmed by the provider"_s);
        form->evidenceKindField()->setCurrentIndex(form->evidenceKindField()->findData(u"provider_statement"_s));
        QTRY_VERIFY_WITH_TIMEOUT(form->hasPreview(), kWait);
        QVERIFY(form->geometry().bottom() <= form->screen()->availableGeometry().bottom());
        form->actButton()->click();
        const std::string pending = "select request_id from tekil.action_request where state = 'pending'";
        QTRY_VERIFY_WITH_TIMEOUT(!console.sql(pending).empty(), kWait);
        console.seed().approve("finance1", console.sql(pending));
        QCOMPARE(console.seed().executeActions(), "executed"s);
        console.seed().ringDoorbell();
    }

private Q_SLOTS:
    void anUnknownRefundIsResolvedFromTheUnknownPage()
    {
        WholeConsole console;
        PaymentSeed& seed = console.seed();
        seed.approve("finance1",
                     seed.request("operations2", "reverse_payment", seed.payment("Completed", "77"), 4'000));
        seed.executeActions();
        seed.endRefunds("unknown");
        MainWindow* window = console.signIn(u"operations1"_s);
        Alarm alarm;
        alarm.kind = u"refund"_s;
        const auto [page, filter] = placeOf(alarm);
        window->showPage(page);
        window->page()->showFiltered(filter);
        const ListPage* refunds = WholeConsole::unknown(window);
        QTRY_COMPARE_WITH_TIMEOUT(refunds->model()->rowCount(), 1, kWait);
        refunds->table()->select(QString::fromStdString(console.sql("select refund_id from tekil.refund")));
        requestAndApprove(console, recordIn(window)->acts()->button(u"resolve"_s), u"resolve_refunded"_s);
        QTRY_COMPARE_WITH_TIMEOUT(refunds->model()->rowCount(), 0, kWait);
        QCOMPARE(console.sql("select status from tekil.refund"), "Completed"s);
    }

    void theApproverSeesTheContraryLine()
    {
        WholeConsole console;
        const std::string payment = console.seed().payment("Unknown", "77");
        const std::string request = console.seed().request("operations1", "resolve_not_charged", payment);
        SettlementSeed(console.database()).file("friday.csv", {{"sale", payment, "BNK-9", 100'000}}, true);
        MainWindow* window = console.signIn(u"finance1"_s);
        window->showPage(u"approvals"_s);
        window->page()->open(QString::fromStdString(request));
        const actions::RequestDetail* detail = WholeConsole::approvals(window)->detail();
        QTRY_VERIFY_WITH_TIMEOUT(detail->evidenceView()->isVisible(), kWait);
        QVERIFY(detail->evidenceView()->lines().front().contains(u"friday.csv"_s));
        QVERIFY(detail->changedBand()->isVisible());
    }

    void aDifferenceIsBookedFromItsCase()
    {
        WholeConsole console;
        const std::string payment = console.seed().payment("Completed", "77", 35'100);
        SettlementSeed(console.database())
            .file("friday.csv",
                  {{"sale", payment, console.sql("select provider_reference from tekil.payment"), 36'100}});
        MainWindow* window = console.signIn(u"operations1"_s);
        window->showPage(u"inbox"_s);
        window->page()->open(u"case/1"_s);
        auto* detail = window->findChild<reconciliation::CaseDetail*>();
        requestAndApprove(console, detail->acts()->button(u"book_difference"_s));
        QCOMPARE(console.sql("select available_minor from tekil.account where purpose = 'suspense'"), "1000"s);
    }
};

TEKIL_TEST(ResolutionsTest)

#include "resolutions_test.moc"
