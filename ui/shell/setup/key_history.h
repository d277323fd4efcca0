// The key history's diagram belongs to a layer above the shell, so the application passes in a way to make one.
#pragma once

#include <QString>

#include <functional>

class QWidget;

namespace tekil::ui {

class Session;

struct KeyHistory {
    QWidget* widget = nullptr; // the receiver gives it a parent
    std::function<void(const QString& operationId)> follow;
};
using MakeKeyHistory = std::function<KeyHistory(Session&)>;

} // namespace tekil::ui
