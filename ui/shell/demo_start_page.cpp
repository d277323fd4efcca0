#include "ui/shell/demo_start_page.h"

#include <QBoxLayout>
#include <QPainter>
#include <QProgressBar>

#include <algorithm>

namespace tekil::ui {

namespace {

// The shares follow the steps' usual durations.
int percentOf(const EngineStatus& status)
{
    if (status.phase == EngineStatus::Phase::Running)
        return 100;
    if (status.seeding)
        return 18 + (status.seeding->percent * 78 / 100);
    return status.phase == EngineStatus::Phase::Migrating ? 8 : 2;
}

QString stepText(const EngineStatus& status)
{
    if (status.phase == EngineStatus::Phase::Waiting)
        return DemoStartPage::tr("Waiting for another process that uses the workspace");
    if (!status.seeding)
        return DemoStartPage::tr("Preparing the database");
    switch (status.seeding->step) {
    case DemoProgress::Step::Customers: return DemoStartPage::tr("Adding operators, merchants and customers");
    case DemoProgress::Step::Payments: return DemoStartPage::tr("Processing a month of payments");
    case DemoProgress::Step::Events: return DemoStartPage::tr("Adding settlement files, refunds and approvals");
    case DemoProgress::Step::Charts: return DemoStartPage::tr("Counting the metrics");
    }
    return {};
}

} // namespace

DemoStartPage::DemoStartPage(QWidget* parent)
    : QWidget(parent), m_title(new Label({}, Face::Title, QFont::Bold)),
      m_intro(new Label({}, Face::Body, QFont::Normal, Ink::Second)),
      m_step(new Label({}, Face::Second, QFont::Normal, Ink::Second)), m_bar(new QProgressBar)
{
    auto* sheet = new QWidget;
    sheet->setFixedWidth(px(456));
    auto* column = new QVBoxLayout(sheet);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(px(8));
    m_intro->setWordWrap(true);
    m_bar->setTextVisible(false);
    m_bar->setValue(0);
    column->addStretch(1);
    column->addWidget(m_title);
    column->addWidget(m_intro);
    column->addSpacing(px(12));
    column->addWidget(m_bar);
    column->addWidget(m_step);
    column->addStretch(1);
    (new QHBoxLayout(this))->addWidget(sheet);
}

void DemoStartPage::showStatus(const EngineStatus& status)
{
    m_status = status;
    present();
}

void DemoStartPage::showSignIn(const QString& login)
{
    m_login = login;
    present();
}

void DemoStartPage::present()
{
    const bool isStarting = m_login.isEmpty();
    m_title->setText(isStarting ? tr("Starting the demo") : tr("Signing in as %1").arg(m_login));
    m_intro->setText(tr("The first start fills a local database with a month of history. The banks are simulated, and "
                        "no real money moves."));
    m_step->setText(stepText(m_status));
    m_bar->setValue(std::max(m_bar->value(), percentOf(m_status)));
    m_bar->setAccessibleName(m_step->text());
    m_title->setAlignment(isStarting ? Qt::AlignLeft : Qt::AlignHCenter);
    for (QWidget* part : std::initializer_list<QWidget*>{m_intro, m_bar, m_step})
        part->setVisible(isStarting);
}

void DemoStartPage::paintEvent(QPaintEvent*)
{
    QPainter(this).fillRect(rect(), tokensFor(this).window);
}

} // namespace tekil::ui
