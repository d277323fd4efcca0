#include "ui/recovery/withdrawals_panel.h"

#include "sql_console.h"
#include "ui/db/short_list_source.h"
#include "ui/exports/table_export.h"
#include "ui/records/payments/payment_words.h"
#include "ui/records/transfers/movement_detail.h"
#include "ui/records/transfers/movement_text.h"
#include "ui/widgets/text/format.h"

namespace tekil::ui::recovery {

using namespace Qt::Literals::StringLiterals;

namespace {

QVector<Column> withdrawalColumns()
{
    return {{u"created"_s, WithdrawalsPanel::tr("Age"), ColumnKind::Age, 104},
            {u"amount"_s, WithdrawalsPanel::tr("Amount"), ColumnKind::Money, 96},
            {u"currency"_s, {}, ColumnKind::Currency, 44},
            {u"reference"_s, WithdrawalsPanel::tr("Reference"), ColumnKind::Text, 130},
            {u"why"_s, WithdrawalsPanel::tr("Cause"), ColumnKind::Text, 168},
            {.id = u"next"_s, .title = WithdrawalsPanel::tr("Next step"), .width = 190, .dropOrder = 1},
            {.id = u"provider"_s, .title = WithdrawalsPanel::tr("Provider"), .width = 90, .dropOrder = 2},
            {.id = u"merchant"_s, .title = WithdrawalsPanel::tr("Merchant"), .width = 90, .dropOrder = 3}};
}

QVector<Query> withdrawalQueries()
{
    ListQuery list = transfers::movementList();
    list.where(u"withdrawal"_s, {}).where(u"unknown"_s, {}).order(u"oldest"_s).value(u":limit"_s, 1'000);
    return {list.build(), statement(sql::console::recovery::withdrawalCount)};
}

RecordRow withdrawalRow(const Row& row, std::int64_t nowUs)
{
    const transfers::Movement withdrawal = transfers::movementOf(row);
    return {withdrawal.link(),
            {},
            {qint64{withdrawal.createdUs}, QVariant::fromValue(withdrawal.amount), withdrawal.amount.currency,
             withdrawal.reference,
             withdrawal.isInTransit ? WithdrawalsPanel::tr("In transit")
                                    : payments::reasonInShort(withdrawal.unknownReason),
             transfers::nextStepText(withdrawal, nowUs), withdrawal.provider, withdrawal.merchant}};
}

} // namespace

WithdrawalsPanel::WithdrawalsPanel(Session* session)
    : ListPage(session, {.id = u"unknown-withdrawals"_s,
                         .columns = withdrawalColumns,
                         .source = new ShortListSource(
                             session, withdrawalQueries,
                             [session](const Row& row) { return withdrawalRow(row, session->serverNowUs()); }),
                         .detail = new transfers::MovementDetail(session),
                         .adjustExport = [](TableExport& table) { table.useField(u"#id"_s, ColumnKind::Id, 0); }})
{
    connect(spec().source, &ListSource::received, this,
            [this](const Answer& answer) { m_count = static_cast<int>(answer.rows.back().front().int64(0)); });
    start();
}

QString WithdrawalsPanel::countText(std::int64_t /*shown*/, bool /*isExact*/) const
{
    return tr("Withdrawals shown: %1 of %2").arg(formatter().count(model()->rowCount()), formatter().count(m_count));
}

EmptyText WithdrawalsPanel::emptyText() const
{
    return {EmptyText::Kind::AllDone, tr("No Unknown withdrawals."), tr("Every withdrawal has a known outcome."), {}};
}

} // namespace tekil::ui::recovery
