// One undelivered message, and the labels for its stage and state.
#pragma once

#include "ui/toolkit/db/connection.h"
#include "ui/toolkit/widgets/tables/record_model.h"

namespace tekil::ui::messages {

struct Message {
    QString id; // "<stage>:<message id>"
    QString stage;
    QString operationId, type, merchant, invoice; // empty if the message names no payment
    bool isParked = false;
    bool isBlocked = false; // by an earlier message of its payment
    std::int64_t attempts = 0;
    std::int64_t nextUs = 0; // when it is due, or when it was parked
    std::int64_t createdUs = 0;
    QString lastError;

    QString messageId() const { return id.section(u':', 1); }
    friend bool operator==(const Message&, const Message&) = default;
};

Message messageFrom(const Row& row); // of list.sql and record.sql

QString stageText(const QString& stage);
StateWord stateOf(const Message& message);
QString nextAttemptText(const Message& message, std::int64_t nowUs); // of a waiting message

} // namespace tekil::ui::messages
