#include "tests/ui/walk/layout.h"

#include "tests/support/ui_contrast.h"
#include "tests/support/ui_misread.h"
#include "tests/ui/walk/input.h"
#include "ui/pages/accounts/account_detail.h"
#include "ui/shell/appearance.h"
#include "ui/toolkit/lists/list_page.h"
#include "ui/toolkit/widgets/tables/record_view.h"

#include <QCoreApplication>
#include <QHeaderView>

namespace tekil::test::walk {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kLeastRows = 10, kWideRow = 32, kLayoutPasses = 5;

ui::RecordTable* mainList(ui::DeskPage* page)
{
    const auto* list = qobject_cast<ui::ListPage*>(page);
    return list && list->table()->isVisible() ? list->table() : nullptr;
}

// A list of cards must have the room of ten wide rows.
QStringList listFaults(const ui::RecordTable* table)
{
    if (!table)
        return {};
    const ui::RecordView* view = table->mainView();
    const int rows = view->viewport()->height()
                     / std::min(view->verticalHeader()->defaultSectionSize(), ui::px(kWideRow));
    return rows < kLeastRows ? QStringList{u"the list has room for %1 rows"_s.arg(rows)} : QStringList();
}

// A status or a column's title must be whole. Free text may be shortened, and then has a tooltip.
QStringList columnFaults(ui::RecordView* view)
{
    const auto* model = qobject_cast<const ui::RecordModel*>(view->model());
    if (!model || !view->horizontalHeader()->isVisible())
        return {};
    QStringList faults;
    for (const PaintedText& title : textsPaintedBy(*view->horizontalHeader(), QWidget::DrawChildren))
        if (title.text.endsWith(u'…'))
            faults << u"the column title %1 is cut"_s.arg(title.text);
    for (const PaintedText& cell : textsPaintedBy(*view->viewport(), QWidget::RenderFlags()))
        if (const int column = view->columnAt(static_cast<int>(cell.letters.center().x()));
            column >= 0 && model->columns().at(column).kind == ui::ColumnKind::State && cell.text.endsWith(u'…'))
            faults << u"the status %1 is cut"_s.arg(cell.text);
    return faults;
}

} // namespace

// A changed text reaches each enclosing layout in a later turn of the event loop.
QStringList labelFaults(QWidget* window)
{
    for (int pass = 0; pass < kLayoutPasses; ++pass)
        QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
    return cutWords(window) + misreadTexts(*window);
}

QStringList layoutFaults(ui::MainWindow* window, const std::function<void()>& awaitResults)
{
    QStringList faults;
    const auto look = [&](const QString& where) {
        awaitResults();
        runEvents();
        QStringList found = labelFaults(window);
        found << listFaults(mainList(window->page()));
        if (const auto* account = window->page()->findChild<ui::ledger::AccountDetail*>();
            account && account->ledger()->isVisible())
            found << listFaults(account->ledger());
        for (ui::RecordView* view : window->findChildren<ui::RecordView*>())
            found << columnFaults(view);
        for (const QString& fault : std::as_const(found))
            faults << where + u": "_s + fault;
    };
    window->resize(kSmallScreen);
    for (const ui::Language language : {ui::Language::Turkish, ui::Language::English}) {
        ui::setLanguage(language);
        for (ui::DeskPage* page : window->pages()) {
            window->showPage(page->id());
            forEachTab(page, [&](const QString& tab) {
                look(page->id() + tab);
                if (ui::RecordTable* table = mainList(page); table && table->model()->rowCount() > 0) {
                    table->select(table->model()->recordId(0));
                    look(page->id() + tab + u" with a selection"_s);
                    table->clearSelection();
                }
            });
        }
    }
    return faults;
}

} // namespace tekil::test::walk
