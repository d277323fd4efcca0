#include "ui/toolkit/widgets/diagrams/sequence_diagram.h"

#include "ui/toolkit/widgets/text/format.h"

#include <QEvent>
#include <QPainter>
#include <QScrollBar>
#include <QStandardItemModel>
#include <QStyledItemDelegate>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

using LineKind = SequenceLine::Kind;
using LineWay = SequenceLine::Way;
using LineTone = SequenceLine::Tone;

constexpr int kHeadsHeight = 36, kBarWidth = 9, kStepPadding = 3, kNarrowBelow = 700, kWideMargin = 156;
constexpr int kWrapped = Qt::AlignTop | Qt::TextWordWrap;

bool isArrow(const SequenceLine& line)
{
    return line.kind != LineKind::Note && line.kind != LineKind::State;
}

QFont labelFont(const SequenceLine& line)
{
    const bool isBold = line.tone == LineTone::First || line.tone == LineTone::Success;
    return faceFont(Face::Second, isBold ? QFont::DemiBold : QFont::Normal);
}

QColor toneColor(LineTone tone, const Tokens& tokens)
{
    switch (tone) {
    case LineTone::First: return tokens.ink;
    case LineTone::Repeat: return tokens.processing;
    case LineTone::Success: return tokens.completed;
    case LineTone::Failure: return tokens.failed;
    case LineTone::Plain: break;
    }
    return tokens.ink2;
}

// A word that is wider than the room, such as a long reference, is broken too.
int wrapFlags(const QFontMetrics& metrics, const QString& text, int room)
{
    const bool fits = metrics.boundingRect(QRect(0, 0, room, 0), kWrapped, text).width() <= room;
    return fits ? kWrapped : Qt::AlignTop | Qt::TextWrapAnywhere;
}

int wrappedHeight(const QFont& font, const QString& text, int room)
{
    const QFontMetrics metrics(font);
    return metrics.boundingRect(QRect(0, 0, room, 0), wrapFlags(metrics, text, room), text).height();
}

void drawWrapped(QPainter& painter, const QRect& box, Qt::Alignment alignment, const QString& text)
{
    painter.drawText(box, static_cast<int>(alignment) | wrapFlags(painter.fontMetrics(), text, box.width()), text);
}

void drawArrow(QPainter& painter, const QLine& way, LineKind kind, const QColor& color)
{
    const qreal y = way.y1() + 0.5, sign = way.x2() > way.x1() ? 1 : -1;
    const qreal tip = kind == LineKind::Lost ? way.x2() - sign * px(48) : way.x2();
    QPen pen(color, 1.3);
    if (kind != LineKind::Request)
        pen.setDashPattern({3, 2.5});
    pen.setCapStyle(Qt::FlatCap);
    painter.setPen(pen);
    painter.drawLine(QPointF(way.x1(), y), QPointF(tip - sign * px(6), y));
    const qreal half = px(4);
    if (kind == LineKind::Lost) {
        painter.setPen(QPen(color, 2, Qt::SolidLine, Qt::RoundCap));
        painter.drawLine(QPointF(tip - half, y - half), QPointF(tip + half, y + half));
        painter.drawLine(QPointF(tip - half, y + half), QPointF(tip + half, y - half));
        return;
    }
    painter.setPen(Qt::NoPen);
    painter.setBrush(color);
    const qreal base = tip - sign * px(8);
    painter.drawPolygon(QPolygonF({QPointF(tip, y), QPointF(base, y - half), QPointF(base, y + half)}));
}

// The clock time of the first step, then the distance from it in its largest unit.
QString timeLabel(const QVector<SequenceStep>& steps, qsizetype row)
{
    const std::int64_t since = steps.at(row).atUs - steps.front().atUs;
    if (since < 1'000'000)
        return formatter().shortTime(steps.front().atUs);
    return u'+' + formatter().age(since).section(u' ', 0, 1);
}

} // namespace

