#include "tests/ui/walk/targets.h"

#include "ui/shell/sign_in_page.h"
#include "ui/shell/top_bar.h"
#include "ui/toolkit/page/desk_page.h"
#include "ui/toolkit/widgets/panels/rail.h"

#include <QAbstractButton>
#include <QHeaderView>
#include <QLabel>
#include <QMenu>
#include <QShortcut>
#include <QSplitterHandle>
#include <QTabBar>

namespace tekil::test::walk {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kRare = 1, kUsual = 6, kOften = 24;

// Rows and tabs lead to most other controls. The rail and the top bar lead away from them.
int shareOf(const QWidget* widget)
{
    if (qobject_cast<const ui::Rail*>(widget->parent()) || qobject_cast<const ui::TopBar*>(widget->parent())
        || qobject_cast<const QSplitterHandle*>(widget))
        return kRare;
    if (qobject_cast<const QHeaderView*>(widget) || qobject_cast<const QAbstractButton*>(widget))
        return kUsual;
    if (qobject_cast<const QAbstractItemView*>(widget) || qobject_cast<const QTabBar*>(widget))
        return kOften;
    if (widget->focusPolicy() == Qt::NoFocus)
        return widget->hasMouseTracking() ? kRare : 0;
    return qobject_cast<const QLabel*>(widget) ? kRare : kUsual;
}

void collect(QWidget* widget, std::size_t id, QList<Target>& targets)
{
    // The sign-in page can connect to any server, so it gets no random input.
    if (!widget->isVisible() || !widget->isEnabled() || qobject_cast<ui::SignInPage*>(widget))
        return;
    if (const auto* page = qobject_cast<ui::DeskPage*>(widget))
        id = qHash(page->id());
    if (const int share = shareOf(widget); share > 0)
        targets << Target{widget, widget, id, share};
    if (qobject_cast<QMenu*>(widget))
        for (QAction* action : widget->actions())
            if (action->isVisible() && action->isEnabled() && !action->isSeparator())
                targets << Target{action, widget, qHashMulti(id, widget->actions().indexOf(action)), kUsual};
    QHash<QByteArrayView, int> countOfClass;
    for (QObject* child : widget->children()) {
        const QByteArrayView name = child->metaObject()->className();
        const std::size_t childId = qHashMulti(id, name, qobject_cast<QLabel*>(child) ? 0 : countOfClass[name]++);
        if (auto* inner = qobject_cast<QWidget*>(child); inner && !inner->isWindow())
            collect(inner, childId, targets);
        else if (const auto* shortcut = qobject_cast<QShortcut*>(child); shortcut && !shortcut->key().isEmpty())
            targets << Target{child, widget, childId, kRare};
    }
}

} // namespace

QList<Target> targetsIn(QWidget* window)
{
    QList<Target> targets;
    collect(window, qHashMulti(0, classOf(window), classOf(window->parent())), targets);
    return targets;
}

QString classOf(const QObject* object)
{
    return object ? QString::fromLatin1(object->metaObject()->className()).section(u':', -1) : QString();
}

QString describe(const QObject* object)
{
    for (const char* property : {"accessibleName", "text", "key", "windowTitle"})
        if (const QString name = object->property(property).toString().simplified(); !name.isEmpty())
            return u"%1 \"%2\""_s.arg(classOf(object), name.left(50));
    return classOf(object);
}

} // namespace tekil::test::walk
