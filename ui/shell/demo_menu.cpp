#include "ui/shell/demo_menu.h"

#include "ui/shell/setup/try_payment.h"
#include "ui/toolkit/widgets/inputs/form_dialog.h"

#include <QBoxLayout>
#include <QMenu>

#include <algorithm>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

DemoMenu::DemoMenu(EmbeddedEngine* engine, Session* session, MakeKeyHistory makeKeyHistory, QWidget* parent)
    : Button({}, parent), m_engine(engine), m_session(session), m_makeKeyHistory(std::move(makeKeyHistory))
{
    setLineIcon(Icon::Play);
    setMenu(new QMenu(this));
    connect(engine, &EmbeddedEngine::changed, this, &DemoMenu::fill);
    fill();
}

void DemoMenu::fill()
{
    const EngineStatus status = m_engine->status();
    setText(status.isDemoAtDiskLimit ? tr("Demo: traffic stopped") : tr("Demo"));
    menu()->clear();
    const bool running = status.phase == EngineStatus::Phase::Running;
    const auto add = [this, running](const QString& text, DemoScenario scenario, const QString& pageId,
                                     const QString& filter) {
        QAction* action = menu()->addAction(text, this, [this, scenario, pageId, filter] {
            m_engine->playDemo(scenario);
            Q_EMIT pageWanted(pageId, filter);
        });
        action->setEnabled(running);
    };
    add(tr("Retry storm"), DemoScenario::RetryStorm, u"metrics"_s, u"duplicate_ratio merchant"_s);
    add(tr("Provider outage"), DemoScenario::ProviderOutage, u"overview"_s, {});
    add(tr("Payday burst"), DemoScenario::PaydayBurst, u"metrics"_s, u"peak_tps merchant"_s);
    add(tr("Relay stopped"), DemoScenario::RelayStopped, u"messages"_s, u"tab:waiting"_s);
    menu()->addSeparator();
    const QString note = running ? tr("Scenarios last %1 seconds; the relay stops for %2")
                                       .arg(kDemoScenarioDuration.count())
                                       .arg(kDemoRelayPause.count())
                                 : tr("This console is not running the demo's engine");
    menu()->addAction(note)->setEnabled(false);
    if (status.isDemoAtDiskLimit)
        menu()
            ->addAction(tr("The workspace has reached %1 GB, or its disk is almost full")
                            .arg(kDemoDiskLimitBytes / 1'000'000'000))
            ->setEnabled(false);
    menu()->addSeparator();
    menu()->addAction(tr("Try a payment…"), this, &DemoMenu::tryPayment)->setEnabled(running);
}

void DemoMenu::tryPayment()
{
    auto* dialog = new FormDialog(this, std::min(1180, (window()->width() * 100 / px(100)) - 32));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setHeading(tr("Try a payment"),
                       tr("Sent as the merchant shop, to the simulated bank. No real money moves."));
    auto* payment = new TryPayment(m_engine, m_engine->demoApiKey(), u"TRY"_s, TryPayment::Provider::Demo,
                                   m_makeKeyHistory ? m_makeKeyHistory(*m_session) : KeyHistory());
    dialog->body()->setAlignment({});
    dialog->body()->addWidget(payment, 1);
    dialog->setSteadyHeight(860);
    dialog->actButton()->hide();
    dialog->cancelButton()->setText(tr("Close"));
    connect(payment, &TryPayment::recordWanted, this, [this, dialog](const QString& operationId) {
        dialog->accept();
        Q_EMIT recordWanted(operationId);
    });
    dialog->open();
    payment->setFocus();
}

} // namespace tekil::ui
