// A tile: its name, one value, and words or sums below it. A click opens what it counts.
#pragma once

#include "ui/toolkit/widgets/theme/state_shape.h"

#include <QAbstractButton>

namespace tekil::ui {

struct TileFace {
    QString name;
    QString value; // "412.7"
    QString unit;  // "/s"
    QString words; // below: "44,032.40 TRY held"
    QString moreWords;
    QString period; // of the value, at the right of the name: "last 10 s"
    QStringList sums; // one per currency, in place of the words
    std::optional<Shape> shape; // before the name
    bool asks = false;          // the value stands in the shape's hue
};

class MetricTile : public QAbstractButton {
    Q_OBJECT
public:
    explicit MetricTile(QWidget* parent = nullptr);
    void setFace(const TileFace& face);
    const TileFace& face() const { return m_face; }
    void setDivider(bool divider) { m_divider = divider; } // a line at its right edge
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void paintSums(QPainter& painter, const QRect& inner, int valueRight) const;
    void paintWords(QPainter& painter, const QRect& inner) const;

    TileFace m_face;
    bool m_divider = true;
};

} // namespace tekil::ui
