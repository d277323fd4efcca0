// Runs statements over QPSQL, and tells a lost connection from a refused statement.
#include "ui/toolkit/db/connection.h"

#include "core/base/several_hosts.h"

#include <QSqlDriver>
#include <QSqlError>
#include <QSqlField>
#include <QSqlQuery>
#include <QSqlRecord>
#include <QThread>
#include <QThreadPool>

#include <libpq-fe.h>
#include <sys/socket.h>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

PGconn* pgConnection(const QSqlDatabase& database)
{
    const QVariant handle = database.driver()->handle();
    // The name is that of the typedef or of the struct, as the driver was built.
    const QByteArrayView type(handle.typeName());
    if (type != "PGconn*" && type != "pg_conn*")
        return nullptr;
    return *static_cast<PGconn* const*>(handle.constData());
}

QString uniqueName()
{
    static std::atomic<unsigned> next{0};
    return u"tekil-%1"_s.arg(next.fetch_add(1));
}

// The words differ with the server's language; whether it is there at all does not.
OpenError::Kind kindOfRefusal(const QString& words, const DriverOptions& options)
{
    const auto quoted = [](QString value) {
        return u'\'' + value.replace(u'\\', u"\\\\"_s).replace(u'\'', u"\\'"_s) + u'\'';
    };
    QString conninfo = options.options;
    if (!options.host.isEmpty())
        conninfo += u" host="_s + quoted(options.host);
    if (!options.database.isEmpty())
        conninfo += u" dbname="_s + quoted(options.database);
    if (PQping(conninfo.toUtf8().constData()) != PQPING_OK)
        return OpenError::Kind::Unreachable;
    for (const QString& sign : {u"password authentication failed"_s, u"no password supplied"_s, u"parola"_s})
        if (words.contains(sign, Qt::CaseInsensitive))
            return OpenError::Kind::BadPassword;
    return OpenError::Kind::Refused;
}

Result<void> checkColumnTypes(const QSqlRecord& columns, const Query& query)
{
    for (int i = 0; i < columns.count(); ++i) {
        const int type = columns.field(i).metaType().id();
        if (type == QMetaType::QDateTime || type == QMetaType::QDate || type == QMetaType::QTime
            || type == QMetaType::Double) {
            const QByteArray what
                = (query.name + u": column "_s + columns.fieldName(i) + u" would lose digits"_s).toUtf8();
            qCritical("%s", what.constData());
            return Error{ErrorCode::InvalidArgument, what.toStdString()};
        }
    }
    return {};
}

Row::Names namesOf(const QSqlRecord& columns)
{
    auto names = std::make_shared<std::map<std::string, int, std::less<>>>();
    for (int i = 0; i < columns.count(); ++i)
        names->emplace(columns.fieldName(i).toStdString(), i);
    return names;
}

Row currentRow(const QSqlQuery& statement, int columns, const Row::Names& names)
{
    QVariantList cells;
    cells.reserve(columns);
    for (int i = 0; i < columns; ++i)
        cells << statement.value(i);
    return Row(std::move(cells), names);
}

} // namespace

const QVariant& Row::at(Place column) const
{
    if (column.name == nullptr)
        return m_cells.at(column.index);
    const auto found = m_names->find(std::string_view(column.name));
    if (found == m_names->end())
        qFatal("the statement has no column %s", column.name);
    return m_cells.at(found->second);
}

std::int64_t Row::int64(Place column) const
{
    bool isWhole = false;
    const std::int64_t value = at(column).toLongLong(&isWhole);
    TEKIL_CHECK(isWhole && !isNull(column));
    return value;
}

bool Row::boolean(Place column) const
{
    TEKIL_CHECK(at(column).metaType().id() == QMetaType::Bool && !isNull(column));
    return at(column).toBool();
}

QString Row::text(Place column) const
{
    TEKIL_CHECK(isNull(column) || at(column).metaType().id() == QMetaType::QString);
    return at(column).toString();
}

void Wire::attach(void* connection)
{
    auto* pg = static_cast<PGconn*>(connection);
    const std::lock_guard lock(m_mutex);
    m_socket = PQsocket(pg);
    m_cancel = std::shared_ptr<pg_cancel>(PQgetCancel(pg), [](pg_cancel* one) { PQfreeCancel(one); });
}

void Wire::detach()
{
    const std::lock_guard lock(m_mutex);
    m_socket = -1;
    m_cancel.reset();
}

