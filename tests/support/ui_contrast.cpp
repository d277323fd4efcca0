// A paint device that hands everything on to an image, and measures before it lets a text through. So it sees what
// delegates and widgets paint by themselves, and not only what palettes promise.
#include "tests/support/ui_contrast.h"

#include <QCoreApplication>
#include <QFontInfo>
#include <QFontMetricsF>
#include <QHash>
#include <QImage>
#include <QPaintEngine>
#include <QPaintEvent>
#include <QPainter>
#include <QPainterPath>

#include <algorithm>
#include <cmath>

namespace tekil::test {

namespace {

double luminance(const QColor& color)
{
    const auto linear = [](double c) { return c <= 0.03928 ? c / 12.92 : std::pow((c + 0.055) / 1.055, 2.4); };
    return 0.2126 * linear(color.redF()) + 0.7152 * linear(color.greenF()) + 0.0722 * linear(color.blueF());
}

double contrastOf(const QColor& a, const QColor& b)
{
    const double la = luminance(a), lb = luminance(b);
    return (std::max(la, lb) + 0.05) / (std::min(la, lb) + 0.05);
}

QColor over(const QColor& ink, const QColor& ground, double opacity)
{
    const double alpha = ink.alphaF() * opacity;
    const auto mix = [alpha](double above, double below) { return above * alpha + below * (1 - alpha); };
    return QColor::fromRgbF(static_cast<float>(mix(ink.redF(), ground.redF())),
                            static_cast<float>(mix(ink.greenF(), ground.greenF())),
                            static_cast<float>(mix(ink.blueF(), ground.blueF())));
}

class MeasuringEngine : public QPaintEngine {
public:
    explicit MeasuringEngine(QImage& sheet) : QPaintEngine(AllFeatures), m_sheet(sheet) {}

    using QPaintEngine::drawPolygon;

    QVector<PaintedText> texts;

    bool begin(QPaintDevice*) override { return m_painter.begin(&m_sheet); }
    bool end() override { return m_painter.end(); }
    Type type() const override { return User; }

    void updateState(const QPaintEngineState& now) override
    {
        const DirtyFlags dirty = now.state();
        if (dirty & DirtyTransform)
            m_painter.setTransform(now.transform());
        if (dirty & DirtyPen)
            m_painter.setPen(now.pen());
        if (dirty & DirtyBrush)
            m_painter.setBrush(now.brush());
        if (dirty & DirtyBrushOrigin)
            m_painter.setBrushOrigin(now.brushOrigin());
        if (dirty & DirtyFont)
            m_painter.setFont(now.font());
        if (dirty & DirtyHints)
            m_painter.setRenderHints(now.renderHints());
        if (dirty & DirtyCompositionMode)
            m_painter.setCompositionMode(now.compositionMode());
        if (dirty & DirtyOpacity)
            m_painter.setOpacity(now.opacity());
        if (dirty & DirtyClipPath)
            m_painter.setClipPath(now.clipPath(), now.clipOperation());
        if (dirty & DirtyClipRegion)
            m_painter.setClipRegion(now.clipRegion(), now.clipOperation());
        if (dirty & DirtyClipEnabled)
            m_painter.setClipping(now.isClipEnabled());
    }
    void drawPixmap(const QRectF& to, const QPixmap& pixmap, const QRectF& from) override
    {
        clipAsTold();
        m_painter.drawPixmap(to, pixmap, from);
    }
    void drawImage(const QRectF& to, const QImage& image, const QRectF& from, Qt::ImageConversionFlags flags) override
    {
        clipAsTold();
        m_painter.drawImage(to, image, from, flags);
    }
    void drawTiledPixmap(const QRectF& rect, const QPixmap& pixmap, const QPointF& from) override
    {
        clipAsTold();
        m_painter.drawTiledPixmap(rect, pixmap, from);
    }
    void drawPath(const QPainterPath& path) override
    {
        clipAsTold();
        m_painter.drawPath(path);
    }
    void drawPolygon(const QPointF* points, int count, PolygonDrawMode mode) override
    {
        clipAsTold();
        mode == PolylineMode ? m_painter.drawPolyline(points, count) : m_painter.drawPolygon(points, count);
    }
    void drawTextItem(const QPointF& at, const QTextItem& item) override
    {
        clipAsTold();
        const QRectF box(at.x(), at.y() - item.ascent(), item.width(), item.ascent() + item.descent());
        if (measure(item.text(), m_painter.transform().mapRect(box).toAlignedRect().intersected(seen()))) {
            const qreal high = QFontMetricsF(item.font()).capHeight();
            texts.back().letters = m_painter.transform().mapRect(QRectF(at.x(), at.y() - high, item.width() - 1, high));
            texts.back().visibleLetters = texts.back().letters;
            if (painter()->hasClipping())
                texts.back().visibleLetters &= m_painter.transform().mapRect(painter()->clipBoundingRect());
            texts.back().isMono = QFontInfo(item.font()).fixedPitch();
        }
        m_painter.drawTextItem(at, item);
    }

private:
    // A widget's own bounds, which Qt tells the engine beside the painter's state.
    void clipAsTold()
    {
        if (systemClip() == m_clip)
            return;
        m_clip = systemClip();
        m_painter.paintEngine()->setSystemClip(m_clip);
    }
    QRect seen() const { return m_clip.isEmpty() ? m_sheet.rect() : m_clip.boundingRect().intersected(m_sheet.rect()); }
    bool measure(const QString& text, const QRect& at)
    {
        if (text.trimmed().isEmpty() || at.isEmpty())
            return false;
        QHash<QRgb, int> colors;
        for (int y = at.top(); y <= at.bottom(); ++y) {
            const auto* const row = reinterpret_cast<const QRgb*>(m_sheet.constScanLine(y));
            for (int x = at.left(), end = at.right() + 1; x < end;) {
                const int start = x;
                while (x < end && row[x] == row[start])
                    ++x;
                colors[row[start]] += x - start;
            }
        }
        const auto most = std::max_element(colors.begin(), colors.end());
        PaintedText painted{text, m_painter.pen().color(), QColor::fromRgb(most.key()), at};
        painted.contrast = contrastOf(over(painted.ink, painted.ground, m_painter.opacity()), painted.ground);
        texts << painted;
        return true;
    }

