#include "ui/records/operation/record_summary.h"

#include "ui/records/evidence/evidence_view.h"
#include "ui/records/history/history_steps.h"
#include "ui/records/metadata/metadata_block.h"
#include "ui/records/operation/dispute_text.h"
#include "ui/records/operation/link_list.h"
#include "ui/records/operation/revision_text.h"
#include "ui/records/payments/customer_block.h"
#include "ui/records/payments/explanation_facts.h"
#include "ui/records/payments/notes_block.h"
#include "ui/records/payments/payment_words.h"
#include "ui/records/payments/reservation_block.h"
#include "ui/records/transfers/movement_text.h"
#include "ui/toolkit/widgets/diagrams/state_diagram.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QGridLayout>
#include <QPainter>

namespace tekil::ui {

using namespace payments;

namespace {

constexpr int kTwoColumnsFrom = 860, kSideWidth = 400;

class Rule : public QWidget {
public:
    Rule() { setFixedHeight(px(17)); }

protected:
    void paintEvent(QPaintEvent*) override
    {
        QPainter painter(this);
        drawHairline(painter, QRect(0, height() / 2, width(), 1), Qt::TopEdge, tokensFor(this).line);
    }
};

QWidget* stacked(std::initializer_list<QWidget*> blocks)
{
    auto* stack = new QWidget;
    auto* column = new QVBoxLayout(stack);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    for (QWidget* block : blocks)
        column->addWidget(block);
    column->addStretch();
    return stack;
}

StateWay wayOf(const PaymentRecord& record)
{
    StateWay way;
    way.steps << StateStep{PaymentState::Processing, formatter().timeOfDay(record.createdUs), {}};
    std::int64_t before = record.createdUs;
    for (const StateChange& change : history::statusChangesOf(record)) {
        const PaymentState state = stateOfStatus(change.to);
        if (state == PaymentState::Processing) // a hold or checkout that is open again
            way.steps.clear();
        way.steps << StateStep{state, formatter().timeOfDay(change.atUs), formatter().duration(change.atUs - before)};
        way.statuses.insert(state, change.to);
        before = change.atUs;
    }
    // A correction is no transition, so no arrow leads to it.
    if (record.shownStatus.startsWith(u"Corrected")) {
        const PaymentState outcome = record.shownStatus.endsWith(u"Failed") ? PaymentState::Failed
                                                                            : PaymentState::Completed;
        if (outcome != way.steps.back().state)
            way.steps << StateStep{outcome, RecordSummary::tr("corrected"), {}};
    }
    way.proofs.insert(PaymentState::Completed,
                      record.isPayment() ? RecordSummary::tr("if charged") : RecordSummary::tr("if paid"));
    way.proofs.insert(PaymentState::Failed,
                      record.isPayment() ? RecordSummary::tr("if not charged") : RecordSummary::tr("if not paid"));
    return way;
}

QString followUpText(const PaymentRecord& record)
{
    QStringList sentences;
    if (const std::int64_t failed = record.cost.failedRefundMinor; failed > 0)
        sentences << RecordSummary::tr("A refund of %1 failed, so the customer has not received it.")
                         .arg(amountText({failed, record.exponent, record.currency}));
    if (std::ranges::any_of(record.actions, &PossibleAction::answersReferral))
        sentences << RecordSummary::tr("Support has sent this payment to operations.");
    return sentences.join(u' ');
}

} // namespace

RecordSummary::RecordSummary(bool startsWithMessage)
    : m_startsWithMessage(startsWithMessage), m_grid(new QGridLayout(this)), m_advice(new Label({}, Face::Body)),
      m_linksTitle(new Label({}, Face::Body, QFont::Bold)), m_evidence(new evidence::EvidenceView),
      m_diagram(new StateDiagram), m_facts(new FactsList), m_links(new LinkList), m_metadata(new MetadataBlock),
      m_notes(new NotesBlock), m_customer(new CustomerBlock), m_reservation(new ReservationBlock),
      m_entries(new EntriesBlock), m_laterEntries(new EntriesBlock)
{
    m_advice->setWordWrap(true);
    m_advice->setContentsMargins(0, px(4), 0, px(4));
    m_linksTitle->setContentsMargins(0, px(12), 0, px(2));
    auto* money = new QWidget;
    auto* row = new QHBoxLayout(money);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(px(12));
    row->addWidget(m_reservation, 0, Qt::AlignTop);
    row->addWidget(m_entries, 1, Qt::AlignTop);
    m_state = stacked({m_evidence, m_advice, m_notes, m_diagram, new Rule});
    m_side = stacked({m_facts, m_linksTitle, m_links, m_metadata, new Rule});
    m_money = stacked({money, m_laterEntries});
    m_grid->setContentsMargins(px(16), px(8), px(16), px(12));
    m_grid->setVerticalSpacing(0);
    m_grid->setColumnStretch(0, 1);
    m_grid->setRowStretch(4, 1);
    connect(m_links, &LinkList::recordWanted, this, &RecordSummary::recordWanted);
    connect(m_evidence, &evidence::EvidenceView::recordWanted, this, &RecordSummary::recordWanted);
    arrange();
}

void RecordSummary::arrange()
{
    for (QWidget* block : std::initializer_list<QWidget*>{m_state, m_side, m_money, m_customer})
        m_grid->removeWidget(block);
    auto* side = static_cast<QVBoxLayout*>(m_side->layout());
    side->removeWidget(m_customer);
    m_grid->setHorizontalSpacing(m_isWide ? px(32) : 0);
    m_side->setMinimumWidth(m_isWide ? px(kSideWidth) : 0);
    m_side->setMaximumWidth(m_isWide ? px(kSideWidth) : QWIDGETSIZE_MAX);
    // Tab follows the order in which they are added.
    if (!m_isWide && m_startsWithMessage)
        m_grid->addWidget(m_customer, 0, 0);
    m_grid->addWidget(m_state, 1, 0);
    if (!m_isWide)
        m_grid->addWidget(m_side, 2, 0);
    m_grid->addWidget(m_money, 3, 0);
    if (m_isWide) {
        m_grid->addWidget(m_side, 1, 1, 4, 1);
        side->insertWidget(m_startsWithMessage ? 0 : side->count() - 1, m_customer);
    } else if (!m_startsWithMessage) {
        m_grid->addWidget(m_customer, 4, 0, Qt::AlignTop);
    }
    m_customer->setVisible(m_record.isPayment());
}

void RecordSummary::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    const bool isWide = width() >= px(kTwoColumnsFrom);
    if (std::exchange(m_isWide, isWide) != isWide)
        arrange();
}

