// Live lists do not move under the pointer or the selection.
#include "tests/support/test_main.h"
#include "tests/support/ui_console.h"
#include "tests/support/ui_screens.h"
#include "ui/pages/transactions/payments/payments_page.h"
#include "ui/toolkit/widgets/tables/record_view.h"

using namespace tekil::test;
using namespace tekil::ui;
using namespace Qt::Literals::StringLiterals;

class SteadyListTest : public ConsoleTest {
    Q_OBJECT

    ListPage* m_page = nullptr;

    QString arrive(const std::string& state, const std::string& invoice)
    {
        const QString id = QString::fromStdString(m_console->seed().payment(state, invoice));
        m_console->seed().ringDoorbell();
        return id;
    }
    void open(const QString& filter = {})
    {
        m_window = m_console->signInAt(u"payments"_s, u"support1"_s);
        m_page = static_cast<ListPage*>(m_window->page());
        m_page->showFiltered(filter);
        settle();
    }
    void pointAtFirstRow()
    {
        QWidget* rows = m_page->table()->mainView()->viewport();
        const QPointF at(rows->width() - 20, 10);
        QMouseEvent move(QEvent::MouseMove, at, rows->mapToGlobal(at), Qt::NoButton, {}, {});
        QApplication::sendEvent(rows, &move);
    }
    void leaveTable()
    {
        QEvent leave(QEvent::Leave);
        QApplication::sendEvent(m_page->table(), &leave);
    }

private Q_SLOTS:
    void newPaymentsWaitWhileARowIsHoveredOrSelected()
    {
        const QString first = arrive("Completed", "1");
        open();
        const KeysetModel* model = m_page->model();
        pointAtFirstRow();
        const QString second = arrive("Completed", "2");
        QTRY_COMPARE_WITH_TIMEOUT(model->heldBack(), 1, kWait);
        QCOMPARE(model->recordId(0), first);
        leaveTable();
        QCOMPARE(model->recordId(0), second);

        m_page->table()->select(second);
        const QString third = arrive("Completed", "3");
        QTRY_COMPARE_WITH_TIMEOUT(model->heldBack(), 1, kWait);
        QCOMPARE(model->recordId(0), second);
        shootScreens(*m_window, u"payments-show-new"_s);
        settle();
        Button* showNew = m_page->table()->newRowsButton();
        QCOMPARE(showNew->text(), u"Show 1 new"_s);
        const QWidget* view = m_page->table()->mainView(); // it covers neither a column's title nor a row
        QVERIFY(showNew->isVisible()
                && showNew->mapTo(m_page, showNew->rect().bottomLeft()).y() < view->mapTo(m_page, QPoint()).y());
        showNew->click();
        QCOMPARE(model->recordId(0), third);
        const QString fourth = arrive("Completed", "4");
        QTRY_COMPARE_WITH_TIMEOUT(model->heldBack(), 1, kWait); // the row is still selected
        QVERIFY(m_page->table()->select(fourth)); // as a link to it does
    }

    void aRowDoesNotLeaveWhileThePointerIsMoving()
    {
        const QString id = arrive("Processing", "1");
        open(u"state:processing"_s);
        m_console->seed().finish(id.toStdString(), "captured");
        pointAtFirstRow();
        Q_EMIT m_window->session()->changed();
        QTimer moving;
        connect(&moving, &QTimer::timeout, this, [this] { pointAtFirstRow(); });
        moving.start(10);
        settle();
        QCOMPARE(m_page->model()->rowCount(), 1);
        moving.stop();
        QTRY_COMPARE_WITH_TIMEOUT(m_page->model()->rowCount(), 0, kWait);
    }
};

TEKIL_TEST(SteadyListTest)

#include "steady_list_test.moc"
