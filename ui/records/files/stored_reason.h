// An engine's error or note about a settlement file, row or profile.
#pragma once

#include <QJsonObject>
#include <QList>
#include <QString>

namespace tekil::ui::reconciliation {

class StoredReason {
public:
    StoredReason() = default;
    // `coded` is {code, args}; rows of earlier releases have none.
    StoredReason(QString english, QJsonObject coded);
    static StoredReason fromColumns(const QString& english, const QString& json);

    bool isEmpty() const { return m_english.isEmpty(); }
    // In the window's language. The stored English if there is no code, or one that only a newer engine knows.
    QString text() const;
    // Whether the reason, or one nested in it, has this code.
    bool has(const QString& code) const;
    int line() const; // the line that it refers to, or 0

    friend bool operator==(const StoredReason&, const StoredReason&) = default;

private:
    QString m_english;
    QJsonObject m_coded;
};

// Of a JSON array of {why, reason}.
QList<StoredReason> reasonsOf(const QJsonValue& list);

} // namespace tekil::ui::reconciliation
