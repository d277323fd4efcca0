// Any text on screen can be searched, also by its beginning: every page by its name, and every list by its cells.
#include "tests/ui/pages/lists/every_list.h"
#include "ui/records/operation/dispute_text.h"
#include "ui/shell/appearance.h"
#include "ui/shell/find_box.h"
#include "ui/shell/page_search.h"
#include "ui/toolkit/widgets/tables/record_view.h"

#include <QClipboard>
#include <QMenu>
#include <QScopeGuard>

using namespace tekil::test;
using namespace tekil::ui;
using namespace Qt::Literals::StringLiterals;

class SearchTest : public ConsoleTest {
    Q_OBJECT

    static QStringList exceptedPages() { return {u"inbox"_s}; } // its rows are cards; see InboxTest
    static QString firstHalf(const QString& text)
    {
        return text.left(std::max<qsizetype>(4, (text.size() + 1) / 2)).trimmed();
    }
    static bool lists(ListPage* list, const QString& terms, const QString& id)
    {
        list->filterBar()->showFiltered(terms);
        settle();
        const bool isListed = list->filterField()->error().isEmpty() && list->model()->rowOf(id) >= 0;
        list->filterBar()->showFiltered({});
        settle();
        return isListed;
    }
    // What is wrong with searching for the cells of a list's row. A cell with a field must be found by that field, and
    // a name or a reference also by its beginning.
    static QStringList faultsOfRow(ListPage* list, const QString& id, int& searches)
    {
        static const QStringList names = u"invoice reference providerReference key name owner"_s.split(u' ');
        QStringList faults;
        for (const Column& column : QVector(list->model()->columns())) {
            const int row = list->model()->rowOf(id), place = list->model()->columnOf(column.id);
            QStringList tries{list->termOf(row, place)};
            if (const QString text = list->model()->raw(row, place).toString();
                names.contains(column.id) && text.size() > 1)
                tries << quotedTerm({}, firstHalf(text));
            tries.removeAll(QString());
            searches += static_cast<int>(tries.size());
            for (const QString& terms : std::as_const(tries))
                if (!lists(list, terms, id))
                    faults << u"%1, %2: %3"_s.arg(list->id(), column.id, terms);
        }
        return faults;
    }
    QStringList titlesFound(const QString& text) const
    {
        QStringList titles;
        for (const FindHit& hit : search(m_window, text))
            titles << hit.title;
        return titles;
    }
    static QAction* entryOf(const QMenu* menu, const QString& text)
    {
        const QList<QAction*> entries = menu->actions();
        const auto found = std::ranges::find(entries, text, &QAction::text);
        return found == entries.end() ? nullptr : *found;
    }

private Q_SLOTS:
    void everyPageIsFoundByItsNameInBothLanguages()
    {
        const auto restore = qScopeGuard([] { setLanguage(Language::English); });
        m_window = m_console->signIn(u"admin1"_s);
        const auto entries = [this] { return railEntries(m_window->pages(), u"admin"_s); };
        QVector<std::pair<QString, QString>> names;
        for (const Language language : {Language::Turkish, Language::English}) {
            setLanguage(language);
            for (const RailEntry& entry : entries())
                for (const DeskPage* page : entry.pages)
                    if (!page->takesFiles()) // the import has no page until there is a file
                        names.append({page->id(), page->word()});
        }
        QVERIFY(names.size() >= 30);
        for (const Language language : {Language::Turkish, Language::English}) {
            setLanguage(language);
            for (const auto& [id, name] : std::as_const(names))
                for (const QString& text : {name, firstHalf(name).toUpper()})
                    QVERIFY2(std::ranges::count(findPages(entries(), text), id, &FindHit::pageId) > 0,
                             qPrintable(text));
        }
        settle();
        typeInto(m_window->topBar()->findBox()->field(), u"gun sonu"_s);
        QTRY_COMPARE_WITH_TIMEOUT(m_window->page()->id(), u"days"_s, kWait);
        typeInto(m_window->topBar()->findBox()->field(), u"providers"_s);
        QTRY_COMPARE_WITH_TIMEOUT(m_window->page()->id(), u"providers"_s, kWait);
    }

