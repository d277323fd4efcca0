// Payments as they flow now: the states with their counts, and each way between them as wide as what takes it. The ways
// are those of the transition table, so that nothing can be drawn which the table lacks.
#pragma once

#include "ui/widgets/theme/state_shape.h"

#include <QHash>
#include <QVector>
#include <QWidget>

namespace tekil::ui {

struct FlowNodeFace {
    QString count; // "38"
    QStringList held; // one sum per currency, or what became of the reservations
    QString more; // "oldest 1.9 s"
    bool asks = false; // drawn with a ring: somebody has to look
};

struct FlowWay {
    PaymentState from, to;
    std::int64_t perMinute = 0; // its width follows
    QString rate; // "402.1 /s"
};

struct FlowFace {
    QHash<PaymentState, FlowNodeFace> nodes;
    QVector<FlowWay> ways; // one for each row of the transition table
    std::int64_t cameAMinute = 0;
    QString came; // "412.7 /s"
    int currencies = 1; // the open states have a line for each, used or not, so that no box moves
    QVector<std::pair<Shape, QString>>
        stages; // AwaitingCustomer, Authorized and Canceled with their counts, once any is used
};

class FlowNode;
class StageNode;

class FlowDiagram : public QWidget {
    Q_OBJECT
public:
    explicit FlowDiagram(QWidget* parent = nullptr);
    void setFace(const FlowFace& face);
    const FlowFace& face() const { return m_face; }
    QWidget* node(PaymentState state) const;
    // 1 px for nothing, 8 px for ten thousand a second; in between by the logarithm.
    static qreal widthOf(std::int64_t perMinute);
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void statusActivated(tekil::ui::Shape status);

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    struct Line {
        QVector<QPointF> points;
        QPointF label; // where its rate begins
    };
    void arrange();
    void showStages();
    int graphHeight() const; // without the row of stages
    int endOffset() const;
    int sumLines() const;
    QRect nodeRect(PaymentState state) const;
    Line lineOf(const PaymentTransition& row) const;
    void paintWay(QPainter& painter, const Line& line, std::int64_t perMinute, const QString& rate) const;

    FlowFace m_face;
    QHash<PaymentState, FlowNode*> m_nodes;
    QVector<StageNode*> m_stages;
};

} // namespace tekil::ui
