// A payment's form needs the payment as it is now, so that is read first.
#include "ui/reconciliation/requests.h"

#include "ui/reconciliation/cases/case_words.h"
#include "ui/reconciliation/cases/match_dialog.h"
#include "ui/records/actions/refund_request.h"
#include "ui/records/payments/payment_record.h"
#include "ui/widgets/text/format.h"

#include <QCoreApplication>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;
using actions::RequestDialog;
using actions::RequestSubject;
using actions::RequestWords;

namespace {

struct Words {
    Q_DECLARE_TR_FUNCTIONS(SettlementRequests)
};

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
                                   {paid->amountMinor, paid->exponent, paid->currency},
                                   paid->leftMinor,
                                   paid->accountId,
                                   paid->collectionAccountId},
                                  over, then);
                 });
}

// A match of money at a provider with what it belongs to, whoever found the two.
void openMatch(Session* session, const QString& objectId, const QString& provider, const std::optional<Amount>& amount,
               const QJsonObject& evidence, const QString& name, QWidget* over, const Requested& then)
{
    RequestSubject subject;
    subject.operationId = objectId;
    subject.provider = provider;
    subject.beside = evidence;
    subject.words = [amount, provider, name] {
        const QString money = moneyOf(amount);
        return RequestWords{
            Words::tr("Request a match"),
            Words::tr("%1 at %2 belongs to %3.", "an amount, a provider, a reference").arg(money, provider, name),
            Words::tr("Request match of %1").arg(money), name};
    };
    openForm(session, u"force_match"_s, subject, over, then);
}

bool endsCase(const QString& act)
{
    return act == u"write_off"_s || act == u"return_charge"_s || act == u"undo_arrival"_s || act == u"undo_match"_s
           || act == u"close_case"_s || act == u"book_difference"_s;
}

QString writeOffSentence(const CaseRecord& about, const QString& money)
{
    if (about.kind == u"charge_found"_s)
        return Words::tr("%1 at %2 was written off, and was charged after all: it is no loss.")
            .arg(money, about.provider);
    if (about.kind == u"payout_over"_s)
        return Words::tr("%1 at %2 came beyond what was expected. It makes up for what was written off of it; the rest "
                         "is owed to somebody yet unknown.")
            .arg(money, about.provider);
    return Words::tr("%1 at %2: this money will not come.").arg(money, about.provider);
}

RequestWords takingBackWords(const QString& provider, const QString& subject)
{
    return {Words::tr("Request to take a match back"),
            Words::tr("What came to the bank account is not this payout of %1. It is looked for again.").arg(provider),
            Words::tr("Request to take it back"), subject};
}

RequestWords wordsOf(const QString& act, const CaseRecord& about)
{
    const QString money = moneyOf(about.atRisk), subject = caseSubject(about);
    if (act == u"write_off"_s)
        return {Words::tr("Request a write-off"), writeOffSentence(about, money),
                Words::tr("Request write-off of %1").arg(money), subject};
    if (act == u"book_difference"_s)
        return {
            Words::tr("Book the difference"),
            Words::tr("The entries below make the ledger match %1. The provider is not called.").arg(about.provider),
            Words::tr("Request approval"), subject};
    if (act == u"return_charge"_s)
        return {Words::tr("Request: the charge was given back"),
                Words::tr("%1 has given back the charge that this case is about. No payment here is changed.")
                    .arg(about.provider),
                Words::tr("Request: it was given back"), subject};
    if (act == u"undo_arrival"_s)
        return takingBackWords(about.provider, subject);
    if (act == u"undo_match"_s)
        return {
            Words::tr("Request to take a match back"),
            Words::tr("This charge at %1 is not that of the payment it was matched to. Its case will be open again.")
                .arg(about.provider),
            Words::tr("Request to take it back"), subject};
    return {Words::tr("Request to close a case"),
            Words::tr("Nothing is posted. Say what was found out: the person who decides has only your words."),
            Words::tr("Request to close it"), subject};
}

void requestMatch(Session* session, const CaseRecord& about, QWidget* over, const Requested& then)
{
    auto* choose = new MatchDialog(session, about, over);
    QObject::connect(choose, &MatchDialog::chosen, over,
                     [session, about, over, then](const QJsonObject& evidence, const QString& name) {
                         openMatch(session, QString::number(about.id), about.provider, about.atRisk, evidence, name,
                                   over, then);
                     });
    choose->open();
}

} // namespace

void requestEnd(Session* session, const QString& act, const QString& objectId, const CaseRecord& about, QWidget* over,
                const Requested& then)
{
    if (act == u"force_match"_s)
        return requestMatch(session, about, over, then);
    if (act.endsWith(u"refunded"_s))
        return openForm(session, act, actions::refundSubject(act, {objectId, about.invoice, about.provider}), over,
                        then);
    if (!endsCase(act))
        return requestOfPayment(session, act, objectId, over, then);
    RequestSubject subject;
    subject.operationId = objectId;
    subject.provider = about.provider;
    subject.words = [act, about] { return wordsOf(act, about); };
    openForm(session, act, subject, over, then);
}

void requestProposed(Session* session, const Proposal& proposal, QWidget* over, const Requested& then)
{
    openMatch(session, proposal.objectId, proposal.provider, proposal.amount, proposal.evidence, proposalWord(proposal),
              over, then);
}

void requestTakingBack(Session* session, const PayoutRecord& payout, QWidget* over, const Requested& then)
{
    RequestSubject subject;
    subject.operationId = u"arrival-"_s + payout.arrivalId;
    subject.provider = payout.provider;
    subject.words = [payout] {
        return takingBackWords(payout.provider, payout.reference.isEmpty() ? dayWord(payout.day) : payout.reference);
    };
    openForm(session, u"undo_arrival"_s, subject, over, then);
}

void requestRelease(Session* session, std::int64_t fileId, const QString& fileName, const QString& provider,
                    QWidget* over, const Requested& then)
{
    RequestSubject subject;
    subject.operationId = QString::number(fileId);
    subject.provider = provider;
    subject.words = [fileName, provider] {
        return RequestWords{
            Words::tr("Request the release of a file"),
            Words::tr("%1 of %2. What it proves waits until another person has decided.").arg(fileName, provider),
            Words::tr("Request release"), fileName};
    };
    openForm(session, u"apply_settlement"_s, subject, over, then);
}

} // namespace tekil::ui::reconciliation