    void everyListFindsTheTextOfItsRows()
    {
        seedEveryList(*m_console);
        m_window = m_console->signIn(u"auditor1"_s);
        QStringList faults;
        int searches = 0;
        for (const PlacedList& placed : listsOf(m_window, exceptedPages())) {
            // The list behind the Overview's counts has no words in its filter; the search box finds its rows.
            if (!placed.list->filterBar() || placed.list->id() == u"requests")
                continue;
            placed.show(m_window);
            const RecordModel* model = placed.list->model();
            QVERIFY2(model->rowCount() > 0, qPrintable(placed.list->id()));
            for (const QString& id : QSet{model->recordId(0), model->recordId(model->rowCount() - 1)})
                faults << faultsOfRow(placed.list, id, searches);
        }
        QVERIFY2(faults.isEmpty(), qPrintable(faults.join(u'\n')));
        QVERIFY2(searches > 80, qPrintable(QString::number(searches)));
    }

    void everyWordOfADisputesReasonFindsIt()
    {
        const auto restore = qScopeGuard([] { setLanguage(Language::English); });
        seedEveryList(*m_console);
        m_window = m_console->signInAt(u"disputes"_s, u"auditor1"_s);
        const QString id = QString::fromStdString(m_console->sql("select dispute_id from tekil.dispute"));
        for (const Language language : {Language::English, Language::Turkish}) {
            setLanguage(language);
            auto* list = static_cast<ListPage*>(m_window->page());
            for (const char* reason :
                 {"fraudulent", "unrecognized", "duplicate", "product_not_received", "product_unacceptable",
                  "credit_not_processed", "subscription_canceled", "own_code", "Free text"}) {
                m_console->sql(std::string("update tekil.dispute set reason = '") + reason + "'");
                for (const QString& word : disputes::disputeReason(QString::fromUtf8(reason)).split(u' '))
                    QVERIFY2(lists(list, firstHalf(word), id), qPrintable(word));
            }
            QVERIFY(!lists(list, disputes::disputeReason(u"fraudulent"_s).section(u' ', 0, 0), id));
        }
    }

    void theAuditLogFindsAnInvoiceThatItsRowsShow()
    {
        seedEveryList(*m_console);
        m_console->sql(
            "select tekil.write_audit('owner', null, 'tekild', 'payment.override', 'payment ' || operation_id, "
            "null, '{}') from tekil.payment");
        m_window = m_console->signInAt(u"audit"_s, u"auditor1"_s);
        auto* list = static_cast<ListPage*>(m_window->page());
        const auto rowsWithInvoice = [list] {
            settle();
            int count = 0;
            for (int row = 0; row < list->model()->rowCount(); ++row)
                count += list->model()
                             ->raw(row, list->model()->columnOf(u"summary"_s))
                             .toString()
                             .contains(u"PAID-905512"_s);
            return count;
        };
        const int shown = rowsWithInvoice();
        QVERIFY(shown >= 4);
        list->showFiltered(u"PAID-90"_s);
        QCOMPARE(rowsWithInvoice(), shown);
        QCOMPARE(list->model()->rowCount(), shown);
    }

    void theSearchBoxFindsBeginningsAndCases()
    {
        seedEveryList(*m_console);
        m_console->settlement().file("friday.csv", {{"sale", {}, "BNK-STRANGER", 700}});
        m_window = m_console->signIn(u"operations1"_s);
        for (const auto& [text, title] : {std::pair(u"first-7f"_s, u"Invoice DECLINED-4471"_s),
                                          {u"DECLIN"_s, u"Invoice DECLINED-4471"_s},
                                          {u"move-20"_s, u"Transfer TRANSFER-3318"_s},
                                          {u"out-93"_s, u"Withdrawal PAYOUT-7204"_s},
                                          {u"dp_552"_s, u"Dispute of invoice PAID-905512"_s},
                                          {u"bank-7"_s, u"Invoice PAID-905512"_s},
                                          {u"019cbdae-17"_s, u"Invoice PAID-905512"_s},
                                          {u"c-204"_s, u"Customer C-20418"_s}})
            QVERIFY2(titlesFound(text).contains(title), qPrintable(text));
        for (const QString& text : {u"case 1"_s, u"Vaka #1"_s})
            QCOMPARE(search(m_window, text, u"record"_s).value(0).id, u"case/1"_s);
        QVERIFY(titlesFound(u"case 2"_s).isEmpty());

        m_window = m_console->signInAt(u"overview"_s, u"support1"_s); // who reads customers' ids masked
        QVERIFY(search(m_window, u"C-204"_s, u"customers"_s).isEmpty());
        QVERIFY(!search(m_window, u"C-20418"_s, u"customers"_s).isEmpty());
    }

