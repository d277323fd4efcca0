#include "ui/pages/inbox/handover/handover_list.h"

#include "core/base/currency.h"
#include "sql_console.h"
#include "ui/records/actions/action_words.h"
#include "ui/records/assignments/work_text.h"
#include "ui/records/cases/case_kinds.h"
#include "ui/records/operation/link_list.h"
#include "ui/records/operation/operation.h"
#include "ui/toolkit/texts/alarms.h"

#include <QCoreApplication>
#include <QJsonDocument>

namespace tekil::ui::handover {

using namespace Qt::Literals::StringLiterals;

namespace {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(HandoverSource)
};

// A row of sql/console/handover/list.sql. The status of a note is the kind of record that it is about.
struct Item {
    explicit Item(const Row& row)
        : kind(row.text("kind")), record(row.text("record_id")), status(row.text("status")),
          subject(row.text("subject")), facts(QJsonDocument::fromJson(row.text("facts").toUtf8()).object()),
          openedUs(row.int64Or("opened_us", 0)), closedUs(row.int64Or("closed_us", 0))
    {
    }

    Alarm alarm() const
    {
        Alarm result;
        result.kind = subject;
        result.subject = facts[u"subject"_s].toString();
        result.priority = facts[u"priority"_s].toInt();
        result.thousandths = facts[u"thousandths"_s].toInteger();
        result.threshold = facts[u"threshold"_s].toInteger();
        result.cause = facts[u"cause"_s].toString();
        result.sinceUs = openedUs;
        return result;
    }

    QString kind, record, status, subject;
    QJsonObject facts;
    std::int64_t openedUs, closedUs;
};

StateWord statusOf(const Item& item)
{
    const bool isClosed = item.closedUs != 0;
    if (item.kind == u"note")
        return {Shape::Finalized, Text::tr("Note"), item.kind};
    if (item.kind == u"alarm")
        return isClosed ? StateWord{Shape::Completed, Text::tr("Cleared"), u"cleared"_s}
                        : StateWord{shapeOf(item.alarm()), Text::tr("Active"), u"active"_s};
    if (const auto state = actionStateFromName(item.status.toStdString()); state && item.kind == u"request")
        return {actions::shapeOf(*state), actions::stateWord(*state), item.status};
    if (const std::optional<Shape> shape = statusFromName(item.status))
        return {*shape, wordOf(*shape), item.status};
    if (!isClosed)
        return {Shape::Waiting, Text::tr("Open", "a status"), u"open"_s};
    return {item.status == u"lost" ? Shape::Failed : Shape::Completed,
            item.status == u"won"    ? Text::tr("Won")
            : item.status == u"lost" ? Text::tr("Lost")
                                     : Text::tr("Closed", "a status"),
            item.status};
}

QString titleOf(const Item& item, std::int64_t nowUs)
{
    const bool isNote = item.kind == u"note";
    const QString kind = isNote ? item.status : item.kind;
    if (kind == u"payment")
        return Text::tr("Payment of invoice %1").arg(item.subject);
    if (kind == u"refund" || kind == u"dispute" || kind == u"withdrawal")
        return operationTitle(kind, item.subject);
    if (kind == u"case")
        return isNote ? Text::tr("Case %1").arg(item.record)
                      : Text::tr("Case %1").arg(item.facts[u"caseId"_s].toInteger()) + u": "_s
                            + cases::caseWords(item.subject).name;
    if (kind == u"request")
        return Text::tr("Request: %1").arg(isNote ? u'…' + item.record.right(8) : actions::kindWord(item.subject));
    if (kind == u"alarm")
        return Text::tr("Alarm: %1").arg(alarmTitle(item.alarm(), item.closedUs != 0 ? item.closedUs : nowUs));
    return kind == u"handover" ? Text::tr("Handover") : (recovery::itemKindText(kind) + u' ' + item.subject).trimmed();
}

RecordLink recordLink(const Item& item)
{
    const QString kind = item.kind == u"note" ? item.status : item.kind;
    if (kind == u"alarm")
        return {placeOf(item.alarm()).page, {}};
    const RelatedRecord place = placeOfKind(kind, item.record);
    return kind == u"handover" ? RecordLink() : RecordLink{place.page, place.record};
}

Cells handoverCells(const Row& row, std::int64_t nowUs)
{
    const Item item(row);
    const auto currency = Currency::fromCode(row.text("currency").toStdString());
    const bool hasAmount = currency && !row.isNull("amount_minor");
    const QString note = row.isNull("written_by") ? QString()
                         : row.isNull("note")     ? Text::tr("Hidden for your role.")
                         : item.kind == u"note"   ? row.text("note")
                                                  : row.text("written_by") + u": "_s + row.text("note");
    const RecordLink link = recordLink(item);
    return {{"#id", QStringList{row.text("id"), link.page, link.record}.join(u' ')},
            {"state", statusOf(item)},
            {"item", titleOf(item, nowUs)},
            {"amount",
             hasAmount ? std::optional(Amount{row.int64("amount_minor"), currency->exponent(), row.text("currency")})
                       : std::nullopt},
            {"currency", hasAmount ? row.text("currency") : QString()},
            {"note", note.simplified()}};
}

} // namespace

ListDeclaration handoverList(const Session* session, std::function<std::int64_t()> sinceUs)
{
    return {.statement = ListQuery(sql::console::handover::list),
            .columns = {Column{u"state"_s, Text::tr("Status"), ColumnKind::State, 144}.pinned(),
                        Column{u"item"_s, Text::tr("Item"), ColumnKind::Text, 300}.required(),
                        Column{u"amount"_s, Text::tr("Amount"), ColumnKind::Money}, currencyColumn(),
                        Column{u"opened"_s, Text::tr("Opened at"), ColumnKind::Time, 150}.from("opened_us").withSort(),
                        Column{u"closed"_s, Text::tr("Closed at"), ColumnKind::Time, 150}.from("closed_us").dropped(1),
                        Column{u"person"_s, Text::tr("Operator"), ColumnKind::Person, 100},
                        Column{u"note"_s, Text::tr("Note"), ColumnKind::Text, 220}},
            .cursor = {{u":cursor_us"_s, "opened_us"}, {u":cursor_id"_s, "id"}},
            .cells = [session](const Row& row) { return handoverCells(row, session->serverNowUs()); },
            .scopes = {{u"opened"_s, Text::tr("Opened")},
                       {u"closed"_s, Text::tr("Closed")},
                       {u"notes"_s, Text::tr("Notes")}},
            .bind = [sinceUs = std::move(sinceUs)](
                        ListQuery& list, const PageRequest&) { list.value(u":since_us"_s, qint64{sinceUs()}); }};
}

// A row's id is its item's id, its page and its record, separated by spaces.
RecordLink linkOf(const QString& rowId)
{
    return {rowId.section(u' ', 1, 1), rowId.section(u' ', 2)};
}

} // namespace tekil::ui::handover
