#include "ui/pages/transactions/record/record_page.h"

#include "ui/pages/transactions/record/record_search.h"

#include <QTabBar>
#include <QVBoxLayout>

namespace tekil::ui::record {

RecordPage::RecordPage(Session* session) : m_session(session), m_panel(new payments::PaymentInspector(session))
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(m_panel);
    m_panel->setFullPage();
    connect(m_panel, &DetailView::changed, this, &DeskPage::statusChanged);
    connect(m_panel, &DetailView::changed, this, [this] {
        if (isVisible() && hasFocus())
            focusContent();
    });
    connect(m_panel, &DetailView::recordWanted, this, &DeskPage::recordWanted);
    connect(m_panel, &DetailView::windowOpened, this, &DeskPage::windowOpened);
}

QStringList RecordPage::statusParts() const
{
    const auto& record = m_panel->record();
    return {record ? operationTitle(record->kind, record->invoice) : word()};
}

// The tabs are hidden until the first record is read.
void RecordPage::focusContent()
{
    QWidget* tabs = m_panel->findChild<QTabBar*>();
    (tabs->isVisible() ? tabs : this)->setFocus(Qt::ShortcutFocusReason);
}

void RecordPage::find(const QString& text, std::function<void(const FindAnswer&)> then)
{
    m_session->cancel(m_find);
    m_find = m_session->ask(Lane::Inspector, searchQueries(text.trimmed()), this,
                            [then = std::move(then)](const Answer& got) { then(hitsOf(got)); });
}

void RecordPage::open(const QString& recordId)
{
    m_panel->open(recordId);
}

} // namespace tekil::ui::record