    QImage& m_sheet;
    QPainter m_painter;
    QRegion m_clip;
};

class Sheet : public QPaintDevice {
public:
    explicit Sheet(const QSize& size) : m_image(size, QImage::Format_RGB32), m_engine(m_image)
    {
        m_image.fill(Qt::white);
    }
    QPaintEngine* paintEngine() const override { return &m_engine; }
    const QVector<PaintedText>& texts() const { return m_engine.texts; }

protected:
    int metric(PaintDeviceMetric metric) const override
    {
        switch (metric) {
        case PdmWidth: return m_image.width();
        case PdmHeight: return m_image.height();
        case PdmWidthMM: return m_image.widthMM();
        case PdmHeightMM: return m_image.heightMM();
        case PdmDpiX:
        case PdmPhysicalDpiX: return m_image.logicalDpiX();
        case PdmDpiY:
        case PdmPhysicalDpiY: return m_image.logicalDpiY();
        case PdmNumColors: return 0;
        case PdmDepth: return 32;
        case PdmDevicePixelRatio: return 1;
        case PdmDevicePixelRatioScaled: return static_cast<int>(devicePixelRatioFScale());
        default: return 0; // Qt 6.8 has more metrics, for a fractional ratio
        }
    }

private:
    QImage m_image;
    mutable MeasuringEngine m_engine;
};

// Notes which widget paints on a sheet, from which of its texts on.
class PaintOrder : public QObject {
public:
    struct Turn {
        const QObject* widget;
        qsizetype firstText;
        bool isWhole;
    };

    explicit PaintOrder(const Sheet& sheet) : m_sheet(sheet) { QCoreApplication::instance()->installEventFilter(this); }

    QVector<Turn> turns;

protected:
    bool eventFilter(QObject* watched, QEvent* event) override
    {
        if (event->type() == QEvent::Paint && watched->isWidgetType())
            turns << Turn{watched, m_sheet.texts().size(),
                          static_cast<QPaintEvent*>(event)->region() == static_cast<QWidget*>(watched)->rect()};
        return false;
    }

private:
    const Sheet& m_sheet;
};

} // namespace

QHash<const QObject*, QVector<PaintedText>> textsOfWholeWidgets(QWidget& parent)
{
    Sheet sheet(parent.size());
    const PaintOrder order(sheet);
    parent.render(&sheet);
    QHash<const QObject*, QVector<PaintedText>> texts;
    for (qsizetype i = 0; i < order.turns.size(); ++i) {
        const PaintOrder::Turn& turn = order.turns.at(i);
        const qsizetype end = i + 1 < order.turns.size() ? order.turns.at(i + 1).firstText : sheet.texts().size();
        if (turn.isWhole && end > turn.firstText)
            texts.insert(turn.widget, sheet.texts().mid(turn.firstText, end - turn.firstText));
    }
    return texts;
}

QVector<PaintedText> textsPaintedBy(QWidget& widget, QWidget::RenderFlags what)
{
    Sheet sheet(widget.size());
    widget.render(&sheet, {}, {}, what);
    QVector<PaintedText> texts = sheet.texts();
    std::sort(texts.begin(), texts.end(),
              [](const PaintedText& a, const PaintedText& b) { return a.contrast < b.contrast; });
    return texts;
}

} // namespace tekil::test
