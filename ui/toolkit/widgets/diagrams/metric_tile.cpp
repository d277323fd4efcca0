// Painted in one go; tiles are a ruled grid, not cards.
#include "ui/toolkit/widgets/diagrams/metric_tile.h"

#include "ui/toolkit/widgets/text/figures.h"

#include <QKeyEvent>
#include <QPainter>

namespace tekil::ui {

MetricTile::MetricTile(QWidget* parent) : QAbstractButton(parent)
{
    setFocusPolicy(Qt::StrongFocus);
    setAttribute(Qt::WA_Hover);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
}

void MetricTile::setFace(const TileFace& face)
{
    m_face = face;
    QStringList all{face.name, (face.value + QChar(u' ') + face.unit).trimmed()};
    for (const QString& more : QStringList{face.period, face.words, face.moreWords} + face.sums)
        if (!more.isEmpty())
            all << more;
    setAccessibleName(all.join(QStringView(u", ")));
    setToolTip(face.sums.isEmpty() ? face.words : face.sums.join(u'\n'));
    update();
}

QSize MetricTile::sizeHint() const
{
    return {px(160), px(116)};
}

void MetricTile::paintEvent(QPaintEvent*)
{
    const Tokens& t = tokensFor(this);
    QPainter painter(this);
    painter.fillRect(rect(), isDown() ? t.lineStrong : underMouse() ? t.hover : t.base);
    if (m_divider)
        drawHairline(painter, rect(), Qt::RightEdge, t.line);
    const QRect inner = rect().adjusted(px(16), px(8), -px(16), -px(10));
    int x = inner.left();
    if (m_face.shape) {
        const int size = px(16);
        drawShape(painter, QRect(x, inner.top() + px(2), size, size), *m_face.shape, Strength::Subject, t);
        x += size + px(6);
    }
    painter.setFont(faceFont(Face::Second, m_face.asks ? QFont::DemiBold : QFont::Normal));
    painter.setPen(m_face.asks ? t.ink : t.ink2);
    painter.drawText(QPoint(x, baselineOf(QRect(x, inner.top(), 1, px(20)))),
                     elideWhole(painter.fontMetrics(), m_face.name, inner.right() - x));
    const int nameRight = x + painter.fontMetrics().horizontalAdvance(m_face.name);
    painter.setFont(faceFont(Face::Small));
    painter.setPen(t.ink3);
    if (const int left = inner.right() - painter.fontMetrics().horizontalAdvance(m_face.period);
        left > nameRight + px(4))
        painter.drawText(QPoint(left, baselineOf(QRect(x, inner.top(), 1, px(20)))), m_face.period);

    const QFont big = faceFont(faceWithRoom(Face::Figure, QFont::DemiBold, inner.width(), m_face.value),
                               QFont::DemiBold);
    const int baseline = inner.top() + px(44);
    const QFontMetrics bigMetrics(big), smallMetrics(faceFont(Face::Second));
    painter.setFont(big);
    painter.setPen(m_face.asks && m_face.shape ? hueOf(*m_face.shape, t) : t.ink);
    painter.drawText(QPoint(inner.left(), baseline), m_face.value);
    painter.setFont(faceFont(Face::Second));
    const int unitLeft = inner.left() + bigMetrics.horizontalAdvance(m_face.value) + px(5);
    painter.setPen(t.ink2);
    painter.drawText(QPoint(unitLeft, baseline), m_face.unit);
    const int valueRight = unitLeft + smallMetrics.horizontalAdvance(m_face.unit);
    m_face.sums.isEmpty() ? paintWords(painter, inner) : paintSums(painter, inner, valueRight);
    if (hasFocus())
        drawRing(painter, rect(), px(2), px(4), t.focus);
}

// A column at the right. It starts beside the value if there is room, and otherwise below it.
void MetricTile::paintSums(QPainter& painter, const QRect& inner, int valueRight) const
{
    const QFontMetrics metrics(faceFont(Face::Small));
    const bool beside = std::ranges::all_of(m_face.sums.mid(0, 2), [&](const QString& sum) {
        return valueRight + metrics.horizontalAdvance(sum) <= inner.right();
    });
    int baseline = inner.top() + px(beside ? 36 : 66);
    painter.setPen(tokensFor(this).ink);
    for (const QString& sum : wrapSums(m_face.sums, Face::Small, 0, beside ? 5 : 3)) {
        painter.setFont(fontWithRoom(Face::Small, QFont::Normal, inner.width(), sum));
        painter.drawText(QPoint(inner.right() - painter.fontMetrics().horizontalAdvance(sum), baseline), sum);
        baseline += px(15);
    }
}

void MetricTile::paintWords(QPainter& painter, const QRect& inner) const
{
    const Tokens& t = tokensFor(this);
    const QFontMetrics metrics(faceFont(Face::Second));
    painter.setFont(faceFont(Face::Second));
    painter.setPen(t.ink);
    const QRect first(inner.left(), inner.top() + px(56), inner.width(), px(20));
    painter.drawText(QPoint(first.left(), baselineOf(first)), elideWhole(metrics, m_face.words, inner.width()));
    painter.setPen(t.ink2);
    painter.drawText(QPoint(first.left(), baselineOf(first.translated(0, px(20)))),
                     elideWhole(metrics, m_face.moreWords, inner.width()));
}

void MetricTile::keyPressEvent(QKeyEvent* event)
{
    switch (event->key()) {
    case Qt::Key_Right: focusNextChild(); return;
    case Qt::Key_Left: focusPreviousChild(); return;
    case Qt::Key_Return:
    case Qt::Key_Enter: click(); return;
    default: QAbstractButton::keyPressEvent(event);
    }
}

} // namespace tekil::ui
