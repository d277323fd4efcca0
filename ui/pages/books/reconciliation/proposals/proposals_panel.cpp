// Nothing of a proposal counts until it is confirmed; what is refused is never proposed again.
#include "ui/pages/books/reconciliation/proposals/proposals_panel.h"

#include "ui/records/assignments/work_dialogs.h"
#include "ui/records/cases/case_requests.h"
#include "ui/records/cases/case_words.h"
#include "ui/toolkit/db/short_list_source.h"
#include "ui/toolkit/widgets/tables/change_table.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QPlainTextEdit>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

ProposalDetail::ProposalDetail(QWidget* parent)
    : RecordPane(parent), m_why(new Label({}, Face::Body)), m_sides(new ChangeTable)
{
    arrange(stacked({m_why, m_sides}));
    setProposal(nullptr);
}

void ProposalDetail::setProposal(const Proposal* proposal)
{
    if (!proposal)
        return showNotice(tr("No suggestion selected."), tr("Select one in the list."));
    const Proposal& one = *proposal;
    head()->setHead(
        {{Shape::Waiting, tr("Suggested"), {}},
         formatter().full(one.proposedUs),
         tr("Possible match: %1.", "a payment, or payouts").arg(proposalWord(one)),
         one.provider + u" · "_s + tr("%1, line %2", "a file's name").arg(one.fileName).arg(one.physicalLine),
         one.amount});
    m_why->setText(proposalWhy(one) + u". "_s + tr("The match takes effect after maker-checker approval."));
    QVector<ChangeRow> rows{
        {tr("Date"), {dayWord(one.day), one.paymentUs > 0 ? formatter().date(one.paymentUs) : u"–"_s}}};
    if (!one.reference.isEmpty())
        rows << ChangeRow{tr("Reference"), {one.reference, one.invoice.isEmpty() ? u"–"_s : one.invoice}};
    m_sides->setSteps({tr("File"), tr("Tekil")});
    m_sides->setRows(rows);
    showBody();
}

ProposalsPanel::ProposalsPanel(Session* session)
    : ListPage(session, {.id = u"proposals"_s,
                         .columns = proposalColumns,
                         .source = new ShortListSource(
                             session, [] { return QVector{proposalsQuery()}; }, proposalRow),
                         .detail = new ProposalDetail,
                         .actions = {u"accept"_s, u"refuse"_s, u"payment"_s}})
{
    connect(spec().source, &ListSource::received, this,
            [this](const Answer& answer) { m_proposals = proposalsOf(answer.rows.front()); });
    start();
}

EmptyText ProposalsPanel::emptyText() const
{
    return {EmptyText::Kind::AllDone, tr("No suggested matches."), tr("Exact matches are applied automatically."), {}};
}

const Proposal* ProposalsPanel::selected() const
{
    const auto found = std::ranges::find(m_proposals, table()->currentId().toLongLong(), &Proposal::id);
    return found == m_proposals.end() ? nullptr : &*found;
}

void ProposalsPanel::updateActions()
{
    const Proposal* one = selected();
    static_cast<ProposalDetail*>(spec().detail)->setProposal(one);
    const bool ready = one && obstacle().isEmpty() && !one->isAsked;
    acts()->setAllowed(u"accept"_s, ready);
    acts()->setAllowed(u"refuse"_s, ready);
    acts()->setAllowed(u"payment"_s, one && !one->paymentId.isEmpty());
    acts()->setReason(!obstacle().isEmpty() ? obstacle()
                      : !one                ? tr("Select a suggestion.")
                      : one->isAsked        ? tr("A request is already pending approval.")
                                            : QString());
}

void ProposalsPanel::trigger(const QString& id)
{
    const Proposal* chosen = selected();
    if (!chosen)
        return;
    const Proposal one = *chosen; // the list goes on meanwhile
    if (id == u"accept"_s)
        accept(one);
    else if (id == u"refuse"_s)
        refuse(one);
    else
        Q_EMIT recordWanted(u"record"_s, one.paymentId);
}

void ProposalsPanel::accept(const Proposal& proposal)
{
    requestProposed(session(), proposal, this, [this](const QString&) {
        showResult(MessageBand::Kind::Quiet, tr("Request submitted. Another operator must approve it."));
        refreshNow();
    });
}

void ProposalsPanel::refuse(const Proposal& proposal)
{
    auto* dialog = new recovery::NoteDialog(this, proposalWord(proposal));
    dialog->setHeading(tr("Reject match"), tr("This match will not be suggested again."));
    dialog->actButton()->setText(tr("Reject"));
    connect(dialog, &recovery::NoteDialog::noteGiven, this, [this, proposal](const QString& reason) {
        submit(refuseProposalAct(proposal, reason), [this](const ActState&) { refreshNow(); });
    });
    dialog->open();
}

void ProposalsPanel::retranslate()
{
    acts()->button(u"accept"_s)->setText(tr("Confirm…"));
    acts()->button(u"refuse"_s)->setText(tr("Reject…"));
    acts()->button(u"payment"_s)->setText(tr("Open payment"));
}

} // namespace tekil::ui::reconciliation
