#include "ui/pages/customers/timeline_source.h"

#include "sql_console.h"
#include "ui/records/cases/case_kinds.h"
#include "ui/records/operation/operation.h"
#include "ui/records/payments/stage_words.h"
#include "ui/toolkit/widgets/text/format.h"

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
    SortUs,
    SortKey,
    Rank,
    Kind,
    AtUs,
    Link,
    Status,
    Minor,
    Currency,
    Exponent,
    Reference,
    Key,
    Detail,
    ResponseStatus,
    Times
};

QString headingText(const Row& row)
{
    const QString kind = row.text(Kind), detail = row.text(Detail);
    const QString title = kind == u"withdrawal"_s ? Texts::tr("Withdrawal %1")
                          : kind == u"transfer"_s
                              ? (detail == u"in"_s ? Texts::tr("Transfer in %1") : Texts::tr("Transfer out %1"))
                          : detail == u"top_up"_s ? Texts::tr("Wallet top-up %1")
                                                  : Texts::tr("Invoice %1");
    return title.arg(row.text(Reference)).trimmed();
}

QString repeatText(const Row& row)
{
    const QString kind = row.text(Kind);
    const QString text = kind == u"refused"_s    ? Texts::tr("Another key")
                         : kind == u"mismatch"_s ? Texts::tr("Changed request")
                                                 : Texts::tr("Same key");
    return row.int64(Times) > 1 ? Texts::tr("%1, %2 times").arg(text, formatter().count(row.int64(Times))) : text;
}

// Only a heading fills the amount column, so that the amounts of a group cannot be mistaken for several charges.
QString eventText(const Row& row)
{
    const QString kind = row.text(Kind), detail = row.text(Detail);
    const auto with = [&row](const QString& word, int sign = 1) -> QString {
        return word + u' '
               + formatter().amount(sign * row.int64Or(Minor, 0), static_cast<int>(row.int64Or(Exponent, 2)));
    };
    if (!row.isNull(Times))
        return repeatText(row);
    if (kind == u"payment"_s || kind == u"request"_s)
        return with(kind == u"payment"_s ? Texts::tr("Payment") : Texts::tr("Request"));
    if (kind == u"refund"_s)
        return with(detail.isEmpty() ? Texts::tr("Refund") : Texts::tr("Refund of an extra charge"), -1);
    if (kind == u"case"_s)
        return Texts::tr("Case: %1").arg(cases::caseWords(detail).name);
    if (kind == u"dispute"_s || kind == u"debt"_s)
        return with(kind == u"debt"_s ? Texts::tr("Debt") : Texts::tr("Dispute"));
    if (kind == u"wallet"_s)
        return Texts::tr("Wallet %1 opened").arg(row.text(Reference));
    return kind == u"cancellation"_s ? payments::stepName(kind) : with(payments::stepName(kind));
}

StateWord repeatState(const Row& row)
{
    const QString kind = row.text(Kind);
    const QString word = kind == u"duplicate"_s       ? Texts::tr("409 in progress")
                         : kind == u"refused"_s       ? Texts::tr("409 invoice paid")
                         : kind == u"mismatch"_s      ? Texts::tr("422 other payload")
                         : row.isNull(ResponseStatus) ? Texts::tr("response replayed")
                                                      : Texts::tr("%1 replayed").arg(row.int64(ResponseStatus));
    return {Shape::Finalized, word, kind};
}

StateWord eventState(const QString& kind, const QString& status)
{
    // A successful authorization or checkout has charged nothing yet.
    if (status == u"Completed"_s && (kind == u"authorization"_s || kind == u"checkout"_s))
        return {Shape::Finalized, kind == u"checkout"_s ? Texts::tr("Page created") : wordOf(Shape::Authorized),
                status};
    if (const auto shape = statusFromName(status))
        return {*shape, wordOf(*shape), status};
    if (kind == u"request"_s)
        return statusWord(status);
    if (kind == u"dispute"_s)
        return statusWord(QString(status.left(1).toUpper() + status.mid(1)));
    if (status == u"open"_s)
        return {kind == u"wallet"_s ? Shape::Completed : Shape::Warning, Texts::tr("Open", "a status"), status};
    const QHash<QString, std::pair<Shape, QString>> states{
        {u"resolved"_s, {Shape::Completed, Texts::tr("Resolved")}},
        {u"closed"_s, {Shape::Released, Texts::tr("Closed")}},
        {u"incurred"_s, {Shape::Warning, Texts::tr("Incurred")}},
        {u"reinstated"_s, {Shape::Warning, Texts::tr("Reinstated")}},
        {u"repaid"_s, {Shape::Completed, Texts::tr("Repaid")}},
        {u"written_off"_s, {Shape::Released, Texts::tr("Written off")}}};
    const auto [shape, word] = states.value(status, {Shape::Released, status});
    return {shape, word, status};
}

StateWord rowState(const Row& row)
{
    if (row.text(Rank) == u"heading"_s)
        return statusWord(row.text(Status));
    if (!row.isNull(Times))
        return repeatState(row);
    StateWord state = eventState(row.text(Kind), row.text(Status));
    if (!row.isNull(ResponseStatus))
        state.word = QString::number(row.int64(ResponseStatus)) + u' ' + state.word;
    return state;
}

} // namespace

QVector<Column> timelineColumns()
{
    return {{u"event"_s, Texts::tr("Invoice and requests"), ColumnKind::Text, 204, false, false, false},
            {u"time"_s, Texts::tr("Time"), ColumnKind::Time, 130, false, false, false},
            {.id = u"key"_s, .title = Texts::tr("Key"), .kind = ColumnKind::Key, .width = 130, .dropOrder = 1},
            {u"state"_s, Texts::tr("Status or response"), ColumnKind::State, 160},
            {u"amount"_s, Texts::tr("Net paid"), ColumnKind::Money, 88},
            {u"currency"_s, {}, ColumnKind::Currency, 44}};
}

QString linkOfRow(const QString& rowId)
{
    return rowId.section(u' ', -1);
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
    const bool isHeading = row.text(Rank) == u"heading"_s;
    const QVariant net = isHeading ? QVariant::fromValue(Amount{row.int64(Minor), static_cast<int>(row.int64(Exponent)),
                                                                row.text(Currency)})
                                   : QVariant();
    // Several rows can open one record.
    return {.id = row.text(Id) + u' ' + row.text(Link),
            .cursor = QString::number(row.int64(SortUs)) + u' ' + row.text(SortKey),
            .cells = {isHeading ? headingText(row) : eventText(row), qint64{row.int64(AtUs)},
                      row.isNull(Key) ? QVariant() : QVariant(row.text(Key)), QVariant::fromValue(rowState(row)), net,
                      isHeading ? QVariant(row.text(Currency)) : QVariant()},
            .rank = isHeading                       ? RowRank::Heading
                    : row.text(Rank) == u"nested"_s ? RowRank::Nested
                                                    : RowRank::Plain};
}

} // namespace tekil::ui::customers
