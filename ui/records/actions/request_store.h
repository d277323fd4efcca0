// Requests to and from SQL: the statements of sql/console/actions with their values, and what their rows mean.
#pragma once

#include "ui/records/actions/action_record.h"
#include "ui/toolkit/db/acts.h"

namespace tekil::ui::actions {

// A request of this person, or that they approved, that has come somewhere; only head and code are read.
struct RequestNews {
    RequestRecord request;
    std::int64_t atUs = 0;
};

struct RequestLists {
    int waiting = 0; // for this person to decide; for those who decide nothing, at all
    int mine = 0;    // open ones
    int returned = 0; // of those, sent back
    QVector<RequestNews> news; // the oldest first
};
// They follow the list of requests in one read, for listsOf.
QVector<Query> countQueries(std::int64_t newsSinceUs);
RequestLists listsOf(const Answer& answer);

RequestHead headOf(const Row& row);
Query openRequestQuery(const QString& operationId); // at most one row: the request that is open for a payment

// `withFiles`: the person may read what is attached.
QVector<Query> recordQueries(const QString& requestId, bool withFiles);
std::optional<RequestRecord> recordOf(const Answer& answer); // nothing where there is no such request

// What proves it: words, and files that are in the database already, by their SHA-256.
struct Attached {
    QString kind, text;
    QStringList files;
    QJsonObject beside = {}; // what a kind of act wants to know beside it
};

struct Wanted {
    QString kind, objectId;
    std::optional<std::int64_t> amountMinor;
    QString reasonCode, reason;
    Attached evidence;
};
Query previewQuery(const Wanted& wanted);
// For DryRun.
Query changesQuery(const Wanted& wanted);
Query changesQuery(const QString& requestId);
// Bound to what the preview showed: its object's version and its hash. `what` says it to people.
Act requestAct(const Wanted& wanted, const QJsonObject& preview, const QString& what);
Act decideAct(const RequestHead& head, const QString& decision, const QString& reason);
Act withdrawAct(const RequestHead& head);
Act attachAct(const QString& name, const QString& base64, const QString& what); // facts: sha256, mediaType, bytes

// A piece of it in base 64, the piece's bytes and the file's; one row, none where there is no such file.
Query fileQuery(const QString& sha256, qint64 from);
QVector<Query> choiceQueries(const QString& kind); // reason codes; evidence kinds and whether they need a file

} // namespace tekil::ui::actions
