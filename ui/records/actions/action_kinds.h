// Everything the console knows about each kind of action, in one table. A test compares it with the database's list.
#pragma once

#include <QString>
#include <QVector>

namespace tekil::ui::actions {

enum class ActionObject : std::uint8_t {
    Payment,
    Refund,
    Withdrawal,
    Case,
    Arrival,
    File,
    Limit,
    Operator,
    Setup,
    Day,
    Payments,
    Voucher,
    Unknown
};

// What an action's texts may mention. A caller fills in what it has.
struct ActionFacts {
    QString money = {}, invoice = {}; // invoice: or a withdrawal's reference
    QString merchant = {}, provider = {}, customer = {};
    QString objectId = {}, object = {}; // the object in words: "invoice 45733"
    QString caseKind = {};
    QString change = {}; // of the setup, in words
    QString becomes = {}; // Authorized or Canceled, if a resolution leads there
    QString operation = {}; // that a resolution ends, such as capture
};

struct ActionText {
    QString name;
    QString effect = {}; // one sentence for the approver
    QString summary = {}; // a noun phrase, for use after a colon or as the object of a sentence
    QString approveButton = {}; // if empty, “Approve”
    QString caseButton = {}; // empty if no case offers it
    QString formTitle = {}, formSubtitle = {}, formButton = {};
};

struct ActionKind {
    QString code;
    ActionObject object;
    bool needsEvidence;
    ActionText (*text)(const ActionFacts& facts);
};

const QVector<ActionKind>& actionKinds(); // in the order of a case's buttons
const ActionKind& actionKind(const QString& code); // a kind from a newer database has no texts

} // namespace tekil::ui::actions
