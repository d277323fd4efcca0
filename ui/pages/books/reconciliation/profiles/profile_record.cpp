#include "ui/pages/books/reconciliation/profiles/profile_record.h"

#include "sql_console.h"
#include "ui/toolkit/db/list_query.h"

#include <QCoreApplication>

#include <algorithm>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

namespace {

struct Words {
    Q_DECLARE_TR_FUNCTIONS(ProfileWords)
};

} // namespace

Query profileQuery(const QString& name)
{
    return statement(sql::console::uploads::profile, {{u":name"_s, name}});
}

QVector<SettlementProfile> profilesOf(const Rows& rows)
{
    QVector<SettlementProfile> profiles;
    for (const Row& row : rows) {
        SettlementProfile profile;
        profile.name = row.text("name");
        profile.title = row.text("title");
        profile.version = static_cast<int>(row.int64("version"));
        profile.state = row.text("state");
        profile.problem = StoredReason::fromColumns(row.text("problem"), row.text("reason"));
        profile.changedBy = row.text("changed_by");
        profile.changedUs = row.int64("changed_us");
        if (row.has("content")) {
            profile.content = row.text("content");
            profile.engineRuns = row.boolean("engine_runs");
        }
        profiles << profile;
    }
    return profiles;
}

Act saveProfileAct(const QString& name, const QString& content, int version)
{
    return {statement(sql::console::uploads::saveProfile,
                      {{u":name"_s, name},
                       {u":content"_s, content},
                       {u":version"_s, version > 0 ? QVariant(version) : QVariant(QMetaType::fromType<int>())}}),
            Words::tr("save the profile %1").arg(name)};
}

StateWord verdictWord(const SettlementProfile& profile)
{
    if (profile.isShipped())
        return {Shape::Finalized, Words::tr("Built-in"), u"shipped"_s};
    if (profile.state == u"usable"_s)
        return {Shape::Finalized, Words::tr("Valid"), profile.state};
    if (profile.state == u"refused"_s)
        return {Shape::Failed, Words::tr("Invalid"), profile.state};
    return {Shape::Waiting, Words::tr("Not validated"), profile.state};
}

ListDeclaration profileList()
{
    using enum ColumnKind;
    const auto cells = [](const Row& row) -> Cells {
        const SettlementProfile profile = profilesOf({row}).front();
        return {{"state", verdictWord(profile)},
                {"title", profile.title},
                {"version", profile.isShipped() ? QVariant() : qint64{profile.version}},
                {"by", profile.changedBy}};
    };
    return {.statement = ListQuery(sql::console::uploads::profiles),
            .columns = {Column{u"name"_s, Words::tr("Profile"), Text, 190}.pinned(),
                        Column{u"state"_s, Words::tr("Status"), State, 150},
                        Column{u"title"_s, Words::tr("Description"), Text, 260}.quiet(),
                        Column{u"version"_s, Words::tr("Version"), Number, 72}.dropped(2),
                        Column{u"by"_s, Words::tr("Changed by"), Person, 110}.dropped(1)},
            .id = "name",
            .cells = cells};
}

} // namespace tekil::ui::reconciliation
