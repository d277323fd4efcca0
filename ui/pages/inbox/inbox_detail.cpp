#include "ui/pages/inbox/inbox_detail.h"

#include "sql_console.h"
#include "ui/pages/inbox/inbox_source.h"
#include "ui/records/assignments/work_text.h"
#include "ui/records/operation/link_list.h"
#include "ui/records/operation/revision_text.h"

#include <QStackedLayout>

namespace tekil::ui::inbox {

using namespace Qt::Literals::StringLiterals;

ItemPanel::ItemPanel(Session* session)
    : RecordInspector(session), m_advice(new Label({}, Face::Body)), m_facts(new FactsList), m_links(new LinkList),
      m_notes(new payments::NotesBlock)
{
    arrange(stacked({m_advice, m_facts, m_links, m_notes}), {u"open"_s});
    connect(m_links, &LinkList::recordWanted, this, &DetailView::recordWanted);
    connect(acts(), &ActionBar::triggered, this, [this] {
        const RelatedRecord place = placeOfKind(recordId().section(u'/', 0, 0), recordId().section(u'/', 1));
        Q_EMIT recordWanted(place.page, place.record);
    });
}

QVector<Query> ItemPanel::queries() const
{
    return kept({statement(sql::console::inbox::item, {{u":item_id"_s, recordId()}}),
                 payments::notesQuery(recordId().section(u'/', 0, 0), recordId().section(u'/', 1))});
}

void ItemPanel::received(const Answer& answer)
{
    const QJsonObject item = answer.rows.front().isEmpty() ? QJsonObject()
                                                           : jsonOf(answer.rows.front().front().text(0));
    const QVector<payments::DeskNote> notes = payments::deskNotesOf(answer.rows.back());
    if (!item.isEmpty() && item == m_item && notes == m_shownNotes)
        return showBody();
    m_item = item;
    m_shownNotes = notes;
    retranslate();
}

void ItemPanel::retranslate()
{
    if (m_item.isEmpty())
        return showNotice(tr("This item no longer waits."), {});
    const auto text = [this](QStringView name) { return m_item[name].toString(); };
    const QJsonObject details = m_item[u"details"].toObject();
    std::optional<Amount> amount;
    if (m_item[u"amount_minor"].isDouble() && m_item[u"exponent"].isDouble())
        amount = Amount{m_item[u"amount_minor"].toInteger(), m_item[u"exponent"].toInt(), text(u"currency")};
    head()->setHead(
        {{Shape::Waiting, recovery::itemKindText(text(u"kind")), {}}, {}, recovery::itemCauseText(m_item), {}, amount});
    m_advice->setText(revisionText(m_item[u"revision"].toObject(), recovery::itemAdvice(m_item)));
    const std::int64_t deadlineUs = details[u"deadline_us"].toInteger();
    QVector<Fact> facts{{tr("Reference"), text(u"reference")},
                        {tr("Merchant"), text(u"merchant")},
                        {tr("Provider"), text(u"provider")},
                        {tr("Waiting since"), timeText(m_item[u"opened_us"].toInteger())},
                        {tr("Deadline"), deadlineUs == 0 ? QString() : timeText(deadlineUs)},
                        {tr("Role"), roleName(details[u"role"].toString())},
                        {tr("Assignee"), m_item[u"assignee"].toString(tr("Unassigned"))}};
    facts.removeIf([](const Fact& fact) { return fact.value.isEmpty(); });
    m_facts->setFacts(facts);
    QVector<RelatedRecord> links;
    if (!text(u"payment_id").isEmpty())
        links << RelatedRecord{operationTitle({}, text(u"reference")), u"record"_s, text(u"payment_id")};
    m_links->setLinks(links);
    m_notes->setNotes(m_shownNotes);
    acts()->button(u"open"_s)->setText(tr("Open item"));
    showBody();
}

InboxDetail::InboxDetail(Session* session)
    : m_stack(new QStackedLayout(this)), m_record(new payments::PaymentInspector(session)),
      m_item(new ItemPanel(session))
{
    for (DetailView* view : {m_record, m_item}) {
        m_stack->addWidget(view);
        connect(view, &DetailView::changed, this, &DetailView::changed);
        connect(view, &DetailView::closeRequested, this, &DetailView::closeRequested);
        connect(view, &DetailView::recordWanted, this, &DetailView::recordWanted);
        connect(view, &DetailView::windowOpened, this, &DetailView::windowOpened);
    }
}

DetailView* InboxDetail::current() const
{
    return static_cast<DetailView*>(m_stack->currentWidget());
}

void InboxDetail::open(const QString& id)
{
    DetailView* view = isRecordId(id) ? m_record : m_item;
    view->open(id);
    m_stack->setCurrentWidget(view);
}

void InboxDetail::openInWindow(const QString& id)
{
    current()->openInWindow(id);
}

} // namespace tekil::ui::inbox
