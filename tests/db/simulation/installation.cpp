#include "tests/db/simulation/installation.h"

#include "tests/db/simulation/settlement.h"

#include <QDeadlineTimer>

namespace tekil::test::simulation {

namespace {

constexpr std::chrono::seconds kPatience{60};

// An engine's planner settings, with which a statement is planned only once.
db::ConnectionSettings engineSettings()
{
    return {.statementTimeoutMs = 0, .lockTimeoutMs = 0, .extra = jobs::batchSettings("test").extra};
}

} // namespace

void require(bool holds, const std::string& otherwise)
{
    if (!holds)
        throw Violation(otherwise);
}

std::vector<Row> rowsOf(const Result<db::Rows>& result)
{
    if (!result)
        throw Violation(result.error().detail);
    std::vector<Row> all(static_cast<std::size_t>(result->count()));
    for (int row = 0; row < result->count(); ++row)
        for (int column = 0; column < result->columns(); ++column)
            all[row].emplace_back(result->optionalText(row, column).value_or(""));
    return all;
}

Installation::Installation()
    : m_superuser(must(db::Connection::open(books.database.dsn("postgres"), engineSettings()))),
      m_lane({.name = "events", .dsn = books.database.dsn(), .statementTimeout = kPatience}),
      m_events(m_lane, books.instance, context.options.secretsKey)
{
    books.engine = must(db::Connection::open(books.database.dsn(), engineSettings()));
    insertProvider(books.owner, {.name = kWalletProvider, .url = {}, .kind = "internal"});

    keepPlans();
    installCalendar();
}

// Planning takes much longer than executing on tables this small, so each session plans a statement only once.
void Installation::keepPlans()
{
    for (const char* name : {"ops1", "fin1"})
        must(books.as(name).exec("set plan_cache_mode = force_generic_plan"));
    must(books.importer.exec("set plan_cache_mode = force_generic_plan"));
    must(m_superuser.exec("alter system set autovacuum = off")); // ANALYZE discards plans
    must(m_superuser.exec(R"sql(
        select pg_reload_conf();
        do $$
        declare
            routine regprocedure;
        begin
            for routine in select oid from pg_proc where 'plan_cache_mode=force_custom_plan' = any (proconfig) loop
                execute format('alter function %s reset plan_cache_mode', routine);
            end loop;
        end
        $$)sql"));
}

// Routines that ask for today's date get the simulation's, so that days can pass.
void Installation::installCalendar()
{
    must(m_superuser.exec(R"sql(
        create schema simulation;
        create table simulation.calendar as select current_date as today;
        create function simulation.today() returns date language plpgsql stable security definer
            as 'begin return (select today from simulation.calendar); end';
        grant usage on schema simulation to public;
        update tekil.ledger_calendar set time_zone = 'UTC';
        do $$
        declare
            today constant text := 'current_date|tekil\.business_day\((clock_timestamp|statement_timestamp|now)\(\)\)';
            routine oid;
        begin
            for routine in select oid from pg_proc where pronamespace = 'tekil'::regnamespace and prosrc ~ today loop
                execute regexp_replace(pg_get_functiondef(routine), today, 'simulation.today()', 'g');
            end loop;
        end
        $$)sql"));
}

void Installation::setToday(const std::string& date)
{
    query("update simulation.calendar set today = $1", {date});
}

std::vector<Row> Installation::query(const char* statement, const std::vector<std::string>& parameters)
{
    const auto named = m_statementNames.try_emplace(statement, "test." + std::to_string(m_statementNames.size())).first;
    db::Params params;
    for (const std::string& parameter : parameters)
        params.add(parameter);
    return rowsOf(m_superuser.run({named->second, named->first}, params));
}

std::string Installation::value(const char* statement, const std::vector<std::string>& parameters)
{
    const auto found = query(statement, parameters);
    return found.empty() ? "" : found[0][0];
}

// The lane runs its chores in order, so an empty one ends after the work that was queued before it.
void Installation::applyEvents()
{
    std::ignore = m_events.step();
    const QDeadlineTimer deadline(kPatience);
    do {
        require(!deadline.hasExpired(), "an event could not be applied");
        const auto done = std::make_shared<std::promise<void>>();
        const auto end = [done](const auto&) {
            done->set_value();
            return Result<void>();
        };
        auto isDone = done->get_future();
        require(m_lane.push({.run = end, .failed = end}), "the event lane is full");
        isDone.wait();
    } while (!value("select 1 from tekil.provider_event where state = 'waiting'").empty());
}

std::string Installation::executeAction()
{
    static constexpr sql::Statement kExecute{
        "test.execute",
        "select tekil.execute_action(request_id, lease_epoch, $1) from tekil.take_actions($1, '1 hour', 1)"};
    const auto executed = rowsOf(books.engine.run(kExecute, db::Params().add(books.instance)));
    return executed.empty() ? "" : executed[0][0];
}

void Installation::replaceInRoutine(const std::string& routine, const std::string& part, const std::string& replacement)
{
    std::string text = value("select pg_get_functiondef($1::text::regproc)", {"tekil." + routine});
    const std::size_t at = text.find(part);
    require(at != std::string::npos && at == text.rfind(part), routine + " does not have this exactly once: " + part);
    rowsOf(m_superuser.exec(text.replace(at, part.size(), replacement)));
}

std::string Installation::problem()
{
    const std::string found = books.sql(
        "select subject || ' ' || problem from tekil.verify() where subject is not null");
    if (!found.empty())
        return "verify: " + found;
    return books.sql("select 'the bank account differs from its matched entries' from tekil.bank_comparison("
                     + quoted(dateOf(0)) + ", " + quoted(dateOf(150)) + ") where matched_minor <> posted_minor");
}

} // namespace tekil::test::simulation
