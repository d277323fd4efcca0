// Looks at every text of a window as it is painted: its ink against what already stands beneath it.
#pragma once

#include <QColor>
#include <QRect>
#include <QString>
#include <QVector>
#include <QWidget>

namespace tekil::test {

struct PaintedText {
    QString text;
    QColor ink, ground;
    QRect at; // in the window
    double contrast = 0; // as WCAG 2 counts it, 1 to 21
    QRectF letters = {}; // up to the height of capitals, also where a widget's edge hides them
    QRectF visibleLetters = {}; // their part within the painter's clip
    bool isMono = false;
};

// All texts that the widget and what is in it paint, the palest first.
QVector<PaintedText> textsPaintedBy(QWidget& widget,
                                    QWidget::RenderFlags what = QWidget::DrawWindowBackground | QWidget::DrawChildren);

// The texts of each widget that one rendering of the parent shows whole. Widgets that paint no text there are left out.
QHash<const QObject*, QVector<PaintedText>> textsOfWholeWidgets(QWidget& parent);

} // namespace tekil::test
