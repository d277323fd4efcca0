// The idempotency state machine of a period: each edge is a band as wide as the square root of its count.
#pragma once

#include "ui/toolkit/widgets/diagrams/flow_layout.h"

#include <QWidget>

class QAbstractButton;

namespace tekil::ui {

class FlowBox;

QString flowNodeName(FlowNode node); // "409 in progress"

class FlowDiagram : public QWidget {
    Q_OBJECT
public:
    explicit FlowDiagram(QWidget* parent = nullptr);

    void setFace(const FlowFace& face);
    const FlowFace& face() const { return m_face; }
    const FlowLayout& places() const { return m_layout; }
    QAbstractButton* node(FlowNode which) const; // hidden while it is folded away
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void activated(tekil::ui::FlowNode node);

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    void arrange();
    void paintLabel(QPainter& painter, const FlowBand& band) const;

    FlowFace m_face;
    FlowLayout m_layout;
    QMap<FlowNode, FlowBox*> m_boxes;
};

} // namespace tekil::ui
