// A heading is the upper part of its group's first row, so that the model has only rows that can be counted and chosen.
#include "ui/pages/inbox/problems/problem_cards.h"

#include "ui/pages/inbox/problems/problem_source.h"
#include "ui/records/operation/operation.h"
#include "ui/records/operation/possible_actions.h"
#include "ui/toolkit/widgets/inputs/controls.h"
#include "ui/toolkit/widgets/tables/record_view.h"
#include "ui/toolkit/widgets/text/figures.h"

#include <QHelpEvent>
#include <QPainter>
#include <QToolTip>

namespace tekil::ui::inbox {

namespace {

constexpr int kCard = 52, kHeading = 28, kCardLine = 20;

class CardDelegate : public QStyledItemDelegate {
public:
    explicit CardDelegate(RecordTable* table) : QStyledItemDelegate(table), m_table(table) {}

    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& /*index*/) const override
    {
        return {option.rect.width(), px(kCard)};
    }

    bool helpEvent(QHelpEvent* event, QAbstractItemView* view, const QStyleOptionViewItem& option,
                   const QModelIndex& index) override
    {
        QToolTip::showText(event->globalPos(), plainToolTip(index.data().toString()), view->viewport(), option.rect);
        return true;
    }

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override
    {
        const RecordModel* model = m_table->model();
        const auto problem = model->raw(index.row(), kProblemCell).value<InboxProblem>();
        const Tokens& t = tokensFor(option.widget);
        const QRect card = option.rect.adjusted(0, option.rect.height() - px(kCard), 0, 0);
        painter->save();
        if (card != option.rect)
            paintHeading(*painter, option.rect.adjusted(0, 0, 0, -card.height()), index.row(), t);
        if (option.state.testFlag(QStyle::State_Selected))
            painter->fillRect(card, t.selection);
        else if (m_table->mainView()->hoverRow() == index.row())
            painter->fillRect(card, t.hover);
        drawHairline(*painter, card, Qt::BottomEdge, t.line);
        paintCard(*painter, card, problem, model->now(), t);
        painter->restore();
    }

private:
    static void write(QPainter& painter, const QRect& line, const QString& text, const QFont& font, const QColor& color,
                      Qt::Alignment side = Qt::AlignLeft)
    {
        const QFontMetrics metrics(font);
        const QString shown = elideWhole(metrics, text, line.width());
        painter.setFont(font);
        painter.setPen(color);
        painter.drawText(QPoint(side == Qt::AlignLeft ? line.left() : line.right() - metrics.horizontalAdvance(shown),
                                baselineOf(line)),
                         shown);
    }

    void paintHeading(QPainter& painter, const QRect& rect, int row, const Tokens& t) const
    {
        const QString heading = headingOf(*m_table, row);
        painter.fillRect(rect, t.sunken);
        write(painter, rect.adjusted(px(16), 0, -px(16), 0), heading, faceFont(Face::Second, QFont::DemiBold),
              heading == urgencyText(Urgency::Overdue) ? t.failed : t.ink2);
    }

    static void paintCard(QPainter& painter, const QRect& card, const InboxProblem& problem, std::int64_t nowUs,
                          const Tokens& t)
    {
        const QFont strong = faceFont(Face::Body, QFont::DemiBold), second = faceFont(Face::Second);
        const QString money = problem.amount ? amountText(*problem.amount) : QString();
        const int left = px(42), right = card.right() - px(15);
        const int amounts = right - std::max(px(104), QFontMetrics(strong).horizontalAdvance(money) + px(2));
        const int steps = left + (right - px(104) - left) * 3 / 5;
        const auto cell = [&](int from, int to, int line) {
            return QRect(from, card.top() + px(7) + line * px(kCardLine - 1), to - from, px(kCardLine));
        };
        drawShape(painter, QRect(px(16), cell(0, 0, 0).center().y() - px(7), px(16), px(16)), problemShape(problem),
                  Strength::Subject, t);
        write(painter, cell(left, steps - px(8), 0), problemTitle(problem), strong, t.ink);
        write(painter, cell(left, steps - px(8), 1), problemSubtitle(problem, nowUs), second, t.ink3);
        write(painter, cell(steps, amounts, 0), nextStepText(problem.step), faceFont(Face::Body), t.ink2);
        write(painter, cell(steps, amounts, 1), problemOwner(problem), second, t.ink3);
        write(painter, cell(amounts, right + 1, 0), money, strong, t.ink, Qt::AlignRight);
        const bool isLate = problem.deadlineUs != 0 && problem.deadlineUs < nowUs;
        write(painter, cell(amounts, right + 1, 1), deadlineText(problem, nowUs), second, isLate ? t.failed : t.ink3,
              Qt::AlignRight);
    }

    RecordTable* m_table;
};

void fitHeadings(const RecordTable& table)
{
    RecordView* view = table.mainView();
    for (int row = 0; row < table.model()->rowCount(); ++row) {
        const int height = px(kCard) + (headingOf(table, row).isEmpty() ? 0 : px(kHeading));
        if (view->rowHeight(row) != height)
            view->setRowHeight(row, height);
    }
}

} // namespace

QString headingOf(const RecordTable& table, int row)
{
    const RecordModel* model = table.model();
    const QVariant urgency = model->raw(row, kUrgencyCell);
    if (!table.sortColumn().isEmpty() || !urgency.isValid()
        || (row > 0 && model->raw(row - 1, kUrgencyCell) == urgency))
        return {};
    return urgencyText(static_cast<Urgency>(urgency.toInt()));
}

void showAsProblemCards(RecordTable& table)
{
    table.showAsCards(new CardDelegate(&table), kCard);
    auto* fit = new QTimer(&table);
    fit->setSingleShot(true);
    QObject::connect(fit, &QTimer::timeout, &table, [&table] { fitHeadings(table); });
    const auto fitSoon = [fit] { fit->start(0); };
    const RecordModel* model = table.model();
    QObject::connect(model, &RecordModel::rowsInserted, fit, fitSoon);
    QObject::connect(model, &RecordModel::rowsRemoved, fit, fitSoon);
    QObject::connect(model, &RecordModel::rowsMoved, fit, fitSoon);
    QObject::connect(model, &RecordModel::dataChanged, fit, fitSoon);
    QObject::connect(model, &RecordModel::modelReset, fit, fitSoon);
    QObject::connect(model, &RecordModel::statusChanged, fit, fitSoon);
}

} // namespace tekil::ui::inbox
