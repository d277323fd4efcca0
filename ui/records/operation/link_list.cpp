#include "ui/records/operation/link_list.h"

#include "ui/records/actions/action_words.h"
#include "ui/records/actions/provider_evidence.h"
#include "ui/records/cases/case_kinds.h"
#include "ui/records/days/account_names.h"
#include "ui/records/operation/operation.h"
#include "ui/toolkit/widgets/inputs/controls.h"

#include <QBoxLayout>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

RelatedRecord placeOfKind(const QString& kind, const QString& id)
{
    static const QHash<QString, std::pair<QString, QString>> places{
        {u"source"_s, {u"accounts"_s, {}}},
        {u"target"_s, {u"accounts"_s, {}}},
        {u"account"_s, {u"accounts"_s, {}}},
        {u"request"_s, {u"approvals"_s, {}}},
        {u"message"_s, {u"inbox"_s, u"message/"_s}},
        {u"case"_s, {u"inbox"_s, u"case/"_s}},
        {u"payout"_s, {u"reconciliation"_s, u"payout/"_s}},
        {u"suggestion"_s, {u"inbox"_s, u"suggestion/"_s}},
        {u"file"_s, {u"reconciliation"_s, u"file/"_s}},
        {u"line"_s, {u"reconciliation"_s, u"file/"_s}},
        {u"bank_entry"_s, {u"reconciliation"_s, u"file/"_s}}};
    const auto [page, prefix] = places.value(kind, {u"record"_s, {}});
    return {{}, page, prefix + id};
}

LinkList::LinkList()
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(px(2));
}

QString LinkList::textOf(const Row& row)
{
    const QString kind = row.text(0), target = row.text(1), name = row.text(2), state = row.text(3);
    if (kind == u"source" || kind == u"target")
        return (kind == u"source" ? tr("From account %1") : tr("To account %1")).arg(target)
               + (name.isEmpty() ? QString() : u" · "_s + collectionName(name));
    if (kind == u"request") {
        const std::optional<ActionState> known = actionStateFromName(state.toStdString());
        return tr("Approval request: %1 · %2").arg(actions::kindWord(name), known ? actions::stateWord(*known) : state);
    }
    if (kind == u"case")
        return (state == u"open" ? tr("Case %1, open: %2") : tr("Case %1, resolved: %2"))
            .arg(target, cases::caseWords(name).name);
    if (kind == u"message")
        return (state == u"parked" ? tr("Message %1 is parked") : tr("Message %1 is not delivered yet")).arg(name);
    const QString amount = actions::moneyIn(
        {{u"amountMinor"_s, qint64{row.int64Or(4, 0)}}, {u"currency"_s, row.text(5)}});
    if (kind == u"payout")
        return tr("Payout of %1").arg(amount) + (name.isEmpty() ? QString() : u" · "_s + name);
    if (kind == u"line" || kind == u"bank_entry")
        return (kind == u"line" ? tr("Settlement line of %1: %2, line %3") : tr("Bank entry of %1: %2, line %3"))
            .arg(amount, name, state.isEmpty() ? u"–"_s : state);
    return (kind == u"refund"            ? tr("Refund of %1: %2", "money, a state")
            : kind == u"dispute"         ? tr("Dispute of %1: %2")
            : kind == u"invoice_payment" ? tr("Other payment of this invoice, %1: %2")
                                         : tr("Payment of %1: %2"))
        .arg(amount, statusWord(state).word);
}

void LinkList::setRows(const Rows& rows)
{
    QVector<RelatedRecord> links;
    for (const Row& row : rows) {
        links << placeOfKind(row.text(0), row.text(1));
        links.back().text = textOf(row);
    }
    setLinks(links);
}

void LinkList::setLinks(const QVector<RelatedRecord>& links)
{
    setVisible(!links.isEmpty());
    if (links == m_links)
        return;
    m_links = links;
    for (QWidget* line : findChildren<QWidget*>(Qt::FindDirectChildrenOnly)) { // one may be handling a click
        line->setParent(nullptr);
        line->deleteLater();
    }
    for (const RelatedRecord& link : links) {
        auto* line = new QWidget;
        auto* row = new QHBoxLayout(line);
        row->setContentsMargins(0, 0, 0, 0);
        auto* text = new Label(link.text, Face::Second, QFont::Normal, link.page.isEmpty() ? Ink::Second : Ink::First);
        text->setWordWrap(true);
        text->setSelectable();
        row->addWidget(text, 1);
        if (!link.page.isEmpty()) {
            auto* open = new IconButton(Icon::Open, tr("Open: %1").arg(link.text));
            connect(open, &IconButton::clicked, this, [this, link] { Q_EMIT recordWanted(link.page, link.record); });
            row->addWidget(open, 0, Qt::AlignTop);
        }
        layout()->addWidget(line);
    }
}

} // namespace tekil::ui
