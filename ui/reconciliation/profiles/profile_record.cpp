// Column by column, in the order of sql/console/uploads.
#include "ui/reconciliation/profiles/profile_record.h"

#include "sql_console.h"
#include "ui/db/list_query.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

namespace {

struct Words {
    Q_DECLARE_TR_FUNCTIONS(ProfileWords)
};

QVector<Column> profileColumns()
{
    const auto word = [](const char* text) { return QCoreApplication::translate("ProfileColumns", text); };
    QVector<Column> columns{
        {u"name"_s, word(QT_TRANSLATE_NOOP("ProfileColumns", "Profile")), ColumnKind::Text, 190, true, false, false},
        {u"state"_s, word(QT_TRANSLATE_NOOP("ProfileColumns", "State")), ColumnKind::State, 150},
        {u"title"_s, word(QT_TRANSLATE_NOOP("ProfileColumns", "For")), ColumnKind::Text, 260},
        {u"version"_s, word(QT_TRANSLATE_NOOP("ProfileColumns", "Version")), ColumnKind::Number, 72},
        {u"by"_s, word(QT_TRANSLATE_NOOP("ProfileColumns", "Changed by")), ColumnKind::Person, 110},
    };
    columns[2].secondary = true;
    columns[3].dropOrder = 2;
    columns[4].dropOrder = 1;
    return columns;
}

} // namespace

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
        profile.problem = row.text(5);
        profile.changedBy = row.text(6);
        profile.changedUs = row.int64(7);
        if (row.size() > 8) {
            profile.content = row.text(8);
            profile.engineRuns = row.boolean(9);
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
        return {Shape::Finalized, Words::tr("Shipped"), u"shipped"_s};
    if (profile.state == u"usable"_s)
        return {Shape::Finalized, Words::tr("Usable"), profile.state};
    if (profile.state == u"refused"_s)
        return {Shape::Failed, Words::tr("Cannot be used"), profile.state};
    return {Shape::Waiting, Words::tr("Not looked at yet"), profile.state};
}

int lineOfProblem(const QString& problem)
{
    static const QRegularExpression line(u"\\bline (\\d+)"_s);
    return line.match(problem).captured(1).toInt();
}

ProfileModel::ProfileModel(QObject* parent) : RecordModel(parent), m_columns(profileColumns()) {}

// Where the same ones come their cells change; the selection stays.
void ProfileModel::setProfiles(const QVector<SettlementProfile>& profiles)
{
    const bool same = profiles.size() == m_profiles.size()
                      && std::equal(profiles.begin(), profiles.end(), m_profiles.begin(),
                                    [](const auto& a, const auto& b) { return a.name == b.name; });
    if (!same)
        beginResetModel();
    m_profiles = profiles;
    if (!same)
        endResetModel();
    else if (!profiles.isEmpty())
        Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, columnCount() - 1));
    setStatus({});
}

void ProfileModel::setStatus(const RecordStatus& status)
{
    m_status = status;
    Q_EMIT statusChanged();
}

const SettlementProfile* ProfileModel::at(const QString& name) const
{
    const int row = rowOf(name);
    return row < 0 ? nullptr : &m_profiles.at(row);
}

int ProfileModel::rowCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : static_cast<int>(m_profiles.size());
}

QVariant ProfileModel::raw(int row, int column) const
{
    const SettlementProfile& profile = m_profiles.at(row);
    switch (column) {
    case 0: return profile.name;
    case 1: return QVariant::fromValue(verdictWord(profile));
    case 2: return profile.title.isEmpty() ? QVariant() : QVariant(profile.title);
    case 3: return profile.isShipped() ? QVariant() : QVariant(qint64(profile.version));
    case 4: return profile.changedBy.isEmpty() ? QVariant() : QVariant(profile.changedBy);
    default: return {};
    }
}

} // namespace tekil::ui::reconciliation
