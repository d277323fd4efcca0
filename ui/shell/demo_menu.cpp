#include "ui/shell/demo_menu.h"

#include <QEvent>
#include <QMenu>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

DemoMenu::DemoMenu(EmbeddedEngine* engine, QWidget* parent) : Button({}, parent), m_engine(engine)
{
    setLineIcon(Icon::Play);
    setMenu(new QMenu(this));
    connect(engine, &EmbeddedEngine::changed, this, &DemoMenu::fill);
    fill();
}

void DemoMenu::fill()
{
    setText(tr("Demo"));
    menu()->clear();
    const bool running = m_engine->status().phase == EngineStatus::Phase::Running;
    const auto add = [this, running](const QString& text, DemoScenario scenario, const QString& filter) {
        QAction* action = menu()->addAction(text, this, [this, scenario, filter] {
            m_engine->playDemo(scenario);
            Q_EMIT chartWanted(filter);
        });
        action->setEnabled(running);
    };
    add(tr("Retry storm"), DemoScenario::RetryStorm, u"duplicate_ratio merchant"_s);
    add(tr("Provider outage"), DemoScenario::ProviderOutage, u"unknown_count provider"_s);
    add(tr("Payday burst"), DemoScenario::PaydayBurst, u"peak_tps merchant"_s);
    menu()->addSeparator();
    const QString note = running ? tr("Each scenario lasts %1 seconds").arg(kDemoScenarioDuration.count())
                                 : tr("This console is not running the demo's engine");
    menu()->addAction(note)->setEnabled(false);
}

void DemoMenu::changeEvent(QEvent* event)
{
    Button::changeEvent(event);
    if (event->type() == QEvent::LanguageChange)
        fill();
}

} // namespace tekil::ui
