// Each widget is looked at by itself: what lies over another one is no collision.
#include "tests/support/ui_misread.h"

#include "tests/support/ui_contrast.h"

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

QStringList misreadIn(QWidget& widget)
{
    const QVector<PaintedText> texts = textsPaintedBy(widget, QWidget::RenderFlags());
    QStringList wrong;
    for (int i = 0; i < texts.size(); ++i) {
        if (isCutFigure(texts.at(i)))
            wrong << texts.at(i).text + u" is cut"_s;
        for (int j = i + 1; j < texts.size(); ++j)
            if (texts.at(i).letters.intersects(texts.at(j).letters))
                wrong << texts.at(i).text + u" runs into "_s + texts.at(j).text;
    }
    return wrong;
}

} // namespace

QStringList misreadTexts(QWidget& widget)
{
    QList<QWidget*> all = widget.findChildren<QWidget*>();
    all.removeIf([&widget](const QWidget* one) { return !one->isVisibleTo(&widget) || paintsNoText(*one); });
    all.prepend(&widget);
    QStringList wrong;
    for (QWidget* one : all)
        for (const QString& text : misreadIn(*one))
            wrong << QString::fromLatin1(one->metaObject()->className()) + u": "_s + text;
    return wrong;
}

} // namespace tekil::test
