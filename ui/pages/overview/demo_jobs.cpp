#include "ui/pages/overview/demo_jobs.h"

#include "sql_console.h"
#include "ui/shell/main_window.h"
#include "ui/toolkit/widgets/theme/environment.h"

#include <QBoxLayout>
#include <QSettings>

namespace tekil::ui::overview {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr const char* kDismissed = "demo/jobsDismissed";

// Opens the record that the statement finds, unless the operator has left the page meanwhile.
void openExample(MainWindow* window, const QString& pageId, const sql::Statement& example)
{
    DeskPage* page = window->page(pageId);
    if (!page)
        return;
    window->session()->ask(Lane::Inspector, {statement(example)}, page, [window, page](const Answer& answer) {
        if (answer.failed() || answer.rows.front().isEmpty() || answer.rows.front().front().isNull(0)
            || window->page() != page)
            return;
        page->open(answer.rows.front().front().text(0));
        page->focusContent();
    });
}

} // namespace

DemoJobs::DemoJobs() : m_lead(new Label({}, Face::Body, QFont::Bold)), m_dismiss(new IconButton(Icon::Close, {}))
{
    setAutoFillBackground(true);
    setBackgroundRole(QPalette::Window);
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(px(16), px(4), px(16), px(4));
    row->setSpacing(px(8));
    row->addWidget(m_lead);
    row->addWidget(makeJob(u"operations"_s, u"unknown"_s, sql::console::demo::unknownPayment));
    row->addWidget(makeJob(u"finance"_s, u"approvals"_s, sql::console::demo::refundRequest));
    row->addWidget(makeJob(u"support"_s, u"record"_s, sql::console::demo::retriedPayment));
    row->addStretch(1);
    row->addWidget(m_dismiss);
    connect(m_dismiss, &IconButton::clicked, this, [this] {
        QSettings().setValue(kDismissed, true);
        hide();
    });
}

Button* DemoJobs::makeJob(const QString& role, const QString& pageId, const sql::Statement& example)
{
    auto* job = new Button({});
    job->setFont(faceFont(Face::Second));
    job->setFixedHeight(px(24));
    m_jobs << job;
    connect(job, &Button::clicked, this, [this, role, pageId, example] {
        auto* console = qobject_cast<MainWindow*>(window());
        const auto open = [console, pageId, example] { openExample(console, pageId, example); };
        if (console->switchToDemoUser(role, pageId, open))
            return;
        Q_EMIT pageWanted(pageId);
        open();
    });
    return job;
}

void DemoJobs::present()
{
    setVisible(environmentOf(this) == Environment::Demo && !QSettings().value(kDismissed).toBool());
    m_lead->setText(tr("Start here"));
    m_jobs.at(0)->setText(tr("Resolve an Unknown payment"));
    m_jobs.at(1)->setText(tr("Approve a refund, as finance1"));
    m_jobs.at(2)->setText(tr("Read a key's history, as support1"));
    for (Button* job : std::as_const(m_jobs))
        job->setAccessibleName(job->text());
    m_dismiss->setIcon(Icon::Close, tr("Dismiss"));
}

} // namespace tekil::ui::overview
