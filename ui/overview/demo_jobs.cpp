#include "ui/overview/demo_jobs.h"

#include "ui/widgets/theme/environment.h"

#include <QBoxLayout>
#include <QSettings>

namespace tekil::ui::overview {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr const char* kDismissed = "demo/jobsDismissed";

} // namespace

DemoJobs::DemoJobs() : m_lead(new Label({}, Face::Body, QFont::Bold)), m_dismiss(new IconButton(Icon::Close, {}))
{
    setAutoFillBackground(true);
    setBackgroundRole(QPalette::Window);
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(px(16), px(4), px(16), px(4));
    row->setSpacing(px(8));
    row->addWidget(m_lead);
    for (const QString& page : {u"unknown"_s, u"approvals"_s, u"customers"_s}) {
        m_jobs << new Button({});
        row->addWidget(m_jobs.last());
        connect(m_jobs.last(), &Button::clicked, this, [this, page] { Q_EMIT pageWanted(page); });
    }
    row->addStretch(1);
    row->addWidget(m_dismiss);
    connect(m_dismiss, &IconButton::clicked, this, [this] {
        QSettings().setValue(kDismissed, true);
        hide();
    });
}

void DemoJobs::present()
{
    setVisible(environmentOf(this) == Environment::Demo && !QSettings().value(kDismissed).toBool());
    m_lead->setText(tr("Start here"));
    m_jobs.at(0)->setText(tr("Resolve an Unknown payment"));
    m_jobs.at(1)->setText(tr("Approve a refund, as finance1"));
    m_jobs.at(2)->setText(tr("Read a key's history"));
    for (Button* job : std::as_const(m_jobs))
        job->setAccessibleName(job->text());
    m_dismiss->setIcon(Icon::Close, tr("Dismiss"));
}

} // namespace tekil::ui::overview
