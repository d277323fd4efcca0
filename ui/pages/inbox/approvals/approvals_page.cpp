// One reading gives the list of the tab and the counts of those where work waits.
#include "ui/pages/inbox/approvals/approvals_page.h"

#include "core/base/uuid.h"
#include "sql_console.h"
#include "ui/pages/inbox/approvals/request_export.h"
#include "ui/records/actions/action_words.h"
#include "ui/records/actions/request_store.h"
#include "ui/toolkit/texts/act_words.h"
#include "ui/toolkit/widgets/tables/record_view.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QBoxLayout>
#include <QItemSelectionModel>
#include <QSettings>
#include <QTimer>

#include <algorithm>
#include <utility>

namespace tekil::ui::actions {

using namespace Qt::Literals::StringLiterals;

namespace {

// Up to when this person was told what became of requests, also by an earlier run of the program.
QString newsKey(const SessionFacts& facts)
{
    return u"approvals/toldUs/"_s + QString::fromLatin1((facts.database + u'/' + facts.login).toUtf8().toHex());
}

MessageBand::Kind bandOf(RequestState state)
{
    switch (state) {
    case RequestState::Executed: return MessageBand::Kind::Quiet;
    case RequestState::Failed: return MessageBand::Kind::Failed;
    case RequestState::Unknown: return MessageBand::Kind::Unknown;
    case RequestState::Pending:
    case RequestState::Approved:
    case RequestState::Rejected:
    case RequestState::SentBack:
    case RequestState::Withdrawn:
    case RequestState::Stale:
    case RequestState::Expired:
    case RequestState::Executing: return MessageBand::Kind::Warning;
    }
    return MessageBand::Kind::Warning;
}

QString slotOf(ApprovalsPage::Tab tab)
{
    switch (tab) {
    case ApprovalsPage::Tab::ForMe: return u"for_me"_s;
    case ApprovalsPage::Tab::Mine: return u"mine"_s;
    case ApprovalsPage::Tab::Decided: return u"decided"_s;
    case ApprovalsPage::Tab::Expired: return u"expired"_s;
    }
    return {};
}

} // namespace

ApprovalsPage::ApprovalsPage(Session* session)
    : WorkPage(session, u"request/"_s,
               {.id = u"approvals"_s,
                .source = new RequestSource(session),
                .detail = new RequestDetail(session),
                .actions = recovery::workActions(),
                .listWidth = 340,
                .reading = ListSpec::Reading::OnWorkChanges,
                .adjustExport = [this](TableExport& list) { adjustRequestExport(list, slotOf(tab())); }}),
      m_tabs(new CountTabs)
{
    showAsRequestCards(*table());
    for (const QString& name : {decides() ? tr("To approve") : tr("Pending"), tr("Mine"), tr("Decided"), tr("Expired")})
        m_tabs->add(name);
    m_tabs->setAccessibleName(tr("Request filter"));
    column()->insertWidget(1, m_tabs);
    header().row->addWidget(views());
    connect(m_tabs, &QTabBar::currentChanged, this, [this] {
        m_loaded = false;
        source()->tab = slotOf(tab());
        model()->startOver({filter(), {}});
        table()->setEmptyText(emptyText());
    });
    // Approve must not stay beside a list that lacks its request.
    connect(filterBar(), &FilterBar::chosen, this, [this, shown = QString()]() mutable {
        if (std::exchange(shown, filter()) == filter())
            return;
        table()->clearSelection();
        detail()->open({});
    });
    acts()->setVisible(whyNot(session->facts().role, u"operations"_s).isEmpty());
    connect(spec().source, &ListSource::received, this, &ApprovalsPage::takeCounts);
    connect(model(), &RecordModel::statusChanged, this, &ApprovalsPage::followRows);
    connect(detail(), &RequestDetail::decided, this, &ApprovalsPage::refreshRows);
    connect(detail(), &RequestDetail::decided, this, [this] {
        if (isVisible())
            focusContent();
    });
    connect(detail(), &RequestDetail::refusedUnseen, this, [this](const QString& id, const ActState& state) {
        const ActMessage message = messageOf(state);
        Q_EMIT newsCame({id, message.kind, tr("The action “%1” did not succeed.").arg(state.what),
                         message.sentence + u' ' + message.whatToDo});
    });
    source()->newsSinceUs
        = QSettings().value(newsKey(session->facts()), qlonglong(session->serverNowUs())).toLongLong();
    start();
}

void ApprovalsPage::tick()
{
    ListPage::tick();
    table()->mainView()->viewport()->update(); // the cards count down
}

void ApprovalsPage::find(const QString& text, std::function<void(const FindAnswer&)> then)
{
    session()->cancel(m_find);
    const QString wanted = text.trimmed();
    if (!Uuid::fromText(wanted.toStdString()))
        return then({});
    m_find = session()->ask(
        Lane::Inspector, kept({statement(sql::console::actions::find, {{u":request_id"_s, wanted}})}), this,
        [then](const Answer& got) {
            FindAnswer answer;
            if (!got.failed())
                for (const Row& row : got.rows.front()) {
                    FindHit hit;
                    hit.id = row.text(0);
                    hit.icon = Icon::Approvals;
                    hit.title = kindWord(row.text(1));
                    if (!row.isNull(3) && !row.isNull(5))
                        hit.amount = formatter().money(row.int64(3), static_cast<int>(row.int64(5)), row.text(4));
                    hit.detail = row.text(6) + u" · "_s + formatter().full(row.int64(7));
                    hit.by = tr("request");
                    answer.hits << hit;
                }
            then(answer);
        });
}

void ApprovalsPage::takeCounts(const Answer& answer)
{
    const RequestLists lists = listsOf(answer);
    tellNews(lists.news);
    m_tabs->setCount(static_cast<int>(Tab::ForMe), lists.waiting);
    m_tabs->setCount(static_cast<int>(Tab::Mine), lists.mine);
    m_mine = lists.mine;
    const int before = badge();
    m_waiting = lists.waiting;
    if (std::exchange(m_returned, lists.returned) < lists.returned && !isVisible())
        QTimer::singleShot(0, this, [this] { showTab(Tab::Mine); }); // the badge leads to the returned request
    if (badge() != before)
        Q_EMIT badgeChanged();
}

// Whoever made or approved a request is told how it ended, whatever they do now; not where it is in sight.
void ApprovalsPage::tellNews(const QVector<RequestNews>& news)
{
    for (const RequestNews& one : news) {
        const RequestHead& head = one.request.head;
        source()->newsSinceUs = std::max(source()->newsSinceUs, one.atUs);
        if (head.state == RequestState::Withdrawn)
            Q_EMIT newsCame({head.id, {}, {}, {}});
        else if (!isVisible() || detail()->recordId() != head.id)
            Q_EMIT newsCame({head.id, bandOf(head.state), newsSentence(one.request), stateSentence(one.request)});
    }
    if (!news.isEmpty())
        QSettings().setValue(newsKey(session()->facts()), qlonglong(source()->newsSinceUs));
}

// A request that has left the list stays open: no other one comes under the hand that has just decided.
// A newly shown tab opens its first request.
void ApprovalsPage::followRows()
{
    if (model()->status().kind != RecordStatus::Kind::Ready)
        return;
    const QString opened = detail()->recordId();
    const bool isNewTab = !std::exchange(m_loaded, true);
    if (model()->rowOf(opened) < 0 && model()->rowCount() > 0 && (isNewTab || opened.isEmpty()))
        open(model()->recordId(0));
    else if (opened.isEmpty())
        detail()->showNothing(tr("No request selected."), tr("Create a request from a payment's details."));
    else if (table()->currentId() != opened)
        table()->select(opened);
}

bool ApprovalsPage::decides() const
{
    return whyNot(session()->facts().role, u"finance"_s).isEmpty();
}

EmptyText ApprovalsPage::emptyText() const
{
    using enum EmptyText::Kind;
    if (!filter().isEmpty())
        return {NothingMatches, tr("No items match."), {}, tr("Clear filter")};
    switch (tab()) {
    case Tab::ForMe:
        if (decides())
            return {AllDone, tr("No requests need your approval."), {}, {}};
        return {AllDone, tr("No pending requests."), tr("Finance approves requests."), {}};
    case Tab::Mine:
        return {AllDone, tr("You have no open requests."), tr("Request a refund from a payment's details."), {}};
    case Tab::Decided: return {NothingYet, tr("No decided requests yet."), {}, {}};
    case Tab::Expired: return {NothingYet, tr("No expired requests."), {}, {}};
    }
    return {};
}

QString ApprovalsPage::countText(std::int64_t /*count*/, bool /*isExact*/) const
{
    return decides() ? tr("%n to approve", nullptr, m_waiting) : tr("%n pending", nullptr, m_waiting);
}

QStringList ApprovalsPage::statusParts() const
{
    QStringList parts = ListPage::statusParts();
    if (tab() == Tab::Decided)
        parts << tr("Latest %n, newest first.", nullptr, model()->rowCount());
    if (m_mine > 0)
        parts << tr("%n of yours open", nullptr, m_mine);
    return parts;
}

} // namespace tekil::ui::actions
