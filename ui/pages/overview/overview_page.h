// The Overview page: a period's headline, the five main metrics, the state machine, the providers and what happened.
#pragma once

#include "ui/pages/overview/demo_jobs.h"
#include "ui/pages/overview/headline.h"
#include "ui/pages/overview/side_rows.h"
#include "ui/shell/polled_page.h"
#include "ui/toolkit/charts/history_reader.h"
#include "ui/toolkit/charts/metric_chart.h"
#include "ui/toolkit/charts/range_box.h"
#include "ui/toolkit/widgets/diagrams/flow_diagram.h"

namespace tekil::ui::overview {

class OverviewPage : public PolledPage {
    Q_OBJECT
public:
    explicit OverviewPage(Session* session, QWidget* parent = nullptr);

    QString id() const override { return QStringLiteral("overview"); }
    QString word() const override { return tr("Overview"); }
    Icon icon() const override { return Icon::Overview; }
    QStringList statusParts() const override;
    void focusContent() override { m_range->setFocus(Qt::ShortcutFocusReason); }
    void refreshNow() override;

    const std::optional<Reading>& reading() const { return m_reading; }
    const QVector<charts::MetricChart*>& headlineCharts() const { return m_charts; }
    Headline* headline() const { return m_headline; }
    SideList* providers() const { return m_providers; }
    SideList* events() const { return m_events; }
    FlowDiagram* flow() const { return m_flow; }

protected:
    Read nextRead() override;
    void present() override;
    QString subtitle() const override;
    std::int64_t pauseUs() const override;

private:
    QLayout* buildCharts();
    QWidget* buildFlow();
    QWidget* buildSide();
    charts::TimeRange period() const;
    void showCharts();
    void openFlow(const QString& flow);
    void openNode(FlowNode node);

    DemoJobs* m_jobs = new DemoJobs;
    charts::RangeBox* m_range = new charts::RangeBox(session());
    Headline* m_headline = new Headline;
    QVector<charts::MetricChart*> m_charts;
    Label *m_flowTitle, *m_flowScope;
    FlowDiagram* m_flow = new FlowDiagram;
    SideList *m_providers = new SideList, *m_events = new SideList;
    charts::HistoryReader m_reader;
    charts::MetricHistory m_history;
    charts::TimeRange m_period; // that the reading was asked for
    std::optional<Reading> m_reading;
    std::int64_t m_previousCostUs = 0;
    SideFacts m_side;
    std::int64_t m_sideAtUs = 0;
};

} // namespace tekil::ui::overview
