// All that every group role may do, against a list: whatever a change adds or takes away has to be written there too.
#include "tests/db/payments/books.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"

#include <QTest>

#include <fstream>
#include <sstream>

using namespace tekil;
using namespace tekil::test;

namespace {

// One line each: what, of which object, for whom. What superusers and owners have by themselves is not a grant; the
// owner of all of it is told by the line of each schema.
constexpr const char* kPrivileges = R"sql(
with roles as (
    select 0::oid as oid, 'PUBLIC' as name
    union all select oid, rolname::text from pg_roles where rolname like 'tekil\_%' and rolname not in ('tekil_owner')),
granted as (
    select c.relkind::text as kind, n.nspname || '.' || c.relname as object, a.grantee, a.privilege_type as privilege, a.is_grantable
      from pg_class c join pg_namespace n on n.oid = c.relnamespace cross join lateral aclexplode(c.relacl) a
     where n.nspname in ('tekil', 'console', 'public') and c.relkind in ('r', 'v', 'm', 'S', 'p', 'f')
    union all
    select 'column', n.nspname || '.' || c.relname || '.' || t.attname, a.grantee, a.privilege_type, a.is_grantable
      from pg_attribute t join pg_class c on c.oid = t.attrelid join pg_namespace n on n.oid = c.relnamespace
      cross join lateral aclexplode(t.attacl) a where n.nspname in ('tekil', 'console', 'public')
    union all
    select 'function', n.nspname || '.' || p.proname || '(' || pg_get_function_identity_arguments(p.oid) || ')'
               || case when p.prosecdef then ' as ' || pg_get_userbyid(p.proowner) else '' end, a.grantee, a.privilege_type, a.is_grantable
      from pg_proc p join pg_namespace n on n.oid = p.pronamespace
      cross join lateral aclexplode(coalesce(p.proacl, acldefault('f', p.proowner))) a
     where n.nspname in ('tekil', 'console', 'public')
    union all
    select 'schema', n.nspname, a.grantee, a.privilege_type, a.is_grantable
      from pg_namespace n cross join lateral aclexplode(coalesce(n.nspacl, acldefault('n', n.nspowner))) a
     where n.nspname in ('tekil', 'console', 'public')
    union all
    select 'default', coalesce(n.nspname, '*') || ' ' || d.defaclobjtype::text, a.grantee, a.privilege_type, a.is_grantable
      from pg_default_acl d left join pg_namespace n on n.oid = d.defaclnamespace cross join lateral aclexplode(d.defaclacl) a
    union all
    select 'member', g.rolname::text, m.member, 'MEMBER', m.admin_option from pg_auth_members m join pg_roles g on g.oid = m.roleid
     where not (m.member = 'tekil_login_maker'::regrole and not g.rolsuper and g.rolname !~ '^(tekil|pg)_') -- its operators
    union all
    select 'attribute', attribute, r.oid, 'HAS', false
      from pg_roles r cross join lateral (values ('superuser', r.rolsuper), ('createrole', r.rolcreaterole), ('createdb', r.rolcreatedb),
           ('replication', r.rolreplication), ('bypassrls', r.rolbypassrls), ('login', r.rolcanlogin)) x (attribute, has) where has)
select r.name || ' ' || g.privilege || case when g.is_grantable then '+' else '' end || ' ' || g.kind || ' ' || g.object
  from granted g join roles r on r.oid = g.grantee order by (r.name || g.privilege || g.kind || g.object) collate "C"
)sql";

} // namespace

class PrivilegesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everyPrivilegeIsOnTheList();
    void noTableIsReachedByAnyStatement();
    void nobodyMakesOrOwnsAnything();
};

