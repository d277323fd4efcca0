// One payment, refund, transfer, withdrawal or dispute with all that belongs to it, as read in one snapshot.
#pragma once

#include "core/base/payment_state.h"
#include "ui/records/actions/action_record.h"
#include "ui/records/metadata/metadata_pair.h"
#include "ui/records/operation/operation.h"
#include "ui/records/operation/possible_actions.h"
#include "ui/records/payments/desk_standing.h"
#include "ui/records/payments/payment_cost.h"

#include <QJsonArray>

#include <optional>

namespace tekil::ui::payments {

struct StateChange {
    Shape from, to;
    QString cause;
    std::int64_t atUs;
    friend bool operator==(const StateChange&, const StateChange&) = default;
};

struct Attempt {
    int number;
    QString state; // open | answered | no_answer | not_sent
    std::optional<int> httpStatus;
    QString why, provider, requestBody, answerBody; // the bodies are empty where the role does not read them
    std::int64_t startedUs, endedUs, sendBeforeUs;   // endedUs is 0 while it is open
    QString step = {}; // capture or cancellation; empty for the payment's first operation
    QString operationId = {}; // the step's, or the record's own
    friend bool operator==(const Attempt&, const Attempt&) = default;
};

struct KeyEvent {
    QString kind;
    QJsonObject facts;
    std::int64_t atUs;
    QString operationId; // may be another's: a refused claim under the same key
    QString engine;      // "tekild", with its host where there is one
    QString key = {};    // may be another one that was refused because of this payment
    QString merchant = {};
    friend bool operator==(const KeyEvent&, const KeyEvent&) = default;
};

struct Reservation {
    std::int64_t accountId;
    QString owner;
    std::int64_t amountMinor;
    ReservationState state;
    std::int64_t createdUs, expiresUs, endedUs; // endedUs is 0 while Active
    friend bool operator==(const Reservation&, const Reservation&) = default;
};

struct LedgerLine {
    std::int64_t accountId;
    QString owner;
    std::int64_t amountMinor;
    QString currency;
    int exponent;
    QString kind = {}; // of its transaction
    friend bool operator==(const LedgerLine&, const LedgerLine&) = default;
};

struct StoredKey {
    int hashVersion;
    QString requestHash;
    std::int64_t leaseEpoch;
    std::optional<int> responseStatus;
    QString responseBody;
    std::int64_t createdUs, expiresUs;
    bool invoiceIsNumber;
    friend bool operator==(const StoredKey&, const StoredKey&) = default;
};

// What people must look at of it: the provider's word and the books contradict each other.
struct Case {
    QString kind;
    bool isOpen;
    std::int64_t id;
    friend bool operator==(const Case&, const Case&) = default;
};

// An operation of an authorization or a checkout.
struct PaymentStep {
    QString kind; // authorization, checkout, capture or cancellation
    PaymentState state;
    std::int64_t amountMinor;
    QString code; // why it failed
    friend bool operator==(const PaymentStep&, const PaymentStep&) = default;
};

// The page and the hold of a payment that asked for a checkout or a manual capture. A time is 0 until it is known.
struct Stages {
    Shape status;
    bool isManual, isCheckout, savesMethod, hasSavedMethod, isPageCancelable, expiresSoon;
    QString pageUrl; // while the page is open
    std::int64_t pageExpiresUs, authorizedUntilUs;
    QVector<PaymentStep> steps = {};
    friend bool operator==(const Stages&, const Stages&) = default;
};

struct PaymentRecord : Operation {
    PaymentState state;
    QString type, customer, declineCode; // of a payment
    QString outcomeSource, nextAction;   // the codes of console.record_of
    QString openKind;                    // of the operation that has no outcome
    QVector<PossibleAction> actions;
    QJsonArray evidence;
    QJsonObject explanation; // the provider's; see console.record_of
    std::optional<Operation> invoicePayment; // the payment that holds the invoice of a failed one
    QJsonObject dispute;                     // a dispute's row of console.dispute
    QJsonObject revision; // of console.revision
    QVector<StateChange> changes;
    QVector<Attempt> attempts;
    QVector<KeyEvent> events;
    std::optional<Reservation> reservation;
    QVector<LedgerLine> entries;    // written
    QVector<LedgerLine> laterEntries; // of its refunds, adjustments and chargebacks
    QVector<LedgerLine> wouldWrite; // what a capture would write; only while that can still come
    std::optional<StoredKey> stored;
    QVector<Case> cases;
    PaymentCost cost;
    QVector<ExtraCharge> extraCharges;
    QString source; // of its funds: account, wallet, token or top_up
    bool isByToken() const { return source == u"token" || source == u"top_up"; }
    std::optional<actions::RequestHead> request; // the one that is open
    std::optional<DeskStanding> standing;        // only while it is unknown
    QVector<DeskNote> notes;                     // the newest first
    std::optional<Stages> stages;
    QVector<MetadataPair> metadata; // also of its refunds

    Shape status() const { return stages ? stages->status : shapeOf(state); } // what the merchant sees
    std::int64_t stateSinceUs() const
    {
        return changes.isEmpty() ? std::max(createdUs, completedUs) : changes.back().atUs;
    }
    friend bool operator==(const PaymentRecord&, const PaymentRecord&) = default;
};

QVector<Query> recordQueries(const QString& operationId);
// Nothing where there is no such record.
std::optional<PaymentRecord> recordOf(const Answer& answer);
// All evidence while the outcome is Unknown. Afterwards only the settlement lines that contradict it.
QJsonArray openEvidence(const PaymentRecord& record);
const Rows& linksOf(const Answer& answer);
QVector<KeyEvent> keyEventsOf(const Rows& rows);

} // namespace tekil::ui::payments
