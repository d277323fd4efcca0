// The schema of tekild-next: this release's, with a new column, a concurrent index, a changed routine and a backfill.
#include "core/db/migrator.h"

#include "sql_schema.h"

#include <algorithm>

namespace tekil::db {

namespace {

constexpr std::string_view kColumn = "alter table tekil.payment add column upgrade_mark int;";
constexpr std::string_view kIndex = "-- rolling: index tekil.payment_upgrade_mark\n"
                                    "create index concurrently payment_upgrade_mark on tekil.payment (upgrade_mark)";
constexpr std::string_view kBackfill = R"(-- rolling: backfill tekil.payment
with batch as (
    select operation_id from tekil.payment
     where operation_id > coalesce($1::uuid, '00000000-0000-0000-0000-000000000000') order by operation_id limit 50),
filled as (
    update tekil.payment p set upgrade_mark = 0 from batch b where p.operation_id = b.operation_id and p.upgrade_mark is null)
select (select operation_id::text from batch order by operation_id desc limit 1), (select count(*) from batch))";

// The routine marks the payments that it writes.
void addMark(std::vector<sql::Routine>& routines, std::string_view name, std::string& text)
{
    constexpr std::string_view kAssignment = "set status = ";
    const auto routine = std::ranges::find(routines, name, &sql::Routine::name);
    TEKIL_CHECK(routine != routines.end() && routine->text.find(kAssignment) != std::string_view::npos);
    text = routine->text;
    text.replace(text.find(kAssignment), kAssignment.size(), "set upgrade_mark = 1, status = ");
    routine->text = text;
}

struct NextRelease {
    NextRelease()
    {
        const int last = migrations.back().version;
        migrations.push_back({last + 1, "upgrade_mark", "column", kColumn});
        migrations.push_back({last + 2, "upgrade_mark_index", "index", kIndex});
        migrations.push_back({last + 3, "upgrade_mark_backfill", "backfill", kBackfill});
        addMark(routines, "tekil.complete_charges", completeCharges);
        addMark(routines, "tekil.end_charges", endCharges);
    }

    std::vector<sql::Migration> migrations{sql::kMigrations.begin(), sql::kMigrations.end()};
    std::vector<sql::Routine> routines{sql::kRoutines.begin(), sql::kRoutines.end()};
    std::string completeCharges, endCharges;
};

} // namespace

Schema embeddedSchema()
{
    static const NextRelease kNext;
    return {kNext.migrations, kNext.routines, "next release", sql::kBootstrapRoles};
}

} // namespace tekil::db
