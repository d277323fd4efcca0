// The guide as a reader walks it: from the first page by its links, in both languages.
#include "tests/support/test_main.h"
#include "tests/support/ui_application.h"
#include "tests/support/ui_screens.h"
#include "ui/shell/appearance.h"
#include "ui/shell/help_window.h"

#include <QApplication>
#include <QDir>
#include <QLineEdit>
#include <QListWidget>
#include <QScrollBar>
#include <QTest>
#include <QTextBlock>
#include <QTextBrowser>

using namespace tekil;
using namespace tekil::test;
using namespace tekil::ui;
using namespace Qt::Literals::StringLiterals;

namespace {

QTextBrowser* shownGuide()
{
    for (QWidget* window : QApplication::topLevelWidgets())
        if (qobject_cast<HelpWindow*>(window))
            return window->findChild<QTextBrowser*>();
    return nullptr;
}

QList<QTextCharFormat> linksOf(const QTextDocument& page)
{
    QList<QTextCharFormat> links;
    for (QTextBlock block = page.begin(); block.isValid(); block = block.next())
        for (auto part = block.begin(); !part.atEnd(); ++part)
            if (const QTextCharFormat format = part.fragment().charFormat(); !format.anchorHref().isEmpty())
                links << format;
    return links;
}

} // namespace

class HelpTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everyPageIsReachedAndFits_data()
    {
        QTest::addColumn<Language>("language");
        QTest::newRow("English") << Language::English;
        QTest::newRow("Turkish") << Language::Turkish;
    }

    void everyPageIsReachedAndFits()
    {
        QFETCH(Language, language);
        setLanguage(language);
        const QString ending = language == Language::Turkish ? u".tr.md"_s : u".en.md"_s;
        QStringList unread;
        for (const QString& file : QDir(u":/help"_s).entryList({u'*' + ending}))
            unread << file.chopped(ending.size());
        QVERIFY(unread.size() > 10);
        QStringList listed;
        for (const HelpHit& page : helpContents())
            listed << page.page;
        QCOMPARE(QSet(listed.begin(), listed.end()), QSet(unread.begin(), unread.end()));
        QStringList next{u"getting-started"_s}, read;
        while (!next.isEmpty()) {
            const QString page = next.takeFirst();
            if (read.contains(page))
                continue;
            read << page;
            QVERIFY2(unread.removeOne(page), qPrintable(u"no page \"%1\""_s.arg(page)));
            HelpWindow::open(page);
            QTextBrowser* text = shownGuide();
            QVERIFY(QTest::qWaitForWindowExposed(text->window()));
            QTRY_COMPARE(text->horizontalScrollBar()->maximum(), 0);
            shootScreens(*text->window(), u"help-"_s + page);
            setLanguage(language);
            for (const QTextCharFormat& format : linksOf(*text->document())) {
                const QString link = format.anchorHref();
                QVERIFY2(format.fontUnderline(), qPrintable(page + u" does not underline "_s + link));
                QVERIFY2(link.endsWith(ending), qPrintable(page + u" leads to "_s + link));
                next << link.chopped(ending.size());
            }
        }
        QCOMPARE(unread, QStringList());
    }

    void theGuideShowsTheOverviewAndAKeyHistory()
    {
        for (const Language language : {Language::English, Language::Turkish})
            for (const QString& page : {u"overview"_s, u"record"_s}) {
                setLanguage(language);
                HelpWindow::open(page);
                const QTextDocument* text = shownGuide()->document();
                const QTextCursor at = text->find(QString(QChar::ObjectReplacementCharacter));
                const QUrl name(at.charFormat().toImageFormat().name());
                QCOMPARE(name.path(), page + (language == Language::Turkish ? u".tr.png"_s : u".en.png"_s));
                QCOMPARE(text->resource(QTextDocument::ImageResource, name).value<QImage>().width(), px(760));
            }
    }

    void searchIgnoresCaseAndDiacriticsAndOpensTheSection()
    {
        setLanguage(Language::Turkish);
        HelpWindow::open(u"overview"_s);
        QTextBrowser* text = shownGuide();
        QVERIFY(QTest::qWaitForWindowExposed(text->window()));
        auto* search = text->window()->findChild<QLineEdit*>();
        auto* list = text->window()->findChild<QListWidget*>();
        QCOMPARE(list->currentItem()->text(), u"Genel bakış"_s);
        search->setText(u"DOSYA reddedılırse"_s);
        QCOMPARE(list->item(0)->text(), u"Mutabakat dosyaları › Dosya reddedilirse"_s);
        QTest::keyClick(search, Qt::Key_Return);
        QVERIFY(text->toPlainText().startsWith(u"Mutabakat dosyaları"_s));
        QVERIFY(text->verticalScrollBar()->value() > 0);
        search->setText(u"xyzzy"_s);
        QCOMPARE(list->count(), 1);
        QCOMPARE(list->item(0)->flags(), Qt::NoItemFlags);
    }

    void cleanup()
    {
        setLanguage(Language::English);
        if (QTextBrowser* text = shownGuide())
            text->window()->close();
    }
};

TEKIL_TEST(HelpTest)

#include "help_test.moc"
