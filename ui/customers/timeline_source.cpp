#include "ui/customers/timeline_source.h"

#include "sql_console.h"
#include "ui/records/cases/case_kinds.h"
#include "ui/records/transfers/movement_text.h"

#include <QCoreApplication>

namespace tekil::ui::customers {

using namespace Qt::Literals::StringLiterals;

namespace {

struct Texts {
    Q_DECLARE_TR_FUNCTIONS(CustomerTimeline)
};

// Of customers.timeline.
enum Field : std::uint8_t { Id, Kind, SortUs, AtUs, Link, Status, Minor, Currency, Exponent, Reference, Key, Detail };

QString eventText(const QString& kind, const QString& detail)
{
    if (kind == u"payment"_s)
        return detail == u"top_up"_s ? Texts::tr("Wallet top-up") : Texts::tr("Payment");
    if (kind == u"repeat"_s)
        return Texts::tr("Repeated requests: %1").arg(detail);
    if (kind == u"refund"_s)
        return detail.isEmpty() ? Texts::tr("Refund") : Texts::tr("Refund of an extra charge");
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
        return transfers::movementState(status);
    if (status == u"open"_s)
        return {kind == u"wallet"_s ? Shape::Completed : Shape::Warning, Texts::tr("Open", "a status"), status};
    const QHash<QString, std::pair<Shape, QString>> states{
        {u"repeated"_s, {Shape::Finalized, Texts::tr("No new charge")}},
        {u"refused"_s, {Shape::Finalized, Texts::tr("No new charge")}},
        {u"resolved"_s, {Shape::Completed, Texts::tr("Resolved")}},
        {u"closed"_s, {Shape::Released, Texts::tr("Closed")}},
        {u"won"_s, {Shape::Completed, Texts::tr("Merchant won")}},
        {u"lost"_s, {Shape::Failed, Texts::tr("Merchant lost")}},
        {u"voided"_s, {Shape::Released, Texts::tr("Voided")}},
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
            {u"event"_s, Texts::tr("Event"), ColumnKind::Text, 176, false, false, false},
            {u"state"_s, Texts::tr("Status"), ColumnKind::State, 136},
            {u"amount"_s, Texts::tr("Amount"), ColumnKind::Money, 88},
            {u"currency"_s, {}, ColumnKind::Currency, 44},
            {u"reference"_s, Texts::tr("Reference"), ColumnKind::Text, 110},
            {u"key"_s, Texts::tr("Idempotency key"), ColumnKind::Key, 120, false, false, true, 0, true}};
}

std::pair<QString, QString> placeOfLink(const QString& link)
{
    const QString kind = link.section(u'/', 0, 0), id = link.section(u'/', 1);
    if (kind == u"case"_s)
        return {u"reconciliation"_s, link};
    if (kind == u"transfer"_s || kind == u"withdrawal"_s)
        return {u"transfers"_s, link};
    return {kind == u"dispute"_s ? u"disputes"_s : kind == u"account"_s ? u"accounts"_s : u"payments"_s, id};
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
    const auto text = [&row](Field field) { return row.isNull(field) ? QVariant() : QVariant(row.text(field)); };
    const QVariant amount = row.isNull(Minor) || row.isNull(Exponent)
                                ? QVariant()
                                : QVariant::fromValue(Amount{row.int64(Minor), static_cast<int>(row.int64(Exponent)),
                                                             row.text(Currency)});
    // Several rows can open one record.
    return {row.text(Id) == row.text(Link) ? row.text(Id) : row.text(Id) + u' ' + row.text(Link),
            QString::number(row.int64(SortUs)) + u' ' + row.text(Id),
            {qint64{row.int64(AtUs)}, eventText(row.text(Kind), row.text(Detail)),
             QVariant::fromValue(eventState(row.text(Kind), row.text(Status))), amount, row.text(Currency),
             text(Reference), text(Key)}};
}

} // namespace tekil::ui::customers
