#include "ui/pages/inbox/unknown/unknown_source.h"

#include "sql_console.h"
#include "ui/records/assignments/work_page.h"
#include "ui/records/assignments/work_text.h"
#include "ui/records/operation/operation.h"
#include "ui/records/payments/desk_standing.h"
#include "ui/records/payments/payment_words.h"
#include "ui/toolkit/texts/act_words.h"
#include "ui/toolkit/widgets/text/format.h"
#include "ui/toolkit/widgets/text/moment.h"

namespace tekil::ui::inbox {

using namespace Qt::Literals::StringLiterals;
namespace {

constexpr int kEvidenceColumn = 6;
constexpr std::int64_t kMinuteUs = 60'000'000;
// The ages of sql/console/inbox/summary.sql, from the youngest on.
constexpr std::array<std::int64_t, kAges + 1> kAgeUs{
    0, 5 * kMinuteUs, 30 * kMinuteUs, 120 * kMinuteUs, 1440 * kMinuteUs, 0};

payments::DeskStanding standingOf(const Row& row)
{
    return payments::deskStandingOf(jsonOf(row.text("item")), row.boolean("engine_inquires"), row.boolean("is_away"));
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

QVector<Column> unknownColumns()
{
    QVector<Column> columns = inboxColumns();
    columns.insert(kEvidenceColumn, {u"evidence"_s, InboxSource::tr("Evidence"), ColumnKind::Text, 124});
    return columns;
}

Cells unknownCells(const Row& row, std::int64_t nowUs)
{
    const QJsonObject item = jsonOf(row.text("item")), details = item[u"details"].toObject();
    const payments::DeskStanding standing = payments::deskStandingOf(item, row.boolean("engine_inquires"),
                                                                     row.boolean("is_away"));
    const bool hasAmount = item[u"amount_minor"].isDouble() && item[u"exponent"].isDouble();
    const Amount amount{item[u"amount_minor"].toInteger(), item[u"exponent"].toInt(), item[u"currency"].toString()};
    return {{"#id", item[u"record_id"].toString(row.text("item_id"))},
            {"#pending", details[u"request_id"].isString()},
            {"amount", hasAmount ? std::optional(amount) : std::nullopt},
            {"currency", hasAmount ? amount.currency : QString()},
            {"kind", recovery::itemKindText(item[u"kind"].toString())},
            {"invoice", item[u"reference"].toString()},
            {"why", payments::reasonInShort(item[u"cause"].toString())},
            {"evidence", evidenceText(row.text("evidence"))},
            {"deadline", timeOrNothing(details[u"deadline_us"].toInteger())},
            {"with", payments::takerWords(standing.takenBy, standing.isTakerAway)},
            {"role", roleName(details[u"role"].toString())},
            {"provider", item[u"provider"].toString()},
            {"again", payments::asksAgainWords(standing, nowUs)},
            {"merchant", item[u"merchant"].toString()},
            {"asked", qint64{standing.asked}},
            {"key", item[u"idempotency_key"].toString()},
            {"last", standing.askedUs == 0 ? QString() : momentText(standing.askedUs, nowUs)},
            {"canInquire", !row.isNull("can_inquire") && row.boolean("can_inquire")}};
}

} // namespace

FilterSyntax waitingSyntax()
{
    FilterField kinds{u"kind"_s, FilterField::Type::Choice, InboxSource::tr("Kind")};
    for (const QString& kind : recovery::itemKinds())
        kinds.choices.append({kind, recovery::itemKindText(kind)});
    FilterField roles{u"role"_s, FilterField::Type::Choice, InboxSource::tr("Role")};
    for (const QString& role : {u"operations"_s, u"finance"_s, u"admin"_s})
        roles.choices.append({role, roleName(role)});
    FilterSyntax syntax = recovery::workSyntax(
        InboxSource::tr("field:value, for example kind:refund or amount>%1").arg(formatter().amount(100'000, 2)));
    syntax.fields = QVector{kinds, roles} + syntax.fields + commonFields(u"key");
    return syntax;
}

QVector<Column> inboxColumns()
{
    using enum ColumnKind;
    return {Column{kByTime, InboxSource::tr("Age"), Age, 104}.from("opened_us").pinned().withSort(),
            Column{kByAmount, InboxSource::tr("Amount"), Money}.pinned().withSort(),
            currencyColumn().pinned(),
            Column{u"kind"_s, InboxSource::tr("Kind"), Text, 92}.dropped(2),
            Column{u"invoice"_s, InboxSource::tr("Reference"), Text, 132},
            Column{u"why"_s, InboxSource::tr("Cause"), Text, 180},
            Column{kByDeadline, InboxSource::tr("Deadline"), Time, 130}.withSort().dropped(2),
            Column{u"with"_s, InboxSource::tr("Assignee"), Person, 100}.dropped(1),
            Column{u"role"_s, InboxSource::tr("Role"), Text, 92}.dropped(4),
            Column{u"provider"_s, InboxSource::tr("Provider"), Text, 84}.dropped(3),
            Column{u"again"_s, InboxSource::tr("Next inquiry"), Text, 136}.dropped(5),
            Column{u"merchant"_s, InboxSource::tr("Merchant"), Text, 84}.dropped(6),
            Column{u"asked"_s, InboxSource::tr("Inquiries"), Number, 72}.dropped(7),
            Column{u"key"_s, InboxSource::tr("Idempotency key"), Key, 120}.dropped(8),
            Column{u"last"_s, InboxSource::tr("Last inquiry"), Text, 136}.dropped(9)};
}

InboxSource::InboxSource(Session* session)
    : ListSource(session, {.statement = ListQuery(sql::console::inbox::list).where(u"unknown"_s, {}),
                           .columns = unknownColumns(),
                           .id = "item_id",
                           .cursor = {{u":cursor_us"_s, "opened_us"},
                                      {u":cursor_id"_s, "item_id"},
                                      {u":cursor_weight"_s, "weight"},
                                      {u":as_of"_s, "as_of_us"}},
                           .cells = [session](const Row& row) { return unknownCells(row, session->serverNowUs()); },
                           .extraCells = {u"canInquire"_s},
                           .filter = waitingSyntax()})
{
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
    std::optional<ListQuery> list = filtered(m_narrowed.words);
    if (!list)
        return std::nullopt;
    const std::int64_t now = session()->serverNowUs();
    if (const std::optional<Cause>& cause = m_narrowed.cause)
        list->where(u"cause"_s, {{u":cause_provider"_s, cause->provider},
                                 {u":cause_reason"_s, cause->reason},
                                 {u":cause_from"_s, qlonglong(cause->firstUs)},
                                 {u":cause_to"_s, qlonglong(cause->lastUs)}});
    if (m_narrowed.ids)
        list->where(u"alone"_s, {{u":ids"_s, u'{' + m_narrowed.ids->join(u',') + u'}'}});
    if (m_narrowed.age) {
        const auto age = static_cast<std::size_t>(*m_narrowed.age);
        const std::int64_t from = age + 1 == kAges ? 0 : now - kAgeUs.at(age + 1);
        list->where(u"age"_s, {{u":age_from"_s, qlonglong(from)}, {u":age_to"_s, qlonglong(now - kAgeUs.at(age))}});
    }
    return list;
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
        const QStringList cursor = request.cursor.split(u' '); // as the declaration orders it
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
    return rows.isEmpty() ? std::nullopt : std::optional(RecordTotal{rows.front().int64("total"), true});
}

} // namespace tekil::ui::inbox
