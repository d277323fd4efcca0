#include "ui/records/actions/record_changes.h"

#include "core/base/currency.h"
#include "ui/records/actions/provider_evidence.h"
#include "ui/records/cases/case_kinds.h"
#include "ui/records/operation/operation.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QCoreApplication>
#include <QJsonArray>

#include <algorithm>

namespace tekil::ui::actions {

using namespace Qt::Literals::StringLiterals;

namespace {

// Shares its labels with effect_view.cpp, which merges rows by them.
struct ChangeText {
    Q_DECLARE_TR_FUNCTIONS(EffectView)
};

constexpr int kMostAlike = 2; // more changes of one kind become one row with their count

struct Change {
    QString object, id, name, field, before, after, currency;
    bool isNew() const { return before.isEmpty(); }
};

QVector<Change> changesIn(const QJsonObject& effect)
{
    QVector<Change> changes;
    for (const QJsonValue one : effect[u"changes"_s].toArray())
        changes << Change{one[u"object"].toString(),  one[u"id"].toString(),     one[u"name"].toString(),
                          one[u"field"].toString(),   one[u"before"].toString(), one[u"after"].toString(),
                          one[u"currency"].toString()};
    return changes;
}

QString labelOf(const Change& change)
{
    static const QHash<QString, const char*> labels{
        {u"payment status"_s, QT_TRANSLATE_NOOP("EffectView", "Payment")},
        {u"payment amount"_s, QT_TRANSLATE_NOOP("EffectView", "Amount")},
        {u"payment refunded"_s, QT_TRANSLATE_NOOP("EffectView", "Refunded")},
        {u"payment chargedBack"_s, QT_TRANSLATE_NOOP("EffectView", "Charged back")},
        {u"refund status"_s, QT_TRANSLATE_NOOP("EffectView", "Refund")},
        {u"refund amount"_s, QT_TRANSLATE_NOOP("EffectView", "Refund amount")},
        {u"withdrawal status"_s, QT_TRANSLATE_NOOP("EffectView", "Withdrawal")},
        {u"withdrawal amount"_s, QT_TRANSLATE_NOOP("EffectView", "Amount")},
        {u"dispute status"_s, QT_TRANSLATE_NOOP("EffectView", "Dispute")},
        {u"dispute amount"_s, QT_TRANSLATE_NOOP("EffectView", "Disputed amount")},
        {u"reservation status"_s, QT_TRANSLATE_NOOP("EffectView", "Reservation")},
        {u"hold amount"_s, QT_TRANSLATE_NOOP("EffectView", "Held money")},
        {u"invoice status"_s, QT_TRANSLATE_NOOP("EffectView", "Invoice")},
        {u"case status"_s, QT_TRANSLATE_NOOP("EffectView", "Case")},
        {u"case amount"_s, QT_TRANSLATE_NOOP("EffectView", "Amount of the case")}};
    const QString key = change.object + u' ' + change.field;
    return labels.contains(key) ? ChangeText::tr(labels.value(key)) : key;
}

QString stateText(const QString& object, const QString& state)
{
    if (object == u"invoice")
        return state == u"payable" ? ChangeText::tr("payable again") : ChangeText::tr("not payable");
    if (object == u"case")
        return state == u"open"       ? ChangeText::tr("open")
               : state == u"resolved" ? ChangeText::tr("resolved")
                                      : ChangeText::tr("refund due");
    const std::optional<ReservationState> reserved = reservationStateFromName(state.toStdString());
    return object == u"reservation" && reserved ? wordOf(ui::shapeOf(*reserved)) : statusWord(state).word;
}

class ChangeReader {
public:
    ChangeReader(const QJsonObject& effect, const QString& currency) : m_all(changesIn(effect)), m_currency(currency) {}

    RecordChanges read()
    {
        QVector<QVector<Change>> groups;
        for (const Change& change : std::as_const(m_all)) {
            m_result.hasCases = m_result.hasCases || (change.object == u"case" && !change.isNew());
            if (!isShown(change))
                continue;
            const auto alike = std::ranges::find_if(groups,
                                                    [&](const auto& group) { return isAlike(group[0], change); });
            (alike == groups.end() ? groups.emplace_back() : *alike) << change;
        }
        for (const QVector<Change>& group : std::as_const(groups)) {
            if (group.size() > kMostAlike || group[0].object == u"event")
                add(group[0], group.size());
            else
                for (const Change& change : group)
                    add(change, 1);
        }
        return m_result;
    }

private:
    // Entries have a table of their own. A new case or refund shows its amount in another row.
    static bool isShown(const Change& change)
    {
        if (change.object == u"entry")
            return false;
        if (!change.isNew())
            return true;
        if (change.object == u"hold")
            return change.after != u"0";
        return change.object != u"reservation" && (change.field != u"amount" || change.object == u"dispute");
    }

