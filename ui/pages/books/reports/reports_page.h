// The Reports page: choose a report and its period, see it at once, and save it as CSV or PDF.
#pragma once

#include "ui/pages/books/reports/preview_model.h"
#include "ui/pages/books/reports/report_form.h"
#include "ui/toolkit/db/task.h"
#include "ui/toolkit/lists/page_header.h"
#include "ui/toolkit/widgets/inputs/action_bar.h"
#include "ui/toolkit/widgets/tables/record_table.h"

#include <QComboBox>

namespace tekil::ui::reports {

class ReportsPage : public DeskPage {
    Q_OBJECT
public:
    explicit ReportsPage(Session* session);
    ~ReportsPage() override;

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
    const PreviewModel* preview() const { return m_model; } // null while none is shown

protected:
    void showEvent(QShowEvent* event) override;

private:
    Report report() const { return kReports.at(static_cast<std::size_t>(m_choice->currentIndex())); }
    void trigger(const QString& action);
    void loadPreview(const TableExport& table);
    void showPreview(const TableExport& table, const Rows& rows);
    void clearPreview();
    void showReport();

    Session* m_session;
    PageHeader m_header;
    QComboBox* m_choice;
    ReportForm* m_form;
    ActionBar* m_actions;
    MessageBand* m_band;
    Label* m_hint;
    QVBoxLayout* m_column;
    RecordTable* m_table = nullptr;
    PreviewModel* m_model = nullptr;
    std::unique_ptr<Task> m_task;
};

} // namespace tekil::ui::reports