// The three titles, which stay in view while the steps scroll.
class SequenceDiagram::Heads : public QWidget {
public:
    explicit Heads(SequenceDiagram* diagram) : QWidget(diagram), m_diagram(diagram) {}

protected:
    void paintEvent(QPaintEvent*) override
    {
        const Tokens& tokens = tokensFor(this);
        const Columns at = m_diagram->columns();
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        if (const QString day = m_diagram->m_steps.isEmpty() ? QString()
                                                             : formatter().date(m_diagram->m_steps.front().atUs);
            at.merchant >= px(kWideMargin)) {
            painter.setFont(faceFont(Face::Small));
            painter.setPen(tokens.ink3);
            painter.drawText(QPoint(px(16), height() - px(2)), day);
        }
        painter.setFont(faceFont(Face::Second, QFont::DemiBold));
        for (const auto& [x, title] : {std::pair(at.merchant, m_diagram->m_merchant), std::pair(at.tekil, u"Tekil"_s),
                                       std::pair(at.provider, m_diagram->m_provider)}) {
            if (title.isEmpty())
                continue;
            const int most = std::min(px(144), (at.tekil - at.merchant) * 4 / 5);
            const int wide = std::min(most, std::max(px(124), painter.fontMetrics().horizontalAdvance(title) + px(20)));
            const int left = std::max(px(4), std::min(x - wide / 2, at.right - wide - px(4)));
            const QRectF box(left + 0.5, px(6) + 0.5, wide, height() - px(6) - 1);
            painter.setPen(tokens.lineStrong);
            painter.setBrush(tokens.sunken);
            painter.drawRoundedRect(box, px(4), px(4));
            painter.setPen(tokens.ink);
            painter.drawText(box, Qt::AlignCenter,
                             painter.fontMetrics().elidedText(title, Qt::ElideRight, wide - px(8)));
        }
    }

private:
    SequenceDiagram* m_diagram;
};

class SequenceDiagram::Rows : public QStyledItemDelegate {
public:
    explicit Rows(SequenceDiagram* diagram) : QStyledItemDelegate(diagram), m_diagram(diagram) {}

    QSize sizeHint(const QStyleOptionViewItem&, const QModelIndex& index) const override
    {
        int height = 2 * px(kStepPadding) + (index.row() == 0 ? px(4) : 0);
        for (const SequenceLine& line : m_diagram->m_steps.value(index.row()).lines)
            height += heightOf(line);
        return {1, height};
    }

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override
    {
        const int row = index.row();
        const QRect& box = option.rect;
        const Tokens& tokens = tokensFor(m_diagram);
        painter->save();
        std::optional<ui::Shape> state = m_diagram->m_statesBefore.at(row);
        int top = box.top() + px(kStepPadding) + (row == 0 ? px(4) : 0), barTop = box.top();
        const QVector<SequenceLine>& lines = m_diagram->m_steps.at(row).lines;
        paintTime(*painter, row, top + (lines.isEmpty() ? 0 : axisOf(lines.front())));
        for (const SequenceLine& line : lines) {
            if (line.state) {
                const int change = isArrow(line) ? top + axisOf(line) : top;
                paintBar(*painter, state, barTop, change);
                state = line.state;
                barTop = change;
            }
            isArrow(line) ? paintArrow(*painter, line, top) : paintNote(*painter, line, top);
            top += heightOf(line);
        }
        paintBar(*painter, state, barTop, box.bottom() + 1);
        if (option.state.testFlag(QStyle::State_Selected))
            drawRing(*painter, ringOf(lines, box), m_diagram->hasFocus() ? px(2) : 1, px(4),
                     m_diagram->hasFocus() ? tokens.focus : tokens.control);
        painter->restore();
    }

    void paintBar(QPainter& painter, std::optional<ui::Shape> state, int top, int bottom) const
    {
        if (state)
            painter.fillRect(m_diagram->columns().tekil - px(kBarWidth) / 2, top, px(kBarWidth), bottom - top,
                             hueOf(*state, tokensFor(m_diagram)));
    }

private:
    // The left and right end of a line's room.
    std::pair<int, int> spanOf(const SequenceLine& line) const
    {
        const Columns at = m_diagram->columns();
        const int gap = px(kBarWidth) / 2 + 2;
        if (!isArrow(line))
            return {at.tekil + px(16), (m_diagram->m_provider.isEmpty() ? at.right : at.provider) - px(6)};
        const bool isLeft = line.way == LineWay::FromMerchant || line.way == LineWay::ToMerchant;
        return isLeft ? std::pair(at.merchant + px(4), at.tekil - gap) : std::pair(at.tekil + gap, at.provider - px(4));
    }

