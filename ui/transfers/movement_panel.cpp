#include "ui/transfers/movement_panel.h"

#include "ui/exports/table_export.h"
#include "ui/records/payments/payment_syntax.h"
#include "ui/records/transfers/movement_text.h"

namespace tekil::ui::transfers {

using namespace Qt::Literals::StringLiterals;
using payments::PaymentFilter;

namespace {

payments::FilterTerms movementTerms()
{
    payments::FilterTerms terms{.fields = {u"state"_s, u"reference"_s, u"key"_s, u"merchant"_s, u"account"_s,
                                           u"amount"_s, u"created"_s, u"id"_s, u"currency"_s, u"provider"_s,
                                           u"destination"_s, u"metadata"_s}};
    for (const QString& status :
         {u"AwaitingApproval"_s, u"Processing"_s, u"Unknown"_s, u"Completed"_s, u"Failed"_s, u"Returned"_s})
        terms.statuses.append({status, movementState(status).word});
    return terms;
}

std::variant<PaymentFilter, payments::FilterProblem> parseMovementFilter(const QString& text,
                                                                         const payments::FilterClock& clock)
{
    return PaymentFilter::parseWith(movementTerms(), text, clock);
}

QStringList movementOffers()
{
    return payments::offersOf(movementTerms());
}

QVector<PresetView> transferPresets()
{
    return {{MovementPanel::tr("Today"), u"created:today"_s},
            {MovementPanel::tr("Completed yesterday"), u"state:completed created:yesterday"_s},
            {MovementPanel::tr("Failed in the last 7 days"), u"state:failed created:-6d.."_s}};
}

QVector<PresetView> withdrawalPresets()
{
    return QVector<PresetView>{{MovementPanel::tr("Awaiting approval"), u"state:awaiting_approval"_s},
                               {MovementPanel::tr("Unknown outcome"), u"state:unknown"_s},
                               {MovementPanel::tr("Returned by the bank"), u"state:returned"_s}}
           + transferPresets();
}

// `own` has the columns that the other kind lacks. The last ones go first when the page is narrow.
QVector<Column> movementColumns(const QVector<Column>& own)
{
    QVector<Column> columns{{u"state"_s, MovementPanel::tr("Status"), ColumnKind::State, 160, true, false, false},
                            {u"amount"_s, MovementPanel::tr("Amount"), ColumnKind::Money, 104, false, false, false},
                            {u"currency"_s, {}, ColumnKind::Currency, 44},
                            {u"created"_s, MovementPanel::tr("Created"), ColumnKind::Time, 130, false, true},
                            {u"reference"_s, MovementPanel::tr("Reference"), ColumnKind::Text, 130}};
    const qsizetype always = columns.size();
    columns << Column{u"merchant"_s, MovementPanel::tr("Merchant"), ColumnKind::Text, 96}
            << Column{u"account"_s, MovementPanel::tr("From account"), ColumnKind::Text, 110} << own
            << Column{u"key"_s, MovementPanel::tr("Idempotency key"), ColumnKind::Key, 140};
    for (qsizetype column = always; column < columns.size(); ++column) {
        columns[column].secondary = true;
        columns[column].dropOrder = static_cast<int>(column - always + 1);
    }
    return columns;
}

QVector<Column> withdrawalColumns()
{
    return movementColumns({{u"destination"_s, MovementPanel::tr("Destination"), ColumnKind::Key, 150},
                            {u"provider"_s, MovementPanel::tr("Provider"), ColumnKind::Text, 90},
                            {u"providerReference"_s, MovementPanel::tr("Provider reference"), ColumnKind::Key, 150}});
}

QVector<Column> transferColumns()
{
    return movementColumns({{u"toAccount"_s, MovementPanel::tr("To account"), ColumnKind::Text, 110}});
}

class MovementSource : public ListSource {
public:
    MovementSource(Session* session, MovementKind kind) : ListSource(session), m_kind(kind) {}

private:
    std::optional<QVector<Query>> queriesFor(const PageRequest& request) const override
    {
        const auto parsed = parseMovementFilter(request.query.filter, {session()->serverNowUs(), formatter().zone()});
        const auto* filter = std::get_if<PaymentFilter>(&parsed);
        if (!filter)
            return std::nullopt;
        ListQuery list = movementList();
        filter->applyTo(list.where(m_kind == MovementKind::Withdrawal ? u"withdrawal"_s : u"transfer"_s, {}));
        return QVector<Query>{paged(list, request, {u":cursor_us"_s, u":cursor_id"_s})};
    }

    RecordRow rowOf(const Row& row) const override
    {
        const Movement movement = movementOf(row);
        const auto text = [](const QString& value) { return value.isEmpty() ? QVariant() : QVariant(value); };
        RecordRow record;
        record.id = movement.link();
        record.cursor = QString::number(movement.createdUs) + u' ' + movement.id;
        record.cells = {QVariant::fromValue(movementState(movement.status)),
                        QVariant::fromValue(movement.amount),
                        movement.amount.currency,
                        qint64{movement.createdUs},
                        movement.reference,
                        movement.merchant,
                        QString::number(movement.accountId)};
        if (movement.isWithdrawal())
            record.cells << text(movement.destination) << movement.provider << text(movement.providerReference);
        else
            record.cells << QString::number(movement.toAccountId);
        record.cells << movement.key;
        record.pending = movement.isResolutionRequested;
        return record;
    }

    MovementKind m_kind;
};

} // namespace

MovementPanel::MovementPanel(Session* session, MovementKind kind)
    : ListPage(session, {.id = kind == MovementKind::Withdrawal ? u"withdrawals"_s : u"transfers"_s,
                         .columns = kind == MovementKind::Withdrawal ? withdrawalColumns : transferColumns,
                         .source = new MovementSource(session, kind),
                         .detail = new MovementDetail(session),
                         .sortColumn = u"created"_s,
                         .syntax = payments::paymentSyntax<parseMovementFilter, movementTerms>(
                             movementOffers, kind == MovementKind::Withdrawal ? withdrawalPresets : transferPresets),
                         .selectsMany = true,
                         .adjustExport = [](TableExport& table) { table.useField(u"#id"_s, ColumnKind::Id, 0); }}),
      m_kind(kind)
{
    start();
}

EmptyText MovementPanel::emptyText() const
{
    if (!filter().isEmpty())
        return {EmptyText::Kind::NothingMatches,
                tr("Nothing matches %1.").arg(payments::filterFor(filter(), formatter().language())),
                tr("Press Esc to clear the filter."), tr("Clear filter")};
    if (m_kind == MovementKind::Transfer)
        return {EmptyText::Kind::NothingYet,
                tr("No transfers yet."),
                tr("Transfers appear here when a merchant moves money between its accounts."),
                {}};
    return {EmptyText::Kind::NothingYet,
            tr("No withdrawals yet."),
            tr("Withdrawals are off by default. An admin allows them for each merchant in Setup."),
            {}};
}

QString MovementPanel::countText(std::int64_t count, bool isExact) const
{
    return (isExact ? tr("%1: %2", "a list, its rows") : tr("%1: %2 or more")).arg(word(), formatter().count(count));
}

void MovementPanel::retranslate()
{
    filterField()->setPlaceholderText(tr("field:value, for example state:failed or metadata.order:A-7"));
    filterField()->setToolTip(movementTerms().fields.join(u": "_s) + u':');
}

} // namespace tekil::ui::transfers
