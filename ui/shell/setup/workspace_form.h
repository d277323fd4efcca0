// The label and the ports of a local workspace, as a form and as a dialog.
#pragma once

#include "ui/shell/embedded_engine.h"
#include "ui/shell/setup/setup_form.h"

namespace tekil::ui {

class WorkspaceForm : public SetupForm {
    Q_OBJECT
public:
    explicit WorkspaceForm(EmbeddedEngine* engine);
    void save();

Q_SIGNALS:
    void saved(); // and the engine runs with these settings
    void failed(const QString& sentence, const QString& detail); // both are empty if a field is marked

private:
    void onEngine();

    EmbeddedEngine* m_engine;
    bool m_isWaiting = false;
};

class WorkspaceDialog : public FormDialog {
    Q_OBJECT
public:
    WorkspaceDialog(EmbeddedEngine* engine, QWidget* over);
};

} // namespace tekil::ui
