// The Insights page: tiles, a trend and a breakdown of a period's payments, against the period before.
#pragma once

#include "ui/pages/books/insights/breakdown.h"
#include "ui/shell/polled_page.h"

class QComboBox;

namespace tekil::ui {
class ActionBar;
class ChoiceBox;
class PeriodPicker;
class MetricTile;
class RecordTable;
} // namespace tekil::ui

namespace tekil::ui::insights {

class TrendChart;

class InsightsPage : public PolledPage {
    Q_OBJECT
public:
    explicit InsightsPage(Session* session);

    QString id() const override { return QStringLiteral("insights"); }
    QString word() const override { return tr("Insights"); }
    Icon icon() const override { return Icon::Insights; }
    QStringList statusParts() const override;
    void focusContent() override;
    void focusFilter() override;
    bool clearFilter() override;
    PagePlace place() const override;
    void goTo(const PagePlace& place) override;

    const std::optional<Reading>& reading() const { return m_reading; }
    PeriodPicker* periodPicker() const { return m_period; }
    MetricTile* tile(Figure figure) const { return m_tiles.at(static_cast<int>(figure)); }
    RecordTable* table() const { return m_table; }
    MessageBand* progressBand() const { return m_progress; }
    QComboBox* breakdownChoice() const { return m_breakdown; }

private:
    Read nextRead() override;
    void present() override;
    QString subtitle() const override;
    std::int64_t pauseUs() const override;

    void buildControls();
    void buildTiles();
    void buildBreakdown();
    void showControls();
    void showProgress(const Reading& reading);
    void showTile(const Reading& reading, Figure shown);
    void updateActions();
    void openRow(bool isPrevious);
    void openPayments(TimeRange range, const QString& terms);
    Figure figure() const;

    PeriodPicker* m_period;
    ChoiceBox *m_provider, *m_merchant, *m_currency;
    Button* m_export;
    MessageBand *m_periodError, *m_progress;
    QVector<MetricTile*> m_tiles;
    QComboBox* m_figure;
    Label* m_definition;
    TrendChart* m_chart;
    QComboBox* m_breakdown;
    RecordTable* m_table;
    SnapshotModel* m_model;
    ActionBar* m_actions;
    std::optional<Reading> m_reading;
    QVector<Comparison> m_rows; // of the table
};

} // namespace tekil::ui::insights
