"""Proves that each rule can fail: plants one breach a rule in a small tree and expects it named, and nothing else."""
import os
import subprocess
import sys
import tempfile

HERE = os.path.dirname(os.path.abspath(__file__))
CORE = """tekil_room(tekil_base core/base)
tekil_room(tekil_db core/db tekil_base)
tekil_room(tekil_http core/http tekil_base)
tekil_room(tekil_payments core/payments tekil_db tekil_http)
"""
UI = "tekil_room(tekil_widgets ui/widgets tekil_base)\ntekil_room(tekil_shell ui/shell tekil_widgets)\n"
BEASTS = {"core/http/b%d.cpp" % i: "#include <boost/beast/http.hpp>\n" for i in range(7)}

TURKISH = "resources/translations/tekil_tr.ts"
MESSAGE = "<TS><message><source>%s</source><translation%s>%s</translation></message></TS>"
LEDGER, BOOKS = "sql/routines/ledger/a.sql", "sql/routines/books/b.sql"
FUNCTION = "-- A function.\ncreate or replace function tekil.%s() returns int\n    language sql return %s;\n"

# script, rule, the breach as {path: text}
BREACHES = [
    ("layers", "arrows", {"core/db/a.h": '#include "core/http/b.h"\n'}),
    ("layers", "arrows", {"core/db/a.cpp": '#include "core/payments/b.h"\n'}),
    ("layers", "arrows", {"ui/widgets/a.h": '#include "core/db/b.h"\n'}),
    ("layers", "arrows", {"ui/widgets/a.h": '#include "ui/shell/b.h"\n'}),
    ("layers", "arrows", {"core/payments/a.cpp": '#include "ui/widgets/b.h"\n'}),
    ("layers", "arrows", {"core/http/a.cpp": '#include "sql_queries.h"\n'}),
    ("layers", "arrows", {"tests/ui/shell/a.cpp": '#include "core/db/b.h"\n'}),
    ("layers", "arrows", {"tests/db/x/a.cpp": '#include "ui/widgets/b.h"\n'}),
    ("layers", "arrows", {"core/CMakeLists.txt": CORE.replace("core/db tekil_base", "core/db tekil_payments")}),
    ("layers", "arrows", {"ui/CMakeLists.txt": UI + "tekil_room(tekil_ui ui/pages tekil_shell)\n",
                          "ui/pages/one/a.h": '#include "ui/pages/two/b.h"\n'}),
    ("layers", "root", {"core/db/a.cpp": '#include "b.h"\n'}),
    ("layers", "light-headers", {"core/http/a.h": "#include <boost/asio/io_context.hpp>\n"}),
    ("layers", "light-headers", {"ui/shell/a.h": "#include <QtWidgets>\n"}),
    ("layers", "no-qt", {"core/db/a.cpp": "#include <QString>\n"}),
    ("layers", "few-beasts", BEASTS),
    ("layers", "links", {"tests/CMakeLists.txt": "tekil_tests(db shell tekil_ui tekil_db)\n"}),
    ("routines", "upward", {LEDGER: FUNCTION % ("a", "tekil.b()"), BOOKS: FUNCTION % ("b", "1")}),
    ("routines", "upward", {LEDGER: FUNCTION % ("a", "1"), "tests/lint/upward_calls.txt": "tekil.a tekil.b\n"}),
    ("routines", "columns", {LEDGER: FUNCTION % ("a", "1" * 120)}),
    ("routines", "columns", {LEDGER: FUNCTION % ("a", "1" * 120) + "-- " + "b" * 120 + "\n" + FUNCTION % ("b", "1"),
                             "tests/lint/wide_routines.txt": "tekil.a\n"}),
    ("routines", "columns", {LEDGER: FUNCTION % ("a", "1"), "tests/lint/wide_routines.txt": "tekil.a\n"}),
    ("sources", "posting", {"sql/routines/ledger/post.sql": "-- A.\ncreate or replace function tekil.a() returns void\n"
                            "as $$ insert into tekil.ledger_entry values (1) $$;\n"}),
    ("sources", "sql-in-cpp", {"core/db/a.cpp": 'auto a = "select 1 " "from b";\n'}),
    ("sources", "sql-in-cpp", {"ui/shell/a.cpp": 'auto a = R"(update tekil.account set b = 1)";\n'}),
    ("sources", "sql-in-cpp", {"app/daemon/a.cpp": 'auto a = "delete from tekil.account";\n'}),
    ("sources", "sql-in-cpp", {"core/payments/a.cpp": 'auto a = "commit";\n'}),
    ("sources", "floating-point", {"core/base/a.h": "double a;\n"}),
    ("sources", "floating-point", {"sql/routines/x/a.sql": "-- A view.\nselect 1::double precision\n"}),
    ("sources", "locale", {"core/base/a.cpp": "auto a = std::stod(b);\n"}),
    ("sources", "locale", {"ui/shell/a.cpp": "auto a = b.toDouble(&c);\n"}),
    ("sources", "locale", {"core/base/a.cpp": 'setlocale(0, "C");\n'}),
    ("sources", "unfinished", {"core/base/a.cpp": "// TO" "DO later\n"}),
    ("sources", "unfinished", {"packaging/run": "# good enough for" " now\n"}),
    ("sources", "posting", {"sql/routines/x/a.sql": "-- A.\ninsert into tekil.ledger_entry values (1)\n"}),
    ("sources", "posting", {"sql/routines/x/a.sql": "-- A.\nupdate tekil.account a\n set reserved_minor = 0\n"}),
    ("sources", "posting", {"sql/queries/x/a.sql": "-- A.\nselect tekil.move_accounts($1)\n"}),
    ("sources", "first-line", {"sql/queries/x/a.sql": "select 1\n"}),
    ("paths", "paths", {"README.md": "See core/base/nowhere.h.\n"}),
    ("paths", "paths", {"core/db/a.cpp": "// As ui/shell/nowhere says.\n"}),
    ("paths", "paths", {"core/db/README.md": "`nowhere.h` waits.\n"}),
    ("wording", "translation", {TURKISH: MESSAGE % ("Save", ' type="unfinished"', "")}),
    ("wording", "translation", {TURKISH: MESSAGE % ("Save %1", "", "Kaydet")}),
    ("wording", "glossary", {TURKISH: MESSAGE % ("Give back", "", "Bırak")}),
    ("wording", "glossary", {TURKISH: MESSAGE % ("Filter", "", "Süzgeç")}),
]
MIGRATION, RELEASED = "sql/migrations/V0090__a.sql", {"sql/released_schemas.txt": "82\n"}
BREACHES += [("migrations", rule, RELEASED | {MIGRATION: text}) for rule, text in [
    ("drop", "alter table tekil.payment drop column metadata;"),
    ("drop", "ALTER TABLE tekil.payment DROP metadata;"),
    ("drop", "drop function if exists tekil.accept_payments;"),
    ("drop", "alter table tekil.idempotency_record drop constraint if exists idempotency_record_pkey;"),
    ("drop", "drop trigger a on tekil.payment;"),
    ("disable", "alter table tekil.payment disable trigger all;"),
    ("type", "alter type tekil.claim_row add attribute a int;"),
    ("not-null", "alter table tekil.payment add column a int, add constraint b check (a is not null) not valid;"),
    ("volatile-default", "alter table tekil.payment add column a uuid default tekil.new_uuid();"),
    ("rename", "alter table tekil.payment rename column a to b;"),
    ("revoke", "revoke select on tekil.payment from tekil_engine;"),
    ("not-null", "alter table tekil.payment alter column a set not null;"),
    ("not-null", "alter table tekil.payment add column b int default 1, add column a numeric(4, 2) not null;"),
    ("cascade", "-- rolling: contract 82\ndrop type tekil.a cascade;"),
    ("rewrite", "-- rolling: contract 82\nalter table tekil.payment alter column a type bigint;"),
    ("rewrite", "lock table tekil.payment;"),
    ("volatile-default", "alter table tekil.payment add column a uuid default gen_random_uuid();"),
    ("index", "create index a on tekil.payment (b);"),
    ("index", "alter table tekil.payment add constraint a unique (b);"),
    ("index", "-- rolling: index tekil.a\ncreate index a on tekil.payment (b);"),
    ("index", "-- rolling: index tekil.other\ncreate index concurrently a on tekil.payment (b);"),
    ("index", "-- rolling: index tekil.a\ncreate index concurrently a on tekil.idempotency_record (b);"),
    ("scan", "alter table tekil.payment add constraint a check (b > 0);"),
    ("scan", "alter table tekil.payment add column a bigint references tekil.account;"),
    ("scan", "alter table tekil.payment add column a int;\nalter table tekil.payment validate constraint b;"),
    ("bulk-write", "update tekil.payment set a = 1;"),
    ("bulk-write", "create table tekil.a (b int);\ninsert into tekil.a select b from tekil.payment;"),
    ("backfill", "-- rolling: backfill tekil.payment\nupdate tekil.payment set a = 1 where b > $1;"),
    ("contract", "-- rolling: contract 89\nalter table tekil.payment drop column a;"),
    ("dynamic", "do $$ begin execute 'drop table tekil.payment'; end $$;"),
    ("routine", "create or replace function tekil.a() returns int language sql as 'select 1';"),
    ("limits", "set local lock_timeout = 0;"),
    ("header", "-- rolling: quick\nalter table tekil.payment add column a int;"),
    ("header", "-- An index.\n-- rolling: index tekil.a\n"),
]]
BREACHES += [("migrations", "order", RELEASED | {"sql/migrations/V0089__a.sql": "-- rolling: contract 82\n",
                                                 MIGRATION: "alter table tekil.payment add column a int;"})]
