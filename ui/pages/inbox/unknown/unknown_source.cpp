#include "ui/pages/inbox/unknown/unknown_source.h"

#include "sql_console.h"
#include "ui/records/assignments/work_page.h"
#include "ui/records/assignments/work_text.h"
#include "ui/records/payments/desk_standing.h"
#include "ui/toolkit/texts/act_words.h"
#include "ui/toolkit/widgets/text/format.h"
#include "ui/toolkit/widgets/text/moment.h"

namespace tekil::ui::inbox {

using namespace Qt::Literals::StringLiterals;
using payments::FilterTerms; // lupdate takes a qualified return type for the function's class

namespace {

constexpr int kEvidenceColumn = 6;
constexpr std::int64_t kMinuteUs = 60'000'000;
// The ages of sql/console/inbox/summary.sql, from the youngest on.
constexpr std::array<std::int64_t, kAges + 1> kAgeUs{
    0, 5 * kMinuteUs, 30 * kMinuteUs, 120 * kMinuteUs, 1440 * kMinuteUs, 0};

// Of sql/console/inbox/list.sql.
enum ItemField : std::uint8_t { Id, OpenedUs, Weight, AsOfUs, Total, EngineAsks, IsAway, Json, FileSays, CanInquire };

payments::DeskStanding standingOf(const Row& row)
{
    return payments::deskStandingOf(jsonOf(row.text(Json)), row.boolean(EngineAsks), row.boolean(IsAway));
}

QVariant timeOrNothing(std::int64_t us)
{
    return us == 0 ? QVariant() : QVariant(qint64{us});
}

QString evidenceText(const QString& code)
{
    return code == u"suggested" ? InboxSource::tr("Suggested match")
           : code == u"listed"  ? InboxSource::tr("In a file")
           : code == u"absent"  ? InboxSource::tr("Not in the file")
           : code == u"similar" ? InboxSource::tr("Similar line")
                                : InboxSource::tr("No file yet");
}

} // namespace

FilterTerms inboxTerms()
{
    FilterControl kinds{FilterControl::Kind::Choice, u"kind"_s, InboxSource::tr("Kind")};
    for (const QString& kind : recovery::itemKinds())
        kinds.choices.append({kind, recovery::itemKindText(kind)});
    FilterControl roles{FilterControl::Kind::Choice, u"role"_s, InboxSource::tr("Role")};
    for (const QString& role : {u"operations"_s, u"finance"_s, u"admin"_s})
        roles.choices.append({role, roleName(role)});
    return {.fields = QStringList{u"kind"_s, u"role"_s, u"key"_s} + recovery::workTerms().fields,
            .choices = {kinds, roles}};
}

QVector<Column> inboxColumns()
{
    const auto column = [](const QString& id, const QString& title, ColumnKind kind, int width, int dropOrder) {
        return Column{.id = id, .title = title, .kind = kind, .width = width, .dropOrder = dropOrder};
    };
    QVector<Column> columns{{kByTime, InboxSource::tr("Age"), ColumnKind::Age, 104, true, true, false},
                            {kByAmount, InboxSource::tr("Amount"), ColumnKind::Money, 96, true, true, false},
                            {u"currency"_s, {}, ColumnKind::Currency, 44, true, false, false},
                            column(u"kind"_s, InboxSource::tr("Kind"), ColumnKind::Text, 92, 0),
                            column(u"invoice"_s, InboxSource::tr("Reference"), ColumnKind::Text, 132, 0),
                            column(u"why"_s, InboxSource::tr("Cause"), ColumnKind::Text, 180, 0),
                            column(kByDeadline, InboxSource::tr("Deadline"), ColumnKind::Time, 130, 2),
                            column(u"with"_s, InboxSource::tr("Assignee"), ColumnKind::Person, 100, 1),
                            column(u"role"_s, InboxSource::tr("Role"), ColumnKind::Text, 92, 4),
                            column(u"provider"_s, InboxSource::tr("Provider"), ColumnKind::Text, 84, 3),
                            column(u"again"_s, InboxSource::tr("Next inquiry"), ColumnKind::Text, 136, 5),
                            column(u"merchant"_s, InboxSource::tr("Merchant"), ColumnKind::Text, 84, 6),
                            column(u"asked"_s, InboxSource::tr("Inquiries"), ColumnKind::Number, 72, 7),
                            column(u"key"_s, InboxSource::tr("Idempotency key"), ColumnKind::Key, 120, 8),
                            column(u"last"_s, InboxSource::tr("Last inquiry"), ColumnKind::Text, 136, 9)};
    columns[6].sortable = true;
    return columns;
}

QVector<Column> unknownColumns()
{
    QVector<Column> columns = inboxColumns();
    columns.insert(kEvidenceColumn, {u"evidence"_s, InboxSource::tr("Evidence"), ColumnKind::Text, 124});
    columns[3].dropOrder = 2; // the kind
    return columns;
}

bool InboxSource::narrow(const Narrowed& to)
{
    const bool isNew = m_narrowed != to;
    m_narrowed = to;
    return isNew;
}

// Words that were right may have a day that has passed: "today..06.03.2026".
std::optional<ListQuery> InboxSource::narrowedList() const
{
    ListQuery list(sql::console::inbox::list);
    list.where(u"unknown"_s, {});
    const std::int64_t now = session()->serverNowUs();
    if (const std::optional<Cause>& cause = m_narrowed.cause)
        list.where(u"cause"_s, {{u":cause_provider"_s, cause->provider},
                                {u":cause_reason"_s, cause->reason},
                                {u":cause_from"_s, qlonglong(cause->firstUs)},
                                {u":cause_to"_s, qlonglong(cause->lastUs)}});
    if (m_narrowed.ids)
        list.where(u"alone"_s, {{u":ids"_s, u'{' + m_narrowed.ids->join(u',') + u'}'}});
    if (m_narrowed.age) {
        const auto age = static_cast<std::size_t>(*m_narrowed.age);
        const std::int64_t from = age + 1 == kAges ? 0 : now - kAgeUs.at(age + 1);
        list.where(u"age"_s, {{u":age_from"_s, qlonglong(from)}, {u":age_to"_s, qlonglong(now - kAgeUs.at(age))}});
    }
    return applyFilter(list, inboxTerms(), m_narrowed.words, now) ? std::optional(list) : std::nullopt;
}

std::optional<Query> InboxSource::idsQuery(int most) const
{
    std::optional<ListQuery> list = narrowedList();
    if (!list)
        return std::nullopt;
    return list->order(u"oldest"_s)
        .value(u":as_of"_s, 0)
        .value(u":by_deadline"_s, u"f"_s)
        .value(u":limit"_s, most)
        .build();
}

void adjustInboxExport(TableExport& table)
{
    // Released exports have no evidence, so it comes last.
    const qsizetype evidence = std::ranges::find(table.columns, u"evidence"_s, &Column::id) - table.columns.begin();
    table.columns.move(evidence, table.columns.size() - 1);
    table.cells = [shown = table.cells, evidence, count = table.columns.size()](const Row& row) {
        QVariantList cells = shown(row).first(count);
        cells.move(evidence, count - 1);
        return cells;
    };
    table.setColumn(u"last"_s, ColumnKind::Time, [](const Row& row) { return timeOrNothing(standingOf(row).askedUs); });
    table.setColumn(u"again"_s, ColumnKind::Time, [](const Row& row) {
        const payments::DeskStanding standing = standingOf(row);
        return timeOrNothing(standing.canAsk ? standing.againUs : 0);
    });
    table.setColumn(u"with"_s, ColumnKind::Person, [](const Row& row) {
        const QString login = standingOf(row).takenBy;
        return login.isEmpty() ? QVariant() : QVariant(login);
    });
}

std::optional<QVector<Query>> InboxSource::queriesFor(const PageRequest& request) const
{
    const bool byTime = request.query.sortColumn == kByTime;
    // By weight, the fragments' names say what by time they say of newer and older.
    const auto named = [byTime](const QString& name) {
        static const QHash<QString, QString> weights{
            {u"newest"_s, u"heaviest"_s}, {u"oldest"_s, u"lightest"_s},
            {u"older"_s, u"lighter"_s},   {u"older_or_same"_s, u"lighter_or_same"_s},
            {u"newer"_s, u"heavier"_s},   {u"newer_or_same"_s, u"heavier_or_same"_s}};
        return byTime ? name : weights.value(name);
    };
    const Direction direction = directionOf(request);
    std::optional<ListQuery> list = narrowedList();
    if (!list)
        return std::nullopt;
    qlonglong asOf = request.query.sortColumn == kByRisk ? session()->serverNowUs() : 0;
    if (!direction.after.isEmpty()) {
        const QStringList cursor = request.cursor.split(u' '); // as rowOf() made it
        asOf = cursor.at(3).toLongLong();
        if (byTime)
            list->after(direction.after,
                        {{u":cursor_us"_s, cursor.at(0).toLongLong()}, {u":cursor_id"_s, cursor.at(1)}});
        else
            list->after(named(direction.after), {{u":cursor_weight"_s, cursor.at(2)}, {u":cursor_id"_s, cursor.at(1)}});
    }
    list->order(byTime && direction.after.isEmpty() ? u"first_"_s + direction.order : named(direction.order))
        .value(u":as_of"_s, asOf)
        .value(u":by_deadline"_s, request.query.sortColumn == kByDeadline ? u"t"_s : u"f"_s)
        .value(u":limit"_s, request.limit + 1);
    return QVector<Query>{list->build()};
}

std::optional<RecordTotal> InboxSource::totalOf(const PageRequest& /*request*/, const Page& /*page*/,
                                                const Answer& answer) const
{
    const Rows& rows = answer.rows.front();
    return rows.isEmpty() ? std::nullopt : std::optional(RecordTotal{rows.front().int64(Total), true});
}

RecordRow InboxSource::rowOf(const Row& row) const
{
    const QJsonObject item = jsonOf(row.text(Json)), details = item[u"details"].toObject();
    const payments::DeskStanding standing = payments::deskStandingOf(item, row.boolean(EngineAsks),
                                                                     row.boolean(IsAway));
    const auto text = [](const QString& value) { return value.isEmpty() ? QVariant() : QVariant(value); };
    const auto field = [&](QStringView name) { return text(item[name].toString()); };
    const std::int64_t now = session()->serverNowUs();
    const bool hasAmount = item[u"amount_minor"].isDouble() && item[u"exponent"].isDouble();
    const Amount amount{item[u"amount_minor"].toInteger(), item[u"exponent"].toInt(), item[u"currency"].toString()};
    RecordRow record;
    record.id = item[u"record_id"].toString(row.text(Id));
    record.cursor = QStringList{QString::number(row.int64(OpenedUs)), row.text(Id), row.text(Weight),
                                QString::number(row.int64(AsOfUs))}
                        .join(u' ');
    record.cells = {qint64{row.int64(OpenedUs)},
                    hasAmount ? QVariant::fromValue(amount) : QVariant(),
                    hasAmount ? QVariant(amount.currency) : QVariant(),
                    recovery::itemKindText(item[u"kind"].toString()),
                    field(u"reference"),
                    text(payments::reasonInShort(item[u"cause"].toString())),
                    evidenceText(row.text(FileSays)),
                    timeOrNothing(details[u"deadline_us"].toInteger()),
                    text(payments::takerWords(standing.takenBy, standing.isTakerAway)),
                    text(roleName(details[u"role"].toString())),
                    field(u"provider"),
                    payments::asksAgainWords(standing, now),
                    field(u"merchant"),
                    qint64{standing.asked},
                    field(u"idempotency_key"),
                    standing.askedUs == 0 ? QVariant() : QVariant(momentText(standing.askedUs, now)),
                    row.boolean(CanInquire)};
    record.pending = details[u"request_id"].isString();
    return record;
}

} // namespace tekil::ui::inbox
