// The Handover page: what opened, closed and still waits since a chosen time, with notes.
#include "tests/support/test_main.h"
#include "tests/support/ui_application.h"
#include "tests/support/ui_console.h"
#include "tests/support/ui_screens.h"
#include "ui/pages/inbox/handover/handover_page.h"
#include "ui/records/assignments/work_dialogs.h"
#include "ui/toolkit/widgets/inputs/day_field.h"
#include "ui/toolkit/widgets/tables/record_view.h"

#include <QClipboard>
#include <QComboBox>
#include <QPlainTextEdit>
#include <QTest>

using namespace tekil;
using namespace tekil::test;
using namespace tekil::ui;
using namespace Qt::Literals::StringLiterals;

class HandoverTest : public ConsoleTest {
    Q_OBJECT

    handover::HandoverPage* page() const { return m_window->findChild<handover::HandoverPage*>(); }

    // "status, item, note" of the rows that are no alarms, which depend on the time.
    QString rows() const
    {
        const RecordModel* model = page()->model();
        QStringList lines;
        for (int row = 0; row < model->rowCount(); ++row) {
            QStringList cells;
            for (const QString& column : {u"state"_s, u"item"_s, u"note"_s})
                cells << model->index(row, model->columnOf(column)).data().toString();
            if (!model->recordId(row).startsWith(u"alarm"))
                lines << cells.join(u", "_s);
        }
        lines.sort();
        return lines.join(u" | "_s);
    }

    // Invoice 1 waits since yesterday, 2 since now; 3 was resolved now, and 4 yesterday.
    void seedTwoShifts()
    {
        PaymentSeed& seed = m_console->seed();
        const std::string old = seed.payment("Unknown", "1");
        seed.finish(seed.payment("Unknown", "4"), "captured");
        const std::string resolved = seed.payment("Unknown", "3");
        m_console->sql("set session_replication_role = replica;"
                       "update tekil.payment_state_change set at = at - interval '20 h';"
                       "update tekil.idempotency_record set created_at = created_at - interval '20 h';"
                       "reset session_replication_role");
        seed.finish(resolved, "declined");
        seed.payment("Completed", "5");
        const std::string fresh = seed.payment("Unknown", "2");
        seed.letSendsPass();
        seed.request("operations2", "resolve_not_charged", fresh);
        m_console->sql("insert into tekil.desk_note (kind, object_id, note, operator_id, at) select 'payment', '" + old
                       + "', 'bank calls back', operator_id, now() from tekil.operator where login = 'operations2'");
    }

private Q_SLOTS:
    void listsWhatOpenedAndClosedAndCountsWhatWaits()
    {
        seedTwoShifts();
        m_window = m_console->signInAt(u"handover"_s, u"operations1"_s);
        const QString fresh = u"Pending, Request: Mark as not charged, – | Unknown, Payment of invoice 2, –"_s;
        QTRY_COMPARE_WITH_TIMEOUT(rows(), fresh, kWait);
        shootScreens(*m_window, u"handover"_s);
        page()->showFiltered(u"closed"_s);
        QTRY_COMPARE_WITH_TIMEOUT(rows(), u"Failed, Payment of invoice 3, –"_s, kWait);
        QTRY_VERIFY_WITH_TIMEOUT(
            page()->summary()->plainText().contains(u"Payment: 1 opened, 1 closed, 2 still waiting"_s), kWait);

        DayField* since = page()->summary()->dayField();
        const QDate day = since->day();
        since->setDay(day.addDays(-40));
        QTest::keyClick(since, Qt::Key_Return);
        QCOMPARE(page()->findChild<FieldNote*>()->text(), u"Choose a time in the last 31 days."_s);
        since->setDay(day.addDays(-1));
        QTest::keyClick(since, Qt::Key_Return);
        QTRY_COMPARE_WITH_TIMEOUT(rows(), u"Completed, Payment of invoice 4, – | Failed, Payment of invoice 3, –"_s,
                                  kWait);
        QCOMPARE(page()->summary()->presets()->currentText(), u"Chosen time"_s);
        page()->table()->select(page()->model()->recordId(0));
        QTest::keyClick(page()->table()->mainView(), Qt::Key_Return);
        QTRY_COMPARE_WITH_TIMEOUT(m_window->page()->id(), u"record"_s, kWait);
    }

    void theLastHoursEndNowUntilATimeIsChosen()
    {
        m_window = m_console->signInAt(u"handover"_s, u"operations1"_s);
        handover::HandoverSummary* summary = page()->summary();
        constexpr std::int64_t kHourUs = 3'600'000'000;
        const std::int64_t before = summary->sinceUs();
        QVERIFY(summary->advanceTo(before + 11 * kHourUs));
        QCOMPARE(summary->sinceUs(), before + 3 * kHourUs);
        summary->presets()->setCurrentIndex(summary->presets()->count() - 1);
        QVERIFY(!summary->advanceTo(before + 20 * kHourUs));
    }

    void aNoteReachesTheNextShiftButNotSupport()
    {
        seedTwoShifts();
        m_window = m_console->signInAt(u"handover"_s, u"operations1"_s);
        QTRY_VERIFY_WITH_TIMEOUT(page()->acts()->button(u"copy"_s)->isEnabled(), kWait);
        QTest::mouseClick(page()->acts()->button(u"note"_s), Qt::LeftButton);
        const auto dialog = openDialog<recovery::NoteDialog>();
        QTest::keyClicks(dialog->noteField(), u"<b>watch</b> the bank"_s);
        QTest::mouseClick(dialog->actButton(), Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(page()->summary()->plainText().endsWith(u": <b>watch</b> the bank"_s), kWait);
        QTest::mouseClick(page()->acts()->button(u"copy"_s), Qt::LeftButton);
        QVERIFY(QGuiApplication::clipboard()->text().contains(u"Handover note by operations1"_s));
        page()->showFiltered(u"notes"_s);
        QTRY_COMPARE_WITH_TIMEOUT(
            rows(), u"Note, Handover, <b>watch</b> the bank | Note, Payment of invoice 1, bank calls back"_s, kWait);

        m_window = m_console->signInAt(u"handover"_s, u"support1"_s);
        QTRY_VERIFY_WITH_TIMEOUT(page()->summary()->plainText().endsWith(u": Hidden for your role."_s), kWait);
        page()->showFiltered(u"notes"_s);
        QTRY_VERIFY_WITH_TIMEOUT(rows().contains(u"invoice 1, Hidden for your role."_s), kWait);
        QVERIFY(!page()->acts()->button(u"note"_s)->isEnabled());
    }
};

TEKIL_TEST(HandoverTest)
#include "handover_test.moc"
