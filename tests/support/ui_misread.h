// Finds painted texts that a reader would misread. Labels can be asked whether they have room; what is painted cannot.
#pragma once

#include <QStringList>
#include <QWidget>

#include <functional>

namespace tekil::test {

// Figures that are cut within their digits, and texts that run into each other, in this widget and all that is seen
// in it.
QStringList misreadTexts(QWidget& widget);

// Labels and buttons that are clipped, or that overlap.
QStringList cutWords(const QWidget* window);

// Opens each tab of the first tab bar that is shown, except those that lead to other pages. Without one, visits once.
void forEachTab(const QWidget* owner, const std::function<void(const QString&)>& visit);

} // namespace tekil::test
