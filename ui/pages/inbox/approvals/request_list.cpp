#include "ui/pages/inbox/approvals/request_list.h"

#include "sql_console.h"
#include "ui/records/actions/action_words.h"
#include "ui/records/actions/request_store.h"
#include "ui/records/assignments/work_page.h"
#include "ui/toolkit/widgets/text/figures.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QFontMetrics>
#include <QPainter>
#include <QStyledItemDelegate>

#include <QCoreApplication>
#include <algorithm>

namespace tekil::ui::actions {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kEntry = 74, kLine = 22;
constexpr int kListedRequests = 200;

QString pendingText(const RequestHead& head, std::int64_t nowUs)
{
    return head.decidersSoFar > 0 && !head.mayDecide && head.expiresUs > nowUs
               ? QCoreApplication::translate("RequestColumns", "Needs a second approval")
               : timeLeft(head, nowUs);
}

class EntryDelegate : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex&) const override
    {
        return {option.rect.width(), px(kEntry)};
    }

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override
    {
        const auto* model = static_cast<const RecordModel*>(index.model());
        const auto head = model->raw(index.row(), kHeadCell).value<RequestHead>();
        const Tokens& t = tokensFor(option.widget);
        const bool chosen = option.state.testFlag(QStyle::State_Selected);
        painter->save();
        if (chosen)
            painter->fillRect(option.rect, t.selection);
        else if (option.state.testFlag(QStyle::State_MouseOver))
            painter->fillRect(option.rect, t.hover);
        drawHairline(*painter, option.rect, Qt::BottomEdge, t.line);
        const QRect inner = option.rect.adjusted(px(16), px(4), -px(16), 0);
        QRect line(inner.left(), inner.top(), inner.width(), px(kLine));
        paintFirst(*painter, line, head, t);
        line.translate(0, px(kLine));
        paintSecond(*painter, line, head, model->raw(index.row(), kAssigneeCell).toString(), t);
        line.translate(0, px(kLine));
        paintThird(*painter, line, head, model->now(), t);
        painter->restore();
    }

private:
    static int right(QPainter& painter, const QFont& font, const QColor& color, int edge, const QRect& line,
                     const QString& text)
    {
        const int wide = QFontMetrics(font).horizontalAdvance(text);
        painter.setFont(font);
        painter.setPen(color);
        painter.drawText(QPoint(edge - wide, baselineOf(line)), text);
        return edge - wide;
    }
    static void left(QPainter& painter, const QFont& font, const QColor& color, const QRect& line, int edge,
                     const QString& text)
    {
        painter.setFont(font);
        painter.setPen(color);
        const int room = edge - line.left() - px(8);
        painter.drawText(QPoint(line.left(), baselineOf(line)), elideWhole(QFontMetrics(font), text, room));
    }
    static void paintFirst(QPainter& painter, const QRect& line, const RequestHead& head, const Tokens& t)
    {
        int edge = line.right() + 1;
        if (head.amount) {
            edge = right(painter, faceFont(Face::Body), t.ink3, edge, line, head.amount->currency) - px(5);
            edge = right(painter, faceFont(Face::Body, QFont::DemiBold), t.ink, edge, line,
                         formatter().amount(head.amount->minor, head.amount->exponent));
        }
        left(painter, faceFont(Face::Body, QFont::DemiBold), t.ink, line, edge, kindWord(head));
    }
    static void paintSecond(QPainter& painter, const QRect& line, const RequestHead& head, const QString& assignee,
                            const Tokens& t)
    {
        int edge = line.right() + 1;
        if (head.decidersNeeded > 1 && waitsForDecision(head.state)) {
            const int size = px(16);
            edge -= size;
            drawShape(painter, QRect(edge, line.center().y() - size / 2, size, size), Shape::Warning, Strength::Subject,
                      t);
        }
        if (!assignee.isEmpty())
            edge = right(painter, faceFont(Face::Second), t.ink, edge - px(4), line, u"→ "_s + assignee);
        left(painter, faceFont(Face::Second), t.ink2, line, edge, objectLine(head));
    }
    static void paintThird(QPainter& painter, const QRect& line, const RequestHead& head, std::int64_t nowUs,
                           const Tokens& t)
    {
        const QFont font = faceFont(Face::Second);
        int edge = line.right() + 1;
        if (head.state == RequestState::Pending) {
            edge = right(painter, font, t.ink2, edge, line, pendingText(head, nowUs));
        } else {
            edge = right(painter, font, wordColorOf(shapeOf(head.state), Strength::List, t), edge, line,
                         stateWord(head.state));
            const int size = px(14);
            edge -= size + px(5);
            drawShape(painter, QRect(edge, line.center().y() - size / 2, size, size), shapeOf(head.state),
                      Strength::List, t);
        }
        left(painter, font, t.ink2, line, edge, makerLine(head, nowUs));
    }
};

Cells requestCells(const Row& row, std::int64_t nowUs)
{
    const RequestHead head = headOf(row);
    QStringList words{kindWord(head)};
    if (head.amount)
        words << formatter().money(head.amount->minor, head.amount->exponent, head.amount->currency);
    words << objectLine(head) << makerLine(head, nowUs)
          << (head.state == RequestState::Pending ? pendingText(head, nowUs) : stateWord(head.state));
    return {{"request", words.join(u", "_s)}, {"head", head}, {"assignee", row.text("taken_by")}};
}

} // namespace

RequestSource::RequestSource(Session* session)
    : ListSource(session, {.statement = ListQuery(sql::console::actions::list),
                           .columns = {Column{u"request"_s, tr("Request")}.required()},
                           .id = "request_id",
                           .cells = [session](const Row& row) { return requestCells(row, session->serverNowUs()); },
                           .extraCells = {u"head"_s, u"assignee"_s},
                           .filter = recovery::workSyntax(tr("Invoice or requester"))})
{
}

std::optional<QVector<Query>> RequestSource::queriesFor(const PageRequest& request) const
{
    std::optional<ListQuery> list = filtered(request.query.filter);
    if (!list)
        return std::nullopt;
    const bool waits = tab == u"for_me" || tab == u"mine";
    list->where(tab, {}).order(waits ? u"oldest"_s : u"newest"_s).value(u":limit"_s, kListedRequests);
    return QVector{list->build()} + countQueries(newsSinceUs);
}

void showAsRequestCards(RecordTable& table)
{
    table.showAsCards(new EntryDelegate(&table), kEntry);
}

} // namespace tekil::ui::actions
