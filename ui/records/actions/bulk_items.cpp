#include "ui/records/actions/bulk_items.h"

#include "core/base/currency.h"
#include "ui/records/actions/action_kinds.h"
#include "ui/records/actions/provider_evidence.h"
#include "ui/toolkit/texts/act_words.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QCoreApplication>

#include <algorithm>
#include <map>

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
        return code == u"not_found" ? ItemText::tr("Matches no Unknown operation.") : ItemText::tr("Not Unknown.");
    if (code == u"ambiguous")
        return ItemText::tr("Matches several payments. Use the payment ID.");
    if (code == u"other_amount")
        return ItemText::tr("The amounts differ. Resolve it by itself.");
    if (code == u"excluded")
        return ItemText::tr("You left it out.");
    if (code == u"open_request")
        return ItemText::tr("Another request is open.");
    if (code == u"no_outcome")
        return ItemText::tr("No outcome follows from this answer. Resolve it by itself.");
    if (code == u"not_chosen")
        return item[u"conflict"_s] == u"unfitting"_s ? ItemText::tr("This answer does not say that the customer paid.")
                                                     : ItemText::tr("The evidence contradicts this.");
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
    else if (const QString operation = item[u"operation"_s].toString(); itemState(item) == u"applied")
        parts << ItemText::tr("It is now %1.", "a status")
                     .arg(wordOf(statusFromName(item[u"status"_s].toString()).value_or(Shape::Completed)));
    else if (!operation.isEmpty() && operation != u"payment")
        parts << actionKind(item[u"kind"_s].toString()).text({.operation = operation}).name + u'.';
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
            {u"invoice"_s, ItemText::tr("Invoice"), ColumnKind::Text, 136},
            {.id = u"remark"_s, .title = ItemText::tr("Details"), .width = 160, .whole = true},
            {.id = u"merchant"_s, .title = ItemText::tr("Merchant"), .width = 90, .dropOrder = 1, .secondary = true},
            {.id = u"provider"_s, .title = ItemText::tr("Provider"), .width = 90, .dropOrder = 2, .secondary = true},
            {.id = u"payment"_s, .title = ItemText::tr("ID"), .kind = ColumnKind::Id, .dropOrder = 3}};
}

BulkItems bulkItemsOf(const QJsonArray& items)
{
    BulkItems result;
    std::map<QString, std::pair<qint64, int>> totals; // amount and count by currency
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
        const bool isIncluded = state == u"waiting" || state == u"applied";
        const bool isOptional = item[u"code"_s] == u"not_chosen"_s;
        result.contradicted += !isIncluded && item[u"conflict"_s].toString().startsWith(u"provider_") ? 1 : 0;
        if (isOptional || (isIncluded && isContrary(item)))
            result.optional << item[u"paymentId"_s].toString();
        if (isIncluded) {
            auto& [minor, count] = totals[item[u"currency"_s].toString()];
            minor += item[u"amountMinor"_s].toInteger();
            ++count;
        }
        const int rank = isContrary(item) || isOptional ? 0 : state == u"skipped" ? 1 : isIncluded ? 2 : 3;
        SnapshotRecord record = itemRecord(item);
        ranked.emplace_back(rank, item[u"invoice"_s].toString() + record.id, record);
    }
    std::ranges::sort(ranked, {}, [](const auto& one) { return std::tie(std::get<0>(one), std::get<1>(one)); });
    for (const auto& one : ranked)
        result.records << std::get<2>(one);
    QJsonArray sums;
    for (const auto& [currency, total] : totals)
        sums << QJsonObject{{u"currency"_s, currency}, {u"amountMinor"_s, total.first}, {u"payments"_s, total.second}};
    result.current = {{u"payments"_s, result.waiting + result.applied}, {u"totals"_s, sums}};
    return result;
}

QString bulkCountText(const QJsonObject& bulk)
{
    const int all = bulk[u"payments"_s].toInt(), current = bulk[u"current"_s][u"payments"_s].toInt(all);
    const bool isMixed = bulk[u"isMixed"_s].toBool();
    if (current != all)
        return (isMixed ? ItemText::tr("%1 of %n operations", nullptr, all)
                        : ItemText::tr("%1 of %n payments", nullptr, all))
            .arg(formatter().count(current));
    return isMixed ? ItemText::tr("%n operations", nullptr, all) : ItemText::tr("%n payments", nullptr, all);
}

QJsonArray bulkTotals(const QJsonObject& bulk)
{
    return bulk.value(u"current"_s).toObject(bulk).value(u"totals"_s).toArray();
}

QString bulkTotalsText(const QJsonObject& bulk)
{
    QStringList totals;
    const QJsonArray currencies = bulkTotals(bulk);
    for (const QJsonValue total : currencies)
        totals << moneyIn(total.toObject());
    return totals.join(u" + "_s);
}

} // namespace tekil::ui::actions
