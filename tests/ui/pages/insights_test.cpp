// The Insights page: its periods, its figures, the payments behind them and its export.
#include "tests/support/staged_seed.h"
#include "tests/ui/pages/reports/export_fixture.h"
#include "ui/pages/books/insights/insights_page.h"
#include "ui/pages/transactions/payments/payments_page.h"
#include "ui/records/days/period_picker.h"
#include "ui/shell/appearance.h"
#include "ui/toolkit/widgets/diagrams/metric_tile.h"
#include "ui/toolkit/widgets/inputs/count_tabs.h"
#include "ui/toolkit/widgets/inputs/day_field.h"
#include "ui/toolkit/widgets/tables/record_view.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QScopeGuard>

using namespace tekil::test;
using namespace tekil::ui;
using namespace Qt::Literals::StringLiterals;
using insights::Figure;

class InsightsPageTest : public QObject {
    Q_OBJECT

    // This week: three Completed, one of them disputed and one a checkout, one Failed and one Unknown. The week before:
    // one Completed and one Failed.
    static void seedWeeks(WholeConsole& console)
    {
        PaymentSeed& seed = console.seed();
        for (const auto& [state, invoice] : {std::pair("Completed", "disputed"),
                                             {"Completed", "slow"},
                                             {"Failed", "1"},
                                             {"Unknown", "2"},
                                             {"Completed", "old 1"},
                                             {"Failed", "old 2"}})
            seed.payment(state, invoice, 100'000, std::string("key-") + invoice[0] + std::string(invoice).back());
        const StagedSeed staged(console.database());
        console.sql("update tekil.provider set features = '{checkout}'");
        staged.pay(staged.checkout("page", 50'000));
        console.sql("update tekil.provider_attempt a set started_at = ended_at - interval '2 s' from tekil.payment p "
                    "where p.operation_id = a.operation_id and invoice_id = 'slow';"
                    "update tekil.payment set refunded_minor = 100 where invoice_id = 'slow';"
                    "update tekil.payment set created_at = now() - case when invoice_id like 'old%' then interval '9 "
                    "days' else interval '2 days' end;"
                    "insert into tekil.dispute (dispute_id, operation_id, provider_id, merchant_id, source, line_ids, "
                    "status, is_inquiry, is_answered, amount_minor, taken_minor, currency, fee_minor, fee_currency, "
                    "is_waiting, opened_at) select gen_random_uuid(), operation_id, provider_id, merchant_id, 'event', "
                    "'{}', 'open', false, false, 1, 0, currency, 0, currency, false, now() from tekil.payment where "
                    "invoice_id = 'disputed'");
    }
    static bool count(const WholeConsole& console, int batch)
    {
        if (console.sql("select payments > 0 from tekil.insight_progress") == "t" && batch < 10)
            return true;
        console.sql("select tekil.roll_up_insights(" + std::to_string(batch) + ")");
        return console.sql("select counted_from = '-infinity' from tekil.insight_progress") == "t";
    }
    static insights::InsightsPage* pageOf(MainWindow* window)
    {
        window->showPage(u"insights"_s);
        settle();
        return qobject_cast<insights::InsightsPage*>(window->page());
    }
    static int listedPayments(MainWindow* window)
    {
        settle();
        const auto* list = qobject_cast<payments::PaymentsPage*>(window->page());
        return list && list->filterField()->error().isEmpty() ? list->model()->rowCount() : -1;
    }

private Q_SLOTS:
    void aPeriodIsComparedWithTheSamePartOfTheOneBefore()
    {
        applyAppearance(Language::English);
        const QTimeZone berlin("Europe/Berlin");
        const qint64 now = QDateTime({2026, 3, 30}, {14, 7}, berlin).toMSecsSinceEpoch() * 1'000;
        const auto before = [&](QDate first, QDate last) {
            return insights::rangeText(insights::periodOf(first, last, now, berlin).previous, berlin);
        };
        QCOMPARE(before({2026, 3, 24}, {2026, 3, 30}), u"2026-03-17 – 2026-03-23 14:15"_s);
        QCOMPARE(before({2026, 2, 1}, {2026, 2, 28}), u"2026-01-01 – 2026-01-31"_s);
        QCOMPARE(before({2026, 3, 1}, {2026, 3, 31}), u"2026-02-01 – 2026-02-28"_s);
        QCOMPARE(insights::periodOf({2026, 3, 29}, {2026, 3, 29}, now, berlin).slices.size(),
                 23); // the clocks went forward
        QCOMPARE(insights::periodOf({2025, 4, 1}, {2026, 3, 31}, now, berlin).slices.size(), 12);
    }

    void currenciesAreNeverAdded()
    {
        insights::Totals sum;
        sum.add({.completed = 1, .volumeMinor = 100, .currency = u"TRY"_s});
        sum.add({.completed = 1, .volumeMinor = 100, .currency = u"EUR"_s});
        QVERIFY(!measureOf(Figure::Volume, sum).value);
        QCOMPARE(sum.completed, 2);
    }

    void everyFigureOpensItsPaymentsAndIsExported()
    {
        WholeConsole console;
        seedWeeks(console);
        MainWindow* window = console.signIn(u"support1"_s);
        insights::InsightsPage* page = pageOf(window);
        QCOMPARE(page->progressBand()->sentence(), u"Payments have not been counted yet."_s);
        QTRY_VERIFY(count(console, 2));
        page->refreshNow();
        QTRY_COMPARE(page->progressBand()->sentence(), u"Earlier payments are being counted: 71% done."_s);
        QCOMPARE(page->tile(Figure::Success)->face().words, u"No comparison"_s);
        QTRY_VERIFY(count(console, 100));
        page->refreshNow();
        QTRY_VERIFY(page->progressBand()->isHidden());
        QCOMPARE(page->tile(Figure::Volume)->face().sums, QStringList{u"2,500.00 TRY · +150.0%"_s});
        QCOMPARE(page->tile(Figure::Success)->accessibleName(),
                 u"Success rate, 75.00%, 1 Unknown, +25.00 pp from 50.00%, 3 of 4"_s);

        for (const auto& [figure, payments] : {std::pair(Figure::Volume, 3),
                                               {Figure::Success, 3},
                                               {Figure::Latency, 4},
                                               {Figure::Checkout, 1},
                                               {Figure::Refunds, 1},
                                               {Figure::Disputes, 1},
                                               {Figure::Failed, 1},
                                               {Figure::Unknown, 1},
                                               {Figure::Slow, 1}}) {
            const insights::Reading reading = pageOf(window)->reading().value_or(insights::Reading());
            const insights::Comparison row = tabRows(reading, figure).front();
            QCOMPARE(row.now.payments, payments);
            Q_EMIT page->listWanted(u"payments"_s, reading.paymentsFilter(row.range, row.terms));
            QCOMPARE(listedPayments(window), payments);
        }
        pageOf(window)->tile(Figure::Disputes)->click();
        QCOMPARE(listedPayments(window), 1);

        pageOf(window);
        const QTemporaryDir folder;
        for (Button* button : page->findChildren<Button*>())
            if (button->text() == u"Export"_s)
                button->click();
        resultOf(saveAs(folder.filePath(u"insights.csv"_s)));
        const QStringList lines = linesOf(folder.filePath(u"insights.csv"_s));
        QVERIFY2(lines.value(1).contains(u",TRY,2500.00,75.00,"_s), qPrintable(lines.join(u'\n')));
        QVERIFY(lines.value(2).startsWith(u"Period before,"_s) && lines.value(2).contains(u",TRY,1000.00,50.00,"_s));

        page->breakdownChoice()->setCurrentIndex(static_cast<int>(insights::Tab::Declines));
        settle();
        QTest::keyClick(page->table()->mainView(), Qt::Key_Return);
        QCOMPARE(listedPayments(window), 1);

        typeInto(pageOf(window)->findChild<DayField*>(), u"31.02.2026"_s);
        QVERIFY(textsUnder(page).contains(u"“31.02.2026” is not a date"_s));
        typeInto(page->findChild<DayField*>(), u"-20d"_s);
        QTRY_COMPARE(page->tile(Figure::Success)->face().moreWords, u"4 of 6"_s);
    }
};

TEKIL_TEST(InsightsPageTest)
#include "insights_test.moc"
