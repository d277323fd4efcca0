// Each widget is looked at by itself: what lies over another one is no collision.
#include "tests/support/ui_misread.h"

#include "tests/support/ui_contrast.h"
#include "ui/toolkit/page/page_title.h"

#include <QAbstractButton>
#include <QFileDialog>
#include <QLabel>
#include <QRegularExpression>
#include <QScrollArea>
#include <QScrollBar>
#include <QSplitter>
#include <QStackedWidget>

#include <typeinfo>

namespace tekil::test {

using namespace Qt::Literals::StringLiterals;

namespace {

// "12,34…": a sum or a number of which not all digits are there. Ids and keys are cut on purpose.
bool isCutFigure(const PaintedText& painted)
{
    static const QRegularExpression cut(u"(?:\\A|\\s)[−-]?[0-9][0-9.,]*…"_s);
    return !painted.isMono && cut.match(painted.text).hasMatch();
}

// Each rendering makes Qt visit every widget of the window, so containers are left out.
bool paintsNoText(const QWidget& widget)
{
    const std::type_info& type = typeid(widget);
    if (const auto* area = qobject_cast<const QAbstractScrollArea*>(widget.parentWidget());
        area && area->viewport() == &widget)
        return typeid(*area) == typeid(QScrollArea);
    return type == typeid(QWidget) || type == typeid(QFrame) || type == typeid(QScrollArea)
           || type == typeid(QScrollBar) || type == typeid(QSplitter) || type == typeid(QStackedWidget);
}

QStringList misreadIn(const QVector<PaintedText>& texts)
{
    QStringList wrong;
    for (int i = 0; i < texts.size(); ++i) {
        if (isCutFigure(texts.at(i)))
            wrong << texts.at(i).text + u" is cut"_s;
        for (int j = i + 1; j < texts.size(); ++j)
            // Qt paints a selected text twice.
            if (texts.at(i).visibleLetters.intersects(texts.at(j).visibleLetters)
                && !(texts.at(i).text == texts.at(j).text && texts.at(i).letters == texts.at(j).letters))
                wrong << texts.at(i).text + u" runs into "_s + texts.at(j).text;
    }
    return wrong;
}

// Where a widget can be seen: its part within all that hold it. Scrolling brings the rest into view.
bool isCutOff(const QWidget* widget, const QWidget* window)
{
    for (const QWidget* parent = widget->parentWidget(); parent && parent != window; parent = parent->parentWidget()) {
        if (qobject_cast<const QAbstractScrollArea*>(parent->parentWidget()))
            return false;
        if (!parent->rect().contains(QRect(widget->mapTo(parent, QPoint(0, 0)), widget->size())))
            return true;
    }
    return !window->rect().contains(QRect(widget->mapTo(window, QPoint(0, 0)), widget->size()));
}

QString textOf(const QWidget* widget)
{
    return qobject_cast<const QLabel*>(widget) || qobject_cast<const QAbstractButton*>(widget)
               ? widget->property("text").toString()
               : QString();
}

} // namespace

QStringList cutWords(const QWidget* window)
{
    QStringList cut;
    const auto tell = [&cut](const QString& text, const QString& why) { cut << u'“' + text + u"” "_s + why; };
    for (const QLabel* label : window->findChildren<QLabel*>()) {
        if (label->window() != window || !label->isVisibleTo(window) || label->text().isEmpty())
            continue;
        if (isCutOff(label, window))
            tell(label->text(), u"reaches out of what holds it"_s);
        else if (label->wordWrap() && label->height() < label->heightForWidth(label->width()))
            tell(label->text(),
                 u"has %1 of %2 px of height"_s.arg(label->height()).arg(label->heightForWidth(label->width())));
        else if (!label->wordWrap() && label->width() < label->minimumSizeHint().width())
            tell(label->text(), u"has %1 of %2 px"_s.arg(label->width()).arg(label->minimumSizeHint().width()));
    }
    for (const QAbstractButton* button : window->findChildren<QAbstractButton*>()) {
        if (button->window() != window || !button->isVisibleTo(window))
            continue;
        if (isCutOff(button, window))
            tell(button->text() + button->accessibleName(), u"(a button) reaches out of what holds it"_s);
        else if (button->width() < button->minimumSizeHint().width())
            tell(button->text(),
                 u"(a button) has %1 of %2 px"_s.arg(button->width()).arg(button->minimumSizeHint().width()));
    }
    QList<const QWidget*> texts;
    for (const QWidget* one : window->findChildren<QWidget*>())
        if (one->window() == window && one->isVisibleTo(window) && !textOf(one).isEmpty())
            texts << one;
    for (qsizetype i = 0; i < texts.size(); ++i)
        for (const QWidget* other : texts.mid(i + 1))
            if (other->parent() == texts.at(i)->parent() && other->geometry().intersects(texts.at(i)->geometry()))
                tell(textOf(other), u"overlaps “%1”"_s.arg(textOf(texts.at(i))));
    return cut;
}

void forEachTab(const QWidget* owner, const std::function<void(const QString&)>& visit)
{
    for (QTabBar* tabs : owner ? owner->findChildren<QTabBar*>() : QList<QTabBar*>()) {
        if (!tabs->isVisible() || qobject_cast<ui::PageTitle*>(tabs->parent()))
            continue;
        for (int tab = 0; tab < tabs->count(); ++tab)
            if (tabs->isTabVisible(tab)) {
                tabs->setCurrentIndex(tab);
                visit(u'/' + tabs->tabText(tab));
            }
        return;
    }
    visit({});
}

QStringList misreadTexts(QWidget& widget)
{
    QList<QWidget*> all = widget.findChildren<QWidget*>();
    all.removeIf([&widget](const QWidget* one) {
        // Qt lays out its file chooser, and shortens the sizes and dates in it.
        return !one->isVisibleTo(&widget) || one->size().isEmpty() || paintsNoText(*one)
               || qobject_cast<const QFileDialog*>(one->window());
    });
    all.prepend(&widget);
    const auto painted = textsOfWholeWidgets(widget);
    QStringList wrong;
    for (QWidget* one : all)
        for (const QString& text :
             misreadIn(painted.contains(one) ? painted.value(one) : textsPaintedBy(*one, QWidget::RenderFlags())))
            wrong << QString::fromLatin1(one->metaObject()->className()) + u": "_s + text;
    return wrong;
}

} // namespace tekil::test
