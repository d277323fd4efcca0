#include "ui/shell/setup/workspace_form.h"

#include <QBoxLayout>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kLargestPort = 65'535;

QJsonObject valuesOf(const WorkspaceSettings& settings)
{
    return {{u"label"_s, settings.isProduction ? u"prod"_s : u"test"_s},
            {u"port"_s, settings.port},
            {u"adminPort"_s, settings.adminPort}};
}

} // namespace

WorkspaceForm::WorkspaceForm(EmbeddedEngine* engine)
    : SetupForm({u"label"_s, u"port"_s, u"adminPort"_s},
                valuesOf(engine->status().settings.value_or(WorkspaceSettings()))),
      m_engine(engine)
{
    if (engine->isDemo())
        setShown(u"label"_s, false);
    connect(engine, &EmbeddedEngine::changed, this, &WorkspaceForm::onEngine);
}

void WorkspaceForm::save()
{
    const std::optional<QJsonObject> values = read();
    if (!values)
        return Q_EMIT failed({}, {});
    for (const QString& id : {u"port"_s, u"adminPort"_s})
        if (values->value(id).toInteger() > kLargestPort) {
            markWrong(id, tr("Enter a port from 0 to 65535."));
            return Q_EMIT failed({}, {});
        }
    const WorkspaceSettings settings{values->value(u"label"_s) == u"prod"_s, values->value(u"port"_s).toInt(),
                                     values->value(u"adminPort"_s).toInt()};
    if (settings.port != 0 && settings.port == settings.adminPort) {
        markWrong(u"adminPort"_s, tr("The two ports must differ."));
        return Q_EMIT failed({}, {});
    }
    if (!m_engine->applySettings(settings))
        return Q_EMIT failed(tr("Could not save the settings."), m_engine->directory());
    m_isWaiting = true;
    onEngine();
}

void WorkspaceForm::onEngine()
{
    const EngineStatus status = m_engine->status();
    const bool runs = status.phase == EngineStatus::Phase::Running || status.phase == EngineStatus::Phase::Joined;
    if (!m_isWaiting || (!runs && status.phase != EngineStatus::Phase::Failed))
        return;
    m_isWaiting = false;
    if (runs)
        Q_EMIT saved();
    else
        Q_EMIT failed(tr("The engine could not start. If a port is in use, enter another one."), status.problem);
}

WorkspaceDialog::WorkspaceDialog(EmbeddedEngine* engine, QWidget* over) : FormDialog(over)
{
    setHeading(tr("Workspace settings"),
               engine->isDemo() ? tr("A running demo uses new ports from its next start.")
                                : tr("A new port restarts the engine. A new label appears at the next sign-in."));
    auto* form = new WorkspaceForm(engine);
    body()->addWidget(form);
    actButton()->setText(tr("Save"));
    connect(actButton(), &Button::clicked, this, [this, form] {
        actButton()->setEnabled(false);
        form->save();
    });
    connect(form, &WorkspaceForm::saved, this, &QDialog::accept);
    connect(form, &WorkspaceForm::failed, this, [this](const QString& sentence, const QString& detail) {
        actButton()->setEnabled(true);
        band()->setText(sentence, detail);
        band()->setVisible(!sentence.isEmpty());
        grow();
    });
    form->focusFirst();
}

} // namespace tekil::ui
