// Every declared filter field has its fragment in its list's statement, and a change of language keeps each place.
#include "tests/ui/pages/lists/every_list.h"
#include "ui/shell/appearance.h"
#include "ui/toolkit/db/filter.h"

#include <QComboBox>
#include <QDialog>
#include <QTest>
#include <map>

using namespace tekil::test;
using namespace tekil::ui;
using namespace Qt::Literals::StringLiterals;

class DeclarationsTest : public ConsoleTest {
    Q_OBJECT

    // One term for each fragment that the field can choose.
    static QStringList termsOf(const FilterField& field)
    {
        using enum FilterField::Type;
        const std::map<FilterField::Type, QString> samples{{Prefix, u":a :a*"_s},
                                                           {Currency, u":try"_s},
                                                           {Id, u":019cbdae-17be-7d51-84cb-d30304861d00"_s},
                                                           {Number, u":101 :101..199"_s},
                                                           {Amount, u":1.5 >1 >=1 <1 <=1"_s},
                                                           {Period, u":today :-7d..todayT14:30"_s},
                                                           {From, u":today"_s},
                                                           {Until, u":2030-01-01T14:30"_s},
                                                           {Metadata, u":a .order:a"_s}};
        QStringList ends = samples.contains(field.type) ? samples.at(field.type).split(u' ')
                                                        : QStringList{u":\"a b\""_s};
        if (field.type == Choice)
            ends.clear();
        for (const FilterChoice& choice : field.choices.mid(0, 12))
            ends << u':' + choice.code;
        for (QString& end : ends)
            end.prepend(field.name);
        return ends;
    }

private Q_SLOTS:
    void cleanup()
    {
        m_console.reset();
        setLanguage(Language::English);
    }

    void everyFieldOfEveryListRuns()
    {
        seedEveryList(*m_console);
        m_window = m_console->signIn(u"admin1"_s);
        int tried = 0;
        for (const PlacedList& place : listsOf(m_window, {})) {
            if (!place.list->filterBar())
                continue;
            place.show(m_window);
            const QString scope = place.list->scopes() ? place.list->scopes()->chosen() + u' ' : QString();
            for (const FilterField& field : place.list->filterBar()->syntax().fields)
                for (const QString& term : termsOf(field)) {
                    place.list->showFiltered(scope + term);
                    const RecordModel* model = place.list->model();
                    QVERIFY(QTest::qWaitFor([model] { return model->status().kind != RecordStatus::Kind::Loading; },
                                            kWait));
                    const QString problem = place.list->filterField()->error() + model->status().what;
                    QVERIFY2(problem.isEmpty(), qPrintable(place.page->id() + u' ' + term + u": "_s + problem));
                    ++tried;
                }
        }
        QVERIFY(tried > 250);
    }

    void aStoredFilterMeansTheSameWhenItIsReadAgain()
    {
        const FilterSyntax syntax = recordSyntax(commonFields(u"invoice amount merchant"));
        const FilterClock turkish{0, QTimeZone::utc(), Language::Turkish};
        const Filter typed = Filter::parse(syntax, uR"("invoice:a b" AMOUNT>1.250,5 merchant:"""x""" word)"_s, turkish);
        QCOMPARE(typed.text, uR"(invoice:"a b" amount>1250.5 merchant:"""x""" word)"_s);
        const Filter stored = Filter::parse(syntax, typed.text, {});
        QCOMPARE(stored.value(u":invoice"_s), u"a b"_s);
        QCOMPARE(stored.value(u":amount_over"_s), u"1250.5"_s);
        QCOMPARE(stored.value(u":merchant"_s), u"\"x\""_s);
        QCOMPARE(stored.value(u":word"_s), u"word"_s);
    }

    void aChangeOfLanguageKeepsEveryPagesFilterAndRecord()
    {
        seedEveryList(*m_console);
        m_window = m_console->signIn(u"admin1"_s);
        for (const QString& pageId :
             u"payments refunds disputes unknown inbox approvals accounts providers audit"_s.split(u' ')) {
            m_window->showPage(pageId);
            auto* list = qobject_cast<ListPage*>(m_window->page());
            list->showFiltered(pageId == u"disputes"    ? u"all currency:TRY"_s
                               : pageId == u"providers" ? u"ban"_s
                               : pageId == u"audit"     ? u"from:today"_s
                                                        : u"currency:TRY"_s);
            settle();
            QTRY_VERIFY2_WITH_TIMEOUT(list->model()->rowCount() > 0, qPrintable(pageId), kWait);
            list->open(list->model()->recordId(0));
            const PagePlace place = list->place();
            const QString name = list->word();
            setLanguage(formatter().language() == Language::English ? Language::Turkish : Language::English);
            settle();
            QCOMPARE(m_window->page()->id(), pageId);
            QVERIFY(m_window->page()->word() != name);
            QCOMPARE(m_window->page()->place().filter, place.filter);
            QCOMPARE(m_window->page()->place().record, place.record);
        }
    }

    void aChangeOfLanguageKeepsTheChoicesOfEveryPageWithoutAList()
    {
        m_window = m_console->signIn(u"finance1"_s);
        for (const QString& pageId : u"insights reports metrics"_s.split(u' ')) {
            m_window->showPage(pageId);
            const auto choices = [this] {
                QVector<int> all;
                for (const QComboBox* box : m_window->page()->findChildren<QComboBox*>())
                    all << box->currentIndex();
                return all;
            };
            settle();
            for (QComboBox* box : m_window->page()->findChildren<QComboBox*>())
                QTest::keyClick(box, Qt::Key_Down);
            QTRY_VERIFY_WITH_TIMEOUT(!m_window->page()->job(), kWait);
            const QVector<int> chosen = choices();
            const QPointer<DeskPage> before = m_window->page();
            setLanguage(formatter().language() == Language::English ? Language::Turkish : Language::English);
            QTRY_VERIFY_WITH_TIMEOUT(!before, kWait);
            QTRY_COMPARE_WITH_TIMEOUT(choices(), chosen, kWait);
            QTRY_VERIFY_WITH_TIMEOUT(!m_window->page()->job(), kWait);
        }
    }

    // In Turkish, the form's 1,000 would be one lira.
    void anOpenFormRefusesAChangeOfLanguage()
    {
        m_window = m_console->signInAt(u"accounts"_s, u"admin1"_s);
        qobject_cast<ListPage*>(m_window->page())->acts()->button(u"account.add"_s)->click();
        const QPointer<QDialog> form = openDialog<QDialog>();
        setLanguage(Language::Turkish);
        m_window->lock();
        setLanguage(Language::Turkish);
        QCOMPARE(formatter().language(), Language::English);
        QVERIFY(form);
    }
};

TEKIL_TEST(DeclarationsTest)
#include "declarations_test.moc"
