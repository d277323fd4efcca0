// The top bar's Demo button: plays an incident and opens the page that shows it.
#pragma once

#include "ui/shell/embedded_engine.h"
#include "ui/shell/setup/key_history.h"
#include "ui/toolkit/widgets/inputs/controls.h"

namespace tekil::ui {

class DemoMenu : public Button {
    Q_OBJECT
public:
    DemoMenu(EmbeddedEngine* engine, Session* session, MakeKeyHistory makeKeyHistory, QWidget* parent = nullptr);

Q_SIGNALS:
    void pageWanted(const QString& pageId, const QString& filter);
    void recordWanted(const QString& operationId);

private:
    void fill();
    void tryPayment();

    EmbeddedEngine* m_engine;
    Session* m_session;
    MakeKeyHistory m_makeKeyHistory;
};

} // namespace tekil::ui