void PrivilegesTest::everyPrivilegeIsOnTheList()
{
    const TestDatabase database;
    db::Connection connection = connectTo(database, "postgres");
    const db::Rows rows = must(connection.exec(kPrivileges, db::Mode::Reads));
    std::string now;
    for (int row = 0; row < rows.count(); ++row)
        now += std::string(rows.text(row, 0)) + "\n";
    const std::string file = sourceDirectory() + "/tests/data/privileges.txt";
    std::ifstream in(file);
    std::stringstream listed;
    listed << in.rdbuf();
    if (now != listed.str()) {
        const std::string actual = buildDirectory() + "/privileges-now.txt";
        std::ofstream(actual) << now;
        QFAIL(("what the roles may do is not what tests/data/privileges.txt says; compare it with " + actual).c_str());
    }
}

void PrivilegesTest::noTableIsReachedByAnyStatement()
{
    Books books(1'000);
    const std::string tables = books.sql(
        "select string_agg(relname, ' ' order by relname) from pg_class where relnamespace = "
        "'tekil'::regnamespace and relkind in ('r', 'S', 'v')");
    const std::string functions = books.sql(
        "select string_agg(p.oid::regprocedure::text, ';' order by p.oid::regprocedure::text) from pg_proc p "
        "where p.pronamespace = 'tekil'::regnamespace and p.prokind = 'f' and p.prorettype <> "
        "'trigger'::regtype");
    for (const char* role : {"tekil_support", "tekil_operations", "tekil_finance", "tekil_auditor", "tekil_admin"}) {
        const std::string login = "direct_" + std::string(role);
        books.sql("drop role if exists " + login + "; create role " + login + " login in role " + role);
        db::Connection person = connectTo(books.database, login.c_str());
        for (const QString& table : QString::fromStdString(tables).split(QLatin1Char(' ')))
            for (const std::string& statement :
                 {"select 1 from tekil." + table.toStdString(), "delete from tekil." + table.toStdString(),
                  "truncate tekil." + table.toStdString(),
                  "insert into tekil." + table.toStdString() + " default values",
                  "do $$ begin lock table tekil." + table.toStdString() + "; end $$",
                  "copy tekil." + table.toStdString() + " to stdout"})
                QCOMPARE(person.exec(statement).error().sqlState, std::string("42501"));
        for (const QString& function : QString::fromStdString(functions).split(QLatin1Char(';')))
            QCOMPARE(books.sql("select has_function_privilege('" + login + "', '" + function.toStdString()
                               + "', 'execute')"),
                     std::string("f"));
        books.sql("drop role " + login);
    }
}

void PrivilegesTest::nobodyMakesOrOwnsAnything()
{
    Books books(1'000);
    books.sql("drop role if exists makes_finance; create role makes_finance login in role tekil_finance");
    db::Connection person = connectTo(books.database, "makes_finance");
    for (const char* statement :
         {"create table console.x (i int)",
          "create view console.x as select 1",
          "create function console.x() returns int language sql as 'select 1'",
          "create table public.x (i int)",
          "create schema x",
          "create role x",
          "create database x",
          "create extension file_fdw",
          "alter function console.decide_action(uuid, uuid, int, text, text, text) owner to makes_finance",
          "drop view console.payment",
          "alter view console.payment rename to x",

          "set role tekil_engine",
          "set role tekil_owner",
          "set role tekil_login_maker",
          "set role postgres",
          "set session authorization postgres",
          "copy (select 1) to program 'true'",
          "copy (select 1) to '/tmp/x'",
          "select pg_read_file('/etc/passwd')",
          "select rolpassword from pg_authid",
          "alter system set fsync = off",
          "set session_replication_role = replica",
          "alter role tekil_finance nologin",
          "alter table tekil.audit_log disable trigger all",
          "comment on schema console is 'x'",
          "create policy x on tekil.payment",
          "create trigger x before insert on tekil.payment execute function tekil.refuse_change()"}) {
        const auto done = person.exec(statement);
        QVERIFY2(!done.ok(), statement);
        QVERIFY2(done.error().sqlState == "42501" || done.error().sqlState == "0LP01",
                 (std::string(statement) + " " + done.error().sqlState).c_str());
    }
    books.sql("drop role makes_finance");
}

TEKIL_TEST(PrivilegesTest)
#include "privileges_test.moc"