void Wire::cancel()
{
    std::shared_ptr<pg_cancel> cancel;
    {
        const std::lock_guard lock(m_mutex);
        cancel = m_cancel;
    }
    if (!cancel)
        return;
    // It opens a connection of its own, which can take long: not here.
    QThreadPool::globalInstance()->start([cancel] {
        char why[256];
        PQcancel(cancel.get(), why, sizeof why);
    });
}

void Wire::breakOff()
{
    const std::lock_guard lock(m_mutex);
    if (m_socket >= 0)
        ::shutdown(m_socket, SHUT_RDWR);
}

QVector<Query> kept(QVector<Query> queries)
{
    for (Query& query : queries)
        query.isKept = true;
    return queries;
}

Connection::Connection(Profile profile, QString password, QString purpose, std::shared_ptr<Wire> wire, Access access)
    : m_profile(std::move(profile)), m_password(std::move(password)), m_purpose(std::move(purpose)),
      m_wire(std::move(wire)), m_access(access), m_name(uniqueName()), m_thread(QThread::currentThread())
{
    addDriver();
}

void Connection::addDriver()
{
    m_database = QSqlDatabase::addDatabase(u"QPSQL"_s, m_name);
    m_database.setNumericalPrecisionPolicy(QSql::HighPrecision);
}

void Connection::removeDriver()
{
    m_database = QSqlDatabase();
    QSqlDatabase::removeDatabase(m_name);
}

Connection::~Connection()
{
    close();
    removeDriver();
}

std::optional<OpenError> Connection::open()
{
    close();
    if (!m_database.isValid())
        return OpenError{OpenError::Kind::Options, u"the PostgreSQL driver of Qt (libqt6sql6-psql) is not installed"_s};
    const Result<DriverOptions> options = driverOptions(m_profile, m_password, m_purpose, m_access);
    if (!options)
        return OpenError{OpenError::Kind::Options, QString::fromStdString(options.error().detail)};
    m_database.setHostName(options->host);
    m_database.setDatabaseName(options->database);
    m_database.setUserName(options->user);
    m_database.setPassword(options->password);
    m_database.setConnectOptions(options->options);
    bool opened = m_database.open();
    if (PGconn* pg = pgConnection(m_database);
        opened && tookAnyOfSeveralHosts(pg) && serverReports(pg, "in_hot_standby")) {
        m_database.close();
        // It comes first, so that the conninfo's own choice overrides it.
        m_database.setConnectOptions(u"target_session_attrs=primary "_s + options->options);
        opened = m_database.open();
    }
    if (opened) {
        m_wire->attach(pgConnection(m_database));
        return std::nullopt;
    }
    const QString words = m_database.lastError().databaseText().simplified();
    return OpenError{kindOfRefusal(words, *options), words};
}

void Connection::close()
{
    m_wire->detach();
    if (m_database.isValid())
        m_database.close();
    if (m_kept.empty())
        return;
    // While its driver exists, each statement would try to deallocate itself and log that the connection is gone.
    removeDriver();
    m_kept.clear();
    addDriver();
}

bool Connection::isOpen() const
{
    if (!m_database.isOpen())
        return false;
    const PGconn* pg = pgConnection(m_database);
    return pg && PQstatus(pg) == CONNECTION_OK;
}

// The first line says it; what follows points into the statement, which nobody here has written.
Error Connection::errorOf(const QSqlError& error) const
{
    const QString state = error.nativeErrorCode();
    const std::string detail = error.databaseText().trimmed().section(u'\n', 0, 0).simplified().toStdString();
    if (!isOpen() || state.startsWith(u"08"_s) || state == u"57P01"_s || state == u"57P02"_s || state == u"57P03"_s)
        return Error{ErrorCode::DatabaseUnavailable, detail, state.toStdString()};
    if (state == u"42501"_s)
        return Error{ErrorCode::PermissionDenied, detail, state.toStdString()};
    if (state == u"42883"_s || state == u"42P01"_s || state == u"42703"_s || state == u"3F000"_s)
        return Error{ErrorCode::SchemaMismatch, detail, state.toStdString()};
    return Error{ErrorCode::StatementFailed, detail, state.toStdString()};
}

Result<void> Connection::command(const QString& text)
{
    QSqlQuery query(m_database);
    if (!query.exec(text))
        return errorOf(query.lastError());
    return {};
}

// libpq is one thread's at a time: a second one would tear both answers.
Result<void> Connection::isOnItsThread() const
{
    if (QThread::currentThread() == m_thread)
        return {};
    qCritical("a connection was used from another thread than the one that made it");
    return Error{ErrorCode::InvalidArgument, "a connection was used from another thread than the one that made it"};
}

