#include "tests/ui/walk/gestures.h"

#include "tests/ui/walk/input.h"
#include "ui/toolkit/widgets/inputs/form_dialog.h"

#include <QAbstractItemView>
#include <QCheckBox>
#include <QComboBox>
#include <QFileDialog>
#include <QHeaderView>
#include <QLineEdit>
#include <QMenu>
#include <QPlainTextEdit>
#include <QScrollArea>
#include <QShortcut>
#include <QTabBar>

namespace tekil::test::walk {

using namespace Qt::Literals::StringLiterals;

namespace {

QString anyText(Dice& dice)
{
    static const QStringList plausible
        = u"1|25|101|12.50|12,50|shop|market|bank|TRY|today|s|state:unknown|state:completed|merchant:bilet|amount>100|"
          "C-20001|2026-03-05|checked with the bank"_s.split(u'|');
    static const QStringList odd = u" |0|-1|9223372036854775807|99999999999999999999|1e9|0000-00-00|9999-12-31|..|:|"
                                   "amount>|\"open|'|%1 %n_\\|<b>&amp;|İıŞğ|a😀"_s.split(u'|')
                                   << QString(3'000, u'x');
    return dice.oneIn(4) ? QString() : dice.oneOf(dice.oneIn(3) ? odd : plausible);
}

Gesture typing(QWidget* field, Dice& dice)
{
    const QString text = anyText(dice);
    const auto last = dice.oneOf<Qt::Key>({Qt::Key_Return, Qt::Key_Return, Qt::Key_Tab, Qt::Key_Down, Qt::Key_End});
    return {u"type"_s, u"[%1] %2"_s.arg(text.left(30), QKeySequence(last).toString()),
            [field = QPointer(field), text, last] {
                replaceText(field, text);
                if (field && field->isVisible())
                    pressKey(field, last);
            }};
}

Gesture anyKey(QWidget* widget, Dice& dice)
{
    static const QList<QKeySequence> keys = QKeySequence::listFromString(
        u"Up; Down; Left; Right; Home; End; PgUp; PgDown; Tab; Space; Return; Esc; Del; Menu; A; S; Shift+Down; "
        "Shift+Return; Ctrl+Return; Ctrl+A; Ctrl+C; Ctrl+End"_s);
    const QKeySequence key = dice.oneOf(keys);
    return {u"key"_s, key.toString(), [widget = QPointer(widget), key] {
                widget->setFocus();
                if (widget)
                    pressKey(widget, key[0]);
            }};
}

Gesture clicking(const QString& kind, QWidget* widget, QPoint at, Qt::KeyboardModifiers modifiers = {})
{
    return {kind, u"%1,%2"_s.arg(at.x()).arg(at.y()), [=] { clickAt(widget, at, Qt::LeftButton, modifiers); }};
}

Gesture anyMouse(QWidget* widget, QPoint at, Dice& dice)
{
    const QString where = u"%1,%2"_s.arg(at.x()).arg(at.y());
    const QPoint to = dice.pointIn(widget->rect().adjusted(-80, -20, 80, 20));
    const int notches = dice.bounded(-40, 20);
    return dice.oneOf<Gesture>({clicking(u"click"_s, widget, at),
                                clicking(u"Ctrl+click"_s, widget, at, Qt::ControlModifier),
                                clicking(u"Shift+click"_s, widget, at, Qt::ShiftModifier),
                                {u"double click"_s, where, [=] { doubleClickAt(widget, at); }},
                                {u"right click"_s, where, [=] { clickAt(widget, at, Qt::RightButton); }},
                                {u"drag"_s, where, [=] { drag(widget, at, to); }},
                                {u"hover"_s, where, [=] { hover(widget, at); }},
                                {u"wheel"_s, where, [=] { turnWheel(widget, at, notches); }}});
}

Gesture onRows(QAbstractItemView* view, Dice& dice)
{
    QPoint at = dice.pointIn(view->viewport()->rect());
    while (at.y() > 1 && !view->indexAt(at).isValid())
        at.setY(at.y() / 2);
    if (!view->indexAt(at).isValid() || dice.oneIn(3))
        return anyMouse(view->viewport(), at, dice);
    if (dice.oneIn(2))
        return clicking(u"select row"_s, view->viewport(), at);
    return {u"open row"_s, QString::number(view->indexAt(at).row()), [=] { doubleClickAt(view->viewport(), at); }};
}

Gesture onWidget(QWidget* widget, Dice& dice)
{
    const bool isButton = qobject_cast<QAbstractButton*>(widget) || qobject_cast<QComboBox*>(widget);
    if (isButton && !dice.oneIn(10)) // a check box ignores clicks to the right of its text
        return clicking(u"click"_s, widget, {std::min(8, widget->width() / 2), widget->height() / 2});
    if (dice.oneIn(5))
        return anyKey(widget, dice);
    if ((qobject_cast<QLineEdit*>(widget) || qobject_cast<QPlainTextEdit*>(widget)) && !dice.oneIn(8))
        return typing(widget, dice);
    if (const auto* tabs = qobject_cast<QTabBar*>(widget); tabs && tabs->count() > 0)
        return clicking(u"tab"_s, widget, tabs->tabRect(dice.bounded(tabs->count())).center());
    if (auto* view = qobject_cast<QAbstractItemView*>(widget); view && !qobject_cast<QHeaderView*>(view))
        return onRows(view, dice);
    if (const auto* area = qobject_cast<QAbstractScrollArea*>(widget))
        widget = area->viewport();
    return anyMouse(widget, dice.pointIn(widget->rect()), dice);
}

void scrollIntoView(QWidget* widget)
{
    for (const QWidget* inner = widget; !inner->isWindow(); inner = inner->parentWidget())
        if (auto* area = qobject_cast<QScrollArea*>(inner->parentWidget()); area && area->widget())
            area->ensureWidgetVisible(widget);
}

void fillIfEmpty(QObject* input, Dice& dice)
{
    if (auto* line = qobject_cast<QLineEdit*>(input); line && line->text().isEmpty())
        replaceText(line, dice.oneOf(QStringList{u"5"_s, u"101"_s, u"101"_s, u"reference-7"_s}));
    else if (auto* text = qobject_cast<QPlainTextEdit*>(input); text && text->toPlainText().isEmpty())
        replaceText(text, u"checked with the bank"_s);
    else if (auto* box = qobject_cast<QComboBox*>(input); box && box->currentIndex() < 1 && box->count() > 1)
        box->setCurrentIndex(dice.bounded(1, box->count()));
    else if (auto* check = qobject_cast<QCheckBox*>(input); check && !check->isChecked())
        check->click();
}

} // namespace

Gesture gestureFor(const Target& target, Dice& dice)
{
    const QPointer<QWidget> widget = target.widget;
    Gesture gesture;
    if (const auto* shortcut = qobject_cast<QShortcut*>(target.object)) {
        gesture = {u"shortcut"_s, {}, [widget, key = shortcut->key(), context = shortcut->context()] {
                       if (context != Qt::WindowShortcut)
                           widget->setFocus();
                       if (widget)
                           pressKey(widget, key[0]);
                   }};
    } else if (auto* action = qobject_cast<QAction*>(target.object)) {
        gesture = {u"menu item"_s, {}, [menu = qobject_cast<QMenu*>(widget), action] {
                       menu->setActiveAction(action); // opens a submenu
                       if (!action->menu())
                           pressKey(menu, Qt::Key_Return);
                   }};
    } else {
        scrollIntoView(widget);
        gesture = onWidget(widget, dice);
    }
    gesture.detail += u" on %1 in %2"_s.arg(describe(target.object), classOf(widget->window()));
    return gesture;
}

Gesture completeForm(ui::FormDialog* form, Dice& dice)
{
    return {u"complete form"_s, describe(form), [form = QPointer(form), &dice] {
                for (const Target& target : targetsIn(form))
                    fillIfEmpty(target.object, dice);
                if (form && form->actButton()->isVisible())
                    clickAt(form->actButton(), form->actButton()->rect().center());
            }};
}

Gesture chooseFile(QFileDialog* chooser, const QDir& folder, Dice& dice)
{
    // A new name, because Qt asks before it overwrites a file.
    const QString name = chooser->acceptMode() == QFileDialog::AcceptSave ? u"saved-%1"_s.arg(dice.generate64())
                                                                          : dice.oneOf(folder.entryList(QDir::Files));
    return {u"choose file"_s, name, [chooser, path = folder.filePath(name)] {
                chooser->findChild<QLineEdit*>(u"fileNameEdit"_s)->setText(path);
                static_cast<QDialog*>(chooser)->accept();
            }};
}

} // namespace tekil::test::walk
