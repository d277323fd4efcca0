#include "ui/pages/inbox/approvals/request_export.h"

#include "ui/records/actions/request_store.h"

#include <QCoreApplication>

namespace tekil::ui::actions {

using namespace Qt::Literals::StringLiterals;

namespace {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(RequestExport)
};

} // namespace

// The numbers are fields of sql/console/actions/list.sql.
void adjustRequestExport(TableExport& table, const QString& tab)
{
    table.filter = (tab + u' ' + table.filter).trimmed();
    table.columns.clear();
    table.cells = {};
    table.useField(u"id"_s, ColumnKind::Id, 0, Text::tr("ID"));
    table.useField(u"kind"_s, ColumnKind::Text, 1, Text::tr("Action"));
    table.useField(u"object"_s, ColumnKind::Text, 2, Text::tr("Object"));
    table.useField(u"status"_s, ColumnKind::Text, 3, Text::tr("Status"));
    table.useField(u"requester"_s, ColumnKind::Person, 10, Text::tr("Requester"));
    table.useField(u"created"_s, ColumnKind::Time, 13, Text::tr("Requested at"));
    table.useField(u"expires"_s, ColumnKind::Time, 14, Text::tr("Expires at"));
    table.useField(u"needed"_s, ColumnKind::Number, 16, Text::tr("Approvals required"));
    table.useField(u"approvals"_s, ColumnKind::Number, 17, Text::tr("Approvals given"));
    table.useField(u"invoice"_s, ColumnKind::Text, 18, Text::tr("Invoice"));
    table.useField(u"merchant"_s, ColumnKind::Text, 19, Text::tr("Merchant"));
    table.useField(u"provider"_s, ColumnKind::Text, 20, Text::tr("Provider"));
    const auto amount = [](const Row& row) {
        const std::optional<Amount> money = headOf(row).amount;
        return money ? QVariant::fromValue(*money) : QVariant();
    };
    table.setColumn(u"amount"_s, ColumnKind::Money, amount, Text::tr("Amount"));
}

} // namespace tekil::ui::actions
