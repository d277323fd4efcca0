#include "ui/recovery/refunds_panel.h"

#include "sql_console.h"
#include "ui/db/short_list_source.h"
#include "ui/exports/table_export.h"
#include "ui/records/actions/request_dialog.h"
#include "ui/records/payments/payment_inspector.h"
#include "ui/records/payments/payment_words.h"
#include "ui/shell/act_words.h"
#include "ui/widgets/text/format.h"
#include "ui/widgets/text/moment.h"

#include <QBoxLayout>

namespace tekil::ui::recovery {

using namespace Qt::Literals::StringLiterals;

namespace {

enum RefundField : int {
    Id,
    Payment,
    Created,
    Minor,
    CurrencyCode,
    Exponent,
    Invoice,
    Merchant,
    Provider,
    Reason,
    HasInquiry,
    Due,
    RequestId,
    Total
};

const QStringList kResolutions{u"resolve_refunded"_s, u"resolve_not_refunded"_s};

QVector<Column> columns()
{
    return {{u"created"_s, RefundsPanel::tr("Age"), ColumnKind::Age, 104},
            {u"amount"_s, RefundsPanel::tr("Amount"), ColumnKind::Money, 96},
            {u"currency"_s, {}, ColumnKind::Currency, 44},
            {u"invoice"_s, RefundsPanel::tr("Invoice"), ColumnKind::Text, 130},
            {u"next"_s, RefundsPanel::tr("Next step"), ColumnKind::Text, 190},
            {u"provider"_s, RefundsPanel::tr("Provider"), ColumnKind::Text, 90},
            {u"why"_s, RefundsPanel::tr("Cause"), ColumnKind::Text, 168},
            {u"merchant"_s, RefundsPanel::tr("Merchant"), ColumnKind::Text, 90},
            {u"refund"_s, RefundsPanel::tr("Refund ID"), ColumnKind::Key, 130}};
}

QVector<Query> listQueries()
{
    return {statement(sql::console::recovery::refunds, {{u":limit"_s, 1'000}})};
}

void adjustExport(TableExport& table)
{
    table.setColumn(u"next"_s, ColumnKind::Time, [](const Row& row) {
        return row.boolean(HasInquiry) && !row.isNull(Due) ? QVariant(qint64{row.int64(Due)}) : QVariant();
    });
    table.useField(u"payment"_s, ColumnKind::Id, Payment, RefundsPanel::tr("Payment"));
}

RecordRow recordOf(const Row& row, std::int64_t nowUs)
{
    QString next = RefundsPanel::tr("Contact the provider");
    if (!row.isNull(RequestId))
        next = RefundsPanel::tr("Resolution requested");
    else if (row.boolean(HasInquiry))
        next = RefundsPanel::tr("Inquiry at %1").arg(momentText(row.int64Or(Due, nowUs), nowUs));
    const Amount amount{row.int64(Minor), static_cast<int>(row.int64(Exponent)), row.text(CurrencyCode)};
    return {row.text(Id),
            {},
            {qint64(row.int64(Created)), QVariant::fromValue(amount), amount.currency, row.text(Invoice), next,
             row.text(Provider), payments::reasonInShort(row.text(Reason)), row.text(Merchant), row.text(Id)}};
}

} // namespace

RefundsPanel::RefundsPanel(Session* session)
    : ListPage(session,
               {.id = u"refunds"_s,
                .columns = columns,
                .source = new ShortListSource(
                    session, listQueries, [session](const Row& row) { return recordOf(row, session->serverNowUs()); }),
                .detail = new payments::PaymentInspector(session),
                .actions = kResolutions + QStringList{u"request"_s},
                .adjustExport = adjustExport})
{
    connect(spec().source, &ListSource::received, this, [this](const Answer& answer) { m_rows = answer.rows.front(); });
    start();
}

int RefundsPanel::count() const
{
    if (!m_rows)
        return -1;
    return m_rows->isEmpty() ? 0 : static_cast<int>(m_rows->front().int64(Total));
}

QString RefundsPanel::countText(std::int64_t shown, bool /*isExact*/) const
{
    return tr("Refunds shown: %1 of %2").arg(formatter().count(shown), formatter().count(count()));
}

const Row* RefundsPanel::selected() const
{
    if (m_rows)
        for (const Row& row : *m_rows)
            if (row.text(Id) == table()->currentId())
                return &row;
    return nullptr;
}

void RefundsPanel::showRecord(const QString& /*id*/)
{
    if (const Row* row = selected())
        spec().detail->open(row->text(Payment));
}

EmptyText RefundsPanel::emptyText() const
{
    return {EmptyText::Kind::AllDone, tr("No Unknown refunds."), tr("Every refund has a known outcome."), {}};
}

void RefundsPanel::updateActions()
{
    const bool isRequested = selected() && !selected()->isNull(RequestId);
    QString obstacle = whyNot(session()->facts().role, u"operations"_s);
    if (!session()->state().reads())
        obstacle = tr("Not connected to the database.");
    else if (isRequested)
        obstacle = tr("A request for this refund is already open.");
    else if (obstacle.isEmpty() && !selected())
        obstacle = tr("Select a refund to resolve it.");
    for (const QString& kind : kResolutions) {
        acts()->button(kind)->setText(actions::actionKind(kind).text({}).caseButton);
        acts()->setAllowed(kind, obstacle.isEmpty());
    }
    acts()->button(u"request"_s)->setText(tr("Show request"));
    acts()->setOffered(u"request"_s, isRequested);
    acts()->setReason(obstacle);
}

void RefundsPanel::trigger(const QString& action)
{
    const Row* row = selected();
    if (!row)
        return;
    if (action == u"request"_s)
        return Q_EMIT recordWanted(u"approvals"_s, row->text(RequestId));
    const auto facts = [refund = *row] {
        return actions::ActionFacts{.invoice = refund.text(Invoice),
                                    .provider = refund.text(Provider),
                                    .objectId = refund.text(Id),
                                    .object = tr("refund of invoice %1").arg(refund.text(Invoice))};
    };
    auto* dialog = new actions::RequestDialog(session(), action, actions::subjectOf(action, facts), this);
    connect(dialog, &actions::RequestDialog::requested, this, &RefundsPanel::refreshNow);
    dialog->open();
}

} // namespace tekil::ui::recovery
