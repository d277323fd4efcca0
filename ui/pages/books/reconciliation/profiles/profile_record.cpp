// Column by column, in the order of sql/console/uploads.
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

QVector<Column> profileColumns()
{
    const auto word = [](const char* text) { return QCoreApplication::translate("ProfileColumns", text); };
    QVector<Column> columns{
        {u"name"_s, word(QT_TRANSLATE_NOOP("ProfileColumns", "Profile")), ColumnKind::Text, 190, true, false, false},
        {u"state"_s, word(QT_TRANSLATE_NOOP("ProfileColumns", "Status")), ColumnKind::State, 150},
        {u"title"_s, word(QT_TRANSLATE_NOOP("ProfileColumns", "Description")), ColumnKind::Text, 260},
        {u"version"_s, word(QT_TRANSLATE_NOOP("ProfileColumns", "Version")), ColumnKind::Number, 72},
        {u"by"_s, word(QT_TRANSLATE_NOOP("ProfileColumns", "Changed by")), ColumnKind::Person, 110},
    };
    columns[2].secondary = true;
    columns[3].dropOrder = 2;
    columns[4].dropOrder = 1;
    return columns;
}

Query profilesQuery()
{
    return statement(sql::console::uploads::profiles);
}

Query profileQuery(const QString& name)
{
    return statement(sql::console::uploads::profile, {{u":name"_s, name}});
}

QVector<SettlementProfile> profilesOf(const Rows& rows)
{
    QVector<SettlementProfile> profiles;
    for (const Row& row : rows) {
        SettlementProfile profile;
        profile.name = row.text(0);
        profile.title = row.text(1);
        profile.version = static_cast<int>(row.int64(2));
        profile.state = row.text(4);
        profile.problem = StoredReason::fromColumns(row.text(5), row.text(8));
        profile.changedBy = row.text(6);
        profile.changedUs = row.int64(7);
        if (row.size() > 9) {
            profile.content = row.text(9);
            profile.engineRuns = row.boolean(10);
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

RecordRow profileRow(const Row& row)
{
    const SettlementProfile profile = profilesOf({row}).front();
    return {profile.name,
            {},
            {profile.name, QVariant::fromValue(verdictWord(profile)),
             profile.title.isEmpty() ? QVariant() : QVariant(profile.title),
             profile.isShipped() ? QVariant() : QVariant(qint64(profile.version)),
             profile.changedBy.isEmpty() ? QVariant() : QVariant(profile.changedBy)}};
}

} // namespace tekil::ui::reconciliation
