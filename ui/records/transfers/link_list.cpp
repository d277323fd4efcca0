#include "ui/records/transfers/link_list.h"

#include "ui/records/actions/action_words.h"
#include "ui/records/actions/provider_evidence.h"
#include "ui/records/cases/case_kinds.h"
#include "ui/widgets/inputs/controls.h"

#include <QBoxLayout>

namespace tekil::ui::transfers {

using namespace Qt::Literals::StringLiterals;

LinkList::LinkList() : m_column(new QVBoxLayout(this))
{
    m_column->setContentsMargins(0, 0, 0, 0);
    m_column->setSpacing(0);
}

RelatedRecord LinkList::linkOf(const Row& row)
{
    const QString kind = row.text(0), target = row.text(1), code = row.text(2), state = row.text(3);
    if (kind == u"source"_s || kind == u"target"_s)
        return {(kind == u"source"_s ? tr("From account %1 · %2") : tr("To account %1 · %2")).arg(target, code),
                u"accounts"_s, target};
    if (kind == u"request"_s) {
        const std::optional<ActionState> known = actionStateFromName(state.toStdString());
        return {
            tr("Approval request: %1 · %2").arg(actions::kindWord(code), known ? actions::stateWord(*known) : state),
            u"approvals"_s, target};
    }
    if (kind == u"case"_s)
        return {(state == u"open"_s ? tr("Case %1, open: %2") : tr("Case %1, resolved: %2"))
                    .arg(target, cases::caseWords(code).name),
                u"reconciliation"_s, u"case/"_s + target};
    if (kind == u"message"_s)
        return {(state == u"parked"_s ? tr("Message %1 is parked") : tr("Message %1 is not delivered yet")).arg(code),
                u"messages"_s, target};
    const QString amount = actions::moneyIn(
        {{u"amountMinor"_s, qint64{row.int64Or(5, 0)}}, {u"currency"_s, row.text(6)}});
    return {(kind == u"line"_s ? tr("Settlement line of %1: %2, line %3") : tr("Bank entry of %1: %2, line %3"))
                .arg(amount, row.text(4), state.isEmpty() ? u"–"_s : state),
            u"reconciliation"_s, u"file/"_s + target};
}

void LinkList::setRows(const Rows& rows)
{
    QVector<RelatedRecord> links;
    for (const Row& row : rows)
        links << linkOf(row);
    if (links == m_links)
        return;
    m_links = links;
    qDeleteAll(findChildren<QWidget*>(Qt::FindDirectChildrenOnly));
    for (const RelatedRecord& link : links) {
        auto* line = new QWidget;
        auto* text = new Label(link.text, Face::Second);
        text->setElided(true);
        text->setToolTip(plainToolTip(link.text));
        auto* open = new IconButton(Icon::Open, tr("Open: %1").arg(link.text));
        connect(open, &IconButton::clicked, this, [this, link] { Q_EMIT recordWanted(link.page, link.record); });
        auto* row = new QHBoxLayout(line);
        row->setContentsMargins(0, 0, 0, 0);
        row->addWidget(text, 1);
        row->addWidget(open);
        m_column->addWidget(line);
    }
}

} // namespace tekil::ui::transfers
