// Where a session connects and as whom, and how that is told to the PostgreSQL driver.
#pragma once

#include "core/base/result.h"

#include <QString>

#include <cstdint>

namespace tekil::ui {

struct Profile {
    QString conninfo; // libpq's key words, a URI or service=…
    QString login;    // empty: what the conninfo or libpq's defaults say
    QString standby = {}; // the conninfo of a standby for lists, reports and exports; empty: none
};

// The parts as QSqlDatabase wants them. The options are quoted for libpq; the driver quotes the others itself.
struct DriverOptions {
    QString host;
    QString database;
    QString user;
    QString password;
    QString options;
};

inline constexpr int kConnectTimeoutSeconds = 5;
inline constexpr int kStatementTimeoutMs = 5'000;

// What a connection is for. Only that of acts may write, and it does so through functions of schema console alone.
enum class Access : std::uint8_t { Reads, Acts };

// InvalidArgument, in libpq's words, where the conninfo cannot be read. The password replaces one in the conninfo.
Result<DriverOptions> driverOptions(const Profile& profile, const QString& password, const QString& purpose,
                                    Access access = Access::Reads);

// The profile of the standby. Except for the address, settings that its conninfo omits are the primary's.
Profile standbyOf(const Profile& profile);

// The database's name for people, "pay-core@db1": what is connected to, without the login and without secrets.
QString placeOf(const Profile& profile);

// The same conninfo with no password in it, to be kept; what libpq cannot read is not kept at all: empty.
QString withoutPasswords(const QString& conninfo);

// The login that a conninfo names, or empty.
QString loginIn(const QString& conninfo);

} // namespace tekil::ui
