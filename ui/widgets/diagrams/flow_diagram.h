// The idempotency state machine with live rates: what becomes of a request, and the paths between a payment's statuses.
#pragma once

#include "ui/widgets/theme/state_shape.h"

#include <QMap>
#include <QWidget>

class QAbstractButton;

namespace tekil::ui {

struct FlowNodeFace {
    QString count; // "38"
    QStringList held; // one sum per currency, or what became of the reservations
    QString more; // "oldest 1.9 s"
    bool asks = false; // drawn with a ring: somebody has to look
};

// Its ends are named as in console.key_flow: a payment status, "New", "replay", "duplicate", "mismatch" or "takeover".
using FlowPath = std::pair<QString, QString>;

struct FlowRate {
    std::int64_t perMinute = 0;
    bool isExact = true;
};

struct FlowFace {
    QMap<QString, FlowNodeFace> nodes; // by status
    QMap<FlowPath, FlowRate> rates; // of the paths that were taken
};

class FlowNode;

class FlowDiagram : public QWidget {
    Q_OBJECT
public:
    struct Arrow {
        FlowPath path;
        QVector<QPoint> points;
        QString word; // before the rate
        QRect label;
        Qt::Alignment side = Qt::AlignLeft;
    };

    explicit FlowDiagram(QWidget* parent = nullptr);
    void setFace(const FlowFace& face);
    const FlowFace& face() const { return m_face; }
    QAbstractButton* node(const QString& name) const;
    QVector<Arrow> arrows() const;
    QString rateText(const FlowPath& path) const; // "12/min"
    QString otherPaths() const; // rare ones without an arrow, while they are taken
    // 1 px for nothing, 8 px for ten thousand a second; in between by the logarithm.
    static qreal widthOf(std::int64_t perMinute);
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void activated(const QString& node);

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void arrange();
    void paintArrow(QPainter& painter, const Arrow& arrow) const;

    FlowFace m_face;
    QMap<QString, FlowNode*> m_nodes;
};

} // namespace tekil::ui
