// The databases that somebody signed in to from here. Kept in the settings, the latest first, never with a password.
#pragma once

#include <QString>
#include <QVector>

namespace tekil::ui {

struct KnownConnection {
    QString name;     // "pay-core@db1"
    QString conninfo; // libpq's key words, without passwords
    QString login;
    bool isTest = false; // a test system, and no production
    QString standby = {}; // its conninfo, without passwords; empty: none
    friend bool operator==(const KnownConnection&, const KnownConnection&) = default;
};

inline constexpr int kKnownConnections = 20;

QString labelOf(const KnownConnection& connection);

QVector<KnownConnection> knownConnections();
// Puts it first; the same conninfo is kept once, and the oldest beyond kKnownConnections is forgotten.
void rememberConnection(const KnownConnection& connection);
void forgetConnection(const QString& conninfo);

} // namespace tekil::ui
