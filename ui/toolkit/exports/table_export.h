// Describes one export of a list or a report.
#pragma once

#include "ui/toolkit/db/connection.h"
#include "ui/toolkit/widgets/panels/facts_list.h"
#include "ui/toolkit/widgets/tables/record_model.h"

#include <QTimeZone>

namespace tekil::ui {

class ListSource;
struct PageQuery;

struct TableExport {
    QString subject = {}; // for the audit log and the file name: "list payments"
    QString title = {};
    QString filter = {};
    QVector<Fact> facts = {}; // printed with the table: period, account
    QTimeZone zone = {}; // of the times in a PDF; by default the window's
    Query query = {}; // its ":limit" is replaced
    QVector<Column> columns = {};
    std::function<QVariantList(const Row&)> cells = {}; // runs on the GUI thread
    QStringList withoutTotal = {}; // ids of money columns that have no meaningful sum

    // Gives a column another kind and value. A new id adds a column.
    void setColumn(const QString& id, ColumnKind kind, std::function<QVariant(const Row&)> value,
                   const QString& columnTitle = {});
    // The same with a field of the statement: a text, or a number for times and numbers.
    void useField(const QString& id, ColumnKind kind, Row::Place field, const QString& columnTitle = {});
    Query limitedTo(std::optional<std::int64_t> rows) const;
};

// All columns of a list, hidden or not, after the record's id. Empty if the filter is invalid. `source` must outlive
// it.
std::optional<TableExport> listExport(const QString& id, const QString& title, const ListSource& source,
                                      const PageQuery& query);

} // namespace tekil::ui
