#include "ui/records/actions/bulk_items.h"

#include "core/base/currency.h"
#include "ui/records/actions/provider_evidence.h"
#include "ui/shell/act_words.h"

#include <QCoreApplication>

#include <algorithm>

namespace tekil::ui::actions {

using namespace Qt::Literals::StringLiterals;

namespace {

struct ItemText {
    Q_DECLARE_TR_FUNCTIONS(BulkItems)
};

QString itemState(const QJsonObject& item)
{
    return item[u"state"_s].toString();
}

bool isContrary(const QJsonObject& item)
{
    return item.contains(u"conflict"_s) && (itemState(item) == u"waiting" || itemState(item) == u"applied");
}

StateWord itemStatus(const QJsonObject& item)
{
    const QString state = itemState(item);
    if (state == u"applied")
        return {isContrary(item) ? Shape::Warning : Shape::Completed, ItemText::tr("Resolved"), state};
    if (state == u"waiting")
        return isContrary(item) ? StateWord{Shape::Warning, ItemText::tr("Contradicted"), state}
                                : StateWord{Shape::Waiting, ItemText::tr("Included"), state};
    return {Shape::Released,
            state == u"skipped"   ? ItemText::tr("Skipped")
            : state == u"changed" ? ItemText::tr("Changed")
                                  : ItemText::tr("Left out"),
            state};
}

QString omissionText(const QJsonObject& item)
{
    const QString code = item[u"code"_s].toString(), status = item[u"status"_s].toString();
    if (code == u"not_found" || code == u"not_unknown")
        return code == u"not_found" ? ItemText::tr("Matches no Unknown payment.") : ItemText::tr("Not Unknown.");
    if (code == u"ambiguous")
        return ItemText::tr("Matches several payments. Use the payment ID.");
    if (code == u"other_amount")
        return ItemText::tr("The amounts differ. Resolve it by itself.");
    if (code == u"open_request")
        return ItemText::tr("Another request is open.");
    if (item[u"detail"_s] == u"restored"_s)
        return ItemText::tr("The database was restored.");
    if (const std::optional<Shape> shape = statusFromName(status); shape && status != u"Unknown")
        return ItemText::tr("It is now %1.", "a status").arg(wordOf(*shape));
    if (code.isEmpty() || code == u"stale")
        return ItemText::tr("The payment or its evidence has changed.");
    return (refusalWords(code, {}).sentence + u' ' + item[u"detail"_s].toString()).trimmed();
}

QString itemRemark(const QJsonObject& item)
{
    QStringList parts;
    if (item.contains(u"reference"_s))
        parts << item[u"reference"_s].toString() + u':';
    if (itemState(item) != u"waiting" && itemState(item) != u"applied")
        parts << omissionText(item);
    else if (item[u"conflict"_s] == u"hold_is_no_charge"_s)
        parts << ItemText::tr("Only a hold was requested.");
    return (parts + evidenceLines(item)).join(u' ');
}

SnapshotRecord itemRecord(const QJsonObject& item)
{
    const auto cell = [](const QString& text) { return text.isEmpty() ? QVariant() : QVariant(text); };
    const QString code = item[u"currency"_s].toString(), paymentId = item[u"paymentId"_s].toString();
    const auto currency = Currency::fromCode(code.toStdString());
    const QString reference = item[u"reference"_s].toString();
    return {paymentId.isEmpty() ? u'?' + reference : paymentId,
            {QVariant::fromValue(itemStatus(item)),
             currency ? QVariant::fromValue(Amount{item[u"amountMinor"_s].toInteger(), currency->exponent(), code})
                      : QVariant(),
             cell(code), item[u"invoice"_s].toString(reference), cell(itemRemark(item)),
             cell(item[u"merchant"_s].toString()), cell(item[u"provider"_s].toString()), cell(paymentId)}};
}

} // namespace

QVector<Column> bulkColumns()
{
    return {{u"state"_s, ItemText::tr("Status"), ColumnKind::State, 128},
            {u"amount"_s, ItemText::tr("Amount"), ColumnKind::Money, 80},
            {u"currency"_s, {}, ColumnKind::Currency, 44},
            {u"invoice"_s, ItemText::tr("Invoice"), ColumnKind::Text, 88},
            {u"remark"_s, ItemText::tr("Details"), ColumnKind::Text, 160},
            {.id = u"merchant"_s, .title = ItemText::tr("Merchant"), .width = 90, .dropOrder = 1, .secondary = true},
            {.id = u"provider"_s, .title = ItemText::tr("Provider"), .width = 90, .dropOrder = 2, .secondary = true},
            {.id = u"payment"_s, .title = ItemText::tr("Payment"), .kind = ColumnKind::Id, .dropOrder = 3}};
}

BulkItems bulkItemsOf(const QJsonArray& items)
{
    BulkItems result;
    QVector<std::tuple<int, QString, SnapshotRecord>> ranked;
    for (const QJsonValue value : items) {
        const QJsonObject item = value.toObject();
        const QString state = itemState(item);
        ++(state == u"waiting"   ? result.waiting
           : state == u"applied" ? result.applied
           : state == u"skipped" ? result.skipped
           : state == u"changed" ? result.changed
                                 : result.leftOut);
        result.conflicts += isContrary(item) ? 1 : 0;
        const int rank = isContrary(item) ? 0 : state == u"waiting" || state == u"applied" ? 2 : 1;
        SnapshotRecord record = itemRecord(item);
        ranked.emplace_back(rank, item[u"invoice"_s].toString() + record.id, record);
    }
    std::ranges::sort(ranked, {}, [](const auto& one) { return std::tie(std::get<0>(one), std::get<1>(one)); });
    for (const auto& one : ranked)
        result.records << std::get<2>(one);
    return result;
}

QString bulkCountText(const QJsonObject& bulk)
{
    return ItemText::tr("%n payments", nullptr, bulk[u"payments"_s].toInt());
}

QString bulkTotalsText(const QJsonObject& bulk)
{
    QStringList totals;
    const QJsonArray currencies = bulk[u"totals"_s].toArray();
    for (const QJsonValue total : currencies)
        totals << moneyIn(total.toObject());
    return totals.join(u" + "_s);
}

} // namespace tekil::ui::actions
