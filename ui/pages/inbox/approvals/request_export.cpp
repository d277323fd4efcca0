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

void adjustRequestExport(TableExport& table, const QString& tab)
{
    table.filter = (tab + u' ' + table.filter).trimmed();
    table.columns.clear();
    table.cells = {};
    table.useField(u"id"_s, ColumnKind::Id, "request_id", Text::tr("ID"));
    table.useField(u"kind"_s, ColumnKind::Text, "kind", Text::tr("Action"));
    table.useField(u"object"_s, ColumnKind::Text, "object_id", Text::tr("Object"));
    table.useField(u"status"_s, ColumnKind::Text, "state", Text::tr("Status"));
    table.useField(u"requester"_s, ColumnKind::Person, "requested_by", Text::tr("Requester"));
    table.useField(u"created"_s, ColumnKind::Time, "created_us", Text::tr("Requested at"));
    table.useField(u"expires"_s, ColumnKind::Time, "expires_us", Text::tr("Expires at"));
    table.useField(u"needed"_s, ColumnKind::Number, "deciders_needed", Text::tr("Approvals required"));
    table.useField(u"approvals"_s, ColumnKind::Number, "approvals", Text::tr("Approvals given"));
    table.useField(u"invoice"_s, ColumnKind::Text, "invoice_id", Text::tr("Invoice"));
    table.useField(u"merchant"_s, ColumnKind::Text, "merchant", Text::tr("Merchant"));
    table.useField(u"provider"_s, ColumnKind::Text, "provider", Text::tr("Provider"));
    const auto amount = [](const Row& row) {
        const std::optional<Amount> money = headOf(row).amount;
        return money ? QVariant::fromValue(*money) : QVariant();
    };
    table.setColumn(u"amount"_s, ColumnKind::Money, amount, Text::tr("Amount"));
}

} // namespace tekil::ui::actions