    static int stateWidth(const SequenceLine& line)
    {
        return px(22) + QFontMetrics(faceFont(Face::Second, QFont::Bold)).horizontalAdvance(wordOf(*line.state));
    }

    // Relative to the line's top. A state's remark stands after its name if it fits there, and else below it.
    QRect labelBox(const SequenceLine& line) const
    {
        auto [left, right] = spanOf(line);
        const QFontMetrics metrics(labelFont(line));
        int top = isArrow(line) ? px(1) : px(4);
        if (isArrow(line)) {
            left += px(6);
            right -= px(6);
        } else if (line.kind == LineKind::State) {
            if (line.label.isEmpty() || stateWidth(line) + px(8) + metrics.horizontalAdvance(line.label) < right - left)
                return {left + stateWidth(line) + px(6), top, right - left - stateWidth(line) - px(6),
                        metrics.height()};
            left += px(22);
            top += metrics.height();
        }
        return {left, top, right - left, wrappedHeight(labelFont(line), line.label, right - left)};
    }

    int axisOf(const SequenceLine& line) const { return isArrow(line) ? labelBox(line).bottom() + px(4) : px(11); }
    int heightOf(const SequenceLine& line) const
    {
        return labelBox(line).bottom() + (isArrow(line) ? px(9) : px(4)) + m_diagram->m_spread;
    }

    QRect ringOf(const QVector<SequenceLine>& lines, const QRect& row) const
    {
        int left = m_diagram->columns().tekil, right = left;
        for (const SequenceLine& line : lines) {
            left = std::min(left, spanOf(line).first);
            right = std::max(right, spanOf(line).second);
        }
        return {QPoint(left - px(14), row.top()),
                QPoint(std::min(right + px(14), row.right() - 1), row.bottom() - m_diagram->m_spread)};
    }

    void paintTime(QPainter& painter, int row, int axis) const
    {
        const QString label = timeLabel(m_diagram->m_steps, row);
        if (row > 0 && label == timeLabel(m_diagram->m_steps, row - 1))
            return;
        painter.setFont(faceFont(Face::Small));
        painter.setPen(tokensFor(m_diagram).ink3);
        painter.drawText(QPoint(m_diagram->width() < px(kNarrowBelow) ? px(8) : px(16), axis + px(4)), label);
    }

    void paintArrow(QPainter& painter, const SequenceLine& line, int top) const
    {
        const auto [left, right] = spanOf(line);
        const QColor color = toneColor(line.tone, tokensFor(m_diagram));
        painter.setFont(labelFont(line));
        painter.setPen(color);
        drawWrapped(painter, labelBox(line).translated(0, top), Qt::AlignHCenter, line.label);
        const int y = top + axisOf(line);
        const bool goesRight = line.way == LineWay::FromMerchant || line.way == LineWay::ToProvider;
        painter.setRenderHint(QPainter::Antialiasing);
        drawArrow(painter, goesRight ? QLine(left, y, right, y) : QLine(right, y, left, y), line.kind, color);
        painter.setRenderHint(QPainter::Antialiasing, false);
    }

    void paintNote(QPainter& painter, const SequenceLine& line, int top) const
    {
        const Tokens& tokens = tokensFor(m_diagram);
        if (line.kind == LineKind::State) {
            const int left = spanOf(line).first;
            drawShape(painter, QRect(left, top + px(3), px(16), px(16)), *line.state, Strength::Subject, tokens);
            painter.setFont(faceFont(Face::Second, QFont::Bold));
            painter.setPen(hueOf(*line.state, tokens));
            painter.drawText(QPoint(left + px(22), top + px(4) + painter.fontMetrics().ascent()), wordOf(*line.state));
        }
        painter.setFont(labelFont(line));
        painter.setPen(line.kind == LineKind::State ? tokens.ink3 : toneColor(line.tone, tokens));
        drawWrapped(painter, labelBox(line).translated(0, top), Qt::AlignLeft, line.label);
    }

    SequenceDiagram* m_diagram;
};

