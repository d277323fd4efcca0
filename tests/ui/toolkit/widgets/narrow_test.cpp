// Widgets whose content is wider than they are.
#include "tests/support/test_main.h"
#include "tests/support/ui_application.h"
#include "tests/support/ui_contrast.h"
#include "tests/support/ui_misread.h"
#include "ui/records/overview/books_line.h"
#include "ui/toolkit/lists/saved_views.h"
#include "ui/toolkit/widgets/diagrams/metric_tile.h"
#include "ui/toolkit/widgets/inputs/count_tabs.h"
#include "ui/toolkit/widgets/inputs/field.h"

#include <QTest>
#include <QTextDocumentFragment>
#include <QToolButton>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

class NarrowTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aShortenedSentenceHasNoPartialNumber()
    {
        overview::Reading reading;
        reading.books = {.endedUs = 1, .tookUs = 2'514'000, .accounts = 431, .entries = 30'812, .totals = {}};
        overview::BooksLine books;
        books.setReading(reading, 1);
        TileFace face;
        face.words = face.moreWords = u"The largest of these payments is 1,250,000.00 TRY"_s;
        MetricTile tile;
        tile.setFace(face);
        Field field(Field::Kind::Filter, u"Filter"_s);
        FieldError error(&field);
        field.setError(face.words);
        Button button(face.words);
        QStringList faults;
        for (QWidget* widget : QList<QWidget*>{&books, &tile, &error, &button})
            for (int width = 200; width < 440; width += 8) {
                widget->resize(width, widget->sizeHint().height());
                faults << test::misreadTexts(*widget);
            }
        QVERIFY2(faults.isEmpty(), qPrintable(faults.join(u'\n')));
    }

    void theScrollButtonsOfTabsAreWholeAndCoverNoText()
    {
        CountTabs tabs;
        tabs.standAsTitle();
        for (const QString& title : {u"Files"_s, u"Discrepancies"_s, u"Statements"_s, u"Profiles"_s})
            tabs.add(title, 12);
        tabs.resize(200, 28);
        tabs.show();
        QVERIFY(tabs.findChild<QToolButton*>()->isVisible());
        QCOMPARE(test::cutWords(&tabs), QStringList());
        const auto texts = test::textsPaintedBy(tabs);
        QVERIFY(!texts.isEmpty());
        for (const QToolButton* button : tabs.findChildren<QToolButton*>())
            for (const test::PaintedText& text : texts)
                QVERIFY2(!text.visibleLetters.intersects(button->geometry()), qPrintable(text.text));
    }

    void aTabThatIsShownAgainGetsItsPlaceBack()
    {
        CountTabs tabs;
        for (const QString& title : {u"Summary"_s, u"Request"_s, u"History"_s})
            tabs.add(title);
        tabs.resize(400, 34);
        tabs.show();
        const QRect request = tabs.tabRect(1), history = tabs.tabRect(2);
        tabs.setShown(1, false);
        QCOMPARE(tabs.tabRect(2).left(), request.left());
        tabs.setShown(1, true);
        tabs.setShown(2, true); // changes nothing
        QCOMPARE(tabs.tabRect(1), request);
        QCOMPARE(tabs.tabRect(2), history);
    }

    void tabsThatAreTranslatedWhileHiddenDoNotOverlap()
    {
        CountTabs tabs;
        tabs.add(u"Özet"_s);
        tabs.add(u"İstek"_s);
        tabs.resize(400, 34);
        tabs.show();
        tabs.hide();
        tabs.setTabText(0, u"Summary"_s);
        tabs.setTabText(1, u"Request"_s);
        tabs.setShown(1, true); // changes nothing
        tabs.show();
        QCOMPARE(test::misreadTexts(tabs).join(u", "_s), QString());
    }

    void aViewsNameDoesNotWidenItsList()
    {
        ViewsButton views(u"approvals"_s, u"finance"_s, {});
        const int usual = views.minimumSizeHint().width();
        views.setChosen(u"Older than a week"_s);
        QCOMPARE(views.minimumSizeHint().width(), usual);
        QVERIFY(views.sizeHint().width() > usual);
    }

    void aViewsNameStaysText()
    {
        ViewsButton views(u"approvals"_s, u"finance"_s, {});
        views.setChosen(u"R&D <b>"_s);
        views.adjustSize();
        QCOMPARE(test::textsPaintedBy(views).at(0).text, u"R&D <b>"_s);
        QVERIFY(views.shortcut().isEmpty());
        QCOMPARE(QTextDocumentFragment::fromHtml(views.toolTip()).toPlainText(), u"R&D <b>"_s);
    }

    void aLongSearchEndsBeforeTheShortcut()
    {
        Field field(Field::Kind::Find, u"Search"_s);
        field.setTrailing(u"Ctrl+K"_s);
        field.setText(u"f9601203-e9f2-442a-a158-5aa753e34814"_s);
        field.setCursorPosition(0);
        field.resize(240, 28);
        QCOMPARE(test::misreadTexts(field), QStringList());
        field.setTextMargins({});
        QCOMPARE(test::misreadTexts(field).size(), 1);
    }
};

} // namespace tekil::ui

using tekil::ui::NarrowTest;
TEKIL_TEST(NarrowTest)
#include "narrow_test.moc"
