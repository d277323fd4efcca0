#include "ui/transfers/transfers_page.h"

#include "sql_console.h"
#include "ui/db/problem.h"
#include "ui/records/transfers/movement_text.h"
#include "ui/widgets/text/format.h"

namespace tekil::ui::transfers {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kWithdrawalsTab = 0, kTransfersTab = 1;

} // namespace

TransfersPage::TransfersPage(Session* session)
    : m_session(session), m_withdrawals(new MovementPanel(session, MovementKind::Withdrawal)),
      m_transfers(new MovementPanel(session, MovementKind::Transfer))
{
    header().row->insertWidget(1, tabs());
    setTabs({m_withdrawals, m_transfers});
    connect(this, &DeskPage::statusChanged, this, [this] {
        header().subtitle->setText(static_cast<ListPage*>(current())->header().subtitle->text()); // "as of", if stale
    });
}

void TransfersPage::showFiltered(const QString& filter)
{
    tabs()->setCurrentIndex(kWithdrawalsTab);
    m_withdrawals->showFiltered(filter);
}

void TransfersPage::open(const QString& link)
{
    tabs()->setCurrentIndex(link.startsWith(u"transfer/"_s) ? kTransfersTab : kWithdrawalsTab);
    current()->open(link);
}

FindHit TransfersPage::hitOf(const Movement& movement, const QString& by)
{
    return {.id = movement.link(),
            .shape = movementState(movement.status).shape,
            .title = movementTitle(movement),
            .amount = amountText(movement.amount),
            .detail = movement.merchant + u" · "_s + movement.key + u" · "_s + formatter().full(movement.createdUs),
            .by = by};
}

QString TransfersPage::foundBy(const QString& code)
{
    return code == u"id"_s            ? tr("ID")
           : code == u"key"_s         ? tr("idempotency key")
           : code == u"metadata"_s    ? tr("metadata")
           : code == u"refused_key"_s ? tr("already used this key's reference")
                                      : tr("reference");
}

void TransfersPage::find(const QString& text, std::function<void(const FindAnswer&)> then)
{
    m_session->cancel(m_find);
    const QString wanted = text.trimmed();
    auto values = metadataSearch(wanted);
    values += {{u":word"_s, wanted}, {u":prefix"_s, QString(likeEscaped(wanted) + u'%')}};
    m_find = m_session->ask(Lane::Inspector, kept({statement(sql::console::transfers::find, values)}), this,
                            [this, then = std::move(then)](const Answer& got) {
                                if (got.failed())
                                    return then({.hits = {}, .problem = problemOf(*got.error).what});
                                if (got.rows.front().isEmpty())
                                    return then({});
                                describe(got.rows.front(), then);
                            });
}

void TransfersPage::describe(const Rows& matches, std::function<void(const FindAnswer&)> then)
{
    QStringList ids;
    for (const Row& match : matches)
        ids << match.text(0);
    const Query list = movementList()
                           .where(u"ids"_s, {{u":ids"_s, QString(u'{' + ids.join(u',') + u'}')}})
                           .value(u":limit"_s, ids.size())
                           .build();
    m_find = m_session->ask(Lane::Inspector, {list}, this, [matches, then = std::move(then)](const Answer& got) {
        FindAnswer answer;
        if (got.failed())
            answer.problem = problemOf(*got.error).what;
        for (const Row& match : matches)
            for (const Row& row : got.rows.value(0))
                if (row.text(0) == match.text(0))
                    answer.hits << hitOf(movementOf(row), foundBy(match.text(1)));
        then(answer);
    });
}

} // namespace tekil::ui::transfers