SequenceDiagram::SequenceDiagram(QWidget* parent)
    : QListView(parent), m_model(new QStandardItemModel(this)), m_heads(new Heads(this))
{
    setModel(m_model);
    setItemDelegate(new Rows(this));
    setFrameShape(NoFrame);
    setEditTriggers(NoEditTriggers);
    setVerticalScrollMode(ScrollPerPixel);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOn); // so that the lines do not move when it appears
    setAccessibleName(tr("Key history"));
    placeHeads();
}

void SequenceDiagram::setParties(const QString& merchant, const QString& provider)
{
    m_merchant = merchant;
    m_provider = provider;
    m_heads->update();
    scheduleDelayedItemsLayout();
}

void SequenceDiagram::setSteps(const QVector<SequenceStep>& steps)
{
    m_steps = steps;
    m_statesBefore = {std::nullopt};
    m_model->setRowCount(static_cast<int>(steps.size()));
    m_model->setColumnCount(1);
    for (int row = 0; row < steps.size(); ++row) {
        std::optional<ui::Shape> state = m_statesBefore.back();
        for (const SequenceLine& line : steps.at(row).lines)
            state = line.state ? line.state : state;
        m_statesBefore << state;
        m_model->setData(m_model->index(row, 0), steps.at(row).text);
        m_model->setData(m_model->index(row, 0), formatter().full(steps.at(row).atUs), Qt::AccessibleDescriptionRole);
    }
    const bool wasAtEnd = verticalScrollBar()->value() == verticalScrollBar()->maximum();
    spreadLines();
    doItemsLayout();
    m_heads->update();
    if (m_followsEnd && wasAtEnd)
        scrollToBottom();
}

SequenceDiagram::Columns SequenceDiagram::columns() const
{
    const int room = viewport()->width();
    if (width() < px(kNarrowBelow)) {
        const int merchant = px(66), provider = room - px(16);
        return {merchant, (merchant + provider) / 2, provider, room};
    }
    // Long arrows are hard to follow, so a wide window gets wider margins.
    const int span = std::min(room - px(kWideMargin) - px(84), px(1'000));
    const int merchant = std::max(px(kWideMargin), (room - span) / 2);
    return {merchant, merchant + span / 2, merchant + span, room};
}

void SequenceDiagram::currentChanged(const QModelIndex& current, const QModelIndex& previous)
{
    QListView::currentChanged(current, previous);
    Q_EMIT stepChosen(current.row());
}

void SequenceDiagram::paintEvent(QPaintEvent* event)
{
    {
        QPainter painter(viewport());
        const Columns at = columns();
        const int bottom = viewport()->height();
        for (const int x : {at.merchant, at.tekil, at.provider})
            if (x != at.provider || !m_provider.isEmpty())
                drawHairline(painter, QRect(x, 0, 1, bottom), Qt::LeftEdge, tokensFor(this).lineStrong);
        if (!m_steps.isEmpty()) {
            const int end = visualRect(m_model->index(m_model->rowCount() - 1, 0)).bottom() + 1;
            static_cast<Rows*>(itemDelegate())->paintBar(painter, m_statesBefore.back(), end, end + px(16));
        }
    }
    QListView::paintEvent(event);
}

// A diagram that is still growing keeps its spacing, so that its arrows do not move.
void SequenceDiagram::spreadLines()
{
    m_spread = 0;
    int room = viewport()->height() - px(24);
    qsizetype lines = 0;
    for (int row = 0; row < m_steps.size() && room > 0; ++row) {
        room -= itemDelegate()->sizeHint({}, m_model->index(row, 0)).height();
        lines += m_steps.at(row).lines.size();
    }
    if (lines > 0 && !m_followsEnd)
        m_spread = std::clamp(room / static_cast<int>(lines), 0, px(16));
}

void SequenceDiagram::placeHeads()
{
    setViewportMargins(0, px(kHeadsHeight), 0, 0);
    m_heads->setGeometry(0, 0, viewport()->width(), px(kHeadsHeight));
}

void SequenceDiagram::resizeEvent(QResizeEvent* event)
{
    QListView::resizeEvent(event);
    placeHeads();
    spreadLines();
    scheduleDelayedItemsLayout(); // labels wrap to the width
}

void SequenceDiagram::changeEvent(QEvent* event)
{
    QListView::changeEvent(event);
    if (event->type() == QEvent::FontChange)
        placeHeads();
}

} // namespace tekil::ui
