// A payment's form needs the payment as it is now, so that is read first.
#include "ui/records/cases/case_requests.h"

#include "ui/records/actions/request_dialog.h"
#include "ui/records/cases/case_words.h"
#include "ui/records/cases/match_dialog.h"
#include "ui/records/cases/suspense_fields.h"
#include "ui/records/payments/payment_record.h"
#include "ui/toolkit/widgets/text/format.h"

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;
using actions::ActionFacts;
using actions::RequestDialog;
using actions::RequestSubject;

namespace {

void openForm(Session* session, const QString& kind, const RequestSubject& subject, QWidget* over,
              const Requested& then)
{
    auto* dialog = new RequestDialog(session, kind, subject, over);
    QObject::connect(dialog, &RequestDialog::requested, over, then);
    dialog->open();
}

QString moneyOf(const std::optional<Amount>& amount)
{
    return amount ? formatter().money(amount->minor, amount->exponent, amount->currency) : u"–"_s;
}

void requestOfPayment(Session* session, const QString& act, const QString& operationId, QWidget* over,
                      const Requested& then)
{
    session->ask(Lane::Inspector, payments::recordQueries(operationId), over,
                 [session, act, over, then](const Answer& got) {
                     if (got.failed())
                         return;
                     if (const std::optional<payments::PaymentRecord> paid = payments::recordOf(got))
                         openForm(session, act,
                                  {paid->operationId,
                                   paid->invoice,
                                   paid->merchant,
                                   paid->provider,
                                   {paid->cost.chargedMinor, paid->exponent, paid->currency},
                                   paid->cost.refundableMinor,
                                   paid->accountId,
                                   paid->toAccountId},
                                  over, then);
                 });
}

void requestMatch(Session* session, const CaseRecord& about, QWidget* over, const Requested& then)
{
    auto* choose = new MatchDialog(session, about, over);
    QObject::connect(choose, &MatchDialog::chosen, over,
                     [session, about, over, then](const QJsonObject& evidence, const QString& name) {
                         requestMatchOf(session, QString::number(about.id), about.provider, about.atRisk, evidence,
                                        name, over, then);
                     });
    choose->open();
}

} // namespace

// A match of money at a provider with what it belongs to, whoever found the two.
void requestMatchOf(Session* session, const QString& objectId, const QString& provider,
                    const std::optional<Amount>& amount, const QJsonObject& evidence, const QString& name,
                    QWidget* over, const Requested& then)
{
    RequestSubject subject = actions::subjectOf(u"force_match"_s, [=] {
        return ActionFacts{.money = moneyOf(amount), .provider = provider, .objectId = objectId, .object = name};
    });
    subject.beside = evidence;
    openForm(session, u"force_match"_s, subject, over, then);
}

void requestEnd(Session* session, const QString& act, const QString& objectId, const CaseRecord& about, QWidget* over,
                const Requested& then)
{
    if (act == u"force_match"_s)
        return requestMatch(session, about, over, then);
    if (actions::actionKind(act).object == actions::ActionObject::Payment)
        return requestOfPayment(session, act, objectId, over, then);
    const auto facts = [=] {
        return ActionFacts{.money = moneyOf(about.atRisk),
                           .invoice = about.invoice.isEmpty() ? about.withdrawalReference : about.invoice,
                           .provider = about.provider,
                           .objectId = objectId,
                           .object = caseSubject(about),
                           .caseKind = about.kind};
    };
    RequestSubject subject = actions::subjectOf(act, facts);
    if (act == u"move_suspense"_s && about.atRisk) {
        subject.amount = *about.atRisk;
        subject.fields = [session, currency = about.atRisk->currency] { return new SuspenseFields(session, currency); };
    }
    openForm(session, act, subject, over, then);
}

void requestOfCase(Session* session, const QString& act, const QString& caseId, QWidget* over, const Requested& then)
{
    session->ask(Lane::Inspector, caseQueries(caseId.toLongLong()), over, [=](const Answer& got) {
        if (const std::optional<CaseRecord> about = got.failed() ? std::nullopt : caseOf(got))
            requestEnd(session, act, caseId, *about, over, then);
    });
}

void requestProposed(Session* session, const Proposal& proposal, QWidget* over, const Requested& then)
{
    requestMatchOf(session, proposal.objectId, proposal.provider, proposal.amount, proposal.evidence,
                   proposalWord(proposal), over, then);
}

void requestTakingBack(Session* session, const PayoutRecord& payout, QWidget* over, const Requested& then)
{
    const RequestSubject subject = actions::subjectOf(u"undo_arrival"_s, [=] {
        return ActionFacts{.provider = payout.provider,
                           .objectId = u"arrival-"_s + payout.arrivalId,
                           .object = payout.reference.isEmpty() ? dayWord(payout.day) : payout.reference};
    });
    openForm(session, u"undo_arrival"_s, subject, over, then);
}

void requestOfFile(Session* session, const QString& kind, std::int64_t fileId, const QString& fileName,
                   const QString& provider, QWidget* over, const Requested& then)
{
    const RequestSubject subject = actions::subjectOf(kind, [=] {
        return ActionFacts{.provider = provider, .objectId = QString::number(fileId), .object = fileName};
    });
    openForm(session, kind, subject, over, then);
}

} // namespace tekil::ui::reconciliation
