#include "ui/customers/timeline_source.h"

#include "sql_console.h"
#include "ui/records/cases/case_kinds.h"
#include "ui/records/operation/operation.h"
#include "ui/records/payments/stage_words.h"

#include <QCoreApplication>

namespace tekil::ui::customers {

using namespace Qt::Literals::StringLiterals;

namespace {

struct Texts {
    Q_DECLARE_TR_FUNCTIONS(CustomerTimeline)
};

// Of customers.timeline.
enum Field : std::uint8_t {
    Id,
    Kind,
    SortUs,
    AtUs,
    Link,
    Status,
    Minor,
    Currency,
    Exponent,
    Reference,
    Key,
    Detail,
    Record
};

QString eventText(const QString& kind, const QString& detail)
{
    if (kind == u"payment"_s)
        return detail == u"top_up"_s ? Texts::tr("Wallet top-up") : Texts::tr("Payment");
    if (kind == u"repeat"_s)
        return Texts::tr("Repeated requests: %1").arg(detail);
    if (kind == u"refund"_s)
        return detail.isEmpty() ? Texts::tr("Refund") : Texts::tr("Refund of an extra charge");
    if (kind == u"capture"_s || kind == u"cancellation"_s)
        return payments::stepName(kind);
    if (kind == u"case"_s)
        return Texts::tr("Case: %1").arg(cases::caseWords(detail).name);
    if (kind == u"transfer"_s)
        return detail == u"in"_s ? Texts::tr("Transfer in") : Texts::tr("Transfer out");
    if (kind == u"withdrawal"_s)
        return Texts::tr("Withdrawal");
    if (kind == u"dispute"_s)
        return Texts::tr("Dispute");
    return kind == u"debt"_s ? Texts::tr("Debt") : Texts::tr("Wallet opened");
}

StateWord eventState(const QString& kind, const QString& status)
{
    if (const auto shape = statusFromName(status))
        return {*shape, wordOf(*shape), status};
    if (kind == u"withdrawal"_s)
        return statusWord(status);
    if (status == u"open"_s)
        return {kind == u"wallet"_s ? Shape::Completed : Shape::Warning, Texts::tr("Open", "a status"), status};
    const QHash<QString, std::pair<Shape, QString>> states{
        {u"repeated"_s, {Shape::Finalized, Texts::tr("No new charge")}},
        {u"refused"_s, {Shape::Finalized, Texts::tr("No new charge")}},
        {u"resolved"_s, {Shape::Completed, Texts::tr("Resolved")}},
        {u"closed"_s, {Shape::Released, Texts::tr("Closed")}},
        {u"incurred"_s, {Shape::Warning, Texts::tr("Incurred")}},
        {u"reinstated"_s, {Shape::Warning, Texts::tr("Reinstated")}},
        {u"repaid"_s, {Shape::Completed, Texts::tr("Repaid")}},
        {u"written_off"_s, {Shape::Released, Texts::tr("Written off")}}};
    const auto [shape, word] = states.value(status, {Shape::Released, status});
    return {shape, word, status};
}

} // namespace

QVector<Column> timelineColumns()
{
    return {{u"time"_s, Texts::tr("Time"), ColumnKind::Time, 130, false, true, false},
            {u"event"_s, Texts::tr("Event"), ColumnKind::Text, 160, false, false, false},
            {u"key"_s, Texts::tr("Idempotency key"), ColumnKind::Key, 170, false, false, false},
            {u"state"_s, Texts::tr("Status"), ColumnKind::State, 150},
            {u"amount"_s, Texts::tr("Amount"), ColumnKind::Money, 88},
            {u"currency"_s, {}, ColumnKind::Currency, 44},
            {.id = u"reference"_s, .title = Texts::tr("Reference"), .width = 110, .dropOrder = 1}};
}

QString linkOfRow(const QString& rowId)
{
    return rowId.section(u' ', rowId.startsWith(u"refund/") ? 0 : -1).section(u' ', 0, 0);
}

std::optional<QVector<Query>> TimelineSource::queriesFor(const PageRequest& request) const
{
    const bool isHead = request.place == PageRequest::Place::Head;
    ListQuery list(sql::console::customers::timeline);
    list.value(u":anchor"_s, m_anchor)
        .value(u":start_us"_s, isHead ? QVariant(QMetaType::fromType<qlonglong>())
                                      : QVariant(request.cursor.section(u' ', 0, 0).toLongLong()))
        .value(u":goes_back"_s, directionOf(request).order == u"newest"_s ? u"t"_s : u"f"_s);
    return QVector{paged(list, request, {u":cursor_us"_s, u":cursor_id"_s})};
}

RecordRow TimelineSource::rowOf(const Row& row) const
{
    const auto text = [&row](Field field) { return row.isNull(field) ? QVariant() : QVariant(row.text(field)); };
    const Operation record = operationOf(jsonOf(row.text(Record)));
    const QVariant amount = !row.isNull(Record) ? QVariant::fromValue(record.amount())
                            : row.isNull(Minor) || row.isNull(Exponent)
                                ? QVariant()
                                : QVariant::fromValue(Amount{row.int64(Minor), static_cast<int>(row.int64(Exponent)),
                                                             row.text(Currency)});
    const StateWord state = row.isNull(Record) ? eventState(row.text(Kind), row.text(Status))
                                               : statusWord(record.shownStatus);
    // Several rows can open one record.
    return {row.text(Id) == row.text(Link) ? row.text(Id) : row.text(Id) + u' ' + row.text(Link),
            QString::number(row.int64(SortUs)) + u' ' + row.text(Id),
            {qint64{row.int64(AtUs)}, eventText(row.text(Kind), row.text(Detail)), text(Key),
             QVariant::fromValue(state), amount, row.text(Currency), text(Reference)}};
}

} // namespace tekil::ui::customers