    static bool isAlike(const Change& a, const Change& b)
    {
        const bool isNamed = a.object == u"event" || (a.object == u"case" && a.isNew());
        return a.currency.isEmpty() && (!isNamed || a.name == b.name)
               && std::tie(a.object, a.field, a.before, a.after) == std::tie(b.object, b.field, b.before, b.after);
    }

    QString valueText(const Change& change, const QString& value) const
    {
        if (value.isEmpty())
            return u"–"_s;
        if (change.field == u"status")
            return stateText(change.object, value);
        const auto currency = Currency::fromCode(change.currency.toStdString());
        return currency && change.currency == m_currency
                   ? formatter().amount(value.toLongLong(), currency->exponent())
                   : moneyIn({{u"amountMinor"_s, value.toLongLong()}, {u"currency"_s, change.currency}});
    }

    static QString counted(const QString& text, qsizetype count)
    {
        return count == 1 ? text : u"%1 (%2)"_s.arg(text, formatter().count(count));
    }

    // Names the record where the action changes several.
    QString rowLabel(const Change& change) const
    {
        if (change.object == u"case" && change.field == u"status")
            return ChangeText::tr("Case %1").arg(change.id);
        if (change.object == u"invoice")
            return ChangeText::tr("Invoice %1").arg(change.name);
        const bool hasOthers = std::ranges::any_of(m_all, [&change](const Change& other) {
            return other.object == change.object && other.id != change.id && isShown(other);
        });
        const QString name = nameOf(change);
        return hasOthers && !name.isEmpty() ? labelOf(change) + u" · "_s + name : labelOf(change);
    }

    QString nameOf(const Change& change) const
    {
        if (change.object == u"case" || change.object == u"hold")
            return cases::caseWords(change.name).name;
        if (change.object != u"reservation")
            return change.name;
        const auto operation = std::ranges::find_if(m_all, [&change](const Change& other) {
            return other.id == change.id && other.field == u"status" && other.object != u"reservation";
        });
        return operation == m_all.end() ? QString() : operation->name;
    }

    void add(const Change& change, qsizetype count)
    {
        if (change.object == u"event") {
            const QString sentence = change.field == u"webhook" ? ChangeText::tr("%1 gets the webhook %2")
                                                                : ChangeText::tr("%1 has no webhook for %2");
            m_result.notices << Fact{ChangeText::tr("Merchant"),
                                     counted(sentence.arg(change.name, change.after), count)};
        } else if (change.object == u"case" && change.isNew()) {
            QString text = cases::caseWords(change.name).name;
            for (const Change& amount : std::as_const(m_all))
                if (count == 1 && amount.object == u"case" && amount.id == change.id && amount.field == u"amount")
                    text += u", "_s + valueText(amount, amount.after);
            m_result.notices << Fact{ChangeText::tr("New case"), counted(text, count)};
        } else {
            m_result.rows << ChangeRow{count == 1 ? rowLabel(change) : counted(labelOf(change), count),
                                       {valueText(change, change.before), valueText(change, change.after)}};
        }
    }

    const QVector<Change> m_all;
    const QString m_currency;
    RecordChanges m_result;
};

} // namespace

RecordChanges recordChangesOf(const QJsonObject& effect, const QString& currency)
{
    RecordChanges changes = ChangeReader(effect, currency).read();
    if (effect[u"changesProblem"_s] == u"too_many"_s)
        changes.problem = ChangeText::tr("There are too many records to list every change. Reservations, invoices, "
                                         "cases and webhooks follow each operation's outcome.");
    else if (effect.contains(u"changesProblem"_s))
        changes.problem = ChangeText::tr("Changes to invoices, cases, held money and webhooks cannot be listed now.");
    return changes;
}

} // namespace tekil::ui::actions