    void aRowsMenuCopiesFiltersAndActs()
    {
        seedEveryList(*m_console);
        m_window = m_console->signInAt(u"payments"_s, u"operations1"_s);
        auto* list = static_cast<ListPage*>(m_window->page());
        QTRY_COMPARE_WITH_TIMEOUT(list->model()->rowCount(), 4, kWait);
        const RecordView* view = list->table()->mainView();
        const QPoint cell = view->visualRect(list->model()->index(2, list->model()->columnOf(u"decline"_s))).center();
        QContextMenuEvent click(QContextMenuEvent::Mouse, cell, view->viewport()->mapToGlobal(cell));
        QApplication::sendEvent(view->viewport(), &click);
        auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
        QVERIFY(menu);
        menu->hide();
        entryOf(menu, u"Copy value"_s)->trigger();
        QCOMPARE(QGuiApplication::clipboard()->text(), u"Insufficient funds"_s);
        entryOf(menu, u"Filter by this value"_s)->trigger();
        QCOMPARE(list->filter(), u"reason:insufficient_funds"_s);
        QTRY_COMPARE_WITH_TIMEOUT(list->model()->rowCount(), 1, kWait);

        m_window->showPage(u"disputes"_s);
        list = static_cast<ListPage*>(m_window->page());
        QTRY_COMPARE_WITH_TIMEOUT(list->model()->rowCount(), 1, kWait);
        menu = list->table()->rowMenu(0, 0);
        entryOf(menu, list->acts()->button(u"take"_s)->text())->trigger();
        QTRY_COMPARE_WITH_TIMEOUT(m_console->sql("select count(*) from tekil.desk_take"), "1", kWait);
    }

    void noColumnIsCutBesideEmptySpace()
    {
        m_console->seed().payment("Failed", "WEB-1", 100, "5f0c2a9e-7b41-4d6a-9c38-0e1d2f3a4b5c");
        m_window = m_console->signInAt(u"payments"_s, u"operations1"_s);
        auto* list = static_cast<ListPage*>(m_window->page());
        QTRY_COMPARE_WITH_TIMEOUT(list->model()->rowCount(), 1, kWait);
        m_window->resize(1920, 1080);
        settle();
        const RecordModel* model = list->model();
        for (const QString& id : list->table()->shownColumns()) {
            const int column = model->columnOf(id);
            const QFontMetrics metrics(cellFont(model->columns().at(column), RowRank::Plain));
            const int text = metrics.horizontalAdvance(model->index(0, column).data().toString());
            QVERIFY2(list->table()->mainView()->columnWidth(column) >= text + px(10), qPrintable(id));
        }
        QVERIFY(list->table()->isColumnShown(u"key"_s));
        m_window->resize(1366, 768);
        list->open(model->recordId(0)); // the side panel leaves less than 700 px
        QTRY_VERIFY_WITH_TIMEOUT(!list->table()->isColumnShown(u"key"_s), kWait);
        for (const QString& id : {u"customer"_s, u"provider"_s, u"decline"_s})
            QVERIFY2(list->table()->isColumnShown(id), qPrintable(id));
        QVERIFY(!list->table()->isColumnShown(u"payment"_s));
        QVERIFY(!model->index(0, model->columnOf(u"created"_s)).data().toString().contains(u'.'));
    }
};

TEKIL_TEST(SearchTest)
#include "search_test.moc"
