#include "ui/transfers/transfers_page.h"

#include "core/base/uuid.h"
#include "ui/db/problem.h"
#include "ui/records/transfers/movement_text.h"
#include "ui/widgets/text/format.h"

namespace tekil::ui::transfers {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kWithdrawalsTab = 0, kTransfersTab = 1;
constexpr int kMostHits = 8; // of one statement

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

void TransfersPage::find(const QString& text, std::function<void(const FindAnswer&)> then)
{
    m_session->cancel(m_find);
    const QString wanted = text.trimmed();
    QVector<Query> queries;
    QStringList by;
    const auto search = [&](const QString& name, const QString& fragment,
                            QVector<std::pair<QString, QVariant>> values) {
        queries << movementList()
                       .where(fragment, std::move(values))
                       .order(u"newest"_s)
                       .value(u":limit"_s, kMostHits)
                       .build();
        by << name;
    };
    if (Uuid::fromText(wanted.toStdString()))
        search(tr("ID"), u"operation"_s, {{u":operation_id"_s, wanted}});
    search(tr("idempotency key"), u"key"_s, {{u":key"_s, wanted}});
    search(tr("reference"), u"reference"_s, {{u":reference"_s, wanted}});
    search(tr("reference"), u"word"_s,
           {{u":word_prefix"_s, QString(likeEscaped(wanted) + u'%')}, {u":word"_s, wanted}});
    search(tr("metadata"), u"metadata"_s, metadataSearch(wanted));
    search(tr("already used this key's reference"), u"refused_key"_s, {{u":key"_s, wanted}});
    m_find = m_session->ask(Lane::Inspector, queries, this, [by, then = std::move(then)](const Answer& got) {
        FindAnswer answer;
        if (got.failed()) {
            answer.problem = problemOf(*got.error).what;
            return then(answer);
        }
        for (int query = 0; query < by.size(); ++query)
            for (const Row& row : got.rows.at(query))
                if (const FindHit hit = hitOf(movementOf(row), by.at(query));
                    std::ranges::count(answer.hits, hit.id, &FindHit::id) == 0)
                    answer.hits << hit;
        then(answer);
    });
}

} // namespace tekil::ui::transfers
