#include "ui/pages/transactions/payments/payments_page.h"

#include "sql_console.h"
#include "ui/pages/transactions/payments/payment_source.h"
#include "ui/records/history/key_history_dialog.h"
#include "ui/records/payments/payment_filter.h"
#include "ui/records/payments/payment_inspector.h"
#include "ui/toolkit/db/problem.h"
#include "ui/toolkit/widgets/text/refusal_text.h"

#include <QRegularExpression>

namespace tekil::ui::payments {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kOpenRows = 500; // open payments of a larger window that are followed one by one
const QString kListHit = u"list "_s; // a hit that is a list: its filter follows
const QString kKeyHit = u"key "_s;   // a hit that is a key's history: the key follows
const QString kExpiring = u"state:expiring"_s;

} // namespace

PaymentsPage::PaymentsPage(Session* session)
    : ListPage(session, {.id = u"payments"_s,
                         .source = new PaymentSource(session),
                         .detail = new PaymentInspector(session),
                         .sortColumn = u"created"_s,
                         .hiddenColumns = {u"payment"_s, u"account"_s, u"type"_s, u"expires"_s, u"reason"_s},
                         .selectsMany = true,
                         .reading = ListSpec::Reading::FromSignIn,
                         .followsPayments = true,
                         .adjustExport = adjustPaymentExport})
{
    connect(static_cast<PaymentSource*>(spec().source), &PaymentSource::rowsRead, model(), &KeysetModel::updateRows);
    start();
}

void PaymentsPage::showFiltered(const QString& filter)
{
    if (filter.startsWith(kExpiring))
        table()->setColumnHidden(u"expires"_s, false);
    ListPage::showFiltered(filter);
}

QString PaymentsPage::termOf(int row, int column) const
{
    const QString& id = model()->columns().at(column).id;
    if (id == u"payment"_s)
        return u"id:"_s + model()->recordId(row);
    return ListPage::termOf(row, id == u"decline"_s ? model()->columnOf(u"reason"_s) : column);
}

void PaymentsPage::open(const QString& recordId)
{
    if (recordId.startsWith(kKeyHit))
        return (new history::KeyHistoryDialog(session(), recordId.mid(kKeyHit.size()), this))->open();
    if (!recordId.startsWith(kListHit))
        return ListPage::open(recordId);
    showFiltered(recordId.mid(kListHit.size()));
    Q_EMIT inspectorWanted(true);
}

void PaymentsPage::refreshRows()
{
    if (takeFullRefresh())
        return model()->refresh();
    model()->growHead();
    QStringList open;
    const int state = model()->columnOf(u"state"_s);
    for (int row = 0; row < model()->rowCount() && open.size() < kOpenRows; ++row) {
        const Shape shape = shapeIn(model()->raw(row, state));
        if (shape != Shape::Warning && !isEnd(stateOfStatus(shape)))
            open << model()->recordId(row);
    }
    static_cast<PaymentSource*>(spec().source)->readAgain(open);
}

EmptyText PaymentsPage::emptyText() const
{
    if (filter().isEmpty())
        return {EmptyText::Kind::NothingYet,
                tr("No payments yet."),
                tr("Payments appear here when a merchant sends one."),
                {}};
    if (filter().compare(u"state:unknown"_s, Qt::CaseInsensitive) == 0)
        return {EmptyText::Kind::AllDone, tr("No Unknown payments."), tr("Every payment has a known outcome."),
                tr("Clear filter")};
    if (filter() == kExpiring)
        return {EmptyText::Kind::AllDone, tr("No authorization expires soon."),
                tr("One appears here a day before it expires, or halfway through a shorter hold."), tr("Clear filter")};
    return {EmptyText::Kind::NothingMatches,
            tr("No payment matches %1.").arg(filterFor(filter(), formatter().language())),
            tr("Press Esc to clear the filter."), tr("Clear filter")};
}

QString PaymentsPage::matchText() const
{
    const auto total = model()->total();
    return total && total->exact ? tr("%1 found").arg(formatter().count(total->count))
                                 : tr("more than %1 found").arg(formatter().count(model()->rowCount()));
}

QString PaymentsPage::countText(std::int64_t count, bool isExact) const
{
    const auto total = model()->total();
    const QString shown = formatter().count(model()->rowCount());
    if (isExact && count <= model()->rowCount())
        return tr("%n payments", nullptr, model()->rowCount());
    return total ? tr("%1 of %2%3 payments").arg(shown, isExact ? QString() : u"~"_s, formatter().count(total->count))
                 : tr("%1 or more payments").arg(shown);
}

FindHit PaymentsPage::refusalHit(const QString& key, const Row& row)
{
    return {.id = kKeyHit + key,
            .shape = Shape::Warning,
            .title = tr("%n refused requests", nullptr, static_cast<int>(row.int64(3))),
            .amount = {},
            .detail = (row.isNull(0) ? QString() : row.text(0) + u" · "_s) + refusalCause(row.text(1)) + u" · "_s
                      + formatter().full(row.int64(2)),
            .by = tr("idempotency key")};
}

void PaymentsPage::find(const QString& text, std::function<void(const FindAnswer&)> then)
{
    session()->cancel(m_find);
    const QString wanted = text.trimmed();
    m_find = session()->ask(Lane::Inspector,
                            kept({statement(sql::console::payments::findRefused, {{u":key"_s, wanted}})}), this,
                            [this, wanted, then](const Answer& got) {
                                if (got.failed())
                                    return then({{}, problemOf(*got.error).what});
                                FindAnswer answer{amountHits(wanted), {}};
                                for (const Row& row : got.rows.front())
                                    answer.hits << refusalHit(wanted, row);
                                then(answer);
                            });
}

// A customer on the telephone knows what was paid and when, and no id. A bare number is an invoice first.
QVector<FindHit> PaymentsPage::amountHits(const QString& text) const
{
    static const QRegularExpression bare(u"\\A[0-9]*\\z"_s);
    const QString filter = filterOfAmount(text, {session()->serverNowUs(), formatter().zone(), formatter().language()});
    if (filter.isEmpty() || bare.match(text).hasMatch())
        return {};
    FindHit hit;
    hit.id = kListHit + filter;
    hit.icon = Icon::Payments;
    hit.title = tr("Payments of %1", "an amount, as it was typed").arg(text);
    hit.detail = filterFor(filter, formatter().language());
    hit.by = tr("amount");
    return {hit};
}

} // namespace tekil::ui::payments
