// Finds whatever a user can operate in a window, without knowledge of any page.
#pragma once

#include <QPointer>
#include <QWidget>

namespace tekil::test::walk {

struct Target {
    QPointer<QObject> object; // a widget, a shortcut or a menu's action
    QPointer<QWidget> widget; // the object itself, or the widget that holds it
    std::size_t id = 0; // from its place in the widget tree, so the same in every language and session
    int share = 1; // how often it deserves to be used, relative to others
};

QList<Target> targetsIn(QWidget* window);
QString classOf(const QObject* object);
QString describe(const QObject* object);

} // namespace tekil::test::walk
