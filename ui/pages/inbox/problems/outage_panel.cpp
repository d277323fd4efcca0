#include "ui/pages/inbox/problems/outage_panel.h"

#include "sql_console.h"
#include "ui/records/actions/action_words.h"
#include "ui/records/actions/bulk_subject.h"
#include "ui/records/operation/link_list.h"
#include "ui/records/operation/operation.h"
#include "ui/records/operation/possible_actions.h"
#include "ui/records/payments/payment_words.h"
#include "ui/toolkit/db/filter_syntax.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QBoxLayout>
#include <QCoreApplication>

namespace tekil::ui::inbox {

using namespace Qt::Literals::StringLiterals;

namespace {

// Of sql/console/inbox/outage.sql.
constexpr int kId = 0, kReference = 1, kMinor = 2, kExponent = 3, kCurrency = 4, kCanInquire = 5, kLatestNote = 6;

constexpr qsizetype kListed = 12;
const QString kExecuted = u"resolve_many_charged"_s, kNotExecuted = u"resolve_many_not_charged"_s;

} // namespace

OutagePanel::OutagePanel(Session* session)
    : RecordInspector(session), m_finding(new MessageBand(MessageBand::Kind::Unknown)), m_links(new LinkList),
      m_rest(new Label({}, Face::Second, QFont::Normal, Ink::Second))
{
    arrange(stacked({m_links, m_rest}),
            {{u"ask"_s, {}}, {u"resolve"_s, {}}, {kExecuted, {}}, {kNotExecuted, {}}, {u"list"_s, {}}});
    body()->insertWidget(1, m_finding);
    acts()->setMembers(u"resolve"_s, {kExecuted, kNotExecuted});
    connect(m_links, &LinkList::recordWanted, this, &DetailView::recordWanted);
    connect(session, &Session::stateChanged, this, &OutagePanel::showActions);
    present();
}

void OutagePanel::showProblem(const InboxProblem& problem)
{
    if (problem.id != m_problem.id)
        m_operations.clear();
    m_problem = problem;
    open(problem.id);
    present();
}

QStringList OutagePanel::operationIds() const
{
    QStringList ids;
    for (const QString& item : m_problem.itemIds)
        ids << item.section(u'/', 1);
    return ids;
}

void OutagePanel::received(const Answer& answer)
{
    m_operations = answer.rows.front();
    present();
}

QString OutagePanel::advice() const
{
    static const QHash<QString, const char*> texts{
        {u"inquiry"_s,
         QT_TRANSLATE_NOOP("OutageAdvice", "Tekil keeps asking the provider, and resolves each one that it answers.")},
        {u"wait_for_file"_s,
         QT_TRANSLATE_NOOP("OutageAdvice", "This provider has no status inquiry. Its next settlement file decides.")},
        {u"mark_executed"_s, QT_TRANSLATE_NOOP("OutageAdvice", "A settlement file lists them.")},
        {u"mark_not_executed"_s,
         QT_TRANSLATE_NOOP("OutageAdvice", "The settlement file for that time does not list them.")},
        {u"check_line"_s,
         QT_TRANSLATE_NOOP("OutageAdvice", "Unmatched settlement lines have the same amounts. Check each one.")}};
    if (const char* text = texts.value(m_problem.step))
        return QCoreApplication::translate("OutageAdvice", text);
    return tr("Get their outcomes from the provider, then resolve them together.");
}

void OutagePanel::present()
{
    if (m_problem.id.isEmpty())
        return showNotice(tr("Nothing selected."), tr("Select one in the list."));
    const std::int64_t nowUs = session()->serverNowUs();
    head()->setHead({statusWord(u"Unknown"_s),
                     tr("for %1", "how long").arg(formatter().age(nowUs - m_problem.openedUs)), problemTitle(m_problem),
                     problemSubtitle(m_problem, nowUs), m_problem.amount});
    m_finding->setText(payments::reasonWords(m_problem.cause), advice());
    QVector<RelatedRecord> links;
    for (const Row& row : std::as_const(m_operations)) {
        QStringList parts{operationTitle(m_problem.kind, row.text(kReference)),
                          amountText({row.int64(kMinor), static_cast<int>(row.int64(kExponent)), row.text(kCurrency)}),
                          row.text(kLatestNote)};
        parts.removeAll(QString());
        links << RelatedRecord{parts.join(u" · "_s), u"inbox"_s, m_problem.kind + u'/' + row.text(kId)};
    }
    m_links->setLinks(links);
    const qsizetype rest = m_problem.count - kListed;
    m_rest->setText(m_problem.count > m_problem.itemIds.size()
                        ? tr("Actions apply to %1 of them at a time.").arg(formatter().count(m_problem.itemIds.size()))
                        : tr("And %1 more.").arg(formatter().count(rest)));
    m_rest->setVisible(rest > 0);
    showActions();
    showBody();
}

void OutagePanel::showActions()
{
    const QString blocked = obstacle(false);
    const bool canInquire = m_operations.isEmpty() ? m_problem.step == u"inquiry"
                                                   : m_operations.front().boolean(kCanInquire);
    acts()->button(u"ask"_s)->setText(tr("Inquire now"));
    acts()->button(u"resolve"_s)->setText(tr("Resolve"));
    acts()->button(u"list"_s)->setText(tr("Show on the Unknown page"));
    for (const QString& kind : {kExecuted, kNotExecuted})
        acts()->button(kind)->setText(
            actions::outcomeText(kind, m_problem.kind == u"payment" ? QString() : u"mixed"_s));
    for (const QString& id : {u"resolve"_s, kExecuted, kNotExecuted})
        acts()->setObstacle(id, blocked);
    acts()->setObstacle(u"ask"_s,
                        canInquire || !blocked.isEmpty() ? blocked : actionObstacleText(u"cannot_be_asked"_s));
    acts()->fold(m_problem.step == u"mark_executed"       ? QStringList{kExecuted}
                 : m_problem.step == u"mark_not_executed" ? QStringList{kNotExecuted}
                 : canInquire                             ? QStringList{u"ask"_s, u"resolve"_s}
                                                          : QStringList{u"resolve"_s});
}

void OutagePanel::act(const QString& id)
{
    if (id == u"ask")
        return Q_EMIT inquiryWanted();
    if (id == u"list")
        return Q_EMIT listWanted(u"unknown"_s, quotedTerm(u"provider:"_s, m_problem.provider));
    if (id == kExecuted || id == kNotExecuted)
        (new actions::RequestDialog(session(), id, actions::bulkSubject(id, operationIds()), this))->open();
}

QVector<Query> OutagePanel::queries() const
{
    return kept({statement(sql::console::inbox::outage,
                           {{u":ids"_s, u"{%1}"_s.arg(operationIds().mid(0, kListed).join(u','))}})});
}

} // namespace tekil::ui::inbox
