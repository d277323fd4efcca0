// The Metrics page and the Overview's charts, against known samples.
#include "tests/support/settlement_seed.h"
#include "tests/support/test_main.h"
#include "tests/support/ui_console.h"
#include "tests/support/ui_contrast.h"
#include "tests/support/ui_misread.h"
#include "ui/pages/metrics/alarms_page.h"
#include "ui/pages/metrics/metrics_page.h"
#include "ui/pages/metrics/threshold_dialog.h"
#include "ui/pages/overview/overview_page.h"
#include "ui/pages/transactions/payments/payments_page.h"
#include "ui/records/actions/request_dialog.h"
#include "ui/shell/alarm_notifier.h"
#include "ui/shell/appearance.h"
#include "ui/toolkit/charts/payments_filter.h"
#include "ui/toolkit/charts/range_dialog.h"
#include "ui/toolkit/widgets/text/format.h"
#include "ui/toolkit/widgets/text/metric_text.h"

#include <QFileDialog>
#include <QLineEdit>
#include <QMenu>
#include <QPlainTextEdit>
#include <QSignalSpy>
#include <QTemporaryDir>

using namespace tekil::test;
using namespace tekil::ui;
using namespace Qt::Literals::StringLiterals;
using charts::MetricChart;
using metrics::MetricsPage;

class MetricsPageTest : public ConsoleTest {
    Q_OBJECT

    MetricsPage* m_page = nullptr;

    metrics::AlarmsPage* showAlarms() const
    {
        m_window->showPage(u"alarms"_s);
        return static_cast<metrics::AlarmsPage*>(m_window->page());
    }
    qint64 m_start = 0; // the first sampled second

