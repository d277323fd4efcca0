// The Overview page: the five main metrics, the state machine, today's money, providers, engines and the ledger check.
// Everything but today's money is read each second, in one snapshot.
#pragma once

#include "ui/charts/history_reader.h"
#include "ui/charts/metric_chart.h"
#include "ui/charts/range_box.h"
#include "ui/overview/demo_jobs.h"
#include "ui/overview/status_list.h"
#include "ui/records/overview/books_line.h"
#include "ui/shell/polled_page.h"

namespace tekil::ui::overview {

class OverviewPage : public PolledPage {
    Q_OBJECT
public:
    explicit OverviewPage(Session* session, QWidget* parent = nullptr);

    QString id() const override { return QStringLiteral("overview"); }
    QString word() const override { return tr("Overview"); }
    Icon icon() const override { return Icon::Overview; }
    QStringList statusParts() const override;
    void focusContent() override { m_charts.front()->setFocus(Qt::ShortcutFocusReason); }
    void refreshNow() override;

    const std::optional<Reading>& reading() const { return m_reading; }
    const QVector<charts::MetricChart*>& headlineCharts() const { return m_charts; }
    Button* paymentsButton() const { return m_payments; }
    BooksLine* books() const { return m_books; }
    StatusList* today() const { return m_today; }
    StatusList* providers() const { return m_providers; }
    StatusList* engines() const { return m_engines; }
    FlowDiagram* flow() const { return m_flow; }

protected:
    Read nextRead() override;
    void present() override;
    QString subtitle() const override { return m_reading ? tr("all engines") : tr("loading"); }

private:
    QLayout* buildCharts();
    QLayout* buildMiddle();
    void openNode(const QString& node);
    void showLists();

    DemoJobs* m_jobs = new DemoJobs;
    charts::RangeBox* m_range = new charts::RangeBox(session());
    Button* m_payments = new Button({});
    QVector<charts::MetricChart*> m_charts;
    Label *m_flowTitle, *m_flowScope;
    FlowDiagram* m_flow = new FlowDiagram;
    StatusList *m_today = new StatusList, *m_providers = new StatusList, *m_engines = new StatusList;
    BooksLine* m_books = new BooksLine;
    charts::HistoryReader m_history;
    std::optional<Reading> m_reading;
    Rows m_charged;
    std::int64_t m_chargedAtUs = 0;
};

} // namespace tekil::ui::overview