# What looks like a breach and is none.
INNOCENT = {
    "core/payments/a.cpp": '#include "core/base/b.h"\n#include "sql_queries.h"\n'
                           '// a double select from the words; stod( and #include "ui/shell/a.h"\n'
                           'auto a = "begins with"; auto b = "select a payment".size(); auto c = \'"\'; auto d = "double";\n',
    "ui/shell/a.h": '#include "ui/widgets/b.h"\n#include "core/base/b.h"\n#include <QWidget>\n',
    "ui/shell/a.cpp": "auto a = edit->setPlaceholderText(b.simplified());\n",
    LEDGER: FUNCTION % ("a", "length('tekil.b') -- unlike tekil.b\n"),
    BOOKS: FUNCTION % ("b", "tekil.a()"),
    "sql/queries/x/a.sql": "-- A double real thing.\nselect 'real'\n",
    "sql/released_schemas.txt": "82\n",
    "sql/migrations/V0050__a.sql": "-- Before the rules.\nalter table tekil.payment drop column a;\n",
    "sql/migrations/V0083__a.sql": """-- It will not drop or rename anything.
        alter table tekil.payment add column a int not null default 0, alter column b drop not null,
            add column d timestamptz default now(), add column e numeric(4, 2),
            drop constraint c, add constraint c check (b in ('drop table', 'x')) not valid;
        create table tekil.note (id bigserial primary key, account_id bigint not null references tekil.account);
        create index note_account on tekil.note (account_id);
        insert into tekil.alarm_kind values ('a', 'b');
        update tekil.action_limit set value = 1;
        create function tekil.a() returns void language sql as $$ update tekil.payment set a = 1; $$;
        revoke all on function tekil.a from public;""",
    "sql/migrations/V0084__a.sql": "-- Checks old rows.\nalter table tekil.payment validate constraint c;",
    "sql/migrations/V0085__a.sql": "-- rolling: index tekil.a\ncreate index concurrently a on tekil.payment (b);",
    "sql/migrations/V0086__a.sql": "-- rolling: backfill tekil.payment\nselect b from c where b > $1 limit 500",
    "sql/migrations/V0087__a.sql": "-- rolling: contract 82\nalter table tekil.payment drop column a cascade;",
    "README.md": "`core/payments/a.cpp`, `core/*/a.cpp` and [x](ui/shell/a.h)\n",
}


def run(script: str, tree: dict) -> str:
    with tempfile.TemporaryDirectory() as root:
        for path, text in ({"core/CMakeLists.txt": CORE, "ui/CMakeLists.txt": UI} | tree).items():
            os.makedirs(os.path.join(root, os.path.dirname(path)), exist_ok=True)
            with open(os.path.join(root, path), "w", encoding="utf-8") as file:
                file.write(text)
        return subprocess.run([sys.executable, "-B", os.path.join(HERE, script + ".py"), root],
                              capture_output=True, text=True, check=False).stdout


failed = 0
for name, rule, breach in BREACHES:
    said = run(name, breach)
    if "[%s]" % rule not in said:
        failed += 1
        print("%s does not see %s in %s: %r" % (name, rule, breach, said))
for name in ("layers", "routines", "sources", "paths", "wording", "migrations"):
    if said := run(name, INNOCENT):
        failed += 1
        print("%s finds what is none: %s" % (name, said))
sys.exit(1 if failed else 0)
