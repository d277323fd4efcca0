#include "ui/records/suggestions/proposal_record.h"

#include "sql_console.h"
#include "ui/records/operation/operation.h"

#include <QCoreApplication>
#include <QJsonArray>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

namespace {

struct ProposalWords {
    Q_DECLARE_TR_FUNCTIONS(ProposalWords)
};

} // namespace

Query proposalQuery(std::int64_t id)
{
    return statement(sql::console::reconciliation::proposal, {{u":proposal_id"_s, qint64{id}}});
}

std::optional<Proposal> proposalOf(const Rows& rows)
{
    if (rows.isEmpty())
        return std::nullopt;
    const QJsonObject json = jsonOf(rows.front().text(0));
    const auto text = [&json](QStringView name) { return json[name].toString(); };
    const auto number = [&json](QStringView name) { return json[name].toInteger(); };
    Proposal one{.id = number(u"proposal_id"),
                 .proposedUs = number(u"proposed_us"),
                 .state = text(u"state"),
                 .rivals = json[u"rivals"].toInt(),
                 .amount = {number(u"amount_minor"), json[u"exponent"].toInt(), text(u"currency")},
                 .provider = text(u"provider"),
                 .fileName = text(u"file_name"),
                 .reference = text(u"line_reference"),
                 .orderReference = text(u"order_reference"),
                 .day = text(u"line_on"),
                 .physicalLine = number(u"physical_line"),
                 .eventUs = number(u"event_us"),
                 .fileId = number(u"file_id"),
                 .caseId = number(u"case_id"),
                 .paymentId = text(u"payment_id"),
                 .invoice = text(u"invoice_id"),
                 .paymentUs = number(u"payment_created_us"),
                 .paymentMinor = number(u"payment_minor"),
                 .payouts = {},
                 .objectId = text(u"object_id"),
                 .evidence = json[u"evidence"].toObject(),
                 .requestId = text(u"request_id")};
    const QJsonArray payouts = json[u"payouts"].toArray();
    for (const QJsonValue payout : payouts)
        one.payouts << ProposedPayout{payout[u"payoutId"].toString(),
                                      payout[u"reference"].toString(payout[u"merchantNo"].toString()),
                                      payout[u"paysOn"].toString(), payout[u"amountMinor"].toInteger()};
    return one;
}

Act refuseProposalAct(const Proposal& proposal, const QString& reason)
{
    return {statement(sql::console::reconciliation::refuseProposal,
                      {{u":proposal_id"_s, qlonglong(proposal.id)}, {u":reason"_s, reason}}),
            ProposalWords::tr("reject the match with %1").arg(proposalWord(proposal))};
}

QString proposalWord(const Proposal& proposal)
{
    if (!proposal.paymentId.isEmpty())
        return ProposalWords::tr("invoice %1").arg(proposal.invoice);
    if (proposal.payouts.size() == 1 && !proposal.payouts.front().reference.isEmpty())
        return ProposalWords::tr("payout %1").arg(proposal.payouts.front().reference);
    return ProposalWords::tr("%n payouts", nullptr, static_cast<int>(proposal.payouts.size()));
}

} // namespace tekil::ui::reconciliation
