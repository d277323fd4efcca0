// Loads the first rows of a report and shows them, or why there are none.
#pragma once

#include "ui/pages/books/reports/preview_model.h"
#include "ui/toolkit/db/task.h"
#include "ui/toolkit/widgets/inputs/form_dialog.h"
#include "ui/toolkit/widgets/tables/record_table.h"

#include <memory>

namespace tekil::ui::reports {

class ReportPreview : public QWidget {
    Q_OBJECT
public:
    explicit ReportPreview(Session* session);
    ~ReportPreview() override;

    void load(const TableExport& table);
    void clear(const QString& hint = {}); // also stops loading
    bool isLoading() const { return m_task != nullptr; }
    const PreviewModel* model() const { return m_model; } // null while no rows are shown
    RecordTable* table() const { return m_table; }        // likewise

Q_SIGNALS:
    void changed();
    void rowChosen(const tekil::ui::Row& row); // the statement's row, when it becomes the table's current one

private:
    void showRows(const TableExport& table, const Rows& rows);

    Session* m_session;
    MessageBand* m_band;
    Label* m_hint;
    RecordTable* m_table = nullptr;
    PreviewModel* m_model = nullptr;
    std::unique_ptr<Task> m_task;
};

} // namespace tekil::ui::reports
