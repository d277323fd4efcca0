// One QPSQL connection, made, used and ended on one thread; and its wire, by which other threads may stop it.
#pragma once

#include "core/base/result.h"
#include "ui/toolkit/db/profile.h"

#include <QSqlDatabase>
#include <QSqlQuery>
#include <QString>
#include <QVariant>
#include <QVector>

#include <atomic>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>

class QSqlError;
class QThread;
struct pg_cancel;

namespace tekil::ui {

// A statement with its values, ready to run. Made from sql/console by ListQuery or statement().
struct Query {
    QString name; // "payments.list", for logs and error reports
    QString text;
    QVector<std::pair<QString, QVariant>> values; // ":name" and value
    // Prepared once a connection: for statements whose planning takes longer than their work. Not where the best plan
    // depends on the values, as it does in filtered lists.
    bool isKept = false;
};
// The same ones, kept.
QVector<Query> kept(QVector<Query> queries);

// One row of a result. Reading a column that it lacks, or as another type, is a bug.
class Row {
public:
    using Names = std::shared_ptr<const std::map<std::string, int, std::less<>>>;

    // A column's name in the statement, or its position.
    struct Place {
        Place(const char* columnName) : name(columnName) {}
        Place(int position) : index(position) {}
        const char* name = nullptr;
        int index = 0;
    };

    explicit Row(QVariantList cells, Names names = {}) : m_cells(std::move(cells)), m_names(std::move(names)) {}

    bool has(const char* name) const { return m_names && m_names->contains(std::string_view(name)); }
    bool isNull(Place column) const { return at(column).isNull(); }
    std::int64_t int64(Place column) const;
    std::int64_t int64Or(Place column, std::int64_t absent) const { return isNull(column) ? absent : int64(column); }
    std::optional<std::int64_t> optionalInt64(Place column) const
    {
        return isNull(column) ? std::nullopt : std::optional(int64(column));
    }
    bool boolean(Place column) const;
    QString text(Place column) const; // empty where NULL
    QString asText(Place column) const { return at(column).toString(); } // also of a number
    int size() const { return static_cast<int>(m_cells.size()); }

private:
    const QVariant& at(Place column) const;

    QVariantList m_cells;
    Names m_names;
};

using Rows = QVector<Row>;

// What may be done to a connection from any thread, without waiting.
class Wire {
public:
    void cancel(); // asks the server to end the running statement (57014)
    void breakOff(); // ends the socket: whoever waits on it gets an error at once

private:
    friend class Connection;
    void attach(void* pgConnection);
    void detach();

    std::mutex m_mutex;
    int m_socket = -1;
    std::shared_ptr<pg_cancel> m_cancel;
};

// Why an open failed: whether the server is there, and what it said.
struct OpenError {
    enum class Kind : std::uint8_t { Unreachable, BadPassword, Refused, Options };
    Kind kind;
    QString detail;
};

class Connection {
public:
    Connection(Profile profile, QString password, QString purpose, std::shared_ptr<Wire> wire,
               Access access = Access::Reads);
    ~Connection();
    Connection(const Connection&) = delete;
    Connection& operator=(const Connection&) = delete;

    // Waits at most kConnectTimeoutSeconds for each address.
    std::optional<OpenError> open();
    void close();
    bool isOpen() const;

    // DatabaseUnavailable (the connection is gone), PermissionDenied, SchemaMismatch (something is not there),
    // StatementFailed (57014: stopped), each with its SQLSTATE; all rows or an error, never some of them.
    // InvalidArgument, and a loud line, for bugs: another thread than the one that made it, or a column whose type
    // loses digits on its way (timestamps keep milliseconds, numeric becomes a double).
    Result<Rows> run(const Query& query);
    // All in one read-only transaction of one snapshot.
    Result<QVector<Rows>> runTogether(const QVector<Query>& queries);
    // Starts a read-only transaction without a time limit. Its snapshot lasts until the connection closes.
    Result<void> beginLongRead();
    // Passes the result to `each` in batches, so that memory use does not depend on its size. An error from `each`
    // ends the statement and the connection.
    Result<void> stream(const Query& query, const std::function<Result<void>(const Rows&)>& each);

    QSqlDriver* driver() const { return m_database.driver(); }

private:
    Result<void> command(const QString& text);
    Result<Rows> runPrepared(QSqlQuery& statement, const Query& query);
    Result<Rows> readAll(QSqlQuery& statement, const Query& query);
    void addDriver();
    void removeDriver();
    Result<void> isOnItsThread() const;
    Error errorOf(const QSqlError& error) const;

    Profile m_profile;
    QString m_password;
    QString m_purpose;
    std::shared_ptr<Wire> m_wire;
    Access m_access;
    QString m_name;
    QThread* m_thread;
    QSqlDatabase m_database;
    std::map<QString, QSqlQuery> m_kept; // by their text
};

} // namespace tekil::ui
