#include "ui/pages/customers/timeline_list.h"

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

QString headingText(const Row& row)
{
    const QString kind = row.text("kind"), detail = row.text("detail");
    const QString title = kind == u"withdrawal"_s ? Texts::tr("Withdrawal %1")
                          : kind == u"transfer"_s
                              ? (detail == u"in"_s ? Texts::tr("Transfer in %1") : Texts::tr("Transfer out %1"))
                          : detail == u"top_up"_s ? Texts::tr("Wallet top-up %1")
                                                  : Texts::tr("Invoice %1");
    return title.arg(row.text("reference")).trimmed();
}

QString repeatText(const Row& row)
{
    const QString kind = row.text("kind");
    const QString text = kind == u"refused"_s    ? Texts::tr("Another key")
                         : kind == u"mismatch"_s ? Texts::tr("Changed request")
                                                 : Texts::tr("Same key");
    return row.int64("times") > 1 ? Texts::tr("%1, %2 times").arg(text, formatter().count(row.int64("times"))) : text;
}

// Only a heading fills the amount column, so that the amounts of a group cannot be mistaken for several charges.
QString eventText(const Row& row)
{
    const QString kind = row.text("kind"), detail = row.text("detail");
    const auto with = [&row](const QString& word, int sign = 1) -> QString {
        return word + u' '
               + formatter().amount(sign * row.int64Or("amount_minor", 0),
                                    static_cast<int>(row.int64Or("exponent", 2)));
    };
    if (!row.isNull("times"))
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
        return Texts::tr("Wallet %1 opened").arg(row.text("reference"));
    return kind == u"cancellation"_s ? payments::stepName(kind) : with(payments::stepName(kind));
}

StateWord repeatState(const Row& row)
{
    const QString kind = row.text("kind");
    const QString word = kind == u"duplicate"_s          ? Texts::tr("409 in progress")
                         : kind == u"refused"_s          ? Texts::tr("409 invoice paid")
                         : kind == u"mismatch"_s         ? Texts::tr("422 other payload")
                         : row.isNull("response_status") ? Texts::tr("response replayed")
                                                         : Texts::tr("%1 replayed").arg(row.int64("response_status"));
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
    if (row.text("rank") == u"heading"_s)
        return statusWord(row.text("status"));
    if (!row.isNull("times"))
        return repeatState(row);
    StateWord state = eventState(row.text("kind"), row.text("status"));
    if (!row.isNull("response_status"))
        state.word = QString::number(row.int64("response_status")) + u' ' + state.word;
    return state;
}

Cells timelineCells(const Row& row)
{
    const QString rank = row.text("rank");
    const bool isHeading = rank == u"heading";
    return {{"#id", row.text("id") + u' ' + row.text("link")}, // several rows can open one record
            {"#rank", isHeading           ? RowRank::Heading
                      : rank == u"nested" ? RowRank::Nested
                                          : RowRank::Plain},
            {"event", isHeading ? headingText(row) : eventText(row)},
            {"state", rowState(row)},
            {"amount", isHeading ? cellOf(row, "amount_minor", ColumnKind::Money) : QVariant()},
            {"currency", isHeading ? row.text("currency") : QString()}};
}

} // namespace

ListDeclaration timelineList(std::function<QString()> anchor)
{
    using enum ColumnKind;
    const auto bind = [anchor = std::move(anchor)](ListQuery& list, const PageRequest& request) {
        const bool isHead = request.place == PageRequest::Place::Head;
        list.value(u":anchor"_s, anchor())
            .value(u":start_us"_s, isHead ? QVariant(QMetaType::fromType<qlonglong>())
                                          : QVariant(request.cursor.section(u' ', 0, 0).toLongLong()))
            .value(u":goes_back"_s, ListSource::directionOf(request).order == u"newest" ? u"t"_s : u"f"_s);
    };
    return {.statement = ListQuery(sql::console::customers::timeline),
            .columns = {Column{u"event"_s, Texts::tr("Invoice and requests"), Text, 204}.required(),
                        Column{u"time"_s, Texts::tr("Time"), Time, 130}.from("at_us").required(),
                        Column{u"key"_s, Texts::tr("Key"), Key, 130}.from("idempotency_key").dropped(1),
                        Column{u"state"_s, Texts::tr("Status or response"), State, 160},
                        Column{u"amount"_s, Texts::tr("Net paid"), Money, 88}, currencyColumn()},
            .cursor = {{u":cursor_us"_s, "sort_us"}, {u":cursor_id"_s, "sort_key"}},
            .cells = timelineCells,
            .bind = bind};
}

QString linkOfRow(const QString& rowId)
{
    return rowId.section(u' ', -1);
}

} // namespace tekil::ui::customers