void RecordSummary::setRecord(const PaymentRecord& record, std::int64_t nowUs)
{
    m_record = record;
    const bool isDispute = record.kind == u"dispute";
    m_advice->setText(isDispute                   ? disputes::disputeAdvice(record, nowUs)
                      : record.revision.isEmpty() ? transfers::movementAdvice(record)
                                                  : revisionText(record.revision));
    m_advice->setText(QStringLiteral("%1 %2").arg(m_advice->text(), refusalText(record)).trimmed());
    m_advice->setText((followUpText(record) + u' ' + m_advice->text()).trimmed());
    m_evidence->setEvidence(openEvidence(record));
    m_advice->setHidden(m_advice->text().isEmpty());
    m_diagram->setHidden(isDispute);
    m_diagram->setWay(wayOf(record));
    m_facts->setFacts(factsOf(record, nowUs));
    m_linksTitle->setText(tr("Related"));
    m_metadata->setPairs(record.metadata);
    m_notes->setNotes(record.notes);
    m_customer->setRecord(record);
    m_customer->setVisible(record.isPayment());
    m_reservation->setReservation(record.reservation, record.currency, record.exponent, nowUs);
    m_reservation->setVisible(record.isPayment() || record.reservation);
    const bool isPosted = !record.entries.isEmpty();
    m_entries->setEntries(entryLines(isPosted ? record.entries : record.wouldWrite, !record.isPayment()),
                          isPosted                      ? QString()
                          : record.wouldWrite.isEmpty() ? tr("none posted")
                                                        : tr("none posted; if charged:"));
    m_laterEntries->setEntries(entryLines(record.laterEntries, true), tr("fees, refunds and adjustments"));
    m_laterEntries->setVisible(!record.laterEntries.isEmpty());
}

} // namespace tekil::ui
