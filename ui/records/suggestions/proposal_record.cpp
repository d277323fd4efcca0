// Column by column, in the order of sql/console/reconciliation.
#include "ui/records/suggestions/proposal_record.h"

#include "sql_console.h"
#include "ui/records/cases/case_words.h"
#include "ui/toolkit/db/list_query.h"

#include <QCoreApplication>
#include <QJsonDocument>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

namespace {

struct Words {
    Q_DECLARE_TR_FUNCTIONS(ProposalWords)
};

} // namespace

QVector<Column> proposalColumns()
{
    const auto word = [](const char* text) { return QCoreApplication::translate("ProposalColumns", text); };
    QVector<Column> columns{
        {u"state"_s, word(QT_TRANSLATE_NOOP("ProposalColumns", "Status")), ColumnKind::State, 116, true, false, false},
        {u"amount"_s, word(QT_TRANSLATE_NOOP("ProposalColumns", "Amount")), ColumnKind::Money, 96, true, false, false},
        {u"currency"_s, {}, ColumnKind::Currency, 44, true, false, false},
        {u"reference"_s, word(QT_TRANSLATE_NOOP("ProposalColumns", "File line")), ColumnKind::Text, 130},
        {u"fits"_s, word(QT_TRANSLATE_NOOP("ProposalColumns", "Suggested match")), ColumnKind::Text, 120, false, false,
         false},
        {u"why"_s, word(QT_TRANSLATE_NOOP("ProposalColumns", "Reason")), ColumnKind::Text, 210},
        {u"provider"_s, word(QT_TRANSLATE_NOOP("ProposalColumns", "Provider")), ColumnKind::Text, 80},
    };
    columns[5].secondary = true;
    columns[6].secondary = true;
    columns[6].dropOrder = 1;
    return columns;
}

Query proposalsQuery()
{
    return statement(sql::console::reconciliation::proposals, {{QStringLiteral(":limit"), 500}});
}

QVector<Proposal> proposalsOf(const Rows& rows)
{
    QVector<Proposal> proposals;
    for (const Row& row : rows) {
        Proposal one;
        one.id = row.int64(0);
        one.proposedUs = row.int64(1);
        one.amount = {row.int64(2), static_cast<int>(row.int64(4)), row.text(3)};
        one.rule = row.text(5);
        one.provider = row.text(6);
        one.fileName = row.text(7);
        one.physicalLine = row.int64(8);
        one.reference = row.text(9);
        one.day = row.text(10);
        one.paymentId = row.text(11);
        one.invoice = row.text(12);
        one.paymentUs = row.int64Or(13, 0);
        one.payouts = row.int64(14);
        one.objectId = row.text(15);
        one.evidence = QJsonDocument::fromJson(row.text(16).toUtf8()).object();
        one.fileId = row.int64(17);
        one.caseId = row.int64Or(18, 0);
        one.isAsked = row.boolean(19);
        proposals << one;
    }
    return proposals;
}

Act refuseProposalAct(const Proposal& proposal, const QString& reason)
{
    return {statement(sql::console::reconciliation::refuseProposal,
                      {{u":proposal_id"_s, qlonglong(proposal.id)}, {u":reason"_s, reason}}),
            Words::tr("reject the match with %1").arg(proposalWord(proposal))};
}

QString proposalWord(const Proposal& proposal)
{
    return proposal.paymentId.isEmpty() ? Words::tr("%n payouts", nullptr, static_cast<int>(proposal.payouts))
                                        : Words::tr("invoice %1").arg(proposal.invoice);
}

QString proposalWhy(const Proposal& proposal)
{
    if (proposal.rule == u"R12"_s)
        return Words::tr("The total matches, but so does another combination");
    if (proposal.rule == u"R13"_s)
        return Words::tr("Same amount, close date");
    return proposal.rule;
}

RecordRow proposalRow(const Row& row)
{
    const Proposal one = proposalsOf({row}).front();
    return {QString::number(one.id),
            {},
            {QVariant::fromValue(StateWord{Shape::Waiting, Words::tr("Suggested"), u"proposed"_s}),
             QVariant::fromValue(one.amount), one.amount.currency,
             one.reference.isEmpty() ? QVariant() : QVariant(one.reference), proposalWord(one), proposalWhy(one),
             one.provider},
            one.isAsked};
}

} // namespace tekil::ui::reconciliation
