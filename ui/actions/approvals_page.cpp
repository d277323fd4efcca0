// One reading gives the list of the tab and the counts of those where work waits.
#include "ui/actions/approvals_page.h"

#include "core/base/uuid.h"
#include "sql_console.h"
#include "ui/actions/request_detail.h"
#include "ui/actions/request_list.h"
#include "ui/db/list_query.h"
#include "ui/db/problem.h"
#include "ui/records/actions/action_words.h"
#include "ui/records/actions/request_store.h"
#include "ui/shell/act_words.h"
#include "ui/widgets/inputs/count_tabs.h"
#include "ui/widgets/text/format.h"

#include <QBoxLayout>
#include <QEvent>
#include <QItemSelectionModel>
#include <QPainter>
#include <QSettings>

#include <algorithm>
#include <utility>

namespace tekil::ui::actions {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kListWidth = 340;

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

class ListColumn : public QWidget {
protected:
    void paintEvent(QPaintEvent*) override
    {
        QPainter painter(this);
        drawHairline(painter, rect(), Qt::RightEdge, tokensFor(this).lineStrong);
    }
};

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

ApprovalsPage::ApprovalsPage(Session* session, QWidget* parent)
    : DeskPage(parent), m_session(session), m_model(new RequestListModel(this)), m_list(new RequestList),
      m_detail(new RequestDetail(session)), m_tabs(new CountTabs), m_title(new Label({}, Face::Title, QFont::Bold)),
      m_empty(new Label({}, Face::Second, QFont::Normal, Ink::Second)),
      m_emptyWay(new Label({}, Face::Second, QFont::Normal, Ink::Second)),
      m_failure(new MessageBand(MessageBand::Kind::Failed)), m_retry(m_failure->addButton({}))
{
    build();
    connect(m_retry, &Button::clicked, this, &ApprovalsPage::reload);
    connect(session, &Session::changed, this, &ApprovalsPage::reload);
    connect(session, &Session::stateChanged, this, &DeskPage::statusChanged);
    connect(m_tabs, &QTabBar::currentChanged, this, [this](int tab) { showTab(static_cast<Tab>(tab)); });
    connect(m_list->selectionModel(), &QItemSelectionModel::currentChanged, this, [this](const QModelIndex& now) {
        const RequestHead* head = m_model->at(now.row());
        if (head && !m_merging)
            m_detail->open(head->id);
    });
    connect(m_detail, &RequestDetail::decided, this, &ApprovalsPage::reload);
    connect(m_detail, &RequestDetail::refusedUnseen, this, [this](const QString& id, const ActState& state) {
        const ActMessage message = messageOf(state);
        Q_EMIT newsCame({id, message.kind, state.what + u": "_s + message.sentence, message.whatToDo});
    });
    connect(m_detail, &RequestDetail::paymentWanted, this,
            [this](const QString& id) { Q_EMIT recordWanted(u"payments"_s, id); });
    connect(m_detail, &RequestDetail::settlementWanted, this,
            [this](const QString& id) { Q_EMIT recordWanted(u"reconciliation"_s, id); });
    m_newsSinceUs = QSettings().value(newsKey(session->facts()), qlonglong(session->serverNowUs())).toLongLong();
    retranslate();
    reload();
}

void ApprovalsPage::build()
{
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(0);
    auto* left = new ListColumn;
    left->setFixedWidth(px(kListWidth));
    auto* column = new QVBoxLayout(left);
    column->setContentsMargins(0, px(12), 1, 0);
    column->setSpacing(0);
    auto* head = new QHBoxLayout;
    head->setContentsMargins(px(16), 0, px(16), px(8));
    head->addWidget(m_title);
    column->addLayout(head);
    for (int i = 0; i < 4; ++i)
        m_tabs->add({});
    column->addWidget(m_tabs);
    m_failure->hide();
    column->addWidget(m_failure);
    m_list->setRequests(m_model);
    column->addWidget(m_list, 1);
    auto* below = new QVBoxLayout;
    below->setContentsMargins(px(16), px(12), px(16), px(16));
    below->setSpacing(px(2));
    for (Label* line : {m_empty, m_emptyWay}) {
        line->setWordWrap(true);
        below->addWidget(line);
    }
    column->addLayout(below);
    column->addStretch(0);
    row->addWidget(left);
    row->addWidget(m_detail, 1);
}

QString ApprovalsPage::id() const
{
    return u"approvals"_s;
}

QString ApprovalsPage::word() const
{
    return tr("Approvals");
}

void ApprovalsPage::showTab(Tab tab)
{
    m_tabs->setCurrentIndex(static_cast<int>(tab));
    if (m_tab == tab)
        return;
    m_tab = tab;
    m_loaded = false;
    merge({});
    reload();
}

void ApprovalsPage::focusContent()
{
    m_list->setFocus(Qt::ShortcutFocusReason);
}

void ApprovalsPage::refreshNow()
{
    reload();
    m_detail->refresh();
}

void ApprovalsPage::tick()
{
    if (m_session->state().reads())
        m_model->setNow(m_session->serverNowUs());
    m_detail->tick();
}

void ApprovalsPage::open(const QString& requestId)
{
    m_detail->open(requestId);
    if (const int row = m_model->rowOf(requestId); row >= 0)
        m_list->setCurrentIndex(m_model->index(row));
}

void ApprovalsPage::find(const QString& text, std::function<void(const FindAnswer&)> then)
{
    m_session->cancel(m_find);
    const QString wanted = text.trimmed();
    if (!Uuid::fromText(wanted.toStdString()))
        return then({});
    m_find = m_session->ask(Lane::Inspector, {statement(sql::console::actions::find, {{u":request_id"_s, wanted}})},
                            this, [then](const Answer& got) {
                                FindAnswer answer;
                                if (!got.failed())
                                    for (const Row& row : got.rows.front()) {
                                        FindHit hit;
                                        hit.id = row.text(0);
                                        hit.icon = Icon::Approvals;
                                        hit.title = kindWord(row.text(1));
                                        if (!row.isNull(3) && !row.isNull(5))
                                            hit.amount = formatter().money(row.int64(3), static_cast<int>(row.int64(5)),
                                                                           row.text(4));
                                        hit.detail = row.text(6) + u" · "_s + formatter().full(row.int64(7));
                                        hit.by = tr("request");
                                        answer.hits << hit;
                                    }
                                then(answer);
                            });
}

void ApprovalsPage::reload()
{
    if (!m_session->state().reads())
        return;
    m_session->cancel(m_request);
    m_request = m_session->ask(Lane::Read, listQueries(slotOf(m_tab), m_newsSinceUs), this,
                               [this](const Answer& got) { answer(got); });
}

void ApprovalsPage::answer(const Answer& got)
{
    if (got.failed()) {
        if (got.error->code == ErrorCode::DatabaseUnavailable)
            return; // the window says so, and it is read again when the connection is back
        m_failure->setText(tr("The requests could not be read."), problemOf(*got.error).whatToDo);
        m_failure->show();
        return showEmpty();
    }
    m_failure->hide();
    const RequestLists lists = listsOf(got);
    m_model->setNow(m_session->serverNowUs());
    merge(lists.requests);
    tellNews(lists.news);
    m_tabs->setCount(static_cast<int>(Tab::ForMe), lists.waiting);
    m_tabs->setCount(static_cast<int>(Tab::Mine), lists.mine);
    m_mine = lists.mine;
    if (std::exchange(m_waiting, lists.waiting) != lists.waiting)
        Q_EMIT badgeChanged();
    if (!std::exchange(m_loaded, true) || m_detail->requestId().isEmpty())
        chooseFirst();
    showEmpty();
    Q_EMIT statusChanged();
}

// Whoever made or approved a request is told how it ended, whatever they do now; not where it is in sight.
void ApprovalsPage::tellNews(const QVector<RequestNews>& news)
{
    for (const RequestNews& one : news) {
        const RequestHead& head = one.request.head;
        m_newsSinceUs = std::max(m_newsSinceUs, one.atUs);
        if (!isVisible() || m_detail->requestId() != head.id)
            Q_EMIT newsCame({head.id, bandOf(head.state), newsSentence(one.request), stateSentence(one.request)});
    }
    if (!news.isEmpty())
        QSettings().setValue(newsKey(m_session->facts()), qlonglong(m_newsSinceUs));
}

// A request that has left the list stays open: no other one comes under the hand that has just decided.
void ApprovalsPage::merge(const QVector<RequestHead>& requests)
{
    m_merging = true;
    m_model->setRequests(requests);
    const int row = m_model->rowOf(m_detail->requestId());
    if (row >= 0)
        m_list->setCurrentIndex(m_model->index(row));
    else
        m_list->selectionModel()->clear();
    m_merging = false;
    // As high as its entries, so that what stands below follows them.
    const int entries = m_model->rowCount();
    m_list->setVisible(entries > 0);
    m_list->setMaximumHeight(entries * m_list->sizeHintForRow(0));
}

// The one that waits longest; where nothing waits the page says so. What is open stays open: it is followed to its end.
void ApprovalsPage::chooseFirst()
{
    if (const int row = m_model->rowOf(m_detail->requestId()); row >= 0)
        return m_list->setCurrentIndex(m_model->index(row));
    if (m_model->rowCount() > 0)
        m_list->setCurrentIndex(m_model->index(0));
    else if (m_detail->requestId().isEmpty())
        m_detail->showNothing(tr("No request is chosen."), tr("Requests are made from the record of a payment."));
}

void ApprovalsPage::showEmpty()
{
    if (!m_loaded) {
        m_empty->clear();
        m_emptyWay->clear();
        return;
    }
    const bool decides = whyNot(m_session->facts().role, u"finance"_s).isEmpty();
    const int shown = m_model->rowCount();
    switch (m_tab) {
    case Tab::ForMe:
        m_empty->setText(!decides    ? shown > 0 ? tr("Nothing else waits.") : tr("No request waits.")
                            : shown > 0 ? tr("Nothing else waits for you.")
                                     : tr("Nothing waits for you."));
        m_emptyWay->setText(decides ? QString() : tr("Requests are decided by finance."));
        return;
    case Tab::Mine:
        m_empty->setText(shown > 0 ? QString() : tr("You have no open request."));
        m_emptyWay->setText(shown > 0 ? tr("Another person decides your requests.")
                                      : tr("Ask for a reversal from the record of a payment."));
        return;
    case Tab::Decided:
        m_empty->setText(shown > 0 ? tr("The last %n, newest first.", nullptr, shown) : tr("Nothing was decided yet."));
        m_emptyWay->clear();
        return;
    case Tab::Expired:
        m_empty->setText(shown > 0 ? tr("Nothing of this has moved any money.") : tr("No request has expired."));
        m_emptyWay->clear();
        return;
    }
}

QStringList ApprovalsPage::statusParts() const
{
    if (!m_loaded)
        return {m_failure->isVisibleTo(this) ? tr("could not be read") : tr("being read")};
    const bool decides = whyNot(m_session->facts().role, u"finance"_s).isEmpty();
    QStringList parts{decides ? tr("%n for you", nullptr, m_waiting) : tr("%n wait", nullptr, m_waiting)};
    if (m_mine > 0)
        parts << tr("%n of yours", nullptr, m_mine);
    if (!m_session->state().reads() && m_session->dataAsOfUs() > 0)
        parts.front() += u", "_s + tr("as of %1").arg(formatter().shortTime(m_session->dataAsOfUs()));
    return parts;
}

void ApprovalsPage::showEvent(QShowEvent* event)
{
    DeskPage::showEvent(event);
    reload();
}

void ApprovalsPage::retranslate()
{
    const bool decides = whyNot(m_session->facts().role, u"finance"_s).isEmpty();
    m_title->setText(tr("Approvals"));
    m_tabs->setTabText(static_cast<int>(Tab::ForMe), decides ? tr("For you") : tr("Waiting"));
    m_tabs->setTabText(static_cast<int>(Tab::Mine), tr("Yours"));
    m_tabs->setTabText(static_cast<int>(Tab::Decided), tr("Decided"));
    m_tabs->setTabText(static_cast<int>(Tab::Expired), tr("Expired"));
    m_tabs->setAccessibleName(tr("Which requests"));
    m_list->setAccessibleName(tr("Requests"));
    m_retry->setText(tr("Try again"));
    showEmpty();
}

void ApprovalsPage::changeEvent(QEvent* event)
{
    DeskPage::changeEvent(event);
    if (event->type() != QEvent::LanguageChange)
        return;
    retranslate();
    m_list->viewport()->update();
    Q_EMIT statusChanged();
}

void ApprovalsPage::paintEvent(QPaintEvent*)
{
    QPainter(this).fillRect(rect(), tokensFor(this).base);
}

} // namespace tekil::ui::actions