    // One engine's traffic for one merchant, in each of the seconds `first` to `last` after m_start.
    void record(int first, int last, int merchant, int accepted, int duplicates)
    {
        m_console->sql(u"select tekil.record_traffic(array[s, s], '{all,merchant}', '{0,%3}', '{%4,%4}', '{%5,%5}', "
                       u"'{%6,%6}', '{%6,%6}', '{null,null}')"
                       " from generate_series(%1::bigint, %2) s"_s.arg(m_start + first)
                           .arg(m_start + last)
                           .arg(merchant)
                           .arg(accepted)
                           .arg(accepted + duplicates)
                           .arg(duplicates)
                           .toStdString());
    }
    std::string at(int second) const { return "to_timestamp(" + std::to_string(m_start + second) + ")"; }
    void open(const QString& login = u"operations1"_s)
    {
        m_window = m_console->signIn(login);
        m_page = static_cast<MetricsPage*>(m_window->page(u"metrics"_s));
        view(u"peak_tps all"_s);
    }
    void view(const QString& chart)
    {
        m_window->showPage(u"metrics"_s);
        m_page->showFiltered(u"%1 300 %2 %3"_s.arg(chart).arg(m_start).arg(m_start + 60));
        QTRY_VERIFY_WITH_TIMEOUT(
            m_page->history().range.from == m_start && chart.endsWith(codeOf(m_page->history().breakdown)), kWait);
    }
    MetricChart* chart(const QString& metric = u"peak_tps"_s) const { return m_page->chartsPanel()->chart(metric); }
    void mouse(QEvent::Type type, int second, Qt::MouseButtons held = {})
    {
        const QPointF where(chart()->labels().xOf(m_start + second), chart()->labels().plotArea().center().y());
        QMouseEvent event(type, where, chart()->mapToGlobal(where),
                          type == QEvent::MouseMove ? Qt::NoButton : Qt::LeftButton, held, {});
        QApplication::sendEvent(chart()->viewport(), &event);
    }
    QString paymentsFilter() const
    {
        return static_cast<payments::PaymentsPage*>(m_window->page(u"payments"_s))->filter();
    }
    static QStringList visibleLines(const MetricChart* chart)
    {
        QStringList keys;
        for (const charts::Line& line : chart->plot().lines)
            if (!line.isHidden)
                keys << line.key();
        return keys;
    }
    void save(const QString& format, const QString& path)
    {
        for (QAction* action : m_page->findChildren<QAction*>(Qt::FindDirectChildrenOnly))
            if (action->text().contains(format))
                action->trigger();
        auto* chooser = openDialog<QFileDialog>();
        QVERIFY(chooser);
        Q_EMIT chooser->fileSelected(path);
        chooser->close();
    }

private Q_SLOTS:
    void init()
    {
        ConsoleTest::init();
        // The charts choose their buckets by the traffic in them, so the samples fill whole 10 s buckets.
        m_start = (QDateTime::currentSecsSinceEpoch() - 90) / 10 * 10;
        record(0, 19, 1, 3, 1);
        record(40, 59, 1, 3, 1);
        record(10, 10, 2, 97, 0); // a second engine
        m_console->sql("select tekil.roll_up_metrics(now())");
    }
    void refusalsAreChartedByCauseAndByMerchant()
    {
        m_console->sql("insert into tekil.refusal_sample select 10, s.at, c.cause, c.merchant, 10 * c.n from "
                       "tekil.metric_sample s, "
                       "(values ('provider-unavailable', 1, 12), ('forbidden', 0, 2)) c (cause, merchant, n) "
                       "where s.step_seconds = 10 and s.scope = 'all'");
        m_window = m_console->signInAt(u"metrics"_s, u"operations1"_s);
        const auto peaks = [this](const QString& metric) {
            QStringList all;
            for (const charts::Line& line : m_window->findChild<metrics::ChartsPanel*>()->chart(metric)->plot().lines)
                all << line.label + u' ' + QString::number(line.peak() / 1'000);
            return all.join(u", "_s);
        };
        QTRY_COMPARE_WITH_TIMEOUT(peaks(u"refusals_by_cause"_s), u"Not permitted 2, Provider unavailable 12"_s, kWait);
        QCOMPARE(peaks(u"refusals_by_merchant"_s), u"not authenticated 2, shop 12"_s);
        m_window->resize(1024, 640);
        settle();
        MetricChart* causes = m_window->findChild<metrics::ChartsPanel*>()->chart(u"refusals_by_cause"_s);
        QCOMPARE(std::ranges::count(textsPaintedBy(*causes), u"Provider unavailable"_s, &PaintedText::text), 1);
    }
    void theConsoleKnowsEveryMetricAndUnit()
    {
        QStringList known;
        for (const QString& metric : charts::allMetrics().first(10)) // the charts of refusals have no alarm
            known << metric + u' ' + unitCode(unitOf(metric));
        QCOMPARE(known.join(u',').toStdString(),
                 m_console->sql("select string_agg(metric || ' ' || unit, ',' order by position) from tekil.metric"));
    }

    void plottedPointsAreTheTrafficWithItsGapAndPeak()
    {
        open();
        QVector<QVector<QPointF>> expected(2);
        for (int i = 0; i < 20; ++i) {
            expected[0] << QPointF(m_start + i, i == 10 ? 100 : 3);
            expected[1] << QPointF(m_start + 40 + i, 3);
        }
        QCOMPARE(chart()->drawnSegments(), expected);
        view(u"peak_tps merchant"_s);
        QCOMPARE(chart()->plot().lines.size(), 2);
        QCOMPARE(chart()->plot().lines.last().subject, u"market"_s);
        QCOMPARE(chart()->plot().lines.last().peak(), 97'000);
        QCOMPARE(chart(u"duplicate_ratio"_s)->plot().lines.front().subject, u"shop"_s);
        m_page->showFiltered(u"peak_tps all 31536000"_s);
        QTRY_COMPARE_WITH_TIMEOUT(chart()->plot().step, 86'400, kWait);
        QCOMPARE(chart()->plot().lines.front().peak(), 100'000);
    }

    void bucketsWidenUntilTheyHoldEnoughPayments_data()
    {
        QTest::addColumn<int>("everySeconds");
        QTest::addColumn<int>("payments");
        QTest::addColumn<int>("step");
        QTest::newRow("15 a minute") << 4 << 1 << 60;
        QTest::newRow("5 a second") << 1 << 5 << 10;
    }
    void bucketsWidenUntilTheyHoldEnoughPayments()
    {
        QFETCH(int, everySeconds);
        QFETCH(int, payments);
        QFETCH(int, step);
        m_console->sql(
            u"insert into tekil.metric_sample (step_seconds, scope, at, subject_id, accepted, peak_accepted)"
            " select 1, 'all', to_timestamp(s), 0, n, n from generate_series(%1 - 3600, %1 + 300) s,"
            " lateral (select (s % %2 = 0)::int * %3) p (n) on conflict do nothing;"
            "select tekil.roll_up_resolution(10, 1, 'epoch'), tekil.roll_up_resolution(60, 10, 'epoch')"_s.arg(m_start)
                .arg(everySeconds)
                .arg(payments)
                .toStdString());
        m_window = m_console->signInAt(u"metrics"_s, u"operations1"_s);
        m_page = static_cast<MetricsPage*>(m_window->page());
        QTRY_COMPARE_WITH_TIMEOUT(chart()->plot().range.seconds(), 3'600, kWait);
        QCOMPARE(chart()->plot().step, step);
        QCOMPARE(std::ranges::count(chart()->plot().total.points, 0, &charts::Point::value), 0);
    }

    void everyChartMarksOutagesAlarmsImportsAndRestarts()
    {
        SettlementSeed(m_console->database()).file("day.csv", {{"sale", "", "BNK-4", 57'600}}, true);
        m_console->sql("update tekil.settlement_file set imported_at = " + at(45)
                       + "; update tekil.engine_instance set started_at = " + at(55)
                       + "; insert into tekil.alarm (kind, subject, priority, began_at, raised_at, cleared_at, value, "
                         "peak, threshold) values ('provider', 'bank', 2, "
                       + at(-500) + ", " + at(-499) + ", " + at(8) + ", 1, 1, null), ('metric', 'peak_tps', 3, "
                       + at(10) + ", " + at(15) + ", " + at(30) + ", 3, 100, 50), ('provider', 'bank', 2, " + at(-900)
                       + ", " + at(-900) + ", " + at(-800) + ", 1, 1, null)");
        open(u"support1"_s);
        const QVector<std::pair<int, QString>> expected{{3, u"bank outage"_s},
                                                        {15, u"Peak TPS above 50/s"_s},
                                                        {45, u"bank file imported"_s},
                                                        {55, u"Engine started on host"_s}};
        for (const MetricChart* one : m_page->findChildren<MetricChart*>()) {
            QCOMPARE(one->plot().marks.size(), expected.size());
            for (const auto& [second, text] : expected) {
                Q_EMIT chart()->crosshairMoved(m_start + second);
                QCOMPARE(one->labels().marksAtCrosshair(), QStringList{text});
                QVERIFY(one->accessibleDescription().contains(text));
            }
        }
        Q_EMIT chart()->crosshairMoved(std::nullopt);
        const QImage image = chart()->grab().toImage();
        const auto colorAt = [&](int second) {
            return image.pixelColor(qRound(chart()->labels().xOf(m_start + second)),
                                    chart()->labels().plotArea().top() + 25);
        };
        QVERIFY(colorAt(2) != colorAt(33));
    }

    void anyRangeCanBeEntered()
    {
        open();
        auto* box = m_page->findChild<charts::RangeBox*>();
        Q_EMIT box->activated(box->count() - 1);
        auto* dialog = openDialog<charts::RangeDialog>();
        QVERIFY(dialog);
        for (DayField* day : dialog->findChildren<DayField*>())
            day->setDay(QDate(2026, 3, 5));
        const auto enter = [dialog](const QString& name, const QString& text) {
            for (QLineEdit* field : dialog->findChildren<QLineEdit*>())
                if (field->accessibleName() == name)
                    field->setText(text);
        };
        enter(u"Start time"_s, u"9:15"_s);
        for (const QString& end : {u"09:15"_s, u"25:00"_s, u""_s, u"11:45"_s}) {
            enter(u"End time"_s, end);
            QCOMPARE(dialog->actButton()->isEnabled(), end == u"11:45");
        }
        dialog->actButton()->click();
        const qint64 from = QDateTime(QDate(2026, 3, 5), QTime(9, 15), formatter().zone()).toSecsSinceEpoch();
        QTRY_COMPARE_WITH_TIMEOUT(chart()->plot().range, (charts::TimeRange{from, from + 9'000}), kWait);
        QCOMPARE(box->currentText(), u"2026-03-05 09:15 – 11:45"_s);
    }

    void oneCrosshairReadsEveryChartAndDraggingZooms()
    {
        open();
        mouse(QEvent::MouseMove, 10);
        QCOMPARE(chart()->labels().values(), QStringList{u"100/s"_s});
        QCOMPARE(chart(u"duplicate_ratio"_s)->labels().values(), QStringList{u"7.8%"_s}); // 11 of 141
        mouse(QEvent::MouseMove, 30);
        QCOMPARE(chart()->labels().values(), QStringList{u"–"_s});
        mouse(QEvent::MouseButtonPress, 15, Qt::LeftButton);
        mouse(QEvent::MouseMove, 5, Qt::LeftButton);
        mouse(QEvent::MouseButtonRelease, 5);
        QTRY_COMPARE_WITH_TIMEOUT(chart(u"index_size"_s)->plot().range, (charts::TimeRange{m_start + 5, m_start + 16}),
                                  kWait);
        QTest::keyClick(chart(), Qt::Key_Escape);
        QTRY_COMPARE_WITH_TIMEOUT(chart()->plot().range.seconds(), 60, kWait);
    }

    void aMerchantKeepsItsColourInEveryChartAndRange()
    {
        open();
        view(u"peak_tps merchant"_s);
        const auto styles = [this](const QString& metric) {
            QMap<QString, charts::SeriesStyle> bySubject;
            for (const charts::Line& line : chart(metric)->plot().lines)
                bySubject.insert(line.subject, line.style);
            return bySubject;
        };
        const auto first = styles(u"peak_tps"_s); // where market is highest; shop has all the duplicates
        QVERIFY(first.value(u"shop"_s).color != first.value(u"market"_s).color);
        QCOMPARE(styles(u"duplicate_ratio"_s), first);
        m_page->showFiltered(u"peak_tps merchant 300 %1 %2"_s.arg(m_start + 40).arg(m_start + 60));
        QTRY_COMPARE_WITH_TIMEOUT(chart()->plot().lines.size(), 1, kWait);
        QCOMPARE(styles(u"peak_tps"_s).value(u"shop"_s), first.value(u"shop"_s));
        m_page->showFiltered(u"peak_tps merchant 300"_s);
        QTRY_COMPARE_WITH_TIMEOUT(chart()->plot().step, 10, kWait);
        QCOMPARE(chart()->plot().highest(), 97'000); // merged buckets keep the peak
    }

    void theLegendIsolatesAMerchantInAllChartsByMouseAndKeyboard()
    {
        open();
        view(u"peak_tps merchant"_s);
        const auto clickShop = [this] {
            QTest::mouseClick(chart()->viewport(), Qt::LeftButton, {}, chart()->labels().legendEntry(0).center());
        };
        clickShop();
        QCOMPARE(visibleLines(chart(u"duplicate_ratio"_s)), QStringList{u"shop"_s});
        QCOMPARE(chart()->labels().axisTop(), 3'000); // no longer market's 97
        QCOMPARE(chart()->drawnSegments().size(), 2);
        clickShop();
        QCOMPARE(visibleLines(chart()).size(), 2);
        QTest::keyClick(chart(), Qt::Key_Up);
        QCOMPARE(visibleLines(chart()), QStringList{u"market"_s});
        m_page->chartsPanel()->paymentsButton()->click();
        QCOMPARE(paymentsFilter(), charts::paymentsFilter({m_start, m_start + 60}) + u" merchant:market"_s);
        view(u"latency all"_s);
        QTest::keyClick(chart(u"latency"_s), Qt::Key_Down);
        QCOMPARE(visibleLines(chart(u"latency"_s)), QStringList{u"p99"_s});
    }

    void headlinesNameTheirPeriodAndAgreeOnBothPages()
    {
        using Headline = charts::ChartLabels::Headline;
        const auto now = static_cast<int>(QDateTime::currentSecsSinceEpoch() - m_start);
        record(now - 5, now - 5, 1, 16, 0);
        record(now - 4, now + 120, 1, 5, 0);
        open();
        QCOMPARE(chart()->labels().headline(), (Headline{u"100/s"_s, u"highest in this range"_s}));
        mouse(QEvent::MouseMove, 3);
        QCOMPARE(chart()->labels().headline(), (Headline{u"3/s"_s, formatter().shortTime((m_start + 3) * 1'000'000)}));
        Q_EMIT chart()->crosshairMoved(std::nullopt);
        const Headline current{u"16/s"_s, u"last minute"_s};
        QVERIFY(m_page->clearFilter());
        QTRY_COMPARE_WITH_TIMEOUT(chart()->labels().headline(), current, kWait);
        m_window->showPage(u"overview"_s);
        const auto* overview = static_cast<overview::OverviewPage*>(m_window->page());
        QTRY_COMPARE_WITH_TIMEOUT(overview->headlineCharts().front()->labels().headline(), current, kWait);
    }

    void aChartOpensThePaymentsAtItsCrosshair()
    {
        open();
        mouse(QEvent::MouseMove, 10);
        QContextMenuEvent menuKey(QContextMenuEvent::Keyboard, {}, {});
        QApplication::sendEvent(chart(), &menuKey);
        auto* menu = chart()->findChild<QMenu*>();
        QVERIFY(menu);
        menu->actions().front()->trigger();
        menu->close();
        QCOMPARE(paymentsFilter(), charts::paymentsFilter({m_start + 10, m_start + 11}));
        view(u"index_size all"_s);
        mouse(QEvent::MouseMove, 20);
        QTest::keyClick(chart(), Qt::Key_Right, Qt::ShiftModifier);
        QTest::keyClick(chart(), Qt::Key_P);
        QCOMPARE(paymentsFilter(), charts::paymentsFilter({m_start + 20, m_start + 22}));
        m_window->showPage(u"overview"_s);
        MetricChart* tile = static_cast<overview::OverviewPage*>(m_window->page())->headlineCharts().front();
        QTRY_COMPARE_WITH_TIMEOUT(tile->plot().range.seconds(), 3'600, kWait);
        QTest::keyClick(tile, Qt::Key_P);
        QCOMPARE(m_window->page()->id(), u"payments"_s);
        QVERIFY(paymentsFilter().startsWith(u"created:"_s));
    }

    void aRangeOpensTheRowsBehindIt()
    {
        const auto payment = [this](const std::string& state, const std::string& invoice, int second) {
            const std::string id = m_console->seed().payment(state, invoice),
                              where = " where operation_id = '" + id + "';";
            m_console->sql("set session_replication_role = replica; update tekil.payment set created_at = " + at(second)
                           + where + "update tekil.idempotency_record set created_at = " + at(second) + where
                           + "update tekil.payment_state_change set at = " + at(second) + where);
            return QString::fromStdString(id);
        };
        const QString retried = payment("Completed", "1", -1), inside = payment("Completed", "2", 59),
                      unknown = payment("Unknown", "3", -7'200);
        payment("Unknown", "4", 60);
        m_console->sql(
            "insert into tekil.key_event (merchant_id, idempotency_key, kind, at) values (1, 'shop-1', 'replay', "
            + at(5) + "); select tekil.sample_gauges(" + at(5) + ")");
        open();
        const auto* list = static_cast<payments::PaymentsPage*>(m_window->page(u"payments"_s));
        for (const auto& row :
             {std::pair(u"peak_tps"_s, inside), {u"duplicate_ratio"_s, retried}, {u"unknown_count"_s, unknown}}) {
            view(row.first + u" all"_s);
            QTest::keyClick(chart(row.first), Qt::Key_Return);
            QCOMPARE(m_window->page()->id(), u"payments"_s);
            QTRY_VERIFY2_WITH_TIMEOUT(list->model()->rowCount() == 1 && list->model()->recordId(0) == row.second,
                                      qPrintable(row.first), kWait);
        }
    }

    void aSettlementFileThatAwaitsApprovalCountsAsUnreconciled()
    {
        SettlementSeed(m_console->database()).file("day.csv", {{"sale", "", "BNK-4", 57'600}}, true);
        m_console->sql("update tekil.settlement_file set imported_at = " + at(-100) + "; select tekil.sample_gauges("
                       + at(5) + ")");
        open();
        QCOMPARE(chart(u"reconcile_age"_s)->plot().lines.front().peak(), 105'000);
        view(u"reconcile_age all"_s);
        m_page->chartsPanel()->rowsButton()->click();
        QCOMPARE(m_window->page()->id(), u"reconciliation"_s);
    }

    void chartsAreSavedAsCsvAndPng()
    {
        open();
        const QTemporaryDir folder;
        save(u"CSV"_s, folder.filePath(u"m.csv"_s));
        QFile csv(folder.filePath(u"m.csv"_s));
        QVERIFY(csv.open(QIODevice::ReadOnly));
        const QStringList rows = QString::fromUtf8(csv.readAll()).split(u"\r\n"_s).filter(u",peak_tps,"_s);
        QCOMPARE(rows.size(), 40);
        QCOMPARE(rows.at(10),
                 QDateTime::fromSecsSinceEpoch(m_start + 10, QTimeZone::utc()).toUTC().toString(Qt::ISODate)
                     + u",1,peak_tps,peak,,100.000,per_second"_s);
        save(u"PNG"_s, folder.filePath(u"m.png"_s));
        QCOMPARE(QImage(folder.filePath(u"m.png"_s)).width(), m_page->chartsPanel()->grid()->width());
        save(u"CSV"_s, folder.filePath(u"missing/m.csv"_s));
        QVERIFY(textsUnder(m_page).contains(u"Cannot save "_s + folder.filePath(u"missing/m.csv"_s)));
    }

    void chartsAreLegibleAt1280x720InBothLanguages()
    {
        m_console->seed().runEngine(true);
        m_console->sql("update tekil.merchant set name = 'anadolu-elektronik-haberlesme-ve-perakende-' || merchant_id");
        open();
        m_window->resize(1280, 720);
        for (const Language language : {Language::Turkish, Language::English}) {
            setLanguage(language);
            m_page = static_cast<MetricsPage*>(m_window->page(u"metrics"_s));
            auto* overview = static_cast<overview::OverviewPage*>(m_window->page(u"overview"_s));
            QCOMPARE(overview->headlineCharts().size(), 5);
            view(u"peak_tps merchant"_s);
            QCOMPARE(misreadTexts(*m_page), QStringList());
            m_window->showPage(u"overview"_s);
            QTRY_COMPARE_WITH_TIMEOUT(overview->headlineCharts().front()->plot().lines.value(0).peak(), 100'000, kWait);
            QCOMPARE(misreadTexts(*overview), QStringList());
            for (const MetricChart* headline : overview->headlineCharts())
                QVERIFY(headline->labels().plotArea().height() >= 48 && headline->labels().plotArea().width() >= 180);
        }
    }

    void theMainMetricsComeFirstAndAnyChartExpands()
    {
        open();
        m_window->resize(1366, 768);
        view(u"peak_tps merchant"_s);
        settle();
        QStringList first;
        for (const MetricChart* one : m_page->findChildren<MetricChart*>()) {
            QVERIFY2(one->labels().plotArea().height() >= 100, qPrintable(one->plot().metric));
            if (m_page->chartsPanel()->grid()->y() == 0
                && one->geometry().bottom() < m_page->chartsPanel()->grid()->parentWidget()->height())
                first << one->plot().metric;
        }
        QCOMPARE(first.mid(0, 5).join(u' '), u"peak_tps duplicate_ratio unknown_count reconcile_age outbox_backlog"_s);
        chart(u"index_size"_s)->findChild<IconButton*>()->click();
        QTRY_VERIFY(chart(u"index_size"_s)->width() > 1'100 && chart(u"index_size"_s)->height() > 450);
        QVERIFY(!chart()->isVisible());
        m_window->showPage(u"overview"_s);
        QTest::keyClick(static_cast<overview::OverviewPage*>(m_window->page())->headlineCharts().at(1), Qt::Key_Return);
        QCOMPARE(m_page->chartsPanel()->expanded(), u"duplicate_ratio"_s);
        QTest::keyClick(m_window, Qt::Key_Escape);
        QVERIFY(chart()->isVisible());
    }

    void aFailedReadKeepsTheChartsAndMarksThemStale()
    {
        open();
        m_console->sql("drop function console.metrics()");
        QTRY_VERIFY_WITH_TIMEOUT(m_page->failure()->isVisible(), kWait);
        QVERIFY(!isCurrent(m_page));
        QCOMPARE(chart()->drawnSegments().size(), 2);
    }

    void aThresholdChangesOnlyAfterASecondPersonApproves()
    {
        open(u"finance1"_s);
        const metrics::AlarmsPage* alarms = showAlarms();
        QTRY_VERIFY_WITH_TIMEOUT(alarms->thresholdsPanel()->table()->select(u"duplicate_ratio"_s), kWait);
        alarms->thresholdsPanel()->changeButton()->click();
        auto* value = openDialog<metrics::ThresholdDialog>();
        QVERIFY(value);
        for (const QString& text : {u"100"_s, u"2.5"_s, u"-1"_s, u"20"_s, u"35"_s}) {
            value->valueField()->setText(text);
            QCOMPARE(value->actButton()->isEnabled(), text == u"35"_s);
        }
        value->actButton()->click();
        auto* request = openDialog<actions::RequestDialog>();
        QTRY_VERIFY_WITH_TIMEOUT(request->hasPreview() && request->reasonCodeField()->count() > 1, kWait);
        request->reasonCodeField()->setCurrentIndex(1);
        request->reasonField()->setPlainText(u"The new app retries more often"_s);
        request->actButton()->click();
        QTRY_COMPARE_WITH_TIMEOUT(alarms->thresholdsPanel()->changeButton()->text(), u"Show request"_s, kWait);
        const std::string id = m_console->sql("select request_id from tekil.action_request");
        m_console->seed().approve("finance1", id);
        QCOMPARE(m_console->seed().executeActions(), "");
        m_console->seed().approve("finance2", id);
        QCOMPARE(m_console->seed().executeActions(), "executed");
        m_window->showPage(u"metrics"_s);
        QTRY_COMPARE_WITH_TIMEOUT(chart(u"duplicate_ratio"_s)->plot().state.threshold.value_or(0), 35'000, kWait);
    }

    void anUrgentAlarmNotifiesOnceAndItsAcknowledgementIsInTheHistory()
    {
        const QSignalSpy notifications(&AlarmNotifier::instance(), &AlarmNotifier::raised);
        m_console->seed().payment("Unknown", "1");
        m_console->sql("update tekil.action_limit set value = 0 where limit_id = 'alarm_unknown_count';"
                       "update tekil.alarm_rule set raise_after = '0'; select tekil.sample_gauges(now());"
                       "select tekil.evaluate_thresholds(now())");
        for (const QString& login : {u"support1"_s, u"operations1"_s}) {
            open(login);
            QTRY_COMPARE_WITH_TIMEOUT(m_window->alarmStrip()->line(0)->text(), u"Unknown payments above 0 · bank"_s,
                                      kWait);
        }
        QCOMPARE(notifications.size(), 1);
        QVERIFY(notifications.front().at(1).toString().contains(u"Contact the provider"_s));
        m_window->alarmStrip()->acknowledgeFirst();
        QTRY_VERIFY_WITH_TIMEOUT(m_window->alarmStrip()->shown().isEmpty(), kWait);
        const metrics::AlarmsPage* alarms = showAlarms();
        const RecordModel* history = alarms->alarmsPanel()->table()->model();
        QTRY_COMPARE_WITH_TIMEOUT(history->rowCount(), 1, kWait);
        QVERIFY(history->sheetText(0, history->columnOf(u"response"_s)).startsWith(u"acknowledged by operations1"_s));
    }
};

TEKIL_TEST(MetricsPageTest)

#include "metrics_test.moc"
