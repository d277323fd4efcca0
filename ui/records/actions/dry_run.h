// Reads the records that an action would change. The database finds them by a dry run, which locks accounts for a
// moment, so a result is kept for as long as the effect stays the same.
#pragma once

#include "ui/toolkit/db/session.h"

#include <QDeadlineTimer>
#include <QJsonObject>

#include <functional>

namespace tekil::ui::actions {

class DryRun : public QObject {
public:
    DryRun(Session* session, QObject* parent);

    // Calls `then` when the result for this effect is known, which may be at once. It replaces an earlier `then`.
    void run(const Query& query, const QString& effectHash, std::function<void()> then);
    void cancel();
    // The effect with the members of console.preview_changes, if they were read for this hash.
    QJsonObject addTo(QJsonObject effect, const QString& effectHash) const;

private:
    void take(const Answer& got);

    Session* m_session;
    quint64 m_request = 0;
    QString m_wantedHash, m_knownHash;
    QJsonObject m_result;
    QDeadlineTimer m_expiry;
    std::function<void()> m_then;
};

} // namespace tekil::ui::actions
