#include "ui/pages/inbox/inbox_detail.h"

#include "ui/pages/inbox/approvals/request_detail.h"
#include "ui/pages/inbox/problems/outage_panel.h"
#include "ui/records/cases/case_detail.h"
#include "ui/records/files/file_detail.h"
#include "ui/records/messages/message_detail.h"
#include "ui/records/payments/payment_inspector.h"
#include "ui/records/payouts/payout_detail.h"
#include "ui/records/suggestions/suggestion_panel.h"

#include <QStackedLayout>

namespace tekil::ui::inbox {

using namespace Qt::Literals::StringLiterals;

InboxDetail::InboxDetail(Session* session) : m_session(session), m_stack(new QStackedLayout(this))
{
    m_stack->addWidget(new RecordPane);
}

void InboxDetail::setRowActions(const QList<QAction*>& assignment, QAction* note)
{
    m_assignment = assignment;
    m_note = note;
}

DetailView* InboxDetail::panel() const
{
    return static_cast<DetailView*>(m_stack->currentWidget());
}

ActionBar* InboxDetail::actionRow() const
{
    return panel()->findChild<ActionBar*>();
}

DetailView* InboxDetail::makePanel(const QString& name)
{
    if (name == u"case")
        return new reconciliation::CaseDetail(m_session);
    if (name == u"suggestion")
        return new reconciliation::SuggestionPanel(m_session);
    if (name == u"payout")
        return new reconciliation::PayoutDetail(m_session);
    if (name == u"file")
        return new reconciliation::FileDetail(m_session);
    if (name == u"message")
        return new messages::MessageDetail(m_session);
    if (name == u"request")
        return new actions::RequestDetail(m_session);
    if (name == u"record")
        return new payments::PaymentInspector(m_session);
    auto* outage = new OutagePanel(m_session);
    connect(outage, &OutagePanel::inquiryWanted, this, &InboxDetail::inquiryWanted);
    return outage;
}

DetailView* InboxDetail::panelFor(const QString& kind)
{
    static const QStringList own = u"case suggestion payout file message request outage"_s.split(u' ');
    const QString name = own.contains(kind) ? kind : kind == u"layout" ? u"file"_s : u"record"_s;
    if (DetailView* made = m_panels.value(name))
        return made;
    DetailView* view = m_panels[name] = makePanel(name);
    m_stack->addWidget(view);
    if (auto* bar = view->findChild<ActionBar*>())
        bar->addActions(name == u"record" ? m_assignment : m_assignment + QList<QAction*>{m_note});
    connect(view, &DetailView::changed, this, &DetailView::changed);
    connect(view, &DetailView::closeRequested, this, &DetailView::closeRequested);
    connect(view, &DetailView::recordWanted, this, &InboxDetail::follow);
    connect(view, &DetailView::listWanted, this, &DetailView::listWanted);
    connect(view, &DetailView::windowOpened, this, &DetailView::windowOpened);
    return view;
}

// A request opens in the inbox too.
void InboxDetail::follow(const QString& pageId, const QString& recordId)
{
    if (pageId == u"approvals")
        Q_EMIT recordWanted(u"inbox"_s, u"request/"_s + recordId);
    else
        Q_EMIT recordWanted(pageId, recordId);
}

void InboxDetail::showProblem(const InboxProblem& problem)
{
    if (problem.count == 1 || problem.kind == u"message") {
        open(problem.panelId());
        if (auto* message = qobject_cast<messages::MessageDetail*>(panel()))
            message->setParked(QStringList(problem.itemIds).replaceInStrings(u"message/"_s, QString()));
        return;
    }
    auto* outage = static_cast<OutagePanel*>(panelFor(u"outage"_s));
    m_itemId = problem.id;
    outage->showProblem(problem);
    m_stack->setCurrentWidget(outage);
    Q_EMIT changed();
}

void InboxDetail::open(const QString& itemId)
{
    const QString kind = itemId.section(u'/', 0, 0), id = itemId.mid(itemId.indexOf(u'/') + 1);
    if (kind == u"outage" || kind == u"parked") // only a row says what belongs to it
        return;
    DetailView* view = panelFor(kind);
    m_itemId = itemId;
    if (auto* message = qobject_cast<messages::MessageDetail*>(view))
        message->setParked({id});
    view->open(id);
    m_stack->setCurrentWidget(view);
    Q_EMIT changed();
}

void InboxDetail::openInWindow(const QString& /*itemId*/)
{
    panel()->openInWindow(panel()->recordId());
}

} // namespace tekil::ui::inbox
