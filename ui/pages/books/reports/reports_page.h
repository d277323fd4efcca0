// The Reports page: choose a report and its period, see it at once, and save it as CSV or PDF.
#pragma once

#include "ui/pages/books/reports/report_form.h"
#include "ui/pages/books/reports/report_preview.h"
#include "ui/records/days/trial_balance_view.h"
#include "ui/toolkit/lists/page_header.h"
#include "ui/toolkit/widgets/inputs/action_bar.h"

#include <QComboBox>

#include <optional>

namespace tekil::ui::reports {

class ReportsPage : public DeskPage {
    Q_OBJECT
public:
    explicit ReportsPage(Session* session);

    QString id() const override { return QStringLiteral("reports"); }
    QString word() const override { return tr("Reports"); }
    Icon icon() const override { return Icon::Reports; }
    QStringList statusParts() const override;
    void focusContent() override { m_choice->setFocus(Qt::ShortcutFocusReason); }
    void refreshNow() override;
    void showFiltered(const QString& filter) override; // "statement 101": that account's last 30 days
    PagePlace place() const override;
    void goTo(const PagePlace& place) override;
    std::optional<PageJob> job() const override;
    void stopJob() override { clearPreview(); }

    QComboBox* choice() const { return m_choice; }
    ReportForm* form() const { return m_form; }
    ActionBar* acts() const { return m_actions; }
    const PreviewModel* preview() const { return m_preview->model(); } // null while none is shown
    ReportPreview* figures() const { return m_preview; }
    ReportPreview* entries() const { return m_entries; } // behind the period report's current figure

protected:
    void showEvent(QShowEvent* event) override;

private:
    Report report() const { return kReports.at(static_cast<std::size_t>(m_choice->currentIndex())); }
    void trigger(const QString& action);
    void openFigure(const Row& figure);
    void clearPreview();
    void showReport();

    Session* m_session;
    PageHeader m_header;
    QComboBox* m_choice;
    ReportForm* m_form;
    ActionBar* m_actions;
    ReportPreview *m_preview, *m_entries;
    days::TrialBalanceView* m_balances;
    Label* m_balancesNote;
    Parameters m_shown;
    std::optional<TableExport> m_figure;
};

} // namespace tekil::ui::reports
