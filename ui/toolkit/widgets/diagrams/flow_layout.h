// Where the boxes, bands and labels of the Overview's state machine stand, for a size and its counts.
#pragma once

#include "ui/toolkit/widgets/theme/theme.h"

#include <QMap>
#include <QPainterPath>

#include <array>

namespace tekil::ui {

// In the order of the Tab key.
enum class FlowNode : std::uint8_t {
    Requests,
    Processing,
    Replayed,
    InProgress,
    InvoicePaid,
    Mismatch,
    Held,
    Unknown,
    Completed,
    Failed,
};
inline constexpr int kFlowNodes = static_cast<int>(FlowNode::Failed) + 1;
inline constexpr std::array kDuplicateNodes{FlowNode::Replayed, FlowNode::InProgress, FlowNode::InvoicePaid,
                                            FlowNode::Mismatch};

using FlowEdge = std::pair<FlowNode, FlowNode>;

struct FlowNodeFace {
    QString count = {}; // beside the name
    QStringList sums = {}; // one for each currency
    QStringList notes = {}; // a line each, below the sums
    bool isIdle = false; // it holds nothing, and nothing passed it: it folds to one line, or away
    bool asks = false; // somebody has to look
    friend bool operator==(const FlowNodeFace&, const FlowNodeFace&) = default;
};

struct FlowFace {
    QMap<FlowNode, FlowNodeFace> nodes;
    QMap<FlowEdge, std::int64_t> counts;
    friend bool operator==(const FlowFace&, const FlowFace&) = default;
};

struct FlowBand {
    FlowEdge edge;
    std::int64_t count = 0;
    qreal width = 0; // it narrows toward a box that is too low for it
    QPainterPath line; // along its middle
    QPolygonF outline; // empty if nothing took it
    QRect label; // empty if it has none
};

struct FlowLayout {
    Face nameFace = Face::Body, noteFace = Face::Second;
    int headHeight = 0, lineHeight = 0, padding = 0; // inside a box
    QMap<FlowNode, QRect> boxes; // without those that are folded away
    QRect duplicatesTitle;
    QVector<FlowBand> bands;
};

FlowLayout flowLayoutOf(const FlowFace& face, QSize size);

} // namespace tekil::ui