Result<Rows> Connection::run(const Query& query)
{
    if (const Result<void> here = isOnItsThread(); !here)
        return here.error();
    const auto known = m_kept.find(query.text);
    if (known != m_kept.end()) {
        Result<Rows> rows = runPrepared(known->second, query);
        if (rows)
            known->second.finish();
        else
            m_kept.erase(known); // a view may be another one since
        return rows;
    }
    QSqlQuery statement(m_database);
    if (!statement.prepare(query.text))
        return errorOf(statement.lastError());
    Result<Rows> rows = runPrepared(statement, query);
    if (rows && query.isKept) {
        statement.finish();
        m_kept.emplace(query.text, std::move(statement));
    }
    return rows;
}

Result<Rows> Connection::runPrepared(QSqlQuery& statement, const Query& query)
{
    for (const auto& [name, value] : query.values)
        statement.bindValue(name, value);
    if (!statement.exec())
        return errorOf(statement.lastError());
    return readAll(statement, query);
}

Result<Rows> Connection::readAll(QSqlQuery& statement, const Query& query)
{
    const QSqlRecord columns = statement.record();
    if (const Result<void> exact = checkColumnTypes(columns, query); !exact)
        return exact.error();
    const Row::Names names = namesOf(columns);
    Rows rows;
    rows.reserve(std::max(0, statement.size()));
    while (statement.next())
        rows.append(currentRow(statement, columns.count(), names));
    // The driver ends a broken answer like a whole one: what is shorter than it should be is no answer.
    if (statement.lastError().isValid())
        return errorOf(statement.lastError());
    if (!isOpen())
        return Error{ErrorCode::DatabaseUnavailable, "the connection was lost while the answer came"};
    if (statement.size() >= 0 && statement.size() != rows.size())
        return Error{ErrorCode::StatementFailed, "the answer broke off"};
    return rows;
}

Result<QVector<Rows>> Connection::runTogether(const QVector<Query>& queries)
{
    QVector<Rows> all;
    const bool isDryRun = queries.size() == 1 && queries.front().name.endsWith(u".dry_run"_s);
    if (queries.size() == 1 && !isDryRun) {
        Result<Rows> one = run(queries.front());
        if (!one)
            return one.error();
        all.append(std::move(one).value());
        return all;
    }
    if (const Result<void> begun = command(isDryRun ? u"begin read write"_s
                                                    : u"begin isolation level repeatable read read only"_s);
        !begun)
        return begun.error();
    for (const Query& query : queries) {
        Result<Rows> one = run(query);
        if (!one) {
            if (isOpen() && !command(u"rollback"_s))
                close();
            return one.error();
        }
        all.append(std::move(one).value());
    }
    if (const Result<void> ended = command(isDryRun ? u"rollback"_s : u"commit"_s); !ended)
        return ended.error();
    return all;
}

Result<void> Connection::beginLongRead()
{
    // The server checks the socket, so that a statement does not outlive a console that has gone.
    return command(u"begin isolation level repeatable read read only; set local statement_timeout = 0;"
                   " set local idle_in_transaction_session_timeout = 0;"
                   " set local client_connection_check_interval = 1000"_s);
}

Result<void> Connection::stream(const Query& query, const std::function<Result<void>(const Rows&)>& each)
{
    constexpr int kBatchRows = 500;
    if (const Result<void> here = isOnItsThread(); !here)
        return here;
    QSqlQuery statement(m_database);
    statement.setForwardOnly(true); // libpq's single-row mode
    if (!statement.prepare(query.text))
        return errorOf(statement.lastError());
    for (const auto& [name, value] : query.values)
        statement.bindValue(name, value);
    if (!statement.exec())
        return errorOf(statement.lastError());
    const QSqlRecord columns = statement.record();
    Result<void> result = checkColumnTypes(columns, query);
    const Row::Names names = namesOf(columns);
    Rows batch;
    while (result && statement.next()) {
        batch.append(currentRow(statement, columns.count(), names));
        if (batch.size() == kBatchRows)
            result = each(std::exchange(batch, {}));
    }
    if (!result) {
        m_wire->breakOff(); // or the driver would read all remaining rows
        return result;
    }
    if (statement.lastError().isValid())
        return errorOf(statement.lastError());
    if (!isOpen())
        return Error{ErrorCode::DatabaseUnavailable, "the connection was lost before the last row"};
    return batch.isEmpty() ? result : each(batch);
}

} // namespace tekil::ui
