// The top bar's Demo button: plays an incident and opens the page that shows it.
#pragma once

#include "ui/shell/embedded_engine.h"
#include "ui/widgets/inputs/controls.h"

namespace tekil::ui {

class DemoMenu : public Button {
    Q_OBJECT
public:
    explicit DemoMenu(EmbeddedEngine* engine, QWidget* parent = nullptr);

Q_SIGNALS:
    void pageWanted(const QString& pageId, const QString& filter);

private:
    void fill();
    void tryPayment();

    EmbeddedEngine* m_engine;
};

} // namespace tekil::ui
