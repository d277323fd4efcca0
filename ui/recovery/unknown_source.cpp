// The list of unknown payments as the statement of sql/console/recovery gives it.
#include "ui/recovery/unknown_source.h"

#include "sql_console.h"
#include "ui/records/payments/desk_standing.h"
#include "ui/records/payments/payment_words.h"
#include "ui/recovery/unknown_filter.h"
#include "ui/widgets/text/format.h"
#include "ui/widgets/text/moment.h"

#include <QCoreApplication>

namespace tekil::ui::recovery {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr std::int64_t kMinuteUs = 60'000'000;
// The ages of sql/console/recovery/ages.sql, from the youngest on.
constexpr std::array<std::int64_t, kAges + 1> kAgeUs{
    0, 5 * kMinuteUs, 30 * kMinuteUs, 120 * kMinuteUs, 1440 * kMinuteUs, 0};

} // namespace

QVector<Column> unknownColumns()
{
    const auto word = [](const char* text) { return QCoreApplication::translate("UnknownColumns", text); };
    QVector<Column> columns{
        {u"created"_s, word(QT_TRANSLATE_NOOP("UnknownColumns", "Age")), ColumnKind::Age, 104, true, true, false},
        {u"amount"_s, word(QT_TRANSLATE_NOOP("UnknownColumns", "Amount")), ColumnKind::Money, 96, true, true, false},
        {u"currency"_s, {}, ColumnKind::Currency, 44, true, false, false},
        {u"invoice"_s, word(QT_TRANSLATE_NOOP("UnknownColumns", "Invoice")), ColumnKind::Text, 96},
        {u"key"_s, word(QT_TRANSLATE_NOOP("UnknownColumns", "Idempotency key")), ColumnKind::Key, 120},
        {u"merchant"_s, word(QT_TRANSLATE_NOOP("UnknownColumns", "Merchant")), ColumnKind::Text, 84},
        {u"provider"_s, word(QT_TRANSLATE_NOOP("UnknownColumns", "Provider")), ColumnKind::Text, 76},
        {u"why"_s, word(QT_TRANSLATE_NOOP("UnknownColumns", "Cause")), ColumnKind::Text, 168},
        {u"asked"_s, word(QT_TRANSLATE_NOOP("UnknownColumns", "Inquiries")), ColumnKind::Number, 72},
        {u"last"_s, word(QT_TRANSLATE_NOOP("UnknownColumns", "Last inquiry")), ColumnKind::Text, 136},
        {u"again"_s, word(QT_TRANSLATE_NOOP("UnknownColumns", "Next inquiry")), ColumnKind::Text, 136},
        {u"with"_s, word(QT_TRANSLATE_NOOP("UnknownColumns", "Assignee")), ColumnKind::Person, 100},
    };
    for (const int second : {4, 5, 6})
        columns[second].secondary = true;
    columns[3].whole = true;
    columns[6].dropOrder = 4;
    columns[4].dropOrder = 3;
    columns[5].dropOrder = 2;
    columns[8].dropOrder = 1;
    columns[9].dropOrder = 5;
    return columns;
}

bool UnknownSource::narrow(const Narrowed& to)
{
    const bool isNew = m_narrowed != to;
    m_narrowed = to;
    return isNew;
}

// Words that were right may have a day that has passed: "today..06.03.2026".
std::optional<ListQuery> UnknownSource::narrowedList() const
{
    ListQuery list(sql::console::recovery::list);
    const std::int64_t now = session()->serverNowUs();
    if (const std::optional<Cause>& cause = m_narrowed.cause)
        list.where(u"cause"_s, {{u":cause_provider"_s, cause->provider},
                                {u":cause_reason"_s, cause->reason},
                                {u":cause_from"_s, qlonglong(cause->firstUs)},
                                {u":cause_to"_s, qlonglong(cause->lastUs)}});
    if (m_narrowed.ids)
        list.where(u"ids"_s, {{u":ids"_s, u'{' + m_narrowed.ids->join(u',') + u'}'}});
    if (m_narrowed.age) {
        const auto age = static_cast<std::size_t>(*m_narrowed.age);
        const std::int64_t from = age + 1 == kAges ? 0 : now - kAgeUs.at(age + 1);
        list.where(u"age"_s, {{u":age_from"_s, qlonglong(from)}, {u":age_to"_s, qlonglong(now - kAgeUs.at(age))}});
    }
    const auto filter = unknownFilter(m_narrowed.words, {now, formatter().zone()});
    if (!std::holds_alternative<payments::PaymentFilter>(filter))
        return std::nullopt;
    std::get<payments::PaymentFilter>(filter).applyTo(list);
    return list;
}

std::optional<Query> UnknownSource::idsQuery(int most) const
{
    std::optional<ListQuery> list = narrowedList();
    if (!list)
        return std::nullopt;
    return list->order(u"oldest"_s).value(u":as_of"_s, 0).value(u":limit"_s, most).build();
}

void adjustUnknownExport(TableExport& table)
{
    table.useField(u"last"_s, ColumnKind::Time, 16);
    table.setColumn(u"again"_s, ColumnKind::Time,
                    [](const Row& row) { return row.boolean(11) ? QVariant(qint64{row.int64(13)}) : QVariant(); });
    table.useField(u"with"_s, ColumnKind::Person, 14);
}

std::optional<QVector<Query>> UnknownSource::queriesFor(const PageRequest& request) const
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
    list->order(named(direction.order)).value(u":as_of"_s, asOf).value(u":limit"_s, request.limit + 1);
    return QVector<Query>{list->build()};
}

std::optional<RecordTotal> UnknownSource::totalOf(const PageRequest& /*request*/, const Page& /*page*/,
                                                  const Answer& answer) const
{
    const Rows& rows = answer.rows.front();
    return rows.isEmpty() ? std::nullopt : std::optional(RecordTotal{rows.front().int64(19), true});
}

RecordRow UnknownSource::rowOf(const Row& row) const
{
    RecordRow record;
    record.id = row.text(0);
    record.cursor = u"%1 %2 %3 %4"_s.arg(QString::number(row.int64(1)), row.text(0), row.text(20),
                                         QString::number(row.int64(21)));
    payments::DeskStanding standing;
    standing.canAsk = row.boolean(11);
    standing.isAsking = row.boolean(12);
    standing.againUs = row.int64(13);
    const std::int64_t now = session()->serverNowUs();
    standing.isDue = standing.againUs <= now;
    standing.engineAsks = row.boolean(18);
    const QString with = row.isNull(14) ? QString() : payments::takerWords(row.text(14), row.boolean(17));
    record.cells = {qint64(row.int64(1)),
                    QVariant::fromValue(Amount{row.int64(2), static_cast<int>(row.int64(4)), row.text(3)}),
                    row.text(3),
                    row.text(5),
                    row.text(6),
                    row.text(7),
                    row.text(8),
                    payments::reasonInShort(row.text(9)),
                    qint64(row.int64(10)),
                    row.isNull(16) ? QVariant() : QVariant(momentText(row.int64(16), now)),
                    payments::asksAgainWords(standing, now),
                    with.isEmpty() ? QVariant() : QVariant(with)};
    record.pending = row.boolean(15);
    return record;
}

} // namespace tekil::ui::recovery
